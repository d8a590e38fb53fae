"""Answers the container runtime's NRI calls on one connection: sandboxes start and stop, containers are created.

Each call is decoded and passed to the agent's ``Sandboxes`` service. The runtime waits only for a *budget* of seconds,
2 by default. A sandbox event is answered within it and never with an error, while its work may go on in the background.
A container whose devices are not ready is refused, and the kubelet tries again.
"""

import asyncio
import itertools
from collections.abc import Awaitable, Callable, Mapping
from dataclasses import replace
from pathlib import Path
from typing import TYPE_CHECKING

from google.protobuf.message import DecodeError
from loguru import logger

from dragoman.aio.clock import Clock, finished
from dragoman.model.claims.sandboxes import GUARD_MOUNT, Container, Sandbox
from dragoman.model.services import Sandboxes
from dragoman.nri._proto import nri_pb2 as pb
from dragoman.nri.queues import Queues
from dragoman.nri.state import NriState, StateTracker
from dragoman.nri.ttrpc import Call, CallError, Code

if TYPE_CHECKING:
    from loguru import Logger

PLUGIN_SERVICE = "nri.pkg.api.v1alpha1.Plugin"
EVENTS = 0x000F
"""The events to subscribe to: run, stop and remove a sandbox, and create a container. Event number N is bit N - 1.

A runtime refuses a plugin that sets a bit which it does not know. A mask of 0 would mean all events, which would make
the plugin a validator of every container.
"""
FAILURE_POLICY = pb.FailurePolicy(fail_request=False, keep_connected=True)
"""Never fail a sandbox, which containerd would leak, and stay connected after a late response."""

DEFAULT_BUDGET = 2.0
SERVICE_SHARE = 0.75
"""Part of the budget that the service gets, so that it ends by itself before the answer is due."""
ANSWER_SHARE = 0.9
"""Part of the budget after which the answer goes out whatever the service does."""

_NUMBERS = itertools.count(1)
"""Request ids for the log, unique across connections."""
_SYNCHRONIZE = ""
"""The key of the queue in which the runtime's lists are applied. The other queues have a sandbox's id as their key."""

_LIFECYCLE: Mapping[str, tuple[int, Callable[[bytes], pb.PodSandbox]]] = {
    "RunPodSandbox": (pb.RUN_POD_SANDBOX, lambda payload: pb.RunPodSandboxRequest.FromString(payload).pod),
    "StopPodSandbox": (pb.STOP_POD_SANDBOX, lambda payload: pb.StopPodSandboxRequest.FromString(payload).pod),
    "RemovePodSandbox": (pb.REMOVE_POD_SANDBOX, lambda payload: pb.RemovePodSandboxRequest.FromString(payload).pod),
}
"""For the call of each sandbox event: the event's number, and the function that decodes the sandbox from the payload.

Older runtimes send the same events through the single call ``StateChange``.
"""
_NEVER_FAILED = frozenset({*_LIFECYCLE, "StateChange"})
"""The calls that never get an error as their answer, because that would fail the sandbox."""
_RUNTIME_LABELS = frozenset(
    {
        "io.cri-containerd.kind",
        "oci_runtime_type",  # containerd 2.4
        *(f"io.kubernetes.{name}" for name in ("pod.name", "pod.namespace", "pod.uid", "container.name")),
    }
)
"""What the kubelet and the runtimes add to a pod's labels."""
_CONFIG_SOURCE = "kubernetes.io/config.source"
"""The annotation in which the kubelet notes where it has a pod from: ``api``, ``file`` or ``http``."""
type _Serve = Callable[[Sandbox, float], Awaitable[None]]


def sandbox_of(pod: pb.PodSandbox) -> Sandbox:
    """Convert NRI's message. An absent or empty path means the host's network, or a namespace that is gone."""
    path = next((namespace.path for namespace in pod.linux.namespaces if namespace.type == "network"), "")
    return Sandbox(
        id=pod.id,
        pod_uid=pod.uid,
        pod_namespace=pod.namespace,
        pod_name=pod.name,
        netns_path=path or None,
        ips=tuple(pod.ips),
        runtime_handler=pod.runtime_handler,
        labels={key: value for key, value in pod.labels.items() if key not in _RUNTIME_LABELS},
        pid=pod.pid,
        is_static=pod.annotations.get(_CONFIG_SOURCE, "api") != "api",
    )


