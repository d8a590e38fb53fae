"""The view of the host against fresh dumps."""

import random
import subprocess
import time
from ipaddress import ip_address, ip_interface, ip_network
from pathlib import Path

import pytest

from dragoman_hookspecs import ForeignLink
from dragoman_kit import netns
from dragoman_kit.host import (
    HostView,
    _host_routes,
    _uplinks,
    _uppers,
    _view,
    host_addresses,
    host_links,
    host_use,
    identity,
    subnet_use,
)
from dragoman_kit.netlink import Netlink, gateway_of
from dragoman_testkit import descriptors

pytestmark = pytest.mark.kernel

NICS, PODS = 4, 30
GATEWAYS = [ip_interface(each) for each in ("10.0.1.1/24", "10.7.1.1/24", "10.8.0.1/16", "fd00:2::1/64", "fd07::1/64")]


def ip(*commands, force=False):
    """With ``force``, commands that do not fit the present state are skipped."""
    flags = ["-force"] if force else []
    subprocess.run(
        ["ip", *flags, "-batch", "-"], input="\n".join(commands), text=True, capture_output=True, check=not force
    )


def inside(path, *commands, force=False):
    with netns.opened(path) as handle, netns.entered(handle):
        ip(*commands, force=force)


def nic(n, switch):
    return [
        f"link add eth{n} type veth peer name port{n} netns {switch}",
        f"link set eth{n} addrgenmode none",
        f"link set eth{n} up",
        f"addr add 10.0.{n}.2/24 dev eth{n}",
        f"addr add fd00:{n}::2/64 dev eth{n}",
    ]


@pytest.fixture
def other(host, tmp_path):
    """A mounted namespace with the other ends of the host's NICs and of its links to pods."""
    path = str(tmp_path / "other")
    netns.create(path)
    Path("/proc/sys/net/ipv6/conf/default/addr_gen_mode").write_text("1")
    ip(*(command for n in range(NICS) for command in nic(n, path)), "link add br0 type bridge")
    ip(*(f"link add pod{n} up type veth peer name end{n} netns {path}" for n in range(PODS)))
    inside(path, *(f"link set port{n} up" for n in range(NICS)), *(f"link set end{n} up" for n in range(PODS)))
    for link in host.links():
        host.link_at(link.index)  # makes the kernel handle the pending carrier event
    with HostView():
        yield path
    netns.remove(path)


def change(rng, other):
    """Make a random change. Most removals take routes with them, for which the kernel sends no event."""
    n, m, pod, id_ = rng.randrange(NICS), rng.randrange(NICS), rng.randrange(PODS), rng.randrange(1, 4)
    to = rng.choice(["default", "default", "default", "10.7.1.0/24", "10.7.0.0/16", "10.8.3.0/24", "10.0.0.0/8"])
    to6, verb = rng.choice(["::/0", "fd07::/48"]), rng.choice(["add", "append", "replace", "replace", "del"])
    place, state = f"metric {rng.randrange(3)} table {rng.choice([254, 254, 7])}", rng.choice(["up", "up", "down"])
    on_host = [
        [f"route {verb} {to} via 10.0.{n}.1 {place}"],
        [f"route {verb} {to} dev eth{n} {place}"],
        [f"route {verb} {to} via 10.8.0.9 dev eth{n} onlink {place}"],
        [f"addr add 10.9.0.{id_}/32 dev br0", f"route {verb} {to} via 10.0.{n}.1 src 10.9.0.{id_} {place}"],
        [f"route {verb} {to} {place} nexthop via 10.0.{n}.1 nexthop via 10.0.{m}.3"],
        [f"nexthop replace id {id_} via 10.0.{n}.1 dev eth{n}", f"route {verb} {to} nhid {id_} {place}"],
        [f"route {verb} {to6} via fd00:{n}::1 {place}"],
        [f"nexthop del id {id_}"],
        [f"addr del 10.9.0.{id_}/32 dev br0"],
        [f"addr flush dev eth{n}"],
        [f"addr add 10.0.{n}.2/{rng.choice([24, 25])} dev eth{m}"],
        [f"addr add 10.7.1.5 peer 10.7.1.{id_} dev pod{pod}"],
        [f"link set eth{n} down"],
        [f"link del eth{n}"],
        nic(n, other),
        nic(m, other),
        [f"link set pod{pod} {state}", f"link set pod{pod} alias a{id_}"],
        [f"link set pod{pod} {rng.choice(['master br0', 'nomaster', 'mtu 1400'])}"],
        [f"link property add dev pod{pod} altname alt{rng.randrange(99)}"],
        [f"link add mv{id_} link eth{n} netns {other} type macvlan"],
    ]
    elsewhere = [f"link set port{n} {state}", f"link set port{m} up", f"link set end{pod} {state}"]
    elsewhere += [f"link set mv{id_} {state}", f"link set mv{id_} alias dragoman:x", f"link del mv{id_}"]
    if rng.random() < 0.7:
        ip(*rng.choice(on_host), force=True)
    else:
        inside(other, rng.choice(elsewhere), force=True)


