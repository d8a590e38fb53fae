"""The fake kubelet's DRA manager, which calls the drivers to prepare and unprepare claims as pods start and end.

Several pods can use one claim. The *cache*, which is saved to a file, has an *entry* for each claim in use, with its
pods and with the devices of each driver. A claim is prepared for its first pod, and unprepared after its last. Each
driver gets one call for all of a pod's claims. An *instance* is one registered process of a driver.
"""

import asyncio
from collections.abc import Iterator, Mapping, Sequence
from pathlib import Path
from typing import Any, Final

import grpc

from dragoman.kubelet._proto import dra_v1_pb2
from dragoman.model.claims.claim import ClaimRef, PreparedDevice
from dragoman_testkit.sandbox.kubelet.cache import ClaimCache, Entry
from dragoman_testkit.sandbox.kubelet.drivers import Drivers, Instance
from dragoman_testkit.sandbox.kubelet.pods import ClaimReader, PodSpec, PrepareFailed, Timings, UnprepareFailed

PREPARE: Final = "NodePrepareResources"
UNPREPARE: Final = "NodeUnprepareResources"


class Claims:
    """Prepares and unprepares the claims of pods."""

    def __init__(self, path: Path, drivers: Drivers, read: ClaimReader, timings: Timings) -> None:
        self.cache = ClaimCache(path)
        self.calls: list[tuple[str, str, tuple[str, ...]]] = []
        """The driver, method and claim UIDs of each call so far."""
        self._drivers = drivers
        self._read = read
        self._timings = timings

    async def prepare(self, pod: PodSpec) -> None:
        """Check all of the pod's claims, and then prepare those that need it. Raises ``PrepareFailed``."""
        checked = [(ref, await self._check(pod, ref)) for _, ref in pod.claims]
        # Save the entries before any driver is called, so that a claim which is only partly prepared is unprepared too.
        entries = [self.cache.add(ref, dict.fromkeys(drivers), pod.uid) for ref, drivers in checked]
        self.cache.save()

        batch = [entry for entry in entries if not entry.prepared]
        for driver, of_driver in _by_driver(batch):
            await self._prepare(driver, of_driver)
        for entry in batch:
            entry.prepared = True
        self.cache.save()

    async def unprepare(self, pod: PodSpec) -> None:
        """Unprepare the claims that no other pod uses, after the pod has stopped. Raises ``UnprepareFailed``."""
        batch = []
        for ref in dict.fromkeys(ref for _, ref in pod.claims):
            entry = self.cache.get(ref)
            if entry is None or entry.ref.uid != ref.uid or pod.uid not in entry.pods:
                continue
            if entry.pods == {pod.uid}:
                entry.unpreparing = True
                batch.append(entry)
            else:
                entry.pods.discard(pod.uid)

        for driver, of_driver in _by_driver(batch):
            await self._unprepare(driver, of_driver)
        for entry in batch:
            self.cache.remove(entry)
        self.cache.save()

    async def _check(self, pod: PodSpec, ref: ClaimRef) -> list[str]:
        """Return the drivers of the claim. Raises ``PrepareFailed`` unless the pod may use the claim now."""
        claim = await self._read(ref.namespace, ref.name)
        if claim is None:
            raise PrepareFailed(f"{ref}: not found")
        if claim["metadata"]["uid"] != ref.uid:
            raise PrepareFailed(f"{ref}: it has another UID, {claim['metadata']['uid']}")

        status = claim.get("status") or {}
        # The claim must be reserved for the pod, or for the pod's group.
        reserved_for = {consumer["uid"] for consumer in status.get("reservedFor") or ()}
        if pod.uid not in reserved_for and pod.group_uid not in reserved_for:
            raise PrepareFailed(
                f"pod {pod.name} ({pod.uid}) is not allowed to use ResourceClaim {ref.name} ({ref.uid})"
            )
        if not status.get("allocation"):
            raise PrepareFailed(f"{ref}: it is not allocated")

        drivers = _drivers_of(status["allocation"])
        for driver in drivers:
            self._instance(driver, PrepareFailed)  # Raises if the driver is not registered.

        cached = self.cache.get(ref)
        if cached and cached.ref.uid != ref.uid:
            raise PrepareFailed(f"{ref}: an older claim of that name, {cached.ref.uid}, is still in use")
        if cached and cached.unpreparing:
            raise PrepareFailed(f"{ref}: it is being unprepared")
        return drivers

    async def _prepare(self, driver: str, entries: Sequence[Entry]) -> None:
        results = await self._call(driver, PREPARE, entries, PrepareFailed)
        for entry in entries:
            if entry.ref.uid in results:
                entry.drivers[driver] = [_device(device) for device in results[entry.ref.uid].devices]
        _check_count(entries, results, PrepareFailed)

    async def _unprepare(self, driver: str, entries: Sequence[Entry]) -> None:
        results = await self._call(driver, UNPREPARE, entries, UnprepareFailed)
        _check_count(entries, results, UnprepareFailed)

    async def _call(
        self, driver: str, method: str, entries: Sequence[Entry], failure: type[Exception]
    ) -> Mapping[str, Any]:
        """Call a driver, and return its results by claim UID. Raises ``failure`` for any error."""
        instance = self._instance(driver, failure)
        claims = [
            dra_v1_pb2.Claim(uid=entry.ref.uid, namespace=entry.ref.namespace, name=entry.ref.name) for entry in entries
        ]
        self.calls.append((driver, method, tuple(claim.uid for claim in claims)))
        request = getattr(dra_v1_pb2, f"{method}Request")(claims=claims)

        try:
            results: Mapping[str, Any] = (await instance.call(method, request, self._timings.call)).claims
        except grpc.aio.AioRpcError as error:
            raise failure(f"{driver}: {method}: {error.code().name}: {error.details()}") from error
        except asyncio.CancelledError as error:
            # A call also ends like this if its connection is closed because the driver was deregistered. Pass the error
            # on only if this task itself is being cancelled.
            task = asyncio.current_task()
            if task is None or task.cancelling():
                raise
            raise failure(f"{driver}: {method}: CANCELLED: the driver was deregistered") from error

        refs = {entry.ref.uid: entry.ref for entry in entries}
        for uid, result in results.items():
            if uid not in refs:
                raise failure(f"{driver}: {method} answered for an unknown claim UID {uid}")
            if result.error:
                raise failure(f"{driver}: {method} of {refs[uid]}: {result.error}")
        return results

    def _instance(self, driver: str, failure: type[Exception]) -> Instance:
        instance = self._drivers.pick(driver)
        if instance is None:
            raise failure(f"driver {driver} is not registered")
        return instance


def _by_driver(entries: Sequence[Entry]) -> Iterator[tuple[str, list[Entry]]]:
    """Yield each driver, in the order of their names, with the entries of the claims that have its devices."""
    drivers: set[str] = set()
    for entry in entries:
        drivers.update(entry.drivers)
    for driver in sorted(drivers):
        yield driver, [entry for entry in entries if driver in entry.drivers]


def _check_count(entries: Sequence[Entry], results: Mapping[str, Any], failure: type[Exception]) -> None:
    # The kubelet counts entries of the request, so a claim that a pod lists twice counts as skipped.
    if skipped := len(entries) - len(results):
        raise failure(f"the driver skipped {skipped} ResourceClaims")


def _drivers_of(allocation: Mapping[str, Any]) -> list[str]:
    results = (allocation.get("devices") or {}).get("results") or ()
    return list(dict.fromkeys(result["driver"] for result in results))


def _device(message: Any) -> PreparedDevice:
    return PreparedDevice(
        requests=tuple(message.request_names),
        pool=message.pool_name,
        device=message.device_name,
        cdi_device_ids=tuple(message.cdi_device_ids),
        share_id=message.share_id if message.HasField("share_id") else None,
    )
