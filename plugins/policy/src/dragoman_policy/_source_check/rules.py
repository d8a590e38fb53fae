"""Compiles the source check to nftables rules in JSON. Does no I/O.

The rules drop the frames with which a pod could pose as another host: those with a foreign MAC or source address,
forged ARP and neighbour discovery, router advertisements, DHCP server messages, and VLAN tags.

The rules read bytes at fixed offsets from the start of the frame. nft's named fields would rely on the header offsets
and the *noted protocol*, which the kernel keeps beside the packet's bytes. A packet socket can choose those freely.

A frame passes unless a rule drops it, and a comparison past the end of a frame is false. So a chain that asks whether
a field is the pod's own returns on a match, and ends with a drop.

The rules run in the pod, or on the node at the *parent* of a VLAN link. ``_Compiler._is(offset, size, value)`` builds
each comparison. ``_add(chain, label, ...)`` appends a rule, whose label only becomes its comment. The ``_require``
methods add a chain that asks for the pod's own value, and return the jump to it.
"""

import enum
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass
from ipaddress import IPv4Network, IPv6Network, ip_network
from typing import Final

from dragoman_hookspecs import JsonObject
from dragoman_policy._expressions import ACCEPT, DROP, PROTOCOLS, NftRule, header, match, meta, rule
from dragoman_policy._source_check.parameters import SourceCheckParameters

ENTRY: Final = "check"
"""The chain that gets every frame."""

type Chains = Mapping[str, Sequence[NftRule]]
type _Matches = list[JsonObject]

_UDP, _ICMP, _ICMPV6 = (PROTOCOLS[name] for name in ("UDP", "ICMP", "ICMPv6"))
_IPV4, _ARP, _IPV6, _DOT1Q = 0x0800, 0x0806, 0x86DD, 0x8100
# The Ethernet types of 802.1Q, of 802.1ad, and three that older switches use for stacked tags.
_VLAN_TYPES: Final = (_DOT1Q, 0x88A8, 0x9100, 0x9200, 0x9300)
# IPv6 extension headers. The unnamed ones are AH, mobility, HIP, shim6 and two for experiments.
_HOP_BY_HOP, _ROUTING, _FRAGMENT, _DESTINATION = 0, 43, 44, 60
_EXTENSIONS: Final = (_HOP_BY_HOP, _ROUTING, _FRAGMENT, 51, _DESTINATION, 135, 139, 140, 253, 254)  # RFC 7045
# The ICMPv6 types of neighbour discovery, and the options of its messages.
_SOLICIT_ROUTER, _ADVERTISE_ROUTER, _SOLICIT, _ADVERTISE, _REDIRECT = range(133, 138)
_SOURCE_OPTION, _TARGET_OPTION, _NONCE_OPTION = 0x0101, 0x0201, 0x0E01  # each with its length of eight bytes
_MLD_REPORTS: Final = (131, 132, 143)
"""The ICMPv6 types with which a host joins and leaves multicast groups."""


class Reason(enum.StrEnum):
    """Why a frame is dropped. Each has a counter."""

    MAC = "mac"
    ADDRESS = "address"
    NEIGHBOUR = "neighbour"
    ROUTER = "router"
    DHCP = "dhcp"
    VLAN = "vlan"
    UNREADABLE = "unreadable"


@dataclass(frozen=True, slots=True)
class SourceAddresses:
    """The MACs and the addresses, without prefix lengths, that a pod has on a link."""

    macs: frozenset[str]
    addresses: frozenset[str]
    awaits_lease: bool = False
    """Whether the link uses DHCP, and has no address from it now."""


@dataclass(frozen=True, slots=True)
class Forwarded:
    """The sources of the packets that a router forwards to a link.

    As in a routing table, the longest prefix decides. So a default route of another link does not let the pod send
    from its neighbours' addresses.
    """

    networks: tuple[str, ...]
    """The networks behind the pod's other links."""
    addresses: tuple[str, ...]
    """This link's addresses, with their prefix lengths."""

    def by_length(self) -> list[tuple[IPv4Network | IPv6Network, bool]]:
        """Return the prefixes, the longest first, each with whether the pod may send from it."""
        on_link = (ip_network(address, strict=False) for address in (*self.addresses, "fe80::/10"))
        is_allowed = dict.fromkeys(map(ip_network, self.networks), True) | dict.fromkeys(on_link, False)
        return sorted(is_allowed.items(), key=lambda item: -item[0].prefixlen)


