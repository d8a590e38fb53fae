"""CEL's type checker: infer the type of every node of a parsed expression, and the overloads that each call may run.

It follows cel-go, the implementation that Kubernetes uses, down to the error messages. It writes its results into the
tree. A ``Type`` has a ``kind``, a ``name`` and ``params``, such as a list's element type or a map's key and value.

An *overload* is one signature of a function. ``dyn`` is the type of a value that is known only at run time. Operators
are calls with names such as ``_&&_`` or ``_?._``, and a ``Fold`` is the loop into which a macro like ``all`` expands.

A *type parameter* (``Kind.PARAM``) is a type that is not known yet, such as that of the elements of ``[]``. The
``Unifier`` *binds* it when ``assignable`` finds out what it must be, and ``substitute`` replaces it with that type.
A name with a leading dot, such as ``.device``, always refers to a declaration and never to a loop's variable. A
``Select`` with ``test`` set is ``has(a.b)``.
"""

from collections.abc import Callable, Mapping
from dataclasses import dataclass
from typing import Any, Final

from dragoman_allocator.cel import types
from dragoman_allocator.cel.errors import CompileError, RefusedError
from dragoman_allocator.cel.functions import Function, Overload
from dragoman_allocator.cel.lexer import place
from dragoman_allocator.cel.syntax import Call, Fold, Ident, ListNode, Literal, MapNode, MessageNode, Node, Select
from dragoman_allocator.cel.types import BOOL, DYN, INT, Kind, Type, list_of, map_of, optional_of, type_of_type
from dragoman_allocator.cel.unify import Unifier, most_general
from dragoman_allocator.cel.values import type_of

_LOGICAL: Final = ("_&&_", "_||_")
_UNKNOWN_RANGE: Final = (Kind.DYN, Kind.ERROR, Kind.PARAM)
"""The kinds of type that may turn out to be a list or a map, so that a loop over them is allowed."""


@dataclass(frozen=True, slots=True)
class Declarations:
    """What an environment declares: variables, names of types, fields of objects, functions by name."""

    variables: Mapping[str, Type]
    type_names: Mapping[str, Type]
    fields: Mapping[str, Mapping[str, Type]]
    functions: Mapping[str, Function]


