"""Notices changes of the settings files.

It polls ``stat`` instead of using inotify. Polling follows every symlink (a mounted ConfigMap is updated by swapping
its symlink ``..data``), sees folders that appear later, and works on a node that has run out of inotify instances.
"""

import asyncio
import contextlib
from collections.abc import Callable
from pathlib import Path

from dragoman.aio.clock import Clock
from dragoman.settings.files import candidates, local_files

INTERVAL = 2.0
"""Seconds between two polls."""
SETTLE = 0.25
"""Seconds for which changed files must stay the same, so that one is not read while it is being written."""


class FileWatcher:
    """Watches a main settings file and its ``conf.d``. Create it before the files are first read."""

    def __init__(self, main: Path, clock: Clock) -> None:
        self._main = main
        self._clock = clock
        self._seen = self._fingerprint()
        """The state of the files that ``changed`` has last reported."""
        self._settled = self._seen
        """The last state in which the files were known to be completely written."""

    async def changed(self) -> None:
        """Return once the files have changed."""
        while (current := self._fingerprint()) == self._seen:
            await self._clock.sleep(INTERVAL)
        self._seen = current

    def mark_settled(self) -> None:
        """Take the files as completely written in their present state."""
        self._settled = self._fingerprint()

    async def read_settled[T](self, read: Callable[[], T]) -> T:
        """Call ``read`` in a thread, at a time when nobody writes the files.

        A file that is written in place is empty for a moment, and empty settings are valid: they withdraw all devices.
        """
        while True:
            before = self._fingerprint()
            if before == self._settled:
                content = await asyncio.to_thread(read)
                if self._fingerprint() == before:
                    return content
            else:
                await self._clock.sleep(SETTLE)
                if self._fingerprint() == before:
                    self._settled = before

    def _fingerprint(self) -> dict[Path, tuple[int, ...]]:
        """Return the inode, size and change time of each file, or an empty tuple for a missing file."""
        # Files such as settings.local.yaml are never read. They are watched only to update the warning about them.
        stats: dict[Path, tuple[int, ...]] = dict.fromkeys([*candidates(self._main), *local_files(self._main)], ())
        for path in stats:
            with contextlib.suppress(OSError):
                stat = path.stat()
                stats[path] = (stat.st_ino, stat.st_size, stat.st_ctime_ns)
        return stats
