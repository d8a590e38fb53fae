"""A device that is reserved for other classes refuses a claim, unless that would cost a pod what it has."""

import pytest

from dragoman.model.allocations.plan import ClassRefusal, Known, UnusableClaim, plan_claim
from dragoman.model.claims.claim import AllocationResult, Claim, StatusEntry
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
