"""Records that describe a running pod's network: its links and default routes.

``_running`` fills them in, and ``_output`` renders them.
"""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field
from typing import Final, NamedTuple

from dragoman_hookspecs import Route
from dragoman_kit import titles
from dragoman_kit.causes import DeviceOutage

CLUSTER_LINK: Final = "eth0"


class LinkWarning(NamedTuple):
    """What the manager of a working device finds wrong with it."""

    reason: str
    message: str
    advice: str


@dataclass(frozen=True, slots=True, kw_only=True)
class Link:
    """One device of a running pod, and how its link is configured."""

    claim: str
    request: str
    device: str
    device_class: str
    interface: str = ""
    """Empty if the driver reports no link."""
    network: str = ""
    """The network name that the class reports."""
    manager: str = ""
    parent: str = ""
    vlan: int = 0
    bond: str = ""
    """The link of which this one is a member."""
    addresses: Sequence[str] = ()
    address_kinds: Mapping[str, str] = field(default_factory=dict)
    """Whether each of its addresses from a pool is fixed, stable or ordinary."""
    mac: str = ""
    mtu: int = 0
    """0 if it is not reported."""
    health: str = ""
    """Empty if nobody reports the device's health."""
    health_message: str = ""
    outages: Sequence[DeviceOutage] = ()
    routes: Sequence[Route] | None = None
    """None if the routes are unknown."""
    learns_routes: bool = False
    """Whether the link may have more routes than ``routes``."""
    gateways: Sequence[str] = ()
    vrf: str = ""
    source_routing: bool = False
    """Whether packets from the link's addresses are routed by a table of their own."""
    confines_routes: bool = False
    """Whether the link's routes are only in that table, and not in the main one."""
    removes_default_route: bool = False
    """Whether the pod loses its default route through the cluster's link."""
    dhcp_default_route: str = ""
    """The parameter ``dhcpDefaultRoute`` in lower case, such as ``preferred`` or ``fallback``."""
    keeps_cluster_routes: bool = False
    """Whether the cluster's own ranges stay on the cluster's link when the default route moves."""
    cluster_networks: Sequence[str] = ()
    """The parameter ``clusterNetworks``: further ranges that count as the cluster's."""
    mode: str = ""
    """The device's attribute ``mode``, such as macvlan's ``bridge``."""
    hides_node: bool = False
    """Whether the kernel passes nothing between the link and its parent."""
    lacks_uplink: bool = False
    """Whether its bridge has no port to the network, and the node is not its router."""
    is_in_other_pod: bool = False
    changed: Sequence[str] = ()
    """The parameters that the class has changed since the allocation."""
    warnings: Sequence[LinkWarning] = ()

    @property
    def name(self) -> str:
        """The link's name in messages: its interface, or else its request."""
        return self.interface or titles.request(self.request, self.device_class)

    @property
    def source(self) -> str:
        """The network or class that the user has asked for."""
        return f"network {self.network}" if self.network else f"class {self.device_class}"


@dataclass(frozen=True, slots=True, kw_only=True)
class DefaultRoute:
    """A pod's default route for one IP version. The gateway of the cluster's link is not known."""

    version: int
    interface: str = CLUSTER_LINK
    gateway: str = ""
    keeps_cluster_routes: bool = True
    is_leased: bool = False
    """Whether the route exists only if the link's DHCP server names a router, which is not known."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Running:
    """The network of a running pod."""

    links: Sequence[Link]
    default_routes: Sequence[DefaultRoute]
    """Empty if they are not known."""
    has_containers: bool = True
    """False if each container is known to wait or to have terminated."""
