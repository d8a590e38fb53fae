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


async def test_an_error_in_an_observer_fails_no_claim_and_is_reported(make_harness):
    harness = await make_harness()
    folder = harness.node.folder / "site"
    thirdparty.install(folder, "bugs", BREAKS_OBSERVERS)
    harness.environ.update(thirdparty.path(folder))
    links = harness.host_links()
    await harness.start()

    harness.start_pod("server", {"podIfName": "net1"})
    await harness.running("server")
    assert "net1" in harness.pod_links("server")
    harness.delete_pod("server")
    await harness.ended("server")
    assert (harness.host_links(), list(harness.node.cdi_dir.rglob("*.json"))) == (links, [])

    # The metrics, the NodeReport and the status go on without the parts that they cannot read.
    assert "dragoman_pods_waiting" in await harness.agent.ask("metrics")
    await harness.until(
        lambda: "PluginFailed" in str(harness.api.list("nodereports")), "the node has reported the errors"
    )
    messages = "\n".join(problem["message"] for problem in (await harness.agent.ask("overview"))["problems"])
    broken = re.findall(r'break_method\(\w+, "(\w+)"\)', BREAKS_OBSERVERS)
    assert set(re.findall(r"raised RuntimeError: (\w+) is broken", messages)) == set(broken)
    assert harness.agent.log.read_text().count("the agent's DeviceNodeWarnings.claim_reconciled raised") == 1


async def test_builtin_blocks_three_features_and_other_names_get_a_warning(make_harness):
    harness = await make_harness(blockedPlugins=["builtin", "builtin.status", "vlan"])
    spec = {"deviceManagerConfigs": harness.with_dummies(17)}
    harness.apply(
        {
            "apiVersion": "dragoman.dev/v1alpha1",
            "kind": "NodeConfig",
            "metadata": {"name": harness.node.name},
            "spec": spec,
        }
    )
    await harness.start()
    harness.start_pod("server")
    await harness.running("server")
    assert harness.agent.log.read_text().count("'builtin.status' has no effect; remove it") == 1
    with pytest.raises(RemoteError, match="no control method"):
        await harness.agent.ask("surroundings")

    assert (await harness.show("status")).get("nodeConfigGeneration") is None
    assert "status" not in harness.api.get("nodeconfigs", harness.node.name)
    harness.api.delete("nodeconfigs", harness.node.name)  # status --cluster reports one that no agent has applied
    await harness.until(lambda: bool(harness.api.list("nodereports")), "the node has reported")
    of_node, of_cluster = await harness.show("status"), await harness.show("status", harness.node.name)
    assert of_node["problems"] == []
    blocked = ["builtin.fragments", "builtin.node_config", "builtin.upgrade", "vlan"]
    assert [note.partition(":")[0] for note in of_node["notes"]] == [f"plugin {name}" for name in blocked]
    assert of_cluster["notes"] == [f"node {harness.node.name}: {note}" for note in of_node["notes"]]
