"""A standby's link, for the kinds of link that need the lab's kernel."""

import pytest

from dragoman_kit.pod import muting_obstacle
from dragoman_testkit import netns
from tests.lab.features import EGRESS_HOOK, needs
from tests.lab.hardware import sh
from tests.lab.sriov import vfs
from tests.support.standby_links import Lan, check_probe, check_questions, check_silence_and_takeover

CHECKS = pytest.mark.parametrize(
    "check",
    [
        check_silence_and_takeover,
        *(pytest.param(each, marks=pytest.mark.extended) for each in (check_probe, check_questions)),
    ],
)


@needs(EGRESS_HOOK)
@CHECKS
@pytest.mark.parametrize("kind", ["ipvlan", pytest.param("vlan", marks=pytest.mark.extended)])
def test_a_standby_on_a_stacked_link(kind, check):
    with netns.private_host(), netns.pod() as pod:
        lan = Lan(kind, pod)
        try:
            check(lan)
        finally:
            lan.client.end()


@needs(EGRESS_HOOK)
@CHECKS
@pytest.mark.extended
def test_a_standby_on_a_vf(nics, check):
    vfs.create(1)
    sh("ip link set virt0 down; ip link set virt0 name switch")
    with netns.pod() as pod:
        lan = Lan("pf0v0", pod)
        try:
            check(lan)
        finally:
            lan.client.end()


@pytest.mark.extended
def test_a_kernel_without_the_egress_hook_is_recognized():
    assert ("CONFIG_NETFILTER_EGRESS" in muting_obstacle()) != EGRESS_HOOK.present()
