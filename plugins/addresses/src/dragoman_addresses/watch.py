"""A watch of one collection in a thread of its own."""

from __future__ import annotations

import threading
from collections.abc import Callable

from dragoman_hookspecs import Cluster, DragomanError, JsonObject


class BackgroundWatch:
    """Calls ``changed(type, object)`` until ``stopped``. ``error`` is set if the watch ends by itself."""

    def __init__(
        self, cluster: Cluster, path: str, changed: Callable[[str, JsonObject], None], stopped: threading.Event
    ) -> None:
        self.error: Exception | None = None
        self._path = path
        self._changed = changed
        self._settled = threading.Event()
        threading.Thread(target=self._run, args=(cluster, stopped), name="dragoman address watch", daemon=True).start()

    def synced(self, timeout: float) -> bool:
        """Wait up to ``timeout`` seconds for the initial list. Raises the error that ended the watch."""
        settled = self._settled.wait(timeout)
        if self.error:
            raise self.error
        return settled

    def _run(self, cluster: Cluster, stopped: threading.Event) -> None:
        try:
            cluster.watch(self._path, self._deliver, stopped)
            self.error = DragomanError(f"the watch of {self._path} was stopped")
        except Exception as error:  # noqa: BLE001 - raised again in the thread that depends on the watch
            self.error = error
        self._settled.set()

    def _deliver(self, type_: str, body: JsonObject) -> None:
        if type_ == "SYNCED":
            self._settled.set()
        else:
            self._changed(type_, body)
