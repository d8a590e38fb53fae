"""Procedures of the manual: debug logs on one node, and replacing a NIC."""

import re
from pathlib import Path

import pytest
import yaml

from dragoman_testkit import objects
from dragoman_testkit.waiting import eventually
from tests.e2e.setups.configs import controller
from tests.support.iproute import ip

pytestmark = [pytest.mark.kernel, pytest.mark.variation, pytest.mark.asyncio(loop_scope="session")]
PAGE = Path(__file__).parents[2] / "docs/operate/troubleshooting.md"


async def logs_debug(trial):
    """Return whether the start of a new pod is logged in detail."""
    before = len(trial.agent.log.read_text())
    name = f"pod{len(trial.api.list('pods'))}"
    trial.start_pod(name)
    await trial.running(name)
    return "DEBUG" in trial.agent.log.read_text()[before:]


async def has_level(trial, level):
    async def is_in_force():
        shown = await trial.run("config", "show", "--in-force", "-o", "yaml")
        return yaml.safe_load(shown.out)["logging"]["level"] == level

    await eventually(is_in_force, f"the level is {level}")


async def test_a_node_config_turns_debug_logs_on(make_trial):
    trial = await make_trial(logging={"level": "info"})
    await trial.start()
    assert not await logs_debug(trial)

    config = yaml.safe_load(re.search(r"## Debug logs.*?```yaml\n(.*?)```", PAGE.read_text(), re.DOTALL)[1])
    trial.apply(config | {"metadata": {"name": trial.node.name}})
    await has_level(trial, "debug")
    assert await logs_debug(trial)


async def test_a_node_keeps_its_devices_while_a_label_moves_it_to_a_config_with_debug_logs(make_trial, tmp_path):
    trial = await make_trial(logging={"level": "info"})
    await trial.start()
    settings = {"deviceManagerConfigs": {"dummy": {"count": 9}}}
    for name, operator, more in (("all", "DoesNotExist", {}), ("debug", "Exists", {"logging": {"level": "debug"}})):
        spec = {"nodeSelector": {"matchExpressions": [{"key": "debug", "operator": operator}]}, "spec": settings | more}
        trial.apply(
            {"apiVersion": "dragoman.dev/v1alpha1", "kind": "ClusterConfig", "metadata": {"name": name}, "spec": spec}
        )

    async with controller(trial.api, tmp_path):
        await trial.until(lambda: "dummy8" in trial.published(), "the config is applied")
        await trial.settled()
        slices, config = trial.slice_versions(), trial.api.get("nodeconfigs", trial.node.name)
        for labels, level in (({"debug": "true"}, "debug"), ({}, "info")):
            node = trial.api.get("nodes", trial.node.name)
            node["metadata"]["labels"] = labels
            trial.api.update(node)
            await has_level(trial, level)
            assert await logs_debug(trial) == (level == "debug")
        assert trial.slice_versions() == slices
        assert trial.api.get("nodeconfigs", trial.node.name)["metadata"]["uid"] == config["metadata"]["uid"]


def plug(name, number):
    ip(
        f"link add {name} up address 02:00:00:00:07:{number:02} type veth peer name {name}-wire",
        f"link set {name}-wire up",
    )


async def test_replaced_nics_serve_pods_without_a_restart(make_trial):
    trial = await make_trial()
    managers = {
        "netdev": {"selectors": [{"ifNames": ["whole0"]}]},
        "macvlan": {"ifaces": [{"parentIfName": "lan0", "count": 2}]},
    }
    trial.configure(deviceManagerConfigs=managers, pools=[])
    trial.apply(*(objects.device_class(name, objects.manager_is(name)) for name in managers))
    plug("whole0", 1)
    plug("lan0", 2)
    await trial.start()
    for name in managers:
        trial.start_pod(name, {"podIfName": "net1"}, objects.request(device_class_name=name))
    await trial.running(*managers)

    trial.delete_pod("netdev")
    await trial.ended("netdev")
    ip("link delete whole0", "link delete lan0")
    assert "net1" not in trial.pod_links("macvlan")
    plug("whole1", 3)
    plug("lan0", 4)
    await eventually(lambda: "net1" in trial.pod_links("macvlan"), "the running pod gets a new link")

    trial.reload(deviceManagerConfigs=managers | {"netdev": {"selectors": [{"ifNames": ["whole1"]}]}})
    await trial.until(lambda: any("whole1" in str(device) for device in trial.published().values()), "it is offered")
    trial.start_pod("next", {"podIfName": "net1"}, objects.request(device_class_name="netdev"))
    await trial.running("next")
    assert trial.pod_links("next")["net1"].mac == "02:00:00:00:07:03"
