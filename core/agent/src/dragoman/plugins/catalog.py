"""Imports the installed plugins' descriptors, and assigns each name, type and settings key to one plugin.

A *descriptor* is the object that a plugin's entry point names, such as a ``DeviceManager``. It says what the plugin is
and how to create it. Creating it is left to ``loading``.
"""

import importlib
from collections.abc import Callable, Collection, Iterable, Iterator
from dataclasses import dataclass, replace
from importlib.metadata import EntryPoint

from packaging.utils import canonicalize_name

from dragoman.plugins.entrypoints import (
    NeededBy,
    PluginState,
    PluginStatus,
    blocked_reason,
    declared_keys,
    in_name_order,
    in_order_of_precedence,
    inspect,
    installed,
)
from dragoman.plugins.from_images import image_plugins
from dragoman.plugins.hookcheck import KINDS
from dragoman.plugins.importing import Rejected, StillLoading, check_descriptor, import_descriptors
from dragoman.plugins.sections import section_path
from dragoman.settings.installed import Installed
from dragoman_hookspecs import AddressProvider, Descriptor, DeviceManager, LinkPlugin, NodeService, Writer

type Timeout = Callable[[PluginStatus], float]
LONG_TIMEOUT = 20.0
"""Seconds for an import or a constructor, if the process cannot go on and load the plugin later."""

_BROKEN = frozenset({PluginState.FAILED, PluginState.INCOMPATIBLE})


@dataclass(frozen=True, slots=True)
class Entry:
    """A plugin and its descriptor, or the reason why it has none."""

    status: PluginStatus
    result: Descriptor | Rejected
    entry_point: EntryPoint | None = None


