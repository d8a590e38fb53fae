"""macvlan, ipvlan and vlan links with real traffic. Hooks are called directly, except where the agent matters."""

import itertools
import socket
import time
from concurrent.futures import ThreadPoolExecutor
from dataclasses import replace

import pytest

import dragoman_ipvlan
import dragoman_vlan
from dragoman_hookspecs import DeviceError, Parameters, Record
from dragoman_testkit import objects
from dragoman_testkit.bench import allocate
from dragoman_testkit.contract._attach import AttachTests
from dragoman_testkit.contract._prepare import PrepareTests
from dragoman_testkit.contract.inventory import InventoryTests
from dragoman_testkit.crashes import crash_after
from tests.lab.hardware import sh
from tests.lab.network import link_names, network, pings, run


@pytest.fixture
def net(tmp_path):
    with network(tmp_path) as created:
        yield created


@pytest.mark.extended
class TestIpvlan(InventoryTests, PrepareTests, AttachTests):
    """The rest of the contract exercises only code shared with macvlan, which runs it outside the slow guest."""

    descriptor = dragoman_ipvlan.plugin

    def settings(self):
        return dragoman_ipvlan.IpvlanSettings(ifaces=(dragoman_ipvlan.Iface(parent_if_name="eth1", count=2),))

    def prepare_host(self, netlink):
        netlink.add_link("eth1", "dummy")
        netlink.set_link(netlink.link("eth1").index, up=True)


class TestVlan(TestIpvlan):
    descriptor = dragoman_vlan.plugin

    def settings(self):
        return dragoman_vlan.VlanSettings(ifaces=(dragoman_vlan.Iface(parent_if_name="eth1", vlans=(7, 8)),))


async def test_pods_reach_only_their_vlan_which_lives_as_long_as_its_claims(lab):
    await lab.offer(
        "virt0-mv",
        "virt0-iv",
        "virt1-vlan100",
        deviceManagerConfigs={
            "macvlan": {
                "ifaces": [{"parentIfName": "virt0", "shared": True, "count": 4, "vlans": [100], "bandwidth": "1G"}]
            },
            "ipvlan": {"ifaces": [{"parentIfName": "virt0", "shared": True, "vlans": ["200-209"]}]},
            "vlan": {"ifaces": [{"parentIfName": "virt1", "vlans": [100]}]},
        },
    )
    lab.apply(*(objects.device_class(kind, objects.manager_is(kind)) for kind in ("macvlan", "ipvlan", "vlan")))
    pods = {"a": ("macvlan", 100), "b": ("macvlan", 100), "far": ("vlan", 100), "other": ("ipvlan", 200)}
    for number, (pod, (kind, vlan)) in enumerate(pods.items(), 1):
        request = objects.request(
            "net", kind, **({"capacity": {"requests": {"bandwidth": "30M"}}} if pod == "a" else {})
        )
        lab.start_pod(pod, {"vlan": vlan, "addresses": [f"192.0.2.{number}/24"]}, request)
        await lab.running(pod)
    assert [await lab.pings("far", f"192.0.2.{number}") for number in (1, 2, 4)] == [True, True, False]
    assert "rate 30Mbit" in await lab.sh("tc qdisc", "a")
    assert "rate 250Mbit" in await lab.sh("tc qdisc", "b")

    await lab.agent.kill()
    await lab.agent.start()
    lab.delete_pod("a")
    await lab.ended("a")
    assert await lab.pings("far", "192.0.2.2")
    lab.delete_pod("b")
    await lab.ended("b")
    assert {"virt0.100", "virt0.200"} & link_names() == {"virt0.200"}


@pytest.mark.parametrize(("mode", "answers_arp"), [("l2", True), ("l3", False), ("l3s", False)])
def test_ipvlan_modes(net, mode, answers_arp):
    sh("ip address add 192.0.2.2/24 dev eth1; echo 1 >/proc/sys/net/ipv4/conf/eth1/arp_ignore")
    pod, _ = net.start(net.manager("ipvlan", mode=mode), addresses=("192.0.2.10/24",))
    assert f"mode {mode} " in run(pod, "ip -details link show net1")
    assert ("NOARP" not in run(pod, "ip link show net1")) is answers_arp
    if not answers_arp:
        run(net.switch, "ip route add 192.0.2.10 via 192.0.2.2")
    assert pings(net.switch, "192.0.2.10")


