"""A container in CrashLoopBackOff, because its link came late after a reboot or because it crashes."""

import pytest

from plugins.explain.tests.cluster_folder import DRIVER, event, run, save
from plugins.explain.tests.running_pod import link, world

GUARD = f"Error: CDI device injection failed: unresolvable CDI devices {DRIVER}/guard=x"
BY_NRI = "Error: failed to get NRI adjustment: container c of pod default/web waits for mv-net1: no DHCP lease"
HELD_BACK = "stuck on node node-a because container c was held back until its devices were attached"
STILL_RAISED = "its crash back-off is still raised"


def at(minute):
    return f"2026-01-01T00:0{minute}:00Z"


def backing_off(*, started=0, finished=1, reason="Unknown", restarts=0, backoff="5m0s"):
    web, *others = world(link("192.0.2.7/24"))
    message = f"back-off {backoff} restarting failed container=c pod=web_default(uid-web)"
    web["status"]["containerStatuses"][0] |= {
        "state": {"waiting": {"reason": "CrashLoopBackOff", "message": message}},
        "lastState": {"terminated": {"reason": reason, "startedAt": at(started), "finishedAt": at(finished)}},
        "restartCount": restarts,
    }
    return [web, *others]


def about(container, reason, message, minute):
    body = event(reason, message, minute)
    body["involvedObject"]["fieldPath"] = f"spec.containers{{{container}}}"
    return body


@pytest.fixture
def explain(tmp_path):
    def answer(*objects):
        result = run("pod/web", "-f", save(tmp_path / "dump.yaml", *objects), "--driver", DRIVER)
        return result.exit_code, result.stdout.removeprefix("pod default/web: ")

    return answer


@pytest.mark.parametrize("refusal", [GUARD, BY_NRI])
def test_a_back_off_from_refusals_is_named_with_what_to_do(explain, refusal):
    events = [about("c", "Failed", refusal, 3), about("sidecar", "Started", "", 4), about("c", "BackOff", "", 5)]
    code, text = explain(*backing_off(), *events)
    assert (code, text[: len(HELD_BACK)]) == (3, HELD_BACK)
    assert "delete the pod" in text


@pytest.mark.parametrize(
    "events",
    [
        [about("c", "BackOff", "", 3)],
        [about("sidecar", "Failed", GUARD, 3)],
        [about("c", "Failed", GUARD.replace(DRIVER, "gpu.example.org"), 3)],
        [about("c", "Failed", GUARD, 0)],
        [about("c", "Failed", GUARD, 3), about("c", "Started", "", 4)],
        [about("c", "Failed", GUARD, 3), about("c", "Failed", "Error: secret not found", 4)],
    ],
    ids=["no refusal", "another container", "another driver", "before its run", "ran since", "another error since"],
)
def test_the_devices_are_not_blamed_without_evidence(explain, events):
    code, text = explain(*backing_off(reason="Error", restarts=6), *events)
    assert (code, "held back" in text) == (0, False)


@pytest.mark.parametrize(
    ("restarts", "backoff", "is_named"), [(1, "5m0s", True), (1, "1m20s", True), (1, "10s", False), (4, "1m20s", False)]
)
def test_a_later_crash_is_named_if_it_waits_longer_than_its_restarts_explain(explain, restarts, backoff, is_named):
    crashed = backing_off(started=5, finished=6, reason="Error", restarts=restarts, backoff=backoff)
    code, text = explain(*crashed, about("c", "Failed", GUARD, 3))
    assert (code, STILL_RAISED in text) == (0, is_named)


def test_an_init_container_of_a_pending_pod_is_named_too(explain):
    web, *others = backing_off()
    web["status"] = {"phase": "Pending", "initContainerStatuses": web["status"]["containerStatuses"]}
    code, text = explain(web, *others, about("c", "Failed", GUARD, 3))
    assert (code, text[: len(HELD_BACK)]) == (3, HELD_BACK)


def test_while_the_link_is_still_missing_that_is_the_cause_and_no_new_pod_is_advised(explain):
    web, *others = backing_off()
    lost = {"resourceID": f"{DRIVER}/p/mv-net1", "health": "Unhealthy", "message": "its parent eth1 is missing"}
    web["status"]["containerStatuses"][0]["allocatedResourcesStatus"][0]["resources"] = [lost]
    _, text = explain(web, *others, about("c", "Failed", GUARD, 3))
    assert ("its parent eth1 is missing" in text, "delete the pod" in text) == (True, False)


def test_without_events_the_cause_is_only_called_possible(explain):
    code, text = explain(*backing_off())
    assert (code, "a device that came late may have raised its back-off" in text) == (0, True)
