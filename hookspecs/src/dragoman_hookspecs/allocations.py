"""The values that describe a device from its allocation until it is freed.

An ``Allocation`` is what the scheduler chose, with the ``Parameters`` of the class and the claim. A manager's hooks add
``Prepared`` and then ``Attached``, and an address provider adds ``AssignedAddresses``. A ``Record`` holds them all: the
agent stores it in the ledger, and passes it to later hooks.

The metadata ``class_only`` of a parameter lists the values that only a class may set, and a claim may not. ``"*"``
stands for every value. With the metadata ``binding``, a claim cannot change a value that its class sets.
"""

import enum
import hashlib
import ipaddress
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field
from typing import Annotated, Any, ClassVar, Literal

from dragoman_hookspecs.devices import AttributeValue, Device
from dragoman_hookspecs.interface import Ethtool, Neighbour, RateLimit, ReportAs, Rule, Vrf
from dragoman_hookspecs.values import (
    HOST_ADDRESS,
    InterfaceAddress,
    IpAddress,
    MacAddress,
    Network,
    RouteDestination,
    SysctlValue,
    one_of,
)

type JsonObject = dict[str, Any]
"""A JSON object of plain dicts, lists, strings, numbers, booleans and None, which the ledger can store."""

SCOPES = one_of("global", "link", "host")
INHERITED = one_of("addresses", "neighbours", "routes")
_MAIN_TABLE = 254
_DEFAULT_IPV6_METRIC = 1024


@dataclass(frozen=True, slots=True, kw_only=True)
class Route:
    """A route of the device inside the pod."""

    destination: RouteDestination
    """A CIDR or ``default``."""
    gateway: IpAddress | None = None
    """None means on-link."""
    source: IpAddress | None = None
    """The preferred source address."""
    metric: int | None = None
    """The kernel's priority."""
    table: int | None = None
    """The number of the routing table; by default the main table, or that of the link's VRF."""
    scope: Annotated[str, SCOPES] | None = None
    """``global``, ``link`` or ``host``; by default ``link`` without a gateway and ``global`` with one."""
    mtu: int | None = None
    """The largest packet, in bytes."""
    advmss: int | None = None
    """TCP's maximum segment size, in bytes."""

    @property
    def network(self) -> ipaddress.IPv4Network | ipaddress.IPv6Network:
        """The destination; ``default`` takes the family of the gateway or source. Raises ``ValueError``."""
        if self.destination != "default":
            return ipaddress.ip_network(self.destination, strict=False)
        return ipaddress.ip_network("::/0" if ":" in (self.gateway or self.source or "") else "0.0.0.0/0")

    def normalised(self) -> Route:
        """Return the one form of all routes with this meaning: a CIDR as destination, and None for each default.

        Raises ``ValueError``.
        """
        network = self.network
        gateway = _specified(self.gateway)
        is_ipv6 = network.version == 6
        default_metric = _DEFAULT_IPV6_METRIC if is_ipv6 else 0
        default_scope = "global" if gateway else "link"
        return Route(
            destination=str(network),
            gateway=gateway,
            source=_specified(self.source),
            metric=None if self.metric in (0, default_metric) else self.metric,
            table=None if self.table in (0, _MAIN_TABLE) else self.table,
            scope=None if is_ipv6 or self.scope == default_scope else self.scope,  # IPv6 routes have no scope
            mtu=self.mtu or None,
            advmss=self.advmss or None,
        )


def _specified(text: str | None) -> str | None:
    """Return an address in its normal form, or None for 0.0.0.0 and ``::``, which mean "no address" to the kernel."""
    address = ipaddress.ip_address(text) if text else None
    return None if address is None or address.is_unspecified else str(address)


@dataclass(frozen=True, slots=True, kw_only=True)
class IpamClaim:
    """The IPAMClaim for which the address provider keeps the addresses. It is in the namespace of the ResourceClaim.

    The IPAMClaim's ``spec.network`` must be ``network``, which defaults to the name of the source in ``addressFrom``.
    """

    # Such addresses outlive the claim, so a quota for claims does not limit them.
    name: str | None = field(default=None, metadata={"class_only": ("*",)})
    network: str | None = field(default=None, metadata={"class_only": ("*",)})


