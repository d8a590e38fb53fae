"""Decides when the node's NodeReport, in which the agent reports its problems to the cluster, is written and with what.

It is written when its content changes, and every ``monitoring.heartbeat`` seconds. Edits by others are not watched.
Besides the problems, the report has:

- *causes*: why devices are withheld or unhealthy.
- the *chain*: how far the devices of each manager and pool get on the steps to being published. A *stop* is the step at
  which they are lost. The chain comes from a ``Diagnosis``.
- *notes*: remarks for ``dragoman status``, such as that a list was cut short.
- the *candidate*: the problems of an agent that is not active, such as the new one during an upgrade. Such an agent
  writes only this field.

Each write is a merge patch, so a field that an agent does not write keeps its old value.
"""

import asyncio
import contextlib
import datetime as dt
import math
import random
from collections.abc import Callable, Sequence
from http import HTTPStatus
from typing import Final

import msgspec
from loguru import logger

from dragoman.aio.backoff import Backoff
from dragoman.aio.clock import Clock, SystemClock
from dragoman.aio.wakeup import LogOnce
from dragoman.kube.client.access import Access
from dragoman.kube.client.errors import ApiError
from dragoman.kube.client.rest import KubeClient
from dragoman.kube.client.retry import OverloadBackoff
from dragoman.kube.events import EventWriter
from dragoman.settings import Settings
from dragoman.status.api_objects import Condition, DeviceCauses
from dragoman.status.chain import Diagnosis
from dragoman.status.node_report.client import NodeReportClient
from dragoman.status.problems import health, node_subject, problem_event, summary
from dragoman.status.views import Record
from dragoman_hookspecs import DragomanError, JsonObject
from dragoman_kit.causes import NodeChain
from dragoman_kit.reports import ReportedProblem
from dragoman_kit.timestamps import format_time

_HEARTBEAT_IN_POD, _HEARTBEAT = 300.0, 10.0
"""Default seconds between heartbeats. They are the kubelet's own intervals for a Node's status and for its Lease.

An agent in a pod can use the long one, because the kubelet reports it if that agent exits.
"""
_REWORD: Final = 10.0
"""Seconds between writes that change messages but no reason."""
_RETRY = 4.0
"""Seconds between attempts while the API server is unreachable.

If the server refuses a write, the delay grows from this value, because all nodes are refused at the same time.
"""
_REPEAT: Final = (10.0, 60.0)
"""The range of the random delay of ``repeat_soon``, in seconds. It spreads the writes of all nodes."""
_MIN_GRACE, _MAX_GRACE = 9, 60
"""Limits of the seconds for which a report stays valid after the next heartbeat was due."""
_MAX_PROBLEMS: Final = 20
_EXIT_TIMEOUT: Final = 3.0
"""Seconds that an agent which cannot start spends on reporting why."""
_NO_CAUSES: Final = DeviceCauses()


class _Renewal(Record, frozen=True, kw_only=True):
    """What both the active agent and a candidate write. It holds for ``valid_seconds`` after ``renew_time``."""

    pod_uid: str = msgspec.field(name="podUID")
    renew_time: dt.datetime
    valid_seconds: int
    problems: tuple[ReportedProblem, ...]


