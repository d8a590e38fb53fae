"""Raise Python's recursion limit when an expression needs it.

cel-go accepts expressions that are nested 250 levels deep, and each level takes several Python calls here.
"""

import sys
from collections.abc import Callable
from typing import Final

DEEP: Final = 20_000
"""A recursion limit that is enough for the deepest expression."""


def with_deep_recursion[T](run: Callable[[], T]) -> T:
    """Call ``run``. If it hits Python's recursion limit, raise the limit and call it once more.

    Python's default limit is hit by an expression that is nested about 60 levels deep. The limit is not lowered again,
    because other threads may need it.
    """
    try:
        return run()
    except RecursionError:
        if sys.getrecursionlimit() >= DEEP:
            raise
    sys.setrecursionlimit(DEEP)
    return run()
