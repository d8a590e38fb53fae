"""The networks of the differential test, for the links of ``bench.cabled``."""

import itertools

from tests.cni.bench import Case

MACVLAN = {"type": "macvlan", "master": "lan0"}
NODE_BRIDGE = {"type": "bridge", "bridge": "br-node"}
NIC = {"type": "host-device", "device": "nic0"}
SBR = {"type": "sbr"}
DHCP = {"ipam": {"type": "dhcp"}}
MAC = "02:00:00:00:bb:01"
V4 = {"address": "192.0.2.10/24", "gateway": "192.0.2.1"}
V6 = {"address": "2001:db8::10/64", "gateway": "2001:db8::1"}
ROUTES = [{"dst": "10.20.0.0/16"}, {"dst": "198.51.100.0/24", "gw": "192.0.2.254"}]
DEFAULT = {"dst": "0.0.0.0/0"}
_NUMBERS = itertools.count()


def new_bridge():
    """The agent takes a bridge that the CNI plugin has created for the node's, and never creates one of that name."""
    return {"type": "bridge", "bridge": f"br-new{next(_NUMBERS)}"}


def static(*addresses, routes=()):
    return {"ipam": {"type": "static", "addresses": list(addresses), "routes": list(routes)}}


def local(*subnets, routes=(), **options):
    ranges = [[{"subnet": subnet, **options}] for subnet in subnets]
    return {"ipam": {"type": "host-local", "ranges": ranges, "routes": list(routes)}}


def chain(*plugins):
    return {"plugins": list(plugins)}


_TUNING = {
    "type": "tuning",
    "mtu": 1400,
    "promisc": True,
    "allmulti": True,
    "txQLen": 2000,
    "sysctl": {
        "net.core.somaxconn": "500",
        "net.ipv4.conf.all.arp_filter": "1",
        "net.ipv4.conf.IFNAME.rp_filter": "2",
        "net.ipv4.neigh.IFNAME.gc_stale_time": "90",
        "net.ipv4.ip_local_port_range": "20000 30000",
    },
}
_BANDWIDTH = {"ingressRate": 8_000_000, "ingressBurst": 800_000, "egressRate": 16_000_000, "egressBurst": 2_400_000}
_FROM_POD = {"capabilities": {"ips": True, "mac": True}, "ipam": {"type": "static"}}
_OPTIONS = [{"dst": "10.20.0.0/16", "priority": 50, "mtu": 1300}, {"dst": "10.30.0.0/16", "table": 7}]

