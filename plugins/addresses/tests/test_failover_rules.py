"""When a holder has failed, which standby succeeds it, and what the controller writes. Time is virtual."""

from dataclasses import replace

import pytest

from dragoman_addresses.controller._failover import rules
from dragoman_addresses.controller._failover.facts import Cause, Memory, Observed, Standby
from dragoman_addresses.controller._failover.rules import HolderState, Notice
from dragoman_addresses.controller._link_roles import FixedLink, fixed_links
from dragoman_addresses.controller._namespace_pods import PodRecord
from dragoman_addresses.model import _failover
from dragoman_addresses.model._reservations import FIXED, Holder, Owner, new_reservation
from dragoman_addresses.model.spec import StoredPool
from dragoman_kit.annotations import PoolRecord, with_record
from dragoman_kit.claims import HolderReport
from dragoman_kit.nodes import NodeState
from dragoman_kit.pools.holders import FAILOVER_ANNOTATION
from tests.objects.addresses import address_pool, claim, with_fixed

READY = PodRecord(uid="p", is_ready=True)
UNREADY = PodRecord(uid="p")
ENDING = replace(READY, is_terminating=True)
LINK = FixedLink(
    reservation="r",
    claim="c",
    node="a",
    pod="p",
    pod_uid="p",
    has_role=True,
    is_standby=False,
    is_muted=False,
    works=True,
)
MUTED, DEAD = replace(LINK, is_muted=True), replace(LINK, is_muted=True, works=False)
NO_ROLE, LIMITED = replace(LINK, has_role=False), replace(LINK, is_rate_limited=True)
DOWN, NOT_READY = NodeState(name="a", ready="Unknown"), NodeState(name="a", ready="False")


def holder(**changes):
    return replace(HolderState(seconds=3, pod=READY, link=LINK, node=NodeState(name="a", ready="True")), **changes)


def standby(uid, pod=READY, created="", answers=None, node="b"):
    return Standby(replace(LINK, pod_uid=uid, node=node), replace(pod, uid=uid, created=created), answers)


@pytest.mark.parametrize(
    ("state", "cause", "timeout", "is_displaced"),
    [
        (holder(), None, 3, False),
        (holder(link=None), None, 3, False),
        (holder(pod=UNREADY), Cause.UNREADY, 3, False),
        (holder(pod=None), Cause.TERMINATING, 3, False),
        (holder(pod=ENDING), Cause.TERMINATING, 3, False),
        (holder(link=DEAD), Cause.LINK_DEAD, 3, False),
        (holder(link=MUTED), Cause.STILL_MUTED, 15, True),
        (holder(link=MUTED, seconds=20), Cause.STILL_MUTED, 20, True),
        (holder(node=DOWN), Cause.NODE_NOT_READY, 0, True),
        (holder(node=NOT_READY), Cause.NODE_NOT_READY, 3, True),
        (holder(node=None), Cause.NODE_NOT_READY, 3, True),
        (holder(node=DOWN, link=NO_ROLE), Cause.NODE_NOT_READY, 0, False),
        (holder(node=DOWN, link=NO_ROLE, pod=None), Cause.NODE_NOT_READY, 0, True),
        (holder(node=DOWN, link=NO_ROLE, pod=ENDING), Cause.NODE_NOT_READY, 0, True),
        (holder(answers=False), Cause.SILENT, 0, True),
        (holder(answers=False, link=None), Cause.SILENT, 0, True),
        (holder(answers=False, node=DOWN), Cause.NODE_NOT_READY, 0, True),
        (holder(answers=False, node=NOT_READY), Cause.SILENT, 0, True),
        (holder(answers=False, link=MUTED), Cause.STILL_MUTED, 15, True),
        (holder(answers=False, link=NO_ROLE), None, 3, False),
        (holder(answers=False, link=LIMITED), None, 3, False),
        (holder(answers=False, link=LIMITED, node=DOWN), Cause.NODE_NOT_READY, 0, True),
        (holder(seconds=0, pod=UNREADY), Cause.UNREADY, 10, False),
        (holder(seconds=0, pod=UNREADY, returns=2), Cause.UNREADY, 40, False),
        (holder(seconds=0, pod=UNREADY, returns=2000), Cause.UNREADY, 3600, False),
        (holder(seconds=0, pod=UNREADY, node=DOWN), Cause.UNREADY, 10, False),
        (holder(seconds=0, pod=ENDING, link=DEAD, node=DOWN, answers=False), None, 10, False),
        (holder(seconds=0, pod=None), None, 10, False),
    ],
)
def test_a_failure_has_a_cause_and_a_timeout(state, cause, timeout, is_displaced):
    assert (state.cause, state.timeout, state.is_displaced) == (cause, timeout, is_displaced)


