"""Runs the controller and reads its answer."""

import logging
import threading
from collections.abc import Iterator
from contextlib import contextmanager
from typing import Any

from dragoman_hookspecs import Cluster
from dragoman_kit.timestamps import parse_time
from dragoman_pool_status.controller import PoolStatusController
from dragoman_pool_status.kinds import OWN

from .memorycluster import MemoryCluster


@contextmanager
def running(what: Cluster | PoolStatusController, now: str = "2026-03-01T10:00:00Z") -> Iterator[PoolStatusController]:
    if isinstance(what, PoolStatusController):
        controller = what
    else:
        controller = PoolStatusController(
            what, logging.getLogger("test"), grace=0, clock=lambda: parse_time(now) or 0.0
        )
    stopped = threading.Event()
    thread = threading.Thread(target=controller.run, args=(stopped,), daemon=True)
    thread.start()
    try:
        yield controller
    finally:
        stopped.set()
        thread.join(60)
        assert not thread.is_alive()


def answered(body: Any) -> bool:
    return body is not None and body.get("status") is not None


def devices(cluster: MemoryCluster, kind: Any = OWN) -> Any:
    body = cluster.wait_for(kind.of("q"), answered)
    assert body is not None
    (pool,) = body["status"]["pools"]
    return pool["totalDevices"], pool["allocatedDevices"], pool["availableDevices"], pool["unavailableDevices"]
