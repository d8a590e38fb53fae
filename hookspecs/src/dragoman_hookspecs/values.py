"""Parses the values that people type, such as MAC addresses, rates and durations, each into one normal form.

Annotate a field of settings or parameters with one of the types at the end, such as ``mac: MacAddress | None``, and it
arrives normalised. Fields of type ``int``, ``float``, ``bool``, ``Literal`` and ``Enum`` need no annotation.
"""

import contextlib
import ipaddress
import json
import math
import re
from collections.abc import Callable
from dataclasses import dataclass
from decimal import Decimal
from typing import Annotated, Any

_SHOWN = 60
"""The length up to which an error message quotes a refused value."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Format[T]:
    """One kind of value: the spellings that are accepted, and how they become the normal form."""

    expected: str
    """Completes the error message "must be ..."."""
    pattern: str
    """Matches the whole of each spelling as text. It has only syntax that Python, JavaScript and RE2 share, because
    schemas and admission policies use it too."""
    convert: Callable[[str], T]
    """Returns the normal form of such a text, or raises ``ValueError``."""
    types: tuple[str, ...] = ()
    """The JSON types besides ``string`` that are read like their text."""
    advice: Callable[[object], str] = lambda _: ""
    """Returns what to write instead of a refused value, or the empty string."""
    choices: tuple[str, ...] = ()
    """The normal forms, if they are a few names."""

    def parse(self, value: object) -> T:
        """Return the normal form of a JSON value. Raises ``ValueError`` with a message to print after its path."""
        text = self._text(value)
        if text is not None and re.fullmatch(self.pattern, text):
            with contextlib.suppress(ValueError):
                return self.convert(text)

        advice = self.advice(value)
        if not advice and text is None and not self.types:
            advice = quote_advice(value)  # this format takes only text
        message = f"must be {self.expected}, not {_shown(value)}"
        raise ValueError(f"{message}; {advice}" if advice else message)

    def normalise(self, value: Any) -> Any:
        """Return the normal form, or a value that has none unchanged."""
        try:
            return self.parse(value)
        except ValueError:
            return value

    def error(self, value: object) -> str | None:
        """Return why the value has no normal form, or None."""
        try:
            self.parse(value)
        except ValueError as error:
            return str(error)
        return None

    def __get_pydantic_core_schema__(self, source: Any, handler: Callable[[Any], Any]) -> dict[str, Any]:
        # What pydantic's BeforeValidator returns. This package does not depend on pydantic.
        function = {"type": "no-info", "function": self.parse}
        return {"type": "function-before", "function": function, "schema": handler(source)}

    def _text(self, value: object) -> str | None:
        """Return a JSON value as the text to match, or None if this format does not take its type."""
        match value:
            case str():
                return value
            case bool():
                return json.dumps(value) if "boolean" in self.types else None
            case int() | float() if "number" in self.types or "integer" in self.types:
                if value % 1 == 0:
                    return str(int(value))
                if "number" in self.types:
                    return format(Decimal(str(value)), "f")  # without an exponent
        return None


def quote_advice(value: object) -> str:
    """Return what to do if YAML read as a number or a boolean what should be text, else ""."""
    return "put it in quotes" if isinstance(value, int | float) else ""


def any_case(*words: str) -> str:
    """Return a pattern that matches the words in any case. JavaScript has no flag for that."""

    def either(character: str) -> str:
        if character.isascii() and character.isalpha():
            return f"[{character.lower()}{character.upper()}]"
        if character == ".":
            return "[.]"
        return f"\\{character}" if character in r"\^$*+?()[]{}|" else character

    return "|".join("".join(map(either, word)) for word in words)


def one_of(*names: str) -> Format[str]:
    """Return the format of a few names, in any case. Names that differ only in case must be written exactly."""

    def convert(text: str) -> str:
        if text in names:
            return text
        matches = [name for name in names if name.lower() == text.lower()]
        if len(matches) != 1:
            raise ValueError(text)
        return matches[0]

    return Format(expected=f"one of {', '.join(names)}", pattern=any_case(*names), convert=convert, choices=names)


def _shown(value: object) -> str:
    """Return a refused value as an error message shows it."""
    if isinstance(value, dict | list):
        return "an object" if isinstance(value, dict) else "a list"
    text = json.dumps(value, default=repr)  # escapes what cannot be seen, such as a no-break space
    return text if len(text) <= _SHOWN else "this long text"


def _plain(number: Decimal) -> float:
    """Return a whole number as an ``int``, and any other as a ``float``."""
    rounded = float(number)
    return int(rounded) if rounded.is_integer() else rounded


# Numbers and booleans

_WHOLE = "(0|[1-9][0-9]{0,17})"
_DECIMAL = "[0-9]{1,20}([.][0-9]{1,20})?"
_TRUE, _FALSE = ("true", "yes", "on", "1"), ("false", "no", "off", "0")


def _octal_advice(value: object) -> str:
    leading_zero = isinstance(value, str) and re.fullmatch("-?0[0-9]+", value)
    return "write it without leading zeros, which some tools read as octal" if leading_zero else ""


INTEGER = Format(
    expected="a whole number", pattern=f"-?{_WHOLE}", convert=int, types=("integer",), advice=_octal_advice
)
NUMBER = Format(
    expected="a number",
    pattern=f"-?{_WHOLE}([.][0-9]{{1,20}})?",
    convert=lambda text: _plain(Decimal(text)),
    types=("number",),
    advice=_octal_advice,
)
BOOLEAN = Format(
    expected="true or false",
    pattern=any_case(*_TRUE, *_FALSE),
    convert=lambda text: text.lower() in _TRUE,
    types=("boolean", "integer"),
)


def _sysctl(text: str) -> str:
    if re.fullmatch(BOOLEAN.pattern, text.strip()):
        return str(int(BOOLEAN.convert(text.strip())))
    # The kernel reads hexadecimal too. Text that is not a number is left to the check of that sysctl.
    is_number = re.fullmatch(f" *-?({_WHOLE}|0[xX][0-9a-fA-F]{{1,16}}) *", text)
    return str(int(text, 0)) if is_number else text


SYSCTL = Format(expected="a whole number", pattern=r"[\s\S]*", convert=_sysctl, types=("boolean", "integer"))
"""The value of a sysctl, as the text that is written to the kernel.

