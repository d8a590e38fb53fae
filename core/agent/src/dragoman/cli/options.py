"""The global options ``--config`` and ``--debug``, through which a command finds the settings and the agent."""

import functools
import os
from dataclasses import dataclass
from pathlib import Path

import click

from dragoman_hookspecs import DragomanError, JsonObject
from dragoman_kit.commands.terminal import printable
lazy from dragoman.cli import descriptors
lazy from dragoman.settings import DEFAULT_FILE, Loaded, SectionSchemas, Source
lazy from dragoman.settings.installed import section_schemas
lazy from dragoman.settings.last_good import LocalLayers


@dataclass(frozen=True, kw_only=True)
class Options:
    """The global options. Commands get them with ``click.pass_obj``."""

    config: Path | None = None
    """The main settings file, or None for the default one."""
    debug: bool = False

    @property
    def source(self) -> Source:
        """Where the settings are."""
        main = self.config or DEFAULT_FILE
        return Source(main, environ=os.environ, required=self.config is not None, sections=self._schemas)

    @functools.cached_property
    def control_socket(self) -> Path:
        """The socket of the running agent, which has to be found even if the settings have an error."""
        try:
            return LocalLayers(self.source).load().settings.paths.run_dir / "control.sock"
        except DragomanError:
            return self.source.run_dir() / "control.sock"

    def load(self, node_config: JsonObject | None = None) -> Loaded:
        """Load the files and the environment. Raises ``SettingsError``.

        If they are invalid, use the last good version that the agent has saved, as the agent itself does.
        """
        local = LocalLayers(self.source)
        loaded = local.load(node_config)
        error = local.files_error or local.environment_error
        if error and node_config is None:
            click.echo(f"Warning: using the last good settings: {printable(error)}", err=True)
        return loaded

    @staticmethod
    def _schemas() -> SectionSchemas:
        return section_schemas(descriptors.installed())
