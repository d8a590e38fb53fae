"""Predicts for ``dragoman config diff`` what becomes of the pods of a Network that is created, edited or deleted.

The preview of the address provider adds what concerns its ranges.
"""

import contextlib
from collections import defaultdict
from collections.abc import Collection, Iterator
from dataclasses import replace
from functools import cached_property

from dragoman_hookspecs import Consequence, InvalidConfig, JsonObject, ObjectKind, ObjectReader, PreviewChange
from dragoman_kit import entries, titles
from dragoman_kit.annotations import GeneratedAnnotations
from dragoman_kit.commands import kinds
from dragoman_kit.commands.kinds import NETWORKS
from dragoman_kit.commands.namespace_change import NamespaceChange
from dragoman_kit.commands.offers import Survey
from dragoman_kit.json_access import object_at, objects_at, text_at
from dragoman_kit.namespace_access import NamespaceAccess
from dragoman_kit.offers import Absence, Diagnosis, Lack, Need, Offer, diagnose
from dragoman_kit.wording import some
from dragoman_network._commands import _failover
from dragoman_network._commands._in_force import entries_in_force, stored_entry_list
from dragoman_network._state import _needs
from dragoman_network._state._ranges import PoolInUse
from dragoman_network._state._sharing import has_conflict
from dragoman_network._translation import _services
from dragoman_network._translation._links import Link, label_values
from dragoman_network._translation._rivals import Assignment
from dragoman_network.spec import NetworkSpec
from dragoman_network.translate import Translation, translate


def preview(request: PreviewChange) -> Iterator[Consequence]:
    """Yield the consequences for each Network that differs."""
    before, after = _by_name(request.objects_before, NETWORKS), _by_name(request.objects_after, NETWORKS)
    changed = sorted(
        name
        for name in before | after
        if _full_spec(before.get(name), request.objects_before) != _full_spec(after.get(name), request.objects_after)
    )
    if request.settings_after is None:
        if names := sorted(after) if request.settings_before else changed:
            yield Consequence(text=f"the plugin network is off, so no change of network {some(names)} takes effect")
        return

    cluster = _Cluster(request)
    for name in changed:
        if name not in after:
            kept = "devices and addresses" if _has_ranges(before[name]) else "devices"
            text = f"new pods of network {name} could not start; running pods hold their {kept} until they end"
            yield Consequence(text=text, device_class=name)
            yield from (Consequence(text=text) for text in cluster.withdrawals(name))
        elif kind := cluster.taken_by(after[name]):
            advice = f"give the Network another name, or delete the {kind}"
            yield Consequence(text=f"network {name} would not be served: the {kind} {name} is hand-written; {advice}")
        else:
            # The command has refused an invalid Network.
            network = cluster.translated(after[name])
            if faults := list(_services.faults(network.spec, cluster.service_ranges)):
                yield Consequence(text=f"network {name} would be refused: {InvalidConfig(faults)}")
                continue
            yield from (Consequence(text=text) for text in cluster.rivals(network))
            if name in before:
                old = _full_spec(before[name], request.objects_before)
                new = _full_spec(after[name], request.objects_after)
                yield from (Consequence(text=text) for text in _edit(network, old, new))
            obstacles = (text for link in network.links for text in cluster.obstacles(link))
            grouping = cluster.grouping(network, before.get(name))
            texts = (*cluster.withdrawals(name, network.entries), *cluster.offers(network), *obstacles, *grouping)
            yield from (Consequence(text=text) for text in texts)
    yield from _lost_namespaces(request, before, after)


def _edit(network: Translation, old: JsonObject, new: JsonObject) -> Iterator[str]:
    """Yield which pods an edit of the spec concerns."""
    if _failover.without_field(old) != _failover.without_field(new):
        yield f"network {network.name} changes for new pods; running pods keep their links and addresses"
    yield from _failover.consequences(network, old)


def _full_spec(network: JsonObject | None, objects: ObjectReader) -> JsonObject:
    """Return a Network's spec with the list that its manager names, since writing that changes nothing."""
    entry_list = stored_entry_list(network, objects) if network else ""
    return object_at(network, "spec") | ({"entryList": entry_list} if entry_list else {})


def _lost_namespaces(
    request: PreviewChange, before: dict[str, JsonObject], after: dict[str, JsonObject]
) -> Iterator[Consequence]:
    """Yield the namespaces that lose a Network. One that is not edited can lose those whose labels are."""
    namespaces = NamespaceChange(request.objects_before, request.objects_after)
    for name in sorted(before.keys() & after.keys()):
        old, new = (NamespaceAccess.of(object_at(networks[name], "spec")) for networks in (before, after))
        yield from namespaces.losses("network", name, old, new)


