"""Checks the node's set-up: the agent's mounts, the container runtime's use of CDI, and that the kubelet runs.

The agent calls ``Preflight.check`` once before it serves, and ``Preflight.run`` then repeats the checks.
"""

from collections.abc import Callable, Iterable, Sequence

from dragoman.aio.clock import Clock
from dragoman.kubelet.sockets import is_listening
from dragoman.model.claims.sandboxes import Sandbox
from dragoman.nri.state import NriState
from dragoman.settings.model import Paths
from dragoman.status.preflight import mounts, runtime
from dragoman_kit.reports import ReportedProblem

INTERVAL = 5.0
"""Seconds between checks. A pod's namespace or a runtime connection that has passed is not checked again."""
_SETTLE = 1.0
"""Seconds for the runtime to report that a sandbox whose namespace is gone has stopped."""


class Preflight:
    """Runs all preflight checks.

    ``sandboxes`` lists the running pod sandboxes, ``nri`` returns the state of the connection to the runtime, and
    ``report`` receives the problems of each run.
    """

    def __init__(
        self,
        paths: Paths,
        *,
        sandboxes: Callable[[], Iterable[Sandbox]],
        nri: Callable[[], NriState],
        report: Callable[[Sequence[ReportedProblem]], None],
        clock: Clock,
    ) -> None:
        self._paths = paths
        self._sandboxes = sandboxes
        self._nri = nri
        self._report = report
        self._clock = clock
        self._visible: set[str] = set()
        """The paths of the pods' network namespaces that the agent has been able to open."""
        self._checked_connection: float | None = None
        """The start time of the NRI connection for which the runtime has been checked."""
        self._runtime_problems: list[ReportedProblem] = []
        self._kubelet_seen = False

    async def run(self) -> None:
        """Check until cancelled."""
        while True:
            await self._clock.sleep(INTERVAL)
            await self.check()

    async def check(self) -> None:
        """Check once and report the result."""
        await self._check_runtime()
        problems = [
            *await self._namespace_problems(),
            *self._runtime_problems,
            *mounts.sysctl_problems(self._paths.proc),
            *self._kubelet_problems(),
        ]
        self._report(problems)

    def _kubelet_problems(self) -> list[ReportedProblem]:
        """Report a kubelet that ran before and has stopped.

        The agent's registration does not show this, because a stopping kubelet does not deregister its plugins. If the
        kubelet has never run, the agent is not registered, which the readiness check reports as ``NotRegistered``.
        """
        socket = self._paths.kubelet_root / "pod-resources" / "kubelet.sock"
        if is_listening(socket):
            self._kubelet_seen = True
        elif self._kubelet_seen:
            message = f"the kubelet has stopped: nothing listens at {socket}"
            return [
                ReportedProblem(
                    reason="KubeletDown", message=message, advice="start it; running pods keep their devices"
                )
            ]
        return []

    async def _check_runtime(self) -> None:
        """Check the runtime once for each NRI connection, and again while the result is unverified."""
        nri, paths = self._nri(), self._paths
        if nri.connected and nri.since != self._checked_connection:
            problems = await runtime.check(paths.runtime_socket, paths.cdi_dir, nri.runtime_name, nri.runtime_version)
            self._runtime_problems = problems
            if not any(problem.reason == runtime.UNVERIFIED for problem in problems):
                self._checked_connection = nri.since

    async def _namespace_problems(self) -> list[ReportedProblem]:
        """Report running pods whose network namespace the agent cannot see."""
        pods = self._pods()
        self._visible = {path for path in pods if path in self._visible or mounts.is_visible(path)}
        if not (hidden := pods.keys() - self._visible):
            return []

        # A sandbox may have just stopped, so wait for the runtime to report that.
        await self._clock.sleep(_SETTLE)
        pods = {path: pod for path, pod in self._pods().items() if path in pods}
        return mounts.namespace_problems(hidden & pods.keys(), pods)

    def _pods(self) -> dict[str, str]:
        """Return the name of each running pod by the path of its network namespace."""
        # Without the runtime, the list may hold sandboxes that have stopped since.
        running = self._sandboxes() if self._nri().connected else ()
        return {sandbox.netns_path: sandbox.label for sandbox in running if sandbox.netns_path}