class Session:
    """Answers the calls of one connection. Work that outlasts its call goes to ``queues``, which outlast the session.

    Every answer goes out within the budget of the runtime: the timeout that it announced in Configure, or the call's
    own if that is shorter.
    """

    def __init__(self, service: Sandboxes, tracker: StateTracker, queues: Queues, clock: Clock) -> None:
        self._service = service
        self._tracker = tracker
        self._queues = queues
        self._clock = clock
        self._budget = DEFAULT_BUDGET
        self._collected: list[Sandbox] = []
        """The sandboxes of a list that is still arriving: the runtime may send it in several parts."""
        self._guard_mounts: dict[str, dict[str, str]] = {}
        """Has an entry for each listed sandbox with containers, by its id."""
        self._methods: Mapping[str, Callable[[Call], Awaitable[bytes]]] = {
            "Configure": self._configure,
            "Synchronize": self._synchronize,
            "Shutdown": self._shutdown,
            "StateChange": self._state_change,
            "CreateContainer": self._create_container,
        } | dict.fromkeys(_LIFECYCLE, self._lifecycle)
        self._serves: Mapping[int, _Serve] = {
            pb.RUN_POD_SANDBOX: service.run_sandbox,
            pb.STOP_POD_SANDBOX: service.stop_sandbox,
            pb.REMOVE_POD_SANDBOX: service.remove_sandbox,
        }

    async def handle(self, call: Call) -> bytes:
        """Answer a call. Raises ``CallError``; UNIMPLEMENTED is what tells a runtime to use older calls."""
        if call.service != PLUGIN_SERVICE:
            raise CallError(Code.UNIMPLEMENTED, f"service {call.service}")
        method = self._methods.get(call.method)
        if method is None:
            raise CallError(Code.UNIMPLEMENTED, f"method {call.method}")

        try:
            return await method(call)
        except DecodeError as error:
            if call.method in _NEVER_FAILED:
                logger.error(
                    f"NRI {call.method} cannot be read, and the sandbox continues without this plugin: {error}"
                )
                return b""
            raise CallError(Code.INVALID_ARGUMENT, f"{call.method} cannot be read: {error}") from error

    async def _configure(self, call: Call) -> bytes:
        request = pb.ConfigureRequest.FromString(call.payload)
        # The runtime states its timeout in milliseconds.
        self._budget = request.request_timeout / 1000 if request.request_timeout > 0 else DEFAULT_BUDGET
        self._tracker.update(
            reason="the runtime has not synchronized yet",
            runtime_name=request.runtime_name,
            runtime_version=request.runtime_version,
            nri_version=request.nri_version,
        )
        logger.info(f"NRI: {request.runtime_name} {request.runtime_version} waits {self._budget:g} s for an answer")
        return pb.ConfigureResponse(events=EVENTS, failure_policy=FAILURE_POLICY).SerializeToString()

    async def _synchronize(self, call: Call) -> bytes:
        """Collect one part of the runtime's list of sandboxes. After the last part, apply it in the background."""
        request = pb.SynchronizeRequest.FromString(call.payload)
        self._collected += [sandbox_of(pod) for pod in request.pods if not _has_ended(pod)]
        for container in request.containers:
            guards = (mount for mount in container.mounts if mount.destination.startswith(GUARD_MOUNT))
            of_sandbox = self._guard_mounts.setdefault(container.pod_sandbox_id, {})
            of_sandbox.update((mount.destination, mount.source) for mount in guards)

        if not request.more:
            sandboxes = [
                replace(sandbox, has_containers=True, guard_mounts=self._guard_mounts[sandbox.id])
                if sandbox.id in self._guard_mounts
                else sandbox
                for sandbox in self._collected
            ]
            self._collected, self._guard_mounts = [], {}
            self._tracker.update(connected=True, reason="")
            state_at_sync = self._tracker.value
            self._queues.add(_SYNCHRONIZE, lambda: self._apply_list(sandboxes, state_at_sync))
        return pb.SynchronizeResponse(more=request.more).SerializeToString()

    async def _apply_list(self, sandboxes: list[Sandbox], state_at_sync: NriState) -> None:
        try:
            await self._service.synchronize(sandboxes)
        except Exception:  # noqa: BLE001  # the response is already sent, so the error can only be logged
            logger.opt(exception=True).error(f"NRI: synchronizing {len(sandboxes)} sandboxes failed")
        else:
            logger.info(f"NRI: {len(sandboxes)} running sandboxes synchronized")
            # If the state has changed meanwhile, as after a lost connection, this list may be out of date.
            if self._tracker.value is state_at_sync:
                self._tracker.update(synchronized=True)

    async def _shutdown(self, _call: Call) -> bytes:
        logger.info("NRI: the runtime shuts down")
        return b""

    async def _lifecycle(self, call: Call) -> bytes:
        event, pod_of = _LIFECYCLE[call.method]
        return await self._dispatch(call, event, pod_of(call.payload))

    async def _state_change(self, call: Call) -> bytes:
        change = pb.StateChangeEvent.FromString(call.payload)
        return await self._dispatch(call, change.event, change.pod) if change.event in self._serves else b""

    async def _dispatch(self, call: Call, event: int, pod: pb.PodSandbox) -> bytes:
        """Queue a sandbox event behind the earlier ones of its sandbox, and wait for it within the budget."""
        sandbox, name = sandbox_of(pod), pb.Event.Name(event)
        budget = self._budget_of(call)
        deadline = self._clock.monotonic() + budget * SERVICE_SHARE
        work = self._queues.add(sandbox.id, lambda: self._serve(name, self._serves[event], sandbox, deadline))
        if not await finished(self._clock, budget * ANSWER_SHARE, work):
            _log(sandbox).warning(f"NRI {name} takes longer than the runtime waits; it continues in the background")
        return b""

    async def _serve(self, name: str, serve: _Serve, sandbox: Sandbox, deadline: float) -> None:
        """Run the handler of one event with the time that is left, and log any error instead of raising it."""
        began = self._clock.monotonic()
        # The request id in the log is the event's first word and a number, such as ``run-7``.
        with logger.contextualize(request=f"{name.partition('_')[0].lower()}-{next(_NUMBERS)}"):
            # Most pods have no devices. Work for those that do is logged by the engine.
            _log(sandbox).debug(f"NRI {name} begins")
            try:
                await serve(sandbox, max(deadline - began, 0.0))
            except Exception:  # noqa: BLE001  # an error would fail the sandbox, and containerd leaks failed sandboxes
                _log(sandbox).opt(exception=True).error(f"NRI {name} failed; the error is not returned to the runtime")
            else:
                _log(sandbox).debug(f"NRI {name} done in {self._clock.monotonic() - began:.3f} s")

    async def _create_container(self, call: Call) -> bytes:
        request = pb.CreateContainerRequest.FromString(call.payload)
        sandbox = sandbox_of(request.pod)
        sources = {mount.destination: mount.source for mount in request.container.mounts}
        container = Container(
            id=request.container.id,
            sandbox_id=sandbox.id,
            name=request.container.name,
            mounts=tuple(sources),
            mount_sources=sources,
        )

        if reason := await self._refusal(sandbox, container, self._budget_of(call) * ANSWER_SHARE):
            _log(sandbox).info(f"NRI container {container.name} refused: {reason}")
            raise CallError(Code.UNKNOWN, reason)
        return pb.CreateContainerResponse().SerializeToString()

    async def _refusal(self, sandbox: Sandbox, container: Container, seconds: float) -> str | None:
        """Return why the container must wait, if it must.

        Refuse at once while an event of its sandbox is being handled. The runtime holds a node-wide lock, so waiting
        here would delay every other pod, and the kubelet retries soon.
        """
        if self._queues.busy(sandbox.id):
            return f"{sandbox}: its devices are still being worked on; the kubelet tries again"
        checking = asyncio.ensure_future(self._service.create_container(sandbox, container))
        try:
            if not await finished(self._clock, seconds, checking):
                return f"{sandbox}: timed out checking whether its devices are attached; see the agent's log"
            return checking.result()
        finally:
            checking.cancel()

    def _budget_of(self, call: Call) -> float:
        return min(self._budget, call.timeout or self._budget)


def _has_ended(pod: pb.PodSandbox) -> bool:
    """Return whether a listed sandbox has ended: runtimes list those as well, until they are removed.

    A sandbox that has a process (``pid``) is running. One without a process and without a namespace path has ended.
    But some runtimes run a sandbox without a process, so if it has a path, it has ended only if that path is gone.
    """
    path = sandbox_of(pod).netns_path
    if pod.pid:
        return False
    if path is None:
        return True
    if Path(path).exists():
        return False
    # A missing path counts only if the agent can see where it would be. If even its folder is missing, the agent lacks
    # that mount. Under /proc, though, the folder disappears together with the process.
    return path.startswith("/proc/") or Path(path).parent.exists()


def _log(sandbox: Sandbox) -> Logger:
    return logger.bind(pod=sandbox.label, sandbox=sandbox.id)
