"""Sends blocking HTTP requests to the API server, through the connection pool of the official client.

It adds what that client lacks: credentials are renewed when they expire, when TLS fails, and after a 401.
"""

import base64
import os
import socket
import threading
import time
import warnings
from collections.abc import Callable, Mapping
from dataclasses import replace
from http import HTTPStatus
from pathlib import Path
from typing import Any
from urllib.parse import SplitResult, unquote_to_bytes, urlsplit

from kubernetes.client import ApiClient
from loguru import logger
from urllib3 import HTTPConnectionPool, HTTPHeaderDict, PoolManager, Timeout
from urllib3.connection import HTTPConnection
from urllib3.exceptions import InsecureRequestWarning, NewConnectionError, SSLError

from dragoman.kube.client import proxy, tls
from dragoman.kube.client.credentials import RELOAD_SECONDS, Credentials, impersonation_headers
from dragoman.kube.client.errors import AccessError, failure, redact
from dragoman.kube.client.kubeconfig import Context

type Timeouts = tuple[float, float]
"""Seconds to connect, and to wait for data."""

_TCP = {"TCP_KEEPIDLE": 30, "TCP_KEEPINTVL": 10, "TCP_KEEPCNT": 3, "TCP_USER_TIMEOUT": 60_000}
"""Probe after 30 idle seconds, three times 10 s apart, and give up on unacknowledged data after 60,000 ms."""
_SOCKET_OPTIONS = [
    *HTTPConnection.default_socket_options,
    (socket.SOL_SOCKET, socket.SO_KEEPALIVE, 1),
    *((socket.IPPROTO_TCP, getattr(socket, name), value) for name, value in _TCP.items() if hasattr(socket, name)),
]
"""Detect a dead peer within 60 s (tcp(7)), also on an idle watch. The official client's ``keep_alive`` takes longer."""

_DEFAULT_PORTS = {"https": 443, "http": 80}
_SOCKS_PORT = 1080


