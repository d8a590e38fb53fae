"""A returning link is offered to its network daemon. The test plays that part; the lab runs the real ones."""

import subprocess
import time
from concurrent.futures import ThreadPoolExecutor

import pytest

from dragoman_hookspecs import Link, Parameters
from dragoman_kit.netlink import Netlink
from dragoman_kit.pod import move_back, move_in, snapshot
from dragoman_testkit.netns import Pod

pytestmark = [pytest.mark.kernel, pytest.mark.usefixtures("nic")]

PROFILE = """
    ip link set eth1 up
    ip route add 192.0.2.0/24 dev eth1 proto kernel metric 100
    ip address add 192.0.2.{host}/24 broadcast + dev eth1 noprefixroute
"""


def sh(script: str) -> str:
    return subprocess.check_output(["sh", "-ec", script], text=True)


def lend(pod: Pod) -> dict:
    sh(PROFILE.format(host=5) + "ip route add 10.0.0.0/8 via 192.0.2.1; ip address add 192.0.2.77/32 dev eth1")
    saved = snapshot(Link(name="eth1", identity="mac:02:00:00:00:00:01"))
    move_in(saved, Parameters(), pod.netns)
    return saved


def shown() -> tuple[list[str], str]:
    return sorted(sh("ip -4 -brief address show eth1").split()[2:]), sh("ip route show 10.0.0.0/8").strip()


def test_its_profile_wins_and_what_was_added_by_hand_returns(host: Netlink, pod: Pod) -> None:
    saved = lend(pod)
    with ThreadPoolExecutor(1) as thread:
        returned = thread.submit(move_back, saved, pod.netns)
        while not (host.link("eth1") or returned.done()):
            time.sleep(0.01)
        sh(PROFILE.format(host=6))
        assert returned.result()
    assert shown() == (["192.0.2.6/24", "192.0.2.77/32"], "10.0.0.0/8 via 192.0.2.1 dev eth1")


def test_without_it_the_snapshot_is_restored(pod: Pod) -> None:
    move_back(lend(pod), pod.netns)
    assert shown() == (["192.0.2.5/24", "192.0.2.77/32"], "10.0.0.0/8 via 192.0.2.1 dev eth1")
