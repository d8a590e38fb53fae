"""Validate resource.k8s.io objects as the API server does: decoding, defaults, feature gates and all rules.

``check`` returns a full report, ``validate`` only the field errors. Paths, types, messages and bad values match
Kubernetes 1.37.2, or 1.38.0-rc.0 if ``features`` has its rules.

The steps are those of the API server:

1. ``reading`` decodes the JSON, and ``normal`` converts it to v1 and fills in defaults.
2. ``strategies`` prepares the object, for example by dropping the fields of disabled feature gates. It then runs the
   *handwritten* rules, which Kubernetes has as Go code. They are here in ``slices``, ``claims`` and similar modules.
3. ``declared`` runs the *declared* rules, which Kubernetes generates from tags on its API types (KEP-5073).
4. ``merging`` joins both lists. A handwritten error that is marked as *covered* gives way to a declared error with the
   same path, type and *origin*, which is the name of the rule.
"""

import json
from dataclasses import dataclass, field

import msgspec

from dragoman_allocator.features import Features
from dragoman_allocator.objects.meta import JsonObject
from dragoman_allocator.validation.compiling import CelCompiler
from dragoman_allocator.validation.declarations import table
from dragoman_allocator.validation.declared import Walk
from dragoman_allocator.validation.errors import FieldError
from dragoman_allocator.validation.merging import merged
from dragoman_allocator.validation.normal import internal
from dragoman_allocator.validation.reading import TOO_DEEP, DecodeError, Reading, read
from dragoman_allocator.validation.strategies import Setting, strategy

__all__ = ["DecodeError", "FieldError", "Report", "check", "validate"]

Object = JsonObject | bytes | memoryview
"""An API object as a dict or as JSON text. Prefer the text, because size limits apply to it."""


@dataclass(frozen=True, slots=True)
class Report:
    """What the API server would report about an object."""

    errors: list[FieldError] = field(default_factory=list)
    """The field errors, sorted by path."""
    unknown: list[str] = field(default_factory=list)
    """The paths of unknown fields, which strict decoding rejects."""
    repeated: list[str] = field(default_factory=list)
    """The paths of duplicate fields, which strict decoding rejects."""


def check(
    obj: Object,
    old: Object | None = None,
    subresource: str | None = None,
    features: Features | None = None,
    *,
    admin: bool = False,
) -> Report:
    """Check an object as the API server would on create, or with ``old`` on update.

    ``subresource`` is None or ``"status"``. ``admin`` means that the namespace has the label
    ``resource.kubernetes.io/admin-access: "true"``. Raises ``DecodeError`` for an object that is not of the API's types
    and ``InvalidInput`` for a subresource that the kind does not have.
    """
    gates = features or Features()
    reading = read(_text(obj), gates)
    new = internal(reading)  # in the shape of v1, with defaults
    stored = None if old is None else internal(_read_old(old, gates))
    if stored is not None and _allows_unconditional_update(reading):
        new["metadata"].setdefault("resourceVersion", stored["metadata"].get("resourceVersion", "1"))

    setting = Setting(gates, CelCompiler(gates), admin)
    handwritten_errors = strategy(reading.kind, subresource).check(new, stored, setting)
    walk = Walk(table(reading.version, since_1_38=gates.since("1.38")), gates, update=stored is not None)
    declared_errors = walk.struct(reading.kind, path="", new=new, old=stored)
    errors = merged(handwritten_errors, declared_errors)
    return Report(errors, reading.unknown, reading.repeated)


def validate(
    obj: Object, old: Object | None = None, subresource: str | None = None, features: Features | None = None
) -> list[FieldError]:
    """Return the errors of ``check``. Raises as ``check`` does."""
    return check(obj, old, subresource, features).errors


def _allows_unconditional_update(reading: Reading) -> bool:
    """Whether the registry fills in a missing resourceVersion (``AllowUnconditionalUpdate`` of the kind's strategy)."""
    return reading.kind != "ResourcePoolStatusRequest" and (reading.kind, reading.version) != ("DeviceTaintRule", "v1")


def _text(obj: Object) -> bytes | memoryview:
    if not isinstance(obj, dict):
        return obj
    try:
        return msgspec.json.encode(obj)
    except UnicodeEncodeError:  # half a surrogate pair, which only an escape can hold
        return json.dumps(obj).encode()
    except RecursionError:
        raise DecodeError(TOO_DEEP) from None


def _read_old(old: Object, features: Features) -> Reading:
    try:
        return read(_text(old), features)
    except DecodeError as error:
        raise DecodeError(f"old: {error}") from None