@pytest.mark.parametrize(
    ("reported", "is_limited"),
    [
        ({"consumedCapacity": {"links": "1"}}, False),
        ({"consumedCapacity": {"links": "1", "bandwidth": "1M"}}, True),
        ({"config": {"rateLimit": {"ingress": 100_000}}}, True),
    ],
)
def test_a_claim_shows_whether_its_link_has_a_rate_limit(reported, is_limited):
    body = with_fixed(claim("dns", "192.0.2.53/24", pool="lan"), "active")
    body["status"]["devices"][0]["data"] |= reported

    assert [link.is_rate_limited for link in fixed_links(body)] == [is_limited]


@pytest.mark.parametrize(
    ("history", "since"),
    [
        ({0: "unready", 20: "unready"}, 0),
        ({0: "unready", 10: "ready", 11: "unready", 20: "unready"}, 11),
        ({0: "crashed", 10: "ready", 11: "unready", 31: "ready", 33: "crashed"}, 0),
        ({0: "crashed", 10: "ready", 20: "ready", 40: "crashed"}, 40),
        ({0: "crashed", 10: "ready", 40: "unready", 41: "ready", 42: "unready"}, 42),
    ],
)
def test_readiness_starts_the_wait_again_unless_it_is_a_moment_of_a_crash_loop(history, since):
    pods = {"ready": READY, "unready": UNREADY, "crashed": replace(UNREADY, is_crashing=True)}
    failure = None
    for now, state in history.items():
        failure = rules.failure_after(failure, holder(seconds=30, pod=pods[state]), now)
    assert failure.since == since


@pytest.mark.parametrize(
    ("state", "standbys", "expected"),
    [
        (holder(pod=UNREADY), [standby("x", UNREADY)], None),
        (holder(pod=UNREADY), [standby("x", created="2"), standby("y", created="1")], "x"),
        (holder(pod=UNREADY), [standby("x", created="2"), standby("named", created="1")], "named"),
        (holder(pod=UNREADY), [standby("x"), standby("named", UNREADY)], "x"),
        (holder(pod=UNREADY), [standby("missed", created="2"), standby("x", created="1")], "x"),
        (holder(pod=UNREADY), [standby("missed")], "missed"),
        (holder(link=MUTED), [standby("missed")], None),
        (holder(link=MUTED), [standby("named")], "named"),
        (holder(node=DOWN), [standby("x", UNREADY, "2"), standby("y", created="1")], "y"),
        (holder(node=DOWN), [standby("x", UNREADY)], "x"),
        (holder(node=DOWN, answers=True), [standby("x", UNREADY)], None),
        (holder(node=DOWN, answers=True), [standby("x")], "x"),
        (holder(node=DOWN, pod=UNREADY, seconds=0), [standby("x", UNREADY)], None),
        (holder(node=NOT_READY), [standby("x", UNREADY)], None),
        (holder(answers=False), [standby("x", UNREADY, answers=False), standby("y")], "x"),
    ],
)
def test_the_successor_is_the_best_standby_that_can_serve(state, standbys, expected):
    chosen = rules.choose(standbys, state, named="named", missed={"missed", "named"})
    assert (chosen and chosen.link.pod_uid) == expected


@pytest.mark.parametrize(
    ("standbys", "present", "expected"),
    [
        ([standby("x", node="a")], "", ""),
        ([standby("x"), standby("y")], "x", "x"),
        ([standby(name, node=name) for name in "xyz"], "xy", "xy"),
        ([standby("x", UNREADY, node="x"), standby("y", node="y"), standby("z", node="z")], "xy", "yz"),
    ],
)
def test_two_standbys_on_other_nodes_ask_the_holder(standbys, present, expected):
    assert rules.choose_askers(standbys, "a", tuple(present)) == tuple(expected)


