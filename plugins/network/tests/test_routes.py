"""Default routes, the range of Services, and entries that contradict their Network."""

from ipaddress import ip_network

import pytest

from dragoman_hookspecs import InvalidConfig
from dragoman_network._translation import _default_routes, _services
from dragoman_network.translate import translate

LINK = {"type": "macvlan", "parent": "eth1"}
DEFAULT = {"routes": [{"destination": "default"}]}
V4, OTHER, V6 = "192.0.2.0/24", "198.51.100.0/24", "2001:db8::/64"
ON_LINK = {"destination": "0.0.0.0/0", "gateway": "0.0.0.0"}


def translated(spec):
    return translate({"metadata": {"name": "lan"}, "spec": LINK | spec}, "net.dragoman.dev")


@pytest.mark.parametrize("destination", ["default", "0.0.0.0/0"])
@pytest.mark.parametrize(
    ("parameters", "rank"),
    [
        ({}, "preferred"),
        ({"dhcpDefaultRoute": "fallback"}, "fallback"),
        ({"sourceRouting": True}, None),
        ({"sourceRouting": True, "keepClusterRoutes": True}, "preferred"),
    ],
)
def test_with_dhcp_a_default_route_is_that_of_the_lease(destination, parameters, rank):
    made = translated({"dhcp": True, "routes": [{"destination": destination}], "parameters": parameters}).parameters
    assert (made.get("dhcpDefaultRoute"), made.get("routes")) == (rank, None)


@pytest.mark.parametrize(
    ("spec", "route", "is_warned"),
    [
        ({"dhcp": True}, {"destination": OTHER}, True),
        ({"dhcp": True}, {"destination": "0.0.0.0/1"}, True),
        ({"dhcp": True}, {"destination": OTHER, "gateway": "0.0.0.0"}, False),
        ({"dhcp": True}, {"destination": "239.0.0.0/8"}, False),
        ({"ranges": [V4]}, {"destination": OTHER}, False),  # two subnets on one wire
    ],
)
def test_with_dhcp_a_route_to_another_subnet_without_a_router_gets_a_warning(spec, route, is_warned):
    warnings = _default_routes.warnings(translated(spec | {"routes": [route]}).spec)
    assert [warning.path for warning in warnings] == ["spec.routes[0]"] * is_warned


def test_beside_dhcp_only_an_ipv6_range_with_a_gateway_gets_a_default_route():
    spec = DEFAULT | {"dhcp": True, "ranges": [V6]}
    assert "routes" not in translated(spec).parameters
    made = translated(spec | {"gateways": ["fe80::1"]}).parameters
    assert (made["dhcpDefaultRoute"], made["routes"]) == ("preferred", [{"destination": "::/0", "gateway": "fe80::1"}])


def test_the_pool_has_no_default_route_for_a_family_without_a_router():
    spec = DEFAULT | {"ranges": [V4, OTHER, V6], "gateways": ["192.0.2.1", "198.51.100.1"]}
    assert translated(spec).pool["spec"]["routes"] == [{"destination": "0.0.0.0/0"}]


@pytest.mark.parametrize("more", [{"ranges": [V4], "gateways": ["192.0.2.1"]}, {"ranges": [V4, OTHER]}, {"dhcp": True}])
def test_the_unspecified_gateway_keeps_a_route_on_the_link(more):
    network = translated(more | {"routes": [ON_LINK | {"destination": "default"}]})
    assert network.parameters["routes"] == [ON_LINK]
    assert "dhcpDefaultRoute" not in network.parameters
    assert not network.pool or "routes" not in network.pool["spec"]


@pytest.mark.parametrize(
    "spec",
    [
        DEFAULT | {"type": "ipvlan", "ranges": [V4], "entry": {"mode": "l3"}},
        DEFAULT | {"type": "tunnel", "entryList": "peers", "ranges": [V4]},
        DEFAULT | {"ranges": [V4, V6], "gateways": ["192.0.2.1"]},
        {"vlan": 100, "entry": {"vlans": ["100-199"]}},
        {"type": "vlan", "vlan": 100, "entry": {"vlans": ["100-199"], "shared": True}},
        {"type": "netdev", "entry": {"ifNames": ["eth1"], "drivers": ["igb"]}},
    ],
)
def test_what_needs_no_router_or_agrees_with_its_network_is_valid(spec):
    assert translated(spec).name == "lan"


