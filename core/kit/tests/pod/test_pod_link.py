"""The common parameters on a real link in a pod, inspected with iproute2."""

import contextlib
import itertools
import json
import subprocess
import time
from pathlib import Path

import pytest

from dragoman_hookspecs import DeviceError, Ethtool, Link, Neighbour, Parameters, RateLimit, Rings, Route, Rule
from dragoman_kit.pod import address_holders, move_back, move_in, snapshot

pytestmark = [pytest.mark.kernel, pytest.mark.usefixtures("nic")]

MAC = "02:00:00:00:00:01"
NIC = Link(name="eth1", identity=f"mac:{MAC}")
ADDRESSES = ("192.0.2.10/24", "2001:db8::10/64")


def ip(arguments, pod=None):
    with pod.entered() if pod else contextlib.nullcontext():
        return json.loads(subprocess.check_output(["ip", "-json", "-details", *arguments.split()]) or "null")


@contextlib.contextmanager
def attached(pod, **fields):
    saved, parameters = json.loads(json.dumps(snapshot(NIC))), Parameters(pod_if_name="net1", **fields)
    yield move_in(saved, parameters, pod.netns)
    move_back(saved, pod.netns, parameters=parameters)


def add_cluster_network(pod, metric=0):
    for command in (
        "link add eth0 up type veth peer name node",
        "link set node up",
        "address add 10.244.0.2/16 dev eth0",
        "address add fd00::2/64 dev eth0 nodad",
        f"route add default via 10.244.0.1 mtu 1450 metric {metric}",
        f"route add default via fd00::1 metric {metric}",
    ):
        ip(command, pod)


def egress(pod):
    return [ip(f"route get {address}", pod)[0]["dev"] for address in ("203.0.113.1", "2001:db8:f::1")]


def defaults(**fields):
    return tuple(Route(destination="default", gateway=gateway, **fields) for gateway in ("192.0.2.1", "2001:db8::1"))


@pytest.mark.parametrize(
    ("theirs", "ours", "winner"), [(0, None, "net1"), (1, None, "net1"), (9, 9, "net1"), (0, 2000, "eth0")]
)
def test_a_default_route_wins_unless_its_metric_is_higher_and_eth0_gets_its_own_back(pod, theirs, ours, winner):
    add_cluster_network(pod, theirs)
    before = [ip(f"{family} route show default", pod) for family in ("-4", "-6")]
    with attached(pod, addresses=ADDRESSES, routes=defaults(metric=ours)):
        assert egress(pod) == [winner] * 2
    assert [ip(f"{family} route show default", pod) for family in ("-4", "-6")] == before


def test_eth0_takes_over_when_the_link_with_the_default_route_is_lost(pod):
    add_cluster_network(pod)
    with attached(pod, addresses=ADDRESSES, routes=defaults()):
        ip("link delete net1", pod)
        assert egress(pod) == ["eth0"] * 2


def test_rules_select_the_table_and_leave_with_the_link(pod):
    add_cluster_network(pod)
    before = ip("rule", pod), ip("-6 rule", pod)
    rules = (Rule(source="192.0.2.10/32", table=1000), Rule(destination="2001:db8:f::/48", table=1000, priority=5))
    with attached(pod, addresses=ADDRESSES, routes=defaults(table=1000), rules=rules):
        assert egress(pod) == ["eth0", "net1"]
        assert ip("route get 203.0.113.1 from 192.0.2.10", pod)[0]["dev"] == "net1"
    assert (ip("rule", pod), ip("-6 rule", pod)) == before


def test_sysctls_are_in_force_when_the_link_comes_up(pod):
    # Mode 1 prevents a link-local address, but does not remove one.
    with attached(pod, interface_sysctl_ipv6={"addr_gen_mode": "1", "mtu": "1300"}, forwarding=True), pod.entered():
        assert ip("address show net1")[0]["addr_info"] == []
        leaves = ("ipv6/conf/net1/mtu", "ipv6/conf/net1/forwarding", "ipv4/conf/net1/forwarding")
        assert [Path("/proc/sys/net", leaf).read_text() for leaf in leaves] == ["1300\n", "1\n", "1\n"]


