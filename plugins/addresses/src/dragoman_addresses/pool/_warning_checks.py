"""Runs checks in the background that can only end in a warning, so that no pod waits for their API requests.

The provider uses this to warn a virtual machine whose addresses would not survive a migration, and a Job from
which a fixed address is kept.
"""

import logging
import threading
import time
from collections import deque
from collections.abc import Callable
from typing import NamedTuple

from dragoman_hookspecs import AssignAddresses, DragomanError
from dragoman_kit.controllers import WorkQueue

_RETRY_SECONDS = 120.0
"""How long a check is retried. A warning is not worth pressing the API server for the whole of a long outage."""


class _Check(NamedTuple):
    run: Callable[[], None]
    deadline: float


class WarningChecks:
    """A background queue of checks. Those of one pod run in order, and back off together. Thread-safe."""

    def __init__(self, logger: logging.Logger, retry_seconds: float = _RETRY_SECONDS) -> None:
        self._logger = logger
        self._retry_seconds = retry_seconds
        self._lock = threading.Lock()
        self._pending: dict[str, deque[_Check]] = {}
        """By the queue's key, which names the pod."""
        self._closed = threading.Event()
        self._queue = WorkQueue(self._run_checks, logger)
        self._queue.start(self._closed)

    def add(self, request: AssignAddresses, check: Callable[[], None]) -> None:
        """Run a check for the request's pod soon. It is retried if it raises ``DragomanError``."""
        key = f"the warnings for pod {request.allocation.claim_namespace}/{request.pod_name}"
        with self._lock:
            self._pending.setdefault(key, deque()).append(_Check(check, time.monotonic() + self._retry_seconds))
        self._queue.add(key)

    def close(self) -> None:
        """Drop the checks that have not begun."""
        self._closed.set()
        self._queue.stop()

    def _run_checks(self, key: str) -> None:
        while not self._closed.is_set() and (check := self._take(key)):
            if time.monotonic() > check.deadline:
                self._logger.warning("gave up a check of %s after %g s", key, self._retry_seconds)
                continue

            try:
                check.run()
            except DragomanError:
                with self._lock:
                    self._pending.setdefault(key, deque()).appendleft(check)
                raise
            except Exception:  # It would stop the queue, which nothing restarts in an agent.
                self._logger.exception("cannot check %s", key)

    def _take(self, key: str) -> _Check | None:
        with self._lock:
            if checks := self._pending.get(key):
                return checks.popleft()
            self._pending.pop(key, None)
            return None
