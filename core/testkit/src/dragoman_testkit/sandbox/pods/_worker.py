"""Runs one pod on the sandbox's node, as a kubelet's pod worker does.

Claims are created and allocated, the kubelet prepares them, and the runtime starts the sandbox and the containers.
A failed step is reported as an event and retried; it counts as a restart only where a kubelet counts one.
When the pod is deleted, each container gets its ``preStop`` sleep and SIGTERM, and is killed after the grace period.
Then the sandbox stops, and the claims are unprepared and released.
"""

import asyncio
import contextlib
import signal
from collections.abc import Awaitable, Callable
from dataclasses import dataclass, field

from dragoman.aio.clock import Clock, finished
from dragoman_hookspecs import DragomanError, JsonObject
from dragoman_testkit.sandbox.apiserver import ApiServer
from dragoman_testkit.sandbox.cdi import NODE_NOT_GIVEN
from dragoman_testkit.sandbox.kubelet import FakeKubelet, PodSpec, PrepareFailed, UnprepareFailed
from dragoman_testkit.sandbox.pods import _limits
from dragoman_testkit.sandbox.pods._claims import PodClaims
from dragoman_testkit.sandbox.pods._status import PodStatusWriter, command, pod_spec, pre_stop_seconds
from dragoman_testkit.sandbox.runtime import (
    CreateContainerError,
    FakeContainer,
    FakeRuntime,
    FakeSandbox,
    RunContainerError,
    SandboxError,
)
from dragoman_testkit.sandbox.runtime._confinement import user_of
from dragoman_testkit.sandbox.scheduler import Scheduler

