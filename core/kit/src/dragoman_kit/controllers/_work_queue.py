"""The work queue of controllers, on threads."""

import logging
import threading
import time
from collections.abc import Callable, Hashable

from dragoman_hookspecs import DragomanError
from dragoman_kit.controllers._schedule import Schedule


class WorkQueue[K: Hashable]:
    """Calls ``reconcile(key)`` for each key that is added, never twice at once for one key. Thread-safe.

    If it raises ``DragomanError``, the error is logged with the key, and the key is retried after a delay that doubles
    from 1 s up to ``max_backoff`` seconds. Any other exception is a bug: it becomes ``error`` and stops the queue.
    Up to ``workers`` keys run at once. Retries take turns in one more worker, so they never delay other keys.
    """

    def __init__(
        self, reconcile: Callable[[K], None], logger: logging.Logger, *, workers: int = 1, max_backoff: float = 60.0
    ) -> None:
        self.error: BaseException | None = None
        self._reconcile = reconcile
        self._logger = logger
        self._schedule = Schedule[K](workers, max_backoff)
        self._changed = threading.Condition()
        self._closed = False

    def add(self, key: K, after: float = 0.0) -> None:
        """Reconcile the key in ``after`` seconds, unless it is due sooner. A key that is running runs again."""
        with self._changed:
            if (due := time.monotonic() + after) < self._schedule.due(key):
                self._schedule.add(key, due)
                self._changed.notify()

    def start(self, stopped: threading.Event) -> None:
        """Work in the background. No call begins once ``stopped`` is set, since another replica may lead by then."""
        threading.Thread(target=self._dispatch, args=(stopped,), name="work queue", daemon=True).start()

    def stop(self) -> None:
        """Stop without waiting for running calls."""
        with self._changed:
            self._closed = True
            self._changed.notify()

    def _dispatch(self, stopped: threading.Event) -> None:
        with self._changed:
            try:
                while not (self._closed or self.error or stopped.is_set()):
                    now = time.monotonic()
                    for key in self._schedule.start_due(now):
                        threading.Thread(target=self._work, args=(key,), name="reconcile", daemon=True).start()
                    delay = self._schedule.delay(now)
                    self._changed.wait(None if delay is None else min(delay, threading.TIMEOUT_MAX))
            except RuntimeError as error:  # No thread could be started.
                self.error = error

    def _work(self, key: K) -> None:
        succeeded = False
        try:
            self._reconcile(key)
            succeeded = True
        except DragomanError as error:
            self._logger.warning("cannot reconcile %s, will retry: %s", key, error)
        except BaseException as error:  # noqa: BLE001 - raised again by run
            self.error = error
        with self._changed:
            self._schedule.finish(key, time.monotonic(), succeeded=succeeded)
            self._changed.notify()
