"""Rewrites a module into an equivalent one in which mutmut reaches all the code.

mutmut mutates only the bodies of undecorated functions. It would skip properties, hook implementations and the lambdas
of the reconcile rules. Nor does it swap ``any`` and ``all`` or drop one part of a condition, but it does flip ``True``
and ``False``, so those choices are written as constants.
"""

import ast
import copy
import re

_OPPOSITES = {"any": "all", "all": "any", "min": "max", "max": "min"}


def expose(source: str) -> str:
    """Return the module with decorators applied by assignment, and with its top-level lambdas as functions."""
    module = _Choices().visit(ast.parse(source))
    body: list[ast.stmt] = []
    for statement in module.body:
        if isinstance(statement, ast.ClassDef):
            statement.body = [each for member in statement.body for each in _undecorated(member)]
        elif isinstance(statement, ast.Assign | ast.AnnAssign):
            _Lambdas(body).visit(statement)
        body += _undecorated(statement)
    module.body = body
    return ast.unparse(ast.fix_missing_locations(module)) + "\n"


def readable(line: str) -> str:
    """Return a line of a rewritten module without the constants that change nothing."""
    return re.sub(r"False or |True and |\(\w+, (\w+)\)\[True\]", lambda found: found[1] or "", line)


def _undecorated(statement: ast.stmt) -> list[ast.stmt]:
    if not isinstance(statement, ast.FunctionDef | ast.AsyncFunctionDef) or not statement.decorator_list:
        return [statement]
    decorators = [ast.unparse(each) for each in statement.decorator_list]
    if {"staticmethod", "classmethod"} & set(decorators):  # mutmut handles these
        return [statement]
    # Each mutant runs in a fork, and would get the original's results from a cache.
    decorators = [each for each in decorators if not each.startswith("functools.lru_cache")]
    plain = copy.copy(statement)
    plain.decorator_list = []
    return [plain, *(ast.parse(f"{plain.name} = {each}({plain.name})").body[0] for each in reversed(decorators))]


class _Choices(ast.NodeTransformer):
    """Writes ``any`` as ``(all, any)[True]``, and ``a and b`` as ``(False or a) and (False or b)``."""

    def visit_Call(self, node: ast.Call) -> ast.AST:
        if isinstance(node.func, ast.Name) and (other := _OPPOSITES.get(node.func.id)):
            node.func = ast.parse(f"({other}, {node.func.id})[True]", mode="eval").body
        return self.generic_visit(node)

    def visit_BoolOp(self, node: ast.BoolOp) -> ast.AST:
        self.generic_visit(node)
        operator, neutral = (ast.Or(), False) if isinstance(node.op, ast.And) else (ast.And(), True)
        node.values = [ast.BoolOp(operator, [ast.Constant(neutral), each]) for each in node.values]
        return node


class _Lambdas(ast.NodeTransformer):
    """Replaces each lambda by the name of a function, which it appends to ``body``."""

    def __init__(self, body: list[ast.stmt]) -> None:
        self._body = body

    def visit_Lambda(self, node: ast.Lambda) -> ast.Name:
        name = f"lambda_at_line_{node.lineno}_{node.col_offset}"
        self._body += ast.parse(f"def {name}({ast.unparse(node.args)}):\n    return {ast.unparse(node.body)}").body
        return ast.Name(name, ast.Load())
