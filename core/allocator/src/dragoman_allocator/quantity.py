"""Quantities of the Kubernetes API, such as ``1.5Gi`` or ``100m``: parse, compare, add and print them.

Results match Go's ``resource.Quantity`` up to Kubernetes 1.37, including its rounding and overflow. These depend on
whether an amount is held *narrow* (in 64 bits) or *wide* (as a decimal of any size); see ``amounts``.
Go uses the narrow form where the digits fit, and changes to the wide one when a result overflows.

An amount is ``mantissa * 10**exponent``. Its *format* (``style``) only decides how it is printed: ``1Ki``, ``1k`` or
``1e3``. ``1n``, a billionth, is the finest amount that is parsed. Names such as ``Value()`` are Go's methods, and
*apimachinery* is the Go package that has them.
"""

import re
from functools import lru_cache
from typing import Final, Literal, Self

from dragoman_allocator import amounts
from dragoman_allocator.amounts import InvalidQuantity

__all__ = [
    "BINARY",
    "DECIMAL",
    "EXPONENT",
    "BareNumber",
    "Format",
    "InvalidQuantity",
    "Quantity",
    "parse",
    "parse_text",
]

type Format = Literal["BinarySI", "DecimalSI", "DecimalExponent"]
BINARY: Final[Format] = "BinarySI"
DECIMAL: Final[Format] = "DecimalSI"
EXPONENT: Final[Format] = "DecimalExponent"

LONGEST_TEXT: Final = 1024
"""Maximum characters of a quantity. The API limits only the size of the whole object."""

_FORM: Final = re.compile(r"([+-]?)(0*)(\d*)(?:\.(\d*))?([eEinumkKMGTP]*[+-]?\d*)", re.ASCII)
"""The groups are the sign, leading zeros, the whole part, the fraction, and the suffix, which is checked later."""
_DECIMALS: Final = {"n": -9, "u": -6, "m": -3, "": 0, "k": 3, "M": 6, "G": 9, "T": 12, "P": 15, "E": 18}
"""The power of ten that each decimal suffix stands for."""
_BINARIES: Final = {"Ki": 10, "Mi": 20, "Gi": 30, "Ti": 40, "Pi": 50, "Ei": 60}
"""The power of two that each binary suffix stands for."""
_DECIMAL_SUFFIX: Final = {exponent: suffix for suffix, exponent in _DECIMALS.items()}
_BINARY_SUFFIX: Final = {exponent: suffix for suffix, exponent in _BINARIES.items()}
_NANO: Final = -9
_NARROW_DIGITS: Final = 18
"""The most digits with which every number fits 64 bits."""
_BLANKS: Final = (
    " \x85\xa0\u1680\u2000\u2001\u2002\u2003\u2004\u2005\u2006\u2007\u2008\u2009\u200a\u2028\u2029\u202f\u205f\u3000"
)
"""The white space that Kubernetes ignores around a quantity."""


