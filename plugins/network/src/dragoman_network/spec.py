"""A Network's ``spec``. The docstrings of the fields are what ``kubectl explain`` shows."""

import re
from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, field
from ipaddress import ip_address, ip_network
from typing import Annotated, Any, Final, NamedTuple

from dragoman_hookspecs import Fault, InvalidConfig, JsonObject, Route, rules, values
from dragoman_kit import namespace_access, schema
from dragoman_kit.json_access import list_at
from dragoman_kit.labels import LabelSelector
from dragoman_kit.pools import fixed, ipset
from dragoman_network._fields import _fixed, _formats, _groups

KIND: Final = "Network"
ENTRY_LISTS: Final = {
    "macvlan": "ifaces",
    "ipvlan": "ifaces",
    "vlan": "ifaces",
    "bridge": "bridges",
    "sriov": "groups",
    "netdev": "selectors",
}
"""The standard types, each with the list in its manager's settings that a Network adds to."""
TYPES: Final = f"one of {', '.join(ENTRY_LISTS)}, or the key of a plugin's manager"
FAILOVER_NEEDS_FIXED: Final = "needs fixed, because only fixed addresses fail over; add an item, or remove the key"
_MANAGER_KEY: Final = re.compile(r"[\w-]+", re.ASCII)

_MAX_EXCLUSIONS: Final = 256
"""For each range."""
MAX_ITEMS: Final = {
    "ranges": 64,
    "gateways": 64,
    "exclude": 64 * _MAX_EXCLUSIONS,
    "groups": _groups.MAX_GROUPS,
    "routes": 256,
    "namespaces": 1024,
    "fixed": fixed.MAX_ITEMS,
}
MAX_POOL_ROUTES: Final = 32
"""These limits follow from those of an AddressPool, and from the size of a class's parameters."""

SHORT_FORMS: Final = {
    "parameters": {
        **{key: key for key in ("vlan", "mtu", "dhcp", "routes", "podIfName", *namespace_access.KEYS, "allowed")},
        "locked": "allowed",
    },
    "entry": {"parentIfName": "parent", "ifName": "parent", "pfs": "selectors", "vfCount": "vfCount", "mtu": "mtu"},
    "addressPool": {key: key for key in ("ranges", "groupBy", "routes", *namespace_access.KEYS, "stable", "fixed")},
}
"""For each field that is passed through: the keys that it cannot have, and the field to write instead."""


@dataclass(frozen=True, slots=True, kw_only=True)
class NetworkRoute:
    """A route over the pod's link."""

    destination: values.RouteDestination
    """A network, one address, or `default`."""
    gateway: values.IpAddress | None = None
    """The next hop; by default the one in `gateways`, or for a default route the DHCP server's router. With `0.0.0.0`
    or `::`, the destination is on the link. So it is without any router, except that a default route is refused."""
    metric: int | None = None
    """Of several routes to one destination, the one with the lowest number wins."""
    table: int | None = None
    """The number of the routing table; by default the main table."""

    @property
    def version(self) -> int | None:
        """The IP version. None for `default` without a gateway, which stands for both."""
        if self.destination == "default" and not self.gateway:
            return None
        return Route(destination=self.destination, gateway=self.gateway).network.version


class PlacedRange(NamedTuple):
    """A range of a Network or of one of its groups."""

    path: str
    """Where it is written, such as ``groups[1].ranges[0]``."""
    part: _formats.Range
    gateway: str | None
    group: tuple[str, ...]
    """The values of its group. Empty for a range of the Network itself."""


