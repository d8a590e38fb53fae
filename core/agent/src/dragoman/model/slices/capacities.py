"""Checks a device's capacities and their request policies as the API server would, and drops what it would refuse.

A capacity is an amount that a device has, such as bandwidth. Its *request policy* says how much of it one share may
take: a default, and either a list of valid values or a range with an optional step.
"""

from collections.abc import Mapping, Sequence
from dataclasses import replace

from dragoman.model.slices.attributes import Warn
from dragoman.model.slices.limits import VALID_VALUES, Unfit, is_qualified_name
from dragoman_allocator.quantity import InvalidQuantity, Quantity, parse_text
from dragoman_hookspecs import Capacity, RequestPolicy

_LARGEST = Quantity.of_int(2**63 - 1)
_MOST_ZEROS = 1000


def amount(text: object) -> Quantity:
    """Parse a manager's quantity. Raises ``InvalidQuantity``.

    A power of ten above 1000, as in ``1e2000``, is refused too. The API accepts it, but comparing such an amount can
    hang the scheduler.
    """
    if not isinstance(text, str):
        raise InvalidQuantity(f"{text!r} is not a quantity: a quantity is a text such as '4' or '1.5Gi'")
    quantity = parse_text(text)
    _, power_of_ten = quantity.decimal
    if power_of_ten > _MOST_ZEROS:
        raise InvalidQuantity(f"{text!r} is not a quantity that a device can have")
    return quantity


def amount_error(text: object) -> str:
    """Return why ``amount`` refuses the text, or ""."""
    try:
        amount(text)
    except InvalidQuantity as error:
        return str(error)
    return ""


def fit_capacity(capacity: Mapping[str, Capacity], *, shareable: bool, room: int, warn: Warn) -> dict[str, Capacity]:
    """Return the capacities that the API accepts, in name order.

    ``room`` is the number of capacities that the device may have.

    A policy that the API would refuse is dropped. A request then takes the whole capacity unless it says otherwise.
    A capacity that the API would refuse is dropped too. For a shareable device that raises ``Unfit`` instead, because
    without the capacity the device would be shared without limit.
    """
    kept: dict[str, Capacity] = {}
    for name, item in sorted(capacity.items()):
        fault = _fault(name, item)
        if not fault and len(kept) >= room:
            fault = "the device has too many capacities"
        if fault:
            if shareable:
                raise Unfit(f"capacity {name}: {fault}; without it the device would be shared without limit")
            warn(f"capacity {name}", f"dropped: {fault}")
            continue

        kept[name] = item
        if item.policy is not None and (fault := _policy_error(amount(item.value), item.policy, shareable)):
            warn(f"capacity {name}", f"request policy dropped: {fault}")
            kept[name] = replace(item, policy=None)
    return kept


def _fault(name: str, item: Capacity) -> str:
    if not is_qualified_name(name):
        return "the name is not a C identifier of at most 32 characters, with or without a domain"
    return amount_error(item.value)


def _policy_error(value: Quantity, policy: RequestPolicy, shareable: bool) -> str:
    """Return why the API would refuse this policy for a capacity of ``value``, or ""."""
    ranged = any(bound is not None for bound in (policy.minimum, policy.maximum, policy.step))
    if not shareable:
        return "only a shareable device can have one"
    if policy.valid_values and ranged:
        return "valid values and a range exclude each other"
    if (policy.valid_values or ranged) and policy.default is None:
        return "it needs a default"

    try:
        default = amount(policy.default or "0")
        if policy.valid_values:
            return _values_error(value, default, [amount(text) for text in policy.valid_values])
        return _range_error(value, default, policy) if ranged else ""
    except InvalidQuantity as error:
        return str(error)


def _values_error(value: Quantity, default: Quantity, values: Sequence[Quantity]) -> str:
    if len(values) > VALID_VALUES:
        return f"it has more than {VALID_VALUES} valid values"
    # The API finds duplicates among the values as rounded up to whole numbers.
    if sorted(set(values)) != values or len({quantity.units for quantity in values}) != len(values):
        return "the valid values do not ascend by whole numbers"
    if values[-1] > value:
        return "a valid value is larger than the capacity"
    return "" if default in values else "the default is not a valid value"


def _range_error(value: Quantity, default: Quantity, policy: RequestPolicy) -> str:
    if policy.minimum is None:
        return "a range needs a minimum"

    minimum = amount(policy.minimum)
    maximum = None if policy.maximum is None else amount(policy.maximum)
    step = None if policy.step is None else amount(policy.step)
    above_minimum = [default] if maximum is None else [default, maximum]

    ascending = [minimum, *above_minimum, value]
    if sorted(ascending) != ascending:
        return "minimum, default, maximum and capacity do not ascend"

    numbers = [minimum, *above_minimum]
    if step is not None:
        numbers.append(step)
    if _is_too_fine(numbers):
        return "beside a fraction, every number of a range is a whole number of thousandths below 2^63"
    return "" if step is None else _step_error(value, minimum, step, stops=above_minimum)


def _is_too_fine(numbers: Sequence[Quantity]) -> bool:
    # If the feature gate for fractional ranges is on and one of the numbers is a fraction, the API server calculates
    # in thousandths. Every number must then be exact in thousandths.
    has_fraction = any(number.nanos % 10**9 for number in numbers)
    return has_fraction and any(Quantity.of_millis(number.millis) != number for number in numbers)


def _step_error(value: Quantity, low: Quantity, step: Quantity, stops: Sequence[Quantity]) -> str:
    """Return what is wrong with a range's step, or "". The ``stops`` must lie whole steps above the minimum ``low``."""
    if step.sign <= 0:
        return "the step is not positive"
    if any(number.sign < 0 or number > _LARGEST for number in (low, step, *stops)):
        return "with a step every number lies between 0 and 2^63-1"
    if low + step > value:
        return "the capacity is smaller than minimum and one step"
    # With the feature gate for fractional ranges, the API server checks the exact numbers (``nanos``). Without it, the
    # server rounds them up to whole numbers (``units``) first. The gate's state is unknown, so both checks must pass.
    if any((stop.nanos - low.nanos) % step.nanos or (stop.units - low.units) % step.units for stop in stops):
        return "default and maximum are not whole steps above the minimum"
    return ""
