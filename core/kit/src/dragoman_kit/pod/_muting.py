"""Mute a link with nftables: wholly for a standby, or only the pod's kernel for the target of a guest's migration.

Sysctls are not enough, because none stops the kernel's MLD reports and neighbour advertisements. The tables are in the
pod's network namespace, so a link that leaves the pod is not muted. A standby has three:

    family    drops
    inet      the IP packets that the pod's kernel receives on the link
    arp       the ARP packets that it sends or receives there, and those for the link's addresses on other links
    netdev    all other frames, both ways, but for the agent's probes

A program's packets are lost only in ``netdev``, as on a silent wire. A drop in ``inet`` would fail its send.

The table ``netdev`` lets ARP and neighbour discovery in, so that a probe's socket hears its answers. The other two
tables keep those packets from the kernel.

The tables' names are fixed, because an agent unmutes the links that another release has muted.

No rule hides arriving frames from a capture. With an ingress rate limit, whose frames skip the link's hooks, other
packet sockets hear them too. None can answer. An AF_XDP socket can, so muting is no barrier against a hostile pod.
"""

import contextlib
import errno
import functools
import ipaddress
import socket
from collections.abc import Iterable, Iterator, Sequence

from dragoman_hookspecs import Netns
from dragoman_kit import netns
from dragoman_kit.host import tags
from dragoman_kit.netlink import Entry, Netlink, _configure, _nft_rules, nfnetlink, step
from dragoman_kit.netlink._rtnl import Rtnl
from dragoman_kit.netlink.nftables import BaseChain, Expression, Table
from dragoman_kit.pod._attached import require_link
from dragoman_kit.pod._packets import ARP, IPV6
from dragoman_kit.pod._routing import changes, entries, standby

PROBE_MARK = 0x44524D50
"""The mark of the packets that may leave a muted link. It is removed there, since the node uses marks too."""

_OUTGOING = {"inet": "postrouting", "arp": "output"}
"""The hooks by family. IP comes first, so that a guest's is muted also on a kernel without the family arp."""
_PRIORITY = -500
"""Before connection tracking, policies and the source check, which are not to count what a standby drops."""
_INET_INCOMING = BaseChain(name="incoming", hook="prerouting", priority=_PRIORITY)
_DISCARD = (_nft_rules.discard(),)
"""A plain drop of a frame is still the error ENOBUFS for packet sockets, and for those with ``IP_RECVERR``."""
_LOSSES = ([Expression("drop")], [Expression("fwd")])
"""The ends of the rules that only lose packets."""
_NUD_INCOMPLETE = 0x1
_ARP_SENDER_AT = 14
_NEXT_HEADER_AT, _ICMPV6 = 6, bytes([58])
_ICMPV6_TYPE_AT, _SOLICITATION, _ADVERTISEMENT = 40, bytes([135]), bytes([136])

type _Chain = tuple[BaseChain, list[bytes]]


def set_muted(target: Netns, interface: str, *, muted: bool) -> None:
    """Drop the IP and ARP packets that a pod sends on the link of this name, or stop that. Raises ``DeviceError``.

    The link need not exist yet. Frames from a bridge, an upper link or a packet socket always pass.
    """
    with step(f"{'mute' if muted else 'unmute'} link {interface}"), _netfilter(target) as netlink:
        for family, hook in _OUTGOING.items():
            table = _table(netlink, family, interface)
            if not muted:
                table.delete()
                continue
            with step(f"mute link {interface}, which needs a kernel with CONFIG_NF_TABLES_{family.upper()}"):
                rule = _nft_rules.leaves_by(interface) + _nft_rules.drop()
                table.replace(BaseChain(name="outgoing", hook=hook), [rule])


def mute_link(target: Netns, interface: str, *, addresses: Sequence[str] = (), stands_by: bool = False) -> None:
    """Drop all frames of a pod's link, both ways, but for those of ``probe_muted``. Raises ``DeviceError``.

    It is one transaction, and may be repeated. ``addresses`` are those that the link is yet to get. If the link
    ``stands_by``, its unicast then uses the pod's other link to that subnet, also one that is attached later.
    """
    with step(f"mute link {interface}"), _netfilter(target) as netlink, Netlink() as inside:
        link = require_link(inside, interface)
        present = [_configure.own_ip(entry) for entry in inside.addresses(link.index)]
        ips = {ipaddress.ip_interface(address).ip for address in (*addresses, *present)}
        ipv4 = sorted(ip.packed for ip in ips if ip.version == 4)
        try:
            nfnetlink.commit(netlink, *_muting_requests(netlink, interface, ipv4, _DISCARD))
        except OSError as error:
            if error.errno not in (*nfnetlink.UNSUPPORTED, errno.ENOENT):  # The kernel lacks CONFIG_NFT_FWD_NETDEV.
                raise
            nfnetlink.commit(netlink, *_muting_requests(netlink, interface, ipv4))

        with entries.LOCK:
            if stands_by:
                standby.mark(inside, link)
                changes.refresh(inside)
            else:
                standby.remove(inside, link.index)


