"""Answers the commands that ask the running agent, such as ``dragoman status``, on its control socket."""

import asyncio
import os
from collections.abc import Callable, Mapping
from contextlib import AbstractAsyncContextManager
from dataclasses import asdict, dataclass

from dragoman.control.server import Call, Handler
from dragoman.devices.publisher import PublishState
from dragoman.kube.clients import KubeClients
from dragoman.kubelet.podresources import PodResourcesClient
from dragoman.linux.links import HostLinks
from dragoman.nri.state import NriState
from dragoman.plugins.blocked import blocked_builtins
from dragoman.settings.redaction import redact_settings
from dragoman.status.inspector import Inspector
from dragoman.status.monitoring import traffic
from dragoman.status.monitoring.scrapes import Monitoring
from dragoman.status.verify import Verification
from dragoman.status.views import (
    AgentStatus,
    LinkCounters,
    NodeOverview,
    ReleaseResult,
    SettingsState,
    TakenDevice,
    VerifyResult,
)
from dragoman_hookspecs import JsonObject, json_key


@dataclass(frozen=True, slots=True, kw_only=True)
class Commands:
    """The methods of the control socket that commands call."""

    inspector: Inspector
    monitoring: Monitoring
    kube: KubeClients
    links: HostLinks
    pod_resources: PodResourcesClient
    notes: tuple[str, ...]
    """What ``blockedPlugins`` has turned off."""
    operation: Callable[[str], AbstractAsyncContextManager[object]]
    """Runs a block that changes devices, under this name. A handover waits for it."""

    def handlers(self) -> Mapping[str, Handler]:
        """Return the methods by name."""
        inspector = self.inspector
        blocked = list(blocked_builtins(inspector.live.now.blocked_plugins))
        return {
            "status": _query(self._status),
            "overview": _query(self._overview),
            "plugins": _query(lambda: [*inspector.plugins(), *blocked]),
            "devices": _query(lambda: inspector.devices(inspector.decisions())),
            "allocations": _query(inspector.allocations),
            "counters": self._counters,
            "settings": self._settings,
            "metrics": lambda _: self.monitoring.text(),
            "verify": self._verify,
            "release": self._release,
        }

    def _status(self) -> AgentStatus:
        """Answer ``dragoman agent status``."""
        inspector, live, engine = self.inspector, self.inspector.live, self.inspector.engine()
        reason = self.inspector.unready()
        return AgentStatus(
            node=live.now.node,
            driver=live.now.driver_name,
            pid=os.getpid(),
            state=inspector.handover.state.value,
            ready=not reason,
            reason=reason,
            registered=inspector.kubelet.registration.value.registered,
            nri=_json(inspector.nri.state),
            published=_json(inspector.publisher.state),
            settings=SettingsState(error=live.file_error or live.node_config_error, need_restart=live.need_restart),
            problems=tuple(inspector.reported.current()),
            monitoring_port=self.monitoring.listeners.port,
            waiting_sandboxes=engine.sandboxes.waiting(),
            pending_status=engine.context.status.pending,
            api_requests=self.kube.client.requests,
        )

    def _overview(self) -> NodeOverview:
        """Answer ``dragoman status``."""
        state, live = self.inspector.state(), self.inspector.live
        rows = self.inspector.ledger.allocations() if state.active else ()
        return NodeOverview(
            node=live.now.node,
            driver=live.now.driver_name,
            ready=not self.inspector.unready(),
            claims=len({row.claim.uid for row in rows}),
            node_config_generation=live.node_config["metadata"]["generation"] if live.node_config else None,
            pools=state.pools,
            notes=(*self.notes, *state.notes),
            problems=tuple(state.problems),
        )

    async def _counters(self, _: Call) -> list[LinkCounters]:
        """Answer ``dragoman allocations --counters``."""
        links = list(traffic.pod_links(self.inspector.ledger))
        return await asyncio.to_thread(traffic.read, links)

    async def _settings(self, call: Call) -> JsonObject:
        """Answer ``dragoman config show``, with what ConfigFragments add."""
        loaded = self.inspector.fragments.extended_settings()
        values = loaded.effective()
        if call.params.get("redact"):
            values = redact_settings(values, self.inspector.plugin_set.descriptors)
        answer = {"values": values, "origins": loaded.origins}
        # Only on request, because the commands of earlier releases fail on a further key.
        return {**answer, "waiting": self.inspector.live.waiting} if call.params.get("waiting") else answer

    async def _verify(self, _: Call) -> VerifyResult:
        """Answer ``dragoman allocations --verify``."""
        engine = self.inspector.engine()
        sandboxes = list(engine.sandboxes.running())
        return await Verification(engine.context, sandboxes, self.kube, self.links, self.pod_resources).run()

    async def _release(self, call: Call) -> ReleaseResult:
        """Release claim ``uid``, a UID or ``namespace/name``; from a running pod only with ``force``."""
        claim, force = str(call.params.get("uid", "")), call.params.get("force") is True
        async with self.operation(f"release {claim}"):
            released = await self.inspector.engine().claims.release(claim, from_pods=force)
        taken = tuple(TakenDevice(pod=device.pod, device=device.device) for device in released.taken)
        return ReleaseResult(claim=released.claim, released=tuple(released.devices), taken=taken, left=released.left)


def _query(read: Callable[[], object]) -> Handler:
    """Return a handler that takes no parameters and answers with ``read()``."""

    async def handle(_: Call) -> object:
        return read()

    return handle


def _json(state: NriState | PublishState) -> JsonObject:
    """Return the fields of a state, which are plain values, under their JSON names."""
    return {json_key(name): value for name, value in asdict(state).items()}
