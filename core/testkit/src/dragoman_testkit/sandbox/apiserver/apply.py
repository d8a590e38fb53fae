"""The fake API server's patches: merge patch, part of JSON patch, and as much of server-side apply as DRA drivers use.

An apply merges a claim's ``status.devices`` by their map key. ``managedFields`` records which entries each field
manager applied, so that an entry disappears when that manager leaves it out. Any other apply acts as a merge patch
that also removes the keys which its manager applied before and now leaves out. Its lists are replaced as a whole.
"""

import copy
import json
from collections.abc import Sequence
from typing import Any

from dragoman_hookspecs import JsonObject
from dragoman_testkit.sandbox.apiserver.errors import StatusError

type DeviceKey = tuple[str, str, str, str | None]
"""Driver, pool, device and share id: the map key of ``status.devices``."""


def device_key(entry: JsonObject) -> DeviceKey:
    """Return the key of an entry of ``status.devices`` or of an allocation result."""
    return entry.get("driver", ""), entry.get("pool", ""), entry.get("device", ""), entry.get("shareID") or None


def merge_patch(target: Any, patch: Any) -> Any:
    """Return the result of a JSON merge patch (RFC 7386)."""
    if not isinstance(patch, dict):
        return patch
    result = dict(target) if isinstance(target, dict) else {}
    for key, value in patch.items():
        if value is None:
            result.pop(key, None)
        else:
            result[key] = merge_patch(result.get(key), value)
    return result


def json_patch(target: JsonObject, operations: Sequence[JsonObject]) -> JsonObject:
    """Return the result of a JSON patch (RFC 6902) with test, add, replace and remove, on the keys of objects.

    >>> json_patch({"a": {"b": 1}}, [{"op": "test", "path": "/a/b", "value": 1}, {"op": "remove", "path": "/a/b"}])
    {'a': {}}
    """
    result = copy.deepcopy(target)
    for operation in operations:
        steps = str(operation.get("path")).split("/")[1:] or [""]
        *parents, key = (step.replace("~1", "/").replace("~0", "~") for step in steps)
        parent: Any = result
        for step in parents:
            parent = parent.get(step) if isinstance(parent, dict) else None

        match operation.get("op") if isinstance(parent, dict) else None:
            case "test" if parent.get(key) == operation.get("value"):
                pass
            case "remove" if key in parent:
                del parent[key]
            case "add" | "replace" as verb if verb == "add" or key in parent:
                parent[key] = operation.get("value")
            case _:
                raise StatusError(422, "Invalid", "the server rejected our request due to an error in our request")
    return result


def without_left_out(live: JsonObject, before: JsonObject, owners: Sequence[JsonObject]) -> JsonObject:
    """Remove from ``live`` what a manager applied ``before``, unless it was changed since or one of ``owners`` has it.

    >>> without_left_out({"a": 1, "b": 1, "c": 2, "d": 1}, {"a": 1, "b": 1, "c": 1}, [{"b": 1}])
    {'b': 1, 'c': 2, 'd': 1}
    """
    kept = dict(live)
    for key in before.keys() & live.keys():
        owned = [owner[key] for owner in owners if key in owner]
        if isinstance(live[key], dict) and isinstance(before[key], dict):
            kept[key] = without_left_out(live[key], before[key], [each for each in owned if isinstance(each, dict)])
            is_left_out = not kept[key]
        else:
            is_left_out = live[key] == before[key]
        if is_left_out and not owned:
            del kept[key]
    return kept


def apply_devices(current: JsonObject, patch: JsonObject, manager: str) -> JsonObject:
    """Apply ``status.devices`` of a claim for one field manager."""
    entries: list[JsonObject] = list((patch.get("status") or {}).get("devices") or ())
    _check_keys(entries)

    status = dict(current.get("status") or {})
    applied = {device_key(entry): entry for entry in entries}
    owned_alone = _owned(current, manager) - _owned_by_others(current, manager)
    # Existing entries keep their places. One that only this manager had applied, and now leaves out, is dropped.
    devices = []
    for entry in status.get("devices") or ():
        key = device_key(entry)
        if key in applied:
            devices.append(applied.pop(key))
        elif key not in owned_alone:
            devices.append(entry)
    status["devices"] = [*devices, *applied.values()]  # What remains in `applied` is new.
    if not status["devices"]:
        del status["devices"]

    metadata = {**current["metadata"], "managedFields": _managed(current, manager, entries)}
    if not metadata["managedFields"]:
        del metadata["managedFields"]
    return {**current, "metadata": metadata, "status": status}


def _check_keys(entries: list[JsonObject]) -> None:
    keys = [device_key(entry) for entry in entries]
    if len(set(keys)) != len(keys):
        raise StatusError(500, "", "failed to create typed patch object: .status.devices: duplicate entries for key")


def _owned(obj: JsonObject, manager: str) -> set[DeviceKey]:
    return _owners(obj).get(manager, set())


def _owned_by_others(obj: JsonObject, manager: str) -> set[DeviceKey]:
    return set().union(*(keys for name, keys in _owners(obj).items() if name != manager))


def _owners(obj: JsonObject) -> dict[str, set[DeviceKey]]:
    """Return the keys that each field manager has applied."""
    owners = {}
    for record in obj["metadata"].get("managedFields") or ():
        if record["operation"] == "Apply":
            # Each entry's key is written as "k:" and a JSON object.
            names = _applied(record)
            owners[record["manager"]] = {device_key(json.loads(name.removeprefix("k:"))) for name in names}
    return owners


def _applied(record: JsonObject) -> JsonObject:
    devices: JsonObject = record["fieldsV1"]["f:status"]["f:devices"]
    return devices


def _managed(obj: JsonObject, manager: str, entries: list[JsonObject]) -> list[JsonObject]:
    """Return the new ``managedFields``, in which the manager owns exactly these entries."""
    others = [other for other in obj["metadata"].get("managedFields") or () if other["manager"] != manager]
    if not entries:
        return others

    keys = []
    for entry in entries:
        key_fields = {name: entry[name] for name in ("driver", "pool", "device", "shareID") if entry.get(name)}
        keys.append(json.dumps(key_fields, separators=(",", ":")))
    record = {
        "manager": manager,
        "operation": "Apply",
        "subresource": "status",
        "fieldsType": "FieldsV1",
        "fieldsV1": {"f:status": {"f:devices": {f"k:{key}": {} for key in keys}}},
    }
    return [*others, record]
