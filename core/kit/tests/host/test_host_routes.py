"""The host's routes work while a link is in a pod and are whole afterwards, as iproute2 shows them."""

import itertools
import json
import subprocess
from pathlib import Path

import pytest

from dragoman_hookspecs import JsonObject, Link, Parameters
from dragoman_kit.host import HostView, multipath
from dragoman_kit.netlink import Netlink
from dragoman_kit.pod import move_back, move_in, snapshot
from dragoman_testkit.netns import Pod

pytestmark = [pytest.mark.kernel, pytest.mark.usefixtures("links")]

GATEWAY = {4: "10.0.{}.1", 6: "2001:db8:{}::1"}
DESTINATION = {4: "198.51.100.0/24", 6: "2001:db8:f::/48"}
NETWORK_MANAGER = """
    address add 192.0.2.5/24 dev eth1 noprefixroute
    route add 192.0.2.0/24 dev eth1 proto kernel scope link src 192.0.2.5 metric 100 table {table}
    route add 203.0.113.0/24 via 192.0.2.1 dev eth1 proto static metric 100 table {table}
    address add 2001:db8:a::5/64 dev eth1 noprefixroute nodad
    route add 2001:db8:a::/64 dev eth1 proto kernel metric 100 table {table}
    route add 2001:db8:b::/48 via 2001:db8:a::1 dev eth1 proto static metric 100 table {table}
"""


def ip(commands: str) -> str:
    return subprocess.run(["ip", "-batch", "-"], input=commands, text=True, check=True, stdout=subprocess.PIPE).stdout


@pytest.fixture
def links(host: Netlink) -> None:
    """eth1 to eth3, each with a subnet of both families and without a link-local address."""
    Path("/proc/sys/net/ipv6/conf/default/addr_gen_mode").write_text("1")
    for n in (1, 2, 3):
        ip(f"""
            link add eth{n} address 02:00:00:00:00:0{n} up type veth peer name port{n}
            link set port{n} up
            address add 10.0.{n}.2/24 dev eth{n}
            address add 2001:db8:{n}::2/64 dev eth{n} nodad
        """)
        host.link(f"eth{n}")  # Makes the kernel notice the carrier now.


def routing() -> list[str]:
    """Routes with their hops in order, rules and nexthop objects."""
    lines = ip("route show table all\nnexthop show\nrule show").replace("\n\t", " ").replace(" linkdown", "")
    return sorted(line for line in lines.splitlines() if "table local" not in line and "fe80::/64 dev port" not in line)


def recorded(n: int) -> JsonObject:
    return json.loads(json.dumps(snapshot(Link(name=f"eth{n}", identity=f"mac:02:00:00:00:00:0{n}"))))


def take(n: int, pod: Pod, *inherit: str) -> JsonObject:
    saved = recorded(n)
    move_in(saved, Parameters(pod_if_name=f"net{n}", inherit=inherit), pod.netns)
    return saved


def hops(family: int) -> list[str]:
    routes = json.loads(subprocess.check_output(["ip", f"-{family}", "-json", "route", "show", DESTINATION[family]]))
    return [hop["dev"] for route in routes for hop in route.get("nexthops", [route])]


def add_multipath(family: int, weights: dict[int, int], options: str = "", verb: str = "add") -> None:
    each = (f"nexthop via {GATEWAY[family].format(n)} dev eth{n} weight {weight}" for n, weight in weights.items())
    ip(f"route {verb} {DESTINATION[family]} {options} {' '.join(each)}")


def add_group(family: int, weights: dict[int, int], options: str = "") -> None:
    for n in weights:
        ip(f"nexthop add id {n} via {GATEWAY[family].format(n)} dev eth{n}")
    ip(f"nexthop add id 9 group {'/'.join(f'{n},{weight}' for n, weight in weights.items())} {options}")
    ip(f"route add {DESTINATION[family]} nhid 9")


@pytest.mark.variation
@pytest.mark.parametrize("add", [add_multipath, add_group])
@pytest.mark.parametrize("weights", [{1: 1, 2: 1}, {1: 3, 2: 256}, {1: 2, 2: 5, 3: 7}], ids=str)
@pytest.mark.parametrize("family", [4, 6])
def test_two_links_of_a_route_leave_and_return_in_any_order(pod: Pod, family: int, weights, add) -> None:
    add(family, weights)
    before = routing()
    for leaving, returning in itertools.product([(1, 2), (2, 1)], repeat=2):
        away = {}
        for n in leaving:
            away[n] = take(n, pod)
            assert hops(family) == [f"eth{n}" for n in weights if n not in away]
        for n in returning:
            move_back(away.pop(n), pod.netns)
            assert hops(family) == [f"eth{n}" for n in weights if n not in away]
        assert routing() == before


