"""Follows the addresses of LoadBalancer Services, which a Network's pool must not draw.

The probe cannot find such an address while the pod's own node announces it, as MetalLB does: the node has it on no
link, and a macvlan link's probe never reaches its parent. Only a Service's status counts, because tenants can write
``externalIPs`` and ``loadBalancerIP``.
"""

import contextlib
import logging
import threading
import time
from collections.abc import Callable
from http import HTTPStatus
from typing import Final

from dragoman_hookspecs import ApiRefused, Cluster, JsonObject
from dragoman_kit.controllers import Informer
from dragoman_kit.json_access import objects_at, text_at
from dragoman_kit.pools import ipset
from dragoman_kit.pools.ipset import IpSet

_SERVICES: Final = "/api/v1/services"
"""Without a selector, so that the controller shares the watch with its other plugins."""
LIST_SECONDS: Final = 30.0
"""How long a controller that starts waits for the Services, before it serves Networks without them."""


class _ServiceInformer(Informer[tuple[int, ...]]):
    """An informer whose first list is waited for only for ``LIST_SECONDS``."""

    def start(self) -> None:
        self._deadline = time.monotonic() + LIST_SECONDS
        super().start()

    def wait(self, timeout: float) -> bool:
        return super().wait(timeout) or time.monotonic() >= self._deadline


class LoadBalancers:
    """The addresses in the status of all Services. ``on_change`` is called in the informer's thread. Thread-safe."""

    def __init__(self, cluster: Cluster, logger: logging.Logger, on_change: Callable[[], object]) -> None:
        self._logger = logger
        self._on_change = on_change
        self._lock = threading.Lock()
        self._addresses: IpSet | None = None
        """A cache, which each change empties."""
        self.informer = _ServiceInformer(
            cluster,
            _SERVICES,
            transform=_ingress_addresses,
            on_change=self._changed,
            tolerate=range(HTTPStatus.BAD_REQUEST, HTTPStatus.INTERNAL_SERVER_ERROR),
            on_refusal=self._refused,
            optional=True,
        )

    def addresses(self) -> IpSet | None:
        """Return the addresses as they were last seen, or None if the Services have never been listed."""
        with self._lock:
            if self._addresses is None and self.informer.synced:
                self._addresses = IpSet.of(each for service in self.informer.snapshot().values() for each in service)
            return self._addresses

    def _changed(self, *_: object) -> None:
        with self._lock:
            self._addresses = None
        self._on_change()

    def _refused(self, error: ApiRefused) -> None:
        if error.status != HTTPStatus.NOT_FOUND:  # The sandbox has no Services.
            advice = "allow the controller to list and watch services"
            self._logger.warning("pods of Networks may get a LoadBalancer Service's address: %s; %s", error, advice)


def _ingress_addresses(service: JsonObject) -> tuple[int, ...] | None:
    addresses = []
    for ingress in objects_at(service, "status", "loadBalancer", "ingress"):
        with contextlib.suppress(ValueError):  # It may have only a hostname.
            addresses.append(ipset.number(text_at(ingress, "ip")))
    return tuple(addresses) or None
