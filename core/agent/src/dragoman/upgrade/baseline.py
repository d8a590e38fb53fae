"""Decides whether a new agent would serve the node worse than the old one does.

The *baseline* is what the old agent reports about itself. A problem that both agents have does not block an upgrade.
"""

from collections import defaultdict
from collections.abc import Collection, Iterator, Mapping, Sequence
from dataclasses import dataclass, field

import msgspec

from dragoman.settings import Settings
from dragoman.status import blocked_in_use
from dragoman_kit.reports import ReportedProblem

FIX_OR_ROLL_BACK = "remove that cause, or roll the update back; the old agent goes on serving"

_WORKING = frozenset({"loaded", "disabled", "degraded"})
"""The states of a plugin that could be loaded."""
_NODE_KINDS = frozenset({"manager", "link", "provider", "writer", "service"})
"""The kinds of plugin that run on the node."""
_PATH_OF = {
    "RuntimeDisconnected": "nriSocket",
    "NotRegistered": "kubeletRoot",
    "CdiDirNotRead": "cdiDir",
    "CdiUnverified": "runtimeSocket",
}
"""By a problem's reason, the key in the settings' ``paths`` that can cause it."""
_RUNTIME_VERDICTS = frozenset({"CdiDirNotRead", "CdiUnverified"})
"""Problems that depend only on the runtime and a path.

An old agent with the same path has them too, even if its release does not check for them.
"""


@dataclass(frozen=True, slots=True, kw_only=True)
class KnownPlugin:
    """A row of ``dragoman plugins``. ``kind``, the types and the key are empty if the plugin was not imported.

    An entry point with several descriptors, its *parts*, has a row for each.
    """

    name: str
    state: str
    distribution: str = ""
    kind: str = ""
    type: str = ""
    parameter_type: str = ""
    settings_key: str = ""
    reason: str = ""

    @property
    def any_type(self) -> str:
        """The type of a manager, a link plugin or an address provider. Other kinds have none."""
        return self.type or self.parameter_type


@dataclass(frozen=True, slots=True, kw_only=True)
class Baseline:
    """How the old agent serves the node."""

    driver: str = ""
    ready: bool = True
    reasons: frozenset[str] = frozenset()
    """The reasons of its problems."""
    need_restart: Sequence[str] = ()
    """The keys of changed settings that it has read, and would apply only after a restart."""
    paths: Mapping[str, str | None] | None = None
    """Its settings ``paths``, or None if it does not report its settings."""
    plugins: Sequence[KnownPlugin] = ()
    offering: frozenset[str] = field(default_factory=frozenset)
    """The types of the managers that have published devices."""
    holding: Mapping[str, Collection[str]] = field(default_factory=dict)
    """By the type of each manager that has prepared devices, what messages call their pods."""

    def shares(self, problem: ReportedProblem, moved: frozenset[str]) -> bool:
        """Return whether the old agent has this problem of the new one too.

        ``moved`` has the keys of ``paths`` whose values differ between the agents.
        """
        if problem.reason == "CdiDisabled":
            return True  # this is a setting of the runtime, which is the same for both agents
        if _PATH_OF.get(problem.reason) in moved:
            return False  # the new agent's changed path may be the cause
        if problem.reason in self.reasons:
            return True
        return problem.reason in _RUNTIME_VERDICTS and self.paths is not None


def _is_used(plugin: KnownPlugin, old: Baseline) -> bool:
    """Return whether the node uses a plugin. A manager is unused if it has no published or prepared device."""
    return plugin.kind != "manager" or plugin.type in old.offering or plugin.type in old.holding


def lost_plugins(old: Baseline, plugins: Sequence[KnownPlugin], settings: Settings) -> Iterator[ReportedProblem]:
    """Find plugins that work in the old agent, and that the node needs but the new agent cannot use.

    ``plugins`` and ``settings`` are the new agent's, here and in the following functions.
    """
    holders_of_blocked: dict[KnownPlugin, set[str]] = defaultdict(set)
    for before in old.plugins:
        if before.state not in _WORKING or before.kind not in _NODE_KINDS:
            continue

        successors = _successors(before, old, plugins)
        has_working_part = any(new.name == before.name and new.state in _WORKING for new in plugins)
        if any(new.state in _WORKING for new in successors) or _is_dispensable(before, has_working_part):
            continue

        broken = next(iter(successors or _unimported(before, plugins)), None)
        if broken is None:
            # An image may leave out the package of a service, such as one that only warns.
            if _is_used(before, old) and before.kind != "service":
                yield _not_installed(before, has_working_part)
        elif broken.state != "blocked":
            message = f"plugin {before.name} cannot be loaded: {broken.reason}"
            yield ReportedProblem(reason="PluginLost", message=message, advice="correct its settings or the image")
        elif before.type in old.holding:
            holders_of_blocked[broken].update(old.holding[before.type])

    for blocked, holders in holders_of_blocked.items():
        in_use = blocked_in_use.problem(blocked.name, blocked.distribution, holders, settings)
        # Under its own reason, it would pass as a problem that both agents have.
        yield msgspec.structs.replace(in_use, reason="PluginLost")


