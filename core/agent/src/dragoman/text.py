"""Makes a message from a plugin, a user or the kernel fit for logs, events and other programs."""

from typing import Final

from dragoman_kit.wording import as_utf8

MAX_MESSAGE: Final = 4096
"""Characters of a message that are kept."""


def bounded(message: str, limit: int = MAX_MESSAGE) -> str:
    """Return a message as valid UTF-8 of at most ``limit`` characters.

    A longer one loses its middle, because the end of a message usually has the cause or the advice.
    """
    if len(message) > limit:
        mark = f" [cut from {len(message)} characters] "
        tail = limit // 4
        message = message[: limit - tail - len(mark)] + mark + message[-tail:]
    return as_utf8(message)
