"""Calls the hooks of address providers, the plugins that assign IP addresses to a claim's devices.

A *lease* is the record of one device's addresses. To avoid duplicates, a provider is *recovered* before its first
assignment: it is shown all its leases, so it has seen every address in use.

A *record* is a prepared device as hooks see it, and comes from the device's row in the ledger. A lost ledger is
*rebuilt* from the API server. Until that has finished, some leases may be unknown, so no address is assigned.
"""

import asyncio
import contextlib
from collections import defaultdict
from collections.abc import Callable, Collection, Iterable, Sequence
from dataclasses import replace
from functools import partial
from typing import Any

from dragoman.aio.threads import call_on_loop
from dragoman.aio.wakeup import Wakeup
from dragoman.model.packages import package_note
from dragoman.plugins.hooks.calls import PluginCalls, PluginError, PluginMissing, PluginTimeout, about
from dragoman_hookspecs import (
    AddressHolder,
    AddressLease,
    AddressProvider,
    AddressRole,
    Allocation,
    AssignAddresses,
    AssignedAddresses,
    AttachAddresses,
    Attached,
    CheckAddresses,
    CheckStandby,
    ChooseRole,
    Cluster,
    DetachAddresses,
    DeviceError,
    DragomanError,
    Netns,
    Record,
    RecoverAddresses,
    ReleaseAddresses,
)