@pytest.mark.parametrize(("master", "kind"), [("bond", "macvlan"), ("bridge", "ipvlan"), ("bond", "vlan")])
@pytest.mark.extended
def test_a_vlan_on_a_bond_or_bridge(net, master, kind):
    sh(f"ip link add up0 up type {master}; ip link set eth1 down; ip link set eth1 master up0; ip link set eth1 up")
    net.add_switch_vlan()
    assert f"port of {master} up0" in net.manager(kind, vlans=(7,)).scan().devices[0].unhealthy
    pod, _ = net.start(net.manager(kind, parent_if_name="up0", vlans=(7,)), vlan=7, addresses=("198.51.100.2/24",))
    assert pings(pod, "198.51.100.1")


@pytest.mark.parametrize("address", ["198.51.100.1/24", "2001:db8:7::1/64"])
@pytest.mark.extended
def test_an_ipvlan_link_detects_a_conflict_only_in_its_vlan(net, address):
    net.add_switch_vlan()
    manager = net.manager("ipvlan", vlans=(7,))
    with pytest.raises(DeviceError, match="is already used by 02:00:00:00:00:fe"):
        net.start(manager, vlan=7, addresses=(address,), detect_conflicts=True)
    assert net.start(manager, addresses=(address,), detect_conflicts=True)[1].attached.ips == (address,)


@pytest.mark.parametrize(("first", "second"), [("macvlan", "ipvlan"), ("ipvlan", "vlan"), ("vlan", "macvlan")])
@pytest.mark.extended
def test_a_second_manager_is_refused_and_leaves_the_vlan_alone(net, first, second):
    net.add_switch_vlan()
    pod, _ = net.start(net.manager(first, vlans=(7,)), vlan=7, addresses=("198.51.100.2/24",))
    other = net.manager(second, vlans=(7,))
    other.recover(complete=True)
    allocation = allocate(other.scan().devices[0], Parameters(vlan=7))
    with pytest.raises(DeviceError, match="VLAN 7 on eth1 is in use by"):
        other.prepare(allocation)
    other.free(Record(allocation=allocation))
    assert pings(pod, "198.51.100.1")


def test_an_administrators_vlan_is_used_and_kept(net):
    sh("ip link add storage up link eth1 type vlan id 7")
    manager = net.manager("macvlan", vlans=(7,))
    manager.recover(complete=True)
    record = manager.prepare(allocate(manager.scan().devices[0], Parameters(vlan=7)))
    assert "@storage:" in sh(f"ip link show {record.plan['name']}")
    manager.free(record)
    assert link_names() == {"lo", "eth1", "storage"}
    assert "host's link storage" in net.manager("vlan", vlans=(7,), shared=False).scan().devices[0].unhealthy


@pytest.mark.extended
def test_a_vlan_with_unknown_users_is_kept(net):
    previous = net.manager("macvlan", vlans=(7,))
    previous.recover(complete=True)
    previous.call("stop")
    pod, _ = net.start(net.manager("macvlan", vlans=(7,)), vlan=7)
    previous.free(previous.prepare(allocate(previous.scan().devices[0], Parameters(vlan=7))))
    assert "net1" in run(pod, "ip link")


def test_a_vlan_is_deleted_once_the_agent_has_dropped_the_record_of_its_user(net):
    manager = net.manager("macvlan", vlans=(7,))
    manager.recover(manager.prepare(allocate(manager.scan().devices[0], Parameters(vlan=7))), complete=True)
    assert len(link_names()) == 4
    manager.recover(complete=True)
    assert link_names() == {"lo", "eth1"}


@pytest.mark.parametrize("restart", [False, True])
def test_a_vlan_stays_under_a_pod_whose_record_was_lost(net, tmp_path, request, restart):
    manager = net.manager("macvlan", vlans=(7,))
    pod, record = net.start(manager, vlan=7)
    manager.recover(record)
    sh(f"touch {tmp_path}/netns; mount --bind {pod.netns.path} {tmp_path}/netns")  # as a runtime does
    request.addfinalizer(lambda: sh(f"umount {tmp_path}/netns"))
    if restart:
        manager = net.manager("macvlan", vlans=(7,))
    manager.recover(complete=True)
    assert "net1" in run(pod, "ip link")
    manager.free(manager.prepare(allocate(manager.scan().devices[0], Parameters(vlan=7))))
    assert "net1" in run(pod, "ip link")
    run(pod, "ip link delete net1")
    manager.recover(complete=True)
    assert link_names() == {"lo", "eth1"}


def test_an_ipvlan_link_is_returned_after_its_parent_got_another_mac(net):
    manager = net.manager("ipvlan")
    pod, record = net.start(manager)
    sh("ip link set eth1 address 02:00:00:00:00:77")
    manager.free(manager.detach(record, pod.netns))
    assert link_names() == {"lo", "eth1"}


