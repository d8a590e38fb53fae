"""A node forwards the replies of a pod with node access to its ordinary pods, and never becomes that pod's router."""

import asyncio
import contextlib
import socket
import subprocess
from pathlib import Path

import pytest
import pytest_asyncio

from dragoman_kit import netns
from dragoman_testkit import netns as namespaces
from dragoman_testkit import objects
from dragoman_testkit.waiting import eventually
from tests.e2e.harness import UPLINK
from tests.e2e.netfilter import nft, source_seen
from tests.e2e.workplace import workplace
from tests.support.iproute import ip

pytestmark = [pytest.mark.nftables, pytest.mark.variation]

NODE, POD, ORDINARY = ("192.0.2.100", "2001:db8::100"), ("192.0.2.5", "2001:db8::5"), ("10.99.0.2", "fd99::2")
CLUSTER_RULES = """
flush ruleset
table inet cluster {
    chain out {
        type nat hook postrouting priority 100
        ip saddr 10.99.0.0/24 masquerade
        ip6 saddr fd99::/64 masquerade
    }
}
"""
SYSCTLS = Path("/proc/sys/net")


@contextlib.contextmanager
def at(path):
    with netns.opened(path) as handle, netns.entered(handle):
        yield


@contextlib.contextmanager
def owned(table):
    """Have another process own a table. The kernel then refuses the agent's rules, as one without NAT would."""
    with subprocess.Popen(["nft", "--interactive"], stdin=subprocess.PIPE, stdout=subprocess.DEVNULL) as owner:
        owner.stdin.write(f"add {table} {{ flags owner; }}\n".encode())
        owner.stdin.flush()
        yield


def echo_over_udp(client_path, server_path, address):
    """Return the answer of an echo server that is bound to an address."""
    with at(server_path):
        server = socket.socket(type=socket.SOCK_DGRAM)
    with at(client_path):
        client = socket.socket(type=socket.SOCK_DGRAM)
    with server, client:
        server.settimeout(30)
        client.settimeout(30)
        server.bind((address, 0))
        client.sendto(b"?", server.getsockname())
        server.sendto(*server.recvfrom(1))
        return client.recv(1)


class Site:
    """A pod with node access that routes the cluster's range through the node, and an ordinary pod in that range."""

    def __init__(self, harness, ordinary):
        self.harness, self.ordinary, self.pod = harness, ordinary, str(harness.node.pods.netns("app"))
        (self.link,) = (name for name in harness.host_links() if name.startswith("drgnode"))

    def forwards(self):
        return (SYSCTLS / "ipv4/conf" / self.link / "forwarding").read_text() == "1\n"

    def table(self):
        return next((line for line in nft("list tables").splitlines() if "dragoman-nodeAccess" in line), "")

    def routed(self):
        """Return the ordinary pod's addresses that a new packet from the other pod reaches."""
        reached = []
        for address, family in zip(ORDINARY, (socket.AF_INET, socket.AF_INET6), strict=True):
            with at(self.ordinary):
                listener = socket.socket(family, socket.SOCK_DGRAM)
            with at(self.pod):
                sender = socket.socket(family, socket.SOCK_DGRAM)
            with listener, sender, contextlib.suppress(TimeoutError):
                listener.bind((address, 0))
                listener.settimeout(0.3)
                sender.sendto(b"!", listener.getsockname())
                listener.recv(1)
                reached.append(address)
        return reached

    def assert_only_replies_pass(self):
        assert tuple(source_seen(self.ordinary, self.pod, address) for address in POD) == NODE
        assert self.routed() == []


@pytest_asyncio.fixture(loop_scope="session", scope="module")
async def site():
    async with workplace() as make:
        harness = await make()
        harness.offer_uplink()
        with namespaces.pod() as ordinary:
            for name in ("ipv4/ip_forward", "ipv6/conf/all/forwarding"):
                (SYSCTLS / name).write_text("1")
            (SYSCTLS / "ipv6/conf" / UPLINK / "disable_ipv6").write_text("0")
            ip(f"address add {NODE[0]}/24 dev {UPLINK}", f"address add {NODE[1]}/64 dev {UPLINK} nodad")
            ip(f"link add near up type veth peer name eth0 netns {ordinary.netns.path}")
            ip("address add 10.99.0.1/24 dev near", "address add fd99::1/64 dev near nodad")
            with ordinary.entered():
                ip("link set eth0 up", f"address add {ORDINARY[0]}/24 dev eth0")
                ip(f"address add {ORDINARY[1]}/64 dev eth0 nodad")
                ip("route add default via 10.99.0.1", "route add default via fd99::1")
            nft(CLUSTER_RULES)
            source_seen(ordinary.netns.path, netns.own(), NODE[0])  # From now on, the node tracks connections.

            await harness.start()
            parameters = {
                "linkPlugins": {"nodeAccess": {"enabled": True}},
                "podIfName": "net1",
                "addresses": [f"{POD[0]}/24", f"{POD[1]}/64"],
                "allowed": {"addresses": {}, "sourceRouting": {}, "routes": {}},
            }
            harness.apply(objects.device_class("reached", objects.manager_is("macvlan"), parameters))
            harness.start_pod("app", request=objects.request("net", "reached"))
            await harness.running("app")
            site = Site(harness, ordinary.netns.path)
            with at(site.pod):
                ip(f"route add 10.99.0.0/24 via {NODE[0]}", f"route add fd99::/64 via {NODE[1]}")
            yield site