@pytest.mark.parametrize("family", [4, 6])
def test_hops_keep_their_order_and_the_route_its_attributes(pod: Pod, family: int) -> None:
    add_multipath(family, {3: 1, 1: 4, 2: 2}, "table 300 metric 7 proto static mtu 1400 congctl reno")
    before = routing()
    move_back(take(1, pod), pod.netns)
    assert routing() == before


def test_a_withdrawal_that_is_not_followed_by_a_move_is_undone(host: Netlink) -> None:
    add_multipath(4, {1: 2, 2: 3})
    before, saved = routing(), recorded(1)
    for _ in range(2):
        multipath.withdraw(host, saved["ifindex"])
        assert hops(4) == ["eth2"]
    for _ in range(2):
        move_back(saved, None)
        assert routing() == before


def test_a_route_that_an_earlier_release_let_the_kernel_delete_returns_whole(pod: Pod) -> None:
    add_multipath(4, {1: 2, 2: 3})
    before, saved = routing(), recorded(1)
    ip(f"link set eth1 netns {pod.netns.path}")
    assert hops(4) == []
    move_back(saved, pod.netns)
    assert routing() == before


@pytest.mark.parametrize("returning", [(1, 2), (2, 1)])
def test_a_route_outlives_the_link_that_has_its_source_address(pod: Pod, returning: tuple[int, int]) -> None:
    add_multipath(4, {1: 1, 2: 2, 3: 3}, "src 10.0.1.2")
    before, away = routing(), {n: take(n, pod) for n in (2, 1)}
    assert hops(4) == ["eth3"]
    for n in returning:
        move_back(away[n], pod.netns)
    assert routing() == before


def test_another_route_with_the_same_metric_is_left_alone(pod: Pod) -> None:
    ip(f"route add {DESTINATION[4]} via 10.0.3.1")
    add_multipath(4, {1: 2, 2: 3}, verb="append")
    before, saved = routing(), take(1, pod)
    assert hops(4) == ["eth3", "eth2"]
    move_back(saved, pod.netns)
    move_back(take(3, pod), pod.netns)
    assert routing() == before


def test_a_hop_that_was_added_meanwhile_stays(pod: Pod) -> None:
    add_multipath(4, {1: 1, 2: 1})
    saved = take(1, pod)
    add_multipath(4, {2: 1, 3: 1}, verb="replace")
    move_back(saved, pod.netns)
    assert hops(4) == ["eth1", "eth2", "eth3"]


def test_a_route_that_a_daemon_added_again_is_not_shadowed(host: Netlink) -> None:
    add_multipath(4, {1: 2, 2: 3})
    before, saved = routing(), recorded(1)
    multipath.withdraw(host, saved["ifindex"])
    ip("link set eth1 up")
    add_multipath(4, {1: 2, 2: 3}, verb="append")
    move_back(saved, None)
    assert routing() == before


@pytest.mark.parametrize("family", [4, 6])
def test_a_pod_inherits_two_hops_of_one_route(pod: Pod, family: int) -> None:
    add_multipath(family, {1: 2, 2: 3})
    for n in (1, 2):
        take(n, pod, "addresses", "routes")
    with pod.entered():
        assert hops(family) == ["net1", "net2"]
        assert "cwnd" not in str(routing())


def test_a_link_that_is_down_keeps_its_hop(pod: Pod) -> None:
    add_multipath(4, {1: 2, 2: 3})
    ip("link set eth1 down")
    before, saved = routing(), take(1, pod)
    assert hops(4) == ["eth2"]
    move_back(saved, pod.netns)
    assert routing() == before


def test_the_dead_hop_of_another_link_does_not_block_the_move(pod: Pod) -> None:
    add_multipath(4, {1: 1, 2: 2, 3: 3})
    ip("link set eth3 down")
    saved = take(1, pod)
    assert hops(4) == ["eth2"]
    ip("link set eth3 up")
    move_back(saved, pod.netns)
    assert hops(4) == ["eth1", "eth2", "eth3"]


def test_a_resilient_group_is_recreated(pod: Pod) -> None:
    add_group(4, {1: 2}, "type resilient buckets 8 idle_timer 60")
    before = [line.partition("unbalanced_time ")[0] for line in routing()]
    move_back(take(1, pod), pod.netns)
    assert [line.partition("unbalanced_time ")[0] for line in routing()] == before


def test_a_route_whose_nexthop_id_was_reused_returns_without_the_object(pod: Pod) -> None:
    ip(f"nexthop add id 1 via 10.0.1.1 dev eth1\nroute add {DESTINATION[4]} nhid 1")
    saved = take(1, pod)
    ip("nexthop add id 1 via 10.0.2.1 dev eth2")
    move_back(saved, pod.netns)
    assert hops(4) == ["eth1"]
    assert "dev eth2" in ip("nexthop show id 1")


