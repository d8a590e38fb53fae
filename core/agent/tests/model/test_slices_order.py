"""The interleaved order of devices: what it changes, and what stays as it is by name."""

import hashlib
from dataclasses import replace

import pytest
from hypothesis import given, settings
from hypothesis import strategies as st

from dragoman.model.slices.order import Interleaving
from dragoman.model.slices.slice import Placed, split
from dragoman_hookspecs import Device, Taint

DRIVER = "net.example.org"
COUNT = Device(name="vf-count", identity="count", attributes={"pool": "", "entry": "vf-count"})


def device(name, pool="", **attributes):
    return Device(name=name, identity=name, attributes={"pool": pool, **attributes})


def rails(vfs):
    return [device(f"r{rail}-{vf:02}", f"rail{rail}") for rail in range(8) for vf in range(vfs)]


def slices(devices, *, interleave=True):
    """Return the names in each slice."""
    pool = split("node", [Placed(device=item) for item in devices], (), Interleaving(DRIVER) if interleave else None)
    return [[item.name for item in spec.devices] for spec in pool.slices]


def walked(devices, *, interleave=True):
    return [name for names in slices(devices, interleave=interleave) for name in names]


@st.composite
def inventories(draw):
    """Draw devices whose pools, entries and resources overlap in any way, for one slice or several."""
    random, values = draw(st.randoms(use_true_random=True)), ["", "a", "b", "c"]
    numbers = range(draw(st.integers(1, 200)))
    return [
        device(f"d{number}", random.choice(values), entry=random.choice(values), resourceName=random.choice(values))
        for number in numbers
    ]


@pytest.mark.parametrize("attribute", ["pool", "entry", "resourceName", f"{DRIVER}/resourceName"])
def test_a_slice_has_the_count_and_then_one_device_of_each_group_in_turns(attribute):
    names = ["a1", "a2", "a3", "b1", "c1", "c2"]
    devices = [*(device(name, **{attribute: name[0]}) for name in names), COUNT]

    assert slices(devices) == [["vf-count", "a1", "b1", "c1", "a2", "c2", "a3"]]
    assert slices(devices, interleave=False) == [[*names, "vf-count"]]


@settings(derandomize=True, max_examples=30, deadline=None)
@given(inventories())
def test_the_devices_of_one_resource_or_entry_keep_their_order(devices):
    by_name, interleaved = walked([*devices, COUNT], interleave=False), walked([*devices, COUNT])
    assert sorted(interleaved) == sorted(by_name)

    for attribute in ("resourceName", "entry"):
        for value in "abc":
            group = {item.name for item in devices if item.attributes[attribute] == value}
            assert [name for name in interleaved if name in group] == [name for name in by_name if name in group]


@settings(derandomize=True, max_examples=20, deadline=None)
@given(inventories())
def test_the_order_depends_neither_on_health_nor_on_the_order_of_discovery(devices):
    unhealthy = [replace(item, taints=(Taint(key="unhealthy"),)) for item in devices[::2]]

    assert slices([COUNT, *reversed(devices[1::2]), *unhealthy]) == slices([*devices, COUNT])


@pytest.mark.parametrize("vfs", [4, 8, 64])
def test_the_count_begins_the_first_slice_and_no_other_device_changes_its_slice(vfs):
    devices = [*rails(vfs), COUNT]

    def members(interleave):
        return [set(names) - {COUNT.name} for names in slices(devices, interleave=interleave)]

    assert walked(devices)[0] == COUNT.name
    assert members(interleave=True) == members(interleave=False)


def test_the_count_does_not_overfill_a_first_slice_that_is_full():
    in_first_of_two = [
        name for name in map("d{}".format, range(200)) if hashlib.sha256(name.encode()).digest()[-1] % 2 == 0
    ]
    devices = [*map(device, in_first_of_two[:64]), COUNT]

    assert walked(devices)[0] == COUNT.name
    assert max(map(len, slices(devices))) <= 64


def test_adding_or_removing_one_device_changes_one_slice():
    devices = [*rails(16), COUNT]
    before = slices(devices)
    changes = [[*devices, device("new", "rail3")], [*devices, device("new", "other")]]
    changes += [[item for item in devices if item is not gone] for gone in (*devices[::15], COUNT)]

    for changed in changes:
        assert sum(old != new for old, new in zip(before, slices(changed), strict=True)) == 1
