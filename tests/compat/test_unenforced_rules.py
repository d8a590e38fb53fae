"""Classes and templates that release 0.1.6 accepted, although a rule or a key of theirs was not in force."""

import re
import shutil
from pathlib import Path

import pytest

from dragoman.kubelet.environment import prepare_environment
from dragoman_testkit import objects
from tests.compat.commits import V0_1_6
from tests.compat.releases import each_release
from tests.e2e.setups.boots import new_boot
from tests.e2e.workplace import workplace
from tests.objects.addresses import address_pool

pytestmark = [pytest.mark.kernel, pytest.mark.asyncio(loop_scope="session"), pytest.mark.variation]
prepare_environment()

PODS = ("open", "unlimited", "untagged", "tagless")
POOLED = {"podIfName": "net1", "addressFrom": {"pool": "lan"}}


def manifests(dummy):
    """Each claim has a pool's address, which makes the agent prepare it anew after a reboot without a ledger."""
    side = objects.request("side", "uplink")
    yield address_pool("lan", "192.0.2.0/24")
    yield objects.device_class("open", dummy, {"namespaces": None})
    yield objects.device_class("unlimited", dummy, {"allowed": {"mtu": {"min": 1280, "max": None}}})
    yield objects.device_class("tagless", dummy, {"vlan": 100, "locked": ["vlan"]})
    yield objects.device_class("untagged", dummy)
    for name in PODS:
        parameters = POOLED | ({"vlan": 100} if name == "untagged" else {})
        requests = [objects.request("net", name), side]
        yield objects.template(name, objects.devices(requests, [objects.config(parameters, "net")]))
    yield objects.template("correct", objects.devices([objects.request("net", "dummy"), side]))


async def have_their_links(harness):
    await harness.running(*PODS)
    for pod in PODS:
        links = harness.pod_links(pod)
        assert (len(links), len(links["net1"].addresses)) == (2, 1)
        assert [event for event in harness.events(pod) if "do not fit" in event] == []
    await harness.settled()


@each_release(V0_1_6)
async def test_prepared_claims_outlive_an_upgrade_a_reboot_and_a_lost_ledger_and_new_ones_are_refused(
    released_python, release
):
    async with workplace() as make:
        harness = await make()
        uplink = {"ifaces": [{"parentIfName": "uplink0", "count": 8, "shared": True}]}
        harness.configure(deviceManagerConfigs=harness.with_dummies(8) | {"macvlan": uplink})
        harness.apply(objects.device_class("uplink", objects.manager_is("macvlan")))
        harness.apply(*manifests(objects.manager_is("dummy")))
        today, harness.agent.python = harness.agent.python, released_python
        await harness.start()
        harness.apply(*(objects.pod(name, templates={"nic": name}) for name in PODS))
        await have_their_links(harness)

        harness.agent.python = today
        for reboots, loses_ledger in ((False, False), (True, False), (False, True), (True, True)):
            await harness.agent.kill()
            if loses_ledger:
                shutil.rmtree(harness.node.state_dir)
            if reboots:
                async with harness.node.powered_off():
                    new_boot(harness)
            await harness.start()
            await have_their_links(harness)

        harness.apply(*(objects.pod(f"new-{name}", templates={"nic": name}) for name in PODS))
        for name, key in zip(PODS, ("namespaces", "allowed.mtu.max", "vlan", "vlan"), strict=True):
            await harness.until(
                lambda name=name: harness.events(f"new-{name}", "FailedPrepare"), "a new pod is refused"
            )
            assert f"{key}: " in harness.events(f"new-{name}", "FailedPrepare")[0]
        assert "with those of DeviceClass open," in harness.events("new-open", "FailedPrepare")[0]


async def test_the_command_of_the_manual_finds_them_in_a_cluster():
    page = (Path(__file__).parents[2] / "docs/operate/upgrade.md").read_text()
    (command,) = re.findall(r"\$ dragoman (config check .*)\n", page)
    async with workplace() as make:
        harness = await make()
        harness.offer_uplink()
        await harness.start()
        # These classes name no manager, so only the slices show that their devices take no VLAN.
        harness.apply(*manifests(f'device.attributes["{objects.DRIVER}"].ifName == "dummy0"'))
        output = await harness.run(*command.split())

    assert output.code == 1
    assert sorted(re.findall(r": (DeviceClass|ResourceClaimTemplate) (?:default/)?(\w+):", output.out)) == [
        ("DeviceClass", "open"),
        ("DeviceClass", "unlimited"),
        ("ResourceClaimTemplate", "tagless"),
        ("ResourceClaimTemplate", "untagged"),
    ], output.out
    assert "DeviceClass tagless: spec.config: vlan: does not apply to a dummy device" in output.err