@pytest.mark.parametrize("detect_conflicts", [False, True])
def test_neighbours_learn_the_new_mac(host, nic, pod, detect_conflicts):
    # A macvlan link, because a veth end that goes down empties its peer's neighbour table.
    ip("link set eth1 down")
    ip("link set eth1 name parent address 02:00:00:00:00:02 up")
    ip(f"link add eth1 link parent address {MAC} type macvlan")
    ip("address add 192.0.2.1/24 dev switch")
    ips = [address.partition("/")[0] for address in ADDRESSES]
    for address in ips:
        ip(f"neighbour add {address} lladdr 02:00:00:00:00:99 dev switch nud stale")
    with attached(pod, addresses=ADDRESSES, detect_conflicts=detect_conflicts):
        deadline = time.monotonic() + 60
        while (macs := [ip(f"neighbour show {address}")[0]["lladdr"] for address in ips]) != [MAC] * 2:
            assert time.monotonic() < deadline, macs
            time.sleep(0.05)


@pytest.mark.parametrize("taken", ADDRESSES)
def test_a_conflict_names_the_address_and_the_other_mac(host, pod, taken):
    mac = f"02:00:00:00:01:0{ADDRESSES.index(taken)}"  # The kit limits a link's packets by its identity.
    ip(f"link set eth1 address {mac}")
    saved = snapshot(Link(name="eth1", identity=f"mac:{mac}"))
    ip(f"address add {taken} dev switch" + " nodad" * (":" in taken))
    message = f"address {taken.partition('/')[0]} is already used by {host.link('switch').mac}"
    with pytest.raises(DeviceError, match=message):
        move_in(saved, Parameters(addresses=ADDRESSES, detect_conflicts=True), pod.netns)
    assert host.link("eth1")


def test_every_holder_of_the_pods_and_the_gateways_addresses_is_found(host, pod):
    gateways, other = ["192.0.2.254", "2001:db8::fe"], "02:00:00:00:00:99"
    Path("/proc/sys/net/ipv4/conf/all/arp_ignore").write_text("1")
    ip(f"link add other link switch address {other} up type macvlan")
    with attached(pod, addresses=ADDRESSES):
        own = [each.partition("/")[0] for each in ADDRESSES]
        assert address_holders(pod.netns, "net1", ADDRESSES) == {each: [] for each in own}
        for address, link in itertools.product(gateways, ("switch", "other")):
            ip(f"address add {address}{'/64 nodad' if ':' in address else '/24'} dev {link}")
        found = address_holders(pod.netns, "net1", ADDRESSES, gateways)
        assert [set(found[each]) for each in gateways] == [{host.link("switch").mac, other}] * 2
        for address in ADDRESSES:
            ip(f"address add {address} dev switch" + " nodad" * (":" in address))
        found = address_holders(pod.netns, "net1", ADDRESSES)
        assert [host.link("switch").mac in found[each] for each in own] == [True] * 2


def test_flags_and_rate_limits_do_not_return_to_the_host(pod):
    ip("link set eth1 allmulticast on")
    before = ip("link show eth1")[0]
    rates = RateLimit(ingress=8_000_000, egress=16_000_000, egress_burst=200_000)
    with attached(pod, promiscuous=True, all_multicast=False, rate_limit=rates), pod.entered():
        assert {"PROMISC", "ALLMULTI"} & set(ip("link show net1")[0]["flags"]) == {"PROMISC"}
        qdiscs = json.loads(subprocess.check_output(["tc", "-json", "qdisc"]))
        buckets = {each["dev"][:4]: each["options"] for each in qdiscs if each["kind"] == "tbf"}
        assert {name: bucket["rate"] for name, bucket in buckets.items()} == {"ifb-": 10**6, "net1": 2 * 10**6}
        assert buckets["net1"]["burst"] == pytest.approx(200_000, rel=0.01)
    assert [ip("link show eth1")[0][key] for key in ("flags", "qdisc")] == [before["flags"], before["qdisc"]]
    assert [link["ifname"] for link in ip("link", pod)] == ["lo"]