class Service:
    """One address, whose pods are named after their nodes. The pod ``a`` is the first holder."""

    def __init__(self, standbys="b", seconds=3):
        names = "a" + standbys
        self.seconds, self.memory, self.now = seconds, Memory(), 0.0
        self.pods = {name: replace(READY, uid=name) for name in names}
        self.nodes = {name: NodeState(name=name, ready="True") for name in names}
        self.links = {name: replace(LINK, claim=name, node=name, pod=name, pod_uid=name) for name in names}
        self.reservation = new_reservation("r", "lan", "shop", Owner(kind=FIXED, name="192.0.2.53"), device="")
        self.notices, self.completed, self.writes = [], [], 0
        for name in standbys:
            self.role(name, "standby")
        self.take("a")
        self.wait(0)

    @property
    def observed(self):
        links = tuple(self.links.values())
        return Observed(
            reservation=self.reservation, seconds=self.seconds, links=links, pods=self.pods, nodes=self.nodes
        )

    @property
    def state(self):
        """The holder and the successor."""
        return "".join(each.pod for each in self.reservation.holders), _failover.successor(self.reservation)

    def wait(self, seconds):
        """Run a pass now, after each write, and whenever the rules ask for one. Returns ``state``."""
        end = self.now + seconds
        while True:
            memory = rules.remember(self.observed, self.memory, self.now)
            decision = rules.decide(self.observed, memory, self.now)
            self.memory = decision.memory
            self.notices += [decision.notice[0]] if decision.notice else []
            self.completed += [decision.completed] if decision.completed else []
            if decision.write:
                self.reservation = decision.write
                self.writes += 1
                assert self.writes < 100
            elif decision.wake_at is not None and decision.wake_at <= end:
                self.now = decision.wake_at
            else:
                self.now = end
                return self.state

    def ready(self, **pods):
        self.pods |= {name: replace(self.pods[name], is_ready=ready) for name, ready in pods.items()}

    def role(self, name, role, *, works=True):
        muting = {"is_standby": role == "standby", "is_muted": role != "active"}
        self.links[name] = replace(self.links[name], works=works, **muting)

    def report(self, name, *, answers, nonce=""):
        report = HolderReport(nonce or self.reservation.body["spec"]["nonce"], answers)
        self.links[name] = replace(self.links[name], holder_report=report)

    def take(self, name):
        taker = Holder(node=name, lease=name, pod=name, pod_uid=name)
        self.reservation = _failover.without_successor(self.reservation).with_holders([taker])

    def hand_over(self, old, new):
        self.role(old, "standby")
        self.reservation = self.reservation.with_holders(())
        assert self.wait(0)[0] == ""
        self.take(new)
        self.role(new, "active")


def test_an_idle_address_is_marked_once():
    service = Service("bcd")

    assert service.wait(86400) == ("a", "")
    assert (service.writes, _failover.read(service.reservation)) == (
        1,
        _failover.Failover(seconds=3, askers=("c", "d")),
    )


def test_an_unready_holder_gives_way_after_the_wait_unless_it_recovers():
    service = Service()
    service.ready(a=False)
    assert (service.wait(2.9), service.wait(0.2)) == (("a", ""), ("a", "b"))

    service.ready(a=True)
    assert service.wait(0) == ("a", "")
    assert (_failover.fails_over(service.reservation), service.completed) == (True, [])


@pytest.mark.parametrize("obstacle", ["unready", "terminating", "ended", "carrier", "node"])
def test_a_standby_that_cannot_serve_is_reported_once_and_named_as_soon_as_it_can(obstacle):
    service = Service()
    healthy = service.pods["b"], service.links["b"], service.nodes["b"]
    service.ready(a=False, b=obstacle != "unready")
    service.role("b", "standby", works=obstacle != "carrier")
    service.pods["b"] = replace(service.pods["b"], is_terminating=obstacle == "terminating")
    service.nodes["b"] = NodeState(name="b", ready=str(obstacle != "node"))
    if obstacle == "ended":
        del service.pods["b"]
    assert (service.wait(100), service.wait(100), service.notices) == (("a", ""), ("a", ""), [Notice.BLOCKED])

    service.pods["b"], service.links["b"], service.nodes["b"] = healthy
    assert service.wait(0) == ("a", "b")


@pytest.mark.parametrize("has_ended", [False, True])
def test_a_holder_that_ends_before_its_replacement_is_ready_is_not_reported(has_ended):
    service = Service()
    service.ready(b=False)
    service.pods["a"] = replace(service.pods["a"], is_terminating=True)
    if has_ended:
        del service.pods["a"]

    assert (service.wait(100), service.notices) == (("a", ""), [])


def test_the_wait_begins_only_when_there_is_a_standby():
    service = Service()
    service.role("b", "active")
    service.ready(a=False)
    assert (service.wait(60), service.notices) == (("a", ""), [])

    service.role("b", "standby")
    assert (service.wait(2.9), service.wait(0.2)) == (("a", ""), ("a", "b"))


def test_a_successor_is_withdrawn_without_a_report_when_all_links_are_gone():
    service = Service()
    service.ready(a=False)
    assert service.wait(3) == ("a", "b")

    service.links.clear()
    assert (service.wait(0), service.notices) == (("a", ""), [Notice.NAMED])


