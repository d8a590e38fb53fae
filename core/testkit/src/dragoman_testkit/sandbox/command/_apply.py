"""Writes objects for ``dragoman sandbox apply``, with a three-way merge as in ``kubectl apply``.

Fields that the cluster has set are kept, because only what was applied before can be removed.
"""

from collections.abc import Callable, Mapping
from typing import Any

from dragoman_hookspecs import JsonObject
from dragoman_testkit.sandbox.apiserver import ApiServer, StatusError


class Applier:
    """Creates and changes objects. A field that was applied before and is now left out is removed."""

    def __init__(self, api: ApiServer) -> None:
        self._api = api
        self._applied: dict[str, JsonObject] = {}
        """The manifest that was last applied, by the UID of the object."""

    def write(
        self, obj: JsonObject, plural: str, namespace: str, admit: Callable[[JsonObject], JsonObject] = lambda obj: obj
    ) -> str:
        """Return "created", "changed" or "unchanged". ``admit`` alters only a new object. Raises ``StatusError``."""
        try:
            created = self._api.create(admit(obj), namespace)
        except StatusError as error:
            if error.reason != "AlreadyExists":
                raise
            return self._change(obj, plural, namespace)
        self._applied[created["metadata"]["uid"]] = obj
        return "created"

    def _change(self, obj: JsonObject, plural: str, namespace: str) -> str:
        live = self._api.get(plural, obj["metadata"]["name"], namespace)
        uid, version = live["metadata"]["uid"], live["metadata"]["resourceVersion"]
        before = self._applied.get(uid, {})
        merged = _merged(live, before, obj)
        if obj["kind"] == "Pod" and obj["spec"] == before.get("spec"):
            # kubectl merges a pod's lists by name, and so keeps the entries that admission added.
            merged["spec"] = live["spec"]

        changed = self._api.update(merged)
        self._applied[uid] = obj
        return "unchanged" if changed["metadata"]["resourceVersion"] == version else "changed"


def _merged(live: Mapping[str, Any], before: Mapping[str, Any], desired: Mapping[str, Any]) -> JsonObject:
    """Merge ``desired`` into ``live``, and remove the keys that only ``before`` has. Lists are replaced."""
    kept = {key: value for key, value in live.items() if key in desired or key not in before}
    return kept | {key: _value(live.get(key), before.get(key), value) for key, value in desired.items()}


def _value(live: Any, before: Any, desired: Any) -> Any:
    if not isinstance(live, Mapping) or not isinstance(desired, Mapping):
        return desired
    return _merged(live, before if isinstance(before, Mapping) else {}, desired)
