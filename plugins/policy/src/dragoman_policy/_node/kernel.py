"""Finds out which options this node's kernel lacks for network policy, and reports what is lost by that.

The policies themselves need only the nftables family ``inet`` and connection tracking. Each further option closes one
gap, and the rules that need it are left out if the kernel refuses them. A link first gets all rules, and only a *probe*
can take some away. So a timeout, or a pod that deletes its table, never costs a protection.

A probe loads the real rules of a sample policy into an empty network namespace. It runs once policies are expected,
after a link's rules were refused, and before an upgrade.
"""

import contextlib
import errno
import socket
import threading
import time
from collections.abc import Callable, Collection, Iterator, Mapping, Set
from ipaddress import ip_address
from logging import Logger
from typing import Final

from dragoman_hookspecs import DeviceError, Netns, Problem
from dragoman_kit.netlink.nftables import Rule, Table
from dragoman_policy import _netlink
from dragoman_policy._expressions import match
from dragoman_policy._grants import Grant
from dragoman_policy._nftables import Nftables, Unsupported
from dragoman_policy._node.addresses import Addresses
from dragoman_policy._node.base_chains import UNKNOWN_DIRECTION_RULE, link_tables
from dragoman_policy._node.conntrack import Conntrack, Flow
from dragoman_policy._node.link_filter import TABLE_NAME, LinkFilter
from dragoman_policy._node.ruleset import compile_ruleset
from dragoman_policy._node.sockets import read_sockets
from dragoman_policy._peers import Member, PodQuery, PortName
from dragoman_policy._policy import Direction
from dragoman_policy._probes import accepts, empty_namespace, lacks
from dragoman_policy._ranges import ADDRESS_TYPES, PORT_TYPE, Ranges
from dragoman_policy._settings import KernelOption, PolicySettings

_LOSSES: Final[Mapping[KernelOption, str]] = {
    "NFT_FIB_INET": "a selected pod can forge its source address, and so pose as a peer",
    "NF_TABLES_ARP": "a pod with two links on one wire answers ARP on both, so allowed packets may be dropped",
    "NF_CONNTRACK_LABELS": "a forbidden UDP, SCTP or forwarded connection may outlast a pod's first policy",
    "NFT_OBJREF": "dropped packets are not counted",
    "NF_CT_NETLINK": "connections that are open when a pod's policies change may be misjudged",
    "INET_DIAG": "TCP connections that are open at a pod's first policy may be misjudged",
    "INET_UDP_DIAG": "UDP exchanges that are open at a pod's first policy may be misjudged",
}
"""What goes wrong without each optional kernel feature."""
_USED_BY_RULES: Final[frozenset[KernelOption]] = frozenset(
    {"NFT_FIB_INET", "NF_TABLES_ARP", "NF_CONNTRACK_LABELS", "NFT_OBJREF"}
)
"""The options that nftables rules need. The others serve to correct the direction of open connections."""
_VALID_SECONDS: Final = 5.0
"""How long a probe's result is reused. The links of a node are refused together, and so share one probe."""
_FIX: Final = "load its module and restart the agent, or use another kernel"
_ACCEPT: Final = "to do without it, add {} to pluginConfigs.policy.acceptMissing"
_IPV4, _IPV6, _OTHER = map(ip_address, ("192.0.2.1", "2001:db8::1", "192.0.2.2"))
"""Sample addresses for probes, from the ranges that are reserved for documentation."""


