"""Release 0.1.4 takes a VirtualMachineInstance's reservation for that of a claim which no longer exists."""

import importlib
import threading

import pytest

from dragoman_addresses.pool._reservations import RESERVATIONS
from dragoman_addresses.spec import POOLS
from dragoman_hookspecs import CheckStandby, DeviceError, RecoverAddresses, RunController
from dragoman_testkit.contract.addresses import RunningProvider
from plugins.addresses.tests.integration import conftest as fixtures
from plugins.addresses.tests.integration.guests import end, launch
from plugins.addresses.tests.integration.world import until
from tests.compat.address_packages import package_of
from tests.compat.releases import V0_1_4
from tests.objects.addresses import address_pool

api = fixtures.api
world = fixtures.world


@pytest.fixture(scope="module")
def released(tmp_path_factory):
    yield from package_of(V0_1_4, tmp_path_factory)


def old_agent(released, world, node, lease):
    descriptor = released.pool_provider
    provider = RunningProvider(descriptor, world.context(node), descriptor.settings(wait_seconds=0), "lan")
    provider.call("recover_addresses", RecoverAddresses(leases=[lease], cluster=world.api))
    world.providers.append(provider)
    return provider


def start_old_controller(released, world):
    loop = importlib.import_module(f"{released.__name__}.controller.loop")
    controller = loop.AddressController(world.context(""), released.settings.ControllerSettings(retention_seconds=1))
    request = RunController(cluster=world.api, stopped=world.stopped)
    threading.Thread(target=controller.run_controller, args=(request,), daemon=True).start()


@pytest.mark.variation
def test_the_release_keeps_the_address_while_a_pod_has_it_and_then_frees_it(world, released):
    world.api.create(POOLS, address_pool("lan", {"cidr": "203.0.113.0/28", "end": "203.0.113.1"}))
    source = launch(world, world.agent("a"), "source", "a")
    target = launch(world, world.agent("b"), "target", "b", is_target=True)
    for provider in world.providers:
        provider.call("stop")

    start_old_controller(released, world)
    a = old_agent(released, world, "a", source)
    b = old_agent(released, world, "b", target)
    end(world, a, source, "source", ["b"])
    until(lambda: not b.call("check_standby", CheckStandby(lease=target)), "the target takes over")
    # To the release, the target of the next migration is any other pod.
    with pytest.raises(DeviceError, match="is exhausted"):
        launch(world, a, "next", "a", is_target=True)

    end(world, b, target, "target", [])
    until(lambda: not (world.api.list(RESERVATIONS) or world.cidrs()), "the address is free")
    assert launch(world, a, "other", "a", owner=None).assigned.addresses == ("203.0.113.1/28",)