class Checker:
    """Type-checks one expression, and stores the types and overloads in its tree."""

    def __init__(self, text: str, declarations: Declarations) -> None:
        self._text = text
        self._declared = declarations
        self._scopes: list[dict[str, Type]] = []
        """The variables of the enclosing loops, innermost last."""
        self._types = Unifier()
        self._seen: list[Node] = []
        """Every node checked so far, for ``check`` to fill in the type parameters at the end."""
        self._visit: dict[type[Node], Callable[[Any], Type]] = {
            Literal: lambda node: type_of(node.value),
            Ident: self._ident,
            Select: self._select,
            Call: self._call,
            ListNode: self._list,
            MapNode: self._map,
            MessageNode: self._message,
            Fold: self._fold,
        }

    def check(self, node: Node) -> Type:
        """Check the whole expression and return its type. Raises ``CompileError`` for the first error."""
        self._check(node)
        # Type parameters may be bound late, so they are filled in only now. Those still unbound become ``dyn``.
        for seen in self._seen:
            assert seen.type is not None
            seen.type = self._types.substitute(seen.type, free_to_dyn=True)
        assert node.type is not None
        return node.type

    def _check(self, node: Node) -> Type:
        if node.type is None:  # macros may use a part twice
            node.type = self._visit[type(node)](node)
            self._seen.append(node)
        return node.type

    def _error(self, node: Node, message: str) -> CompileError:
        return CompileError("compilation failed: " + place(self._text, node.at, message))

    def _mismatch(self, node: Node, expected: Type, actual: Type) -> CompileError:
        expected = self._types.substitute(expected)
        actual = self._types.substitute(actual)
        return self._error(node, f"expected type '{expected}' but found '{actual}'")

    def _undeclared(self, node: Node, name: str) -> CompileError:
        return self._error(node, f"undeclared reference to '{name}' (in container '')")

    def _local(self, name: str) -> Type | None:
        return next((scope[name] for scope in reversed(self._scopes) if name in scope), None)

    def _global(self, node: Ident, name: str) -> Type | None:
        """Resolve a name to a declared variable or type, note that in the node, and return its type or None."""
        name = name.removeprefix(".")
        if name in self._declared.variables:
            node.root = True  # the name is a declared variable, and not that of a loop
            return self._declared.variables[name]

        named = self._declared.type_names.get(name)
        if named is None:
            return None
        node.stands_for = named
        return type_of_type(named)

    def _ident(self, node: Ident) -> Type:
        ident_type = None if node.name.startswith(".") else self._local(node.name)
        ident_type = ident_type or self._global(node, node.name)
        if ident_type is None:
            raise self._undeclared(node, node.name)
        return ident_type

    def _select(self, node: Select) -> Type:
        # The whole of a.b may be one declared name, such as net.IP.
        name = None if node.test else qualified_name(node)
        if name is not None and self._local(name.split(".")[0]) is None:
            ident = Ident(name, at=node.at)
            ident_type = self._global(ident, name)
            if ident_type is not None:
                node.ident = ident
                return ident_type

        result = self._field(node, node.operand, node.field, optional=False)
        return BOOL if node.test else result

    def _field(self, node: Node, operand: Node, name: str, *, optional: bool) -> Type:
        """Return the type of ``operand.name``. It is optional if the operand is, or for ``operand.?name``."""
        target = self._types.substitute(self._check(operand))
        was_optional = target.name == "optional_type"
        if was_optional:
            target = target.params[0]
        result = self._field_type(node, target, name)
        return self._types.substitute(optional_of(result) if was_optional or optional else result)

    def _field_type(self, node: Node, target: Type, name: str) -> Type:
        if target.kind is Kind.MAP:
            return target.params[1]
        if target.kind is Kind.STRUCT:
            field_type = self._declared.fields.get(target.name, {}).get(name)
            if field_type is None:
                raise self._error(node, f"undefined field '{name}'")
            return field_type
        if target.kind is Kind.PARAM:
            # ``assignable`` is called for its side effect: it binds the type parameter to ``dyn``.
            self._types.assignable(DYN, target)
        elif not target.dynamic:
            raise self._error(node, f"type '{target}' does not support field selection")
        return DYN

    def _call(self, node: Call) -> Type:
        # ``a.?b`` is parsed as a call whose second argument is the field's name.
        if node.function == "_?._":
            assert isinstance(node.args[1], Literal)
            self._check(node.args[1])
            node.overloads = ["select_optional_field"]
            return self._field(node, node.args[0], node.args[1].value, optional=True)

        for arg in node.args:
            self._check(arg)
        # ``sets.contains(...)`` is parsed as a method of ``sets``, but is a plain function and has no target.
        if node.target is not None and self._namespaced(node, node.target):
            node.target = None
        if node.target is not None:
            self._check(node.target)

        name = node.function.removeprefix(".") if node.target is None else node.function
        function = self._declared.functions.get(name)
        if function is None:
            raise self._undeclared(node, node.function)
        node.function = name
        return self._resolve(node, function)

    def _namespaced(self, node: Call, target: Node) -> bool:
        """If ``target.function`` is a function's full name, such as ``sets.contains``, rename the call to it."""
        prefix = qualified_name(target)
        if prefix is None:
            return False
        full_name = f"{prefix}.{node.function}".removeprefix(".")
        if full_name not in self._declared.functions:
            return False
        node.function = full_name
        return True

    def _resolve(self, node: Call, function: Function) -> Type:
        """Note the overloads that fit the call. Return their result type, or ``dyn`` if they disagree."""
        args = node.args if node.target is None else [node.target, *node.args]
        arg_types = [self._check(arg) for arg in args]
        if function.name in _LOGICAL:
            return self._resolve_logical(node, args, arg_types)

        result: Type | None = None
        node.overloads = []
        for overload in function.overloads:
            # A method's overload (``member``) fits only a call with a target, and a function's only one without.
            if overload.member != (node.target is not None):
                continue
            matched = self._match(overload, arg_types)
            if matched is None:
                continue
            node.overloads.append(overload.id)
            if result is None:
                result = matched
            elif not result.dynamic and matched != result:
                result = DYN

        if result is None:
            raise self._error(
                node, f"found no matching overload for '{function.name}' applied to '{self._applied(node, arg_types)}'"
            )
        return result

    def _match(self, overload: Overload, args: list[Type]) -> Type | None:
        """Return the overload's result type for arguments of these types, or None if they do not fit."""
        result, *params = self._types.instantiate((overload.result, *overload.params))
        return self._types.substitute(result) if self._types.all_assignable(args, params) else None

    def _resolve_logical(self, node: Call, args: list[Node], arg_types: list[Type]) -> Type:
        for arg, arg_type in zip(args, arg_types, strict=True):
            if not self._types.assignable(arg_type, BOOL):
                raise self._mismatch(arg, BOOL, arg_type)
        return BOOL

    def _applied(self, node: Call, args: list[Type]) -> str:
        """Return the types of a call's operands as error messages show them, such as ``string.(int)``."""
        shown = [str(self._types.substitute(arg_type, free_to_dyn=True)) for arg_type in args]
        if node.target is None:
            return f"({', '.join(shown)})"
        return f"{shown[0]}.({', '.join(shown[1:])})"

    def _list(self, node: ListNode) -> Type:
        joined: Type | None = None
        for index, element in enumerate(node.elements):
            element_type = self._check(element)
            if index in node.optional:
                element_type = self._unwrapped(element, element_type)
            joined = self._join(joined, element_type)
        # The elements of an empty list get a new type parameter.
        return list_of(joined or self._types.variable())

    def _unwrapped(self, node: Node, t: Type) -> Type:
        """Return the type inside an optional, for an entry written with ``?``, as in ``[?x]``."""
        if t.name == "optional_type":
            return t.params[0]
        if not t.dynamic:
            raise self._mismatch(node, optional_of(t), t)
        return t

    def _map(self, node: MapNode) -> Type:
        keys: Type | None = None
        values: Type | None = None
        for entry in node.entries:
            keys = self._join(keys, self._check(entry.key))
            value_type = self._check(entry.value)
            if entry.optional:
                value_type = self._unwrapped(entry.value, value_type)
            values = self._join(values, value_type)
        return map_of(keys or self._types.variable(), values or self._types.variable())

    def _join(self, previous: Type | None, current: Type) -> Type:
        """Return the common type of a literal's elements so far and the next one; ``dyn`` if there is none."""
        if previous is None:
            return current
        return most_general(previous, current) if self._types.assignable(previous, current) else DYN

    def _message(self, node: MessageNode) -> Type:
        """Always raise: this library cannot construct protobuf messages. An unknown name gets cel-go's own error."""
        name = node.name.removeprefix(".")
        if name not in MESSAGES and name not in self._declared.fields:
            raise self._undeclared(node, node.name)
        raise RefusedError(
            f"compilation failed: the construction of messages ({name}) is not supported by this library"
        )

    def _fold(self, node: Fold) -> Type:
        """Check a loop: it sets an accumulator to ``init``, runs ``step`` over ``range``, and yields ``result``."""
        self._check(node.range)
        accumulator = self._check(node.init)
        names = self._loop_variables(node)

        # The result sees the accumulator, but not the loop's variables.
        self._scopes.append({node.accumulator: accumulator})
        self._scopes.append(names)
        self._assert(node.condition, BOOL)
        self._assert(node.step, accumulator)
        self._scopes.pop()
        result = self._check(node.result)
        self._scopes.pop()
        return self._types.substitute(result)

    def _assert(self, node: Node, expected: Type) -> None:
        actual = self._check(node)
        if not self._types.assignable(expected, actual):
            raise self._mismatch(node, expected, actual)

    def _loop_variables(self, node: Fold) -> dict[str, Type]:
        """Return the types of a loop's variables by name.

        Two variables are the index or key, and the value. A single one is a list's item, or a map's key.
        """
        over = self._types.substitute(self._check(node.range))
        if over.kind is Kind.LIST:
            second = over.params[0]
            first = second if node.variable2 is None else INT
        elif over.kind is Kind.MAP:
            first, second = over.params
        elif over.kind in _UNKNOWN_RANGE:
            self._types.assignable(DYN, over)  # binds a type parameter to ``dyn``
            first = second = DYN
        else:
            raise self._error(
                node.range,
                f"expression of type '{over}' cannot be range of a comprehension (must be list, map, or dynamic)",
            )

        names = {node.variable: first}
        if node.variable2 is not None:
            names[node.variable2] = second
        return names


