"""Adds each Multus network to ``dragoman status``, with the probable mistakes in its definition and its pods.

A ``NetworkSummary`` is one line of the command's table of networks, and a ``Cause`` is a note below it. A *trunk* is a
host link with VLANs, such as bond0. The networks on its VLANs can share one device, which speeds up scheduling.
"""

from collections import defaultdict
from collections.abc import Iterator, Mapping, Sequence, Set

from dragoman_hookspecs import Cause, ExplainStatus, JsonObject, NetworkSummary, Problem
from dragoman_kit.commands import offers
from dragoman_kit.commands.kinds import (
    ADDRESS_POOLS,
    DEVICE_CLASSES,
    NETWORK_DEFINITIONS,
    RESOURCE_SLICES,
)
from dragoman_kit.json_access import object_at
from dragoman_kit.offers import Lack
from dragoman_kit.wording import some
from dragoman_multus import _node_tags
from dragoman_multus._controller.not_offered import NotOffered, wanted
from dragoman_multus._controller.served import ServedNetworks
from dragoman_multus._definition import sharing
from dragoman_multus._definition.addressing import address_warnings
from dragoman_multus._definition.names import pool_name, resource_attributes, tag_name
from dragoman_multus._definition.network import DefaultRouteMoved, Network
from dragoman_multus._explain import short_nodes
from dragoman_multus._explain.warnings import LASTING
from dragoman_multus._pod import vf_count

_MANY_DEVICES, _MANY_VLANS = 2000, 20
"""From this many devices and VLANs on one trunk, ``status`` advises letting the VLANs share one device."""


def explain_status(request: ExplainStatus) -> Iterator[NetworkSummary | Problem | Cause]:
    """Yield the networks of the cluster, or those that one node offers."""
    objects = request.objects
    definitions = objects.list(NETWORK_DEFINITIONS)
    if not (definitions and objects.list(DEVICE_CLASSES)):
        return
    served = ServedNetworks(definitions, objects, request.driver)
    if not served.networks:
        return
    if (slices := request.nearby.list(RESOURCE_SLICES)) is None:
        return

    published = _Devices(slices, request, served.networks)
    pools = {body["metadata"]["name"]: object_at(body, "status") for body in objects.list(ADDRESS_POOLS) or ()}
    # For each trunk, the devices of the networks on its VLANs, as pairs of node and device name.
    on_trunks: dict[str, set[tuple[str, str]]] = defaultdict(set)
    for network in served.networks:
        name, devices = network.name, published.of(network)
        if request.node and not devices:
            continue
        if trunk := sharing.possible_trunk(network):
            on_trunks[trunk].update(devices)
        pool = pools.get(pool_name(name), {}) if network.ipam.ranges else {}
        yield NetworkSummary(
            name=str(name), devices=devices, addresses=pool.get("size"), free_addresses=pool.get("free")
        )
        yield from served.conflicts(name)
        for warning in (*network.mistakes, *address_warnings(network)):
            yield Cause(text=f"network {name} probably has a mistake in {warning}")

    yield from _trunk_advice(on_trunks)
    yield from _pod_warnings(request.pod_events())
    if not request.node:
        yield from short_nodes.risks(request, served.networks, slices)
        yield from _not_offered(request, served.networks)


def _not_offered(request: ExplainStatus, networks: Sequence[Network]) -> Iterator[Problem | Cause]:
    """Yield why nodes do not offer networks. The problems are those that the controller reports too."""
    survey, notes = offers.survey(request.nearby, request.driver), []
    for network in networks:
        for absence, cause, is_total in (finding for each in wanted(network) for finding in survey.findings(each)):
            if is_total and absence.lack in (Lack.NO_LINK, Lack.WITHHELD) and not network.node_label:
                yield Problem(reason=NotOffered.reason, message=cause.text, advice=cause.advice)
            else:
                notes.append(cause)
    yield from offers.notes(notes)


def _trunk_advice(on_trunks: Mapping[str, Set[tuple[str, str]]]) -> Iterator[Cause]:
    for trunk, devices in sorted(on_trunks.items()):
        vlans = {device_name for _node, device_name in devices}  # Each VLAN's device has its own name.
        if len(devices) >= _MANY_DEVICES and len(vlans) >= _MANY_VLANS:
            yield Cause(
                text=f"the networks on VLAN links of {trunk} are {len(devices)} devices, which slows the scheduler",
                advice=f"list the VLANs that every node with {trunk} has in the chart value multus.trunks",
            )


def _pod_warnings(events: Sequence[JsonObject]) -> Iterator[Cause]:
    """Yield one note for all pods with the same warning."""
    pods: dict[str, set[str]] = defaultdict(set)
    for event in events:
        if event.get("reason") in (*LASTING, DefaultRouteMoved.reason, vf_count.ShortNodeRisk.reason):
            pod = event["involvedObject"]
            pods[event["message"]].add(f"{pod['namespace']}/{pod['name']}")
    for message, names in sorted(pods.items()):
        yield Cause(text=f"pod {some(sorted(names))}: {message}")


def _selected_attributes(network: Network) -> tuple[Mapping[str, str], Mapping[str, str]]:
    """Return the attributes that a device must have, and those that must match if it has them."""
    link = network.link
    return resource_attributes(link.resource_name) if link.resource_name else (link.attributes, {})


class _Devices:
    """The driver's devices as pairs of node and name, indexed by the attributes that the networks select."""

    def __init__(self, slices: Sequence[JsonObject], request: ExplainStatus, networks: Sequence[Network]) -> None:
        self._keys = {"deviceManager", "entry"}
        self._optional_keys: set[str] = set()
        for required, optional in map(_selected_attributes, networks):
            self._keys.update(required, optional)
            self._optional_keys.update(optional)
        self._with_value: dict[tuple[str, str], set[tuple[str, str]]] = defaultdict(set)
        """The devices by an attribute's name and value."""
        self._with_key: dict[str, set[tuple[str, str]]] = defaultdict(set)
        """The devices that have an optional attribute at all, by its name."""

        for spec in (body["spec"] for body in slices):
            node = spec["pool"]["name"]
            if spec["driver"] == request.driver and request.node in ("", node):
                for device in spec.get("devices") or ():
                    # In the API version v1beta1, a device's fields are under ``basic``.
                    self._add((node, device["name"]), object_at(device.get("basic", device), "attributes"))

    def of(self, network: Network) -> list[tuple[str, str]]:
        """Return the devices that the network's class selects, on the nodes that its pods may use."""
        required, optional = _selected_attributes(network)
        devices = self._having(required)
        for key, value in optional.items():
            # Remove the devices that have this attribute with another value.
            devices -= self._with_key[key] - self._with_value[key, value]
        if network.node_label:
            # A node shows that it has the label by offering a placeholder device, its *tag*.
            tags = self._having({"deviceManager": _node_tags.TYPE, "entry": tag_name(network.node_label)})
            nodes = {node for node, _ in tags}
            devices = {(node, name) for node, name in devices if node in nodes}
        return sorted(devices)

    def _add(self, device: tuple[str, str], attributes: JsonObject) -> None:
        for key in self._keys.intersection(attributes):
            self._with_value[key, attributes[key].get("string")].add(device)
        for key in self._optional_keys.intersection(attributes):
            self._with_key[key].add(device)

    def _having(self, attributes: Mapping[str, str]) -> set[tuple[str, str]]:
        """Return the devices that have all of these attribute values."""
        matches = [self._with_value[key, value] for key, value in attributes.items()]
        return set.intersection(*sorted(matches, key=len))  # Starting with the smallest set is fastest.
