"""How long a history waits for a change to take effect."""

import time

_SECONDS, _ATTEMPTS = 90, 5
"""A difference is an error once it has lasted that long, and has been seen that often."""


def attempts():
    """Yield for each attempt whether it is the last."""
    deadline = time.monotonic() + _SECONDS
    yield from [False] * (_ATTEMPTS - 1)
    while time.monotonic() < deadline:
        yield False
    yield True
