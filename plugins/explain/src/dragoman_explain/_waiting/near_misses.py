"""Describes a node on which claims do not fit: the main reason, the nearest devices, and what would help.

The input is the allocator's account of its attempt. For each request, that lists the devices, starting with those that
come *nearest* to fitting. A device's *findings* are the checks that it fails. It is *foreign* if it is outside the
request's class. Its *holders* are the claims that have it now.
"""

import re
from collections.abc import Iterator, Sequence
from dataclasses import replace

from dragoman_allocator.allocation import Check
from dragoman_allocator.allocation.target import claim_name
from dragoman_allocator.decode import encode, to_json
from dragoman_allocator.objects import DeviceResult, ResourceClaim
from dragoman_allocator.phrases import Phrase, joined, path
from dragoman_allocator.reasons import DeviceReasons, NodeReasons, RequestReasons
from dragoman_allocator.reasons.words import nearest
from dragoman_explain._model.cluster_state import ClusterState
from dragoman_explain._model.report import FitFailure, NodeOutcome, State
from dragoman_explain._waiting import holders


def describe(
    cluster: ClusterState,
    wanted: Sequence[ResourceClaim],
    now: NodeReasons,
    idle: NodeReasons | None,
    devices: int | None,
) -> NodeOutcome:
    """Return the report of a node on which the claims do not fit, with up to ``devices`` near misses per request.

    ``now`` is why they do not fit at present. ``idle`` is why they would not fit even if no device were in use; it
    takes precedence, because waiting will not cure it.
    """
    main = idle or now
    unsatisfied = _unsatisfied_requests(main)
    fit_failure = FitFailure(reasons=main, assumes_idle=main is not now)
    cause = Phrase(_no_match(unsatisfied), fit_failure.text())

    details: list[str] = []
    holding_claims: dict[str, None] = {}  # an ordered set
    for request in unsatisfied:
        unfit = [device for device in request.devices if device.findings]
        of_class = [device for device in unfit if not device.foreign]
        near = (of_class or unfit)[:devices]
        if near:
            details.append(f"nearest to request {request.request}:")
        details += [Phrase("  ", _device(cluster, device)) for device in near]
        holding_claims |= dict.fromkeys(name for device in near for name in _holders(device))
    if main.conflict is not None and not main.conflict.minimal:
        details.append("the conflict may be smaller: the search for it reached its limit")

    notes = [note for name in holding_claims for note in holders.notes(cluster, cluster.claim(name))]
    # Stopping the pods that a monitor is meant to watch is no remedy.
    monitors = _unsatisfied_admin_requests(wanted, now)
    devices_to_monitor = [device for request in monitors for device in request.devices]
    monitored = {name for device in devices_to_monitor for name in _holders(device)}
    remedies = [remedy for remedy in now.remedies if remedy.kind != "release" or remedy.data["claim"] not in monitored]
    if monitored:
        notes.append(
            "Kubernetes gives no admin access to a device whose capacity is used up; start the monitor before its "
            "other pods, or leave that device out with a selector"
        )
    for key in sorted(_health_taints(devices_to_monitor)):
        notes.append(f"to monitor an unhealthy device, give the request a toleration for the taint {key}")

    nearest_device = nearest(unsatisfied[0]) if unsatisfied else ""
    return NodeOutcome(
        node=now.node,
        state=State.STUCK,
        text=joined("; nearest: ", filter(None, [cause, nearest_device])),
        reasons=replace(now, remedies=[holders.advice(cluster, remedy) for remedy in remedies]),
        fit_failure=fit_failure,
        cause=cause,
        details=details,
        notes=notes,
        permanent=idle is not None,
        unsatisfied_requests=unsatisfied,
    )


def _unsatisfied_admin_requests(wanted: Sequence[ResourceClaim], reasons: NodeReasons) -> list[RequestReasons]:
    """Return the requests with admin access that lack devices."""
    admin_requests = {
        (claim_name(claim), request.name)
        for claim in wanted
        for request in claim.spec.devices.requests or ()
        if request.exactly and request.exactly.admin_access
    }
    return [each for each in reasons.requests if each.missing and (each.claim, each.request) in admin_requests]


def _health_taints(devices: Sequence[DeviceReasons]) -> set[str]:
    """Return the keys of the taints with which Dragoman marks these devices as unhealthy, and that stop the request."""
    keys = set()
    for device in devices:
        driver, _, _ = device.device
        taints = {finding.data["taint"].get("key") for finding in device.findings if finding.check is Check.TAINT}
        if not device.foreign:
            keys |= taints & {f"{driver}/unhealthy"}
    return keys


def _unsatisfied_requests(reasons: NodeReasons) -> list[RequestReasons]:
    """Return the requests that lack devices. If some are known to conflict, return only those."""
    if reasons.everywhere:
        return []  # an error has aborted the search

    unsatisfied = [request for request in reasons.requests if request.missing]
    if not reasons.conflict or not reasons.conflict.requests:
        return unsatisfied
    # A conflict names whole requests, so cut off the subrequest in a name such as "nic/fast".
    conflicting = {(request.claim, request.request) for request in reasons.conflict.requests}
    return [request for request in unsatisfied if (request.claim, request.request.partition("/")[0]) in conflicting]


def _no_match(requests: list[RequestReasons]) -> str:
    """Return the start of the reason if selectors alone reject every device, and otherwise ""."""
    causes = {check for request in requests for check in request.causes}
    only_selectors = bool(causes) and causes <= {Check.CLASS_SELECTOR, Check.REQUEST_SELECTOR}
    if not only_selectors or any(request.fits for request in requests):
        return ""
    return f"no device matches the selector of the {'request' if Check.REQUEST_SELECTOR in causes else 'class'}: "


def _holders(device: DeviceReasons) -> Iterator[str]:
    return (holder["claim"] for finding in device.findings for holder in finding.data.get("holders", ()))


def _device(cluster: ClusterState, device: DeviceReasons) -> str:
    findings = "; ".join(" ".join(finding.text.split()) for finding in device.ranked)
    values = ", ".join(dict.fromkeys(_compared_values(cluster, device)))
    return Phrase(path(*device.device), f": {findings}", f" (it has {values})" if values else "")


def _compared_values(cluster: ClusterState, device: DeviceReasons) -> Iterator[str]:
    """Yield the device's attributes and capacities that a failed selector mentions."""
    words = {word for finding in device.findings for word in re.findall(r"\w+", finding.data.get("expression", ""))}
    driver, pool, name = device.device
    slices = cluster.slices_of(DeviceResult(driver=driver, pool=pool, device=name)) if words else []
    for spec in (listed for slice_ in slices for listed in slice_.spec.devices or () if listed.name == name):
        for key, value in (*(spec.attributes or {}).items(), *(spec.capacity or {}).items()):
            if key.rpartition("/")[2] in words:
                # An attribute or a capacity is an object whose first field, such as "string", has the value.
                plain = next(iter(to_json(value).values()), 0)
                yield f"{key} = {encode(plain).decode()}"
