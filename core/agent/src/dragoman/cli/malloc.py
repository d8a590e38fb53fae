"""Tunes the C library's allocator for the commands that run for long."""

import ctypes
import platform

_M_TRIM_THRESHOLD, _M_MMAP_THRESHOLD, _M_ARENA_MAX = -1, -3, -8  # from malloc.h


def use_one_arena() -> None:
    """Make all threads share one malloc arena. Call it before any thread is started.

    By default glibc gives threads their own, and each keeps the memory that its threads have used, as for reading long
    lists from the API server. That was 35 MB in the controller with 5,000 Nodes.
    """
    _set(_M_ARENA_MAX, 1)


def return_large_blocks() -> None:
    """Have malloc return each block of 128 KiB or more to the kernel as soon as it is freed.

    That is glibc's rule at first. But it raises the limit to the size of each such block that is freed, such as a page
    of a list. Later pages then come from the heap, where any small block behind them keeps them resident.
    """
    _set(_M_MMAP_THRESHOLD, 128 * 1024)
    # Otherwise the heap would grow and shrink for each object that zlib compresses.
    _set(_M_TRIM_THRESHOLD, 1024 * 1024)


def _set(parameter: int, value: int) -> None:
    if platform.libc_ver()[0] == "glibc":
        ctypes.CDLL(None).mallopt(parameter, value)