Any text is accepted, and booleans and numbers are normalised. Only other JSON values, such as 1.5, are refused.
"""


# Hardware

_HEX = "[0-9a-fA-F]"


def _hardware_address(expected: str, *lengths: int) -> Format[str]:
    """Return the format of addresses of these lengths in bytes: hex digits in pairs, in fours or without separators."""

    def spellings(length: int) -> str:
        in_pairs = f"{_HEX}{{2}}([:-]{_HEX}{{2}}){{{length - 1}}}"  # 02:00:00:00:00:01
        in_fours = f"{_HEX}{{4}}([.:-]{_HEX}{{4}}){{{length // 2 - 1}}}"  # 0200.0000.0001
        unbroken = f"(0x)?{_HEX}{{{length * 2}}}"  # 020000000001
        return f"{in_pairs}|{in_fours}|{unbroken}"

    return Format(
        expected=expected,
        pattern="|".join(map(spellings, lengths)),
        convert=lambda text: ":".join(re.findall(f"{_HEX}{{2}}", text)).lower(),
    )


def _pci_address(text: str) -> str:
    *domain, bus, function = text.lower().split(":")
    return f"{int(domain[0], 16) if domain else 0:04x}:{bus}:{function}"


def _pci_id_advice(value: object) -> str:
    """Return how to quote a PCI ID that YAML has read as a number.

    ``0x1017`` and ``4119`` are the same number to YAML, but two different IDs, so the advice may have to offer both.
    """
    if type(value) is not int:
        return ""
    if 1000 <= value <= 9999:
        return f'put it in quotes: "{value}" if you typed {value}, "0x{value:04x}" if you typed 0x{value:04x}'
    return f'YAML read it as a number, so put it in quotes: "0x{value:04x}"' if 0 <= value <= 0xFFFF else ""


MAC = _hardware_address("a MAC address such as 02:00:00:00:00:01", 6)
LINK_ADDRESS = _hardware_address(MAC.expected, 6, 20)
"""The address of an Ethernet or an InfiniBand link."""
GUID = _hardware_address("a GUID of eight bytes such as 02:00:00:00:00:00:00:01", 8)
PCI_ADDRESS = Format(
    expected="a PCI address such as 0000:3b:00.1",
    pattern=f"({_HEX}{{4,8}}:)?{_HEX}{{2}}:{_HEX}{{2}}[.][0-7]",
    convert=_pci_address,
)
PCI_ID = Format(
    expected='a PCI ID of four hex digits such as "0x15b3"',
    pattern=f"(0[xX])?{_HEX}{{4}}",
    convert=lambda text: f"0x{text[-4:].lower()}",
    advice=_pci_id_advice,
)


# Addresses and networks

_IP = "[0-9a-fA-F:.]+"


def _network(text: str) -> str:
    network = ipaddress.ip_network(text)
    if "/" not in text and network.network_address.is_unspecified:
        raise ValueError(text)  # "0.0.0.0" or "::" is meant as every address, but would be a single one
    return str(network)


def _interface(value: object) -> ipaddress.IPv4Interface | ipaddress.IPv6Interface | None:
    try:
        return ipaddress.ip_interface(value) if isinstance(value, str) and "%" not in value else None
    except ValueError:
        return None


def _network_advice(value: object) -> str:
    if (interface := _interface(value)) is None:
        return ""
    if interface.ip.is_unspecified:
        return f"for every address write {interface.ip}/0"
    host = f", or {interface.ip} for that host alone" if interface.ip != interface.network.network_address else ""
    return f"write {interface.network}{host}"


def _interface_advice(value: object) -> str:
    if (interface := _interface(value)) is None:
        return ""
    if "/" in str(value):
        return f"write {interface}"
    return f"add its subnet's prefix length, as in {interface.ip}/{24 if interface.version == 4 else 64}"


IP_ADDRESS = Format(expected="an IP address", pattern=_IP, convert=lambda text: str(ipaddress.ip_address(text)))
HOST_ADDRESS = Format(
    expected="an IP address", pattern=f"{_IP}(/[0-9]+)?", convert=lambda text: str(ipaddress.ip_interface(text).ip)
)
"""An address whose prefix length, if it is written, is dropped."""
INTERFACE_ADDRESS = Format(
    expected="an address with a prefix length",
    pattern=f"{_IP}/[0-9]+",
    convert=lambda text: str(ipaddress.ip_interface(text)),
    advice=_interface_advice,
)
NETWORK = Format(
    expected="a network such as 192.0.2.0/24", pattern=f"{_IP}(/[0-9]+)?", convert=_network, advice=_network_advice
)
"""A network without host bits. An address alone is the network of that host."""
ROUTE_DESTINATION = Format(
    expected=f"default or {NETWORK.expected}",
    pattern=f"{any_case('default')}|{NETWORK.pattern}",
    convert=lambda text: "default" if text.lower() == "default" else _network(text),
    advice=_network_advice,
)


def _vlans(text: str) -> range:
    ids = [int(bound) for bound in text.split("-")]
    if not ids[0] <= ids[-1] <= 4094:
        raise ValueError(text)
    return range(ids[0], ids[-1] + 1)


VLANS = Format(
    expected="a VLAN ID up to 4094, or a range such as 100-199",
    pattern="[0-9]{1,4}( ?- ?[0-9]{1,4})?",
    convert=_vlans,
    types=("integer",),
)
"""The normal form is a ``range``. It may include 0, the untagged network."""


# Rates and durations

_MEGA = 10**6
_AMOUNT = "[+]?([0-9]{1,20}([.][0-9]{0,20})?|[.][0-9]{1,20})([eE][-+]?[0-9]{1,2})?"
_POWERS_OF_1000 = {"n": -3, "u": -2, "m": -1, "": 0, "k": 1, "M": 2, "G": 3, "T": 4, "P": 5, "E": 6}
_DECIMAL_SUFFIXES = {suffix: Decimal(1000) ** power for suffix, power in _POWERS_OF_1000.items()}
"""The factor of each decimal suffix of a Kubernetes quantity."""
_BINARY_SUFFIXES = {f"{suffix}i": Decimal(1024) ** power for power, suffix in enumerate("KMGTPE", 1)}
_SUFFIXES = _DECIMAL_SUFFIXES | _BINARY_SUFFIXES
_QUANTITY = f"(?P<amount>{_AMOUNT})(?P<suffix>{'|'.join(_SUFFIXES)})"
_BITS = f"(({any_case('bit')})[sS]?(/s)?|b(ps|/s)?)"
"""Matches a unit of bits, such as ``bit``, ``bits/s``, ``b`` or ``bps``. A capital B alone would stand for bytes."""
_RATE = f"{_AMOUNT}([nuPE]|[PE]i| ?([kKmMgGtT]i?)?{_BITS}?)"
"""Matches a Kubernetes quantity, such as ``500M``. Kilo to tera may be in either case and have a unit: ``10 gbit``."""


def bits_per_second(quantity: str) -> int:
    """Return a positive Kubernetes quantity rounded up to an integer, or 0 if the text is not one."""
    match = re.fullmatch(_QUANTITY, quantity)
    return math.ceil(Decimal(match["amount"]) * _SUFFIXES[match["suffix"]]) if match else 0


def _bits(text: str) -> int:
    """Return a rate in bits per second."""
    quantity = re.sub(f" |{_BITS}$", "", text)  # without spaces and without the unit
    if text.endswith("m"):
        # Kubernetes reads a final m as milli. A value that comes to less than 1M is refused, because it was probably
        # meant as mega.
        if bits_per_second(quantity) < _MEGA:
            raise ValueError(text)
        return bits_per_second(quantity)

    # Any other m is mega, as in tc's 100mbit. Kubernetes spells prefixes in upper case (M, G, Ki), except the decimal
    # kilo, which is k.
    in_upper_case = re.sub("[kmgt]", lambda prefix: prefix[0].upper(), quantity)
    return bits_per_second(re.sub("K$", "k", in_upper_case))


def _rate(text: str) -> str:
    """Return a rate as a Kubernetes quantity, with the largest suffix that leaves a whole number."""
    bits = _bits(text)
    suffixes = _DECIMAL_SUFFIXES if bits % 1000 == 0 else _BINARY_SUFFIXES
    spellings = []
    for suffix, factor in suffixes.items():
        if 1 <= factor <= bits and bits % int(factor) == 0:
            spellings.append((bits // int(factor), suffix))
    amount, suffix = min(spellings, default=(bits, ""))
    return f"{amount}{suffix}"


def _megabits(text: str) -> int:
    if re.fullmatch(INTEGER.pattern, text):
        return int(text)
    megabits, rest = divmod(_bits(text), _MEGA)
    if rest:  # rounding could give 0, which means no limit
        raise ValueError(text)
    return megabits


def _rate_advice(value: object) -> str:
    if re.fullmatch(f"{_AMOUNT} ?([kKmMgGtT]i?)?B(ps|/s|ytes?(/s)?)?", str(value)):
        return "B stands for bytes; write the rate in bits, such as 10Gbit"
    match = re.fullmatch(f"({_DECIMAL})m", str(value))
    return f"m stands for milli; write {match[1]}M" if match else ""


RATE = Format(
    expected="bits per second such as 500M or 10Gbit",
    pattern=_RATE,
    convert=_rate,
    types=("number",),
    advice=_rate_advice,
)
"""Bits per second. The normal form is a Kubernetes quantity."""
BIT_RATE = Format(expected=RATE.expected, pattern=_RATE, convert=_bits, types=("number",), advice=_rate_advice)
"""Bits per second as a number, so that a class can limit the values that claims may choose by a numeric range."""
MEGABITS = Format(
    expected="whole Mbit/s such as 500 or 10Gbit",
    pattern=f"{INTEGER.pattern}|{_DECIMAL} ?([kKMgGtT]{_BITS}?|m?{_BITS})",
    convert=_megabits,
    types=("integer",),
    advice=lambda value: _rate_advice(value) or _octal_advice(value),
)
"""A rate in whole Mbit/s. A number without a unit is taken as Mbit/s, as ``ip link`` takes it."""
QUANTITY = Format(expected="a quantity such as 100m or 2Gi", pattern=r"[\s\S]*", convert=str, types=("number",))
"""A Kubernetes quantity, which YAML may have read as a number. Whoever uses the text checks it."""

_SECONDS = {"ms": "0.001", "s": "1", "sec": "1", "m": "60", "min": "60", "h": "3600", "d": "86400"}


def _seconds(text: str) -> float:
    parts = re.findall("(-?[0-9.]+) ?([a-z]*)", text)
    return _plain(sum((Decimal(amount) * Decimal(_SECONDS[unit or "s"]) for amount, unit in parts), Decimal()))


DURATION = Format(
    expected="a duration such as 30s or 1m30s",
    pattern=f"{NUMBER.pattern}|({_DECIMAL} ?({'|'.join(_SECONDS)}) ?){{1,5}}",
    convert=_seconds,
    types=("number",),
    advice=_octal_advice,
)
"""The normal form is a number of seconds."""


# Not `type` aliases, so that pydantic reads `Annotated[Seconds, check]` as one flat annotation.
MacAddress = Annotated[str, MAC]
LinkAddress = Annotated[str, LINK_ADDRESS]
Guid = Annotated[str, GUID]
PciAddress = Annotated[str, PCI_ADDRESS]
PciId = Annotated[str, PCI_ID]
IpAddress = Annotated[str, IP_ADDRESS]
InterfaceAddress = Annotated[str, INTERFACE_ADDRESS]
Network = Annotated[str, NETWORK]
RouteDestination = Annotated[str, ROUTE_DESTINATION]
SysctlValue = Annotated[str, SYSCTL]
Quantity = Annotated[str, QUANTITY]
Rate = Annotated[str, RATE]
BitRate = Annotated[int, BIT_RATE]
Megabits = Annotated[int, MEGABITS]
Seconds = Annotated[float, DURATION]
