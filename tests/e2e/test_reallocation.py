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


async def started(make_trial, **settings):
    trial = await make_trial(**settings)
    trial.offer_uplink()
    await trial.start()
    return trial


async def advice(trial):
    """Return what ``status`` and ``explain`` print, once the node reports the problem."""

    async def is_reported():
        return "AllocationChanged" in json.dumps(trial.api.list("nodereports"))

    await eventually(is_reported, "the node reports the changed allocation")
    return [" ".join((await trial.run(*command)).out.split()) for command in (["status"], ["explain", "pod/app"])]


async def test_a_new_share_outlasts_a_lost_ledger_and_a_restart_of_the_kubelet(make_trial):
    trial = await started(make_trial)
    await start_first_pod(trial, "uplink", NET1)
    first_id, guards = trial.results(claim(trial))[0]["shareID"], trial.guards()
    await pass_on(trial, reallocation.new_share)
    await trial.running("app")
    await trial.until(lambda: reported_pod(trial) == "app", "the status is written")
    share_id, links = trial.results(claim(trial))[0]["shareID"], trial.pod_links("app")

    async def check():
        await trial.settled()
        [entry] = claim(trial)["status"]["devices"]
        assert (entry["shareID"], entry["data"]["shareID"]) == (share_id, first_id)
        assert entry["networkData"]["ips"] == NET1["addresses"]
        assert (trial.pod_links("app"), trial.guards()) == (links, guards)
        [row] = await trial.show("allocations", "--verify")
        assert (row["share"], row["kubelet"], row["differences"]) == (share_id, "app", [])

    await check()

    await trial.agent.kill()
    for path in trial.node.state_dir.glob("ledger.db*"):
        path.unlink()
    await trial.start()
    await eventually(lambda: trial.agent.ask("allocations"), "the ledger is rebuilt")
    await check()

    kubelet = trial.node.kubelet
    [pod] = kubelet.pods.values()
    cdi_ids = kubelet.cdi_devices(pod, "app")
    await kubelet.restart()
    await kubelet.registered(objects.DRIVER)
    await kubelet.prepare_pod(pod)
    assert (len(kubelet.calls), kubelet.cdi_devices(pod, "app")) == (1, cdi_ids)
    await check()
    await trial.clean()


@pytest.mark.parametrize("change", [reallocation.other_device, reallocation.other_mtu])
async def test_a_refused_pod_is_told_to_be_recreated_and_then_runs(make_trial, change):
    trial = await started(make_trial)
    await start_first_pod(trial, "dummy", NET1)
    await pass_on(trial, change)

    for output in await advice(trial):
        assert "allocated anew" in output
        assert "recreate the pod" in output
    assert "recreate the pod" in trial.events("app", "DeviceNotAttached")[0]
    assert (trial.phase("app"), trial.pod_links("app")) == ("Pending", {})

    trial.delete_pod("app")
    await trial.ended("app")
    trial.apply(objects.pod("app", claims={"nic": "nic"}))
    await trial.running("app")
    assert (await trial.agent.ask("status"))["problems"] == []
    await trial.clean()


async def test_a_pod_that_got_the_earlier_device_during_an_outage_keeps_it_over_a_restart(make_trial):
    trial = await started(make_trial)
    await start_first_pod(trial, "dummy", NET1)
    trial.api.faults.fail(503, verb="get", path="/resourceclaims/", count=10_000)
    await pass_on(trial, reallocation.other_device)
    await trial.running("app")
    links = trial.pod_links("app")

    trial.api.faults.clear()
    await trial.until(lambda: bool(trial.events("app", "AllocationChanged")), "the difference is reported")
    await trial.agent.kill()
    await trial.start()
    for output in await advice(trial):
        assert "keeps the earlier allocation" in output
        assert "recreate the pod" in output
    assert trial.pod_links("app") == links
    await trial.clean()


async def test_the_sweep_restores_an_entry_that_the_claims_other_driver_has_overwritten(make_trial):
    trial = await started(make_trial, orphans={"graceTime": 1})
    await start_first_pod(trial, "dummy", NET1)
    gpu = {"driver": "gpu.example.com", "pool": "sandbox", "device": "gpu0"}
    await pass_on(trial, lambda devices: devices["results"].append(gpu | {"request": "net"}))
    await trial.until(lambda: reported_pod(trial) == "app", "the status is written")

    overwritten = claim(trial)
    overwritten["status"]["devices"] = [gpu]
    trial.api.update_status(overwritten)
    await trial.until(lambda: len(claim(trial)["status"]["devices"]) == 2, "both drivers have an entry")


