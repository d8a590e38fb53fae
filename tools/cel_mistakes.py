"""Builds CEL expressions that list the mistakes in a value, from its type annotation.

Such an expression yields text with one line for each mistake, because Kubernetes 1.34 cannot flatten lists. For the
type ``tuple[IpAddress, ...]`` and the value ``["192.0.2.1", "router"]`` at ``spec.gateways``, it yields
``spec.gateways: must be an IP address, not router``. A line has no index, so it stays the same when other items go.

No expression may raise an error for a wrong value, because the policy then admits the object.
"""

import dataclasses
import json
from collections.abc import Collection, Iterable, Mapping
from dataclasses import dataclass, replace
from typing import Any, Final, get_args, get_origin

import admission

from dragoman_hookspecs import json_key, values
from dragoman_kit import schema

NONE: Final = '""'
"""The expression for a value that cannot be wrong."""
_MAX_LISTED_KEYS: Final = 32
_BATCH_LENGTH: Final = 2500
_UNUSUAL: Final = json.dumps("(?i)[^0-9a-f:./ -]|^[0:]+ffff:|/0[0-9]")
"""Matches words such as ``default``, and the spellings of addresses that only Python reads, such as ``/024``."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Place:
    """Where a value is."""

    value: str
    """The CEL expression that yields it."""
    path: str
    """Its path in messages. Each ``%s`` stands for one of ``keys``."""
    keys: tuple[str, ...] = ()
    parameter: str = "?"
    """Its path as a claim parameter, whose limits then apply. See ``admission.check``."""
    is_merged: bool = False
    """Whether it is merged with other values before it is read. Any key may then be missing or null."""
    depth: int = 0
    """The number of loops around it, which names the variable of the next."""

    def field(self, key: str) -> Place:
        """Return the place of one key of this object."""
        parameter = f"{self.parameter}.{key}".removeprefix(".")
        return replace(self, value=f'{self.value}["{key}"]', path=f"{self.path}.{key}", parameter=parameter)

    def line(self, message: str, *arguments: str) -> str:
        """Return the expression for one mistake. Each ``%s`` in the message stands for one of the CEL ``arguments``."""
        text = json.dumps(f"{self.path}: {message}\n")
        return f"{text}.format([{', '.join(each)}])" if (each := [*self.keys, *arguments]) else text

    def must_be(self, expected: str) -> str:
        """Return the expression for the mistake that the value is not as expected."""
        return self.line(f"must be {expected.replace('%', '%%')}, not %s", self.value)


def when(condition: str, mistakes: str) -> str:
    """Return an expression that yields the mistakes only under a condition."""
    return NONE if mistakes == NONE else f'({condition} ? {mistakes} : "")'


def joined(parts: Iterable[str]) -> str:
    """Return the expression for the mistakes of all parts."""
    kept = [part for part in parts if part != NONE] or [NONE]
    return kept[0] if len(kept) == 1 else f'[{", ".join(kept)}].join("")'


def in_batches(parts: Iterable[str]) -> list[str]:
    """Return short expressions for the mistakes of all parts, in the same order.

    The time that the API server takes to check an expression's types grows faster than the square of its length.
    """
    batches: list[list[str]] = [[]]
    for part in parts:
        if batches[-1] and sum(map(len, batches[-1])) + len(part) > _BATCH_LENGTH:
            batches.append([])
        batches[-1].append(part)
    return [joined(batch) for batch in batches]


def mistakes(hint: Any, place: Place) -> str:
    """Return the expression for the mistakes in a value of the type ``hint``."""
    # The value occurs many times, and a policy must fit into the annotation in which kubectl keeps a copy of it.
    name = f"x{place.depth}"
    found = _of_members(schema.annotations_at(hint), replace(place, value=name, depth=place.depth + 1))
    return NONE if found == NONE else f"[{place.value}].map({name}, {found})[0]"


def _of_members(members: list[Any], place: Place) -> str:
    if Any in members:
        return NONE
    branches = [("null_type", NONE)] if type(None) in members or place.is_merged else []
    scalars, expected = [], []
    for member in (member for member in members if member is not type(None)):
        (bare,) = schema.types_at(member)
        if get_origin(bare) in {tuple, list, frozenset}:
            branches.append(("list", _items(get_args(bare)[0], place)))
            expected.append("a list")
        elif get_origin(bare) in {Mapping, dict}:
            branches.append(("map", _values(get_args(bare)[1], place)))
            expected.append("an object")
        elif dataclasses.is_dataclass(bare):
            branches.append(("map", joined([unknown_keys(schema.keys(bare), place), *fields(bare, place).values()])))
            expected.append("an object")
        else:
            scalars.append(member)

    rest = _scalar(scalars, expected, place) if scalars else place.must_be(" or ".join(expected))
    if rest == NONE and not expected:
        return NONE
    return "(" + "".join(f"type({place.value}) == {name} ? {found} : " for name, found in branches) + f"{rest})"


def fields(cls: Any, place: Place) -> dict[str, str]:
    """Return the expression for each field of a dataclass, by its key."""
    found = {}
    for field in dataclasses.fields(cls):
        key = json_key(field.name)
        inner = place.field(key)
        written = mistakes(schema.field_types(cls)[key], inner)
        has_default = field.default is not dataclasses.MISSING or field.default_factory is not dataclasses.MISSING
        if has_default or place.is_merged:
            is_set = f'"{key}" in {place.value}' + (f' && {inner.value} != ""' if field.default == "" else "")
            found[key] = when(is_set, written)
        else:
            found[key] = f'("{key}" in {place.value} ? {written} : {inner.line(schema.MISSING_KEY)})'
    return found


def unknown_keys(known: Collection[str], place: Place) -> str:
    """Return the expression for the other keys of an object. It suggests the keys that begin with the same letters."""
    inner = replace(place, path=f"{place.path}.%s", keys=(*place.keys, "key"))
    is_unknown = "!(key in known)" + (f" && {place.value}[key] != null" if place.is_merged else "")
    near = 'known.filter(k, k.lowerAscii().find("^.{0,4}") == key.lowerAscii().find("^.{0,4}"))'
    otherwise = '"; known are " + known.join(", ")' if len(known) <= _MAX_LISTED_KEYS else '""'
    advice = f'[{near}].map(near, size(near) > 0 ? "; did you mean " + near.join(" or ") + "?" : {otherwise})[0]'
    line = inner.line("is not a known key%s", f"dyn({advice})")
    return f'[{json.dumps(list(known))}].map(known, {place.value}.map(key, {is_unknown}, {line}).join(""))[0]'


def _items(hint: Any, place: Place) -> str:
    item = f"v{place.depth}"
    inner = replace(place, value=item, parameter=f"{place.parameter}[]", depth=place.depth + 1)
    found = _of_members(schema.annotations_at(hint), inner)
    return NONE if found == NONE else f'{place.value}.map({item}, {found}).join("")'


def _values(hint: Any, place: Place) -> str:
    key = f"k{place.depth}"
    inner = replace(
        place,
        value=f"{place.value}[{key}]",
        path=f"{place.path}.%s",
        keys=(*place.keys, key),
        parameter=f"{place.parameter}.*",
        depth=place.depth + 1,
    )
    found = mistakes(hint, inner)
    return NONE if found == NONE else f'{place.value}.map({key}, {found}).join("")'


def _scalar(hints: list[Any], alternatives: list[str], place: Place) -> str:
    format_ = schema.format_of(hints[0]) if len(hints) == 1 else None
    if not format_ or values.IP_ADDRESS.pattern not in format_.pattern:
        condition, expected = admission.check(hints, place.parameter, place.value)
        return (
            NONE
            if condition == "true"
            else f'({condition} ? "" : {place.must_be(" or ".join([expected, *alternatives]))})'
        )

    value, expected = place.value, " or ".join([format_.expected, *alternatives])
    if not format_.error(part := "192.0.2.200-192.0.2.250/24"):
        expected += f" such as {part}"
    wrong = place.must_be(expected)
    if not format_.error("192.0.2.0/24"):
        advised = place.line("%s has host bits; its whole subnet is %s", value, f"dyn(string(cidr({value}).masked()))")
        wrong = f"type({value}) == string && isCIDR({value}) ? {advised} : {wrong}"
    return f'(type({value}) == string && ({_is_address(format_).replace("@", value)}) ? "" : {wrong})'


def _is_address(format_: values.Format[Any]) -> str:
    """Return the condition that the text ``@`` has a format of addresses. Samples show which forms that takes."""

    def takes(sample: str) -> bool:
        return format_.error(sample) is None

    forms = []
    if takes("192.0.2.1"):
        forms.append("isIP(@)" if takes("::") else "isIP(@) && !ip(@).isUnspecified()")
    if takes("192.0.2.0/24"):
        forms.append("isCIDR(@)" if takes("192.0.2.1/24") else "isCIDR(@) && cidr(@) == cidr(@).masked()")

    others = f"@.matches({_UNUSUAL})"
    if takes("192.0.2.1-192.0.2.9") or takes("192.0.2.1-192.0.2.9/24"):
        # e has the first address, the last one, and perhaps a prefix length.
        conditions = ['@.contains("-")', "isIP(e[0])", "isIP(e[1])", "ip(e[0]).family() == ip(e[1]).family()"]
        conditions.append('(size(e) == 2 || isCIDR(e[1] + "/" + e[2]) && cidr(e[1] + "/" + e[2]).containsIP(e[0]))')
        # CEL cannot order addresses, so only IPv4 is compared, by the first number that differs.
        conditions.append(
            '(e[0].contains(":") || [e[0].split(".")].all(a, [e[1].split(".")].all(b, '
            "[[0, 1, 2, 3].filter(i, a[i] != b[i])].all(d, size(d) == 0 || int(a[d[0]]) < int(b[d[0]])))))"
        )
        others += f' || [@.findAll("[^ /-]+")].all(e, {" && ".join(conditions)})'
    pattern = json.dumps(f"^({format_.pattern})$")
    return " || ".join([*forms, f"@.matches({pattern}) && ({others})"])
