"""What attach would refuse is found from the text alone."""

import pytest

from dragoman_hookspecs import Channels, Ethtool, Neighbour, Parameters, Rings, Route, Rule, Vrf
from dragoman_kit.parameter_rules import check_parameters

V4, V6 = ("192.0.2.10/24",), ("2001:db8::10/64",)


def many(count):
    return tuple(f"2001:db8::{number}/64" for number in range(1, count + 1))


def route(destination="default", **fields):
    return (Route(destination=destination, **fields),)


@pytest.mark.parametrize(
    ("fields", "error"),
    [
        ({"addresses": many(17)}, "addresses: a link has at most 16"),
        ({"addresses": many(16), "dhcp": True}, "addresses: a link has at most 16"),
        ({"addresses": ("ff02::1/64",)}, "addresses[0]: ff02::1 is not a unicast"),
        ({"addresses": V4, "dhcp": True}, "dhcp: cannot be combined"),
        ({"address_from": {"pool": "a", "cni": "b"}}, "addressFrom: must name exactly one"),
        ({"addresses": V6, "mtu": 1279}, "mtu: IPv6 needs 1280"),
        ({"interface_sysctl_ipv6": {"accept_ra": "0"}, "mtu": 1000}, "mtu: IPv6 needs 1280"),
        ({"addresses": V6, "interface_sysctl_ipv6": {"disable_ipv6": "1"}}, "disable_ipv6: turns IPv6 off"),
        ({"interface_sysctl_ipv6": {"mtu": "1500"}, "mtu": 1400}, "IPv6.mtu: must be 1280–1400"),
        ({"interface_sysctl_ipv4": {"accept_ra": "0"}}, "move it to interfaceSysctlIPv6"),
        ({"interface_sysctl_ipv4": {"arp_ignor": "1"}}, "did you mean arp_ignore?"),
        ({"interface_sysctl_ipv4": {"rp_filter": "true"}}, "must be a whole number"),
        ({"interface_sysctl_ipv4": {"rp_filter": "1\n"}}, "one line"),
        ({"interface_sysctl_ipv4": {"forwarding": "0"}, "forwarding": True}, "forwarding: contradicts"),
        ({"routes": route("10.0.0.0/8", gateway="2001:db8::1")}, "routes[0]: mixes IPv4 and IPv6"),
        ({"routes": route(metric=-1)}, "routes[0].metric: must be 0–"),
        ({"routes": route(table=2**32)}, "routes[0].table: must be 0–"),
        ({"routes": route() * 1025}, "routes: has 1025 entries"),
        ({"routes": route(gateway="192.0.2.1", scope="link")}, "cannot have a gateway"),
        ({"addresses": V4, "routes": route(gateway="192.0.3.1")}, "routes[0].gateway: 192.0.3.1 is in no subnet"),
        ({"addresses": V6, "routes": route(gateway="2001:db8::10")}, "the link's own address"),
        ({"addresses": V4, "routes": route("192.0.2.0/24", gateway="192.0.2.1")}, "already has another route"),
        ({"routes": route(gateway="192.0.2.1") + route("0.0.0.0/0", gateway="192.0.2.2")}, "routes[1]: the link"),
        ({"routes": route(gateway="192.0.2.1") + route(gateway="0.0.0.0", table=254, metric=0)}, "routes[1]: the link"),
        ({"routes": route("::/0", metric=1024) + route(gateway="fe80::1")}, "routes[1]: the link"),
        ({"routes": route(mtu=10)}, "routes[0].mtu: an MTU is"),
        ({"addresses": V4, "routes": route("192.0.2.0/24", mtu=1400)}, "routes[0]: the kernel's route to"),
        ({"vrf": Vrf(name="red"), "source_routing": True}, "sourceRouting: cannot be combined with vrf"),
        ({"vrf": Vrf(name="red"), "routes": route(table=5)}, "the VRF's table"),
        ({"vrf": Vrf(name="red", table=254)}, "vrf.table: tables 253–255"),
        ({"vrf": Vrf(name="red"), "pod_if_name": "red"}, "vrf.name: must differ"),
        ({"rules": (Rule(table=5, source="192.0.2.1"),)}, "rules[0].source"),
        ({"rules": (Rule(table=5, source="192.0.2.0/24", destination="::/0"),)}, "rules[0]: mixes"),
        ({"neighbours": (Neighbour(address="192.0.2.1", mac="02-00"),)}, "neighbours[0].mac"),
        ({"gso_ipv4_max_size": 524281}, "gsoIPv4MaxSize: must be 1–524280"),
        ({"ethtool": Ethtool(rings=Rings(rx_mini=-1))}, "ethtool.rings.rxMini"),
        ({"ethtool": Ethtool(channels=Channels(combined=0, rx=0))}, "at least one channel"),
    ],
)
def test_invalid_parameters_are_refused_with_their_path(fields, error):
    (fault,) = check_parameters(Parameters(**fields))
    assert error in str(fault)


@pytest.mark.parametrize(
    "fields",
    [
        {"addresses": many(16), "mtu": 1280},
        {"addresses": V6, "dhcp": True, "routes": route(gateway="192.0.2.1")},
        {"addresses": V6, "address_from": {"pool": "a"}, "routes": route(gateway="192.0.2.1")},
        {"addresses": V4, "routes": route(gateway="169.254.1.1") + route("169.254.1.1/32")},
        {"addresses": V4 + V6, "routes": route(gateway="fe80::1") + route(gateway="192.0.2.1")},
        {"addresses": V4, "routes": route(gateway="192.0.2.1") + route(gateway="192.0.2.2", metric=1)},
        {"addresses": V4, "routes": route("192.0.2.0/24", gateway="0.0.0.0", scope="link")},
        {"addresses": V6, "routes": route("fd00::/64", gateway="::") + route("fd00:0::/64", table=254)},
        {"interface_sysctl_ipv6": {"from_a_newer_kernel": "on", "router_solicitations": "-1"}},
    ],
)
def test_unusual_but_valid_parameters_pass(fields):
    assert check_parameters(Parameters(**fields)) == []


def test_a_gateway_without_any_address_is_an_error_only_in_complete_parameters():
    parameters = Parameters(routes=route(gateway="192.0.2.1"))
    assert check_parameters(parameters) == []
    assert [fault.path for fault in check_parameters(parameters, complete=True)] == ["routes[0].gateway"]


def test_sending_the_host_name_needs_dhcp_once_the_parameters_are_complete():
    assert check_parameters(Parameters(dhcp_send_hostname=True)) == []
    assert check_parameters(Parameters(dhcp_send_hostname=True, dhcp=True), complete=True) == []
    (fault,) = check_parameters(Parameters(dhcp_send_hostname=True), complete=True)
    assert str(fault) == "dhcpSendHostname: needs dhcp: true"
