"""Convert ``NodeReasons``, the explanation of why claims do not fit on a node, to plain JSON values for programs."""

from dragoman_allocator.allocation import Check
from dragoman_allocator.objects.meta import JsonObject
from dragoman_allocator.reasons import words
from dragoman_allocator.reasons.model import Conflict, DeviceReasons, NodeReasons, RequestReasons


def to_json(reasons: NodeReasons) -> JsonObject:
    """Return the reasons as JSON, without the allocation results. Empty top-level fields are left out."""
    members = {
        "text": words.summary(reasons),
        "error": reasons.error,
        "undecided": reasons.undecided,
        "requests": [_request(request) for request in reasons.requests],
        "pools": [
            {"driver": pool.driver, "pool": pool.pool, "fault": pool.fault.value, "text": pool.text}
            for pool in reasons.pools
        ],
        "conflict": _conflict(reasons.conflict) if reasons.conflict is not None else None,
        "remedies": [{"kind": remedy.kind, "text": remedy.text, **remedy.data} for remedy in reasons.remedies],
    }
    return {name: value for name, value in members.items() if value}


def word(check: Check) -> str:
    """Return the name of a check as JSON has it, such as ``InUse``."""
    return check.name.title().replace("_", "")


def _request(request: RequestReasons) -> JsonObject:
    members = {
        "claim": request.claim,
        "request": request.request,
        "deviceClassName": request.device_class,
        "wanted": "All" if request.wanted is None else request.wanted,
        "fits": request.fits,
        "missing": request.missing,
        "tally": {word(check): number for check, number in request.tally.items()},
        "devices": [_device(device) for device in request.devices],
    }
    return members if request.error is None else {**members, "error": request.error}


def _device(device: DeviceReasons) -> JsonObject:
    driver, pool, name = device.device
    members: JsonObject = {"driver": driver, "pool": pool, "device": name}
    if device.findings:
        members["failed"] = [
            {"check": word(finding.check), "text": finding.text, **finding.data} for finding in device.findings
        ]
    if device.refused:
        members["refused"] = [word(check) for check in device.refused]
    return members


def _conflict(conflict: Conflict) -> JsonObject:
    return {
        "text": conflict.text,
        "requests": [{"claim": request.claim, "request": request.request} for request in conflict.requests],
        "constraints": [
            {
                "claim": constraint.claim,
                "index": constraint.index,
                constraint.kind: constraint.attribute,
                "values": {name: list(values) for name, values in constraint.values.items()},
            }
            for constraint in conflict.constraints
        ],
        "minimal": conflict.minimal,
    }
