"""``Hooks``, the object through which the rest of the agent calls plugins. It has one typed async method per hook.

A method finds the plugin, builds the hook's request, and supplies the default result of an optional hook. Link plugins
and address providers are reached through the attributes ``link_plugins`` and ``addresses``.

``type_`` is the name of a device manager, such as ``macvlan``. A *record* is a prepared device as hooks see it. Each
plugin has a ``PluginCalls``, which runs its hooks on threads and with timeouts. The argument ``about`` of a call names
the device or claim that the call concerns.
"""

import asyncio
from collections import defaultdict
from collections.abc import Callable, Mapping, Sequence
from contextlib import suppress
from dataclasses import dataclass

from dragoman.aio import overdue
from dragoman.aio.clock import Clock
from dragoman.aio.locks import SharedLock
from dragoman.model.claims.parameters import Kind
from dragoman.model.packages import package_note
from dragoman.plugins import LoadedPlugin, PluginSet, PluginStatus, Sections
from dragoman.plugins.entrypoints import NeededBy
from dragoman.plugins.hooks.addresses import AddressHooks
from dragoman.plugins.hooks.calls import NOTHING, About, PluginCalls, PluginError, PluginMissing, PluginTimeout, about
from dragoman.plugins.hooks.lifecycle import Applied, Lifecycle, RunRequest
from dragoman.plugins.hooks.link_plugins import LinkHooks
from dragoman.plugins.hooks.services import container_variables
from dragoman.plugins.hooks.watches import WatchClock
from dragoman.settings import Limits
from dragoman_hookspecs import (
    Allocation,
    AmendDevices,
    Amendment,
    AttachDevice,
    Attached,
    CheckConfig,
    Cluster,
    ContainerEdits,
    DescribeDevice,
    DetachDevice,
    Device,
    DeviceManager,
    DragomanError,
    FreeDevice,
    HealthReport,
    InvalidConfig,
    Inventory,
    JsonObject,
    Metadata,
    MetadataClaim,
    MetadataDevice,
    Netns,
    NodeService,
    Observation,
    ObservePod,
    PlanDevice,
    Prepared,
    PruneMetadata,
    Record,
    RecoverDevices,
    Recovered,
    RemoveMetadata,
    ReportPod,
    Safeguards,
    SetupDevice,
    Verified,
    VerifyDevices,
    WriteMetadata,
    WrittenMetadata,
)
from dragoman_hookspecs.descriptors import Schema

__all__ = ["Applied", "Hooks", "ManagerInfo", "PluginError", "PluginMissing", "PluginTimeout"]


@dataclass(frozen=True, slots=True, kw_only=True)
class ManagerInfo:
    """A loaded device manager."""

    type: str
    distribution: str
    version: str
    applies: frozenset[str]
    """The JSON names of the common parameters that its devices take."""
    parameters: Schema | None
    """The class of the parameters that it adds."""
    enabled: bool
    """False stops new allocations. Devices in use keep working."""
    own_mac: Callable[[Allocation], bool] | None = None
    """See ``DeviceManager.own_mac``."""
    in_place: bool = False
    """See ``DeviceManager.in_place``."""
    request_lists: tuple[str, ...] = ()
    """See ``DeviceManager.request_lists``."""

    @property
    def kind(self) -> Kind:
        """The parameters that its devices take."""
        return Kind.of(self.type, self.applies, self.parameters, in_place=self.in_place, lists=self.request_lists)


