"""Finds the device managers that the agent serves without for now, because they are loading, starting or recovering."""

from contextlib import suppress
from pathlib import Path

from dragoman.model.errors import Unavailable
from dragoman.plugins import PluginSet, PluginState, known_managers
from dragoman.plugins.hooks import Hooks
from dragoman.reconcile.engine import CurrentEngine


class LateManagers:
    """Their last devices stay published, and the agent's start does not wait for their first scan."""

    def __init__(self, plugins: PluginSet, hooks: Hooks, engine: CurrentEngine, state_dir: Path) -> None:
        self._plugins = plugins
        self._hooks = hooks
        self._engine = engine
        self._state_dir = state_dir
        self._distributions = known_managers.load(state_dir)
        """The distribution of each manager that was enabled when the file was last saved, by its type."""

    def loading(self) -> list[str]:
        """Return the types of the managers that were enabled in the previous run, and have yet to be created."""
        not_created = [status for status, _ in self._plugins.refused if status.state is PluginState.FOUND]
        statuses = (*self._plugins.loading, *not_created)
        return [
            type_
            for type_, distribution in self._distributions.items()
            # A plugin has no kind until it is imported.
            if any(
                status.distribution == distribution and (status.type == type_ or not status.kind) for status in statuses
            )
        ]

    def is_late(self, type_: str) -> bool:
        """Return whether a manager is loading, is not started or is recovering."""
        with suppress(Unavailable):
            if type_ in self._engine().recovery.recovering:
                return True
        is_degraded = any(
            status.type == type_ and status.state is PluginState.DEGRADED for status in self._hooks.statuses()
        )
        return is_degraded or type_ in self.loading()

    def save(self) -> None:
        """Record the enabled managers for the next start."""
        enabled = {info.type: info.distribution for info in self._hooks.managers() if info.enabled}
        self._distributions = {type_: self._distributions[type_] for type_ in self.loading()} | enabled
        known_managers.save(self._state_dir, self._distributions)
