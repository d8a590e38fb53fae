"""The core of ``dragoman controller``: runs the installed plugins' cluster controllers while this replica is leader.

It also serves the process's metrics and probes, and reports the plugins' problems as events on the Lease.
"""

import asyncio
import contextlib
import functools
import threading
from collections.abc import AsyncIterator, Iterator

import msgspec
from loguru import logger

from dragoman.aio.backoff import Backoff
from dragoman.aio.clock import SystemClock
from dragoman.aio.tasks import Background, run_until
from dragoman.controller import checks
from dragoman.controller.leader_election import LeaderElection, Lease
from dragoman.controller.metrics import ControllerMetrics, Readiness
from dragoman.controller.shared_watches import SharingCluster
from dragoman.kube.client.access import Access
from dragoman.kube.client.rest import KubeClient
from dragoman.kube.events import EventWriter
from dragoman.model.claims.status import Subject
from dragoman.plugins import PluginSet, PluginState
from dragoman.plugins.hooks import Hooks
from dragoman.settings.installed import Installed
from dragoman.status import server
from dragoman.status.api_objects import PROBLEMS_ANNOTATION
from dragoman.status.diagnosis import broken_plugins, reported_by_plugins
from dragoman.status.problems import ProblemEvents, problem_event, summary
from dragoman_hookspecs import Controller, DragomanError, RunController
from dragoman_kit.reports import ReportedProblem

FIELD_MANAGER = "dragoman-controller"
_CONNECTIONS = 32
"""More than the controllers use at once, so that renewing the lease does not queue behind their writes."""
_LONGEST_PAUSE = 30.0
"""Seconds between the attempts to create a plugin that keeps failing."""
_MAX_PROBLEMS = 10
"""How many problems the Lease's annotation lists."""
_NO_ELECTION = ReportedProblem(
    reason="NoLeaderElection",
    message="the controller is running without leader election",
    advice="allow it to get, create and update leases, and run one replica until then",
)


class ListenFailed(DragomanError):
    """The address of metrics and probes cannot be bound."""


class NoControllers(DragomanError):
    """No installed plugin is an enabled controller."""


