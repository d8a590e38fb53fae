"""What ``blockedPlugins`` does to the built-ins, and which of its entries do nothing."""

from __future__ import annotations

import importlib
import pkgutil
from collections.abc import Collection, Iterator

from packaging.utils import canonicalize_name

from dragoman.builtin_registry import ALL, PACKAGE, core_blocks, is_blocked
from dragoman.model.installed import Installed
from dragoman.model.spelling import letters, near_miss
from dragoman.plugins import PluginState, PluginStatus

_COMMANDS = ("check", "controller", "gather", "plugin_commands", "uninstall")
"""Commands that were released as built-ins."""


def blocked_builtins(blocked: Collection[str]) -> list[PluginStatus]:
    """Return a row of ``dragoman plugins`` for each built-in that is kept out of the agent."""
    reason = "it is listed in blockedPlugins"
    return [
        PluginStatus(name=name, state=PluginState.BLOCKED, distribution="dragoman", reason=reason)
        for name in _builtins()
        if is_blocked(name, blocked)
    ]


def ineffective_blocks(blocked: Collection[str], installed: Installed) -> Iterator[str]:
    """Yield a warning for each entry that blocks nothing on this machine, except those of ``core_blocks``."""
    for name in blocked:
        if canonicalize_name(name) not in installed.by_name and not (blocked_builtins([name]) or core_blocks([name])):
            yield f"blockedPlugins: {name!r} has no effect; {_advice(name, installed)}"


def _advice(name: str, installed: Installed) -> str:
    if any(is_blocked(f"{ALL}.{each}", [name]) for each in _COMMANDS):
        return "it has only commands, which cannot be blocked"
    in_agent = _builtins()
    if meant := near_miss(name, [*installed.by_name, *in_agent, ALL]) or near_miss(ALL + name, in_agent):
        return f"did you mean {meant}?"
    return f"use one of {', '.join(in_agent)}" if letters(name).startswith(ALL) else "it is not installed here"


def _builtins() -> list[str]:
    return [f"{ALL}.{each.name}" for each in pkgutil.iter_modules(importlib.import_module(PACKAGE).__path__)]
