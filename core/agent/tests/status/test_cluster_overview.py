"""``dragoman status --cluster``."""

import asyncio
import datetime as dt
import gc
import os
import sys
import weakref

import pytest

from dragoman.cli.cluster_objects import ClusterObjects
from dragoman.cli.commands import status as status_command
from dragoman.cli.commands.status import screen
from dragoman.cli.formats import plain
from dragoman.cli.status.cluster_overview import node_overview, overview
from dragoman_kit.nodes import NodeState
from dragoman_testkit.sandbox.apiserver import ApiServer


def slice_of(generation, *devices):
    return {"spec": {"pool": {"name": "n", "generation": generation}, "devices": devices}}


def claim(name, reason="NotAttached", **result):
    entry = {"driver": "d", "conditions": [{"type": "NetworkReady", "status": "False", "reason": reason}]}
    allocation = {"devices": {"results": [{"driver": "d", "pool": "n", **result}]}}
    return {"metadata": {"namespace": "ns", "name": name}, "status": {"allocation": allocation, "devices": [entry]}}


def test_usage_counts_the_scarcest_capacity_and_neither_old_slices_nor_admin_access():
    capacity = {"links": {"value": "100"}, "bandwidth": {"value": "10G"}}
    shared = {"name": "s", "allowMultipleAllocations": True, "capacity": capacity}
    found = ClusterObjects(
        slices=[slice_of(2, shared, {"name": "x"}), slice_of(1, {"name": "old"})],
        claims=[
            claim("a", "LinkLost", device="s", consumedCapacity={"links": "1", "d/bandwidth": "5G"}),
            claim("b", device="x", adminAccess=True),
        ],
    )
    result = overview(found, "d")
    assert plain(result.pools) == [{"name": "", "devices": 2, "inUse": 1, "unhealthy": 0, "percentUsed": 25}]
    assert [problem.message for problem in result.problems] == ["claim ns/a: LinkLost"]
    assert f"[{'#' * 5}{'.' * 15}]" in "".join(screen(result))


def test_one_problem_on_many_nodes_is_one_line_without_control_characters():
    status = {"observedGeneration": 1, "problems": [{"reason": "EmptyPool", "message": "\x1b[2J", "advice": ""}]}
    configs = [{"metadata": {"name": name, "generation": 1}, "status": status} for name in "abcde"]
    (line,) = [line for line in screen(overview(ClusterObjects(node_configs=configs), "d")) if "EmptyPool" in line]
    assert line.endswith(r"node a, b, c and 2 more: \x1b[2J")


@pytest.mark.variation
async def test_watch_outlives_an_api_error_and_shows_the_next_state(tmp_path):
    async with ApiServer() as server, asyncio.timeout(120):
        server.faults.fail(503, path="resourceslices")
        server.faults.fail(403, path="pods")
        (tmp_path / "s.yaml").write_text(f"kubernetes: {{server: '{server.url}'}}")
        env = {**os.environ, "DRAGOMAN_CONFIG": str(tmp_path / "s.yaml")}
        command = (sys.executable, "-m", "dragoman", "status", "--cluster", "--watch")
        process = await asyncio.create_subprocess_exec(*command, env=env, stdout=asyncio.subprocess.PIPE)
        try:
            assert b"Unreachable" in await process.stdout.readuntil(b"you may not list pods")
        finally:
            process.kill()
            await process.communicate()


def test_watch_frees_what_a_round_has_read_before_the_next(monkeypatch):
    class Reader:
        """Refers to itself, as a reader does through its cached results."""

        def __init__(self):
            self.cache = [self]

    readers = weakref.WeakSet()

    def read():
        reader = Reader()
        readers.add(reader)
        gc.collect(0)  # The reader survives the collections during a long round.
        return overview(ClusterObjects(), "d")

    def interrupt(_seconds):
        raise KeyboardInterrupt

    monkeypatch.setattr(status_command.time, "sleep", interrupt)
    with pytest.raises(KeyboardInterrupt):
        status_command._watch(read, 5, "json")
    assert not readers


