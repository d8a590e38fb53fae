"""Passes a pod's devices to the writers' hook ``report_pod``, if they have the parameter ``reportAs``.

A writer may, for example, list them in an annotation of the pod. A pod is reported before its first container starts,
and again whenever its devices change. Each pod has a background task that retries until the report succeeds.

The *engine* is the reconcile loop, which brings a claim's devices to the desired state in *passes*.
"""

import asyncio
from collections.abc import Sequence
from dataclasses import dataclass, field

from loguru import logger

from dragoman.aio.backoff import Backoff
from dragoman.aio.clock import Clock, finished
from dragoman.linux.cdi import CdiFolder
from dragoman.model.allocations.descriptions import is_available, metadata_device
from dragoman.model.allocations.records import AllocationRow, AttachmentRow
from dragoman.model.claims.sandboxes import Sandbox
from dragoman.model.errors import Failure
from dragoman.plugins.hooks import Hooks
from dragoman.reconcile.engine import CurrentEngine
from dragoman_hookspecs import Cluster, PodDevice, ReportPod
from dragoman_kit.reports import ReportedProblem
from dragoman_kit.wording import some

FIRST_RETRY, LAST_RETRY = 0.5, 5.0
"""Seconds until a failed report is repeated."""

type Devices = Sequence[tuple[AllocationRow, AttachmentRow | None]]
"""A pod's devices, each with its attachment. A device that consists only of device nodes has none."""


@dataclass(slots=True)
class _Pod:
    """The state of one pod sandbox's report."""

    sandbox: Sandbox
    devices: Devices = ()
    task: asyncio.Task[None] | None = None
    """Runs until the current ``devices`` are reported."""
    error: str = ""
    """Why the last attempt failed."""
    attempted: asyncio.Event = field(default_factory=asyncio.Event)
    """Set once the task has succeeded or failed for the first time."""


