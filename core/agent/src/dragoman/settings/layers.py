"""Merges layers of settings: later wins key by key, lists are replaced, null resets a key to its default.

If a list in a file contains the *marker* ``dynaconf_merge`` as an item, it extends the list of the earlier layers
instead of replacing it.

The ``Stack`` remembers which layer set each value, so that an error can name its file. It also records where a later
layer drops something of an earlier one, which is valid but often a mistake.

The values and their history are held by an object of the settings library dynaconf. Each path is one flat key there,
because dynaconf's nested keys ignore case and split at dots, and their history does not name the layer that set them.
So an object is stored as an empty placeholder, and each of its keys by itself. A list is stored as ``_Item`` objects,
which remember their layer and which dynaconf does not interpret.

``lower`` always refers to the earlier layers.
"""

import re
from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass
from typing import Any, Final

lazy from dynaconf import Dynaconf, get_history

from dragoman.settings import list_items
from dragoman.settings.errors import LayeredFault
from dragoman.settings.installed import MANAGER_PART
from dragoman.settings.losses import MERGE, Loss, ReplacedList, ignored_merges, without_markers
from dragoman.settings.unpooled import PoolChange
from dragoman_hookspecs import Fault, JsonObject
from dragoman_kit.schema import dotted

type Path = tuple[str, ...]
"""Keys from the top to a value."""
DEFAULTS: Final = "defaults"
"""Name of the layer of built-in defaults."""
KEPT_LAYER = "prepared claims"
"""Name of the layer that keeps the previous driver name while claims are prepared under it."""


@dataclass(frozen=True, slots=True)
class Layer:
    """One source of settings. ``name`` appears in messages: a path, or ``environment DRAGOMAN_X``."""

    name: str
    data: Mapping[str, Any]
    is_file: bool = True


@dataclass(frozen=True, slots=True, eq=False)
class _Item:
    """An item of a list, with the layer that set it and its index in that layer's list."""

    value: Any
    layer: str
    index: int