@pytest.mark.parametrize(
    ("spec", "error"),
    [
        (DEFAULT | {"ranges": [V4]}, rf"routes\[0\]: .* no router in {V4}; add that router to gateways"),
        (DEFAULT | {"ranges": [V4, OTHER], "gateways": ["192.0.2.1"]}, f"no router in {OTHER}"),
        (DEFAULT | {"ranges": [V4], "type": "ipvlan"}, "no router"),
        (DEFAULT | {"ranges": [V4], "parameters": {"sourceRouting": True}}, "no router"),
        (DEFAULT | {"parameters": {"addressFrom": {"pool": "shared"}}}, "no IPv4 router; write it as the route's"),
        ({"dhcp": True, "routes": [{"destination": "::/0"}]}, 'no IPv6 router.* write gateway: "::"'),
        ({"dhcp": True, "routes": [{"destination": "default", "metric": 5}]}, r"routes\[0\].metric: cannot be set"),
        ({"vlan": 100, "entry": {"vlans": [200]}}, "entry.vlans: contradicts vlan: 100"),
        ({"type": "bridge", "vlan": 100, "entry": {"vlans": []}}, "entry.vlans: contradicts"),
        ({"type": "vlan", "vlan": 100, "entry": {"vlans": [100, 200]}}, "entry.vlans: contradicts"),
        ({"type": "netdev", "entry": {"ifNames": ["eth1", "eth2"]}}, "entry.ifNames: contradicts parent: eth1"),
        ({"entry": {"selectors": [{"defaultRoute": True}]}}, "entry.selectors: contradicts parent: eth1"),
        (
            {"type": "netdev", "parent": "", "selectors": [{"drivers": ["ice"]}], "entry": {"drivers": ["igb"]}},
            "entry.drivers: contradicts selectors",
        ),
    ],
)
def test_a_route_to_nowhere_and_a_contradiction_are_refused(spec, error):
    with pytest.raises(InvalidConfig, match=error):
        translated(spec)


@pytest.mark.parametrize(
    ("spec", "path"),
    [
        ({"ranges": [V4, "10.96.0.0/24"]}, "spec.ranges[1]"),
        ({"ranges": ["10.96.0.200-10.96.0.250/24"]}, "spec.ranges[0]"),
        ({"ranges": ["fd00:96::/120"]}, "spec.ranges[0]"),
        ({"routes": [{"destination": "10.96.0.0/12"}]}, "spec.routes[0]"),
        ({"routes": [{"destination": "10.96.0.10"}]}, "spec.routes[0]"),
        ({"parameters": {"addresses": ["10.96.0.77/24"]}}, "spec.parameters.addresses[0]"),
        ({"ranges": ["10.100.0.0/24", "10.96.0.16/28"], "routes": [{"destination": "10.0.0.0/8"}]}, None),
        ({"routes": [{"destination": "10.96.0.0/16", "table": 7}]}, None),
        ({"ranges": ["10.96.0.0/24"], "parameters": {"vrf": {"name": "red"}}}, None),
    ],
)
def test_only_what_takes_the_api_server_or_dns_is_refused(spec, path):
    faults = _services.faults(translated(spec).spec, map(ip_network, ["10.96.0.0/12", "fd00:96::/108"]))
    assert [fault.path for fault in faults] == ([path] if path else [])


@pytest.mark.parametrize("source", [{"ranges": [V4, V6], "gateways": ["192.0.2.1", "2001:db8::1"]}, {"dhcp": True}])
def test_a_multicast_route_has_only_the_gateway_that_it_names(source):
    routes = [{"destination": each} for each in ("224.0.0.0/4", "239.1.1.1/32", "255.255.255.255/32", "ff05::/16")]
    routes.append({"destination": "232.0.0.0/8", "gateway": "192.0.2.1"})
    assert translated(source | {"routes": routes}).parameters["routes"] == routes
