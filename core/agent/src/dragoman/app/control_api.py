"""The methods that the command line calls over the control socket."""

from __future__ import annotations

import asyncio
import os
from collections.abc import Callable, Mapping
from dataclasses import asdict, dataclass
from typing import Any

from dragoman.app.inspector import Inspector
from dragoman.app.verify import Verification
from dragoman.builtin._shared.views import (
    AgentStatus,
    NodeOverview,
    ProblemView,
    ReleaseResult,
    SettingsState,
    TakenDevice,
    VerifyResult,
)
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

    def _status(self) -> AgentStatus:
        agent, live = self.agent, self.agent.live
        reason = agent.unready()
        return AgentStatus(
            node=live.now.node,
            driver=live.now.driver_name,
            pid=os.getpid(),
            state=agent.handover.state.value,
            ready=not reason,
            reason=reason,
            registered=agent.kubelet.registration.value.registered,
            nri=_json(agent.nri.state),
            published=_json(agent.publisher.state),
            settings=SettingsState(error=live.file_error or live.node_config_error, need_restart=live.need_restart),
            problems=tuple(map(ProblemView.of, agent.problems.current())),
            monitoring_port=self.listeners.port,
            waiting_sandboxes=agent.current.engine.sandboxes.waiting(),
            pending_status=self.pending(),
            api_requests=agent.clients.kube.client.requests,
        )

    def _overview(self) -> NodeOverview:
        snapshot, live = self.agent.snapshot(), self.agent.live
        return NodeOverview(
            node=live.now.node,
            driver=live.now.driver_name,
            ready=not self.agent.unready(),
            claims=len({row.claim.uid for row in snapshot.allocations}),
            node_config_generation=live.node_config["metadata"]["generation"] if live.node_config else None,
            pools=snapshot.pools,
            problems=tuple(map(ProblemView.of, snapshot.problems)),
        )

    async def _settings(self, call: Call) -> JsonObject:
        loaded = self.agent.live.loaded
        values = loaded.effective()
        if call.params.get("redact"):
            values = redact_settings(values, self.plugins.descriptors)
        return {"values": values, "origins": loaded.origins}

    async def _metrics(self, _: Call) -> str:
        return await asyncio.to_thread(self.agent.metrics.text, self.agent.snapshot())

    async def _verify(self, _: Call) -> VerifyResult:
        sandboxes = list(self.agent.current.engine.sandboxes.running())
        return await Verification(self.agent.current.engine.context, self.agent.clients, sandboxes).run()

    async def _release(self, call: Call) -> ReleaseResult:
        """Release claim ``uid``, a UID or ``namespace/name``; from a running pod only with ``force``."""
        named, force = str(call.params.get("uid", "")), call.params.get("force") is True
        async with self.gate.operation(f"release {named}"):
            released = await self.agent.current.engine.claims.release(named, from_pods=force)
        taken = tuple(TakenDevice(pod=each.pod, device=each.device) for each in released.taken)
        return ReleaseResult(claim=released.claim, released=tuple(released.devices), taken=taken)


def _query(read: Callable[[], Any]) -> Handler:
    async def handle(_: Call) -> Any:
        return read()

    return handle


def _json(state: Any) -> JsonObject:
    """Return the fields of a state object, which are plain values, under their JSON names."""
    return {json_key(name): value for name, value in asdict(state).items()}