class Stack:
    """Layers of settings merged in order, with a record of which layer set each value."""

    def __init__(self, layers: Sequence[Layer]) -> None:
        # Turn off dynaconf's loaders, which would run Python files that the environment names. Also turn off auto_cast,
        # which would evaluate tokens in values, such as @read_file.
        self._settings = Dynaconf(dynaconf_skip_loaders=True, load_dotenv=False, auto_cast=False, dynaboxify=False)
        self._paths: dict[str, Path] = {}
        """The path that each flat key stands for."""
        self._names: dict[str, str] = {}
        """The name of each layer, by its identifier in dynaconf's history."""
        self.layers: list[Layer] = []
        self.warnings: list[str] = []
        """One for each null that drops an object or list. In YAML, a key whose body is commented out is null."""
        self.losses: list[Loss] = []
        """One for each list that lacks pools or entries of the list that it replaces, and for each ignored marker."""
        self.pool_changes: list[PoolChange] = []
        """The layers that set the pools for the devices of earlier layers."""
        for layer in layers:
            self.add(layer)

    def values(self) -> JsonObject:
        """Return the merged values. Nulls are kept, for ``without_nulls``."""
        by_path: dict[Path, Any] = {(): {}}
        for path, stored in self._items():
            value = _values(stored) if isinstance(stored, list) else stored
            parent = by_path[path[:-1]]  # parents come first
            parent[path[-1]] = value
            by_path[path] = value
        return dict(by_path[()])

    def origins(self) -> dict[str, str]:
        """Return the name of the last layer that mentions each dotted path.

        For a list with items from several layers, all of those are named, and each item gets an entry of its own.
        """
        history = get_history(self._settings, filter_callable=lambda source: source.identifier in self._names)
        layer_by_path = {}
        for change in history:
            for key in change["value"]:
                layer_by_path[dotted(self._paths[key])] = self._names[change["identifier"]]

        for path, items in self._lists():
            layers = dict.fromkeys(item.layer for item in items)
            layer_by_path[path] = ", ".join(layers) or layer_by_path[path]
            if len(layers) > 1:
                layer_by_path |= {f"{path}[{index}]": item.layer for index, item in enumerate(items)}
        return layer_by_path

    def located(self, faults: Iterable[Fault]) -> Iterator[LayeredFault]:
        """Add the layer to each error in the merged values.

        An error in a list's item also gets the index that the item has in that layer, which is what the user sees.
        """
        origins = self.origins()
        by_path: dict[str, _Item] = {}
        for path, items in self._lists():
            by_path |= {f"{path}[{index}]": item for index, item in enumerate(items)}

        for fault in faults:
            path = fault.path
            message = fault.message
            # Users who know dynaconf may try its other markers, as keys (here) or as items (below). Give them advice.
            if path.rpartition(".")[2].lower().startswith("dynaconf"):
                message += (
                    f"; remove it: objects are always merged, and in a settings file the item {MERGE} extends a list"
                )

            if item_path := _nearest(by_path, path):
                item = by_path[item_path]
                list_path = item_path.rpartition("[")[0]
                path = f"{list_path}[{item.index}]{path.removeprefix(item_path)}"
                if str(item.value).lower().startswith("dynaconf"):
                    message += f"; only the item {MERGE} extends a list, and only in a settings file"
                elif fault.path == f"{item_path}.name":
                    message += _namesake_advice(by_path, item_path)
            yield LayeredFault(path, message, origin(origins, fault.path, DEFAULTS))

    def add(self, layer: Layer) -> None:
        """Put a layer on top."""
        # Number the layers, because dynaconf's history would join those that have the same name.
        identifier = f"{len(self._names)} {layer.name}"
        self._names[identifier] = layer.name
        self.layers.append(layer)

        # A layer that sets the pools may leave the devices of earlier layers without one. Keep what is needed to check.
        if layer.data.get("pools"):
            below = self.values()
            if MANAGER_PART in below:
                self.pool_changes.append(PoolChange(layer.name, below, self.origins()))

        for path, value in walk(layer.data):
            key = _flat_key(path)
            # Dynaconf is slow to find that a key is missing, because it compares it with all others.
            lower = self._settings.get(key) if key in self._paths else None
            self._paths[key] = path
            if isinstance(value, list) and layer.is_file:
                self._record_ignored_merges(layer, path, value, lower if isinstance(lower, list) else ())

            if isinstance(value, Mapping):
                # ``walk`` yields the object's keys next.
                self._settings.set(key, {}, loader_identifier=identifier)
            elif isinstance(value, list) and isinstance(lower, list):
                items = _list_of(layer, value)
                extends = layer.is_file and MERGE in value
                if not extends and list_items.offers_devices(path):
                    self._record_loss(layer, path, list_items.dropped(_values(lower), _values(items)))
                self._settings.set(key, items, loader_identifier=identifier, merge=extends)
            else:
                if isinstance(lower, dict | list):
                    self._drop(layer, path, is_reset=value is None)
                stored = _list_of(layer, value) if isinstance(value, list) else value
                self._settings.set(key, stored, loader_identifier=identifier)

    def _drop(self, layer: Layer, path: Path, *, is_reset: bool) -> None:
        """Remove an object with all its keys, or a list. If a null causes this (``is_reset``), warn of what is lost."""
        dropped = [below for below, _ in self._items() if below[: len(path)] == path]
        # The warning names a list as a whole, and an object by its keys. An object's placeholder is always empty.
        is_filled_list = bool(self._settings.get(_flat_key(path)))
        shown = [path] if is_filled_list else [below for below in dropped if below[:-1] == path]
        if is_reset and shown:
            self._warn(layer, path, shown)
        for below in dropped:
            self._settings.unset(_flat_key(below))

    def _lists(self) -> list[tuple[str, list[_Item]]]:
        return [(dotted(path), value) for path, value in self._items() if isinstance(value, list)]

    def _items(self) -> list[tuple[Path, Any]]:
        """Return all paths, parents first, with their stored values."""
        return [(self._paths[key], value) for key, value in self._settings.as_dict().items() if key in self._paths]

    def _record_loss(self, layer: Layer, path: Path, lost: Sequence[Any]) -> None:
        if lost:
            self.losses.append(ReplacedList(path, layer.name, self.origins()[dotted(path)], lost, layer.is_file))

    def _record_ignored_merges(self, layer: Layer, path: Path, items: Sequence[Any], lower: Sequence[_Item]) -> None:
        """Record the markers in a file's list that have no effect, given the ``lower`` items of earlier layers."""
        replaced = () if MERGE in items else lower
        earlier = {list_items.label(item.value): (item.layer, item.value) for item in replaced}
        self.losses += ignored_merges(layer.name, path, items, earlier)

    def _warn(self, layer: Layer, null: Path, dropped: Sequence[Path]) -> None:
        origins = self.origins()
        names = ", ".join(f"{path} of {origins[path]}" for path in map(dotted, dropped))
        warning = f"{layer.name}: {dotted(null)} is empty (null), which resets {names}; remove the key to keep that"
        self.warnings.append(warning)