@pytest.mark.parametrize(("ready", "is_confirmed"), [({}, True), ({"a": True}, False), ({"b": False}, False)])
def test_a_move_is_confirmed_only_if_a_fresh_read_leads_to_it_too(ready, is_confirmed):
    service = Service()
    service.ready(a=False)
    service.wait(0)
    decision = rules.decide(service.observed, service.memory, 3)

    service.ready(**ready)
    assert rules.is_confirmed(decision, service.observed, service.memory, 3) is is_confirmed


def test_a_holder_that_does_not_name_its_pod_is_known_by_its_link():
    service = Service()
    service.reservation = service.reservation.with_holders([Holder(node="a", lease="a", pod="", pod_uid="")])
    assert [link.pod for link in service.observed.waiting] == ["b"]

    del service.links["a"]
    assert service.observed.waiting == []


@pytest.mark.parametrize("seconds", [0, 3])
def test_a_released_address_keeps_its_successor_until_it_is_taken(seconds):
    service = Service(seconds=seconds)
    service.ready(a=False)
    service.wait(10)

    service.reservation = service.reservation.with_holders(())
    assert service.wait(0) == ("", "b")
    assert _failover.askers(service.reservation) == (("b",) if seconds else ())


def test_a_free_address_that_fails_over_keeps_its_mark():
    service = Service()
    service.reservation = service.reservation.with_holders(())

    service.wait(0)

    assert _failover.seconds(service.reservation) == 3


def test_a_move_counts_with_its_first_cause():
    service = Service()
    service.ready(a=False)
    service.wait(3)
    service.nodes["a"] = DOWN
    assert service.wait(0) == ("", "b")

    service.take("b")
    service.role("b", "active")
    service.wait(0)
    assert service.completed == [Cause.UNREADY]


def test_a_move_counts_once_the_successor_answers():
    service = Service()
    service.nodes["a"] = DOWN
    mac = service.reservation.mac
    assert service.wait(0) == ("", "b")
    assert service.reservation.mac != mac

    service.take("b")
    service.wait(60)
    assert service.completed == []

    service.role("b", "active")
    service.wait(0)
    service.wait(0)
    assert service.completed == [Cause.NODE_NOT_READY]


def test_a_holder_that_mutes_itself_gets_its_full_time_although_a_successor_is_named():
    service = Service()
    service.role("a", "unconfirmed", works=False)
    assert service.wait(4) == ("a", "b")

    service.role("a", "unconfirmed")
    assert (service.wait(14.9), service.wait(0.2)) == (("a", "b"), ("", "b"))


def test_a_holders_time_to_unmute_counts_from_its_muting():
    service = Service()
    service.wait(100)

    service.role("a", "unconfirmed")
    assert (service.wait(14.9), service.wait(0.2)) == (("a", ""), ("", "b"))


def test_a_new_holder_gets_its_full_time_and_is_not_named_again_if_it_stays_muted():
    service = Service()
    service.ready(a=False)
    service.wait(10)
    service.hand_over("a", "b")
    service.role("b", "standby")
    service.ready(a=True)
    assert (service.wait(14.9), service.wait(0.2)) == (("b", ""), ("", "a"))

    service.take("a")
    assert service.wait(100) == ("a", "")


def test_a_successor_that_has_not_taken_over_is_named_again_only_after_a_pause():
    service = Service()
    service.ready(a=False)
    service.wait(3)

    service.hand_over("a", "a")

    assert (service.wait(9.9), service.wait(0.2), service.completed) == (("a", ""), ("a", "b"), [])
    assert Notice.BLOCKED not in service.notices


def test_a_restarted_controller_keeps_the_successor_and_reports_an_agent_that_does_not_release():
    service = Service("bc")
    service.ready(a=False, c=False)
    service.wait(3)
    service.ready(c=True)
    service.seconds, service.memory, service.notices = 3600, Memory(), []
    service.now += 100  # so that a delay counted from time 0 would already be over

    assert (service.wait(14.9), service.notices) == (("a", "b"), [])
    assert (service.wait(60), service.notices) == (("a", "b"), [Notice.DELAYED])


def test_without_failover_a_mark_lasts_for_one_move_and_the_wait_doubles_on_each_return():
    service = Service(seconds=0)
    for old, new, wait in (("a", "b", 10), ("b", "a", 10), ("a", "b", 20), ("b", "a", 20), ("a", "b", 40)):
        service.ready(**{old: False, new: True})
        service.wait(wait - 0.1)
        assert _failover.read(service.reservation) is None

        assert service.wait(0.2) == (old, new)
        assert not _failover.fails_over(service.reservation)
        service.hand_over(old, new)
    assert _failover.read(service.reservation) is None


