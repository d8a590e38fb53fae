"""Decides whether a new agent would serve the node worse than the old one does.

The *baseline* is what the old agent reports about itself. A problem that both agents have does not block an upgrade.
"""

from __future__ import annotations

from collections.abc import Collection, Iterator, Mapping, Sequence
from dataclasses import dataclass, field

from dragoman.model.problems import Problem

BLOCKED = "UpgradeBlocked"
"""The reason under which both agents report that the new one does not take over."""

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
    paths: Mapping[str, str | None] | None = None
    """Its settings ``paths``, or None if it does not report its settings."""
    plugins: Sequence[KnownPlugin] = ()
    offering: frozenset[str] = field(default_factory=frozenset)
    """The types of the managers that have published devices."""
    holding: frozenset[str] = field(default_factory=frozenset)
    """The types of the managers that have prepared devices."""

    def shares(self, problem: Problem, moved: frozenset[str]) -> bool:
        """Return whether the old agent has the problem too. ``moved``: keys of ``paths`` that differ in the new one."""
        if problem.reason == "CdiDisabled":
            return True  # this is a setting of the runtime, which is the same for both agents
        if _PATH_OF.get(problem.reason) in moved:
            return False
        return problem.reason in self.reasons or (problem.reason in _RUNTIME_VERDICTS and self.paths is not None)


def lost_plugins(old: Baseline, plugins: Sequence[KnownPlugin]) -> Iterator[Problem]:
    """Find plugins that work in the old agent, and that the node needs but the new agent cannot use."""
    for before in old.plugins:
        if before.state not in _WORKING or before.kind not in _NODE_KINDS:
            continue

        # A manager may have moved to another entry point.
        successors = [new for new in plugins if new.name == before.name or (before.type and new.type == before.type)]
        # The plugins of an image that was refused have no entry points, and are known only by their package.
        successors += [
            new for new in plugins if new.distribution and new.distribution == before.distribution and not new.kind
        ]
        if any(new.state in _WORKING and new.type == before.type for new in successors):
            continue

        broken = next((new for new in successors if new.state not in {*_WORKING, "not-available"}), None)
        if broken is None:
            needed = before.type in old.offering | old.holding or before.kind != "manager"
            what = "is not installed"
            advice = f"use an image with {before.distribution}; to remove the plugin, disable it in an earlier upgrade"
        elif broken.state == "blocked":
            needed, what = before.type in old.holding, "is blocked, but pods hold its devices"
            advice = "take it out of blockedPlugins, or drain the node"
        else:
            needed, what = True, f"cannot be loaded: {broken.reason}"
            advice = "correct its settings or the image"
        if needed:
            yield Problem(reason="PluginLost", message=f"plugin {before.name} {what}", advice=advice)


def broken_images(old: Baseline, plugins: Sequence[KnownPlugin], from_images: Collection[str]) -> Iterator[Problem]:
    """Find plugins that the chart names by image and that do not load, unless they fail alike in the old agent."""
    for plugin in plugins:
        if (
            plugin.distribution in from_images
            and plugin.state not in {*_WORKING, "blocked"}
            and plugin not in old.plugins
        ):
            message = f"plugin {plugin.name} cannot be loaded: {plugin.reason}"
            yield Problem(reason="PluginLost", message=message, advice="correct its settings or its image")


def failing_plugins(old: Baseline, plugins: Sequence[KnownPlugin]) -> Iterator[Problem]:
    """Find plugins that do not start or scan in the new agent, although the node uses them in the old one."""
    used = {
        before.name
        for before in old.plugins
        if before.state in {"loaded", "disabled"}
        and (before.kind != "manager" or before.type in old.offering | old.holding)
    }
    for plugin in plugins:
        if plugin.state == "degraded" and plugin.name in used:
            yield Problem(reason="PluginFailing", message=f"plugin {plugin.name} fails: {plugin.reason}")
