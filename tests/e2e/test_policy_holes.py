"""Ways round a policy that a pod's author or a neighbour could try, and traffic that must pass all the same."""

import contextlib
import select
import socket
import struct

import pytest

from dragoman_testkit.waiting import eventually
from tests.e2e.setups.policy_pods import DB, OTHER, OUTSIDE, WEB, on_ports
from tests.policy import blocks, packets
from tests.policy.connections import connection, delivered
from tests.policy.reference import Flow
from tests.policy.sites import ADMIN, LAN, WAN, addresses, app, flows, pod, policy

pytestmark = [pytest.mark.nftables, pytest.mark.variation]

NO_INGRESS = policy("deny", app("db") | {"policyTypes": ["Ingress"]})
IP_FREEBIND = 15


def arrives(sender, receiver, seconds=0.05):
    """Send a datagram from one socket to another."""
    while select.select([receiver], [], [], 0)[0]:  # an earlier one that came late
        receiver.recv(1)
    with contextlib.suppress(PermissionError):
        sender.sendto(b"?", receiver.getsockname()[:2])
    receiver.settimeout(seconds)
    with contextlib.suppress(TimeoutError):
        return bool(receiver.recv(1))
    return False


@pytest.fixture
def udp(site):
    """Opens a UDP socket wherever the address is."""
    with contextlib.ExitStack() as stack:
        yield lambda address, port=0: stack.enter_context(
            packets.open_socket(site.namespaces[address], address, port=port)
        )


async def test_pods_with_odd_link_names_start_and_are_filtered_before_and_after_the_policy(site):
    names = dict(enumerate(["a\\*", "@net", "sctp", "abcdefghijklmn*"], start=DB))
    pods = [pod(f"db-{host}", host, "db", {LAN: name}) for host, name in names.items()]
    await site.start(*pods[1::2])
    site.put(on_ports(5432))
    await site.start(*pods[::2])
    await site.expect(
        allowed=[each for host in names for each in flows(OUTSIDE, host, 5432)],
        forbidden=[each for host in names for each in flows(OUTSIDE, host, 80)],
    )


async def test_a_first_policy_judges_open_tcp_connections_by_their_client_although_the_server_speaks_first(site):
    await site.start(pod("db", DB))
    cut, kept = flows(OUTSIDE, DB, 80) + flows(OUTSIDE, DB, 40000), flows(OUTSIDE, DB, 5432) + flows(DB, OUTSIDE, 40001)
    with contextlib.ExitStack() as stack:
        ends = {each: stack.enter_context(connection(site, each))[::-1] for each in cut + kept}
        site.put(on_ports(5432))
        await site.expect(forbidden=flows(OUTSIDE, DB, 81))
        assert [delivered(ends[each], 10) for each in kept] == [2] * 4
        assert [delivered(ends[each], 0.05) for each in cut] == [0] * 4


async def test_a_forwarded_connection_from_before_the_first_policy_must_be_allowed_in_both_directions(site):
    """The pod has no socket for it, so nothing shows which end has opened it."""
    await site.start(db := pod("db", DB, links={LAN: "lan", WAN: "wan"}), web := pod("web", WEB))
    await site.start(other := pod("other", OTHER, links={WAN: "wan"}))
    packets.run(site.netns(db), "sh", "-c", "echo 1 > /proc/sys/net/ipv4/ip_forward")
    for each, network in ((web, LAN), (other, WAN)):
        packets.run(site.netns(each), "ip", "route", "replace", "default", "via", addresses(DB, network)[0])
    routed = [Flow(LAN, addresses(WEB)[0], addresses(OTHER, WAN)[0], "TCP", port) for port in (80, 5432)]
    with connection(site, routed[0]) as cut, connection(site, routed[1]) as kept:
        site.put(on_ports(5432))
        await site.expect(forbidden=flows(OUTSIDE, DB, 81))
        assert (delivered(kept[::-1], 10), delivered(cut[::-1], 0.05)) == (2, 0)
        site.put(on_ports(443))
        await site.expect(forbidden=flows(OUTSIDE, DB, 5432))
        assert delivered(kept[::-1], 0.05) == 0