@dataclass(frozen=True, slots=True, kw_only=True)
class Parameters:
    """The validated parameters of one device, merged key by key from its class and then its claim.

    JSON names are camelCase (``podIfName``, ``interfaceSysctlIPv4``). Values have their normal form (see ``values``).

    From ``setup_device`` on, two fields are completed. ``pod_if_name`` is the final name, with the number that tells
    several links apart. With ``keep_cluster_routes`` or ``confine_routes``, ``cluster_networks``
    also has the networks that the agent has found.
    """

    pod_if_name: str | None = None
    vlan: int | None = field(default=None, metadata={"binding": True})
    mtu: int | None = None
    mac: MacAddress | None = field(default=None, metadata={"binding": True})
    addresses: tuple[InterfaceAddress, ...] = field(default=(), metadata={"binding": True})
    routes: tuple[Route, ...] = ()
    interface_sysctl_ipv4: Mapping[str, SysctlValue] = field(default_factory=dict)
    interface_sysctl_ipv6: Mapping[str, SysctlValue] = field(default_factory=dict)
    inherit: tuple[Annotated[str, INHERITED], ...] = ()
    address_from: Mapping[str, str] = field(default_factory=dict, metadata={"binding": True})
    rules: tuple[Rule, ...] = ()
    source_routing: bool = False
    keep_cluster_routes: bool = False
    confine_routes: bool = False
    remove_default_route: bool = False
    cluster_networks: tuple[Network, ...] = ()
    vrf: Vrf | None = None
    neighbours: tuple[Neighbour, ...] = ()
    ethtool: Ethtool | None = None
    gso_max_size: int | None = None
    gro_max_size: int | None = None
    gso_ipv4_max_size: int | None = None
    gro_ipv4_max_size: int | None = None
    tx_queue_length: int | None = None
    # Only a class may turn it on, because a link such as a macvlan passes it on to its parent.
    promiscuous: bool | None = field(default=None, metadata={"class_only": (True,)})
    all_multicast: bool | None = None
    rate_limit: RateLimit | None = field(default=None, metadata={"binding": True})
    # Only a class may set them: they bypass the kubelet's list of safe sysctls.
    pod_sysctls: Mapping[str, SysctlValue] = field(default_factory=dict, metadata={"class_only": ("*",)})
    forwarding: bool | None = field(default=None, metadata={"binding": True})
    dhcp: bool = field(default=False, metadata={"binding": True})
    dhcp_default_route: Literal["preferred", "fallback"] | None = None
    # A claim's author chooses the pods' names, and so could take any name in the network's DNS.
    dhcp_send_hostname: bool = field(default=False, metadata={"class_only": (True,)})
    detect_conflicts: bool = False
    # The programs may enforce the node's network policy, and detaching them cannot be undone.
    detach_ebpf: bool = field(default=False, metadata={"class_only": (True,)})
    requested_addresses: tuple[Annotated[str, HOST_ADDRESS], ...] = field(
        default=(), metadata={"class_only": ("*",), "binding": True}
    )
    ipam_claim: IpamClaim | None = field(default=None, metadata={"binding": True})
    report_as: ReportAs | None = None
    own: Any = None
    """An instance of the descriptor's ``parameters`` class, or None if it has none."""

    def enables(self, feature: Literal["parent_rdma", "vlan_trunk", "need_vhost_net"]) -> bool:
        """Return whether the manager's own parameters turn on a feature that other plugins must know of.

        A manager declares such a feature by giving a field of its ``parameters`` class one of these names.

        ``parent_rdma``: the pod opens an RDMA device that it shares with the node, past any filter on its link.
        ``vlan_trunk``: the pod sends frames with VLAN tags.
        ``need_vhost_net``: the pod gets ``/dev/vhost-net``.
        """
        return bool(getattr(self.own, feature, False))


