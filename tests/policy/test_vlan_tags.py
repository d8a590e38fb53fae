"""The rule against the tags of closed VLANs, on real frames."""

import contextlib
import fcntl
import os
import socket
import struct
from pathlib import Path

import pytest

from dragoman_kit.pod import drop_vlan_tags
from dragoman_testkit import netns
from tests.policy import frames, vlan_tags
from tests.policy.vlan_tags import ALL, CLOSED, PASSING, SENDERS
from tests.support.iproute import ip

pytestmark = pytest.mark.kernel
_TUNSETIFF, _IFF_TUN = 0x400454CA, 0x1


@pytest.fixture(params=["macvlan", "veth"])
def link(request):
    """Yield a pod's namespace with the link ``net1``, and a function that returns which of its frames arrive."""
    with netns.pod() as pod, netns.pod() as node:
        with node.entered():
            if request.param == "veth":
                ip(f"link add wire up type veth peer name net1 netns {pod.netns.path}")
            else:
                ip("link add wire up type veth peer name eth1", "link set eth1 up")
                ip(f"link add net1 link eth1 netns {pod.netns.path} type macvlan mode bridge")
        with pod.entered():
            ip("link set net1 up")
        yield pod.netns, lambda *send: vlan_tags.arrivals((pod.netns.path, "net1"), (node.netns.path, "wire"), *send)


def test_no_packet_socket_sends_the_tag_until_the_rule_is_removed(link):
    pod, arrivals = link
    drop_vlan_tags(pod, "net1", [7, CLOSED, 4094])
    assert [arrivals(send) for send in SENDERS] == [PASSING] * len(SENDERS)

    drop_vlan_tags(pod, "net1", [])
    assert arrivals() == ALL


def test_the_vlans_replace_the_earlier_ones_and_can_be_all(link):
    pod, arrivals = link
    drop_vlan_tags(pod, "net1", range(1, 4095))
    assert arrivals() == {"no tag", "a priority tag"}

    drop_vlan_tags(pod, "net1", [7])
    assert arrivals() == ALL - {"behind two priority tags"}


def test_two_links_whose_names_have_the_same_short_hash_get_a_rule_each():
    names = "n18622", "n41826"  # Their SHA-256 begins with the same eight digits.
    with netns.pod() as pod:
        for name in names:
            with pod.entered():
                ip(f"link add {name} up type veth peer name {name}-wire", f"link set {name}-wire up")
            drop_vlan_tags(pod.netns, name, [CLOSED])
        path = pod.netns.path
        assert [vlan_tags.arrivals((path, name), (path, f"{name}-wire")) for name in names] == [PASSING, PASSING]


def test_af_xdp_gets_past_the_rule_as_the_manual_says(link):
    pod, arrivals = link
    drop_vlan_tags(pod, "net1", [CLOSED])
    assert arrivals(frames.xdp_socket) == ALL


@pytest.mark.skipif(not os.access("/dev/net/tun", os.W_OK), reason="this user cannot open /dev/net/tun")
def test_a_link_without_ethernet_frames_keeps_its_packets():
    with netns.pod() as pod, contextlib.ExitStack() as stack:
        with pod.entered():
            tunnel = stack.enter_context(Path("/dev/net/tun").open("r+b", buffering=0))
            fcntl.ioctl(tunnel, _TUNSETIFF, struct.pack("16sH22x", b"net1", _IFF_TUN))
            ip("link set net1 up", "address add 192.0.2.1/24 dev net1")
            sender = stack.enter_context(socket.socket(type=socket.SOCK_DGRAM))
        drop_vlan_tags(pod.netns, "net1", [CLOSED])

        sender.sendto(b"payload", ("192.0.2.2", 9))
        os.set_blocking(tunnel.fileno(), False)
        assert any(packet.endswith(b"payload") for packet in iter(lambda: tunnel.read(2000), None))