def test_only_the_drivers_health_taint_counts_as_unhealthy():
    devices = [{"name": key, "taints": [{"key": key, "effect": "NoSchedule"}]} for key in ("d/unhealthy", "d/reserved")]
    assert overview(ClusterObjects(slices=[slice_of(1, *devices)]), "d").pools[0].unhealthy == 1


def ago(seconds):
    return (NOW - dt.timedelta(seconds=seconds)).isoformat()


def said(*reasons, age=0, pod=""):
    problems = [{"reason": reason, "message": "why"} for reason in reasons]
    return {"podUID": pod, "renewTime": ago(age), "validSeconds": 40, "problems": problems}


def report(status, driver="d", **more):
    return {"spec": {"nodeName": "n", "driver": driver}, "status": status | more}


def pod(uid, *, ready=True, state="running", node="n", component="agent", **container):
    return {
        "metadata": {"namespace": "own", "name": uid, "uid": uid, "labels": {"app.kubernetes.io/component": component}},
        "spec": {"nodeName": node, "containers": [container]},
        "status": {
            "conditions": [{"type": "Ready", "status": str(ready)}],
            "containerStatuses": [{"state": {state: {}}}],
        },
    }


def lease(age, holder="x", namespace="own"):
    return {"metadata": {"namespace": namespace}, "spec": {"holderIdentity": holder, "renewTime": ago(age)}}


NOW = dt.datetime(2030, 1, 1, tzinfo=dt.UTC)
HEALTHY = {"metadata": {"name": "n", "generation": 1}, "status": {"observedGeneration": 1, "devices": {"published": 1}}}
CONTROLLER = pod("c", component="controller")
OTHER_DRIVER = [{"name": "DRAGOMAN_DRIVER_NAME", "value": "other"}]
CASES = {
    "no NodeConfig": ({"reports": [report(said("EmptyPool"))]}, ["EmptyPool"]),
    "another driver": (
        {"reports": [report(said("X"), "other")], "pods": [pod("a", ready=False, env=OTHER_DRIVER)]},
        [],
    ),
    "expired": ({"reports": [report(said("EmptyPool", age=41))], "node_configs": [HEALTHY]}, ["AgentDown"]),
    "pod deleted": ({"reports": [report(said(pod="a"))], "node_configs": [HEALTHY]}, ["AgentDown"]),
    "pods unreadable": ({"reports": [report(said(pod="a"))], "unreadable": ["pods"]}, ["Forbidden"]),
    "crash loop": (
        {
            "reports": [report(said(pod="a"), candidate=said("StartFailed", pod="a", age=99))],
            "pods": [pod("a", ready=False, state="waiting")],
        },
        ["PodNotReady", "AgentDown", "StartFailed"],
    ),
    "unready": (
        {"reports": [report(said("NotRegistered", pod="a"))], "pods": [pod("a", ready=False)]},
        ["PodNotReady", "NotRegistered"],
    ),
    "rolled back to a release": ({"reports": [report(said("X", pod="a", age=999))], "pods": [pod("b")]}, []),
    "bad update withdrawn": (
        {"reports": [report(said(pod="a"), candidate=said("StartFailed", pod="b"))], "pods": [pod("a")]},
        [],
    ),
    "stopped rollout": (
        {
            "reports": [
                report(
                    said("UpgradeBlocked", "RestartRequired", "EmptyPool", pod="a"),
                    candidate=said("UpgradeBlocked", "PluginMissing", pod="b"),
                ),
                {"spec": {"nodeName": "m", "driver": "d"}, "status": said("RestartRequired", pod="c")},
            ],
            "pods": [pod("a"), pod("b", ready=False), pod("c", node="m")],
        },
        ["UpgradeBlocked", "EmptyPool"],
    ),
    "old failure beside a live agent": ({"reports": [report(said(), candidate=said("StartFailed", age=41))]}, []),
    "never started": ({"reports": [report({}, candidate=said("StartFailed", age=999))]}, ["StartFailed"]),
    "released agent, alive": ({"node_configs": [HEALTHY], "pods": [pod("a")]}, []),
    "released agent, no pod": ({"node_configs": [HEALTHY], "pods": [pod("a", node="m")]}, ["AgentDown"]),
    "released agent, no slices": ({"node_configs": [HEALTHY], "slices": []}, ["AgentDown", "NoDevices"]),
    "no devices": ({"reports": [report(said())], "slices": []}, []),
    "no devices and no report": ({"pods": [pod("a")], "slices": []}, []),
    "no devices, expired": ({"reports": [report(said(age=41))], "slices": []}, ["AgentDown"]),
    "no devices, pod deleted": ({"reports": [report(said(pod="a"))], "slices": []}, ["AgentDown"]),
    "only another driver": ({"reports": [report(said(), "other")], "slices": []}, ["NoDevices"]),
    "leader": ({"leases": [lease(3)], "pods": [CONTROLLER]}, []),
    "controller killed": ({"leases": [lease(11)]}, ["NoController"]),
    "controller stopped": ({"leases": [lease(1, holder="")]}, ["NoController"]),
    "a tenant's lease": ({"leases": [lease(1, namespace="tenant")], "pods": [CONTROLLER]}, ["NoLeaderElection"]),
    "election turned off": ({"pods": [pod("c", component="controller", args=["--no-leader-elect"])]}, []),
}


