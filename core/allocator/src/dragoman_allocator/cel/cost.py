"""Estimate the most that a CEL expression can cost on any device. The API server rejects expressions by this estimate.

The estimate is made without evaluating anything. The rules are those of ``checker/cost.go`` in cel-go, the
implementation that Kubernetes uses, with the largest sizes that the API allows in a device. Every cost and size is a
``Span`` from least to most. Its numbers stop at 2**64 - 1, which also stands for "unknown".

Many calls cost more for longer strings or lists. So the estimator tracks each value's possible *size*, and its *path*,
which says from which part of the device the value comes and therefore how large it can be.

The tree is that of ``syntax``. Operators are calls with names such as ``_&&_``, and an *overload* is one signature of a
function. A ``Fold`` is the loop into which a macro such as ``all`` expands: it sets its *accumulator* to ``init``,
evaluates ``condition`` and ``step`` for each element of ``range``, and yields ``result``.
"""

from collections.abc import Callable
from dataclasses import dataclass
from typing import Any, Final

from dragoman_allocator.cel.cost_calls import PRICES, Estimate, Operand
from dragoman_allocator.cel.spans import FREE, ONE, UNKNOWN, Span
from dragoman_allocator.cel.syntax import Call, Fold, Ident, ListNode, Literal, MapNode, MessageNode, Node, Select
from dragoman_allocator.cel.types import Kind, Type

NEW_LIST: Final = Span(10, 10)
NEW_MAP: Final = Span(30, 30)
NEW_MESSAGE: Final = Span(40, 40)
"""Like the two above, cel-go's fixed cost of building such a value."""
_ACCUMULATORS: Final = ("@result", "__result__")
"""The names that cel-go has for the variable in which a loop collects its result."""
_SELECTED: Final = (Kind.MAP, Kind.STRUCT, Kind.PARAM)
"""The kinds of type on which selecting a field costs 1."""
_SCALARS: Final = (Kind.BOOL, Kind.DOUBLE, Kind.DURATION, Kind.INT, Kind.TIMESTAMP, Kind.UINT)

type Path = tuple[str, ...]
"""Where a value comes from, such as ``("device", "attributes", "@values")``. Names with ``@`` stand for any entry."""

# The API's limits for a device: the number of attributes and capacities, and the lengths of a name's domain, of the
# rest of the name, and of a string value.
_ENTRIES: Final = 32
_DOMAIN: Final = 63
_IDENTIFIER: Final = 32
_ATTRIBUTE: Final = 64


_SIZES: Final[dict[Path, int]] = {
    (): 0,
    ("driver",): 63,
    ("allowMultipleAllocations",): 1,
    ("attributes",): _ENTRIES,
    ("attributes", "@keys"): _DOMAIN,
    ("attributes", "@values"): _ENTRIES,
    ("attributes", "@values", "@keys"): _IDENTIFIER,
    ("attributes", "@values", "@values"): _ATTRIBUTE,
    ("capacity",): _ENTRIES,
    ("capacity", "@keys"): _DOMAIN,
    ("capacity", "@values"): _ENTRIES,
    ("capacity", "@values", "@keys"): _IDENTIFIER,
    ("capacity", "@values", "@values"): 0,
}
"""The largest sizes of the parts of a device: characters of texts, entries of maps.

``attributes`` and ``capacity`` are maps of maps: first by domain, then by name.
"""


def _size_of_path(path: Path) -> Span | None:
    """Return the size of a part of the device; None for anything else."""
    if path[:1] != ("device",):
        return None
    # An attribute may hold a list. Its items are looked up like the values of a map.
    rest = tuple("@values" if part == "@items" else part for part in path[1:])
    if len(rest) == 3 and rest[:2] == ("attributes", "@values") and rest[2] != "@keys":
        return Span(0, _ATTRIBUTE)  # an attribute's value, whether it is reached by ``@values`` or by its name
    return Span(0, _SIZES[rest]) if rest in _SIZES else None


@dataclass(frozen=True, slots=True)
class _Entries:
    """The sizes of keys and values that a list or map has. The keys of a list are its indexes."""

    keys: Span
    values: Span
    of_list: bool

    def union(self, other: _Entries | None) -> _Entries | None:
        if other is None:
            return None
        return _Entries(self.keys.union(other.keys), self.values.union(other.values), self.of_list)


@dataclass(frozen=True, slots=True)
class _Local:
    """A variable of a loop or binding."""

    path: Path
    size: Span | None
    entries: _Entries | None = None


