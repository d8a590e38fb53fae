"""What programs see of a muted link, on real packets: their sends, the pod's second link, and a handover."""

import contextlib
import json
import socket
import subprocess
import time

import pytest

from dragoman_hookspecs import Link, Parameters, Route
from dragoman_kit import pod as kit
from dragoman_kit.host import created_links, identity
from dragoman_kit.netlink import _nft_rules
from dragoman_kit.pod import _muting
from tests.support.iproute import ip, wait_until_local
from tests.support.standby_links import ADDRESSES, CLIENT, EXPERIMENT, V4, V6, Lan, family

pytestmark = pytest.mark.kernel

OWN = {V4: "192.0.2.20", V6: "2001:db8::20"}
"""The addresses of the second link."""
FAR = {V4: "198.51.100.1", V6: "2001:db8:f::1"}
"""Those of the client that are behind a router, which is the client too."""
DEFAULT_ROUTES = tuple(Route(destination="default", gateway=gateway) for gateway in CLIENT.values())
GROUP = "239.1.2.3"
IP_RECVERR, IPV6_RECVERR = 11, 25


@pytest.fixture
def lan(pod):
    made = Lan("macvlan", pod)
    with made.client.entered():
        ip("link set lo up")
    made.give_client(f"{FAR[V4]}/32", f"{FAR[V6]}/128")
    with pod.entered():
        ip("link set lo up", "link add eth0 up type veth peer name node", "link set node up")
        ip("address add 10.244.0.2/24 dev eth0", "route add default via 10.244.0.1")
    yield made
    made.client.end()


def attach_second(lan, **fields):
    tag = f"{lan.identity}/second"
    created_links.ensure("eth2", tag, lambda _, name: ip(f"link add {name} link parent type macvlan mode bridge"))
    saved = kit.snapshot(Link(name="eth2", identity=identity.of_tag(tag)))
    parameters = Parameters(pod_if_name="net2", addresses=(f"{OWN[V4]}/24", f"{OWN[V6]}/64"), **fields)
    kit.move_in(saved, parameters, lan.pod.netns)
    with lan.pod.entered():
        wait_until_local(OWN[V6])


def stand_by(lan):
    kit.mute_link(lan.pod.netns, "net1", stands_by=True)


def link_to(lan, destination):
    with lan.pod.entered():
        return json.loads(ip(f"route get {destination}", options=["-json"]))[0]["dev"]


def routing(lan):
    with lan.pod.entered():
        listed = [ip("rule", "route show table all type unicast", options=[option]) for option in ("-4", "-6")]
    return sorted(line for line in "".join(listed).splitlines() if "fe80" not in line)


@contextlib.contextmanager
def connection(server_side, address, client_side, *, listen_on=None):
    """Yield the listener, the accepted socket and the client's socket."""
    with contextlib.ExitStack() as stack:
        with server_side.entered():
            host = listen_on or address
            listener = socket.create_server((host, 0), family=family(host), dualstack_ipv6=host == "::")
            stack.enter_context(listener)
        with client_side.entered():
            client = stack.enter_context(socket.create_connection((address, listener.getsockname()[1]), timeout=30))
        accepted = stack.enter_context(listener.accept()[0])
        accepted.settimeout(30)
        yield listener, accepted, client


def check_alive(one, other):
    for sender, receiver in ((one, other), (other, one)):
        sender.sendall(b"x")
        assert receiver.recv(1) == b"x"


@pytest.mark.parametrize("was_holder", [False, True])
def test_a_standbys_sends_are_lost_without_an_error(lan, was_holder):
    lan.attach(muted=not was_holder)
    if was_holder:  # It then knows the client's MAC, so its unicast gets as far as the link.
        assert lan.reaches(V4)
        assert lan.reaches(V6)
    stand_by(lan)

    with lan.capture() as capture:
        with lan.pod.entered():
            for address in (CLIENT[V4], "192.0.2.255", GROUP, CLIENT[V6], "ff02::fb%net1"):
                with socket.socket(family(address), socket.SOCK_DGRAM) as udp:
                    udp.setsockopt(socket.SOL_SOCKET, socket.SO_BROADCAST, 1)
                    udp.setsockopt(socket.IPPROTO_IP, socket.IP_MULTICAST_IF, socket.inet_aton(V4))
                    udp.setsockopt(socket.IPPROTO_IP, IP_RECVERR, 1)
                    if ":" in address:
                        udp.setsockopt(socket.IPPROTO_IPV6, IPV6_RECVERR, 1)
                    assert udp.sendto(b"hello", socket.getaddrinfo(address, 5353)[0][4]) == 5
            with socket.socket(socket.AF_PACKET, socket.SOCK_DGRAM) as raw:
                assert raw.sendto(bytes(46), ("net1", EXPERIMENT, 0, 0, b"\xff" * 6)) == 46
        assert lan.sent(capture) == []


def test_a_kernel_that_cannot_forward_frames_mutes_too(lan, monkeypatch):
    monkeypatch.setattr(_muting, "_DISCARD", (_nft_rules.discard().replace(b"fwd", b"fwx"),))
    with lan.capture() as capture:
        lan.attach()
        with lan.pod.entered(), socket.socket(type=socket.SOCK_DGRAM) as udp:
            udp.bind((V4, 0))
            assert udp.sendto(b"hello", (GROUP, 5353)) == 5
        assert lan.sent(capture) == []
    assert kit.MutingCheck().find_damaged([(lan.pod.netns, "net1")]) == set()


