"""What pods and commands get when a claim is allocated anew, or another driver overwrites its status."""

import json
import uuid

import pytest

from dragoman_testkit import objects
from dragoman_testkit.waiting import eventually
from tests.e2e import thirdparty
from tests.e2e.setups import reallocation
from tests.e2e.setups.reallocation import claim, pass_on, reported_pod, start_first_pod

pytestmark = pytest.mark.variation

NET1 = {"podIfName": "net1", "mtu": 1400, "addresses": ["192.0.2.10/24"]}


async def started(make_harness, **settings):
    harness = await make_harness(**settings)
    harness.offer_uplink()
    await harness.start()
    return harness


async def advice(harness):
    """Return what ``status`` and ``explain`` print, once the node reports the problem."""

    async def is_reported():
        return "AllocationChanged" in json.dumps(harness.api.list("nodereports"))

    await eventually(is_reported, "the node reports the changed allocation")
    return [" ".join((await harness.run(*command)).out.split()) for command in (["status"], ["explain", "pod/app"])]


async def test_a_new_share_outlasts_a_lost_ledger_and_a_restart_of_the_kubelet(make_harness):
    harness = await started(make_harness)
    await start_first_pod(harness, "uplink", NET1)
    first_id, guards = harness.results(claim(harness))[0]["shareID"], harness.guards()
    await pass_on(harness, reallocation.new_share)
    await harness.running("app")
    await harness.until(lambda: reported_pod(harness) == "app", "the status is written")
    share_id, links = harness.results(claim(harness))[0]["shareID"], harness.pod_links("app")

    async def check():
        await harness.settled()
        [entry] = claim(harness)["status"]["devices"]
        assert (entry["shareID"], entry["data"]["shareID"]) == (share_id, first_id)
        assert entry["networkData"]["ips"] == NET1["addresses"]
        assert (harness.pod_links("app"), harness.guards()) == (links, guards)
        [row] = await harness.show("allocations", "--verify")
        assert (row["share"], row["kubelet"], row["differences"]) == (share_id, "app", [])

    await check()

    await harness.agent.kill()
    for path in harness.node.state_dir.glob("ledger.db*"):
        path.unlink()
    await harness.start()
    await eventually(lambda: harness.agent.ask("allocations"), "the ledger is rebuilt")
    await check()

    kubelet = harness.node.kubelet
    [pod] = kubelet.pods.values()
    cdi_ids = kubelet.cdi_devices(pod, "app")
    await kubelet.restart()
    await kubelet.registered(objects.DRIVER)
    await kubelet.prepare_pod(pod)
    assert (len(kubelet.calls), kubelet.cdi_devices(pod, "app")) == (1, cdi_ids)
    await check()
    await harness.clean()


@pytest.mark.parametrize("change", [reallocation.other_device, reallocation.other_mtu])
async def test_a_refused_pod_is_told_to_be_recreated_and_then_runs(make_harness, change):
    harness = await started(make_harness)
    await start_first_pod(harness, "dummy", NET1)
    await pass_on(harness, change)

    for output in await advice(harness):
        assert "allocated anew" in output
        assert "recreate the pod" in output
    assert "recreate the pod" in harness.events("app", "DeviceNotAttached")[0]
    assert (harness.phase("app"), harness.pod_links("app")) == ("Pending", {})

    harness.delete_pod("app")
    await harness.ended("app")
    harness.apply(objects.pod("app", claims={"nic": "nic"}))
    await harness.running("app")
    assert (await harness.agent.ask("status"))["problems"] == []
    await harness.clean()


async def test_a_pod_that_got_the_earlier_device_during_an_outage_keeps_it_over_a_restart(make_harness):
    harness = await started(make_harness)
    await start_first_pod(harness, "dummy", NET1)
    harness.api.faults.fail(503, verb="get", path="/resourceclaims/", count=10_000)
    await pass_on(harness, reallocation.other_device)
    await harness.running("app")
    links = harness.pod_links("app")

    harness.api.faults.clear()
    await harness.until(lambda: bool(harness.events("app", "AllocationChanged")), "the difference is reported")
    await harness.agent.kill()
    await harness.start()
    for output in await advice(harness):
        assert "keeps the earlier allocation" in output
        assert "recreate the pod" in output
    assert harness.pod_links("app") == links
    await harness.clean()


