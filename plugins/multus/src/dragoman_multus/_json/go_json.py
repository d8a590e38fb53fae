"""Reads a definition's JSON by the rules of Go, as a CNI plugin does, and collects errors and notes about its keys.

The runtime decodes a configuration into a map and encodes it again, and the plugin decodes that into a struct. So the
last of two equal keys wins, keys match in any case, ``null`` is the same as no key, and ``1500.0`` is an integer.
"""

import ipaddress
import json
import re
from collections.abc import Callable, Mapping
from dataclasses import dataclass, field
from typing import Any, NoReturn

from dragoman_hookspecs import ConfigWarning, Fault, InvalidConfig, JsonObject, rules, values
from dragoman_kit.parameter_rules import MAX_ENTRIES
from dragoman_kit.schema import close_keys
from dragoman_multus._json import syntax_faults
from dragoman_multus._json.syntax_faults import SyntaxFault
from dragoman_multus._json.unknown_keys import HarmlessKey, is_suspect

type Ip = ipaddress.IPv4Address | ipaddress.IPv6Address
type Cidr = ipaddress.IPv4Interface | ipaddress.IPv6Interface
type Subnet = ipaddress.IPv4Network | ipaddress.IPv6Network

MAX_LENGTH = 256 * 1024
"""Characters of one JSON text; Kubernetes has the same limit for all annotations of an object."""

_SUGGESTIONS = 20
"""After this many notes, unknown keys get no "did you mean", which is slow to find."""
_TYPE_NAMES = {str: "a string", bool: "true or false", int: "a whole number", list: "a list", dict: "an object"}
_LITERALS: dict[type, str] = {bool: "true|false", int: "0|-?[1-9][0-9]*"}
"""Patterns for a boolean and an integer in JSON. A string that matches one was probably quoted by mistake."""


def parse(text: str, path: str) -> Any:
    """Decode strict JSON. Raises ``InvalidConfig`` for ``path``."""
    if len(text) > MAX_LENGTH:
        raise InvalidConfig.at(path, f"is longer than the limit of {MAX_LENGTH} characters")
    try:
        return json.loads(text, parse_constant=_no_constant, parse_float=_number)
    except RecursionError:
        raise InvalidConfig.at(path, "is nested too deeply") from None
    except json.JSONDecodeError as error:
        raise InvalidConfig([syntax_faults.of_syntax(error, path)]) from None
    except ValueError as error:
        raise InvalidConfig([SyntaxFault(path, f"is not valid JSON: {error}")]) from None


def _no_constant(name: str) -> NoReturn:
    raise ValueError(f"{name} is not a number")


def _number(text: str) -> float:
    """Parse a JSON number that has a fraction or an exponent. A whole one, such as 1500.0, becomes an integer."""
    number = float(text)
    # Go's integers have at most 64 bits.
    return int(number) if number.is_integer() and abs(number) < 2**64 else number


def shown(value: object) -> str:
    """Quote a user's value for a message."""
    if isinstance(value, list | dict):
        return _TYPE_NAMES[list if isinstance(value, list) else dict]
    text = json.dumps(value, default=str)
    return text if len(text) <= 80 else f"{text[:77]}..."


def parse_ip(text: str) -> Ip:
    """Read an address. Raises ``ValueError``."""
    # Go refuses a zone, as in fe80::1%eth0, and treats an IPv4-mapped IPv6 address as IPv4.
    if "%" in text:
        raise ValueError(text)
    ip = ipaddress.ip_address(text)
    if isinstance(ip, ipaddress.IPv6Address) and ip.ipv4_mapped:
        return ip.ipv4_mapped
    return ip


def parse_cidr(text: str) -> Cidr:
    """Read an address with its prefix length. Raises ``ValueError``."""
    address, _, length = text.partition("/")
    if not length.isdecimal():
        raise ValueError(text)
    return ipaddress.ip_interface(f"{parse_ip(address)}/{length}")


@dataclass(frozen=True, slots=True)
class Unsupported(Fault):
    """An error for something that works under Multus."""


@dataclass(slots=True)
class Findings:
    """Errors and notes, each with the path of its key. An error refuses the input; a note only informs its author."""

    errors: list[Fault] = field(default_factory=list)
    notes: list[Fault] = field(default_factory=list)

    def check(self) -> tuple[Fault, ...]:
        """Return the notes. Raises ``InvalidConfig`` if there are errors."""
        if self.errors:
            raise InvalidConfig(dict.fromkeys(self.errors))
        return tuple(dict.fromkeys(self.notes))


