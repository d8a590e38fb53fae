"""The hooks that assign and release addresses from AddressPools, for ``addressFrom: {pool: NAME}``."""

from dragoman_addresses.pool._session import Session
from dragoman_addresses.pool._static_check import StaticCheck
from dragoman_addresses.pool._taken import TakenAddresses
from dragoman_addresses.settings import PoolSettings
from dragoman_hookspecs import (
    AddressRole,
    ApplySettings,
    AssignAddresses,
    AssignedAddresses,
    CheckAddresses,
    CheckStandby,
    ChooseRole,
    Context,
    DeviceError,
    RecoverAddresses,
    ReleaseAddresses,
    hookimpl,
)


class PoolProvider:
    """The address provider ``pool``. Its state is in a ``Session``, which each recovery replaces."""

    def __init__(self, context: Context, settings: PoolSettings) -> None:
        self._context = context
        self._settings = settings
        self._session: Session | None = None
        self._static_check = StaticCheck()
        self._taken = TakenAddresses()

    @hookimpl
    def recover_addresses(self, request: RecoverAddresses) -> None:
        """Start over from the ledger's leases, without waiting for the API server."""
        self.stop()
        if request.cluster is not None:
            self._session = Session(self._context, request.cluster, request, self._settings.idle_seconds, self._taken)

    @hookimpl
    def apply_settings(self, request: ApplySettings) -> None:
        """Change the idle time."""
        self._settings = request.new
        if self._session:
            self._session.maintenance.idle_seconds = self._settings.idle_seconds

    @hookimpl
    def stop(self) -> None:
        """Stop changing blocks: the next agent may be about to use them."""
        session, self._session = self._session, None
        if session:
            session.close()

    @hookimpl
    def assign_addresses(self, request: AssignAddresses) -> AssignedAddresses:
        """Assign from a block of this node, and take another block if they are full."""
        if self._session is None:
            raise DeviceError(f"AddressPool {request.lease.source} cannot be read without an API server")
        if request.lease.assigned:
            return self._session.reassign(request)
        return self._session.assign(request, self._settings.wait_seconds)

    @hookimpl
    def check_addresses(self, request: CheckAddresses) -> None:
        """Refuse a static address that a pool on the device's network can assign, or has as a gateway."""
        if request.cluster is not None:
            self._static_check.check(request, request.cluster)

    @hookimpl
    def release_addresses(self, request: ReleaseAddresses) -> None:
        """Release a lease's addresses on this node. Their block is returned later, once it has been idle."""
        if self._session:
            self._session.release(request.lease)

    @hookimpl
    def check_standby(self, request: CheckStandby) -> bool:
        """Return whether a lease must not use its addresses yet, because another lease still has them.

        That is so for the target of a guest's migration, until the source has released the addresses.
        """
        session = self._session
        return session is None or not session.reconciler.is_first_holder(request.lease.id)

    @hookimpl
    def choose_role(self, request: ChooseRole) -> AddressRole | None:
        """Return whether the link holds its fixed address, or stands by for it."""
        session = self._session
        return session.reconciler.choose_role(request) if session else None