async def test_an_ordinary_pod_gets_answers_and_the_node_is_no_router_also_without_the_agent(site):
    site.assert_only_replies_pass()
    await site.harness.agent.kill()
    for value in "01":  # This turns forwarding on for every link.
        (SYSCTLS / "ipv4/ip_forward").write_text(value)
    site.assert_only_replies_pass()
    await site.harness.agent.start()


async def test_an_ordinary_pod_learns_at_once_that_a_udp_port_is_closed(site):
    with at(site.ordinary), socket.socket(type=socket.SOCK_DGRAM) as client:
        client.settimeout(30)
        client.connect((POD[0], 9))
        client.send(b"?")
        with pytest.raises(ConnectionRefusedError):
            client.recv(1)


async def test_a_connection_that_the_pod_opened_while_the_rules_were_gone_ends_with_their_return(site):
    await site.harness.agent.kill()
    nft(CLUSTER_RULES)
    with at(site.ordinary):
        server = socket.create_server((ORDINARY[0], 0))
    with server, at(site.pod):
        client = socket.create_connection(server.getsockname(), 30)
        accepted, _ = server.accept()
    with client, accepted:
        assert site.routed() == list(ORDINARY)
        await site.harness.agent.start()
        await eventually(site.table, "the rules are back")
        client.send(b"!")
        accepted.settimeout(0.3)
        with pytest.raises(TimeoutError):
            accepted.recv(1)
    site.assert_only_replies_pass()


@pytest.mark.parametrize(
    "change",
    [CLUSTER_RULES, "flush TABLE", "add TABLE { flags dormant; }"],
    ids=["reloaded firewall", "emptied table", "dormant table"],
)
async def test_the_rules_return(site, change):
    def is_back():
        rules = nft("list ruleset")
        return "drop" in rules and "dormant" not in rules

    nft(change.replace("TABLE", site.table()))
    await eventually(is_back, "the rules are back")
    site.assert_only_replies_pass()


@pytest.mark.parametrize("source_routing", [False, True])
async def test_replies_leave_by_the_link_if_the_masquerade_takes_the_address_of_another_nic(site, source_routing):
    def rules():
        with at(pod):
            return ip("rule show")

    # The pod's eth0 leads nowhere, so it loses a reply as Calico does.
    routes = [{"destination": "default", "gateway": "192.0.2.1"}] if source_routing else []
    parameters = {"addresses": ["192.0.2.6/24"], "sourceRouting": source_routing, "routes": routes}
    with contextlib.ExitStack() as stack:
        stack.callback(ip, "address flush dev lo scope global")
        ip("address add 203.0.113.1/32 dev lo")
        name = f"second-{source_routing}".lower()
        site.harness.start_pod(name, parameters, objects.request("net", "reached"))
        await site.harness.running(name)
        pod = str(site.harness.node.pods.netns(name))
        assert source_seen(site.ordinary, pod, "192.0.2.6") == "203.0.113.1"
        with at(pod):
            assert "dev eth0" in ip("route get 203.0.113.1"), "the pod's own connections keep their way"
        assert echo_over_udp(site.ordinary, pod, "192.0.2.6") == b"?"

        ip("address flush dev lo scope global", "address add 203.0.113.2/32 dev lo")
        assert await asyncio.to_thread(source_seen, site.ordinary, pod, "192.0.2.6") == "203.0.113.2"
    await eventually(lambda: "32764:" not in rules(), "the rule is gone")
    assert source_seen(site.ordinary, pod, "192.0.2.6") == NODE[0]
    site.harness.delete_pod(name)
    await site.harness.ended(name)


async def test_a_saved_ruleset_loads_and_works(site):
    await site.harness.agent.kill()
    nft("flush ruleset\n" + nft("list ruleset"))
    site.assert_only_replies_pass()
    await site.harness.agent.start()


async def test_forwarding_is_off_while_the_kernel_refuses_the_rules(site):
    await site.harness.agent.kill()
    table = site.table()
    nft(f"delete {table}")
    with owned(table):
        await eventually(site.table, "the table is taken")
        await site.harness.agent.start()
        await eventually(lambda: not site.forwards(), "forwarding is off")

        for value in "01":
            (SYSCTLS / "ipv4/ip_forward").write_text(value)
        await eventually(lambda: not site.forwards(), "forwarding is off again")
        assert ORDINARY[0] not in site.routed()
        assert source_seen(netns.own(), site.pod, POD[0]) == NODE[0]
    await site.harness.agent.kill()
    await site.harness.agent.start()
    await eventually(site.forwards, "the link forwards")
    site.assert_only_replies_pass()
