"""A function that is called again and again in a thread."""

import logging
import threading
from collections.abc import Callable
from concurrent.futures import ThreadPoolExecutor


class Loop:
    """A context manager. An error ends the loop and is raised on exit, so that no run passes with a dead checker."""

    def __init__(self, step: Callable[[], None], interval: float) -> None:
        self._step = step
        self._interval = interval
        self._stopped = threading.Event()
        self._thread = ThreadPoolExecutor(1)

    def __enter__(self) -> Loop:
        self._done = self._thread.submit(self._run)
        return self

    def __exit__(self, *_: object) -> None:
        self._stopped.set()
        self._thread.shutdown()
        self._done.result()

    def _run(self) -> None:
        try:
            self._step()
            while not self._stopped.wait(self._interval):
                self._step()
        except Exception:
            logging.getLogger("chaos").exception("a thread of the harness has failed")
            raise
