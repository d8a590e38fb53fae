"""Finds the built-in plugins in ``dragoman.builtin`` and calls their hooks, which are private to this distribution.

Unlike installed plugins, built-ins run on the caller's thread and may use the agent's internals.

A hook is called by passing its specification, ``spec``, with keyword arguments only. ``*args`` is there for the type
checker, and is ignored. A built-in implements hooks in its module ``agent``, and may add one object that has more.
"""

from __future__ import annotations

import functools
import importlib
from collections.abc import Awaitable, Callable, Collection, Iterator, Mapping
from contextlib import contextmanager
from dataclasses import dataclass
from types import ModuleType
from typing import Any, Generic, ParamSpec, TypeVar

import pluggy
from loguru import logger
from packaging.utils import canonicalize_name

B = TypeVar("B")
P = ParamSpec("P")
T = TypeVar("T")

PACKAGES = {
    "address_holders": "status.address_holders",
    "claim_problems": "status.claim_problems",
    "device_nodes": "status.device_nodes",
    "events": "status.events",
    "fragments": "reload.fragments",
    "health": "devices.health",
    "listings": "status.listings",
    "monitoring": "status.monitoring",
    "node_config": "reload.node_config",
    "node_status": "status.node_report",
    "numa_check": "status.numa_check",
    "preflight": "status.preflight",
    "release": "status.release",
    "status": "status.overview",
    "upgrade": "upgrade",
    "verify": "status.verify",
    "vf_count": "status.vf_count",
}
ALL = "builtin"
"""The name in ``blockedPlugins`` for all built-ins. That of a single one is ``builtin.<name>``."""

hookspec = pluggy.HookspecMarker("dragoman_builtin")
hookimpl = pluggy.HookimplMarker("dragoman_builtin")


def is_blocked(name: str, blocked: Collection[str]) -> bool:
    """Return whether ``blockedPlugins`` covers the built-in of this name."""
    blocked_names = set(map(canonicalize_name, blocked))
    return ALL in blocked_names or canonicalize_name(name) in blocked_names


@dataclass(frozen=True)
class Peer(Generic[B]):
    """A typed key with which one built-in reaches the object that another has created. See ``Builtins.use``."""

    name: str


class Builtins:
    """The loaded built-ins, and the ways to call their hooks.

    Hooks are called in the order of the built-ins' names. A built-in that raises is skipped, and its error is recorded
    in ``failures``.
    """

    def __init__(self, specs: ModuleType) -> None:
        self._manager = pluggy.PluginManager(hookspec.project_name)
        self._manager.add_hookspecs(specs)
        self.failures: dict[tuple[str, str], str] = {}
        """The error by built-in and hook, until a later call succeeds."""

    def load(self, *, blocked: Collection[str] = ()) -> None:
        """Register the module ``agent`` of each built-in that is not blocked."""
        for short_name, package in PACKAGES.items():
            name = f"{ALL}.{short_name}"
            if not is_blocked(name, blocked):
                with self._contained(name, "import"):
                    self._register(importlib.import_module(f"dragoman.{package}.agent"), name)

    def instantiate(self, spec: Callable[P, object], *args: P.args, **kwargs: P.kwargs) -> None:
        """Call a hook, and register the object that each built-in returns beside its module."""
        for name, call in self._implementations(spec, kwargs):
            with self._contained(name, spec.__name__):
                self._register(call(), f"{name}:object")

    def use(self, peer: Peer[B], function: Callable[[B], T]) -> T | None:
        """Call a function with a built-in's object. Return None if it is blocked, was not created, or raises."""
        if (instance := self._manager.get_plugin(f"{peer.name}:object")) is not None:
            # A failure is recorded under the name of the function in which the caller's lambda is written.
            caller = function.__qualname__.partition(".<locals>")[0]
            with self._contained(peer.name, f"the call from {caller}"):
                return function(instance)
        return None

    def call(self, spec: Callable[P, T | None], *args: P.args, **kwargs: P.kwargs) -> list[T]:
        """Call a hook with keyword arguments, and return the results other than None."""
        results = []
        for name, call in self._implementations(spec, kwargs):
            with self._contained(name, spec.__name__):
                results.append(call())
        return [result for result in results if result is not None]

    def notify(self, spec: Callable[P, None], *args: P.args, **kwargs: P.kwargs) -> None:
        """Call a hook that returns nothing."""
        self.call(spec, *args, **kwargs)

    def first(self, spec: Callable[P, T | None], *args: P.args, **kwargs: P.kwargs) -> T | None:
        """Call a hook, and return its first result."""
        return next(iter(self.call(spec, *args, **kwargs)), None)

    def merged(self, spec: Callable[P, Mapping[str, T]], *args: P.args, **kwargs: P.kwargs) -> dict[str, T]:
        """Call a hook that returns mappings, and merge them."""
        merged: dict[str, T] = {}
        for mapping in self.call(spec, *args, **kwargs):
            merged.update(mapping.items())
        return merged

    async def call_async(self, spec: Callable[P, Awaitable[T | None]], *args: P.args, **kwargs: P.kwargs) -> list[T]:
        """Like ``call``, and await one implementation after the other."""
        results = []
        for name, call in self._implementations(spec, kwargs):
            with self._contained(name, spec.__name__):
                results.append(await call())
        return [result for result in results if result is not None]

    def _register(self, plugin: object, name: str) -> None:
        try:
            self._manager.register(plugin, name)
            self._manager.check_pending()
        except pluggy.PluginValidationError:
            self._manager.unregister(plugin, name)
            raise

    def _implementations(self, spec: Callable[..., Any], arguments: Any) -> Iterator[tuple[str, Callable[[], Any]]]:
        """Yield each implementation of a hook, with its arguments bound, and the name of its built-in."""
        # pluggy's own call would end at the first exception, and does not await.
        for implementation in getattr(self._manager.hook, spec.__name__).get_hookimpls():
            name = implementation.plugin_name.partition(":")[0]  # without the suffix ":object"
            values = [arguments[key] for key in implementation.argnames]
            yield name, functools.partial(implementation.function, *values)

    @contextmanager
    def _contained(self, name: str, hook: str) -> Iterator[None]:
        """Record and swallow an exception of a built-in. An error that repeats is logged only once."""
        try:
            yield
        except Exception as error:  # noqa: BLE001 - the life cycle runs without any built-in
            reason = f"{hook} raised {type(error).__name__}: {error}"
            if self.failures.get((name, hook)) != reason:
                logger.bind(plugin=name).opt(exception=error).error("plugin {}: {}", name, reason)
            self.failures[name, hook] = reason
        else:
            self.failures.pop((name, hook), None)
