"""The scheduler's search through a node with eight rails in both orders of devices, counted with the allocator."""

import json
from collections import Counter
from dataclasses import dataclass

import pytest

from dragoman.devices.inventory import MergedInventory, NodeDevice
from dragoman.devices.publication import Publishing, publication
from dragoman.devices.slices.encoding import content_json, slice_name
from dragoman_allocator.allocation import Allocator, Check
from dragoman_allocator.decode import decode
from dragoman_allocator.errors import AllocationFailed
from dragoman_allocator.objects import DeviceClass, Node, ResourceClaim, ResourceSlice
from dragoman_hookspecs import Capacity, Device, RequestPolicy, Taint

DRIVER, GPUS, NODE = "net.example.org", "gpu.example.org", "node"
ROOT, CARD = "resource.kubernetes.io/pcieRoot", f"{DRIVER}/pfName"
RAILS = [f"rail{number}" for number in range(8)]
BOTH_ORDERS = pytest.mark.parametrize("interleave", [False, True], ids=["by-name", "interleaved"])


@dataclass
class Search:
    devices: list[str] | None
    """What the claim gets, or None if it does not fit."""
    passed: Counter[str]
    """By request, the number of devices that its selectors rejected."""
    steps: int


def node_devices(vfs=8, *, down=(), entry_of=lambda rail: rail):
    """Return the VFs of eight cards, each on its own PCIe root, and their count. All are in one pool."""
    devices = []
    for rail in RAILS:
        attributes = {"entry": entry_of(rail), "pfName": rail, ROOT: f"root-of-{rail}"}
        taints = (Taint(key="unhealthy", effect="NoSchedule"),) if rail in down else ()
        names = (f"{rail}-{number:02}" for number in range(vfs))
        devices += [Device(name=name, identity=name, attributes=attributes, taints=taints) for name in names]

    policy = RequestPolicy(default="0", minimum="0")
    capacity = {f"vfs_{rail}": Capacity(value=str(vfs), policy=policy) for rail in RAILS if rail not in down}
    count = Device(
        name="vf-count",
        identity="count",
        attributes={"entry": "vf-count"},
        capacity=capacity,
        allow_multiple_allocations=True,
    )
    return [*devices, count]


def request(name, expression, device_class=DRIVER, **exactly):
    selectors = [{"cel": {"expression": expression.replace("nic.", f'device.attributes["{DRIVER}"].')}}]
    return {"name": name, "exactly": {"deviceClassName": device_class, "selectors": selectors, **exactly}}


def of_entry(entry, **exactly):
    return request(entry, f'nic.entry == "{entry}"', **exactly)


COUNT = of_entry("vf-count", capacity={"requests": {f"vfs_{rail}": "1" for rail in RAILS}})
EACH_RAIL = [of_entry(rail) for rail in RAILS]


def search(devices, requests, constraints=(), *, interleave, gpus_beside=RAILS):
    inventory = MergedInventory(devices=tuple(NodeDevice(device=device, manager="sr-iov") for device in devices))
    pool = publication(Publishing(node=NODE, driver=DRIVER, interleave=interleave), inventory).pool
    gpus = [{"name": f"gpu-{rail}", "attributes": {ROOT: {"string": f"root-of-{rail}"}}} for rail in gpus_beside]
    slices = resource_slices(DRIVER, [content_json(spec) for spec in pool.slices])
    slices += resource_slices(GPUS, [{"devices": gpus}])
    claim = decoded(ResourceClaim, "claim", {"devices": {"requests": requests, "constraints": constraints}})

    passed = Counter()

    def observe(claim_index, request_name, device_id, check):
        passed[request_name] += check is Check.REQUEST_SELECTOR

    allocator = Allocator(slices, map(class_of_driver, (DRIVER, GPUS)))
    outcome = allocator.allocate([claim], decoded(Node, NODE, {}), observe, steps_limit=5000)
    chosen = outcome.results and [result.device for result in outcome.results[0].devices.results]
    return Search(chosen, passed, outcome.steps)


def resource_slices(driver, contents):
    head = {"driver": driver, "nodeName": NODE, "pool": {"name": NODE, "resourceSliceCount": len(contents)}}
    return [decoded(ResourceSlice, slice_name(driver, NODE, index), head | body) for index, body in enumerate(contents)]


def class_of_driver(driver):
    return decoded(DeviceClass, driver, {"selectors": [{"cel": {"expression": f'device.driver == "{driver}"'}}]})


def decoded(kind, name, spec):
    return decode(kind, json.dumps({"metadata": {"name": name}, "spec": spec}).encode())


