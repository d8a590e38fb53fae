"""Pods on a bridge of a node that has NAT rules."""

from pathlib import Path

from dragoman_bridge import BridgeEntry, BridgeParameters, BridgeSettings, plugin
from dragoman_hookspecs import Parameters, Route
from dragoman_testkit import netns as namespaces
from dragoman_testkit.bench import Bench, allocate
from tests.e2e.netfilter import filter_bridges, nft, source_seen
from tests.support.iproute import ip

GATEWAY, CLIENT, SERVER = ((f"198.51.100.{n}", f"2001:db8:1::{n}") for n in (1, 2, 3))
NODE, OUTSIDE = ((f"192.0.2.{n}", f"2001:db8::{n}") for n in (10, 20))
SERVICE = ("10.96.0.7", "fd00:96::7")
NODE_RULES = f"""
    table inet cluster {{
        chain services {{
            type nat hook prerouting priority -100
            ip daddr {SERVICE[0]} dnat ip to {SERVER[0]}
            ip6 daddr {SERVICE[1]} dnat ip6 to {SERVER[1]}
        }}
        chain out {{
            type nat hook postrouting priority 90
            oifname != "lo" masquerade
        }}
    }}
"""


def with_prefix(addresses):
    return f"{addresses[0]}/24", f"{addresses[1]}/64"


def sources_seen(client, server, addresses):
    return tuple(source_seen(client.netns, server.netns, each) for each in addresses)


class Site:
    """A node with the bridge manager, two pods, and a machine behind the node's eth0."""

    def __init__(self, stack, folder, vlan=None):
        self.node, self.client, self.server, self.outside = (stack.enter_context(namespaces.pod()) for _ in range(4))
        self.folder = folder
        self.vlan = vlan
        for each in (self.node, self.client, self.server, self.outside):
            with each.entered():
                Path("/proc/sys/net/ipv6/conf/default/accept_dad").write_text("0")
        stack.enter_context(self.node.entered())
        for family in ("ipv4", "ipv6"):
            Path(f"/proc/sys/net/{family}/conf/all/forwarding").write_text("1")
        ip("link set lo up", f"link add eth0 up type veth peer name wire netns {self.outside.netns.path}")
        ip(*(f"address add {each} dev eth0" for each in with_prefix(NODE)))
        with self.outside.entered():
            ip("link set wire up", *(f"address add {each} dev wire" for each in with_prefix(OUTSIDE)))
            ip(*(f"route add default via {each}" for each in NODE))
        filter_bridges(on=True)
        nft(NODE_RULES)
        self.start_manager()

    def start_manager(self):
        entry = BridgeEntry(name="br0", create=True, vlans=(self.vlan,) if self.vlan else ())
        self.bench = Bench.of(plugin, BridgeSettings(bridges=(entry,)), self.folder, 60)

    def start_pods(self, *, gateway=True, hairpin=False):
        own = BridgeParameters(gateway_addresses=with_prefix(GATEWAY) if gateway else (), hairpin=hairpin)
        routes = tuple(Route(destination="default", gateway=each) for each in GATEWAY if gateway)
        self.records = []
        for number, (pod, addresses) in enumerate([(self.client, CLIENT), (self.server, SERVER)]):
            parameters = Parameters(
                pod_if_name="net1", addresses=with_prefix(addresses), routes=routes, vlan=self.vlan, own=own
            )
            record = self.bench.prepare(allocate(self.bench.scan().devices[0], parameters, number))
            self.records.append(self.bench.attach(record, pod.netns))

    def stop_pod(self):
        record = self.records.pop()
        self.bench.free(self.bench.detach(record, record.netns))

    def drift(self):
        return self.bench.verify(*self.records)[0].drift

    def problems(self):
        """A new manager reads the firewall at once."""
        self.start_manager()
        return self.bench.verify(*self.records)[0].problems


def check_gateway(site):
    """Routed traffic and Services get the node's NAT, and bridged traffic does not."""
    assert sources_seen(site.client, site.server, SERVER) == CLIENT
    assert sources_seen(site.client, site.outside, OUTSIDE) == NODE
    assert sources_seen(site.outside, site.server, SERVER) == GATEWAY
    for client in (site.outside, site.client, site.server):
        assert sources_seen(client, site.server, SERVICE) == GATEWAY
    nft("flush chain inet cluster out")
    assert sources_seen(site.client, site.server, SERVICE) == CLIENT
