"""Explains why a node does not publish a device, from the steps that the node reports in its NodeReport.

A NodeReport is the Kubernetes object in which a node's agent describes its state.

Each device manager passes the same *chain* of steps, from an installed package to a published device. The agent records
a *stop* wherever a manager loses devices. A manager may lose all of them, as when it is disabled, or only some, as when
the parent ``eth2`` is missing. That stop then lists ``eth2`` in its ``values``, and explains only a request for that
parent. What can go wrong after a device is published, in the scheduler or with the claim, is not covered here.

Most managers of a node are unused. To keep reports small, the agent records no stop for those. This module creates
their stop, such as "has no settings", when the report is read.
"""

import enum
import functools
import re
from collections.abc import Collection, Sequence

import msgspec

from dragoman_hookspecs import JsonObject, Problem
from dragoman_kit._problems import converted
from dragoman_kit.wording import as_utf8, some


class Step(enum.StrEnum):
    """The steps in their order. Each value is the reason that is reported when the step fails."""

    INSTALLED = "NotInstalled"
    LOADED = "NotLoaded"
    ENABLED = "Disabled"
    SETTINGS_VALID = "SettingsRejected"
    """Also fails for settings that a later layer replaces.

    That case has no step of its own, because the last release rejects a chain with a step that it does not know.
    """
    CONFIGURED = "NotConfigured"
    FOUND = "NotFound"
    IN_POOL = "NoPool"
    PUBLISHED = "NotPublished"

    @property
    def position(self) -> int:
        return list(Step).index(self)


class _Record(msgspec.Struct, frozen=True, rename="camel", omit_defaults=True):
    pass


class Stop(_Record, frozen=True):
    """A step at which a manager or a pool loses devices, with the cause and what to do about it."""

    step: Step
    cause: str
    advice: str = ""
    values: tuple[str, ...] = ()
    """Attribute values by which the lost devices may be asked for, such as the name of their parent."""

    def problem(self) -> Problem:
        message = as_utf8(self.cause) or self.step.value
        return Problem(reason=self.step.value, message=message, advice=as_utf8(self.advice))


class Manager(_Record, frozen=True, kw_only=True):
    """How far one device manager got along the chain."""

    type: str
    package: str = ""
    settings_key: str = ""
    """Its key in the settings. Empty if its plugin was not imported."""
    type_unknown: bool = False
    """Whether ``type`` is only the plugin's name."""
    attributes: tuple[str, ...] | None = None
    """The names of the attributes that its devices can have, if they are known."""
    used: bool = False
    """Whether it has settings or devices."""
    publishes: bool = False
    """Whether any of its devices is published."""
    stops: tuple[Stop, ...] = ()


class Pool(_Record, frozen=True):
    """A device pool in the node's settings."""

    name: str
    stop: Stop | None = None
    """Why the pool has no published device."""


class PluginGroup(_Record, frozen=True):
    """The plugins of one version and state, each with the name of its package."""

    version: str
    state: str
    packages: dict[str, str]


