"""Answer batch lines of kind ``podAllocatable``: try a pod on a node, and report the node resources that it takes.

A *batch line* is one line of input to the command ``dragoman-allocator batch``: a JSON object with one question. The
trial runs the scheduler's steps PreFilter, Filter and Reserve. A claim's devices may take some of the node's cpu or
memory, which is then *charged* to the pod: added to its requests and limits.
"""

from datetime import UTC, datetime
from typing import Final

from dragoman_allocator import accounting
from dragoman_allocator.accounting import Attempt, Status
from dragoman_allocator.accounting.footprint import all_containers
from dragoman_allocator.allocation import Allocator
from dragoman_allocator.batch import timeout
from dragoman_allocator.batch.allocate import cached
from dragoman_allocator.batch.line import Line
from dragoman_allocator.decode import to_json
from dragoman_allocator.errors import InvalidInput
from dragoman_allocator.features import Features
from dragoman_allocator.objects import DeviceClass, DeviceTaintRule, Node, Pod, ResourceClaim, ResourceSlice, Struct
from dragoman_allocator.objects.meta import JsonObject

NOW: Final = datetime(2100, 1, 1, tzinfo=UTC)
"""The current time for every answer. It is so late that any binding timeout with a known start has passed."""


def answer(line: Line) -> JsonObject:
    """Return the status of each scheduling step, the allocations and the amounts. Raises ``InvalidInput``."""
    give_up = timeout.until(timeout.SECONDS)
    features = Features.of(line.get("gates"), line.text("release"))
    claims = line.objects("claims", ResourceClaim)
    all_claims = cached([*claims, *line.objects("allocatedClaims", ResourceClaim)])  # drops repeated names
    classes = line.objects("classes", DeviceClass)
    slices = line.objects("slices", ResourceSlice)
    rules = line.objects("taintRules", DeviceTaintRule)
    cluster = accounting.Cluster(
        claims=accounting.Claims(all_claims),
        classes=classes,
        slices=slices,
        allocator=Allocator(slices, classes, rules, all_claims, features),
        features=features,
        now=NOW,
    )

    # ``complete`` sets missing requests to the limits, as the API server would have done.
    pod = accounting.complete(_required(line, "pod", Pod))
    pods = [accounting.complete(running) for running in line.objects("pods", Pod)]
    attempt = cluster.try_pod(pod, _required(line, "node", Node), pods, give_up=give_up)
    return _steps(attempt) | _allocations(attempt, claims) | _amounts(attempt, pod, features)


def _required[S: Struct](line: Line, name: str, kind: type[S]) -> S:
    value = line.object(name, kind)
    if value is None:
        raise InvalidInput(f"{name} is missing")
    return value


def _steps(attempt: Attempt) -> JsonObject:
    steps = {"preFilter": attempt.pre_filter, "filter": attempt.filter, "reserve": attempt.reserve}
    return {name: _status_json(status) for name, status in steps.items()}


def _status_json(status: Status | None) -> JsonObject | None:
    return None if status is None else {"code": status.code.value, "reasons": list(status.reasons)}


def _allocations(attempt: Attempt, claims: list[ResourceClaim]) -> JsonObject:
    allocations = [attempt.allocations.get(claim.metadata.uid) for claim in claims]
    return {"allocations": [None if allocation is None else to_json(allocation) for allocation in allocations]}


def _amounts(attempt: Attempt, pod: Pod, features: Features) -> JsonObject:
    """Return what the claims add, as the pod's status has it, the pod's totals, and what each container gets."""
    counted = features.on("DRANodeAllocatableResources")
    charged = accounting.charged(pod, attempt.statuses, features)
    containers = all_containers(pod)
    name = "extraNodeAllocatableResources" if features.since("1.38") else "nodeAllocatableResourceClaimStatuses"
    return {
        name: to_json(charged.status).get(name),
        "podRequests": accounting.texts(accounting.pod_requests(charged, claims=counted)),
        "podLimits": accounting.texts(accounting.pod_limits(charged, claims=counted, features=features)),
        "containers": {
            container.name: accounting.texts(accounting.container_claims(charged, container.name))
            for container in containers
        },
    }