class Quantity:
    """An exact amount with the format it is printed in; immutable, ordered, equal and hashed by value.

    ``1Gi`` equals ``1024Mi``. Arithmetic keeps the left operand's format, or takes the right one's where the left is
    zero, and raises ``InvalidQuantity`` if a result would have thousands of digits.
    """

    __slots__ = ("_exponent", "_format", "_key", "_mantissa", "_text", "_wide")

    def __init__(
        self, mantissa: int, exponent: int, style: Format, *, wide: bool = False, text: str | None = None
    ) -> None:
        """Hold ``mantissa * 10**exponent``; library users call ``parse``, ``of_int`` or ``of_millis`` instead."""
        self._mantissa = mantissa
        self._exponent = exponent
        self._format: Format = style
        self._wide = wide
        self._text = text
        """The printed form, or None until ``text`` computes it."""
        self._key: tuple[int, int] | None = None

    @classmethod
    def of_int(cls, value: int, style: Format = DECIMAL) -> Self:
        """Return an integer amount, wrapped to 64 bits (``resource.NewQuantity``)."""
        return cls(amounts.wrap64(value), 0, style)

    @classmethod
    def of_millis(cls, value: int, style: Format = DECIMAL) -> Self:
        """Return an amount of ``value`` thousandths, wrapped to 64 bits (``resource.NewMilliQuantity``)."""
        return cls(amounts.wrap64(value), -3, style)

    @property
    def format(self) -> Format:
        """The format it is printed in."""
        return self._format

    @property
    def text(self) -> str:
        """The text the API prints: as parsed where that looks canonical, else with the largest suffix that fits."""
        if self._text is None:
            self._text = self._canonical()
        return self._text

    @property
    def units(self) -> int:
        """``Value()``: rounded away from zero to an integer. Beyond 64 bits it wraps, as in Go."""
        return self._scaled(0)

    @property
    def millis(self) -> int:
        """``MilliValue()``: rounded away from zero to thousandths. Beyond 64 bits it wraps, as in Go."""
        return self._scaled(-3)

    @property
    def nanos(self) -> int:
        """The exact amount in units of 1n. Raises ``InvalidQuantity`` if it is finer, which no parsed amount is."""
        digits = self._exponent - _NANO
        if digits >= 0:
            return amounts.shift(self._mantissa, digits)
        value, exact = amounts.away_from_zero(self._mantissa, -digits)
        if not exact:
            raise InvalidQuantity(f"{self.text} is not a whole number of 1n")
        return value

    @property
    def as_int64(self) -> int | None:
        """``AsInt64()``: the amount if it is held as a 64-bit integer, which ``1000m`` is not. Otherwise None."""
        if self._wide or self._exponent < 0:
            return None
        return amounts.narrow_scaled(self._mantissa, self._exponent)

    @property
    def decimal(self) -> tuple[int, int]:
        """The amount as it is held, as mantissa and power of ten: ``1`` and ``1000m`` differ, as in ``AsDec()``."""
        return self._mantissa, self._exponent

    @property
    def is_wide(self) -> bool:
        """Whether the amount is held as a decimal of any size, not in 64 bits. It affects ``units`` and ``millis``."""
        return self._wide

    @property
    def sign(self) -> int:
        """-1, 0 or 1."""
        return (self._mantissa > 0) - (self._mantissa < 0)

    def compare(self, other: Quantity) -> int:
        """Return -1, 0 or 1 as this amount is smaller than, equal to or greater than the other."""
        return amounts.compare(self._mantissa, self._exponent, other._mantissa, other._exponent)

    def __add__(self, other: Quantity) -> Quantity:
        return self._plus(other, 1)

    def __sub__(self, other: Quantity) -> Quantity:
        return self._plus(other, -1)

    def __mul__(self, factor: int | Quantity) -> Quantity:
        """Multiply by a 64-bit integer (``Mul``) or, as a decimal, by a quantity."""
        if isinstance(factor, Quantity):
            product = amounts.bounded(self._mantissa * factor._mantissa)
            return Quantity(product, amounts.wrap32(self._exponent + factor._exponent), self._format, wide=True)
        product = amounts.bounded(self._mantissa * factor)
        if self._wide:
            return Quantity(product, self._exponent, self._format, wide=True)
        return self._times(product)

    def __eq__(self, other: object) -> bool:
        return self.compare(other) == 0 if isinstance(other, Quantity) else NotImplemented

    def __lt__(self, other: Quantity) -> bool:
        return self.compare(other) < 0

    def __le__(self, other: Quantity) -> bool:
        return self.compare(other) <= 0

    def __gt__(self, other: Quantity) -> bool:
        return self.compare(other) > 0

    def __ge__(self, other: Quantity) -> bool:
        return self.compare(other) >= 0

    def __bool__(self) -> bool:
        return self._mantissa != 0

    def __hash__(self) -> int:
        if self._key is None:
            # Move trailing zeros into the exponent, so that equal amounts get equal keys. Zero becomes (0, 0).
            if self._mantissa:
                mantissa, zeros = amounts.without_factors(self._mantissa, 10)
                self._key = (mantissa, self._exponent + zeros)
            else:
                self._key = (0, 0)
        return hash(self._key)

    def __str__(self) -> str:
        return self.text

    def __repr__(self) -> str:
        return f"Quantity({self.text!r})"

    def _plus(self, other: Quantity, sign: int) -> Quantity:
        """Add (``sign`` 1) or subtract (-1). The result is narrow only if both operands are and nothing overflows."""
        style = self._format if self._mantissa else other._format
        if not (self._wide or other._wide):
            narrow = self._narrow_sum(amounts.wrap64(sign * other._mantissa), other._exponent)
            if narrow is not None:
                return Quantity(*narrow, style)

        exponent = min(self._exponent, other._exponent)
        left = amounts.shift(self._mantissa, self._exponent - exponent)
        right = amounts.shift(other._mantissa, other._exponent - exponent)
        return Quantity(amounts.bounded(left + sign * right), exponent, style, wide=True)

    def _narrow_sum(self, mantissa: int, exponent: int) -> tuple[int, int] | None:
        """Return the mantissa and exponent of the sum of two narrow amounts, or None if it overflows 64 bits."""
        if mantissa == 0:
            return self._mantissa, self._exponent
        if self._mantissa == 0:
            return mantissa, exponent

        common_exponent = min(self._exponent, exponent)
        left = amounts.narrow_scaled(self._mantissa, self._exponent - common_exponent)
        right = amounts.narrow_scaled(mantissa, exponent - common_exponent)
        if left is None or right is None or not amounts.fits64(left + right):
            return None
        return left + right, common_exponent

    def _times(self, product: int) -> Quantity:
        """Return this narrow amount with ``product`` as its mantissa. It stays narrow if it is a 64-bit integer."""
        if product == 0:
            exponent = 0 if self._mantissa else self._exponent
            return Quantity(0, exponent, self._format)
        narrow = amounts.fits64(product)
        if narrow and self._exponent > 0:
            narrow = amounts.narrow_scaled(product, self._exponent) is not None
        elif narrow and self._exponent < 0:
            # Narrow only if the division by the power of ten is exact.
            _, narrow = amounts.away_from_zero(product, -self._exponent)
        return Quantity(product, self._exponent, self._format, wide=not narrow)

    def _scaled(self, exponent: int) -> int:
        """Return the amount as an integer in units of ``10**exponent``."""
        value = amounts.wide_value if self._wide else amounts.narrow_value
        return value(self._mantissa, self._exponent - exponent)

    def _canonical(self) -> str:
        """Return the text with the largest suffix that leaves a whole number."""
        if self._mantissa == 0:
            return "0"

        if self._format == BINARY and (whole := self._whole()) is not None:
            if whole == amounts.SMALLEST and not self._wide:
                return str(whole)  # apimachinery cannot negate it to look for factors
            mantissa, factors = amounts.without_factors(whole, 1024)
            return f"{mantissa}{_BINARY_SUFFIX.get(10 * factors, '')}"  # each factor is 2**10

        # Suffixes and printed exponents come in steps of three digits.
        mantissa, zeros = amounts.without_factors(self._mantissa, 10)
        exponent = amounts.wrap32(self._exponent + zeros)
        mantissa *= 10 ** (exponent % 3)
        exponent -= exponent % 3
        if self._format == EXPONENT:
            return f"{mantissa}e{exponent}" if exponent else str(mantissa)
        # An amount beyond the suffixes loses its exponent, as in apimachinery: 1000E prints 1.
        return f"{mantissa}{_DECIMAL_SUFFIX.get(exponent, '')}"

    def _whole(self) -> int | None:
        """Return the amount if binary format can show it, that is, an integer of magnitude 1024 or more. Else None."""
        if amounts.compare(abs(self._mantissa), self._exponent, 1024, 0) < 0:
            return None
        if self._exponent >= 0:
            return amounts.shift(self._mantissa, self._exponent)
        value, exact = amounts.away_from_zero(self._mantissa, -self._exponent)
        return value if exact else None


