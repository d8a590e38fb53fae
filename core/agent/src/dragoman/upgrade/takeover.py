"""A new agent's side of an upgrade: prove that it can serve, take over, and give the node back if it then fails.

During an upgrade, the old and the new agent run side by side on a node. The one that holds the *node lock* serves, and
the *handover* passes that lock on. The new agent reaches the old one, its *predecessor*, through the control socket.
The old agent's *baseline* is its report on its own plugins and problems, with which the new agent is compared.

The DaemonSet controller deletes an old pod that is not ready, and then moves on to the next node. So the old agent must
stay ready for as long as the new one is in doubt. Giving the node back means exiting, which frees the lock whatever
state the plugins are in; the restarted agent waits before it tries again.
"""

import asyncio
import contextlib
import faulthandler
import hashlib
import json
from collections.abc import Iterable, Iterator
from dataclasses import dataclass
from importlib.metadata import version
from typing import Any

import msgspec
from loguru import logger

from dragoman.aio.backoff import Backoff
from dragoman.aio.clock import Clock
from dragoman.aio.tasks import cancel_and_wait
from dragoman.kube.client.rest import KubeClient
from dragoman.kubelet.sockets import is_listening
from dragoman.linux.links import HostLinks
from dragoman.model.errors import Refused, Unavailable
from dragoman.model.problems import UPGRADE_BLOCKED, BlockingProblem
from dragoman.plugins.from_images import image_distributions
from dragoman.settings.paths import control_socket
from dragoman.status.inspector import Inspector
from dragoman.upgrade import baseline
from dragoman.upgrade.attempts import Attempts, FailedAttempt
from dragoman.upgrade.baseline import FIX_OR_ROLL_BACK, Baseline, KnownPlugin
from dragoman.upgrade.candidate import CandidateChecks, moved_paths
from dragoman.upgrade.coordinator import Handover, OldAgent
from dragoman.upgrade.namespace_check import CheckedLockRequest, NamespaceMismatch
from dragoman.upgrade.succession import Predecessor
from dragoman_hookspecs import CheckTakeover, DragomanError
from dragoman_kit.reports import ReportedProblem

START_TIMEOUT = 120.0
"""Seconds from the handover until the new agent has to serve."""
FAILURE_TIMEOUT = 10.0
"""Seconds for which a started agent may have a problem that the old one did not have."""
EXIT_TIMEOUT = 2.0
"""Seconds for an orderly stop, after which the process logs its stacks and exits."""
QUIET_PERIOD = 5.0
"""Seconds before it is reported that the old agent does not answer or hand over, which is normal for a moment."""
_POLL = 0.25
"""Seconds between two looks at the new agent after the handover."""
_NAMESPACES = "NamespaceMismatch"
"""The reason of the problem that the two agents do not see the same network namespaces."""


class GaveBack(DragomanError):
    """The new agent failed after the handover, and exits so that the old one serves again."""


@dataclass(frozen=True, slots=True, kw_only=True)
class _Attempt:
    """One takeover, from the handover on."""

    old: Baseline
    predecessor: Predecessor
    agent: str
    """The new agent's ``_identity``."""
    count: int
    """The number of this attempt, from 1."""