@pytest.mark.parametrize("table", ["main", "300"])
def test_networkmanagers_subnet_routes_reach_the_pod_and_return(pod: Pod, table: str) -> None:
    ip(NETWORK_MANAGER.format(table=table))
    for n in (1, 2):  # It gives every link this route.
        ip(f"route append fe80::/64 dev eth{n} proto kernel metric 1024")
    before = routing()
    first = take(1, pod, "addresses", "routes")
    second = take(2, pod, "addresses", "routes")
    with pod.entered():
        inside = [line.replace("net", "eth") for line in routing()]
    assert [line for line in before if ("eth1" in line or "eth2" in line) and line not in inside] == []
    move_back(second, pod.netns)
    move_back(first, pod.netns)
    assert routing() == before


def test_an_inherited_address_reaches_its_subnet_only_if_it_did_on_the_host(pod: Pod) -> None:
    ip(NETWORK_MANAGER.format(table="main") + "address add 192.168.0.5/24 dev eth1 noprefixroute")
    take(1, pod, "addresses")
    with pod.entered():
        assert "dev net1" in ip("route get 192.0.2.9")
        assert "dev net1" in ip("route get 2001:db8:a::9")
        assert ip("route show 192.168.0.0/24") == ""


@pytest.mark.parametrize("shared", [False, True], ids=["own table", "shared table"])
def test_source_routing_works_in_the_pod_and_leaves_with_the_link(pod: Pod, shared: bool) -> None:
    ip("""
        route add default via 10.0.1.1 table 100
        route add default via 2001:db8:1::1 table 100
        rule add from 10.0.1.2 table 100 priority 10
        rule add oif eth1 table 100 priority 11
        rule add iif eth2 table 100 priority 12
    """)
    subprocess.check_call(["ip", "-6", "rule", "add", "from", "2001:db8:1::/64", "table", "100"])
    if shared:
        ip("route add 192.168.0.0/24 via 10.0.2.1 table 100")
    before = routing()
    with pod.entered():
        rules = ip("rule show")
    saved = take(1, pod, "addresses", "routes")
    with pod.entered():
        assert "via 10.0.1.1 dev net1" in ip("route get 203.0.113.1 from 10.0.1.2")
        assert "via 10.0.1.1 dev net1" in ip("route get 203.0.113.1 oif net1")
        assert "via 2001:db8:1::1 dev net1" in ip("route get 2001:db8:f::1 from 2001:db8:1::2")
        assert "eth" not in ip("rule show")
    move_back(saved, pod.netns, parameters=Parameters(pod_if_name="net1", inherit=("addresses", "routes")))
    assert routing() == before
    with pod.entered():
        assert ip("rule show") == rules


def test_proxy_neighbours_return_with_their_link(pod: Pod) -> None:
    ip("""
        neighbour add proxy 10.0.1.77 dev eth1
        neighbour add proxy 2001:db8:1::77 dev eth1
        neighbour add proxy 10.0.2.77 dev eth2
    """)
    before = sorted(ip("neighbour show proxy").splitlines())
    saved = take(1, pod)
    assert ip("neighbour show proxy").split() == ["10.0.2.77", "dev", "eth2", "proxy"]
    move_back(saved, pod.netns)
    assert sorted(ip("neighbour show proxy").splitlines()) == before


@pytest.mark.variation
@pytest.mark.parametrize("taken", [(1,), (2,), (1, 2), (2, 1)])
@pytest.mark.parametrize("reverse", [False, True])
def test_the_host_uses_the_same_link_of_a_shared_subnet_afterwards(pod: Pod, taken, reverse) -> None:
    for n in (1, 2, 3):
        ip(f"address add 10.8.0.{n}/24 dev eth{n}\nroute append 172.27.0.0/24 via 10.0.{n}.1")
    before = routing()
    snapshots = [take(n, pod) for n in taken]
    for saved in snapshots[::-1] if reverse else snapshots:
        move_back(saved, pod.netns)
    assert routing() == before
    assert "dev eth1 src 10.8.0.1" in ip("route get 10.8.0.99")
    assert "dev eth1" in ip("route get 172.27.0.1")


def test_a_subnet_route_that_an_interrupted_reordering_deleted_is_added_again(pod: Pod) -> None:
    ip("address add 10.8.0.1/24 dev eth1\naddress add 10.8.0.2/24 dev eth2")
    move_back(saved := take(1, pod), pod.netns)
    ip("route del 10.8.0.0/24 dev eth1")
    move_back(saved, None)
    assert "dev eth1" in ip("route get 10.8.0.99")


@pytest.mark.parametrize("family", [4, 6])
def test_a_route_that_was_added_after_the_snapshot_keeps_its_other_hops(pod, family):
    with HostView():
        saved = recorded(1)
        add_multipath(family, {1: 1, 2: 5})
        move_in(saved, Parameters(), pod.netns)
    assert hops(family) == ["eth2"]
