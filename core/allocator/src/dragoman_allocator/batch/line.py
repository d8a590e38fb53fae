"""Access the fields of one input line of the command ``dragoman-allocator batch``. Each line is a JSON object.

A field, also called a *member*, is decoded only when it is asked for, so that large lists go straight into structs.
"""

from collections.abc import Callable, Iterator, Mapping
from typing import Any, Final

import msgspec

from dragoman_allocator.decode import decode, decode_list, read
from dragoman_allocator.errors import InvalidInput, InvalidMember
from dragoman_allocator.objects import Struct
from dragoman_allocator.texts import well_formed

_MEMBERS: Final = msgspec.json.Decoder(dict[str, msgspec.Raw])


class Line(Mapping[str, Any]):
    """The fields of a line. ``line[name]`` and ``line.get(name)`` return plain values, and ``raw`` the JSON text.

    Every access raises ``InvalidInput`` with the field's name if the value is invalid or has the wrong type.
    """

    def __init__(self, text: bytes) -> None:
        """Read the names of the members only."""
        try:
            self._members = _members(text)
        except RecursionError:
            raise InvalidInput("the line is nested too deeply") from None
        except msgspec.ValidationError:
            raise InvalidInput("a line must hold one JSON object") from None
        except msgspec.MsgspecError as error:
            raise InvalidInput(f"the line is not a JSON object: {error}") from None

    def __getitem__(self, name: str) -> Any:
        any_type: Any = Any  # ``Any`` decodes to plain dicts and lists; the variable is for the type checker
        return _named(name, lambda: read(any_type, self._members[name]))

    def __iter__(self) -> Iterator[str]:
        return iter(self._members)

    def __len__(self) -> int:
        return len(self._members)

    def raw(self, name: str) -> memoryview | None:
        """Return the JSON of a member, which is not copied, or None if it is missing or null."""
        member = self._members.get(name)
        if member is None:
            return None
        # Copy at most five bytes of a member that may be huge: one more than "null" has.
        is_null = bytes(memoryview(member)[:5]) == b"null"
        return None if is_null else memoryview(member)

    def typed[T](self, name: str, kind: type[T], default: T) -> T:
        """Return a member as the type, the default where it is missing or null."""
        member = self.raw(name)
        return default if member is None else _named(name, lambda: read(kind, member))

    def text(self, name: str, default: str = "") -> str:
        """Return a string field."""
        return self.typed(name, str, default)

    def object[S: Struct](self, name: str, kind: type[S]) -> S | None:
        """Return a member that is an object of the API, with the API server's defaults; None if it is missing."""
        member = self.raw(name)
        return None if member is None else _named(name, lambda: decode(kind, member))

    def objects[S: Struct](self, name: str, kind: type[S]) -> list[S]:
        """Return a member that is a list of objects of the API, with the API server's defaults."""
        return _named(name, lambda: decode_list(kind, self.raw(name)))


def _members(text: bytes) -> dict[str, msgspec.Raw]:
    try:
        return _MEMBERS.decode(text)
    except msgspec.DecodeError:
        pass  # Kubernetes accepts a lone surrogate, but msgspec rejects the whole line for it.
    return _MEMBERS.decode(well_formed(text))


def _named[T](name: str, reading: Callable[[], T]) -> T:
    """Call ``reading``, and put the field's name in front of the path of any error."""
    try:
        return reading()
    except InvalidMember as error:
        raise error.below(name) from None