def test_a_crash_at_any_step_leaks_no_vlan(net):
    allocation = allocate(net.manager("macvlan", vlans=(7,)).scan().devices[0], Parameters(vlan=7))
    for changes in itertools.count():
        died = crash_after(
            changes, lambda each: each.free(each.prepare(allocation)), net.manager("macvlan", vlans=(7,))
        )
        restarted = net.manager("macvlan", vlans=(7,))
        restarted.free(Record(allocation=allocation))
        restarted.recover(complete=True)
        assert link_names() == {"lo", "eth1"}, changes
        if not died:
            break
    assert changes > 5


def throughput(sender, receiver, address):
    """Return the bits per second of a TCP transfer of 500 kB."""
    with receiver.entered():
        server = socket.create_server((address, 0))
    with server, sender.entered(), socket.create_connection(server.getsockname(), 60) as client:
        began = time.monotonic()
        with server.accept()[0] as connection, ThreadPoolExecutor() as threads:
            threads.submit(client.sendall, bytes(500_000))
            return len(connection.recv(500_000, socket.MSG_WAITALL)) * 8 / (time.monotonic() - began)


def test_the_bandwidth_limit_holds_in_both_directions(net):
    pod, _ = net.start(net.manager("macvlan", bandwidth="1G", default_bandwidth="2M"), addresses=("192.0.2.10/24",))
    rates = throughput(pod, net.switch, "192.0.2.1"), throughput(net.switch, pod, "192.0.2.10")
    # A slow machine can only lower a rate, so the lower bound just catches a confusion of bits and bytes.
    assert all(0.25e6 < rate < 2e6 for rate in rates), rates


def _settled_mtu(manager, pod, record):
    """Verify and repair as the agent does. Return the record, and the MTU of its link."""
    for _ in range(2):
        (verified,) = manager.verify(record)
        record = replace(record, attached=verified.attached or record.attached)
        if verified.drift:
            manager.recover(record)
    assert verified.drift == ()
    assert f" mtu {record.attached.mtu} " in run(pod, "ip link show net1")
    return record, record.attached.mtu


@pytest.mark.parametrize(("kind", "vlan"), [("macvlan", 100), ("ipvlan", 100), ("ipvlan", None), ("vlan", 100)])
def test_a_link_gets_its_mtu_back_after_its_parent_had_less(net, kind, vlan):
    sh("ip link set eth1 mtu 9000")
    manager = net.manager(kind, vlans=(100,))
    pod, record = net.start(manager, vlan=vlan, mtu=4000)
    for mtus, expected in (([1500], 1500), ([9000], 4000), ([1500, 9000], 4000), ([9100], 4000)):
        sh("; ".join(f"ip link set eth1 mtu {mtu}" for mtu in mtus))
        record, mtu = _settled_mtu(manager, pod, record)
        assert mtu == expected


@pytest.mark.parametrize(("kind", "vlan"), [("macvlan", 100), ("ipvlan", 100), ("ipvlan", None), ("vlan", 100)])
def test_a_link_gets_its_ipv6_back_after_its_parent_had_less_than_1280(net, kind, vlan):
    manager = net.manager(kind, vlans=(100,))
    pod, record = net.start(manager, vlan=vlan, addresses=("2001:db8::5/64",))
    for steps, has_ipv6 in (("900", kind == "ipvlan"), ("flap", False), ("1500", True), ("900 flap 1500", True)):
        for each in steps.split():
            if each == "flap":
                run(pod, "ip link set net1 down; ip link set net1 up")
            else:
                sh(f"ip link set eth1 mtu {each}")
        record, _ = _settled_mtu(manager, pod, record)
        assert (bool(record.attached.ips), "2001:db8::5" in run(pod, "ip address show net1")) == (has_ipv6, has_ipv6)
    if vlan and kind != "vlan":
        assert sh("cat /proc/sys/net/ipv6/conf/eth1.100/disable_ipv6").strip() == "1", "the node stays out of the VLAN"


def test_only_a_vlan_link_that_dragoman_created_is_raised_for_a_new_claim(net):
    manager = net.manager("macvlan", vlans=(100, 200), count=4)
    sh("ip link add theirs up link eth1 type vlan id 200")
    first, _ = net.start(manager, vlan=100)
    sh("ip link set eth1 mtu 9000")

    second, _ = net.start(manager, vlan=100, mtu=9000)
    assert [run(pod, "ip link show net1").split()[4] for pod in (first, second)] == ["1500", "9000"]
    with pytest.raises(DeviceError, match="cannot have an MTU of 9000: that of its parent theirs is 1500"):
        net.start(manager, vlan=200, mtu=9000)