class ControllerHost:
    """Runs each controller of ``plugins`` in its own thread, and restarts it when it fails.

    ``listen`` is the address of metrics and probes, or None. Without a ``lease`` there is no leader election.
    ``installed`` are the plugins whose settings sections can be checked. Raises ``NoControllers``.
    """

    def __init__(
        self,
        plugins: PluginSet,
        access: Access,
        *,
        listen: tuple[str, int] | None,
        lease: Lease | None = None,
        installed: Installed | None = None,
    ) -> None:
        self._names = [plugin.status.name for plugin in plugins if plugin.has("run_controller") and plugin.enabled]
        if not self._names:
            reasons = "; ".join(f"{status}: {status.reason}" for status in plugins.statuses if status.reason)
            detail = f" ({reasons})" if reasons else ""
            raise NoControllers(f"no controller is installed and enabled{detail}")

        self._listen = listen
        self._installed = installed or Installed()
        self._clock = SystemClock()
        self._client = KubeClient(access, timeout=60.0, threads=_CONNECTIONS)
        self._election = LeaderElection(self._client, lease, self._publish_problems) if lease else None
        self._plugins = plugins
        self._events = EventWriter(self._client, self._clock, driver=FIELD_MANAGER, node="")
        self._subject = Subject(
            kind="Lease", namespace=lease.namespace if lease else "", name=lease.name if lease else "", uid=""
        )
        self._problem_events = ProblemEvents(self._subject, self._events.enqueue, self._clock)
        self._hooks = Hooks(plugins, controllers=self._request)
        self._leading = False
        self._metrics = ControllerMetrics(lambda: self._leading, self._problems)
        self._readiness = Readiness(self._names)
        self.port: int | None = None
        """The port of metrics and probes, once it is bound."""

    async def run(self, stopped: asyncio.Event) -> None:
        """Run until ``stopped``. Raises ``Refused`` without access to an API server, or ``ListenFailed``."""
        self._cluster = SharingCluster(self._client, self._clock, asyncio.get_running_loop(), manager=FIELD_MANAGER)
        async with contextlib.aclosing(self._client), contextlib.aclosing(self._events):
            if not await run_until(stopped, self._client.connect()):
                return
            async with self._monitoring():
                await run_until(stopped, self._campaign())
            if self._election:
                await self._election.release()
        logger.info("the controllers have stopped")

    async def _campaign(self) -> None:
        """Become the leader, run the controllers until the lease is lost, and start over."""
        while True:
            if self._election:
                logger.info("waiting to become the leader")
                await self._election.acquire()
            if self._election and self._election.bypassed:
                self._events.enqueue(problem_event(self._subject, _NO_ELECTION.reason, str(_NO_ELECTION)))

            self._leading = True
            # Renew from now on: starting the plugins may take longer than the lease lasts.
            starting = asyncio.create_task(self._start_plugins())
            logger.info("controllers run: {}", ", ".join(self._names))
            try:
                # Without an election, wait until cancelled.
                await (self._election.hold() if self._election else asyncio.Event().wait())
                logger.warning("lost the lease; stopping the controllers")
            finally:
                starting.cancel()
                await self._hooks.stop()
                self._leading = False
                self._metrics.plugins.clear()

    async def _start_plugins(self) -> None:
        """Start the plugins. Then finish slow imports, and retry the settings checks and constructors that failed."""
        await self._hooks.start()
        backoff, plugins = Backoff(maximum=_LONGEST_PAUSE), self._plugins
        while plugins.loading or any(plugins.may_load_later(status) for status, _ in plugins.refused):
            await self._clock.sleep(backoff.next())
            await asyncio.to_thread(plugins.finish_imports, Controller)
            await self._hooks.apply_settings(plugins.sections)

    def _request(self, plugin: str, stopped: threading.Event) -> RunController:
        """Return the request for one plugin's ``run_controller`` hook."""
        # The plugin counts as ready until it registers a function of its own, which returns why it is not.
        self._readiness.plugins[plugin] = lambda: ""
        return RunController(
            cluster=self._cluster,
            stopped=stopped,
            metrics=lambda function: self._metrics.plugins.update({plugin: function}),
            ready=lambda function: self._readiness.plugins.update({plugin: function}),
            check_settings=functools.partial(checks.check_settings, self._installed),
            check_class=functools.partial(checks.check_class, self._installed),
            managers=self._installed.managers,
        )

    @contextlib.asynccontextmanager
    async def _monitoring(self) -> AsyncIterator[None]:
        """Serve metrics and probes while the block runs."""
        if self._listen is None:
            yield
            return

        host, port = self._listen
        try:
            listener = server.listen(host, port)
        except OSError as error:
            raise ListenFailed(f"port {port} of {host or 'this machine'} cannot be served: {error}") from error
        self.port = listener.getsockname()[1]
        logger.info("metrics and probes are served at port {}", self.port)

        tasks = Background(self._clock)
        tasks.start(lambda: server.serve(listener, server.Endpoints(metrics=self._metrics.text, unready=self._unready)))
        try:
            yield
        finally:
            await tasks.stop()
            listener.close()

    def _problems(self) -> Iterator[ReportedProblem]:
        if self._election and self._election.bypassed:
            yield _NO_ELECTION
        if self._election and self._election.error:
            advice = "check the API server, and that the controller may get, create and update leases"
            yield ReportedProblem(reason="LeaseUnavailable", message=self._election.error, advice=advice)
        yield from broken_plugins(self._hooks.statuses())
        if self._leading:
            yield from reported_by_plugins(self._plugins)
            advice = "if this lasts, see the controller's log, and check its permissions and that the CRDs exist"
            for plugin, reason in self._readiness.reasons().items():
                yield ReportedProblem(reason="ControllerNotReady", message=f"{plugin}: {reason}", advice=advice)

    def _publish_problems(self) -> dict[str, str]:
        """Emit events for the plugins' problems, and return them as an annotation for the next write of the Lease."""
        problems = list(reported_by_plugins(self._plugins if self._leading else ()))
        problems += broken_plugins(self._hooks.statuses())
        self._problem_events.announce(problems)
        return {PROBLEMS_ANNOTATION: msgspec.json.encode(summary(problems, _MAX_PROBLEMS)).decode()}

    def _unready(self) -> str:
        """Return why this replica is not ready, or ""."""
        if self._election and not self._leading:
            # A replica that waits to become the leader counts as ready, unless it cannot use the Lease. Otherwise a
            # rolling update would wait for it for ever.
            return self._election.error

        degraded = {
            status.name: status.reason for status in self._hooks.statuses() if status.state is PluginState.DEGRADED
        }
        reasons = self._readiness.reasons() | degraded
        return "; ".join(f"{name}: {reason}" for name, reason in sorted(reasons.items()))
