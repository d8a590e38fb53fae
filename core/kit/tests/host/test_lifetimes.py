"""Addresses and routes that expire: a pod does not inherit them, and the host gets back what is left of them."""

import json
import socket
import subprocess

import pytest

from dragoman_hookspecs import DeviceError, Link, Parameters, Route
from dragoman_kit.netlink import Netlink, _configure, address_entry, route_entry
from dragoman_kit.pod import move_back, move_in, snapshot

pytestmark = pytest.mark.kernel

NIC = Link(name="eth1", identity="mac:02:00:00:00:00:01")
FOREVER, NO_DAD, NO_PREFIX_ROUTE, DEPRECATED = 0xFFFFFFFF, 0x2, 0x200, 0x20
KERNEL, STATIC, DHCP = 2, 4, 16


def add_address(netlink, address, valid=FOREVER, preferred=None, flags=0):
    life = {"ifa_valid": valid, "ifa_preferred": valid if preferred is None else preferred}
    flags |= NO_DAD if ":" in address else 0
    index = socket.if_nametoindex("eth1")
    netlink.add_address(address_entry(address) | {"index": index, "cacheinfo": life, "flags": flags})


def add_route(netlink, destination, gateway=None, proto=STATIC, expires=None, **more):
    entry = route_entry(Route(destination=destination, gateway=gateway, **more)) | {"proto": proto}
    _configure.add_route(netlink, socket.if_nametoindex("eth1"), entry | ({"expires": expires} if expires else {}))


def addresses(netlink, name="eth1"):
    return {e["address"]: e for e in netlink.addresses(socket.if_nametoindex(name)) if e["scope"] == 0}


def routes(netlink, name="eth1"):
    found = netlink.routes(socket.if_nametoindex(name))
    return {entry.get("dst", "default"): entry for entry in found if entry["proto"] != KERNEL}


def lend(pod, **parameters):
    saved = json.loads(json.dumps(snapshot(NIC)))
    move_in(saved, Parameters(pod_if_name="net1", **parameters), pod.netns)
    return saved


def earlier(saved, seconds):
    return saved | {"taken": saved["taken"] | {"seconds": saved["taken"]["seconds"] - seconds}}


def earlier_without_time(saved, seconds):
    """As the versions stored it that did not record when."""
    for entry in saved["addresses"]:
        entry["cacheinfo"]["tstamp"] = (entry["cacheinfo"]["tstamp"] - seconds * 100) % 2**32
    return {key: value for key, value in saved.items() if key != "taken"}


def before_a_reboot(saved, _):
    return saved | {"taken": saved["taken"] | {"boot_id": "another"}}


@pytest.mark.parametrize(
    ("add", "what", "message"),
    [
        (lambda host: add_address(host, "192.0.2.50/24", 600), "addresses", "192.0.2.50/24 would expire.*dhcp: true"),
        (lambda host: add_address(host, "2001:db8::5/64", 600), "addresses", "2001:db8::5/64 would expire.*accept_ra"),
        (lambda host: add_address(host, "2001:db8::5/128", 600), "addresses", "DHCPv6 .* listed in addresses"),
        (lambda host: add_route(host, "::/0", "fe80::1", expires=600), "routes", "default via fe80::1 .* would expire"),
    ],
)
def test_what_expires_is_refused_before_the_link_moves(host, nic, pod, add, what, message):
    add(host)
    with pytest.raises(DeviceError, match=f"cannot inherit from link eth1: .*{message}"):
        lend(pod, inherit=(what,))
    assert host.link("eth1") == nic
    lend(pod, inherit=tuple({"addresses", "routes", "neighbours"} - {what}))


@pytest.mark.parametrize("accept_ra", ["0", "1"])
def test_a_claim_that_decides_on_autoconfiguration_inherits_only_what_is_permanent(host, nic, pod, accept_ra):
    add_address(host, "2001:db8::5/64", 600)
    add_address(host, "2001:db8:1::5/64", preferred=0)
    add_route(host, "2001:db8:2::/48", "fe80::1", expires=600)
    add_route(host, "2001:db8:3::/48", "fe80::1")
    lend(pod, inherit=("addresses", "routes"), interface_sysctl_ipv6={"accept_ra": accept_ra})
    with pod.entered(), Netlink() as inside:
        assert (set(addresses(inside, "net1")), set(routes(inside, "net1"))) == ({"2001:db8:1::5"}, {"2001:db8:3::"})