@dataclass(frozen=True, slots=True, kw_only=True)
class NetworkSpec:
    """A pod network. A container joins `lan` with `limits: {deviceclass.resource.kubernetes.io/lan: 1}`."""

    type: str
    """The pod's link: `macvlan`, `ipvlan`, `vlan` or `bridge`, `sriov` for a VF, or `netdev` for a whole NIC. For
    a plugin's manager, its key under `deviceManagerConfigs`."""
    parent: str = ""
    """The name of a link on the nodes: the parent, bridge, PF or NIC. Nodes without it do not offer the Network."""
    selectors: tuple[Mapping[str, Any], ...] = field(default=(), metadata=schema.NOT_EMPTY)
    """Instead of `parent`: selectors of links, such as `[{defaultRoute: true}]` or `[{drivers: [mlx5_core]}]`."""
    vlan: int | None = field(default=None, metadata=schema.NOT_NULL)
    """The VLAN, from 1 to 4094; by default the untagged network."""
    mtu: int | None = None
    """The MTU in the pod. Pods avoid nodes whose parent or uplink has a smaller one. A PF is raised to it, unless the
    node itself uses that PF."""
    vf_count: int | None = None
    """For `sriov`: how many VFs to create on a PF that has none."""
    ranges: tuple[Annotated[str, _formats.RANGE], ...] = ()
    """IPv4 and IPv6 subnets, such as `192.0.2.0/24`, or parts of them, such as `192.0.2.200-192.0.2.250/24`. A pod gets
    one address of each IP family that occurs here."""
    gateways: tuple[values.IpAddress, ...] = ()
    """At most one router in each subnet, as the next hop of `routes`. Only `fixed` gives a pod its address."""
    exclude: tuple[Annotated[str, _formats.EXCLUSION], ...] = field(default=(), metadata=schema.NOT_EMPTY)
    """Addresses, networks and ranges (`FIRST-LAST`) that no pod gets, except through `fixed`."""
    stable: bool = False
    """`true` keeps the addresses of a StatefulSet's pod, a DaemonSet's pod on its node, or a named claim."""
    fixed: tuple[_fixed.NetworkFixedSpec, ...] = ()
    """Addresses that only certain pods get, in place of one from `ranges`. The first item that matches a pod counts."""
    failover_seconds: int | None = None
    """The `failoverSeconds` of the items of `fixed` that have none of their own (1 to 3600)."""
    dhcp: bool = False
    """`true` takes the IPv4 address from the network's DHCP server."""
    routes: tuple[NetworkRoute, ...] = ()
    """Routes over the link. Services and DNS stay on `eth0`, also with a default route."""
    pod_if_name: str = ""
    """The interface's name in the pod; by default the Network's name, if that has at most 15 characters."""
    namespaces: tuple[str, ...] = field(default=(), metadata=schema.NOT_EMPTY)
    """The namespaces whose pods may use the Network. Without this and `namespaceSelector`, all may."""
    namespace_selector: LabelSelector | None = field(default=None, metadata=schema.NOT_NULL)
    """Further namespaces that may use the Network, by their labels. Whoever can label a namespace can join."""
    node_selector: LabelSelector | None = field(default=None, metadata=schema.NOT_NULL)
    """The nodes that offer the Network; by default all that have the parent."""
    group_by: str = ""
    """The key of the node label whose values `groups` lists, such as `example.com/rack`."""
    groups: tuple[_groups.NodeGroup, ...] = ()
    """Nodes with their own parent, ranges and gateways. The other nodes use the Network's fields. If the Network has no
    parent, or only groups have ranges, those nodes do not offer it."""
    allowed: Mapping[str, Any] = field(default_factory=dict)
    """The parameters that a claim may set, such as `{mac: {}, mtu: {max: 1500}}`; by default none."""
    parameters: Mapping[str, Any] = field(default_factory=dict)
    """Further claim parameters, such as `{rateLimit: {egress: 100M}}`."""
    entry: Mapping[str, Any] = field(default_factory=dict)
    """Further settings of the manager's entry, such as `{mode: l3}` for ipvlan or `{create: true}` for a bridge."""
    entry_list: str = ""
    """For a plugin's manager whose descriptor has no `entry_list`: the key of the list of entries in its settings."""
    address_pool: Mapping[str, Any] = field(default_factory=dict)
    """Further fields of the AddressPool, such as `{network: blue}` for a range that another wire uses too."""

    @classmethod
    def of(cls, network: JsonObject) -> NetworkSpec:
        """Read a Network. Raises ``InvalidConfig``, at once for a list that is too long."""
        counts = {key: len(list_at(network, "spec", key)) for key in MAX_ITEMS}
        if too_long := [key for key, count in counts.items() if count > MAX_ITEMS[key]]:
            raise InvalidConfig(
                Fault(f"spec.{key}", f"can have at most {MAX_ITEMS[key]} items, not {counts[key]}") for key in too_long
            )
        spec = schema.decode(cls, network.get("spec") or {}, "spec")
        if network["spec"].get("ranges") == [] and not (spec.has_other_addresses or spec.has_ranges):
            advice = "list a subnet, or remove the key if none is meant"
            raise InvalidConfig.at("spec.ranges", f"is empty, so pods would get no address; {advice}")
        return spec

    @property
    def has_other_addresses(self) -> bool:
        """Whether pods can get an address from elsewhere than ``ranges``."""
        keys = {key.partition(".")[0] for key in (*self.parameters, *self.allowed)}
        return self.dhcp or bool(keys & {"addressFrom", "addresses", "dhcp", "inherit", "*"})

    def __post_init__(self) -> None:
        _raise_if_any(_groups.size_errors(self.groups, len(self.ranges)))
        own = (*self._type_errors(), *self._value_errors(), *self._address_errors(), *self._passed_through())
        _raise_if_any((*own, *self._group_errors()))

    @property
    def has_own_link(self) -> bool:
        """Whether it has a link on the nodes that are in no group. Another manager may need no parent."""
        return bool(self.parent or self.selectors) or self.type not in ENTRY_LISTS

    @property
    def groups_have_ranges(self) -> bool:
        """Whether a pod's addresses depend on its node."""
        return any(group.ranges for group in self.groups)

    @property
    def has_ranges(self) -> bool:
        """Whether it or a group has ranges, so that it has a pool."""
        return bool(self.ranges) or self.groups_have_ranges

    @property
    def subnets(self) -> list[str]:
        """The subnets of its own ranges and those of its groups. Several ranges may be parts of one."""
        return _subnets((*self.ranges, *(text for group in self.groups for text in group.ranges)))

    def placed_ranges(self) -> list[PlacedRange]:
        """Return all ranges in the order of the pool. A group's gateway replaces the Network's in the same subnet."""
        own = _groups.NodeGroup(values=(), ranges=self.ranges)
        placed = []
        for prefix, group in (("", own), *((f"groups[{index}].", each) for index, each in enumerate(self.groups))):
            candidates = (*self.gateways, *group.gateways) if group.ranges else ()
            gateways = dict(zip(_homes(candidates, _subnets(group.ranges)), candidates, strict=True))
            for index, part in enumerate(map(_formats.Range.of, group.ranges)):
                placed.append(
                    PlacedRange(f"{prefix}ranges[{index}]", part, gateways.get(str(part.subnet)), group.values)
                )
        return placed

    def exclusions_by_range(self) -> dict[str, list[str]]:
        """Return the items of ``exclude`` that overlap each subnet."""
        spans = [(exclusion, _formats.span(exclusion)) for exclusion in dict.fromkeys(self.exclude)]
        subnets = {cidr: ipset.parse(cidr) for cidr in self.subnets}
        return {
            cidr: [exclusion for exclusion, span in spans if ipset.overlap(span, subnet)]
            for cidr, subnet in subnets.items()
        }

    def _type_errors(self) -> Iterator[tuple[str, str | None]]:
        if self.parent and self.selectors:
            yield "selectors", "cannot be combined with parent; remove one of them"
        if self.vf_count is not None and self.type != "sriov":
            yield "vfCount", "needs type: sriov"
        if not (self.entry_list or _MANAGER_KEY.fullmatch(self.type)):
            yield "type", f"must be {TYPES}, not {self.type!r}"
        if self.type in ENTRY_LISTS:
            yield from self._standard_type_errors()

    def _standard_type_errors(self) -> Iterator[tuple[str, str | None]]:
        if self.entry_list:
            yield "entryList", f"is only for other managers than {self.type}; remove it"
        if not (self.has_own_link or any(group.parent for group in self.groups)):
            yield "parent", "is required: the name of a link on the nodes"
        if self.type == "bridge" and self.selectors:
            yield "selectors", "cannot choose a bridge; write its name as parent"
        if self.type == "netdev" and len(self.selectors) > 1:
            yield "selectors", "can have only one item with type netdev; each of its fields takes several values"
        if self.type == "netdev" and self.vlan is not None:
            yield "vlan", "cannot be set on a whole NIC; use type: vlan"
        if self.type == "vlan" and self.vlan is None:
            yield "vlan", "is required with type vlan"

    def _value_errors(self) -> Iterator[tuple[str, str | None]]:
        if self.parent:
            yield "parent", _groups.parent_error(self.parent)
        if self.vlan is not None and not 1 <= self.vlan <= 4094:
            yield "vlan", f"must be between 1 and 4094, not {self.vlan}; for the untagged network, remove the key"
        if self.vf_count is not None and not 1 <= self.vf_count <= 65535:
            yield "vfCount", f"must be between 1 and 65535, not {self.vf_count}"
        if self.failover_seconds is not None:
            yield "failoverSeconds", self._failover_error(self.failover_seconds)
        yield from _fixed.failover_errors(self.fixed, self.failover_seconds)
        for index, selector in enumerate(self.selectors):
            yield f"selectors[{index}]", None if selector else "is empty, which would match every link"
        for index, namespace in enumerate(self.namespaces):
            yield f"namespaces[{index}]", rules.dns_label(namespace)
        yield "namespaceSelector", namespace_access.selector_error(self.namespace_selector)

    def _failover_error(self, seconds: int) -> str | None:
        if not 1 <= seconds <= fixed.MAX_FAILOVER_SECONDS:
            return f"{_fixed.FAILOVER_RANGE}, not {seconds}; for no failover, remove the key"
        return None if self.fixed else FAILOVER_NEEDS_FIXED

    def _group_errors(self) -> Iterator[tuple[str, str | None]]:
        yield from _groups.errors(
            self.group_by, self.groups, has_own_link=self.has_own_link, has_own_ranges=bool(self.ranges)
        )
        if self.groups_have_ranges:
            why = "cannot be combined with ranges in groups: the scheduler may choose a node that lacks the address"
            yield from ((key, why) for key, value in (("stable", self.stable), ("fixed", self.fixed)) if value)

    def _address_errors(self) -> Iterator[tuple[str, str | None]]:
        if not self.has_ranges:
            needs_ranges = {"gateways": self.gateways, "exclude": self.exclude, "stable": self.stable}
            for key, value in (needs_ranges | {"fixed": self.fixed, "addressPool": self.address_pool}).items():
                yield key, "needs ranges" if value else None
            return

        placed = self.placed_ranges()
        ranges = [each.part for each in placed]
        for index, (path, part, _, _) in enumerate(placed):
            subnet = part.subnet
            neighbours = [other for other in ranges[:index] if other.subnet.overlaps(subnet)]
            if earlier := next((other for other in neighbours if ipset.overlap(other.span, part.span)), None):
                yield path, f"overlaps {earlier}"
            elif earlier := next((other for other in neighbours if other.subnet != subnet), None):
                yield path, f"its subnet overlaps {earlier.subnet}; give both the same prefix length"
            if subnet.version == 4 and self.dhcp:
                yield path, "an IPv4 range cannot be combined with dhcp; remove one of them"
            if subnet.version == 6 and self.mtu is not None and self.mtu < rules.MTU_MIN_IPV6:
                yield "mtu", f"IPv6 needs {rules.MTU_MIN_IPV6} or more, not {self.mtu}"
        yield from self._outside_ranges()
        yield from ((f"fixed[{index}].mac", self._mac_error()) for index, item in enumerate(self.fixed) if item.mac)
        for index, item in enumerate(self.fixed):
            if item.forwarding and "forwarding" in self.parameters:
                yield f"fixed[{index}].forwarding", "cannot be combined with parameters.forwarding; remove one of them"

    def _mac_error(self) -> str | None:
        """Return why the Network's pods cannot have MACs of their own."""
        if "mac" in self.parameters:
            return "cannot be combined with parameters.mac; remove one of them"
        if self.type in ("ipvlan", "vlan", "netdev") or self.entry.get("mode") == "passthru":
            return "needs type macvlan (not in mode passthru), bridge or sriov; remove it"
        return None

    def _outside_ranges(self) -> Iterator[tuple[str, str | None]]:
        yield from _gateway_errors("gateways", self.gateways, self.subnets)
        for index, group in enumerate(self.groups):
            if group.ranges:
                yield from _gateway_errors(f"groups[{index}].gateways", group.gateways, _subnets(group.ranges))
        by_range = self.exclusions_by_range()
        for cidr, exclusions in by_range.items():
            if len(exclusions) > _MAX_EXCLUSIONS:
                yield "exclude", f"can have at most {_MAX_EXCLUSIONS} items in {cidr}, not {len(exclusions)}"
        effective = {exclusion for exclusions in by_range.values() for exclusion in exclusions}
        for index, exclusion in enumerate(self.exclude):
            yield f"exclude[{index}]", None if exclusion in effective else f"{exclusion} is in none of the ranges"

    def _passed_through(self) -> Iterator[tuple[str, str | None]]:
        written = {"parameters": self.parameters, "entry": self.entry, "addressPool": self.address_pool}
        for part, short_forms in SHORT_FORMS.items():
            if part == "entry" and self.type not in ENTRY_LISTS:
                continue  # another manager's keys may mean anything
            for key in sorted(written[part].keys() & short_forms.keys()):
                yield f"{part}.{key}", f"write spec.{short_forms[key]} instead"
        if "name" in self.entry:
            yield "entry.name", "is generated; remove it"
        if self.has_ranges and "addressFrom" in self.parameters:
            yield "parameters.addressFrom", "cannot be combined with ranges; remove one of them"


