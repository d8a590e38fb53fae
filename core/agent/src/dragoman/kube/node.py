"""Follows what the cluster knows about this node: its labels, its addresses, and where the API server is.

The agent uses the addresses to find the links that the node needs, such as the one on the route to the API server, and
does not give those to pods.
"""

import asyncio
import ipaddress
import socket
from collections.abc import Awaitable, Callable, Iterable
from functools import partial
from typing import Final

import msgspec
from loguru import logger

from dragoman.aio.clock import Clock
from dragoman.aio.threads import DaemonThreads
from dragoman.aio.wakeup import LogOnce
from dragoman.kube.client.decoding import read
from dragoman.kube.client.errors import ApiError
from dragoman.kube.client.reflector import Position, Reflector
from dragoman.kube.client.rest import KubeClient, decode
from dragoman.kube.client.retry import persistently
from dragoman.kube.client.watch import WatchEvent, watch_query
from dragoman_hookspecs import DragomanError, api_path, field_selector

_NODES: Final = "/api/v1/nodes"
_API_ENDPOINTS: Final = "/apis/discovery.k8s.io/v1/namespaces/default/endpointslices/kubernetes"
_RESOLVE_SECONDS: Final = 5.0

type Endpoints = tuple[tuple[str, int], ...]
"""IP addresses, each with a TCP port."""


class NodeFacts(msgspec.Struct, frozen=True, kw_only=True):
    """What the agent knows about its node, and about the node's way to the API server."""

    labels: dict[str, str] = {}
    addresses: tuple[str, ...] = ()
    """The node's primary address of each IP family."""
    server: Endpoints = ()
    """What this agent connects to."""
    backends: Endpoints = ()
    """The API servers behind the Service ``kubernetes``.

    Its cluster IP is translated to one of them before a packet is routed, so the route to the cluster IP says little.
    """


class _Address(msgspec.Struct):
    type: str = ""
    address: str = ""


class _Metadata(msgspec.Struct):
    labels: dict[str, str] | None = None


class _Status(msgspec.Struct):
    addresses: list[_Address] | None = None


class _Node(msgspec.Struct):
    metadata: _Metadata
    status: _Status | None = None


class _Endpoint(msgspec.Struct):
    addresses: list[str]


class _Port(msgspec.Struct):
    port: int | None = None


class _EndpointSlice(msgspec.Struct):
    ports: list[_Port] | None = None
    endpoints: list[_Endpoint] | None = None


class NodeReader:
    """Watches the Node and keeps ``facts`` current. A fact that cannot be read keeps its last value."""

    def __init__(self, client: KubeClient, clock: Clock, node: str) -> None:
        self._client = client
        self._clock = clock
        self._node = node
        self._warnings = LogOnce(logger.warning)
        self.facts = NodeFacts()

    async def watch(self, seen: Callable[[], None]) -> None:
        """Run until cancelled, and call ``seen`` after each answer of the API server, even a refusal.

        Without the permission to watch nodes, each watch fails. The Node is then read at each retry, every 30 s.
        """
        threads = DaemonThreads("resolver", 1)

        async def position() -> Position:
            """Read all facts, and return the path and query of the watch. The ``Reflector`` calls this before each."""
            await self._fetch(threads)
            seen()
            # Without a version the watch begins with the object as it is then, so nothing is missed.
            return _NODES, {**watch_query(""), "fieldSelector": field_selector({"metadata.name": self._node})}

        def on_event(event: WatchEvent) -> None:
            if event.type != "DELETED":
                self._adopt(read(event.object, _Node))
                seen()

        try:
            await Reflector(self._client, self._clock, "the Node", position=position, on_event=on_event).run()
        finally:
            threads.close()

    async def _fetch(self, threads: DaemonThreads) -> None:
        """Read all facts, and log those that cannot be read."""
        problems: list[str] = []

        async def find(what: str, lookup: Awaitable[Endpoints], last: Endpoints) -> Endpoints:
            try:
                return await lookup or last
            except (DragomanError, OSError) as error:
                problems.append(f"cannot find {what}, so the route there may be unprotected: {str(error) or 'timeout'}")
                return last

        try:
            self._adopt(decode("the Node", await self._client.get(api_path(_NODES, self._node)), _Node))
        except ApiError as error:
            problems.append(f"cannot read the Node, so its labels and addresses may be out of date: {error}")

        server = await find(f"the address of {self._client.peer[0]}", self._resolve(threads), self.facts.server)
        backends = await find("the API server's endpoints", self._backends(), self.facts.backends)
        self.facts = msgspec.structs.replace(self.facts, server=server, backends=backends)
        self._warnings.update(problems)

    def _adopt(self, node: _Node) -> None:
        # A Node that was registered again has no addresses until the kubelet or the cloud provider has set them.
        listed = node.status.addresses if node.status else None
        addresses = _primary(listed or ()) or self.facts.addresses
        self.facts = msgspec.structs.replace(self.facts, labels=node.metadata.labels or {}, addresses=addresses)

    async def _resolve(self, threads: DaemonThreads) -> Endpoints:
        host, port = self._client.peer
        async with asyncio.timeout(_RESOLVE_SECONDS):
            address_infos = await threads.run(partial(socket.getaddrinfo, host, port, type=socket.SOCK_STREAM))
        return _with_port((str(address[0]) for *_, address in address_infos), port)

    async def _backends(self) -> Endpoints:
        try:
            # After a failure, the endpoints would not be read again until the Node's watch ends.
            body = await persistently(partial(self._client.get, _API_ENDPOINTS))
            endpoint_slice = decode("the EndpointSlice kubernetes", body, _EndpointSlice)
        except ApiError as error:
            if error.status != 404:
                raise
            return ()

        port = next((entry.port for entry in endpoint_slice.ports or () if entry.port), 443)
        return _with_port(
            (address for endpoint in endpoint_slice.endpoints or () for address in endpoint.addresses), port
        )


def _with_port(addresses: Iterable[str], port: int) -> Endpoints:
    return tuple((address, port) for address in sorted(set(_ip_addresses(addresses))))


def _primary(addresses: Iterable[_Address]) -> tuple[str, ...]:
    """Return the first internal address of each family, else the first external one, as Kubernetes chooses host IPs.

    Only the first counts, because cloud providers list the addresses of secondary NICs after it.
    """
    ranked = sorted(addresses, key=lambda entry: entry.type != "InternalIP")
    # The key says whether the address is IPv6.
    by_family: dict[bool, str] = {}
    for address in _ip_addresses(entry.address for entry in ranked if entry.type in ("InternalIP", "ExternalIP")):
        by_family.setdefault(":" in address, address)
    return tuple(by_family.values())


def _ip_addresses(texts: Iterable[str]) -> Iterable[str]:
    """Yield the valid IP addresses, without a zone, and an IPv4-mapped address as IPv4."""
    for text in texts:
        try:
            address = ipaddress.ip_address(text.partition("%")[0])
        except ValueError:
            continue
        yield str(getattr(address, "ipv4_mapped", None) or address)
