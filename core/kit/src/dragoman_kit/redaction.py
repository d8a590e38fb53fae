"""Removes what may be a secret from text and JSON data.

Secrets are found in two ways: by their *shape*, such as a PEM block or the password in a URL, and as the value of a
key whose name suggests a secret. If the end of a value is in doubt, the rest of its line is removed. All patterns take
linear time, because plugins and users choose the text.
"""

import json
import re
from collections.abc import Iterable, Iterator, Mapping
from typing import Any, Final

from dragoman_hookspecs import Fault

__all__ = ["REDACTED", "described", "is_secret", "redact", "redact_fault", "redact_text", "secrets_in"]

REDACTED: Final = "<redacted>"

_SECRET_KEY: Final = re.compile(
    r"(?i:passw(?:or)?d|pass[-_]?(?:phrase|code)|secret|token|credential|authorization|cookie|psk"
    r"|(?:api|access|private|client|shared)[-_]?key"
    # An escaped line break or tab leaves its letter in front of a key.
    r"|(?:^[nt]?|[-_.])(?:pass|pwd|auth|sig)$|(?<!settings)[-_]key$)"
    r"|(?<!settings)(?<!capacity)Key$|[a-z](?:Pass|Pwd|Auth)$"
)
"""Matches the name of a key that holds a secret. ``settingsKey`` and ``capacityKey`` are known to be harmless."""
_KEY_WORDS: Final = ("pass", "secret", "token", "credential", "auth", "cookie", "psk", "key", "pwd", "sig", "input_")
_SHAPE_WORDS: Final = ("-----", "@", "bearer ", "basic ", "eyj", "alias ", "!")
"""Every secret key and every match of ``_BY_SHAPE`` has one of these words. Text without any skips the search."""

_BY_SHAPE: Final = re.compile(
    r"""
      -----BEGIN\ [A-Z0-9 ]{1,40}----- (?s:.*?) (?:-----END\ [A-Z0-9 ]{1,40}-----|\Z)
    # User and password of a URL. The password may have a slash; a port or an image's digest is none.
    | (?:(?<=://)|(?<=:\\/\\/)) (?:[^\s/:]*+:(?!\d+/)(?:(?!://|:\\/)\S)* | [^\s/]+) (?=@(?!sha256:))
    | (?<![\w.%+:/-]) [\w.%+-]++ : [^\s@/:]++ (?=@(?!sha256:))
    # PyYAML in a plugin quotes a password that YAML took for an alias or a tag.
    | (?<=alias\ ) [*'"]\S+ | (?:(?<=tag\ )|(?<=tagged\ )|(?<=handle\ )) ['"]?!\S+
    | (?<=[Bb]earer\ ) \S+
    | (?<=Basic\ ) (?![a-z]*+(?![\w+/=])) [\w+/=]{8,}
    | (?:(?<![\w-])|(?<=\\n)) eyJ[\w-]++\.[\w.-]+
    """,
    re.VERBOSE,
)
"""Matches a PEM block, ``user:password@`` with or without a scheme, a quoted YAML alias or tag, the credentials of HTTP
authorization, and a JSON Web Token. After "Basic", a word in lower case is ordinary text."""

