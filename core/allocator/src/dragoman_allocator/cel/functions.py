"""The records that declare CEL functions and their *overloads*, that is, their signatures.

The type checker uses them to resolve a call, and the evaluator to run it. Each library of functions is a table of
overloads, written with ``function`` and ``method``. An overload usually has its implementation, ``run``. If not, one
implementation serves the whole function, or the function is an operator that the evaluator handles itself.
"""

from collections.abc import Callable, Iterable, Sequence
from dataclasses import dataclass, field
from typing import Any

from dragoman_allocator.cel.types import Kind, Type, parse_type, parse_types
from dragoman_allocator.cel.values import KINDS, LISTS, MAPS, Value

type Run = Callable[..., Value]


@dataclass(frozen=True, slots=True)
class Overload:
    """One signature of a function."""

    function: str
    id: str
    """cel-go's name for the overload, by which its cost is looked up."""
    member: bool
    """Whether it is called as a method of its first parameter."""
    params: tuple[Type, ...]
    result: Type
    run: Run | None = None
    guarded: bool = True
    """Whether the arguments' types are checked again at run time."""

    def takes(self, args: Sequence[Value]) -> bool:
        """Return whether these values fit the parameters. Of a list or map, only the first element is checked."""
        if len(args) != len(self.params):
            return False
        return not self.guarded or all(map(_takes, self.params, args, strict=False))


@dataclass(slots=True)
class Function:
    """All overloads of a name. ``run`` is set where one implementation serves all of them and checks types itself."""

    name: str
    overloads: list[Overload] = field(default_factory=list)
    run: Run | None = None


def _overload(name: str, signature: str, id_: str, run: Run | None, *, member: bool, guarded: bool) -> Overload:
    params, _, result = signature.partition("->")
    return Overload(name, id_, member, parse_types(params), parse_type(result), run, guarded)


def function(name: str, signature: str, id_: str, run: Run | None = None, *, guarded: bool = True) -> Overload:
    """Declare ``name(params)``, with a signature such as ``"string, int -> list<string>"``."""
    return _overload(name, signature, id_, run, member=False, guarded=guarded)


def method(name: str, signature: str, id_: str, run: Run | None = None, *, guarded: bool = True) -> Overload:
    """Declare ``receiver.name(params)``; the receiver is the first type of the signature."""
    return _overload(name, signature, id_, run, member=True, guarded=guarded)


def table(overloads: Iterable[Overload], singletons: dict[str, Run]) -> dict[str, Function]:
    """Group overloads by function. ``singletons`` are implementations that serve all overloads of a function."""
    functions: dict[str, Function] = {}
    for overload in overloads:
        name = overload.function
        if name not in functions:
            functions[name] = Function(name, run=singletons.get(name))
        functions[name].overloads.append(overload)
    return functions


def _takes(t: Type, value: Value) -> bool:
    """Return whether a value has the type ``t``. ``t.params`` are the types of a list's elements or a map's entries."""
    if t.dynamic or t.kind is Kind.PARAM:
        return True
    kind = KINDS[type(value)]
    if t.name != kind.name:
        return False
    if type(value) in LISTS:
        return not value or _takes(t.params[0], value[0])
    if type(value) in MAPS:
        return not value or _takes_entry(t, value)
    return True


def _takes_entry(t: Type, value: Any) -> bool:
    key = next(value.cel_keys())
    return _takes(t.params[0], key) and _takes(t.params[1], value.look_up(key))
