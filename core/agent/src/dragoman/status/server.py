"""The HTTP server for ``/metrics``, ``/healthz`` and ``/readyz``.

Connections are accepted on the event loop, so an idle server costs nothing and ``/healthz`` fails if the loop is stuck.
Each is then answered in a thread.
"""

import asyncio
import contextlib
import socket
import threading
from collections.abc import Callable
from dataclasses import dataclass
from functools import partial
from http import HTTPStatus
from http.server import BaseHTTPRequestHandler
from typing import Any, Final, cast

from loguru import logger

from dragoman.aio.threads import try_start
from dragoman_kit.wording import as_utf8

_CONTENT_TYPE: Final = "text/plain; version=0.0.4; charset=utf-8"
"""The content type of Prometheus' text format."""
MAX_CONNECTIONS: Final = 64
"""Per listening socket; one more disconnects the oldest, so slow clients cannot lock out a probe."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Endpoints:
    """What is served. Both functions are called in a thread."""

    metrics: Callable[[], str]
    """Returns the metrics in the Prometheus text format."""
    unready: Callable[[], str]
    """Returns why the process is not ready, or ""."""
    timeout: float = 10.0
    """Seconds that a client may stay silent."""


def listen(host: str, port: int) -> socket.socket:
    """Listen on a TCP address; without a host, on all addresses of both families. Raises ``OSError``."""
    dual_stack = not host and socket.has_dualstack_ipv6()
    family = socket.AF_INET6 if dual_stack or ":" in host else socket.AF_INET
    return socket.create_server((host, port), family=family, dualstack_ipv6=dual_stack)


async def serve(listener: socket.socket, endpoints: Endpoints) -> None:
    """Answer connections until cancelled. The caller closes the socket."""
    slots = threading.Semaphore(2 * MAX_CONNECTIONS)  # a thread may outlive its evicted connection
    connections = _Connections()

    def answer(connection: socket.socket) -> None:
        try:
            _Handler(connection, endpoints)
        except OSError as error:
            logger.debug("a monitoring client got no answer: {!r}", error)
        except Exception:  # noqa: BLE001 - the end of the thread: log it in the configured format
            logger.exception("cannot answer a monitoring request")
        finally:
            slots.release()
            connections.close(connection)

    listener.setblocking(False)
    while True:
        connection, _ = await asyncio.get_running_loop().sock_accept(listener)
        if slots.acquire(blocking=False):
            connections.add(connection)
            if not try_start("monitoring", partial(answer, connection)):
                slots.release()
                connections.close(connection)
        else:
            connection.close()
        await asyncio.sleep(0)  # sock_accept does not yield while connections are queued


class _Connections:
    """The open connections, oldest first. Thread-safe."""

    def __init__(self) -> None:
        self._open: list[socket.socket] = []
        self._lock = threading.Lock()

    def add(self, connection: socket.socket) -> None:
        with self._lock, contextlib.suppress(OSError):
            self._open.append(connection)
            if len(self._open) > MAX_CONNECTIONS:
                self._open.pop(0).shutdown(socket.SHUT_RDWR)  # wakes its thread, which closes it

    def close(self, connection: socket.socket) -> None:
        with self._lock, contextlib.suppress(ValueError):
            self._open.remove(connection)
        connection.close()


class _Handler(BaseHTTPRequestHandler):
    def __init__(self, connection: socket.socket, endpoints: Endpoints) -> None:
        self._endpoints = endpoints
        connection.settimeout(endpoints.timeout)
        # The base class serves the request in its constructor. There is no client address or server object to give it.
        super().__init__(connection, ("", 0), cast("Any", None))

    def do_GET(self) -> None:
        status, text = self._answer(self.path.partition("?")[0])
        body = as_utf8(text).encode()
        self.send_response(status)
        self.send_header("Content-Type", _CONTENT_TYPE)
        self.send_header("Content-Length", str(len(body)))
        self.end_headers()
        if self.command != "HEAD":
            self.wfile.write(body)

    do_HEAD = do_GET  # noqa: N815 - the name that http.server looks for

    def log_message(self, format: str, *args: Any) -> None:  # noqa: A002 - the name in http.server
        logger.trace("{!r}", format % args)

    def _answer(self, path: str) -> tuple[HTTPStatus, str]:
        if path == "/metrics":
            return HTTPStatus.OK, self._endpoints.metrics()
        if path == "/readyz" and (reason := self._endpoints.unready()):
            return HTTPStatus.SERVICE_UNAVAILABLE, f"{reason}\n"
        if path in {"/healthz", "/readyz"}:
            return HTTPStatus.OK, "ok\n"
        return HTTPStatus.NOT_FOUND, "there are /metrics, /healthz and /readyz\n"
