"""Writes warning events about problems that last, and repeats them for as long as they do."""

import logging
import math
import time
from collections.abc import Callable, Hashable, Iterable, Mapping
from typing import Final, NamedTuple

from dragoman_hookspecs import ApiRefused, Cluster
from dragoman_kit.controllers._events import warn

_REPEAT_SECONDS: Final = 600.0


class Notice(NamedTuple):
    """A warning about an object. ``namespace`` is empty for a cluster-scoped one."""

    api_version: str
    kind: str
    namespace: str
    name: str
    uid: str
    reason: str
    message: str


class Notices[K: Hashable]:
    """Writes a notice once it has lasted ``settle_seconds``, and again every ten minutes, because events expire.

    A notice for which ``repeats`` returns False is written once. With a ``logger``, an event that the API server
    refuses, as in a namespace that is being deleted, is logged and counts as written.

    The caller reports all present notices under a *key* of its choice, such as the name of the object that it
    reconciles. Calls for different keys may run concurrently.
    """

    def __init__(
        self,
        cluster: Cluster,
        *,
        settle_seconds: float = 0.0,
        repeats: Callable[[Notice], bool] = lambda _: True,
        logger: logging.Logger | None = None,
    ) -> None:
        self._cluster = cluster
        self._settle_seconds = settle_seconds
        self._repeats = repeats
        self._logger = logger
        self._due: dict[K, dict[Notice, float]] = {}
        """For each key, when each of its notices is next written."""

    def report(
        self, key: K, notices: Iterable[Notice], *, annotations: Mapping[Notice, Mapping[str, str]] | None = None
    ) -> float | None:
        """Replace the notices of a key, and write those that are due. Raises ``DragomanError``.

        ``annotations`` are those of the events, by notice.
        Returns the seconds after which to call it again, or None if no notice will be due.
        """
        now = time.monotonic()
        known = self._due.pop(key, {})
        due = {notice: known.get(notice, now + self._settle_seconds) for notice in notices}
        if not due:
            return None
        self._due[key] = due

        due_now = [notice for notice in due if due[notice] <= now]
        for notice in due_now:
            self._write(notice, (annotations or {}).get(notice))
            due[notice] = now + _REPEAT_SECONDS if self._repeats(notice) else math.inf

        soonest = min(due.values())
        return soonest - now if soonest < math.inf else None

    def _write(self, notice: Notice, annotations: Mapping[str, str] | None) -> None:
        subject = {"apiVersion": notice.api_version, "kind": notice.kind, "name": notice.name, "uid": notice.uid}
        if notice.namespace:
            subject["namespace"] = notice.namespace
        try:
            warn(self._cluster, subject, notice.reason, notice.message, annotations=annotations)
        except ApiRefused as error:
            if self._logger is None:
                raise
            self._logger.warning("no event about %s/%s: %s", notice.namespace, notice.name, error)
