"""Finds the nodes on which ``dragoman connectivity`` can test a network: those with devices that its class selects.

The published devices also show some faults before a packet is sent, such as unhealthy devices or a parent's small MTU.
"""

import contextlib
from collections.abc import Callable, Collection, Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass
from typing import Final

from dragoman_allocator.cel import Environment
from dragoman_allocator.decode import decode_list
from dragoman_allocator.errors import AllocatorError
from dragoman_allocator.objects import Device, ResourceSlice
from dragoman_connectivity import _absences
from dragoman_connectivity._api import MissingRight, Resource
from dragoman_connectivity._model import FaultKind, NetworkFinding, grouped, natural
from dragoman_connectivity._network import Network
from dragoman_connectivity._words import listed
from dragoman_hookspecs import Cluster, DragomanError, JsonObject
from dragoman_kit.causes import NodeCauses
from dragoman_kit.commands.kinds import NODE_REPORTS, NODES, RESOURCE_SLICES
from dragoman_kit.offers import Absence, Lack, Words

_SEE_STATUS: Final = "'dragoman status --cluster' shows why"
_MAX_CAUSES: Final = 3
"""A cause may name a node's own hardware, so it can differ on every node."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Offer:
    """What one node offers of the network."""

    devices: Mapping[str, Device]
    """The node's devices of the network, by name."""
    problem: str = ""
    """Why the node cannot run a probe, if that is known beforehand."""
    is_unhealthy: bool = False
    """All its devices are unhealthy."""
    small_parent: tuple[str, int] | None = None
    """The name and the MTU of a parent that is too small for the network."""


def offers(
    cluster: Cluster, network: Network, driver: str, only: Collection[str], say: Callable[[str], object]
) -> dict[str, Offer]:
    """Return the nodes that offer the network, or those in ``only``. Raises ``DragomanError`` if there is none.

    A node that has the devices and refuses the network does not offer it. ``say`` gets a line about such nodes.
    """
    slices = Resource(cluster, RESOURCE_SLICES).list(fields={"spec.driver": driver})
    devices: dict[str, dict[str, Device]] = {}
    for node, device in _matching(slices, network, driver):
        devices.setdefault(node, {})[device.name] = device

    nodes = Resource(cluster, NODES).list()
    absences = _absences.of_network(cluster, network, driver, slices, nodes)
    refusals = [part for absence in absences if absence.lack is Lack.WITHHELD and (part := absence.among(devices))]
    refusing = {node for refusal in refusals for node in refusal.nodes}

    by_node = {}
    for body in nodes:
        name, labels = body["metadata"]["name"], body["metadata"].get("labels") or {}
        has_label = network.node_label is None or network.node_label in labels.items()
        if name in devices and has_label and name not in refusing:
            by_node[name] = _offer(body, devices[name], network, driver)
    if not by_node and absences:
        raise DragomanError(f"network {network.name} cannot be tested: {'; '.join(_summaries(network, absences))}")
    if not by_node:
        raise DragomanError(f"no node offers {network.name}: {_why_none(network, has_devices=bool(devices))}")

    names = sorted(by_node, key=natural)
    if without_offer := [name for name in only if name not in by_node]:
        causes = _summaries(network, (absence.among(without_offer) for absence in absences))
        message = f"{network.name} is not offered by {listed(without_offer)}, but by {listed(names)}"
        raise DragomanError("; ".join([message, *causes]))
    for refusal in () if only else refusals:
        say(f"Skipping {listed(refusal.nodes)}, where no pod of {network.name} would start: {refusal.why}.")
    return {name: by_node[name] for name in names if not only or name in only}


def _why_none(network: Network, *, has_devices: bool) -> str:
    if has_devices and network.node_label:
        return f"no node with its devices has the label {'='.join(network.node_label)}"
    why = f"{_SEE_STATUS} devices are missing"
    return f"its status is '{network.status}'; {why}" if network.status else why


def _summaries(network: Network, absences: Iterable[Absence | None]) -> list[str]:
    words = Words(title=f"network {network.name}", link_key="parent")
    return [absence.summary(words) for absence in absences if absence][:_MAX_CAUSES]


def _matching(slices: Sequence[JsonObject], network: Network, driver: str) -> Iterator[tuple[str, Device]]:
    """Yield each device that the network's selectors match, with its node."""
    try:
        programs = list(map(Environment().compile, network.selectors))
        for resource_slice in decode_list(ResourceSlice, list(slices)):
            spec = resource_slice.spec
            for device in spec.devices or ():
                if spec.node_name and all(program.evaluate(driver, device) for program in programs):
                    yield spec.node_name, device
    except AllocatorError as error:
        raise DragomanError(f"a selector of {network.name} fails, so no pod can use it: {error}") from error


