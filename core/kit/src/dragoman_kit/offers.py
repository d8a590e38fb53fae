"""Works out which nodes offer a network, and why the others do not. Nothing here talks to a cluster.

A Network, a Multus definition and a hand-written ConfigFragment all become an entry of a fragment, and a class that
selects its devices. A ``Need`` is that form. No agent reports that it lacks an entry's link, because a fragment selects
many nodes. So ``diagnose`` compares the need with what the nodes publish and report, and the caller adds the ``Words``
that its user wrote.

For example, for the entry ``{name: lan, parentIfName: eht1}`` and nodes that have ``eth1``, the result has no usable
node, and one ``Absence`` whose summary is ``no node has eht1; did you mean eth1?``.
"""

import fnmatch
import sys
from collections import defaultdict
from collections.abc import Collection, Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, field, replace
from typing import Final, NamedTuple

from dragoman_hookspecs import InvalidConfig, JsonObject, Problem, values
from dragoman_kit import entries, schema
from dragoman_kit._absences import Absence, Lack, Words, missing_link_advice
from dragoman_kit.causes import NodeCauses
from dragoman_kit.generated import fragment_entries
from dragoman_kit.json_access import list_at, object_at, objects_at, text_at
from dragoman_kit.labels import LabelSelector
from dragoman_kit.networks import HOST_ADDRESS

__all__ = ["Absence", "Diagnosis", "Lack", "Need", "Nodes", "Offer", "Wanted", "Words", "diagnose", "usable_offers"]

_BEFORE_A_MISSING_LINK: Final = ("LinkDeleted", "PluginMissing")
"""Causes that matter more than the absence of the link, which would suggest a wrong name."""
_PARENT_ATTRIBUTES: Final = ("parentIfName", "pfName", "ifName")


@dataclass(frozen=True, slots=True, kw_only=True)
class Offer:
    """A published device of an entry."""

    node: str
    entry: str
    device: str
    parent: str = ""
    """The node's link that the device is on, or that it is."""
    parent_mtu: int | None = None
    is_shared: bool = False
    is_tainted: bool = False
    host_address: str = ""
    """The node's address on a NIC."""

    @classmethod
    def all_in(cls, published: JsonObject) -> tuple[Offer, ...]:
        """Return the devices of entries in a ResourceSlice. Of those that differ only in name, one is enough."""
        offers: dict[object, Offer] = {}
        for device in objects_at(published, "spec", "devices"):
            if entry := text_at(device, "attributes", entries.ATTRIBUTE, "string"):
                parents = (text_at(device, "attributes", key, "string") for key in _PARENT_ATTRIBUTES)
                mtu = object_at(device, "attributes", "parentMtu").get("int")
                offer = cls(
                    node=sys.intern(text_at(published, "spec", "nodeName")),
                    entry=sys.intern(entry),
                    device=sys.intern(text_at(device, "name")),
                    parent=sys.intern(next(filter(None, parents), "")),
                    parent_mtu=mtu if isinstance(mtu, int) else None,
                    is_shared=bool(device.get("allowMultipleAllocations")),
                    is_tainted=any(taint.get("effect") != "None" for taint in objects_at(device, "taints")),
                    host_address=text_at(device, "attributes", HOST_ADDRESS, "string"),
                )
                key = entry, offer.parent, offer.parent_mtu, offer.is_tainted, bool(offer.host_address)
                offers.setdefault(key, offer)
        return tuple(offers.values())


@dataclass(frozen=True, slots=True, kw_only=True)
class Need:
    """What a network needs of a node. Networks with equal needs have the same diagnosis."""

    entry: str
    manager: str = ""
    """The settings key of the entry's manager."""
    links: tuple[str, ...] = ()
    """Names or patterns of links, of which the node needs any one. Empty if the entry does not choose by name."""
    selector: LabelSelector | None = field(default=None, hash=False)
    """The nodes that are to offer it. None for all."""
    is_optional: bool = False
    """Whether the author of the entry expects that no node may have its link."""
    mtu: int = 0
    """The least MTU of the parent, or 0."""
    refusal_key: str = ""
    """The key among the withheld entries by which a node refuses the network, even if it has the device."""
    host_use_entry: str = ""
    """The entry for which nodes report the links that they keep for themselves, if that concerns the network."""
    skips_addressed_nics: bool = False
    """Whether the class leaves out the NICs on which the node has an address."""

    @classmethod
    def all_in(cls, fragment: JsonObject) -> Iterator[Need]:
        """Yield the need of each entry of a ConfigFragment, or nothing if its ``nodeSelector`` is invalid."""
        written = object_at(fragment, "spec", "nodeSelector")
        try:
            selector = schema.decode(LabelSelector, written) if written else None
        except InvalidConfig:
            return
        for manager, items in fragment_entries(fragment).items():
            for item in items:
                if name := text_at(item, "name"):
                    links, is_optional = _links_of(manager, item), _is_true(item.get("optional"))
                    yield cls(entry=name, manager=manager, links=links, selector=selector, is_optional=is_optional)