def drop_arriving(target: Netns, interface: str) -> None:
    """Begin to mute a link: drop the IP packets that arrive, but for neighbour discovery. Raises ``OSError``."""
    enters = _nft_rules.enters_by(interface)
    rules = [*(enters + match + _nft_rules.accept() for match in _neighbour_discovery()), enters + _nft_rules.drop()]
    with _netfilter(target) as netlink:
        _table(netlink, "inet", interface).replace(_INET_INCOMING, rules)


def unresolved_neighbours(inside: Netlink, index: int) -> list[Entry]:
    """List the neighbours of a link for whose MAC packets are waiting. Raises ``OSError``."""
    return [entry for entry in inside.neighbours(index) if entry["state"] == _NUD_INCOMPLETE]


def unmute_link(target: Netns, interface: str) -> None:
    """Undo ``mute_link``, without announcing anything. The link need not exist or be muted. Raises ``DeviceError``."""
    with step(f"unmute link {interface}"):
        try:
            with _netfilter(target) as netlink, Netlink() as inside:
                # First the routing, since after a crash only the tables show that the link is still to be unmuted.
                if link := inside.link(interface):
                    standby.remove(inside, link.index)
                tables = (_table(netlink, family, interface) for family in ("netdev", *_OUTGOING))
                if removals := [request for table in tables if table.is_active() for request in table.removal()]:
                    nfnetlink.commit(netlink, *removals)
                    if link:
                        _forget_unresolved(inside, link.index)
        except OSError as error:
            if error.errno not in nfnetlink.UNSUPPORTED:
                raise


def _forget_unresolved(inside: Netlink, index: int) -> None:
    """Delete the neighbours that the muted link could not resolve. The kernel would ask again only a second later."""
    for entry in unresolved_neighbours(inside, index):
        with contextlib.suppress(FileNotFoundError):
            inside.delete_neighbour({key: entry[key] for key in ("family", "ifindex", "dst")})


def is_muted(target: Netns, interface: str) -> bool:
    """Return whether a pod's link has any table of ``mute_link``, of whichever release. Raises ``DeviceError``."""
    with step(f"read the rules that mute link {interface}"), _netfilter(target) as netlink:
        return any(_table(netlink, family, interface).is_active() for family in ("netdev", *_OUTGOING))


class MutingCheck:
    """Finds the muted links whose rules are gone or changed.

    Repeating it is cheap, since it reads a pod's rules again only after a transaction in that pod.
    """

    def __init__(self) -> None:
        self._intact_at: dict[tuple[Netns, str], int] = {}
        """The generation of its pod's ruleset in which each link's rules were intact."""

    def find_damaged(self, links: Iterable[tuple[Netns, str]]) -> set[tuple[Netns, str]]:
        """Return those of the links, each a namespace and a name, that lack the rules of ``mute_link``.

        A link whose pod has ended is left out. Raises ``DeviceError``.
        """
        damaged, intact_at = set(), {}
        for link in links:
            target, interface = link
            with step(f"read the rules that mute link {interface}"), contextlib.ExitStack() as stack:
                try:
                    netlink = stack.enter_context(_netfilter(target))
                except FileNotFoundError:
                    continue
                generation = _table(netlink, "inet", interface).generation()
                if self._intact_at.get(link) == generation or _has_muting_rules(netlink, interface):
                    intact_at[link] = generation
                else:
                    damaged.add(link)
        self._intact_at = intact_at
        return damaged


def muting_obstacle() -> str:
    """Return why this node cannot mute a link and probe on it, or "". Raises ``DeviceError`` if that is unknown."""
    with step("check whether this node can mute a link"):
        try:
            _try_muting()
        except PermissionError:
            return "the agent lacks the capability CAP_NET_ADMIN or CAP_NET_RAW"
        except OSError as error:
            # ENOENT: a type of chain is missing. EINVAL: netfilter has no nftables.
            if error.errno not in (*nfnetlink.UNSUPPORTED, errno.ENOENT, errno.EINVAL):
                raise
            return (
                "this node's kernel lacks CONFIG_NETFILTER_EGRESS (Linux 5.16 or newer), "
                "or nftables with the families netdev, inet and arp"
            )
    return ""


