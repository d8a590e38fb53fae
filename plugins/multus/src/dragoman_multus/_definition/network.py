"""The typed result of translating a NetworkAttachmentDefinition."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass, field
from enum import Enum, auto
from typing import ClassVar, Literal, NamedTuple

from dragoman_hookspecs import ConfigWarning, Fault, InvalidConfig, JsonObject
from dragoman_multus._json.go_json import Cidr, Ip, Subnet
from dragoman_multus._json.unknown_keys import HarmlessKey


class StaysWithMultus(InvalidConfig):
    """The network needs a CNI plugin that has no counterpart here, such as an overlay."""


@dataclass(frozen=True, slots=True)
class DefaultRouteMoved(Fault):
    """A note that a link takes the pod's traffic to Services and DNS. ``reason`` is that of its event."""

    reason: ClassVar[str] = "DefaultRouteMoved"


@dataclass(frozen=True, slots=True)
class SubnetRouted(ConfigWarning):
    """A note that a route sends the link's own subnet to a router. ``reason`` is that of its event."""

    reason: ClassVar[str] = "SubnetRouted"


@dataclass(frozen=True, slots=True)
class FlowChanged(Fault):
    """A note that some traffic does not go where it went under Multus. ``reason`` is that of a pod's event."""

    reason: ClassVar[str] = "FlowChanged"


class Routing(Enum):
    """Which routes a network's pods get."""

    MULTUS = auto()
    UNTIL_UPGRADED = auto()
    """Only what agents of 0.1.3 understand."""
    LEGACY = auto()
    """Those of 0.1.3, because the definition asks for them."""


@dataclass(frozen=True, slots=True, order=True)
class NetworkName:
    """Names a definition."""

    namespace: str
    name: str

    def __str__(self) -> str:
        return f"{self.namespace}/{self.name}"


class NodeLabel(NamedTuple):
    """The label that a definition's nodes must have."""

    key: str
    value: str

    def __str__(self) -> str:
        return f"{self.key}={self.value}"


@dataclass(frozen=True, slots=True, kw_only=True)
class Link:
    """The device that a pod gets.

    ``plugin`` is the main CNI plugin. ``parent`` is the host link that it uses: a master, a bridge, or the name or
    address of a host device. It is empty for the default route's link, and for devices chosen by ``resource_name``.
    ``vlans`` are all VLANs that the pod can reach. ``attributes`` are those that the device must have, and
    ``settings`` is the part of ``deviceManagerConfigs`` that offers the device. ``members`` are the pod's interfaces
    that a bond joins.
    """

    plugin: str
    attributes: Mapping[str, str] = field(default_factory=dict)
    parent: str = ""
    vlans: tuple[range, ...] = ()
    resource_name: str = ""
    settings: JsonObject = field(default_factory=dict)
    members: tuple[str, ...] = ()


@dataclass(frozen=True, slots=True, kw_only=True)
class Address:
    """A static address."""

    address: Cidr
    gateway: Ip | None = None


@dataclass(frozen=True, slots=True, kw_only=True)
class Range:
    """Addresses to assign. ``start`` and ``end`` are inclusive, and None for the subnet's own bounds."""

    subnet: Subnet
    start: Ip | None = None
    end: Ip | None = None
    gateway: Ip | None = None
    exclude: tuple[Subnet, ...] = ()


@dataclass(frozen=True, slots=True, kw_only=True)
class Route:
    """A CNI route. Without ``gateway`` it takes that of the address. ``options`` are keys of Dragoman's routes."""

    destination: Subnet
    gateway: Ip | None = None
    options: Mapping[str, int | str] = field(default_factory=dict)


