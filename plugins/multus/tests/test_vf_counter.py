import re

from dragoman_hookspecs import AmendDevices, Device, Taint
from dragoman_multus._vf_counter import amendments

COUNTER = Device(name="vf-count", identity="tag", allow_multiple_allocations=True)


def vf(resource, **fields):
    return {"attributes": {"resourceName": resource}, **fields}


def amendment(*vfs, in_use=None):
    others = {f"vf{n}": Device(name=f"vf{n}", identity=f"vf{n}", **fields) for n, fields in enumerate(vfs)}
    return amendments(AmendDevices(devices={"vf-count": COUNTER}, others=others, in_use=in_use or {})).get("vf-count")


def counts(*vfs, in_use=None):
    found = amendment(*vfs, in_use=in_use)
    return found and (found.unneeded or {name: int(capacity.value) for name, capacity in found.capacity.items()})


def test_only_vfs_that_a_claim_can_get_are_counted():
    down, noted = (Taint(key="k"),), (Taint(key="k", effect="None"),)
    assert counts(vf("a"), vf("a", taints=noted), vf("a", taints=down), vf("b", taints=down), {}) == {"vfs_a": 2}


def test_a_shared_device_serves_a_full_claim():
    assert counts(vf("a", allow_multiple_allocations=True))["vfs_a"] >= 32


def test_each_resource_gets_a_valid_name_of_its_own():
    resources = ("a-b", "a.b", "a_b", "1", "x" * 62, "x" * 63)
    assert sum(bool(re.fullmatch(r"[A-Za-z_]\w{0,31}", name)) for name in counts(*map(vf, resources))) == len(resources)


def test_a_node_with_too_many_resources_counts_none():
    assert counts(*(vf(f"r{number}") for number in range(32))) is None


def test_a_held_vf_lowers_the_count_unless_its_claim_has_consumed_it():
    assert counts(vf("a"), vf("a"), in_use={"vf0": [{}]}) == {"vfs_a": 1}
    assert counts(vf("a"), vf("a"), in_use={"vf0": [{}], "vf-count": [{"vfs_a": "1"}]}) == {"vfs_a": 2}


def test_a_node_without_vfs_needs_no_count():
    assert amendment({}).unneeded


def test_the_count_stays_while_all_vfs_are_held_or_tainted_or_a_claim_has_it():
    assert counts(vf("a"), in_use={"vf0": [{}]}) == {}
    assert counts(vf("a", taints=(Taint(key="k"),))) == {}
    assert counts(in_use={"vf-count": [{"vfs_a": "1"}]}) == {}
