"""The settings that other tests and the sandbox shorten or raise, each on the default that users have.

``poolStatus.graceSeconds`` has its default in ``test_busy_server``. Multus's ``graceSeconds`` and the chart's
``minReadySeconds`` have theirs in ``tests/cluster/fleet``. The 15 minutes of ``addressController.graceSeconds`` pass in
virtual time, in the addresses plugin's ``test_dead_nodes``.
"""

import asyncio
import subprocess
import time

import pytest

from dragoman_testkit import objects
from dragoman_testkit.objects import DRIVER
from dragoman_testkit.sandbox import kernel
from dragoman_testkit.waiting import eventually
from tests.e2e.setups.numa_tokens import FAST
from tests.e2e.trial import UPLINK, holds
from tests.objects.addresses import address_pool

NET1 = {"podIfName": "net1"}


def nics(*names):
    return {"netdev": {"selectors": [{"ifNames": list(names)}]}}


@pytest.mark.variation
async def test_a_nic_that_appears_is_published_and_one_that_vanishes_is_withdrawn(make_trial):
    """``inventory.settle`` and ``logging.level``."""
    trial = await make_trial(defaults=True, deviceManagerConfigs=nics(UPLINK, "plugged"))
    await trial.start()
    kernel.create_uplinks(["plugged"])
    await trial.until(lambda: "nic-plugged" in trial.published(), "the NIC is published", 30)
    await asyncio.to_thread(subprocess.run, ["ip", "link", "delete", "plugged"], check=True)
    await trial.until(lambda: "nic-plugged" not in trial.published(), "the NIC is withdrawn", 30)

    log = trial.agent.log.read_text()
    assert "is published: 2 devices" in log
    assert "DEBUG" not in log


@pytest.mark.variation
@pytest.mark.parametrize("applied_by", ["reload", "restart"])
async def test_a_nic_that_was_taken_out_of_the_settings_does_not_go_to_the_next_pod(make_trial, applied_by):
    """``inventory.settle``. The next pod is scheduled at the moment at which the claim is released."""
    trial = await make_trial(defaults=True, deviceManagerConfigs=nics(UPLINK))
    await trial.start()
    trial.start_pod("first", NET1)
    await trial.running("first")
    trial.start_pod("second", NET1)
    trial.delete_pod("first")
    await trial.running("second")

    kernel.create_uplinks(["spare"])
    if applied_by == "reload":
        trial.reload(deviceManagerConfigs=nics("spare"))
    else:
        await trial.agent.kill()
        trial.configure(deviceManagerConfigs=nics("spare"))
        await trial.start()
    await trial.until(lambda: "nic-spare" in trial.published(), "the settings are applied")

    trial.apply(objects.device_class("old", f'device.attributes["{DRIVER}"].ifName == "{UPLINK}"'))
    trial.start_pod("third", NET1, objects.request("net", "old"))
    trial.delete_pod("second")
    await trial.ended("second")
    await trial.until(lambda: list(trial.published()) == ["nic-spare"], "the NIC is withdrawn")
    await holds(lambda: UPLINK in trial.host_links() and trial.phase("third") == "Pending", "no pod gets the NIC", 1)


@pytest.mark.variation
async def test_a_nic_that_changed_settings_still_select_goes_to_the_next_pod_at_its_first_prepare(make_trial):
    """``inventory.settle``. No scan has seen the NIC under the new settings, because a pod had it."""
    trial = await make_trial(defaults=True, deviceManagerConfigs=nics(UPLINK))
    await trial.start()
    trial.start_pod("first", NET1)
    await trial.running("first")
    trial.apply(objects.device_class("old", f'device.attributes["{DRIVER}"].ifName == "{UPLINK}"'))
    trial.start_pod("second", NET1, objects.request("net", "old"))
    kernel.create_uplinks(["spare"])
    trial.reload(deviceManagerConfigs=nics(UPLINK, "spare"))
    await trial.until(lambda: "nic-spare" in trial.published(), "the settings are applied")

    trial.delete_pod("first")
    await trial.running("second")
    assert trial.events("second", "FailedPrepare") == []


@pytest.mark.variation
async def test_a_pod_waits_within_its_first_prepare_for_the_address_of_one_that_ends(make_trial):
    """``addressPools.waitSeconds``."""
    trial = await make_trial(defaults=True)
    pooled = NET1 | {"addressFrom": {"pool": "storage"}}
    trial.apply(address_pool("storage", {"cidr": "192.0.2.0/30", "gateway": "192.0.2.1"}))
    await trial.start()
    trial.start_pod("first", pooled)
    await trial.running("first")

    async def is_preparing():
        return len(await trial.agent.ask("allocations")) == 2

    trial.start_pod("second", pooled)
    await eventually(is_preparing, "the second claim is being prepared")
    await holds(lambda: trial.phase("second") == "Pending", "the pool has no second address", 1)
    trial.delete_pod("first")
    await trial.running("second")
    assert list(trial.pod_links("second")["net1"].addresses) == ["192.0.2.2/30"]
    assert trial.events("second", "FailedPrepare") == []


