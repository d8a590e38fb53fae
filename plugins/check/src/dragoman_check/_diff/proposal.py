"""Reads the input files of ``dragoman config diff``, and models the cluster as it would be once they are applied.

``Proposed`` lists objects like the real cluster, with the input laid over them. So the same code can read the state
before and after the change, and nothing is written.
"""

from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass, field
from typing import Final, NamedTuple

from dragoman.settings import files
from dragoman.settings.installed import MANAGER_PART, Installed
from dragoman.settings.kinds import API_VERSION, CLUSTER_CONFIGS, NODE_CONFIGS
from dragoman.settings.layers import Layer
from dragoman_check import _chart as chart
from dragoman_check._diff import fields
from dragoman_check._diff.report import Field
from dragoman_hookspecs import DragomanError, JsonObject, ObjectKind, ObjectReader
from dragoman_kit.commands import kinds, manifests
from dragoman_kit.json_access import object_at, objects_at, text_at
from dragoman_kit.networks import STATUS_ANNOTATION

CONFIG_KINDS: Final = (CLUSTER_CONFIGS, NODE_CONFIGS, kinds.CONFIG_FRAGMENTS)
_ANNOTATED_KINDS: Final = (kinds.NETWORK_DEFINITIONS, kinds.NETWORK_POLICIES)
"""The kinds whose annotations in ``_DOMAINS`` are settings. Such an annotation is removed if the manifest lacks it."""
_DOMAINS: Final = ("dragoman.dev", "cni.cncf.io")
_COMPARED: Final = (
    *CONFIG_KINDS,
    *_ANNOTATED_KINDS,
    kinds.ADDRESS_POOLS,
    kinds.DEVICE_CLASSES,
    kinds.CLAIM_TEMPLATES,
    kinds.RESOURCE_CLAIMS,
    kinds.TAINT_RULES,
    ObjectKind("resource.dragoman.dev/v1alpha1", "ResourcePoolStatusRequest", "resourcepoolstatusrequests"),
)
"""The kinds of which the input's objects are always compared with the cluster's."""
OF_NEW_OBJECTS: Final = {"creationTimestamp": "9999-12-31T23:59:59Z", "generation": 1}
"""A new object is younger than all others, whatever the clocks say."""

type _Key = tuple[str, str]
"""A namespace and a name."""


@dataclass(slots=True)
class Inputs:
    """The content of the user's files."""

    namespace: str
    """The namespace of the objects that name none."""
    objects: list[JsonObject] = field(default_factory=list)
    main: Layer | None = None
    """A plain settings file, which stands for the main settings file of every node."""


class Change(NamedTuple):
    """An object that is ``created``, ``changed`` or ``deleted``."""

    title: str
    action: str
    fields: Sequence[Field] = ()


def read(given: Iterable[manifests.File], installed: Installed, namespace: str) -> Inputs:
    """Sort the files into objects and settings. Raises ``DragomanError`` for input that cannot be compared."""
    inputs = Inputs(namespace)
    documents: list[manifests.Manifest] = []
    skipped: list[manifests.Contents] = []
    for file in given:
        if file.in_folder and file.path.suffix.lower() not in manifests.SUFFIXES:
            continue
        if files.is_drop_in(file.path):
            raise DragomanError(f"{file.name}: the cluster does not show a node's conf.d; use dragoman config check")

        is_toml = file.path.suffix == ".toml"
        contents = manifests.Contents() if is_toml else file.contents({kind.kind for kind in CONFIG_KINDS})
        _refuse_unusable(file, contents, installed)
        skipped.append(contents)

        # A file is settings if it is TOML or has a document without a kind.
        objects = contents.objects
        if not is_toml and all("kind" in manifest.body for manifest in objects):
            documents += objects
        elif inputs.main:
            raise DragomanError(f"a node has one main file, but {inputs.main.name} and {file.name} are both settings")
        else:
            inputs.main = Layer(file.name, files.spec(files.parse(file.content, file.name), file.name))
    manifests.note_skipped(skipped)

    for manifest in manifests.unique(documents, namespace):
        is_ours = _group(text_at(manifest.body, "apiVersion")) == _group(API_VERSION)
        if is_ours and not text_at(manifest.body, "metadata", "name"):
            raise DragomanError(f"{manifest.source}: metadata.name: is required")
        inputs.objects.append(manifest.body)
    return inputs


def _refuse_unusable(file: manifests.File, contents: manifests.Contents, installed: Installed) -> None:
    """Raise ``DragomanError`` for chart values or settings that would be skipped, which would hide their changes."""
    for manifest in (*contents.objects, *contents.others):
        if chart.find_values(manifest.body, installed, is_named=not file.in_folder and "kind" not in manifest.body):
            advice = "helm template RELEASE CHART -f VALUES | dragoman config diff -"
            raise DragomanError(f"{file.name} holds chart values, which Helm has to render: {advice}")
    if any(MANAGER_PART in manifest.body for manifest in contents.others):
        raise DragomanError(f"{file.name} holds settings; to compare them as every node's, name files, not the folder")


