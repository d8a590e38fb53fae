"""Validate a capacity's ``requestPolicy``, which limits the amounts that a share of the device may consume.

A policy has a default, and either a list of valid values or a range with an optional step.

The errors must equal the API server's, so the code copies how Kubernetes calculates. Kubernetes holds a quantity either
*narrow*, in 64 bits, or *wide*, as a decimal of any size. Negative and huge amounts round differently in the two forms.
A quantity's ``decimal`` is its mantissa and its power of ten. With the feature gate DRAFractionalCapacityRange, a range
that has a fraction is checked in thousandths (``millis``). Any other range is checked in whole numbers (``units``).
"""

from itertools import pairwise
from typing import Final

from dragoman_allocator._saturating import SaturatingQuantity
from dragoman_allocator.features import Features
from dragoman_allocator.objects.meta import JsonObject
from dragoman_allocator.quantity import DECIMAL, Quantity
from dragoman_allocator.validation import formats
from dragoman_allocator.validation.errors import NOT_NEGATIVE, Errors, forbidden, invalid, required, too_many

MOST_VALUES: Final = 10
LARGEST: Final = 2**63 - 1
_BOTH: Final = 'exactly one policy can be specified, cannot specify "validValues" and "validRange" at the same time'


def policy(capacity: Quantity, value: JsonObject, path: str, features: Features) -> Errors:
    """Check a ``requestPolicy``, given as ``value``. ``capacity`` is the device's total amount of that capacity."""
    values, default = value.get("validValues", []), value.get("default")
    fractions = features.on("DRAFractionalCapacityRange")
    if values and "validRange" in value:
        return [forbidden(path, _BOTH)]
    if values:
        if default is None:
            return [required(f"{path}.default", "required when validValues is defined")]
        return _values(default, capacity, values, f"{path}.validValues", features)
    if "validRange" in value:
        if default is None:
            return [required(f"{path}.default", "required when validRange is defined")]
        return _range(default, capacity, value["validRange"], f"{path}.validRange", fractions=fractions)
    return []


def _values(default: Quantity, capacity: Quantity, values: list[Quantity], path: str, features: Features) -> Errors:
    """Check ``validValues``: ascending, few enough, within the capacity, unique, and including the default."""
    errors = [
        invalid(f"{path}[{index}]", later.text, "values must be sorted in ascending order")
        for index, (earlier, later) in enumerate(pairwise(values), 1)
        if earlier > later
    ]

    default_is_listed = False
    if len(values) > MOST_VALUES:
        errors.append(too_many(path, len(values), MOST_VALUES))
    else:
        text = f"option is larger than capacity value: {capacity.text}"
        errors += [
            invalid(f"{path}[{index}]", value.text, text) for index, value in enumerate(values) if value > capacity
        ]
        # ``by_rule=False``: none of the rules that Kubernetes generates from its API types reports these duplicates.
        errors += formats.repeated(_keys(values, features), path, by_rule=False)
        default_is_listed = default in values
    if not default_is_listed:
        errors.append(invalid(path, default.text, "default value is not valid according to the requestPolicy"))
    return errors


def _keys(values: list[Quantity], features: Features) -> list[str]:
    """Return one text per value. Kubernetes reports two values as duplicates if their texts are equal.

    If DRAFractionalCapacityRange is off, the text is the amount rounded to a whole number, so 1.2 and 1.5 are
    duplicates. If the gate is on, the text is the exact amount. 1.38 prints that in canonical form, so 1 and 1000m are
    duplicates. Earlier releases print it as ``_decimal`` does, so the two differ.
    """
    since_1_38 = features.since("1.38")
    if not features.on("DRAFractionalCapacityRange"):
        return [str(value.units) for value in (values if since_1_38 else _after_order_check(values))]
    if since_1_38:
        # ``SaturatingQuantity`` is the quantity of 1.38, which prints huge amounts differently.
        return [SaturatingQuantity(*value.decimal, DECIMAL).text for value in values]
    return [_decimal(value) for value in values]


def _after_order_check(values: list[Quantity]) -> list[Quantity]:
    """Return the values in the form, narrow or wide, that they have in Kubernetes before 1.38 after its order check.

    That check compares each value with the next. As a side effect, Go converts a value to the wide form if the next
    value is wide. The amount stays the same, but ``units`` may then round it differently.
    """
    pairs = zip(values, [*values[1:], values[-1]], strict=True)
    return [Quantity(*value.decimal, value.format, wide=value.is_wide or later.is_wide) for value, later in pairs]


