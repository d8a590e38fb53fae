"""The interface through which plugins reach the Kubernetes API server."""

import threading
from collections.abc import Callable, Sequence
from contextlib import AbstractContextManager
from datetime import datetime
from pathlib import Path
from typing import NoReturn, Protocol

from dragoman_hookspecs.allocations import JsonObject
from dragoman_hookspecs.errors import DragomanError


class Cluster(Protocol):
    """Raw access to the API server. Objects are JSON objects; paths are API paths.

    Every call raises ``ApiRefused`` with the HTTP status for what the API server refuses (404: there is no such object,
    or the kind is not served; 409: it was changed or replaced; 422: not valid), and ``DragomanError`` where it does not
    answer. All may be called from any thread. Put names and selectors into a path with ``api_path``.
    """

    @property
    def server_time(self) -> datetime | None:
        """The API server's clock at its latest answer, to the second, or None if that is unknown."""

    def get(self, path: str) -> JsonObject:
        """Read one object, or what a path with a query names, such as one page of a collection."""

    def list(self, path: str) -> Sequence[JsonObject]:
        """Read all objects of a collection. Here and in ``watch``, the path may carry selectors as a query."""

    def watch(self, path: str, changed: Callable[[str, JsonObject], None], stopped: threading.Event) -> None:
        """Watch a collection, calling ``changed(type, object)`` for each event until ``stopped`` is set.

        The first events are ``ADDED`` for every existing object, then one ``SYNCED`` with an empty object. ``ADDED``,
        ``MODIFIED`` and ``DELETED`` follow. The watch resumes by itself after an interruption, and reports objects that
        disappeared meanwhile as ``DELETED``. After a restore of etcd it reports the differences in the same way, so an
        object can return, and its resourceVersion can decrease. ``dragoman_kit.controllers`` builds a cache on it.
        """

    def apply(self, path: str, body: JsonObject) -> JsonObject:
        """Server-side apply with the field manager ``dragoman-agent`` or ``dragoman-controller``."""

    def create(self, path: str, body: JsonObject) -> JsonObject:
        """Create an object in the collection at ``path``. Status 409 means that the name is taken."""

    def update(self, path: str, body: JsonObject) -> JsonObject:
        """Replace an object, or its status if ``path`` ends in ``/status``. Its resourceVersion must be current."""

    def delete(self, path: str, *, uid: str | None = None, resource_version: str | None = None) -> None:
        """Delete an object if it exists. The UID and the resourceVersion, if given, are preconditions."""


class Connection(Cluster, Protocol):
    """The ``Cluster`` that a command gets, which also knows the user's default namespace."""

    @property
    def namespace(self) -> str:
        """The namespace of the kubeconfig's context, or ``default``: what kubectl uses without ``-n``."""


class Connect(Protocol):
    """Connects to an API server, given an optional kubeconfig path and an optional context name.

    ``request_timeout`` limits each request and exec plugin, in seconds; None means 60.
    """

    def __call__(
        self, kubeconfig: Path | None, context: str | None, /, request_timeout: float | None = None
    ) -> AbstractContextManager[Connection]:
        """Connect. Raises ``DragomanError``."""


class NoCluster:
    """The default of ``Context.cluster`` outside the agent. Every call fails, as if the API server did not answer."""

    server_time = None

    def _fail(self, *_arguments: object, **_keywords: object) -> NoReturn:
        raise DragomanError(
            "Context.cluster has no API server here: only a node plugin in the agent has one. "
            "A controller or command uses the request of its hook, and a test passes a cluster to its Context"
        )

    get = list = watch = apply = create = update = delete = _fail