@dataclass(frozen=True, slots=True, kw_only=True)
class AllocatedNetwork:
    """The Network that a device is allocated for."""

    name: str
    """The Network's name, which is also that of its class. The Network may have been edited or deleted since."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Allocation:
    """One device of one claim, as the scheduler allocated it."""

    claim_uid: str
    """The UID of the ResourceClaim."""
    claim_namespace: str
    """The claim's namespace."""
    claim_name: str
    """The claim's name."""
    request: str
    """The request's name: ``request`` or ``request/subrequest``."""
    pool: str
    """The device's pool, as the ResourceSlice and the claim's status name it."""
    device: Device
    """The device as it was at prepare."""
    share_id: str | None = None
    """Set if the allocation is a share of a shared device. Recognise a share by this field, because
    ``device.allow_multiple_allocations`` may have changed since."""
    consumed_capacity: Mapping[str, str] = field(default_factory=dict)
    """What the share consumes, as qualified names to quantities."""
    parameters: Parameters = field(default_factory=Parameters)
    """The parameters of the class and the claim, merged."""
    admin_access: bool = False
    """The request has ``adminAccess``, so another claim may be using the device."""
    device_class: str = ""
    """The class that the request names. If an older agent has not recorded it, it is empty until this agent has read
    the claim again, soon after its start."""
    network: AllocatedNetwork | None = None
    """The Network of that class. None for a hand-written class, a Multus definition and admin access."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Companion:
    """Something that moves into the pod with a link, such as its RDMA device: ``kind="rdma", name="mlx5_0"``."""

    kind: str
    name: str


@dataclass(frozen=True, slots=True, kw_only=True)
class Link:
    """The prepared device is a link for the pod, normally a host interface that will be moved there.

    A link that is ``created_in_pod`` has no snapshot of a state on the host. It is attached after the claim's other
    devices, and detached before them. Whenever one of those devices is attached again, core verifies this link.
    """

    name: str
    """The link's name on the host now."""
    identity: str
    """The link's ``Device.identity``, such as its PCI address. It is compared with the kernel's before every move."""
    companions: tuple[Companion, ...] = ()
    """What moves with the link. Companions enter the pod after the link, and return before it. For IPoIB the order is
    the reverse."""
    created_in_pod: bool = False
    """Whether the link is never on the host. ``attach_device`` then creates it inside the pod with this ``identity``,
    and ``detach_device`` deletes it."""
    redundant_ports: tuple[str, ...] = ()
    """For a link that is created in the pod, such as a bond: the claim's requests whose devices are its ports. It needs
    only one of those devices, so containers can start once the link and one port are in the pod."""


@dataclass(frozen=True, slots=True, kw_only=True)
class InPlace:
    """The prepared device is an interface that the pod has already, e.g. ``eth0``; nothing is moved or renamed.

    Without a name, the device joins the pod's network namespace but has no interface, like an exclusive RDMA device.
    """

    name: str = ""


# Not a `type` alias, which `isinstance` does not accept.
Target = Link | InPlace | None
"""What attach acts on; None if there is nothing to attach, as for a device node."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Prepared:
    """Result of ``setup_device``."""

    state: JsonObject = field(default_factory=dict)
    """The manager's own JSON, which is passed to later hooks."""
    target: Target = None
    """What to attach."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Netns:
    """A network namespace."""

    path: str
    """A path that this process can open."""
    cookie: str
    """The namespace's identity, ``"<device>:<inode>"``. It detects a path that was reused for another namespace."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Attached:
    """Result of ``attach_device``: what the pod sees."""

    interface: str
    """The link's name in the pod."""
    mac: str | None = None
    """The link's MAC address."""
    ips: tuple[str, ...] = ()
    """The link's addresses, in canonical CIDR form."""
    state: JsonObject = field(default_factory=dict)
    """The manager's own JSON about the attachment."""
    autoconfigured: tuple[str, ...] = ()
    """Up to 16 further IPv6 addresses from router advertisements, which ``verify_devices`` reports. They are not
    published like ``ips``, because any host on the link can cause them. Network policy lets traffic to them in."""
    mtu: int | None = None
    """The link's MTU. ``verify_devices`` reports a new one, whoever has set it."""


class AddressRole(enum.StrEnum):
    """What a link does with addresses that can move between running pods."""

    ACTIVE = "active"
    """It answers for them."""
    STANDBY = "standby"
    """It is muted, because another link may answer."""
    UNCONFIRMED = "unconfirmed"
    """It was active, and has lost its carrier or left its pod. It is muted, because the addresses may have moved."""
    PERMANENT = "permanent"
    """Only an answer of ``choose_role``: it keeps them for as long as its pod runs, and so needs no role any more."""
    HANDOVER = "handover"
    """Only an answer of ``choose_role``: it still holds them, and is to become a standby so that they can move."""