@functools.cache
def _try_muting() -> None:
    """Create and delete the tables in one transaction, so that they never apply. Only success is cached."""
    socket.socket(socket.AF_PACKET, socket.SOCK_DGRAM).close()
    with contextlib.closing(nfnetlink.connect()) as netlink:
        removals = [request for family in ("netdev", *_OUTGOING) for request in _table(netlink, family, "lo").removal()]
        nfnetlink.commit(netlink, *_muting_requests(netlink, "lo", ipv4=()), *removals)


def _muting_requests(
    netlink: Rtnl, interface: str, ipv4: Sequence[bytes], before_drop: Sequence[bytes] = ()
) -> Iterator[tuple[int, int, bytes]]:
    for family, chains in _muting_tables(interface, ipv4, before_drop):
        yield from _table(netlink, family, interface).replacement(*chains)


def _muting_tables(
    interface: str, ipv4: Sequence[bytes], before_drop: Sequence[bytes] = ()
) -> Iterator[tuple[str, list[_Chain]]]:
    """Yield the family and the chains of each table of a standby. ``before_drop`` are rules for outgoing frames."""
    drop = _nft_rules.drop()
    incoming = [_nft_rules.enters_by(interface) + drop]
    yield "inet", [(_INET_INCOMING, incoming)]

    # By default, each link of a pod answers for the addresses of all.
    outgoing = [_nft_rules.leaves_by(interface) + drop]
    outgoing += [_nft_rules.packet_has(_ARP_SENDER_AT, ip) + drop for ip in ipv4]
    arp_chains = [
        (BaseChain(name="outgoing", hook="output", priority=_PRIORITY), outgoing),
        (BaseChain(name="incoming", hook="input", priority=_PRIORITY), incoming),
    ]
    yield "arp", arp_chains
    yield "netdev", list(_frame_chains(interface, before_drop))


def _has_muting_rules(netlink: Rtnl, interface: str) -> bool:
    tables = _muting_tables(interface, ipv4=())
    return all(_has_chains(_table(netlink, family, interface), chains) for family, chains in tables)


def _has_chains(table: Table, chains: Sequence[_Chain]) -> bool:
    """Return whether a table applies these chains. Further rules that only drop, as for an address, do not count."""
    if not table.is_active():
        return False
    listed = table.rules()
    for chain, rules in chains:
        wanted = [_nft_rules.decode(rule) for rule in rules]
        found = [rule.expressions() for rule in listed if rule.chain == chain.name]
        relevant = [rule for rule in found if rule in wanted or rule[-1:] not in _LOSSES]
        if relevant != wanted or table.base_chain(chain.name) != chain:
            return False
    return True


def _frame_chains(interface: str, before_drop: Sequence[bytes]) -> Iterator[_Chain]:
    """Yield the chains of the table ``netdev``."""
    accept, drop = _nft_rules.accept(), _nft_rules.drop()
    resolution = [_nft_rules.has_protocol(ARP), *_neighbour_discovery()]
    incoming = [*(match + accept for match in resolution), drop]
    yield BaseChain(name="incoming", hook="ingress", device=interface, priority=_PRIORITY), incoming

    outgoing = [_nft_rules.has_mark(PROBE_MARK) + _nft_rules.clear_mark() + accept, *before_drop, drop]
    yield BaseChain(name="outgoing", hook="egress", device=interface, priority=_PRIORITY), outgoing


def _neighbour_discovery() -> list[bytes]:
    is_icmpv6 = _nft_rules.has_protocol(IPV6) + _nft_rules.packet_has(_NEXT_HEADER_AT, _ICMPV6)
    return [is_icmpv6 + _nft_rules.packet_has(_ICMPV6_TYPE_AT, kind) for kind in (_SOLICITATION, _ADVERTISEMENT)]


def _table(netlink: Rtnl, family: str, interface: str) -> Table:
    return Table(netlink, family, f"dragoman-mute-{tags.digest(interface, 8)}")


@contextlib.contextmanager
def _netfilter(target: Netns) -> Iterator[Rtnl]:
    """Enter a pod's namespace, and yield a socket to its netfilter."""
    with netns.opened(target) as handle, netns.entered(handle), contextlib.closing(nfnetlink.connect()) as netlink:
        yield netlink
