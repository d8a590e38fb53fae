"""The decorators that mark a hook's specification and its implementations."""

from collections.abc import Callable
from dataclasses import dataclass
from types import ModuleType
from typing import Any

import pluggy

from dragoman_hookspecs.descriptors import Descriptor

PROJECT = "dragoman"
hookspec = pluggy.HookspecMarker(PROJECT)
hookimpl = pluggy.HookimplMarker(PROJECT)

_MARK = f"{PROJECT}_hook"


@dataclass(frozen=True, slots=True, kw_only=True)
class Hook:
    """A hook's specification, the kind of plugin that may implement it, and whether such a plugin must."""

    spec: Callable[..., Any]
    kind: type[Descriptor]
    required: bool


def hook_of[Function: Callable[..., Any]](
    kind: type[Descriptor], *, required: bool = False
) -> Callable[[Function], Function]:
    """Mark a function as a pluggy hook specification for a kind of plugin. ``Descriptor`` stands for every kind."""

    def mark(spec: Function) -> Function:
        setattr(spec, _MARK, Hook(spec=spec, kind=kind, required=required))
        return hookspec(spec)

    return mark


def hooks_in(*modules: ModuleType) -> dict[str, Hook]:
    """Return the modules' hooks by name, in the order of their definitions."""
    members = (member for module in modules for member in vars(module).values())
    return {member.__name__: getattr(member, _MARK) for member in members if hasattr(member, _MARK)}