class NodeChain(_Record, frozen=True, kw_only=True):
    """How far each device manager of a node got on the way from its package to a published device.

    The fields are those of ``status.chain`` in a NodeReport.
    """

    plugins: tuple[PluginGroup, ...] = ()
    managers: tuple[Manager, ...] = ()
    pools: tuple[Pool, ...] | None = None
    """None if the report does not list the pools."""
    stops: tuple[Stop, ...] = ()
    """The stops that concern all managers."""
    in_pod: bool = False
    """Whether the agent runs from an image, so that its plugins are not installed with pip."""

    @classmethod
    def of(cls, status: JsonObject) -> NodeChain | None:
        """Read a NodeReport's status. Return None if it has no usable chain."""
        try:
            return _decoded(msgspec.json.encode(status.get("chain")))
        except msgspec.MsgspecError, UnicodeError, TypeError, RecursionError:
            # A file may hold what JSON cannot, such as a lone surrogate.
            return converted(status.get("chain"), cls)

    def first_failure(
        self, managers: Collection[str], values: Collection[str] = (), pools: Collection[str] = ()
    ) -> Problem | None:
        """Return the first step that fails for a device of one of these managers, in one of these pools.

        ``values`` are attribute values that are asked for, and that no published device has. The result is None if
        such devices are published. In order, the reasons are ``NotInstalled``, ``NotLoaded``, ``Disabled``,
        ``SettingsRejected``, ``NotConfigured``, ``NotFound``, ``NoPool`` and ``NotPublished``.
        """
        of_managers = _stop_of([self._manager(type_) for type_ in managers], values, in_pod=self.in_pod)
        if of_managers and of_managers.step is Step.CONFIGURED:
            of_managers = self._with_unread_sections(of_managers)
        stops = [stop for stop in (*self.stops, self._stop_of_pools(pools), of_managers) if stop]
        return min(stops, key=_position).problem() if stops else None

    def other_failures(self, managers: Collection[str]) -> list[Problem]:
        """Return why these managers lack devices that their settings ask for. A request may have meant those."""
        used = [manager for manager in map(self._manager, managers) if manager.used]
        return [stop.problem() for manager in used for stop in manager.stops if stop.step is not Step.IN_POOL]

    def _with_unread_sections(self, stop: Stop) -> Stop:
        """Add to the cause the sections of the settings that no plugin reads. One may be this manager's, misspelt."""
        # The agent reports such a section as a manager without a known type and without a package.
        unread = [manager.type for manager in self.managers if manager.type_unknown and not manager.package]
        if not unread:
            return stop
        return Stop(stop.step, f"{stop.cause}, and no plugin reads the section {some(unread)}", stop.advice)

    def _manager(self, type_: str) -> Manager:
        """Return the reported manager of this type, or an entry that explains why it is missing."""
        for manager in self.managers:
            if manager.type == type_ or (manager.type_unknown and _letters(manager.type) == _letters(type_)):
                return manager
        # The manager may belong to a plugin that failed to load, and whose type is therefore unknown.
        unidentified = [manager for manager in self.managers if manager.type_unknown]
        stops = [stop for manager in unidentified for stop in manager.stops]
        for stop in stops:
            if stop.step is Step.LOADED:
                cause = f"no loaded plugin provides the device manager {type_}, and {stop.cause}"
                advice = f"if that is its plugin, {stop.advice}; otherwise install the right one"
                return Manager(type=type_, stops=(Stop(Step.LOADED, cause, advice),))
        return Manager(type=type_)

    def _stop_of_pools(self, names: Collection[str]) -> Stop | None:
        """Return why none of these pools has a published device. None if one has, or if that is not known."""
        if not names or self.pools is None:
            return None
        if pools := [pool for pool in self.pools if pool.name in names]:
            stops = [pool.stop for pool in pools if pool.stop]
            return max(stops, key=_position) if len(stops) == len(pools) else None
        others = f", only {some([pool.name for pool in self.pools])}" if self.pools else ""
        advice = "add it to the list pools in the node's settings, or correct the selector"
        return Stop(Step.IN_POOL, f"the settings have no pool {' or '.join(names)}{others}", advice)


@functools.lru_cache(maxsize=64)
def _decoded(text: bytes) -> NodeChain | None:
    """Return one record for all nodes with the same chain. That saves memory: a chain takes about 10 kB."""
    return converted(msgspec.json.decode(text), NodeChain)


def how_to_install(package: str, *, in_pod: bool) -> str:
    """Return the advice for a missing plugin. ``package`` is known only for a standard one."""
    if in_pod and package:
        return f"set the chart value image to an image of Dragoman with {package}, such as the standard one"
    if in_pod:
        return "name the plugin's image in the chart value plugins.NAME.image"
    what = f"{package} from a checkout of Dragoman" if package else "its package"
    return f"install {what} where the agent runs, and send the agent SIGHUP"


def not_installed(name: str, package: str, *, in_pod: bool = False) -> Stop:
    """Return the stop of a manager without a plugin."""
    note = f" (it is in the package {package})" if package else ""
    advice = how_to_install(package, in_pod=in_pod)
    return Stop(Step.INSTALLED, f"the plugin for the device manager {name} is not installed{note}", advice)


def _stop_of(alternatives: Sequence[Manager], values: Collection[str], *, in_pod: bool) -> Stop | None:
    """Return the stop that best explains why none of these managers offers the device, or None.

    One device of any of these managers would do. So where several stops qualify, the one at the latest step is chosen.
    """
    stops = [stop for manager in alternatives for stop in manager.stops]

    # A stop that lost the very devices that are asked for is the cause, whatever else is published.
    if asked_for := [stop for stop in stops if not set(values).isdisjoint(stop.values)]:
        return max(asked_for, key=_position)

    # Devices got through, so a later step fails.
    if not alternatives or any(manager.publishes for manager in alternatives):
        return None

    # A manager with settings is the one that the user meant.
    if of_used := [stop for manager in alternatives if manager.used for stop in manager.stops]:
        return max(of_used, key=_position)

    # Configuring a loaded manager takes less than repairing or installing another.
    if idle := [manager for manager in alternatives if manager.settings_key and not manager.stops]:
        return _not_configured(idle)
    if stops:
        return max(stops, key=_position)

    # Agents report no stop for a manager that is neither installed nor configured.
    return not_installed(alternatives[0].type, alternatives[0].package, in_pod=in_pod)


def _not_configured(idle: Sequence[Manager]) -> Stop:
    if len(idle) == 1:
        cause, section = f"the device manager {idle[0].type} has no settings", f".{idle[0].settings_key}"
    else:
        cause, section = f"the device managers {some([manager.type for manager in idle], 4)} have no settings", ""
    advice = f"list the devices under deviceManagerConfigs{section}, in settings that apply to the node"
    return Stop(Step.CONFIGURED, cause, advice)


def _position(stop: Stop) -> int:
    return stop.step.position


def _letters(name: str) -> str:
    """Return a name without case and separators, so that a plugin's name can be compared with a manager's type."""
    return re.sub("[-_.]", "", name.lower())
