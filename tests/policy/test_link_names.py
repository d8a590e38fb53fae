"""A link's name is chosen by the pod's author. Whatever it is, the rules filter that link and no other."""

import random
import string

import pytest

from dragoman_hookspecs import rules
from dragoman_kit import netns as kit_netns
from dragoman_kit.netlink import Netlink
from dragoman_policy._nftables import Nftables
from dragoman_policy._node.addresses import Addresses
from dragoman_policy._node.base_chains import link_tables
from dragoman_policy._node.link_filter import LinkFilter
from dragoman_policy._node.ruleset import compile_ruleset
from dragoman_policy._policy import Direction
from dragoman_testkit import netns
from tests.policy import packets

pytestmark = [pytest.mark.kernel, pytest.mark.nftables, pytest.mark.variation]

SPECIAL = ["a\\*", "a*", "*", "\\*", "a\\", "abcdefghijklmn*", "@net", "@link", "sctp", "tcp", "drop", "1", '"', "$x"]
DENY_ALL = link_tables(compile_ruleset(dict.fromkeys(Direction, ())), Addresses(), allow_icmp=False)


def generated(count):
    choices = random.Random(1)
    alphabet = "ab1" + "*\\@" * 4 + string.punctuation
    names = ("".join(choices.choices(alphabet, k=choices.choice([1, 2, 3, 5, 14, 15]))) for _ in range(count))
    return [each for each in names if not rules.interface_name(each)]


def similar(name):
    """Return the names that it would also mean as a pattern, or without its escapes."""
    found = {name.replace("\\", ""), name.rstrip("*")[:14] + "x", name[:-1]} - {name}
    return sorted(each for each in found if not rules.interface_name(each))


def can_send(pod, index, name):
    with packets.inside(pod.path), Netlink() as netlink:
        netlink.set_link(index, up=False)
        netlink.set_link(index, ifname=name)
        netlink.set_link(index, up=True)
    with packets.open_socket(pod.path, "192.0.2.1") as sender:
        try:
            sender.sendto(b"?", ("192.0.2.2", 9))
        except PermissionError:
            return False
    return True


def test_the_rules_filter_exactly_the_link_with_the_name():
    with netns.pod() as made:
        pod = kit_netns.identify(made.netns.path)
        setup = "link add near index 7 type veth peer name far\nlink set far up\naddress add 192.0.2.1/24 dev near"
        packets.run(pod.path, "ip", "-batch", "-", text=setup)
        for name in SPECIAL + generated(40):
            # A new agent, which has only the kernel to learn from.
            link_filter = LinkFilter(Nftables("nft"), "0" * 32, had_rules=False, is_new=False)
            link_filter.write(pod, name, DENY_ALL, {}, earlier_ports=(), in_use=True)
            assert [each for each in (name, *similar(name)) if not can_send(pod, 7, each)] == [name]
            link_filter.write(pod, name, DENY_ALL, {}, earlier_ports=(), in_use=True)
            packets.run(pod.path, "nft", "add table ip other; delete table ip other")
            assert (link_filter.read(pod).links, link_filter.damage) == ({name}, "")
