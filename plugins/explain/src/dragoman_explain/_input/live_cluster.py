"""Reads objects from a cluster's API server into the store, in whatever version of resource.k8s.io it serves.

A kind that the user may not list is no error: the store records it, and the answer says what is unknown.

The *store* holds the objects as JSON, and records how complete they are. A *subject* is an object that the user asks
about. A *tenant* is a user who may read only some namespaces.
"""

from collections import defaultdict
from collections.abc import Collection, Iterable, Iterator, Mapping, Sequence
from contextlib import suppress
from dataclasses import dataclass, field
from http import HTTPStatus
from typing import Final

from dragoman_explain._input import kueue
from dragoman_explain._input.release import release_of
from dragoman_explain._input.shared_parts import SharedParts
from dragoman_explain._input.workloads import owns, pods_of
from dragoman_explain._model.store import (
    ALL_WORKLOADS,
    CLUSTER,
    CUSTOM_WORKLOADS,
    GROUP,
    NAMESPACED,
    PLURALS,
    WORKLOADS,
    Key,
    Store,
    Unusable,
)
from dragoman_hookspecs import ApiRefused, Cluster, JsonObject, ObjectKind
from dragoman_kit.commands import kinds
from dragoman_kit.commands.manifests import Manifest
from dragoman_kit.commands.reader import CompactReader, Forbidden
from dragoman_kit.json_access import object_at, text_at

_OTHER_GROUPS: Final = {
    "PriorityClass": "scheduling.k8s.io/v1",
    **dict.fromkeys(("Pod", "Node", "Namespace", "Event"), "v1"),
    **WORKLOADS,
}
"""The API version of each kind that is not in resource.k8s.io."""
_MAX_BY_NAME: Final = 20
"""For more objects of one namespace, a list is faster than a request for each."""
_OF_PODS: Final = {"involvedObject.kind": "Pod"}
"""The field selector for the events that concern pods."""
_REFERENCES: Final = {
    "resourceClaimName": "ResourceClaim",
    "resourceClaimTemplateName": "ResourceClaimTemplate",
    "deviceClassName": "DeviceClass",
}
"""The fields by which one object names another, with the kind of that other object."""


