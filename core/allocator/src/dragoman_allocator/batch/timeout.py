"""The search timeout of the batch interface. The library itself has no clock."""

from __future__ import annotations

import time
from collections.abc import Callable
from typing import Final

SECONDS: Final = 8.5
"""The scheduler allows 10 s per node (DRASchedulerFilterTimeout); the remainder is for computing reasons."""


def until(seconds: float) -> Callable[[], bool]:
    """Return a function that becomes true after this many seconds."""
    end = time.monotonic() + seconds
    return lambda: time.monotonic() >= end
