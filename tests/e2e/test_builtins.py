"""The agent's own features in ``blockedPlugins``, and errors in the parts of the agent that only observe."""

import re

import pytest

from dragoman.control.messages import RemoteError
from tests.e2e import thirdparty

pytestmark = pytest.mark.variation

BREAKS_OBSERVERS = """
from dragoman.reload.fragment_watcher import Fragments
from dragoman.status.claim_problems import ClaimProblems
from dragoman.status.device_nodes import DeviceNodeWarnings
from dragoman.status.preflight.checks import Preflight


def break_method(cls, name):
    def broken(*args):
        raise RuntimeError(f"{name} is broken")

    broken.__qualname__ = f"{cls.__name__}.{name}"
    setattr(cls, name, broken)


break_method(ClaimProblems, "prepare_ended")
break_method(ClaimProblems, "unprepare_started")
break_method(ClaimProblems, "current")
break_method(ClaimProblems, "pods_waiting")
break_method(DeviceNodeWarnings, "claim_reconciled")
break_method(Fragments, "entry_origins")
break_method(Fragments, "pools")
break_method(Fragments, "withheld_entries")
break_method(Preflight, "check")
plugin = None
"""
"""A plugin that puts bugs into the agent when it is imported."""


async def test_an_error_in_an_observer_fails_no_claim_and_is_reported(make_trial):
    trial = await make_trial()
    folder = trial.node.folder / "site"
    thirdparty.install(folder, "bugs", BREAKS_OBSERVERS)
    trial.environ.update(thirdparty.path(folder))
    links = trial.host_links()
    await trial.start()

    trial.start_pod("server", {"podIfName": "net1"})
    await trial.running("server")
    assert "net1" in trial.pod_links("server")
    trial.delete_pod("server")
    await trial.ended("server")
    assert (trial.host_links(), list(trial.node.cdi_dir.rglob("*.json"))) == (links, [])

    # The metrics, the NodeReport and the status go on without the parts that they cannot read.
    assert "dragoman_pods_waiting" in await trial.agent.ask("metrics")
    await trial.until(lambda: "PluginFailed" in str(trial.api.list("nodereports")), "the node has reported the errors")
    messages = "\n".join(problem["message"] for problem in (await trial.agent.ask("overview"))["problems"])
    broken = re.findall(r'break_method\(\w+, "(\w+)"\)', BREAKS_OBSERVERS)
    assert set(re.findall(r"raised RuntimeError: (\w+) is broken", messages)) == set(broken)
    assert trial.agent.log.read_text().count("the agent's DeviceNodeWarnings.claim_reconciled raised") == 1


async def test_builtin_blocks_three_features_and_other_names_get_a_warning(make_trial):
    trial = await make_trial(blockedPlugins=["builtin", "builtin.status", "vlan"])
    spec = {"deviceManagerConfigs": trial.with_dummies(17)}
    trial.apply(
        {
            "apiVersion": "dragoman.dev/v1alpha1",
            "kind": "NodeConfig",
            "metadata": {"name": trial.node.name},
            "spec": spec,
        }
    )
    await trial.start()
    trial.start_pod("server")
    await trial.running("server")
    assert trial.agent.log.read_text().count("'builtin.status' has no effect; remove it") == 1
    with pytest.raises(RemoteError, match="no control method"):
        await trial.agent.ask("surroundings")

    assert (await trial.show("status")).get("nodeConfigGeneration") is None
    assert "status" not in trial.api.get("nodeconfigs", trial.node.name)
    trial.api.delete("nodeconfigs", trial.node.name)  # status --cluster reports one that no agent has applied
    await trial.until(lambda: bool(trial.api.list("nodereports")), "the node has reported")
    of_node, of_cluster = await trial.show("status"), await trial.show("status", trial.node.name)
    assert of_node["problems"] == []
    blocked = ["builtin.fragments", "builtin.node_config", "builtin.upgrade", "vlan"]
    assert [note.partition(":")[0] for note in of_node["notes"]] == [f"plugin {name}" for name in blocked]
    assert of_cluster["notes"] == [f"node {trial.node.name}: {note}" for note in of_node["notes"]]
