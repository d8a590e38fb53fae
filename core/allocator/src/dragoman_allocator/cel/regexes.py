"""Run the regular expressions of CEL's ``matches``, ``find`` and ``findAll``, with Go's syntax and error messages.

They run on RE2, whose time is linear in the text. Its syntax differs from Go's in the names of Unicode character
classes, so a pattern is translated first. Compiled patterns are cached up to a total size.

Calls of ``work`` count towards a limit on an evaluation's time and memory.
"""

import re
import threading
from typing import Any, Final

import re2  # type: ignore[import-untyped]  # ships no types

from dragoman_allocator.cel import work
from dragoman_allocator.cel.errors import EvaluationError

_OPTIONS: Final = re2.Options()
_OPTIONS.log_errors = False
_OPTIONS.max_mem = 64 << 20


class InvalidPattern(EvaluationError):
    """The text is not a valid regular expression."""


class UnsupportedPattern(InvalidPattern):
    """Kubernetes accepts the pattern, but RE2 cannot express it."""


_QUOTED_OR_ESCAPED: Final = re.compile(
    r"\\Q.*?(?:\\E|$)|\\(?P<sign>[pP])(?:\{(?P<negated>\^?)(?P<name>[^}]*)\}|(?P<letter>[^{]))|\\(?P<other>.)",
    re.DOTALL,
)
r"""Matches quoted text (``\Q...\E``), a Unicode class (``\p{name}``, ``\p{^name}``, ``\pL``), or any other escape."""
_NAMES: Final = {
    "closepunctuation": "Pe", "combiningmark": "M", "connectorpunctuation": "Pc", "control": "Cc", "cntrl": "Cc",
    "currencysymbol": "Sc", "dashpunctuation": "Pd", "decimalnumber": "Nd", "digit": "Nd", "enclosingmark": "Me",
    "finalpunctuation": "Pf", "format": "Cf", "initialpunctuation": "Pi", "letter": "L", "letternumber": "Nl",
    "lineseparator": "Zl", "lowercaseletter": "Ll", "mark": "M", "mathsymbol": "Sm", "modifierletter": "Lm",
    "modifiersymbol": "Sk", "nonspacingmark": "Mn", "number": "N", "openpunctuation": "Ps", "other": "C",
    "otherletter": "Lo", "othernumber": "No", "otherpunctuation": "Po", "othersymbol": "So", "paragraphseparator": "Zp",
    "privateuse": "Co", "punctuation": "P", "punct": "P", "separator": "Z", "spaceseparator": "Zs", "spacingmark": "Mc",
    "surrogate": "Cs", "symbol": "S", "titlecaseletter": "Lt", "uppercaseletter": "Lu",
}  # fmt: skip
"""The short name that RE2 needs for each long name of a Unicode category."""
_CASED: Final = r"\p{Lu}\p{Ll}\p{Lt}"
_ASSIGNED: Final = r"\pL\pM\pN\pP\pS\pZ\pC"
_COMPOSED: Final = {
    "lc": (_CASED, False), "casedletter": (_CASED, False), "ascii": ("[:ascii:]", False),
    "assigned": (_ASSIGNED, False), "cn": (_ASSIGNED, True), "unassigned": (_ASSIGNED, True),
}  # fmt: skip
"""Classes that Go has since 1.25 and RE2 lacks: their members, and whether the class is their complement."""
_TOKEN: Final = re.compile(
    rf"(?P<brackets>\[\^?+\]?+(?:\[:\^?\w+:\]|\\.|[^\]\\])*+\]?)|{_QUOTED_OR_ESCAPED.pattern}", re.DOTALL
)
"""Matches a whole class in brackets, or else one escape. An escape is translated differently inside brackets."""


def _translate(token: re.Match[str]) -> str:
    if token["brackets"]:
        return _QUOTED_OR_ESCAPED.sub(lambda escape: _as_re2(escape, in_brackets=True), token[0])
    return _as_re2(token, in_brackets=False)


