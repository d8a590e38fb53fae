"""Probe for addresses that are already in use, and announce new ones (RFC 5227, RFC 4861, RFC 4862).

The functions work on an Ethernet link in the namespace ``target``. Addresses may have a prefix length. Each ARP
packet is charged to ``_arp_budget`` as it is sent.
"""

import contextlib
import errno
import ipaddress
import struct
import threading
import time
from collections.abc import Collection, Iterable, Iterator, Mapping, Sequence
from dataclasses import replace
from typing import NamedTuple

from dragoman_hookspecs import DeviceError, Netns
from dragoman_kit import netns
from dragoman_kit.host import identity
from dragoman_kit.netlink import LinkInfo, Netlink, gateway_of
from dragoman_kit.pod._arp_budget import Account, BudgetExhausted, at_once, never
from dragoman_kit.pod._arp_schedule import Priority
from dragoman_kit.pod._attached import require_link
from dragoman_kit.pod._carrier import wait_for_carrier
from dragoman_kit.pod._packets import ARP, BROADCAST, IPV6, PacketSocket, checksum, receive

# RFC 5227 takes up to nine seconds. Hosts in a data centre answer within milliseconds, and a pod is waiting.
ROUNDS, ROUND_SECONDS = 3, 0.1
"""How many rounds of requests are sent, and how long each waits for answers."""

_ARP_REQUEST = struct.pack("!HHBBH", 1, 0x0800, 6, 4, 1)
"""The start of an ARP request: Ethernet, IPv4, addresses of 6 and 4 bytes, operation 1."""
_ARP_OPERATION_AT, _ARP_REPLY = 7, 2
_MAX_ADDRESSES, _MAX_ANSWERS = 16, 64
"""How many addresses ``address_holders`` asks for at a time, and how many answers of a round are kept."""
# IPv6 neighbour discovery: the protocol and message types, the flags of an advertisement, and the options' headers.
_ICMPV6, _ROUTER_SOLICITATION, _SOLICITATION, _ADVERTISEMENT = 58, 133, 135, 136
_FLAGS_AT, _ROUTER, _SOLICITED, _OVERRIDE = 44, 0x80, 0x40, 0x20
_SOURCE_MAC_OPTION, _TARGET_MAC_OPTION = b"\x01\x01", b"\x02\x01"
_ALL_NODES = ipaddress.ip_address("ff02::1").packed
_ALL_ROUTERS = ipaddress.ip_address("ff02::2").packed
_SOLICITED_NODES = ipaddress.ip_address("ff02::1:ff00:0").packed[:13]
"""The prefix of the multicast group to which a solicitation goes. The last three bytes of the address follow."""


type Ip = ipaddress.IPv4Address | ipaddress.IPv6Address


class Answer(NamedTuple):
    """A host's claim to have an address."""

    address: str
    mac: str


def is_ethernet(link: LinkInfo) -> bool:
    """Return whether the link has a six-byte MAC."""
    return (link.mac or "").count(":") == 5


def address_holders(
    target: Netns, name: str, addresses: Sequence[str], gateways: Sequence[str] = ()
) -> dict[str, list[str]]:
    """Return the MACs of other hosts that answer for each address: the link's own ``addresses``, and its routers.

    The routers are ``gateways`` and those in the link's routes.

    It waits for carrier, and then takes 0.6 s. Raises ``DeviceError`` or ``OSError``.
    """
    with netns.opened(target) as handle, Netlink.inside(handle) as netlink:
        named = require_link(netlink, name)
        routers = {*gateways, *filter(None, map(gateway_of, netlink.routes(named.index)))}
    link = ethernet_link(target, named.index)

    # The link's own addresses are probed without a source. A router is asked from one of them, so only routers of a
    # family in which the link has an address are asked. The length of a packed address stands for its family.
    ips = [ipaddress.ip_interface(address).ip for address in addresses[:_MAX_ADDRESSES]]
    own = [str(ip) for ip in ips]
    sources = {len(ip.packed): ip.packed for ip in ips}
    reachable = [router for router in routers if len(ipaddress.ip_address(router).packed) in sources]
    asked_routers = sorted(reachable)[:_MAX_ADDRESSES]

    probe_netns, probe_link = target, link
    # The answer to an ARP probe has no destination address, so only an ipvlan link's parent receives it.
    if link.kind == "ipvlan" and link.lower_elsewhere:
        _, parent_index = link.lower_elsewhere
        probe_netns = netns.own()
        probe_link = ethernet_link(probe_netns, parent_index)

    account = Account(target=target, link=link, identity=identity.identify(link), priority=Priority.ATTACH)
    answers = _ask(probe_netns, probe_link, own, account, sources={})
    answers += _ask(target, link, asked_routers, account, sources)
    holders: dict[str, list[str]] = {address: [] for address in (*own, *asked_routers)}
    for address, mac in answers:
        if mac != link.mac:
            holders.setdefault(address, []).append(mac)
    return holders


