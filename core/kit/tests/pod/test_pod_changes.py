"""The host, and so the next pod, finds a link as the first pod did."""

import contextlib
import ctypes
import json
import os
import socket
import struct
import subprocess
from collections.abc import Iterator

import pytest

from dragoman_hookspecs import ForeignLink, JsonObject, Link, Parameters
from dragoman_kit import netns
from dragoman_kit.netlink import Netlink, _ebpf, nlattr
from dragoman_kit.netlink._ebpf import bpf
from dragoman_kit.pod import move_back, move_in, snapshot
from dragoman_testkit.netns import Pod

pytestmark = [pytest.mark.kernel, pytest.mark.usefixtures("nic")]

NIC = Link(name="eth1", identity="mac:02:00:00:00:00:01")
# bpf.h and if_link.h
PROG_LOAD, PROG_ATTACH, LINK_CREATE, LINK_UPDATE = 5, 8, 28, 29
TC, XDP = 3, 6
ATTACH_TYPES = {"ingress": 46, "egress": 47, "native": 37, "generic": 37}
XDP_MODES = {"native": 4, "generic": 2}


class Loader:
    """Attaches programs that drop every packet, and keeps them and their BPF links open."""

    def __init__(self, stack: contextlib.ExitStack) -> None:
        self._stack = stack

    def load(self, hook: str) -> int:
        type_, drop = (XDP, 1) if hook in XDP_MODES else (TC, 2)
        code = ctypes.create_string_buffer(struct.pack("=BBhiBBhi", 0xB7, 0, 0, drop, 0x95, 0, 0, 0))
        licence = ctypes.create_string_buffer(b"Apache-2.0")
        return self._keep(bpf(PROG_LOAD, struct.pack("=IIQQ", type_, 2, *map(ctypes.addressof, (code, licence)))))

    def attach(self, name: str, hook: str, *, held: bool = False) -> int:
        index, program = socket.if_nametoindex(name), self.load(hook)
        if held:
            request = struct.pack("=IIII", program, index, ATTACH_TYPES[hook], XDP_MODES.get(hook, 0))
            return self._keep(bpf(LINK_CREATE, request))
        if hook in XDP_MODES:
            options = nlattr.pack(1, struct.pack("=i", program)) + nlattr.pack(3, struct.pack("=I", XDP_MODES[hook]))
            with Netlink() as netlink:
                netlink.set_link(index, xdp=options)
        else:
            bpf(PROG_ATTACH, struct.pack("=III", index, program, ATTACH_TYPES[hook]))
        return program

    def _keep(self, handle: int) -> int:
        self._stack.callback(os.close, handle)
        return handle


@pytest.fixture
def loader(host: Netlink) -> Iterator[Loader]:
    with contextlib.ExitStack() as stack:
        try:
            Loader(stack).attach("lo", "egress", held=True)
        except OSError as error:
            pytest.skip(f"needs real root and tcx (Linux 6.6): {error}")
        yield Loader(stack)


def sh(script: str) -> str:
    return subprocess.check_output(["sh", "-ec", script], text=True)


def lend(pod: Pod, link: Link = NIC) -> JsonObject:
    saved = json.loads(json.dumps(snapshot(link)))
    move_in(saved, Parameters(pod_if_name="net1"), pod.netns)
    return saved


def die(pod: Pod) -> None:
    """End the pod, and return its link as the kernel returns hardware."""
    with netns.opened(netns.own()) as home, pod.entered(), Netlink() as inside:
        inside.set_link(socket.if_nametoindex("net1"), net_ns_fd=home)
    pod.end()


def passes_traffic(host: Netlink) -> bool:
    """Send a frame in each direction between the link and its peer."""
    with contextlib.ExitStack() as stack:
        ends = [stack.enter_context(socket.socket(socket.AF_PACKET, socket.SOCK_RAW)) for _ in range(2)]
        for end, name in zip(ends, ("eth1", "switch"), strict=True):
            host.link(name)  # Makes the kernel notice the carrier now.
            end.bind((name, 0x88B5))
            end.settimeout(5)
        with contextlib.suppress(OSError):
            for sender, receiver in (ends, reversed(ends)):
                sender.send(b"\xff" * 6 + b"\x02" * 6 + b"\x88\xb5" + bytes(46))
                receiver.recv(100)
            return True
    return False