class BareNumber(float):
    """A JSON number that keeps its text, because ``1e3`` and ``1000.0`` are different quantities to the API."""

    __slots__ = ("text",)

    text: str

    @classmethod
    def of(cls, text: str) -> Self:
        """Create the number from its JSON text."""
        number = cls(text)
        number.text = text
        return number


def parse(raw: str | float | Quantity | None) -> Quantity:
    """Parse a quantity from a JSON string or number. Surrounding blanks are ignored, and None is zero.

    A ``Quantity`` is returned unchanged. Raises ``InvalidQuantity``, which is an ``InvalidInput``.
    """
    return raw if isinstance(raw, Quantity) else parse_text(_written(raw))


def _written(raw: str | float | None) -> str:
    """Return the text of a quantity that JSON has as a string, a number or null."""
    if isinstance(raw, str):
        return raw.strip(_BLANKS)
    if raw is None:
        return "0"
    if isinstance(raw, bool) or not isinstance(raw, int | float):
        raise InvalidQuantity(f"a quantity is a text or a number, not {type(raw).__name__}")
    return _number_text(raw)


@lru_cache(maxsize=16384)
def parse_text(text: str) -> Quantity:
    """Read a text such as ``4``, ``1.5Gi``, ``100m`` or ``2e3`` with nothing around it. Raises ``InvalidQuantity``."""
    if text == "0":
        return Quantity(0, 0, DECIMAL, text=text)

    sign, zeros, whole, fraction, suffix = _parts(text)
    style, power = _suffix(suffix, text)
    narrow = _narrow(text, whole or "0", fraction, style, power)
    if narrow is not None:
        return narrow

    has_digits = zeros or whole or fraction
    if not has_digits:
        raise InvalidQuantity(_refusal(text))
    digits = (whole + fraction) or "0"
    return _wide(int(digits), len(fraction), style, power, negative=sign == "-")