def _raise_if_any(findings: Iterable[tuple[str, str | None]]) -> None:
    if faults := [Fault(path, message) for path, message in findings if message]:
        raise InvalidConfig(faults)


def _subnets(ranges: Iterable[str]) -> list[str]:
    return list(dict.fromkeys(str(_formats.Range.of(text).subnet) for text in ranges))


def _homes(gateways: Iterable[str], cidrs: Iterable[str]) -> list[str | None]:
    """Return the first of these subnets in which each gateway can be. A link-local address fits any IPv6 subnet."""
    subnets = {cidr: ip_network(cidr) for cidr in cidrs}
    homes = []
    for address in map(ip_address, gateways):
        is_anywhere = address.version == 6 and address.is_link_local
        fitting = (cidr for cidr, subnet in subnets.items() if address in subnet or (is_anywhere and ":" in cidr))
        homes.append(next(fitting, None))
    return homes


def _gateway_errors(path: str, gateways: Sequence[str], cidrs: Iterable[str]) -> Iterator[tuple[str, str]]:
    homes = _homes(gateways, cidrs)
    for index, (gateway, cidr) in enumerate(zip(gateways, homes, strict=True)):
        if cidr is None:
            yield f"{path}[{index}]", f"{gateway} is in none of the ranges"
        elif cidr in homes[:index]:
            yield f"{path}[{index}]", f"{cidr} has a gateway already; name further ones in routes"
