"""Reads Kubernetes objects for a ``dragoman`` command, with the rights of the command's user."""

import functools
from collections.abc import Callable, Hashable, Mapping, Sequence
from datetime import datetime
from http import HTTPStatus
from typing import Concatenate

from dragoman_hookspecs import ApiRefused, Cluster, JsonObject, ObjectKind, ObjectReader, api_path
from dragoman_kit.commands._pages import read_compressed, read_pages, with_query
from dragoman_kit.commands.kinds import TAINT_RULES, collection_paths
from dragoman_kit.json_access import object_at

__all__ = ["ClusterReader", "CompactReader", "Forbidden", "once_per_reader"]

type _Selector = Mapping[str, str] | None


class Forbidden(ApiRefused):
    """The user may not read objects that may exist. The message is the API server's."""


class ClusterReader:
    """An ``ObjectReader`` for a cluster. All methods raise ``DragomanError`` if the API server fails.

    DeviceTaintRules are read in the newest version that is served. Each object has
    its ``apiVersion`` and ``kind``. An empty ``namespace`` means all. A CRD that is not installed has no objects.
    ``denied`` collects the kinds that the method ``list`` was not allowed to read.
    """

    def __init__(self, cluster: Cluster) -> None:
        self.denied: list[ObjectKind] = []
        self._cluster = cluster
        self._lists: dict[str, Sequence[JsonObject] | None] = {}

    @property
    def server_time(self) -> datetime | None:
        """The API server's clock at its latest answer, to the second, or None if that is unknown."""
        return self._cluster.server_time

    def list(
        self, kind: ObjectKind, namespace: str = "", *, fields: _Selector = None, labels: _Selector = None
    ) -> Sequence[JsonObject] | None:
        """Return the objects, or None if the user may not list them. Each selection is read once."""
        key = api_path(collection_paths(kind, namespace)[kind.api_version], fields=fields, labels=labels)
        if key not in self._lists:
            try:
                self._lists[key] = self.require(kind, namespace, fields=fields, labels=labels)
            except Forbidden:
                self._lists[key] = None
                if kind not in self.denied:
                    self.denied.append(kind)
            except ApiRefused as error:
                if error.status != HTTPStatus.NOT_FOUND:
                    raise
                self._lists[key] = ()
        return self._lists[key]

    def require(
        self, kind: ObjectKind, namespace: str = "", *, fields: _Selector = None, labels: _Selector = None
    ) -> Sequence[JsonObject]:
        """Read the objects now. Raises ``Forbidden``, or ``ApiRefused`` if a built-in kind is not served."""

        def read(path: str, header: JsonObject) -> Sequence[JsonObject]:
            return [body | header for body in self._cluster.list(api_path(path, fields=fields, labels=labels))]

        return self._in_served_version(kind, namespace, read) or ()

    def decoded[T](
        self,
        kind: ObjectKind,
        decode: Callable[[JsonObject], T],
        namespace: str = "",
        *,
        fields: _Selector = None,
        labels: _Selector = None,
    ) -> Sequence[T]:
        """Like ``require``, but keep only what ``decode`` returns, so that one page of objects is in memory at most."""

        def read(path: str, header: JsonObject) -> Sequence[T]:
            selection = api_path(path, fields=fields, labels=labels)
            pages = read_pages(self._cluster, kind, selection, lambda items: [decode(body | header) for body in items])
            return [record for page in pages for record in page]

        return self._in_served_version(kind, namespace, read) or ()

    def get(self, kind: ObjectKind, name: str, namespace: str = "") -> JsonObject | None:
        """Read an object now. Return None if there is none. Raises ``Forbidden``."""

        def read(path: str, header: JsonObject) -> JsonObject:
            return self._cluster.get(api_path(path, name)) | header

        try:
            return self._in_served_version(kind, namespace, read)
        except ApiRefused as error:
            # The request is bad if the name does not fit into a URL path. No object can have such a name.
            if error.status not in (HTTPStatus.NOT_FOUND, HTTPStatus.BAD_REQUEST):
                raise
            return None

    def serves(self, kind: ObjectKind) -> bool:
        """Return False only if API discovery, which every user may read, shows that the cluster lacks the kind."""
        for path in collection_paths(kind).values():
            try:
                resources = self._cluster.get(path.rpartition("/")[0]).get("resources") or ()
            except ApiRefused as error:
                if error.status != HTTPStatus.NOT_FOUND:
                    return True
            else:
                if any(resource["name"] == kind.plural for resource in resources):
                    return True
        return False

    def _in_served_version[T](self, kind: ObjectKind, namespace: str, read: Callable[[str, JsonObject], T]) -> T | None:
        """Call ``read`` with the path of each API version until one is served, and return its result.

        ``read`` also gets the ``apiVersion`` and ``kind`` to add to each object. The result is None if the cluster
        lacks the kind and may do so (``_is_optional``).
        """
        not_found = []
        for version, path in collection_paths(kind, namespace).items():
            try:
                return read(path, {"apiVersion": version, "kind": kind.kind})
            except ApiRefused as error:
                if error.status == HTTPStatus.FORBIDDEN:
                    # The server checks rights first, so it also forbids what it does not serve.
                    if _is_optional(kind) and not self.serves(kind):
                        return None
                    raise Forbidden(str(error), status=error.status) from error
                if error.status != HTTPStatus.NOT_FOUND:
                    raise
                not_found.append(error)
        if _is_optional(kind):
            return None
        raise not_found[0]


