"""Builds the nftables chains that every filtered link has around those of its policies. Does no I/O.

A packet passes three kinds of chain:

1. ``prerouting`` or ``postrouting`` picks out the packets of this link.
2. ``arriving`` or ``leaving`` accepts what every link needs, such as neighbour discovery. For the rest, it looks at who
   has opened the connection, and jumps to the policies' chain for that direction. It drops what is not allowed.
3. The policies' chains, which ``ruleset`` compiles, accept what a rule allows.

Besides, ``output`` drops packets with a forged source, and a table of the family ``arp`` keeps each link from answering
for the addresses of another. A rule's first argument is its *label*. Labels and chain names are stored in running pods,
so they must not change.

Who has opened a connection comes from conntrack (``ct``): ``original`` packets go from the client to the server, and
``reply`` packets back. ``th`` is nft's word for the transport header. A direction is *isolated* if a policy selects the
link for it.

Tracking starts with a pod's first rules, so conntrack may have the wrong direction for a connection that was already
open. Such a connection gets the conntrack label ``UNKNOWN_DIRECTION``. It is then also checked by a *backwards* chain
from ``ruleset``, which judges it as if its other end were the client, and drops it if that is not allowed.
"""

from collections.abc import Iterable, Iterator, Set
from dataclasses import replace
from typing import Final, NamedTuple

from dragoman_hookspecs import JsonObject
from dragoman_policy._expressions import ACCEPT, DROP, PROTOCOLS, NftRule, header, match, meta, rule
from dragoman_policy._node.addresses import Address, Addresses
from dragoman_policy._node.conntrack import UNKNOWN_DIRECTION
from dragoman_policy._node.ruleset import Ruleset, backwards, isolated
from dragoman_policy._node.sockets import FIRST_EPHEMERAL_PORT
from dragoman_policy._policy import Direction
from dragoman_policy._settings import KernelOption

HOOKS: Final = ("prerouting", "postrouting", "input", "output")
"""A chain with one of these names is attached to that hook."""
LINK_SET: Final = "link"
"""Holds the link's name, which the pod's author chooses. It gets there through netlink, so nft never interprets it."""
EARLIER_PORTS_SET: Final = "earlier_udp_ports"
"""Holds the UDP ports that the pod had open before its first rules. They expire, as an idle exchange's entry does."""
UNKNOWN_DIRECTION_RULE: Final = "unknown direction"

# ICMPv6 types.
_MULTICAST_LISTENER: Final = (130, 131, 132, 143)
_NEIGHBOUR_DISCOVERY: Final = (133, 134, 135, 136, 137)
_DHCP_SERVER_PORT: Final = 67
_SCTP_FIRST_CHUNK: Final[JsonObject] = {"payload": {"base": "th", "offset": 96, "len": 8}}
"""The type of an SCTP packet's first chunk: the byte after the common header. nft counts in bits."""
_SCTP_INIT: Final = 1
_IP: Final = {4: "ip", 6: "ip6"}


class _Way(NamedTuple):
    """A packet's way into the pod or out of it, with nft's words for that way.

    The hooks are prerouting and postrouting. Unlike input and output, they see the link itself when it is in a VRF, and
    they see the packets that the pod forwards.
    """

    hook: str
    chain: str
    """The chain that judges the link's packets."""
    direction: Direction
    """The direction of a connection whose first packet goes this way."""
    opposite: Direction
    """The direction of a connection whose replies go this way."""
    link: str
    """nft's word for the link that the packet passes."""
    address: str
    """nft's word for the address at the pod's end."""
    port: str
    """nft's word for the port at the pod's end."""


_WAYS: Final = (
    _Way("prerouting", "arriving", Direction.INGRESS, Direction.EGRESS, "iif", "daddr", "dport"),
    _Way("postrouting", "leaving", Direction.EGRESS, Direction.INGRESS, "oif", "saddr", "sport"),
)


