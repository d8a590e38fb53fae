"""When a holder has failed, and which standby succeeds it."""

from dataclasses import replace

import pytest

from dragoman_addresses._pod import Pod
from dragoman_addresses.controller._failover.pods import PodState
from dragoman_addresses.controller._failover.rules import Cause, FailureTimer, HolderState, Standby, choose
from dragoman_addresses.controller._link_roles import FixedLink
from dragoman_kit.nodes import NodeState

READY = PodState(is_ready=True, is_terminating=False)
UNREADY = PodState(is_terminating=False)
GONE = PodState()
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
DOWN = NodeState(name="a", ready="Unknown")


def holder(**changes):
    return replace(HolderState(pod=READY, link=LINK, node=NodeState(name="a", ready="True")), **changes)


def standby(uid, pod=READY, created=""):
    return Standby(replace(LINK, pod_uid=uid), replace(pod, created=created))


@pytest.mark.parametrize(
    ("state", "cause", "timeout", "is_displaced"),
    [
        (holder(), None, 3, False),
        (holder(link=None), None, 3, False),
        (holder(pod=UNREADY), Cause.UNREADY, 3, False),
        (holder(pod=GONE), Cause.TERMINATING, 3, False),
        (holder(link=replace(LINK, works=False, is_muted=True)), Cause.LINK_DEAD, 3, False),
        (holder(link=replace(LINK, is_muted=True)), Cause.STILL_MUTED, 15, True),
        (holder(node=DOWN), Cause.NODE_NOT_READY, 0, True),
        (holder(node=NodeState(name="a", ready="False")), Cause.NODE_NOT_READY, 3, True),
        (holder(node=None), Cause.NODE_NOT_READY, 3, True),
        (holder(node=DOWN, link=replace(LINK, has_role=False)), Cause.NODE_NOT_READY, 0, False),
        (holder(node=DOWN, link=replace(LINK, has_role=False), pod=GONE), Cause.NODE_NOT_READY, 0, True),
    ],
)
def test_a_failure_has_a_cause_and_a_timeout(state, cause, timeout, is_displaced):
    assert (state.cause, state.timeout(3), state.is_displaced) == (cause, timeout, is_displaced)


@pytest.mark.parametrize(
    ("history", "expected"),
    [
        ({0: "unready", 20: "unready"}, 20),
        ({0: "unready", 10: "ready", 11: "unready", 20: "unready"}, 9),
        ({0: "crashed", 10: "ready", 11: "unready", 31: "ready", 33: "crashed"}, 33),
        ({0: "crashed", 10: "ready", 20: "ready", 40: "crashed"}, 0),
        ({0: "crashed", 10: "ready", 40: "unready", 41: "ready", 42: "unready"}, 0),
        ({0: "crashed", 35: "ready"}, None),
    ],
)
def test_readiness_starts_the_wait_again_unless_it_is_a_moment_of_a_crash_loop(history, expected):
    timer = FailureTimer()
    lengths = [
        timer.update(now, has_failed=state != "ready", is_crashing=state == "crashed", recovery=30)
        for now, state in history.items()
    ]
    assert lengths[-1] == expected


@pytest.mark.parametrize(
    ("state", "standbys", "expected"),
    [
        (holder(pod=UNREADY), [standby("x", UNREADY)], None),
        (holder(pod=UNREADY), [standby("x", created="2"), standby("y", created="1")], "x"),
        (holder(pod=UNREADY), [standby("x", created="2"), standby("named", created="1")], "named"),
        (holder(pod=UNREADY), [standby("x"), standby("named", UNREADY)], "x"),
        (holder(pod=UNREADY), [standby("missed", created="2"), standby("x", created="1")], "x"),
        (holder(pod=UNREADY), [standby("missed")], "missed"),
        (holder(link=replace(LINK, is_muted=True)), [standby("missed")], None),
        (holder(node=DOWN), [standby("x", UNREADY, "2"), standby("y", created="1")], "y"),
        (holder(node=DOWN), [standby("x", UNREADY), standby("y", GONE)], "x"),
        (holder(node=NodeState(name="a", ready="False")), [standby("x", UNREADY)], None),
    ],
)
def test_the_successor_is_the_best_standby_that_can_serve(state, standbys, expected):
    chosen = choose(standbys, state, named="named", missed={"missed"})
    assert (chosen and chosen.link.pod_uid) == expected


@pytest.mark.parametrize(
    ("metadata", "status", "expected"),
    [
        ({}, {}, READY),
        ({"uid": "other"}, {}, GONE),
        ({"deletionTimestamp": "2026-01-01T00:00:00Z"}, {}, GONE),
        ({}, {"phase": "Failed"}, GONE),
        ({}, {"conditions": []}, UNREADY),
        ({}, {"containerStatuses": [{"restartCount": 2, "state": {"running": {}}}]}, READY),
        (
            {},
            {"conditions": [], "containerStatuses": [{"restartCount": 2, "state": {"waiting": {}}}]},
            replace(UNREADY, is_crashing=True),
        ),
    ],
)
def test_a_pod_is_ready_only_if_it_is_the_same_one_and_is_not_ending(metadata, status, expected):
    ready = {"conditions": [{"type": "Ready", "status": "True"}]}
    pod = Pod.of({"metadata": {"uid": "p"} | metadata, "status": ready | status})
    assert PodState.of(pod, "p") == expected
