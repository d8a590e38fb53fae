"""A bridge of the node that is gone, or has no way to the network."""

import os
import queue
import re
import threading
import uuid
from pathlib import Path

import pytest

from dragoman_bridge import BridgeEntry, BridgeSettings, plugin
from dragoman_hookspecs import DeviceError, HostPaths, Recovery, WatchDevices
from dragoman_testkit import netns
from dragoman_testkit.bench import Bench, host_links

from .host import change, claim, ip, manager, port_of

pytestmark = pytest.mark.kernel

RESTORE = "link add br0 up type bridge; link set eth1 master br0"


def health(bench):
    (device,) = bench.scan().devices
    return device.unhealthy


def forget(message):
    """Do what the message tells an administrator."""
    Path(re.search(r"or delete (\S+) if", message)[1]).unlink()


def rebooted(folder):
    """Return a manager with the same state folder and another boot ID."""
    proc = folder / "proc"
    (proc / "sys/kernel/random").mkdir(parents=True)
    (proc / "sys/kernel/random/boot_id").write_text(f"{uuid.uuid4()}\n")
    (proc / "sys/net").symlink_to("/proc/sys/net")
    settings = BridgeSettings(bridges=(BridgeEntry(name="br0", create=True),))
    return Bench.of(plugin, settings, folder, 30, host=HostPaths(proc=proc))


def restarted(folder):
    return manager(folder, create=True)


@pytest.mark.parametrize("restart", [None, restarted, rebooted])
@pytest.mark.parametrize("teardown", ["", "link set eth1 nomaster"])
def test_a_new_claim_does_not_replace_the_nodes_bridge(node_bridge, tmp_path, restart, teardown):
    bench = manager(tmp_path, create=True)
    allocation = claim(bench)
    change(teardown)
    bench.scan()
    ip("link delete br0")
    bench = restart(tmp_path) if restart else bench
    assert health(bench).startswith("the node's bridge br0 is gone")
    with pytest.raises(DeviceError, match="the node's bridge br0 is gone"):
        bench.prepare(allocation)
    change(RESTORE)
    assert (health(bench), port_of(bench.prepare(allocation))["master"]) == ("", "br0")


@pytest.mark.parametrize("create", [True, False])
def test_ports_wait_for_the_nodes_bridge_and_return_with_it(node_bridge, tmp_path, create):
    first = manager(tmp_path, create=create)
    with netns.pod() as pod:
        running, starting = first.attach(first.prepare(claim(first)), pod.netns), first.prepare(claim(first, 1))
        ip("link delete br0")
        assert "br0 is gone" in health(first)
        bench = manager(tmp_path, create=create)
        kept, lost = bench.recover(running, starting, complete=True)
        assert (kept.outcome, lost.outcome, "bridge br0" in lost.message) == (Recovery.INTACT, Recovery.LOST, True)
        assert bench.verify(running)[0].drift == ("bridge br0 does not exist",)
        assert "br0 is gone" in health(bench)
        change(RESTORE)
        bench.recover(running, starting)
        assert [port_of(each)["master"] for each in (running, starting)] == ["br0"] * 2


def test_a_bridge_that_may_not_be_created_is_withdrawn_once_no_claim_waits_for_it(node_bridge, tmp_path):
    bench = manager(tmp_path)
    record = bench.prepare(claim(bench))
    ip("link delete br0")
    bench.free(record)
    assert bench.scan().devices == ()


def test_a_bridge_that_was_removed_for_good_is_created_once_its_file_is_deleted(node_bridge, tmp_path):
    bench = manager(tmp_path, create=True)
    with netns.pod() as pod:
        record = bench.attach(bench.prepare(claim(bench)), pod.netns)
        ip("link delete br0")
        forget(health(bench))
        bench.recover(record)
        assert (health(bench), port_of(record)["master"]) == ("", "br0")
        bench.free(bench.detach(record, pod.netns))
    assert (health(bench), "br0" in host_links()) == ("", False)


def test_deleting_the_file_causes_a_scan(host, tmp_path):
    bench, hints, stopped = manager(tmp_path, create=True), queue.SimpleQueue(), threading.Event()
    ip("link add br0 type bridge")
    bench.scan()
    ip("link delete br0")
    file = tmp_path / "node-bridges/br0"
    request = WatchDevices(changed=lambda: hints.put(file.exists()), stopped=stopped)
    watch = threading.Thread(target=bench.manager.watch_devices, args=(request,))
    watch.start()
    try:
        assert hints.get(timeout=30)
        file.unlink()
        while hints.get(timeout=30):
            pass
    finally:
        stopped.set()
        watch.join()


def test_a_bridge_without_an_uplink_is_awaited_only_until_the_next_reboot(host, tmp_path):
    """The CNI bridge plugin leaves such a bridge behind."""
    ip("link add br0 up type bridge")
    assert health(restarted(tmp_path)) == ""
    ip("link delete br0")
    assert "br0 is gone" in health(restarted(tmp_path))
    bench = rebooted(tmp_path)
    assert (health(bench), port_of(bench.prepare(claim(bench)))["master"]) == ("", "br0")


@pytest.mark.parametrize("content", ["", "[]", "{}"])
def test_a_damaged_file_still_protects_the_bridge(node_bridge, tmp_path, content):
    restarted(tmp_path).scan()
    (tmp_path / "node-bridges/br0").write_text(content)
    ip("link delete br0")
    assert "br0 is gone" in health(restarted(tmp_path))