def frame_rules(
    own: SourceAddresses, allowed: SourceCheckParameters, vlan: int | None = None, forwarded: Forwarded | None = None
) -> Chains:
    """Return the chains that check a link's frames.

    With ``vlan`` they are for the parent of a VLAN link, and check only frames with that tag.

    For a tagged frame, the kernel shows the noted protocol in place of the frame's type. AF_XDP notes no protocol, so
    the parent's rules drop such frames as LLC. A packet socket can note a false protocol, but its frames have already
    passed the rules in the pod.
    """
    return _Compiler(own, allowed, vlan, forwarded).chains


def loopback_rules(index: int) -> Chains:
    """Return the rule for a table of the family ``inet`` that keeps a pod from choosing its own prefix.

    The kernel delivers a copy of a multicast packet to its sender without passing the link's hook. It would configure
    an address from the pod's own router advertisement, and that address would then count as the pod's.
    """
    is_advertisement = [match(meta("l4proto"), _ICMPV6), match(header("icmpv6", "type"), _ADVERTISE_ROUTER)]
    return {ENTRY: [rule("router advertisement", match(meta("oif"), index), *is_advertisement, *_drop(Reason.ROUTER))]}


def _drop(reason: Reason | None) -> _Matches:
    return [{"counter": reason.value}, DROP] if reason else [DROP]


def _goto(chain: str) -> JsonObject:
    return {"goto": {"target": chain}}


