"""The probe during a prepare, for the kinds of link that need the lab's kernel."""

import pytest

from dragoman_hookspecs import Link
from dragoman_kit.host import identity
from dragoman_kit.netlink import Netlink
from dragoman_testkit import netns
from tests.lab.hardware import sh
from tests.lab.sriov import vfs
from tests.support.early_probes import check_free_address, check_taken_address, create_link

pytestmark = pytest.mark.extended

CASES = pytest.mark.parametrize("address", ["192.0.2.10/24", "2001:db8::10/64"])
KINDS = pytest.mark.parametrize("kind", ["ipvlan", "vlan"])


@KINDS
@CASES
def test_a_stacked_link_probes_once(kind, address):
    with netns.private_host(), netns.pod() as pod:
        check_free_address(create_link(kind), pod, address)


@KINDS
@CASES
def test_a_stacked_link_finds_a_machine(kind, address):
    with netns.private_host():
        check_taken_address(create_link(kind), address)


def test_a_vf_finds_a_machine_and_probes_once(nics):
    vfs.create(1)
    sh("ip link set virt0 up; ip link add switch up link virt0 type macvlan mode passthru")
    with Netlink() as netlink:
        link = Link(name="pf0v0", identity=identity.identify(netlink.link("pf0v0")))

    check_taken_address(link, "2001:db8::11/64")
    with netns.pod() as pod:
        check_free_address(link, pod, "192.0.2.10/24")