def link_tables(
    policies: Ruleset, addresses: Addresses, *, allow_icmp: bool, missing: Set[KernelOption] = frozenset()
) -> dict[str, Ruleset]:
    """Return the content of a link's tables, by family. Rules that need a ``missing`` kernel option are left out.

    ``policies`` has the chains that were compiled from the link's policies. Without any, the link gets no rules.
    """
    if not policies.chains:
        return {"inet": Ruleset(), "arp": Ruleset()}

    chains = dict(policies.chains)
    if "NFT_FIB_INET" not in missing:
        chains["output"] = list(_check_source())
    for way in _WAYS:
        chains[way.hook] = []
        chains[way.chain] = list(_exempt(allow_icmp=allow_icmp))
        if "NF_CONNTRACK_LABELS" not in missing:
            chains[way.hook] += _label_earlier_connections(way)
            chains[way.chain] += _judge_unknown_direction(way)
        chains[way.hook] += _find_packets(way, addresses)
        chains[way.chain] += _judge(way, policies)

    inet = replace(policies, chains=chains)
    return {
        "inet": inet.without_counters() if "NFT_OBJREF" in missing else inet,
        "arp": Ruleset() if "NF_TABLES_ARP" in missing else Ruleset(chains={"input": list(_answer_arp(addresses))}),
    }


def _label_earlier_connections(way: _Way) -> Iterator[NftRule]:
    """Yield the rules that label connections from before tracking began, whose direction is therefore unknown.

    The rules cover all of the pod's links: tracking starts for all at once, and another link may get a policy later.
    """
    # The kernel confirms a conntrack entry only after the entry's first packet has passed the hooks.
    is_first = match(_ct("status"), "confirmed", "!")
    label = {"mangle": {"key": _ct("label"), "value": UNKNOWN_DIRECTION}}
    no_syn = match({"&": [header("tcp", "flags"), {"|": ["syn", "ack"]}]}, "syn", "!=")
    yield rule("missed handshake", is_first, _is("TCP"), no_syn, label)

    # A packet from a server's port to an ephemeral one, as clients use, is probably a reply.
    like_a_reply = (
        match(header("th", "sport"), FIRST_EPHEMERAL_PORT, "<"),
        match(header("th", "dport"), FIRST_EPHEMERAL_PORT, ">="),
    )
    # A heartbeat from the client is left alone: it opens a further path of a multihomed association.
    yield rule("missed INIT", is_first, _is("SCTP"), match(_SCTP_FIRST_CHUNK, _SCTP_INIT, "!="), *like_a_reply, label)
    was_open = match(header("th", way.port), f"@{EARLIER_PORTS_SET}")
    yield rule("missed request", is_first, _is("UDP"), *like_a_reply, was_open, label)


def _find_packets(way: _Way, addresses: Addresses) -> Iterator[NftRule]:
    """Yield the rules that send a packet to be judged if it passes the link, or has one of the link's addresses."""
    judge = _go("goto", way.chain)
    yield rule("this link", match(meta(f"{way.link}name"), f"@{LINK_SET}"), judge)
    yield from _inside_the_pod(way.link)

    for version, protocol in _IP.items():
        if own := [address for address in addresses.own if address.version == version]:
            # The second key is the connection's original destination, before a sidecar has redirected it.
            for key in (header(protocol, way.address), {"ct": {"key": f"{protocol} daddr", "dir": "original"}}):
                is_own = match(meta("nfproto"), f"ipv{version}"), match(key, _set(own))
                yield rule("its address on another link", *is_own, judge)


def _inside_the_pod(link: str) -> Iterator[NftRule]:
    """Yield the rules that accept packets on links which do not lead out of the pod."""
    yield rule("loopback", match(meta(f"{link}type"), "loopback"), ACCEPT)
    # What enters or leaves a VRF passes the hook a second time, with the real link.
    yield rule("VRF", match(meta(f"{link}kind"), "vrf"), ACCEPT)


def _exempt(*, allow_icmp: bool) -> Iterator[NftRule]:
    """Yield the rules for the control traffic that passes whatever the policies say."""
    yield rule("ICMP error", match(_ct("state"), "related", "in"), ACCEPT)
    yield rule("IGMP", _is("IGMP"), ACCEPT)
    # These protocols prescribe a hop limit, which shows that no router has forwarded the packet.
    for label, types, hops in (("MLD", _MULTICAST_LISTENER, 1), ("neighbour discovery", _NEIGHBOUR_DISCOVERY, 255)):
        yield rule(label, *_is_icmpv6(types), match(header("ip6", "hoplimit"), hops), ACCEPT)
    if allow_icmp:
        yield from (rule("allowIcmp", _is(protocol), ACCEPT) for protocol in ("ICMP", "ICMPv6"))


