"""Count the actual cost of evaluating a CEL expression, and abort the evaluation at Kubernetes' limit (KEP-2876).

A name and every step of ``a.b[c]`` cost 1, building a list 10 and a map 30, and a call what the tables here say.
Strings cost a tenth of their length. The rules and all factors are those of cel-go (*upstream*) for its own functions,
and of the API server for Kubernetes' functions.

A *price* is a function that computes the cost of one call from its arguments and its result. For a method, the first
argument is the value before the dot. An *overload* is one signature of a function, and has an ID such as
``list_slice``. ``price_of``, at the end, looks a call up in the three tables.
"""

from collections.abc import Callable
from math import ceil
from typing import Final

from dragoman_allocator.cel import work
from dragoman_allocator.cel.errors import Abort, BudgetExceeded
from dragoman_allocator.cel.values import LISTS, MAPS, MISSING, Optional, Value

LIMIT: Final = 1_000_000
NEW_LIST: Final = 10
NEW_MAP: Final = 30
_WITH_LENGTH: Final = frozenset((str, bytes)) | LISTS | MAPS
"""The classes whose size is their length."""

type Price = Callable[[tuple[Value, ...], Value], int]
"""The cost of a call from its arguments and its result."""


class Frame:
    """The state of one evaluation: the device, the variables of loops (``slots``), and the cost so far."""

    __slots__ = ("cost", "device", "limit", "slots")

    def __init__(self, device: Value, slots: int, limit: int = LIMIT) -> None:
        self.device = device
        self.slots: list[Value] = [MISSING] * slots
        self.cost = 0
        self.limit = limit

    def check(self, coming: int = 0) -> None:
        """Raise ``BudgetExceeded`` if the cost so far, plus ``coming``, is above the limit."""
        if self.cost + coming > self.limit:
            raise BudgetExceeded


def register_size(cls: type, size: Callable[[Value], int]) -> None:
    """Register the function that returns the size of a library's values, which is otherwise 1."""
    _SIZES[cls] = size


_SIZES: Final[dict[type, Callable[[Value], int]]] = {}


def size(value: Value) -> int:
    """Return what counts as the length of a value; 1 for all that have none."""
    cls = type(value)
    if cls in _WITH_LENGTH:
        return len(value)
    if cls is Optional and value.value is not MISSING:
        return size(value.value)
    return _SIZES[cls](value) if cls in _SIZES else 1


def _part(length: int, factor: float) -> int:
    """Return ``length`` times ``factor``, rounded up."""
    return ceil(length * factor)


def traversal(value: Value) -> int:
    """Return the cost of looking at all elements once."""
    cls = type(value)
    if cls in LISTS or cls in MAPS:
        # This walk itself takes time, so it counts against this library's own limit on work.
        work.container(len(value))
    if cls is str:
        return int(len(value.encode("utf-8", "surrogatepass")) * 0.1)
    if cls is bytes:
        return int(len(value) * 0.1)
    if cls in LISTS:
        return sum(map(traversal, value))
    if cls in MAPS:
        return sum(traversal(key) for key in value.cel_keys()) + sum(map(traversal, value.values()))
    return 1


def _first(factor: float) -> Price:
    """Return the price of a call that costs ``factor`` times the size of its first argument."""
    return lambda args, _: _part(size(args[0]), factor)


def _shorter(args: tuple[Value, ...], _: Value) -> int:
    return _part(min(size(args[0]), size(args[1])), 0.1)


def _regex(args: tuple[Value, ...], _: Value) -> int:
    """Return the cost of reading the text, times a quarter of the pattern's length."""
    return _part(1 + size(args[0]), 0.1) * _part(size(args[1]), 0.25)


def _contains_ip(args: tuple[Value, ...], _: Value) -> int:
    return _part(2 * size(args[0]), 0.1)


def _contains_cidr(args: tuple[Value, ...], result: Value) -> int:
    return _contains_ip(args, result) + _part(size(args[0]), 0.1) + 1


def _flatten(args: tuple[Value, ...], _: Value) -> int:
    """Return the cost of ``list.flatten(depth)``, which grows with the depth. A negative depth counts as 1."""
    depth = args[1] if len(args) == 2 else 1
    if type(depth) is not int:
        raise Abort("internal error: the depth is not an int")
    return size(args[0]) * (depth if depth >= 0 else 1) + NEW_LIST + 1


