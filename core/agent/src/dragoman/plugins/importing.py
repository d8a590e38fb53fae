"""Imports a plugin's entry point with a timeout, and validates the descriptors that it names.

A *descriptor*, such as a ``DeviceManager``, declares the plugin's kind and its settings class, and creates the plugin.
A plugin that hangs, raises or describes itself wrongly is ``Rejected``, and the agent goes on without it.
"""

import keyword
import re
from collections.abc import Callable, Hashable, Iterator, Sequence
from importlib.metadata import EntryPoint
from typing import Any

from dragoman.aio import overdue
from dragoman.plugins.entrypoints import PluginState
from dragoman.plugins.hookcheck import KINDS
from dragoman.settings.sections import RESERVED_KEY
from dragoman.text import bounded
from dragoman_hookspecs import (
    COMMON_PARAMETERS,
    LINK_PARAMETERS,
    AddressProvider,
    Descriptor,
    DeviceManager,
    DragomanError,
    LinkPlugin,
    NodeService,
)
from dragoman_kit.redaction import described
from dragoman_kit.schema import UnusableSchema, check_schema, keys

_NAME = re.compile(r"[A-Za-z0-9][A-Za-z0-9._-]*")
_PARAMETERS = LINK_PARAMETERS | {"vlan"}
"""The common parameters that a manager may list in ``applies``."""


class Rejected(DragomanError):
    """A plugin cannot be used. Carries the reason and the plugin's resulting state."""

    def __init__(self, reason: str, state: PluginState = PluginState.FAILED) -> None:
        super().__init__(bounded(reason))
        self.state = state


class Crashed(Rejected):
    """The plugin's code has raised, timed out or returned something unusable. Another attempt may succeed."""


class StillLoading(Crashed):
    """The plugin's code has timed out, and still runs."""


def run_with_timeout[T](what: str, function: Callable[[], T], seconds: float, key: Hashable = None) -> T:
    """Run plugin code as ``overdue.call`` does. Raises ``Crashed`` if it raises anything, or ``StillLoading``."""

    def run() -> T:
        try:
            return function()
        except BaseException as error:  # a plugin may even raise SystemExit or KeyboardInterrupt
            raise Crashed(f"{what} raised {described(error)}") from error

    try:
        return overdue.call(what, run, seconds, key)
    except overdue.Overdue as error:
        raise StillLoading(str(error)) from None


def import_descriptors(entry: EntryPoint, seconds: float) -> Sequence[object]:
    """Import what the entry point names: one descriptor or several. Raises ``Rejected``."""
    if not _NAME.fullmatch(entry.name):
        raise Rejected(f"the name of entry point {entry.name!r} must be letters, digits, '.', '_' and '-'")
    imported = run_with_timeout(f"import of {entry.value}", entry.load, seconds, key=entry.value)
    descriptors = imported if isinstance(imported, tuple) else (imported,)
    if not descriptors:
        raise Rejected(f"{entry.value} is an empty tuple where a descriptor is expected")
    return descriptors


def check_descriptor(imported: object) -> Descriptor:
    """Return the descriptor if it can be used, or raise ``Rejected`` with all its errors."""
    if type(imported) not in KINDS:
        kinds = ", ".join(kind.__name__ for kind in KINDS)
        name = type(imported).__name__
        article = "an" if name[0] in "AEIOUaeiou" else "a"
        raise Rejected(f"the entry point names {article} {name}, which is not a descriptor ({kinds})")
    assert isinstance(imported, Descriptor)

    try:
        errors = list(_descriptor_errors(imported))
    except Exception as error:  # a field that holds anything must not break the other plugins
        raise Rejected(f"its descriptor cannot be used: {described(error)}") from error
    if errors:
        raise Rejected("; ".join(errors))
    return imported


def _descriptor_errors(descriptor: Descriptor) -> Iterator[str]:
    if not isinstance(descriptor.settings_key, str) or not _NAME.fullmatch(descriptor.settings_key):
        yield f"settings_key is {descriptor.settings_key!r}: it must be letters, digits, '.', '_' and '-'"
    if not callable(descriptor.create):
        yield f"create is {descriptor.create!r}, which cannot be called"
    yield from _schema_errors("settings", descriptor.settings, frozenset({RESERVED_KEY}))
    if isinstance(descriptor, DeviceManager | AddressProvider | LinkPlugin):
        yield from _type_errors(descriptor)
    if type(concurrent := getattr(descriptor, "concurrent", 1)) is not int or concurrent < 1:
        yield f"concurrent is {concurrent!r}: it must be a whole number from 1"
    if isinstance(descriptor, NodeService):
        yield from _service_errors(descriptor)
    if isinstance(descriptor, LinkPlugin):
        yield from _link_plugin_errors(descriptor)
    if isinstance(descriptor, DeviceManager):
        yield from _manager_errors(descriptor)


def _type_errors(descriptor: DeviceManager | AddressProvider | LinkPlugin) -> Iterator[str]:
    if not isinstance(descriptor.type, str) or not _NAME.fullmatch(descriptor.type):
        yield f"type is {descriptor.type!r}: it must be letters, digits, '.', '_' and '-'"


def _service_errors(service: NodeService) -> Iterator[str]:
    for name in ("pod_label", "device_attribute", "attribute_pattern"):
        if not isinstance(value := getattr(service, name), str):
            yield f"{name} is {value!r}: it must be a string"
    try:
        re.compile(str(service.attribute_pattern))
    except re.error as error:
        yield f"attribute_pattern is no regular expression: {error}"
    if service.attribute_pattern and not service.device_attribute:
        yield "attribute_pattern needs device_attribute"


def _manager_errors(manager: DeviceManager) -> Iterator[str]:
    if unknown := sorted(set(manager.applies) - _PARAMETERS):
        yield f"applies names {', '.join(unknown)}: known are {', '.join(sorted(_PARAMETERS))}"
    if isinstance(manager.attributes, str) or not all(isinstance(name, str) for name in manager.attributes or ()):
        yield f"attributes is {manager.attributes!r}: it must be a set of names"
    if manager.reach not in ("pod", "node", "network"):
        yield f"reach is {manager.reach!r}: it must be pod, node or network"
    if manager.parameters is not None:
        yield from _schema_errors("parameters", manager.parameters, COMMON_PARAMETERS | {"vlan"})


def _link_plugin_errors(plugin: LinkPlugin) -> Iterator[str]:
    # The type becomes the name of a field, in a class of all link plugins' parameters.
    if not re.fullmatch("[a-z][A-Za-z0-9]*", str(plugin.type)) or keyword.iskeyword(plugin.type):
        yield f"type is {plugin.type!r}: it is a parameter's name, so it must be camelCase and no keyword of Python"
    if type(plugin.order) is not int:
        yield f"order is {plugin.order!r}: it must be a whole number"
    yield from _schema_errors("parameters", plugin.parameters, frozenset())


def _schema_errors(what: str, cls: Any, taken: frozenset[str]) -> Iterator[str]:
    """Yield the errors in a class of settings or parameters. ``taken`` are the keys that it must not have."""
    try:
        check_schema(cls)
    except UnusableSchema as error:
        yield f"{what}: {error}"
        return
    if common := sorted(taken.intersection(keys(cls))):
        yield f"{what} has {', '.join(common)}, which is reserved by the agent"
