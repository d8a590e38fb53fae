"""The integer arithmetic behind ``Quantity``, with the rounding and overflow of Kubernetes' ``resource.Quantity``.

An amount is a mantissa times a power of ten. Kubernetes holds it in one of two forms: *narrow*, with a mantissa of
64 bits, or *wide*, as a decimal of any size. What ``Value()`` and ``MilliValue()`` return beyond 64 bits, and for
negative wide amounts, depends on the form, so each form has its own functions here. All are exact otherwise, and no
number grows beyond ``MOST_DIGITS``.
"""

from __future__ import annotations

from typing import Final

from dragoman_allocator.errors import InvalidInput

SMALLEST: Final = -(2**63)
LARGEST: Final = 2**63 - 1
MOST_DIGITS: Final = 3900
"""Maximum decimal digits of an amount. Kubernetes has no such limit, and hangs on numbers such as 1e-2000000000."""

_MOST_BITS: Final = MOST_DIGITS * 10 // 3  # a decimal digit takes about 10/3 bits
_INT64_DIGITS: Final = 19
_WRAPPING: Final = frozenset({1, 2, 3, 6, 9})
"""Powers of ten by which apimachinery multiplies in one step, without checking for an overflow of 64 bits."""


class InvalidQuantity(InvalidInput):
    """The text is not a quantity, or the amount is too wide to calculate with."""


def wrap64(value: int) -> int:
    """Wrap the value to a signed 64-bit integer."""
    return (value - SMALLEST & 2**64 - 1) + SMALLEST


def wrap32(value: int) -> int:
    """Wrap the value to a signed 32-bit integer."""
    return (value + 2**31 & 2**32 - 1) - 2**31


def fits64(value: int) -> bool:
    """Return whether a signed 64-bit integer holds the value."""
    return SMALLEST <= value <= LARGEST


def shift(mantissa: int, digits: int) -> int:
    """Multiply by ten to the power of ``digits``. Raises ``InvalidQuantity`` if the result would be too wide."""
    if digits > MOST_DIGITS and mantissa:
        raise InvalidQuantity(f"a quantity with more than {MOST_DIGITS} digits cannot be calculated with")
    return bounded(mantissa * 10**digits) if mantissa else 0


def bounded(mantissa: int) -> int:
    """Return the mantissa. Raises ``InvalidQuantity`` if it is too wide."""
    if mantissa.bit_length() > _MOST_BITS:
        raise InvalidQuantity(f"a quantity with more than {MOST_DIGITS} digits cannot be calculated with")
    return mantissa


def away_from_zero(mantissa: int, digits: int) -> tuple[int, bool]:
    """Divide by ten to the power of ``digits``, rounding away from zero; also return whether nothing was lost."""
    if digits > MOST_DIGITS + _INT64_DIGITS:
        return (mantissa > 0) - (mantissa < 0), mantissa == 0
    quotient, rest = divmod(abs(mantissa), 10**digits)
    quotient += rest > 0
    return (quotient if mantissa >= 0 else -quotient), rest == 0


def narrow_scaled(mantissa: int, digits: int) -> int | None:
    """Multiply a 64-bit mantissa by ten to the power of ``digits``; None if 64 bits do not hold the result."""
    if digits == 0 or mantissa == 0:
        return mantissa
    if digits >= _INT64_DIGITS:
        return None
    scaled = mantissa * 10**digits
    return scaled if fits64(scaled) else None


def narrow_value(mantissa: int, exponent: int) -> int:
    """Return a narrow amount as an integer, rounded away from zero.

    As in Go, an amount beyond 64 bits wraps around if its exponent is in ``_WRAPPING``, and otherwise becomes 0.
    """
    if exponent < 0:
        return away_from_zero(mantissa, -exponent)[0]
    if exponent in _WRAPPING and mantissa != SMALLEST:
        return wrap64(mantissa * 10**exponent)
    return narrow_scaled(mantissa, exponent) or 0


def wide_value(mantissa: int, exponent: int) -> int:
    """Return a wide amount as an integer, rounded up. An amount beyond 64 bits wraps around.

    This copies a quirk of Kubernetes for negative amounts: it cuts off the fraction and then adds one, so -1.5 gives 0.
    """
    if exponent >= 0:
        power = 10**exponent if exponent < _INT64_DIGITS else SMALLEST
        return wrap64(wrap64(mantissa) * power)
    if exponent < -MOST_DIGITS - _INT64_DIGITS:
        return int(mantissa != 0)

    divisor: int = 10**-exponent
    if mantissa < LARGEST and -exponent < _INT64_DIGITS:
        low = wrap64(mantissa)
        quotient, rest = divmod(abs(low), divisor)
        return (quotient if low >= 0 else -quotient) + (rest > 0)
    quotient, rest = divmod(mantissa, divisor)
    return wrap64(wrap64(quotient) + (rest > 0))


def compare(mantissa: int, exponent: int, other_mantissa: int, other_exponent: int) -> int:
    """Compare two amounts exactly: -1, 0 or 1. Never builds a power much wider than the operands."""
    if exponent == other_exponent or not mantissa or not other_mantissa or (mantissa < 0) != (other_mantissa < 0):
        return (mantissa > other_mantissa) - (mantissa < other_mantissa)

    gap = exponent - other_exponent
    if abs(gap) > 2 * MOST_DIGITS:
        return 1 if (gap > 0) == (mantissa > 0) else -1

    if gap > 0:
        mantissa *= 10**gap
    else:
        other_mantissa *= 10**-gap
    return (mantissa > other_mantissa) - (mantissa < other_mantissa)


def without_factors(mantissa: int, factor: int) -> tuple[int, int]:
    """Divide a non-zero mantissa by the factor as often as possible. Return what remains, and how often that was."""
    times = 0
    while mantissa % factor == 0:
        mantissa //= factor
        times += 1
    return mantissa, times