class Fields:
    """A reader of one JSON object, which remembers the keys that were read so that ``finish`` can report the others.

    A value of the wrong type is recorded as an error and read as absent.
    """

    def __init__(self, data: Mapping[str, Any], findings: Findings, path: str = "") -> None:
        self.findings = findings
        self._path = path
        self._spellings: dict[str, dict[str, Any]] = {}
        """For each case-folded key, the values under each of its spellings."""
        self._asked: dict[str, str] = {}
        """The keys that were read, by their case-folded form."""
        self._texts: dict[str, str] = {}
        """The strings that were read. ``finish`` searches them for template variables that were not filled in."""
        self._children: dict[str, Fields] = {}

        # Go encodes a map in the order of its keys, so of "MTU" and "mtu" the second wins.
        for key in sorted(data, key=str):
            if data[key] is not None:
                self._spellings.setdefault(str(key).casefold(), {})[str(key)] = data[key]

    def path(self, key: str) -> str:
        """Return the path of a key, as the user spelt it."""
        # Here and below, ``max`` picks the spelling that Go would use: the last in sorted order.
        spelling = max(self._spellings.get(key.casefold(), [key]))
        return ".".join(part for part in (self._path, spelling) if part)

    def error(self, key: str, message: str, kind: type[Fault] = Fault) -> None:
        """Record an error. The key ``""`` is the object itself."""
        self.findings.errors.append(kind(self.path(key), message))

    def invalid(self, key: str, value: object, message: str) -> None:
        """Record an error about a value. If that has a template's variable, the variable is named as the cause."""
        variable = syntax_faults.unrendered(value)
        self.error(key, variable or message, SyntaxFault if variable else Fault)

    def note(self, key: str, message: str) -> None:
        """Record a note."""
        self.findings.notes.append(Fault(self.path(key), message))

    def warn(self, key: str, message: str) -> None:
        """Record a note about a probable mistake."""
        self.findings.notes.append(ConfigWarning(self.path(key), message))

    def raw(self, key: str) -> Any:
        """Return a value of any type, and count the key as known."""
        self._asked[key.casefold()] = key
        spellings = self._spellings.get(key.casefold())
        return spellings[max(spellings)] if spellings else None

    def skip(self, *keys: str) -> None:
        """Accept keys that need neither a translation nor a note."""
        for key in keys:
            self.raw(key)

    def drop(self, reason: str, *keys: str) -> None:
        """Record a note for each of the keys that is set. This is for keys whose loss does not change the network."""
        for key in filter(self.raw, keys):
            self.note(key, reason)

    def refuse(self, reason: str, *keys: str) -> None:
        """Record an error for those of the keys that are set."""
        for key in filter(self.raw, keys):
            self.error(key, reason, Unsupported)

    def text(self, key: str) -> str:
        """Return a string, or an empty one."""
        self._texts[key] = self._typed(key, self.raw(key), str) or ""
        return self._texts[key]

    def flag(self, key: str) -> bool | None:
        """Return a boolean."""
        return self._typed(key, self.raw(key), bool)

    def number(self, key: str, low: int, high: int) -> int | None:
        """Return an integer from ``low`` to ``high``."""
        number = self._typed(key, self.raw(key), int)
        if number is None or low <= number <= high:
            return number
        self.error(key, f"must be {low}–{high}, not {shown(number)}")
        return None

    def choice(self, key: str, *choices: str) -> str:
        """Return one of ``choices``, in whatever case it is written, or an empty string."""
        value = self.raw(key)
        if isinstance(value, str):
            for choice in choices:
                if choice.lower() == value.lower():
                    return choice
        if value not in (None, ""):
            self.invalid(key, value, f"must be one of {', '.join(map(shown, choices))}, not {shown(value)}")
        return ""

    def link_name(self, key: str) -> str:
        """Return the name of an interface, or an empty string."""
        name = self.text(key)
        if not name:
            return name

        if message := rules.interface_name(name) or syntax_faults.unrendered(name):
            if alias := re.fullmatch(r"([\w.-]+):\w+", name):
                message = f"is the label of an address, not a link; did you mean {alias[1]}?"
                self.error(key, f"{shown(name)} {message}")
            else:
                self.invalid(key, name, message)
        return name

    def mac(self, key: str) -> str | None:
        """Return a unicast MAC in its normal form."""
        mac = self.parsed(key, self.text(key), values.MAC.parse, "a MAC address")
        if mac and (message := rules.mac_address(mac)):
            self.error(key, message)
        return mac

    def ip(self, key: str) -> Ip | None:
        """Return an address."""
        return self.parsed(key, self.text(key), parse_ip, "an IP address")

    def cidr(self, key: str) -> Cidr | None:
        """Return an address with its prefix length."""
        return self.parsed(key, self.text(key), parse_cidr, "an address with a prefix length")

    def parsed[T](self, key: str, text: str, read: Callable[[str], T], expected: str) -> T | None:
        """Parse a text with ``read``. Return None if it is empty, or after recording a ``ValueError`` as an error."""
        try:
            return read(text) if text else None
        except ValueError:
            self.invalid(key, text, f"must be {expected}, not {shown(text)}")
            return None

    def each[T](self, key: str, read: Callable[[str], T], expected: str) -> tuple[T, ...]:
        """Parse each string in a list with ``read``, and return those that are valid."""
        items = self._typed(key, self.raw(key), list) or ()
        results = (self.parsed(key, self._typed(key, item, str) or "", read, expected) for item in items)
        return tuple(item for item in results if item is not None)

    def texts(self, key: str) -> tuple[str, ...]:
        """Return a list of strings."""
        return self.each(key, str, "a string")

    def mapping(self, key: str) -> JsonObject:
        """Return an object whose keys are data, so their case matters. Like Go, merge all spellings of ``key``."""
        self.raw(key)
        merged: JsonObject = {}
        for value in self._spellings.get(key.casefold(), {}).values():
            merged |= self._typed(key, value, dict) or {}
        return merged

    def section(self, key: str) -> Fields:
        """Return a nested object, or an empty one."""
        return self._child(self.mapping(key), self.path(key))

    def sections(self, key: str) -> list[Fields]:
        """Return a list of objects."""
        return self.sections_of(self.path(key), self.raw(key))

    def sections_of(self, path: str, value: object) -> list[Fields]:
        """Return the objects in a list that lies anywhere below this object."""
        if value is None:
            return []
        if not isinstance(value, list) or not all(isinstance(item, dict) for item in value):
            self.findings.errors.append(Fault(path, "must be a list of objects"))
            return []
        if len(value) > MAX_ENTRIES:
            self.findings.errors.append(Fault(path, f"has {len(value)} entries; the limit is {MAX_ENTRIES}"))
            return []
        return [self._child(item, f"{path}[{index}]") for index, item in enumerate(value)]

    def finish(self, reader: str, *, free_form: bool = False) -> None:
        """Report the unread keys and the unrendered variables of this object and of those below it.

        ``reader`` names the program that ignores such keys too, for the message "ignored, as by <reader>".
        The reports are warnings. If the object is ``free_form``, which means that any key is legal, they are notes.
        """
        known = list(self._asked.values())
        record = self.note if free_form else self.warn
        for key, text in self._texts.items():
            if variable := syntax_faults.unrendered(text):
                record(key, variable)
        for folded, spellings in self._spellings.items():
            if folded not in self._asked:
                key = max(spellings)
                self.findings.notes.append(self._ignored(key, known, reader, free_form=free_form))
                self._asked[folded] = key
        for child in self._children.values():
            child.finish(reader, free_form=free_form)

    def _ignored(self, key: str, known: list[str], reader: str, *, free_form: bool) -> Fault:
        """Return the note for an unread key. It suggests a similar key from ``known``, if there is one."""
        close = close_keys(key[:64], known) if len(self.findings.notes) < _SUGGESTIONS else []
        message = f"ignored, as by {reader}" + (f"; did you mean {close[0]}?" if close else "")
        if free_form:
            return Fault(self.path(key), message)
        kind = ConfigWarning if is_suspect(key[:64], close) else HarmlessKey
        return kind(self.path(key), message)

    def _child(self, data: JsonObject, path: str) -> Fields:
        return self._children.setdefault(path, Fields(data, self.findings, path))

    def _typed[T](self, key: str, value: object, kind: type[T]) -> T | None:
        """Return the value if it has the type ``kind``. Otherwise return None, with an error unless it is absent."""
        if value is None:
            return None
        # In Python a bool is also an int, but in JSON it is not a number.
        is_bool_for_number = isinstance(value, bool) and kind is not bool
        if isinstance(value, kind) and not is_bool_for_number:
            return value
        is_quoted = isinstance(value, str) and kind in _LITERALS and re.fullmatch(_LITERALS[kind], value)
        advice = "; remove the quotes" if is_quoted else ""
        self.invalid(key, value, f"must be {_TYPE_NAMES[kind]}, not {shown(value)}{advice}")
        return None
