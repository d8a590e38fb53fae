"""Reports the node's problems to the API server: as events, in its NodeReport, and in the status of its NodeConfig.

Problems are polled, so that a check needs no notification of its own. Only changes and the heartbeat cause a write.

Some problems usually clear by themselves, such as a claim that fails once, or a new pool whose devices have not been
scanned yet. So a failing claim, an empty pool and an agent that is not ready are reported only after a delay, which is
longer during a start or a handover.

During an upgrade a node has two agents, and the *handover* passes the node from the old one to the new one. The agent
that serves the node is *active*. A new agent that is still waiting is a *candidate*.
"""

import asyncio
import shlex
from collections.abc import Sequence
from typing import Final

import msgspec
from loguru import logger

from dragoman.aio.clock import Clock
from dragoman.aio.retries import caller_retries
from dragoman.aio.wakeup import LogOnce, Wakeup
from dragoman.kube.client.rest import MERGE_PATCH, KubeClient
from dragoman.kube.client.retry import OverloadBackoff
from dragoman.model.claims.status import Event, Subject
from dragoman.model.errors import Unavailable
from dragoman.model.handover import State
from dragoman.model.problems import BlockingProblem
from dragoman.reconcile.shared.ports import EventSink
from dragoman.reload.node_config.client import PATH
from dragoman.settings.kinds import NODE_CONFIG
from dragoman.status.api_objects import Condition, Config, ConfigStatus, DeviceCauses, DeviceCounts, condition
from dragoman.status.chain import Diagnosis
from dragoman.status.inspector import Inspector
from dragoman.status.node_report.causes import device_causes
from dragoman.status.node_report.client import NodeReportClient
from dragoman.status.node_report.report import NodeReportWriter
from dragoman.status.problems import Persistence, ProblemEvents, health, new_condition, node_subject, summary
from dragoman.status.usage import pool_usage
from dragoman_hookspecs import DragomanError, JsonObject, api_path
from dragoman_kit.controllers._repair_backoff import RepairBackoff, timeless
from dragoman_kit.host import host_links
from dragoman_kit.netlink import Netlink
from dragoman_kit.reports import ReportedProblem
from dragoman_kit.timestamps import format_time
from dragoman_kit.wording import as_utf8

_DEBOUNCE = 1.0
"""The fewest seconds between two checks, so that a burst of pods causes one write."""
_POLL = 1.0
"""The further seconds between two checks while nothing is known to have changed."""
_RETRY = 4.0
"""Seconds until a write is retried while the API server is away."""
_REFRESH = 60.0
"""Seconds until devices are rechecked without a change, and until a write that the API server refused is retried."""
_SETTLE, _SETTLE_HANDOVER = 2.5, 7.0
"""Seconds that a problem which is normal for a moment must last: in an active agent, and during a start or handover."""
_OF_EVERY_START: Final = frozenset({"NotRegistered", "RuntimeDisconnected", "PortUnavailable"})
"""The reasons of problems that every agent has until it is active. They are not reported before that."""
_MAX_PROBLEMS: Final = 10
"""How many problems the status of a NodeConfig lists."""


