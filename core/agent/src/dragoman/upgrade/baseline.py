"""Decides whether a new agent would serve the node worse than the old one does.

The *baseline* is what the old agent reports about itself. A problem that both agents have does not block an upgrade.
"""

from collections.abc import Collection, Iterator, Mapping, Sequence
from dataclasses import dataclass, field

from dragoman_kit.reports import ReportedProblem

BLOCKED = "UpgradeBlocked"
"""The reason under which both agents report that the new one does not take over."""
FIX_OR_ROLL_BACK = "remove that cause, or roll the update back; the old agent goes on serving"

_WORKING = frozenset({"loaded", "disabled", "degraded"})
"""The states of a plugin that could be loaded."""
_NODE_KINDS = frozenset({"manager", "link", "provider", "writer"})
"""The kinds of plugin that work on the node's devices."""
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
    """A row of ``dragoman plugins``. ``kind`` and ``type`` are empty if the plugin was not imported."""

    name: str
    state: str
    distribution: str = ""
    kind: str = ""
    type: str = ""
    reason: str = ""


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
    holding: frozenset[str] = field(default_factory=frozenset)
    """The types of the managers that have prepared devices."""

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
    return plugin.kind != "manager" or plugin.type in old.offering | old.holding


def lost_plugins(old: Baseline, plugins: Sequence[KnownPlugin]) -> Iterator[ReportedProblem]:
    """Find plugins that work in the old agent, and that the node needs but the new agent cannot use.

    ``plugins`` are the new agent's, here and in the following functions.
    """
    for before in old.plugins:
        if before.state not in _WORKING or before.kind not in _NODE_KINDS:
            continue

        successors = _successors(before, plugins)
        if any(new.state in _WORKING and new.type == before.type for new in successors):
            continue

        # The state "not-available" means that the plugin is not installed.
        broken = next((new for new in successors if new.state not in {*_WORKING, "not-available"}), None)
        if broken is None:
            needed = _is_used(before, old)
            what = "is not installed"
            advice = f"use an image with {before.distribution}; to remove the plugin, disable it in an earlier upgrade"
        elif broken.state == "blocked":
            needed = before.type in old.holding
            what = "is blocked, but pods hold its devices"
            advice = "take it out of blockedPlugins, or drain the node"
        else:
            needed = True
            what = f"cannot be loaded: {broken.reason}"
            advice = "correct its settings or the image"
        if needed:
            yield ReportedProblem(reason="PluginLost", message=f"plugin {before.name} {what}", advice=advice)


def _successors(before: KnownPlugin, plugins: Sequence[KnownPlugin]) -> list[KnownPlugin]:
    """Return the new agent's plugins that may be this plugin of the old agent."""
    # The type counts too, because a manager may have moved to an entry point of another name.
    successors = [new for new in plugins if new.name == before.name or (before.type and new.type == before.type)]
    # The plugins of an image that was refused have no entry points, and are known only by their package.
    if before.distribution:
        successors += [new for new in plugins if new.distribution == before.distribution and not new.kind]
    return successors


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
    used = {before.name for before in old.plugins if before.state in {"loaded", "disabled"} and _is_used(before, old)}
    for plugin in plugins:
        if plugin.state == "degraded" and plugin.name in used:
            message = f"plugin {plugin.name} fails: {plugin.reason}"
            yield ReportedProblem(reason="PluginFailing", message=message, advice=FIX_OR_ROLL_BACK)