def _decimal(value: Quantity) -> str:
    """Return an amount as a plain decimal that keeps trailing zeros, as Go's ``AsDec()`` does: 1000m is "1.000"."""
    mantissa, exponent = value.decimal
    if exponent >= 0:
        return str(mantissa * 10**exponent)
    digits = str(abs(mantissa)).rjust(1 - exponent, "0")
    return f"{'-' if mantissa < 0 else ''}{digits[:exponent]}.{digits[exponent:]}"


def _range(default: Quantity, capacity: Quantity, bounds: JsonObject, path: str, *, fractions: bool) -> Errors:
    """Check ``validRange``, given as ``bounds``. ``fractions`` is whether DRAFractionalCapacityRange is on."""
    low, high, step = bounds.get("min"), bounds.get("max"), bounds.get("step")
    if low is None:
        return [required(f"{path}.min", "required when validRange is defined")]
    errors = _order(default, capacity, low, high, path)

    fields = {"default": default, "min": low, "max": high, "step": step}
    amounts = {name: amount for name, amount in fields.items() if amount is not None}
    millis = fractions and any(not _is_whole(amount) for amount in amounts.values())
    if millis:
        unsafe = _unsafe_millis(amounts, path)
        if unsafe:
            return errors + unsafe
    return errors if step is None else errors + _step(amounts, capacity, path, millis=millis)


def _order(default: Quantity, capacity: Quantity, low: Quantity, high: Quantity | None, path: str) -> Errors:
    """Check that min, default and max are in this order, and that the range is within the capacity."""
    errors: Errors = []
    if low > capacity:
        errors.append(invalid(f"{path}.min", low.text, f"min is larger than capacity value: {capacity.text}"))
    if default < low:
        errors.append(invalid(f"{path}.default", default.text, f"default is less than min: {low.text}"))
    if high is None:
        return errors

    if low > high:
        errors.append(invalid(f"{path}.max", low.text, f"min is larger than max: {high.text}"))
    if high > capacity:
        errors.append(invalid(f"{path}.max", high.text, f"max is larger than capacity value: {capacity.text}"))
    if default > high:
        errors.append(invalid(f"{path}.default", default.text, f"default is more than max: {high.text}"))
    return errors


def _is_whole(value: Quantity) -> bool:
    mantissa, exponent = value.decimal
    return exponent >= 0 or mantissa % 10**-exponent == 0


def _unsafe_millis(amounts: dict[str, Quantity], path: str) -> Errors:
    """Return an error for each amount that thousandths in 64 bits cannot hold exactly."""
    text = "value cannot be represented as a milli value"
    return [
        invalid(f"{path}.{name}", amount.text, text)
        for name, amount in amounts.items()
        if Quantity.of_millis(amount.millis) != amount
    ]


def _step(amounts: dict[str, Quantity], capacity: Quantity, path: str, *, millis: bool) -> Errors:
    """Check that one step fits the capacity, and that default and max are whole steps above min."""
    low, step = amounts["min"], amounts["step"]
    if step.sign <= 0:
        return [invalid(f"{path}.step", step.text, "must be greater than zero")]

    errors: Errors = []
    first_step = low + step
    if first_step > capacity:
        text = f"one step {first_step.text} is larger than capacity value: {capacity.text}"
        errors.append(invalid(f"{path}.step", step.text, text))
    if not millis:
        unsafe = _unsafe_units(amounts, path)
        if unsafe:
            return errors + unsafe

    for name in ("default", "max"):
        if name in amounts and not _is_multiple(amounts[name], low, step, millis=millis):
            text = f"value is not a multiple of a given step ({step.text}) from ({low.text})"
            errors.append(invalid(f"{path}.step", amounts[name].text, text))
    return errors


def _unsafe_units(amounts: dict[str, Quantity], path: str) -> Errors:
    """Return an error for each amount that is negative or beyond 64 bits."""
    errors: Errors = []
    for name, amount in amounts.items():
        if amount.sign < 0:
            errors.append(invalid(f"{path}.{name}", amount.text, NOT_NEGATIVE))
        elif amount > Quantity.of_int(LARGEST):
            errors.append(invalid(f"{path}.{name}", amount.text, f"must not be larger than {LARGEST}"))
    return errors


def _is_multiple(value: Quantity, low: Quantity, step: Quantity, *, millis: bool) -> bool:
    if millis:
        return (value.millis - low.millis) % step.millis == 0
    return (value.units - low.units) % step.units == 0
