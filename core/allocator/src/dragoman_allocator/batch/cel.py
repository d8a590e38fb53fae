"""Answer batch lines of kind ``cel``: evaluate one CEL expression as a selector on one device.

A *batch line* is one line of input to the command ``dragoman-allocator batch``: a JSON object with one question.
"""

from functools import cache

from dragoman_allocator.batch.line import Line
from dragoman_allocator.cel import CompileError, Environment, EvaluationError
from dragoman_allocator.features import Features
from dragoman_allocator.objects import Attribute, Capacity, Device
from dragoman_allocator.objects.meta import JsonObject, Struct


class _Device(Struct):
    """The line's ``device``: the fields that a selector can read, including the driver."""

    driver: str = ""
    attributes: dict[str, Attribute] | None = None
    capacity: dict[str, Capacity] | None = None
    allow_multiple_allocations: bool | None = None


@cache
def _environment(release: str) -> Environment:
    return Environment(Features.of(None, release))  # The release decides which CEL functions exist.


def answer(line: Line) -> JsonObject:
    """Answer with ``compileError``, ``runtimeError`` or ``result``.

    The line's release affects the expression, but feature gates do not, because the scheduler accepts whatever the API
    server has stored. Raises ``InvalidInput`` for an invalid device.
    """
    expression = line.text("expression")
    described = line.typed("device", _Device, default=_Device())
    device = Device(
        attributes=described.attributes,
        capacity=described.capacity,
        allow_multiple_allocations=described.allow_multiple_allocations,
    )

    try:
        program = _environment(line.text("release")).compile(expression)
    except CompileError as error:
        return {"compileError": str(error)}
    try:
        return {"result": program.evaluate(described.driver, device)}
    except EvaluationError as error:
        return {"runtimeError": str(error)}
