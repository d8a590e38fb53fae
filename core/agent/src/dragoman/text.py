"""Makes a message from a plugin, a user or the kernel fit for logs, events and other programs."""

from typing import Final

MAX_MESSAGE: Final = 4096
"""Characters of a message that are kept."""


def as_utf8(text: str) -> str:
    """Replace what UTF-8 cannot encode with ``?``, such as the Latin-1 in a name from ``os.listdir``."""
    return text if text.isascii() else text.encode(errors="replace").decode()


def bounded(message: str, limit: int = MAX_MESSAGE) -> str:
    """Return a message as valid UTF-8 of at most ``limit`` characters.

    A longer one loses its middle, because the end of a message usually has the cause or the advice.
    """
    if len(message) > limit:
        mark = f" [cut from {len(message)} characters] "
        tail = limit // 4
        message = message[: limit - tail - len(mark)] + mark + message[-tail:]
    return as_utf8(message)
