"""Pooled addresses through the whole agent."""

import ipaddress
import shutil

import pytest

from dragoman_testkit.waiting import eventually
from tests.objects.addresses import address_pool

POOLED = {"podIfName": "net1", "addressFrom": {"pool": "storage"}}


def addresses(trial, *pods):
    return sorted(address for pod in pods for address in trial.pod_links(pod)["net1"].addresses)


async def refused(trial, pod, text):
    await trial.until(lambda: any(text in each for each in trial.events(pod)), f"an event of {pod} says: {text}")


async def test_addresses_stay_unique_across_a_kill_a_lost_ledger_and_a_deleted_pool(make_trial):
    trial = await make_trial(pluginConfigs={"addressPools": {"idleSeconds": 1, "waitSeconds": 0}})
    three = {"cidr": "192.0.2.0/29", "gateway": "192.0.2.1", "exclude": ["192.0.2.0/30"]}
    everything = ["192.0.2.4/29", "192.0.2.5/29", "192.0.2.6/29"]
    trial.apply(address_pool("storage", three, routes=[{"destination": "198.51.100.0/24"}]))
    await trial.start()
    trial.start_pod("a", POOLED)
    await trial.running("a")
    assert any("198.51.100.0/24 via 192.0.2.1" in route for route in trial.pod_links("a")["net1"].routes)

    await trial.agent.kill()
    await trial.start()
    trial.start_pod("b", POOLED)
    await trial.running("b")
    await trial.attached("a", "b")

    await trial.agent.kill()
    ledger = list(trial.node.folder.rglob("ledger.db*"))
    assert ledger
    for file in ledger:
        file.unlink()
    await trial.start()
    trial.start_pod("c", POOLED)
    await trial.running("c")
    assert addresses(trial, "a", "b", "c") == everything

    trial.start_pod("d", POOLED)
    await refused(trial, "d", "AddressPool storage is exhausted")
    explained = await trial.run("explain", "pod/d")
    assert (explained.code, "AddressPool storage is exhausted" in " ".join(explained.out.split())) == (3, True)
    trial.delete_pod("a")
    await trial.running("d")
    trial.api.delete("addresspools", "storage")
    trial.start_pod("typo", {"addressFrom": {"pools": "storage"}})
    await refused(trial, "typo", "pools")
    assert addresses(trial, "b", "c", "d") == everything

    trial.apply(address_pool("dual", "203.0.113.0/24", "2001:db8::/64"))
    trial.delete_pod("typo")
    trial.start_pod("both", POOLED | {"addressFrom": {"pool": "dual"}})
    await trial.running("both")
    networks = {str(ipaddress.ip_interface(each).network) for each in addresses(trial, "both")}
    assert networks == {"203.0.113.0/24", "2001:db8::/64"}

    await trial.clean()
    await eventually(lambda: not trial.api.list("addressblocks"), "all blocks are back")


@pytest.mark.variation
async def test_an_old_copy_of_the_state_folder_frees_no_address_that_a_pod_has(make_trial, tmp_path):
    trial = await make_trial(pluginConfigs={"addressPools": {"waitSeconds": 0}})
    trial.apply(address_pool("storage", "192.0.2.0/30"))
    await trial.start()
    shutil.copytree(trial.node.state_dir, tmp_path / "copy")
    trial.start_pod("reported", POOLED)
    await trial.running("reported")
    await trial.attached("reported")
    for verb in ("update", "patch", "apply"):
        trial.api.faults.forbid("resourceclaims", verb=verb)
    trial.start_pod("unreported", POOLED)
    await trial.running("unreported")
    restored = trial.claim_of("reported")["metadata"]["uid"]
    await trial.agent.kill()
    trial.api.faults.clear()
    shutil.rmtree(trial.node.state_dir)
    shutil.copytree(tmp_path / "copy", trial.node.state_dir)

    trial.start_pod("new", POOLED)
    await trial.start()

    await refused(trial, "new", "AddressPool storage is exhausted")
    await refused(trial, "unreported", "neither the ledger nor the status of claim")
    assert [row["uid"] for row in await trial.agent.ask("allocations") if row["attachment"]] == [restored]
    freed = addresses(trial, "unreported")
    trial.delete_pod("unreported")
    await trial.running("new")
    assert addresses(trial, "new") == freed
    await trial.clean()