@pytest.mark.variation
async def test_an_attach_that_outlasts_the_runtimes_timeout_holds_back_only_its_own_pod(make_trial):
    """The two seconds for which a runtime waits for an NRI plugin."""
    trial = await make_trial(defaults=True)
    slow = trial.script("slow")
    await trial.start()
    slow.play(attach_device="block")
    trial.start_pod("held", NET1, objects.request("net", "slow"))
    await trial.until(lambda: trial.waits("held"), "the container is refused")
    trial.start_pod("other", NET1, objects.request("net", "dummy"))
    await trial.running("other")
    assert trial.phase("held") == "Pending"

    slow.play()
    await trial.running("held")
    assert list(trial.pod_links("held")) == ["net1"]


@pytest.mark.soak
async def test_a_hanging_hook_fails_the_prepare_before_the_kubelet_gives_up(make_trial):
    """``limits``. The kubelet waits 45 s."""
    trial = await make_trial(defaults=True)
    slow = trial.script("slow")
    await trial.start()
    slow.play(setup_device="block")
    trial.start_pod("app", NET1, objects.request("net", "slow"))
    await trial.until(lambda: trial.events("app", "FailedPrepare"), "the prepare fails")
    assert "setup_device" in trial.events("app", "FailedPrepare")[0]

    slow.play()
    await trial.running("app")


@pytest.mark.soak
async def test_an_idle_nodes_health_and_report_do_not_expire(make_trial):
    """``health.interval`` and ``monitoring.heartbeat``. The kubelet forgets a device's health after 30 s."""
    trial = await make_trial(defaults=True)
    await trial.start()
    renewals = set()

    def is_healthy():
        renewals.update(report["status"]["renewTime"] for report in trial.api.list("nodereports") if "status" in report)
        return trial.node.kubelet.health().get((DRIVER, "sandbox", "dummy0"), ("",))[0] == "Healthy"

    await eventually(is_healthy, "the kubelet has the device's health")
    await holds(is_healthy, "the device stays healthy", 35)
    assert len(renewals) >= 3


@pytest.mark.soak
async def test_a_kubelet_that_takes_no_numa_tokens_is_reported_after_half_a_minute(make_trial):
    """``numa.checkSeconds``. The sandbox's kubelet refuses device plugins."""
    trial = await make_trial(defaults=True, pluginConfigs={"numa": {"resources": [FAST]}})
    started_at = time.monotonic()
    await trial.start()

    async def is_reported():
        return "no handler for plugin type" in str((await trial.agent.ask("overview"))["problems"])

    await eventually(is_reported, "the refusal is reported", 120, pause=1)
    assert time.monotonic() - started_at >= 30


@pytest.mark.soak
async def test_a_node_whose_slices_the_kubelet_has_wiped_serves_pods_again(make_trial):
    """The 30 s after which a kubelet deletes the slices of a driver that is gone."""
    trial = await make_trial(defaults=True)
    await trial.start()
    trial.start_pod("before", NET1)
    await trial.running("before")
    devices = trial.published()
    await trial.agent.kill()
    await trial.until(lambda: not trial.slices(), "the kubelet deletes the slices", 120)

    trial.start_pod("after", NET1)
    await trial.start()
    await trial.running("after")
    assert trial.published() == devices
    assert list(trial.pod_links("before")) == ["net1"]


@pytest.mark.soak
async def test_an_unused_address_block_is_kept_for_a_minute(make_trial):
    """``addressPools.idleSeconds``."""
    trial = await make_trial(defaults=True)
    trial.apply(address_pool("storage", "192.0.2.0/24"))
    await trial.start()
    trial.start_pod("app", NET1 | {"addressFrom": {"pool": "storage"}})
    await trial.running("app")
    deleted_at = time.monotonic()
    trial.delete_pod("app")

    await trial.until(lambda: not trial.api.list("addressblocks"), "the block is back", 180)
    assert time.monotonic() - deleted_at >= 60


@pytest.mark.soak
@pytest.mark.extended
async def test_an_orphaned_device_is_freed_after_five_minutes(make_trial):
    """``orphans.graceTime``."""
    trial = await make_trial(defaults=True)
    await trial.start()
    trial.start_pod("app", NET1)
    await trial.running("app")
    claim = trial.claim_of("app")["metadata"]["name"]
    await trial.node.runtime.stop_sandbox(trial.node.pods.sandbox("app"))
    trial.node.kubelet.pods.clear()
    trial.api.delete("resourceclaims", claim, "default")
    orphaned_at = time.monotonic()

    while await trial.agent.ask("allocations"):
        assert time.monotonic() - orphaned_at < 600
        await asyncio.sleep(5)
    assert time.monotonic() - orphaned_at >= 300
