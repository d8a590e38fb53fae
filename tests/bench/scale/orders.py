"""What a pod with eight VFs costs the scheduler in each order of devices.

The orders take turns in one cluster, so both meet the same load of the machine. Each turn rewrites the slices of all
nodes and starts a new scheduler.
"""

import uuid
from collections import defaultdict
from collections.abc import Callable, Iterator, Mapping, Sequence
from dataclasses import dataclass

from dragoman_kit.networks import VfCount
from tests.bench.scale import copies, probes, rail_nodes
from tests.bench.scale.results import Figures, Record, medians
from tests.bench.scale.site import SCHEDULER, Site
from tests.cluster.harness import objects
from tests.cluster.harness.api import Object
from tests.cluster.harness.driver.agent import DRIVER

_PROFILED_PODS = 30
_NATIVE = "native"


@dataclass(frozen=True)
class _Turn:
    name: str
    order: str
    pods: Mapping[str, list[str]]
    """The names of the waiting pods, by measurement."""


def measure(site: Site, record: Record, *, nodes: int, vfs: int, turns: int, all_cases: bool) -> None:
    """Measure an annotated pod. ``all_cases`` adds a native claim, a profile, and nodes that are half in use."""
    rail_nodes.set_up_real_node(site, vfs=vfs)
    devices = site.devices()
    record("size", {"nodes": nodes, "devices on a node": len(devices)})
    copiers, numbers = rail_nodes.copy_in_each_order(site), range(nodes - 1)
    orders = [*copiers] * turns

    cases = {"eight rails": rail_nodes.pods}
    if all_cases:
        _add_native_claim(site, devices)
        cases["native claim without the count"] = _native_pods
    when_free = _create_turns(site, "free", orders, cases)
    when_used = _create_turns(site, "used", orders, {"eight rails, half in use": rail_nodes.pods}) if all_cases else []
    profiled_pods = [rail_nodes.pod(f"profiled-{number}") for number in range(_PROFILED_PODS if all_cases else 0)]
    profiled = probes.create_gated(site, profiled_pods)

    def take_turns(planned: Sequence[_Turn], plain_case: str) -> None:
        results: dict[str, list[Figures]] = defaultdict(list)
        for turn in planned:
            site.stop(SCHEDULER)
            site.replace(body for body in copiers[turn.order].copy(numbers) if body["kind"] == "ResourceSlice")
            measured = {plain_case: probes.plain_scheduling(site, turn.name)}
            measured |= {case: probes.scheduling(site, pods) for case, pods in turn.pods.items()}
            for case, figures in measured.items():
                record(f"turn {turn.name}: {case}, {turn.order}", figures)
                results[f"{case}, {turn.order}"].append(figures)
        for step, figures_of_turns in results.items():
            record(step, medians(figures_of_turns))

    site.grow(body for body in copiers[rail_nodes.BY_NAME].copy(numbers) if body["kind"] == "Node")
    take_turns(when_free, "plain pod")
    if all_cases:
        probes.profile_scheduler(site, profiled)
        site.replace(claim for number in numbers for claim in _claims_for_half(copies.node_name(number), devices))
        take_turns(when_used, "plain pod, half in use")


def _create_turns(
    site: Site, prefix: str, orders: Sequence[str], cases: Mapping[str, Callable[[str], list[Object]]]
) -> list[_Turn]:
    """Create all pods now, because their claims need controllers that do not run during the turns."""
    turns = []
    for number, order in enumerate(orders):
        name = f"{prefix}-{number}"
        pods = {case: probes.create_gated(site, build(f"{name}-vfs")) for case, build in cases.items()}
        turns.append(_Turn(name, order, pods))
    return turns


def _vfs_by_attribute(devices: Sequence[Object], attribute: str) -> dict[str, list[str]]:
    """Return the names of the VFs in their published order, by the value of an attribute."""
    names = defaultdict(list)
    for device in devices:
        if "vfID" in device["attributes"]:
            names[device["attributes"][attribute]["string"]].append(device["name"])
    return dict(sorted(names.items()))


def _add_native_claim(site: Site, devices: Sequence[Object]) -> None:
    """Create a class and a template as a user would write them, with a request for each rail's ``entry``."""
    # A class that also selected the count of VFs would turn counting off.
    only_vfs = f'device.driver == "{DRIVER}" && device.attributes["{DRIVER}"].deviceManager == "sr-iov"'
    site.api.create(objects.device_class(_NATIVE) | {"spec": {"selectors": [_cel(only_vfs)]}})

    attribute = f'device.attributes["{DRIVER}"].entry'
    requests = [
        objects.request(f"rail{number}", _NATIVE, selectors=[_cel(f'has({attribute}) && {attribute} == "{entry}"')])
        for number, entry in enumerate(_vfs_by_attribute(devices, "entry"))
    ]
    site.api.create(objects.template(_NATIVE, *requests))


def _cel(expression: str) -> Object:
    return {"cel": {"expression": expression}}


def _native_pods(prefix: str) -> list[Object]:
    names = (f"{prefix}-{_NATIVE}-{number}" for number in range(rail_nodes.MEASURED_PODS))
    return [objects.pod(name, objects.of_template(_NATIVE)) for name in names]


def _claims_for_half(node: str, devices: Sequence[Object]) -> Iterator[Object]:
    """Yield counted claims that hold the first half of each rail's VFs, as the scheduler chooses in both orders."""
    vfs_by_resource = _vfs_by_attribute(devices, "resourceName")
    one_of_each = list(zip(*vfs_by_resource.values(), strict=True))
    consumed = {VfCount.capacity(resource): "1" for resource in vfs_by_resource} | {"claims": "1"}

    for number, vfs in enumerate(one_of_each[: len(one_of_each) // 2]):
        results = [{"request": name, "driver": DRIVER, "pool": node, "device": name} for name in (VfCount.DEVICE, *vfs)]
        results[0] |= {"shareID": str(uuid.uuid4()), "consumedCapacity": consumed}
        claim = objects.claim(f"{node}-{number}", *(objects.request(result["request"], _NATIVE) for result in results))
        claim["metadata"] |= {"namespace": "default", "uid": str(uuid.uuid4())}
        yield claim | {"status": {"allocation": {"devices": {"results": results}}}}
