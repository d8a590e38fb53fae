"""The command refuses a card that the host uses. The cards here are veth links in a private namespace."""

import subprocess
import sys
from pathlib import Path

import pytest

from dragoman_testkit import netns
from dragoman_testkit.bench import host_links
from dragoman_testkit.contract.base import without_index
from dragoman_testkit.sysfs import FakeSysfs
from tests.hardware.card import Card, Refused

pytestmark = pytest.mark.kernel
ROOT = Path(__file__).parents[2]
TESTS = "into_the_pod_and_back or verification_finds or after_a_reboot"


def ip(commands):
    subprocess.run(["ip", "-batch", "-"], input=commands.replace("; ", "\n"), text=True, check=True)


@pytest.fixture
def sysfs(tmp_path):
    tree = FakeSysfs(tmp_path / "sys")
    tree.add_pf("pf0", bus=1, vfs=0)
    with netns.private_host():
        ip("link add pf0 index 7 up type veth peer name wire; link set wire up")
        yield tree


@pytest.mark.parametrize("name", ["pf0", "0000:01:00.0", "01:00.0"])
def test_an_idle_card_is_found_and_accepted(sysfs, name):
    card = Card.find(sysfs.root, name)
    assert (card.link, card.address, list(card.obstacles("sriov"))) == ("pf0", "0000:01:00.0", [])


@pytest.mark.parametrize(("name", "reason"), [("wire", "is virtual"), ("pf1", "not a link"), ("02:00.0", "not a link")])
def test_what_is_not_a_card_is_refused(sysfs, name, reason):
    with pytest.raises(Refused, match=reason):
        Card.find(sysfs.root, name)


@pytest.mark.parametrize(
    ("use", "reason"),
    [
        ("route add default dev pf0", "default route"),
        ("route add default dev pf0 table 100", "default route"),
        ("link add br0 type bridge; link set pf0 master br0", "br0"),
        ("link add mv0 link pf0 type macvlan", "mv0"),
        ("address add 192.0.2.1/24 dev pf0", "192.0.2.1"),
        ("route add 192.0.2.0/24 dev pf0", "has routes"),
    ],
)
def test_a_link_that_the_host_uses_is_refused(sysfs, use, reason):
    ip(use)
    [obstacle] = Card.find(sysfs.root, "pf0").obstacles("netdev")
    assert reason in obstacle


def test_a_card_with_vfs_or_a_second_link_or_without_sriov_is_refused(sysfs):
    card = Card.find(sysfs.root, "pf0")
    (card.path / "sriov_numvfs").write_text("3\n")
    (card.path / "sriov_totalvfs").unlink()
    sysfs.add_link(card.path, "pf0b")
    several, vfs, no_sriov = card.obstacles("sriov")
    assert ("several links" in several, "has 3 VFs" in vfs, "not a PF" in no_sriov) == (True, True, True)


def test_an_rdma_device_is_found_by_name_and_refused_while_it_is_open(sysfs, tmp_path):
    function = sysfs.add_pf("gone", bus=2, vfs=0)
    (function / "net").rename(tmp_path / "net")
    for folder in (function / "infiniband_verbs/uverbs3", function / "infiniband/efa_0", tmp_path / "proc/42/fd"):
        folder.mkdir(parents=True)
    (sysfs.root / "class/infiniband/efa_0").mkdir(parents=True)
    (sysfs.root / "class/infiniband/efa_0/device").symlink_to(function)
    card = Card.find(sysfs.root, "efa_0")
    assert (card.link, card.address, list(card.obstacles("netdev", tmp_path / "proc"))) == (None, "0000:02:00.0", [])

    (tmp_path / "proc/42/fd/5").symlink_to("/dev/infiniband/uverbs3")
    [obstacle] = card.obstacles("netdev", tmp_path / "proc")
    assert "process 42" in obstacle


@pytest.mark.variation
def test_the_suite_runs_restores_the_link_and_prints_a_summary(sysfs):
    ip("link set pf0 mtu 1400 down alias spare")
    before = without_index(host_links())
    card = f"Card(Path({str(sysfs.root)!r}), 'pf0', None)"
    script = f"from tests.hardware.__main__ import *; sys.exit(run_suite({card}, 'netdev', ['link'], {TESTS!r}))"
    done = subprocess.run([sys.executable, "-c", script], cwd=ROOT, capture_output=True, text=True, check=False)

    assert done.returncode == 0, done.stdout + done.stderr
    summary = done.stdout.partition("### Contract suite: netdev")[2]
    for line in ("driver: veth", "link: 2 passed, 0 failed, 1 skipped", "not all tests", "is as it was found"):
        assert line in summary
    assert without_index(host_links()) == before
