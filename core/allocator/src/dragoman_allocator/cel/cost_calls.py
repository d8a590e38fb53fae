"""Estimate a call of a CEL function before any evaluation: what it may cost, and how large its result may be.

The API server rejects an expression whose estimated cost is too high. The rules and all factors are those of cel-go's
``checker/cost.go`` and ``ext/lists.go``, and of Kubernetes' ``k8s.io/apiserver/pkg/cel/library/cost.go``.

Every cost and size is a ``Span`` from least to most. A *price* is a function that estimates one call. Its ``target`` is
the value on which a method is called, and an *overload* is one signature of a function. A *size* is the number of
characters of a string, or of entries of a list or map. ``span.times(factor)`` scales both ends of a span.

Most private functions here are prices, or build one. Every price takes the overload's ID, the target and the arguments,
and names with underscores those that it ignores. ``PRICES``, at the end, shows which CEL function each one is for.
"""

from collections.abc import Callable, Mapping
from dataclasses import dataclass
from math import ceil
from typing import Any, Final, NamedTuple

from dragoman_allocator.cel.spans import FREE, LARGEST, ONE, UNKNOWN, Span
from dragoman_allocator.cel.types import BYTES, CIDR, FORMAT, IP, QUANTITY, SEMVER, STRING, URL, Type

SCAN: Final = 0.1
"""The cost of reading one character."""
REGEX: Final = 0.25
"""The cost of one character of a regular expression, which is multiplied by the cost of reading the text."""
FORMAT_SIZE: Final = 64
"""The size that Kubernetes assumes for a named format, such as ``format.uuid()``, when two are compared."""
FORMAT_REGEX_SIZE: Final = 128
"""The length that Kubernetes assumes for the regular expression of a named format."""
_NEW_LIST: Final = Span(11, 11)
"""The cost of a call that builds a list: 10 for the list, and 1 for the call."""
_ADDRESS: Final = Span(4, 16)
"""The size of an IP address in bytes, from IPv4 to IPv6."""


@dataclass(frozen=True, slots=True)
class Operand:
    """What is known about an argument of a call before any device is."""

    type: Type
    size: Span | None
    """Its size, or None if unknown."""
    literal: Any
    """Its value if it is a literal, otherwise None."""
    items: Span | None
    """The size of its items, if it is a list that comes from the device."""

    @property
    def sized(self) -> Span:
        """The size, or the widest span if it is unknown."""
        return UNKNOWN if self.size is None else self.size


class Estimate(NamedTuple):
    """The cost of a call without its arguments, and the size of the result if it is known."""

    cost: Span
    size: Span | None = None


type Price = Callable[[str, Operand | None, list[Operand]], Estimate | None]
"""Estimates a call from its overload's ID, its target and its arguments. None passes the call to the next table."""


@dataclass(frozen=True, slots=True)
class Prices:
    """The tables of prices, in the order in which they are searched.

    ``overloads`` is keyed by overload ID, and ``functions`` by function name. ``standard`` has the prices of the
    language itself, by overload ID.
    """

    overloads: Mapping[str, Price]
    functions: Mapping[str, Price]
    standard: Mapping[str, Price]

    def ordered(self, overload: str, function: str) -> tuple[tuple[Mapping[str, Price], str], ...]:
        """Return each table with the key to look up in it."""
        return (self.overloads, overload), (self.functions, function), (self.standard, overload)


def _one(_: str, __: Operand | None, ___: list[Operand]) -> Estimate:
    return Estimate(ONE)


def _scan_argument(factor: float, *, sized: bool = False) -> Price:
    """Return the price of reading the first argument. With ``sized``, the result is as large as that argument."""

    def price(_: str, __: Operand | None, args: list[Operand]) -> Estimate | None:
        if not args:
            return None
        size = args[0].sized
        return Estimate(size.times(factor), size if sized else None)

    return price


def _scan_target(_: str, target: Operand | None, __: list[Operand]) -> Estimate | None:
    return None if target is None else Estimate(target.sized.times(SCAN), target.sized)