def test_a_bridge_is_protected_while_its_file_cannot_be_written(node_bridge, tmp_path, caplog):
    (tmp_path / "node-bridges").touch()
    bench = manager(tmp_path, create=True)
    assert [health(bench) for _ in range(3)] == [""] * 3
    assert caplog.text.count("cannot record that bridge br0 is the node's") == 1
    ip("link delete br0")
    assert "br0 is gone" in health(bench)

    (tmp_path / "node-bridges").unlink()
    change(RESTORE)
    bench.scan()
    ip("link delete br0")
    forget(health(bench))
    assert health(bench) == ""


def wired(name, master="master br0"):
    return f"link add {name} up {master} type veth peer name w-{name}; link set w-{name} up"


WORKLOADS = f"{wired('veth0123abcd')}; {wired('vb-machine')}; tuntap add tap0 mode tap; link set tap0 up master br0"
NEEDS_TAP = pytest.mark.skipif(not os.access("/dev/net/tun", os.W_OK), reason="this user cannot open /dev/net/tun")
STACKED = f"{wired('eth2', '')}; link set eth1 nomaster; link add over up master br0"


@pytest.mark.parametrize(
    ("ports", "fault", "repair", "cause"),
    [
        pytest.param(WORKLOADS, "link set switch down", "link set switch up", "eth1 has no carrier", marks=NEEDS_TAP),
        pytest.param(WORKLOADS, "link set eth1 down", "link set eth1 up", "eth1 is down", marks=NEEDS_TAP),
        (
            wired("enp2s0"),
            "link set switch down; link set enp2s0 down",
            "link set enp2s0 up",
            "eth1 has no carrier, enp2s0 is down",
        ),
        (
            f"{STACKED} type vxlan id 7 dstport 4789 dev eth2",
            "link set w-eth2 down",
            "link set w-eth2 up",
            "eth2 has no carrier",
        ),
    ],
    ids=["cable", "down", "two uplinks", "tunnel"],
)
def test_a_bridge_is_unhealthy_while_none_of_its_uplinks_works(node_bridge, tmp_path, ports, fault, repair, cause):
    bench = manager(tmp_path)
    change(ports)
    with netns.pod() as pod:
        bench.attach(bench.prepare(claim(bench)), pod.netns)
        assert health(bench) == ""
        change(fault)
        assert health(bench) == f"bridge br0 has no working uplink: {cause}"
        change(repair)
        assert health(bench) == ""


def test_the_agent_counts_the_outages_of_an_uplink_only_if_it_is_the_only_one(node_bridge, tmp_path):
    bench = manager(tmp_path)
    assert bench.scan().devices[0].depends_on == ("br0", "eth1")
    change(wired("eth2"))
    assert bench.scan().devices[0].depends_on == ("br0",)


@pytest.mark.parametrize("repair", [wired("eth1"), wired("eth2"), None])
def test_a_bridge_whose_uplink_has_left_the_node_is_unhealthy(node_bridge, tmp_path, repair):
    restarted(tmp_path).scan()
    ip("link delete eth1")
    bench = restarted(tmp_path)
    message = health(bench)
    assert message.startswith("bridge br0 has lost its uplink eth1;")
    if repair:
        change(repair)
    else:
        forget(message)
    assert health(bench) == ""


@NEEDS_TAP
def test_a_bridge_without_an_uplink_is_usable_while_it_is_up(node_bridge, tmp_path):
    bench = manager(tmp_path)
    bench.scan()
    change("link set eth1 nomaster; link set switch down; tuntap add tap0 mode tap; link set tap0 master br0")
    (device,) = bench.scan().devices
    assert "NO-CARRIER" in ip("link show br0")[0]["flags"]
    assert (device.unhealthy, device.depends_on) == ("", ())
    ip("link set br0 down")
    assert health(bench) == "bridge br0 is down"


def test_an_uplink_that_was_added_to_a_created_bridge_counts_too(host, tmp_path):
    bench = manager(tmp_path, create=True)
    bench.prepare(claim(bench))
    change(f"{wired('uplink0')}; link set w-uplink0 down")
    assert health(bench) == "bridge br0 has no working uplink: uplink0 has no carrier"


def test_an_empty_bridge_of_the_node_stays_after_its_last_pod(host, tmp_path):
    change("link add br0 up type bridge")
    bench = manager(tmp_path, create=True)
    bench.free(bench.prepare(claim(bench)))
    assert "br0" in host_links()


def test_a_claim_is_freed_while_its_bridge_is_gone(node_bridge, tmp_path):
    bench = manager(tmp_path)
    record = bench.prepare(claim(bench))
    change("link delete br0")
    bench.free(record)
    assert set(host_links()) == {"lo", "eth1", "switch"}


@pytest.mark.parametrize("creator", ["node", "Dragoman"])
def test_the_attribute_has_uplink_follows_the_ports(host, tmp_path, creator):
    def has_uplink():
        (device,) = bench.scan().devices
        return device.attributes["hasUplink"]

    if creator == "node":
        change("link add br0 up type bridge")
    bench = manager(tmp_path, create=True)
    bench.prepare(claim(bench))
    assert has_uplink() is False
    change("link add eth1 master br0 up type veth peer name switch")
    assert has_uplink() is True
    change("link delete eth1")
    assert has_uplink() is False