def _compared(position: int) -> Price:
    """Return the price of a call that compares all pairs of elements of the list at ``position``."""

    def price(args: tuple[Value, ...], _: Value) -> int:
        elements = args[position]
        if type(elements) not in LISTS:  # upstream's tracker of costs panics
            raise Abort("internal error: the argument is not a list")
        if not elements:
            return NEW_LIST + 1
        factor = 2.1 if type(elements[0]) in (str, bytes) else 2.0
        return int(len(elements) ** 2 * factor) + NEW_LIST + 1

    return price


def _new_list(_: tuple[Value, ...], result: Value) -> int:
    """Return the cost of a call that builds a list: its elements, the list itself, and 1 for the call."""
    return size(result) + NEW_LIST + 1


def _product(factor: int) -> Price:
    return lambda args, _: size(args[0]) * size(args[1]) * factor + 1


def _one(_: tuple[Value, ...], __: Value) -> int:
    return 1


BY_OVERLOAD: Final[dict[str, Price]] = {
    "list_slice": _new_list,
    "lists_range": _new_list,
    "list_reverse": _new_list,
    "list_flatten": _flatten,
    "list_flatten_int": _flatten,
    "list_distinct": _compared(0),
    "list_sets_contains_list": _product(1),
    "list_sets_intersects_list": _product(1),
    "list_sets_equivalent_list": _product(2),
    "cidr_ip": _one,
    "cidr_contains_ip_string": lambda args, result: _contains_ip(args, result) + _part(size(args[1]), 0.1),
    "cidr_contains_cidr_string": lambda args, result: _contains_cidr(args, result) + _part(size(args[1]), 0.1),
}
_SORTED: Final = (
    "int", "uint", "double", "bool", "google.protobuf.Duration", "google.protobuf.Timestamp", "string", "bytes",
)  # fmt: skip
for _name in _SORTED:
    BY_OVERLOAD[f"list_{_name}_sort"] = _compared(0)
    BY_OVERLOAD[f"list_{_name}_sortByAssociatedKeys"] = _compared(1)

BY_FUNCTION: Final[dict[str, Price]] = {
    **dict.fromkeys(
        ("isSorted", "sum", "max", "min", "indexOf", "lastIndexOf", "includes"), lambda args, _: traversal(args[0])
    ),
    **dict.fromkeys(("url", "lowerAscii", "upperAscii", "substring", "trim"), _first(0.1)),
    **dict.fromkeys(("cidr", "ip", "isIP", "isCIDR", "quantity", "isQuantity", "semver", "isSemver"), _first(0.1)),
    **dict.fromkeys(("replace", "split", "ip.isCanonical"), _first(0.2)),
    **dict.fromkeys(("find", "findAll"), _regex),
    "check": lambda _, __: 350_000,  # an authorization check, which Kubernetes prices at about a third of the limit
    "join": lambda _, result: _part(size(result), 0.2),
    "containsIP": _contains_ip,
    "containsCIDR": _contains_cidr,
    # As for a regular expression. The first argument is a named format, whose ``size`` stands for a pattern's length.
    "validate": lambda args, _: _part(1 + size(args[1]), 0.1) * _part(getattr(args[0], "size", 1), 0.25),
}

_BY_STANDARD_OVERLOAD: Final[dict[str, Price]] = {
    **dict.fromkeys(("starts_with_string", "ends_with_string"), lambda args, _: _part(size(args[1]), 0.1)),
    **dict.fromkeys(("string_to_bytes", "bytes_to_string", "strings_quote", "string_format"), _first(0.1)),
    "in_list": lambda args, _: size(args[1]),
    **dict.fromkeys(
        (
            f"{name}_{kind}"
            for name in ("less", "less_equals", "greater", "greater_equals")
            for kind in ("string", "bytes")
        ),
        _shorter,
    ),
    "equals": _shorter,
    "not_equals": _shorter,
    **dict.fromkeys(("add_string", "add_bytes"), lambda args, _: _part(size(args[0]) + size(args[1]), 0.1)),
    **dict.fromkeys(("matches", "matches_string"), _regex),
    "contains_string": lambda args, _: _part(size(args[0]), 0.1) * _part(size(args[1]), 0.1),
}


def price_of(function: str, overload: str | None) -> Price | None:
    """Return the price of a call, or None if the call always costs 1.

    ``overload`` is the ID of the signature that the type checker chose, or None if it found several that may fit.
    """
    by_overload = BY_OVERLOAD.get(overload or "")
    return by_overload or BY_FUNCTION.get(function) or _BY_STANDARD_OVERLOAD.get(overload or "")
