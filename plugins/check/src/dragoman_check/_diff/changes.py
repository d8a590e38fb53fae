"""Lists the settings that change for a group of nodes, for ``dragoman config diff``.

It compares the merged settings before and after. Pools and *entries*, the items in a manager's lists, are compared one
by one and not as whole lists. A *layer* is one source of settings. From lowest to highest, the layers are the defaults,
the files, the NodeConfig and the environment.

A ``Merged`` is one node's settings. Its ``loaded`` is the result of merging the layers, and its ``composition`` has
what the ConfigFragments add to that.
"""

from collections.abc import Iterator, Mapping, Sequence
from typing import Any, NamedTuple

from dragoman.settings import list_items
from dragoman.settings.environment import LAYER_PREFIX
from dragoman.settings.installed import MANAGER_PART
from dragoman.settings.kinds import NODE_CONFIG
from dragoman.settings.layers import DEFAULTS, Path, Stack
from dragoman.settings.loading import merged
from dragoman.settings.redaction import hide_credentials
from dragoman_check._diff.nodes import Merged
from dragoman_check._diff.report import Group, Overridden, Setting
from dragoman_hookspecs import Descriptor, JsonObject, json_key
from dragoman_kit import schema
from dragoman_kit.json_access import object_at
from dragoman_kit.redaction import redact_text
from dragoman_kit.schema import dotted


class _Difference(NamedTuple):
    """A value that differs. None stands for a value that is not set."""

    path: Path
    item: str
    """The label of a pool or entry in the list at ``path``, or "" if the whole value differs."""
    before: Any
    after: Any


def compare(before: Merged, after: Merged, plugins: Sequence[Descriptor]) -> Group:
    """Return what differs, as a group without nodes."""
    group = Group(
        overridden=list(_overridden(before, after)), problems=list(map(redact_text, _problems(before, after)))
    )
    restart_keys = set(map(json_key, after.loaded.settings.need_restart(before.loaded.settings)))
    # An entry or pool of a fragment is in no layer, so the fragment's title is shown in place of a layer's name.
    titles_of_present = _fragment_origins(after)
    titles_of_removed = {key: f"without {title}" for key, title in _fragment_origins(before).items()}

    for path, item, old, new in _differences(_values(before), _values(after)):
        titles = titles_of_removed if new is None else titles_of_present
        fragment = titles.get((path, item))
        setting = Setting(
            path=f"{dotted(path)}[{item}]" if item else dotted(path),
            before=_redacted(path, old, plugins),
            after=_redacted(path, new, plugins),
            layer=fragment or _layer(after, path),
            needs_restart=path[0] in restart_keys,
        )
        group.settings.append(setting)

        if item and new is None:  # an entry or a pool is removed
            if path[0] == MANAGER_PART:
                group.removed_entries.append(f"{path[1]} {item}")
            else:
                group.removed_pools.append(item)
    return group


def _values(node: Merged) -> JsonObject:
    """Return a node's settings, including the pools that its fragments add."""
    added = {pool.name: schema.encode(pool) for entry in node.composition.added.values() for pool in entry.pools}
    values = node.values()
    return values | {"pools": [*values["pools"], *added.values()]}


def _differences(before: Any, after: Any, path: Path = ()) -> Iterator[_Difference]:
    """Yield the smallest parts that differ: the keys of mappings, and the items of the lists of pools and entries."""
    if before == after:
        return

    parts: list[_Difference] = []
    if isinstance(before, Mapping | None) and isinstance(after, Mapping | None):
        old, new = before or {}, after or {}
        for key in sorted({*old, *new}):
            parts += _differences(old.get(key), new.get(key), (*path, key))
    elif list_items.offers_devices(path) and isinstance(before, list | None) and isinstance(after, list | None):
        old = {list_items.label(item): item for item in before or ()}
        new = {list_items.label(item): item for item in after or ()}
        labels = [label for label in {**old, **new} if old.get(label) != new.get(label)]
        parts = [_Difference(path, label, old.get(label), new.get(label)) for label in labels]
    yield from parts or [_Difference(path, "", before, after)]


def _layer(node: Merged, path: Path) -> str:
    layer = node.loaded.origins.get(dotted(path), DEFAULTS)
    return node.origin if layer == NODE_CONFIG else layer


def _fragment_origins(node: Merged) -> dict[tuple[Path, str], str]:
    """Return the title of the fragment that adds each entry and pool, by the path of its list and its name."""
    origins: dict[tuple[Path, str], str] = {}
    for added in node.composition.added.values():
        entry = added.entry
        list_path = (MANAGER_PART, entry.manager.settings_key, entry.key)
        origins[list_path, entry.name] = added.fragments[0].title
        for fragment in added.fragments:
            origins |= {(("pools",), pool.name): fragment.title for pool in fragment.pools}
    return origins


def _overridden(before: Merged, after: Merged) -> Iterator[Overridden]:
    """Yield the edits that a higher layer hides."""
    in_files = _differences(merged(Stack(before.files.layers)), merged(Stack(after.files.layers)))
    in_config = _differences(object_at(before.node_config, "spec"), object_at(after.node_config, "spec"))
    effective = {difference.path for difference in _differences(before.loaded.raw, after.loaded.raw)}
    # An edit is hidden if the merged value does not change, and comes from a layer above the edited one.
    # ``LAYER_PREFIX`` begins the names of the environment's layers.
    for edits, higher in ((in_files, (NODE_CONFIG, LAYER_PREFIX)), (in_config, (LAYER_PREFIX,))):
        for path in sorted({edit.path for edit in edits} - effective):
            if after.loaded.origins.get(dotted(path), "").startswith(higher):
                yield Overridden(path=dotted(path), layer=_layer(after, path))


def _problems(before: Merged, after: Merged) -> Iterator[str]:
    """Yield the layers and fragments that the agent would newly refuse."""
    if after.rejection and after.rejection != before.rejection:
        yield f"the agent rejects a layer, and keeps its last good version: {after.rejection}"
    known = {fragment.name: faults for fragment, faults in before.composition.left_out.items()}
    for fragment, faults in after.composition.left_out.items():
        if known.get(fragment.name) != faults:
            yield f"{fragment.title} is left out: {'; '.join(map(str, faults))}"


def _redacted(path: Path, value: Any, plugins: Sequence[Descriptor]) -> Any:
    """Hide the secrets in a value. Any key on the path to it may mark it as a secret."""
    if value is None:
        return None
    for key in reversed(path):
        value = {key: value}
    value = hide_credentials(value, plugins)
    for _ in path:
        (value,) = value.values()
    return value
