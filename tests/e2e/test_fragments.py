"""ConfigFragments with the whole agent and real links."""

import json
import signal

import pytest

from dragoman_testkit import objects
from dragoman_testkit.waiting import eventually
from tests.e2e import thirdparty
from tests.e2e.setups.configs import ATTRIBUTES, fragment
from tests.e2e.setups.node_object import change_node
from tests.e2e.trial import UPLINK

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


async def test_fragments_come_and_go_beside_the_nodes_own_devices_and_its_pods(make_trial):
    trial = await make_trial(
        deviceManagerConfigs={"macvlan": {"ifaces": [{"parentIfName": UPLINK}]}}, pools=[{"name": "own", "filter": {}}]
    )
    own, rack = f"{UPLINK}-mv0", {"matchLabels": {"rack": "1"}}
    trial.apply(fragment("red"), fragment("far", parent="eth9"), fragment("bad", count=-1), fragment("rack", rack))
    trial.apply(objects.device_class("red", f'has({ATTRIBUTES}.entry) && {ATTRIBUTES}.entry == "red"'))
    await trial.start()
    trial.start_pod("tenant", {"podIfName": "net1"}, objects.request("net", "red"))
    await trial.running("tenant")
    link = trial.pod_links("tenant")["net1"]
    pools = {name: each["attributes"]["pool"]["string"] for name, each in trial.published().items()}
    assert pools == {own: "own", "red-mv": "dragoman.dev/fragments"}
    (problem,) = (await trial.agent.ask("overview"))["problems"]
    assert problem["message"].startswith("ConfigFragment bad is left out: spec.spec.deviceManagerConfigs.macvlan")

    def report():
        return next((each["status"] for each in trial.api.list("nodereports")), {})

    await trial.until(lambda: report().get("withheld"), "the NodeReport has the entry that is left out")
    assert ([each["entries"] for each in report()["withheld"]], UPLINK in report()["links"]) == ([["bad"]], True)
    origins = (await trial.agent.ask("settings"))["origins"]
    assert origins["deviceManagerConfigs.macvlan.ifaces"].endswith("red of ConfigFragment red")

    # A NodeConfig that is rejected holds up no fragment.
    trial.apply(fragment(trial.node.name) | {"kind": "NodeConfig", "spec": {"colour": "red"}})
    change_node(trial, labels={"rack": "1"})
    await trial.until(lambda: "rack-mv" in trial.published(), "the node matches another fragment")
    trial.api.delete("nodeconfigs", trial.node.name)

    await trial.settled()
    versions = trial.slice_versions()
    await trial.agent.kill()
    await trial.api.stop()
    await trial.agent.start()
    assert {each["device"] for each in await trial.agent.ask("devices")} == {own, "red-mv", "rack-mv"}
    await trial.api.start()
    await trial.settled()
    assert trial.slice_versions() == versions

    for name in ("red", "rack", "bad"):
        trial.api.delete("configfragments", name)
    await trial.until(lambda: trial.published().keys() == {own}, "only the node's own device is left")
    assert trial.pod_links("tenant")["net1"] == link

    async def is_healthy():
        return not (await trial.agent.ask("overview"))["problems"]

    await eventually(is_healthy, "no problem is left")


async def test_a_drop_in_adds_a_network_and_keeps_it_while_the_file_is_damaged(make_trial):
    trial = await make_trial(deviceManagerConfigs={"macvlan": {"ifaces": [{"parentIfName": UPLINK}]}})
    own, file = f"{UPLINK}-mv0", trial.node.folder / "conf.d" / "red.json"
    file.parent.mkdir()
    file.write_text(json.dumps(fragment("red", {"matchLabels": {"kubernetes.io/os": "linux"}})))
    await trial.start()
    await trial.until(lambda: trial.published().keys() == {own, "red-mv"}, "both networks are offered")

    await trial.agent.kill()
    file.write_text("{")
    trial.apply(fragment("blue"))
    await trial.agent.start()
    await trial.until(lambda: trial.published().keys() == {own, "red-mv", "blue-mv"}, "the file's network stays")

    file.unlink()
    trial.agent.send(signal.SIGHUP)
    await trial.until(lambda: trial.published().keys() == {own, "blue-mv"}, "the file's network is gone")

    # Plain settings replace the list instead.
    file.write_text(json.dumps(fragment("red")["spec"]["spec"]))
    trial.agent.send(signal.SIGHUP)

    async def is_noted():
        return any(f"drops parentIfName={UPLINK}" in note for note in (await trial.agent.ask("overview"))["notes"])

    await eventually(is_noted, "the status names the lost entry")


async def test_a_fragment_that_a_manager_refuses_holds_up_no_other(make_trial, tmp_path):
    trial = await make_trial(blockedPlugins=["macvlan"], deviceManagerConfigs={})
    thirdparty.install(tmp_path, "picky", PICKY)
    trial.environ.update(thirdparty.path(tmp_path))
    trial.apply(fragment("blue"), fragment("green"), fragment("red"))
    await trial.start()
    await trial.until(lambda: trial.published().keys() == {"blue-mv", "red-mv"}, "the other networks are offered")

    async def is_named():
        messages = [each["message"] for each in (await trial.agent.ask("overview"))["problems"]]
        return any("ConfigFragment green is left out" in each and "no green network" in each for each in messages)

    await eventually(is_named, "the refused fragment is a problem")
