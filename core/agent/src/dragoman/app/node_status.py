"""Keeps the status of the node's NodeConfig current. It runs in the active agent and writes only what changed."""

from __future__ import annotations

from collections.abc import Awaitable, Callable

from loguru import logger

from dragoman.aio.clock import Clock
from dragoman.aio.wakeup import Wakeup
from dragoman.app.reload import LiveSettings
from dragoman.config.kinds import NODE_CONFIG
from dragoman.kube.node_config import NodeConfigClient
from dragoman.kube.times import timestamp
from dragoman.model.errors import Unavailable
from dragoman.model.status import Event, Subject
from dragoman.monitoring.metrics import Snapshot
from dragoman_hookspecs import DragomanError, JsonObject

_DEBOUNCE = 1.0
"""Seconds to wait after a change, so that a burst of pods causes one write."""
_RETRY, _REFRESH = 5.0, 60.0
"""Seconds until the next check while something is unsettled, and otherwise: some problems trigger no refresh."""
_MAX_PROBLEMS, _MAX_MESSAGE = 10, 2048


class NodeStatusWriter:
    """Without a NodeConfig it only sleeps."""

    def __init__(
        self,
        live: LiveSettings,
        client: NodeConfigClient,
        clock: Clock,
        snapshot: Callable[[], Snapshot],
        emit: Callable[[Event], Awaitable[None]],
    ) -> None:
        self._live = live
        self._client = client
        self._clock = clock
        self._snapshot = snapshot
        self._emit = emit
        self._changed = Wakeup()
        self._error = ""

    def refresh(self) -> None:
        """Note that the status may have changed."""
        if self._client.current:
            self._changed.set()

    async def run(self) -> None:
        """Write until cancelled."""
        while True:
            await self._clock.sleep(_DEBOUNCE)
            self._changed.clear()
            await self._changed.wait(self._clock, await self._write())

    async def _write(self) -> float | None:
        """Return the seconds until the next check."""
        current, observed = self._client.current, self._live.observed
        if not current or not observed or current["metadata"]["uid"] != observed["metadata"]["uid"]:
            return None
        metadata, old, snapshot = observed["metadata"], current.get("status") or {}, self._snapshot()
        status = self._status(snapshot, metadata["generation"], old)
        if any(old.get(key) != value for key, value in status.items()):
            try:
                await self._client.write_status(metadata["uid"], status)
            except DragomanError as error:
                if self._error != str(error):
                    logger.warning("cannot write the status of the NodeConfig: {}", error)
                self._error = str(error)
                return _RETRY if isinstance(error, Unavailable) else _REFRESH
            applied = status["conditions"][0]
            if applied["status"] == "False" and applied not in old.get("conditions", ()):
                subject = Subject(kind=NODE_CONFIG, namespace="", name=metadata["name"], uid=metadata["uid"])
                await self._emit(Event(subject=subject, reason=applied["reason"], message=applied["message"]))
        return _RETRY if any(problem.blocks_readiness for problem in snapshot.problems) else _REFRESH

    def _status(self, snapshot: Snapshot, generation: int, old: JsonObject) -> JsonObject:
        since = {(each["type"], each["status"]): each["lastTransitionTime"] for each in old.get("conditions", ())}

        def condition(type_: str, reason: str, message: str) -> JsonObject:
            status = str(not message)
            return {
                "type": type_,
                "status": status,
                "reason": reason if message else type_,
                "message": message[:_MAX_MESSAGE],
                "observedGeneration": generation,
                "lastTransitionTime": since.get((type_, status)) or timestamp(self._clock),
            }

        problems = snapshot.problems[:_MAX_PROBLEMS]
        healthy = (problems[0].reason, problems[0].message) if problems else ("", "")
        return {
            "observedGeneration": generation,
            "conditions": [condition("Applied", *self._not_applied()), condition("Healthy", *healthy)],
            "devices": {
                "discovered": len(snapshot.devices),
                "published": sum(pool["devices"] for pool in snapshot.pools),
                "inUse": sum(pool["inUse"] for pool in snapshot.pools),
                "unhealthy": sum(pool["unhealthy"] for pool in snapshot.pools),
            },
            "pools": list(snapshot.pools),
            "problems": [{**each.to_json(), "message": each.message[:_MAX_MESSAGE]} for each in problems],
        }

    def _not_applied(self) -> tuple[str, str]:
        if self._live.node_config_error:
            return "InvalidSpec", self._live.node_config_error
        spec = (self._live.node_config or {}).get("spec", ())
        waiting = ", ".join(f"spec.{key}" for key in self._live.need_restart if key in spec)
        return "RestartRequired", waiting and f"restart the agent to apply {waiting}; the rest is in force"