def _format(_: str, target: Operand | None, __: list[Operand]) -> Estimate | None:
    """Return the cost of reading the template; the text that comes of it may be of any size."""
    return None if target is None else Estimate(target.sized.times(SCAN))


def _list_function(*, includes: bool = False) -> Price:
    """Return the price of visiting each element of a list once, as ``sum`` does. Text elements are also read.

    The function ``includes`` pays for each unit of size even if its target is not known to be a list.
    """

    def price(_: str, target: Operand | None, __: list[Operand]) -> Estimate | None:
        if target is None:
            return None
        if target.type.params:
            per_element = ONE
            if target.type.params[0] in (STRING, BYTES):
                per_element += (UNKNOWN if target.items is None else target.items).times(SCAN)
            return Estimate(target.sized * per_element)
        # The target's type has no element type: it is a string, or is known only at run time.
        return Estimate(target.sized if includes else target.sized.times(SCAN))

    return price


def _replace(_: str, target: Operand | None, args: list[Operand]) -> Estimate | None:
    """Estimate ``text.replace(old, new)``. The result consists of the replacements and of the characters that stay."""
    if target is None or len(args) < 2:
        return None
    size, old, new = target.sized, args[0].sized, args[1].sized
    # Each bound assumes that nothing is replaced if a replacement cannot move the size towards that bound.
    most_replacements, kept_most = _replaced(size.most, old.least, unchanged=new.most <= old.least)
    least_replacements, kept_least = _replaced(size.least, old.most, unchanged=old.most <= new.least)
    result = Span(least_replacements, most_replacements) * new + Span(kept_least, kept_most)
    return Estimate(size.times(2 * SCAN), result)


def _replaced(size: int, old: int, *, unchanged: bool) -> tuple[int, int]:
    """Return how often a text of length ``old`` is replaced in one of length ``size``, and how many characters stay."""
    if old == 0:
        return min(size + 1, LARGEST), size  # an empty text matches at every position, including the end
    if unchanged:
        return 0, size
    return min(ceil(float(size) / float(old)), LARGEST), 0


def _split(_: str, target: Operand | None, args: list[Operand]) -> Estimate | None:
    """Estimate ``text.split(separator, limit)``. Without a literal limit, each character may become one part."""
    if target is None:
        return None
    limit = args[1].literal if len(args) > 1 else None
    most = limit % 2**64 if type(limit) is int else target.sized.most  # Go reads a negative limit as unsigned
    return Estimate(target.sized.times(2 * SCAN), Span(0, most))


def _join(_: str, target: Operand | None, args: list[Operand]) -> Estimate | None:
    """Estimate ``list.join(separator)``. The result has all items, and one separator fewer than there are items."""
    if target is None:
        return None
    size = FREE
    if target.type.params:
        size = target.sized * (UNKNOWN if target.items is None else target.items)
    if args:
        size += args[0].sized * Span(max(target.sized.least - 1, 0), max(target.sized.most - 1, 0))
    return Estimate(size.times(SCAN), size)


def _find(_: str, target: Operand | None, args: list[Operand]) -> Estimate | None:
    if target is None or not args:
        return None
    return Estimate(_regex(target.sized, args[0].sized), Span(0, target.sized.most))


def _regex(text: Span, pattern: Span) -> Span:
    return (text + ONE).times(SCAN) * pattern.times(REGEX)


def _ip(overload: str, target: Operand | None, args: list[Operand]) -> Estimate | None:
    """Estimate ``ip``. As a method of a CIDR it only returns a field; as a function it parses a string."""
    return Estimate(ONE) if overload == "cidr_ip" else _scan_argument(SCAN)(overload, target, args)


def _contains_ip(overload: str, _: Operand | None, args: list[Operand]) -> Estimate | None:
    """Estimate ``cidr.containsIP``: read two addresses, and parse the argument if it is a string."""
    cost = (_ADDRESS + _ADDRESS).times(SCAN)
    if overload == "cidr_contains_ip_string":
        cost += args[0].sized.times(SCAN)
    return Estimate(cost)


