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
from tests.e2e.harness import UPLINK, holds
from tests.e2e.setups.numa_tokens import FAST
from tests.objects.addresses import address_pool

NET1 = {"podIfName": "net1"}


def nics(*names):
    return {"netdev": {"selectors": [{"ifNames": list(names)}]}}


@pytest.mark.variation
async def test_a_nic_that_appears_is_published_and_one_that_vanishes_is_withdrawn(make_harness):
    """``inventory.settle`` and ``logging.level``."""
    harness = await make_harness(defaults=True, deviceManagerConfigs=nics(UPLINK, "plugged"))
    await harness.start()
    kernel.create_uplinks(["plugged"])
    await harness.until(lambda: "nic-plugged" in harness.published(), "the NIC is published", 30)
    await asyncio.to_thread(subprocess.run, ["ip", "link", "delete", "plugged"], check=True)
    await harness.until(lambda: "nic-plugged" not in harness.published(), "the NIC is withdrawn", 30)

    log = harness.agent.log.read_text()
    assert "is published: 2 devices" in log
    assert "DEBUG" not in log


@pytest.mark.variation
@pytest.mark.parametrize("applied_by", ["reload", "restart"])
async def test_a_nic_that_was_taken_out_of_the_settings_does_not_go_to_the_next_pod(make_harness, applied_by):
    """``inventory.settle``. The next pod is scheduled at the moment at which the claim is released."""
    harness = await make_harness(defaults=True, deviceManagerConfigs=nics(UPLINK))
    await harness.start()
    harness.start_pod("first", NET1)
    await harness.running("first")
    harness.start_pod("second", NET1)
    harness.delete_pod("first")
    await harness.running("second")

    kernel.create_uplinks(["spare"])
    if applied_by == "reload":
        harness.reload(deviceManagerConfigs=nics("spare"))
    else:
        await harness.agent.kill()
        harness.configure(deviceManagerConfigs=nics("spare"))
        await harness.start()
    await harness.until(lambda: "nic-spare" in harness.published(), "the settings are applied")

    harness.apply(objects.device_class("old", f'device.attributes["{DRIVER}"].ifName == "{UPLINK}"'))
    harness.start_pod("third", NET1, objects.request("net", "old"))
    harness.delete_pod("second")
    await harness.ended("second")
    await harness.until(lambda: list(harness.published()) == ["nic-spare"], "the NIC is withdrawn")
    await holds(
        lambda: UPLINK in harness.host_links() and harness.phase("third") == "Pending", "no pod gets the NIC", 1
    )


@pytest.mark.variation
async def test_a_nic_that_changed_settings_still_select_goes_to_the_next_pod_at_its_first_prepare(make_harness):
    """``inventory.settle``. No scan has seen the NIC under the new settings, because a pod had it."""
    harness = await make_harness(defaults=True, deviceManagerConfigs=nics(UPLINK))
    await harness.start()
    harness.start_pod("first", NET1)
    await harness.running("first")
    harness.apply(objects.device_class("old", f'device.attributes["{DRIVER}"].ifName == "{UPLINK}"'))
    harness.start_pod("second", NET1, objects.request("net", "old"))
    kernel.create_uplinks(["spare"])
    harness.reload(deviceManagerConfigs=nics(UPLINK, "spare"))
    await harness.until(lambda: "nic-spare" in harness.published(), "the settings are applied")

    harness.delete_pod("first")
    await harness.running("second")
    assert harness.events("second", "FailedPrepare") == []


@pytest.mark.variation
async def test_a_pod_waits_within_its_first_prepare_for_the_address_of_one_that_ends(make_harness):
    """``addressPools.waitSeconds``."""
    harness = await make_harness(defaults=True)
    pooled = NET1 | {"addressFrom": {"pool": "storage"}}
    harness.apply(address_pool("storage", {"cidr": "192.0.2.0/30", "gateway": "192.0.2.1"}))
    await harness.start()
    harness.start_pod("first", pooled)
    await harness.running("first")

    async def is_preparing():
        return len(await harness.agent.ask("allocations")) == 2

    harness.start_pod("second", pooled)
    await eventually(is_preparing, "the second claim is being prepared")
    await holds(lambda: harness.phase("second") == "Pending", "the pool has no second address", 1)
    harness.delete_pod("first")
    await harness.running("second")
    assert list(harness.pod_links("second")["net1"].addresses) == ["192.0.2.2/30"]
    assert harness.events("second", "FailedPrepare") == []


