"""Which links a starting agent deletes because a crash has left them without a tag."""

import pytest

from dragoman.linux.abandoned_links import delete_abandoned_links
from dragoman_kit.host import tags
from dragoman_kit.netlink import Netlink
from dragoman_testkit import netns as namespaces

pytestmark = pytest.mark.kernel

FIRST, SECOND = tags.staging_name("made/first"), tags.staging_name("made/second")


@pytest.fixture
def host():
    with namespaces.private_host(), Netlink() as netlink:
        yield netlink


def names(host):
    return {link.name for link in host.links()} - {"lo"}


def no_wait(_seconds):
    pass


def test_only_a_link_with_a_staging_name_and_no_alias_is_deleted(host):
    similar = {"drg0", "drg0123456789xy", SECOND}
    for name in (FIRST, *similar):
        host.add_link(name, "ifb")
    host.set_link(host.link(SECOND).index, ifalias="an administrator's")

    delete_abandoned_links(no_wait)

    assert names(host) == similar


def test_a_start_without_an_unfinished_link_does_not_wait(host):
    host.add_link("eth1", "ifb")
    host.set_link(host.link("lo").index, ifname=FIRST)  # like a NIC, the loopback link has no kind
    waits = []

    delete_abandoned_links(waits.append)

    assert waits == []


def test_the_links_that_another_driver_is_creating_stay(host):
    host.add_link(FIRST, "ifb")

    def other_driver(_seconds):
        host.set_link(host.link(FIRST).index, ifalias="dragoman:made/first", ifname="made0")
        host.add_link(SECOND, "ifb")

    delete_abandoned_links(other_driver)

    assert names(host) == {"made0", SECOND}


def test_a_link_that_went_with_another_does_not_save_the_rest(host):
    host.add_link(FIRST, "veth", peer=SECOND)
    host.add_link(tags.staging_name("made/third"), "ifb")

    delete_abandoned_links(no_wait)

    assert names(host) == set()