ON_ANY_KERNEL = [
    Case("macvlan-bare", {"type": "macvlan"}),
    Case("macvlan-static", MACVLAN | {"mode": "private", "mtu": 1400} | static(V4, V6, routes=ROUTES)),
    Case("macvlan-ipv6-routes", MACVLAN | static(V6, routes=[{"dst": "::/0"}, {"dst": "2001:db8:20::/48"}])),
    Case("macvlan-from-pod", MACVLAN | _FROM_POD, [{"ips": ["192.0.2.11/24"], "mac": MAC}]),
    Case(
        "macvlan-twice",
        MACVLAN | local("192.0.2.0/24", routes=ROUTES[:1]),
        [{}, {}],
        differs=["two links in one subnet"],
    ),
    Case(
        "macvlan-bounds", MACVLAN | local("192.0.2.0/24", rangeStart="192.0.2.70", rangeEnd="192.0.2.73", routes=ROUTES)
    ),
    Case(
        "macvlan-default-route",
        MACVLAN | local("192.0.2.0/24", routes=[DEFAULT]),
        differs=["a default route on the link"],
    ),
    Case("macvlan-route-options", MACVLAN | {"cniVersion": "1.1.0"} | static(V4, routes=_OPTIONS)),
    Case("macvlan-dhcp", MACVLAN | DHCP, differs=["dhcp"]),
    Case("macvlan-tuning", chain(MACVLAN | static(V4), _TUNING | {"mac": MAC})),
    Case("macvlan-portmap", chain(MACVLAN | static(V4), {"type": "portmap", "capabilities": {"portMappings": True}})),
    Case("macvlan-sbr", chain(MACVLAN | static(V4, V6, routes=ROUTES), SBR), differs=["sbr"]),
    Case("macvlan-sbr-pool", chain(MACVLAN | local("192.0.2.0/24", routes=[DEFAULT]), SBR), differs=["sbr"]),
    Case("macvlan-sbr-dhcp", chain(MACVLAN | DHCP, SBR), differs=["sbr", "dhcp"]),
    Case(
        "macvlan-sbr-table",
        chain(MACVLAN | static(V4, routes=[DEFAULT | {"table": 7}]), SBR | {"table": 7}),
        differs=["a route with a table"],
    ),
    Case("bridge-bare", new_bridge() | {"mtu": 1400, "promiscMode": True}),
    Case("bridge-down", new_bridge() | {"disableContainerInterface": True, "portIsolation": True}),
    Case(
        "bridge-gateway",
        new_bridge() | {"isGateway": True, "hairpinMode": True} | local("192.0.2.0/24", "2001:db8::/64"),
    ),
    Case(
        "bridge-default-gateway",
        new_bridge() | {"isDefaultGateway": True} | static({"address": V4["address"]}),
        differs=["a default route on the link"],
    ),
    Case("bridge-of-node", NODE_BRIDGE | {"mtu": 9000} | DHCP, differs=["dhcp"]),
    Case(
        "bridge-small-mtu",
        NODE_BRIDGE | {"enabledad": True} | static(V6),
        differs=["MTU of the bridge"],
    ),
    Case(
        "bridge-bandwidth",
        chain(new_bridge() | static(V4), {"type": "bandwidth"} | _BANDWIDTH),
        differs=["bandwidth"],
    ),
    Case("bridge-no-ipam-masquerade", new_bridge() | {"ipMasq": True, "isGateway": True, "ipam": {}}),
    Case("nic-static", chain(NIC | static(V4, routes=ROUTES), _TUNING)),
    Case("nic-pool-sbr", chain(NIC | local("192.0.2.0/24", routes=ROUTES), SBR), differs=["sbr"]),
    Case("nic-dhcp", NIC | DHCP, differs=["dhcp"]),
]

_TRUNK = {"vlanTrunk": [{"id": 101}, {"minID": 200, "maxID": 203}]}
_VRF = {"type": "vrf", "vrfname": "blue"}

IN_THE_LAB = [
    Case("ipvlan-pool", {"type": "ipvlan", "master": "lan0"} | local("192.0.2.0/24", routes=ROUTES)),
    Case(
        "ipvlan-l3",
        chain({"type": "ipvlan", "master": "lan0", "mode": "l3", "mtu": 1400} | static(V4), SBR),
        differs=["sbr"],
    ),
    Case("vlan-static", {"type": "vlan", "master": "lan0", "vlanId": 100} | static(V4, V6, routes=ROUTES)),
    Case("vrf-table", chain(MACVLAN | static(V4, V6, routes=ROUTES), _VRF | {"table": 20}), differs=["vrf"]),
    Case("vrf-pool", chain(MACVLAN | local("192.0.2.0/24", routes=ROUTES), _VRF), differs=["vrf"]),
    Case("bridge-vlan-gateway", new_bridge() | {"vlan": 100, "isGateway": True} | local("192.0.2.0/24")),
    Case("bridge-default-vlan", new_bridge() | {"vlan": 100, "preserveDefaultVlan": True}),
    Case("bridge-trunk", new_bridge() | _TRUNK),
    Case("bridge-tagged-trunk", new_bridge() | _TRUNK | {"preserveDefaultVlan": False}, differs=["a tagged trunk"]),
    Case("bridge-native-trunk", new_bridge() | {"vlan": 100} | _TRUNK),
]