@pytest.mark.parametrize(("objects", "reasons"), CASES.values(), ids=CASES)
def test_a_status_is_believed_only_while_its_writer_lives(objects, reasons):
    found = ClusterObjects(**{"slices": [slice_of(1, {"name": "x"})], **objects}, read_at=NOW)
    assert [problem.reason for problem in overview(found, "d").problems] == reasons


def test_a_node_that_reports_nothing_is_named():
    lines = screen(overview(ClusterObjects(slices=[slice_of(1, {"name": "x"})]), "d"))
    assert "No report from node n" in "".join(lines)


def test_an_agent_that_an_uninstall_has_stopped_is_one_problem_with_the_way_back():
    idle = pod("b", ready=False)
    idle["metadata"]["annotations"] = {"dragoman.dev/spec-before-uninstall": "{}"}
    idle["metadata"]["ownerReferences"] = [{"kind": "DaemonSet", "name": "agents"}]
    (problem,) = overview(ClusterObjects(reports=[report(said(pod="a"))], pods=[idle], read_at=NOW), "d").problems
    assert "stopped for an uninstall" in problem.message
    assert problem.advice.endswith("--undo --namespace own --daemonset agents")


@pytest.mark.parametrize(
    ("reported", "count"),
    [
        ({"message": "xyzzy", "facts": {"claimUID": "u"}}, 1),
        ({"message": "claim shop/c: xyzzy", "facts": {"claimUID": "its predecessor"}}, 2),
        ({"message": "claim shop/c: no lease"}, 1),
    ],
)
def test_a_failing_claim_is_added_unless_its_node_is_known_to_report_it(reported, count):
    key = {"driver": "d", "pool": "n", "device": "d0"}
    failed = {"type": "NetworkReady", "status": "False", "reason": "AttachFailed", "message": "no lease"}
    status = {
        "allocation": {"devices": {"results": [key | {"request": "r"}]}},
        "devices": [key | {"conditions": [failed]}],
    }
    claim = {"metadata": {"namespace": "shop", "name": "c", "uid": "u"}, "status": status}
    reports = [report(said(), problems=[{"reason": "ClaimFailing", **reported}])]
    found = overview(ClusterObjects(claims=[claim], reports=reports, read_at=NOW), "d")
    assert [each.reason for each in found.problems] == ["ClaimFailing"] * count