def overflow():
    ip(*(f"{verb} 10.99.0.1/32 dev br0" for _ in range(2500) for verb in ("addr add", "addr del")))
    ip(*(f"link set lo alias a{n}" for n in range(2500)))


def answers(host, parts):
    return {
        "links": parts.links.read(host),
        "addresses": sorted(parts.addresses.read(host)),
        "holders": [parts.addresses.holders(host, f"10.0.{n}.2") for n in range(NICS)],
        "subnets": [parts.addresses.links_in(host, each.network) for each in GATEWAYS],
        # Without the kernel's confirmation, which would hide a missed event.
        "defaults": parts.default_routes.read(host, lambda _: True),
        "uppers": parts.namespaces.uppers(host),
    }


def conflicts(routes, address):
    """Return the destinations that hold the address, and the routers in its subnet."""
    unicast = [route for route in routes if route["type"] == 1]
    networks = {ip_network((route["dst"], route["dst_len"])) for route in unicast if route["dst_len"]}
    routers = {gateway_of(hop) for route in unicast for hop in route.get("multipath") or [route]} - {None}
    near = {router for router in routers if ip_address(router) in address.network}
    return {network for network in networks if address.ip in network}, near


@pytest.mark.variation
@pytest.mark.parametrize(("seed", "compatible"), [(1, 1), (2, 0)])
def test_after_random_changes_the_view_equals_a_fresh_dump(host, other, seed, compatible):
    Path("/proc/sys/net/ipv4/nexthop_compat_mode").write_text(str(compatible))
    Path("/proc/sys/net/ipv6/route/skip_notify_on_dev_down").write_text(str(1 - compatible))
    rng = random.Random(seed)
    for step in range(80):
        if step == 40:
            overflow()
        for _ in range(rng.choice([1, 1, 3])):
            change(rng, other)
        deadline = time.monotonic() + 20  # The kernel reports a change of carrier up to a second late.
        while (seen := answers(host, _view.of(host))) != (dumped := answers(host, _view.Parts(follows=False))):
            assert time.monotonic() < deadline, (
                step,
                [(seen[key], dumped[key]) for key in seen if seen[key] != dumped[key]],
            )
            time.sleep(0.05)
        assert {link.name for link in seen["links"]} == {link.name for link in host.links()}
        assert set(seen["addresses"]) == {each.get("local") or each["address"] for each in host.addresses(0)}
        routes = host.table(0)
        for hop in (hop for route in routes for hop in route.get("multipath", ())):
            assert _view.of(host).routes.may_have_hop(host, hop["oif"]), f"step {step}"
        for address in GATEWAYS:
            assert conflicts(subnet_use(host, address).routes, address) == conflicts(routes, address), f"step {step}"


@pytest.mark.parametrize(
    "removal", ["link set eth0 down", "link del eth0", "addr flush dev eth0", "addr flush dev br0", "nexthop del id 1"]
)
def test_a_default_route_that_the_kernel_removes_without_an_event_leaves_the_view(host, other, removal):
    ip("addr add 10.9.0.1/32 dev br0", "nexthop add id 1 via 10.0.0.1 dev eth0")
    # The kernel's choice of a route says nothing about a table that no rule names.
    ip(f"route add default {'nhid 1' if 'nexthop' in removal else 'via 10.0.0.1'} src 10.9.0.1 table 7")
    Path("/proc/sys/net/ipv4/nexthop_compat_mode").write_text("0")
    assert list(host_use(host, host.links())) == ["eth0"]
    ip(removal)
    # Older kernels keep a route of another table whose source address is gone.
    assert bool(host_use(host, host.links())) == bool(host.default_routes())


def change_unseen(part, command):
    """Run an ``ip`` command, and discard its events before this part of the view reads them."""
    with part._lock:  # keeps out the view's thread, which also reads the events
        ip(command)
        assert list(part._events.pending())


@pytest.mark.parametrize("more", [[], ["route add 128.0.0.0/1 via 10.0.0.1"]], ids=["alone", "behind half a default"])
def test_a_view_that_has_missed_an_event_does_not_hide_the_route_in_use(host, other, more):
    ip("route add default via 10.0.0.1 metric 1", "route add default via 10.0.1.1 metric 2", *more)
    assert not host_use(host, host.links())["eth1"].essential
    change_unseen(_view.of(host).default_routes, "route del default via 10.0.0.1")
    assert host_use(host, host.links())["eth1"].essential


