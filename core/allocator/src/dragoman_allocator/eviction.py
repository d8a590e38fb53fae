"""Predict which pods are evicted by NoExecute taints on their devices, and when.

This mirrors Kubernetes' device taint eviction controller (KEP-5055). Index the cluster's taints in ``Taints``, then ask
for the ``evictions`` of pods or the ``causes`` of one claim.
"""

from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass
from datetime import UTC, datetime, timedelta
from typing import Final

from dragoman_allocator import times
from dragoman_allocator.accounting import Claims
from dragoman_allocator.allocation.taints import tolerates
from dragoman_allocator.amounts import wrap64
from dragoman_allocator.features import Features
from dragoman_allocator.objects import (
    DeviceResult,
    DeviceTaint,
    DeviceTaintRule,
    DeviceToleration,
    Pod,
    ResourceClaim,
)
from dragoman_allocator.pool_status.lean import AnySlice

NO_EXECUTE: Final = "NoExecute"
_AT_ONCE: Final = datetime.min.replace(tzinfo=UTC)
_NEVER: Final = datetime.max.replace(tzinfo=UTC)
"""These two stand for an eviction without a time, and for none at all, so that both sort among real times."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Cause:
    """A cause of eviction: a taint on an allocated device that the device's claim does not tolerate indefinitely."""

    claim: str
    driver: str
    pool: str
    device: str
    taint: DeviceTaint
    rule: str
    """The name of the DeviceTaintRule that sets the taint, or "" if the driver does."""
    at: datetime | None
    """The eviction time: the taint's time plus ``tolerationSeconds``. None if unknown."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Eviction:
    """The eviction of a running pod, with all its causes."""

    namespace: str
    name: str
    uid: str
    at: datetime | None
    """When the pod is evicted. None means immediately."""
    causes: tuple[Cause, ...]


class Taints:
    """An index of NoExecute taints by device, from the newest slices of each pool and from rules with a selector."""

    def __init__(
        self, slices: Iterable[AnySlice], rules: Sequence[DeviceTaintRule], features: Features | None = None
    ) -> None:
        # Before 1.38, a toleration without an effect lets a pod be scheduled but does not prevent its eviction.
        since_1_38 = features is not None and features.since("1.38")
        self.tolerating = (NO_EXECUTE, "") if since_1_38 else (NO_EXECUTE,)
        """The effects that a toleration may have in order to delay or prevent an eviction."""
        self._rules = [rule for rule in rules if rule.spec.taint.effect == NO_EXECUTE and rule.spec.device_selector]
        self._devices: dict[tuple[str, str, str], list[DeviceTaint]] = {}
        for resource_slice in _newest(slices):
            for device in resource_slice.spec.devices or ():
                taints = [taint for taint in device.taints or () if taint.effect == NO_EXECUTE]
                self._devices.setdefault(
                    (resource_slice.spec.driver, resource_slice.spec.pool.name, device.name), taints
                )

    def of(self, result: DeviceResult) -> Iterator[tuple[str, DeviceTaint]]:
        """Yield the taints of an allocated device as (rule name, taint). The name is "" for the driver's own taints."""
        for taint in self._devices.get((result.driver, result.pool, result.device), ()):
            yield "", taint
        for rule in self._rules:
            selector = rule.spec.device_selector
            if (
                selector is not None
                and selector.driver in (None, result.driver)
                and selector.pool in (None, result.pool)
                and selector.device in (None, result.device)
            ):
                yield rule.metadata.name, rule.spec.taint


def causes(claim: ResourceClaim, taints: Taints) -> tuple[Cause, ...]:
    """Return the taints that evict a claim's pods; none if it is unallocated or tolerates them all."""
    allocation = claim.status.allocation
    if not allocation:
        return ()

    claim_causes = []
    for result in allocation.devices.results or ():
        for rule, taint in taints.of(result):
            when = _when(taint, result.tolerations or (), taints.tolerating)
            if when is _NEVER:
                continue
            cause = Cause(
                claim=claim.metadata.name,
                driver=result.driver,
                pool=result.pool,
                device=result.device,
                taint=taint,
                rule=rule,
                at=None if when is _AT_ONCE else when,
            )
            claim_causes.append(cause)
    return tuple(claim_causes)


def evictions(pods: Iterable[Pod], claims: Claims, taints: Taints) -> list[Eviction]:
    """Return the evictions, earliest first. Only bound pods that hold a reservation are considered."""
    unordered = [eviction for pod in pods if (eviction := _eviction(pod, claims, taints)) is not None]
    return sorted(unordered, key=lambda eviction: (eviction.at or _AT_ONCE, eviction.namespace, eviction.name))


def _eviction(pod: Pod, claims: Claims, taints: Taints) -> Eviction | None:
    if not pod.spec.node_name:
        return None
    pod_causes = tuple(cause for claim in claims.reserved_for(pod) for cause in causes(claim, taints))
    if not pod_causes:
        return None

    earliest = min(cause.at or _AT_ONCE for cause in pod_causes)
    metadata = pod.metadata
    return Eviction(
        namespace=metadata.namespace,
        name=metadata.name,
        uid=metadata.uid,
        at=None if earliest is _AT_ONCE else earliest,
        causes=pod_causes,
    )


def _when(taint: DeviceTaint, tolerations: Iterable[DeviceToleration], effects: Sequence[str]) -> datetime:
    """Return when a taint evicts, or ``_NEVER`` if it is tolerated indefinitely.

    Only tolerations with one of ``effects`` count. One without a time limit wins, and otherwise the shortest does.
    Return ``_AT_ONCE`` if the taint does not say when it was added.
    """
    seconds = None
    for toleration in tolerations:
        if toleration.effect not in effects or not tolerates(toleration, taint):
            continue
        if toleration.toleration_seconds is None:
            return _NEVER
        limit = max(toleration.toleration_seconds, 0)
        seconds = limit if seconds is None else min(seconds, limit)

    if taint.time_added is None:
        return _AT_ONCE
    # The controller counts nanoseconds in 64 bits, so some ten-digit numbers of seconds wrap around and evict at once.
    delay = timedelta(microseconds=wrap64((seconds or 0) * 10**9) // 1000)
    try:
        return times.parse(taint.time_added) + delay
    except OverflowError:
        return _NEVER if delay > timedelta() else _AT_ONCE


def _newest(slices: Iterable[AnySlice]) -> list[AnySlice]:
    """Return the slices that belong to the newest generation of their pool."""
    all_slices = list(slices)
    generations: dict[tuple[str, str], int] = {}
    for resource_slice in all_slices:
        spec = resource_slice.spec
        key = spec.driver, spec.pool.name
        generations[key] = max(generations.get(key, spec.pool.generation), spec.pool.generation)

    newest = []
    for resource_slice in all_slices:
        spec = resource_slice.spec
        if spec.pool.generation == generations[spec.driver, spec.pool.name]:
            newest.append(resource_slice)
    return newest