@dataclass(frozen=True, slots=True, kw_only=True)
class AssignedAddresses:
    """An address provider's answer. It is stored with the allocation and added to the device's parameters."""

    REMOTE_METRIC: ClassVar[int] = 20_000_000
    """The metric of ``remote_routes``. Any other route of the pod to the same subnet comes first, so none clashes."""

    addresses: tuple[str, ...] = ()
    """Each with a prefix length (``192.0.2.17/24``)."""
    routes: tuple[Route, ...] = ()
    """Added to the parameter ``routes``. For the same destination and table, the parameter's route wins."""
    detect_conflicts: bool = False
    """Turns the parameter ``detectConflicts`` on."""
    needs_link: bool = False
    """Whether the addresses can only be obtained over the link in the pod. Core then calls ``attach_addresses``."""
    gateways: tuple[IpAddress, ...] = ()
    """The routers of the addresses' subnets. They add no route, except in the table of ``sourceRouting``."""
    state: JsonObject = field(default_factory=dict)
    """The provider's own JSON; it also appears in the claim's status, so it must hold no secret."""
    mac: str | None = None
    """A MAC address for the link. It is used if the link has a MAC of its own (``DeviceManager.own_mac``), and the
    parameter ``mac`` is not set."""
    shared: bool = False
    """Whether another link has the same addresses on purpose. This link then neither probes nor announces them."""
    replaces_routes: bool = False
    """Whether the parameter ``routes`` is outdated, so that the link gets only these ``routes``."""
    skips_probe: bool = False
    """Whether the source turns off ``Safeguards.probe``."""
    forwarding: bool = False
    """Turns the parameter ``forwarding`` on, unless that is set."""
    drawn: tuple[str, ...] = ()
    """Those of ``addresses`` that the provider chose itself for this claim, and would exchange if they were taken.
    Fixed and requested addresses are not among them, nor are those that the owner had before."""
    is_mac_unproven: bool = False
    """Whether the addresses outlast the pod, and no link of this cluster has had them yet. Another cluster may then use
    them with the same MAC, so the link probes from another one. The first attach clears this and ``drawn``, which the
    provider sees in the lease of later hooks."""
    remote_subnets: tuple[str, ...] | None = None
    """The subnets that the link's network has on other nodes, and for which the source knows no router. None if the
    provider does not report them."""
    role: AddressRole | None = None
    """Set if the addresses can move between running pods. Core keeps it up to date, see ``choose_role``."""

    @property
    def is_muted(self) -> bool:
        """Whether the link must not answer for the addresses now."""
        return self.role in (AddressRole.STANDBY, AddressRole.UNCONFIRMED)

    def remote_routes(self, routes: Sequence[Route]) -> list[Route]:
        """Return a route on the link to each of ``remote_subnets`` that none of the link's ``routes`` contains."""
        if not self.remote_subnets:
            return []
        routed = [route.network for route in routes if not route.normalised().table]
        return [
            Route(destination=str(subnet), metric=self.REMOTE_METRIC)
            for subnet in map(ipaddress.ip_network, self.remote_subnets)
            if not any(subnet[0] in other and subnet[-1] in other for other in routed)
        ]


class EarlyProbe(enum.StrEnum):
    """The result of a probe that a link has made on the host, during its prepare."""

    SILENT = "silent"
    """No other machine has the addresses, so the attach need not probe."""
    NO_CARRIER = "no-carrier"
    """The link has waited in vain, so the attach probes only if it has carrier at once."""


@dataclass(frozen=True, slots=True, kw_only=True)
class ProbeAttempt:
    """How one attach probes, given what the agent knows about the link's addresses."""

    is_long: bool = False
    """Whether the link needs carrier and waits longer for answers, because a machine has answered before."""
    is_last: bool = True
    """If False, a silent probe raises ``ProbeUnfinished`` instead of giving the link its addresses."""
    hides_mac: bool = False
    """Whether a link that has a MAC of its own probes from that, before it takes the parameter ``mac``."""
    drawn: tuple[str, ...] = ()
    """``AssignedAddresses.drawn``."""
    early: EarlyProbe | None = None
    """Set if the link has probed for these addresses in the last few seconds."""
    addresses: tuple[str, ...] | None = None
    """The only addresses to probe for. None stands for all, also static ones and that of DHCP."""
    waits_for_hardware: bool = True
    """Whether a NIC or VF waits for the seconds that it needs to get carrier. A long probe always does."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Safeguards:
    """What the link of a Network or a pool does by itself. The kit applies them, and a link that cannot goes without.

    They are decided at prepare, so a pod keeps its behaviour in an upgrade.
    """

    probe: bool = False
    """Whether to raise ``AddressConflict`` instead of using an address that another machine has."""
    no_advertised_default: bool = False
    """Whether the link ignores the default route in IPv6 router advertisements."""
    prefers_assigned_ipv6: bool = False
    """Whether the pod sends from an assigned IPv6 address rather than from an autoconfigured one of its subnet."""
    routes_ipv6_multicast: bool = False
    """Whether a route to IPv6 multicast groups outranks the one that the kernel gives every link."""
    is_router_confined: bool = False
    """Whether ``AssignedAddresses.forwarding`` makes the pod a router between its links, and not into the cluster."""
    cluster_networks: tuple[str, ...] = ()
    """The cluster's networks for such a router, unless the parameter ``clusterNetworks`` has them."""
    attempt: ProbeAttempt | None = None
    """Set in ``attach_device`` if the link is to probe."""
    muted: bool = False
    """Set in ``attach_device`` if the link must be muted before it comes up. See ``AddressRole``."""