type PodHook = Callable[[JsonObject], Awaitable[None]]
_HEALTH_SECONDS = 1.0
"""How often the health of a running container's devices is read."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Pauses:
    """Seconds between the attempts at each step of a pod. A real kubelet waits much longer, 10 to 90."""

    prepare: float = 1.0
    sandbox: float = 1.0
    container: float = 0.5
    unprepare: float = 1.0


async def no_delay(_pod: JsonObject) -> None:
    """Continue at once."""


@dataclass(slots=True, kw_only=True)
class Components:
    """The components that run the pods of a node."""

    api: ApiServer
    node_name: str
    kubelet: FakeKubelet
    runtime: FakeRuntime
    clock: Clock
    pauses: Pauses = field(default_factory=Pauses)
    before_prepare: PodHook = no_delay
    """Awaited once the pod is scheduled, so that a test can hold it there."""
    before_sandbox: PodHook = no_delay
    """Awaited between prepare and the start of the pod sandbox, so that a test can interfere there."""


class PodWorker:
    """Runs one pod, from its creation until its object is removed."""

    def __init__(self, pod: JsonObject, components: Components) -> None:
        self.pod = pod
        self.sandbox: FakeSandbox | None = None
        self._node = components
        self._status = PodStatusWriter(components.api, components.node_name)
        self._claims = PodClaims(components.api)
        self._scheduler = Scheduler(components.api, components.node_name)
        self._spec: PodSpec | None = None
        """The pod as the kubelet knows it. It is set once preparing begins, and then the claims need unpreparing."""
        self._creating: asyncio.Task[FakeSandbox] | None = None
        """The latest attempt to create the pod sandbox. It outlives a deletion of the pod, so ``_down`` awaits it."""
        self._restarts: dict[FakeContainer, int] = {}
        """The containers that this worker has started, each with its number of failed starts."""

    async def run(self) -> None:
        """Run the pod. Cancelling this leaves everything as it is."""
        running = asyncio.create_task(self._up())
        deleted = asyncio.create_task(self._deleted())
        try:
            # Run until the containers have exited or the pod is deleted. If it was deleted first, there is no phase.
            await asyncio.wait({running, deleted}, return_when=asyncio.FIRST_COMPLETED)
            phase = running.result() if running.done() else ""
            running.cancel()
            await asyncio.gather(running, return_exceptions=True)

            await self._down()
            if phase:
                # A finished pod keeps its object, which shows the phase, until someone deletes it.
                self._status.phase(self.pod, phase)
                await deleted
            self._status.gone(self.pod)
        finally:
            tasks = [task for task in (running, deleted, self._creating) if task]
            for task in tasks:
                task.cancel()
            await asyncio.gather(*tasks, return_exceptions=True)

    async def _deleted(self) -> None:
        """Wait until the pod is being deleted, or is gone."""
        while self._status.wanted(self.pod):
            await self._node.api.changed(self._node.api.version)

    async def _up(self) -> str:
        """Start the pod and wait until its containers exit. Return ``Succeeded`` or ``Failed``."""
        spec = await self._schedule()
        if rejection := _limits.rejection(self.pod, _limits.find(self._node.api, self.pod)):
            self._status.rejected(self.pod, rejection.reason, rejection.message)
            return "Failed"

        await self._node.before_prepare(self.pod)
        await self._prepare(spec)
        await self._node.before_sandbox(self.pod)
        sandbox = await self._run_sandbox()
        async with asyncio.TaskGroup() as group:
            bodies = self.pod["spec"]["containers"]
            tasks = [group.create_task(self._run_container(spec, sandbox, body)) for body in bodies]
        exit_codes = [task.result() for task in tasks]
        return "Failed" if any(exit_codes) else "Succeeded"

    async def _schedule(self) -> PodSpec:
        """Create and allocate the claims. Retry after every change in the API server."""
        api = self._node.api
        while True:
            # A pod's removal wakes this task before ``run`` cancels it, and another pod may have the name by then.
            if self._status.exists(self.pod) and (spec := self.try_to_schedule()):
                return spec
            await api.changed(api.version)

    def try_to_schedule(self) -> PodSpec | None:
        """Schedule the pod, or report why that is not possible now and return None."""
        try:
            claims = self._claims.resolve(self.pod)
            bodies = [claim for _, claim in claims]
            for_limits = self._claim_for_limits(bodies)
            self._scheduler.schedule(self.pod, [*bodies, for_limits.body] if for_limits else bodies)
        except DragomanError as error:
            self._status.unschedulable(self.pod, str(error))
            return None
        self._status.scheduled(self.pod)
        return pod_spec(self.pod, claims, for_limits)

    def _claim_for_limits(self, others: list[JsonObject]) -> _limits.LimitClaim | None:
        """Return the claim for the pod's limits, if it needs one. As in Kubernetes, it is created only once it fits."""
        api = self._node.api
        if stored := _limits.find(api, self.pod):
            return stored
        if planned := _limits.plan(api, self.pod):
            self._scheduler.check([*others, planned.body])
            return _limits.store(api, self.pod, planned)
        return None

    async def _prepare(self, spec: PodSpec) -> None:
        self._spec = spec
        while True:
            try:
                return await self._node.kubelet.prepare_pod(spec)
            except PrepareFailed as error:
                text = f"Failed to prepare dynamic resources: {error}"
                self._status.event(self.pod, "FailedPrepareDynamicResources", text)
                await self._node.clock.sleep(self._node.pauses.prepare)

    async def _run_sandbox(self) -> FakeSandbox:
        while True:
            self._creating = asyncio.create_task(self._create_sandbox())
            try:
                # A deletion does not interrupt the runtime: it waits for the pod sandbox, and then stops it.
                self.sandbox = await asyncio.shield(self._creating)
            except SandboxError as error:
                self._status.event(self.pod, "FailedCreatePodSandBox", str(error))
                await self._node.clock.sleep(self._node.pauses.sandbox)
            else:
                return self.sandbox

    async def _create_sandbox(self) -> FakeSandbox:
        metadata = self.pod["metadata"]
        sysctls = (self.pod["spec"].get("securityContext") or {}).get("sysctls") or ()
        return await self._node.runtime.run_sandbox(
            uid=metadata["uid"],
            namespace=metadata["namespace"],
            name=metadata["name"],
            annotations=metadata.get("annotations") or {},
            labels=metadata.get("labels") or {},
            host_network=bool(self.pod["spec"].get("hostNetwork")),
            host_users=self.pod["spec"].get("hostUsers") is not False,
            # The sandbox has no RuntimeClass objects, so a class stands for the handler of its name.
            runtime_handler=self.pod["spec"].get("runtimeClassName", ""),
            sysctls={sysctl["name"]: sysctl.get("value", "") for sysctl in sysctls},
        )

    async def _run_container(self, spec: PodSpec, sandbox: FakeSandbox, body: JsonObject) -> int:
        """Create and start one container, with retries, and return its exit code. ``body`` is its part of the pod."""
        runtime, name = self._node.runtime, body["name"]
        restarts = 0
        while True:
            try:
                devices = self._node.kubelet.cdi_devices(spec, name)
                container = await runtime.create_container(
                    sandbox, name, cdi_devices=devices, argv=command(body), user=user_of(self.pod, body)
                )
                await runtime.start_container(container)
            except CreateContainerError as error:
                self._status.waiting(self.pod, name, "CreateContainerError", str(error), restarts)
            except RunContainerError as error:
                restarts += 1
                self._status.waiting(self.pod, name, "RunContainerError", str(error), restarts)
            else:
                for problem in container.node_problems:
                    self._status.event(self.pod, NODE_NOT_GIVEN, f"container {name} {problem}")
                self._restarts[container] = restarts
                self._status.running(self.pod, name, restarts, sandbox.ips)
                code = await self._wait_reporting_health(spec, container)
                self._status.ended(self.pod, name, code, restarts)
                return code
            await self._node.clock.sleep(self._node.pauses.container)

    async def _wait_reporting_health(self, spec: PodSpec, container: FakeContainer) -> int:
        """Return the container's exit code. Until then, poll its devices' health, because reports also expire."""
        exited = asyncio.create_task(container.wait())
        reported: list[JsonObject] = []
        try:
            while not exited.done():
                health = self._node.kubelet.pod_status(spec)[container.name]
                if health != reported:
                    self._status.health(self.pod, container.name, health)
                    reported = health
                await finished(self._node.clock, _HEALTH_SECONDS, exited)
            return exited.result()
        finally:
            exited.cancel()

    async def _down(self) -> None:
        """Stop the pod sandbox, unprepare the claims, remove the pod sandbox, and release the claims."""
        runtime = self._node.runtime
        if self._creating:
            with contextlib.suppress(SandboxError):
                self.sandbox = await self._creating

        if self.sandbox:
            await self._terminate_containers()
            await runtime.stop_sandbox(self.sandbox)
        if self._spec:
            await self._unprepare(self._spec)
        if self.sandbox:
            await runtime.remove_sandbox(self.sandbox)
        self._claims.release(self.pod)

    async def _terminate_containers(self) -> None:
        """Ask the running containers to exit, and kill those that still run after the grace period."""
        running = [container for container in self._restarts if container.running]
        async with asyncio.TaskGroup() as group:
            killer = group.create_task(self._kill_after_grace_period(running))
            await asyncio.gather(*map(self._terminate, running))
            killer.cancel()

    async def _terminate(self, container: FakeContainer) -> None:
        body = next(body for body in self.pod["spec"]["containers"] if body["name"] == container.name)
        async with asyncio.TaskGroup() as group:
            exited = group.create_task(container.wait())
            if seconds := pre_stop_seconds(body):
                await finished(self._node.clock, seconds, exited)
            container.send(signal.SIGTERM)
        self._status.ended(self.pod, container.name, exited.result(), self._restarts[container])

    async def _kill_after_grace_period(self, containers: list[FakeContainer]) -> None:
        clock, api = self._node.clock, self._node.api
        start = clock.monotonic()
        # A second deletion can shorten the grace period.
        while (left := start + self._status.grace_seconds(self.pod) - clock.monotonic()) > 0:
            async with asyncio.TaskGroup() as group:
                changed = group.create_task(api.changed(api.version))
                await finished(clock, left, changed)
                changed.cancel()
        for container in containers:
            container.send(signal.SIGKILL)

    async def _unprepare(self, spec: PodSpec) -> None:
        while True:
            try:
                return await self._node.kubelet.unprepare_pod(spec)
            except UnprepareFailed as error:
                self._status.event(self.pod, "FailedUnprepareDynamicResources", str(error))
                await self._node.clock.sleep(self._node.pauses.unprepare)
