"""Claims that release 0.1.7 prepared, although they could reach another tenant's network or address."""

import json
import shutil
from functools import partial

import pytest

from dragoman.kubelet.environment import prepare_environment
from dragoman_multus._controller.definitions import evaluate
from dragoman_multus._controller.settings import MultusSettings
from dragoman_testkit import objects
from dragoman_testkit.sandbox import kernel
from dragoman_testkit.waiting import eventually
from tests.compat.commits import V0_1_7
from tests.compat.releases import each_release
from tests.e2e.harness import UPLINK
from tests.e2e.setups.boots import new_boot
from tests.e2e.workplace import workplace
from tests.objects.addresses import address_pool
from tests.objects.selectors import spellings
from tests.support.iproute import ip

pytestmark = [pytest.mark.kernel, pytest.mark.asyncio(loop_scope="session"), pytest.mark.variation]
prepare_environment()

REFUSALS = {
    "leaver": "addressFrom: is set by the device class",
    "emptied": "rateLimit: has no value",
    "misspelt": "net.dragoman.io",
    "squatter": "is one that AddressPool lan assigns",
    "pooled": "namespaces: is empty",
    "foreign": "Multus definition",
}
"""By the name of a pod, its template and its class."""
UNOFFERED = ("selected", "filtered")
"""The pods whose devices the settings offer through an empty list."""
PODS = (*REFUSALS, *UNOFFERED)
SETTINGS = {
    "deviceManagerConfigs": {
        "dummy": {"count": 16, "linkKind": "veth"},
        "macvlan": {"ifaces": [{"parentIfName": parent, "count": 8, "shared": True} for parent in (UPLINK, "wide")]},
        "netdev": {"selectors": [{"ifNames": ["nic"], "macs": []}]},
    },
    "pools": [
        {"name": "local", "filter": {"deviceManagers": ["dummy", "netdev"]}},
        {"name": "wired", "filter": {"parentIfNames": [UPLINK, "private"]}},
        {"name": "wide", "filter": {"parentIfNames": ["wide"], "drivers": []}},
    ],
}


def manifests():
    """Each claim has a pool's address, which makes the agent prepare it anew after a reboot without a ledger."""
    config = json.dumps({"type": "macvlan", "master": "private"})
    definition = {"metadata": {"namespace": "default", "name": "private"}, "spec": {"config": config}}
    yield from evaluate(definition, MultusSettings(namespaces=("default",)), objects.DRIVER).objects
    yield address_pool("lan", "192.0.2.0/24")
    yield address_pool("other", "198.51.100.0/24")
    yield address_pool("open", "203.0.113.0/24", namespaces=[])

    def on(parent):
        return spellings("parentIfName", parent)[0]

    dummy, other = objects.manager_is("dummy"), {"addressFrom": {"pool": "other"}}
    for name, selector, of_class, of_claim in [
        ("leaver", dummy, {"addressFrom": {"pool": "lan"}}, other),
        ("emptied", dummy, {"rateLimit": None}, other),
        ("misspelt", dummy, None, other),
        ("squatter", on(UPLINK), None, {"addressFrom": {"pool": "lan"}, "addresses": ["192.0.2.200/24"]}),
        ("pooled", dummy, None, {"addressFrom": {"pool": "open"}}),
        ("foreign", on("private"), None, other),
        ("selected", objects.manager_is("netdev"), None, other),
        ("filtered", on("wide"), None, other),
    ]:
        configs = [objects.config(of_claim | {"podIfName": "net1"})]
        if name == "misspelt":
            configs.append({"opaque": {"driver": "net.dragoman.io", "parameters": {"mtu": 1400}}})
        yield objects.device_class(name, selector, of_class)
        yield objects.template(name, objects.devices([objects.request("net", name)], configs))


def add_nic():
    """A veth ends with its pod's namespace, whereas a NIC is there again after a reboot."""
    ip("link add nic address 02:00:00:00:09:01 up type veth peer name nic-wire", "link set nic-wire up")


async def have_their_links(harness):
    await harness.running(*PODS)
    await harness.attached(*PODS)
    assert [pod for pod in PODS if not harness.pod_links(pod)["net1"].addresses] == []
    await harness.settled()


@each_release(V0_1_7)
async def test_prepared_claims_outlive_a_reboot_and_a_lost_ledger_and_new_ones_are_refused(released_python, release):
    async with workplace() as make:
        harness = await make(**SETTINGS)
        kernel.create_uplinks(["private", "wide"])
        add_nic()
        harness.apply(*manifests())
        today, harness.agent.python = harness.agent.python, released_python
        await harness.start()
        harness.apply(*(objects.pod(name, templates={"nic": name}) for name in PODS))
        await have_their_links(harness)

        harness.agent.python = today
        for reboots, loses_ledger in ((False, False), (True, False), (True, True)):
            await harness.agent.kill()
            if loses_ledger:
                shutil.rmtree(harness.node.state_dir)
            if reboots:
                async with harness.node.powered_off():
                    new_boot(harness)
                    await eventually(lambda: "nic-wire" not in harness.host_links(), "the pod's namespace is gone")
                    add_nic()
            await harness.start()
            await have_their_links(harness)

        harness.apply(*(objects.pod(f"new-{name}", templates={"nic": name}) for name in PODS))
        for name, refusal in REFUSALS.items():
            await harness.until(partial(harness.events, f"new-{name}", "FailedPrepare"), f"a new pod {name} is refused")
            assert refusal in harness.events(f"new-{name}", "FailedPrepare")[0]
        assert {harness.phase(f"new-{name}") for name in PODS} == {"Pending"}

        output = await harness.run("config", "check", "--cluster")
        assert [refusal for refusal in REFUSALS.values() if refusal not in output.out] == [], output
