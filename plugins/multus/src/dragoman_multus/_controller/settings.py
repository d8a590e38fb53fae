"""The settings of the controller that serves Multus's definitions, and the rules for what each namespace may use.

The chart writes them from its values under ``multus``. The fields' docstrings become the reference of the settings.
"""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field, replace
from typing import Final, Literal

from dragoman_hookspecs import HOST_ONLY, InvalidConfig, JsonObject, rules
from dragoman_hookspecs.values import VLANS, MacAddress, Network, Seconds
from dragoman_kit.schema import NOT_NULL

ALL: Final = "*"
ALL_SUBNETS: Final = ("0.0.0.0/0", "::/0")

Privilege = Literal[
    "*",
    "bond",
    "dhcp",
    "dhcpSendHostname",
    "driver",
    "gatewayAddresses",
    "guid",
    "mac",
    "nodeAccess",
    "passthru",
    "podSysctls",
    "preserveDefaultVlan",
    "promiscuous",
    "promiscuousBridge",
    "proxyArp",
    "spoofCheck",
    "trust",
    "vlanProtocol",
]


@dataclass(frozen=True, slots=True, kw_only=True)
class SourceCheck:
    """The parameters of the link plugin `sourceCheck`, which validates their values."""

    addresses: tuple[Network, ...] = ()
    """Further addresses and prefixes that pods may send from, and answer ARP and neighbour discovery for."""
    routed: tuple[Network, ...] = ()
    """Further addresses and prefixes that pods may send from, but not answer for."""
    macs: tuple[MacAddress, ...] = ()
    """Further MACs that pods may use."""
    router: bool = False
    """Pods may send router advertisements and redirects."""
    dhcp_server: bool = False
    """Pods may send the messages of a DHCP server or relay."""
    net_raw: Literal["allow", "refuse"] | None = field(default=None, metadata=NOT_NULL)
    """Whether a pod starts that has not dropped the capability `NET_RAW`. Unset, the plugin's default applies."""


@dataclass(frozen=True, slots=True, kw_only=True)
class NamespaceRule:
    """What the definitions of a namespace may use. Names may have the wildcards `*` and `?`."""

    parents: tuple[str, ...] = ()
    """The `master` of macvlan, ipvlan and vlan. Only `*` allows a definition without one."""
    bridges: tuple[str, ...] = ()
    """The bridges to join or create."""
    devices: tuple[str, ...] = ()
    """The names, MACs or PCI addresses of the NICs and VFs that a definition names itself."""
    resources: tuple[str, ...] = ()
    """The values of the annotation `k8s.v1.cni.cncf.io/resourceName`."""
    vlans: tuple[int | str, ...] = field(default=(0,), metadata=NOT_NULL)
    """VLAN IDs and ranges such as `100-199`, also for trunks; 0 is the untagged network."""
    subnets: tuple[Network, ...] = field(default=ALL_SUBNETS, metadata=NOT_NULL)
    """The networks that hold every address which a definition gives to a pod or to the node."""
    nv_ipam_pools: tuple[str, ...] = ()
    """The pools of nv-ipam. `subnets` does not limit the addresses that they assign."""
    privileged: tuple[Privilege, ...] = ()
    """The settings that weaken isolation or change the node."""
    usable_by: tuple[str, ...] = ()
    """The other namespaces whose pods may use these definitions, or `*`."""
    source_check: SourceCheck | None = field(default=None, metadata={"link_plugin": "sourceCheck", **NOT_NULL})
    """If set, even to `{}`, new pods on these definitions send only with their own MAC and addresses."""

    def __post_init__(self) -> None:
        self.vlan_ranges()  # raises for an invalid entry
        _check_namespaces("usableBy", self.usable_by)

    @classmethod
    def if_empty(cls, rest: JsonObject) -> JsonObject:
        """Return a rule that allows nothing. It keeps ``usableBy``, so that the pods of those namespaces learn why."""
        return {"vlans": [], "subnets": [], "usableBy": rest.get("usableBy") or []}

    @property
    def is_closed(self) -> bool:
        """Whether it is the rule from ``if_empty``."""
        return replace(self, usable_by=()) == NamespaceRule(vlans=(), subnets=())

    def vlan_ranges(self) -> list[range]:
        """Return ``vlans`` as ranges. Raises ``InvalidConfig``."""
        ranges = []
        for index, item in enumerate(self.vlans):
            if message := VLANS.error(item):
                raise InvalidConfig.at(f"vlans[{index}]", message)
            ranges.append(VLANS.parse(item))
        return ranges


def _check_namespaces(path: str, names: tuple[str, ...]) -> None:
    for index, name in enumerate(names):
        if name != ALL and (message := rules.dns_label(name)):
            raise InvalidConfig.at(f"{path}[{index}]", message)