class _Compiler:
    """The builder of ``chains``, with one method for each protocol.

    Offsets are in bytes from the end of the Ethernet header, so its type field is at -2.
    """

    def __init__(
        self, own: SourceAddresses, allowed: SourceCheckParameters, vlan: int | None, forwarded: Forwarded | None
    ) -> None:
        self.chains: dict[str, list[NftRule]] = {}
        self._allowed = allowed
        self._start = 14 if vlan is None else 18
        """The length of the Ethernet header, which includes the VLAN tag on a parent."""
        self._macs = sorted({*own.macs, *allowed.macs})
        self._held = [ip_network(address) for address in (*sorted(own.addresses), *allowed.addresses)]
        """The addresses for which the pod may answer ARP and neighbour discovery."""
        self._sources = [*self._held, *map(ip_network, allowed.routed)]
        """The addresses from which the pod may send."""
        self._forwarded = forwarded.by_length() if forwarded else []

        # A parent also carries other links' frames. Pick those whose 802.1Q tag has this link's 12-bit VLAN ID.
        tagged = [] if vlan is None else [*self._is(-6, 2, _DOT1Q), *self._is(-4, 2, vlan, mask=0xFFF)]
        self._add(ENTRY, "from the pod", *tagged, _goto("frame"))
        if vlan is not None:
            self._refuse_hidden_tag()
        self._frame()
        self._arp(awaits_lease=own.awaits_lease)
        self._ipv4()
        self._ipv6()
        self._extensions()
        self._icmpv6()

    def _refuse_hidden_tag(self) -> None:
        """Drop the frames from AF_XDP sockets whose tag the rules cannot read.

        Newer kernels give such a frame a link header of length 0. Every comparison with that header is then false, so
        the frame looks like the traffic of another VLAN. Nothing else shows which link has sent it, so this also drops
        the AF_XDP frames of the parent's other VLAN and macvlan links, and no pod's counter is charged with them.
        """
        # A short frame from a packet socket can lack the header too, such as an ARP request on another VLAN link.
        # It has a noted protocol, and the rules in a checked pod have already dropped it.
        from_xdp_socket = match(meta("protocol"), 0)
        # One of these two comparisons is true whenever the header's first byte can be read at all.
        any_first_byte = [self._is(-self._start, 1, 0, operator=operator) for operator in ("==", "!=")]
        self._add(ENTRY, "hidden tag", from_xdp_socket, self._require("link_header", any_first_byte, None))

    def _frame(self) -> None:
        """Check the Ethernet header, and pass the frame on to its protocol's chain."""
        # The source MAC begins at the frame's byte 6.
        self._add("frame", "source MAC", self._require_mac("source_mac", 6 - self._start, Reason.MAC))
        for type_ in _VLAN_TYPES:
            self._add("frame", "VLAN tag", *self._is(-2, 2, type_), *_drop(Reason.VLAN))

        # An ipvlan link in mode l3 goes by the noted protocol, whatever the frame says.
        for name, type_ in (("ip", _IPV4), ("ip6", _IPV6)):
            disguised = [match(meta("protocol"), name), *self._is(-2, 2, type_, operator="!=")]
            self._add("frame", "disguised", *disguised, *_drop(Reason.UNREADABLE))

        for chain, type_ in (("ipv4", _IPV4), ("ipv6", _IPV6), ("arp_packet", _ARP)):
            self._add("frame", chain, *self._is(-2, 2, type_), _goto(chain))
        # Below 0x600 the field is a length. LLC follows, which can carry IP, ARP and the spanning tree protocol.
        # The two masks cover 0 to 0x3FF, and 0x400 to 0x5FF.
        for value, mask in ((0, 0xFC00), (0x400, 0xFE00)):
            self._add("frame", "LLC", *self._is(-2, 2, value, mask=mask), *_drop(Reason.UNREADABLE))

    def _arp(self, *, awaits_lease: bool) -> None:
        """Check that the sender of an ARP packet is the pod. A probe, which has no sender address, passes."""
        chain = "arp_packet"
        # Hardware type Ethernet and protocol IPv4, and then their address lengths, 6 and 4.
        for offset, size, value in ((0, 4, 0x0001_0800), (4, 2, 0x0604)):
            other = self._is(offset, size, value, operator="!=")
            self._add(chain, "not for IPv4 on Ethernet", *other, *_drop(Reason.UNREADABLE))

        # The sender's MAC is at 8, and its IP address at 14.
        self._add(chain, "sender MAC", self._require_mac("arp_mac", 8, Reason.NEIGHBOUR))
        # A probe is a request (operation 1) from the address 0.0.0.0.
        self._add(chain, "probe", *self._is(6, 2, 1), *self._is(14, 4, 0), ACCEPT)

        # The agent's DHCP client announces a lease before these rules can know it. That is no fault of the pod, so
        # it is not counted, and the announcement is repeated once the rules have the address.
        reason = None if awaits_lease else Reason.NEIGHBOUR
        self._add(chain, "sender", self._require_ip("arp_address", 14, 4, self._held, reason))

    def _ipv4(self) -> None:
        """Check the source of an IPv4 packet, and drop the messages of DHCP servers and routers."""
        # The header has the fragment offset at 6, the protocol at 9, and the source address at 12.
        chain = "ipv4"
        unspecified = self._is(12, 4, 0)
        is_first = self._is(6, 2, 0, mask=0x1FFF)  # the first or only fragment
        # A DHCP client's packet: a header without options (0x45), and UDP from port 68 to port 67.
        client = [*self._is(0, 1, 0x45), *is_first, *self._is(9, 1, _UDP), *self._is(20, 4, (68 << 16) | 67)]
        if not self._allowed.dhcp_server:
            # DHCP's field chaddr, at 56. A server would release or decline the lease of the client that it names.
            self._add(chain, "DHCP client", *client, self._require_mac("client_mac", 56, Reason.DHCP))
        self._add(chain, "DHCP without an address", *unspecified, *client, ACCEPT)
        self._add(chain, "IGMP without an address", *unspecified, *self._is(9, 1, PROTOCOLS["IGMP"]), ACCEPT)
        self._add(chain, "source", self._require_source("source4", 12, 4))

        # A fragment has at least eight bytes, so a later one cannot hold or overwrite ports or a type.
        for protocol, target in ((_UDP, "udp4"), (_ICMP, "icmp4")):
            self._add(chain, target, *self._is(9, 1, protocol), *is_first, _goto(target))

        # The offset of the UDP or ICMP header depends on the IP header's length, so there are rules for each length.
        # That length is in the low four bits of the first byte, and counts words of four bytes.
        for words in range(5, 16):
            length = self._is(0, 1, words, mask=0x0F)
            start = 4 * words
            if not self._allowed.dhcp_server:
                for offset, port in ((0, 67), (2, 68)):  # from the server's port, or to the client's
                    self._add("udp4", "DHCP server", *length, *self._is(start + offset, 2, port), *_drop(Reason.DHCP))
            if not self._allowed.router:
                for type_ in (5, 9):  # redirect, router advertisement
                    self._add("icmp4", "router", *length, *self._is(start, 1, type_), *_drop(Reason.ROUTER))
            # Nearly all packets have the shortest header. Accepting them here spares them the other lengths' rules.
            if words == 5:
                self._add("udp4", "no options", *length, ACCEPT)
                self._add("icmp4", "no options", *length, ACCEPT)

    def _ipv6(self) -> None:
        """Check the source of an IPv6 packet, and pass ICMPv6 and extension headers on to their chains."""
        # The header has the next header's type at 6 and the source address at 8. The next header begins at 40.
        chain = "ipv6"
        unspecified = self._within(8, ip_network("::/128"))
        solicits = [*self._is(6, 1, _ICMPV6), *self._is(40, 1, _SOLICIT)]
        self._add(chain, "duplicate address detection", *unspecified, *solicits, _goto("solicitation"))
        # An MLD report follows a hop-by-hop header of eight bytes, which names ICMPv6 and has the length field 0.
        for type_ in _MLD_REPORTS:
            reports = [*self._is(6, 1, _HOP_BY_HOP), *self._is(40, 2, _ICMPV6 << 8), *self._is(48, 1, type_)]
            self._add(chain, "MLD without an address", *unspecified, *reports, ACCEPT)

        self._add(chain, "source", self._require_source("source6", 8, 6))
        self._add(chain, "TCP", *self._is(6, 1, PROTOCOLS["TCP"]), ACCEPT)
        self._refuse_dhcpv6(chain, self._is(6, 1, _UDP), 40)
        self._add(chain, "UDP", *self._is(6, 1, _UDP), ACCEPT)
        self._add(chain, "ICMPv6", *self._is(6, 1, _ICMPV6), _goto("icmp6"))

        # A fragment whose offset is not 0 has no UDP or ICMPv6 header to check.
        later = self._is(42, 2, 0, mask=0xFFF8, operator="!=")
        self._add(chain, "later fragment", *self._is(6, 1, _FRAGMENT), *later, ACCEPT)
        for type_ in _EXTENSIONS:
            self._add(chain, "extension header", *self._is(6, 1, type_), _goto("extension"))

    def _extensions(self) -> None:
        """Check the packets that have an IPv6 extension header.

        Rules cannot loop. They follow one header of eight bytes, and drop what could hide UDP or ICMPv6 deeper.

        That header is at 40. It begins with the next header's type and its own length, where 0 means eight bytes.
        """
        chain = "extension"
        for type_ in _EXTENSIONS:
            self._add(chain, "second header", *self._is(40, 1, type_), *_drop(Reason.UNREADABLE))
        harmless = [test for type_ in (_UDP, _ICMPV6) for test in self._is(40, 1, type_, operator="!=")]
        self._add(chain, "other protocol", *harmless, ACCEPT)
        self._add(chain, "first fragment", *self._is(6, 1, _FRAGMENT), _goto("extended"))
        for type_ in (_HOP_BY_HOP, _DESTINATION):
            self._add(chain, "short options", *self._is(6, 1, type_), *self._is(41, 1, 0), _goto("extended"))
        self._add(chain, "long header", *_drop(Reason.UNREADABLE))

        # The chain "extended" gets UDP and ICMPv6 behind one such header, so their own header is at 48.
        self._refuse_dhcpv6("extended", self._is(40, 1, _UDP), 48)
        for type_ in range(_SOLICIT_ROUTER, _REDIRECT + 1):
            hidden = [*self._is(40, 1, _ICMPV6), *self._is(48, 1, type_)]
            self._add("extended", "neighbour discovery", *hidden, *_drop(Reason.NEIGHBOUR))

    def _refuse_dhcpv6(self, chain: str, is_udp: _Matches, start: int) -> None:
        if self._allowed.dhcp_server:
            return
        for offset, port in ((0, 547), (2, 546)):  # from the server's port, or to the client's
            self._add(chain, "DHCP server", *is_udp, *self._is(start + offset, 2, port), *_drop(Reason.DHCP))

    def _icmpv6(self) -> None:
        """Drop the messages of routers, and check the target and MAC that neighbour discovery announces."""
        if not self._allowed.router:
            for type_ in (_ADVERTISE_ROUTER, _REDIRECT):
                self._add("icmp6", "router", *self._is(40, 1, type_), *_drop(Reason.ROUTER))

        target = self._require_ip("target", 48, 6, self._held, Reason.NEIGHBOUR)
        self._add("advertisement", "target", target)
        # ``size`` is the message's length without options. It is compared with the IPv6 payload length, at 4.
        for chain, type_, size, option in (
            ("router_solicitation", _SOLICIT_ROUTER, 8, _SOURCE_OPTION),
            ("solicitation", _SOLICIT, 24, _SOURCE_OPTION),
            ("advertisement", _ADVERTISE, 24, _TARGET_OPTION),
        ):
            # The length allows one option at most, or a second one could name another MAC.
            self._add("icmp6", chain, *self._is(40, 1, type_), _goto(chain))
            self._add(chain, "no option", *self._is(4, 2, size), ACCEPT)
            self._add(chain, "more options", *self._is(4, 2, size + 8, operator="!="), *_drop(Reason.NEIGHBOUR))
            self._add(chain, "nonce", *self._is(40 + size, 2, _NONCE_OPTION), ACCEPT)
            self._add(chain, "other option", *self._is(40 + size, 2, option, operator="!="), *_drop(Reason.NEIGHBOUR))
            self._add(chain, "MAC", self._require_mac(f"{chain}_mac", 42 + size, Reason.NEIGHBOUR))

    def _require_mac(self, chain: str, offset: int, reason: Reason) -> JsonObject:
        """Add a chain that drops a frame unless it has one of the pod's MACs at ``offset``. Return the jump to it."""
        numbers = (int(text.replace(":", ""), 16) for text in self._macs)
        choices = ([*self._is(offset, 4, mac >> 16), *self._is(offset + 4, 2, mac & 0xFFFF)] for mac in numbers)
        return self._require(chain, choices, reason)

    def _require_ip(
        self,
        chain: str,
        offset: int,
        version: int,
        networks: Sequence[IPv4Network | IPv6Network],
        reason: Reason | None,
    ) -> JsonObject:
        """Add a chain that drops a frame unless the address at ``offset`` is in ``networks``. Return the jump to it."""
        return self._require(
            chain, (self._within(offset, network) for network in networks if network.version == version), reason
        )

    def _require_source(self, chain: str, offset: int, version: int) -> JsonObject:
        """Add a chain that drops a packet unless the pod may send from its source. Return the jump to it."""
        for network, is_allowed in (*((source, True) for source in self._sources), *self._forwarded):
            if network.version != version:
                continue
            if is_allowed:
                self._add(chain, "allowed", *self._within(offset, network), {"return": None})
            else:
                self._add(chain, "on the link", *self._within(offset, network), *_drop(Reason.ADDRESS))
        return self._require(chain, (), Reason.ADDRESS)

    def _require(self, chain: str, choices: Iterable[_Matches], reason: Reason | None) -> JsonObject:
        """Add a chain that drops a frame unless one of the choices matches, and return the jump to it."""
        for matches in choices:
            self._add(chain, "allowed", *matches, {"return": None})
        self._add(chain, "foreign", *_drop(reason))
        return {"jump": {"target": chain}}

    def _within(self, offset: int, network: IPv4Network | IPv6Network) -> _Matches:
        """Match an address in a network, with one comparison for each four bytes: JSON has no larger numbers."""
        address = network.network_address.packed
        netmask = network.netmask.packed
        matches = []
        for start in range(0, len(address), 4):
            if mask := int.from_bytes(netmask[start : start + 4]):
                value = int.from_bytes(address[start : start + 4])
                matches += self._is(offset + start, 4, value, mask=None if mask == 0xFFFFFFFF else mask)
        return matches

    def _is(self, offset: int, size: int, value: int, *, mask: int | None = None, operator: str = "==") -> _Matches:
        """Compare the ``size`` bytes at ``offset`` with a value."""
        field: JsonObject = {"payload": {"base": "ll", "offset": 8 * (self._start + offset), "len": 8 * size}}
        return [match(field if mask is None else {"&": [field, mask]}, value, operator)]

    def _add(self, chain: str, label: str, *expressions: JsonObject) -> None:
        self.chains.setdefault(chain, []).append(rule(label, *expressions))