def ethernet_link(target: Netns, index: int) -> LinkInfo:
    """Return a link once it has carrier. Raises ``DeviceError`` if it is not Ethernet, or ``OSError``."""
    return require_ethernet(wait_for_carrier(target, index))


def require_ethernet(link: LinkInfo | None) -> LinkInfo:
    """Return the result of ``wait_for_carrier`` if it is an Ethernet link. Raises ``DeviceError`` or ``OSError``."""
    if link is None:
        raise OSError(errno.ENOLINK, "it has no carrier; check the cable")
    if not is_ethernet(link):
        raise DeviceError(f"link {link.name} is not Ethernet, so address conflicts cannot be detected on it")
    return link


def _ask(
    target: Netns, link: LinkInfo, addresses: Sequence[str], account: Account, sources: Mapping[int, bytes]
) -> list[Answer]:
    """Ask for the addresses in ``ROUNDS`` rounds, and return who answers.

    ``sources`` has the sender's packed address for each family, by its length in bytes.
    """
    answers: set[Answer] = set()
    with resolver(target, link, versions_of(addresses), account) as asking:
        ips = [ipaddress.ip_interface(address).ip for address in addresses]
        for _ in range(ROUNDS):
            for ip in ips:
                asking.request(ip, source=sources.get(len(ip.packed)))
            answers |= asking.listen(ROUND_SECONDS)
    return sorted(answers)


class Resolver:
    """Sends ARP requests and neighbour solicitations on one link, and collects the answers."""

    def __init__(self, sockets: Mapping[int, PacketSocket], account: Account, *, only_replies: bool) -> None:
        self._sockets = sockets
        self._account = account
        self._only_replies = only_replies
        self._asked: set[bytes] = set()

    def descriptors(self) -> list[int]:
        """Return the file descriptors that become readable when an answer may have arrived."""
        return [socket.fileno() for socket in self._sockets.values()]

    def request(
        self, ip: Ip, *, source: bytes | None = None, to: str | None = None, is_follow_up: bool = False
    ) -> bool:
        """Ask who has an address, once the budget allows. Return False if the link has dropped the request.

        Without a packed ``source`` address, the request is a probe. With ``to``, it goes only to that MAC.
        """
        socket, wanted = self._sockets[ip.version], ip.packed
        mac = bytes.fromhex(to.replace(":", "")) if to else None
        self._asked.add(wanted)
        if ip.version == 4:
            packet = _ARP_REQUEST + socket.mac + (source or bytes(4)) + bytes(6) + wanted
            with self._account.packet(is_follow_up=is_follow_up):
                return socket.send(packet, mac or BROADCAST)

        # A probe must not name its sender's MAC, and always goes to the group (RFC 4861, section 7.1.1).
        option = _SOURCE_MAC_OPTION + socket.mac if source else b""
        group = _SOLICITED_NODES + wanted[13:]
        destination = wanted if source and mac else group
        packet = _icmp(source or bytes(16), destination, _SOLICITATION, bytes(4) + wanted + option)
        return socket.send(packet, mac or _group_mac(group))

    def listen(self, seconds: float) -> set[Answer]:
        """Return the answers to any earlier request that arrive within ``seconds``."""
        answers: set[Answer] = set()
        for protocol, payload, sender in receive(list(self._sockets.values()), seconds):
            # The MAC is read from the message and not from the frame, because redundant routers all name one
            # virtual MAC in frames that come from their own MACs.
            if protocol == ARP:
                claimed, mac = payload[14:18], payload[8:14]  # the sender's addresses
            else:
                claimed = payload[48:64]  # the advertisement's target address; its first option follows
                mac = payload[66:72] if payload[64:66] == _TARGET_MAC_OPTION else sender
                if self._only_replies and not (claimed and payload[_FLAGS_AT] & _SOLICITED):
                    continue
            if claimed in self._asked and len(mac) == len(BROADCAST) and len(answers) < _MAX_ANSWERS:
                answers.add(Answer(str(ipaddress.ip_address(claimed)), mac.hex(":")))
        return answers


@contextlib.contextmanager
def resolver(
    target: Netns,
    link: LinkInfo,
    versions: Collection[int],
    account: Account,
    *,
    mark: int = 0,
    only_replies: bool = False,
) -> Iterator[Resolver]:
    """Yield a resolver for these IP versions, whose packets have the ``mark``. Raises ``OSError``.

    Without ``only_replies``, an announcement counts as an answer too, and so does a machine's own ARP request.
    """
    arp_match = {_ARP_OPERATION_AT: _ARP_REPLY} if only_replies else {}
    with _sockets(target, link, versions, arp_match) as sockets:
        if mark:
            for socket in sockets.values():
                socket.set_mark(mark)
        yield Resolver(sockets, account, only_replies=only_replies)


