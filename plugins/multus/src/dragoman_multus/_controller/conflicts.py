"""Finds the Multus definitions that compete for a parent link or an address. Nothing here talks to a cluster.

Each definition is reduced to a ``Footprint``, and footprints on the same layer-2 network (``Wire``) are compared.
Two definitions conflict over a parent if the kernel cannot have both uses, such as macvlan and ipvlan; nodes then offer
only the older one. They conflict over addresses, which are given as intervals (``Span``), if one can be in use twice.
A conflict's message goes to a tenant, so it reveals nothing of another definition but its name.
"""

from collections import defaultdict
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass
from typing import ClassVar, Final, NamedTuple

from dragoman_hookspecs import Fault, JsonObject
from dragoman_kit.generated import PRECEDENCE_ANNOTATION, with_link
from dragoman_kit.link_names import split_vlan_link
from dragoman_kit.wording import some
from dragoman_multus._definition import address_spans, addressing
from dragoman_multus._definition.address_spans import Span, overlap
from dragoman_multus._definition.main_plugins import parent_use
from dragoman_multus._definition.network import Network, NetworkName

_NOT_CREATED: Final = "~"
"""Stands for the creation time of a definition that is only a file. It sorts after every timestamp."""
_VLAN, _HOST_DEVICE, _PASSTHRU = "vlan", "host-device", "macvlan in mode passthru"


class Wire(NamedTuple):
    """A layer-2 network, as far as a definition identifies it."""

    link: str
    """A link of the node, or the resource whose devices are used. "" is the default route's link."""
    vlan: int
    """0 for the untagged network."""


class Conflict(Fault):
    """A conflict between two definitions."""

    reason: ClassVar[str] = "NetworkConflict"
    """The reason of the event that reports it."""


class ParentTaken(Conflict):
    """An earlier definition uses the parent in a way that excludes this one.

    Nodes do not offer the network, so its pods wait. Every other conflict is only a warning.
    """


@dataclass(frozen=True, slots=True, kw_only=True)
class Footprint:
    """What a definition occupies: its parent link, and addresses on its wire."""

    name: NetworkName
    precedence: str
    """Of two definitions that exclude each other, nodes offer the one for which this sorts first."""
    nodes: frozenset[tuple[str, str]]
    """The node labels that it selects, as key and value. Empty for all nodes."""
    parent: str
    use: str
    """How it occupies ``parent``, such as "macvlan" or "host-device", or "" if its use cannot exclude others."""
    wire: Wire
    names_parent: bool
    """Whether the wire's link is one that the definition names, and not a resource, a bond or the default route's."""
    space: tuple[str, str]
    """The IPAM plugin and its address space, within which pooled addresses are unique."""
    pooled: Sequence[Span]
    """The addresses that pods get from ranges."""
    static: Sequence[Span]
    on_node: Sequence[Span]
    """The addresses that the node itself gets."""
    routers: Sequence[Span]
    """The routers that it expects on the wire."""
    pool_gateways: Sequence[Span]
    """The gateways of its pools. Pools of one space skip each other's gateways."""

    @property
    def wires(self) -> frozenset[Wire]:
        """Keys for an index: definitions can conflict only if they have one in common."""
        return frozenset({self.wire, Wire(self.parent, 0)} if self.use else {self.wire})


def footprint(network: Network, definition: JsonObject) -> Footprint:
    """Return the footprint of a definition and its translation."""
    ipam, wire = network.ipam, _wire(network)
    routers = [*addressing.routers(network), *(static.gateway for static in ipam.addresses if static.gateway)]
    return Footprint(
        name=network.name,
        # Timestamps have whole seconds, so the name decides between definitions that were applied together.
        precedence=f"{definition['metadata'].get('creationTimestamp') or _NOT_CREATED} {network.name}",
        nodes=frozenset([network.node_label] if network.node_label else ()),
        parent=network.link.parent,
        use=parent_use(network.link),
        wire=wire,
        names_parent=bool(wire.link) and not (network.link.resource_name or network.link.members),
        space=(ipam.plugin, ipam.space),
        pooled=[part for address_range in ipam.ranges for part in address_spans.pooled(network, address_range)],
        static=address_spans.static(network),
        on_node=[address_spans.span(gateway.ip) for gateway in address_spans.bridge_gateways(network)],
        routers=[address_spans.span(router) for router in routers],
        pool_gateways=address_spans.pool_gateways(network),
    )