class Takeover:
    """Asks for the node lock only if this agent is at least as fit as the old one.

    ``run`` starts ``handover.take``, which keeps calling ``ask`` until it gets the lock. ``ask`` runs the
    checks, and passes the request on to the old agent once they pass. ``run`` then supervises this agent's start.
    """

    def __init__(
        self, handover: Handover, inspector: Inspector, client: KubeClient, links: HostLinks, clock: Clock
    ) -> None:
        self._handover = handover
        self._inspector = inspector
        live = inspector.live
        self._live = live
        """The settings. ``live.now`` has those that are in force."""
        self._clock = clock
        self._checks = CandidateChecks(live.now, client, clock)
        self._socket = control_socket(live.now)
        self._request = CheckedLockRequest(self._socket, version("dragoman"), links)
        self._attempts = Attempts(live.now.paths.run_dir)
        """The record of failed takeovers, which outlasts this process."""
        self._started = clock.monotonic()
        self._last_contact = self._started
        """When the old agent last answered all questions."""
        self._next_check = self._started
        self._backoff = Backoff(1.0, 15.0)
        self._predecessor: Predecessor | None = None
        self._shown: dict[tuple[str, str], ReportedProblem] = {}
        """The problems that are reported now, by reason and message."""
        self._handed_over: asyncio.Future[_Attempt] = asyncio.get_running_loop().create_future()
        """Gets its result when the old agent has agreed to hand over."""

    async def run(self) -> None:
        """Become the active agent, and return when no old one is left. Raises as ``Handover.take``, or ``GaveBack``."""
        taking = asyncio.ensure_future(self._handover.take(self))
        try:
            # Each handover is supervised until the old agent is gone. The loop ends when ``take`` has ended and no
            # handover is left to supervise.
            while not taking.done() or self._handed_over.done():
                events: set[asyncio.Future[Any]] = {taking, self._handed_over}
                await asyncio.wait(events, return_when=asyncio.FIRST_COMPLETED)
                if self._handed_over.done():
                    await self._supervise(self._handed_over.result(), taking)
                    self._handed_over = asyncio.get_running_loop().create_future()

            taking.result()
            self._attempts.clear()
            self._show(())
        finally:
            await cancel_and_wait(taking)
            await self._checks.close()
            self._disconnect()

    # --- before the handover -----------------------------------------------------------------------------------------

    async def ask(self) -> OldAgent:
        """Check this agent, then ask for the lock. Raises ``Unavailable`` or ``Refused``."""
        # The checks are repeated with a backoff. In between, the caller is refused without any check.
        if self._clock.monotonic() >= self._next_check and not self._handed_over.done():
            try:
                if old_agent := await self._check_and_ask():
                    return old_agent
            except DragomanError as error:
                await self._report_failed_request(error)
                raise
            self._last_contact = self._clock.monotonic()
            self._next_check = self._last_contact + self._backoff.next()
        raise Refused("this agent waits until it can replace that one")

    async def _report_failed_request(self, error: DragomanError) -> None:
        """Report that the old agent does not answer or hand over, unless that has only just begun."""
        # A refusal is an answer. After any other error, the next attempt connects again.
        if not isinstance(error, Refused):
            self._disconnect()
        if self._clock.monotonic() - self._last_contact >= QUIET_PERIOD:
            shown = self._show([self._no_handover(error)])
            if self._predecessor:  # dragoman status and Prometheus reach only the old agent
                await self._predecessor.report(shown)

    async def _check_and_ask(self) -> OldAgent | None:
        """Run all checks, and ask for the lock if they pass. Return None if a problem prevents the takeover."""
        if self._predecessor is None:
            self._predecessor = await Predecessor.connect(self._socket)
        predecessor = self._predecessor
        old = await predecessor.baseline()
        identity = self._identity()
        failure = self._attempts.last(identity)

        own_problems = [
            *self._pause_problems(failure),
            *self._settings_problems(),
            *baseline.lost_plugins(old, self._plugins(), self._live.now),
            *baseline.broken_images(old, self._plugins(), image_distributions()),
            *await self._checks.problems(old),
        ]
        problems = self._not_shared(old, own_problems)
        if not problems:
            # The plugins are asked last, because a missing capability or mount would make them fail too.
            problems = await self._plugin_objections(predecessor)

        if not problems:
            await predecessor.report(list(map(str, self._shown.values())))
            try:
                old_agent = await self._request.ask()
            except NamespaceMismatch as error:
                problems = [ReportedProblem(reason=_NAMESPACES, message=str(error), advice=FIX_OR_ROLL_BACK)]
            else:
                count = failure.count + 1 if failure else 1
                self._begin(_Attempt(old=old, predecessor=predecessor, agent=identity, count=count))
                await self._checks.close()
                return old_agent

        await predecessor.report(self._show(problems))
        return None

    async def _plugin_objections(self, predecessor: Predecessor) -> list[ReportedProblem]:
        request = CheckTakeover(namespaces=await predecessor.pod_namespaces())
        objections = await self._inspector.hooks.link_plugins.check_takeover(request)
        return [ReportedProblem(reason="PluginFailing", message=text, advice=FIX_OR_ROLL_BACK) for text in objections]

    def _begin(self, attempt: _Attempt) -> None:
        self._show(())
        # The failure is recorded in advance, because a process that crashes cannot record it. Success clears it.
        self._attempts.record(FailedAttempt(attempt.agent, attempt.count, "it exited; see the log of its previous run"))
        self._handed_over.set_result(attempt)

    def _identity(self) -> str:
        """Return a hash of the settings, under which failed attempts are recorded.

        The settings include the pod's UID, so a new pod or corrected settings start without a record.
        """
        return hashlib.sha256(json.dumps(self._live.loaded.effective(), sort_keys=True).encode()).hexdigest()

    def _pause_problems(self, failure: FailedAttempt | None) -> Iterator[ReportedProblem]:
        """Yield a problem while the pause after a failed takeover lasts."""
        if failure and self._clock.monotonic() - self._started < failure.pause:
            message = f"it gave the node back after takeover {failure.count}, because {failure.cause}"
            yield ReportedProblem(
                reason="GaveBack", message=message, advice=f"it tries again after {failure.pause:g} s"
            )

    def _settings_problems(self) -> Iterator[ReportedProblem]:
        # These block the upgrade even if the old agent has refused the same settings: that one still has its previous
        # settings in force.
        if error := self._live.file_error:
            yield ReportedProblem(reason="SettingsRefused", message=error, advice="correct the settings")
        if error := self._live.node_config_error:
            advice = "correct it, or the ClusterConfig from which it comes"
            yield ReportedProblem(reason="InvalidSpec", message=f"the NodeConfig is rejected: {error}", advice=advice)

    def _no_handover(self, error: DragomanError) -> ReportedProblem:
        advice = "set paths.runDir (chart: host.runDir) to that agent's"
        if is_listening(self._socket):
            advice = "if this lasts, see that agent's log; running pods keep their devices if you stop it"
        return ReportedProblem(reason="NoHandover", message=f"another agent runs on this node: {error}", advice=advice)

    # --- after the handover ------------------------------------------------------------------------------------------

    async def _supervise(self, attempt: _Attempt, taking: asyncio.Future[None]) -> None:
        """Watch this agent's start until the old one is gone. Raises ``GaveBack`` if it fails before that."""
        old_agent_gone = asyncio.ensure_future(self._wait_gone(attempt.predecessor))
        try:
            cause = await self._wait_for_failure(attempt, taking, old_agent_gone)
        except asyncio.CancelledError:
            # This agent is being stopped, which is not a failed takeover.
            self._attempts.clear()
            raise
        except Exception as error:
            self._attempts.record(FailedAttempt(attempt.agent, attempt.count, f"it could not start: {error}"))
            raise
        finally:
            faulthandler.cancel_dump_traceback_later()
            await cancel_and_wait(old_agent_gone)

        if cause:
            self._attempts.record(FailedAttempt(attempt.agent, attempt.count, cause))
            logger.error("giving the node back to the old agent, because {}", cause)
            # This ends the process, and so frees the lock, even if the orderly stop hangs.
            faulthandler.dump_traceback_later(EXIT_TIMEOUT, exit=True)
            raise GaveBack(f"this agent gave the node back to the old one, because {cause}")

    async def _wait_for_failure(
        self, attempt: _Attempt, taking: asyncio.Future[None], old_agent_gone: asyncio.Future[None]
    ) -> str:
        """Return why the node must be given back, or "" once the old agent is gone."""
        clock = self._clock
        deadline = clock.monotonic() + START_TIMEOUT
        has_started = False
        while not old_agent_gone.done():
            cause = f"it did not start serving within {START_TIMEOUT:g} s"
            if taking.done():
                taking.result()  # raises if the start has failed
                # A slow plugin has the whole start timeout, although the agent already serves the others.
                has_started = has_started or not self._inspector.is_starting()
                regressions = self._regressions(attempt.old)
            if has_started:
                # Each poll without a problem moves the deadline on, so a problem is fatal once
                # it has lasted for ``FAILURE_TIMEOUT``.
                cause = "; ".join(map(str, regressions))
                renewed = clock.monotonic() + FAILURE_TIMEOUT
                deadline = min(deadline, renewed) if cause else renewed

            remaining = deadline - clock.monotonic()
            if remaining <= 0:
                return cause

            # A watchdog that ends the process if this loop does not run again. It needs neither the event loop nor the
            # interpreter's lock, which a plugin may be holding.
            faulthandler.dump_traceback_later(remaining + EXIT_TIMEOUT, exit=True)
            await clock.sleep(_POLL)
        return ""

    def _regressions(self, old: Baseline) -> list[ReportedProblem]:
        """Return and report the serious problems of this agent that the old one did not have."""
        own = [problem for problem in self._inspector.agent_problems() if _is_serious(problem)]
        regressions = self._not_shared(old, [*own, *baseline.failing_plugins(old, self._plugins())])
        # Some regressions are normally only warnings. ``_show`` makes them keep this pod unready, because Kubernetes
        # would otherwise delete the old one.
        self._show([problem for problem in regressions if not isinstance(problem, BlockingProblem)])
        return regressions

    async def _wait_gone(self, predecessor: Predecessor) -> None:
        """Return when the old agent no longer answers. The empty reports serve as pings."""
        with contextlib.suppress(Unavailable):
            while True:
                await predecessor.report(())
                await self._clock.sleep(2 * _POLL)

    # --- both --------------------------------------------------------------------------------------------------------

    def _plugins(self) -> list[KnownPlugin]:
        """Return this agent's plugins in the form that the old agent's have in its baseline."""
        return msgspec.convert(msgspec.to_builtins(self._inspector.serving_plugins()), list[KnownPlugin])

    def _not_shared(self, old: Baseline, problems: Iterable[ReportedProblem]) -> list[ReportedProblem]:
        """Return the problems that the old agent does not have too."""
        moved = moved_paths(self._live.now.paths, old)
        return [problem for problem in problems if not old.shares(problem, moved)]

    def _show(self, problems: Iterable[ReportedProblem]) -> list[str]:
        """Report the problems as blocking the upgrade, and return their texts.

        A problem about network namespaces keeps its first text, because the pod that it names keeps changing.
        """
        shown = {}
        for problem in problems:
            is_about_namespaces = problem.reason in {"NetnsNotVisible", _NAMESPACES}
            key = (problem.reason, "" if is_about_namespaces else problem.message)
            message = f"the new agent cannot replace the old one: {problem.message}"
            blocking = BlockingProblem(reason=UPGRADE_BLOCKED, message=message, advice=problem.advice)
            shown[key] = self._shown.get(key, blocking)

        if shown != self._shown:
            self._shown = shown
            self._inspector.reported.report("takeover", shown.values())
        return list(map(str, shown.values()))

    def _disconnect(self) -> None:
        if self._predecessor is not None:
            self._predecessor.connection.close()
            self._predecessor = None


def _is_serious(problem: ReportedProblem) -> bool:
    if problem.reason == UPGRADE_BLOCKED:
        return False  # reported by the takeover itself
    return isinstance(problem, BlockingProblem) or problem.reason == "PublishFailed"