@dataclass(frozen=True, slots=True, kw_only=True)
class AddressLease:
    """One allocation's hold on addresses."""

    id: str
    """32 hexadecimal digits, unique in the cluster and the same after a restart."""
    provider: str
    """The provider's type: ``pool`` for ``addressFrom: {pool: storage}``."""
    source: str
    """Where the provider is to take the addresses from: ``storage`` in that example."""
    assigned: AssignedAddresses | None = None
    """The provider's answer. None while no answer is stored: ``assign_addresses`` may then have run completely, partly
    or not at all."""

    @classmethod
    def of(cls, allocation: Allocation, assigned: AssignedAddresses | None = None) -> AddressLease:
        """Return the lease of an allocation. Raises ``ValueError`` unless ``addressFrom`` has exactly one entry."""
        ((provider, source),) = allocation.parameters.address_from.items()
        key = (allocation.claim_uid, allocation.request, allocation.pool, allocation.device.name, allocation.share_id)
        digest = hashlib.sha256(" ".join(part or "" for part in key).encode()).hexdigest()
        return cls(id=digest[:32], provider=provider, source=source, assigned=assigned)


@dataclass(frozen=True, slots=True, kw_only=True)
class Record:
    """A device in the ledger, with everything that its manager needs, also after a restart.

    If ``snapshot`` is set and ``attached`` is not, an attach is unfinished or could not be undone, so the device may be
    in a pod. A link that is ``created_in_pod`` never has a snapshot, and may be in a pod whenever ``netns`` is set.
    """

    allocation: Allocation
    """The device, with its claim and parameters."""
    plan: JsonObject = field(default_factory=dict)
    """The result of ``plan_device``."""
    prepared: Prepared | None = None
    """The result of ``setup_device``. It is None until that has returned, so ``free_device`` must be able to work from
    the plan alone."""
    state_version: str = ""
    """The version of the manager's package that wrote the state."""
    snapshot: JsonObject | None = None
    """The link's state on the host before the move; None while the device is detached."""
    attached: Attached | None = None
    """The result of attach; None while the device is detached."""
    addresses: AssignedAddresses | None = None
    """The address provider's answer, if there is one. ``allocation.parameters`` already includes it."""
    netns: Netns | None = None
    """The network namespace of the device's pod, which may have ended."""
    safeguards: Safeguards = field(default_factory=Safeguards)
    """What ``attach_device`` is to apply besides the parameters."""
    siblings: Sequence[Record] = field(default=(), compare=False, repr=False)
    """The claim's other devices, as in ``CheckConfig``. Each has the ``parameters.own`` of its own manager, and has
    ``attached`` set if it is in a pod. The list is filled only for ``attach_device``, ``verify_devices`` and
    ``recover_devices``."""


@dataclass(frozen=True, slots=True, kw_only=True)
class HeldDevice:
    """A prepared device, the type of its manager, and the names of the running pods that have it.

    The pods are in the claim's namespace. Only a device with nothing to attach can have several.
    """

    record: Record
    manager: str
    pods: tuple[str, ...] = ()


@dataclass(frozen=True, slots=True, kw_only=True)
class NetworkData:
    """The ``networkData`` of a claim's status and of device metadata.

    The API allows 256 bytes for the name, 128 bytes for the hardware address, and 16 IP addresses.
    """

    interface_name: str | None = None
    hardware_address: str | None = None
    ips: tuple[str, ...] = ()


@dataclass(frozen=True, slots=True, kw_only=True)
class Metadata:
    """What a workload can read about a device besides its published attributes."""

    attributes: Mapping[str, AttributeValue] = field(default_factory=dict)
    network_data: NetworkData | None = None
