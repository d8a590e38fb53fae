"""Apply a capacity's ``requestPolicy`` to the amount that a request asks for (KEP-5075).

``consumed`` fills in the default, or rounds the amount up to the next valid value or step. ``violates`` then checks
the result against the policy. The arithmetic follows Go's, including its limits of 64 bits.

A *capacity* is an amount, such as bandwidth, of which each claim on a shared device consumes a part. Its policy has a
default, and either a list of valid values or a range with a step.

``Rules`` describes the cluster's Kubernetes release, and ``rules.parse`` is that release's parser for quantities.
``rules.fixed`` means 1.37 or later, which reports an overflow instead of wrapping around.
"""

from typing import NamedTuple

from dragoman_allocator.allocation.rules import Rules
from dragoman_allocator.errors import InvalidInput
from dragoman_allocator.objects import Capacity, RawQuantity, RequestPolicy, RequestPolicyRange
from dragoman_allocator.quantity import BINARY, Quantity

_LARGEST = 2**63 - 1
_NOT_REPRESENTABLE = "capacity request cannot be represented in the device's range arithmetic"


class CapacityFault(InvalidInput):
    """An invalid capacity amount, which aborts the whole attempt instead of only rejecting the device."""


class Amount(NamedTuple):
    """What a share consumes of one capacity."""

    value: Quantity
    written: RawQuantity | None
    """The amount as the request or the device spells it, or None if it was calculated."""


def consumed(requested: RawQuantity | None, capacity: Capacity, rules: Rules) -> Amount:
    """Return the amount that a request takes of a capacity. Raises ``CapacityFault`` or ``InvalidInput``."""
    policy = capacity.request_policy
    if requested is None:
        # Without an amount, the request takes the policy's default, or else the whole capacity.
        if policy is None or policy.default is None:
            return _written(capacity.value, rules)
        return _written(policy.default, rules)
    if rules.since_1_38:
        amount = rules.parse(requested)
        if amount.sign < 0:
            raise CapacityFault(f"capacity value is negative: request {amount.text}")
    if policy is None:
        return _written(requested, rules)

    if policy.valid_range is not None and policy.valid_range.min is not None:
        return _rounded(requested, policy.valid_range, policy.valid_range.min, rules)
    # Take the first valid value that is large enough. If there is none, keep the amount, for ``violates`` to reject.
    least = rules.parse(requested)
    large_enough = (raw for raw in policy.valid_values or () if least <= rules.parse(raw))
    return _written(next(large_enough, requested), rules)


def _written(raw: RawQuantity, rules: Rules) -> Amount:
    return Amount(rules.parse(raw), raw)


def violates(amount: Amount, policy: RequestPolicy | None, rules: Rules) -> bool:
    """Return whether the policy forbids the amount. An amount that is spelt like the policy's default is allowed."""
    if policy is None:
        return False
    if policy.default is not None and _is_default(amount, policy.default):
        return False
    if policy.valid_range is not None:
        return _out_of_range(amount.value, policy.valid_range, rules)
    if policy.valid_values:
        return all(amount.value != rules.parse(raw) for raw in policy.valid_values)
    return False


def _rounded(raw: RawQuantity, bounds: RequestPolicyRange, raw_min: RawQuantity, rules: Rules) -> Amount:
    """Round a requested amount up to the range's minimum, or to its next step."""
    requested, least = rules.parse(raw), rules.parse(raw_min)
    if requested < least:
        return Amount(least, raw_min)
    if bounds.step is None:
        return Amount(requested, raw)

    step = rules.parse(bounds.step)
    if _in_millis(bounds, rules):
        return Amount(_rounded_millis(requested, least, step), written=None)
    return Amount(_rounded_units(requested, least, step, rules), written=None)


def _rounded_units(requested: Quantity, least: Quantity, step: Quantity, rules: Rules) -> Quantity:
    """Round up to the next step in whole units. Before 1.37, the result is always printed in binary format."""
    if requested > Quantity.of_int(_LARGEST) and rules.fixed:
        raise CapacityFault(f"{_NOT_REPRESENTABLE}: request {requested.text} exceeds MaxInt64")
    amount = _next_step(requested.units, least.units, step.units)
    if amount > _LARGEST and least.units >= 0 and rules.fixed:
        raise CapacityFault(
            f"{_NOT_REPRESENTABLE}: rounding request {requested.text} up to the next step passes MaxInt64"
        )
    return Quantity.of_int(amount, step.format if rules.fixed else BINARY)


def _rounded_millis(requested: Quantity, least: Quantity, step: Quantity) -> Quantity:
    if not _exact_millis(requested):
        raise CapacityFault(f"{_NOT_REPRESENTABLE}: request {requested.text} is not a representable milli value")
    amount = _next_step(requested.millis, least.millis, step.millis)
    if amount > _LARGEST:
        raise CapacityFault(
            f"{_NOT_REPRESENTABLE}: rounding request {requested.text} up to the next step passes the milli-value range"
        )
    if amount % 1000 == 0:
        return Quantity.of_int(amount // 1000, step.format)
    return Quantity.of_millis(amount, step.format)


def _next_step(requested: int, least: int, step: int) -> int:
    """Round ``requested`` up to ``least`` plus a whole number of steps."""
    if step == 0:
        raise CapacityFault("the step of the capacity's request policy is zero")
    above = requested - least
    # Go divides towards zero and then adds one for any remainder.
    steps = abs(above) // abs(step)
    if (above < 0) != (step < 0):
        steps = -steps
    if above % step != 0:
        steps += 1
    return least + step * steps


def _out_of_range(amount: Quantity, bounds: RequestPolicyRange, rules: Rules) -> bool:
    """Return whether the amount is above the maximum, or between two steps. ``consumed`` has applied the minimum."""
    if bounds.max is not None and amount > rules.parse(bounds.max):
        return True
    if bounds.step is None:
        return False

    step, least = rules.parse(bounds.step), rules.parse(bounds.min if bounds.min is not None else "0")
    if _in_millis(bounds, rules):
        return not _exact_millis(amount) or _off_step(amount.millis - least.millis, step.millis)
    return _off_step(amount.units - least.units, step.units)


def _off_step(above: int, step: int) -> bool:
    if step == 0:
        raise CapacityFault("the step of the capacity's request policy is zero")
    return above % step != 0


def _in_millis(bounds: RequestPolicyRange, rules: Rules) -> bool:
    """Return whether the range is calculated in thousandths (DRAFractionalCapacityRange) instead of whole units."""
    if not rules.fractional:
        return False
    limits = [rules.parse(raw) for raw in (bounds.min, bounds.max, bounds.step) if raw is not None]
    return all(map(_exact_millis, limits)) and (bounds.step is None or rules.parse(bounds.step).millis >= 1)


def _exact_millis(amount: Quantity) -> bool:
    return amount == Quantity.of_millis(amount.millis)


def _is_default(amount: Amount, default: RawQuantity) -> bool:
    # Kubernetes compares the two Go structs with ==. A "wide" amount, one that is not held in 64 bits, is behind a
    # pointer there, so it never equals another.
    return amount.written == default and not amount.value.is_wide
