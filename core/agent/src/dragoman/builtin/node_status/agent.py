"""Runs the ``writer`` that reports the node's problems to the cluster, and reports a start of the agent that fails."""

from __future__ import annotations

import contextlib
from collections.abc import Sequence

from dragoman.aio.tasks import Background
from dragoman.app.components import Components
from dragoman.app.current_ledger import DriverChanged
from dragoman.builtin.node_config import last_applied
from dragoman.builtin.node_status.report import report_exit
from dragoman.builtin.node_status.writer import NodeStatusWriter
from dragoman.builtin_registry import hookimpl
from dragoman.config.last_good import LocalLayers
from dragoman.model.problems import Problem
from dragoman_hookspecs import DragomanError, JsonObject


@hookimpl
def extend_agent(agent: Components) -> object:
    return NodeStatus(agent)


@hookimpl
async def start_failed(local: LocalLayers, error: DragomanError) -> None:
    with contextlib.suppress(DragomanError):  # without settings there is no way to the API server
        # The last NodeConfig may have set the driver name. If the name has changed, the cluster knows the previous one.
        settings = last_applied.load_with(local.load).settings
        await report_exit(settings, error, driver=error.previous if isinstance(error, DriverChanged) else "")


class NodeStatus:
    """Wakes the writer when something that it reports may have changed."""

    def __init__(self, agent: Components) -> None:
        self._writer = NodeStatusWriter(agent)

    @hookimpl
    def starting(self, tasks: Background) -> None:
        tasks.start(self._writer.run)

    @hookimpl
    def settings_changed(self) -> None:
        self._writer.refresh()

    @hookimpl
    def devices_changed(self) -> None:
        self._writer.refresh()

    def node_config_seen(self, node_config: JsonObject | None) -> None:
        """Record the node's NodeConfig as it was read, with its status; None if there is none."""
        self._writer.node_config = node_config
        self._writer.refresh()

    @hookimpl
    def problems_reported(self, problems: Sequence[Problem]) -> None:
        self._writer.events.warn(problems)

    @hookimpl
    def own_problem(self) -> Problem | None:
        return self._writer.report.problem
