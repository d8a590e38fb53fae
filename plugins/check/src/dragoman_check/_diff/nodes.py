"""Works out the settings that each node runs with, before or after a change, for ``dragoman config diff``.

All nodes share the chart's files and environment, and differ only in their NodeConfig and fragments (``Layers``). So
the settings are merged once for each group of alike nodes, with the agent's own functions.
"""

import json
from collections.abc import Iterable, Iterator, Mapping
from dataclasses import dataclass, replace
from typing import Final, NamedTuple

from dragoman.plugins.blocked import is_blocked
from dragoman.reload.fragments.composition import Composition, compose
from dragoman.reload.fragments.fragment import Fragment, essentials, of_drop_in, parse
from dragoman.settings import Loaded
from dragoman.settings.installed import Installed
from dragoman.settings.kinds import NODE_CONFIG, NODE_CONFIGS
from dragoman.settings.layers import Stack
from dragoman.settings.loading import Files, merged
from dragoman.settings.verdict import evaluate, only
from dragoman_check._diff.proposal import by_name
from dragoman_check._diff.release import AGENT, Release
from dragoman_hookspecs import JsonObject, ObjectReader, PlannedNodeConfig
from dragoman_kit.commands import kinds

type Labels = Mapping[str, str]
_NO_FILES: Final = Files(())


class Layers(NamedTuple):
    """The settings that set a node apart from others. Nodes with equal ``Layers`` form a group."""

    spec: str | None
    """The ``spec`` of its NodeConfig as JSON, or None if it has none."""
    origin: str
    """What messages call that NodeConfig, such as the ClusterConfig that it comes from."""
    fragments: tuple[Fragment, ...]
    """The fragments that select the node."""

    @property
    def node_config(self) -> JsonObject | None:
        """A NodeConfig with this spec, without a name."""
        return None if self.spec is None else {"kind": NODE_CONFIG, "spec": json.loads(self.spec)}


@dataclass(frozen=True, slots=True, kw_only=True)
class Merged:
    """The settings that an agent runs with, and the layers that they come from."""

    loaded: Loaded
    """The settings without the fragments."""
    composition: Composition
    """The result of adding the fragments."""
    fragments: tuple[Fragment, ...]
    files: Files
    """The files that the agent has accepted."""
    node_config: JsonObject | None
    """The NodeConfig that the agent has accepted."""
    origin: str
    """What messages call the NodeConfig's layer."""
    rejection: str
    """Why the agent has not accepted the newest files or NodeConfig; empty if it has."""

    def values(self) -> JsonObject:
        """Return all settings, with the defaults and the entries of fragments."""
        return replace(self.loaded, settings=self.composition.settings).effective()


class State:
    """The layers of all nodes, either now or after the change. Raises ``DragomanError``.

    ``release`` has the chart's files and environment. ``planned`` are the NodeConfigs that controllers would write,
    which replace those in ``objects``.
    """

    def __init__(
        self, release: Release, objects: ObjectReader, planned: Iterable[PlannedNodeConfig], installed: Installed
    ) -> None:
        self.release = release
        self._installed = installed
        self._source = release.source(AGENT, installed)
        self._node_configs: dict[str, tuple[str | None, str]] = {}
        """By node, the spec of its NodeConfig as JSON, and what messages call that NodeConfig."""
        self._fragments: list[Fragment] = []

        # NodeConfigs and fragments count only if the files do not block the built-in that reads them.
        blocked = only(merged(Stack(release.files.layers)), "blockedPlugins").blocked_plugins
        if not is_blocked("builtin.node_config", blocked):
            for node, body in by_name(objects, NODE_CONFIGS).items():
                self._node_configs[node] = _text(body.get("spec") or {}), NODE_CONFIG
            self._node_configs |= {config.node: (_text(config.spec), config.origin) for config in planned}
        if not is_blocked("builtin.fragments", blocked):
            stored = by_name(objects, kinds.CONFIG_FRAGMENTS).values()
            sources = [*map(of_drop_in, release.files.fragments), *map(essentials, stored)]
            self._fragments = sorted((parse(source, installed) for source in sources), key=lambda parsed: parsed.age)

        self._label_keys = sorted(set(_label_keys(self._fragments)))
        """The labels that any fragment's selector reads."""
        self._selected: dict[tuple[str | None, ...], tuple[Fragment, ...]] = {}
        """A cache of the fragments that select a node, by the node's values of ``_label_keys``."""

    def layers(self, node: str, labels: Labels) -> Layers:
        """Return a node's own layers. Selectors run once for all nodes that agree in the labels which they read."""
        key = tuple(map(labels.get, self._label_keys))
        if key not in self._selected:
            self._selected[key] = tuple(fragment for fragment in self._fragments if fragment.selector.matches(labels))
        spec, origin = self._node_configs.get(node, (None, NODE_CONFIG))
        return Layers(spec, origin, self._selected[key])

    def merge(self, layers: Layers, running: Merged | None = None) -> Merged:
        """Merge a node's settings as its agent would. ``running`` are those that the agent has before the change.

        The agent accepts or rejects the files and the NodeConfig separately, and keeps the old version of whichever it
        rejects. So the four combinations are tried, the newest first.
        """
        old_files, old_config = (running.files, running.node_config) if running else (_NO_FILES, None)
        new_files, new_config = self.release.files, layers.node_config
        in_force = [running.loaded.raw] if running else []

        rejection = ""
        attempts = (new_files, new_config), (new_files, old_config), (old_files, new_config), (old_files, old_config)
        for files, node_config in attempts:
            verdict = evaluate(self._source, files, node_config, self._installed, in_force)
            if not verdict.faults:
                break
            rejection = rejection or "; ".join(map(str, verdict.faults))

        loaded = verdict.accepted()
        return Merged(
            loaded=loaded,
            composition=compose(loaded.settings, layers.fragments),
            fragments=layers.fragments,
            files=files,
            node_config=node_config,
            origin=layers.origin,
            rejection=rejection,
        )


def _text(spec: JsonObject | None) -> str | None:
    return None if spec is None else json.dumps(spec, sort_keys=True)


def _label_keys(fragments: Iterable[Fragment]) -> Iterator[str]:
    for fragment in fragments:
        yield from fragment.selector.match_labels
        yield from (condition.key for condition in fragment.selector.match_expressions)
