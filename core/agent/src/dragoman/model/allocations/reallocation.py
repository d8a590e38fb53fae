"""Compares a claim's present allocation with the rows that were prepared for it.

A pod that is deleted without a grace period frees its claim while its containers still run, and the scheduler may
allocate that claim anew for the successor. The kubelet keeps its cached answer, and makes no new prepare call. With
rows for ``eth1``, share ``a`` and ``mtu: 1400``:

    the claim has now               result
    eth1, share b, mtu: 1400        no difference; the row notes share b
    eth1, share b, mtu: 1300        the parameters differ
    eth2, share b, mtu: 1400        the devices differ
"""

import hashlib
from collections.abc import Sequence
from dataclasses import replace

import msgspec

from dragoman.model.allocations.records import AllocationRow, joined_requests
from dragoman.model.claims.claim import AllocationResult, Claim, base_request
from dragoman_kit import titles


def digest(claim: Claim, driver: str) -> str:
    """Return a digest of the driver's devices and their configuration, as the API server has them.

    It is stored, so its input must never change. It leaves out what varies between equal allocations: share IDs, the
    order of the devices, and whether the scheduler lists the requests of an entry that applies to all.
    """
    devices = []
    for result in claim.results_of(driver):
        requests = {result.request, base_request(result.request)}
        config = [
            (entry.source, entry.parameters)
            for entry in claim.config
            if entry.driver == driver and (not entry.requests or requests.intersection(entry.requests))
        ]
        device = result.request, result.pool, result.device, result.admin_access, result.consumed_capacity, config
        devices.append(msgspec.json.encode(device, order="sorted"))
    return hashlib.sha256(b"\n".join(sorted(devices))).hexdigest()[:32]


def results_of(claim: Claim, rows: Sequence[AllocationRow]) -> list[AllocationResult | None]:
    """Return for each row the result by which the claim has its device now, under whichever share ID.

    Before Kubernetes 1.36, one request can get several shares of one device. Each result then goes to only one row: to
    the one that was prepared with its ID, else to the one that has noted its ID, else to the first that has none.
    """
    unmatched = list(claim.results_of(rows[0].key.driver)) if rows else []
    matched: list[AllocationResult | None] = [None] * len(rows)
    for share_ids in ([row.key.share_id for row in rows], [row.share_id for row in rows], [None] * len(rows)):
        for index, (row, share_id) in enumerate(zip(rows, share_ids, strict=True)):
            fitting = (each for each in unmatched if _is_for(each, row) and share_id in (None, each.share_id or ""))
            if matched[index] is None and (result := next(fitting, None)):
                matched[index] = result
                unmatched.remove(result)
    return matched


def has_device(claim: Claim, row: AllocationRow) -> bool:
    """Return whether the claim still has the row's device, under whichever share ID."""
    return any(_is_for(result, row) for result in claim.results_of(row.key.driver))


def has_repeated_share(rows: Sequence[AllocationRow]) -> bool:
    """Return whether two rows have one share ID, as 0.1.7 stored them for two shares of a device in one request."""
    shares = [(row.key.device, row.share_id) for row in rows if row.share_id]
    return len(set(shares)) < len(shares)


def difference(claim: Claim, rows: Sequence[AllocationRow]) -> str:
    """Return how the claim's allocation differs from that of its rows, or "" if at most share IDs differ."""
    if not rows:
        return ""

    driver = rows[0].key.driver
    joined = joined_requests(rows)
    results = [result for result in claim.results_of(driver) if result.request not in joined]
    if len(results) != len(rows) or not all(results_of(claim, rows)):
        now = titles.devices((result.device, result.network_name) for result in results) or "no device"
        before = titles.devices((row.key.device, row.network_name) for row in rows)
        if now == before and {result.device for result in results} != {row.key.device for row in rows}:
            return f"it was prepared with an earlier version of {before}"
        return f"it has {now} now, but was prepared with {before}" + (" for other requests" if now == before else "")
    if rows[0].allocation_digest not in ("", digest(claim, driver)):
        return "its parameters or capacities differ from those that it was prepared with"
    return ""


def with_present_shares(claim: Claim, rows: Sequence[AllocationRow]) -> list[AllocationRow]:
    """Return the rows with the share IDs that the claim has for their devices now."""
    updated = []
    for row, result in zip(rows, results_of(claim, rows), strict=True):
        share_id = (result.share_id or "") if result else row.share_id
        updated.append(replace(row, new_share_id="" if share_id == row.key.share_id else share_id))
    return updated


def lacks_entries(claim: Claim, rows: Sequence[AllocationRow]) -> bool:
    """Return whether the claim's status lacks the entry of a prepared device that the claim still has."""
    entries = {(entry.driver, entry.pool, entry.device, entry.share_id) for entry in claim.entries if entry.data}
    results = filter(None, results_of(claim, rows))
    return any((result.driver, result.pool, result.device, result.share_id) not in entries for result in results)


def _is_for(result: AllocationResult, row: AllocationRow) -> bool:
    key = row.key
    wanted = key.request, key.pool, key.device, bool(key.share_id)
    return (result.request, result.pool, result.device, bool(result.share_id)) == wanted
