"""Cleans the messages in a hook's result or error, before they become events, conditions and log lines.

Secrets are removed, long texts and lists are cut, and what is not UTF-8 is replaced.
"""

import enum
from collections.abc import Sequence
from dataclasses import replace
from typing import Any, Final

from dragoman.settings.device_counts import MANY_DEVICES
from dragoman.text import bounded
from dragoman_hookspecs import (
    Device,
    DragomanError,
    Fault,
    HealthReport,
    InvalidConfig,
    Inventory,
    Problem,
    Recovered,
    Verified,
)
from dragoman_kit.redaction import redact_fault, redact_text

MAX_WARNINGS: Final = 1000
"""How many warnings of a scan are kept."""
MAX_FAULTS: Final = 10
"""How many errors of one check are kept, and how many differences and problems of one device."""


def cleaned(result: Any) -> Any:
    """Return a well-typed result or health report with clean messages."""
    match result:
        case list() | tuple():
            return [cleaned(item) for item in result]
        case str() if not isinstance(result, enum.Enum):
            result = bounded(redact_text(result))
        case InvalidConfig():
            result = _with_faults(result, [redact_fault(fault) for fault in result.faults])
        case Inventory():
            result = _cleaned_inventory(result)
        case Device() if result.unhealthy or result.cause:
            result = replace(result, unhealthy=cleaned(result.unhealthy), cause=cleaned(result.cause))
        case HealthReport() if result.message or result.cause:
            result = replace(result, message=cleaned(result.message), cause=cleaned(result.cause))
        case Recovered() if result.message:
            result = replace(result, message=cleaned(result.message))
        case Problem():
            message, advice, evidence = cleaned([result.message, result.advice, result.evidence])
            result = replace(result, message=message, advice=advice, evidence=evidence)
        case Verified() if result.lost or result.drift or result.problems:
            drift, problems = cleaned(first(result.drift)), cleaned(result.problems[:MAX_FAULTS])
            result = replace(result, lost=cleaned(result.lost), drift=tuple(drift), problems=tuple(problems))
    return result


def bounded_error(error: DragomanError) -> DragomanError:
    """Return a plugin's error with a message that is short and UTF-8. Callers act on its class, which stays."""
    if isinstance(error, InvalidConfig):
        return _with_faults(error, error.faults)
    if (message := bounded(str(error))) != str(error):
        error.args = (message,)
    return error


def first(texts: Sequence[str], limit: int = MAX_FAULTS, rest: str = "and {} more") -> list[str]:
    """Return the first texts, and one that counts the others."""
    return [*texts[:limit], rest.format(len(texts) - limit)] if len(texts) > limit else list(texts)


def _with_faults(error: InvalidConfig, faults: Sequence[Fault]) -> InvalidConfig:
    kept = [replace(fault, path=bounded(fault.path), message=bounded(fault.message)) for fault in faults[:MAX_FAULTS]]
    if len(faults) > MAX_FAULTS:
        kept.append(Fault("", f"and {len(faults) - MAX_FAULTS} more"))
    return error if tuple(kept) == error.faults else InvalidConfig(kept)


def _cleaned_inventory(listing: Inventory) -> Inventory:
    if any(device.unhealthy or device.cause for device in listing.devices):
        listing = replace(listing, devices=tuple(cleaned(listing.devices)))

    warnings = cleaned(first(listing.warnings, MAX_WARNINGS, "the scan has {} more warnings"))
    if len(listing.devices) > MANY_DEVICES:
        cost = f"more than {MANY_DEVICES} slow the agent down, and take much memory"
        warnings.append(f"the scan has found {len(listing.devices)} devices; {cost}; offer fewer")
    if warnings or listing.causes:
        listing = replace(listing, warnings=tuple(warnings), causes=tuple(cleaned(listing.causes[:MAX_WARNINGS])))
    return listing
