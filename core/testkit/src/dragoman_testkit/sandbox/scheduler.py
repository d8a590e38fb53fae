"""A scheduler for the sandbox's single node. It allocates claims with the allocator library, in the fake API server."""

from collections import Counter
from collections.abc import Iterator, Sequence
from dataclasses import dataclass, field
from http import HTTPStatus

from dragoman_allocator.allocation import Allocator, Check, DeviceId
from dragoman_allocator.decode import decode, to_json
from dragoman_allocator.errors import AllocationFailed, InvalidInput
from dragoman_allocator.objects import (
    DeviceClass,
    Metadata,
    Node,
    ResourceClaim,
    ResourceSlice,
    Struct,
)
from dragoman_hookspecs import DragomanError, JsonObject
from dragoman_testkit.sandbox.apiserver import ApiServer, StatusError


class Unschedulable(DragomanError):
    """The pod cannot run on this node now."""


class Scheduler:
    """Allocates the claims of pods and reserves them."""

    def __init__(self, api: ApiServer, node_name: str) -> None:
        self._api = api
        self._node = node_name

    def schedule(self, pod: JsonObject, claims: Sequence[JsonObject]) -> None:
        """Allocate and reserve the claims for the pod: all of them, or none. Raises ``Unschedulable``.

        That is also raised, with the claims allocated, while a device's binding conditions are not all true.
        """
        for name, count in Counter(claim["metadata"]["name"] for claim in claims).items():
            if count > 1:  # Kubernetes' scheduler tries to reserve it twice, and fails.
                raise Unschedulable(f"the pod lists claim {name} more than once")

        is_bound = bool(pod.get("spec", {}).get("nodeName"))
        if not is_bound:
            claims = [self._deallocate(claim) if _has_failed_binding(claim) else claim for claim in claims]

        unallocated = [claim for claim in claims if not _allocation(claim)]
        new_allocations = iter(self._allocations(unallocated))
        chosen = [(claim, _allocation(claim) or next(new_allocations)) for claim in claims]

        consumer = {"resource": "pods", "name": pod["metadata"]["name"], "uid": pod["metadata"]["uid"]}
        unmet = []
        for claim, allocation in chosen:
            status = dict(claim.get("status") or {})
            reserved = list(status.get("reservedFor") or ())
            if all(other["uid"] != consumer["uid"] for other in reserved):
                reserved.append(consumer)
            wanted = {**claim, "status": {**status, "allocation": allocation, "reservedFor": reserved}}
            if wanted != claim:
                self._store_status(wanted)
            unmet += _unmet_conditions(wanted)

        if unmet and not is_bound:
            raise Unschedulable(f"waiting for a controller to set {', '.join(unmet)} in the claim's status")

    def check(self, claims: Sequence[JsonObject]) -> None:
        """Raise ``Unschedulable`` unless the unallocated ones of these claims fit together. They need not be stored."""
        self._allocations([claim for claim in claims if not _allocation(claim)])

    def _store_status(self, claim: JsonObject) -> None:
        try:
            self._api.update_status(claim)
        except StatusError as error:
            # The allocator does not know all limits of the API, such as that for config entries.
            if error.code != HTTPStatus.UNPROCESSABLE_ENTITY:
                raise
            raise Unschedulable(f"the API server refuses the allocation: {error}") from error

    def _deallocate(self, claim: JsonObject) -> JsonObject:
        return self._api.update_status({**claim, "status": {}})

    def _allocations(self, wanted: Sequence[JsonObject]) -> list[JsonObject]:
        if not wanted:
            return []
        try:
            return self._allocate(wanted, self._api.stored("resourceclaims"))
        except Unschedulable:
            # If the claims would not fit even with every device free, raise that reason instead.
            self._allocate(wanted, ())
            raise

    def _allocate(self, wanted: Sequence[JsonObject], holders: Sequence[JsonObject]) -> list[JsonObject]:
        """Allocate the ``wanted`` claims from the devices that the claims in ``holders`` leave free."""
        rejections = _Rejections(
            [f"claim {claim['metadata']['namespace']}/{claim['metadata']['name']}" for claim in wanted]
        )
        try:
            outcome = self._allocator(holders).allocate(
                [decode(ResourceClaim, claim) for claim in wanted], self._this_node(), rejections
            )
        except (AllocationFailed, InvalidInput) as error:
            names_claim = isinstance(error, AllocationFailed) and error.reason.claim is not None
            raise Unschedulable(str(error) if names_claim else f"{', '.join(rejections.claims)}: {error}") from error

        if outcome.results is None:
            raise Unschedulable(str(rejections))
        return [to_json(result) for result in outcome.results]

    def _allocator(self, holders: Sequence[JsonObject]) -> Allocator:
        return Allocator(
            self._all("resourceslices", ResourceSlice),
            self._all("deviceclasses", DeviceClass),
            allocated_claims=[decode(ResourceClaim, claim) for claim in holders],
        )

    def _all[T: Struct](self, resource: str, kind: type[T]) -> list[T]:
        return [decode(kind, obj) for obj in self._api.stored(resource)]

    def _this_node(self) -> Node:
        try:
            return decode(Node, self._api.get("nodes", self._node))
        except StatusError:
            return Node(metadata=Metadata(name=self._node))


@dataclass(slots=True)
class _Rejections:
    """Collects why devices were rejected, for the message of ``Unschedulable``.

    The allocator calls this object for each rejection. Only the last check that rejected a device is counted.
    """

    claims: Sequence[str]
    """The claims' names, in the order in which the allocator numbers them."""
    _rejected: dict[tuple[int, str], dict[DeviceId, Check]] = field(default_factory=dict)

    def __call__(self, claim: int, request: str, device: DeviceId, check: Check) -> None:
        self._rejected.setdefault((claim, request), {})[device] = check

    def __str__(self) -> str:
        reasons = [
            f"{self.claims[claim]}: request {request}: {len(devices)} device(s) rejected ({_counted(devices)})"
            for (claim, request), devices in sorted(self._rejected.items())
        ]
        return "; ".join(reasons) or f"{', '.join(self.claims)}: this node has no device, or its pools are not complete"


def _counted(devices: dict[DeviceId, Check]) -> str:
    return ", ".join(f"{check.value}: {count}" for check, count in Counter(devices.values()).most_common())


def _allocation(claim: JsonObject) -> JsonObject | None:
    allocation: JsonObject | None = (claim.get("status") or {}).get("allocation")
    return allocation


def _true_conditions(claim: JsonObject) -> Iterator[tuple[JsonObject, set[str]]]:
    """Yield each allocation result with the conditions that are true in its device's status."""
    for result in (_allocation(claim) or {}).get("devices", {}).get("results", ()):
        entries = claim["status"].get("devices") or ()
        own = (entry for entry in entries if all(entry[key] == result[key] for key in ("driver", "pool", "device")))
        conditions = (condition for entry in own for condition in entry.get("conditions") or ())
        yield result, {condition["type"] for condition in conditions if condition["status"] == "True"}


def _unmet_conditions(claim: JsonObject) -> list[str]:
    return [
        f"binding condition {condition} of device {result['device']}"
        for result, met in _true_conditions(claim)
        for condition in result.get("bindingConditions") or ()
        if condition not in met
    ]


def _has_failed_binding(claim: JsonObject) -> bool:
    """Return whether a binding failure condition is true, and no other pod has the claim."""
    if len((claim.get("status") or {}).get("reservedFor") or ()) > 1:
        return False
    return any(
        met.intersection(result.get("bindingFailureConditions") or ()) for result, met in _true_conditions(claim)
    )
