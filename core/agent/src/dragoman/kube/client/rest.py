"""The asynchronous client through which all requests reach the API server.

It sends and returns raw JSON. The ``Transport`` below it blocks, so requests run in a few daemon threads.
"""

import asyncio
import json
import re
import threading
import time
from collections.abc import Callable, Iterator, Mapping
from contextlib import contextmanager
from datetime import UTC, datetime
from email.utils import parsedate_to_datetime
from functools import partial
from types import TracebackType
from typing import Any, Final, Self
from urllib.parse import unquote, urlencode

import msgspec
from urllib3 import make_headers
from urllib3.exceptions import HTTPError, ProtocolError

from dragoman.aio import retries
from dragoman.aio.backoff import at_least
from dragoman.aio.clock import SystemClock
from dragoman.aio.threads import DaemonThreads
from dragoman.kube.client.access import Access
from dragoman.kube.client.continuity import Continuity
from dragoman.kube.client.decoding import read
from dragoman.kube.client.errors import AccessError, ApiError, ServerUnavailable, certificate_advice
from dragoman.kube.client.watch import WatchStream
from dragoman_hookspecs import ApiRefused
lazy from dragoman.kube.client.configuration import open_transport
lazy from dragoman.kube.client.transport import Timeouts, Transport

JSON = "application/json"
MERGE_PATCH = "application/merge-patch+json"
APPLY_PATCH = "application/apply-patch+yaml"

_OBJECT_REPR = re.compile(r"<[^<>]* at 0x[0-9a-f]+>[,:] ")
"""urllib3 quotes its connection object, whose address would make each repetition of an error look new."""
_CONNECT_SECONDS = 5.0
_REPEATS = 10
"""How often a request is repeated after Retry-After, as in client-go."""
REQUEST_TIMEOUT: Final = 10.0
"""Seconds that a request of the agent or the controller may take."""
_WATCHES = 32
"""Room in the connection pool for watches. Beyond it, urllib3 warns about each connection that it discards."""
_DISCOVERY = re.compile(r"/(?:version/|api/(?:[^/.]+/)?|apis/(?:\w[^/]*/){0,2})?")
"""The discovery paths, such as ``/version/`` and ``/apis/GROUP/VERSION/``, which may end in a slash. In any other path,
a final slash means that an object's name is empty, and the request would address the whole collection."""


