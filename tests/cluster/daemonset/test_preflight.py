"""A node or DaemonSet that is set up wrongly is reported by readiness, ``agent status`` and an event."""

import pytest

from tests.cluster.daemonset.release import is_ready
from tests.cluster.harness.nodes import files
from tests.cluster.harness.nodes.container_runtime import CONTAINERD, IS_CRIO, RUNTIME
from tests.cluster.harness.scenarios import witness


def reported(case, reason, text):
    case.until(lambda: text in case.agent.answer().get("reason", ""), f"the status says: {text}")
    assert not case.agent.status()["ready"]
    selector = f"involvedObject.name={files.NODE},reason={reason}"
    events = case.until(lambda: case.node.api.list("Event", fieldSelector=selector), "the node has an event")
    assert text in events[-1]["message"]


@pytest.mark.extended
def test_an_agent_without_the_netns_mount_names_it_and_changes_nothing(case):
    case.create(witness.nic(), witness.pod(case, "holder"))
    case.running("holder")
    guards = sorted(case.node.spaces.path("/run/cdi").iterdir())
    case.agent.terminate()
    case.agent.settings["paths"] = {"netnsDir": "/run/elsewhere"}
    case.agent.launch()

    reported(case, "NetnsNotVisible", "mount the host's /var/run/netns")

    assert not any(map(is_ready, case.agent.pods()))
    assert [row["attachment"] for row in case.rows()] == ["ATTACHED"]
    assert sorted(case.node.spaces.path("/run/cdi").iterdir()) == guards
    assert "net1" in case.exec("holder", "ip", "link")


@pytest.mark.skipif(IS_CRIO or CONTAINERD == "2.4", reason="this runtime cannot turn CDI off")
def test_a_runtime_with_cdi_off_is_reported_until_it_is_turned_on(case):
    file = case.node.runtime.config_file
    original = file.read_text()

    def restart(config):
        file.write_text(config)
        case.node.parts[RUNTIME].end()
        case.node.repair()

    try:
        restart(original.replace("enable_cdi = true", "enable_cdi = false"))
        reported(case, "CdiDisabled", "enable_cdi = true")
        assert "CDI turned off" in case.agent.cli("agent", "status", check=False)
    finally:
        restart(original)
    case.agent.part.wait_ready()