async def test_two_shares_of_one_device_in_one_request_are_both_reported(make_trial):
    trial = await started(make_trial, defaults=True)
    # The sandbox's scheduler follows Kubernetes 1.36, so this writes what those of 1.34 and 1.35 allocate.
    config = objects.config({"podIfName": "net{n}"})
    trial.apply(objects.claim("nic", objects.devices([objects.request("net", "uplink", count=2)], [config])))
    [device] = (name for name, each in trial.published().items() if each.get("allowMultipleAllocations"))
    share = {"request": "net", "driver": objects.DRIVER, "pool": "sandbox", "device": device}
    results = [share | {"shareID": str(uuid.uuid4()), "consumedCapacity": {"links": "1"}} for _ in range(2)]
    devices = {"results": results, "config": [config | {"source": "FromClaim"}]}
    trial.api.update_status(claim(trial) | {"status": {"allocation": {"devices": devices}}})

    trial.apply(objects.pod("app", claims={"nic": "nic"}))
    await trial.running("app")

    def reported():
        entries = claim(trial)["status"].get("devices", ())
        return {entry["shareID"]: entry.get("networkData", {}).get("interfaceName") for entry in entries}

    expected = {results[0]["shareID"]: "net1", results[1]["shareID"]: "net2"}
    await trial.until(lambda: reported() == expected, "each share has its entry")


async def test_a_static_pod_does_not_hold_up_a_claim_that_changed_while_the_node_was_off(make_trial):
    zero = {"devices": [{"name": "zero", "sysfs": "mem/zero"}]}
    trial = await make_trial(defaults=True, deviceManagerConfigs={"charDev": zero})
    source = (thirdparty.LINK_GROUP.parent / "dragoman-chardev/src/dragoman_chardev/__init__.py").read_text()
    thirdparty.install(trial.node.folder / "site", "chardev", source)
    trial.environ.update(thirdparty.path(trial.node.folder / "site"))
    await trial.start()
    spec = objects.devices([objects.request()], [objects.config({"readOnly": False})])
    trial.apply(objects.claim("nic", spec), objects.pod("app", claims={"nic": "nic"}))
    await trial.running("app")

    async with trial.node.powered_off():
        status = claim(trial)["status"]
        status["allocation"]["devices"]["config"][0]["opaque"]["parameters"]["readOnly"] = True
        trial.api.update_status(claim(trial) | {"status": {}})
        trial.api.update_status(claim(trial) | {"status": {key: status[key] for key in ("allocation", "reservedFor")}})
    annotations = {"kubernetes.io/config.source": "file"}
    await trial.node.runtime.run_sandbox(uid="a-hash", namespace="default", name="static", annotations=annotations)
    await trial.start()
    await trial.running("app")


async def test_a_numbered_link_waits_for_its_name_while_pods_cannot_be_listed(make_trial):
    trial = await started(make_trial, defaults=True)
    trial.api.faults.forbid("pods")
    await trial.agent.kill()
    await trial.agent.start()
    await start_first_pod(trial, "uplink", {"podIfName": "net1"})
    trial.start_pod("app", {"podIfName": "net{n}"})
    await trial.until(lambda: "cannot be numbered" in str(trial.events("app")), "the prepare fails")

    trial.api.faults.clear()
    await trial.running("app")
    assert list(trial.pod_links("app")) == ["net1"]


async def test_a_container_is_refused_if_its_claim_passes_on_after_the_runtime_has_read_the_guard(make_trial):
    trial = await started(make_trial, defaults=True)
    await start_first_pod(trial, "uplink", NET1)
    nri = trial.node.runtime.nri
    ask_plugins = nri.create_container

    async def ask_after_the_handover(pod, container):
        nri.create_container = ask_plugins
        trial.delete_pod("first")
        await trial.until(lambda: reported_pod(trial) == "app", "the link is in the next pod")
        return await ask_plugins(pod, container)

    nri.create_container = ask_after_the_handover
    trial.apply(objects.pod("app", claims={"nic": "nic"}))
    await trial.running("app")
    assert "for an earlier sandbox" in str(trial.events("app"))
    assert trial.api.get("pods", "app", "default")["status"]["containerStatuses"][0]["restartCount"] == 0
