"""Count the devices of DRA pools, and answer a ResourcePoolStatusRequest as kube-controller-manager does.

``describe`` computes one ``PoolStatus`` per pool. ``pool_status`` wraps these in a request's status, and decides what
happens while a pool is *incomplete*, that is, while some of its slices are missing. An incomplete pool has no device
counts. A pool's *views* are two optional summaries. The partition summary counts, by type, the devices that draw from
shared counters. The shareable summary is about the devices that serve several claims at once.

A device is *unavailable* if a taint, of its driver or of a DeviceTaintRule, keeps it from being allocated. Numbers such
as 1.37 are Kubernetes releases, and *upstream* is Kubernetes' own code.
"""

from collections.abc import Iterable, Sequence
from dataclasses import dataclass
from datetime import timedelta
from typing import Final, NamedTuple

from dragoman_allocator import times
from dragoman_allocator.errors import AllocatorError, InvalidInput
from dragoman_allocator.features import Features
from dragoman_allocator.objects import Condition, DeviceTaintRule, PoolStatus, PoolStatusRequest, TaintSelector
from dragoman_allocator.objects.requests import PartitionSummary, PoolStatusRequestStatus, ShareableSummary
from dragoman_allocator.pool_status.gather import PoolSlices, gather
from dragoman_allocator.pool_status.lean import AnyClaim, AnySlice
from dragoman_allocator.pool_status.partitions import partition_summary
from dragoman_allocator.pool_status.shareable import shareable_summary
from dragoman_allocator.pool_status.taints import count_unavailable, effective_selectors, unavailable_names
from dragoman_allocator.pool_status.usage import PoolUsage, usage
from dragoman_allocator.pool_status.views import NoView

DEFAULT_LIMIT: Final = 100
MAX_ERROR: Final = 256
"""The maximum length of ``validationError``, in bytes."""

_WAITING: Final = "WaitingForPools"
_WAIT: Final = timedelta(seconds=15)


class _Views(NamedTuple):
    """A pool's optional summaries, and the error that prevented one of them."""

    partitions: list[PartitionSummary] | None = None
    shareable: ShareableSummary | None = None
    error: str | None = None


class PoolIncomplete(AllocatorError):
    """Slices of a pool are missing, so the controller would write nothing and try again.

    ``status`` is what it would have written, with the pool marked.
    """

    def __init__(self, text: str, status: PoolStatusRequestStatus) -> None:
        super().__init__(text)
        self.status = status


@dataclass(frozen=True, slots=True, kw_only=True)
class Selection:
    """The pools to describe. A field that is None does not restrict them."""

    driver: str | None = None
    pool_name: str | None = None
    limit: int | None = None
    """How many pools are described, in the order of driver and name."""
    default_partition_type_attribute: str | None = None
    """The attribute that names partition types, for pools whose slices declare none."""


def describe(
    slices: Iterable[AnySlice],
    claims: Iterable[AnyClaim],
    rules: Iterable[DeviceTaintRule],
    features: Features,
    selection: Selection,
) -> tuple[int, list[PoolStatus]]:
    """Return the number of pools that were selected, and the status of those within the limit.

    Raises ``InvalidInput`` for a quantity that cannot be read.
    """
    selected = gather(slices, selection.driver, selection.pool_name)
    listed = list(selected.values())[: selection.limit]
    used = usage(claims, {(pool.driver, pool.name) for pool in listed})
    selectors = effective_selectors(rules) if features.on("DRADeviceTaintRules") else []

    statuses = []
    for pool in listed:
        held = used[pool.driver, pool.name]
        if pool.incomplete:
            statuses.append(_incomplete(pool, features))
        elif features.since("1.37"):
            views = _views(pool, held, selection.default_partition_type_attribute, features)
            allocated, unavailable = _taken(pool, held, selectors, features)
            statuses.append(_counted(pool, allocated, unavailable, views))
        else:
            # Before 1.37, every allocation result counts as an allocated device, and taints are ignored.
            statuses.append(_counted(pool, allocated=held.results, unavailable=0, views=_Views()))
    return len(selected), statuses


def pool_status(
    slices: Iterable[AnySlice],
    claims: Iterable[AnyClaim],
    rules: Iterable[DeviceTaintRule],
    request: PoolStatusRequest,
    features: Features,
    now: str,
) -> PoolStatusRequestStatus:
    """Answer a request as the controller of kube-controller-manager does; ``now`` is RFC 3339 in whole seconds.

    From 1.38 on, the first answer about an incomplete pool is the condition ``WaitingForPools``, and 15 seconds later
    the pool is listed with its error. Raises ``PoolIncomplete`` if the controller would write nothing and try again,
    and ``InvalidInput`` for a limit that is out of range.
    """
    spec = request.spec
    if spec.limit is not None and spec.limit < 0:
        raise InvalidInput(f"spec.limit of request {request.metadata.name} is {spec.limit}: it must be 1 to 1000")

    selection = Selection(
        driver=spec.driver,
        pool_name=spec.pool_name,
        limit=DEFAULT_LIMIT if spec.limit is None else spec.limit,
        default_partition_type_attribute=spec.default_partition_type_attribute,
    )
    count, pools = describe(slices, claims, rules, features, selection)
    status = _status(count, pools, "Complete", "CalculationComplete", _message(pools, features), now)
    incomplete = next((pool for pool in pools if pool.total_devices is None), None)  # such a pool has no counts
    if incomplete is None:
        return status

    if features.since("1.38"):
        since = None if request.status is None else waiting_since(request.status)
        if since is None:
            # This is the first answer, so begin to wait.
            return _status(0, [], _WAITING, "PoolsIncomplete", "Waiting for drivers to finish publishing pools", now)
        start_is_unknown = since == ""
        if start_is_unknown or times.parse(now) - times.parse(since) >= _WAIT:
            return status
    raise PoolIncomplete(str(incomplete.validation_error), status)