class CompactReader(ClusterReader):
    """A reader for clusters of any size. It shows its progress on a terminal.

    A long list is kept compressed, and each loop over it gets new copies of the objects. So keep what you need from an
    object, and do not change it: the next loop would not see the change.
    """

    def require(
        self,
        kind: ObjectKind,
        namespace: str = "",
        *,
        fields: _Selector = None,
        labels: _Selector | str = None,
    ) -> Sequence[JsonObject]:
        """As in ``ClusterReader``. ``labels`` may also be a selector as kubectl takes it, such as ``!app``."""

        def read(path: str, header: JsonObject) -> Sequence[JsonObject]:
            if isinstance(labels, str):
                selection = with_query(api_path(path, fields=fields), {"labelSelector": labels})
            else:
                selection = api_path(path, fields=fields, labels=labels)
            return read_compressed(self._cluster, kind, selection, header)

        return self._in_served_version(kind, namespace, read) or ()

    def first(self, kind: ObjectKind, count: int, namespace: str = "") -> tuple[Sequence[JsonObject], int | None]:
        """Return the first objects, and the number of all or None if that is unknown. Raises like ``require``."""

        def read(path: str, header: JsonObject) -> tuple[Sequence[JsonObject], int | None]:
            page = self._cluster.get(with_query(path, {"limit": count}))
            objects = [body | header for body in page.get("items") or ()]
            metadata = object_at(page, "metadata")
            if not metadata.get("continue"):
                return objects, len(objects)
            remaining = metadata.get("remainingItemCount")
            return objects, None if remaining is None else len(objects) + remaining

        return self._in_served_version(kind, namespace, read) or ((), 0)


def _is_optional(kind: ObjectKind) -> bool:
    """Return whether a working cluster may lack the kind: it comes from a CRD, or it is DeviceTaintRule."""
    group = kind.api_version.rpartition("/")[0]
    is_custom = "." in group and not group.endswith(".k8s.io")
    return is_custom or kind == TAINT_RULES


def once_per_reader[**P, T](
    function: Callable[Concatenate[ObjectReader, P], T],
) -> Callable[Concatenate[ObjectReader, P], T]:
    """Cache a function of an ``ObjectReader`` and hashable arguments, for as long as that reader exists.

    An explainer is called for each pod with the same readers. Use this for work that is the same for all pods, such as
    decoding every claim. Callers must not change the result.

    As with ``functools.cached_property``, the results are kept in the reader's ``__dict__``. So a test's fake reader
    cannot have slots.
    """

    @functools.wraps(function)
    def cached(objects: ObjectReader, /, *args: P.args, **kwargs: P.kwargs) -> T:
        results: dict[Hashable, T] = vars(objects).setdefault("_once_per_reader", {})
        key = cached, args, tuple(kwargs.items())
        if key not in results:
            results[key] = function(objects, *args, **kwargs)
        return results[key]

    return cached
