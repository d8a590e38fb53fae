"""Decide for CEL's type checker whether one type is assignable to another, and infer type parameters on the way.

The rules are those of cel-go, the implementation that Kubernetes uses. The checker tries each signature (*overload*) of
a function in turn. The bindings of parameters are therefore kept with a journal, so that they can be rolled back
when an overload turns out not to fit.

A *type parameter*, or variable, is a placeholder such as the ``A`` in ``list<A>``. It is *bound* once the checker knows
which type it stands for. ``dyn`` is the type of a value that is known only at run time, and fits every type.
"""

from collections.abc import Sequence

from dragoman_allocator.cel.types import DYN, Kind, Type, param

_COMPOUND = (Kind.OPAQUE, Kind.LIST, Kind.MAP)
"""The kinds of type that contain other types, as ``list<int>`` does. Those are in ``params``."""
_NULLABLE = (Kind.OPAQUE, Kind.STRUCT, Kind.ANY, Kind.DURATION, Kind.TIMESTAMP)
"""The kinds of type for which cel-go accepts null."""


class Unifier:
    """Matches types against each other, and remembers which type each parameter is bound to."""

    __slots__ = ("_bound", "_journal", "_variables")

    def __init__(self) -> None:
        self._bound: dict[str, Type] = {}
        self._journal: list[tuple[str, Type | None]] = []
        """Each change of a binding: the parameter's name, and what it was bound to before."""
        self._variables = 0

    def variable(self) -> Type:
        """Return a parameter that nothing else uses."""
        self._variables += 1
        return param(f"_var{self._variables}")

    def instantiate(self, types: Sequence[Type]) -> list[Type]:
        """Replace the parameters of a signature by fresh ones."""
        fresh: dict[str, Type] = {}
        return [self._refresh(t, fresh) for t in types]

    def _refresh(self, t: Type, fresh: dict[str, Type]) -> Type:
        if t.kind is Kind.PARAM:
            if t.name not in fresh:
                fresh[t.name] = self.variable()
            return fresh[t.name]
        if not t.params:
            return t
        return Type(t.kind, t.name, tuple(self._refresh(inner, fresh) for inner in t.params))

    def substitute(self, t: Type, *, free_to_dyn: bool = False) -> Type:
        """Replace bound parameters by what they stand for, and free ones by ``dyn`` if asked to."""
        if t.kind is Kind.PARAM:
            bound = self._bound.get(t.name)
            if bound is not None:
                return self.substitute(bound, free_to_dyn=free_to_dyn)
            return DYN if free_to_dyn else t
        if not t.params:
            return t
        return Type(t.kind, t.name, tuple(self.substitute(inner, free_to_dyn=free_to_dyn) for inner in t.params))

    def assignable(self, first: Type, second: Type) -> bool:
        """Return whether the first type can stand where the second does; parameters are bound only if so."""
        return self.all_assignable((first,), (second,))

    def all_assignable(self, first: Sequence[Type], second: Sequence[Type]) -> bool:
        """Return whether two lists of types have the same length and are pairwise ``assignable``."""
        mark = len(self._journal)
        if self._list(first, second):
            return True

        # Roll back the bindings that the failed match has made.
        while len(self._journal) > mark:
            name, old = self._journal.pop()
            if old is None:
                del self._bound[name]
            else:
                self._bound[name] = old
        return False

    def _bind(self, name: str, t: Type) -> None:
        self._journal.append((name, self._bound.get(name)))
        self._bound[name] = t

    def _list(self, first: Sequence[Type], second: Sequence[Type]) -> bool:
        return len(first) == len(second) and all(map(self._fits, first, second, strict=True))

    def _fits(self, a: Type, b: Type) -> bool:
        """Return whether two types fit, binding parameters as needed. The caller rolls back after a failure."""
        # Try to bind ``b`` first. If it is bound to a type that does not fit, that decides. Otherwise try ``a``.
        if b.kind is Kind.PARAM:
            valid, was_bound = self._substitutes(a, b)
            if valid or was_bound:
                return valid
        if a.kind is Kind.PARAM:
            valid, _ = self._substitutes(b, a)
            return valid
        return _open(a) or _open(b) or self._fits_closed(a, b)

    def _fits_closed(self, a: Type, b: Type) -> bool:
        """Return whether two types fit, of which neither is a parameter, dynamic or an error."""
        if a.kind is Kind.NULL:
            return _nullable(b)
        if b.kind is Kind.NULL:
            return _nullable(a)
        if a.kind in _COMPOUND:
            return a.kind is b.kind and a.name == b.name and self._list(a.params, b.params)
        return a == b or (a.kind is Kind.TYPE and b.kind is Kind.TYPE)

    def _substitutes(self, t: Type, variable: Type) -> tuple[bool, bool]:
        """Bind the variable to the type if it can stand for it. Return whether it can, and whether it was bound before.

        A variable that is already bound to a fitting type is bound again, to the more general of the two.
        """
        if t == variable:
            return True, True
        current = self._bound.get(variable.name)
        if current is None:
            if self._absent(variable, t):
                self._bind(variable.name, t)
                return True, False
            return False, False

        if t == current:
            return True, True
        if self._fits(t, current):
            general = most_general(t, current)
            if self._absent(variable, general):
                self._bind(variable.name, general)
            return True, True
        return False, True

    def _absent(self, variable: Type, within: Type) -> bool:
        """Return whether the variable does not occur in the type. Binding ``A`` to ``list<A>`` would be circular."""
        if variable == within:
            return False
        if within.kind is Kind.PARAM:
            bound = self._bound.get(within.name)
            return bound is None or self._absent(variable, bound)
        return all(self._absent(variable, inner) for inner in within.params)


def most_general(a: Type, b: Type) -> Type:
    """Return the more general one of two types that fit."""
    return a if _less_specific(a, b) else b


def _open(t: Type) -> bool:
    """Return whether the type fits every other: it is dynamic, or stands for an error."""
    return t.dynamic or t.kind is Kind.ERROR


def _nullable(t: Type) -> bool:
    return t.kind in _NULLABLE or t.kind is Kind.NULL


def _less_specific(a: Type, b: Type) -> bool:
    """Return whether ``a`` is at least as general as ``b``, as ``list<dyn>`` is compared with ``list<int>``."""
    if a.dynamic or a.kind is Kind.PARAM:
        return True
    if b.dynamic or b.kind is Kind.PARAM or a.kind is not b.kind:
        return False
    if a.kind in _COMPOUND:
        return (
            a.name == b.name
            and len(a.params) == len(b.params)
            and all(map(_less_specific, a.params, b.params, strict=True))
        )
    return a.kind is Kind.TYPE or a == b
