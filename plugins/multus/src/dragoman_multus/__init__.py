"""Multus networks and annotations on Dragoman.

This module is imported whenever plugins are loaded, so heavy imports are deferred.
"""

from __future__ import annotations

from dragoman_hookspecs import Commands, Context, NoSettings, RegisterCommands, hookimpl
from dragoman_multus import _status
from dragoman_multus._command import command


class _Commands:
    def __init__(self, context: Context, settings: NoSettings) -> None:
        pass

    @hookimpl
    def register_commands(self, request: RegisterCommands) -> None:
        """Register ``dragoman multus``."""
        request.add(command(request.connect))


plugin = (
    Commands(settings_key="multusCommands", create=_Commands),
    _status.writer,
)
