"""Lets commands call the agent on this node over its control socket, and explains why a call fails."""

from __future__ import annotations

import contextlib
import os
from typing import Any, TypeVar

import msgspec

from dragoman.builtin_registry import is_blocked
from dragoman.cli.formats import waiting
from dragoman.cli.options import Options
from dragoman.control import sandboxes
from dragoman.control.client import AgentUnreachable, call_now
from dragoman.control.messages import RemoteError, UnknownMethod
from dragoman_hookspecs import DragomanError, JsonObject

T = TypeVar("T")

_SERVED_BY = {
    **dict.fromkeys(("plugins", "devices", "allocations", "settings"), "builtin.listings"),
    **dict.fromkeys(("status", "overview"), "builtin.status"),
    "metrics": "builtin.monitoring",
    "release": "builtin.release",
    "verify": "builtin.verify",
}
"""The built-in that answers each method of the control socket."""


class BuiltinMissing(DragomanError):
    """The agent runs without the built-in that answers a command."""


def ask(options: Options, method: str, params: JsonObject | None = None, *, seconds: float = 30.0) -> Any:
    """Call the agent, even if the settings on disk have an error. Raises ``BuiltinMissing``, or as ``call_now``."""
    try:
        return call_now(options.control_socket, method, params, seconds=seconds, notify=waiting(seconds))
    except AgentUnreachable as error:
        if os.path.isdir(options.control_socket.parent):  # noqa: PTH112 - Path.is_dir raises without access
            raise  # the run folder marks a node, so the user is in the right place
        raise AgentUnreachable(f"{error} To ask a node, run this command {on_a_node('…')}") from error
    except RemoteError as error:
        if error.kind != UnknownMethod.__name__ or method not in _SERVED_BY:
            raise
        raise BuiltinMissing(_why_missing(options, _SERVED_BY[method])) from error


def ask_for(
    kind: type[T], options: Options, method: str, params: JsonObject | None = None, *, seconds: float = 30
) -> T:
    """Call the agent as ``ask`` does, and decode the answer as ``kind``."""
    try:
        return msgspec.convert(ask(options, method, params, seconds=seconds), kind)
    except msgspec.ValidationError as error:
        advice = "use the command of the same release as the agent"
        raise DragomanError(f"cannot read the agent's answer to {method}: {error}; {advice}") from error


def on_a_node(command: str) -> str:
    """Return the end of a sentence that says how to run a command on a node."""
    if running := sandboxes.running():
        return f"in its agent's pod, or for the sandbox: {sandboxes.export(running[0])}; dragoman {command}"
    return f"in its agent's pod: kubectl -n dragoman exec POD -- dragoman {command}"


def _why_missing(options: Options, builtin: str) -> str:
    with contextlib.suppress(DragomanError):
        if is_blocked(builtin, options.source.load().settings.blocked_plugins):
            return f"this needs {builtin}, which is blocked; take it out of blockedPlugins and restart the agent"
    causes = "it was in blockedPlugins when the agent started, it failed (see the log), or the agent is older"
    return f"this needs {builtin}, which the agent does not run: {causes}"
