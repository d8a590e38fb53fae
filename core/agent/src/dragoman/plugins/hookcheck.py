"""Validates a plugin's hooks at load: names, plugin kind, parameters, and that none is async.

pluggy finds only some of these errors, and some only when the hook is called. ``HOOKS`` has each hook's specification,
with the class of descriptor whose plugins may implement it. ``KINDS`` has the short name of each such class.
"""

import inspect
from annotationlib import Format
from collections.abc import Callable, Iterator, Mapping, Sequence
from typing import Any

from dragoman_hookspecs import (
    PROJECT,
    AddressProvider,
    Commands,
    Controller,
    Descriptor,
    DeviceManager,
    LinkPlugin,
    NodeService,
    Writer,
)
from dragoman_hookspecs.hooks import HOOKS
from dragoman_kit.wording import similar_names

_MARK = f"{PROJECT}_impl"
"""The attribute that pluggy's ``@hookimpl`` sets on a method. It holds the decorator's options."""
KINDS: Mapping[type[Descriptor], str] = {
    DeviceManager: "manager",
    LinkPlugin: "link",
    AddressProvider: "provider",
    Writer: "writer",
    NodeService: "service",
    Controller: "controller",
    Commands: "commands",
}
_TOGETHER = frozenset({"attach_device", "detach_device"})
"""Hooks of which a plugin must have both or neither."""
_LISTED_FIRST = (
    *("start", "stop", "apply_settings", "discover_devices", "watch_devices", "check_config", "plan_device"),
    *("setup_device", "attach_device", "detach_device", "free_device", "recover_devices", "verify_devices"),
)
"""Hooks in the order of a device's life, as ``dragoman plugins`` lists them. The others follow as specified."""


def hook_errors(plugin: object, kind: str) -> Sequence[str]:
    """Return a message for every error in the hooks of a plugin object."""
    marked = dict(_marked(plugin))
    hooks = {name for name in marked if name in HOOKS}
    errors = [error for name, method in marked.items() for error in _method_errors(name, method, kind)]
    errors += [
        f"has a method {name} that is not marked @hookimpl: mark it, or give it another name"
        for name in sorted(HOOKS.keys() - marked.keys())
        if kind in _kinds_of(name) and inspect.isroutine(inspect.getattr_static(plugin, name, None))
    ]
    return [*errors, *_missing_hooks(hooks, kind)]


def implemented(plugin: object) -> tuple[str, ...]:
    """List the hooks of a checked plugin."""
    marked = dict(_marked(plugin))
    return tuple(name for name in dict.fromkeys([*_LISTED_FIRST, *HOOKS]) if name in marked)


def _kinds_of(hook: str) -> set[str]:
    """Return the kinds of plugin that may implement a hook."""
    return {name for descriptor, name in KINDS.items() if issubclass(descriptor, HOOKS[hook].kind)}


def _missing_hooks(hooks: set[str], kind: str) -> Iterator[str]:
    """Yield a message for the hooks that a plugin of this kind needs, and that are not among its ``hooks``."""
    required = {name for name, hook in HOOKS.items() if hook.required and kind in _kinds_of(name)}
    # The plugin's hooks that only its kind can have.
    specific = {name for name in hooks if _kinds_of(name) == {kind}}
    if kind == "writer" and specific == {"report_pod"}:  # A writer that only reports pods need not write metadata.
        required = set()
    if kind == "commands" and not specific:  # It must register something, and a command is the usual thing.
        required = {"register_commands"}
    if kind == "service" and not specific:  # These hooks are optional for the other kinds.
        required = {"start", "stop"}

    if missing := sorted(required - hooks):
        yield f"lacks {', '.join(missing)}, which a {kind} must have"
    if kind == "link" and not hooks & {"before_attach", "after_attach"}:
        yield "lacks before_attach and after_attach, of which a link plugin must have one"
    present, absent = _TOGETHER & hooks, _TOGETHER - hooks
    if present and absent:
        yield f"has {', '.join(present)} without {', '.join(absent)}"


def _marked(plugin: object) -> Iterator[tuple[str, Callable[..., Any]]]:
    """Find the marked methods without evaluating properties, which would run plugin code."""
    for name in dir(plugin):
        static = inspect.getattr_static(plugin, name, None)
        # A static method or class method keeps its function in ``__func__``.
        if hasattr(getattr(static, "__func__", static), _MARK):
            yield name, getattr(plugin, name)


def _method_errors(name: str, method: Callable[..., Any], kind: str) -> Iterator[str]:
    options = getattr(method, _MARK)
    if name not in HOOKS:
        close = similar_names(name, HOOKS, cutoff=0.6)
        yield f"has a hook {name}, which does not exist" + (f": did you mean {close[0]}?" if close else "")
        return

    if kind not in _kinds_of(name):
        yield f"has the hook {name}, which is not one of a {kind}"
    if options.get("wrapper") or options.get("hookwrapper"):
        yield f"has a wrapper of {name}: a hook is a plain function"
    if options.get("specname") not in {None, name}:
        yield f"gives {name} the name {options['specname']}: name the method after the hook"
    if _is_async_or_generator(method):
        yield f"has {name} as an async function or a generator: hooks are plain functions that may block"

    wanted = list(inspect.signature(HOOKS[name].spec).parameters)
    actual = _parameters(method)
    if not set(actual) <= set(wanted):  # As always with pluggy, a hook may leave parameters out.
        yield f"has {name}({', '.join(actual)}) where the hook is {name}({', '.join(wanted)})"


def _is_async_or_generator(method: Callable[..., Any]) -> bool:
    function = inspect.unwrap(method)
    kinds = (inspect.iscoroutinefunction, inspect.isasyncgenfunction, inspect.isgeneratorfunction)
    return any(is_kind(form) for is_kind in kinds for form in (method, function))


def _parameters(method: Callable[..., Any]) -> list[str]:
    """Return the names of a method's parameters.

    pluggy never fills in one that has a default, ``*`` or ``**``. Such a parameter is returned with that decoration,
    so that it matches none of the hook's.
    """
    positional = {inspect.Parameter.POSITIONAL_ONLY, inspect.Parameter.POSITIONAL_OR_KEYWORD}
    # An annotation may name what the plugin imports lazily, or only for its type checker.
    parameters = inspect.signature(method, annotation_format=Format.STRING).parameters.values()
    return [
        parameter.name if parameter.kind in positional and parameter.default is parameter.empty else str(parameter)
        for parameter in parameters
    ]