@pytest.mark.parametrize("ending", ["recovers", "an older agent takes it", "the successor is gone"])
def test_a_mark_for_one_move_is_removed(ending):
    service = Service(seconds=0)
    service.ready(a=False)
    assert service.wait(10) == ("a", "b")

    if ending == "recovers":
        service.ready(a=True)
    elif ending == "an older agent takes it":
        service.hand_over("a", "b")
        service.reservation = service.reservation.with_annotation(FAILOVER_ANNOTATION, "{}")
    else:
        service.reservation = service.reservation.with_holders(())
        del service.links["b"]

    service.wait(0)
    assert _failover.read(service.reservation) is None


def test_silence_releases_the_address_at_once_for_the_standby_that_reports_it():
    service = Service("bc")
    service.report("b", answers=False, nonce="of an earlier holder")
    assert service.wait(60) == ("a", "")

    service.report("c", answers=True)
    service.report("b", answers=False)
    assert service.wait(0) == ("", "b")


def test_silence_does_not_count_while_the_holder_confirms_its_address_nor_just_afterwards():
    service = Service()
    service.role("a", "unconfirmed")
    service.report("b", answers=False)
    assert service.wait(14) == ("a", "")

    service.role("a", "active")
    assert (service.wait(4.9), service.wait(0.2)) == (("a", ""), ("", "b"))


def test_an_unready_standby_waits_while_the_holder_of_an_unreachable_node_answers():
    service = Service("bc")
    service.report("c", answers=True)
    service.ready(a=False, b=False, c=False)
    service.nodes["a"] = DOWN
    assert service.wait(60) == ("a", "")

    service.report("c", answers=False)
    assert service.wait(0) == ("", "c")


def test_nothing_is_written_while_a_holder_is_being_prepared():
    service = Service("", seconds=0)
    del service.links["a"]
    service.seconds = 3

    service.wait(60)

    assert service.writes == 0


@pytest.mark.parametrize(
    ("links", "seconds"),
    [([LINK], 0), ([replace(MUTED, is_standby=True)], 3), ([LINK, replace(LINK, node="dead")], 3)],
    ids=["a holder alone", "a standby", "a displaced holder that may return"],
)
def test_an_address_whose_item_is_gone_fails_over_while_another_pod_has_it(links, seconds):
    pool = StoredPool.of(address_pool("lan", {"cidr": "192.0.2.0/24"})).pool
    reservation = new_reservation("r", "lan", "shop", Owner(kind=FIXED, name="192.0.2.53"), device="")
    marked = _failover.recorded(reservation, _failover.Failover(seconds=3))

    assert rules.failover_seconds(marked, pool, links) == seconds


@pytest.mark.parametrize(
    ("others", "links", "seconds"),
    [
        ([], [LINK], 3),
        (["192.0.2.54"], [LINK], 0),
        (["192.0.2.54"], [LINK, replace(MUTED, is_standby=True)], 3),
    ],
    ids=["before the first standby", "no pod can stand by", "a standby outlasts the edit"],
)
def test_an_address_fails_over_if_its_item_allows_standbys_or_has_one(others, links, seconds):
    item = {"namespace": "shop", "podLabels": {"app": "dns"}, "addresses": ["192.0.2.53", *others]}
    body = address_pool("lan", {"cidr": "192.0.2.0/24"}, fixed=[item])
    pool = StoredPool.of(with_record(body, PoolRecord(failover_seconds=3))).pool
    reservation = new_reservation("r", "lan", "shop", Owner(kind=FIXED, name="192.0.2.53"), device="")

    assert rules.failover_seconds(reservation, pool, links) == seconds


def test_nothing_fails_over_without_a_pool_or_behind_a_virtual_machine():
    pool = StoredPool.of(address_pool("lan", {"cidr": "192.0.2.0/24"})).pool
    reservation = new_reservation("r", "lan", "shop", Owner(kind=FIXED, name="192.0.2.53"), device="")
    marked = _failover.recorded(reservation, _failover.Failover(seconds=3))
    of_guest = marked.with_holders([Holder(node="b", lease="l", pod="launcher", pod_uid="u", instance="vm-uid")])
    links = (replace(MUTED, is_standby=True),)

    assert (rules.failover_seconds(marked, None, links), rules.failover_seconds(of_guest, pool, links)) == (0, 0)
    assert Observed(reservation=of_guest, seconds=0, links=links, nodes={}).waiting == []
