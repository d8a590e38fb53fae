"""The timeout that ``dragoman-allocator batch`` sets for a search for devices. The library itself has no clock."""

import time
from collections.abc import Callable
from typing import Final

SECONDS: Final = 8.5
"""The scheduler allows 10 s per node (DRASchedulerFilterTimeout); the remainder is for computing reasons."""


def until(seconds: float) -> Callable[[], bool]:
    """Return a function that becomes true after this many seconds."""
    end = time.monotonic() + seconds
    return lambda: time.monotonic() >= end