def test_a_claim_can_list_a_reserved_address_itself(host, nic, pod):
    add_address(host, "2001:db8::5/128", 600)
    move_back(lend(pod, inherit=("addresses",), addresses=("2001:db8::5/64",)), pod.netns)
    assert addresses(host)["2001:db8::5"]["cacheinfo"]["ifa_valid"] <= 600


@pytest.mark.parametrize("age", [earlier, earlier_without_time])
def test_the_host_gets_back_the_remaining_lifetimes(host, nic, pod, age):
    add_address(host, "192.0.2.50/24", 3000)
    add_address(host, "2001:db8::5/64", 5000, preferred=500)
    add_route(host, "2001:db8:2::/48", "2001:db8::1", expires=4000)
    move_back(age(lend(pod), 1000), pod.netns)

    back = addresses(host)
    assert 1900 < back["192.0.2.50"]["cacheinfo"]["ifa_valid"] <= 2000
    assert 3900 < back["2001:db8::5"]["cacheinfo"]["ifa_valid"] <= 4000
    assert back["2001:db8::5"]["flags"] & DEPRECATED
    assert 2900 < routes(host)["2001:db8:2::"]["cacheinfo"]["rta_expires"] / 100 <= 3000


# NetworkManager's flag costs the wait for that daemon, so only one case has it.
@pytest.mark.parametrize(
    ("age", "flags"),
    [
        pytest.param(earlier, NO_PREFIX_ROUTE, marks=pytest.mark.variation),
        (earlier_without_time, 0),
        (before_a_reboot, 0),
    ],
)
def test_what_has_expired_does_not_return_nor_what_depends_on_it(host, nic, pod, age, flags):
    add_address(host, "192.0.2.50/24", 600, flags=flags)
    add_address(host, "198.51.100.5/24")
    add_address(host, "2001:db8::5/64", 600)
    add_route(host, "192.0.2.0/24", proto=KERNEL, source="192.0.2.50")
    add_route(host, "0.0.0.0/0", "192.0.2.1", DHCP, table=10001)
    add_route(host, "10.1.0.0/16", proto=DHCP)
    add_route(host, "10.2.0.0/16", "10.1.0.1")
    add_route(host, "10.3.0.0/16", "192.0.2.1")
    add_route(host, "10.4.0.0/16", "198.51.100.1", source="192.0.2.50")
    add_route(host, "10.5.0.0/16", "198.51.100.1")
    add_route(host, "2001:db8:2::/48", "2001:db8::1")
    add_route(host, "2001:db8:3::/48", "fe80::1", expires=600)
    add_route(host, "2001:db8:4::/48", "fe80::1")
    hops = [
        {"oif": nic.index, "hops": 0, "flags": 0, "attrs": [["RTA_GATEWAY", ip]]}
        for ip in ("192.0.2.1", "198.51.100.1")
    ]
    host.add_route(
        {"family": 2, "type": 1, "proto": 4, "table": 254, "dst": "10.6.0.0", "dst_len": 16, "multipath": hops}
    )
    rule = {"family": 2, "action": 1, "table": 10001, "priority": 100, "src": "192.0.2.50", "src_len": 32}
    host.add_rule(rule)
    saved = age(lend(pod), 1000)
    host.delete_rule(rule)  # as systemd-networkd does when the link leaves

    assert move_back(saved, pod.netns)
    assert set(addresses(host)) == {"198.51.100.5"}
    assert set(routes(host)) == {"10.5.0.0", "10.6.0.0", "2001:db8:4::"}
    assert routes(host)["10.6.0.0"]["gateway"] == "198.51.100.1"
    assert all(entry["table"] != 10001 for entry in host.rules())


def test_a_nexthop_object_does_not_return_without_the_address_that_reached_its_gateway(host, nic, pod):
    add_address(host, "192.0.2.50/24", 600)
    add_address(host, "198.51.100.5/24")
    script = """nexthop add id 1 via 192.0.2.1 dev eth1
    nexthop add id 2 via 198.51.100.1 dev eth1
    nexthop add id 3 group 1/2
    route add 10.1.0.0/16 nhid 1
    route add 10.3.0.0/16 nhid 3"""
    subprocess.run(["ip", "-batch", "-"], input=script, text=True, check=True)
    move_back(earlier(lend(pod), 1000), pod.netns)
    assert {(to, entry["nh_id"], entry["gateway"]) for to, entry in routes(host).items()} == {
        ("10.3.0.0", 3, "198.51.100.1")
    }
