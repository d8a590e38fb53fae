"""Which links get the MAC that an address provider chose."""

import pytest

from dragoman.plugins import load_descriptors
from dragoman.plugins.hooks import Hooks
from dragoman_hookspecs import (
    LINK_PARAMETERS,
    AddressProvider,
    AssignedAddresses,
    Context,
    Inventory,
    Prepared,
    hookimpl,
)
from tests.fakes.hooks import FakeManager
from tests.fakes.node import FakeNode, devices, opaque

CHOSEN, WRITTEN = "02:00:00:00:00:01", "02:00:00:00:00:02"


class Provider:
    @hookimpl
    def recover_addresses(self, request):
        pass

    @hookimpl
    def assign_addresses(self, request):
        return AssignedAddresses(addresses=("192.0.2.7/24",), mac=CHOSEN)

    @hookimpl
    def release_addresses(self, request):
        pass


@pytest.mark.parametrize(
    ("own_mac", "parameters", "expected"), [(True, {}, CHOSEN), (True, {"mac": WRITTEN}, WRITTEN), (False, {}, None)]
)
async def test_only_a_link_with_its_own_mac_and_none_in_its_claim_gets_it(tmp_path, own_mac, parameters, expected):
    seen = []

    def setup(allocation, _plan):
        (stored,) = node.engine.context.records("dummy")
        seen.extend(each.parameters.mac for each in (allocation, stored.allocation))
        return Prepared()

    inventory, answers = Inventory(devices=devices("dummy0")), {"setup_device": setup}
    node = FakeNode(
        tmp_path, FakeManager(inventory=inventory, applies=LINK_PARAMETERS, answers=answers, own_mac=own_mac)
    )
    descriptor = AddressProvider(type="test", settings_key="test", create=lambda *_: Provider())
    context = Context(node_name="n", driver_name="d", state_dir=tmp_path, cdi_dir=tmp_path)
    hooks = Hooks(load_descriptors([("test", descriptor)], None, context=lambda _: context))
    node.hooks.addresses = hooks.addresses
    await hooks.start()
    await node.recover()
    answer = await node.prepare(
        node.claim("nic", "dummy0", config=[opaque(parameters | {"addressFrom": {"test": "a"}})])
    )
    await node.engine.drain()
    await hooks.stop()
    node.close()
    # The ledger has it before setup, so that free_device can undo it after a crash.
    assert (answer.error, seen) == ("", [expected, expected])