@pytest.mark.parametrize("table", [254, 7])
def test_a_view_that_has_missed_the_move_of_a_default_route_follows_it(host, other, table):
    ip(f"route add default via 10.0.0.1 table {table}", "rule add table 7")
    assert list(host_use(host, host.links())) == ["eth0"]
    change_unseen(_view.of(host).default_routes, f"route replace default via 10.0.1.1 table {table}")
    assert list(host_use(host, host.links())) == ["eth1"]


def test_a_view_that_has_missed_the_removal_of_the_only_ipv6_default_route_frees_its_link(host, other):
    ip("route add default via fd00:1::1")
    assert list(host_use(host, host.links())) == ["eth1"]
    change_unseen(_view.of(host).default_routes, "route del default via fd00:1::1")
    assert not host_use(host, host.links())


def test_a_view_that_has_missed_an_address_still_finds_its_link(host, other):
    assert _uplinks.holders(host, "10.9.0.1") == []
    change_unseen(_view.of(host).addresses, "addr add 10.9.0.1/32 dev eth1")
    assert _uplinks.holders(host, "10.9.0.1") == [host.link("eth1").index]


@pytest.mark.parametrize("route", ["10.9.0.1/32 dev eth1", "local 10.9.0.0/24 dev eth1"])
def test_a_route_to_an_address_does_not_make_its_link_a_holder(host, other, route):
    ip(f"route add {route}")
    assert _uplinks.holders(host, "10.9.0.1") == []


def test_changes_are_seen_after_more_events_than_the_queue_holds(host, other):
    before = answers(host, _view.of(host))
    overflow()
    ip("route add default via 10.0.0.1", "addr add 10.9.0.1/32 dev br0", "link del pod0")
    ip(f"link add mv link eth1 netns {other} type macvlan")
    after = answers(host, _view.of(host))
    assert [route["gateway"] for route in after["defaults"]] == ["10.0.0.1"]
    assert set(after["addresses"]) - set(before["addresses"]) == {"10.9.0.1"}
    assert {link.name for link in before["links"]} - {link.name for link in after["links"]} == {"pod0"}
    assert [upper.link.name for upper in _uppers.elsewhere(host)] == ["mv"]


class CountingNetlink(Netlink):
    dumps = 0

    def dump(self, *args):
        self.dumps += 1
        return super().dump(*args)


def test_the_links_addresses_and_routes_of_another_pod_cause_no_dump(host, other):
    ip("route add default via 10.0.0.1", "route add 10.50.0.0/24 via 10.0.0.1")
    with CountingNetlink() as netlink:
        host_use(netlink, host_links(netlink))
        subnet_use(netlink, ip_interface("172.30.0.1/24"))
        netlink.dumps = 0
        ip("link del pod0", "addr add 10.96.0.1/32 dev br0", "route add 10.60.0.1 dev pod1", "link set eth0 promisc on")
        assert list(host_use(netlink, host_links(netlink))) == ["eth0"]
        assert subnet_use(netlink, ip_interface("172.30.0.1/24")).addresses == ()
        _host_routes.withdraw(netlink, netlink.link("eth1"), {"routes": []})
        assert netlink.dumps == 0


@pytest.mark.parametrize("twin", ["link set br0", "link set pod3", "link add new type veth peer"])
@pytest.mark.parametrize("is_read_since", [False, True])
def test_a_link_that_gets_the_mac_of_another_is_found_without_a_dump(host, other, twin, is_read_since):
    link = host.link("eth1")
    with CountingNetlink() as netlink:
        host_links(netlink)
        assert identity.require(netlink, f"mac:{link.mac}", "eth1") == link

        ip(f"{twin} address {link.mac}")
        if is_read_since:
            host_links(netlink)
        netlink.dumps = 0
        with pytest.raises(ForeignLink, match="belongs to several links"):
            identity.require(netlink, f"mac:{link.mac}", "eth1")
        assert netlink.dumps == 0


@pytest.mark.parametrize("table", [7, 1000])
def test_a_default_route_that_a_rule_chooses_causes_no_dump(host, other, table):
    ip("route add default via 10.0.0.1", f"route add default via 10.0.1.1 table {table}", f"rule add table {table}")
    with CountingNetlink() as netlink:
        host_use(netlink, host_links(netlink))
        netlink.dumps = 0
        assert sorted(host_use(netlink, host_links(netlink))) == ["eth0", "eth1"]
        assert netlink.dumps == 0


def test_another_namespace_is_not_answered_from_the_view(host, other):
    assert "10.0.0.2" in host_addresses()
    with netns.opened(other) as handle:
        with Netlink.inside(handle) as netlink:
            host_links(host)
            assert "end0" in {link.name for link in host_links(netlink)}
        with netns.entered(handle):
            assert "10.0.0.2" not in host_addresses()


def test_a_closed_view_holds_no_socket(host):
    before = descriptors.held()
    with HostView():
        answers(host, _view.of(host))
        assert descriptors.held() - before
    assert not descriptors.held() - before
