"""The services that the agent offers one plugin object through its ``Context``: the API server and metrics.

Neither outlives that object's ``stop`` hook.
"""

import threading
from collections.abc import Callable, Sequence
from datetime import datetime

from dragoman.model.errors import Unavailable
from dragoman.plugins.redacting import redacted_errors
from dragoman_hookspecs import Cluster, HeldDevice, JsonObject

_NOT_RUNNING = "the plugin is not running: Context.cluster works from the hook start until the hook stop has returned"


class PluginCluster:
    """Implements ``Cluster`` between ``open`` and ``close``, and raises ``Unavailable`` at other times.

    A plugin object may be created for settings that are then rejected, or belong to an agent that waits to take over
    from another one. Such an object must not write, and gets no call of ``stop`` in which to end its watches.
    """

    def __init__(self) -> None:
        self._connection: tuple[Cluster, threading.Event] | None = None
        """While open: the cluster, and an event that ``close`` sets."""

    @property
    def is_open(self) -> bool:
        """Whether calls are passed on."""
        return self._connection is not None

    @property
    def server_time(self) -> datetime | None:
        """The API server's clock at its latest answer, or None while closed."""
        connection = self._connection
        return connection[0].server_time if connection else None

    def open(self, cluster: Cluster) -> None:
        """Pass calls on to this cluster."""
        self.close()
        self._connection = cluster, threading.Event()

    def close(self) -> None:
        """End the watches, and refuse new calls."""
        connection, self._connection = self._connection, None
        if connection:
            _, closed = connection
            closed.set()

    def watch(self, path: str, changed: Callable[[str, JsonObject], None], stopped: threading.Event) -> None:
        """Watch until ``stopped``. Raises at ``close``, so that a caller which loops on it ends too."""
        cluster, closed = self._connected()
        cluster.watch(path, changed, _AnyOf(stopped, closed))
        if closed.is_set() and not stopped.is_set():
            raise Unavailable(_NOT_RUNNING)

    def get(self, path: str) -> JsonObject:
        """Read one object."""
        return self._cluster().get(path)

    def list(self, path: str) -> Sequence[JsonObject]:
        """Read all objects of a collection."""
        return self._cluster().list(path)

    def apply(self, path: str, body: JsonObject) -> JsonObject:
        """Server-side apply."""
        return self._cluster().apply(path, body)

    def create(self, path: str, body: JsonObject) -> JsonObject:
        """Create an object in a collection."""
        return self._cluster().create(path, body)

    def update(self, path: str, body: JsonObject) -> JsonObject:
        """Replace an object or its status."""
        return self._cluster().update(path, body)

    def delete(self, path: str, *, uid: str | None = None, resource_version: str | None = None) -> None:
        """Delete an object if it exists."""
        self._cluster().delete(path, uid=uid, resource_version=resource_version)

    def _cluster(self) -> Cluster:
        return self._connected()[0]

    def _connected(self) -> tuple[Cluster, threading.Event]:
        if (connection := self._connection) is None:
            raise Unavailable(_NOT_RUNNING)
        return connection


class _AnyOf(threading.Event):
    """Counts as set once one of the events is. It serves ``KubeCluster.watch``, which polls and never waits."""

    def __init__(self, *events: threading.Event) -> None:
        super().__init__()
        self._events = events

    def is_set(self) -> bool:
        return any(event.is_set() for event in self._events)


class MetricsSource:
    """Holds the metrics function that one plugin object registered last. That function returns Prometheus text."""

    def __init__(self, settings: object = None) -> None:
        self._settings = settings
        self.render: Callable[[Callable[[], Sequence[HeldDevice]]], str] | None = None
        """Takes a function that lists the devices, which only some plugins need."""

    def set(self, render: Callable[[], str]) -> None:
        """Replace the function, from any thread. Raises ``TypeError``."""
        checked = self._checked(render)
        self.render = lambda _: checked()

    def set_for_devices(self, render: Callable[[Sequence[HeldDevice]], str]) -> None:
        """Like ``set``, for a function that takes the node's devices."""
        checked = self._checked(render)
        self.render = lambda devices: checked(devices())

    def _checked(self, render: Callable[..., str]) -> Callable[..., str]:
        """Return the function, wrapped so that its exceptions do not show the secrets in the plugin's settings."""
        if not callable(render):
            raise TypeError(f"metrics takes a function that returns Prometheus text, not {type(render).__name__}")
        return redacted_errors(self._settings)(render)