def _as_re2(match: re.Match[str], *, in_brackets: bool) -> str:
    """Translate one escape from Go to RE2: normalise the names of character classes, and reject single bytes."""
    if match["other"] == "C":  # in RE2 this matches a single byte; Go has no such escape
        raise InvalidPattern("error parsing regexp: invalid escape sequence: `\\C`")
    written = match["letter"] or match["name"]
    if written is None:
        return match[0]

    name = re.sub("[ _-]", "", written).lower()
    if name in _COMPOSED:
        members, complement = _COMPOSED[name]
        # ``\P`` and ``^`` each negate the class, and two negations cancel out.
        negations = [complement, match["sign"] == "P", bool(match["negated"])]
        negated = negations.count(True) % 2 == 1
        if negated and in_brackets:
            raise UnsupportedPattern(f"{match[0]} inside brackets is not supported by this library")
        if in_brackets:
            return members
        return f"[^{members}]" if negated else f"[{members}]"

    # A script name of several words, such as Old_Italic, has lost its underscore, so RE2 rejects it. Go does too.
    re2_name = _NAMES.get(name) or name.capitalize()
    caret = match["negated"] or ""
    return "\\" + match["sign"] + "{" + caret + re2_name + "}"


_WORDS_OF_GO: Final = {
    "bad repetition operator": "invalid nested repetition operator",
    "invalid named capture group": "invalid named capture",
    "invalid perl operator": "invalid or unsupported Perl syntax",
    "invalid repetition size": "invalid repeat count",
    "missing )": "missing closing )",
    "missing ]": "missing closing ]",
    "no argument for repetition operator": "missing argument to repetition operator",
    "trailing \\": "trailing backslash at end of expression",
}
"""Go's wording for each error of RE2 that it words differently."""
_LARGEST_CACHE: Final = 400_000
"""The total size of the cached patterns, in RE2's instructions of some hundred bytes each."""
_TOO_LARGE: Final = 1_000_000
"""The work that is counted for a pattern that RE2 gives up on as too large."""
_cache: Final[dict[str, Any]] = {}
_lock: Final = threading.Lock()


def compiled(pattern: str) -> Any:
    """Return a compiled pattern, cached. Raises ``InvalidPattern``, or ``Abort`` if compiling is too much work."""
    regex = _cache.get(pattern)
    if regex is None:
        regex = _compile(pattern)
        work.elements(regex.programsize)
        _keep(pattern, regex)
    return regex


def _keep(pattern: str, regex: Any) -> None:
    """Add a compiled pattern to the cache, and evict the oldest others while the cache is too large."""
    with _lock:
        _cache[pattern] = regex
        size = sum(kept.programsize for kept in _cache.values())
        for oldest in list(_cache)[:-1]:
            if size <= _LARGEST_CACHE:
                break
            size -= _cache.pop(oldest).programsize


def _compile(pattern: str) -> Any:
    work.characters(len(pattern))
    try:
        regex = re2.compile(_TOKEN.sub(_translate, pattern), _OPTIONS)
    except (re2.error, ValueError) as error:
        if "too large" in str(error):
            work.elements(_TOO_LARGE)
        raise InvalidPattern(_in_words_of_go(error)) from None
    re2.purge()  # re2 caches the last 128 patterns itself, however large they are

    for name in regex.groupindex:
        if not name.isascii():
            raise InvalidPattern(f"error parsing regexp: invalid named capture: `(?P<{name}>`")
    return regex


def _in_words_of_go(error: Exception) -> str:
    """Format an RE2 error, whose message is bytes, as ``regexp/syntax.Error`` does."""
    sentence = error.args[0] if error.args else None
    if not isinstance(sentence, bytes):
        return f"error parsing regexp: {error}"
    what, _, part = sentence.decode(errors="replace").partition(": ")
    return f"error parsing regexp: {_WORDS_OF_GO.get(what, what)}: `{part}`"


def matches(text: str, pattern: str) -> bool:
    """Return whether the pattern matches anywhere in the text."""
    return compiled(pattern).search(text) is not None


def find(text: str, pattern: str) -> str:
    """Return the first match, an empty text if there is none."""
    match = _compiled_for_find(pattern).search(text)
    return "" if match is None else str(match[0])


def find_all(text: str, pattern: str, limit: int = -1) -> list[str]:
    """Return all matches, or the first ``limit``; an empty match right after another match does not count."""
    texts: list[str] = []
    end = -1  # of the previous match
    for match in _compiled_for_find(pattern).finditer(text):
        if len(texts) == limit:
            break
        if match.end() > match.start() or match.start() != end:
            texts.append(str(match[0]))
        end = match.end()
    return texts


def _compiled_for_find(pattern: str) -> Any:
    try:
        return compiled(pattern)
    except InvalidPattern as error:
        raise EvaluationError(f"Illegal regex: {error}") from None
