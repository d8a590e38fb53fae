"""Parse, add and print quantities, such as ``1.5Gi``, by the rules of Kubernetes 1.38.

The base class ``Quantity`` follows 1.37 and earlier, and ``parser`` chooses between the two. They differ only from 19
digits on, or below zero. In 1.38:

- A conversion to an integer *saturates*: it stays at the largest or smallest 64-bit integer instead of wrapping around.
- Only a limited number of significant digits is kept.
- An amount too large for any suffix is printed with an exponent. Earlier releases print ``1000E`` as ``1``.

An amount is a mantissa times a power of ten, and ``decimal`` is that pair. Kubernetes holds it either *narrow*, with a
mantissa of 64 bits, or *wide*, as a decimal of any size. The *format* (``style``) is how an amount is printed: ``1Ki``,
``1k`` or ``1e3``.
"""

from collections.abc import Callable
from functools import lru_cache
from typing import Final, Self

from dragoman_allocator import amounts, quantity
from dragoman_allocator.features import Features
from dragoman_allocator.quantity import (
    BINARY,
    DECIMAL,
    EXPONENT,
    Format,
    InvalidQuantity,
    Quantity,
    _narrow,
    _parts,
    _refusal,
    _suffix,
    _written,
)

type Parser = Callable[[str | float | Quantity | None], Quantity]

_NANO: Final = -9
"""The exponent of the smallest amount, 1n."""
_NARROW_DIGITS: Final = 19
"""The digits of the largest 64-bit integer."""
_DIGITS: Final = 29
"""How many significant digits of a decimal text are kept, and the largest gap between the exponents of two summands."""
_BINARY_DIGITS: Final = 70
"""How many significant digits of a text with a binary suffix are kept."""
_LAST_SUFFIX: Final = 18
"""The exponent of the largest decimal suffix, E."""
_ZEBI: Final = 1024**7
"""The first power of 1024 that has no suffix. The one before it is Ei."""
_INT32: Final = 2**31


class SaturatingQuantity(Quantity):
    """A ``Quantity`` by the rules of 1.38. Sums and differences follow the rules of their left operand."""

    __slots__ = ()

    @classmethod
    def of(cls, amount: Quantity) -> Self:
        """Return the same amount under these rules."""
        return cls(*amount.decimal, amount.format, wide=amount.is_wide)

    def _scaled(self, exponent: int) -> int:
        """Return the amount as an integer in units of ``10**exponent``, saturated."""
        digits = self._exponent - exponent
        if digits < 0:
            value = amounts.away_from_zero(self._mantissa, -digits)[0]
        else:
            # A shift by 19 digits is beyond 64 bits already, so a larger one need not be computed.
            value = self._mantissa * 10 ** min(digits, _NARROW_DIGITS)
        return max(amounts.SMALLEST, min(value, amounts.LARGEST))

    def _plus(self, other: Quantity, sign: int) -> Quantity:
        """Add (``sign`` 1) or subtract (-1). The result is narrow only if both operands are and nothing overflows."""
        style = self._format if self._mantissa else other.format
        mantissa, exponent = other.decimal
        mantissa *= sign

        if not (self._wide or other.is_wide) and amounts.fits64(mantissa):
            narrow = self._narrow_sum(mantissa, exponent)
            if narrow is not None:
                return SaturatingQuantity(*narrow, style)

        # If one operand is zero, the result is the other.
        if not mantissa:
            return SaturatingQuantity(*self.decimal, style, wide=True)
        if not self._mantissa:
            return SaturatingQuantity(mantissa, exponent, style, wide=True)

        # Add at the smaller exponent, but at most ``_DIGITS`` below the larger one. Finer digits are rounded.
        common_exponent = max(min(self._exponent, exponent), max(self._exponent, exponent) - _DIGITS)
        total = _at(self._mantissa, self._exponent, common_exponent) + _at(mantissa, exponent, common_exponent)
        return SaturatingQuantity(amounts.bounded(total), common_exponent, style, wide=True)

    def _canonical(self) -> str:
        """Return the text that the API prints."""
        if not self._mantissa or self._format == EXPONENT:
            return super()._canonical()

        # An amount for which its format has no suffix is printed with an exponent.
        if self._format == BINARY and self._exponent >= _BINARY_DIGITS:
            lacks_suffix = True  # 10**70 is a multiple of ``_ZEBI``, and so is the amount
        elif self._format == BINARY and (whole := self._whole()) is not None:
            lacks_suffix = whole % _ZEBI == 0
        else:
            _, trailing_zeros = amounts.without_factors(self._mantissa, 10)
            exponent = self._exponent + trailing_zeros
            suffix_exponent = exponent - exponent % 3
            lacks_suffix = not _NANO <= suffix_exponent <= _LAST_SUFFIX
        return Quantity(*self.decimal, EXPONENT).text if lacks_suffix else super()._canonical()


