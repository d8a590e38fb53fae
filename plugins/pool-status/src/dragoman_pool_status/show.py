"""Computes the report of ``dragoman pools`` from a cluster or from manifests, and renders it as a table, JSON or YAML.

It counts the devices of each DRA pool. With ``--holders`` it also lists the claims that hold devices, and when a taint
will evict their pods.

A *holder* is one claim's use of one device. *Partitions* are devices that draw on shared counters of the same hardware
(KEP-4815). The JSON form follows the status of a ResourcePoolStatusRequest, Kubernetes' API for these counts.
"""

import re
from collections.abc import Collection, Iterable, Mapping, Sequence
from dataclasses import dataclass, field
from pathlib import Path
from typing import Any

import msgspec

from dragoman_allocator.errors import InvalidInput
from dragoman_allocator.eviction import Cause, Taints, causes
from dragoman_allocator.objects import PoolStatus
from dragoman_allocator.objects.requests import ShareableSummary
from dragoman_allocator.pool_status import Holder, Selection, describe, holders
from dragoman_allocator.pool_status.gather import PoolKey
from dragoman_allocator.quantity import ratio_text
from dragoman_hookspecs import Connect, DragomanError
from dragoman_kit.commands.manifests import or_files
from dragoman_kit.commands.terminal import printable, table
from dragoman_kit.documents import to_yaml
from dragoman_kit.timestamps import format_time
from dragoman_pool_status import live, manifests
from dragoman_pool_status._usable_shares import usable_shares
from dragoman_pool_status.objects import Objects

type Evictions = Mapping[tuple[str, str, str, str], Cause]
"""The taint that evicts first, by claim (``namespace/name``), driver, pool and device."""


class NoEvictions(DragomanError):
    """Evictions cannot be computed."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Question:
    """The options of the command."""

    files: Sequence[Path] = ()
    kubeconfig: Path | None = None
    context: str | None = None
    request_timeout: float | None = None
    driver: str | None = None
    pool: str | None = None
    partition_attribute: str | None = None
    """The attribute by whose value partitions are grouped, for slices that name none."""
    holders: bool = False


@dataclass(frozen=True, slots=True)
class Report:
    """What ``dragoman pools`` prints."""

    pools: Sequence[PoolStatus]
    """Sorted by driver and name."""
    holders: Sequence[Sequence[Holder]] | None
    """The holders of each pool's devices, in the same order; None unless they were requested."""
    evictions: Evictions = field(default_factory=dict)
    note: str = ""
    """Explains an empty result."""
    stale: Mapping[str, Mapping[str, str]] = field(default_factory=dict)
    """By claim, the state of each pod that it is reserved for but that is no longer active, such as ``finished``."""
    usable: Mapping[PoolKey, ShareableSummary | None] = field(default_factory=dict)
    """For each pool with tainted devices, the summary of its shared devices without those. Only the table uses it."""

    def json(self) -> str:
        """Return the pools in the form of a request's ``status.pools``, with ``holders`` if requested."""
        pools = [msgspec.to_builtins(pool) for pool in self.pools]
        if self.holders:
            for pool, pool_holders in zip(pools, self.holders, strict=True):
                pool["holders"] = [
                    _holder(held) | self._eviction(pool, held) | self._pod_states(held) for held in pool_holders
                ]
        return msgspec.json.format(msgspec.json.encode(pools)).decode()

    def yaml(self) -> str:
        """Return the same as ``json``, in YAML."""
        return to_yaml(msgspec.json.decode(self.json()))

    def table(self) -> str:
        """Return a table of pools, followed by one of holders."""
        columns = ("driver", "pool", "node", "devices", "allocated", "available", "unavailable", "partitions", "shares")
        shares = [self.usable.get((pool.driver, pool.pool_name), pool.shareable_summary) for pool in self.pools]
        lines = list(table((*columns, "fault"), map(_row, self.pools, shares, strict=True), omit_empty=True))
        if any(map(_has_shared_room, shares)):
            lines += ["", "AVAILABLE counts only unused devices. Shared devices still have room: see SHARES."]
        if self.holders is None:
            return "\n".join(lines)

        rows = []
        for pool, pool_holders in zip(self.pools, self.holders, strict=True):
            for held in pool_holders:
                identity = (pool.driver, pool.pool_name, held.device, held.claim, held.request)
                details = _details(held, self.stale.get(held.claim, {}))
                rows.append((*identity, *details, self._eviction_cell(pool, held)))
        header = ("driver", "pool", "device", "claim", "request", "for", "share", "consumed", "admin", "evicted")
        return "\n".join([*lines, "", *table(header, rows, omit_empty=True)])

    def _pod_states(self, held: Holder) -> dict[str, Any]:
        return {"podStates": self.stale[held.claim]} if self.stale.get(held.claim) else {}

    def _eviction_cell(self, pool: PoolStatus, held: Holder) -> str:
        cause = self.evictions.get((held.claim, pool.driver, pool.pool_name, held.device))
        return "" if cause is None else f"{_when(cause)} ({_taint(cause)})"

    def _eviction(self, pool: dict[str, Any], held: Holder) -> dict[str, Any]:
        cause = self.evictions.get((held.claim, pool["driver"], pool["poolName"], held.device))
        return {} if cause is None else {"eviction": {"at": _when(cause), "taint": _taint(cause)}}


