"""The manager sets up a PF that is down when it creates the PF's first VFs."""

from dataclasses import replace
from pathlib import Path

import pytest

from dragoman_kit.netlink import Netlink
from dragoman_testkit.sriov import BNXT, IGB, INFINIBAND_WITHOUT_IPOIB

from .node import sh

pytestmark = pytest.mark.kernel


def pf_state():
    """Return whether pf0 is up, and its sysctls arp_ignore and accept_ra."""
    with Netlink() as netlink:
        is_up = netlink.link("pf0").up
    files = ("ipv4/conf/pf0/arp_ignore", "ipv6/conf/pf0/accept_ra")
    return is_up, *(int(Path("/proc/sys/net", file).read_text()) for file in files)


def boot(node, commands):
    """Leave the card without VFs and with the kernel's default sysctls, and then configure the host."""
    node.card.reload(0)
    sh("cd /proc/sys/net; echo 0 >ipv4/conf/pf0/arp_ignore; echo 1 >ipv6/conf/pf0/accept_ra")
    sh(commands)


@pytest.mark.parametrize("profile", [IGB, BNXT], ids=lambda profile: profile.pf_driver)
def test_a_pf_that_is_down_comes_up_without_router_advertisements_and_foreign_arp_replies(node):
    boot(node, "ip link set pf0 down")
    devices = node.start(vf_count=2).scan().devices
    assert (pf_state(), len(devices)) == ((True, 1, 0), 2)


@pytest.mark.parametrize(
    ("commands", "is_up"),
    [("ip link set pf0 up", True), ("ip link add br0 type bridge; ip link set pf0 down master br0", False)],
    ids=["up", "with a master"],
)
def test_a_pf_that_the_host_configures_is_left_alone(node, commands, is_up):
    boot(node, commands)
    devices = node.start(vf_count=2).scan().devices
    assert (pf_state(), len(devices)) == ((is_up, 0, 1), 2)


def test_a_restart_leaves_down_a_pf_that_has_vfs(node):
    sh("ip link set pf0 down")
    node.start(vf_count=2)
    assert not pf_state()[0]


def test_a_pf_whose_sysctls_cannot_be_set_stays_down_and_still_gets_its_vfs(node, tmp_path):
    boot(node, "ip link set pf0 down")
    node.paths = replace(node.paths, proc=tmp_path / "empty")
    devices = node.start(vf_count=2).scan().devices
    assert (pf_state(), len(devices)) == ((False, 0, 1), 2)


@pytest.mark.parametrize("profile", [INFINIBAND_WITHOUT_IPOIB])
def test_a_pf_without_a_link_gets_its_vfs(node):
    node.card.reload(0)
    assert len(node.start(vf_count=2).scan().devices) == 2
