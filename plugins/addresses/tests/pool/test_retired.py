"""When a retired pool still serves a pod that was placed before its network was removed."""

from types import SimpleNamespace

import pytest

from dragoman_addresses.model.spec import StoredPool
from dragoman_addresses.pool._admission import check_retired
from dragoman_hookspecs import DeviceError
from dragoman_kit import generated
from tests.objects.addresses import address_pool


def stored(network, cidr="192.0.2.0/24", link=("eth1", 0), retired=""):
    body = generated.annotated(address_pool("pool", cidr, network=network), generated.RETIRED_ANNOTATION, retired)
    return StoredPool.of(generated.with_link(body, *link) if link else body)


def check(other, *, was_prepared=False):
    old = stored("lan", retired="true")
    check_retired(SimpleNamespace(was_prepared=was_prepared), old.pool, lambda: [old, other])


@pytest.mark.parametrize("fields", [{}, {"cidr": "192.0.2.128/25"}, {"link": ("", 0)}, {"link": None}])
def test_a_successor_that_may_be_on_the_wire_refuses_only_a_claim_that_was_never_prepared(fields):
    with pytest.raises(DeviceError, match="recreate the pod"):
        check(stored("office", **fields))
    check(stored("office", **fields), was_prepared=True)


@pytest.mark.parametrize(
    "fields",
    [
        {"network": "lan"},  # the blocks keep these addresses unique
        {"cidr": "198.51.100.0/24"},
        {"link": ("eth2", 0)},
        {"link": ("eth1", 7)},
        {"retired": "true"},
    ],
)
def test_a_pool_that_cannot_assign_the_same_address_refuses_nothing(fields):
    check(stored(**{"network": "office"} | fields))
