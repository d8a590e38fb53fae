"""Answer batch lines of kind ``quantity``: parse a quantity such as ``1.5Gi``, or compare, add and subtract two.

A *batch line* is one line of input to the command ``dragoman-allocator batch``: a JSON object with one question.
"""

from dragoman_allocator._saturating import parser, text_parser
from dragoman_allocator.batch.line import Line
from dragoman_allocator.features import Features
from dragoman_allocator.objects.meta import JsonObject
from dragoman_allocator.quantity import InvalidQuantity, Quantity


def answer(line: Line) -> JsonObject:
    """Return ``canonical``, ``value`` and ``milliValue`` of the line's quantity ``text``.

    If the line has a second quantity, ``other``, also return ``cmp``, ``add`` and ``sub``.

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
    """Parse a field, which is a JSON number or string, by the rules of the line's Kubernetes release."""
    value, features = line.get(name), Features.of(None, line.text("release"))
    if isinstance(value, int | float) and not isinstance(value, bool):
        return parser(features)(value)
    return text_parser(features)(line.text(name))
