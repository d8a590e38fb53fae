"""Validates what hooks return.

Plugins are other people's code, so the agent checks the type of every field, and that what the ledger is to store is
JSON. ``values`` then checks sizes and values, and ``messages`` cleans the texts for people.
"""

from collections.abc import Collection, Iterable, Iterator, Mapping, Sequence, Sized
from typing import Any

from dragoman.plugins.hooks.messages import cleaned, first
from dragoman.plugins.hooks.values import size_errors, value_errors
from dragoman.text import bounded
from dragoman_hookspecs import (
    AddressRole,
    Amendment,
    AssignedAddresses,
    Attached,
    ContainerEdits,
    DeviceDescription,
    Fault,
    HealthReport,
    InvalidConfig,
    Inventory,
    JsonObject,
    Metadata,
    Observation,
    Prepared,
    Record,
    Recovered,
    Recovery,
    Variables,
    Verified,
    WrittenMetadata,
)
from dragoman_kit.entries import MAX_DEVICES
from dragoman_kit.schema import json_errors, type_errors

_TYPES: dict[str, Any] = {
    "discover_devices": Inventory,
    "plan_device": JsonObject,
    "setup_device": Prepared,
    "attach_device": Attached,
    "detach_device": JsonObject,
    "recover_devices": list[Recovered],
    "device_metadata": Metadata,
    "container_edits": ContainerEdits,
    "plan_link": JsonObject,
    "assign_addresses": AssignedAddresses,
    "attach_addresses": AssignedAddresses,
    "check_standby": bool,
    "write_metadata": WrittenMetadata,
    "observe_pod": Observation,
    "container_variables": Variables,
}
"""Required result types. The other hooks return nothing or are checked separately."""
_ONE_FOR_EACH = {"verify_links": ("links", str), "describe_claim": ("devices", DeviceDescription)}
"""For the hooks that answer each item of a list: the name of that list in the request, and the type of an answer."""
_OPTIONAL: dict[str, type] = {"check_config": InvalidConfig, "check_link": InvalidConfig, "choose_role": AddressRole}
"""The result types of the hooks that may also return None."""
_WITH_RESULT = frozenset({*_TYPES, *_ONE_FOR_EACH, *_OPTIONAL, "verify_devices", "amend_devices"})


class WrongResult(Exception):
    """A result cannot be used. The message lists its first errors."""


def has_result(hook: str) -> bool:
    """Return whether the agent uses what a hook returns."""
    return hook in _WITH_RESULT


def accepted(hook: str, request: Any, result: Any) -> Any:
    """Return the result of a hook with clean messages. Raises ``WrongResult``."""
    if isinstance(result, Inventory) and isinstance(result.devices, Sized):
        _refuse(_length_errors(result.devices, "devices"))  # first, because the other checks take long
    _refuse(_errors(hook, request, result))

    result = cleaned(result)
    if isinstance(result, InvalidConfig):
        return result
    answers = result if isinstance(result, list) else [result]
    records = [None] if hook == "observe_pod" else _records(request, len(answers))
    for answer, record in zip(answers, records, strict=True):
        _refuse(size_errors(answer, record))
        _refuse(value_errors(answer))
    return result


def accepted_reports(reports: Any) -> tuple[HealthReport, ...]:
    """Return what a health watch has reported, with clean messages. Raises ``WrongResult``."""
    if isinstance(reports, Sized):
        _refuse(_length_errors(reports, "reports"))
    _refuse(_list_errors(reports, HealthReport))

    clean = tuple(cleaned(reports))
    for report in clean:
        _refuse(size_errors(report))
    return clean


def _refuse(faults: Iterable[Fault]) -> None:
    if errors := [str(fault) for fault in faults]:
        raise WrongResult(bounded("; ".join(first(errors))))


def _length_errors(items: Sized, what: str) -> Iterator[Fault]:
    if len(items) > MAX_DEVICES:
        yield Fault("", f"has {len(items)} {what}, and the limit is {MAX_DEVICES}")


