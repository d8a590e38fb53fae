"""Calls to the running agent over its control socket."""

from __future__ import annotations

from typing import Any

from dragoman.cli.main import Options
from dragoman.cli.output import waiting
from dragoman.control.client import call_now
from dragoman_hookspecs import JsonObject


def ask(options: Options, method: str, params: JsonObject | None = None, *, seconds: float = 30.0) -> Any:
    """Call the agent, even if the settings on disk have an error. Raises as ``call_now``."""
    return call_now(options.control_socket, method, params, seconds=seconds, notify=waiting(seconds))