def test_a_reports_notes_are_shown_with_their_node():
    found = ClusterObjects(reports=[report(said(), notes=["blocked"])], read_at=NOW)
    assert overview(found, "d").notes == ("node n: blocked",)


RENEWAL = {"f:renewTime": {}}


def recorded(body, *entries):
    """Add ``managedFields``, from each manager's age and fields."""
    managed = [{"time": ago(age), "fieldsV1": fields} for age, fields in entries]
    return body | {"metadata": body.get("metadata", {}) | {"managedFields": managed}}


@pytest.mark.parametrize(("claimed", "age", "reasons"), [(120, 1, []), (-120, 50, ["NoController", "AgentDown"])])
def test_heartbeats_are_as_old_as_the_server_has_recorded(claimed, age, reasons):
    others = (0, {"f:metadata": {"f:labels": {}}}), (0, {"f:status": {"f:candidate": RENEWAL}})
    reports = [recorded(report(said(age=claimed)), *others, (age, {"f:status": RENEWAL}))]
    leases = [recorded(lease(claimed), (age, {"f:spec": RENEWAL}))]
    problems = overview(ClusterObjects(reports=reports, leases=leases, read_at=NOW, has_server_time=True), "d").problems
    assert [problem.reason for problem in problems] == reasons
    assert "clock" not in str(problems)


@pytest.mark.parametrize(
    ("entries", "has_server_time"),
    [
        ([], True),
        ([(120, {"f:status": RENEWAL})], False),
        ([(0, {"f:status": RENEWAL | {"f:candidate": RENEWAL}})], True),
    ],
    ids=["no managedFields", "no Date", "one entry for the agent and its candidate"],
)
def test_the_clocks_are_named_if_two_were_compared(entries, has_server_time):
    reports = [recorded(report(said(age=120)), *entries)]
    found = ClusterObjects(reports=reports, leases=[lease(120)], read_at=NOW, has_server_time=has_server_time)
    problems = overview(found, "d").problems
    assert [problem.reason for problem in problems if "clock" in problem.message] == ["NoController", "AgentDown"]


def unreachable(*names):
    return {name: NodeState(name=name, ready="Unknown") for name in names}


@pytest.mark.parametrize("age", [0, 999])
def test_a_node_that_is_down_has_one_problem_in_place_of_its_symptoms(age):
    found = ClusterObjects(
        reports=[report(said("EmptyPool", pod="a", age=age))],
        pods=[pod("a", ready=False), pod("c", ready=False, component="controller")],
        leases=[lease(60)],
        claims=[claim("a", "LinkLost", device="x")],
        down_nodes=unreachable("n", "without-dragoman"),
        read_at=NOW,
    )
    for view in (overview(found, "d"), node_overview(found, "d", "n")):
        (problem,) = view.problems
        assert problem.reason == "NodeDown"
        assert problem.message.startswith("node n: not ready and unreachable")
        assert "is off, and only then run: kubectl taint node n node.kubernetes.io/out-of-service=" in problem.advice
    assert "the controller has not moved" in overview(found, "d").problems[0].message


def test_nodes_that_are_down_share_a_problem_and_hide_nothing_of_other_nodes():
    pods = [pod(name, ready=False, node=name) for name in "xyz"]
    down, other = overview(ClusterObjects(pods=pods, down_nodes=unreachable("x", "y")), "d").problems
    assert "kubectl taint node NAME " in down.advice
    assert other.message == "not ready: pod own/z on z"


@pytest.mark.parametrize("ready", [True, False])
def test_the_right_to_list_nodes_is_missed_only_if_one_may_be_down(ready):
    view = overview(ClusterObjects(pods=[pod("a", ready=ready)], down_nodes=None), "d")
    assert ("you may not list nodes" in "".join(view.notes)) is not ready