class Estimator:
    """Estimates the cost of one type-checked expression.

    While it walks the tree, it records each node's path and size by the node's ``id``, because calls cost by size.
    """

    def __init__(self) -> None:
        self._paths: dict[int, Path] = {}
        self._sizes: dict[int, Span] = {}
        self._entries: dict[int, _Entries] = {}
        self._locals: dict[str, list[_Local]] = {}
        """The variables in scope. Each name has a stack, because an inner loop may hide an outer loop's variable."""
        self._visit: dict[type[Node], Callable[[Any], Span]] = {
            Literal: lambda _: FREE,
            Ident: self._ident,
            Select: self._select,
            Call: self._call,
            ListNode: self._list,
            MapNode: self._map,
            MessageNode: self._message,
            Fold: self._fold,
        }

    def cost(self, node: Node) -> Span:
        """Return the least and the most that the expression can cost."""
        return self._visit[type(node)](node)

    def _ident(self, node: Ident) -> Span:
        local = self._local(node.name)
        self._paths[id(node)] = (node.name,) if local is None else local.path
        return ONE

    def _select(self, node: Select) -> Span:
        # ``ident`` is set if the whole of ``a.b`` is one declared name, such as ``net.IP``.
        if node.ident is not None:
            return self._ident(node.ident)
        cost = self.cost(node.operand)
        if node.test:  # ``has(a.b)``
            return cost
        assert node.operand.type is not None
        self._paths[id(node)] = (*self._path(node.operand), node.field)
        return cost + ONE if node.operand.type.kind in _SELECTED else cost

    def _list(self, node: ListNode) -> Span:
        costs = [self.cost(element) for element in node.elements]
        self._entries[id(node)] = _Entries(ONE, self._joined(node.elements), of_list=True)
        return sum(costs, FREE) + NEW_LIST

    def _map(self, node: MapNode) -> Span:
        cost = sum((self.cost(entry.key) + self.cost(entry.value) for entry in node.entries), FREE)
        keys = self._joined([entry.key for entry in node.entries])
        values = self._joined([entry.value for entry in node.entries])
        self._entries[id(node)] = _Entries(keys, values, of_list=False)
        return cost + NEW_MAP

    def _joined(self, nodes: list[Node]) -> Span:
        """Return a span that covers the sizes of all nodes."""
        if not nodes:
            return FREE
        covering, *other_sizes = (self._size_or_unknown(node) for node in nodes)
        for size in other_sizes:
            covering = covering.union(size)
        return covering

    def _message(self, node: MessageNode) -> Span:
        return sum((self.cost(value) for _, value in node.fields), FREE) + NEW_MESSAGE

    def _fold(self, node: Fold) -> Span:
        """Return the cost of a loop: its setup and result once, and its condition and step for each element."""
        cost = self.cost(node.range) + self.cost(node.init)
        self._push(node.accumulator, _Local(self._path(node.init), self._size(node.init), self._entries_of(node.init)))
        if _is_binding(node):
            cost += self.cost(node.result)
            self._pop(node.accumulator)
            self._copy(node, node.result)
            return cost

        self._push_variables(node)
        step = self.cost(node.condition) + self.cost(node.step)
        self._pop(node.variable)
        if node.variable2 is not None:
            self._pop(node.variable2)
        cost += self.cost(node.result)
        self._pop(node.accumulator)

        count = self._size_or_unknown(node.range)
        self._note_result(node, count)
        return cost + count * step

    def _note_result(self, node: Fold, count: Span) -> None:
        """Record the size of a loop's result. A list or map has one entry for each of the ``count`` iterations."""
        if isinstance(node.init, Literal):
            self._set_size(node, self._size(node.init))
        elif isinstance(node.init, ListNode | MapNode):
            self._set_size(node, count)
            self._set_entries(node, self._entries_of(node.step))

    def _push_variables(self, node: Fold) -> None:
        """Bring the loop's variables into scope.

        Two variables are the index or key, and the value. A single one is a list's item, or a map's key.
        """
        entries = self._entries_of(node.range)
        path = self._path(node.range)
        assert node.range.type is not None
        if entries is None:
            of_list = node.range.type.kind is Kind.LIST
            key_size = value_size = None
        else:
            of_list = entries.of_list
            key_size, value_size = entries.keys, entries.values
        key = _Local((*path, "@indices" if of_list else "@keys"), key_size)
        value = _Local((*path, "@items" if of_list else "@values"), value_size)

        if node.variable2 is not None:
            self._push(node.variable, key)
            self._push(node.variable2, value)
        else:
            self._push(node.variable, value if of_list else key)

    def _call(self, node: Call) -> Span:
        """Return the cost of a call with its operands, and record the size of its result."""
        # ``dyn(x)`` only changes the static type, so the result has the size of ``x``.
        if node.function == "dyn":
            cost = self.cost(node.args[0])
            self._copy(node, node.args[0])
            return cost + ONE

        costs = [self.cost(arg) for arg in node.args]
        args = [self._operand(arg) for arg in node.args]
        overloads = node.overloads or [node.function]  # the checker notes none for && and ||
        target_cost, target = FREE, None
        if node.target is not None:
            target_cost, target = self.cost(node.target), self._operand(node.target)

        # Any of the overloads may run, so the spans cover them all.
        price: Span | None = None
        size: Span | None = None
        for overload in overloads:
            estimate = self._priced(node, overload, target, args, costs)
            price = estimate.cost if price is None else price.union(estimate.cost)
            if estimate.size is not None:
                size = estimate.size if size is None else size.union(estimate.size)
            size = self._indexed(node, overload, size)
        self._set_size(node, size)
        assert price is not None
        return target_cost + price

    def _indexed(self, node: Call, overload: str, size: Span | None) -> Span | None:
        """Return the size of a call's result. For an index operation, take size and path from the container."""
        part = {"index_list": "@items", "index_map": "@values"}.get(overload)
        if part is not None:
            entries = self._entries_of(node.args[0])
            size = None if entries is None else entries.values
            self._paths[id(node)] = (*self._path(node.args[0]), part)
        return self._size(node) if size is None else size

    def _priced(
        self, node: Call, overload: str, target: Operand | None, args: list[Operand], costs: list[Span]
    ) -> Estimate:
        """Estimate one overload of a call, including the cost of the arguments."""
        spent = sum(costs, FREE)
        # At best, ``&&`` and ``||`` evaluate only their first operand. ``?:`` evaluates only one of its branches.
        if node.function in ("_&&_", "_||_"):
            return Estimate(Span(costs[0].least, spent.most))
        if node.function == "_?_:_":
            self._set_entries_of_either(node, node.args[1], node.args[2])
            condition_cost, then_cost, else_cost = costs
            _, then, otherwise = args
            return Estimate(condition_cost + then_cost.union(else_cost), size=then.sized.union(otherwise.sized))
        if overload in ("add_string", "add_bytes", "add_list"):
            self._set_entries_of_either(node, node.args[0], node.args[1])

        # ``PRICES`` has several tables of functions that estimate a call. The first one that returns an estimate wins.
        # A call that no table prices costs 1.
        for table, key in PRICES.ordered(overload, node.function):
            estimate = table[key](overload, target, args) if key in table else None
            if estimate is not None:
                return Estimate(estimate.cost + spent, estimate.size)
        return Estimate(spent + ONE)

    def _operand(self, node: Node) -> Operand:
        """Return what the price functions need to know about an operand: its type, size and literal value."""
        path = self._path(node)
        assert node.type is not None
        is_accumulator = bool(path) and path[0] in _ACCUMULATORS
        literal = node.value if isinstance(node, Literal) else None
        item_size = _size_of_path((*path, "@items")) if path and not is_accumulator else None
        return Operand(node.type, self._size(node), literal, item_size)

    def _size_or_unknown(self, node: Node) -> Span:
        return self._size(node) or UNKNOWN

    def _size(self, node: Node) -> Span | None:
        """Return the size of a node's value, or None if nothing is known about it."""
        if id(node) in self._sizes:
            return self._sizes[id(node)]
        written = _written_size(node)
        if written is not None:
            return written
        size_in_device = _size_of_path(self._path(node))
        if size_in_device is not None:
            self._sizes[id(node)] = size_in_device
            return size_in_device

        assert node.type is not None
        if _is_scalar(node.type):
            return ONE
        local = self._local(node.name) if isinstance(node, Ident) else None
        return None if local is None else local.size

    def _entries_of(self, node: Node) -> _Entries | None:
        if id(node) in self._entries:
            return self._entries[id(node)]
        local = self._local(node.name) if isinstance(node, Ident) else None
        return None if local is None else local.entries

    def _path(self, node: Node) -> Path:
        local = self._local(node.name) if isinstance(node, Ident) else None
        return self._paths.get(id(node), ()) if local is None else local.path

    def _copy(self, node: Node, source: Node) -> None:
        """Record that ``node`` has the same size and entries as ``source``."""
        self._set_size(node, self._size(source))
        self._set_entries(node, self._entries_of(source))

    def _set_size(self, node: Node, size: Span | None) -> None:
        if size is not None:
            self._sizes[id(node)] = size

    def _set_entries(self, node: Node, entries: _Entries | None) -> None:
        if entries is not None:
            self._entries[id(node)] = entries

    def _set_entries_of_either(self, node: Node, first: Node, second: Node) -> None:
        """Record that the entries of ``node`` come from ``first`` or ``second``, if both are known."""
        first_entries = self._entries_of(first)
        if first_entries is not None:
            self._set_entries(node, first_entries.union(self._entries_of(second)))

    def _local(self, name: str) -> _Local | None:
        stack = self._locals.get(name)
        return stack[-1] if stack else None

    def _push(self, name: str, local: _Local) -> None:
        self._locals.setdefault(name, []).append(local)

    def _pop(self, name: str) -> None:
        self._locals[name].pop()


def _is_binding(node: Fold) -> bool:
    """Return whether the loop only binds a name, as ``cel.bind`` does, and never iterates."""
    empty = isinstance(node.range, ListNode) and not node.range.elements
    never = isinstance(node.condition, Literal) and node.condition.value is False
    return empty and never and node.accumulator != "__result__"


def _written_size(node: Node) -> Span | None:
    """Return the size of a literal, or None for any other node."""
    if isinstance(node, ListNode):
        return Span(len(node.elements), len(node.elements))
    if isinstance(node, MapNode):
        return Span(len(node.entries), len(node.entries))
    if not isinstance(node, Literal):
        return None
    size = len(node.value) if isinstance(node.value, str | bytes) else 1
    return Span(size, size)


def _is_scalar(of: Type) -> bool:
    return of.kind in _SCALARS or (of.name == "optional_type" and _is_scalar(of.params[0]))
