"""A link without a pool gets safeguards only through a Network."""

import pytest

from dragoman.model.allocations.records import AllocationKey, AllocationRow, ClaimRef
from dragoman.model.allocations.safeguards import safeguards_of
from dragoman.model.allocations.states import AllocationState
from dragoman_hookspecs import Device, Link, Parameters, Prepared, Safeguards

ROUTING = {"prefers_assigned_ipv6": True, "routes_ipv6_multicast": True, "is_router_confined": True}


@pytest.mark.parametrize(
    ("device_class", "entry", "expected"),
    [
        ("lan", "network-sriov-0123456789", Safeguards(probe=True, no_advertised_default=True, **ROUTING)),
        ("fast", "vfs", None),
        ("multus.shop.lan", "network-a-0123456789", None),  # a VF of the extended resource network_a
    ],
)
def test_a_link_gets_safeguards_only_through_a_network(device_class, entry, expected):
    row = AllocationRow(
        key=AllocationKey(claim_uid="uid", request="net", driver="driver", pool="node", device="vf0"),
        claim=ClaimRef(uid="uid", namespace="shop", name="db"),
        position=0,
        state=AllocationState.PREPARED,
        manager="sriov",
        distribution="dragoman-sriov",
        plugin_version="1",
        device=Device(name="vf0", identity="vf0", attributes={"entry": entry}),
        device_class=device_class,
        prepared=Prepared(target=Link(name="vf0", identity="vf0")),
    )
    assert safeguards_of(row, Parameters(dhcp=True)) == expected
