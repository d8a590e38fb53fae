"""Warning events about states that last."""

from __future__ import annotations

import time
from collections.abc import Hashable, Iterable
from typing import Final, Generic, NamedTuple, TypeVar

from dragoman_hookspecs import Cluster
from dragoman_kit.controllers._events import warn

K = TypeVar("K", bound=Hashable)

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


class Notices(Generic[K]):
    """Writes a notice once it has lasted ``settle_seconds``, and again every ten minutes, because events expire.

    Calls for different keys may overlap.
    """

    def __init__(self, cluster: Cluster, *, settle_seconds: float = 0.0) -> None:
        self._cluster = cluster
        self._settle_seconds = settle_seconds
        self._due: dict[K, dict[Notice, float]] = {}

    def report(self, key: K, notices: Iterable[Notice]) -> float | None:
        """Replace the notices of a key, and write those that are due. Raises ``DragomanError``.

        Returns the seconds after which to call it again, or None if there are no notices.
        """
        now, known = time.monotonic(), self._due.pop(key, {})
        if not (due := {each: known.get(each, now + self._settle_seconds) for each in notices}):
            return None
        self._due[key] = due
        for each in [each for each in due if due[each] <= now]:
            subject = {"apiVersion": each.api_version, "kind": each.kind, "name": each.name, "uid": each.uid}
            warn(self._cluster, subject | ({"namespace": each.namespace} if each.namespace else {}), *each[-2:])
            due[each] = now + _REPEAT_SECONDS
        return min(due.values()) - now
