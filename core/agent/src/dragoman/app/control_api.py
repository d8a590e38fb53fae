"""The methods that the command line calls over the control socket."""

from __future__ import annotations

import asyncio
import os
from collections.abc import Callable, Mapping
from dataclasses import asdict, dataclass
from typing import Any

from dragoman.app.inspector import Inspector
from dragoman.app.verify import Verification
from dragoman.config.redaction import redact_settings
from dragoman.control.server import Call, Handler
from dragoman.handover.gate import Gate
from dragoman.monitoring.listeners import Listeners
from dragoman.plugins import PluginSet
from dragoman_hookspecs import JsonObject, json_key


@dataclass(frozen=True, slots=True)
class ControlApi:
    """``pending`` counts the writes of claim status that are queued."""

    agent: Inspector
    gate: Gate
    plugins: PluginSet
    listeners: Listeners
    pending: Callable[[], int]

    def handlers(self) -> Mapping[str, Handler]:
        """Return the handlers by method name."""
        return {
            "status": _query(self._status),
            "overview": _query(self._overview),
            "plugins": _query(self.agent.plugins),
            "devices": _query(self.agent.devices),
            "allocations": _query(self.agent.allocations),
            "settings": self._settings,
            "metrics": self._metrics,
            "verify": self._verify,
            "release": self._release,
        }

    def _status(self) -> JsonObject:
        agent, live = self.agent, self.agent.live
        reason = agent.unready()
        return {
            "node": live.now.node,
            "driver": live.now.driver_name,
            "pid": os.getpid(),
            "state": agent.handover.state.value,
            "ready": not reason,
            "reason": reason,
            "registered": agent.kubelet.registration.value.registered,
            "nri": _json(agent.nri.state),
            "published": _json(agent.publisher.state),
            "settings": {"error": live.file_error or live.node_config_error, "needRestart": live.need_restart},
            "problems": [problem.to_json() for problem in agent.problems.current()],
            "monitoringPort": self.listeners.port,
            "waitingSandboxes": agent.current.engine.sandboxes.waiting(),
            "pendingStatus": self.pending(),
            "apiRequests": agent.clients.kube.client.requests,
        }

    def _overview(self) -> JsonObject:
        snapshot, live = self.agent.snapshot(), self.agent.live
        return {
            "node": live.now.node,
            "driver": live.now.driver_name,
            "ready": not self.agent.unready(),
            "claims": len({row["uid"] for row in snapshot.allocations}),
            "nodeConfigGeneration": live.node_config and live.node_config["metadata"]["generation"],
            "pools": snapshot.pools,
            "problems": [problem.to_json() for problem in snapshot.problems],
        }

    async def _settings(self, call: Call) -> JsonObject:
        loaded = self.agent.live.loaded
        values = loaded.effective()
        if call.params.get("redact"):
            values = redact_settings(values, self.plugins.descriptors)
        return {"values": values, "origins": loaded.origins}

    async def _metrics(self, _: Call) -> str:
        return await asyncio.to_thread(self.agent.metrics.text, self.agent.snapshot())

    async def _verify(self, _: Call) -> JsonObject:
        sandboxes = list(self.agent.current.engine.sandboxes.running())
        return await Verification(self.agent.current.engine.context, self.agent.clients, sandboxes).run()

    async def _release(self, call: Call) -> JsonObject:
        """Release claim ``uid``, a UID or ``namespace/name``; from a running pod only with ``force``."""
        named, force = str(call.params.get("uid", "")), call.params.get("force") is True
        async with self.gate.operation(f"release {named}"):
            released = await self.agent.current.engine.claims.release(named, from_pods=force)
        taken = [asdict(each) for each in released.taken]
        return {"claim": released.claim, "released": list(released.devices), "taken": taken}


def _query(read: Callable[[], Any]) -> Handler:
    async def handle(_: Call) -> Any:
        return read()

    return handle


def _json(state: Any) -> JsonObject:
    """Return the fields of a state object, which are plain values, under their JSON names."""
    return {json_key(name): value for name, value in asdict(state).items()}