class KubeClient:
    """An asynchronous client for raw API requests. Call ``connect`` first.

    ``timeout`` limits each request in seconds, including the wait for a thread. A request raises ``ApiError`` if it is
    rejected, and ``ServerUnavailable`` if a retry may help. ``continuity`` collects what is known about outages of the
    server. A second client in the same process should be given that of the first.
    """

    def __init__(
        self,
        access: Access,
        *,
        timeout: float = REQUEST_TIMEOUT,
        threads: int = 8,
        continuity: Continuity | None = None,
    ) -> None:
        self.continuity = continuity or Continuity(SystemClock())
        self._access = access
        self._transport: Transport | None = None
        self._timeout = timeout
        self._connections = threads + _WATCHES
        self._threads = DaemonThreads("kube", threads)
        self._streams: set[WatchStream] = set()
        self._lock = threading.Lock()
        """Protects ``requests``, which several threads increment, and delays the closing for ``kept_open``."""
        self._closed = False
        self.requests = 0
        """How many requests were sent."""
        self.server_time: datetime | None = None
        """The ``Date`` of the latest successful answer, if it had one."""

    async def connect(self) -> None:
        """Find the API server and load the credentials. Raises ``Refused`` without a usable configuration."""
        self._transport = await open_transport(self._access, connections=self._connections)

    @property
    def peer(self) -> tuple[str, int]:
        """The host and port that connections go to: those of the server, or of its proxy."""
        assert self._transport is not None, "connect() comes first"
        return self._transport.peer

    @property
    def namespace(self) -> str:
        """The namespace of the kubeconfig's context, or ``default``."""
        assert self._transport is not None, "connect() comes first"
        return self._transport.namespace

    async def __aenter__(self) -> Self:
        await self.connect()
        return self

    async def __aexit__(
        self, kind: type[BaseException] | None, error: BaseException | None, trace: TracebackType | None
    ) -> None:
        await self.aclose()

    async def aclose(self) -> None:
        """Stop watches and threads and close idle connections, without waiting for running requests."""
        with self._lock:
            self._closed = True
        for stream in tuple(self._streams):
            stream.stop()
        self._threads.close()
        self.drop_idle_connections()

    @contextmanager
    def kept_open(self) -> Iterator[None]:
        """Delay ``aclose`` during a short block in any thread. Raises ``ServerUnavailable`` if the client is closed."""
        with self._lock:
            if self._closed:
                raise ServerUnavailable("the connection to the API server was closed")
            yield

    def drop_idle_connections(self) -> None:
        """Close the idle connections, after a server has not answered. Each of them would cost another timeout."""
        if self._transport is not None:
            self._transport.close()

    async def get(self, path: str, query: Mapping[str, str] | None = None) -> bytes:
        """Send a GET like ``request``. It is also repeated once if the server had closed the keep-alive connection."""
        return await self.request("GET", path, query=query)

    async def request(
        self,
        method: str,
        path: str,
        *,
        query: Mapping[str, str] | None = None,
        body: Mapping[str, Any] | list[Any] | bytes | None = None,
        content_type: str = JSON,
        accept: str = JSON,
    ) -> bytes:
        """Send one request and return the response body. ``body`` is bytes only if it is not JSON.

        It is repeated after a 429 or 5xx with Retry-After, if that wait fits into the timeout. The first request of
        a block ``with caller_retries()`` is not repeated in that way.
        """
        if self._closed:
            raise ServerUnavailable(f"{method} {path}: the connection to the API server was closed")

        timeout = min(_CONNECT_SECONDS, self._timeout), self._timeout  # to connect, and to read
        what = f"{method} {path}"
        headers = {"Accept": accept} | ({} if body is None else {"Content-Type": content_type})
        if method == "GET":
            # The server compresses only long answers. Watches do not ask for it, since a proxy might hold events back.
            headers |= make_headers(accept_encoding="gzip")

        def call() -> bytes:
            content = _encode(body)
            response = self._send(method, path, query, headers, content, timeout)
            self.server_time = _parse_date(response.headers.get("Date", ""))
            return _read(what, response)

        repeats = 0 if retries.is_caller_retrying() else _REPEATS
        try:
            async with asyncio.timeout(self._timeout + _CONNECT_SECONDS):
                answer = await self._repeat_as_asked(call, repeats)
        except TimeoutError as error:
            raise ServerUnavailable(f"{what}: no answer within {self._timeout:g} s") from error
        except ApiError:
            retries.note_answer()
            raise
        retries.note_answer()
        self.continuity.note_answer()
        return answer

    async def _repeat_as_asked(self, call: Callable[[], bytes], repeats: int) -> bytes:
        """Run the call in a thread, and repeat it while the server's Retry-After fits into the timeout."""
        deadline = time.monotonic() + self._timeout
        for _ in range(repeats):
            try:
                return await self._threads.run(call)
            except ServerUnavailable as error:
                time_left = deadline - time.monotonic()
                if error.retry_after is None or error.retry_after > time_left:
                    raise
                await asyncio.sleep(min(at_least(error.retry_after), time_left))
                if self._closed:
                    raise
        return await self._threads.run(call)

    def watch(
        self, path: str, query: Mapping[str, str], *, idle_timeout: float, on_open: Callable[[], None] = lambda: None
    ) -> WatchStream:
        """Return a watch to iterate over within ``async with``. It fails after ``idle_timeout`` idle seconds."""
        connect = partial(self._send, "GET", path, query, {"Accept": JSON}, None, (_CONNECT_SECONDS, idle_timeout))
        return WatchStream(f"watch {path}", connect, self._streams, on_open)

    def _send(
        self,
        method: str,
        path: str,
        query: Mapping[str, str] | None,
        headers: Mapping[str, str],
        body: bytes | None,
        timeout: Timeouts,
    ) -> Any:
        """Block until the response headers arrive, and return the urllib3 response with its body unread."""
        assert self._transport is not None, "connect() comes first"
        _check_path(method, path)
        target = path
        if query:
            separator = "&" if "?" in path else "?"
            target = f"{path}{separator}{urlencode(query)}"

        # A GET is safe to repeat if the server had closed the keep-alive connection.
        tries = 2 if method == "GET" else 1
        while True:
            tries -= 1
            with self._lock:
                self.requests += 1
            try:
                return self._transport.send(method, target, headers, body, timeout)
            except ProtocolError as error:
                self.drop_idle_connections()
                if not tries:
                    raise ServerUnavailable(f"{method} {path}: the connection broke: {error}") from error
            except (HTTPError, OSError) as error:
                self.drop_idle_connections()
                why = _OBJECT_REPR.sub("", str(error)) + certificate_advice(error)
                raise ServerUnavailable(f"{method} {path}: the API server cannot be reached: {why}") from error
            except AccessError as error:
                why = f"the credentials were rejected and cannot be renewed: {error}"
                raise ServerUnavailable(f"{method} {path}: {why}", status=401) from None


def _encode(body: object) -> bytes | None:
    """Encode JSON with sorted keys and without spaces, as the server does. Bytes and None are returned as they are.

    The server stores a claim's opaque parameters byte for byte as they were sent. If that differs from the server's own
    encoding, each server-side apply of the claim's status fails.
    """
    if body is None or isinstance(body, bytes):
        return body
    return json.dumps(msgspec.to_builtins(body, enc_hook=dict), sort_keys=True, separators=(",", ":")).encode()


def _check_path(method: str, target: str) -> None:
    """Refuse a path that a plugin joined without ``api_path``, if a name in it would change what it addresses."""
    path = target.partition("?")[0]
    if _DISCOVERY.fullmatch(path):
        path = path.removesuffix("/")
    before_first_slash, *segments = map(unquote, path.split("/"))
    has_bad_name = any(name in ("", ".", "..") or "/" in name or "%" in name for name in segments)
    if before_first_slash or "#" in target or has_bad_name:
        why = "a name in it is empty, '.' or '..', or has '/', '%' or '#'; build it with api_path"
        raise ApiRefused(f"{method} {target!r} was not sent: {why}", status=400)


def _parse_date(header: str) -> datetime | None:
    try:
        date = parsedate_to_datetime(header)
    except ValueError:
        return None
    return date.replace(tzinfo=date.tzinfo or UTC)


def _read(what: str, response: Any) -> bytes:
    try:
        return response.data or b""
    except (HTTPError, OSError) as error:
        raise ServerUnavailable(f"{what}: the response was truncated: {error}") from error


def decode[T](what: str, body: bytes, kind: type[T]) -> T:
    """Decode a response. Raises ``ServerUnavailable`` if it is not the expected JSON."""
    try:
        return read(body, kind)
    except msgspec.DecodeError as error:
        raise ServerUnavailable(f"{what}: the response cannot be read: {error}") from error
