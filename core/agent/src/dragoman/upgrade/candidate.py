"""The checks that a new agent, the *candidate*, runs beside the old one before it takes over.

They cover its driver name, folders, rights and the container runtime, and change nothing on the node. Throughout,
``old`` is the old agent's ``Baseline``: its own report on its settings, problems and devices.
"""

import contextlib
import os
from collections.abc import Iterator, Mapping, Sequence
from pathlib import Path
from typing import Any

from dragoman.aio.clock import Clock, wait_for
from dragoman.aio.tasks import Background
from dragoman.kube.client.rest import KubeClient
from dragoman.ledger.lock import NodeLock
from dragoman.linux.cdi import CdiFolder
from dragoman.model.claims.sandboxes import Container, Sandbox
from dragoman.nri.plugin import NriPlugin
from dragoman.settings import Settings
from dragoman.settings.model import Paths
from dragoman.status.preflight import mounts, runtime
from dragoman.status.preflight.checks import Preflight
from dragoman.upgrade import access
from dragoman.upgrade.baseline import Baseline
from dragoman_hookspecs import DragomanError, json_key
from dragoman_kit.reports import ReportedProblem

_CONNECT_TIMEOUT = 10.0
_SYNC_TIMEOUT = 3.0
"""Seconds for the list of sandboxes. The runtime sends it only between two requests, which may be slow."""
_COMPARED = ("kubelet_root", "cdi_dir", "nri_socket", "runtime_socket", "state_dir")
"""The fields of the settings' ``paths`` that are compared with the old agent's."""
_FORCE = "or delete the old agent's pod if the change is intended"
"""The end of an advice."""


class _Observer:
    """Receives the runtime's NRI events. It only records the running sandboxes, and never delays a pod."""

    def __init__(self) -> None:
        self.running: dict[str, Sandbox] = {}

    async def synchronize(self, sandboxes: Sequence[Sandbox]) -> None:
        self.running = {sandbox.id: sandbox for sandbox in sandboxes}

    async def run_sandbox(self, sandbox: Sandbox, _budget: float, /) -> None:
        self.running[sandbox.id] = sandbox

    async def stop_sandbox(self, sandbox: Sandbox, _budget: float, /) -> None:
        self.running.pop(sandbox.id, None)

    remove_sandbox = stop_sandbox

    async def create_container(self, _sandbox: Sandbox, _container: Container, /) -> str | None:
        return None


