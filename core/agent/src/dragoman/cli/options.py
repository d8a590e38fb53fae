"""The global options ``--config`` and ``--debug``, through which a command finds the settings and the agent."""

import functools
import os
from dataclasses import dataclass
from pathlib import Path
from typing import TYPE_CHECKING

import click

from dragoman.settings.installed import section_schemas
from dragoman_hookspecs import DragomanError, JsonObject
from dragoman_kit.commands.terminal import printable

if TYPE_CHECKING:
    from dragoman.settings import Loaded, SectionSchemas, Source  # not imported for every command


@dataclass(frozen=True, kw_only=True)
class Options:
    """The global options. Commands get them with ``click.pass_obj``."""

    config: Path | None = None
    """The main settings file, or None for the default one."""
    debug: bool = False

    @property
    def source(self) -> Source:
        """Where the settings are."""
        from dragoman.settings import DEFAULT_FILE, Source  # noqa: PLC0415 - costs 0.3 s

        main = self.config or DEFAULT_FILE
        return Source(main, environ=os.environ, required=self.config is not None, sections=self._schemas)

    @functools.cached_property
    def control_socket(self) -> Path:
        """The socket of the running agent, which has to be found even if the settings have an error."""
        from dragoman.settings.last_good import LocalLayers  # noqa: PLC0415 - as above

        try:
            return LocalLayers(self.source).load().settings.paths.run_dir / "control.sock"
        except DragomanError:
            return self.source.run_dir() / "control.sock"

    def load(self, node_config: JsonObject | None = None) -> Loaded:
        """Load the files and the environment. Raises ``SettingsError``.

        If they are invalid, use the last good version that the agent has saved, as the agent itself does.
        """
        from dragoman.settings.last_good import LocalLayers  # noqa: PLC0415 - as above

        local = LocalLayers(self.source)
        loaded = local.load(node_config)
        error = local.files_error or local.environment_error
        if error and node_config is None:
            click.echo(f"Warning: using the last good settings: {printable(error)}", err=True)
        return loaded

    @staticmethod
    def _schemas() -> SectionSchemas:
        from dragoman.cli import descriptors  # noqa: PLC0415 - imports all plugins

        return section_schemas(descriptors.installed())
