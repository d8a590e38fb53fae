"""Supplies Kubernetes objects to explainers, the functions with which plugins add causes to a report.

The *store* has the objects that ``dragoman explain`` has already read, from the cluster or from files. Most questions
need nothing beyond it, so the cluster is asked only on demand.
"""

from collections.abc import Callable, Sequence

from dragoman_explain._model.store import CLUSTER, PLURALS, Key, Store
from dragoman_hookspecs import JsonObject, ObjectKind, ObjectReader


class Objects:
    """An ``ObjectReader`` that combines the store with the cluster, and caches each list.

    ``namespace`` is the default for objects in files that name none.
    """

    def __init__(self, store: Store, cluster: Callable[[], ObjectReader], namespace: str) -> None:
        self._store = store
        self._cluster = cluster
        self._namespace = namespace
        self._read: dict[tuple[ObjectKind, str], Sequence[JsonObject] | None] = {}

    def list(self, kind: ObjectKind, namespace: str = "") -> Sequence[JsonObject] | None:
        """Return the objects, or None if they are unknown. Raises ``DragomanError``."""
        key = kind, namespace if kind.namespaced else ""
        if key not in self._read:
            self._read[key] = self._merged(*key)
        return self._read[key]

    def was_listed(self, body: JsonObject) -> bool:
        """Return whether an explainer has asked for an object's kind."""
        return any(kind.kind == body["kind"] for kind, _ in self._read)

    def _merged(self, kind: ObjectKind, namespace: str) -> Sequence[JsonObject] | None:
        """Return the cluster's objects of a kind, replaced or supplemented by those in the store."""
        store = self._store
        stored = self._stored(kind, namespace)
        is_listed = store.listed.get((kind.kind, "")) or store.listed.get((kind.kind, namespace))
        if store.from_files:
            # If the files have no object of the kind, it is unknown whether any exists.
            fetched: Sequence[JsonObject] | None = () if stored else None
        elif is_listed and not self._is_partial(kind, namespace):
            fetched = ()  # the store has them all
        else:
            fetched = self._cluster().list(kind, namespace)
        if fetched is None or not stored:
            return fetched

        merged = {(obj["metadata"].get("namespace"), obj["metadata"]["name"]): obj for obj in (*fetched, *stored)}
        return [obj for (own_namespace, _), obj in merged.items() if namespace in ("", own_namespace)]

    def _is_partial(self, kind: ObjectKind, namespace: str) -> bool:
        """Return whether the store has only a part of the kind, so that the cluster must be asked for the whole."""
        has_all_pods = kind.kind == "Pod" and self._store.knows_pod(Key("Pod", namespace, ""))
        return kind.kind in self._store.partial and not has_all_pods

    def _stored(self, kind: ObjectKind, namespace: str) -> Sequence[JsonObject]:
        """Return the store's objects of a kind, each with its namespace filled in."""
        group = kind.api_version.rpartition("/")[0]
        # The kinds in PLURALS are those that the command itself reads. The store keeps all other kinds in ``others``.
        stored = [manifest for _, manifest in self._store.of_kind(kind.kind)] if kind.kind in PLURALS else []
        if self._is_partial(kind, namespace):
            # The cluster's objects will be fetched whole, so keep only those from the user's files.
            stored = [manifest for manifest in stored if manifest.source != CLUSTER]

        objects = []
        for manifest in (*stored, *self._store.others):
            match manifest.body:
                case {"apiVersion": version, "kind": kind.kind, "metadata": {"name": str()} as metadata} if (
                    version.rpartition("/")[0] == group
                ):
                    own = {"namespace": str(metadata.get("namespace") or self._namespace)} if kind.namespaced else {}
                    plain = {key: value for key, value in metadata.items() if key != "namespace"}
                    objects.append({**manifest.body, "metadata": plain | own})
        return objects