@pytest.mark.variation
async def test_an_attach_that_outlasts_the_runtimes_timeout_holds_back_only_its_own_pod(make_harness):
    """The two seconds for which a runtime waits for an NRI plugin."""
    harness = await make_harness(defaults=True)
    slow = harness.script("slow")
    await harness.start()
    slow.play(attach_device="block")
    harness.start_pod("held", NET1, objects.request("net", "slow"))
    await harness.until(lambda: harness.waits("held"), "the container is refused")
    harness.start_pod("other", NET1, objects.request("net", "dummy"))
    await harness.running("other")
    assert harness.phase("held") == "Pending"

    slow.play()
    await harness.running("held")
    assert list(harness.pod_links("held")) == ["net1"]


@pytest.mark.soak
async def test_a_hanging_hook_fails_the_prepare_before_the_kubelet_gives_up(make_harness):
    """``limits``. The kubelet waits 45 s."""
    harness = await make_harness(defaults=True)
    slow = harness.script("slow")
    await harness.start()
    slow.play(setup_device="block")
    harness.start_pod("app", NET1, objects.request("net", "slow"))
    await harness.until(lambda: harness.events("app", "FailedPrepare"), "the prepare fails")
    assert "setup_device" in harness.events("app", "FailedPrepare")[0]

    slow.play()
    await harness.running("app")


@pytest.mark.soak
async def test_an_idle_nodes_health_and_report_do_not_expire(make_harness):
    """``health.interval`` and ``monitoring.heartbeat``. The kubelet forgets a device's health after 30 s."""
    harness = await make_harness(defaults=True)
    await harness.start()
    renewals = set()

    def is_healthy():
        renewals.update(
            report["status"]["renewTime"] for report in harness.api.list("nodereports") if "status" in report
        )
        return harness.node.kubelet.health().get((DRIVER, "sandbox", "dummy0"), ("",))[0] == "Healthy"

    await eventually(is_healthy, "the kubelet has the device's health")
    await holds(is_healthy, "the device stays healthy", 35)
    assert len(renewals) >= 3


@pytest.mark.soak
async def test_a_kubelet_that_takes_no_numa_tokens_is_reported_after_half_a_minute(make_harness):
    """``numa.checkSeconds``. The sandbox's kubelet refuses device plugins."""
    harness = await make_harness(defaults=True, pluginConfigs={"numa": {"resources": [FAST]}})
    started_at = time.monotonic()
    await harness.start()

    async def is_reported():
        return "no handler for plugin type" in str((await harness.agent.ask("overview"))["problems"])

    await eventually(is_reported, "the refusal is reported", 120, pause=1)
    assert time.monotonic() - started_at >= 30


@pytest.mark.soak
async def test_a_node_whose_slices_the_kubelet_has_wiped_serves_pods_again(make_harness):
    """The 30 s after which a kubelet deletes the slices of a driver that is gone."""
    harness = await make_harness(defaults=True)
    await harness.start()
    harness.start_pod("before", NET1)
    await harness.running("before")
    devices = harness.published()
    await harness.agent.kill()
    await harness.until(lambda: not harness.slices(), "the kubelet deletes the slices", 120)

    harness.start_pod("after", NET1)
    await harness.start()
    await harness.running("after")
    assert harness.published() == devices
    assert list(harness.pod_links("before")) == ["net1"]


@pytest.mark.soak
async def test_an_unused_address_block_is_kept_for_a_minute(make_harness):
    """``addressPools.idleSeconds``."""
    harness = await make_harness(defaults=True)
    harness.apply(address_pool("storage", "192.0.2.0/24"))
    await harness.start()
    harness.start_pod("app", NET1 | {"addressFrom": {"pool": "storage"}})
    await harness.running("app")
    deleted_at = time.monotonic()
    harness.delete_pod("app")

    await harness.until(lambda: not harness.api.list("addressblocks"), "the block is back", 180)
    assert time.monotonic() - deleted_at >= 60


@pytest.mark.soak
@pytest.mark.extended
async def test_an_orphaned_device_is_freed_after_five_minutes(make_harness):
    """``orphans.graceTime``."""
    harness = await make_harness(defaults=True)
    await harness.start()
    harness.start_pod("app", NET1)
    await harness.running("app")
    claim = harness.claim_of("app")["metadata"]["name"]
    await harness.node.runtime.stop_sandbox(harness.node.pods.sandbox("app"))
    harness.node.kubelet.pods.clear()
    harness.api.delete("resourceclaims", claim, "default")
    orphaned_at = time.monotonic()

    while await harness.agent.ask("allocations"):
        assert time.monotonic() - orphaned_at < 600
        await asyncio.sleep(5)
    assert time.monotonic() - orphaned_at >= 300