class NodeReportWriter:
    """Writes the NodeReport when a write is due, however often it is called.

    ``problem`` is set while writes fail, unless the CRD or the permission has been missing from the start.
    """

    def __init__(
        self, client: NodeReportClient, clock: Clock, settings: Callable[[], Settings], notes: tuple[str, ...] = ()
    ) -> None:
        self._client = client
        self._clock = clock
        self._settings = settings
        self._notes = notes
        self._written: tuple[ReportedProblem, ...] | None = None
        """The problems of the last write, or None if what the stored report holds is not known."""
        self._written_at = -math.inf
        """The monotonic time of the last write."""
        self._retry_at = -math.inf
        """After a failure, the time before which no write is tried."""
        self._repeat_at = math.inf
        """The time by which ``repeat_soon`` wants a write."""

        # The other parts of the last write as the active agent. There are no conditions until one has succeeded.
        self._conditions: tuple[Condition, ...] = ()
        self._causes = _NO_CAUSES
        self._chain: NodeChain | None = None

        # The delays after a write that the API server has refused, and after one that it has not answered.
        self._refusals = Backoff(_RETRY, _HEARTBEAT_IN_POD)
        self._outages = OverloadBackoff(_RETRY)
        self._log = LogOnce(logger.info)
        self.problem: ReportedProblem | None = None

    def forget(self) -> None:
        """Note that another agent writes the report now."""
        self._written = None
        self.problem = None

    def repeat_soon(self) -> None:
        """Write ahead of the next heartbeat, because a restore of etcd may have brought back an old report."""
        if self._repeat_at == math.inf:
            self._repeat_at = self._clock.monotonic() + random.uniform(*_REPEAT)  # noqa: S311 - jitter

    async def write(
        self, problems: Sequence[ReportedProblem], causes: DeviceCauses = _NO_CAUSES, diagnosis: Diagnosis | None = None
    ) -> None:
        """Report as the active agent, if a write is due. ``causes`` say why devices are withheld or unhealthy."""
        is_first_write = not self._conditions
        chain = diagnosis.chain if diagnosis else None
        notes = (*self._notes, *(diagnosis.notes if diagnosis else ()), *causes.notes)

        at_once = is_first_write or _outline(chain) != _outline(self._chain)
        details_changed = (causes, chain) != (self._causes, self._chain)
        report = self._report_if_due(problems, at_once=at_once, details_changed=details_changed)
        if report is None:
            return

        conditions = (health(report.problems, old=self._conditions, now=format_time(self._clock.now())),)
        body = msgspec.to_builtins(causes) | msgspec.to_builtins(report)
        body |= msgspec.to_builtins({"conditions": conditions, "notes": notes})
        # Only an agent's first write removes the ``candidate``. An old agent that has taken the node back leaves the
        # field, which shows why the upgrade failed.
        if is_first_write:
            body["candidate"] = None

        if chain:
            body["chain"] = _with_defaults(chain)
        if await self._send(body, report):
            self._conditions = conditions
            self._causes = causes
            self._chain = chain

    async def write_candidate(self, problems: Sequence[ReportedProblem]) -> None:
        """Report as an agent that is not active, beside the report of the one that is."""
        if report := self._report_if_due(problems):
            await self._send({"candidate": msgspec.to_builtins(report)}, report)

    def _report_if_due(
        self, problems: Sequence[ReportedProblem], *, at_once: bool = False, details_changed: bool = False
    ) -> _Renewal | None:
        """Return the report to write now, or None if none is due."""
        settings = self._settings()
        now = self._clock.monotonic()
        shown = summary(problems, _MAX_PROBLEMS)
        heartbeat = settings.monitoring.heartbeat or (_HEARTBEAT_IN_POD if settings.pod_uid else _HEARTBEAT)

        if at_once or self._written is None or _reasons(shown) != _reasons(self._written):
            interval = 0.0
        elif details_changed or shown != self._written:
            interval = min(heartbeat, _REWORD)
        else:
            interval = heartbeat
        due_at = min(self._written_at + interval, self._repeat_at)
        if now < due_at or now < self._retry_at:
            return None

        # The report stays valid if up to three heartbeats are missed, within limits.
        grace = min(max(3 * heartbeat, _MIN_GRACE), _MAX_GRACE)
        return _Renewal(
            pod_uid=settings.pod_uid,
            renew_time=dt.datetime.fromtimestamp(round(self._clock.now()), dt.UTC),
            valid_seconds=math.ceil(heartbeat + grace),
            problems=shown,
        )

    async def _send(self, status: JsonObject, report: _Renewal) -> bool:
        """Write the status, and return whether that worked. A failure delays the next attempt."""
        try:
            await self._client.write(status)
        except DragomanError as error:
            # An agent works without the CRD, so its absence is a problem only if a write has succeeded before.
            is_absent = isinstance(error, ApiError) and error.status == HTTPStatus.NOT_FOUND
            message = f"cannot write the NodeReport, so dragoman status --cluster may miss problems: {error}"
            if is_absent and not self._conditions:
                self.problem = None
            else:
                advice = "check the API server and the agent's permissions"
                self.problem = ReportedProblem(reason="ReportFailed", message=message, advice=advice)
            self._log.update([message])

            self._written = None
            delay = self._refusals.next() if isinstance(error, ApiError) else self._outages.next(error)
            self._retry_at = self._clock.monotonic() + delay
            return False

        self._written = report.problems
        self._written_at = self._clock.monotonic()
        self.problem = None
        self._repeat_at = math.inf
        self._log.update([])
        self._refusals.reset()
        self._outages.reset()
        return True


async def report_exit(settings: Settings, error: DragomanError, driver: str = "") -> None:
    """Tell the cluster why the agent does not start. Best effort, for a few seconds at most.

    ``driver`` is the name under which the cluster knows this node's devices, if it is not that of the settings.
    """
    problem = ReportedProblem(reason="StartFailed", message=f"the agent does not start: {error}", advice="see its log")
    access, clock = Access(server=settings.kubernetes.server, kubeconfig=settings.kubernetes.kubeconfig), SystemClock()
    node, driver = settings.node, driver or settings.driver_name

    with contextlib.suppress(DragomanError, TimeoutError):
        async with asyncio.timeout(_EXIT_TIMEOUT), KubeClient(access, threads=2) as client:
            events = EventWriter(client, clock, driver=driver, node=node)
            events.enqueue(problem_event(node_subject(node), problem.reason, str(problem)))
            writer = NodeReportWriter(NodeReportClient(client, node=node, driver=driver), clock, lambda: settings)
            await writer.write_candidate([problem])
            if writer.problem is None:
                await events.flush()


def _reasons(problems: Sequence[ReportedProblem]) -> set[str]:
    return {problem.reason for problem in problems}


def _with_defaults(chain: NodeChain) -> JsonObject:
    """Encode every field. A merge patch would keep the old value of one that is left out for having its default."""
    fields = msgspec.structs.fields(chain)
    return {field.encode_name: msgspec.to_builtins(getattr(chain, field.name)) for field in fields}


def _outline(chain: NodeChain | None) -> object:
    """Return the steps at which managers and pools stop. A change in these is written at once.

    They change when an administrator fixes something. The rest of the chain may change with each pod, and can wait.
    """
    if chain is None:
        return None
    managers = [
        (manager.type, manager.publishes or [stop.step for stop in manager.stops]) for manager in chain.managers
    ]
    pools = [(pool.name, pool.stop.step if pool.stop else None) for pool in chain.pools or ()]
    return managers, pools, [stop.step for stop in chain.stops]