class KernelSupport:
    """The prober of the kernel, and what it has last found. Thread-safe."""

    def __init__(self, settings: PolicySettings, logger: Logger) -> None:
        self.missing: frozenset[KernelOption] = frozenset()
        """The optional features that the last probe has found missing."""
        self._unusable = ""
        """Why the kernel takes no policy at all."""
        self._nftables = Nftables(settings.nft, needed_because="network policy is in use")
        self._accepted = frozenset(settings.accept_missing)
        self._logger = logger
        self._lock = threading.Lock()
        self._valid_until = 0.0

    def probe(self) -> None:
        """Update ``missing``. Raises ``DeviceError`` if no policy can be loaded."""
        with self._lock:
            if time.monotonic() >= self._valid_until:
                self._find_missing()
                self._valid_until = time.monotonic() + _VALID_SECONDS
            if self._unusable:
                raise DeviceError(self._unusable)

    def problems(self) -> Iterator[Problem]:
        """Yield what the last probe has found, unless the settings accept it."""
        if self._unusable:
            yield Problem(reason="KernelOptionMissing", message=self._unusable, advice=_FIX)
        for option in sorted(self.missing - self._accepted):
            advice = f"{_FIX}; {_ACCEPT.format(option)}"
            yield Problem(reason="KernelOptionMissing", message=_describe(option), advice=advice)

    def check_takeover(self, pods: Collection[Netns]) -> None:
        """Raise ``DeviceError`` unless this agent can load every kind of rule that is in force in these pods.

        A new agent calls this before it takes over from the running one, so that an upgrade costs no protection.
        """
        if next(_tables_in_force(pods), None) is None:
            return

        try:
            self.probe()
        except DeviceError as error:
            raise DeviceError(f"it cannot load the rules that running pods have: {error}") from error

        # Refuse only for a missing option that the settings do not accept, and that a running pod's rules really use.
        at_risk = (self.missing & _USED_BY_RULES) - self._accepted
        if not at_risk:
            return
        for options in _tables_in_force(pods):
            if option := min(options & at_risk, default=None):
                raise DeviceError(
                    f"running pods have rules that need CONFIG_{option}, which it cannot load; without them, "
                    f"{_LOSSES[option]}; check its program nft, or, {_ACCEPT.format(option)}"
                )

    def _find_missing(self) -> None:
        """Probe the kernel, and store the result."""
        try:
            missing = frozenset([*self._missing_for_rules(), *_missing_for_open_connections()])
        except Unsupported as error:
            self._unusable = f"no network policy can be enforced: {self._missing_essential() or error}"
            return
        for option in sorted(missing - self.missing):
            self._logger.info("%s", _describe(option))
        self.missing = missing
        self._unusable = ""

    def _missing_for_rules(self) -> Iterator[KernelOption]:
        """Yield the options that rules cannot use. Raises ``Unsupported`` if not even the essential rules load."""
        # If the sample loads with all its rules, no option is missing.
        with contextlib.suppress(Unsupported):
            self._load_sample(without=frozenset())
            return

        # Load the essential rules alone, and then with one option at a time.
        self._load_sample(without=_USED_BY_RULES)
        for option in _USED_BY_RULES:
            try:
                self._load_sample(without=_USED_BY_RULES - {option})
            except Unsupported:
                yield option

    def _missing_essential(self) -> str:
        """Return a clause that names the essential option that the kernel lacks, or "" if none is found."""
        if not accepts(self._nftables, "inet"):
            return lacks("NF_TABLES_INET")
        if not accepts(self._nftables, "inet", match({"ct": {"key": "direction"}}, "reply")):
            return lacks("NFT_CT")
        return ""

    def _load_sample(self, without: Set[KernelOption]) -> None:
        """Load a policy with every kind of condition, leaving out the rules that need the options ``without``."""
        peers = PodQuery(networks=frozenset(), port=PortName("sample", "TCP"))
        blocks = {version: Ranges(type_, ((1, 9),)) for version, type_ in ADDRESS_TYPES.items()}
        ports = Ranges(PORT_TYPE, ((1, 9),))
        grant = Grant(policy="sample", rule=0, blocks=blocks, peers=peers, protocol="TCP", ports=ports)
        ruleset = compile_ruleset(dict.fromkeys(Direction, (grant,)))

        addresses = Addresses(own=frozenset([_IPV4, _IPV6]), others=frozenset([_OTHER]))
        tables = link_tables(ruleset, addresses, allow_icmp=True, missing=without)
        members = {peers.id: {Member(str(_OTHER), 1)}}

        with empty_namespace() as namespace:
            link_filter = LinkFilter(self._nftables, "probe", had_rules=False, is_new=True)
            link_filter.write(namespace, "net1", tables, members, earlier_ports=[1], in_use=False)


def _describe(option: KernelOption) -> str:
    return f"{lacks(option)}: policies are enforced, but {_LOSSES[option]}"


def _missing_for_open_connections() -> list[KernelOption]:
    """Return the missing options among those with which the direction of open connections is corrected."""
    with empty_namespace() as namespace, _netlink.connected(namespace, _netlink.NETFILTER) as netlink:
        requests: dict[KernelOption, Callable[[], object]] = {
            "NF_CT_NETLINK": lambda: Conntrack(netlink).get(Flow(socket.IPPROTO_UDP, _IPV4, 1, _OTHER, 1)),
            "INET_DIAG": lambda: read_sockets(namespace, socket.IPPROTO_TCP),
            "INET_UDP_DIAG": lambda: read_sockets(namespace, socket.IPPROTO_UDP),
        }
        return [option for option, request in requests.items() if _is_unsupported(request)]


def _is_unsupported(request: Callable[[], object]) -> bool:
    try:
        request()
    except OSError as error:
        return error.errno in (errno.ENOENT, errno.EOPNOTSUPP, *_netlink.NO_SUBSYSTEM)
    return False


def _tables_in_force(pods: Collection[Netns]) -> Iterator[set[KernelOption]]:
    """Yield, for each link that has rules, the options that they use. This needs no ``nft``."""
    for pod in pods:
        with contextlib.suppress(FileNotFoundError):  # the pod has ended
            for name in filter(TABLE_NAME.fullmatch, _netlink.table_names(pod, "inet")):
                if rules := _netlink.ask(pod, "inet", name, Table.rules, without_nftables=list[Rule]()):
                    yield set(_options_in_use(pod, name, rules))


def _options_in_use(pod: Netns, table: str, rules: Collection[Rule]) -> Iterator[KernelOption]:
    """Yield the optional kernel features that a link's loaded rules use, each recognised by what only it provides."""
    if any(rule.chain == "output" for rule in rules):
        yield "NFT_FIB_INET"
    if any(rule.comment.startswith(UNKNOWN_DIRECTION_RULE) for rule in rules):
        yield "NF_CONNTRACK_LABELS"
    if _netlink.ask(pod, "arp", table, Table.rules, without_nftables=list[Rule]()):
        yield "NF_TABLES_ARP"
    if _netlink.ask(pod, "inet", table, Table.counters, without_nftables=dict[str, int]()):
        yield "NFT_OBJREF"
