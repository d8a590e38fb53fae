"""Works out which device managers can serve a class or a request, so that its parameters are checked by their rules.

Without a node there is no device to look at. So the *candidates* follow from the CEL selectors: they may name a
manager, name a pool whose filter names one, or ask for an attribute that only some managers have. If the input has
ResourceSlices, the candidates are the managers of the published devices that match.

A ``Kind`` of device is one manager's set of parameters, with their rules. An *entry* is one item of the list ``config``
of a class or claim.
"""

from collections.abc import Collection, Iterable, Mapping, Sequence
from dataclasses import dataclass, field, replace
from keyword import iskeyword
from typing import Any, Final, cast

from dragoman.cli.parameter_check.published import PublishedDevices
from dragoman.model.claims.parameters import COMMON_KEYS, Kind, key_of
from dragoman.model.packages import package_note
from dragoman.model.spelling import near_miss
from dragoman.settings.installed import Installed
from dragoman.settings.spelling import may_be_unimported
from dragoman_allocator.cel.reads import Selection
from dragoman_allocator.objects import DeviceSelector
from dragoman_hookspecs import AddressProvider, DeviceManager, Fault, JsonObject, LinkPlugin
from dragoman_kit.json_access import list_at, object_at

ANY_DEVICE: Final = Kind.of("network", COMMON_KEYS, None, in_place=False)
"""The kind of device that takes only the parameters that are common to all managers."""
_BROKEN: Final = ""
"""A placeholder in ``Candidates.missing`` for plugins that cannot be imported, because their types are not known."""


@dataclass(frozen=True, slots=True)
class Candidates:
    """The device managers that could serve a class or a request."""

    managers: Sequence[DeviceManager] = ()
    """The candidates that are installed here."""
    missing: Sequence[str] = ()
    """The types of the candidates that are not installed here."""
    is_open: bool = False
    """Whether nothing names the manager, so that it may also be one that only the nodes have."""

    @classmethod
    def union(cls, parts: Sequence[Candidates]) -> Candidates:
        """Return the candidates of several requests together, for an entry that applies to all of them."""
        managers = {manager.type: manager for part in parts for manager in part.managers}
        missing = {type_ for part in parts for type_ in part.missing}
        return cls(list(managers.values()), sorted(missing), any(part.is_open for part in parts))

    @property
    def kinds(self) -> Sequence[Kind]:
        """The kinds of device to check parameters against. With a missing manager, only the common rules apply."""
        if self.missing or not self.managers:
            return [ANY_DEVICE]
        return [Kind.of_manager(each) for each in self.managers]

    def can_judge(self, fault: Fault) -> bool:
        """Return whether a fault is certain, no matter which parameters the managers that are missing here take."""
        if not self.missing:
            return True
        concerns_whole_entry = not fault.path
        return concerns_whole_entry or key_of(fault) in ANY_DEVICE.keys

    @property
    def why_unchecked(self) -> str:
        """Why some parameters cannot be checked, as a clause for a message."""
        if _BROKEN in self.missing:
            return "it may belong to a plugin that cannot be imported here"
        packages = "".join(package_note("deviceManager", type_) for type_ in self.missing)
        return f"the device manager {', '.join(self.missing)} is not installed here{packages}"


