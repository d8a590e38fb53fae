"""The table of the functions that answer each ``kind`` of batch line. A new kind needs only an entry here.

A *batch line* is one line of input to the command ``dragoman-allocator batch``: a JSON object with one question.
"""

from collections.abc import Callable, Mapping
from typing import Final

from dragoman_allocator.batch import allocate, bench, cel, podallocatable, poolstatus, quantity, validate
from dragoman_allocator.batch.line import Line
from dragoman_allocator.objects.meta import JsonObject

type Answer = Callable[[Line], JsonObject]
"""Returns the fields of the response. Raises ``InvalidInput`` for a bad line; any other exception is a bug."""

KINDS: Final[Mapping[str, Answer]] = {
    "allocate": allocate.answer,
    "bench": bench.answer,
    "cel": cel.answer,
    "podAllocatable": podallocatable.answer,
    "poolstatus": poolstatus.answer,
    "quantity": quantity.answer,
    "validate": validate.answer,
}
