"""Finds installed plugins, and checks the API version that they require before anything is imported."""

import enum
import functools
import importlib.metadata
from collections.abc import Collection, Iterable, Sequence
from dataclasses import dataclass, replace
from importlib.metadata import Distribution, EntryPoint

from packaging.requirements import InvalidRequirement, Requirement
from packaging.utils import canonicalize_name

from dragoman.plugins.from_images import image_distributions
from dragoman.standard.plugins import PACKAGES
from dragoman_kit.wording import similar_names

GROUP = "dragoman.plugins"
API = "dragoman-hookspecs"


class NeededBy(enum.StrEnum):
    """The entry point groups in which a distribution declares what must wait while its plugin cannot be imported.

    Only the package's metadata can say that, because the descriptor is then unknown.
    """

    ALL_LINKS = "dragoman.all_links"
    """No link enters a pod."""
    ALL_CLAIMS = "dragoman.all_claims"
    """No claim is prepared, and the files of prepared claims stay as they are."""


class PluginState(enum.StrEnum):
    """The result of loading a plugin."""

    FOUND = "found"
    """Installed and not yet loaded."""
    LOADED = "loaded"
    DISABLED = "disabled"
    """``enabled: false`` stops new allocations. Devices in use keep working."""
    DEGRADED = "degraded"
    """Loaded, but its ``start`` is being retried, a call hangs, or its scan fails."""
    BLOCKED = "blocked"
    """It is listed in ``blockedPlugins``."""
    INCOMPATIBLE = "incompatible"
    """It requires another version of the plugin API, or declares none."""
    FAILED = "failed"
    """Its entry point, import, descriptor, constructor or hooks are broken."""
    INVALID_SETTINGS = "invalid-settings"
    DUPLICATE = "duplicate"
    """Its name, type or settings key belongs to another plugin already."""
    NOT_AVAILABLE = "not-available"
    """A section of the settings whose plugin is not installed here."""


@dataclass(frozen=True, slots=True, kw_only=True)
class PluginStatus:
    """One plugin as ``dragoman plugins`` shows it; an entry point with several descriptors has several.

    What is not known because the plugin did not get so far is empty.
    """

    name: str
    """The name of its entry point."""
    state: PluginState
    distribution: str = ""
    version: str = ""
    api: str = ""
    """The version range of dragoman-hookspecs that the distribution requires."""
    kind: str = ""
    """``manager``, ``link``, ``provider``, ``writer``, ``service``, ``controller`` or ``commands``."""
    type: str = ""
    """The type of a manager, and of no other kind: agents of other releases rely on that in an upgrade."""
    parameter_type: str = ""
    """The type of a link plugin or an address provider."""
    settings_key: str = ""
    hooks: tuple[str, ...] = ()
    reason: str = ""
    """A sentence for every state but ``loaded``."""

    def __str__(self) -> str:
        of = f" of {self.distribution} {self.version}".rstrip() if self.distribution else ""
        return f"plugin {self.name}{of}"

    def became(self, state: PluginState, reason: str) -> PluginStatus:
        """Return the same plugin in another state."""
        return replace(self, state=state, reason=reason)


def installed() -> Sequence[EntryPoint]:
    """List the entry points of all installed plugins.

    Those in a misspelt group are included, so that ``inspect`` can report the mistake.
    """
    all_entries = importlib.metadata.entry_points()
    plugins = tuple(all_entries.select(group=GROUP))

    misspelt: list[EntryPoint] = []
    for group in filter(_is_misspelt, all_entries.groups):
        # A distribution that also has an entry point in the right group may use the similar one for its own purpose.
        working = set(map(_distribution, plugins))
        misspelt += [entry for entry in all_entries.select(group=group) if _distribution(entry) not in working]
    return (*plugins, *misspelt)


def _is_misspelt(group: str) -> bool:
    """Return whether an entry point group was probably meant to be ours.

    By pluggy's convention the group would be ``dragoman``. ``dragoman_x.plugins`` belongs to the plugin x.
    """
    # Canonical names have "-" for "_" and ".", so this leaves out the groups with three or more words.
    if group == GROUP or canonicalize_name(group).count("-") > 1:
        return False
    return group.lower() == "dragoman" or bool(similar_names(group, [GROUP], cutoff=0.85))