def qualified_name(node: Node) -> str | None:
    """Return ``a.b.c`` for a chain of names, None for anything else."""
    if isinstance(node, Ident):
        return node.name
    if isinstance(node, Select) and not node.test:
        prefix = qualified_name(node.operand)
        return None if prefix is None else f"{prefix}.{node.field}"
    return None


_MESSAGES: Final = (
    "Any", "BoolValue", "BytesValue", "DoubleValue", "Duration", "Empty", "FloatValue", "Int32Value", "Int64Value",
    "ListValue", "NullValue", "StringValue", "Struct", "Timestamp", "UInt32Value", "UInt64Value", "Value",
)  # fmt: skip
MESSAGES: Final = frozenset(f"google.protobuf.{name}" for name in _MESSAGES)

TYPE_NAMES: Final[dict[str, Type]] = {
    "bool": BOOL,
    "bytes": types.BYTES,
    "double": types.DOUBLE,
    "google.protobuf.Duration": types.DURATION,
    "google.protobuf.Timestamp": types.TIMESTAMP,
    "int": INT,
    "list": types.LIST,
    "map": types.MAP,
    "null_type": types.NULL,
    "string": types.STRING,
    "type": types.TYPE,
    "uint": types.UINT,
    "optional_type": types.OPTIONAL,
    "net.IP": types.IP,
    "net.CIDR": types.CIDR,
}
