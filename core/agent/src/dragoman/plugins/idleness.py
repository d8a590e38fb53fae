"""Tracks whether a link plugin is idle, and the links for which its hooks have been skipped.

A link that arrives while the plugin is idle is skipped until it leaves, or the plugin has work again. Every other link
gets all hooks, so an idle plugin still verifies and undoes what it has done before. Nothing of this is stored: the
ledger lists the plugin for each link, and a restarted agent calls it for all of them.
"""

import threading
from collections.abc import Callable, Hashable, Iterable


class Idleness:
    """What one plugin object has passed to ``Context.report_idle``. Thread-safe."""

    def __init__(self) -> None:
        self.is_idle = False
        self._skipped: set[Hashable] = set()
        self._on_work: Callable[[], None] = lambda: None
        self._lock = threading.Lock()

    def report(self, is_idle: bool) -> None:
        """Note the plugin's state. Once it has work, no link is skipped any more."""
        with self._lock:
            self.is_idle = is_idle
            if self._skipped and not is_idle:
                self._skipped.clear()
                self._on_work()

    def try_skip(self, link: Hashable, on_work: Callable[[], None]) -> bool:
        """Skip a new link if the plugin is idle, and return whether it is. Any thread may call ``on_work``."""
        with self._lock:
            if self.is_idle:
                self._skipped.add(link)
                self._on_work = on_work
            return self.is_idle

    def skips(self, link: Hashable) -> bool:
        """Return whether the plugin's hooks are skipped for a link."""
        return link in self._skipped

    def retain(self, links: Iterable[Hashable]) -> None:
        """Forget all links except these."""
        with self._lock:
            if self._skipped:
                self._skipped.intersection_update(links)