class NodeStatusWriter:
    """The loop that polls the agent's problems and writes them, for the agent's whole lifetime.

    An agent that has handed the node over writes nothing.
    """

    def __init__(
        self, inspector: Inspector, client: KubeClient, events: EventSink, clock: Clock, notes: tuple[str, ...]
    ) -> None:
        self._inspector = inspector
        """Reads the agent's present problems and devices from memory."""
        self._client = client
        self._enqueue = events.enqueue
        self._clock = clock
        settings = inspector.live.now
        reports = NodeReportClient(client, node=settings.node, driver=settings.driver_name)
        self.report = NodeReportWriter(reports, clock, lambda: inspector.live.now, notes)
        client.continuity.on_reconnect(lambda _: self.report.repeat_soon())
        self.events = ProblemEvents(node_subject(settings.node), events.enqueue, clock)
        self.node_config: JsonObject | None = None
        """The NodeConfig as last read, with its status."""
        self._persistence = Persistence(clock)
        """Holds back the problems that usually clear by themselves, until they have lasted."""
        self._changed = Wakeup()
        self._devices_due = 0.0
        """The monotonic time at which the devices are next looked at."""
        self._config_due = 0.0
        """After a failure, the time before which the NodeConfig's status is not written."""

        # The results of the last ``_look_at_devices``.
        self._published = inspector.publisher.state
        self._of_devices: Sequence[ReportedProblem] = ()
        """The problems of devices and pools."""
        self._counted = ConfigStatus()
        """A status that has only the counts of devices and pools."""
        self._causes = DeviceCauses()
        """The node's links, and why devices are withheld or unhealthy."""
        self._diagnosis: Diagnosis | None = None
        """How far each manager and pool gets on the way to a published device."""

        self._repairs = RepairBackoff()
        """Slows down the writes of a status that another program keeps changing."""
        self._outages = OverloadBackoff(_RETRY)
        """The delay of the next write while the API server is unavailable."""
        self._warn = LogOnce(logger.warning)

    def refresh(self) -> None:
        """Note that the devices, their holders or the settings may have changed."""
        self._devices_due = 0.0
        self._config_due = 0.0
        self._changed.set()

    def node_config_seen(self, node_config: JsonObject | None) -> None:
        """Record the node's NodeConfig as it was read, with its status; None if there is none."""
        self.node_config = node_config
        self.refresh()

    async def run(self) -> None:
        """Write until cancelled."""
        while True:
            await self._clock.sleep(_DEBOUNCE)
            self._changed.clear()
            # This loop repeats a failed write in a later round, so the client need not retry it.
            with caller_retries():
                await self._write()
            await self._changed.wait(self._clock, _POLL)

    async def _write(self) -> None:
        match self._inspector.handover.state:
            case State.ACTIVE:
                await self._write_as_active(_SETTLE)
            case State.DRAINING:  # it is about to hand the node over
                await self._write_as_active(_SETTLE_HANDOVER)
            case State.PASSIVE:  # it has handed the node over
                self.report.forget()
                self._devices_due = 0.0
            case _:
                await self._write_as_candidate()

    async def _write_as_candidate(self) -> None:
        """Report why an agent that is not active cannot take the node, once that has lasted."""
        current = [problem for problem in self._inspector.agent_problems() if problem.reason not in _OF_EVERY_START]
        problems = self._persistence.filter(current, _SETTLE_HANDOVER)
        if any(isinstance(problem, BlockingProblem) for problem in problems):
            self.events.announce(problems, self._inspector.reported.current())
            await self.report.write_candidate(problems)

    async def _write_as_active(self, settle: float) -> None:
        if self._devices_changed():
            # In a thread, because the kernel lists links under a lock that a card's driver may hold for seconds. The
            # agent may have handed the node over by the time that the thread returns.
            links = await asyncio.to_thread(_link_names)
            if self._inspector.handover.state not in (State.ACTIVE, State.DRAINING):
                return
            self._look_at_devices(links)

        problems = self._persistence.filter(
            [*self._inspector.agent_problems(), *self._of_devices, *self._inspector.claim_problems()], settle
        )
        self.events.announce(problems, self._inspector.reported.current())

        # "ReportFailed" is not written, because it is no longer true once a write succeeds.
        problems = [problem for problem in problems if problem.reason != "ReportFailed"]
        await self._write_node_config(problems)
        await self.report.write(problems, self._causes, self._diagnosis)

    def _devices_changed(self) -> bool:
        # Whatever changes a device makes the publisher run, and replace its state.
        published = self._inspector.publisher.state
        return self._clock.monotonic() >= self._devices_due or published is not self._published

    def _look_at_devices(self, links: Sequence[str] | None) -> None:
        """Recompute what is reported about devices and pools. This is the part whose cost grows with the node."""
        self._devices_due = self._clock.monotonic() + _REFRESH
        self._published = self._inspector.publisher.state

        decisions = self._inspector.decisions()
        devices = self._inspector.devices(decisions)
        self._diagnosis = self._inspector.chain(decisions)
        self._of_devices = [*self._inspector.device_problems(devices), *self._diagnosis.pool_problems]

        withheld = self._inspector.isolation.call(self._inspector.fragments.withheld_entries) or {}
        self._causes = device_causes(links, decisions, devices, self._inspector.inventory.warnings(), withheld)

        pools = pool_usage((pool.name for pool in self._inspector.live.now.pools), devices)
        counts = DeviceCounts(
            discovered=len(devices),
            published=sum(pool.devices for pool in pools),
            in_use=sum(pool.in_use for pool in pools),
            unhealthy=sum(pool.unhealthy for pool in pools),
        )
        self._counted = ConfigStatus(devices=counts, pools=pools)

    async def _write_node_config(self, problems: Sequence[ReportedProblem]) -> None:
        """Write the status of the NodeConfig, if it differs from the stored status.

        The status is about the version that the agent has last tried to apply (``live.observed``), accepted or not.
        """
        live = self._inspector.live
        if not self.node_config or not live.observed:
            return
        if self._clock.monotonic() < self._config_due:
            return
        stored = msgspec.convert(self.node_config, Config)
        metadata = msgspec.convert(live.observed, Config).metadata
        if stored.metadata.uid != metadata.uid:
            return  # the NodeConfig has been recreated, and the agent has not tried the new one yet

        # The problems' ``facts``, their details for programs, are left out because the CRD may prune them. The status
        # would then always differ from the stored one, and be written again and again.
        shown = tuple(
            msgspec.structs.replace(problem, facts=msgspec.UNSET) for problem in summary(problems, _MAX_PROBLEMS)
        )
        old = stored.status.conditions
        now = format_time(self._clock.now())
        reason, message = self._not_applied()
        applied = new_condition("Applied", reason, message, old=old, now=now, generation=metadata.generation)
        healthy = health(shown, old=old, now=now, generation=metadata.generation)
        stalled = [_stalled(applied, old, now)] if live.node_config_error else []
        status = msgspec.structs.replace(
            self._counted,
            observed_generation=metadata.generation,
            conditions=(applied, healthy, *stalled),
            problems=shown,
        )
        if status == stored.status:
            return

        path = api_path(PATH, live.now.node, "status")
        body = {"metadata": {"uid": metadata.uid}, "status": msgspec.to_builtins(status)}
        # ``timeless`` removes the conditions' times, which may differ between two writes of the same status.
        content = metadata.uid, timeless(body["status"])
        # Having to write the same status again means that another program has changed it. Such writes are slowed down.
        if self._repairs.delay(content, self._clock.monotonic()):
            self._warn.update([f"another program keeps changing the status of NodeConfig {metadata.name}"])
            return

        try:
            await self._client.request("PATCH", path, body=body, content_type=MERGE_PATCH)
        except DragomanError as error:
            self._warn.update([f"cannot write the status of the NodeConfig: {error}"])
            delay = self._outages.next(error) if isinstance(error, Unavailable) else _REFRESH
            self._config_due = self._clock.monotonic() + delay
            return

        self._outages.reset()
        self._repairs.record(content, self._clock.monotonic())
        # A new failure to apply the NodeConfig also gets an event.
        if applied.status == "False" and applied not in old:
            subject = Subject(kind=NODE_CONFIG, namespace="", name=metadata.name, uid=metadata.uid)
            message = f"{applied.message}; dragoman status {shlex.quote(live.now.node)} says what to do"
            self._enqueue(Event(subject=subject, reason=applied.reason, message=message))

    def _not_applied(self) -> tuple[str, str]:
        """Return the reason and the message why the NodeConfig is not fully applied. The message is "" if it is."""
        live = self._inspector.live
        if live.node_config_error:
            return "InvalidSpec", live.node_config_error
        spec = (live.node_config or {}).get("spec", ())
        waiting = ", ".join(f"spec.{key}" for key in live.waiting if key.partition(".")[0] in spec)
        message = f"restart the agent to apply {waiting}; the rest is in force" if waiting else ""
        return "RestartRequired", message


def _stalled(applied: Condition, old: Sequence[Condition], now: str) -> Condition:
    """Return the condition by which Helm and Flux recognise a refused spec. ``applied`` has the cause."""
    since = condition(old, "Stalled").last_transition_time or now
    return msgspec.structs.replace(applied, type="Stalled", status="True", last_transition_time=since)


def _link_names() -> list[str] | None:
    """Return the names of the host's links, with bytes that are not UTF-8 replaced, or None if they cannot be read."""
    try:
        with Netlink() as netlink:
            return [as_utf8(link.name) for link in host_links(netlink)]
    except DragomanError, OSError:
        return None
