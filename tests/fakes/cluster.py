"""In-memory fakes of the cluster: claims, status, events and pod resources."""

import json
from collections.abc import Sequence
from dataclasses import replace

from dragoman.model.claims.claim import Claim, ClaimRef, NodeClaimsRead, PodDevice, StatusEntry
from dragoman.model.claims.closed_vlans import MayTag
from dragoman.model.claims.forwarding import MayRoute
from dragoman.model.claims.sandboxes import PodRef
from dragoman.model.claims.status import ClaimStatus, Event, WrittenClaim
from dragoman.model.errors import ClaimNotFound, ClaimReplaced, Unavailable
from dragoman_hookspecs import JsonObject


class MemoryClaims:
    """Implements ``ClaimSource`` and ``NodeClaims``.

    ``reads`` counts the reads of one claim, ``away`` makes every read fail with ``Unavailable``. ``unreadable`` are the
    names of claims that ``of_node`` cannot read.
    """

    def __init__(self, *claims: Claim) -> None:
        self._claims = {(claim.namespace, claim.name): claim for claim in claims}
        self.pods: dict[str, set[str] | None] = {}
        """The names of the claims that pods name, by pod name; None for a pod that is gone."""
        self.pods_away = False
        """Makes only ``of_pod`` fail."""
        self.reads = 0
        self.away = False
        self.unreadable: set[str] = set()
        self.drivers: set[str] = set()
        self.labels: dict[str, str] = {}
        self.classes: dict[str, list[JsonObject]] = {}
        """The parameters of each DeviceClass's entries."""
        self.class_reads = 0
        self.classes_away = False
        self.tagging: dict[str, MayTag] = {}

    def put(self, claim: Claim) -> None:
        """Create or replace a claim."""
        self._claims[claim.namespace, claim.name] = claim

    def delete(self, ref: ClaimRef) -> None:
        """Delete a claim."""
        self._claims.pop((ref.namespace, ref.name), None)

    async def read(self, ref: ClaimRef) -> Claim:
        """Read a claim."""
        self.reads += 1
        if self.away:
            raise Unavailable(f"{ref} cannot be read: the API server does not answer")
        claim = self._claims.get((ref.namespace, ref.name))
        if claim is None:
            raise ClaimNotFound(f"{ref} does not exist")
        if claim.uid != ref.uid:
            raise ClaimReplaced(f"{ref} was replaced: its uid is {claim.uid}, asked for was {ref.uid}")
        return claim

    async def has_driver(self, name: str) -> bool:
        """Return whether the name is in ``drivers``."""
        return name in self.drivers

    async def namespace_labels(self, name: str) -> dict[str, str]:
        """Return ``labels``, for any namespace."""
        if self.away:
            raise Unavailable(f"namespace {name} cannot be read: the API server does not answer")
        return self.labels

    async def class_parameters(self, name: str, driver: str) -> list[JsonObject]:
        """Return the class's item of ``classes``, for any driver."""
        self.class_reads += 1
        if self.away or self.classes_away:
            raise Unavailable(f"class {name} cannot be read: the API server does not answer")
        return self.classes.get(name, [])

    async def of_node(self) -> NodeClaimsRead:
        """Read all claims: all of them are of pods of this node."""
        if self.away:
            raise Unavailable("the pods of this node cannot be listed: the API server does not answer")
        readable = tuple(claim for claim in self._claims.values() if claim.name not in self.unreadable)
        unreadable = tuple(f"{c.ref} cannot be read" for c in self._claims.values() if c.name in self.unreadable)
        return NodeClaimsRead(claims=readable, unreadable=unreadable)

    async def of_pod(self, ref: PodRef) -> set[str] | None:
        """Return the pod's entry of ``pods``."""
        if self.away or self.pods_away:
            raise Unavailable(f"pod {ref.name} cannot be read: the API server does not answer")
        return self.pods.get(ref.name, set())

    async def may_route(self, ref: PodRef) -> MayRoute:
        """Allow nothing: these pods have no spec."""
        return MayRoute()

    async def may_tag(self, ref: PodRef) -> MayTag:
        """Return what ``tagging`` has for the pod."""
        await self.of_pod(ref)
        return self.tagging.get(ref.name, MayTag.NO)

    async def watch_pods(self) -> None:
        """Return at once: ``of_pod`` needs no watch."""

    def apply(self, status: ClaimStatus) -> WrittenClaim | None:
        """Take the entries of one driver, as the API server does; they are JSON from here on."""
        claim = self._claims.get((status.claim.namespace, status.claim.name))
        if claim is None or claim.uid != status.claim.uid:
            return None
        entries = tuple(
            StatusEntry(
                driver=device.driver,
                pool=device.pool,
                device=device.device,
                share_id=device.share_id,
                data=json.loads(json.dumps(device.data)),
            )
            for device in status.devices
        )
        self.put(replace(claim, entries=entries))
        drivers = {result.driver for result in claim.results or ()}
        return WrittenClaim(revision=1, has_other_drivers=len(drivers) > 1)


class MemoryStatus:
    """Implements ``ClaimStatusSink``; ``writes`` holds all, ``errors`` are raised one by one by the next writes.

    What is written becomes part of ``claims`` if they are given.
    """

    def __init__(self, claims: MemoryClaims | None = None) -> None:
        self.writes: list[ClaimStatus] = []
        self.errors: list[Exception] = []
        self._claims = claims

    async def write(self, status: ClaimStatus) -> WrittenClaim | None:
        """Record a status, or raise the next of ``errors``."""
        if self.errors:
            raise self.errors.pop(0)
        self.writes.append(status)
        return self._claims.apply(status) if self._claims is not None else None

    def last(self, claim_uid: str) -> ClaimStatus | None:
        """Return the status that was written last for a claim."""
        return next((status for status in reversed(self.writes) if status.claim.uid == claim_uid), None)


class MemoryEvents:
    """Implements ``EventSink``."""

    def __init__(self) -> None:
        self.events: list[Event] = []

    def enqueue(self, event: Event) -> None:
        """Record an event."""
        self.events.append(event)


class MemoryPodResources:
    """Implements ``PodResources``; ``asked`` lists the pods that were asked for."""

    def __init__(self) -> None:
        self.pods: dict[tuple[str, str], list[PodDevice]] = {}
        self.asked: list[tuple[str, str]] = []
        self.away = False

    async def devices_of(self, namespace: str, pod: str) -> Sequence[PodDevice]:
        """List the devices of a pod."""
        self.asked.append((namespace, pod))
        if self.away:
            raise Unavailable("the pod-resources socket does not answer")
        return self.pods.get((namespace, pod), [])