def in_name_order(entry_points: Iterable[EntryPoint]) -> list[EntryPoint]:
    """Sort by name, then by distribution, so that every start finds the plugins in the same order.

    Plugins that come in container images of their own are last, so that they cannot take a name, type or command from
    those that are installed with Dragoman.
    """
    entries = list(entry_points)
    # Commands load one plugin at a time, and each search for the images' list tries all of sys.path.
    from_images = image_distributions() if len(entries) > 1 else set()

    def position(entry: EntryPoint) -> tuple[bool, str, str, str]:
        distribution, version = _distribution(entry)
        return distribution in from_images, entry.name, distribution, version

    return sorted(entries, key=position)


def in_order_of_precedence(entry_points: Iterable[EntryPoint], in_use: Collection[str] = ()) -> list[EntryPoint]:
    """Sort by who gets a name, type or command that several plugins want.

    Dragoman's own distributions are first, then those ``in_use``, so that a new package cannot take over their devices.
    """
    standard = set(PACKAGES.values())

    def rank(entry: EntryPoint) -> tuple[bool, bool]:
        distribution, _ = _distribution(entry)
        return canonicalize_name(distribution) not in standard, distribution not in in_use

    return sorted(in_name_order(entry_points), key=rank)


def discover(entry_points: Iterable[EntryPoint] | None = None) -> Sequence[PluginStatus]:
    """Return the installed plugins as ``found`` or ``incompatible``, from metadata alone."""
    entries = installed() if entry_points is None else entry_points
    return [inspect(entry) for entry in in_name_order(entries)]


def inspect(entry: EntryPoint) -> PluginStatus:
    """Read the distribution of one entry point and compare the API that it requires with ours."""
    name, version = _distribution(entry)
    status = PluginStatus(name=entry.name, state=PluginState.FOUND, distribution=name, version=version)
    if _is_misspelt(entry.group):
        reason = f"its entry point is in the group {entry.group}: change that to {GROUP}, and install it again"
        return status.became(PluginState.FAILED, reason)

    try:
        required = _api_range(entry)
    except InvalidRequirement as error:
        return status.became(PluginState.INCOMPATIBLE, f"a requirement of {name} cannot be read: {error}")
    if required is None:
        return status.became(
            PluginState.INCOMPATIBLE, f"{name} does not declare which {API} it requires: add it to its dependencies"
        )

    status = replace(status, api=str(required.specifier) or "any")
    ours = _api_version()
    if not required.specifier.contains(ours, prereleases=True):
        reason = (
            f"{name} requires {API}{required.specifier}, and {ours} is installed: install a version of it for this API"
        )
        return status.became(PluginState.INCOMPATIBLE, reason)
    return status


def declared_keys(entry: EntryPoint, group: NeededBy) -> list[str]:
    """Return the settings keys of those of an entry point's plugins that are in a group, from metadata alone.

    A distribution declares each with the key as the name, and the same value as ``entry``.
    """
    declared = entry.dist.entry_points.select(group=group) if entry.dist else ()
    return [marker.name for marker in declared if marker.value == entry.value]


def blocked_reason(entry: EntryPoint) -> str:
    """Return what is lost by blocking a plugin. It is never imported, so only its package can describe it."""
    reason = "it is listed in blockedPlugins, so the agent and the controller run without it"
    summary = _metadata(entry.dist).summary if entry.dist else ""
    return f"{reason} ({summary})" if summary else reason


def _distribution(entry: EntryPoint) -> tuple[str, str]:
    if entry.dist is None:
        return "", ""
    metadata = _metadata(entry.dist)
    return metadata.name, metadata.version


@dataclass(frozen=True, slots=True)
class _Metadata:
    name: str
    version: str
    requires: Sequence[str]
    summary: str


@functools.lru_cache
def _metadata(distribution: Distribution) -> _Metadata:
    """Return a distribution's metadata, cached because each access would parse the file again, with the README in it.

    A new scan has new ``Distribution`` objects, and so reads it again.
    """
    fields = distribution.metadata
    requires = fields.get_all("Requires-Dist") or distribution.requires or ()
    return _Metadata(fields["Name"] or "", fields["Version"] or "", requires, "".join(fields.get_all("Summary") or ()))


@functools.cache
def _api_version() -> str:
    return importlib.metadata.version(API)


def _api_range(entry: EntryPoint) -> Requirement | None:
    """Return the distribution's requirement on the plugin API, if any. Raises ``InvalidRequirement``.

    One that applies only with an extra, or only on another platform, does not count.
    """
    requires = _metadata(entry.dist).requires if entry.dist is not None else ()
    for requirement in map(Requirement, requires):
        applies = requirement.marker is None or requirement.marker.evaluate({"extra": ""})
        if applies and canonicalize_name(requirement.name) == API:
            return requirement
    return None