def with_footprint(body: JsonObject, of: Footprint) -> JsonObject:
    """Return a generated object, with an annotation if it is a pool or a fragment.

    A pool names its wire. Nodes rank a fragment by the age of its definition, and not by its own.
    """
    if body["kind"] == "AddressPool":
        return with_link(body, of.wire.link if of.names_parent else "", of.wire.vlan)
    if body["kind"] != "ConfigFragment" or of.precedence.startswith(_NOT_CREATED):
        return body
    annotations = body["metadata"].get("annotations", {}) | {PRECEDENCE_ANNOTATION: of.precedence}
    return body | {"metadata": body["metadata"] | {"annotations": annotations}}


def conflicts(own: Footprint, others: Iterable[Footprint]) -> tuple[Fault, ...]:
    """Return the conflicts of a definition. ``others`` may repeat, and include itself and those of other wires."""
    by_name = {other.name: other for other in others if other.name != own.name}
    rest = sorted(by_name.values(), key=lambda other: other.precedence)
    return (*_parent_conflicts(own, rest), *_address_conflicts(own, rest))


def is_contested(own: Footprint, others: Iterable[Footprint]) -> bool:
    """Return whether another definition wants the parent for a use that excludes this one.

    Nodes settle such a conflict between the devices on that parent. So neither definition may move to the device that
    a trunk's VLANs share (see ``_definition.sharing``).
    """
    return any(_excludes(rival, own) and _share_nodes(rival, own) for rival in _rivals(own, others))


class Footprints:
    """The footprints of many definitions, indexed so that thousands on one wire need not be compared in pairs."""

    def __init__(self, footprints: Iterable[Footprint] = ()) -> None:
        self._first_users: dict[str, dict[object, Footprint]] = defaultdict(dict)
        """By parent: the earliest definition of each use and node selector. Later ones exclude nothing more."""
        self._filling: dict[_Prefix, list[Footprint]] = defaultdict(list)
        """By the smallest subnet that has a footprint's addresses."""
        self._within: dict[_Prefix, list[Footprint]] = defaultdict(list)
        """By every subnet that has a footprint's addresses."""
        for new in footprints:
            self.add(new)

    def add(self, new: Footprint) -> None:
        """Add the footprint of another definition."""
        if new.use:
            users, key = self._first_users[new.parent], (new.use, new.nodes)
            users[key] = min(users.get(key, new), new, key=lambda user: user.precedence)

        for prefixes in _enclosing_prefixes(new):
            self._filling[prefixes[0]].append(new)
            for prefix in prefixes:
                self._within[prefix].append(new)

    def conflicts(self, own: Footprint) -> tuple[Fault, ...]:
        """Return the conflicts of a definition with the added ones."""
        return conflicts(own, self.beside(own))

    def beside(self, own: Footprint) -> list[Footprint]:
        """Return the footprints that can decide whether a definition has a conflict."""
        found = list(self._first_users.get(own.parent, {}).values())
        # Two subnets have an address in common only if one contains the other.
        for smallest, *larger in _enclosing_prefixes(own):
            found += self._within.get(smallest, ())
            found += (other for prefix in larger for other in self._filling.get(prefix, ()))
        return found


class _Prefix(NamedTuple):
    """A subnet on a wire."""

    wire: Wire
    version: int
    host_bits: int
    network_bits: int


def _enclosing_prefixes(of: Footprint) -> Iterator[list[_Prefix]]:
    """Yield for each IP version the subnets that contain all addresses of a footprint, the smallest first."""
    spans = (*of.pooled, *of.static, *of.on_node, *of.routers, *of.pool_gateways)
    for version, width in ((4, 32), (6, 128)):
        if bounds := [bound for span in spans if span.version == version for bound in (span.first, span.last)]:
            fewest = (min(bounds) ^ max(bounds)).bit_length()
            yield [_Prefix(of.wire, version, bits, bounds[0] >> bits) for bits in range(fewest, width + 1)]


