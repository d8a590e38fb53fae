"""Compiles label and field selectors into predicates for the fake API server.

Labels support equality and the set forms (``in``, ``notin``, existence). Fields support only equality.
"""

import re
from collections.abc import Callable
from typing import NamedTuple

from dragoman_hookspecs import JsonObject
from dragoman_testkit.sandbox.apiserver.errors import bad_request
from dragoman_testkit.sandbox.apiserver.resources import Resource

type Matcher = Callable[[JsonObject], bool]

_FIELD_PATHS = {"source": "source.component"}
"""The field selectors whose name is not the path of their field."""
_SET_FORM = re.compile(r"^(?P<key>\S+)\s+(?P<op>in|notin)\s+\((?P<values>[^)]*)\)$")


class _Term(NamedTuple):
    """``key=value``, or ``key!=value`` if it is negated."""

    key: str
    value: str
    negated: bool

    def accepts(self, actual: str | None) -> bool:
        return actual != self.value if self.negated else actual == self.value


def fields(resource: Resource, text: str) -> Matcher:
    """Compile a field selector. Raises ``StatusError`` 400 for a field that the kind does not offer."""
    known = {"metadata.name", "metadata.namespace", *resource.selectors}
    terms = [_term(part) for part in text.split(",") if part]
    for term in terms:
        if term.key not in known:
            raise bad_request(f'"{term.key}" is not a known field selector: only {", ".join(sorted(known))}')
    return lambda obj: all(term.accepts(_field_value(obj, term.key)) for term in terms)


def labels(text: str) -> Matcher:
    """Compile a label selector."""
    # Split at the commas that are outside the brackets of ``in (a,b)``.
    tests = [_label_test(part.strip()) for part in re.split(r",(?![^(]*\))", text) if part.strip()]
    return lambda obj: all(test(obj["metadata"].get("labels") or {}) for test in tests)


def _label_test(part: str) -> Callable[[dict[str, str]], bool]:
    """Compile one requirement into a test of an object's labels."""
    if match := _SET_FORM.match(part):
        key, values = match["key"], {value.strip() for value in match["values"].split(",")}
        if match["op"] == "in":
            return lambda present: present.get(key) in values
        return lambda present: present.get(key) not in values
    if "=" in part:
        term = _term(part)
        return lambda present: term.accepts(present.get(term.key))
    if part.startswith("!"):
        return lambda present: part[1:] not in present
    return lambda present: part in present


def _term(part: str) -> _Term:
    """Parse ``a=b``, ``a==b`` or ``a!=b``. A bare ``a`` stands for ``a=``."""
    key, operator, value = re.split(r"(!=|==|=)", part, maxsplit=1) if "=" in part else (part, "=", "")
    return _Term(key.strip(), value.strip(), negated=operator == "!=")


def _field_value(obj: JsonObject, path: str) -> str:
    value: object = obj
    for step in _FIELD_PATHS.get(path, path).split("."):
        value = value.get(step) if isinstance(value, dict) else None
    return "" if value is None else str(value)