@dataclass(frozen=True, slots=True)
class Plugins:
    """The installed plugins that parameters can name or belong to, and the pools in the given settings."""

    managers: Mapping[str, DeviceManager]
    providers: Mapping[str, AddressProvider]
    pools: Sequence[JsonObject]
    links: Sequence[LinkPlugin]
    """The link plugins."""
    installed: Installed
    elsewhere: Mapping[str, Collection[str]] = field(default_factory=dict)
    """The plugins that the chart's values install and that are missing here, each with its parameters."""
    published: PublishedDevices = field(default_factory=PublishedDevices)

    @classmethod
    def of(cls, installed: Installed, pools: Sequence[JsonObject]) -> Plugins:
        """Sort the installed plugins by kind. ``pools`` are those of the valid settings."""
        descriptors = installed.descriptors
        managers = {plugin.type: plugin for plugin in descriptors if isinstance(plugin, DeviceManager)}
        providers = {plugin.type: plugin for plugin in descriptors if isinstance(plugin, AddressProvider)}
        links = [plugin for plugin in descriptors if isinstance(plugin, LinkPlugin)]
        return cls(managers, providers, pools, links, installed)

    def may_be_elsewhere(self, name: str, known: Collection[str]) -> bool:
        """Return whether a name that is not ``known`` may be that of a plugin which is not usable on this machine.

        Such a plugin is blocked, cannot be imported, or is installed only on the nodes.
        """
        if name in known:
            return False
        has_unknown_plugins = bool(self.installed.broken or self.elsewhere)
        return may_be_unimported(name, known, self.installed) or (has_unknown_plugins and not near_miss(name, known))

    def with_unchecked_links(self, names: Iterable[str]) -> Plugins:
        """Return a copy with a placeholder for each of these link plugins that may be installed only elsewhere.

        A placeholder accepts any parameters.
        """
        known = [link.type for link in self.links]
        any_parameters = cast("Any", dict[str, Any])
        placeholders = []
        for name in sorted(set(names)):
            is_valid_type = name.isalnum() and name.isidentifier() and not iskeyword(name)
            if is_valid_type and self.may_be_elsewhere(name, known):
                placeholders.append(
                    LinkPlugin(type=name, settings_key=name, create=lambda *_: None, parameters=any_parameters)
                )
        return replace(self, links=[*self.links, *placeholders])

    def for_parameters(self, candidates: Candidates, parameters: Mapping[str, Any]) -> Candidates:
        """Return the candidates, plus the plugins of ``elsewhere`` that declare a parameter which no candidate takes.

        Nothing is added if the selectors name the manager.
        """
        # A class limits what claims may set with ``allowed`` and ``locked``. Both list parameters by their paths.
        used = {*parameters, *object_at(parameters, "allowed"), *map(str, list_at(parameters, "locked"))}
        known_keys = {key for kind in candidates.kinds for key in kind.keys}
        unknown = {key.partition(".")[0] for key in used} - known_keys
        owners = [name for name, keys in self.elsewhere.items() if not unknown.isdisjoint(keys)]
        return replace(candidates, missing=[*candidates.missing, *owners]) if candidates.is_open else candidates

    @property
    def kinds(self) -> Sequence[Kind]:
        """The kinds of device of all installed managers."""
        return self.named(self.managers).kinds

    def named(self, types: Collection[str]) -> Candidates:
        """Return the managers of these types."""
        installed = [manager for manager in self.managers.values() if manager.type in types]
        return Candidates(installed, sorted(set(types) - self.managers.keys()))

    def selected(self, selection: Selection) -> Candidates:
        """Return the managers whose devices the selectors can match."""
        if types := self.published.managers(selection):
            return self.named(types)

        required = selection.required("deviceManager") or self._of_pools(selection.required("pool"))
        considered = required or self.managers
        allowed = [type_ for type_ in considered if selection.allows({"deviceManager": type_})]
        if required and allowed:
            return self.named(allowed)

        # The selectors name no possible manager, so the candidates are open.
        if self.installed.broken:  # a plugin that cannot be imported may be the manager, so the others prove nothing
            return Candidates(missing=[_BROKEN], is_open=True)
        managers = self.named(allowed or self.managers).managers
        return Candidates(self._with_attributes(managers, selection), is_open=True)

    def _of_pools(self, names: Sequence[str]) -> list[str]:
        """Return the manager types that the filters of these pools name.

        The list is empty if one of the pools is unknown, or takes the devices of any manager.
        """
        pools = [pool for pool in self.pools if pool["name"] in names]
        types_by_pool = [(pool.get("filter") or {}).get("deviceManagers") or () for pool in pools]
        if {pool["name"] for pool in pools} != set(names) or not all(types_by_pool):
            return []
        return [type_ for types in types_by_pool for type_ in types]

    def _with_attributes(self, managers: Sequence[DeviceManager], selection: Selection) -> Sequence[DeviceManager]:
        """Drop the managers whose devices lack an attribute that the selectors need, unless that leaves none.

        A pool can add any attribute to a device. So nothing is dropped unless the settings' pools are known.
        """
        if not self.pools:
            return managers
        declared = {name for manager in managers for name in manager.attributes or ()}
        of_pools = {name.rpartition("/")[2] for pool in self.pools for name in pool.get("attributes") or ()}
        needed = set(filter(selection.needs, declared - of_pools))
        fitting = [manager for manager in managers if manager.attributes is None or needed.issubset(manager.attributes)]
        return fitting or managers


def selection_of(selectors: Iterable[DeviceSelector], driver: str) -> Selection:
    """Return what the selectors ask of the driver's devices."""
    return Selection((selector.cel.expression for selector in selectors if selector.cel), driver)
