"""Blocking HTTP to the API server: TLS, proxy and authentication headers over the official client's connection pool."""

from __future__ import annotations

import base64
import os
import socket
import tempfile
import threading
import time
import warnings
from collections.abc import Callable, Mapping
from dataclasses import replace
from http import HTTPStatus
from typing import IO, Any
from urllib.parse import SplitResult, unquote_to_bytes, urlsplit

from loguru import logger
from urllib3 import HTTPHeaderDict, Timeout
from urllib3.connection import HTTPConnection
from urllib3.exceptions import InsecureRequestWarning

from dragoman.kube.client import proxy
from dragoman.kube.client.credentials import RELOAD_SECONDS, Credentials, certificate_authority, impersonation_headers
from dragoman.kube.client.errors import AccessError, failure, redact
from dragoman.kube.client.kubeconfig import Context
from dragoman_kit import packages

_TCP = {"TCP_KEEPIDLE": 30, "TCP_KEEPINTVL": 10, "TCP_KEEPCNT": 3, "TCP_USER_TIMEOUT": 60_000}
"""Detects a dead peer within 60 s (tcp(7)), also on a watch that may be idle for minutes."""

packages.spare("kubernetes")
packages.spare("kubernetes.config")


class Transport:
    """Thread-safe. ``reload`` returns fresh credentials; it is called when they expire and after a 401.

    ``peer`` is the host and port that connections go to: the server, or its proxy.
    Raises ``AccessError`` for an unusable server, proxy or impersonation.
    """

    def __init__(
        self, context: Context, credentials: Credentials, reload: Callable[[], Credentials], *, connections: int
    ) -> None:
        self._server = _without_userinfo(_parse(context.cluster.server, "the server's address", ("https", "http")))
        self._configuration = _configuration(context, self._server, connections)
        peer = urlsplit(self._configuration.proxy or self._server)
        self.peer = peer.hostname or "", peer.port or {"https": 443, "http": 80}.get(peer.scheme, 1080)
        self._headers = [("User-Agent", "dragoman"), *impersonation_headers(context.user)]
        self._reload = reload
        self._lock = threading.Lock()
        self._credentials = credentials
        self._certificate_file: IO[bytes] | None = None
        self._pool = self._open_pool(credentials.certificate)

    def close(self) -> None:
        """Close idle connections and delete the copy of the client certificate."""
        self._pool.clear()
        if self._certificate_file is not None:
            self._certificate_file.close()

    def send(self, method: str, target: str, headers: Mapping[str, str], body: bytes | None, timeout: Timeout) -> Any:
        """Return the urllib3 response of a successful request, unread. ``target`` is the path with its query.

        Raises ``ApiError`` or ``ServerUnavailable`` for other statuses, ``AccessError``, and urllib3's errors.
        """

        def attempt(credentials: Credentials) -> Any:
            sent = HTTPHeaderDict([*self._headers, *headers.items()])
            if credentials.authorization:
                sent["Authorization"] = credentials.authorization
            options = {"body": body, "headers": sent, "timeout": timeout, "preload_content": False}
            return self._pool.urlopen(method, self._server + target, redirect=False, **options)

        used = self._credentials
        if used.expires <= time.time():
            used = self._renew_expired(used)
        response = attempt(used)
        if response.status == HTTPStatus.UNAUTHORIZED:
            response.read(cache_content=True)  # Frees the connection.
            rejected, used = used, self._renew(used)
            if (used.authorization, used.certificate) != (rejected.authorization, rejected.certificate):
                response = attempt(used)
        if 200 <= response.status < 300:
            return response
        # The error page of a proxy may echo the request's headers.
        secrets = [used.authorization, *(self._configuration.proxy_headers or {}).values()]
        text = redact(response.data or b"", (secret.partition(" ")[2] for secret in secrets))
        raise failure(f"{method} {target.partition('?')[0]}", response.status, response.headers, text)

    def _renew_expired(self, old: Credentials) -> Credentials:
        try:
            return self._renew(old)
        except AccessError as error:
            # The old ones may still work. If not, the 401 causes another reload, whose error the caller gets.
            logger.warning("cannot renew the credentials for the API server: {}", error)
            with self._lock:
                if self._credentials is old:
                    self._credentials = replace(old, expires=time.time() + RELOAD_SECONDS)
                return self._credentials

    def _renew(self, old: Credentials) -> Credentials:
        """Reload once for all requests that used ``old``."""
        with self._lock:
            if self._credentials is old:
                new = self._reload()
                if new.certificate != old.certificate:
                    self.close()
                    self._pool = self._open_pool(new.certificate)
                self._credentials = new
            return self._credentials

    def _open_pool(self, certificate: bytes) -> Any:
        from kubernetes.client import rest  # noqa: PLC0415 - after packages.spare

        self._configuration.cert_file = None
        try:
            if certificate:
                # OpenSSL loads a client certificate only from a file.
                self._certificate_file = tempfile.NamedTemporaryFile(buffering=0)  # noqa: SIM115 - see close
                self._certificate_file.write(certificate)
                self._configuration.cert_file = self._certificate_file.name
            return rest.RESTClientObject(self._configuration).pool_manager
        except OSError as error:
            raise AccessError(f"a client certificate needs a writable TMPDIR: {error.strerror}") from None
        except ImportError:
            raise AccessError("a SOCKS proxy needs the package PySocks; install it") from None


def _configuration(context: Context, server: str, connections: int) -> Any:
    from kubernetes.client import Configuration  # noqa: PLC0415 - after packages.spare

    cluster = context.cluster
    configuration: Any = Configuration(host=server, proxy="", no_proxy="")
    if chosen := cluster.proxy_url or proxy.from_environment(server, os.environ):
        _set_proxy(configuration, _parse(chosen, "the proxy's address", ("http", "https", "socks5", "socks5h")))
    configuration.ca_cert_data = certificate_authority(context).decode("ascii", errors="ignore") or None
    configuration.tls_server_name = cluster.tls_server_name
    configuration.verify_ssl = not cluster.insecure_skip_tls_verify
    warnings.filterwarnings("once", category=InsecureRequestWarning)
    # Callers retry. urllib3 would sleep in a worker thread for as long as the server asks.
    configuration.retries = False
    configuration.connection_pool_maxsize = connections
    configuration.socket_options = [
        *HTTPConnection.default_socket_options,
        (socket.SOL_SOCKET, socket.SO_KEEPALIVE, 1),
        *((socket.IPPROTO_TCP, getattr(socket, name), value) for name, value in _TCP.items() if hasattr(socket, name)),
    ]
    return configuration


def _set_proxy(configuration: Any, url: SplitResult) -> None:
    if url.scheme.startswith("socks"):
        configuration.proxy = url._replace(scheme="socks5h").geturl()  # Go always lets the proxy resolve names.
        return
    configuration.proxy = _without_userinfo(url)
    if url.username:
        encoded = base64.b64encode(unquote_to_bytes(f"{url.username}:{url.password or ''}")).decode()
        configuration.proxy_headers = {"Proxy-Authorization": f"Basic {encoded}"}


def _parse(text: str, what: str, schemes: tuple[str, ...]) -> SplitResult:
    try:
        url = urlsplit(text)
        if url.scheme in schemes and url.hostname and url.port != 0:
            return url
    except ValueError:
        pass
    raise AccessError(f"{what} {text.rpartition('@')[2]!r} is not a valid {' or '.join(schemes)} URL")


def _without_userinfo(url: SplitResult) -> str:
    return url._replace(netloc=url.netloc.rpartition("@")[2]).geturl().rstrip("/")
