"""Refuses, on a node, the static addresses that belong to an AddressPool. The rule is in ``model._static``."""

import math
import socket
import threading
import time
from http import HTTPStatus

from dragoman_addresses.model import _static
from dragoman_addresses.model._reservations import find
from dragoman_addresses.model.spec import API_VERSION, POOLS, Pool, valid_pool
from dragoman_hookspecs import ApiRefused, CheckAddresses, Cluster, DeviceError
from dragoman_kit.json_access import objects_at

_FRESH_SECONDS = 1.0
"""How long a list of the pools is used, so that pods which start together share one."""


class StaticCheck:
    """Compares static addresses with all pools. Thread-safe.

    The pools are listed when needed. A watch would send every change of a pool's status to every node.
    """

    def __init__(self) -> None:
        self._lock = threading.Lock()
        self._pools: list[Pool] = []
        self._listed_at = -math.inf

    def check(self, request: CheckAddresses, cluster: Cluster) -> None:
        """Raise ``DeviceError`` if an address is refused, or ``DragomanError`` if the pools cannot be read."""
        with self._lock:
            if time.monotonic() - self._listed_at >= _FRESH_SECONDS:
                self._pools = _valid_pools(cluster)
                self._listed_at = time.monotonic()
            pools = self._pools
        if clash := next(_static.clashes(request, pools, _has_link), None):
            raise DeviceError(str(clash))


def _valid_pools(cluster: Cluster) -> list[Pool]:
    try:
        bodies = cluster.list(POOLS)
    except ApiRefused as error:
        if error.status == HTTPStatus.NOT_FOUND:
            return []
        if error.status != HTTPStatus.FORBIDDEN:
            raise
        # An API server checks rights first, so it also answers 403 for a CRD that does not exist.
        served = objects_at(find(cluster, f"/apis/{API_VERSION}"), "resources")
        if all(resource.get("name") != "addresspools" for resource in served):
            return []
        raise DeviceError(
            f"cannot compare the static addresses with the AddressPools ({error}); allow the agent to list "
            "addresspools, or set pluginConfigs.addressPools.enabled to false if the cluster uses none"
        ) from error
    return list(filter(None, map(valid_pool, bodies)))


def _has_link(name: str) -> bool:
    try:
        socket.if_nametoindex(name)
    except OSError, ValueError:
        return False
    return True
