"""Finds the reasons of events and problems in the source, without importing it."""

import ast
import re

_ONE_WORD_OR_MORE = re.compile(r"([A-Z][a-z]+)+")
_TWO_WORDS_OR_MORE = re.compile(r"([A-Z][a-z]+){2,}")
_REPORTING_MODULE = re.compile(r"reason|REASON|Problem\(|Notice\(|Finding\(|Event\.|warn\(")
_REPORTING_CALL = re.compile(r"problem|event|notice|finding|warn|emit|getattr", re.IGNORECASE)


def reasons_in(source):
    """Yield the literals that a module may report as a reason. It errs towards too many."""
    if not _REPORTING_MODULE.search(source) or not re.search(r'"[A-Z][a-z]\w+"', source):
        return
    for node in ast.walk(ast.parse(source)):
        match node:
            case ast.Call() if _REPORTING_CALL.search(ast.unparse(node.func)):
                named = (each.value for each in node.keywords if each.arg == "reason")
                yield from filter(_ONE_WORD_OR_MORE.fullmatch, _literals(*node.args, *named))
            case ast.Tuple(elts=[reason, message, *_]) if not any(map(str.isalnum, _literals(message))):
                yield from filter(_ONE_WORD_OR_MORE.fullmatch, _literals(reason))
            case ast.Assign() | ast.AnnAssign() | ast.Return() | ast.Yield() | ast.keyword(arg="reason"):
                yield from filter(_TWO_WORDS_OR_MORE.fullmatch, _literals(node.value))


def _literals(*nodes):
    for node in nodes:
        match node:
            case ast.Constant(value=str(text)):
                yield text
            case ast.IfExp():
                yield from _literals(node.body, node.orelse)
            case ast.Tuple():
                yield from _literals(*node.elts)
