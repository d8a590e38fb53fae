"""Which leases an address provider is shown when a rebuild of the ledger ends, and when it is asked to assign."""

from dataclasses import replace

import pytest

from dragoman.plugins import load_descriptors
from dragoman.plugins.hooks import Hooks
from dragoman_hookspecs import AddressProvider, AssignedAddresses, Context, DeviceError, Parameters, Record, hookimpl

ASSIGNED = AssignedAddresses(addresses=("192.0.2.7/24",))


class Provider:
    def __init__(self):
        self.held = {}

    @hookimpl
    def recover_addresses(self, request):
        self.held = {lease.id: lease.assigned for lease in request.leases}

    @hookimpl
    def assign_addresses(self, request):
        return self.held.setdefault(request.lease.id, ASSIGNED)

    @hookimpl
    def release_addresses(self, request):
        self.held.pop(request.lease.id, None)


@pytest.mark.parametrize(("handover", "held"), [(False, []), (True, [ASSIGNED])])
async def test_a_release_during_a_rebuild_holds_unless_another_agent_ran_since(tmp_path, alloc, handover, held):
    provider = Provider()
    descriptor = AddressProvider(type="test", settings_key="test", create=lambda *_: provider)
    context = Context(node_name="n", driver_name="d", state_dir=tmp_path, cdi_dir=tmp_path)
    hooks = Hooks(load_descriptors([("test", descriptor)], None, context=lambda _: context))
    record = Record(allocation=replace(alloc(), parameters=Parameters(address_from={"test": "a"})), addresses=ASSIGNED)
    await hooks.start()
    await hooks.addresses.recover([record], complete=False)
    await hooks.addresses.release(record)
    if handover:
        await hooks.stop()
        await hooks.start()
    await hooks.addresses.recover([record], complete=True)
    await hooks.stop()
    assert list(provider.held.values()) == held


async def test_a_provider_cannot_ignore_a_requested_address(tmp_path, alloc):
    descriptor = AddressProvider(type="test", settings_key="test", create=lambda *_: Provider())
    context = Context(node_name="n", driver_name="d", state_dir=tmp_path, cdi_dir=tmp_path)
    hooks = Hooks(load_descriptors([("test", descriptor)], None, context=lambda _: context))
    parameters = Parameters(address_from={"test": "a"}, requested_addresses=("192.0.2.7", "2001:db8::7"))
    await hooks.start()
    await hooks.addresses.recover([], complete=True)
    with pytest.raises(DeviceError, match="provider test did not assign 2001:db8::7;"):
        await hooks.addresses.assign(replace(alloc(), parameters=parameters))
    await hooks.stop()


@pytest.mark.parametrize(
    ("flag", "taken", "is_asked"),
    [
        ("replaces_taken", {"192.0.2.9": "02:00:00:00:00:aa"}, True),
        ("replaces_taken", {}, False),
        ("follows_source", {"192.0.2.9": "02:00:00:00:00:aa"}, False),
        ("follows_source", {}, True),
    ],
)
async def test_a_provider_assigns_again_only_as_its_descriptor_allows(tmp_path, alloc, flag, taken, is_asked):
    descriptor = AddressProvider(type="test", settings_key="test", create=lambda *_: Provider(), **{flag: True})
    context = Context(node_name="n", driver_name="d", state_dir=tmp_path, cdi_dir=tmp_path)
    hooks = Hooks(load_descriptors([("test", descriptor)], None, context=lambda _: context))
    allocation = replace(alloc(), parameters=Parameters(address_from={"test": "a"}))
    former = AssignedAddresses(addresses=("192.0.2.9/24",))
    await hooks.start()
    await hooks.addresses.recover([], complete=True)
    assigned = await hooks.addresses.assign(allocation, former=former, taken=taken)
    await hooks.stop()
    assert assigned == (ASSIGNED if is_asked else former)
