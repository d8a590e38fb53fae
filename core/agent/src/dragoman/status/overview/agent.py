"""Answers ``dragoman status`` (method ``overview``) and ``dragoman agent status`` (``status``) on the control socket.

It also reports two kinds of problem: devices that are configured but not offered, and Python packages that were removed
or replaced under the running agent.
"""

from __future__ import annotations

import os
from collections.abc import Mapping
from dataclasses import asdict
from functools import partial

from dragoman.aio.tasks import Background
from dragoman.app.components import Components
from dragoman.builtin_registry import hookimpl
from dragoman.control.server import Handler
from dragoman.devices.publisher import PublishState
from dragoman.nri.state import NriState
from dragoman.status import peers
from dragoman.status.diagnosis import inventory_problems
from dragoman.status.inspector import Inspector, query
from dragoman.status.overview.packages import watch_packages
from dragoman.status.views import (
    AgentStatus,
    NodeOverview,
    ProblemView,
    SettingsState,
)
from dragoman_hookspecs import JsonObject, json_key


@hookimpl
def extend_agent(agent: Components) -> object:
    return _Status(agent)


class _Status:
    def __init__(self, agent: Components) -> None:
        self._agent = agent
        self._inspector = Inspector(agent)

    @hookimpl
    def control_methods(self) -> Mapping[str, Handler]:
        return {"status": query(self._status), "overview": query(self._overview)}

    @hookimpl
    def starting(self, tasks: Background) -> None:
        tasks.start(partial(watch_packages, self._agent))

    @hookimpl
    def devices_changed(self) -> None:
        self._agent.problems.report("inventory", inventory_problems(self._agent.devices.inventory.warnings()))

    def _status(self) -> AgentStatus:
        agent, live, engine = self._agent, self._agent.live, self._agent.current.engine
        reason = self._inspector.unready()
        return AgentStatus(
            node=live.now.node,
            driver=live.now.driver_name,
            pid=os.getpid(),
            state=agent.handover.state.value,
            ready=not reason,
            reason=reason,
            registered=agent.kubelet.registration.value.registered,
            nri=_json(agent.nri.state),
            published=_json(agent.devices.publisher.state),
            settings=SettingsState(error=live.file_error or live.node_config_error, need_restart=live.need_restart),
            problems=tuple(map(ProblemView.of, agent.problems.current())),
            monitoring_port=agent.builtins.use(peers.MONITORING, lambda monitoring: monitoring.listeners.port),
            waiting_sandboxes=engine.sandboxes.waiting(),
            pending_status=engine.context.status.pending,
            api_requests=agent.clients.kube.client.requests,
        )

    def _overview(self) -> NodeOverview:
        state, live = self._inspector.state(), self._agent.live
        return NodeOverview(
            node=live.now.node,
            driver=live.now.driver_name,
            ready=not self._inspector.unready(),
            claims=len({row.claim.uid for row in self._agent.ledger.rows()}),
            node_config_generation=live.node_config["metadata"]["generation"] if live.node_config else None,
            pools=state.pools,
            notes=(*self._agent.block_effects, *state.notes),
            problems=tuple(map(ProblemView.of, state.problems)),
        )


def _json(state: NriState | PublishState) -> JsonObject:
    """Return the fields of a state, which are plain values, under their JSON names."""
    return {json_key(name): value for name, value in asdict(state).items()}