def _offer(node: JsonObject, devices: Mapping[str, Device], network: Network, driver: str) -> Offer:
    conditions = (node.get("status") or {}).get("conditions") or ()
    if any(condition["type"] == "Ready" and condition["status"] != "True" for condition in conditions):
        return Offer(devices=devices, problem="the node is not ready")

    if all(_is_unhealthy(device, driver) for device in devices.values()):
        parents = listed(filter(None, map(parent, devices.values())))
        subject = f"its devices on {parents}" if parents else "its devices"
        return Offer(devices=devices, problem=f"{subject} are unhealthy", is_unhealthy=True)

    small_parents = []
    for device in devices.values():
        mtu = _number(device, "parentMtu")
        if 0 < mtu < network.mtu:
            small_parents.append((parent(device), mtu))
    # A device in use keeps its old attributes, so devices can disagree about the MTU. Then the test pod is started
    # anyway, and finds out.
    problem = "the MTU of its parent is too small" if len(small_parents) == len(devices) else ""
    return Offer(devices=devices, problem=problem, small_parent=min(small_parents, default=None))


def _is_unhealthy(device: Device, driver: str) -> bool:
    return any(taint.key == f"{driver}/unhealthy" for taint in device.taints or ())


def faults(cluster: Cluster, network: Network, driver: str, untested: Mapping[str, Offer]) -> Iterator[NetworkFinding]:
    """Yield findings for the nodes that ran no test pod because of unhealthy devices or a parent's small MTU."""
    unhealthy = {name: offer for name, offer in untested.items() if offer.is_unhealthy}
    causes = dict(_reported_causes(cluster, driver, unhealthy)) if unhealthy else {}
    for cause, names in grouped(unhealthy, lambda name: causes.get(name, unhealthy[name].problem)).items():
        yield NetworkFinding(
            cause=FaultKind.UNHEALTHY,
            message=f"{listed(names)} cannot use the network: {cause}",
            advice=f"Check the link on the node, its cable and its switch port; {_SEE_STATUS} a device is unhealthy.",
            groups=(tuple(names),),
            families=(),
            place="port",
        )

    for small_parent, names in grouped(untested, lambda name: untested[name].small_parent).items():
        if small_parent:
            link, mtu = small_parent
            yield NetworkFinding(
                cause=FaultKind.MTU,
                message=f"the MTU of {link} on {listed(names)} is {mtu}, below the network's {network.mtu}",
                advice=f"No pod of the network starts there. Raise the MTU of {link}, or lower the network's mtu.",
                groups=(tuple(names),),
                families=(),
                largest=mtu,
                place="port",
            )


def _reported_causes(cluster: Cluster, driver: str, unhealthy: Mapping[str, Offer]) -> Iterator[tuple[str, str]]:
    """Yield the nodes whose agents report why their devices are unhealthy, each with that cause."""
    with contextlib.suppress(MissingRight):
        for report in Resource(cluster, NODE_REPORTS).list():
            node = NodeCauses.of(report, driver)
            if node and node.name in unhealthy:
                for device, cause in node.unhealthy.items():
                    if device in unhealthy[node.name].devices:
                        yield node.name, cause.message


def parent(device: Device) -> str:
    """Return the node's link that carries a device's traffic, or ""."""
    return _text(device, "parentIfName") or _text(device, "pfName") or _text(device, "ifName")


def manager(device: Device) -> str:
    """Return the type of the manager that offers a device."""
    return _text(device, "deviceManager")


def lacks_uplink(device: Device) -> bool:
    """Whether the device is of a bridge that has no port out of its node."""
    attribute = (device.attributes or {}).get("hasUplink")
    return attribute is not None and attribute.bool_ is False


def vlan(network: Network, device: Device | None) -> int:
    """Return the VLAN of a device of the network, or 0."""
    if parameter := network.parameters.get("vlan"):
        return int(parameter) if str(parameter).isdecimal() else 0
    return _number(device, "vlan") if device else 0


def _number(device: Device, name: str) -> int:
    attribute = (device.attributes or {}).get(name)
    return attribute.int_ if attribute and attribute.int_ else 0


def _text(device: Device, name: str) -> str:
    attribute = (device.attributes or {}).get(name)
    return attribute.string if attribute and attribute.string else ""
