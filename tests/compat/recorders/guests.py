"""Write what a migrating guest without an IPAMClaim stores to ``recorded/``."""

import pytest

from dragoman.kubelet.environment import prepare_environment
from dragoman_testkit import objects
from dragoman_testkit.sandbox.apiserver import ApiServer
from tests.compat.recorders import KINDS, OUTPUT, PLURALS, save_node
from tests.e2e.workplace import workplace
from tests.objects.addresses import address_pool

INSTANCE = {
    "apiVersion": "kubevirt.io/v1",
    "kind": "VirtualMachineInstance",
    "name": "web",
    "uid": "22222222-2222-4222-8222-222222222222",
    "controller": True,
}
PARAMETERS = {"podIfName": "net1", "addressFrom": {"pool": "guests"}}

prepare_environment()


def launcher_pod(name, *, is_target):
    pod = objects.pod(name, templates={"nic": "guest"})
    pod["metadata"]["ownerReferences"] = [INSTANCE]
    if is_target:
        pod["metadata"]["labels"] = {"kubevirt.io/migrationJobUID": name}
    return pod


@pytest.mark.asyncio(loop_scope="session")
async def test_record():
    async with workplace() as make:
        harness = await make(api=ApiServer(extra=KINDS))
        harness.offer_uplink()
        await harness.start()
        harness.apply(
            address_pool("guests", {"cidr": "198.18.4.0/24"}, {"cidr": "2001:db8:4::/64"}),
            objects.device_class("guest", objects.manager_is("macvlan"), PARAMETERS),
            objects.template("guest", objects.devices([objects.request(device_class_name="guest")])),
        )

        # In the middle of a migration, the reservation has both holders.
        for name in ("source", "target"):
            harness.apply(launcher_pod(name, is_target=name == "target"))
            await harness.running(name)
        await harness.attached("source", "target")
        await harness.settled()

        await harness.agent.kill()
        save_node(harness, OUTPUT / "guests", PLURALS)
