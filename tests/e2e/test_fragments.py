"""ConfigFragments with the whole agent and real links."""

import json
import signal

import pytest

from dragoman_testkit import objects
from dragoman_testkit.waiting import eventually
from tests.e2e import thirdparty
from tests.e2e.harness import UPLINK
from tests.e2e.setups.configs import ATTRIBUTES, fragment
from tests.e2e.setups.node_object import change_node

pytestmark = pytest.mark.variation

# A manager that finds a fault only when it is created, after the settings have been read.
PICKY = """
from dataclasses import replace
from dragoman_macvlan import plugin as macvlan


def create(context, settings):
    if any(entry.name == "green" for entry in settings.ifaces):
        raise ValueError("the switch has no green network")
    return macvlan.create(context, settings)


plugin = replace(macvlan, create=create)
"""


async def test_fragments_come_and_go_beside_the_nodes_own_devices_and_its_pods(make_harness):
    harness = await make_harness(
        deviceManagerConfigs={"macvlan": {"ifaces": [{"parentIfName": UPLINK}]}}, pools=[{"name": "own", "filter": {}}]
    )
    own, rack = f"{UPLINK}-mv0", {"matchLabels": {"rack": "1"}}
    harness.apply(fragment("red"), fragment("far", parent="eth9"), fragment("bad", count=-1), fragment("rack", rack))
    harness.apply(objects.device_class("red", f'has({ATTRIBUTES}.entry) && {ATTRIBUTES}.entry == "red"'))
    await harness.start()
    harness.start_pod("tenant", {"podIfName": "net1"}, objects.request("net", "red"))
    await harness.running("tenant")
    link = harness.pod_links("tenant")["net1"]
    pools = {name: each["attributes"]["pool"]["string"] for name, each in harness.published().items()}
    assert pools == {own: "own", "red-mv": "dragoman.dev/fragments"}
    (problem,) = (await harness.agent.ask("overview"))["problems"]
    assert problem["message"].startswith("ConfigFragment bad is left out: spec.spec.deviceManagerConfigs.macvlan")

    def report():
        return next((each["status"] for each in harness.api.list("nodereports")), {})

    await harness.until(lambda: report().get("withheld"), "the NodeReport has the entry that is left out")
    assert ([each["entries"] for each in report()["withheld"]], UPLINK in report()["links"]) == ([["bad"]], True)
    origins = (await harness.agent.ask("settings"))["origins"]
    assert origins["deviceManagerConfigs.macvlan.ifaces"].endswith("red of ConfigFragment red")

    # A NodeConfig that is rejected holds up no fragment.
    harness.apply(fragment(harness.node.name) | {"kind": "NodeConfig", "spec": {"colour": "red"}})
    change_node(harness, labels={"rack": "1"})
    await harness.until(lambda: "rack-mv" in harness.published(), "the node matches another fragment")
    harness.api.delete("nodeconfigs", harness.node.name)

    await harness.settled()
    versions = harness.slice_versions()
    await harness.agent.kill()
    await harness.api.stop()
    await harness.agent.start()
    assert {each["device"] for each in await harness.agent.ask("devices")} == {own, "red-mv", "rack-mv"}
    await harness.api.start()
    await harness.settled()
    assert harness.slice_versions() == versions

    for name in ("red", "rack", "bad"):
        harness.api.delete("configfragments", name)
    await harness.until(lambda: harness.published().keys() == {own}, "only the node's own device is left")
    assert harness.pod_links("tenant")["net1"] == link

    async def is_healthy():
        return not (await harness.agent.ask("overview"))["problems"]

    await eventually(is_healthy, "no problem is left")


async def test_a_drop_in_adds_a_network_and_keeps_it_while_the_file_is_damaged(make_harness):
    harness = await make_harness(deviceManagerConfigs={"macvlan": {"ifaces": [{"parentIfName": UPLINK}]}})
    own, file = f"{UPLINK}-mv0", harness.node.folder / "conf.d" / "red.json"
    file.parent.mkdir()
    file.write_text(json.dumps(fragment("red", {"matchLabels": {"kubernetes.io/os": "linux"}})))
    await harness.start()
    await harness.until(lambda: harness.published().keys() == {own, "red-mv"}, "both networks are offered")

    await harness.agent.kill()
    file.write_text("{")
    harness.apply(fragment("blue"))
    await harness.agent.start()
    await harness.until(lambda: harness.published().keys() == {own, "red-mv", "blue-mv"}, "the file's network stays")

    file.unlink()
    harness.agent.send(signal.SIGHUP)
    await harness.until(lambda: harness.published().keys() == {own, "blue-mv"}, "the file's network is gone")

    # Plain settings replace the list instead.
    file.write_text(json.dumps(fragment("red")["spec"]["spec"]))
    harness.agent.send(signal.SIGHUP)

    async def is_noted():
        return any(f"drops parentIfName={UPLINK}" in note for note in (await harness.agent.ask("overview"))["notes"])

    await eventually(is_noted, "the status names the lost entry")


async def test_a_fragment_that_a_manager_refuses_holds_up_no_other(make_harness, tmp_path):
    harness = await make_harness(blockedPlugins=["macvlan"], deviceManagerConfigs={})
    thirdparty.install(tmp_path, "picky", PICKY)
    harness.environ.update(thirdparty.path(tmp_path))
    harness.apply(fragment("blue"), fragment("green"), fragment("red"))
    await harness.start()
    await harness.until(lambda: harness.published().keys() == {"blue-mv", "red-mv"}, "the other networks are offered")

    async def is_named():
        messages = [each["message"] for each in (await harness.agent.ask("overview"))["problems"]]
        return any("ConfigFragment green is left out" in each and "no green network" in each for each in messages)

    await eventually(is_named, "the refused fragment is a problem")
