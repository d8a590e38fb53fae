"""How problems become events and a NodeReport, and how many writes that takes."""

import msgspec
import pytest

from dragoman.kube.client.access import Access
from dragoman.kube.client.rest import KubeClient
from dragoman.model.devices.pools import PoolConfig, PoolFilter
from dragoman.model.problems import BlockingProblem
from dragoman.settings import Settings
from dragoman.status.chain import Pools, diagnose
from dragoman.status.manager_progress import ManagerFacts
from dragoman.status.node_report.client import NodeReportClient
from dragoman.status.node_report.report import NodeReportWriter
from dragoman.status.problems import Persistence, ProblemEvents, node_subject, summary
from dragoman_kit.reports import Facts, ReportedProblem
from dragoman_testkit.sandbox.apiserver import ApiServer
from tests.fakes.clock import VirtualClock


def problem(reason="EmptyPool", message="why", **more):
    return ReportedProblem(reason=reason, message=message, **more)


@pytest.fixture
def clock():
    return VirtualClock()


@pytest.fixture
async def api():
    async with ApiServer() as server:
        server.create({"apiVersion": "v1", "kind": "Node", "metadata": {"name": "n"}})
        yield server


@pytest.fixture
async def agent(api, clock):
    async with KubeClient(Access(server=api.url)) as client:
        reports = NodeReportClient(client, node="n", driver="d")
        yield lambda pod: NodeReportWriter(reports, clock, lambda: Settings(pod_uid=pod))


def status(api):
    return api.get("nodereports", "n.d")["status"]


async def requests_in(seconds, api, clock, write):
    before = len(api.requests)
    for second in range(0, seconds, 2):
        await write(second)
        await clock.advance(2)
    return len(api.requests) - before


@pytest.mark.parametrize("in_pod", [True, False])
async def test_the_report_shows_whether_the_agent_runs_in_a_pod_under_the_key_of_the_crd(api, agent, in_pod):
    diagnosis = diagnose(ManagerFacts(plugins=(), sections={}, in_pod=in_pod), Pools(), Pools())

    await agent("a").write([], diagnosis=diagnosis)

    assert status(api)["chain"]["inPod"] is in_pod


async def test_a_report_that_a_restore_has_undone_is_written_once_within_a_minute(api, clock, agent):
    writer = agent("a")
    await writer.write([])
    backup = api.snapshot()
    await writer.write([problem()])
    api.restore(backup)

    writer.repeat_soon()

    assert await requests_in(64, api, clock, lambda _: writer.write([problem()])) == 1
    assert [shown["reason"] for shown in status(api)["problems"]] == ["EmptyPool"]


async def test_an_agent_in_a_pod_writes_every_five_minutes_and_at_once_for_a_new_reason(api, clock, agent):
    writer = agent("a")
    await writer.write([])
    assert (
        api.get("nodereports", "n.d")["metadata"]["ownerReferences"][0]["uid"]
        == api.get("nodes", "n")["metadata"]["uid"]
    )
    assert await requests_in(610, api, clock, lambda _: writer.write([])) == 2
    await writer.write([problem(message='got {"password": "hunter2"}')])
    assert status(api)["conditions"][0]["reason"] == "EmptyPool"
    assert "hunter2" not in str(status(api))
    assert await requests_in(60, api, clock, lambda second: writer.write([problem(message=f"try {second}")])) <= 6
    await writer.write([])
    assert (status(api)["problems"], status(api)["conditions"][0]["status"]) == ([], "True")


async def test_a_candidate_leaves_the_active_report_alone_and_stays_until_a_new_agent_is_active(api, clock, agent):
    old = agent("old")
    await old.write([problem()])
    await agent("bad").write_candidate([problem("StartFailed")])
    old.forget()
    await old.write([problem()])
    assert (status(api)["podUID"], status(api)["candidate"]["podUID"]) == ("old", "bad")
    await agent("new").write([])
    assert "candidate" not in status(api)


async def test_a_missing_right_is_a_problem_and_is_retried_slowly(api, clock, agent):
    had, never_had = agent("a"), agent("b")
    await had.write([])
    api.faults.forbid("nodereports")
    assert await requests_in(600, api, clock, lambda _: never_had.write([])) < 12
    await had.write([problem()])
    assert (had.problem.reason, never_had.problem.reason) == ("ReportFailed", "ReportFailed")
    api.faults.clear()
    await clock.advance(10)
    await had.write([problem()])
    assert (had.problem, len(status(api)["problems"])) == (None, 1)


async def test_events_are_few_and_only_for_what_lasts(clock):
    events = []
    problems = ProblemEvents(node_subject("n"), events.append, clock)
    problems.announce([problem("Brief")])
    for second in range(20):
        problems.announce([problem(message=f"try {second}"), problem("ClaimFailing", facts=Facts(claim_uid="uid"))])
        await clock.advance(1)
    problems.announce([])
    assert [each.reason for each in events] == ["EmptyPool", "EmptyPool", "ProblemResolved"]


async def test_claims_that_each_fail_for_a_moment_are_no_lasting_problem(clock):
    persistence, stuck, other = (
        Persistence(clock),
        problem("ClaimFailing", facts=Facts(claim_uid="stuck")),
        problem("PluginFailed"),
    )
    for second in range(5):
        shown = persistence.filter([other, stuck, problem("ClaimFailing", facts=Facts(claim_uid=str(second)))], 2.5)
        assert shown == ([other, stuck] if second > 2.5 else [other])
        await clock.advance(1)


async def test_each_pool_is_reported_once_it_stays_empty_whatever_the_cause(clock):
    def pool_problems(pools):
        return diagnose(ManagerFacts(plugins=(), sections={}), Pools(pools), Pools()).pool_problems

    persistence = Persistence(clock)
    assert persistence.filter(list(pool_problems([PoolConfig(name="old")])), 2.5) == []
    await clock.advance(3)
    old, new = pool_problems([PoolConfig(name=name, filter=PoolFilter()) for name in ("old", "new")])
    assert persistence.filter([old, new], 2.5) == [old]
    await clock.advance(3)
    assert persistence.filter([old, new], 2.5) == [old, new]


def test_many_problems_of_one_reason_do_not_hide_another():
    problems = [*(problem("ClaimFailing", str(number)) for number in range(50)), problem()]
    assert [each.reason for each in summary(problems, 3)] == ["ClaimFailing", "ClaimFailing", "EmptyPool"]
    assert "only 3 of 51 problems" in summary(problems, 3)[-1].message


def test_the_summary_of_a_blocking_problem_equals_what_is_read_back():
    blocking = BlockingProblem(reason="NetnsNotVisible", message="why", advice="mount it")
    stored = msgspec.json.decode(msgspec.json.encode([blocking]), type=tuple[ReportedProblem, ...])
    assert summary([blocking], 3) == stored