class _Cluster:
    """What the cluster shows about the chances of a Network. Each kind is read once, and only if it is needed."""

    def __init__(self, request: PreviewChange) -> None:
        self._objects = request.objects_after
        self._driver = request.driver
        self._survey = Survey(request.objects_after, request.driver)
        self._entries_before = entries_in_force(request.objects_before, request.driver)

    def taken_by(self, network: JsonObject) -> str:
        """Return the kind of the hand-written object that has the Network's name, or ""."""
        name = network["metadata"]["name"]
        pools = [kinds.ADDRESS_POOLS] if _has_ranges(network) else []
        for kind in (kinds.DEVICE_CLASSES, *pools):
            other = _by_name(self._objects, kind).get(name)
            if other and GeneratedAnnotations(other).network != name:
                return kind.kind
        return ""

    def translated(self, body: JsonObject) -> Translation:
        """Translate a Network as the controller would, with a device of its own if a node reports a conflict."""
        shared = translate(body, self._driver, entry_list=stored_entry_list(body, self._objects))
        selected = self._entries_before[shared.name]
        if has_conflict(body, shared, selected, self._driver, lambda name: name in self._conflicts):
            return translate(body, self._driver, may_share=False)
        return shared

    def rivals(self, network: Translation) -> Iterator[str]:
        """Yield the Networks that would assign the same addresses, unless their nodes or parents differ."""
        if network.assignment and (rivals := network.assignment.rivals(self._assignments)):
            clash = f"network {network.name} has addresses of network {some(sorted(rivals))}"
            yield f"{clash}, so a node that has them on one parent would refuse the one that asked last"

    def withdrawals(self, name: str, new_entries: Collection[str] = ()) -> Iterator[str]:
        """Yield the devices that a Network has now, and would lose."""
        for entry in sorted(self._entries_before[name].difference(new_entries)):
            if devices := self._devices[entry]:
                nodes, names = _nodes({node for node, _ in devices}), some(sorted({name for _, name in devices}), 6)
                yield f"devices that network {name} no longer offers on {nodes}: {names}"

    def offers(self, network: Translation) -> Iterator[str]:
        """Yield where a Network would get new devices, and which nodes would stop offering it."""
        name, before = network.name, self._entries_before[network.name]
        new_links = [link for link in network.links if link.entry not in before]
        for link in new_links:
            if nodes := self._candidates(link):  # Otherwise there is an obstacle.
                devices = f"{link.spec.type} devices of {link.spec.parent or 'the links that it selects'}"
                yield f"network {name} asks for {devices} on {_nodes(nodes)}, which may still refuse them"

        remaining = {node for link in network.links for node in self._candidates(link)}
        present = {node for entry in before.difference(network.entries) for node, _ in self._devices[entry]}
        if remaining and (lost := present - remaining):
            yield f"network {name} is left without devices on {_nodes(lost)}"

    def grouping(self, network: Translation, old: JsonObject | None) -> Iterator[str]:
        """Yield the groups without nodes, the nodes without a group, and the nodes that get other ranges."""
        name, spec = network.name, network.spec
        nodes = self._selected(spec)
        present = {self._labels[node].get(spec.group_by) for node in nodes}
        if unused := [value for group in spec.groups for value in group.values if value not in present]:
            yield f"network {name} has no node where {spec.group_by} is {label_values(unused)}"
        if left_out := nodes.difference(*(self._selected(link.spec) for link in network.links)):
            yield f"network {name} is not offered on {_nodes(left_out)}: {spec.group_by} is in none of its groups"

        with contextlib.suppress(InvalidConfig):
            earlier = NetworkSpec.of(old) if old else spec
            by_ranges = defaultdict(list)
            for node in nodes - left_out if spec.groups_have_ranges or earlier.groups_have_ranges else ():
                if (ranges := _ranges_on(spec, self._labels[node])) != _ranges_on(earlier, self._labels[node]):
                    by_ranges[ranges].append(node)
            for ranges, moved in sorted(by_ranges.items()):
                yield f"new pods of network {name} on {_nodes(moved)} get addresses from {some(ranges) or 'no range'}"

    def obstacles(self, link: Link) -> Iterator[str]:
        """Yield why the nodes would not offer a link of a Network."""
        (need, words), spec = _needs.of_link(link), link.spec
        stuck = f"new pods of network {link.name} could not start"
        if spec.node_selector and not link.nodes and not self._selected(spec):
            yield f"{stuck}: {Absence(lack=Lack.NO_NODE).summary(words)}"
        for absence in self._forecast(need).absences:
            if absence.lack is Lack.SMALL_MTU:
                yield f"{stuck} on node {some(absence.nodes)}: {absence.why}; {absence.advice} first"
            elif absence.lack is Lack.NO_LINK and absence.is_everywhere:
                yield f"{stuck} {link.where}".rstrip() + f": {absence.summary(words)}"

    def _forecast(self, need: Need) -> Diagnosis:
        """Diagnose an entry that may not exist yet. Other entries' devices on its parent show that link's MTU."""
        # A PF is raised to the Network's MTU, unless its node uses it. Only that node knows.
        parents = need.links if need.mtu and need.manager != "sriov" else ()
        selected = self._survey.nodes.selected(need.selector)
        stand_ins = (
            replace(offer, entry=need.entry, is_tainted=False)
            for parent in parents
            for offer in self._on_parent[parent]
            if offer.node in selected
        )
        return diagnose(need, stand_ins, self._survey.nodes)

    def _candidates(self, link: Link) -> set[str]:
        """Return the selected nodes that may have the parent."""
        nodes = self._selected(link.spec)
        if reports := self._survey.nodes.reports:  # A node without one has no agent.
            absences = self._forecast(_needs.of_link(link).need).absences
            lacking = {node for absence in absences if absence.lack is Lack.NO_LINK for node in absence.nodes}
            nodes = (nodes & reports.keys()) - lacking
        return nodes

    def _selected(self, spec: NetworkSpec) -> set[str]:
        selector = spec.node_selector
        return {node for node, labels in self._labels.items() if not selector or selector.matches(labels)}

    @cached_property
    def service_ranges(self) -> list[_services.Subnet]:
        """The ranges of the cluster's Services."""
        return [
            subnet for body in self._objects.list(kinds.SERVICE_CIDRS) or () for subnet in _services.ranges_in(body)
        ]

    @cached_property
    def _conflicts(self) -> set[str]:
        return {name for report in self._survey.nodes.reports.values() for name in report.conflicts}

    @cached_property
    def _assignments(self) -> list[Assignment]:
        pools = filter(None, map(PoolInUse.of, self._objects.list(kinds.ADDRESS_POOLS) or ()))
        return [pool.assignment for pool in pools if pool.assignment]

    @cached_property
    def _labels(self) -> dict[str, JsonObject]:
        nodes = self._objects.list(kinds.NODES) or ()
        return {node["metadata"]["name"]: object_at(node, "metadata", "labels") for node in nodes}

    @cached_property
    def _on_parent(self) -> defaultdict[str, list[Offer]]:
        """One device of each node for each parent whose MTU is published."""
        offers = (offer for of_entry in self._survey.offers.values() for offer in of_entry if offer.parent_mtu)
        by_parent = defaultdict(list)
        for offer in {(offer.node, offer.parent): offer for offer in offers}.values():
            by_parent[offer.parent].append(offer)
        return by_parent

    @cached_property
    def _devices(self) -> defaultdict[str, list[tuple[str, str]]]:
        """The node and the title of each published device, by its entry."""
        devices = defaultdict(list)
        for node, device in self._published():
            devices[text_at(device, "attributes", entries.ATTRIBUTE, "string")].append((node, _title(device)))
        return devices

    def _published(self) -> Iterator[tuple[str, JsonObject]]:
        for body in self._objects.list(kinds.RESOURCE_SLICES) or ():
            if body["spec"]["driver"] == self._driver:
                yield from ((body["spec"]["pool"]["name"], device) for device in objects_at(body, "spec", "devices"))


def _title(device: JsonObject) -> str:
    """Return a device's name, or what it is on if that name is generated."""
    name: str = device["name"]
    if not titles.is_generated(name):
        return name

    def attribute(key: str) -> str:
        return text_at(device, "attributes", key, "string")

    return f"{attribute('deviceManager')} links on {titles.parent(attribute) or 'its parent'}"


def _has_ranges(network: JsonObject) -> bool:
    return any(part.get("ranges") for part in (object_at(network, "spec"), *objects_at(network, "spec", "groups")))


def _ranges_on(spec: NetworkSpec, labels: JsonObject) -> tuple[str, ...]:
    groups = (group for group in spec.groups if labels.get(spec.group_by) in group.values)
    return next((group.ranges for group in groups), ()) or spec.ranges


def _nodes(names: Collection[str]) -> str:
    return f"node {some(sorted(names))}" if len(names) == 1 else f"{len(names)} nodes ({some(sorted(names))})"


def _by_name(objects: ObjectReader, kind: ObjectKind) -> dict[str, JsonObject]:
    return {body["metadata"]["name"]: body for body in objects.list(kind) or ()}