class Proposed:
    """An ``ObjectReader`` for the cluster with the given objects applied, by default in ``namespace``.

    Our kinds are compared, and so is any other kind that is listed through this reader, as by a plugin that predicts
    what its controller would do. The input's other objects stay ``unused``.
    """

    def __init__(self, cluster: ObjectReader, given: Sequence[JsonObject], namespace: str) -> None:
        self.unused = list(given)
        self._namespace = namespace
        self._cluster = cluster
        self._given: dict[ObjectKind, dict[_Key, JsonObject | None]] = {}
        """The input's objects by kind. ``_of_kind`` moves them here from ``unused`` when a kind is first asked for."""
        # This asks for each kind of ``_COMPARED``, so that these are compared even if nothing lists them.
        self.unread = {kind for kind in _COMPARED if self._of_kind(kind)}
        """The given kinds that nothing has listed, so that their effect is not known."""

    def delete(self, kind: ObjectKind, name: str) -> None:
        """Leave out a cluster-scoped object, unless the input has an object of that name too."""
        self._of_kind(kind).setdefault(("", name), None)

    def has(self, kind: ObjectKind) -> bool:
        """Return whether an object of the kind is given or deleted."""
        return bool(self._of_kind(kind))

    def list(self, kind: ObjectKind, namespace: str = "") -> Sequence[JsonObject] | None:
        """Return the objects, or None if the user may not list them. The kind then no longer counts as ``unread``."""
        self.unread.discard(kind)
        stored = self._cluster.list(kind, namespace)
        if stored is None:
            return None
        given = self._of_kind(kind)
        if not given:
            return stored

        objects = {_key(kind, body): body for body in stored}
        for key, body in given.items():
            own_namespace, _ = key
            if body is None:
                objects.pop(key, None)
            elif namespace in ("", own_namespace):
                objects[key] = _applied(body, objects.get(key), own_namespace)
        return list(objects.values())

    def changes(self) -> Iterator[Change]:
        """Yield the objects that differ. Those that the user may not list are added to ``unused``."""
        for kind, given in self._given.items():
            by_namespace = {namespace: self._stored(kind, namespace) for namespace in {key[0] for key in given}}
            for (namespace, name), body in given.items():
                title = f"{kind.kind} {namespace}/{name}" if namespace else f"{kind.kind} {name}"
                stored = by_namespace[namespace]
                if body is None:
                    yield Change(title, "deleted")
                elif stored is None:
                    self.unused.append(body)
                elif name not in stored:
                    yield Change(title, "created")
                elif changed := fields.changed(stored[name], _applied(body, stored[name], namespace)):
                    yield Change(title, "changed", changed)

    def _stored(self, kind: ObjectKind, namespace: str) -> dict[str, JsonObject] | None:
        listed = self._cluster.list(kind, namespace)
        return None if listed is None else {body["metadata"]["name"]: body for body in listed}

    def _of_kind(self, kind: ObjectKind) -> dict[_Key, JsonObject | None]:
        """Return the input's objects of a kind, taking them out of ``unused``. None marks a deleted object."""
        if kind not in self._given:
            self._given[kind] = {_key(kind, body, self._namespace): body for body in self.unused if _is_of(kind, body)}
            self.unused = [body for body in self.unused if not _is_of(kind, body)]
        return self._given[kind]


def by_name(objects: ObjectReader, kind: ObjectKind) -> dict[str, JsonObject]:
    """Return all objects of a kind by name. Raises ``DragomanError`` if the user may not list them."""
    return {body["metadata"]["name"]: body for body in required(objects.list(kind), kind)}


def required(listed: Sequence[JsonObject] | None, kind: ObjectKind) -> Sequence[JsonObject]:
    """Return a list that the user was allowed to read. Raises ``DragomanError``."""
    if listed is None:
        raise DragomanError(f"you may not list {kind.plural} in the whole cluster, which the comparison needs")
    return listed


def _applied(given: JsonObject, stored: JsonObject | None, namespace: str) -> JsonObject:
    """Return the object as the cluster would have it once the manifest is applied.

    It keeps the stored metadata and status, with the manifest's labels and annotations added.
    """
    metadata = dict(stored["metadata"] if stored else OF_NEW_OBJECTS, name=given["metadata"]["name"])
    if any(_is_of(kind, given) for kind in _ANNOTATED_KINDS):
        metadata["annotations"] = _annotations_of_others(metadata)
    for key in ("labels", "annotations"):
        metadata[key] = object_at(metadata, key) | object_at(given, "metadata", key)
    if namespace:
        metadata["namespace"] = namespace
    return given | {"metadata": metadata, "status": object_at(stored, "status")}


def _annotations_of_others(metadata: JsonObject) -> JsonObject:
    """Return the annotations that stay when the manifest lacks them, such as one from ``kubectl annotate``."""
    # All annotations outside ``_DOMAINS`` stay. Of the rest, those stay that another writer owns. ``managedFields``
    # lists the fields of each writer, with "f:" before their names.
    kept = {STATUS_ANNOTATION}
    for manager in objects_at(metadata, "managedFields"):
        owned = object_at(manager, "fieldsV1")
        # A field manager that owns nothing of the spec is not the one that applies the manifest.
        if "f:spec" not in owned:
            kept.update(key.removeprefix("f:") for key in object_at(owned, "f:metadata", "f:annotations"))
    annotations = object_at(metadata, "annotations").items()
    return {key: text for key, text in annotations if key in kept or not key.partition("/")[0].endswith(_DOMAINS)}


def _key(kind: ObjectKind, body: JsonObject, default: str = "default") -> _Key:
    namespace = text_at(body, "metadata", "namespace") or default
    return namespace if kind.namespaced else "", body["metadata"]["name"]


def _is_of(kind: ObjectKind, body: JsonObject) -> bool:
    header = _group(text_at(body, "apiVersion")), body.get("kind")
    return header == (_group(kind.api_version), kind.kind) and bool(text_at(body, "metadata", "name"))


def _group(api_version: str) -> str:
    return api_version.rpartition("/")[0]