class Transport:
    """The thread-safe connection pool for one API server. ``reload`` returns fresh credentials.

    ``peer`` is the host and port that connections go to: the server, or its proxy. ``namespace`` is the context's.
    Raises ``AccessError`` for an unusable server, certificate, proxy or impersonation.
    """

    def __init__(
        self, context: Context, credentials: Credentials, reload: Callable[[], Credentials], *, connections: int
    ) -> None:
        self._server = _without_userinfo(_parse(context.cluster["server"], "the server's address", ("https", "http")))
        proxy_url = context.cluster.get("proxy-url") or proxy.from_environment(self._server, os.environ)
        self._socket = context.socket
        """A Unix socket through which all connections go instead of TCP, if the context has one."""
        self._proxy = ""
        self._proxy_headers: dict[str, str] = {}
        if proxy_url and not self._socket:
            self._proxy, self._proxy_headers = _proxy(proxy_url)
        peer = urlsplit(self._proxy or self._server)
        self.peer = peer.hostname or "", peer.port or _DEFAULT_PORTS.get(peer.scheme, _SOCKS_PORT)

        self.namespace = context.namespace
        self._headers = [("User-Agent", "dragoman"), *impersonation_headers(context.user)]
        self._connections = connections
        self._reload = reload
        self._lock = threading.Lock()
        self._credentials = credentials
        self._client = self._open(credentials.configuration)

        if not credentials.configuration.verify_ssl:
            # The kubeconfig asks for this with insecure-skip-tls-verify, and urllib3 would warn at each request.
            warnings.filterwarnings("ignore", category=InsecureRequestWarning)
            logger.info("the certificate of {} is not verified, because of insecure-skip-tls-verify", self._server)

    def close(self) -> None:
        """Close the idle connections. A later request opens a new one."""
        self._client.close()

    def send(self, method: str, target: str, headers: Mapping[str, str], body: bytes | None, timeout: Timeouts) -> Any:
        """Return the urllib3 response of a successful request, unread. ``target`` is the path with its query.

        Raises ``ApiError`` or ``ServerUnavailable`` for other statuses, ``AccessError``, and urllib3's errors.
        """

        def attempt(credentials: Credentials) -> Any:
            all_headers = HTTPHeaderDict([*self._headers, *headers.items()])
            if credentials.authorization:
                all_headers["Authorization"] = credentials.authorization
            # ``call_api`` would encode a JSON body again, with spaces.
            return self._client.rest_client.pool_manager.request(
                method,
                self._server + target,
                body=body,
                headers=all_headers,
                timeout=Timeout(connect=timeout[0], read=timeout[1]),
                preload_content=False,
            )

        used = self._credentials
        if used.expires <= time.time():
            used = self._renew_or_keep(used)

        try:
            response = attempt(used)
        except SSLError:
            # The certificate authority may have been rotated. Credentials from an exec plugin may never expire, so
            # reload them now. Repeat only a GET, and only if the authority has changed.
            distrusted = used.authority
            used = self._renew_or_keep(used)
            if used.authority == distrusted or method != "GET":
                raise
            response = attempt(used)

        # After a 401, reload the credentials, and repeat the request if they have changed.
        if response.status == HTTPStatus.UNAUTHORIZED:
            response.read(cache_content=True)  # Frees the connection.
            rejected = used
            used = self._renew(rejected)
            if (used.authorization, used.certificate) != (rejected.authorization, rejected.certificate):
                response = attempt(used)
        if 200 <= response.status < 300:
            return response

        # The error page of a proxy may echo the request's headers, so remove the secret that follows Bearer or Basic.
        secrets = [used.authorization, *self._proxy_headers.values()]
        text = redact(response.data or b"", (secret.partition(" ")[2] for secret in secrets))
        raise failure(f"{method} {target.partition('?')[0]}", response.status, response.headers, text)

    def _renew_or_keep(self, old: Credentials) -> Credentials:
        """Return renewed credentials. If that fails, return the old ones, to be used for ``RELOAD_SECONDS`` more."""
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
        """Return the credentials that replace ``old``. If several requests ask for that, only the first one reloads."""
        with self._lock:
            if self._credentials is old:
                new = self._reload()
                if (new.certificate, new.authority) != (old.certificate, old.authority):
                    client = self._open(new.configuration)
                    self.close()
                    self._client = client
                self._credentials = new
            return self._credentials

    def _open(self, configuration: Any) -> Any:
        """Return an ``ApiClient`` of the official client for these credentials, with our TLS context and proxy."""
        uses_tls = self._server.startswith("https:") or self._proxy.startswith("https:")
        context = tls.create_context(configuration) if uses_tls else None
        # The TLS context has the certificates now. If they stayed here, urllib3 would load them into it again for each
        # connection, while other threads use it.
        configuration.ca_cert_data = configuration.cert_file = configuration.key_file = None
        configuration.proxy_ssl_context = context
        configuration.host = self._server
        configuration.proxy, configuration.proxy_headers = self._proxy, self._proxy_headers
        # Callers retry. urllib3 would follow redirects, and sleep in a worker thread for as long as the server asks.
        configuration.retries = False
        configuration.connection_pool_maxsize = self._connections
        configuration.socket_options = _SOCKET_OPTIONS

        try:
            client = ApiClient(configuration)
        except ImportError:
            raise AccessError("a SOCKS proxy needs the package PySocks; install it") from None
        if self._server.startswith("https:"):  # The official client has no setting for it.
            client.rest_client.pool_manager.connection_pool_kw["ssl_context"] = context
        if self._socket:
            _redirect_to_socket(client.rest_client.pool_manager, self._socket)
        return client


def _proxy(address: str) -> tuple[str, dict[str, str]]:
    """Return the proxy's URL and headers. The official client ignores a user and password in the URL."""
    url = _parse(address, "the proxy's address", ("http", "https", "socks5", "socks5h"))
    if url.scheme.startswith("socks"):
        # With socks5h the proxy resolves host names, as it always does for Go clients such as kubectl.
        return url._replace(scheme="socks5h").geturl(), {}
    encoded = base64.b64encode(unquote_to_bytes(f"{url.username}:{url.password or ''}")).decode()
    headers = {"Proxy-Authorization": f"Basic {encoded}"} if url.username else {}
    return _without_userinfo(url), headers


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


def _redirect_to_socket(manager: PoolManager, path: Path) -> None:
    """Send the manager's ``http://`` requests to a Unix socket, whatever host they name."""

    class Connection(HTTPConnection):
        def connect(self) -> None:
            self.sock = connection = socket.socket(socket.AF_UNIX)
            connection.settimeout(self.timeout if isinstance(self.timeout, int | float) else None)
            try:
                connection.connect(str(path))
            except OSError as error:
                self.close()
                raise NewConnectionError(self, f"cannot connect to {path}: {error}") from error

    class Pool(HTTPConnectionPool):
        ConnectionCls = Connection

    manager.pool_classes_by_scheme = {**manager.pool_classes_by_scheme, "http": Pool}
