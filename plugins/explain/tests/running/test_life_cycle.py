"""Pods whose phase is Running although they do not run: they cannot end, or their containers are held back."""

from datetime import UTC, datetime, timedelta

import pytest

from plugins.explain.tests.cluster_folder import DRIVER, event, run, save
from plugins.explain.tests.live_cluster import cluster, connecting
from plugins.explain.tests.running_pod import FULL, link, node_report, world

DELETED = {"deletionTimestamp": "2020-01-01T00:00:30Z"}
IN_GRACE_PERIOD = {"deletionTimestamp": "2999-01-01T00:00:00Z"}
ENDED = {"terminated": {"reason": "Unknown"}}
GUARDED = {"waiting": {"reason": "CreateContainerError", "message": f"unresolvable CDI devices {DRIVER}/guard=x"}}


def failing(reason, claim="uid-mine"):
    return node_report({"reason": reason, "message": "xyzzy", "advice": "plugh", "facts": {"claimUID": claim}})


def pod_with(state=None, phase="Running", **metadata):
    web, claim, *others = world(link("192.0.2.7/24"), **metadata)
    claim["metadata"]["uid"] = "uid-mine"
    web["status"]["phase"] = phase
    web["status"]["containerStatuses"][0]["state"] = state or {"running": {}}
    return [web, claim, *others]


@pytest.fixture
def explain(tmp_path):
    def answer(*objects):
        result = run("pod/web", "-f", save(tmp_path / "dump.yaml", *objects), "--driver", DRIVER)
        return result.exit_code, result.stdout.removeprefix("pod default/web: ")

    return answer


@pytest.mark.parametrize(
    ("objects", "code", "start"),
    [
        ([*pod_with(**DELETED), failing("ClaimFailing")], 3, "cannot end on node node-a, because xyzzy"),
        ([*pod_with(**DELETED), failing("ClaimFailing", "another")], 0, "terminating on node node-a"),
        ([*pod_with(**DELETED), failing("LinkPluginFailing")], 0, "terminating on node node-a"),
        ([*pod_with(GUARDED, **DELETED), failing("ClaimFailing")], 3, "cannot end on node node-a, because xyzzy"),
        ([*pod_with(GUARDED, **IN_GRACE_PERIOD), failing("ClaimFailing")], 3, "terminating on node node-a, but"),
        (pod_with(GUARDED, "Pending", **DELETED), 0, "terminating on node node-a"),
        ([*pod_with(ENDED), failing("ClaimFailing")], 3, "stuck on node node-a because xyzzy"),
        ([*pod_with(ENDED), failing("PrepareFailed")], 3, "stuck on node node-a because xyzzy"),
        (
            [*pod_with(ENDED), event("FailedPrepareDynamicResources", "xyzzy")],
            3,
            "stuck on node node-a because its dev",
        ),
        ([*pod_with({"waiting": {}}, "Pending"), failing("PrepareFailed")], 3, "stuck on node node-a because xyzzy"),
        (pod_with(GUARDED), 3, "stuck because containers are held back"),
    ],
)
def test_a_pod_that_does_not_run_is_called_neither_running_nor_healthy(explain, objects, code, start):
    exit_code, text = explain(*objects)
    assert (exit_code, text[: len(start)]) == (code, start)
    assert "health: healthy" not in text


def test_the_devices_are_not_blamed_for_a_container_that_crashes(explain):
    code, text = explain(*pod_with({"waiting": {"reason": "CrashLoopBackOff"}}))
    assert (code, text.splitlines()[0]) == (0, "on node node-a, but none of its containers is running")
    assert "CrashLoopBackOff" in text


def test_the_finalizers_of_a_deleted_pod_are_named(explain):
    assert "example.com/backup" in explain(*pod_with(ENDED, "Failed", finalizers=["example.com/backup"], **DELETED))[1]


def test_a_failure_that_has_not_reached_the_claims_status_is_shown(explain):
    assert explain(*pod_with(), failing("ClaimFailing"))[1].startswith("running on node node-a, but xyzzy")


def test_a_lost_link_is_unhealthy_although_its_device_has_no_taint(explain):
    web, claim, *others = pod_with()
    lost = {"type": "NetworkReady", "status": "False", "reason": "LinkLost", "message": "xyzzy"}
    claim["status"]["devices"][0]["conditions"] = [lost]
    assert "health: unhealthy, xyzzy" in explain(web, claim, *others)[1]


def test_the_link_of_another_pod_with_the_same_claim_is_not_shown_as_its_own(explain):
    web, claim, *others = world(link("192.0.2.7/24", data={"attachment": {"podUID": "uid-db"}}))
    claim["status"]["reservedFor"].append({"resource": "pods", "name": "db", "uid": "uid-db"})
    _, text = explain(web, claim, *others)
    assert ("is in another pod" in text.splitlines()[0], "192.0.2.7" in text) == (True, False)


def explain_live(age, server_time=None, **metadata):
    """The agent renewed its report ``age`` ago, for an hour."""
    web, claim, devices, *_ = pod_with(**metadata)
    report = node_report(FULL | {"facts": {"podUIDs": ["uid-web"]}})
    report["status"] |= {"renewTime": (datetime.now(UTC) - age).isoformat(), "validSeconds": 3600}
    server = cluster(resourceslices=[devices], resourceclaims=[claim], **{"namespaces/default/pods": [web]})
    server.lists["/apis/dragoman.dev/v1alpha1/nodereports"] = [report]
    server.server_time = server_time
    return run("pod/web", "--driver", DRIVER, connect=connecting(server)).output


@pytest.mark.parametrize(("minutes", "is_believed"), [(30, True), (90, False)])
def test_a_report_is_believed_until_it_expires(minutes, is_believed):
    text = explain_live(timedelta(minutes=minutes))
    assert ("its table is full" in text, "health: healthy" in text) == (is_believed, is_believed), text
    assert ("its agent has stopped reporting, or a clock is off" in text) is not is_believed


def test_a_report_is_believed_although_the_users_clock_is_ahead():
    day = timedelta(days=1)
    assert "health: healthy" in explain_live(day, server_time=datetime.now(UTC) - day)


def test_a_pod_cannot_end_without_its_agent():
    assert "cannot end on node node-a, because the agent" in explain_live(timedelta(days=1), **DELETED)
