"""Convert ``NodeReasons``, the explanation of why claims do not fit on a node, to plain JSON values for programs."""

from collections.abc import Callable

from dragoman_allocator.allocation import Check
from dragoman_allocator.objects.meta import JsonObject
from dragoman_allocator.phrases import Phrase, claim_name_mention
from dragoman_allocator.reasons import words
from dragoman_allocator.reasons.model import Conflict, DeviceReasons, NodeReasons, Remedy, RequestReasons

type _Text = Callable[[str], str]


def to_json(reasons: NodeReasons, text: _Text = str) -> JsonObject:
    """Return the reasons as JSON, without the allocation results. Empty top-level fields are left out.

    ``text`` converts each string that may be a ``Phrase``: the sentences, and the names of the claims.
    """
    members = {
        "text": text(words.summary(reasons)),
        "error": reasons.error and text(reasons.error),
        "undecided": reasons.undecided,
        "requests": [_request(request, text) for request in reasons.requests],
        "pools": [
            {"driver": pool.driver, "pool": pool.pool, "fault": pool.fault.value, "text": text(pool.text)}
            for pool in reasons.pools
        ],
        "conflict": _conflict(reasons.conflict, text) if reasons.conflict is not None else None,
        "remedies": [_remedy(remedy, text) for remedy in reasons.remedies],
    }
    return {name: value for name, value in members.items() if value}


def word(check: Check) -> str:
    """Return the name of a check as JSON has it, such as ``InUse``."""
    return check.name.title().replace("_", "")


def _claim(name: str, text: _Text) -> str:
    return text(Phrase(claim_name_mention(name)))


def _remedy(remedy: Remedy, text: _Text) -> JsonObject:
    members = {"kind": remedy.kind, "text": text(remedy.text), **remedy.data}
    return {**members, "claim": _claim(members["claim"], text)} if "claim" in members else members


def _request(request: RequestReasons, text: _Text) -> JsonObject:
    members = {
        "claim": _claim(request.claim, text),
        "request": request.request,
        "deviceClassName": request.device_class,
        "wanted": "All" if request.wanted is None else request.wanted,
        "fits": request.fits,
        "missing": request.missing,
        "tally": {word(check): number for check, number in request.tally.items()},
        "devices": [_device(device) for device in request.devices],
    }
    return members if request.error is None else {**members, "error": text(request.error)}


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


def _conflict(conflict: Conflict, text: _Text) -> JsonObject:
    return {
        "text": text(conflict.text),
        "requests": [
            {"claim": _claim(request.claim, text), "request": request.request} for request in conflict.requests
        ],
        "constraints": [
            {
                "claim": _claim(constraint.claim, text),
                "index": constraint.index,
                constraint.kind: constraint.attribute,
                "values": {name: list(values) for name, values in constraint.values.items()},
            }
            for constraint in conflict.constraints
        ],
        "minimal": conflict.minimal,
    }
