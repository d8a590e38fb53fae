"""The reader of NodeReports, on reports that are whole, old or damaged."""

from datetime import UTC, datetime, timedelta

import pytest

from dragoman_kit.causes import NodeCauses
from dragoman_kit.reports import Facts, NodeReport, ReportedProblem

WRITTEN = datetime(2026, 1, 1, tzinfo=UTC)
EMPTY_POOL = {"reason": "EmptyPool", "message": "pool fast is empty", "advice": "fill it", "facts": {"pool": "fast"}}
STATUS = {
    "podUID": "old",
    "renewTime": WRITTEN.isoformat(),
    "validSeconds": 60,
    "problems": [EMPTY_POOL],
    "notes": ["a note"],
    "links": ["eth0"],
    "unhealthy": [{"cause": "no carrier", "facts": {"reason": "NoCarrier"}, "devices": ["nic0"]}],
    "withheld": [{"cause": "no pool matches it", "entries": ["lab"]}],
    "chain": {"managers": [{"type": "dummy"}]},
    "candidate": {"podUID": "new", "renewTime": WRITTEN.isoformat(), "validSeconds": 10},
}
PARTS = {
    "podUID": lambda report: report.pod_uid == "old",
    "renewTime": lambda report: report.is_written,
    "validSeconds": lambda report: report.valid_seconds == 60,
    "problems": lambda report: ("pool", "fast") in report.causes.absent,
    "notes": lambda report: report.notes == ("a note",),
    "links": lambda report: report.causes.links == {"eth0"},
    "unhealthy": lambda report: [cause.reason for cause in report.causes.unhealthy.values()] == ["NoCarrier"],
    "withheld": lambda report: "lab" in report.causes.withheld,
    "chain": lambda report: report.chain is not None and report.chain.managers[0].type == "dummy",
    "candidate": lambda report: report.candidate is not None and report.candidate.pod_uid == "new",
}
"""For each key of the status, whether a report has its content."""


def body(node="a", driver="d", **changes):
    return {"spec": {"nodeName": node, "driver": driver}, "status": STATUS | changes}


@pytest.mark.parametrize("junk", [None, "text", 1.5, [7], [{"cause": 7}], {"managers": 7, "\udcff": 7}], ids=ascii)
@pytest.mark.parametrize("key", STATUS)
def test_a_malformed_part_hides_no_other_part(key, junk):
    report = NodeReport.of(body(**{key: junk}))
    assert [part for part, is_read in PARTS.items() if not is_read(report)] == [key]


def test_a_malformed_report_hides_no_other_node():
    bodies = [{}, {"spec": 7}, body(node=7), body("b") | {"status": 7}, body("c", driver="other"), body("e")]
    assert {report.node: report.is_written for report in NodeReport.all_in(bodies, "d")} == {"b": False, "e": True}


def test_a_malformed_problem_keeps_its_valid_fields_and_is_never_dropped():
    damaged = {"reason": "ClaimFailing", "message": "it fails", "advice": 7, "facts": {"claimUID": "u"}}

    partial, unreadable, whole = NodeReport.of(body(problems=[damaged, 7, EMPTY_POOL])).problems

    assert partial == ReportedProblem(reason="ClaimFailing", message="it fails", facts=Facts(claim_uid="u"))
    assert (unreadable.reason, "cannot be read" in unreadable.message) == ("Unknown", True)
    assert (str(whole), whole.facts) == ("pool fast is empty; fill it", Facts(pool="fast"))


def test_keys_of_a_later_release_are_ignored():
    problem = EMPTY_POOL | {"later": 1, "facts": {"pool": "fast", "later": 1}}
    assert NodeReport.of(body(problems=[problem], later=1)) == NodeReport.of(body())


@pytest.mark.parametrize(
    ("seconds", "expired"), [(10, (False, False)), (11, (False, True)), (60, (False, True)), (61, (True, True))]
)
def test_each_agents_report_expires_after_its_own_time(seconds, expired):
    report, now = NodeReport.of(body()), WRITTEN + timedelta(seconds=seconds)
    assert (report.has_expired(now), report.candidate.has_expired(now)) == expired


def test_the_api_servers_record_of_the_write_overrides_the_nodes_clock():
    now = WRITTEN + timedelta(hours=1)
    managed = {"managedFields": [{"time": now.isoformat(), "fieldsV1": {"f:status": {"f:renewTime": {}}}}]}
    by_server, by_node = NodeReport.of(body() | {"metadata": managed}), NodeReport.of(body())

    assert (by_server.has_expired(now), by_node.has_expired(now)) == (False, True)
    assert not by_server.clock_caveat(has_server_time=True)
    assert "clock" in by_server.clock_caveat(has_server_time=False)
    assert "clock" in by_node.clock_caveat(has_server_time=True)


def test_a_controller_reads_the_same_causes_and_a_heartbeat_does_not_change_them():
    assert NodeCauses.of(body(renewTime="2026-02-02T00:00:00Z"), "d") == NodeReport.of(body()).causes
