"""Lets commands call the agent on this node over its control socket, and explains why a call fails."""

import os
from typing import Any

import msgspec

from dragoman.cli.formats import waiting
from dragoman.cli.options import Options
from dragoman.control import sandboxes
from dragoman.control.client import AgentUnreachable, call_now
from dragoman_hookspecs import DragomanError, JsonObject


def ask(options: Options, method: str, params: JsonObject | None = None, *, seconds: float = 30.0) -> Any:
    """Call the agent, even if the settings on disk have an error. Raises as ``call_now``."""
    try:
        return call_now(options.control_socket, method, params, seconds=seconds, notify=waiting(seconds))
    except AgentUnreachable as error:
        if os.path.isdir(options.control_socket.parent):  # noqa: PTH112 - Path.is_dir raises without access
            raise  # the run folder marks a node, so the user is in the right place
        raise AgentUnreachable(f"{error} To ask a node, run this command {on_a_node('…')}") from error


def ask_for[T](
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