@pytest.mark.variation
@pytest.mark.parametrize("dies", [False, True], ids=["pod stops", "namespace dies"])
@pytest.mark.parametrize("held", [False, True], ids=["direct", "BPF link"])
@pytest.mark.parametrize("hook", ATTACH_TYPES)
def test_a_pods_program_no_longer_drops_packets(host, pod, loader, hook: str, held: bool, dies: bool) -> None:
    saved = lend(pod)
    with pod.entered():
        loader.attach("net1", hook, held=held)
    if dies:
        die(pod)
    move_back(saved, pod.netns)
    assert passes_traffic(host)


@pytest.mark.parametrize("held", [False, True], ids=["direct", "BPF link"])
def test_the_hosts_programs_stay(host: Netlink, nic, pod: Pod, loader: Loader, held: bool) -> None:
    for hook in ("ingress", "native"):
        loader.attach("eth1", hook, held=held)
    before, saved = _ebpf.programs(host.link_at(nic.index)), lend(pod)
    assert len(before) == 2
    with pod.entered():
        loader.attach("net1", "ingress")
        loader.attach("net1", "ingress", held=True)
    move_back(saved, pod.netns)
    assert _ebpf.programs(host.link_at(nic.index)) == before


def test_a_program_that_the_host_upgraded_meanwhile_stays(pod: Pod, loader: Loader) -> None:
    link = loader.attach("eth1", "native", held=True)
    saved = lend(pod)
    bpf(LINK_UPDATE, struct.pack("=II", link, loader.load("native")))
    move_back(saved, pod.netns)
    assert "prog/xdp" in sh("ip link show eth1")


def test_a_program_that_the_pod_replaced_is_attached_again(host: Netlink, nic, pod: Pod, loader: Loader) -> None:
    loader.attach("eth1", "native")
    before, saved = _ebpf.programs(host.link_at(nic.index)), lend(pod)
    with pod.entered():
        loader.attach("net1", "native")
    move_back(saved, pod.netns)
    assert _ebpf.programs(host.link_at(nic.index)) == before


def test_a_created_link_is_clean_for_its_next_sandbox(host: Netlink, nic, pod: Pod, loader: Loader) -> None:
    host.set_link(nic.index, ifalias="dragoman:t")
    saved = lend(pod, Link(name="eth1", identity="tag:t"))
    with pod.entered():
        loader.attach("net1", "generic")
    move_back(saved, pod.netns)
    assert passes_traffic(host)


def test_attributes_addresses_and_filters_of_the_pod_stay_there(host: Netlink, pod: Pod) -> None:
    def shown() -> str:
        host.link("eth1")
        return sh("ip -details -4 address show eth1; ip -details link show eth1; ip -0 maddress show eth1; tc qdisc")

    before, saved = shown(), lend(pod)
    with pod.entered():
        sh("""
            ip link set net1 broadcast 02:00:00:00:00:ff mode dormant dynamic on gso_max_segs 9 alias mine
            ip link set net1 promisc on allmulticast on
            ip address add 192.0.2.9/24 dev net1
            ip maddress add 01:00:5e:00:00:09 dev net1
            tc qdisc add dev net1 clsact
            tc filter add dev net1 ingress bpf bytecode '1,6 0 0 0'
        """)
    move_back(saved, pod.netns)
    assert shown() == before


def test_a_pod_keeps_no_link_on_top_of_one_that_left(pod: Pod) -> None:
    saved = lend(pod)
    with pod.entered():
        sh("ip link add backdoor link net1 address 02:00:00:00:00:77 type macvlan")
    move_back(saved, pod.netns)
    with pod.entered():
        assert [name for _, name in socket.if_nameindex()] == ["lo"]


def test_two_nics_that_the_kernel_returns_under_each_others_names_get_their_own(host: Netlink, nic) -> None:
    host.add_link("eth2", "veth", peer="switch2", address="02:00:00:00:00:02")
    first, second = snapshot(NIC), snapshot(Link(name="eth2", identity="mac:02:00:00:00:00:02"))
    sh("ip link set eth1 down; ip link set eth1 name away; ip link set eth2 name eth1; ip link set away name eth2")
    with pytest.raises(ForeignLink):
        move_back(first, None, parameters=Parameters(pod_if_name="eth2"))
    move_back(second, None, parameters=Parameters(pod_if_name="eth1"))
    move_back(first, None, parameters=Parameters(pod_if_name="eth2"))
    assert [host.link(name).mac for name in ("eth1", "eth2")] == [nic.mac, "02:00:00:00:00:02"]