def parser(features: Features) -> Parser:
    """Return ``quantity.parse`` by the rules of a release."""
    return parse if features.since("1.38") else quantity.parse


def text_parser(features: Features) -> Callable[[str], Quantity]:
    """Return ``quantity.parse_text`` by the rules of a release."""
    return parse_text if features.since("1.38") else quantity.parse_text


def parse(raw: str | float | Quantity | None) -> Quantity:
    """Parse a JSON string or number as ``quantity.parse`` does, by the rules of 1.38."""
    return raw if isinstance(raw, Quantity) else parse_text(_written(raw))


@lru_cache(maxsize=16384)
def parse_text(text: str) -> Quantity:
    """Parse a text as ``quantity.parse_text`` does, by the rules of 1.38."""
    # For ``-01.5Gi``, the parts are "-", "0", "1", "5" and "Gi". The style is then binary, and the power of two is 30.
    sign, zeros, whole, fraction, suffix = _parts(text)
    style, power = _suffix(suffix, text)
    digits = (whole or "0") + fraction

    # Use the narrow form if the amount fits it.
    if style == BINARY:
        narrow = _narrow(text, whole or "0", fraction, style, power)
        if narrow is not None:
            return SaturatingQuantity(*narrow.decimal, style, text=narrow.text)
    else:
        # A written exponent matters only if the amount is not zero.
        written_exponent = suffix if style == EXPONENT and int(digits) else ""
        exponent = _exponent(text, written_exponent, power, places=len(fraction))
        mantissa = int(sign + digits)
        if len(digits) <= _NARROW_DIGITS and exponent >= _NANO and amounts.fits64(mantissa):
            # As in Go, the text is kept for printing if a rough test finds it to be in canonical form.
            looks_canonical = (
                len(digits) < _NARROW_DIGITS and exponent % 3 == 0 and digits[-3:] != "000" and digits[0] != "0"
            )
            return SaturatingQuantity(mantissa, exponent, style, text=text if looks_canonical else None)

    has_digits = zeros or whole or fraction
    if not has_digits:
        raise InvalidQuantity(_refusal(text))
    if style == BINARY:
        return _binary(int(sign + digits), len(fraction), power)
    return _rounded(*_significant(mantissa, exponent, _DIGITS), style)


def _exponent(text: str, suffix: str, power: int, places: int) -> int:
    """Return the power of ten of the last digit, limited to 32 bits. ``places`` counts the digits after the point.

    ``suffix`` is a written exponent such as ``e3``, or "". ``power`` is the suffix's value, already wrapped to 32 bits,
    so a written exponent is read again here in order to clamp it instead.
    """
    if not suffix:
        return max(-_INT32, power - places)
    if power == -_INT32 and not places:
        raise InvalidQuantity(_refusal(text))
    return max(-_INT32, min(int(suffix[1:]) - places, _INT32 - 1))


def _binary(mantissa: int, places: int, power: int) -> Quantity:
    """Return a wide amount with a binary suffix. It is capped at 64 bits, and has decimal format below 1."""
    mantissa, exponent = _significant(mantissa, -places, _BINARY_DIGITS)
    amount = _rounded(mantissa << power, exponent, BINARY)
    magnitude = abs(amount.decimal[0]), amount.decimal[1]  # mantissa and exponent, without the sign
    if amounts.compare(*magnitude, amounts.LARGEST, 0) > 0:
        return SaturatingQuantity(amount.sign * amounts.LARGEST, 0, BINARY, wide=True)
    if mantissa and amounts.compare(*magnitude, 1, 0) < 0:
        return SaturatingQuantity(*amount.decimal, DECIMAL, wide=True)
    return amount


def _significant(mantissa: int, exponent: int, most: int) -> tuple[int, int]:
    """Round away from zero to at most ``most`` significant digits, and return the new mantissa and exponent."""
    dropped = max(0, len(str(abs(mantissa))) - most)
    return amounts.away_from_zero(mantissa, dropped)[0], exponent + dropped


def _rounded(mantissa: int, exponent: int, style: Format) -> Quantity:
    """Return a wide amount, rounded away from zero to a multiple of 1n."""
    low = max(exponent, _NANO)
    return SaturatingQuantity(_at(mantissa, exponent, low), low, style, wide=True)


def _at(mantissa: int, exponent: int, wanted: int) -> int:
    """Return the mantissa for another exponent, rounded away from zero."""
    if exponent >= wanted:
        return amounts.shift(mantissa, exponent - wanted)
    return amounts.away_from_zero(mantissa, wanted - exponent)[0]