def _contains_cidr(overload: str, _: Operand | None, args: list[Operand]) -> Estimate | None:
    """Estimate ``cidr.containsCIDR``: as for ``containsIP``, plus masking an address and comparing the lengths."""
    cost = (_ADDRESS + _ADDRESS).times(SCAN) + _ADDRESS.times(SCAN) + ONE
    if overload == "cidr_contains_cidr_string":
        cost += args[0].sized.times(SCAN)
    return Estimate(cost)


def _validate(_: str, __: Operand | None, args: list[Operand]) -> Estimate | None:
    return Estimate(args[0].sized.times(SCAN).times(FORMAT_REGEX_SIZE * REGEX))


def _equal(_: str, __: Operand | None, args: list[Operand]) -> Estimate | None:
    """Return the cost of comparing Kubernetes' own types; None for all others."""
    left, right = args
    if left.type != right.type:
        return None
    if left.type in (IP, CIDR, QUANTITY, SEMVER):
        return Estimate(ONE)
    if left.type == FORMAT:
        return Estimate(Span(1, FORMAT_SIZE).times(SCAN))
    if left.type == URL:
        return Estimate(Span(1, 1 if right.size is None else right.size.most).times(SCAN))
    return None


def _number(operand: Operand, default: int) -> int:
    """Return the value of an integer literal, but at least 0, or ``default`` for any other operand."""
    return max(operand.literal, 0) if type(operand.literal) is int else default


def _new_list(size: Span, factor: float = 1) -> Estimate:
    """Return the estimate for building a new list of this size."""
    return Estimate(size.times(factor) + _NEW_LIST, size)


def _slice(_: str, target: Operand | None, args: list[Operand]) -> Estimate | None:
    if target is None:
        return None
    # The size is end minus start. A negative difference wraps around, as Go's unsigned integers do.
    start = _number(args[0], default=0)
    end = _number(args[1], default=target.sized.most)
    size = (end - start) % 2**64
    return _new_list(Span(size, size))


def _flatten(_: str, target: Operand | None, args: list[Operand]) -> Estimate | None:
    """Estimate ``list.flatten(depth)``: the cost grows with the depth, which is 1 by default."""
    if target is None:
        return None
    depth = _number(args[0], default=LARGEST) if args else 1
    return _new_list(target.sized, factor=depth)


def _range(_: str, __: Operand | None, args: list[Operand]) -> Estimate | None:
    size = _number(args[0], default=LARGEST)
    return _new_list(Span(size, size))


def _reverse(_: str, target: Operand | None, __: list[Operand]) -> Estimate | None:
    return None if target is None else _new_list(target.sized)


def _compared(factor: float, *, by: bool = False) -> Price:
    """Return the price of comparing all pairs of a list. With ``by``, that list is the first argument: sort keys."""

    def price(_: str, target: Operand | None, args: list[Operand]) -> Estimate | None:
        operand = args[0] if by else target
        return None if operand is None else _new_list(operand.sized * operand.sized, factor)

    return price


def _sets(factor: float) -> Price:
    """Return the price of a set function, which compares each item of one list with each item of the other."""
    return lambda _, __, args: Estimate((args[0].sized * args[1].sized).times(factor) + ONE)


_COMPARABLE: Final = (
    *("int", "uint", "double", "bool", "google.protobuf.Duration", "google.protobuf.Timestamp"),
    *("string", "bytes"),
)


def _sorting(name: str, *, by: bool) -> Price:
    """Return the price of sorting values of the type ``name``. Comparing texts costs a little more."""
    return _compared(2.1 if name in ("string", "bytes") else 2.0, by=by)


def _converted(least: Callable[[int], int], most: Callable[[int], int]) -> Price:
    """Return the price of a conversion. ``least`` and ``most`` map the argument's size to the result's bounds."""

    def price(_: str, __: Operand | None, args: list[Operand]) -> Estimate | None:
        size = args[0].sized
        return Estimate(size.times(SCAN), Span(least(size.least) % 2**64, most(size.most) % 2**64))

    return price