class Hooks:
    """Calls hooks. Raises the hook's ``DragomanError``, ``PluginError``, ``PluginTimeout`` or ``PluginMissing``.

    A call that times out or is cancelled is *abandoned*: it keeps running, and its result is dropped. Until it returns,
    calls for the same device raise ``PluginTimeout`` at once. Only ``detach_device``, ``free_device`` and
    ``remove_metadata`` wait for it instead.

    ``limits`` count from when a hook starts to run. Before that, it may wait ``queue_timeout`` seconds for a thread.
    ``inline`` runs hooks without threads and timeouts, for tests in virtual time; watch hooks must then return.
    The hook ``run_controller`` is run only if ``controllers``, which builds its request, is given.
    """

    def __init__(
        self,
        plugins: PluginSet,
        limits: Limits | None = None,
        *,
        queue_timeout: float = 20.0,
        inline: bool = False,
        clock: Clock | None = None,
        watch_clock: WatchClock | None = None,
        controllers: RunRequest | None = None,
        cluster: Cluster | None = None,
    ) -> None:
        def calls(plugin: LoadedPlugin) -> PluginCalls:
            return PluginCalls(plugin, limits or Limits(), queue_timeout=queue_timeout, inline=inline)

        self._plugins = plugins
        self._pruning: defaultdict[PluginCalls, SharedLock] = defaultdict(SharedLock)
        """By writer. Writes share the lock, so that a prune never removes the files of a claim that is newer."""
        self._lifecycle = Lifecycle(
            plugins,
            calls,
            inline=inline,
            clock=clock,
            watch_clock=watch_clock,
            controllers=controllers,
            cluster=cluster,
        )
        self.link_plugins = LinkHooks(
            lambda: self._lifecycle.served,
            self._lifecycle.not_served,
            self._lifecycle.settled,
            unimported=lambda: tuple(plugins.unimported[NeededBy.ALL_LINKS].values()),
        )
        self.addresses = AddressHooks(lambda: self._lifecycle.served, cluster)

    def managers(self) -> Sequence[ManagerInfo]:
        """Return the loaded device managers, sorted by the names of their distributions."""
        infos = [_info(calls) for calls in self._lifecycle.served if isinstance(calls.plugin.descriptor, DeviceManager)]
        return sorted(infos, key=lambda info: (info.distribution, info.type))

    def manager(self, type_: str) -> ManagerInfo:
        """Return one manager, or raise ``PluginMissing``."""
        return _info(self._of(type_))

    def statuses(self) -> Sequence[PluginStatus]:
        """Return the status of every plugin, loaded or not."""
        return self._lifecycle.statuses()

    def unfinished(self) -> Sequence[str]:
        """Return the abandoned calls that may still change a device or file."""
        return [call for calls in self._lifecycle.served for call in calls.unfinished()]

    def unfinished_of(self, type_: str) -> Sequence[str]:
        """Return the abandoned calls of one manager that may still change something."""
        try:
            return self._of(type_).unfinished()
        except PluginMissing:
            return ()

    def set_records(self, records: Callable[[str], Sequence[Record]]) -> None:
        """Set the function that returns a manager's records for ``start`` and ``apply_settings``."""
        self._lifecycle.records = records

    async def start(self, seconds: float = overdue.TIMEOUT) -> None:
        """Start every plugin and its watch threads; failures are recorded and retried, never raised.

        Plugins that take longer than ``seconds`` go on starting in the background.
        """
        await self._lifecycle.start(seconds)

    def starting(self) -> Sequence[PluginStatus]:
        """Return the plugins whose ``start`` is overdue and has not returned."""
        return self._lifecycle.starting()

    def is_within_start_timeout(self) -> bool:
        """Return whether a plugin's first ``start`` is running, and has not used up its own timeout."""
        return self._lifecycle.is_within_start_timeout()

    async def stop(self) -> None:
        """Stop the plugins in reverse order."""
        self.addresses.forget_releases()
        await self._lifecycle.stop()

    async def apply_settings(self, sections: Sections) -> Applied:
        """Give each plugin its own part of new settings, through its hook or by recreating the plugin.

        A plugin for which that fails keeps its old settings.
        """
        return await self._lifecycle.apply_settings(sections)

    def on_change(self, callback: Callable[[str], None]) -> None:
        """Call back on the event loop, with the manager's type, when it requests a scan."""
        self._lifecycle.on_change.append(callback)

    def on_late_start(self, callback: Callable[[str], None]) -> None:
        """Call back with a manager's type when a retry has started it. Its devices then need recovery."""
        self._lifecycle.on_late_start.append(callback)

    def on_health(self, callback: Callable[[str, Sequence[HealthReport] | None], None]) -> None:
        """Call back on the event loop with a manager's type and its reports, or None if its watch failed."""
        self._lifecycle.on_health.append(callback)

    def background_failures(self) -> dict[PluginStatus, str]:
        """Return why watches, and other hooks whose errors reach no claim, keep failing."""
        return self._lifecycle.background_failures()

    def has_health(self, type_: str) -> bool:
        """Return whether the manager watches health at all."""
        return self._of(type_).plugin.has("watch_health")

    def health_from_scans(self, type_: str) -> bool:
        """Return whether scans and host links decide the health of the devices that the manager lists."""
        descriptor = self._of(type_).plugin.descriptor
        return not self.has_health(type_) or (isinstance(descriptor, DeviceManager) and descriptor.health_from_scans)

    async def discover_devices(self, type_: str) -> Inventory:
        """Return the devices that a manager finds. This runs on its scan thread."""
        inventory: Inventory = await self._of(type_).call("discover_devices")
        return inventory

    async def check_config(
        self, type_: str, device: Device, allocation: Allocation, siblings: Sequence[Allocation] = ()
    ) -> InvalidConfig | None:
        """Return why the manager refuses an allocation's parameters, or None if it does not, or lacks the hook."""
        calls = self._for_new_claim(type_)
        if not calls.plugin.has("check_config"):
            return None
        request = CheckConfig(device=device, allocation=allocation, siblings=siblings)
        try:
            refusal: InvalidConfig | None = await calls.call("check_config", request, about=about(allocation))
        except InvalidConfig as error:
            return error
        return refusal

    async def plan_device(self, type_: str, allocation: Allocation, others: Sequence[Record] = ()) -> JsonObject:
        """Return the manager's plan for a device, or an empty object if it lacks the hook."""
        calls = self._for_new_claim(type_)
        if not calls.plugin.has("plan_device"):
            return {}
        request = PlanDevice(allocation=allocation, others=others)
        plan: JsonObject = await calls.call("plan_device", request, about=about(allocation))
        return plan

    async def setup_device(
        self,
        type_: str,
        allocation: Allocation,
        plan: JsonObject,
        safeguards: Safeguards | None = None,
        gateways: Sequence[str] = (),
    ) -> Prepared:
        """Have the manager create or configure a device on the host."""
        calls = self._of(type_)
        request = SetupDevice(
            allocation=allocation, plan=plan, safeguards=safeguards or Safeguards(), gateways=gateways
        )
        prepared: Prepared = await calls.call("setup_device", request, about=about(allocation))
        if prepared.target is not None and not calls.plugin.has("attach_device"):
            why = "names a target to attach, and the plugin has no attach_device"
            raise PluginError(f"setup_device of {calls.plugin.status}{about(allocation)} {why}")
        return prepared

    async def attach_device(self, type_: str, record: Record, netns: Netns, pod_name: str = "") -> Attached:
        """Have the manager move a device into a pod's network namespace."""
        calls = self._with(type_, "attach_device")
        request = AttachDevice(record=record, netns=netns, pod_name=pod_name)
        attached: Attached = await calls.call("attach_device", request, about=about(record.allocation))
        return attached

    async def detach_device(self, type_: str, record: Record, netns: Netns | None) -> JsonObject:
        """Have the manager return a device to the host, after any abandoned call for it. Return its new state.

        The device's address provider is told about the detach first.
        """
        calls = self._with(type_, "detach_device")
        await self.addresses.detach(record, netns)
        request = DetachDevice(record=record, netns=netns)
        state: JsonObject = await calls.call(
            "detach_device", request, about=about(record.allocation), wait_for_abandoned=True
        )
        return state

    async def free_device(self, type_: str, record: Record) -> None:
        """Have the manager free a device, after any abandoned call for it has returned."""
        request = FreeDevice(record=record)
        await self._of(type_).call("free_device", request, about=about(record.allocation), wait_for_abandoned=True)

    async def recover_devices(
        self, type_: str, records: Sequence[Record], *, complete: bool = False
    ) -> Sequence[Recovered]:
        """Have the manager find or recreate prepared devices, and return one answer for each record.

        ``complete`` says that these are all records of the manager.
        """
        # Only the recovery of a single device is a call about that device. Any other concerns the whole manager.
        subject = about(records[0].allocation) if len(records) == 1 and not complete else NOTHING
        request = RecoverDevices(records=tuple(records), complete=complete)
        recovered: Sequence[Recovered] = await self._of(type_).call("recover_devices", request, about=subject)
        return recovered

    async def verify_devices(self, type_: str, records: Sequence[Record]) -> Sequence[Verified]:
        """Have the manager verify devices, and return one result for each. Without the hook there are no findings."""
        calls = self._of(type_)
        if not (records and calls.plugin.has("verify_devices")):
            return [Verified()] * len(records)
        verified: Sequence[Verified] = await calls.call("verify_devices", VerifyDevices(records=tuple(records)))
        return verified

    async def device_metadata(self, type_: str, record: Record) -> Metadata:
        """Return the manager's metadata for a device, which is empty if it lacks the hook."""
        calls = self._of(type_)
        if not calls.plugin.has("device_metadata"):
            return Metadata()
        request = DescribeDevice(record=record)
        metadata: Metadata = await calls.call("device_metadata", request, about=about(record.allocation))
        return metadata

    async def container_edits(self, type_: str, record: Record) -> ContainerEdits:
        """Return what containers need for a device, which is nothing if its manager lacks the hook."""
        calls = self._of(type_)
        if not calls.plugin.has("container_edits"):
            return ContainerEdits()
        request = DescribeDevice(record=record)
        edits: ContainerEdits = await calls.call("container_edits", request, about=about(record.allocation))
        return edits

    def amending_managers(self) -> set[str]:
        """Return the types of the managers that have the hook ``amend_devices``."""
        return {calls.plugin.status.type for calls in self._lifecycle.served if calls.plugin.has("amend_devices")}

    async def amend_devices(self, type_: str, request: AmendDevices) -> Mapping[str, Amendment]:
        """Return a manager's additions to its published devices, by device name."""
        amendments: Mapping[str, Amendment] = await self._with(type_, "amend_devices").call("amend_devices", request)
        return amendments

    def require_claim_plugins(self) -> None:
        """Raise ``PluginMissing`` while a plugin that adds files or variables to every claim is unavailable."""
        for path, status in self._plugins.awaited_by_claims(self._lifecycle.not_served()).items():
            advice = f"to start pods without its files or variables, set {path}.enabled to false"
            raise PluginMissing(
                f"{status} writes for every claim, and is not loaded: {status.reason or 'not yet'}; {advice}"
            )

    async def write_metadata(
        self, claim: MetadataClaim, devices: Sequence[MetadataDevice], *, accepts_edits: bool = False
    ) -> Sequence[WrittenMetadata]:
        """Have each enabled writer write a claim's metadata, in order. Raises the first failure."""
        self.require_claim_plugins()
        subject = About(claim=f"{claim.namespace}/{claim.name} ({claim.uid})", key=("claim", claim.uid))
        request = WriteMetadata(claim=claim, devices=tuple(devices), accepts_edits=accepts_edits)
        written = []
        for calls in self._writers():
            if calls.plugin.enabled:
                async with self._pruning[calls].shared():
                    if calls.hangs_in("prune_metadata"):
                        raise PluginTimeout(f"prune_metadata of {calls.plugin.status} has not returned yet")
                    written.append(await calls.call("write_metadata", request, about=subject))
        return written

    async def remove_metadata(self, claim_uid: str) -> None:
        """Have every writer remove a claim's metadata, even if one fails. Raises the first failure of an enabled one.

        Disabling a broken writer must let pods end. Its ``prune_metadata`` can remove what it leaves behind.
        """
        subject = About(claim=claim_uid, key=("claim", claim_uid))
        request = RemoveMetadata(claim_uid=claim_uid)
        failures: list[DragomanError] = []
        for calls in self._writers():
            if not calls.plugin.enabled and calls.problem():
                continue  # it hangs or is not started, and each pod would wait for the timeout
            try:
                await calls.call("remove_metadata", request, about=subject, wait_for_abandoned=True)
            except DragomanError as error:
                if calls.plugin.enabled:
                    failures.append(error)
        if failures:
            raise failures[0]

    async def prune_metadata(self, keep: Callable[[], set[str]]) -> None:
        """Have the writers remove the files of all claims except those whose UIDs ``keep`` returns. Never raises.

        ``keep`` is called again for each writer, so that a claim that was prepared in the meantime is kept.
        """

        async def prune(calls: PluginCalls) -> None:
            async with self._pruning[calls].exclusive():
                with suppress(DragomanError):  # logged by the call
                    await calls.call("prune_metadata", PruneMetadata(keep=frozenset(keep())))

        await asyncio.gather(*(prune(calls) for calls in self._writers() if calls.plugin.has("prune_metadata")))

    async def report_pod(self, request: ReportPod) -> None:
        """Report a pod through each enabled writer that has the hook. Raises the first failure."""
        for calls in self._lifecycle.served:
            if calls.plugin.has("report_pod") and calls.plugin.enabled:
                await calls.call("report_pod", request, about=About(key=request.uid), wait_for_abandoned=True)

    async def container_variables(self, record: Record) -> Mapping[str, str]:
        """Return the variables that the enabled node services add to a device's containers. Never raises."""
        return await container_variables(self._services("container_variables"), record)

    def pod_observers(self) -> dict[str, NodeService]:
        """Return the descriptors of the enabled services that have the hook ``observe_pod``, by settings key."""
        return {service.settings_key: service for service, _ in self._services("observe_pod")}

    async def observe_pod(self, settings_key: str, sandbox_id: str, request: ObservePod) -> Observation:
        """Have one of the ``pod_observers`` look at a pod."""
        for service, calls in self._services("observe_pod"):
            if service.settings_key == settings_key:
                observed: Observation = await calls.call("observe_pod", request, about=About(key=sandbox_id))
                return observed
        raise PluginMissing(f"the service {settings_key} no longer observes pods")

    def _services(self, hook: str) -> list[tuple[NodeService, PluginCalls]]:
        return [
            (service, calls)
            for calls in self._lifecycle.served
            if isinstance(service := calls.plugin.descriptor, NodeService)
            and calls.plugin.enabled
            and calls.plugin.has(hook)
        ]

    def _writers(self) -> list[PluginCalls]:
        return [calls for calls in self._lifecycle.served if calls.plugin.has("write_metadata")]

    def _of(self, type_: str) -> PluginCalls:
        """Return the calls of the manager of this type. Raises ``PluginMissing``."""
        for calls in self._lifecycle.served:
            if calls.plugin.status.type == type_ and isinstance(calls.plugin.descriptor, DeviceManager):
                return calls

        reasons = [f" ({status}: {status.reason})" for status in self.statuses() if status.type == type_]
        advice = "install and enable the distribution that brings it, then send the agent SIGHUP or restart it"
        detail = "".join(reasons) or package_note("deviceManager", type_)
        raise PluginMissing(f"device manager {type_} is not loaded{detail}: {advice}")

    def _for_new_claim(self, type_: str) -> PluginCalls:
        """Like ``_of``, but raise a ``DragomanError`` if the manager is not started, or hangs in its recovery."""
        calls = self._of(type_)
        if calls.down:
            raise PluginError(f"{calls.plugin.status} takes no claims: {calls.down}")
        # That call removes the devices that it was not told of, so it would remove a new one.
        if calls.hangs_in("recover_devices"):
            raise PluginTimeout(f"{calls.plugin.status} takes no claims: recover_devices has not returned yet")
        return calls

    def _with(self, type_: str, hook: str) -> PluginCalls:
        """Like ``_of``, but raise ``PluginError`` if the manager lacks the hook."""
        calls = self._of(type_)
        if not calls.plugin.has(hook):
            raise PluginError(f"{calls.plugin.status} has no {hook}")
        return calls


def _info(calls: PluginCalls) -> ManagerInfo:
    descriptor, status = calls.plugin.descriptor, calls.plugin.status
    assert isinstance(descriptor, DeviceManager)
    return ManagerInfo(
        type=descriptor.type,
        distribution=status.distribution,
        version=status.version,
        applies=descriptor.applies,
        parameters=descriptor.parameters,
        enabled=calls.plugin.enabled,
        own_mac=descriptor.own_mac,
        in_place=descriptor.in_place,
        request_lists=descriptor.request_lists,
    )
