"""A device that is reserved for other classes refuses a claim, unless that would cost a pod what it has."""

from dataclasses import replace

import pytest

from dragoman.model.allocations.plan import ClassRefusal, Known, UnusableClaim, plan_claim
from dragoman.model.claims.claim import AllocationResult, Claim, OpaqueConfig, StatusEntry
from dragoman.model.claims.parameters import Kind
from dragoman_hookspecs import Device

DRIVER = "net.dragoman.dev"
DEVICE = {"driver": DRIVER, "pool": "node", "device": "link"}
RESERVED = Known(
    device=Device(name="link", identity="link"),
    kind=Kind(type="macvlan", applies=frozenset()),
    distribution="",
    version="",
    class_refusal=lambda _: ClassRefusal("it is reserved"),
)


def planned_devices(*entries, admin_access=False):
    result = AllocationResult(request="net", device_class="lan", admin_access=admin_access, **DEVICE)
    claim = Claim(uid="u", namespace="default", name="a", results=(result,), entries=entries)
    return [planned.key.device for planned in plan_claim(claim, DRIVER, "node", lambda _: RESERVED)]


def test_a_new_claim_is_refused():
    with pytest.raises(UnusableClaim, match=r"link does not serve DeviceClass lan.*it is reserved"):
        planned_devices()


def test_admin_access_is_not():
    assert planned_devices(admin_access=True) == ["link"]


def test_nor_is_a_claim_whose_status_shows_an_earlier_prepare():
    assert planned_devices(StatusEntry(data={}, **DEVICE)) == ["link"]


@pytest.mark.parametrize("name", ["network-lan-0a63b750f8-mv", "0000-3b-02-0"])
def test_a_network_refuses_a_namespace_in_its_own_terms(name):
    device = Device(name=name, identity=name, attributes={"entry": "network-lan-0a63b750f8"})
    result = AllocationResult(request="net", device_class="lan", **DEVICE | {"device": name})
    config = OpaqueConfig(source="FromClass", driver=DRIVER, parameters={"namespaces": ["red", "blue"]})
    claim = Claim(uid="u", namespace="default", name="a", results=(result,), config=(config,))

    with pytest.raises(UnusableClaim) as refusal:
        plan_claim(claim, DRIVER, "node", lambda _: replace(RESERVED, device=device))
    assert str(refusal.value) == (
        "network lan cannot serve claim default/a: namespace default is not among the namespaces that are allowed"
    )