@pytest.mark.parametrize("version", [0, 1], ids=["IPv4", "IPv6"])
async def test_a_datagram_from_before_the_first_policy_opens_no_way_in(site, udp, version):
    await site.start(pod("db", DB))
    own, outside = addresses(DB)[version], addresses(OUTSIDE)[version]
    server, stranger, client, resolver = udp(own, 514), udp(outside), udp(own), udp(outside, 53)
    client.connect(resolver.getsockname())
    assert (arrives(stranger, server, 10), arrives(client, resolver, 10)) == (True, True)
    site.put(NO_INGRESS)
    await site.expect(forbidden=flows(OUTSIDE, DB, 80))

    assert (arrives(server, stranger, 10), arrives(stranger, server)) == (True, False)
    assert arrives(resolver, client, 10), "the pod has opened this one"
    later = udp(own, 515)
    assert (arrives(later, stranger, 10), arrives(stranger, later, 10)) == (True, True)


async def test_a_udp_stream_between_fixed_ports_survives_when_the_opposite_direction_is_withdrawn(site, udp):
    site.put(policy("db", app("db") | {"ingress": [{"from": [app("web")]}]}))
    await site.start(pod("db", DB), web := pod("web", WEB))
    await site.expect(allowed=flows(WEB, DB, 80))
    pairs = {
        ports: [(udp(each.source, ports[0]), udp(each.destination, ports[1])) for each in flows(WEB, DB, 0)]
        for ports in ((2152, 2152), (51820, 51820), (5060, 5062), (0, 514))
    }
    assert all(arrives(*pair, 10) and arrives(*pair[::-1], 10) for each in pairs.values() for pair in each)
    site.label(web, {"app": "retired"})
    await site.expect(forbidden=flows(WEB, DB, 80))

    for of_web, of_db in pairs[2152, 2152] + pairs[51820, 51820]:
        await eventually(lambda a=of_db, b=of_web: arrives(a, b) and arrives(b, a), "the stream and replies pass")
    assert [(arrives(b, a, 10), arrives(a, b)) for a, b in pairs[5060, 5062]] == [(True, False)] * 2
    assert [(arrives(b, a), arrives(a, b)) for a, b in pairs[0, 514]] == [(False, False)] * 2


def steer(site, address, mac):
    packets.run(site.outside, "ip", "neighbour", "replace", address, "lladdr", mac, "dev", "lan", "nud", "reachable")


async def test_a_links_address_is_filtered_on_the_pods_other_links(site, udp):
    site.put(policy("db", on_ports(5432)["spec"] | {"policyTypes": ["Ingress", "Egress"]}))
    await site.start(pod("db", DB, links={LAN: "lan", ADMIN: "admin"}))
    for each in addresses(DB):
        steer(site, each, site.harness.pod_links("db")["admin"].mac)
    forbidden = flows(OUTSIDE, DB, 514, "UDP") + flows(OUTSIDE, DB, 80)
    await site.expect(allowed=flows(OUTSIDE, DB, 5432), forbidden=forbidden, now=True)

    for closed, open_, far in zip(addresses(DB), addresses(DB, ADMIN), addresses(OUTSIDE, ADMIN), strict=True):
        receiver = udp(far, 514)
        assert (arrives(udp(open_), receiver, 10), arrives(udp(closed), receiver)) == (True, False)