def _successors(before: KnownPlugin, old: Baseline, plugins: Sequence[KnownPlugin]) -> list[KnownPlugin]:
    """Return the new agent's imported plugins that take the place of this one, from whichever package.

    They have its kind, and its type or else its settings key. So the provider ``cni`` never stands in for ``pool``,
    although both are parts of the entry point ``addresses``.
    """
    of_kind = [new for new in plugins if new.kind == before.kind]
    of_type = [new for new in of_kind if before.any_type and new.any_type == before.any_type]
    # Prepared devices are recorded under their manager's type, so no other type can free them.
    if of_type or before.type in old.holding:
        return of_type

    # Parts of one entry point may share a key. A part that the old agent has too is not this one under a new name.
    others = {(other.kind, other.settings_key, other.any_type) for other in old.plugins}
    others.discard((before.kind, before.settings_key, before.any_type))
    unmatched = [new for new in of_kind if (new.kind, new.settings_key, new.any_type) not in others]
    of_key = [new for new in unmatched if new.settings_key == before.settings_key]
    if of_key or before.any_type:
        return of_key
    # A writer or a service has no type by which to recognise it once its key has changed.
    return [new for new in unmatched if new.name == before.name]


def _unimported(before: KnownPlugin, plugins: Sequence[KnownPlugin]) -> list[KnownPlugin]:
    """Return the new agent's plugins that were not imported and may contain this one, the likeliest first."""
    # The state "not-available" marks a section of the settings, and no plugin.
    unimported = [new for new in plugins if not new.kind and new.state != "not-available"]
    by_name = [new for new in unimported if new.name == before.name]
    # The plugins of an image that was refused have no entry points, and are known only by their package.
    return by_name or [new for new in unimported if before.distribution and new.distribution == before.distribution]


def _is_dispensable(before: KnownPlugin, has_working_part: bool) -> bool:
    """Return whether a plugin that is disabled may break or vanish.

    A single part of an entry point cannot be blocked, so disabling is the only way to do without it.
    """
    if before.state != "disabled" or before.kind == "manager":
        return False
    return has_working_part or before.kind == "service"


def _not_installed(before: KnownPlugin, has_working_part: bool) -> ReportedProblem:
    message = f"plugin {before.name} is not installed"
    advice = f"use an image with {before.distribution}; to remove the plugin, disable it in an earlier upgrade"
    if has_working_part:
        message = f"plugin {before.name} no longer has its part {before.any_type or before.settings_key}"
        advice = f"use a version of {before.distribution} that has it, or disable that part and delete its pods first"
    return ReportedProblem(reason="PluginLost", message=message, advice=advice)


def broken_images(
    old: Baseline, plugins: Sequence[KnownPlugin], from_images: Collection[str]
) -> Iterator[ReportedProblem]:
    """Find plugins that the chart names by image and that do not load, unless they fail alike in the old agent."""
    for plugin in plugins:
        is_broken = plugin.state not in {*_WORKING, "blocked"}
        is_same_in_old_agent = plugin in old.plugins
        if plugin.distribution in from_images and is_broken and not is_same_in_old_agent:
            message = f"plugin {plugin.name} cannot be loaded: {plugin.reason}"
            yield ReportedProblem(reason="PluginLost", message=message, advice="correct its settings or its image")


def failing_plugins(old: Baseline, plugins: Sequence[KnownPlugin]) -> Iterator[ReportedProblem]:
    """Find plugins that do not start or scan in the new agent, although the node uses them in the old one."""
    for plugin in plugins:
        if plugin.state != "degraded":
            continue

        predecessors = [before for before in old.plugins if plugin in _successors(before, old, plugins)]
        # A new part counts if the node uses the rest of its entry point.
        predecessors = predecessors or [before for before in old.plugins if before.name == plugin.name]
        if any(before.state in {"loaded", "disabled"} and _is_used(before, old) for before in predecessors):
            message = f"plugin {plugin.name} fails: {plugin.reason}"
            yield ReportedProblem(reason="PluginFailing", message=message, advice=FIX_OR_ROLL_BACK)
