"""The reader's error, and names of JSON types for messages."""

from typing import Final

_TYPE_NAMES: Final = {
    dict: "an object",
    list: "a list",
    str: "a string",
    bool: "a boolean",
    int: "an integer",
    float: "a number",
    type(None): "null",
}


class DocumentError(ValueError):
    """Text that is invalid or past a limit. The message is one line, and starts with ``line N:`` if that is known.

    It quotes no value, alias or tag: an unquoted password can be any of them.
    """

    def __init__(self, problem: str, line: int | None = None) -> None:
        super().__init__(problem if line is None else f"line {line}: {problem}")
        self.line = line


def type_name(value: object) -> str:
    """Return the type of a JSON value with its article, such as ``an object``."""
    return _TYPE_NAMES[type(value)]
