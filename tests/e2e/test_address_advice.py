"""Each reason to wait for an address has advice that starts the pod, and harms no other.

The rows of a test run side by side, each on a Network of its own, because a claim waits 10 s before it reports.
"""

import itertools
import json
import re
from collections.abc import Callable
from typing import NamedTuple

import pytest

from tests.e2e.setups.terminal import terminal
from tests.e2e.setups.waiting_pods import Site, dragoman, kubectl

pytestmark = [pytest.mark.kernel, pytest.mark.variation]

_NUMBERS = itertools.count(1)


def deleted_node(site):
    site.fix()
    site.leave_on_remote_node()
    site.create(site.waiter)


def unreachable_node(site):
    site.make_unreachable()
    deleted_node(site)


def moved_address(site):
    site.fix("old")
    site.start(site.holder, "old")
    site.fix("new")
    site.create(site.waiter)


def other_machine(site):
    site.fix()
    site.start(site.holder, "old")
    # A link that Dragoman does not know stands for the machine.
    commands = f"ip link add printer link {site.name} up type macvlan mode bridge"
    site.node.exec(site.holder, "sh", "-c", f"{commands} && ip address add {site.wanted}/24 dev printer")
    site.create(site.waiter)


def stable_address_on_deleted_node(site):
    site.network(stable=True)
    site.waiter += "-0"
    site.create(site.waiter, labels={"statefulset.kubernetes.io/pod-name": site.waiter})
    site.node.until(lambda: site.address_of(site.waiter))
    site.remove(site.waiter)
    site.node.until(lambda: not site.reservations()[0].holders)
    site.leave_on_remote_node(*site.reservations())
    site.node.apply(site.pods[site.waiter])


def requested_address_on_deleted_node(site):
    site.allow_requests()
    site.leave_block_on_remote_node()
    site.create(site.waiter, requested=site.wanted)


def requested_address_in_use(site):
    site.allow_requests()
    site.start(site.holder, requested=site.wanted)
    site.create(site.waiter, requested=site.wanted)


def address_fixed_while_in_use(site):
    site.network()
    site.start(site.holder, "old")
    site.wanted = site.address_of(site.holder)
    site.fix()
    site.create(site.waiter)


def moved_from_another_namespace(site):
    site.node.apply({"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": "payroll"}})
    site.fix(namespace="payroll")
    site.start(site.holder, namespace="payroll")
    site.fix()
    site.create(site.waiter)


def second_replica(site):
    site.fix()
    site.start(site.holder)
    site.create(site.waiter)


def update_without_standby(site):
    site.fix()
    site.start(site.holder, revision="one")
    site.create(site.waiter, revision="two", securityContext={"capabilities": {"add": ["NET_ADMIN"]}})


def standby_for_moved_address(site):
    site.fix("old", failoverSeconds=3)
    site.start(site.holder, "old")
    site.fix("new")
    site.create(site.waiter)


def other_link_on_deleted_node(site):
    other = Site(site.node, next(_NUMBERS))
    other.fix()
    other.leave_on_remote_node()
    site.fix()
    site.create(site.waiter, also=other)


class Row(NamedTuple):
    cause: Callable[[Site], None]
    words: str
    """What explain says."""
    in_event: str = ""
    """What the event says, if that differs."""
    is_problem: bool = True
    """Whether status reports the pod."""


USUAL = [
    Row(deleted_node, "was deleted, and still has the fixed address"),
    Row(moved_address, "no longer entitled"),
    Row(other_machine, "is already used by"),
]
FURTHER = [
    Row(stable_address_on_deleted_node, "was deleted, and still has the stable address"),
    Row(requested_address_on_deleted_node, "was deleted, and still has the requested address"),
    Row(other_link_on_deleted_node, "was deleted, and still has the fixed address"),
    Row(requested_address_in_use, "is in use by pod default/"),
    Row(address_fixed_while_in_use, "no longer entitled"),
    Row(moved_from_another_namespace, "in use by pod payroll/", "in use by a pod of another namespace"),
    Row(second_replica, "to run both"),
    Row(update_without_standby, "it cannot stand by, because its container app has NET_ADMIN"),
    Row(standby_for_moved_address, "no longer entitled", "stands by", is_problem=False),
    Row(unreachable_node, "is not ready and unreachable, and still has"),
]


@pytest.fixture
def node():
    with terminal("Ctrl-C") as running:
        running.until(running.devices)
        yield running


def first_advice(explained):
    """Return the first line of advice, or else the message that the headline quotes."""
    found = re.search(r"(?:would help:|->) (.*)", explained)
    return found[1] if found else explained.splitlines()[0]


@pytest.mark.parametrize("rows", [USUAL, pytest.param(FURTHER, marks=pytest.mark.extended)], ids=["usual", "further"])
def test_the_first_advice_starts_the_pod_and_harms_no_other(node, rows, subtests):
    sites = [(row, Site(node, next(_NUMBERS))) for row in rows]
    for row, site in sites:
        row.cause(site)
    for row, site in sites:
        node.until(lambda row=row, site=site: (row.in_event or row.words) in site.events())
    others = {(site, name): site.address_of(name) for _, site in sites for name in site.pods if name != site.waiter}

    def problems():
        found = json.loads(dragoman(node, "status", "--cluster", "-o", "json"))["problems"]
        return [f"{problem['message']}; {problem['advice']}" for problem in found]

    # A node that is down is a problem of its own, which names no pod.
    named = [site.remote if row.cause is unreachable_node else site.waiter for row, site in sites if row.is_problem]
    shown = []
    node.until(lambda: shown.extend(problems()) or all(name in str(shown) for name in named))

    followed = []
    for row, site in sites:
        with subtests.test(row.cause.__name__):
            explained = dragoman(node, "explain", "pod", site.waiter)
            advice = first_advice(explained)
            assert row.words in explained
            assert ("taint" in explained + site.events()) == (row.cause is unreachable_node)
            assert "payroll" not in site.events()
            assert "AddressPool" not in explained + site.events()
            if row.is_problem and row.cause is not other_machine:
                assert any(advice in problem for problem in shown), (advice, shown)
                assert row.in_event or advice in site.events()
            others.pop((site, site.follow(advice)), None)
            followed.append((site, advice))

    for site, advice in followed:
        node.until(lambda site=site: site.address_of(site.waiter))
        if late := re.search("kubectl (patch|delete) .*", advice):
            assert not kubectl(node, late[0]), "the command changes nothing once the address has a new holder"
    assert {(site, name): site.address_of(name) for site, name in others} == others