class PodReports:
    """Calls ``report_pod`` of the writers, and holds a pod back until that has succeeded."""

    def __init__(self, engine: CurrentEngine, hooks: Hooks, cluster: Cluster, cdi: CdiFolder, clock: Clock) -> None:
        self._engine = engine
        self._hooks = hooks
        self._cluster = cluster
        self._cdi = cdi
        self._clock = clock
        self._pods: dict[str, _Pod] = {}
        """By sandbox id."""

    def claim_reconciled(self, uid: str) -> None:
        """Report the pods of a claim whose pass has ended, if their devices have changed."""
        context = self._engine().context
        rows = filter(_is_reported, context.ledger.of_claim(uid))
        users = {sandbox.id: sandbox for row in rows for sandbox in context.users(row)}

        # Forget the pods that had a device of this claim, and have ended.
        for sandbox_id, pod in list(self._pods.items()):
            if sandbox_id not in users and any(row.claim.uid == uid for row, _ in pod.devices):
                self._forget(sandbox_id)

        for sandbox in users.values():
            self._update(sandbox)

    def repeat(self, uid: str) -> None:
        """Report the pods of a claim again, because a restore of etcd may have undone their reports."""
        for pod in list(self._pods.values()):
            if any(row.claim.uid == uid for row, _ in pod.devices):
                self._update(pod.sandbox, even_if_unchanged=True)

    async def container_blockers(self, sandbox: Sandbox, seconds: float) -> Sequence[str]:
        """Wait up to ``seconds`` for the pod's report. Return what its first container must still wait for."""
        running = self._engine().context.sandboxes.running.get(sandbox.id)
        if running and running.has_containers:
            return ()
        pod = self._update(sandbox)
        if pod is None:
            return ()

        # A device's guard is a CDI spec that is written ("open") only after the report. It outlives the agent, so after
        # a restart it shows that the pod has been reported. That holds only for devices to attach (``target``).
        guarded = [row.key for row, _ in pod.devices if row.target]
        if guarded and all(map(self._cdi.is_guard_open, guarded)):
            return ()

        was_attempted = pod.attempted.is_set() or await finished(self._clock, seconds, pod.attempted.wait())
        if not was_attempted:
            return ["its networks to be reported"]
        return [f"its networks to be reported: {pod.error}"] if pod.error else ()

    def cancel(self) -> None:
        """Stop all reports, because the agent turns passive."""
        for sandbox_id in list(self._pods):
            self._forget(sandbox_id)

    def problem(self) -> ReportedProblem | None:
        """Return why reports fail."""
        if not (failing := [pod for pod in self._pods.values() if pod.error]):
            return None
        message = f"the networks of pod {some([pod.sandbox.label for pod in failing])} are not reported"
        advice = "it is retried; check the API server and the agent's permissions"
        return ReportedProblem(reason="PodNotReported", message=f"{message}: {failing[0].error}", advice=advice)

    def _update(self, sandbox: Sandbox, *, even_if_unchanged: bool = False) -> _Pod | None:
        """Start a report if one is due. Return None if the pod has nothing to report, or lacks a device."""
        devices = self._devices_to_report(sandbox)
        if not devices or not all(_is_in_pod(sandbox, row, attachment) for row, attachment in devices):
            return None
        if self._engine().workers.draining:
            return None  # the agent is stopping, or handing over to another one

        pod = self._pods.setdefault(sandbox.id, _Pod(sandbox))
        if even_if_unchanged or devices != pod.devices:
            pod.devices = devices
            if pod.task is None or pod.task.done():
                pod.attempted.clear()
                pod.task = asyncio.create_task(self._report(pod), name=f"report {sandbox}")
        return pod

    def _devices_to_report(self, sandbox: Sandbox) -> Devices:
        """Return the pod's devices that have ``reportAs``, by claim name and then in the order of the allocation."""
        engine = self._engine()
        rows_by_key = {row.key: row for row in engine.sandboxes.rows(sandbox) if _is_reported(row)}
        devices = []
        for row in sorted(rows_by_key.values(), key=lambda row: (row.pod_claim_name or row.claim.name, row.position)):
            attachment = engine.context.ledger.attached(row.key)
            # Leave out a missing port of a link, such as a bond, that works without it.
            if attachment or not engine.context.redundant_link(row):
                devices.append((row, attachment))
        return devices

    def _forget(self, sandbox_id: str) -> None:
        if task := self._pods.pop(sandbox_id).task:
            task.cancel()

    async def _report(self, pod: _Pod) -> None:
        """Call the writers until they have accepted the pod's devices, and these have not changed meanwhile."""
        backoff = Backoff(FIRST_RETRY, LAST_RETRY)
        while True:
            devices = pod.devices
            try:
                await self._hooks.report_pod(await self._request(pod.sandbox, devices))
            except Exception as error:  # noqa: BLE001 - without its task the pod would wait for good
                failure = Failure(error)
                if failure.is_bug and failure.reason != pod.error:
                    logger.opt(exception=error).error("cannot report {}", pod.sandbox)
                pod.error = failure.reason
                pod.attempted.set()
                await self._clock.sleep(backoff.next())
            else:
                if devices is pod.devices:
                    logger.bind(pod=pod.sandbox.label).debug("the networks of {} are reported", pod.sandbox)
                    pod.error = ""
                    pod.attempted.set()
                    return

    async def _request(self, sandbox: Sandbox, devices: Devices) -> ReportPod:
        context = self._engine().context
        described = []
        for row, attachment in devices:
            record = context.record(row, attachment)
            metadata = await self._hooks.device_metadata(row.manager, record)
            described.append(PodDevice(record=record, metadata=metadata_device(row, attachment, metadata)))

        return ReportPod(
            namespace=sandbox.pod_namespace,
            name=sandbox.pod_name,
            uid=sandbox.pod_uid,
            netns=context.links.find_netns(sandbox.netns_path) if sandbox.netns_path else None,
            devices=tuple(described),
            cluster=self._cluster,
        )


def _is_reported(row: AllocationRow) -> bool:
    return "reportAs" in row.parameters


def _is_in_pod(sandbox: Sandbox, row: AllocationRow, attachment: AttachmentRow | None) -> bool:
    """Return whether the device is ready for use, and is not still attached to another sandbox."""
    if not is_available(row, attachment):
        return False
    return attachment is None or attachment.key.sandbox_id == sandbox.id
