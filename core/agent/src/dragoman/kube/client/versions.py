"""Discovers the server's release, checks that it serves DRA, and notices when the server changes.

Each outage or upgrade that discovery notices begins a new *epoch*, because the server's feature gates may have changed.
"""

import asyncio
import re
from collections.abc import Callable
from dataclasses import dataclass

import msgspec

from dragoman.kube.client.errors import ApiError, ServerUnavailable
from dragoman.kube.client.rest import KubeClient, decode
from dragoman.model.errors import Unavailable

GROUP = "resource.k8s.io"
API_VERSION = f"{GROUP}/v1"
DRA_ROOT = f"/apis/{API_VERSION}"
_OLDEST_RELEASE = (1, 34)
"""The first release that serves v1. It is assumed of a server that does not report its release."""


class _GroupVersion(msgspec.Struct):
    version: str = ""


class _Group(msgspec.Struct):
    versions: list[_GroupVersion] | None = None


class _Server(msgspec.Struct):
    major: str = ""
    minor: str = ""
    git_version: str = msgspec.field(default="", name="gitVersion")


@dataclass(frozen=True, slots=True)
class Api:
    """What discovery has found out about the API server."""

    server: tuple[int, int]
    """The major and minor version of Kubernetes."""
    epoch: int
    """Increments after each outage or upgrade. What is known about feature gates holds for one epoch."""
    release: str = ""
    """The server's gitVersion, if it reports one."""


class Versions:
    """Discovers the server on first use, and caches the result. Only one discovery runs at a time."""

    def __init__(self, client: KubeClient) -> None:
        self._client = client
        self._api: Api | None = None
        self._was_unavailable = False
        self._lock = asyncio.Lock()
        self._listeners: list[Callable[[Api], None]] = []

    def on_server_change(self, callback: Callable[[Api], None]) -> None:
        """Call ``callback(api)`` whenever a new epoch begins."""
        self._listeners.append(callback)

    async def api(self) -> Api:
        """Return the cached discovery result. Raises ``Unavailable``, also if the server has no DRA."""
        if self._api:
            return self._api
        async with self._lock:
            return self._api or await self._fetch()

    async def renew(self) -> Api:
        """Discover again, after a time in which the server may have changed. Raises like ``api``."""
        async with self._lock:
            try:
                return await self._fetch()
            except Unavailable as error:
                # A busy server has not been away. A new epoch would discard what is known about its feature gates.
                is_busy = isinstance(error, ServerUnavailable) and error.status == 429
                self._was_unavailable |= not is_busy
                raise

    async def _fetch(self) -> Api:
        """Ask the server. Begin a new epoch if it has changed, or was unavailable in between."""
        served = await self._served()
        if "v1" not in served:
            names = ", ".join(sorted(served)) or "no version"
            raise ServerUnavailable(f"the API server offers {names} of {GROUP}; v1 is needed, as of Kubernetes 1.34")

        number, release = await self._server()
        previous = self._api
        if previous is not None and release == previous.release and not self._was_unavailable:
            return previous

        # The listeners are not told about the first discovery, unless an attempt has failed before it.
        is_first = previous is None and not self._was_unavailable
        self._was_unavailable = False
        epoch = previous.epoch + 1 if previous else 1
        self._api = api = Api(number or _OLDEST_RELEASE, epoch, release)
        if not is_first:
            for callback in self._listeners:
                callback(api)
        return api

    async def _served(self) -> set[str]:
        path = f"/apis/{GROUP}"
        try:
            group = decode(path, await self._client.get(path), _Group)
        except ApiError as error:
            if error.status != 404:
                raise ServerUnavailable(
                    f"the versions of {GROUP} cannot be read: {error}", status=error.status
                ) from error
            return set()
        return {entry.version for entry in group.versions or ()}

    async def _server(self) -> tuple[tuple[int, int] | None, str]:
        """Return the server's major and minor version and its gitVersion, if it reveals them."""
        try:
            server = decode("/version", await self._client.get("/version"), _Server)
        except ApiError:
            return None, ""
        # Keep only the digits, because some Kubernetes distributions report a minor version such as "34+".
        major, minor = (int(re.sub(r"\D", "", text) or 0) for text in (server.major, server.minor))
        return (major, minor), server.git_version