def _wire(network: Network) -> Wire:
    link = network.link
    if link.members:  # Each pod chooses the networks of a bond's members, so the wire is unknown.
        return Wire(f"bond {network.name}", 0)

    vlan = link.vlans[0].start if link.plugin == _VLAN else network.parameters.get("vlan", 0)
    if link.plugin == "bridge" and vlan == 1:  # a bridge's default VLAN, which untagged ports are in
        vlan = 0
    if vlan or link.resource_name:
        return Wire(link.resource_name or link.parent, vlan)
    return Wire(*split_vlan_link(link.parent))  # bond0.100 is VLAN 100 of bond0


def _rivals(own: Footprint, others: Iterable[Footprint]) -> Iterator[Footprint]:
    """Yield the definitions on the same parent, if both have a use that can exclude others."""
    return (other for other in others if own.use and other.use and other.parent == own.parent)


def _parent_conflicts(own: Footprint, others: Sequence[Footprint]) -> Iterator[Fault]:
    """Yield a conflict if an earlier definition excludes this one from its parent. ``others`` are by precedence."""
    # Collect the earlier definitions that nodes really offer, one for each use and node selector. A rival does not
    # count if it has itself lost the parent on all the nodes that it shares with this definition.
    offered: dict[object, Footprint] = {}
    for rival in _rivals(own, others):
        if rival.precedence >= own.precedence:
            continue
        shared_nodes = rival.nodes | own.nodes  # the labels of the nodes that both select
        has_lost = any(_excludes(first, rival) and _selects_all(first, shared_nodes) for first in offered.values())
        if not has_lost:
            offered.setdefault((rival.use, rival.nodes), rival)

    winners = (rival for rival in offered.values() if _excludes(rival, own) and _share_nodes(rival, own))
    if winner := next(winners, None):
        parent = own.parent or "the default route's link"
        where = "nodes" if _selects_all(winner, own.nodes) else "the nodes that both select"
        yield ParentTaken(
            "",
            f"{winner.name} comes first on {parent}, and the kernel cannot have {own.use} beside it, so {where} do "
            "not offer this network; use another parent, or the same type and mode",
        )


def _excludes(one: Footprint, other: Footprint) -> bool:
    """Return whether two uses of a parent exclude each other. VLAN links go with all but host-device and passthru."""
    if one.use == other.use:
        return False
    uses = {one.use, other.use}
    if _VLAN in uses:
        return _HOST_DEVICE in uses or _PASSTHRU in uses
    return True


def _selects_all(definition: Footprint, labels: frozenset[tuple[str, str]]) -> bool:
    """Return whether the definition selects every node that has these labels."""
    return definition.nodes <= labels


def _share_nodes(one: Footprint, other: Footprint) -> bool:
    """Return whether a node can match both selectors, that is, no label must have two values."""
    labels = one.nodes | other.nodes
    keys = {key for key, _ in labels}
    return len(keys) == len(labels)


def _address_conflicts(own: Footprint, others: Sequence[Footprint]) -> Iterator[Fault]:
    neighbours = (other for other in others if other.wire == own.wire and _share_nodes(other, own))
    if names := [str(other.name) for other in neighbours if _takes_from(own, other) or _takes_from(other, own)]:
        yield Conflict(
            "ipam",
            f"an address can be in use twice on this wire, here and through {some(names)}; "
            "give them separate addresses, or exclude static and gateway addresses from the ranges",
        )


def _takes_from(one: Footprint, other: Footprint) -> bool:
    """Return whether a pod of ``one`` can get an address of ``other``.

    A static address may equal the other's router, because a pod can be that router. And both definitions may give the
    node's bridge the same gateway address.
    """
    fixed = [*other.static, *other.on_node]
    # Pools of one space never assign the same address, nor each other's gateways. Pools of different spaces can.
    if one.space == other.space:
        in_use = [*address_spans.without([*fixed, *other.routers], other.pool_gateways)]
    else:
        pooled = () if _skip_each_other(one, other) else other.pooled
        in_use = [*fixed, *other.routers, *pooled, *other.pool_gateways]
    return overlap(one.static, fixed) or overlap(one.pooled, in_use)


def _skip_each_other(*definitions: Footprint) -> bool:
    """Return whether the pools of definitions on one wire skip each other's addresses, whatever their spaces."""
    return all(definition.names_parent and definition.space[0] == "host-local" for definition in definitions)
