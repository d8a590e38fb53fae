"""Loads the plugins that were not ready when the agent started, without a restart or a change of the settings."""

from collections.abc import Awaitable, Callable
from contextlib import suppress

from dragoman.aio import overdue
from dragoman.aio.backoff import Backoff
from dragoman.aio.clock import Clock
from dragoman.plugins import PluginSet
from dragoman.reload.apply import never_checked
from dragoman.reload.live_settings import LiveSettings
from dragoman.settings import Settings
from dragoman_hookspecs import InvalidConfig

_POLL = 1.0
"""Seconds between two looks. A look reads only memory."""
_LONGEST_PAUSE = 30.0
"""Seconds between the attempts to create a plugin that keeps failing."""


async def load_late_plugins(
    live: LiveSettings, plugins: PluginSet, clock: Clock, apply: Callable[[Settings], Awaitable[None]]
) -> None:
    """Finish slow imports, settings checks and constructors, and retry the latter two if they raise. Never returns."""
    backoff, next_attempt = Backoff(maximum=_LONGEST_PAUSE), 0.0
    while True:
        await clock.sleep(_POLL)
        if overdue.take_returned():
            # A reload finishes imports, and accepts the settings that were refused because their check was slow.
            live.requested.set()
            next_attempt = 0.0
            continue

        if not any(plugins.may_load_later(status) for status, _ in plugins.refused):
            backoff.reset()
        elif clock.monotonic() >= next_attempt:
            # Not a reload, which would also try rejected settings again, and so recreate working plugins each time.
            statuses = plugins.statuses
            async with live.changing:
                if not never_checked(plugins, live):
                    with suppress(InvalidConfig):  # the plugins' statuses show it
                        await apply(live.now)
            if plugins.statuses != statuses:
                live.notify()
            next_attempt = clock.monotonic() + backoff.next()