def ratio_text(part: str | float | Quantity, whole: str | float | Quantity) -> str:
    """Return ``PART/WHOLE`` in one unit: that of ``whole``, or the next smaller in which both are whole numbers.

    For example, ``512Mi`` of ``2Gi`` is ``512Mi/2048Mi``.
    """
    quantities = parse(part), parse(whole)
    if all(quantity.format != EXPONENT for quantity in quantities):
        # The size of each unit in nanos, by its suffix.
        decimal_units = {name: 10 ** (power - _NANO) for name, power in _DECIMALS.items()}
        binary_units = {name: decimal_units[""] << power for name, power in _BINARIES.items()}
        whole_suffix = str(whole).strip().lstrip("+-.0123456789")
        units = decimal_units
        if whole_suffix in binary_units:
            units = binary_units | {"": decimal_units[""]}

        # From the largest unit down, skipping those that are larger than the unit of ``whole``.
        for suffix, size in sorted(units.items(), key=lambda unit: -unit[1]):
            if size <= units.get(whole_suffix, 0) and all(quantity.nanos % size == 0 for quantity in quantities):
                return "/".join(f"{quantity.nanos // size}{suffix}" for quantity in quantities)
    return f"{part}/{whole}"


def _parts(text: str) -> tuple[str, ...]:
    """Split into sign, leading zeros, whole part, fraction and suffix."""
    form = _FORM.fullmatch(text) if 0 < len(text) <= LONGEST_TEXT else None
    if form is None:
        raise InvalidQuantity(_refusal(text))
    return form.groups(default="")


def _refusal(text: str) -> str:
    if len(text) > LONGEST_TEXT:
        return f"a quantity of {len(text)} characters is longer than the {LONGEST_TEXT} that are read"
    return f"{text!r} is not a quantity: write a number with a suffix such as 4, 1.5Gi, 100m or 2e3"


def _number_text(raw: float) -> str:
    if isinstance(raw, BareNumber):
        return raw.text
    try:
        return repr(raw)
    except ValueError:  # thousands of digits, more than Python prints
        raise InvalidQuantity(f"a quantity with more than {LONGEST_TEXT} digits is not read") from None


def _suffix(suffix: str, text: str) -> tuple[Format, int]:
    """Return the format that a suffix selects, and its power: of two for binary format, otherwise of ten."""
    if suffix in _DECIMALS:
        return DECIMAL, _DECIMALS[suffix]
    if suffix in _BINARIES:
        return BINARY, _BINARIES[suffix]
    digits = suffix[1:]
    if suffix[0] in "eE" and digits.lstrip("+-").isdigit():
        power = int(digits)
        if amounts.fits64(power):
            return EXPONENT, amounts.wrap32(power)
    raise InvalidQuantity(_refusal(text))


def _narrow(text: str, whole: str, part: str, style: Format, power: int) -> Quantity | None:
    """Build a narrow quantity, or return None if the digits do not fit. A text that looks canonical is kept.

    ``whole`` and ``part`` are the digits before and after the point. The tests for what fits and for what looks
    canonical are rough, but they are those of Go's ``ParseQuantity``, on which the printed text depends.
    """
    negative, digits = text[0] == "-", whole + part
    if style == BINARY:
        # Go estimates that the factor 2**power adds power * 3/10 decimal digits, and allows 14 digits in all.
        if part or len(whole) > 14 - power * 3 // 10:
            return None
        value = int(whole)
        mantissa, exponent = value << power, 0
        looks_canonical = value % 8 != 0
    else:
        exponent = amounts.wrap32(power - len(part))
        if len(digits) > _NARROW_DIGITS or exponent < _NANO:
            return None
        mantissa = int(digits)
        looks_canonical = exponent % 3 == 0 and not digits.endswith("000") and digits[0] != "0"
    return Quantity(-mantissa if negative else mantissa, exponent, style, text=text if looks_canonical else None)


def _wide(mantissa: int, places: int, style: Format, power: int, *, negative: bool) -> Quantity:
    """Build a wide quantity, rounded away from zero to a multiple of 1n.

    ``mantissa`` has all the written digits, of which ``places`` are after the point. ``power`` is that of the suffix.
    An amount in binary format is capped at 64 bits, and changes to decimal format below 1.
    """
    exponent = -places if style == BINARY else amounts.wrap32(power - places)
    if style == BINARY:
        mantissa <<= power
    if mantissa:
        shift = exponent - _NANO
        mantissa = amounts.shift(mantissa, shift) if shift >= 0 else amounts.away_from_zero(mantissa, -shift)[0]
        exponent = _NANO

    if style == BINARY and amounts.compare(mantissa, exponent, amounts.LARGEST, 0) > 0:
        mantissa, exponent = amounts.LARGEST, 0
    if style == BINARY and mantissa and amounts.compare(mantissa, exponent, 1, 0) < 0:
        style = DECIMAL
    return Quantity(-mantissa if negative else mantissa, exponent, style, wide=True)