def cards(found):
    return [name.partition("-")[0] for name in found.devices]


@pytest.mark.parametrize("count", [[COUNT], []], ids=["counted", "native"])
def test_a_request_for_a_rail_passes_only_the_count(count):
    by_name = search(node_devices(), [*count, *EACH_RAIL], interleave=False)
    interleaved = search(node_devices(), [*count, *EACH_RAIL], interleave=True)

    assert interleaved.devices == by_name.devices
    assert interleaved.passed["vf-count"] == 0
    # The first VF of each earlier rail is taken by then, and the scheduler runs no selector on a device in use.
    assert [interleaved.passed[rail] for rail in RAILS] == [1] * len(RAILS)
    assert by_name.passed.total() > 4 * interleaved.passed.total()


def test_the_request_for_the_count_passes_no_vf_on_a_node_with_many_slices():
    assert search(node_devices(64), [COUNT], interleave=True).passed.total() == 0


@BOTH_ORDERS
def test_a_short_node_is_rejected_at_the_count(interleave):
    found = search(node_devices(down=["rail7"]), [COUNT, *EACH_RAIL], interleave=interleave)

    assert (found.devices, found.steps) == (None, 1)


def test_without_the_count_a_short_node_costs_the_same_search_in_both_orders():
    devices, requests = node_devices(down=["rail7"]), EACH_RAIL[-3:]
    by_name, interleaved = (search(devices, requests, interleave=interleave) for interleave in (False, True))

    assert by_name.devices is interleaved.devices is None
    assert by_name.steps == interleaved.steps


@pytest.mark.parametrize("entry_of", [lambda rail: rail, lambda rail: "all"], ids=["entry-per-card", "one-entry"])
@pytest.mark.parametrize(("down", "fits"), [((), True), (RAILS[1:], False)], ids=["whole", "one-card"])
def test_a_bond_gets_two_cards_in_both_orders_or_in_neither(entry_of, down, fits):
    devices, members = node_devices(down=down, entry_of=entry_of), [request("vfs", "has(nic.pfName)", count=2)]
    constraints = [{"distinctAttribute": CARD}]
    by_name, interleaved = (search(devices, members, constraints, interleave=value) for value in (False, True))

    for found in (by_name, interleaved):
        assert len(set(cards(found))) == 2 if fits else found.devices is None
    assert interleaved.steps <= by_name.steps


@pytest.mark.parametrize("gpus_beside", [RAILS, ["rail5"], []], ids=["all", "one", "none"])
@pytest.mark.parametrize("nics", [1, 2])
def test_a_gpu_gets_nics_on_its_root_in_both_orders_or_in_neither(gpus_beside, nics):
    requests = [request("nics", "has(nic.pfName)", count=nics), request("gpu", "true", GPUS)]
    by_name, interleaved = (
        search(node_devices(4), requests, [{"matchAttribute": ROOT}], interleave=interleave, gpus_beside=gpus_beside)
        for interleave in (False, True)
    )

    for found in (by_name, interleaved):
        if gpus_beside:
            assert cards(found)[:-1] == [found.devices[-1].removeprefix("gpu-")] * nics
        else:
            assert found.devices is None
    assert interleaved.steps <= by_name.steps


def test_two_devices_from_several_entries_are_on_two_cards_unless_an_attribute_must_match():
    pair = [request("pair", "has(nic.pfName)", count=2)]

    assert cards(search(node_devices(4), pair, interleave=False)) == ["rail0", "rail0"]
    assert cards(search(node_devices(4), pair, interleave=True)) == ["rail0", "rail1"]
    assert cards(search(node_devices(4), pair, [{"matchAttribute": CARD}], interleave=True)) == ["rail0", "rail0"]


def test_a_selector_without_has_fails_on_a_device_that_it_does_not_reach_by_name():
    unguarded = [request("vf", 'nic.pfName == "rail0"')]

    assert cards(search(node_devices(4), unguarded, interleave=False)) == ["rail0"]
    with pytest.raises(AllocationFailed, match=r"vf-count.*no such key: pfName"):
        search(node_devices(4), unguarded, interleave=True)


@BOTH_ORDERS
def test_a_request_for_a_whole_rail_needs_no_backtracking_if_it_stands_before_one_for_any_rail(interleave):
    whole_rail, any_rail = of_entry("rail1", count=8), request("any", "has(nic.pfName)", count=8)
    found = search(node_devices(), [whole_rail, any_rail], interleave=interleave)

    assert cards(found).count("rail1") == 8
    assert found.steps < 2 * len(found.devices)
