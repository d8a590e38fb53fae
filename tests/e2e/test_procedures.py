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


async def logs_debug(harness):
    """Return whether the start of a new pod is logged in detail."""
    before = len(harness.agent.log.read_text())
    name = f"pod{len(harness.api.list('pods'))}"
    harness.start_pod(name)
    await harness.running(name)
    return "DEBUG" in harness.agent.log.read_text()[before:]


async def has_level(harness, level):
    async def is_in_force():
        shown = await harness.run("config", "show", "--in-force", "-o", "yaml")
        return yaml.safe_load(shown.out)["logging"]["level"] == level

    await eventually(is_in_force, f"the level is {level}")


async def test_a_node_config_turns_debug_logs_on(make_harness):
    harness = await make_harness(logging={"level": "info"})
    await harness.start()
    assert not await logs_debug(harness)

    config = yaml.safe_load(re.search(r"## Debug logs.*?```yaml\n(.*?)```", PAGE.read_text(), re.DOTALL)[1])
    harness.apply(config | {"metadata": {"name": harness.node.name}})
    await has_level(harness, "debug")
    assert await logs_debug(harness)


async def test_a_node_keeps_its_devices_while_a_label_moves_it_to_a_config_with_debug_logs(make_harness, tmp_path):
    harness = await make_harness(logging={"level": "info"})
    await harness.start()
    settings = {"deviceManagerConfigs": {"dummy": {"count": 9}}}
    for name, operator, more in (("all", "DoesNotExist", {}), ("debug", "Exists", {"logging": {"level": "debug"}})):
        spec = {"nodeSelector": {"matchExpressions": [{"key": "debug", "operator": operator}]}, "spec": settings | more}
        harness.apply(
            {"apiVersion": "dragoman.dev/v1alpha1", "kind": "ClusterConfig", "metadata": {"name": name}, "spec": spec}
        )

    async with controller(harness.api, tmp_path):
        await harness.until(lambda: "dummy8" in harness.published(), "the config is applied")
        await harness.settled()
        slices, config = harness.slice_versions(), harness.api.get("nodeconfigs", harness.node.name)
        for labels, level in (({"debug": "true"}, "debug"), ({}, "info")):
            node = harness.api.get("nodes", harness.node.name)
            node["metadata"]["labels"] = labels
            harness.api.update(node)
            await has_level(harness, level)
            assert await logs_debug(harness) == (level == "debug")
        assert harness.slice_versions() == slices
        assert harness.api.get("nodeconfigs", harness.node.name)["metadata"]["uid"] == config["metadata"]["uid"]


def plug(name, number):
    ip(
        f"link add {name} up address 02:00:00:00:07:{number:02} type veth peer name {name}-wire",
        f"link set {name}-wire up",
    )


async def test_replaced_nics_serve_pods_without_a_restart(make_harness):
    harness = await make_harness()
    managers = {
        "netdev": {"selectors": [{"ifNames": ["whole0"]}]},
        "macvlan": {"ifaces": [{"parentIfName": "lan0", "count": 2}]},
    }
    harness.configure(deviceManagerConfigs=managers, pools=[])
    harness.apply(*(objects.device_class(name, objects.manager_is(name)) for name in managers))
    plug("whole0", 1)
    plug("lan0", 2)
    await harness.start()
    for name in managers:
        harness.start_pod(name, {"podIfName": "net1"}, objects.request(device_class_name=name))
    await harness.running(*managers)

    harness.delete_pod("netdev")
    await harness.ended("netdev")
    ip("link delete whole0", "link delete lan0")
    assert "net1" not in harness.pod_links("macvlan")
    plug("whole1", 3)
    plug("lan0", 4)
    await eventually(lambda: "net1" in harness.pod_links("macvlan"), "the running pod gets a new link")

    harness.reload(deviceManagerConfigs=managers | {"netdev": {"selectors": [{"ifNames": ["whole1"]}]}})
    await harness.until(
        lambda: any("whole1" in str(device) for device in harness.published().values()), "it is offered"
    )
    harness.start_pod("next", {"podIfName": "net1"}, objects.request(device_class_name="netdev"))
    await harness.running("next")
    assert harness.pod_links("next")["net1"].mac == "02:00:00:00:07:03"
