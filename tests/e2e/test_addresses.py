"""Pooled addresses through the whole agent."""

import ipaddress
import shutil

import pytest

from dragoman_testkit.waiting import eventually
from tests.objects.addresses import address_pool

POOLED = {"podIfName": "net1", "addressFrom": {"pool": "storage"}}


def addresses(harness, *pods):
    return sorted(address for pod in pods for address in harness.pod_links(pod)["net1"].addresses)


async def refused(harness, pod, text):
    await harness.until(lambda: any(text in each for each in harness.events(pod)), f"an event of {pod} says: {text}")


async def test_addresses_stay_unique_across_a_kill_a_lost_ledger_and_a_deleted_pool(make_harness):
    harness = await make_harness(pluginConfigs={"addressPools": {"idleSeconds": 1, "waitSeconds": 0}})
    three = {"cidr": "192.0.2.0/29", "gateway": "192.0.2.1", "exclude": ["192.0.2.0/30"]}
    everything = ["192.0.2.4/29", "192.0.2.5/29", "192.0.2.6/29"]
    harness.apply(address_pool("storage", three, routes=[{"destination": "198.51.100.0/24"}]))
    await harness.start()
    harness.start_pod("a", POOLED)
    await harness.running("a")
    assert any("198.51.100.0/24 via 192.0.2.1" in route for route in harness.pod_links("a")["net1"].routes)

    await harness.agent.kill()
    await harness.start()
    harness.start_pod("b", POOLED)
    await harness.running("b")
    await harness.attached("a", "b")

    await harness.agent.kill()
    ledger = list(harness.node.folder.rglob("ledger.db*"))
    assert ledger
    for file in ledger:
        file.unlink()
    await harness.start()
    harness.start_pod("c", POOLED)
    await harness.running("c")
    assert addresses(harness, "a", "b", "c") == everything

    harness.start_pod("d", POOLED)
    await refused(harness, "d", "AddressPool storage is exhausted")
    explained = await harness.run("explain", "pod/d")
    assert (explained.code, "AddressPool storage is exhausted" in " ".join(explained.out.split())) == (3, True)
    harness.delete_pod("a")
    await harness.running("d")
    harness.api.delete("addresspools", "storage")
    harness.start_pod("typo", {"addressFrom": {"pools": "storage"}})
    await refused(harness, "typo", "pools")
    assert addresses(harness, "b", "c", "d") == everything

    harness.apply(address_pool("dual", "203.0.113.0/24", "2001:db8::/64"))
    harness.delete_pod("typo")
    harness.start_pod("both", POOLED | {"addressFrom": {"pool": "dual"}})
    await harness.running("both")
    networks = {str(ipaddress.ip_interface(each).network) for each in addresses(harness, "both")}
    assert networks == {"203.0.113.0/24", "2001:db8::/64"}

    await harness.clean()
    await eventually(lambda: not harness.api.list("addressblocks"), "all blocks are back")


@pytest.mark.variation
async def test_an_old_copy_of_the_state_folder_frees_no_address_that_a_pod_has(make_harness, tmp_path):
    harness = await make_harness(pluginConfigs={"addressPools": {"waitSeconds": 0}})
    harness.apply(address_pool("storage", "192.0.2.0/30"))
    await harness.start()
    shutil.copytree(harness.node.state_dir, tmp_path / "copy")
    harness.start_pod("reported", POOLED)
    await harness.running("reported")
    await harness.attached("reported")
    for verb in ("update", "patch", "apply"):
        harness.api.faults.forbid("resourceclaims", verb=verb)
    harness.start_pod("unreported", POOLED)
    await harness.running("unreported")
    restored = harness.claim_of("reported")["metadata"]["uid"]
    await harness.agent.kill()
    harness.api.faults.clear()
    shutil.rmtree(harness.node.state_dir)
    shutil.copytree(tmp_path / "copy", harness.node.state_dir)

    harness.start_pod("new", POOLED)
    await harness.start()

    await refused(harness, "new", "AddressPool storage is exhausted")
    await refused(harness, "unreported", "neither the ledger nor the status of claim")
    assert [row["uid"] for row in await harness.agent.ask("allocations") if row["attachment"]] == [restored]
    freed = addresses(harness, "unreported")
    harness.delete_pod("unreported")
    await harness.running("new")
    assert addresses(harness, "new") == freed
    await harness.clean()