class CandidateChecks:
    """Finds what would keep a new agent from serving.

    The first call of ``problems`` connects to the runtime as an NRI plugin of another name, until ``close``.
    """

    def __init__(self, settings: Settings, client: KubeClient, clock: Clock) -> None:
        self._settings = settings
        self._client = client
        self._clock = clock
        self._observer = _Observer()
        self._connection = Background(clock)
        self._nri: NriPlugin | None = None

    async def problems(self, old: Baseline) -> list[ReportedProblem]:
        """Return what would keep this agent from serving, including problems that the old one shares."""
        settings = self._settings
        config = await runtime.reported_config(settings.paths.runtime_socket)
        # Check the folder of the namespaces only in a pod. On the host, it is normally missing until a pod starts.
        netns = runtime.netns_folder(config) if "KUBERNETES_SERVICE_HOST" in os.environ else None
        return [
            *self._identity_problems(old),
            *access.capability_problems(Path("/proc/self/status").read_text(errors="replace")),  # noqa: ASYNC240 - no disk
            *access.host_problems(settings),
            *await self._runtime_problems(),
            *mounts.folder_problems(netns),
            *await self._cdi_problems(old, config),
            *await access.api_problems(self._client, settings.node),
        ]

    async def close(self) -> None:
        """Disconnect from the runtime."""
        self._nri = None
        await self._connection.stop()

    def _identity_problems(self, old: Baseline) -> Iterator[ReportedProblem]:
        """Yield a problem if the driver name or the state folder is not the old agent's."""
        driver, state = self._settings.driver_name, self._settings.paths.state_dir
        # If the old agent has read the new name too, it is only waiting for a restart to apply it. Whether the name
        # may change then depends on the ledger, as at any restart.
        if old.driver not in {"", driver} and "driverName" not in old.need_restart:
            message = f"driverName is {driver}, but the node is served as {old.driver}"
            advice = "set it back, or drain the node and delete the old agent's pod"
            yield ReportedProblem(reason="DriverChanged", message=message, advice=advice)

        if old.paths is None:
            # The old agent does not report its paths. But it holds the lock in its state folder, wherever that is.
            has_moved = self._is_unlocked(state)
        else:
            has_moved = "stateDir" in moved_paths(self._settings.paths, old)
        if has_moved:
            message = f"the old agent does not keep its ledger in {state}"
            advice = f"set paths.stateDir (chart: host.stateDir) back, {_FORCE}"
            yield ReportedProblem(reason="StateDirChanged", message=message, advice=advice)

    def _is_unlocked(self, folder: Path) -> bool:
        lock = NodeLock(folder, self._clock)
        try:
            return lock.try_acquire()
        finally:
            lock.release()

    async def _runtime_problems(self) -> list[ReportedProblem]:
        """Run the checks that every agent runs on its runtime (``Preflight``), over this object's own connection."""
        nri = self._nri or await self._connect()
        paths = self._settings.paths
        if not nri.state.runtime_name:
            message = f"not connected to the runtime: {nri.state.reason}"
            advice = "set paths.nriSocket (chart: host.nriSocket) to the runtime's NRI socket"
            return [ReportedProblem(reason="RuntimeDisconnected", message=message, advice=advice)]

        problems: list[ReportedProblem] = []
        await Preflight(
            paths,
            sandboxes=lambda: self._observer.running.values(),  # noqa: PLW0108 - the dict is replaced
            nri=lambda: nri.state,
            report=problems.extend,
            clock=self._clock,
        ).check()
        if paths.runtime_socket:
            return problems
        # Without a socket, the runtime's configuration cannot be verified. The operator has turned that check off.
        return [problem for problem in problems if problem.reason != runtime.UNVERIFIED]

    async def _connect(self) -> NriPlugin:
        """Connect to the runtime, and wait a while for its list of sandboxes. The plugin's state shows a failure."""
        settings, clock = self._settings, self._clock
        name, index = f"{settings.nri.name}-check", settings.nri.index
        nri = NriPlugin(self._observer, socket=settings.paths.nri_socket, name=name, idx=index, clock=clock)
        self._nri = nri
        initial = nri.state
        self._connection.start(nri.run)
        with contextlib.suppress(TimeoutError):
            first_change = await wait_for(clock, _CONNECT_TIMEOUT, nri.wait_for(lambda state: state != initial))
            if first_change.runtime_name:
                await wait_for(clock, _SYNC_TIMEOUT, nri.wait_for(lambda state: state.synchronized))
        return nri

    async def _cdi_problems(self, old: Baseline, config: Mapping[str, Any]) -> list[ReportedProblem]:
        """Accept another CDI folder than the old agent's only if the runtime confirms it."""
        paths = self._settings.paths
        moved = "cdiDir" in moved_paths(paths, old)
        # If the old agent does not report its paths, look for the CDI files of its prepared devices.
        if old.paths is None and old.holding:
            with contextlib.suppress(DragomanError):
                moved = not await CdiFolder(paths.cdi_dir, old.driver).present()
        if not moved or runtime.reads(config, paths.cdi_dir):
            return []

        message = (
            f"{paths.cdi_dir} is not the old agent's CDI folder, and the runtime does not confirm that it reads it"
        )
        advice = f"set paths.cdiDir (chart: host.cdiDir) back, {_FORCE}"
        return [ReportedProblem(reason="CdiDirChanged", message=message, advice=advice)]


def moved_paths(paths: Paths, old: Baseline) -> frozenset[str]:
    """Return the keys of the paths that are known to differ from the old agent's."""
    if old.paths is None:
        return frozenset()
    ours = {json_key(name): getattr(paths, name) for name in _COMPARED}
    return frozenset(key for key, path in ours.items() if _real(path) != _real(old.paths.get(key)))


def _real(path: Path | str | None) -> Path | None:
    return None if path is None else Path(path).resolve()