def report(question: Question, connect: Connect) -> Report:
    """Read the objects and compute the report. Raises ``DragomanError``."""
    objects = _objects(question, connect)
    selection = Selection(
        driver=question.driver,
        pool_name=question.pool,
        default_partition_type_attribute=question.partition_attribute,
    )
    _, pools = describe(objects.slices, objects.claims, objects.rules, objects.features, selection)
    if not pools:
        drivers = {part.spec.driver for part in objects.slices}
        return Report(pools=(), holders=() if question.holders else None, note=_note(question, drivers))

    usable = usable_shares(objects, pools)
    if not question.holders:
        return Report(pools, holders=None, usable=usable)

    holders_by_pool = holders(objects.whole_claims)
    try:
        evictions = _evictions(objects)
    except InvalidInput as error:
        raise NoEvictions(f"the evictions cannot be described: {error}") from error
    stale = {
        f"{claim.metadata.namespace}/{claim.metadata.name}": objects.stale_consumers(claim)
        for claim in objects.whole_claims
    }
    return Report(
        pools,
        [holders_by_pool.get((pool.driver, pool.pool_name), []) for pool in pools],
        evictions,
        stale=stale,
        usable=usable,
    )


def _evictions(objects: Objects) -> Evictions:
    """Return, for each held device with an eviction, the taint that evicts first."""
    taints = Taints(objects.slices, objects.rules, objects.features)
    first: dict[tuple[str, str, str, str], Cause] = {}
    for claim in objects.whole_claims:
        for cause in causes(claim, taints):
            key = (f"{claim.metadata.namespace}/{cause.claim}", cause.driver, cause.pool, cause.device)
            if key not in first or _evicts_earlier(cause, first[key]):
                first[key] = cause
    return first


def _evicts_earlier(cause: Cause, other: Cause) -> bool:
    """Compare the times of two evictions. A time of None means at once."""
    if other.at is None:
        return False
    return cause.at is None or cause.at < other.at


def _when(cause: Cause) -> str:
    return "at once" if cause.at is None else format_time(cause.at)


def _taint(cause: Cause) -> str:
    taint = cause.taint
    value = f"={taint.value}" if taint.value else ""
    return f"{taint.key}{value}:{taint.effect}" + (f" of rule {cause.rule}" if cause.rule else "")


def _objects(question: Question, connect: Connect) -> Objects:
    if question.files:
        return manifests.read(question.files, holders=question.holders)
    connection_options = question.kubeconfig, question.context, question.request_timeout
    with or_files(lambda: connect(*connection_options)) as cluster:
        return live.read(cluster, holders=question.holders)


def _note(question: Question, drivers: Collection[str]) -> str:
    """Return why no pool matches, with the drivers that have pools."""
    named = f" {question.pool}" if question.pool else ""
    of_driver = f" of driver {question.driver}" if question.driver else ""
    existing = f"pools of {', '.join(sorted(drivers))}" if drivers else "no ResourceSlices at all"
    return printable(f"there is no pool{named}{of_driver}; there are {existing}")


def _row(pool: PoolStatus, usable: ShareableSummary | None) -> Sequence[Any]:
    counts = (pool.total_devices, pool.allocated_devices, pool.available_devices, pool.unavailable_devices)
    return (
        pool.driver,
        pool.pool_name,
        pool.node_name,
        *counts,
        _partitions(pool),
        _shares(pool, usable),
        pool.validation_error,
    )


def _partitions(pool: PoolStatus) -> str:
    return ", ".join(
        f"{partition.type} {partition.allocatable}/{partition.total}" for partition in pool.partition_summary or ()
    )


def _has_shared_room(shared: ShareableSummary | None) -> bool:
    """Return whether some shared device is in use, and so counts as allocated, while every capacity has some left."""
    if shared is None or not shared.partially_available_devices:
        return False
    return all(capacity.available != "0" for capacity in shared.capacity or ())


def _shares(pool: PoolStatus, usable: ShareableSummary | None) -> str:
    """Return the SHARES cell. ``usable`` summarizes the pool's shared devices without the tainted ones."""
    cells = []
    if usable:
        cells.append(f"unused {usable.fully_available_devices}/{_shared_devices(usable)}")
        cells += [
            f"{capacity.name} {ratio_text(capacity.available, capacity.total)} free"
            for capacity in usable.capacity or ()
        ]
    if tainted := _shared_devices(pool.shareable_summary) - _shared_devices(usable):
        cells.append(f"{tainted} tainted not counted")
    return ", ".join(cells)


def _shared_devices(shared: ShareableSummary | None) -> int:
    return shared.fully_available_devices + shared.partially_available_devices if shared else 0


def _details(held: Holder, states: Mapping[str, str]) -> Sequence[str]:
    """Return a holder's cells for the columns FOR, SHARE, CONSUMED and ADMIN."""
    consumed = ", ".join(f"{name} {amount}" for name, amount in sorted(held.consumed_capacity.items()))
    users = [f"{name} ({states[name]})" if name in states else name for name in held.reserved_for]
    return ", ".join(users), held.share_id or "", consumed, "yes" if held.admin_access else ""


def _holder(held: Holder) -> dict[str, Any]:
    """Return a holder as a JSON object with camelCase keys."""
    return {re.sub(r"_(\w)", lambda match: match[1].upper(), key): value for key, value in _members(held)}


def _members(held: Holder) -> Iterable[tuple[str, Any]]:
    """Yield the fields that are set, and ``request`` in any case."""
    for name in ("device", "claim", "request", "share_id", "admin_access", "consumed_capacity", "reserved_for"):
        value = getattr(held, name)
        if value or name == "request":
            yield name, value
