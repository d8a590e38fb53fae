"""Finds the cluster's own networks for claims with the parameter ``keepClusterRoutes`` or ``confineRoutes``.

Both parameters keep a claim's routes from taking over the pod's traffic within the cluster, so they need its networks:
the Service ranges, the pod ranges, and the addresses of the API servers and of this node. These are added to the
claim's parameter ``clusterNetworks``, and are read only when a claim needs them. A pod that is its Network's router
needs them too.
"""

import asyncio
import ipaddress
from collections.abc import Callable, Sequence
from http import HTTPStatus
from typing import Final, NamedTuple

import msgspec

from dragoman.aio.clock import Clock
from dragoman.kube.client.errors import ApiError
from dragoman.kube.client.rest import KubeClient, decode
from dragoman.kube.node import NodeFacts
from dragoman_hookspecs import DragomanError, JsonObject

_SERVICE_CIDRS: Final = "/apis/networking.k8s.io/v1/servicecidrs"
_NODES: Final = "/api/v1/nodes"
_SAMPLED_NODES: Final = 100
"""Nodes that are read to estimate the cluster's pod range. Nodes get consecutive parts of that range. So the parts of a
sample, widened to a shorter prefix, also cover those of the other nodes."""
_WIDENED: Final = {4: 16, 6: 48}
"""The prefix length to which a node's pod range is widened, by IP version."""
_CACHE_SECONDS: Final = 60.0


class _Spec(msgspec.Struct):
    cidrs: list[str] | None = None
    pod_cidrs: list[str] | None = msgspec.field(default=None, name="podCIDRs")


class _Item(msgspec.Struct):
    spec: _Spec = msgspec.field(default_factory=_Spec)


class _Page(msgspec.Struct):
    items: list[_Item] | None = None


class _CachedList(NamedTuple):
    expires: float
    items: Sequence[_Item]


class NetworkFinder:
    """Reads the cluster's networks from the API server. Claims that are prepared within a minute share one reading."""

    def __init__(self, client: KubeClient, clock: Clock, facts: Callable[[], NodeFacts]) -> None:
        self._client = client
        self._clock = clock
        self._facts = facts
        self._lock = asyncio.Lock()
        self._cached: dict[str, _CachedList] = {}

    async def complete(self, parameters: JsonObject) -> JsonObject:
        """Return the parameters with the cluster's networks added, if they ask for that. Raises ``DragomanError``."""
        keeps_routes = bool(parameters.get("keepClusterRoutes"))
        if not (keeps_routes or parameters.get("confineRoutes")):
            return parameters

        configured = parameters.get("clusterNetworks") or []
        # ``keepClusterRoutes`` cannot work without any networks, so it needs the lists unless the user has named some.
        required = keeps_routes and not configured
        with_pod_ranges = keeps_routes or _has_specific_routes(parameters)
        found = await self.discover(required=required, with_pod_ranges=with_pod_ranges)
        return parameters | {"clusterNetworks": list(dict.fromkeys([*configured, *found]))}

    async def discover(self, *, required: bool = False, with_pod_ranges: bool = True) -> list[str]:
        """Return the cluster's networks. Unless ``required``, forbidden lists are skipped. Raises ``DragomanError``."""
        services = await self._list(_SERVICE_CIDRS, {}, required=required)
        nodes: Sequence[_Item] = ()
        if with_pod_ranges:
            nodes = await self._list(_NODES, {"limit": str(_SAMPLED_NODES)}, required=required)

        facts = self._facts()
        discovered = [
            *(cidr for service in services for cidr in service.spec.cidrs or ()),
            *sorted({_widened(cidr) for node in nodes for cidr in node.spec.pod_cidrs or ()}),
            # The API servers. eBPF data planes replace a Service's address with that of a backend before the pod's
            # routes are consulted.
            *(address for address, _ in facts.backends),
            *facts.addresses,
        ]
        return [str(ipaddress.ip_network(network, strict=False)) for network in discovered]

    async def _list(self, path: str, query: dict[str, str], *, required: bool) -> Sequence[_Item]:
        """Return a cached list. Unless it is ``required``, it is empty if the kind is not served or is forbidden."""
        async with self._lock:
            if path not in self._cached or self._clock.monotonic() > self._cached[path].expires:
                try:
                    page = decode(path, await self._client.get(path, query), _Page)
                except ApiError as error:
                    if not required and error.status in (HTTPStatus.NOT_FOUND, HTTPStatus.FORBIDDEN):
                        return ()
                    if not required:
                        raise DragomanError(f"cannot read the cluster's networks: {error}") from error
                    raise DragomanError(
                        f"keepClusterRoutes cannot read the cluster's networks: {error}; it needs the right "
                        "to list servicecidrs and nodes, or else the ranges in clusterNetworks"
                    ) from error
                self._cached[path] = _CachedList(self._clock.monotonic() + _CACHE_SECONDS, page.items or ())
            return self._cached[path].items


def _has_specific_routes(parameters: JsonObject) -> bool:
    """Return whether there is a route other than a default route.

    Only then are the Nodes worth reading: they are large, and a link's subnet alone does not overlap their pod ranges.
    """
    return any(route["destination"] not in ("default", "0.0.0.0/0", "::/0") for route in parameters.get("routes") or ())


def _widened(cidr: str) -> str:
    network = ipaddress.ip_network(cidr, strict=False)
    return str(network.supernet(new_prefix=min(network.prefixlen, _WIDENED[network.version])))