def test_a_takeover_does_not_wait_for_the_neighbours_that_the_standby_has_sought(lan):
    lan.attach()
    with lan.pod.entered():
        ip(*(f"ntable change name {table} dev net1 retrans 600000" for table in ("arp_cache", "ndisc_cache")))
        for client in CLIENT.values():
            with socket.socket(family(client), socket.SOCK_DGRAM) as udp:
                udp.sendto(b"x", (client, 9))
    kit.unmute_link(lan.pod.netns, "net1")
    for client in CLIENT.values():
        with connection(lan.client, client, lan.pod) as (_, accepted, own):
            check_alive(accepted, own)


@pytest.mark.parametrize("order", ["fixed first", "fixed second", "second link after the muting"])
def test_a_standby_uses_its_second_link_and_then_routes_like_a_first_holder(lan, order):
    if order == "fixed second":
        attach_second(lan)
    lan.attach(routes=DEFAULT_ROUTES, keep_cluster_routes=True, cluster_networks=("10.96.0.0/12",))
    if order == "second link after the muting":
        stand_by(lan)
        attach_second(lan)
    else:
        if order == "fixed first":
            attach_second(lan)
        of_holder = routing(lan)
        for _ in range(2):
            stand_by(lan)

    with contextlib.ExitStack() as stack:
        opened = []
        for fixed in (V4, V6):
            for address in (CLIENT[fixed], FAR[fixed]):
                _, accepted, own = stack.enter_context(connection(lan.client, address, lan.pod))
                assert accepted.getpeername()[0] == OWN[fixed]
                opened.append((accepted, own))
            assert link_to(lan, f"{CLIENT[fixed]} from {fixed}") == link_to(lan, f"{FAR[fixed]} from {fixed}") == "net1"
            assert not lan.reaches(fixed, seconds=0.1)
        assert (link_to(lan, GROUP), link_to(lan, "10.96.0.10")) == ("net1", "eth0")
        with lan.client.entered():
            assert "lladdr" not in ip(f"neighbour show {V4}", f"neighbour show {V6}")

        lan.take_over()
        for accepted, own in opened:
            check_alive(accepted, own)
            assert link_to(lan, f"{own.getpeername()[0]} from {own.getsockname()[0]}") == "net2"
        assert link_to(lan, FAR[V4]) == link_to(lan, FAR[V6]) == "net1"

    if order != "second link after the muting":
        stand_by(lan)
        deadline = time.monotonic() + 60
        with lan.pod.entered():
            while subprocess.check_output(["ss", "--tcp", "--no-header"]):
                assert time.monotonic() < deadline, "the connections have not ended"
                time.sleep(0.01)
        lan.take_over()
        assert routing(lan) == of_holder


@pytest.mark.parametrize("parameter", ["source_routing", "confine_routes"])
@pytest.mark.parametrize("links", [("net1",), ("net2",), ("net1", "net2")])
def test_a_standby_uses_its_second_link_also_if_a_link_has_a_table_of_its_own(lan, parameter, links):
    fields = {"source_routing": True, parameter: True}
    lan.attach(**fields if "net1" in links else {})
    stand_by(lan)
    attach_second(lan, **fields if "net2" in links else {})
    for fixed, client in CLIENT.items():
        assert (link_to(lan, client), link_to(lan, f"{client} from {fixed}")) == ("net2", "net1")


def test_packets_from_the_fixed_address_do_not_take_the_routes_of_the_second_link(lan):
    lan.attach()
    attach_second(lan, routes=DEFAULT_ROUTES)
    stand_by(lan)
    for fixed, far in FAR.items():
        assert (link_to(lan, far), link_to(lan, f"{far} from {fixed}")) == ("net2", "net1")


def test_a_part_of_the_subnet_that_is_routed_over_eth0_stays_there(lan):
    lan.attach(keep_cluster_routes=True, cluster_networks=("192.0.2.240/28",))
    attach_second(lan)
    stand_by(lan)
    assert (link_to(lan, "192.0.2.241"), link_to(lan, CLIENT[V4])) == ("eth0", "net2")


def test_without_a_second_link_and_while_unconfirmed_nothing_leads_round_the_link(lan):
    lan.attach(routes=DEFAULT_ROUTES)
    stand_by(lan)
    assert {link_to(lan, address) for address in (*CLIENT.values(), *FAR.values())} == {"net1"}

    attach_second(lan)
    kit.mute_link(lan.pod.netns, "net1")
    assert {link_to(lan, address) for address in (*CLIENT.values(), *FAR.values())} == {"net1"}


def test_the_rules_leave_with_the_link(lan):
    lan.attach()
    attach_second(lan)
    stand_by(lan)
    kit.move_back(lan.snapshot, lan.pod.netns, parameters=Parameters(addresses=ADDRESSES))
    assert [line for line in routing(lan) if "proto 224" in line] == []


@pytest.mark.parametrize(("address", "listen_on"), [(V4, V4), (V6, V6), (V4, "::")])
def test_a_handover_resets_the_clients_of_the_address_and_nothing_else(lan, address, listen_on):
    lan.attach(muted=False)
    attach_second(lan)
    with (
        connection(lan.pod, address, lan.client, listen_on=listen_on) as (listener, _, client),
        connection(lan.pod, OWN[address], lan.client) as (_, *of_second_link),
        connection(lan.pod, address, lan.pod) as (_, *within_pod),
    ):
        with lan.pod.entered():
            ip("neighbour flush dev net1")  # as after a long silence
        kit.reset_connections(lan.pod.netns, "net1", ADDRESSES)
        with pytest.raises(ConnectionResetError):
            client.recv(1)
        assert not lan.reaches(address, seconds=0.1)
        stand_by(lan)

        check_alive(*of_second_link)
        check_alive(*within_pod)
        lan.take_over()
        with lan.client.entered():
            socket.create_connection((address, listener.getsockname()[1]), timeout=30).close()
