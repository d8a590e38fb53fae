"""Identifies the items of a list in the settings, so that a changed item is not reported as a dropped one.

The items are device pools, or the entries of a manager, such as one macvlan parent. Lists are merged before any plugin
has read them, so an item is identified by convention: by its ``name``, else by the links that it names or selects,
else by all of its values that are neither numbers nor booleans.
"""

import json
from collections.abc import Mapping, Sequence
from typing import Any

from dragoman.settings.installed import MANAGER_PART
from dragoman_kit.redaction import redact


def offers_devices(path: Sequence[str]) -> bool:
    """Return whether a list at this path holds pools, or the entries of a manager."""
    # A manager's list has the path deviceManagerConfigs.MANAGER.LIST.
    return tuple(path) == ("pools",) or (len(path) == 3 and path[0] == MANAGER_PART)


def label(item: Any) -> str:
    """Return the text that identifies an item, such as ``storage`` or ``parentIfName=eth1``."""
    if not isinstance(item, Mapping):
        return _text(redact(item))
    if item.get("name"):
        return _text(item["name"])
    # Keys such as ``parentIfName`` name links. A boolean is an int too, so the second test leaves out both.
    links = {key: value for key, value in item.items() if value and (key.endswith("Name") or key == "selectors")}
    non_numeric = {key: value for key, value in item.items() if not isinstance(value, int | float)}
    identifying = redact(links or non_numeric or item)
    return ",".join(f"{key}={_text(value)}" for key, value in sorted(identifying.items())) or "{}"


def dropped(lower: Sequence[Any], upper: Sequence[Any]) -> list[Any]:
    """Return the items that are lost when the list ``upper``, from a later source of settings, replaces ``lower``."""
    kept = set(map(label, upper))
    return [item for item in lower if label(item) not in kept]


def _text(value: Any) -> str:
    return value if isinstance(value, str) else json.dumps(value, sort_keys=True)