_KEY: Final = re.compile(
    r"""
    (?<![\w./-]) (?P<key>[\w./-]++)
    (?: (?P<named> (?:\\*+["'])?,? (?:\\++n)?\s*+ (?:\\*+["'])? value (?:\\*+["'])? \s*+[:=] )  # an env entry
      | (?P<quoted> \\*+["']\]? \s*+ (?:=>|[:=]|,(?=\s*+b?\\*+["'])) )  # JSON, repr, a header pair, argv
      | (?P<colon> [ \t]*+: )
      | [ \t]*+ (?:=>?|%3[Dd]) | >
      | (?P<space> [ \t] )
    )
    """,
    re.VERBOSE,
)
"""Matches any key with what separates it from its value. Quotes may be escaped, as in JSON inside a string.

The alternatives are, in order: ``KEY, value:`` of an environment entry; a quoted key; ``key:``; ``key=``, ``key =>``,
a URL-encoded ``=`` or the ``>`` of an XML tag; and a space, as after a command-line flag.
"""
_END: Final = r"(?=[\s,;)\]}]|\Z)"
"""Looks ahead for what can follow a complete value."""
_SIMPLE_VALUE: Final = re.compile(rf"""\s*+b?(\\*+["'])(?P<value>[^"'\\]*+)\1{_END}""")
"""A quoted value without escapes, whose end is therefore certain."""
_NO_VALUE: Final = re.compile(rf" ?(?:null|None|[Tt]rue|[Ff]alse)(?=[,}}]|\n|\Z)| ?{REDACTED}(?=; |\n|\Z)")
"""A value that needs no redaction: null, a boolean, or one that is redacted already."""
_COMPLAINT: Final = re.compile(
    r" (?:is missing|is required|is not a known key|is locked by the device class|(?P<value_follows>must be"
    r"(?: (?:text|a whole number|a number|a list|an object|true|false|null|or))++, not(?= )))"
)
"""Matches a validator's message after a key, as in "password: is missing".

Such a message is kept, so that an error about a password can still be understood. With the group ``value_follows``
("must be text, not"), the refused value comes next and is redacted.
"""

_QUOTED: Final = re.compile(r"""['"].*['"]""", re.DOTALL)
_LINE: Final = re.compile(r"(?P<indent>[ \t]*+)(?P<text>[^\n]*+)")


def is_secret(key: str) -> bool:
    """Return whether the name of a key suggests that its value is a secret."""
    return _SECRET_KEY.search(key) is not None


def redact(value: Any) -> Any:
    """Copy JSON data without the values of secret-looking keys, and with all text redacted."""
    if isinstance(value, Mapping):
        # An entry such as {"name": "DB_PASSWORD", "value": ...} has its key in the field "name".
        names_secret = is_secret(str(value.get("name", "")))
        copy = {}
        for key, item in value.items():
            shown_key = _redact_key(key)
            is_hidden = is_secret(key) or (names_secret and key == "value")
            copy[shown_key] = REDACTED if is_hidden else redact(item)
        return copy
    if isinstance(value, list | tuple):
        # Pair each item with the one before it, to find the value after a flag such as "--password".
        pairs = zip([None, *value], value, strict=False)
        return [REDACTED if _is_secret_flag(before) else redact(item) for before, item in pairs]
    return redact_text(value) if isinstance(value, str) else value


def redact_text(text: str, secrets: Iterable[str] = ()) -> str:
    """Hide PEM blocks, tokens, passwords in URLs, the values of secret-looking keys, and known ``secrets``."""
    spans = [span for secret in secrets for span in _occurrences(text, secret)]
    lower = text.lower()
    # Both searches read the original text: one could otherwise remove the key by which the other finds a value.
    if any(word in lower for word in _SHAPE_WORDS):
        spans += (match.span() for match in _BY_SHAPE.finditer(text))
    if any(word in lower for word in _KEY_WORDS):
        spans += _values(text)

    # Spans that overlap or touch become one.
    parts: list[str] = []
    end = 0
    for start, stop in sorted(spans):
        if start > end or not parts:
            parts += text[end:start], REDACTED
        end = max(end, stop)
    return "".join([*parts, text[end:]])


def redact_fault(fault: Fault, secrets: Iterable[str] = ()) -> Fault:
    """Redact a validator's error. If its path names a secret, everything that its message quotes is removed too."""
    message = _QUOTED.sub(REDACTED, fault.message) if is_secret(fault.path) else fault.message
    return Fault(redact_text(fault.path), redact_text(message, secrets))


def described(error: BaseException) -> str:
    """Format an exception as one line: its type, and its redacted message if it has one."""
    message = " ".join(redact_text(str(error)).split())
    return f"{type(error).__name__}: {message}" if message else type(error).__name__