async def test_the_sweep_restores_an_entry_that_the_claims_other_driver_has_overwritten(make_harness):
    harness = await started(make_harness, orphans={"graceTime": 1})
    await start_first_pod(harness, "dummy", NET1)
    gpu = {"driver": "gpu.example.com", "pool": "sandbox", "device": "gpu0"}
    await pass_on(harness, lambda devices: devices["results"].append(gpu | {"request": "net"}))
    await harness.until(lambda: reported_pod(harness) == "app", "the status is written")

    overwritten = claim(harness)
    overwritten["status"]["devices"] = [gpu]
    harness.api.update_status(overwritten)
    await harness.until(lambda: len(claim(harness)["status"]["devices"]) == 2, "both drivers have an entry")


async def test_two_shares_of_one_device_in_one_request_are_both_reported(make_harness):
    harness = await started(make_harness, defaults=True)
    # The sandbox's scheduler follows Kubernetes 1.36, so this writes what those of 1.34 and 1.35 allocate.
    config = objects.config({"podIfName": "net{n}"})
    harness.apply(objects.claim("nic", objects.devices([objects.request("net", "uplink", count=2)], [config])))
    [device] = (name for name, each in harness.published().items() if each.get("allowMultipleAllocations"))
    share = {"request": "net", "driver": objects.DRIVER, "pool": "sandbox", "device": device}
    results = [share | {"shareID": str(uuid.uuid4()), "consumedCapacity": {"links": "1"}} for _ in range(2)]
    devices = {"results": results, "config": [config | {"source": "FromClaim"}]}
    harness.api.update_status(claim(harness) | {"status": {"allocation": {"devices": devices}}})

    harness.apply(objects.pod("app", claims={"nic": "nic"}))
    await harness.running("app")

    def reported():
        entries = claim(harness)["status"].get("devices", ())
        return {entry["shareID"]: entry.get("networkData", {}).get("interfaceName") for entry in entries}

    expected = {results[0]["shareID"]: "net1", results[1]["shareID"]: "net2"}
    await harness.until(lambda: reported() == expected, "each share has its entry")


async def test_a_static_pod_does_not_hold_up_a_claim_that_changed_while_the_node_was_off(make_harness):
    zero = {"devices": [{"name": "zero", "sysfs": "mem/zero"}]}
    harness = await make_harness(defaults=True, deviceManagerConfigs={"charDev": zero})
    source = (thirdparty.LINK_GROUP.parent / "dragoman-chardev/src/dragoman_chardev/__init__.py").read_text()
    thirdparty.install(harness.node.folder / "site", "chardev", source)
    harness.environ.update(thirdparty.path(harness.node.folder / "site"))
    await harness.start()
    spec = objects.devices([objects.request()], [objects.config({"readOnly": False})])
    harness.apply(objects.claim("nic", spec), objects.pod("app", claims={"nic": "nic"}))
    await harness.running("app")

    async with harness.node.powered_off():
        status = claim(harness)["status"]
        status["allocation"]["devices"]["config"][0]["opaque"]["parameters"]["readOnly"] = True
        harness.api.update_status(claim(harness) | {"status": {}})
        harness.api.update_status(
            claim(harness) | {"status": {key: status[key] for key in ("allocation", "reservedFor")}}
        )
    annotations = {"kubernetes.io/config.source": "file"}
    await harness.node.runtime.run_sandbox(uid="a-hash", namespace="default", name="static", annotations=annotations)
    await harness.start()
    await harness.running("app")


async def test_a_numbered_link_waits_for_its_name_while_pods_cannot_be_listed(make_harness):
    harness = await started(make_harness, defaults=True)
    harness.api.faults.forbid("pods")
    await harness.agent.kill()
    await harness.agent.start()
    await start_first_pod(harness, "uplink", {"podIfName": "net1"})
    harness.start_pod("app", {"podIfName": "net{n}"})
    await harness.until(lambda: "cannot be numbered" in str(harness.events("app")), "the prepare fails")

    harness.api.faults.clear()
    await harness.running("app")
    assert list(harness.pod_links("app")) == ["net1"]


async def test_a_container_is_refused_if_its_claim_passes_on_after_the_runtime_has_read_the_guard(make_harness):
    harness = await started(make_harness, defaults=True)
    await start_first_pod(harness, "uplink", NET1)
    nri = harness.node.runtime.nri
    ask_plugins = nri.create_container

    async def ask_after_the_handover(pod, container):
        nri.create_container = ask_plugins
        harness.delete_pod("first")
        await harness.until(lambda: reported_pod(harness) == "app", "the link is in the next pod")
        return await ask_plugins(pod, container)

    nri.create_container = ask_after_the_handover
    harness.apply(objects.pod("app", claims={"nic": "nic"}))
    await harness.running("app")
    assert "for an earlier sandbox" in str(harness.events("app"))
    assert harness.api.get("pods", "app", "default")["status"]["containerStatuses"][0]["restartCount"] == 0
