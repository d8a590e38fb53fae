"""Runs the ``writer`` that reports the node's problems to the cluster, and reports a start of the agent that fails."""

from __future__ import annotations

import contextlib
from collections.abc import Sequence

from dragoman.aio.tasks import Background
from dragoman.app.components import Components
from dragoman.app.current_ledger import DriverChanged
from dragoman.builtin_registry import hookimpl
from dragoman.model.problems import Problem
from dragoman.reload.node_config import last_applied
from dragoman.settings.last_good import LocalLayers
from dragoman.status.node_report.report import report_exit
from dragoman.status.node_report.writer import NodeStatusWriter
from dragoman_hookspecs import DragomanError, JsonObject


@hookimpl
def extend_agent(agent: Components) -> object:
    return NodeStatus(agent)


@hookimpl
async def start_failed(local: LocalLayers, error: DragomanError) -> None:
    """Report why the agent does not start. ``local`` loads the settings from the node's files and environment."""
    with contextlib.suppress(DragomanError):  # without settings there is no way to the API server
        # Load the settings with the saved copy of the last NodeConfig on top, since that may set the driver name.
        settings = last_applied.load_with(local.load).settings
        # If that name has changed, the cluster knows the previous one. "" means the name in the settings.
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
        """Record the node's NodeConfig as it was read, with its status; None if there is none.

        This is no hook: the built-in that watches the NodeConfig calls it directly.
        """
        self._writer.node_config = node_config
        self._writer.refresh()

    @hookimpl
    def problems_reported(self, problems: Sequence[Problem]) -> None:
        self._writer.events.warn(problems)

    @hookimpl
    def own_problem(self) -> Problem | None:
        """Return what is wrong with this built-in itself: that it cannot write the NodeReport."""
        return self._writer.report.problem