def waiting_since(status: PoolStatusRequestStatus) -> str | None:
    """Return the time since which the request has waited for pools ("" if unknown), or None if it is not waiting."""
    # Reversed, so that the first condition of each type wins.
    conditions = {condition.type: condition for condition in reversed(status.conditions or ())}
    waiting = conditions.get(_WAITING)
    is_finished = "Complete" in conditions or "Failed" in conditions
    if waiting is None or waiting.status != "True" or is_finished:
        return None
    return waiting.last_transition_time or ""


def _message(pools: list[PoolStatus], features: Features) -> str:
    """Return the message of the condition ``Complete``. Before 1.38, every pool with an error counts as incomplete."""
    with_errors = [pool for pool in pools if pool.validation_error is not None]
    # A pool with an error and with counts is complete, but one of its summaries failed.
    invalid = sum(pool.total_devices is not None for pool in with_errors) if features.since("1.38") else 0
    incomplete = len(with_errors) - invalid

    details = []
    if incomplete:
        details.append(f"{incomplete} incomplete")
    if invalid:
        details.append(f"{invalid} with validation errors")
    message = f"Calculated status for {len(pools)} pools"
    return f"{message} ({', '.join(details)})" if details else message


def failed(message: str, now: str) -> PoolStatusRequestStatus:
    """Return the status for a failed calculation, for instance when claims cannot be listed."""
    return _status(0, [], "Failed", "CalculationFailed", message, now)


def _status(
    count: int, pools: list[PoolStatus], type_: str, reason: str, message: str, now: str
) -> PoolStatusRequestStatus:
    condition = Condition(type=type_, status="True", last_transition_time=now, reason=reason, message=message)
    return PoolStatusRequestStatus(pool_count=count, pools=pools or None, conditions=[condition])


def _incomplete(pool: PoolSlices, features: Features) -> PoolStatus:
    text = f"pool {pool} is incomplete: observed {len(pool.slices)}/{pool.expected} slices"
    prefix = "PoolIncomplete: " if features.since("1.37") else ""
    return PoolStatus(
        driver=pool.driver,
        pool_name=pool.name,
        generation=pool.generation,
        node_name=pool.node_name,
        validation_error=_cut(f"{prefix}{text} at generation {pool.generation}"),
    )


def _taken(
    pool: PoolSlices, held: PoolUsage, selectors: Sequence[TaintSelector], features: Features
) -> tuple[int, int]:
    """Count the allocated and the unavailable devices. ``selectors`` are those of the DeviceTaintRules that block."""
    if not features.since("1.38"):
        # A device that is both allocated and tainted is subtracted twice, as upstream documents it.
        return len(held.devices), count_unavailable(pool, selectors)
    # From 1.38 on, only published devices count as allocated, and an allocated device is not also unavailable.
    published = {device.name for device in pool.devices()}
    return len(held.devices & published), len(set(unavailable_names(pool, selectors)) - held.devices)


def _counted(pool: PoolSlices, allocated: int, unavailable: int, views: _Views) -> PoolStatus:
    total = sum(len(resource_slice.spec.devices or ()) for resource_slice in pool.slices)
    return PoolStatus(
        driver=pool.driver,
        pool_name=pool.name,
        generation=pool.generation,
        resource_slice_count=len(pool.slices),
        total_devices=total,
        allocated_devices=allocated,
        available_devices=max(0, total - allocated - unavailable),
        unavailable_devices=unavailable,
        node_name=pool.node_name,
        validation_error=_cut(views.error) if views.error else None,
        partition_summary=views.partitions,
        shareable_summary=views.shareable,
    )


def _views(pool: PoolSlices, used: PoolUsage, default: str | None, features: Features) -> _Views:
    """Compute both summaries. ``default`` names the partition type's attribute for pools that declare none."""
    partitions: list[PartitionSummary] | None = None
    shareable: ShareableSummary | None = None
    errors = []
    try:
        partitions = partition_summary(pool, used.devices, default, strict=features.since("1.38")) or None
    except (NoView, InvalidInput) as fault:
        errors.append(str(fault))

    try:
        shareable = shareable_summary(pool, used, either_spelling=features.since("1.38"))
    except (NoView, InvalidInput) as fault:
        errors.append(str(fault))

    # An error of either summary clears the partitions. The shareable summary survives an error of the partitions.
    if errors:
        return _Views(partitions=None, shareable=shareable, error=errors[0])
    return _Views(partitions, shareable)


def _cut(text: str) -> str:
    return text.encode()[:MAX_ERROR].decode(errors="replace")