class Wanted(NamedTuple):
    """A network, or the part of one that has one parent."""

    need: Need
    words: Words


class Nodes:
    """The nodes that have an agent. ``labels`` are by node, or None if they are unknown.

    It caches what many networks have in common, so create it once for all of them, and again after a change.
    """

    def __init__(self, reports: Iterable[NodeCauses], labels: Mapping[str, Mapping[str, str]] | None = None) -> None:
        self.reports = {report.name: report for report in reports}
        self.labels = labels
        self._selected: dict[str, frozenset[str]] = {}
        self._withholding: defaultdict[str, set[str]] = defaultdict(set)
        for report in self.reports.values():
            for key in report.withheld:
                self._withholding[key].add(report.name)

    def selected(self, selector: LabelSelector | None) -> frozenset[str]:
        """Return the nodes that a selector matches, or all if the labels are unknown."""
        key = repr(selector)
        if key not in self._selected:
            names: Iterable[str] = self.reports
            if selector and (labels := self.labels) is not None:
                names = (name for name in self.reports if name in labels and selector.matches(labels[name]))
            self._selected[key] = frozenset(names)
        return self._selected[key]

    def withholding(self, key: str) -> Collection[str]:
        """Return the nodes that report this key among their withheld entries."""
        return self._withholding.get(key, ())

    def simplified(self, need: Need) -> Need:
        """Return a need with the same diagnosis, which is equal for the networks that share an entry."""
        return need if self.withholding(need.refusal_key) else replace(need, refusal_key="")


@dataclass(frozen=True, slots=True, kw_only=True)
class Diagnosis:
    """Where a network is offered, and why not elsewhere."""

    usable: int
    """On how many nodes a pod can get a device, whether or not one is free."""
    absences: Sequence[Absence]
    """The other selected nodes by cause. The most telling cause comes first."""
    several_links: Mapping[str, Sequence[str]]
    """The links of the usable nodes that have devices on more than one."""
    spared: Mapping[str, Problem]
    """What usable nodes report about a further link, which they keep for themselves."""
    is_shared: bool
    """Whether some usable device can serve several claims."""


def diagnose(need: Need, offers: Iterable[Offer], nodes: Nodes) -> Diagnosis:
    """Return where the need is met, and why not on the other nodes. Offers of other entries are ignored."""
    by_node: defaultdict[str, list[Offer]] = defaultdict(list)
    own = _on_selected_nodes(need, offers, nodes)
    for offer in own:
        by_node[offer.node].append(offer)
    good = usable_offers(need, own, nodes)
    usable: defaultdict[str, set[str]] = defaultdict(set)  # the links of each node
    for offer in good:
        usable[offer.node].add(offer.parent)

    others = nodes.selected(need.selector).union(by_node).difference(usable)
    absences = _absences(need, {node: by_node.get(node, []) for node in sorted(others)}, nodes, is_all=not usable)
    if not (usable or others) and nodes.reports:
        absences = [Absence(lack=Lack.NO_NODE, is_everywhere=True)]

    reports = (nodes.reports[node] for node in usable if node in nodes.reports) if need.host_use_entry else ()
    return Diagnosis(
        usable=len(usable),
        absences=absences,
        several_links={node: sorted(links) for node, links in usable.items() if len(links) > 1},
        spared={each.name: cause for each in reports if (cause := each.left_to_host.get(need.host_use_entry))},
        is_shared=any(offer.is_shared for offer in good),
    )


def usable_offers(need: Need, offers: Iterable[Offer], nodes: Nodes) -> list[Offer]:
    """Return the devices that a pod of the network can get."""
    refusing = nodes.withholding(need.refusal_key)
    return [
        offer
        for offer in _on_selected_nodes(need, offers, nodes)
        if _is_selected(need, offer) and _fits(need, offer) and not (offer.is_tainted or offer.node in refusing)
    ]


def _on_selected_nodes(need: Need, offers: Iterable[Offer], nodes: Nodes) -> list[Offer]:
    # Networks with different selectors may share an entry. A node without a report may be selected.
    selected = nodes.selected(need.selector)
    own = (offer for offer in offers if offer.entry == need.entry)
    return [offer for offer in own if offer.node in selected or offer.node not in nodes.reports]


