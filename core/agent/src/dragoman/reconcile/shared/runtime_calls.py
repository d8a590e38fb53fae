"""Answers the container runtime early when the API server or a link is slow.

The runtime starts no other pod while the agent handles its call for a new sandbox. Plugins may report the pod to the
API server before its containers start (the hook ``report_pod``). If that report is slow, the call is *released*: the
runtime gets its answer, the work goes on, and only this pod's containers wait.
"""

import asyncio
from collections.abc import Awaitable, Callable, Iterator, Sequence
from contextlib import contextmanager

from dragoman.model.claims.sandboxes import Sandbox

REPORT_GRACE = 0.25
"""Seconds that the runtime, which starts no other pod meanwhile, waits for a report."""

type ContainerBlockers = Callable[[Sandbox, float], Awaitable[Sequence[str]]]
"""Returns, within so many seconds, what a pod's containers wait for besides its devices."""


class RuntimeCalls:
    """The runtime's calls for new sandboxes that have not been answered yet."""

    def __init__(self) -> None:
        self._released: dict[str, asyncio.Event] = {}
        self._last_report_was_slow = False

    @contextmanager
    def open(self, sandbox: Sandbox) -> Iterator[asyncio.Event]:
        """Record a call. The event is set when it should be answered, although its work goes on."""
        released = asyncio.Event()
        self._released[sandbox.id] = released
        try:
            yield released
        finally:
            self._released.pop(sandbox.id, None)

    def release(self, sandbox: Sandbox) -> None:
        """Release the call, unless the runtime has its answer already."""
        if released := self._released.get(sandbox.id):
            released.set()

    async def release_if_slow(self, sandbox: Sandbox, blockers: ContainerBlockers) -> None:
        """Release the call if the pod's report exceeds ``REPORT_GRACE``, or at once if the previous one did."""
        released = self._released.get(sandbox.id)
        if released is None:  # The runtime has its answer already.
            return
        if not await blockers(sandbox, 0):  # No report is outstanding.
            return

        if self._last_report_was_slow:
            released.set()
        # Wait even if the call is released already, to notice when reports are quick again.
        self._last_report_was_slow = bool(await blockers(sandbox, REPORT_GRACE))
        if self._last_report_was_slow:
            released.set()