def _records(request: Any, answers: int) -> Sequence[Record | None]:
    """Return the record that each answer is about, if the request has any."""
    records: Sequence[Record] = getattr(request, "records", ())
    return records or [getattr(request, "record", None)] * answers


def _errors(hook: str, request: Any, result: Any) -> Iterable[Fault]:
    if hook in _OPTIONAL:
        return _type_error(result, _OPTIONAL[hook]) if result is not None else ()
    if hook in {"recover_devices", "verify_devices"}:
        return _answer_errors(request.records, result, Recovered if hook == "recover_devices" else Verified)
    if hook == "amend_devices":
        return _amendment_errors(request.devices, result)
    if hook in _ONE_FOR_EACH:
        list_name, answer_type = _ONE_FOR_EACH[hook]
        return _list_errors(result, answer_type) or _count_errors(getattr(request, list_name), result, list_name)

    expected = _TYPES[hook]
    if expected is JsonObject:
        return _type_error(result, dict) or _json_errors("", result)
    return _type_error(result, expected) or [*_field_errors(expected, result), *_state_errors("", result)]


def _type_error(result: object, expected: type) -> list[Fault]:
    wanted = "a JSON object (dict)" if expected is dict else expected.__name__
    return [] if isinstance(result, expected) else [Fault("", f"must be {wanted}, not {type(result).__name__}")]


def _field_errors(expected: type, result: object) -> Iterator[Fault]:
    for fault in type_errors(expected, result):
        # One invalid attribute must not fail the scan. It is dropped when slices are built.
        if not (expected is Inventory and ".attributes" in fault.path):
            yield fault


def _state_errors(path: str, result: object) -> Iterator[Fault]:
    """Yield an error if the ``state`` in a result, which the ledger stores, is not JSON."""
    if isinstance(result, (Prepared, Attached, AssignedAddresses)) and isinstance(result.state, dict):
        yield from _json_errors(f"{path}.state" if path else "state", result.state)


def _json_errors(path: str, value: object) -> list[Fault]:
    return [Fault(f"{path}.{fault.path}".strip("."), fault.message) for fault in json_errors(value)]


def _answer_errors(records: Sequence[object], result: Any, expected: type) -> Iterator[Fault]:
    """Yield the errors in a result of ``recover_devices`` or ``verify_devices``: one answer for each record."""
    if faults := _list_errors(result, expected):
        yield from faults
        return
    yield from _count_errors(records, result, "records")
    for index, answer in enumerate(result):
        if isinstance(answer, Verified):
            yield from _state_errors(f"[{index}].attached", answer.attached)
            continue
        yield from _state_errors(f"[{index}].prepared", answer.prepared)
        if answer.outcome is Recovery.RESTORED and answer.prepared is None:
            yield Fault(f"[{index}].prepared", "must hold the new state of a restored device")


def _amendment_errors(own: Collection[str], result: Any) -> Sequence[Fault]:
    if not isinstance(result, Mapping):
        return [Fault("", f"must be a mapping from names to Amendment, not {type(result).__name__}")]
    foreign = [Fault(str(name), "is not one of request.devices") for name in result if name not in own]
    return foreign or type_errors(dict[str, Amendment], dict(result))


def _count_errors(asked: Sequence[object], result: Sequence[object], what: str) -> list[Fault]:
    return [Fault("", f"has {len(result)} answers for {len(asked)} {what}")] if len(result) != len(asked) else []


def _list_errors(result: object, expected: type) -> Sequence[Fault]:
    """Return the errors in a result that must be a list of ``expected``."""
    if not isinstance(result, (list, tuple)):
        return [Fault("", f"must be a list of {expected.__name__}, not {type(result).__name__}")]
    return type_errors(list[expected], list(result))  # type: ignore[valid-type]  # a type that is chosen at run time