@dataclass(frozen=True, slots=True, kw_only=True)
class Ipam:
    """Where addresses come from.

    ``space`` names the set of networks among which an address is unique: ``network_name`` for whereabouts, and the
    configuration's name for host-local. ``pools`` and ``pool_type`` are those of nv-ipam.
    ``asks_for_router``: the dhcp plugin would request that option. ``sends_pod_name``: it would send the pod's name
    as ``host-name``.
    """

    plugin: Literal["", "static", "host-local", "whereabouts", "dhcp", "nv-ipam"] = ""
    addresses: tuple[Address, ...] = ()
    ranges: tuple[Range, ...] = ()
    routes: tuple[Route, ...] = ()
    space: str = ""
    pools: tuple[str, ...] = ()
    pool_type: str = ""
    asks_for_router: bool = False
    sends_pod_name: bool = False

    @property
    def takes_requests(self) -> bool:
        """Whether a pod's ``ips`` choose among the plugin's own addresses."""
        return self.plugin in ("host-local", "nv-ipam")

    @property
    def is_external(self) -> bool:
        """Whether another program decides subnets, gateways and routes, so that they are unknown here."""
        return self.plugin in ("dhcp", "nv-ipam")

    @property
    def has_known_subnets(self) -> bool:
        """Whether a pod's subnets are known before it has its addresses."""
        pooled = {span.subnet for span in self.ranges}
        return not self.is_external and len(pooled) == len({subnet.version for subnet in pooled})

    @property
    def gateways(self) -> list[tuple[Subnet, Ip | None]]:
        """The subnet and gateway of each address, in the order of the IPAM plugin's result."""
        of_ranges = [(each.subnet, each.gateway) for each in self.ranges]
        return of_ranges + [(each.address.network, each.gateway) for each in self.addresses]


@dataclass(frozen=True, slots=True, kw_only=True)
class SourceRouting:
    """The settings of the sbr plugin. ``keeps_subnet`` is ``addSourceHints``."""

    table: int | None = None
    gateways: tuple[Ip, ...] = ()
    keeps_subnet: bool = False


@dataclass(frozen=True, slots=True, kw_only=True)
class Network:
    """A translated definition. ``_objects`` turns it into manifests.

    ``parameters`` are those of the class that do not depend on addresses. ``accepts`` has the optional keys of a pod's
    annotation that its plugins act on: ``mac``, ``bandwidth``, ``infiniband-guid``, ``portMappings``,
    ``ipam-claim-reference``, and ``ips`` if they replace the static addresses.
    ``is_gateway``: the bridge has the gateway's address. ``is_default_gateway``: it
    also gets the pod's default route. ``marker`` is the resource by which KubeVirt's bridge marker would choose nodes.
    ``keeps_cluster_routes``: Services stay on eth0, also if a pod's annotation gives the link the default route.
    ``checks_sources``: the rule of its namespace demands the source check.
    """

    name: NetworkName
    link: Link
    parameters: JsonObject = field(default_factory=dict)
    ipam: Ipam = field(default_factory=Ipam)
    source_routing: SourceRouting | None = None
    is_gateway: bool = False
    accepts: frozenset[str] = frozenset()
    is_default_gateway: bool = False
    chained: tuple[str, ...] = ()
    marker: str = ""
    node_label: NodeLabel | None = None
    keeps_cluster_routes: bool = False
    checks_sources: bool = False
    routing: Routing = Routing.MULTUS
    notes: tuple[Fault, ...] = ()

    @property
    def has_own_table(self) -> bool:
        """Whether sbr moves the link's routes to a table of its choice. With ``table``, it only adds rules."""
        return bool(self.source_routing and not self.source_routing.table)

    @property
    def is_vfio(self) -> bool:
        """Whether the pod gets a device node in place of a link."""
        return self.parameters.get("driver") == "vfio-pci"

    @property
    def uses_main_table(self) -> bool:
        """Whether CNI leaves the link's routes in the pod's main table."""
        return not self.has_own_table and "vrf" not in self.parameters

    @property
    def confines_routes(self) -> bool:
        """Whether the link gets the parameter ``confineRoutes``."""
        if self.keeps_subnet:
            return self.ipam.has_known_subnets
        return self.has_own_table and self.routing is Routing.MULTUS

    @property
    def keeps_subnet(self) -> bool:
        """Whether the link's subnet must stay in the main table, although sbr takes its other routes."""
        is_asked = self.source_routing is not None and self.source_routing.keeps_subnet
        return is_asked and self.has_own_table and self.routing is Routing.MULTUS

    @property
    def has_leased_default(self) -> bool:
        """Whether, under CNI, a DHCP server's router becomes the pod's default route."""
        return self.ipam.asks_for_router and not self.source_routing and "vrf" not in self.parameters

    @property
    def replaced_limits(self) -> frozenset[str]:
        """The extended resources for which a pod with this network needs no limit."""
        return frozenset(filter(None, (self.link.resource_name, self.marker)))

    @property
    def warnings(self) -> list[Fault]:
        """The notes that its author should look at."""
        return [note for note in self.notes if isinstance(note, ConfigWarning)]

    @property
    def mistakes(self) -> list[Fault]:
        """The warnings that probably change what its pods get."""
        return [warning for warning in self.warnings if not isinstance(warning, HarmlessKey)]
