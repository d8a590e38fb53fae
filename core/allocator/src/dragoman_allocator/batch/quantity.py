"""Answer batch lines of kind ``quantity``: parse a quantity, or compare, add and subtract two."""

from __future__ import annotations

from dragoman_allocator._saturating import parser, text_parser
from dragoman_allocator.batch.line import Line
from dragoman_allocator.features import Features
from dragoman_allocator.objects.meta import JsonObject
from dragoman_allocator.quantity import InvalidQuantity, Quantity


def answer(line: Line) -> JsonObject:
    """Answer ``text`` with ``canonical``, ``value``, ``milliValue``; with ``other`` also ``cmp``, ``add``, ``sub``.

    An invalid quantity gets a regular answer with ``error``. It does not count as an invalid line.
    """
    try:
        first = _amount(line, "text")
        answers: JsonObject = {"canonical": first.text, "value": first.units, "milliValue": first.millis}
        if line.raw("other") is not None:
            second = _amount(line, "other")
            answers["cmp"] = first.compare(second)
            answers["add"], answers["sub"] = (first + second).text, (first - second).text
    except InvalidQuantity as error:
        return {"error": str(error)}
    return answers


def _amount(line: Line, name: str) -> Quantity:
    value, features = line.get(name), Features.of(None, line.text("release"))
    if isinstance(value, int | float) and not isinstance(value, bool):
        return parser(features)(value)
    return text_parser(features)(line.text(name))
