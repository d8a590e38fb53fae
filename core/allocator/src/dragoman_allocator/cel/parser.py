"""Parse the text of a CEL expression into a syntax tree, and expand macros such as ``all`` on the way.

Operators become calls with names such as ``_+_`` or ``_?_:_``, as in cel-go, the implementation that Kubernetes uses.

cel-go limits nesting in two ways, which this parser copies so as to reject the same expressions. It counts how deep
each rule of the grammar is nested (``_enter``), and how deep the operators and selections of the tree are (``depth``).

The grammar's rules, from the loosest binding to the tightest, are: ternary, or, and, relation, sum, product, unary,
member and primary. ``at`` is an offset in the text, for error messages. A ``?`` in ``a.?b``, ``a[?k]``, ``[?x]`` or
``{?k: v}`` is CEL's *optional* syntax, for a value that may be missing. An ``escaped`` token is a name in backquotes.
"""

from collections.abc import Callable, Collection
from typing import Any, Final

from dragoman_allocator.cel import literals
from dragoman_allocator.cel.errors import CompileError
from dragoman_allocator.cel.lexer import Token, place, tokens
from dragoman_allocator.cel.macros import MacroError, expand
from dragoman_allocator.cel.syntax import Call, Entry, Ident, ListNode, Literal, MapNode, MessageNode, Node, Select

RESERVED: Final = frozenset((
    "as", "break", "const", "continue", "else", "false", "for", "function", "if", "import", "in", "let", "loop",
    "package", "namespace", "null", "return", "true", "var", "void", "while",
))  # fmt: skip
_RELATIONS: Final = ("<", "<=", ">=", ">", "==", "!=", "in")
_SUMS: Final = ("+", "-")
_PRODUCTS: Final = ("*", "/", "%")
_NUMBERS: Final = ("int", "double")
DEEPEST: Final = 250
"""How deep rules of the grammar, and operators and selections, may be nested; the limit of cel-go."""


def parse(text: str) -> Node:
    """Parse an expression. Raises ``CompileError`` for the first syntax error."""
    return Parser(text).expression()


