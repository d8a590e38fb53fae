"""The integer arithmetic behind quantities such as ``1.5Gi``, with the rounding and overflow of Kubernetes' Go code.

An amount is a mantissa times a power of ten. Kubernetes (its package *apimachinery*) holds it in one of two forms:
*narrow*, with a mantissa of 64 bits, or *wide*, as a decimal of any size.

Go's ``Value()`` converts an amount to an integer. For amounts beyond 64 bits, and for negative ones, its result depends
on the form, so there are both ``narrow_value`` and ``wide_value``. Everything else here is exact, and no number grows
beyond ``MOST_DIGITS``.
"""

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
    return ((value - SMALLEST) & (2**64 - 1)) + SMALLEST


def wrap32(value: int) -> int:
    """Wrap the value to a signed 32-bit integer."""
    return ((value + 2**31) & (2**32 - 1)) - 2**31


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
        # The divisor is larger than any mantissa, so the result is the mantissa's sign: -1, 0 or 1.
        return (mantissa > 0) - (mantissa < 0), mantissa == 0
    quotient, rest = divmod(abs(mantissa), 10**digits)
    if rest:
        quotient += 1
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
        # Go converts the power of ten from a float, which yields the smallest integer if it overflows.
        power = 10**exponent if exponent < _INT64_DIGITS else SMALLEST
        return wrap64(wrap64(mantissa) * power)
    if exponent < -MOST_DIGITS - _INT64_DIGITS:
        return 1 if mantissa else 0  # the amount is only a fraction

    divisor: int = 10**-exponent
    if mantissa < LARGEST and -exponent < _INT64_DIGITS:
        # Here Go divides 64-bit integers, which rounds towards zero.
        low_bits = wrap64(mantissa)
        quotient, rest = divmod(abs(low_bits), divisor)
        if low_bits < 0:
            quotient = -quotient
        return quotient + 1 if rest else quotient

    # Otherwise it divides big integers, which rounds down.
    quotient, rest = divmod(mantissa, divisor)
    return wrap64(quotient + 1 if rest else quotient)


def compare(mantissa: int, exponent: int, other_mantissa: int, other_exponent: int) -> int:
    """Compare two amounts exactly: -1, 0 or 1. Never builds a power much wider than the operands."""
    # The exponents do not matter if they are equal, if an amount is zero, or if the signs differ.
    if exponent != other_exponent and mantissa * other_mantissa > 0:
        gap = exponent - other_exponent
        if abs(gap) > 2 * MOST_DIGITS:
            # No mantissa makes up for such a gap, so the amount with the larger exponent is further from zero.
            return 1 if (gap > 0) == (mantissa > 0) else -1
        if gap > 0:
            mantissa *= 10**gap
        else:
            other_mantissa *= 10**-gap

    if mantissa == other_mantissa:
        return 0
    return 1 if mantissa > other_mantissa else -1


def without_factors(mantissa: int, factor: int) -> tuple[int, int]:
    """Divide a non-zero mantissa by the factor as often as possible. Return what remains, and how often that was."""
    times = 0
    while mantissa % factor == 0:
        mantissa //= factor
        times += 1
    return mantissa, times