def _judge_unknown_direction(way: _Way) -> Iterator[NftRule]:
    """Yield the additional checks for the connections that ``_label_earlier_connections`` has labelled."""
    original = match(_ct("direction"), "original")
    reply = match(_ct("direction"), "reply")
    unknown = match(_ct("label"), UNKNOWN_DIRECTION, "in")
    not_udp = match(meta("l4proto"), PROTOCOLS["UDP"], "!=")

    # A connection of unknown direction must be allowed whichever end has opened it, so it must also pass the backwards
    # chain. UDP needs no connection, so there it is enough that each datagram would be allowed as the first of an
    # exchange.
    yield rule(UNKNOWN_DIRECTION_RULE, unknown, reply, _go("jump", backwards(way.direction)))
    yield rule(UNKNOWN_DIRECTION_RULE, unknown, reply, _is("UDP"), ACCEPT)
    yield rule(UNKNOWN_DIRECTION_RULE, unknown, original, not_udp, _go("jump", backwards(way.opposite)))


def _judge(way: _Way, policies: Ruleset) -> Iterator[NftRule]:
    """Yield the rules that jump to the policies' chain for a packet's connection, and drop what it does not accept."""
    original, reply = match(_ct("direction"), "original"), match(_ct("direction"), "reply")
    yield rule("original", original, _go("jump", way.direction.value))
    yield rule("reply", reply, _go("jump", way.opposite.value))

    # A UDP "reply" to a server's port may really start a stream the other way, so it also gets judged as such.
    to_a_server = match(header("th", "dport"), FIRST_EPHEMERAL_PORT, "<")
    yield rule("stream of its own", reply, _is("UDP"), to_a_server, _go("goto", backwards(way.direction)))

    # Drop what the policies' chains have not accepted: replies, and then all other packets if this way is isolated.
    yield isolated(way.opposite, reply)
    if way.direction in policies.grants:  # also for a packet that belongs to no connection
        yield isolated(way.direction)


def _check_source() -> Iterator[NftRule]:
    """Yield the rules that drop what the pod sends from an address that it does not have.

    This covers all of the pod's links, because an unfiltered link may be on the same wire as the filtered one.
    Forwarded packets do not pass this hook.

    The rules ask the kernel's routing table (``fib``) whether an address is the pod's. A set of the pod's addresses
    would not need that kernel feature. But it would drop allowed packets from each new address, such as a temporary or
    a virtual one, until an agent has added that address to the set.
    """
    yield from _inside_the_pod("oif")
    for flags in (["saddr"], ["saddr", "oif"]):  # the second finds an address in a VRF
        is_own = match({"fib": {"result": "type", "flags": flags}}, {"set": ["local", "anycast"]})
        yield rule("own address", is_own, ACCEPT)

    # These protocols send before the link has an address.
    no_ipv4, no_ipv6 = match(header("ip", "saddr"), "0.0.0.0"), match(header("ip6", "saddr"), "::")  # noqa: S104
    yield rule("DHCP", no_ipv4, _is("UDP"), match(header("th", "dport"), _DHCP_SERVER_PORT), ACCEPT)
    yield rule("IGMP", no_ipv4, _is("IGMP"), ACCEPT)
    yield rule("duplicate address detection", no_ipv6, *_is_icmpv6(_MULTICAST_LISTENER + _NEIGHBOUR_DISCOVERY), ACCEPT)

    yield rule("forged source", {"counter": Direction.EGRESS.value}, DROP)


def _answer_arp(addresses: Addresses) -> Iterator[NftRule]:
    """Yield the rules that make each link answer ARP only for its own addresses.

    Otherwise a neighbour may send an open link's packets to the filtered one, which drops them.
    """
    own = [address for address in addresses.own if address.version == 4]
    # Drop a request that arrives on this link for another link's address, or on another link for this link's address.
    for label, operator, targets in (
        ("another link's address", "==", list(addresses.others)),
        ("on another link", "!=", own),
    ):
        if targets:
            on_link = match(meta("iifname"), f"@{LINK_SET}", operator)
            asks = match(header("arp", "operation"), "request"), match(header("arp", "daddr ip"), _set(targets))
            yield rule(label, on_link, *asks, DROP)


def _is(protocol: str) -> JsonObject:
    return match(meta("l4proto"), PROTOCOLS[protocol])


def _is_icmpv6(types: Iterable[int]) -> tuple[JsonObject, JsonObject]:
    return _is("ICMPv6"), match(header("icmpv6", "type"), {"set": list(types)})


def _ct(key: str) -> JsonObject:
    return {"ct": {"key": key}}


def _go(verb: str, chain: str) -> JsonObject:
    return {verb: {"target": chain}}


def _set(addresses: Iterable[Address]) -> JsonObject:
    return {"set": sorted(set(map(str, addresses)))}
