"""Limit the time and memory of a CEL evaluation, in addition to Kubernetes' limit on its cost.

The cost of many calls does not grow with the data that they build or read. Kubernetes would go on with
``s.replace("", s)`` until it runs out of memory. Here, functions report their work to a budget per thread, and the
evaluation is aborted when that is used up.
"""

import threading
from typing import Final

from dragoman_allocator.cel.errors import Abort

BUDGET: Final = 4_000_000
"""The work that one evaluation may do, in elements."""
_CONTAINER: Final = 12
"""How many elements a list or map itself counts as."""
_CHARACTERS: Final = 16
"""How many characters count as one element."""


class _Work(threading.local):
    left = BUDGET


_work: Final = _Work()


def start() -> None:
    """Reset the budget for a new evaluation."""
    _work.left = BUDGET


def elements(count: int) -> None:
    """Count elements that are created or compared. Raises ``Abort``."""
    _work.left -= count
    if _work.left < 0:
        raise Abort("operation cancelled: the values of this expression are too large")


def container(count: int) -> None:
    """Count the traversal of a list or map with ``count`` elements. Raises ``Abort``."""
    elements(count + _CONTAINER)


def characters(count: int) -> None:
    """Count characters that are created or searched. Raises ``Abort``."""
    elements(count // _CHARACTERS)
