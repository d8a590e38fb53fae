"""Calls to the running agent over its control socket."""

from __future__ import annotations

from typing import Any, TypeVar

import msgspec

from dragoman.builtin._shared.output import waiting
from dragoman.cli.main import Options
from dragoman.control.client import call_now
from dragoman_hookspecs import DragomanError, JsonObject

T = TypeVar("T")


def ask(options: Options, method: str, params: JsonObject | None = None, *, seconds: float = 30.0) -> Any:
    """Call the agent, even if the settings on disk have an error. Raises as ``call_now``."""
    return call_now(options.control_socket, method, params, seconds=seconds, notify=waiting(seconds))


def ask_for(
    kind: type[T], options: Options, method: str, params: JsonObject | None = None, *, seconds: float = 30
) -> T:
    """As ``ask``, and decode the answer."""
    try:
        return msgspec.convert(ask(options, method, params, seconds=seconds), kind)
    except msgspec.ValidationError as error:
        advice = "use the command of the same release as the agent"
        raise DragomanError(f"cannot read the agent's answer to {method}: {error}; {advice}") from error
