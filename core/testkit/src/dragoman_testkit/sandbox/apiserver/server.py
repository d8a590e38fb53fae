"""``ApiServer``, the fake API server itself. The agent reaches it over HTTP; tests and the sandbox call its methods."""

import asyncio
import copy
import socket
import time
from collections.abc import Callable, Mapping, Sequence
from pathlib import Path
from types import TracebackType
from typing import Self

from dragoman_hookspecs import JsonObject
from dragoman_kit.commands.kinds import DRA_VERSIONS
from dragoman_testkit.sandbox.apiserver.faults import Faults
from dragoman_testkit.sandbox.apiserver.http import Frontend, Listener
from dragoman_testkit.sandbox.apiserver.registry import Registry
from dragoman_testkit.sandbox.apiserver.resources import RESOURCE_GROUP, RESOURCES, Catalogue, Resource
from dragoman_testkit.sandbox.apiserver.selectors import fields
from dragoman_testkit.sandbox.apiserver.store import Store


class ApiServer:
    """An in-memory API server on 127.0.0.1. Call its methods from the event loop that runs it.

    ``versions`` are those of resource.k8s.io, best first; without any, the group is unknown. ``bookmarks`` is the
    interval of watch bookmarks in seconds. ``server_version`` is what ``/version`` returns. ``extra`` are further kinds
    to serve. The server also listens on ``unix_socket``, for clients in another network namespace.

    Objects are passed and returned as copies, in the shape of v1. Methods raise ``StatusError`` where HTTP would fail.

    >>> async with ApiServer() as server:  # doctest: +SKIP
    ...     server.create({"apiVersion": "v1", "kind": "Node", "metadata": {"name": "n1"}})
    """

    def __init__(
        self,
        *,
        port: int = 0,
        versions: Sequence[str] = DRA_VERSIONS,
        server_version: tuple[int, int] = (1, 37),
        bookmarks: float = 60.0,
        now: Callable[[], float] = time.time,
        extra: Sequence[Resource] = (),
        unix_socket: Path | None = None,
    ) -> None:
        self.server_version = server_version
        self._port = port
        self._store = Store()
        self.faults = Faults(self._store.wake)
        self._catalogue = Catalogue((*RESOURCES, *extra))
        self.serve_versions(versions)
        self._registry = Registry(self._store, now, lambda: self.faults.off)
        self._front = Frontend(
            self._catalogue, self._store, self._registry, self.faults, lambda: self.server_version, bookmarks
        )
        self._unix_socket = unix_socket
        self._listeners: list[Listener] = []
        self._reserved: socket.socket | None = None

    @property
    def url(self) -> str:
        """The server's base URL."""
        return f"http://127.0.0.1:{self._port}"

    @property
    def requests(self) -> list[tuple[str, str]]:
        """Verb and path of the last 10,000 requests that came in over HTTP."""
        return list(self._front.requests)

    @property
    def answered_bytes(self) -> int:
        """The size of all answers so far, without watches."""
        return self._front.answered_bytes

    @property
    def selectors(self) -> list[tuple[str, str]]:
        """Verb and field selector ("" for none) of each request."""
        return list(self._front.field_selectors)

    @property
    def authorizations(self) -> list[str]:
        """The Authorization headers that came in."""
        return list(self._front.authorizations)

    @property
    def version(self) -> int:
        """The resource version of the newest change."""
        return self._store.version

    async def start(self) -> None:
        """Listen; the port stays the same over ``stop`` and ``start``."""
        self._reserved = self._reserved or _reserve(self._port)
        self._port = int(self._reserved.getsockname()[1])
        self._listeners.append(await Listener.begin(self._front, "127.0.0.1", self._port))
        if self._unix_socket:
            self._listeners.append(await Listener.on_socket(self._front, self._unix_socket))

    async def stop(self, *, for_now: bool = False) -> None:
        """Stop listening and close every connection. The objects stay, and with ``for_now`` the port stays reserved."""
        if self._listeners:
            self.faults.cut_watches()
        while self._listeners:
            await self._listeners.pop().end()
        if self._reserved is not None and not for_now:
            self._reserved.close()
            self._reserved = None

    async def __aenter__(self) -> Self:
        await self.start()
        return self

    async def __aexit__(
        self, kind: type[BaseException] | None, error: BaseException | None, trace: TracebackType | None
    ) -> None:
        await self.stop()

    def serve_versions(self, versions: Sequence[str]) -> None:
        """Choose the versions of resource.k8s.io, as an upgrade or a downgrade of the cluster does."""
        self._catalogue.versions[RESOURCE_GROUP] = tuple(versions)

    def compact(self) -> None:
        """Forget the log of changes: watches from now or before get 410."""
        self._store.compact()

    def snapshot(self) -> Store:
        """Return a backup for ``restore``."""
        backup = Store()
        backup.replace(self._store)
        return backup

    def restore(self, backup: Store, *, bump_revision: int = 0) -> None:
        """Restore a backup and end all watches, as a restore of etcd does.

        Resource versions are reused, unless ``bump_revision`` skips them.
        """
        self._store.replace(backup)
        self._store.version += bump_revision
        self._store.compact()
        self.faults.cut_watches()

    def create(self, obj: JsonObject, namespace: str = "") -> JsonObject:
        """Create an object; its kind is read from it."""
        resource = self._catalogue.of_kind(obj)
        return copy.deepcopy(self._registry.create(resource, obj, namespace or _namespace(obj)))

    def get(self, plural: str, name: str, namespace: str = "") -> JsonObject:
        """Read an object."""
        return copy.deepcopy(self.stored_object(plural, name, namespace))

    def stored_object(self, plural: str, name: str, namespace: str = "") -> JsonObject:
        """Like ``get``, but return the stored object itself, which is faster. The caller must not change it."""
        return self._registry.get(self._catalogue.of_plural(plural), namespace, name)

    def list(self, plural: str, namespace: str = "", field_selector: str = "") -> Sequence[JsonObject]:
        """List objects, of all namespaces where none is given."""
        return [copy.deepcopy(obj) for obj in self.stored(plural, namespace, field_selector)]

    def stored(self, plural: str, namespace: str = "", field_selector: str = "") -> Sequence[JsonObject]:
        """Like ``list``, but return the stored objects themselves, which is faster. The caller must not change them."""
        resource = self._catalogue.of_plural(plural)
        matches = fields(resource, field_selector)
        objects = (obj for obj in self._store.all(resource) if namespace in ("", obj["metadata"].get("namespace")))
        return list(filter(matches, objects))

    def update(self, obj: JsonObject) -> JsonObject:
        """Replace an object; a resource version in it must be the present one."""
        resource = self._catalogue.of_kind(obj)
        return copy.deepcopy(self._registry.update(resource, copy.deepcopy(obj), _namespace(obj)))

    def update_status(self, obj: JsonObject) -> JsonObject:
        """Replace the status of an object; a resource version in it must be the present one."""
        resource = self._catalogue.of_kind(obj)
        return copy.deepcopy(self._registry.update(resource, copy.deepcopy(obj), _namespace(obj), status=True))

    def delete(
        self,
        plural: str,
        name: str,
        namespace: str = "",
        preconditions: Mapping[str, str] | None = None,
        grace_seconds: int | None = 0,
    ) -> None:
        """Delete an object; pods at once unless a grace period is given."""
        resource = self._catalogue.of_plural(plural)
        self._registry.delete(resource, namespace, name, dict(preconditions or {}), grace_seconds)

    async def changed(self, version: int) -> None:
        """Return once something has changed after that version."""
        while self._store.version <= version:
            await self._store.wait(version)

    async def until(self, condition: Callable[[], bool], limit: float = 60.0) -> None:
        """Wait until the condition holds. It is checked after every change and request. Raises ``TimeoutError``."""
        async with asyncio.timeout(limit):
            while not condition():
                await self._store.wait(self._store.version)


def _reserve(port: int) -> socket.socket:
    """Bind a port without listening, so that nobody else takes it while the server is stopped."""
    reservation = socket.socket()
    reservation.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEADDR, 1)
    try:
        reservation.bind(("127.0.0.1", port))
    except OSError:
        reservation.close()
        raise
    return reservation


def _namespace(obj: JsonObject) -> str:
    return str((obj.get("metadata") or {}).get("namespace") or "")