def _matches(_: str, target: Operand | None, args: list[Operand]) -> Estimate | None:
    text, pattern = (args[0], args[1]) if target is None else (target, args[0])
    return Estimate(_regex(text.sized, pattern.sized))


def _contains(_: str, target: Operand | None, args: list[Operand]) -> Estimate | None:
    return None if target is None else Estimate(target.sized.times(SCAN) * args[0].sized.times(SCAN))


def _shorter(_: str, __: Operand | None, args: list[Operand]) -> Estimate | None:
    """Estimate a comparison, which reads no further than the end of the shorter operand."""
    most = min(args[0].sized.most, args[1].sized.most)
    return Estimate(Span(min(most, 1), most).times(SCAN))


def _added(overload: str, _: Operand | None, args: list[Operand]) -> Estimate | None:
    size = args[0].sized + args[1].sized
    return Estimate(ONE if overload == "add_list" else size.times(SCAN), size)


def _all(names: str, price: Price) -> dict[str, Price]:
    """Return table entries that give the same price to several names, which are separated by spaces."""
    return dict.fromkeys(names.split(), price)


_ORDERINGS: Final = [
    f"{name}_{kind}" for name in ("less", "less_equals", "greater", "greater_equals") for kind in ("string", "bytes")
]

PRICES: Final = Prices(
    overloads={
        "list_slice": _slice,
        "list_flatten": _flatten,
        "list_flatten_int": _flatten,
        "lists_range": _range,
        "list_reverse": _reverse,
        "list_distinct": _compared(2.0),
        "list_sets_contains_list": _sets(1),
        "list_sets_intersects_list": _sets(1),
        "list_sets_equivalent_list": _sets(2),
        **{f"list_{name}_sort": _sorting(name, by=False) for name in _COMPARABLE},
        **{f"list_{name}_sortByAssociatedKeys": _sorting(name, by=True) for name in _COMPARABLE},
    },
    functions={
        **_all("isSorted sum max min indexOf lastIndexOf", _list_function()),
        "includes": _list_function(includes=True),
        "url": _scan_argument(SCAN, sized=True),
        **_all("lowerAscii upperAscii substring trim", _scan_target),
        "replace": _replace,
        "split": _split,
        "join": _join,
        **_all("find findAll", _find),
        **_all("cidr isIP isCIDR quantity isQuantity semver isSemver", _scan_argument(SCAN)),
        "ip": _ip,
        "ip.isCanonical": _scan_argument(2 * SCAN),
        "containsIP": _contains_ip,
        "containsCIDR": _contains_cidr,
        "validate": _validate,
        **_all(
            "masked isMask prefixLength family isUnspecified isLoopback format.named name namespace path group", _one
        ),
        **_all("isLinkLocalMulticast isLinkLocalUnicast isGlobalUnicast major minor patch", _one),
        **_all("sign asInteger isInteger asApproximateFloat isGreaterThan isLessThan compareTo add sub", _one),
        **_all("getScheme getHostname getHost getPort getEscapedPath getQuery", _one),
        "_==_": _equal,
    },
    standard={
        "string_format": _format,
        # A character takes one to four bytes. Quoting adds two quotes, and at most one backslash per character.
        "string_to_bytes": _converted(lambda least: least, lambda most: most * 4),
        "bytes_to_string": _converted(lambda least: least // 4, lambda most: most),
        "strings_quote": _converted(lambda least: least + 2, lambda most: most * 2 + 2),
        **_all("starts_with_string ends_with_string", _scan_argument(SCAN)),
        "in_list": lambda _, __, args: Estimate(args[1].sized.times(1)),
        **_all("matches matches_string", _matches),
        "contains_string": _contains,
        **_all("add_string add_bytes add_list", _added),
        **dict.fromkeys([*_ORDERINGS, "equals", "not_equals"], _shorter),
    },
)