def versions_of(addresses: Iterable[str]) -> set[int]:
    """Return the IP versions among some addresses."""
    return {ipaddress.ip_interface(address).version for address in addresses}


def announce(target: Netns, link: LinkInfo, addresses: Sequence[str], *, router: bool = False) -> None:
    """Send a gratuitous ARP request or an unsolicited neighbour advertisement for each address. Raises ``OSError``.

    It does not wait: what the limit on ARP holds back follows in the background.
    """
    if unsent := send_announcements(_announcing(target, link), addresses, router=router):
        announce_on_carrier(target, link.index, unsent, router=router)


def send_announcements(account: Account, addresses: Sequence[str], *, router: bool) -> list[str]:
    """Announce on an account's link, and return the addresses for which it has given up. Raises ``OSError``."""
    flags = bytes([_OVERRIDE | (_ROUTER if router else 0), 0, 0, 0])
    unsent = []
    for address in dict.fromkeys(ipaddress.ip_interface(address).ip for address in addresses):
        # The socket is opened after the wait, because it keeps the namespace of a deleted pod alive.
        turn = account.packet() if address.version == 4 else contextlib.nullcontext()
        try:
            with turn, _sockets(account.target, account.link, [address.version], {}) as sockets:
                socket, ip = sockets[address.version], address.packed
                if address.version == 4:
                    socket.send(_ARP_REQUEST + socket.mac + ip + bytes(6) + ip, BROADCAST)
                else:
                    body = flags + ip + _TARGET_MAC_OPTION + socket.mac
                    socket.send(_icmp(ip, _ALL_NODES, _ADVERTISEMENT, body), _group_mac(_ALL_NODES))
        except BudgetExhausted:
            unsent.append(str(address))
    return unsent


def _announcing(target: Netns, link: LinkInfo) -> Account:
    key = identity.identify(link)
    return Account(target=target, link=link, identity=key, priority=Priority.RUNNING, gives_up=at_once)


def solicit_routers(target: Netns, link: LinkInfo, link_local: str) -> None:
    """Ask the IPv6 routers for an advertisement, from the link's link-local address. Raises ``OSError``."""
    with _sockets(target, link, [6], {}) as sockets:
        source, body = ipaddress.ip_address(link_local).packed, bytes(4) + _SOURCE_MAC_OPTION + sockets[6].mac
        sockets[6].send(_icmp(source, _ALL_ROUTERS, _ROUTER_SOLICITATION, body), _group_mac(_ALL_ROUTERS))


def announce_on_carrier(
    target: Netns, index: int, addresses: Sequence[str], *, router: bool = False, delay: float = 0.0
) -> None:
    """Announce in the background, ``delay`` seconds after the link in ``target`` has carrier."""

    def run() -> None:
        with contextlib.suppress(OSError):  # The pod may end meanwhile.
            if wait_for_carrier(target, index):
                time.sleep(delay)
                if link := wait_for_carrier(target, index, 0):
                    send_announcements(replace(_announcing(target, link), gives_up=never), addresses, router=router)

    threading.Thread(target=run, name="announce", daemon=True).start()


@contextlib.contextmanager
def _sockets(
    target: Netns, link: LinkInfo, versions: Collection[int], arp_match: dict[int, int]
) -> Iterator[dict[int, PacketSocket]]:
    """Yield a socket for each of the IP versions."""
    with contextlib.ExitStack() as stack:
        with netns.opened(target) as handle, netns.entered(handle):
            sockets = {}
            if 4 in versions:
                sockets[4] = stack.enter_context(PacketSocket(link.name, ARP, arp_match))
            if 6 in versions:
                # Byte 6 of an IPv6 packet is its next header, and byte 40 is the ICMPv6 type.
                sockets[6] = stack.enter_context(PacketSocket(link.name, IPV6, {6: _ICMPV6, 40: _ADVERTISEMENT}))
                sockets[6].join(link.index, _group_mac(_ALL_NODES))
        yield sockets
        # The kernel takes some 15 ms to close each packet socket, and a pod's start need not wait for that.
        close = stack.pop_all().close
        try:
            threading.Thread(target=close, name="close packet sockets", daemon=True).start()
        except RuntimeError:  # No thread could be started.
            close()


def _icmp(source: bytes, destination: bytes, type_: int, body: bytes) -> bytes:
    """Return an IPv6 packet with an ICMPv6 message of code 0."""
    start = bytes([type_, 0])
    length = 4 + len(body)  # with the type, the code and the checksum
    check = checksum(source + destination + struct.pack("!II", length, _ICMPV6) + start + body)
    # IP version 6, and the hop limit 255 that neighbour discovery requires.
    header = struct.pack("!IHBB", 6 << 28, length, _ICMPV6, 255) + source + destination
    return header + start + check + body


def _group_mac(group: bytes) -> bytes:
    """Return the Ethernet address of an IPv6 multicast group (RFC 2464, section 7)."""
    return b"\x33\x33" + group[12:]
