"""Writes claim status again that a restore of etcd has undone. Agents do not watch claims, so no event shows that.

A restore undoes the newest writes first. So claims are read from the newest write backwards, until one is unchanged.
After an ordinary restart of the API server, a node at rest reads one claim and writes none.
"""

import math
from typing import Final

from dragoman.aio.clock import Clock
from dragoman.aio.work_queue import WorkQueue
from dragoman.model.errors import ClaimNotFound, ClaimReplaced
from dragoman.reconcile.shared.agent_parts import PodReports
from dragoman.reconcile.shared.ports import ClaimSource
from dragoman.reconcile.shared.status_queue import StatusQueue
from dragoman_hookspecs import DragomanError

_DELAY: Final = 5.0
"""Seconds in which the agent's other watches reconnect, so that one check serves all."""


class StatusCheck:
    """Compares the claims in the API server with what the status queue has written, and repeats lost writes."""

    def __init__(self, status: StatusQueue, claims: ClaimSource, clock: Clock, pod_reports: PodReports) -> None:
        self._pod_reports = pod_reports
        self._status = status
        self._claims = claims
        self._queue = WorkQueue(self._attempt, clock, workers=1)
        self._since = math.inf
        """The earliest monotonic time after which etcd may have been restored; infinite while no check is due."""

    def request(self, since: float) -> None:
        """Check soon, because etcd may have been restored after that monotonic time."""
        if self._since == math.inf:
            self._queue.add("claim status", _DELAY)
        self._since = min(self._since, since)

    async def run(self) -> None:
        """Serve requests until cancelled."""
        await self._queue.run()

    async def _attempt(self, _key: str) -> bool:
        """Run one check, and return whether all claims that matter could be read."""
        since, self._since = self._since, math.inf
        is_complete = True
        for write in sorted(self._status.written.values(), key=lambda write: write.revision, reverse=True):
            try:
                claim = await self._claims.read(write.claim)
            except ClaimNotFound, ClaimReplaced:
                continue
            except DragomanError:
                self._since = min(self._since, since)  # for the queue's retry
                is_complete = False
                continue

            if claim.resource_version != str(write.revision):
                self._status.repeat(claim.uid)
                self._pod_reports.repeat(claim.uid)
            elif write.time < since:
                # This write is older than any restore and has survived, so all earlier ones have too. A newer write
                # may have been made after the restore, and proves nothing.
                break
        return is_complete
