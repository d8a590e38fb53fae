"""The contract suite for address providers passes a correct provider and catches each kind of mistake."""

import pytest

from dragoman_hookspecs import AddressProvider, AssignedAddresses, DeviceError, hookimpl
from dragoman_testkit.contract import AddressProviderContract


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


class TestFiles(AddressProviderContract):
    descriptor = AddressProvider(type="files", settings_key="files", create=Files)
    source = "three"
    capacity = 3

    @pytest.mark.parametrize(
        ("broken", "test"),
        [
            (Forgets, "test_leases_survive_a_restart_and_can_then_be_released"),
            (Leaks, "test_recovery_releases_what_no_lease_names"),
            (ReleasesByAddress, "test_a_repeated_release_does_not_free_the_next_holder"),
            (ReleasesByAddress, "test_an_assignment_whose_answer_was_lost_is_released"),
        ],
    )
    def test_a_broken_provider_fails(self, restart, broken, test):
        self.descriptor = AddressProvider(type="files", settings_key="files", create=broken)
        with pytest.raises((AssertionError, DeviceError, pytest.fail.Exception)):
            getattr(self, test)(restart)