def test_pod_sysctls_reach_only_the_pod_and_the_specific_one_wins(pod):
    def read():
        return [Path("/proc/sys/net", path).read_text().split() for path in ("ipv4/tcp_rmem", "ipv4/ip_forward")]

    before = read()
    sysctls = {
        "net.ipv4.conf.IFNAME.forwarding": "0",
        "net.ipv4.ip_forward": "1",
        "net.ipv4.tcp_rmem": "4096 5000 6000",
    }
    with attached(pod, pod_sysctls=sysctls), pod.entered():
        assert read() == [["4096", "5000", "6000"], ["1"]]
        assert Path("/proc/sys/net/ipv4/conf/net1/forwarding").read_text() == "0\n"
    assert read() == before


def test_link_settings_are_applied_and_undone(pod):
    before = snapshot(NIC)
    neighbour = Neighbour(address="2001:db8::7", mac="02:00:00:00:00:07")
    ethtool = Ethtool(features={"tso": False, "rx-gro": True})
    with attached(pod, gso_max_size=32000, tx_queue_length=77, neighbours=(neighbour,), ethtool=ethtool):
        (link,) = ip("link show net1", pod)
        assert (link["gso_max_size"], link["txqlen"]) == (32000, 77)
        assert ip("neighbour show nud permanent", pod)[0]["lladdr"] == neighbour.mac
        with pod.entered():
            assert snapshot(NIC)["ethtool"] != before["ethtool"]
    keys = ("ethtool", "offload_sizes", "queue_length", "neighbours")
    assert [snapshot(NIC)[key] for key in keys] == [before[key] for key in keys]


@pytest.mark.parametrize(
    ("ethtool", "message"),
    [
        (Ethtool(features={"rx-checksun": False}), "did you mean rx-checksum"),
        (Ethtool(features={"tso": False, "lro": True}), "lro of link eth1 cannot be turned on: its driver"),
        (Ethtool(features={"sg": False, "tso": True}), "tso of link eth1 cannot be turned on: it depends"),
        (Ethtool(private_flags={"turbo": True}), "no private flag 'turbo'; its driver has none"),
        (Ethtool(rings=Rings(rx=8)), "set the rings of link eth1: Operation not supported"),
    ],
)
def test_what_the_driver_refuses_is_named_and_undone(pod, ethtool, message):
    before = snapshot(NIC)
    with pytest.raises(DeviceError, match=message):
        move_in(before, Parameters(ethtool=ethtool), pod.netns)
    assert snapshot(NIC)["ethtool"] == before["ethtool"]


def test_a_snapshot_of_the_first_release_is_restored(host, pod):
    saved = {key: value for key, value in snapshot(NIC).items() if key not in ("ethtool", "offload_sizes", "device")}
    move_in(saved, Parameters(pod_if_name="net1", mtu=1400), pod.netns)
    move_back(saved, pod.netns)
    assert host.link("eth1").mtu == 1500


def test_no_more_addresses_are_reported_than_a_claim_holds(pod):
    for number in range(1, 18):
        ip(f"address add 192.0.2.{number}/24 dev eth1")
    with attached(pod, inherit=("addresses",)) as result:
        assert (len(result.ips), len(ip("-4 address show net1", pod)[0]["addr_info"])) == (16, 17)


@pytest.mark.variation
def test_a_snapshot_sees_a_change_of_any_sysctl_since_the_previous_one():
    changed, missed = [], []
    for path in Path("/proc/sys/net").glob("ipv?/conf/eth1/*"):
        snapshot(NIC)
        with contextlib.suppress(OSError):
            old = path.read_text().strip()
            new = "0" if old == "1" else "3" if path.name == "regen_min_advance" else "1"
            path.write_text(new)
            seen = snapshot(NIC)["sysctls"][path.parts[4]].get(path.name)
            (changed if seen == path.read_text().strip() else missed).append(path.name)
            path.write_text(old)
    assert missed == []
    assert {"rp_filter", "accept_ra"} <= set(changed)
