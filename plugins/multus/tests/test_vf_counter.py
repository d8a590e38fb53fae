from dataclasses import replace

from dragoman.devices.publication import Unneeded
from dragoman.model.slices.limits import is_qualified_name
from dragoman.status.vf_count.agent import amend_devices
from dragoman_hookspecs import Device, Taint

from .publishing_node import device, row

COUNTER = Device(name="vf-count", identity="tag", allow_multiple_allocations=True)


def vf(resource, **fields):
    return {"attributes": {"resourceName": resource}, **fields}


def counts(*vfs, rows=()):
    devices = [COUNTER, *(Device(name=f"vf{n}", identity=f"vf{n}", **fields) for n, fields in enumerate(vfs))]
    counter = amend_devices({each.name: each for each in devices}, rows).get("vf-count")
    return counter and {name: int(capacity.value) for name, capacity in counter.capacity.items()}


def test_only_vfs_that_a_claim_can_get_are_counted():
    down, noted = (Taint(key="k"),), (Taint(key="k", effect="None"),)
    assert counts(vf("a"), vf("a", taints=noted), vf("a", taints=down), vf("b", taints=down), {}) == {"vfs_a": 2}


def test_a_shared_device_serves_a_full_claim():
    assert counts(vf("a", allow_multiple_allocations=True))["vfs_a"] >= 32


def test_each_resource_gets_a_valid_name_of_its_own():
    resources = ("a-b", "a.b", "a_b", "1", "x" * 62, "x" * 63)
    assert sum(map(is_qualified_name, counts(*map(vf, resources)))) == len(resources)


def test_a_node_with_too_many_resources_counts_none():
    assert counts(*(vf(f"r{number}") for number in range(32))) is None


def test_a_claim_with_admin_access_holds_neither_its_vf_nor_a_part_of_the_count():
    of_vf = row(device("vf0"))
    of_count = replace(row(COUNTER), consumed_capacity={"vfs_a": "1"})
    assert counts(vf("a"), vf("a"), rows=[of_vf]) == {"vfs_a": 1}
    for held in (of_vf, of_count):
        assert counts(vf("a"), vf("a"), rows=[replace(held, admin_access=True)]) == {"vfs_a": 2}


def test_a_node_without_vfs_needs_no_count():
    assert isinstance(amend_devices({"vf-count": COUNTER, "nic": device("nic")}, [])["vf-count"], Unneeded)


def test_the_count_stays_while_all_vfs_are_held_or_tainted_or_a_claim_has_it():
    assert counts(vf("a"), rows=[row(device("vf0"))]) == {}
    assert counts(vf("a", taints=(Taint(key="k"),))) == {}
    assert counts(rows=[replace(row(COUNTER), consumed_capacity={"vfs_a": "1"})]) == {}