def _absences(need: Need, offers: Mapping[str, Sequence[Offer]], nodes: Nodes, *, is_all: bool) -> list[Absence]:
    """Group the nodes that are the keys of ``offers`` by cause. ``is_all`` means that no further node is selected."""
    link_sets = {report.links for node in offers if (report := nodes.reports.get(node))}
    lacking = {links for links in link_sets if links is not None and need.links and not _has_any(links, need.links)}

    groups: defaultdict[Absence, list[str]] = defaultdict(list)
    missing, unknown = Absence(lack=Lack.NO_LINK, link=" or ".join(need.links)), Absence(lack=Lack.UNKNOWN)
    for node, own in offers.items():
        report = nodes.reports.get(node)
        lacks_link = report is not None and report.links in lacking
        groups[_cause(need, own, report, lacks_link=lacks_link) or (missing if lacks_link else unknown)].append(node)

    absences = []
    for cause, names in groups.items():
        absence = replace(cause, nodes=tuple(names), is_everywhere=is_all and len(groups) == 1)
        if cause.lack is Lack.NO_LINK:
            hint, advice = missing_link_advice(need.links[0], [nodes.reports[name] for name in names])
            absence = replace(absence, hint=hint, advice=advice, is_narrowed=len(offers) < len(nodes.reports))
        absences.append(absence)
    return sorted(absences, key=lambda absence: (absence.lack, -len(absence.nodes)))


def _cause(need: Need, offers: Sequence[Offer], report: NodeCauses | None, *, lacks_link: bool) -> Absence | None:
    """Return what a node's devices and report show about why it is not usable."""
    if report and (refusal := report.withheld.get(need.refusal_key)):
        return _reported(Lack.WITHHELD, refusal)

    spared = report.left_to_host.get(need.host_use_entry) if report else None
    if selected := [offer for offer in offers if _is_selected(need, offer)]:
        return _of_devices(need, selected, report, spared)
    if spared:
        return _reported(Lack.WITHHELD, spared)
    if offers:
        why = f"{offers[0].device} is skipped, because the node has the address {offers[0].host_address} on it"
        return Absence(lack=Lack.WITHHELD, evidence=why, advice="remove the address, or name the NIC")

    withheld = report.withheld.get(need.entry) if report else None
    if withheld and (withheld.reason in _BEFORE_A_MISSING_LINK or not lacks_link):
        return _reported(Lack.WITHHELD, withheld)
    return None


def _of_devices(need: Need, offers: Sequence[Offer], report: NodeCauses | None, spared: Problem | None) -> Absence:
    if tainted := next((offer for offer in offers if _fits(need, offer)), None):
        if report and (cause := report.unhealthy.get(tainted.device)):
            return _reported(Lack.UNHEALTHY, cause)
        return Absence(lack=Lack.UNHEALTHY, evidence=f"the device of {tainted.parent or 'its link'} is tainted")
    if spared:
        return _reported(Lack.SMALL_MTU, spared)

    largest = max(offers, key=lambda offer: offer.parent_mtu or 0)
    parent = largest.parent or " or ".join(need.links) or "the parent"
    if need.manager == "bridge":
        parent = f"the uplink of {parent}"
    evidence = f"mtu is {need.mtu}, but {parent} has at most {largest.parent_mtu}"
    return Absence(lack=Lack.SMALL_MTU, evidence=evidence, advice="raise it on the nodes")


def _reported(lack: Lack, cause: Problem) -> Absence:
    return Absence(lack=lack, evidence=cause.evidence or cause.message, advice=cause.advice, reason=cause.reason)


def _is_selected(need: Need, offer: Offer) -> bool:
    return not (need.skips_addressed_nics and offer.host_address)


def _fits(need: Need, offer: Offer) -> bool:
    return not offer.parent_mtu or offer.parent_mtu >= need.mtu


def _has_any(links: frozenset[str], patterns: Sequence[str]) -> bool:
    return any(pattern in links or fnmatch.filter(links, pattern) for pattern in patterns)


def _links_of(manager: str, entry: JsonObject) -> tuple[str, ...]:
    if parent := text_at(entry, "parentIfName"):
        return (parent,)
    if manager == "bridge":
        name = text_at(entry, "ifName")
        return (name,) if name and not _is_true(entry.get("create")) else ()
    selectors = objects_at(entry, "selectors") or objects_at(entry, "pfs") or [entry]
    names = [list_at(selector, "ifNames") for selector in selectors]
    return tuple(str(name) for group in names for name in group) if all(names) else ()


def _is_true(value: object) -> bool:
    return values.BOOLEAN.normalise(value) is True