@dataclass(frozen=True, slots=True)
class Live:
    """Fills a store from an API server. All methods raise ``DragomanError``."""

    cluster: Cluster
    reader: CompactReader
    _parts: SharedParts = field(default_factory=SharedParts)
    """Makes equal parts of different objects share their memory."""

    @classmethod
    def of(cls, cluster: Cluster) -> Live:
        """Return a reader for the cluster. Raises ``Unusable`` if the cluster has no DRA."""
        reader = CompactReader(cluster)
        if not reader.serves(kinds.RESOURCE_CLAIMS):
            raise Unusable(f"the cluster does not serve {GROUP}/v1, which needs Kubernetes 1.34")
        return cls(cluster, reader)

    def release(self) -> str:
        """Return the Kubernetes release whose rules the cluster follows."""
        return release_of(self.cluster.get("/version"))

    def slices(self) -> Store:
        """Return a new store with all slices. They reveal feature gates, which decide what else must be read."""
        store = Store()
        self.add_all(store, "ResourceSlice")
        return store

    def complete(self, store: Store, namespaces: Collection[str], *, everywhere: bool) -> None:
        """Add all that matters besides slices, for these namespaces.

        With ``everywhere``, all namespaces are read if the user may. For claims that is always tried, because a claim
        of any namespace can hold a device.
        """
        self.add_rules(store, namespaces)
        self.add_all(store, "Node")
        self._list_in(store, "ResourceClaim", namespaces, everywhere=True)
        self._list_in(store, "ResourceClaimTemplate", namespaces, everywhere=everywhere)
        event_namespaces = self._list_in(store, "Event", namespaces, everywhere=everywhere)
        store.lacks_events = event_namespaces == set()  # None would mean that all namespaces were listed
        self.add_pods(store, namespaces, everywhere=everywhere)

    def add_pods(self, store: Store, namespaces: Collection[str], *, everywhere: bool) -> None:
        """Add the pods of these namespaces, or of all."""
        store.pod_namespaces = self._list_in(store, "Pod", namespaces, everywhere=everywhere)

    def add_rules(self, store: Store, namespaces: Iterable[str]) -> None:
        """Add the classes, taint rules, priority classes and namespaces. These do not grow with nodes or pods."""
        for kind in ("DeviceClass", "DeviceTaintRule"):
            self.add_all(store, kind)
        self.add_all(store, "PriorityClass", optional=True)
        for name in namespaces:
            self._get(store, Key("Namespace", "", name))

    def add_named(self, store: Store, keys: Iterable[Key]) -> None:
        """Add these objects, or record that they are absent. It needs the right to list them, not to get them."""
        for (kind, namespace), names in _by_collection(key for key in keys if key not in store.objects).items():
            bodies = self._select(store, kind, namespace, "metadata.name", names)
            if bodies is not None:
                self._add(store, bodies)
                asked_for = {Key(kind, namespace, name) for name in names}
                store.absent |= {key for key in asked_for if key not in store.objects}

    def add_events(self, store: Store, pods: Iterable[Key]) -> None:
        """Add the events of these pods."""
        groups = _by_collection(pods).items()
        lists = [
            self._select(store, "Event", namespace, "involvedObject.name", names) for (_, namespace), names in groups
        ]
        store.lacks_events = all(events is None for events in lists)
        for events in lists:
            self._add(store, events or ())

    def add_pods_of(self, store: Store, workload: Key) -> None:
        """Add the pods that a workload controls."""
        store.partial.add("Pod")
        self._add(store, (pod for pod in self._read(store, "Pod", workload.namespace) or () if owns(workload, pod)))

    def add_slices_of(self, store: Store, node: str) -> None:
        """Add a node's slices, of all drivers."""
        self._add(store, self._select(store, "ResourceSlice", "", "spec.nodeName", [node]) or ())

    def add_pools(self, store: Store, driver: str, pools: Collection[str]) -> None:
        """Add the slices of these pools. Not every release can select slices by pool."""
        store.partial.add("ResourceSlice")
        slices = self._read(store, "ResourceSlice", fields={"spec.driver": driver}) or ()
        self._add(store, (body for body in slices if text_at(body, "spec", "pool", "name") in pools))

    def add_allocations(self, store: Store, namespaces: Iterable[str]) -> None:
        """Add the allocated claims that the store lacks, without their managed fields and ``status.devices``.

        If the user may not list the claims of the whole cluster, only those of ``namespaces`` are added.
        """
        store.partial.add("ResourceClaim")
        if (claims := self._read(store, "ResourceClaim")) is None:
            claims = [claim for name in namespaces for claim in self._read(store, "ResourceClaim", name) or ()]

        for claim in claims:
            metadata, status = claim["metadata"], object_at(claim, "status")
            key = Key("ResourceClaim", metadata["namespace"], metadata["name"])
            if key in store.objects:
                # Move the claim to the end, so that the store keeps the order in which the API server lists claims.
                store.objects[key] = store.objects.pop(key)
            elif status.get("allocation"):
                slim: JsonObject = claim | {
                    "metadata": metadata | {"managedFields": []},
                    "status": status | {"devices": []},
                }
                self._add(store, [slim])

    def check_right(self, store: Store, kind: str) -> None:
        """Record if the user may not list a kind in the whole cluster."""
        try:
            self.reader.first(_kind(kind), 1)
        except Forbidden:
            store.listed[kind, ""] = False

    def fetch_unlisted(self, store: Store, subjects: Iterable[Key], new: Mapping[Key, Manifest]) -> None:
        """Read the subjects and what they refer to by name, where the user may not list their kind.

        ``new`` are the subjects from files. Those are not read from the cluster, but their references are followed.
        """
        if all(store.listed.values()):
            return  # no list was refused

        pending = [*subjects, *new]
        seen = set()
        while pending:
            key = pending.pop()
            if key in seen:
                continue
            seen.add(key)
            if key not in new and store.hides(key):
                self._get(store, key)
            if manifest := new.get(key) or store.objects.get(key):
                pending += _references(manifest.body, key.namespace)

    def look_for_missing(self, store: Store, subjects: Iterable[Key]) -> None:
        """Read what explains a missing subject: a workload without pods, and its namesakes in other namespaces."""
        for key in subjects:
            if key.kind in ALL_WORKLOADS:
                if pods_of(store, key):
                    continue
                self.list_queued(store, key.namespace)
                if key.kind in CUSTOM_WORKLOADS:
                    continue  # its API version is not known, so it cannot be read
                self._get(store, key)
            if key not in store.objects:
                with suppress(ApiRefused):  # it is only a hint, and a tenant may not list other namespaces
                    objects = self.reader.require(_kind(key.kind), fields={"metadata.name": key.name})
                    store.namesakes |= {Key(key.kind, obj["metadata"]["namespace"], key.name) for obj in objects}

    def list_queued(self, store: Store, namespace: str) -> None:
        """Add Kueue's Workloads of one namespace or all, which explain the jobs that have no pods yet."""
        with suppress(ApiRefused):  # the answer about pods and claims does not depend on them
            store.others += [Manifest(CLUSTER, body) for body in self.reader.require(kueue.WORKLOADS, namespace)]

    def _list_in(self, store: Store, kind: str, namespaces: Collection[str], *, everywhere: bool) -> set[str] | None:
        """Add the objects of a kind from the whole cluster if ``everywhere`` and allowed, or else from ``namespaces``.

        Return the namespaces that could be listed, or None if the whole cluster was listed.
        """
        optional = kind == "Event"
        if everywhere and self.add_all(store, kind, optional=optional):
            return None
        return {namespace for namespace in namespaces if self.add_all(store, kind, namespace, optional=optional)}

    def add_all(self, store: Store, kind: str, namespace: str = "", *, optional: bool = False) -> bool:
        """Add a collection, and return whether it could be read. An ``optional`` one need not be served."""
        bodies = self._read(store, kind, namespace, optional=optional)
        self._add(store, bodies or ())
        return bodies is not None

    def _select(
        self, store: Store, kind: str, namespace: str, path: str, values: Collection[str]
    ) -> list[JsonObject] | None:
        """Return the objects whose field ``path`` has one of the values, or None if they cannot be read."""
        store.partial.add(kind)
        # A field selector takes only one value. For many values, list everything once and filter here.
        selections = [{path: value} for value in sorted(values)] if len(values) <= _MAX_BY_NAME else [{}]
        selected: list[JsonObject] = []
        for fields in selections:
            if (bodies := self._read(store, kind, namespace, fields=fields, optional=True)) is None:
                return None
            selected += (body for body in bodies if text_at(body, *path.split(".")) in values)
        return selected

    def _read(
        self,
        store: Store,
        kind: str,
        namespace: str = "",
        *,
        fields: Mapping[str, str] | None = None,
        optional: bool = False,
    ) -> Sequence[JsonObject] | None:
        """List a kind, and record in the store whether that is allowed. Return None if it cannot be listed."""
        selector = {**(_OF_PODS if kind == "Event" else {}), **(fields or {})}
        try:
            bodies = self.reader.require(_kind(kind), namespace, fields=selector)
        except Forbidden:
            store.listed[kind, namespace] = False
            return None
        except ApiRefused as refused:
            if not optional or refused.status != HTTPStatus.NOT_FOUND:
                raise
            return None

        store.listed[kind, namespace] = True
        return bodies

    def _add(self, store: Store, bodies: Iterable[JsonObject]) -> None:
        for body in bodies:
            self._parts.share(body)
            store.add(Manifest(CLUSTER, body), "default")

    def _get(self, store: Store, key: Key) -> None:
        with suppress(Forbidden):  # the store then counts it as hidden
            if body := self.reader.get(_kind(key.kind), key.name, key.namespace):
                store.objects[key] = Manifest(CLUSTER, body)
            else:
                store.absent.add(key)


def _by_collection(keys: Iterable[Key]) -> dict[tuple[str, str], set[str]]:
    """Group names by kind and namespace."""
    names = defaultdict(set)
    for key in sorted(keys):
        names[key.kind, key.namespace].add(key.name)
    return names


def _kind(kind: str) -> ObjectKind:
    return ObjectKind(_OTHER_GROUPS.get(kind, f"{GROUP}/v1"), kind, PLURALS[kind], namespaced=kind in NAMESPACED)


def _references(body: JsonObject, namespace: str) -> Iterator[Key]:
    """Yield the claims, templates and classes that an object names, in the layout of any API version."""
    pending: list[object] = [body]
    while pending:
        match pending.pop():
            case list(items):
                pending += items
            case dict(fields):
                # "opaque" holds a driver's own parameters, whose keys are no references.
                pending += (value for name, value in fields.items() if name != "opaque")
                for name, kind in _REFERENCES.items():
                    if isinstance(fields.get(name), str):
                        yield Key(kind, "" if kind == "DeviceClass" else namespace, fields[name])