def without_nulls(data: Mapping[str, Any], known: Callable[[Path], object], base: Path = ()) -> JsonObject:
    """Drop null keys so that their default applies. A key that ``known`` denies stays, to be reported as unknown."""
    return {
        key: without_nulls(value, known, (*base, key)) if isinstance(value, Mapping) else value
        for key, value in data.items()
        if value is not None or not known((*base, key))
    }


def origin(known: Mapping[str, str], path: str, default: str) -> str:
    """Return the layer of a path, or of the nearest object around it that a layer mentions."""
    nearest = _nearest(known, path)
    return known[nearest] if nearest else default


def _nearest(known: Mapping[str, object], path: str) -> str:
    """Return the path if it is known, else its nearest known parent, else an empty string."""
    while path and path not in known:
        path = path[: max(path.rfind("."), path.rfind("["), 0)]
    return path


def _namesake_advice(items: Mapping[str, _Item], path: str) -> str:
    """Return advice for an item that repeats an earlier layer's item, as if the two would be merged; else ""."""
    namesake = _earlier_namesake(items, path)
    if namesake is None:
        return ""
    return (
        f"; {namesake.layer} has {list_items.label(items[path].value)} too, and {MERGE} adds items without "
        "merging them: change it there, or repeat the whole list without the marker"
    )


def _earlier_namesake(items: Mapping[str, _Item], path: str) -> _Item | None:
    """Return the item of an earlier layer, in the same list, that the item at this path seems meant to change."""
    item, list_path = items[path], path.rpartition("[")[0]
    for other_path, other in items.items():
        if other is item:
            break
        is_in_list = other_path.rpartition("[")[0] == list_path
        if is_in_list and other.layer != item.layer and list_items.label(other.value) == list_items.label(item.value):
            return other
    return None


def _values(items: Iterable[_Item]) -> list[Any]:
    return [item.value for item in items]


def _list_of(layer: Layer, values: Sequence[Any]) -> list[_Item]:
    """Wrap the values of a layer's list as items. A file's merge markers are left out."""
    items = []
    for index, value in enumerate(values):
        if not layer.is_file:
            items.append(_Item(value, layer.name, index))
        elif value != MERGE:
            items.append(_Item(without_markers(value), layer.name, index))
    return items


def walk(data: Mapping[str, Any], base: Path = ()) -> Iterator[tuple[Path, Any]]:
    """Yield the path and value of every key, parents first."""
    for key, value in data.items():
        path = (*base, key)
        yield path, value
        if isinstance(value, Mapping):
            yield from walk(value, path)


def _flat_key(path: Path) -> str:
    """Return a path as one key for dynaconf, such as ``/DRIVER%78;AME`` for ``driverName``.

    dynaconf turns keys into upper case. So that no two paths get the same key, every character other than a lower-case
    letter or a digit is written as ``%CODE;``.
    """
    return "".join("/" + re.sub("[^a-z0-9]", lambda match: f"%{ord(match[0])};", key) for key in path).upper()
