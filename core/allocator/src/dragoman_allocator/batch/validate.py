"""Answer batch lines of kind ``validate``: the errors with which the API server would reject an object.

A *batch line* is one line of input to the command ``dragoman-allocator batch``: a JSON object with one question.
"""

from typing import Any

from dragoman_allocator.batch.line import Line
from dragoman_allocator.features import Features
from dragoman_allocator.objects.meta import JsonObject
from dragoman_allocator.validation import DecodeError, FieldError, check
from dragoman_allocator.validation.instants import Instant


def answer(line: Line) -> JsonObject:
    """Validate ``object`` under ``gates``: as an update if there is ``old``, and as a status with ``subresource``.

    Return ``errors`` (each with ``field``, ``type``, ``detail``, ``badValue``), and where they apply ``decodeError``
    and ``strictErrors``. A bad value that is not a string, an integer or a boolean is null.
    ``namespaceLabels`` are those of the object's namespace, for admin access. Raises ``InvalidInput`` for a bad line.
    """
    obj = line.raw("object")
    if obj is None:
        return {"errors": [], "decodeError": "object is missing"}

    labels = line.typed("namespaceLabels", dict[str, str], {})
    try:
        report = check(
            obj,
            line.raw("old"),
            line.text("subresource") or None,
            Features.of(line.get("gates"), line.text("release")),
            admin=labels.get("resource.kubernetes.io/admin-access") == "true",
        )
    except DecodeError as error:
        return {"errors": [], "decodeError": str(error)}

    answers: JsonObject = {"errors": [_row(error) for error in report.errors]}
    strict_errors = [f'unknown field "{path}"' for path in report.unknown]
    strict_errors += [f'duplicate field "{path}"' for path in report.repeated]
    if strict_errors:
        answers["strictErrors"] = sorted(strict_errors)
    return answers


def _row(error: FieldError) -> JsonObject:
    return {"field": error.field, "type": error.type, "detail": error.detail, "badValue": _plain(error.bad_value)}


def _plain(value: Any) -> Any:
    """Return a string, integer or boolean as it is, and None for all else. An ``Instant`` is a timestamp."""
    return value if isinstance(value, str | int) and not isinstance(value, Instant) else None