def trunk_error(link: str, vlans: Sequence[int | str]) -> str:
    """Return what is wrong with the declaration of a trunk, or ""."""
    if not vlans:
        return "needs its VLANs, such as 100-399"
    if "*" in link or "?" in link:
        return "must be the name of one link, without wildcards"
    return next(filter(None, (rules.interface_name(link), *map(VLANS.error, vlans))), "")


def _open_rule(*privileged: Privilege) -> NamespaceRule:
    """Return a rule that allows all links and VLANs, and lets all namespaces use the definitions."""
    lists = dict.fromkeys(("parents", "bridges", "devices", "resources", "nv_ipam_pools", "usable_by"), (ALL,))
    return NamespaceRule(**lists, vlans=("0-4094",), privileged=privileged, source_check=None)


_DEFAULT_RULES: Final = {"default": _open_rule("bond", "dhcpSendHostname", "guid"), "kube-system": _open_rule(ALL)}


@dataclass(frozen=True, slots=True, kw_only=True)
class MultusSettings:
    """Runs Multus's definitions and annotations."""

    namespaces: tuple[str, ...] | None = field(default=None, metadata=HOST_ONLY)
    """The namespaces whose pods are served, or `*`. Unset, the controller does nothing."""
    coexist: bool = field(default=True, metadata=HOST_ONLY)
    """Multus and its device plugins may still run. Otherwise classes serve the limits and quotas of `resources`."""
    left_to_multus: tuple[str, ...] = field(default=(), metadata=HOST_ONLY)
    """The names of definitions that are not translated."""
    resources: tuple[str, ...] = field(default=(), metadata=HOST_ONLY)
    """The extended resources whose limits are removed from converted pods."""
    numa_aligned: tuple[str, ...] = field(default=(), metadata=HOST_ONLY)
    """Those of `resources` whose limits the chart replaces with NUMA tokens. Other definitions get a warning."""
    rules: Mapping[str, NamespaceRule] = field(default_factory=dict, metadata=HOST_ONLY)
    """By namespace, or `*` for all others. An entry for `default` or `kube-system` replaces its built-in rule."""
    trunks: Mapping[str, tuple[int | str, ...]] = field(default_factory=dict, metadata=HOST_ONLY)
    """By link: the VLAN IDs and ranges that it has on every node. Masters such as `bond0.100` then share a device."""
    keep_cluster_routes: bool = field(default=False, metadata=HOST_ONLY)
    """Services and DNS stay on `eth0` when a link takes the default route, unless its definition says otherwise."""
    count_vfs: Literal["auto", "always", "never"] = field(default="auto", metadata=HOST_ONLY)
    """Whether claims ask for the node's count of VFs first. `auto` leaves out namespaces with a LocalQueue of Kueue."""
    grace_seconds: Seconds = field(default=5, metadata=HOST_ONLY)
    """How long an outdated fragment or pool waits for allocations, and half of how long a new class waits for nodes."""
    idle_seconds: Seconds = field(default=300, metadata=HOST_ONLY)
    """How long a claim template is kept after its last pod."""

    def __post_init__(self) -> None:
        _check_namespaces("namespaces", self.namespaces or ())
        for name in self.rules:
            if name != ALL and (message := rules.dns_label(name)):
                raise InvalidConfig.at(f"rules.{name}", message)
        for link, vlans in self.trunks.items():
            if message := trunk_error(link, vlans):
                raise InvalidConfig.at(f"trunks.{link}", message)
        for key, seconds in (("graceSeconds", self.grace_seconds), ("idleSeconds", self.idle_seconds)):
            if not 0.1 <= seconds <= 86400:
                raise InvalidConfig.at(key, f"must be between 0.1 and 86400, not {seconds}")

    def serves(self, namespace: str) -> bool:
        """Return whether the pods of a namespace are converted."""
        served = self.namespaces or ()
        return ALL in served or namespace in served

    def rule(self, namespace: str) -> NamespaceRule | None:
        """Return the rule for a namespace's definitions, or None if it may have none."""
        return self.rules.get(namespace) or _DEFAULT_RULES.get(namespace) or self.rules.get(ALL)

    def users(self, namespace: str) -> tuple[str, ...]:
        """Return the served namespaces that may use a namespace's definitions; ``*`` alone is all."""
        rule = self.rule(namespace)
        allowed = {namespace, *(rule.usable_by if rule else ())}
        if ALL not in allowed:
            return tuple(sorted(filter(self.serves, allowed)))
        return (ALL,) if self.serves(ALL) else tuple(sorted(set(self.namespaces or ())))


def may_use(settings: MultusSettings, namespace: str, owner: str) -> bool:
    """Return whether the pods of a namespace may use the definitions of the namespace ``owner``."""
    users = settings.users(owner)
    return ALL in users or namespace in users
