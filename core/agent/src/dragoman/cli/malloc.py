"""Tunes the C library's allocator for the commands that run for long."""

import ctypes
import platform

_M_ARENA_MAX = -8  # from malloc.h


def use_one_arena() -> None:
    """Make all threads share one malloc arena. Call it before any thread is started.

    By default glibc gives threads their own, and each keeps the memory that its threads have used, as for reading long
    lists from the API server. That was 35 MB in the controller with 5,000 Nodes.
    """
    if platform.libc_ver()[0] == "glibc":
        ctypes.CDLL(None).mallopt(_M_ARENA_MAX, 1)
