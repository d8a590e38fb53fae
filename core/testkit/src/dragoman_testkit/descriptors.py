"""This process's open file descriptors, for leak tests."""

import contextlib
import gc
import os

_OWN = "/proc/self/fd"


def held() -> frozenset[tuple[str, str]]:
    """Return the number and target of each open file descriptor, after a garbage collection.

    An entry that is new between two calls has leaked. A missing one means nothing, because other threads and the
    garbage collector can close descriptors at any time.
    """
    gc.collect()
    descriptors = set()
    for number in os.listdir(_OWN):  # noqa: PTH208 - one of them is that of the listing, which is gone by now
        with contextlib.suppress(FileNotFoundError):
            descriptors.add((number, os.readlink(f"{_OWN}/{number}")))  # noqa: PTH115 - the target need not be a path
    return frozenset(descriptors)