class AddressHooks:
    """Routes an allocation to the provider that its ``addressFrom`` names. Without that parameter nothing is called.

    The leases are kept here as well as in the ledger, so that a provider which starts late or is recreated for new
    settings can be recovered just before its next assignment.
    """

    def __init__(self, plugins: Callable[[], Sequence[PluginCalls]], cluster: Cluster | None) -> None:
        self._plugins = plugins
        self._cluster = cluster
        self._leases: dict[str, AddressLease] = {}
        self.complete = False
        """Whether the ledger is known to have every device that a pod has, and so every lease."""
        self.unrecorded: Callable[[], Collection[str]] | None = tuple
        """Returns the addresses that pods have without a lease, as after a lost ledger. By default there are none.

        It is None until those addresses are known. The leases then count as incomplete.
        """
        self._released: set[str] = set()
        """Leases released during a rebuild of the ledger. Their rows may still exist when the rebuild ends."""
        self._recovered: dict[str, object] = {}
        """By provider type: the plugin object that has seen the leases, represented by its ``relay`` attribute. A
        plugin that is recreated for new settings has another relay, and so is recovered again."""
        self._recovering: defaultdict[str, asyncio.Lock] = defaultdict(asyncio.Lock)
        self.roles_changed = Wakeup()
        """Set when the role of a link may have to change."""
        self._changed_roles: set[str] = set()
        self.holders: dict[str, AddressHolder] = {}
        """What the providers have passed to ``holder_changed``, by the ID of the lease."""
        self.holders_changed = Wakeup()

    async def recover(self, records: Sequence[Record], *, complete: bool) -> None:
        """Show every provider its leases. ``complete`` is false while a lost ledger is being rebuilt. Never raises."""
        leases = [_lease(record) for record in records if record.allocation.parameters.address_from]
        leases = [lease for lease in leases if lease.id not in self._released]
        complete = complete and self.unrecorded is not None
        if complete:
            self.forget_releases()

        # An assignment in progress stores its result here before the ledger has it, so keep that result.
        known = self._leases
        self._leases = {lease.id: lease if lease.assigned else known.get(lease.id, lease) for lease in leases}
        self.complete = complete

        self._recovered.clear()
        if not complete:
            return

        async def recover(type_: str, calls: PluginCalls) -> None:
            with contextlib.suppress(DragomanError):  # logged by the call, and retried before the next assignment
                await self._recover(type_, calls)

        await asyncio.gather(*(recover(type_, calls) for type_, calls in self._providers().items()))

    def forget_releases(self) -> None:
        """Forget which leases were released during a rebuild, so that the next ``recover`` trusts the ledger alone.

        This is also needed at a handover, because the other agent may assign those leases again.
        """
        self._released.clear()

    async def assign(
        self, allocation: Allocation, in_use: Iterable[str] = (), former: AssignedAddresses | None = None, **more: Any
    ) -> AssignedAddresses | None:
        """Assign addresses to an allocation whose row is on disk, or return None if it asks for none.

        ``former`` are the addresses that it has already. It keeps them after an error, and if its provider does not
        assign again. ``in_use`` and ``more`` are fields of ``AssignAddresses``. Raises ``DragomanError``.
        """
        if not allocation.parameters.address_from:
            return None

        lease = AddressLease.of(allocation, former)
        calls = self._provider(lease.provider)
        descriptor = calls.plugin.descriptor
        assert isinstance(descriptor, AddressProvider)
        if former and not (descriptor.replaces_taken if more.get("taken") else descriptor.follows_source):
            return former
        if not calls.plugin.enabled:
            raise PluginMissing(f"address provider {lease.provider} is disabled: {calls.plugin.status.reason}")
        if not self.complete:
            raise DeviceError("no address is assigned until the node's ledger is rebuilt; the kubelet will retry")
        await self._recover(lease.provider, calls)

        self._leases.setdefault(lease.id, lease)
        # A provider knows only its own leases, so tell it the addresses that the others have assigned.
        taken = list(in_use)
        for other in self._leases.values():
            if other.provider != lease.provider and other.assigned:
                taken += other.assigned.addresses

        request = AssignAddresses(lease=lease, allocation=allocation, in_use=tuple(taken), **more)
        try:
            assigned: AssignedAddresses = await calls.call("assign_addresses", request, about=about(allocation))
        except PluginTimeout:
            if former:  # No release follows, and the call may yet give the lease other addresses.
                self._recovered.pop(lease.provider, None)
            raise
        self._leases[lease.id] = replace(lease, assigned=assigned)

        # A provider may not support the parameter ``requestedAddresses``.
        hosts = {address.partition("/")[0] for address in assigned.addresses}
        if missing := ", ".join(host for host in allocation.parameters.requested_addresses if host not in hosts):
            raise DeviceError(f"address provider {lease.provider} did not assign {missing}; remove requestedAddresses")
        return assigned

    def is_loaded(self, type_: str) -> bool:
        """Return whether the provider of this type is loaded."""
        return type_ in self._providers()

    async def check(self, allocation: Allocation, request: CheckAddresses) -> None:
        """Let each provider refuse a device's static addresses. Raises ``DragomanError``."""
        for calls in self._providers().values():
            if calls.plugin.enabled and calls.plugin.has("check_addresses"):
                await calls.call("check_addresses", replace(request, cluster=self._cluster), about=about(allocation))

    async def release(self, record: Record) -> None:
        """Release the addresses of a freed device. Raises ``DragomanError``."""
        if not record.allocation.parameters.address_from:
            return
        lease = _lease(record)
        # Forget the lease before the call. Otherwise a recovery that starts meanwhile would give it back to the
        # provider.
        self._leases.pop(lease.id, None)
        self.holders.pop(lease.id, None)
        if not self.complete:
            self._released.add(lease.id)

        # A missing provider must not block the claim. If it comes back, recovery releases what no lease names.
        if calls := self._providers().get(lease.provider):
            request = ReleaseAddresses(lease=lease)
            await calls.call("release_addresses", request, about=about(record.allocation), wait_for_abandoned=True)

    async def attach(self, record: Record, netns: Netns, attached: Attached) -> Attached:
        """If the provider obtains addresses over the link, as with DHCP, call it, and add them to ``attached``."""
        if record.addresses is None or not record.addresses.needs_link:
            return attached
        lease = _lease(record)
        calls = self._provider(lease.provider)
        if not calls.plugin.has("attach_addresses"):
            raise PluginError(f"{calls.plugin.status} set needs_link but has no attach_addresses")
        request = AttachAddresses(lease=lease, netns=netns, interface=attached.interface)
        assigned: AssignedAddresses = await calls.call("attach_addresses", request, about=about(record.allocation))
        without_duplicates = dict.fromkeys((*attached.ips, *assigned.addresses))
        return replace(attached, ips=tuple(without_duplicates))

    async def detach(self, record: Record, netns: Netns | None) -> None:
        """Undo ``attach`` while the link is still in the pod. Never raises: the device must return regardless."""
        if record.addresses is None or not record.addresses.needs_link:
            return
        lease = _lease(record)
        with contextlib.suppress(DragomanError):  # logged by the call; the release follows in any case
            request = DetachAddresses(lease=lease, netns=netns)
            calls = self._provider(lease.provider)
            await calls.call("detach_addresses", request, about=about(record.allocation), wait_for_abandoned=True)

    async def is_standby(self, record: Record) -> bool:
        """Return whether the device must stay silent, because another link still serves its addresses. Never raises.

        If the provider fails to answer, the result is True.
        """
        lease = _lease(record)
        calls = self._providers().get(lease.provider)
        if calls is None or not calls.plugin.has("check_standby"):
            return False
        try:
            if self.complete:
                await self._recover(lease.provider, calls)
            return bool(await calls.call("check_standby", CheckStandby(lease=lease), about=about(record.allocation)))
        except DragomanError:  # logged by the call
            return True

    async def choose_role(self, record: Record, pod_name: str, pod_uid: str, *, works: bool) -> AddressRole | None:
        """Return the role that a link should have, or None if its provider does not know or fails. Never raises."""
        lease = _lease(record)
        if lease.id in self._leases:
            self._leases[lease.id] = lease  # A later recovery must show the present role.
        calls = self._providers().get(lease.provider)
        if calls is None or not (self.complete and calls.plugin.has("choose_role")):
            return None

        request = ChooseRole(lease=lease, pod_name=pod_name, pod_uid=pod_uid, link_works=works)
        try:
            await self._recover(lease.provider, calls)
            role: AddressRole | None = await calls.call("choose_role", request, about=about(record.allocation))
        except DragomanError:  # logged by the call
            return None
        return role

    def reports_role_changes(self, type_: str) -> bool:
        """Return whether a provider need not be polled for its links' roles."""
        calls = self._providers().get(type_)
        descriptor = calls.plugin.descriptor if calls else None
        return isinstance(descriptor, AddressProvider) and descriptor.reports_role_changes

    def note_changed_role(self, lease_id: str) -> None:
        """Have the provider asked for the role of a lease, which need not have one yet."""
        self._changed_roles.add(lease_id)
        self.roles_changed.set()

    def take_changed_roles(self) -> set[str]:
        """Return the IDs of the leases that providers have passed to ``role_changed`` since the last call."""
        changed, self._changed_roles = self._changed_roles, set()
        return changed

    def _role_changed(self, loop: asyncio.AbstractEventLoop, lease_id: str) -> None:
        """Note a provider's call, from any thread."""
        call_on_loop(loop, partial(self.note_changed_role, lease_id))

    def _holder_changed(self, loop: asyncio.AbstractEventLoop, lease_id: str, holder: AddressHolder | None) -> None:
        """Note a provider's call, from any thread."""

        def note() -> None:
            if holder and lease_id in self._leases:
                self.holders[lease_id] = holder
            else:
                self.holders.pop(lease_id, None)
            self.holders_changed.set()

        call_on_loop(loop, note)

    async def _recover(self, type_: str, calls: PluginCalls) -> None:
        """Show a provider its leases, unless this plugin object has seen them already."""
        async with self._recovering[type_]:
            instance = calls.plugin.relay
            if self._recovered.get(type_) is not instance:
                leases = tuple(lease for lease in self._leases.values() if lease.provider == type_)
                request = RecoverAddresses(
                    leases=leases,
                    cluster=self._cluster,
                    unrecorded=self.unrecorded or tuple,
                    role_changed=partial(self._role_changed, asyncio.get_running_loop()),
                    holder_changed=partial(self._holder_changed, asyncio.get_running_loop()),
                )
                await calls.call("recover_addresses", request)
                self._recovered[type_] = instance
                for lease in leases:
                    if lease.assigned and lease.assigned.role:  # This plugin object has yet to see its link.
                        self.note_changed_role(lease.id)

    def _providers(self) -> dict[str, PluginCalls]:
        return {
            calls.plugin.descriptor.type: calls
            for calls in self._plugins()
            if isinstance(calls.plugin.descriptor, AddressProvider)
        }

    def _provider(self, type_: str) -> PluginCalls:
        providers = self._providers()
        if type_ not in providers:
            raise PluginMissing(
                f"addressFrom names the address provider {type_!r}, which is not loaded on this node"
                f"{package_note('addressFrom', type_)} "
                f"(loaded: {', '.join(sorted(providers)) or 'none'}); correct the name or install its distribution"
            )
        return providers[type_]


def _lease(record: Record) -> AddressLease:
    return AddressLease.of(record.allocation, record.addresses)