class Catalog:
    """The plugins that were found so far, each with its descriptor or the reason why it has none.

    ``blocked`` names entry points or distributions. ``timeout`` returns the seconds that one import or
    constructor of a plugin may take. The distributions ``in_use`` win a conflict with other third parties.
    """

    def __init__(
        self, *, blocked: Collection[str] = (), timeout: Timeout = lambda _: LONG_TIMEOUT, in_use: Collection[str] = ()
    ) -> None:
        self.timeout = timeout
        self._in_use = in_use
        self._blocked = blocked
        self._entries: list[Entry] = []
        self._owners: dict[str, tuple[object, PluginStatus]] = {}
        """The entry point or descriptor that has reserved each name, type or settings section, with its status.

        The key is a phrase for messages, such as "the device manager type macvlan".
        """

    def installed(self) -> Installed:
        """Return what has been found so far."""
        by_name: dict[str, list[Descriptor]] = {}
        for entry in self._entries:
            for name in _names(entry.status):
                by_name.setdefault(name, [])
                if isinstance(entry.result, Descriptor):
                    by_name[name].append(entry.result)

        descriptors = [entry.result for entry in self._entries if isinstance(entry.result, Descriptor)]
        broken = [
            f"{entry.status}: {entry.result}"
            for entry in self._entries
            if isinstance(entry.result, Rejected) and entry.result.state in _BROKEN
        ]
        return Installed(descriptors, by_name, broken)

    def unimported(self, group: NeededBy) -> dict[str, PluginStatus]:
        """Return the plugins of a group that have no usable descriptor, by their settings key."""
        kinds = LinkPlugin if group is NeededBy.ALL_LINKS else Writer | NodeService
        usable = {entry.result.settings_key for entry in self._entries if isinstance(entry.result, kinds)}
        return {
            key: entry.status.became(entry.result.state, str(entry.result))
            for entry in self._entries
            if isinstance(entry.result, Rejected) and entry.result.state in _BROKEN and entry.entry_point
            for key in declared_keys(entry.entry_point, group)
            if key not in usable
        }

    def is_for_all_claims(self, descriptor: Descriptor) -> bool:
        """Return whether claims need an imported plugin, as far as that is known before it is created."""
        if isinstance(descriptor, Writer):
            # A writer may only report pods. Its class shows that, but a factory function does not.
            return not isinstance(descriptor.create, type) or hasattr(descriptor.create, "write_metadata")
        return isinstance(descriptor, NodeService) and any(
            descriptor.settings_key in declared_keys(entry.entry_point, NeededBy.ALL_CLAIMS)
            for entry in self._entries
            if entry.result is descriptor and entry.entry_point
        )

    def scan(self, entry_points: Iterable[EntryPoint] | None = None) -> list[Entry]:
        """Import and return the plugins that earlier scans did not find, in name order; by default all installed."""
        importlib.invalidate_caches()
        # Python cannot import a module twice, so another version of a plugin is not a new one.
        known = {(old.status.name, old.status.distribution) for old in self._entries}

        found = in_name_order(installed() if entry_points is None else entry_points)
        imported: dict[int, list[Entry]] = {}  # by identity, as in ``_reserve``
        for entry in in_order_of_precedence(found, self._in_use):
            status = inspect(entry)
            if (status.name, status.distribution) not in known:
                imported[id(entry)] = list(self._import(entry, status))

        new_entries = [new for entry in found for new in imported.get(id(entry), ())]
        if entry_points is None:
            new_entries += self._refused_images(known)

        self._entries += new_entries
        return new_entries

    def finish_imports(self) -> Iterator[tuple[PluginStatus, list[Entry]]]:
        """Yield the old status and the new entries of each plugin whose import had timed out, and has ended now."""
        for old in self._entries:
            if isinstance(old.result, StillLoading) and old.entry_point:
                new = list(self._import(old.entry_point, old.status))
                if not isinstance(new[0].result, StillLoading):
                    self._entries = [*(entry for entry in self._entries if entry is not old), *new]
                    yield old.status.became(old.result.state, str(old.result)), new

    def add(self, status: PluginStatus, descriptor: Descriptor) -> Entry:
        """Add a plugin that has no entry point."""
        entry = self._describe(owner=descriptor, status=status, imported=descriptor)
        self._entries.append(entry)
        return entry

    def _refused_images(self, known: Collection[tuple[str, str]]) -> Iterator[Entry]:
        """Yield the plugins that come in container images of their own, and that could not be installed from there."""
        for plugin in image_plugins():
            if plugin.error and (plugin.name, plugin.distribution) not in known:
                status = PluginStatus(name=plugin.name, distribution=plugin.distribution, state=PluginState.FOUND)
                state = PluginState.BLOCKED if is_named(status, self._blocked) else PluginState.INCOMPATIBLE
                yield Entry(status, Rejected(plugin.error, state))

    def _import(self, entry: EntryPoint, status: PluginStatus) -> Iterator[Entry]:
        try:
            if is_named(status, self._blocked):
                raise Rejected(blocked_reason(entry), PluginState.BLOCKED)
            if status.state is not PluginState.FOUND:
                raise Rejected(status.reason, status.state)
            self._reserve(entry, status, f"the name {entry.name}", f"the object {entry.value}")
            descriptors = import_descriptors(entry, self.timeout(status))
        except Rejected as error:
            yield Entry(status, error, entry)
        else:
            for descriptor in descriptors:
                yield replace(self._describe(entry, status, descriptor), entry_point=entry)

    def _describe(self, owner: object, status: PluginStatus, imported: object) -> Entry:
        """Check an imported descriptor, and reserve its type and settings section. ``owner`` is its entry point."""
        try:
            descriptor = check_descriptor(imported)
            type_ = descriptor.type if isinstance(descriptor, DeviceManager) else ""
            status = replace(status, kind=KINDS[type(descriptor)], type=type_, settings_key=descriptor.settings_key)
            if isinstance(descriptor, AddressProvider | LinkPlugin):
                status = replace(status, parameter_type=descriptor.type)

            # The descriptors of one entry point may share a settings section, but never a type.
            self._reserve(owner, status, f"the settings section {section_path(descriptor)}")
            if status.type:
                self._reserve(descriptor, status, f"the device manager type {status.type}")
            if isinstance(descriptor, AddressProvider):
                self._reserve(descriptor, status, f"the address provider type {descriptor.type}")
            if isinstance(descriptor, LinkPlugin):
                self._reserve(descriptor, status, f"the link plugin type {descriptor.type}")
        except Rejected as error:
            return Entry(status, error)
        return Entry(status, descriptor)

    def _reserve(self, owner: object, status: PluginStatus, *names: str) -> None:
        """Reserve all of these names for one plugin. Raises ``Rejected`` if another plugin has one."""
        for name in names:
            holder, holder_status = self._owners.get(name, (owner, status))
            # Compare by identity, because entry points with the same text are equal even across distributions.
            if holder is not owner:
                reason = (
                    f"{name} belongs to {holder_status} already: {status} is left out, uninstall or block one of them"
                )
                raise Rejected(reason, PluginState.DUPLICATE)
        self._owners.update(dict.fromkeys(names, (owner, status)))


def is_named(status: PluginStatus, names: Iterable[str]) -> bool:
    """Return whether one of the names is that of the plugin's entry point or distribution."""
    return not _names(status).isdisjoint(map(canonicalize_name, names))


def _names(status: PluginStatus) -> set[str]:
    """Return the names by which the settings can refer to a plugin, in canonical form."""
    names = [status.name, status.distribution]
    if status.distribution and not canonicalize_name(status.distribution).startswith("dragoman-"):
        names.append(f"dragoman-{status.distribution}")  # the name under which the Helm chart blocks a plugin
    return {canonicalize_name(name) for name in names if name}