async def test_each_link_answers_arp_for_its_own_address_and_neighbours_learn_that(site):
    def neighbour(address):
        return packets.run(site.outside, "ip", "neighbour", "show", address).split()[4]

    await site.start(pod("db", DB, links={LAN: "lan", ADMIN: "admin"}))
    links = site.harness.pod_links("db")
    macs = {addresses(DB)[0]: links["lan"].mac, addresses(DB, ADMIN)[0]: links["admin"].mac}
    for address, mac in zip(macs, reversed(macs.values()), strict=True):
        steer(site, address, mac)
    site.put(NO_INGRESS)
    await eventually(lambda: {each: neighbour(each) for each in macs} == macs, "the entries are corrected", 10)
    await site.expect(forbidden=flows(OUTSIDE, DB, 80))

    with packets.inside(site.outside), socket.socket(socket.AF_PACKET, socket.SOCK_DGRAM, socket.htons(0x806)) as arp:
        arp.bind(("lan", 0x806))
        arp.settimeout(0.3)
        sender = arp.getsockname()[4] + socket.inet_aton(addresses(OUTSIDE)[0])
        for address in macs:
            request = struct.pack("!HHBBH", 1, 0x800, 6, 4, 1) + sender + bytes(6) + socket.inet_aton(address)
            arp.sendto(request, ("lan", 0x806, 0, 0, b"\xff" * 6))
        answers = set()
        with contextlib.suppress(TimeoutError):
            while frame := arp.recv(99):
                answers |= {(socket.inet_ntoa(frame[14:18]), frame[8:14].hex(":"))} if frame[7] == 2 else set()
    assert answers == set(macs.items())


async def test_a_selected_pod_cannot_send_from_another_address_on_any_link(site, udp):
    def forged(version, link):
        with packets.inside(site.netns(db)):
            made = socket.socket((socket.AF_INET, socket.AF_INET6)[version], socket.SOCK_DGRAM)
        with made:
            made.setsockopt(socket.SOL_IP, (socket.IP_TRANSPARENT, IP_FREEBIND)[version], 1)
            made.bind((addresses(WEB)[version], 0))
            return arrives(made, receivers[link][version], 0.3)

    await site.start(db := pod("db", DB, links={LAN: "lan", ADMIN: "admin"}))
    receivers = {each: [udp(address, 514) for address in addresses(OUTSIDE, each)] for each in (LAN, ADMIN)}
    cases = [(version, link) for version in (0, 1) for link in receivers]
    await eventually(lambda: all(forged(*each) for each in cases), "without a policy, forged packets arrive")
    site.put(NO_INGRESS)
    await site.expect(allowed=flows(DB, OUTSIDE, 80), forbidden=flows(OUTSIDE, DB, 80))

    assert [each for each in cases if forged(*each)] == []
    for own in addresses(DB):
        assert arrives(udp(own), udp(own), 10), "the pod reaches itself"


async def test_the_administrator_can_allow_icmp(site):
    def answered():
        found = []
        for address, protocol, echo, reply in zip(addresses(DB), (1, 58), (8, 128), (0, 129), strict=True):
            with (
                packets.inside(site.outside),
                socket.socket(packets.family_of(address), socket.SOCK_RAW, protocol) as s,
            ):
                s.settimeout(0.3)
                s.connect((address, 0))
                s.send(struct.pack("!BBHI", echo, 0, 0xFFFF - (echo << 8), 0))
                with contextlib.suppress(TimeoutError):
                    while s.recv(99)[20 if protocol == 1 else 0] != reply:
                        pass
                    found.append(address)
        return found

    site.put(policy("deny", app("db") | {"policyTypes": ["Ingress", "Egress"]}))
    await site.start(pod("db", DB))
    assert answered() == []
    settings = site.harness.settings()["pluginConfigs"]
    site.harness.reload(pluginConfigs={"policy": settings["policy"] | {"allowIcmp": True}})
    try:
        await eventually(lambda: answered() == addresses(DB), "a running pod answers pings")
        await site.expect(forbidden=flows(OUTSIDE, DB, 80), now=True)
    finally:
        site.harness.reload(pluginConfigs=settings)


async def test_a_pod_starts_under_dozens_of_policies_with_hundreds_of_blocks(site):
    """``tests/bench/policy_blocks.py`` has ten times as many."""
    for each in blocks.zones(48, distinct=True):
        site.put(each)
    await site.start(pod("db", DB))
    listed, stranger = (flows(host, DB, 22)[:1] for host in (blocks.LISTED, blocks.STRANGER))
    await site.expect(allowed=listed, forbidden=stranger + flows(blocks.LISTED, DB, 80)[:1])