def secrets_in(value: object) -> Iterator[str]:
    """Yield the strings and numbers under the secret-looking keys of JSON data."""
    # Each pending item comes with whether it is below a secret-looking key.
    pending = [(value, False)]
    seen = set()
    while pending:
        item, hidden = pending.pop()
        # A value that failed validation may contain itself.
        if (id(item), hidden) in seen:
            continue
        seen.add((id(item), hidden))
        if isinstance(item, Mapping):
            pending += [(child, hidden or _holds_secret(str(key))) for key, child in item.items()]
        elif isinstance(item, list):
            pending += [(child, hidden) for child in item]
        elif hidden and isinstance(item, str | int | float) and not isinstance(item, bool):
            yield str(item)


def _holds_secret(key: str) -> bool:
    """Return whether the key's value is itself a secret. ``tokenFile`` only names a place, which errors must show."""
    return is_secret(key) and not key.endswith(("File", "Path", "Dir", "Name", "Ref"))


def _occurrences(text: str, secret: str) -> Iterator[tuple[int, int]]:
    """Yield the spans where the text has the secret, literally or escaped as in Python or JSON."""
    for form in {secret, repr(secret)[1:-1], json.dumps(secret)[1:-1], json.dumps(secret, ensure_ascii=False)[1:-1]}:
        # A short secret may also be part of an ordinary word, so it counts only where it stands alone.
        pattern = re.escape(form) if len(form) > 5 else rf"(?<!\w){re.escape(form)}(?!\w)"
        yield from (match.span() for match in re.finditer(pattern, text) if match[0].strip())


def _redact_key(key: str) -> str:
    # A key can contain a secret too: YAML reads {password:x} as one key.
    return key if key.isidentifier() else redact_text(key)


def _is_secret_flag(word: object) -> bool:
    return isinstance(word, str) and word.startswith("-") and "=" not in word and is_secret(word)


def _values(text: str) -> Iterator[tuple[int, int]]:
    """Yield where the values of secret-looking keys are."""
    position = 0
    while key_match := _KEY.search(text, position):
        start = key_match.end()
        if not _introduces_secret(key_match):
            position = key_match.end("key")
        elif simple := _SIMPLE_VALUE.match(text, start):
            yield simple.span("value")
            position = simple.end()
        else:
            # The value's end is uncertain. Keep a validator's message, and hide the rest of the line or block.
            complaint = _COMPLAINT.match(text, start) if key_match["colon"] else None
            if complaint:
                start = complaint.end()
            position = start
            is_only_complaint = complaint and not complaint["value_follows"]
            if not is_only_complaint and not _NO_VALUE.match(text, start):
                position = _end_of_block(text, start)
                if text.startswith(" ", start):  # Keep one space after the separator.
                    start += 1
                yield start, position


def _introduces_secret(key_match: re.Match[str]) -> bool:
    """Return whether what follows a match of ``_KEY`` may be a secret."""
    key = key_match["key"]
    if key_match["space"]:
        return _is_secret_flag(key)
    # A path or an object's name before a colon is only the subject of a message: "/run/token: no such file",
    # "claim shop/token-service: ...". With a domain before the slash, as in example.com/token, it is a key.
    is_subject = key_match["colon"] and "/" in key and "." not in key.partition("/")[0]
    # pydantic quotes the input of an error under this name, on a line below its key.
    return not is_subject and (is_secret(key) or key == "input_value")


def _end_of_block(text: str, start: int) -> int:
    """Return the end of the line, or of the lines below it that continue its value in YAML or formatted JSON."""
    first_line = _line(text, text.rfind("\n", 0, start) + 1)
    depth = len(first_line["indent"])
    rest = _line(text, start)  # of the first line, after the key
    end = rest.end()
    while end < len(text):
        line = _line(text, end + 1)
        # A YAML list below a key may be indented no deeper than the key.
        is_item = not rest["text"].strip() and line["text"].startswith("- ")
        if line["text"].strip() and len(line["indent"]) <= depth and not is_item:
            break
        end = line.end()
    return end


def _line(text: str, start: int) -> re.Match[str]:
    line = _LINE.match(text, start)
    assert line is not None
    return line
