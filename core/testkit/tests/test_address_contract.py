"""The contract suite for address providers passes a correct provider and catches each kind of mistake."""

import contextlib
from dataclasses import replace

import pytest

from dragoman_hookspecs import AddressProvider, AddressRole, AssignedAddresses, DeviceError, RecoverAddresses, hookimpl
from dragoman_testkit.bench import context
from dragoman_testkit.contract import AddressProviderContract, Competitors
from dragoman_testkit.contract.addresses import RunningProvider


class Files:
    """Keeps one file per address, which holds the lease's ID."""

    def __init__(self, context, settings):
        self.files = [context.state_dir / f"192.0.2.{host}" for host in (1, 2, 3)]

    def drop(self, unwanted):
        for file in self.files:
            if file.exists() and unwanted(file):
                file.unlink()

    @hookimpl
    def recover_addresses(self, request):
        self.drop(lambda file: file.read_text() not in {lease.id for lease in request.leases})

    @hookimpl
    def assign_addresses(self, request):
        free = [file for file in self.files if not file.exists()]
        if request.lease.source != "three" or not free:
            raise DeviceError(f"no address in {request.lease.source}")
        free[0].write_text(request.lease.id)
        return AssignedAddresses(addresses=(f"{free[0].name}/24",))

    @hookimpl
    def release_addresses(self, request):
        self.drop(lambda file: file.read_text() == request.lease.id)


class Forgets(Files):
    @hookimpl
    def recover_addresses(self):
        self.drop(lambda _: True)


class Leaks(Files):
    @hookimpl
    def recover_addresses(self):
        pass


class ReleasesByAddress(Files):
    @hookimpl
    def release_addresses(self, request):
        assigned = request.lease.assigned
        self.drop(lambda file: assigned and f"{file.name}/24" in assigned.addresses)


class Terse(Files):
    @hookimpl
    def assign_addresses(self, request):
        try:
            return super().assign_addresses(request)
        except DeviceError:
            raise DeviceError("no") from None


class Crashes(Files):
    @hookimpl
    def assign_addresses(self, request):
        raise KeyError(request.lease.source)


class TestFiles(AddressProviderContract):
    descriptor = AddressProvider(type="files", settings_key="files", create=Files)
    source = "three"
    capacity = 3

    @pytest.mark.parametrize(
        ("broken", "test", "rule"),
        [
            (Forgets, "test_leases_survive_a_restart_and_can_then_be_released", "must keep the addresses.*twice"),
            (Leaks, "test_recovery_releases_what_no_lease_names", "must release this node's.*only 1 of 3 leases"),
            (ReleasesByAddress, "test_a_repeated_release_does_not_free_the_next_holder", "a repeated release"),
            (ReleasesByAddress, "test_an_assignment_whose_answer_was_lost_is_released", "by lease.id"),
            (Terse, "test_an_exhausted_source_is_refused_by_name", "must name that source.*'three' is not in 'no'"),
            (Terse, "test_an_unknown_source_is_refused_by_name", "unknown source must name that source"),
            (Crashes, "test_an_unknown_source_is_refused_by_name", "must raise DeviceError.*KeyError"),
        ],
    )
    def test_a_broken_provider_fails_with_the_rule(self, restart, broken, test, rule):
        self.descriptor = AddressProvider(type="files", settings_key="files", create=broken)
        with pytest.raises(AssertionError, match=rule):
            getattr(self, test)(restart)

    def test_a_terse_message_fails_no_test_of_another_rule(self, restart):
        self.descriptor = AddressProvider(type="files", settings_key="files", create=Terse)
        assert len(self.fill(restart([]))) == 3

    def test_a_provider_that_recovers_for_all_nodes_fails(self, restart, tmp_path, tmp_path_factory, settings):
        def create(context, settings):
            return Files(replace(context, state_dir=tmp_path), settings)

        self.descriptor = AddressProvider(type="files", settings_key="files", create=create)
        with pytest.raises(AssertionError, match="must not release the addresses of another node"):
            self.test_recovery_keeps_the_leases_of_other_nodes(restart, tmp_path_factory, settings, None)


class Queue:
    """One address for all leases. The oldest has it, and goes to the end once it is told to leave and is muted."""

    def __init__(self, order, leaving):
        self.order, self.leaving = order, leaving

    @hookimpl
    def recover_addresses(self, request):
        self.role_changed = request.role_changed

    @hookimpl
    def assign_addresses(self, request):
        self.order.append(request.lease.id)
        role = AddressRole.STANDBY if self.order[1:] else AddressRole.ACTIVE
        return AssignedAddresses(addresses=("192.0.2.1/24",), role=role)

    @hookimpl
    def release_addresses(self, request):
        self.order.remove(request.lease.id)

    @hookimpl
    def choose_role(self, request):
        lease = request.lease
        if lease.id in self.leaving and self.is_muted(lease):
            self.leaving.remove(lease.id)
            self.order.append(self.order.pop(0))
            self.role_changed(self.order[0])
        is_holder = self.order[:1] == [lease.id] and lease.id not in self.leaving
        return AddressRole.ACTIVE if is_holder else AddressRole.STANDBY

    def is_muted(self, lease):
        return lease.assigned.role is AddressRole.STANDBY


class Hasty(Queue):
    def is_muted(self, _lease):
        return True


class Generous(Queue):
    @hookimpl
    def choose_role(self):
        return AddressRole.ACTIVE


@pytest.mark.parametrize(
    ("create", "rule"),
    [(Queue, ""), (Hasty, "before a call has shown the holder as STANDBY"), (Generous, "must keep a standby muted")],
)
def test_a_provider_that_lets_two_links_answer_fails_with_the_rule(tmp_path, create, rule):
    order, leaving = [], set()
    descriptor = AddressProvider(type="queue", settings_key="queue", create=lambda *_: create(order, leaving))

    def restart(leases):
        provider = RunningProvider(descriptor, context(tmp_path), None, "one")
        provider.call("recover_addresses", RecoverAddresses(leases=leases, role_changed=provider.woken.add))
        return provider

    holder, standby = restart([]).request(), restart([]).request()
    competitors = Competitors(holder, standby, hand_over=lambda: leaving.add(holder.lease.id))
    with pytest.raises(AssertionError, match=rule) if rule else contextlib.nullcontext():
        AddressProviderContract().test_a_standby_becomes_active_only_once_the_holder_is_muted_or_gone(
            restart, competitors
        )


def test_settings_that_are_no_fixture_are_refused():
    with pytest.raises(TypeError, match=r"Mine\.settings must be a method with the decorator @pytest\.fixture"):
        type("Mine", (AddressProviderContract,), {"settings": lambda _: None})