class Parser:
    """A recursive-descent parser for one expression.

    Every method reads one rule of the grammar and leaves the next token current.
    """

    def __init__(self, text: str) -> None:
        self.text = text
        self._tokens = tokens(text)
        self._next = 0
        self._open = {"expression": 0, "relation": 0, "sum": 0}  # how deep each rule is nested now

    def expression(self) -> Node:
        """Read the whole text."""
        node = self._ternary()
        if self._token.kind != "end":
            raise self._unexpected()
        return node

    @property
    def _token(self) -> Token:
        return self._tokens[self._next]

    def _take(self) -> Token:
        token = self._tokens[self._next]
        self._next += 1
        return token

    def _skip(self, kind: str) -> bool:
        """Consume the current token if it is of this kind, and return whether it was."""
        if self._token.kind != kind:
            return False
        self._next += 1
        return True

    def _expect(self, kind: str) -> Token:
        if self._token.kind != kind:
            raise self._unexpected(f"expecting '{kind}'")
        return self._take()

    def error(self, at: int, message: str) -> CompileError:
        """Return the error for the offset ``at`` of the text."""
        return CompileError("compilation failed: " + place(self.text, at, message))

    def _unexpected(self, wanted: str = "") -> CompileError:
        token = self._token
        return self.error(token.at, f"Syntax error: mismatched input '{token.text}' {wanted}".rstrip())

    def _enter(self, rule: str) -> None:
        self._open[rule] += 1
        if self._open[rule] > DEEPEST:
            raise _too_deep()

    def _leave(self, rule: str) -> None:
        self._open[rule] -= 1

    def _ternary(self) -> Node:
        self._enter("expression")
        node = self._or()
        if self._token.kind == "?":
            at = self._take().at
            then = self._or()
            self._expect(":")
            node = _deeper(Call("_?_:_", [node, then, self._ternary()], at=at))
        self._leave("expression")
        return node

    def _or(self) -> Node:
        return self._logical("||", "_||_")

    def _and(self) -> Node:
        return self._logical("&&", "_&&_")

    def _logical(self, operator: str, function: str) -> Node:
        """Read a run of ``||`` or of ``&&`` as one call with all operands, which adds nothing to the depth."""
        read = self._and if operator == "||" else self._relation
        first = read()
        if self._token.kind != operator:
            return first

        at, terms = self._token.at, [first]
        while self._skip(operator):
            terms.append(read())
        return _as_deep(Call(function, terms, at=at), *terms)

    def _relation(self) -> Node:
        self._enter("relation")
        node = self._operations(self._sum, _RELATIONS, "relation")
        self._leave("relation")
        return node

    def _sum(self) -> Node:
        self._enter("sum")
        node = self._operations(self._product, _SUMS, "sum")
        self._leave("sum")
        return node

    def _product(self) -> Node:
        # Sums and products are one rule in cel-go's grammar, so they share one count.
        return self._operations(self._unary, _PRODUCTS, "sum")

    def _operations(self, read: Callable[[], Node], operators: Collection[str], rule: str) -> Node:
        """Parse operands with ``read``, joined from left to right by any of the operators.

        ``rule`` is the grammar rule towards whose nesting each right operand counts.
        """
        node = read()
        while self._token.kind in operators:
            token = self._take()
            self._enter(rule)
            function = "@in" if token.kind == "in" else f"_{token.kind}_"
            node = _deeper(Call(function, [node, read()], at=token.at))
            self._leave(rule)
        return node

    def _unary(self) -> Node:
        kind, at = self._token.kind, self._token.at
        # A minus before a number is part of the literal, or the smallest int could not be written.
        is_negative_number = kind == "-" and self._tokens[self._next + 1].kind in _NUMBERS
        if kind not in ("!", "-") or is_negative_number:
            return self._member()

        # Pairs of the same operator cancel out.
        count = 0
        while self._skip(kind):
            count += 1
        node = self._member(signed=kind == "!")
        if count % 2 == 0:
            return node
        return _as_deep(Call("!_" if kind == "!" else "-_", [node], at=at), node)

    def _member(self, *, signed: bool = True) -> Node:
        """Read a value with its selections, indexes and method calls. ``signed`` allows a minus before a number."""
        node = self._primary(signed=signed)
        while self._token.kind in (".", "["):
            token = self._take()
            node = self._select(node, token.at) if token.kind == "." else self._index(node, token.at)
        return node

    def _select(self, node: Node, at: int) -> Node:
        """Read what follows the dot after ``node``: a field, an optional field, or a method call."""
        optional = self._skip("?")
        token = self._take()
        if token.kind not in ("ident", "escaped"):
            self._next -= 1  # put the token back, because the error names the current token
            raise self._unexpected("expecting IDENTIFIER")

        name = token.text.strip("`")
        if optional:
            return _deeper(Call("_?._", [node, Literal(value=name, at=token.at)], at=at))
        if token.kind == "ident" and self._token.kind == "(":
            return self._call(name, node)
        return _deeper(Select(node, name, at=at))

    def _index(self, node: Node, at: int) -> Node:
        function = "_[?_]" if self._skip("?") else "_[_]"
        index = self._ternary()
        self._expect("]")
        return _deeper(Call(function, [node, index], at=at))

    def _call(self, name: str, target: Node | None) -> Node:
        """Read the arguments of the function ``name``, or of that method of ``target``. Expand it if it is a macro."""
        at = self._expect("(").at
        args: list[Node] = []
        if not self._skip(")"):
            args.append(self._ternary())
            while self._skip(","):
                args.append(self._ternary())
            self._expect(")")

        try:
            node = expand(name, target, args, at) or Call(name, args, target, at=at)
        except MacroError as error:
            raise self.error(error.at, str(error)) from None

        # A method call counts towards the depth, but a function call does not.
        if target is None:
            return _as_deep(node, *args)
        return _counted(_as_deep(node, *args, target))

    def _primary(self, *, signed: bool) -> Node:
        token = self._token
        if token.kind in (".", "ident"):
            return self._named()
        if token.kind == "(":
            self._take()
            node = self._ternary()
            self._expect(")")
            return node
        if token.kind == "[":
            return self._list()
        if token.kind == "{":
            return self._map()
        return self._literal(signed=signed)

    def _named(self) -> Node:
        """Read what begins with a name: a variable, a function call, or a message such as ``Name{field: 1}``."""
        if self._message_ahead():
            return self._message()
        leading_dot = self._skip(".")
        token = self._expect("ident")
        if token.text in RESERVED:
            raise self.error(token.at, f"Syntax error: reserved identifier: {token.text}")
        name = "." + token.text if leading_dot else token.text
        return self._call(name, target=None) if self._token.kind == "(" else Ident(name, at=token.at)

    def _message_ahead(self) -> bool:
        """Return whether the next tokens begin a message, such as ``a.b.Name{``."""
        index = self._next
        if self._token.kind == ".":  # a leading dot
            index += 1
        while self._tokens[index].kind == "ident" and self._tokens[index + 1].kind == ".":
            index += 2
        return self._tokens[index].kind == "ident" and self._tokens[index + 1].kind == "{"

    def _message(self) -> Node:
        at = self._token.at
        name = ""
        while self._token.kind != "{":
            name += self._take().text
        self._take()

        fields: list[tuple[str, Node]] = []
        while not self._skip("}"):
            self._skip("?")
            token = self._take()
            if token.kind not in ("ident", "escaped"):
                self._next -= 1
                raise self._unexpected("expecting IDENTIFIER")
            self._expect(":")
            fields.append((token.text.strip("`"), self._ternary()))
            self._separator("}")
        return _as_deep(MessageNode(name, fields, at=at), *(value for _, value in fields))

    def _separator(self, closing: str) -> None:
        if self._token.kind != closing:
            self._expect(",")

    def _list(self) -> Node:
        at = self._take().at
        elements: list[Node] = []
        optional: set[int] = set()
        # The grammar allows a lone comma in an empty list: [,]
        if self._token.kind == "," and self._tokens[self._next + 1].kind == "]":
            self._take()

        while not self._skip("]"):
            if self._skip("?"):
                optional.add(len(elements))
            elements.append(self._ternary())
            self._separator("]")
        return _as_deep(ListNode(elements, frozenset(optional), at=at), *elements)

    def _map(self) -> Node:
        at = self._take().at
        entries: list[Entry] = []
        if self._token.kind == "," and self._tokens[self._next + 1].kind == "}":
            self._take()

        while not self._skip("}"):
            optional = self._skip("?")
            key = self._ternary()
            self._expect(":")
            entries.append(Entry(key, self._ternary(), optional))
            self._separator("}")
        return _as_deep(MapNode(entries, at=at), *(part for entry in entries for part in (entry.key, entry.value)))

    def _literal(self, *, signed: bool) -> Node:
        at = self._token.at
        sign = "-" if signed and self._skip("-") else ""
        token = self._take()
        read = _READERS.get(token.kind)
        if read is None or (sign and token.kind not in _NUMBERS):
            self._next -= 1
            raise self._unexpected()
        try:
            return Literal(value=read(sign + token.text), at=at)
        except ValueError as error:
            raise self.error(at, str(error)) from None


def _too_deep() -> CompileError:
    return CompileError(f"compilation failed: ERROR: <input>:-1:0: expression recursion limit exceeded: {DEEPEST}")


def _as_deep[N: Node](node: N, *parts: Node) -> N:
    """Give the node the depth of its deepest part, and return it."""
    node.depth = max((part.depth for part in parts), default=0)
    return node


def _counted[N: Node](node: N) -> N:
    """Add one to the node's depth, and return it. Raises ``CompileError`` beyond the limit."""
    node.depth += 1
    if node.depth > DEEPEST:
        raise _too_deep()
    return node


def _deeper(node: Call | Select) -> Node:
    """Make the node one deeper than its operands, and return it."""
    parts = [node.operand] if isinstance(node, Select) else node.args
    return _counted(_as_deep(node, *parts))


_READERS: Final[dict[str, Callable[[str], Any]]] = {
    "int": literals.int_value,
    "uint": literals.uint_value,
    "double": literals.double_value,
    "string": literals.string_value,
    "bytes": literals.bytes_value,
    "true": lambda _: True,
    "false": lambda _: False,
    "null": lambda _: None,
}
