"""Explains why Kueue, the job queueing system, holds back a pod or a job.

The reason is in the conditions of the Workload object that Kueue keeps for each of them. Kueue *admits* a Workload once
its queue has quota for it. Until then a job stays suspended, and a pod is *gated*: it has a scheduling gate, which
makes the scheduler ignore it.
"""

import shlex
from collections.abc import Iterable, Iterator, Sequence
from contextlib import suppress
from dataclasses import replace
from typing import Final

from msgspec import field

from dragoman_allocator.accounting import complete, pod_requests
from dragoman_allocator.accounting.extended import IMPLICIT
from dragoman_allocator.decode import decode
from dragoman_allocator.errors import InvalidInput
from dragoman_allocator.objects import Metadata, Pod, ResourceClaim, Struct
from dragoman_allocator.objects.meta import Condition
from dragoman_allocator.reasons.survey import parts
from dragoman_explain._model.cluster_state import ClusterState
from dragoman_explain._model.pods import PodDetails
from dragoman_explain._model.report import Report
from dragoman_explain._model.store import Key, Store
from dragoman_hookspecs import Cause, DragomanError, JsonObject, ObjectKind, ObjectReader
from dragoman_kit.json_access import text_at

QUEUE_LABEL: Final = "kueue.x-k8s.io/queue-name"
WORKLOADS: Final = ObjectKind("kueue.x-k8s.io/v1beta2", "Workload", "workloads", namespaced=True)

_GATE: Final = "kueue.x-k8s.io/admission"
_WORKLOAD_NAMES: Final = ("kueue.x-k8s.io/prebuilt-workload-name", "kueue.x-k8s.io/pod-group-name")
"""Labels or annotations that name the Workload of a group of pods."""


class _PodSet(Struct):
    template: Pod = Pod()


class _Spec(Struct):
    queue_name: str = ""
    active: bool = True
    pod_sets: list[_PodSet] = field(default_factory=list)


class _AdmissionCheck(Struct):
    name: str = ""
    state: str = ""


class _Status(Struct):
    conditions: list[Condition] = field(default_factory=list)
    admission_checks: list[_AdmissionCheck] = field(default_factory=list)


class _Workload(Struct):
    """The parts of a Kueue Workload that show whether it is admitted."""

    metadata: Metadata = Metadata()
    spec: _Spec = _Spec()
    status: _Status = _Status()

    def condition(self, kind: str) -> Condition:
        return next((condition for condition in self.status.conditions if condition.type == kind), Condition())

    @property
    def waits(self) -> bool:
        return "True" not in (self.condition("Admitted").status, self.condition("Finished").status)

    @property
    def lacks_quota(self) -> bool:
        return self.spec.active and self.condition("QuotaReserved").status != "True"

    @property
    def had_refused_claims(self) -> bool:
        """Whether Kueue once refused the claims. It keeps this condition, and does not retry when quota is freed."""
        return self.condition("Requeued").reason == "Inadmissible"

    @property
    def has_refused_claims(self) -> bool:
        """Whether Kueue refuses the claims now.

        Both conditions are needed, because a missing or stopped queue also makes QuotaReserved inadmissible.
        """
        is_inadmissible = self.condition("QuotaReserved").reason in ("Inadmissible", "Misconfigured")
        return is_inadmissible and self.had_refused_claims

    @property
    def why(self) -> str:
        """A sentence on why a waiting Workload is not admitted."""
        start = f"Kueue has not admitted it to queue {self.spec.queue_name}"
        quota = self.condition("QuotaReserved")
        if not self.spec.active:
            return f"{start}: its Workload {self.metadata.name} is deactivated"
        if quota.status == "True":
            checks = [
                f"{check.name} is {check.state}" for check in self.status.admission_checks if check.state != "Ready"
            ]
            return f"{start}: it has its quota" + "".join(f", but admission check {check}" for check in checks)
        return f"{start}: {' '.join(quota.message.split()) or 'its Workload gives no reason yet'}"


def with_queue(cluster: ClusterState, report: Report, objects: ObjectReader) -> Report:
    """Add why a pod is gated, or for a queued pod in a file, what Kueue will ask of its claims."""
    if report.key.kind != "Pod":
        return report

    pod, details = cluster.pods[report.key], cluster.details(report.key)
    # A sentence about what Kueue requires of the claims and limits.
    needs = "; ".join(filter(None, (_needs(pod, report.claims), _limit_needs([pod]))))
    if any(gate.name == _GATE for gate in details.spec.scheduling_gates):
        return replace(report, causes=[*report.causes, _why_gated(details, needs, _limit_needs([pod]), objects)])
    is_queued = QUEUE_LABEL in (details.metadata.labels or {})
    is_from_file = not details.status.phase
    if needs and is_queued and is_from_file:
        return replace(report, notes=[*report.notes, f"Kueue must admit it first, which was not checked; {needs}"])
    return report


def suspended_jobs(store: Store) -> dict[Key, str]:
    """Return why each job that needs devices is held back. Such a job has no pods yet."""
    named = {text_at(manifest.body, "spec", "extendedResourceName") for _, manifest in store.of_kind("DeviceClass")}
    reasons = {}
    for workload in _decoded(manifest.body for manifest in store.others if is_workload(manifest.body)):
        pods = [pod_set.template for pod_set in workload.spec.pod_sets]
        needs = _limit_needs(pods)
        if workload.waits and (needs or named & _resources(pods) or any(pod.spec.resource_claims for pod in pods)):
            why = f"{workload.why}; {needs}" if needs and workload.lacks_quota else workload.why
            for owner in workload.metadata.owner_references or ():
                if owner.kind != "Pod":
                    reasons[Key(owner.kind, workload.metadata.namespace, owner.name)] = why
    return reasons


def is_workload(body: JsonObject) -> bool:
    """Return whether an object is one of Kueue's Workloads."""
    # Kubernetes has a kind of the same name.
    return bool(body["kind"] == WORKLOADS.kind and body["apiVersion"].startswith("kueue.x-k8s.io/"))


def _decoded(bodies: Iterable[JsonObject]) -> Iterator[_Workload]:
    for body in bodies:
        with suppress(InvalidInput):
            yield decode(_Workload, body | {"kind": None})


def _why_gated(pod: PodDetails, needs: str, limit_needs: str, objects: ObjectReader) -> Cause:
    """Return why a pod still has Kueue's scheduling gate. ``needs`` is all that Kueue requires of it.

    ``limit_needs`` is the part of that which concerns its limits.
    """
    namespace = pod.metadata.namespace
    try:
        listed = objects.list(WORKLOADS, namespace)
    except DragomanError:
        listed = None
    if listed is None:
        hint = f"see kubectl -n {shlex.quote(namespace)} describe workloads.kueue.x-k8s.io"
        text = "Kueue has not admitted it, and its Workload, which has the reason, is not available"
        return Cause(text=text, advice=f"{hint}; {needs}" if needs else hint)

    workload = next((candidate for candidate in _decoded(listed) if _is_of(candidate, pod)), None)
    if workload is None:
        advice = "check that Kueue runs, and that all pods of its group exist"
        return Cause(text="Kueue has gated it, and no Workload was found for it", advice=advice)
    if not workload.waits:
        return Cause(text="Kueue has not yet removed its gate", advice="wait; if it lasts, check that Kueue runs")
    if workload.has_refused_claims:
        return Cause(text=workload.why, advice=needs)
    if not workload.lacks_quota:
        return Cause(text=workload.why)

    advice = "check that the queue is active, and that its ClusterQueue has free quota for each resource"
    if needs != limit_needs:
        advice += ", also those of deviceClassMappings"
    if limit_needs:
        advice += f"; {limit_needs}"
    if workload.had_refused_claims:
        advice += "; then recreate the pod or restart Kueue, which may not retry a pod whose claim it once refused"
    return Cause(text=workload.why, advice=advice)


def _is_of(workload: _Workload, pod: PodDetails) -> bool:
    """Return whether this is the pod's Workload: the pod names it, or owns it. A pod from a file has no UID."""
    marks = (pod.metadata.annotations or {}) | (pod.metadata.labels or {})
    if workload.metadata.name in map(marks.get, _WORKLOAD_NAMES):
        return True
    owners = [owner for owner in workload.metadata.owner_references or () if owner.kind == "Pod"]
    return any(owner.name == pod.metadata.name and pod.metadata.uid in ("", owner.uid) for owner in owners)


def _resources(pods: Iterable[Pod]) -> set[str]:
    """Return the names of the resources that the pods ask for."""
    names: set[str] = set()
    for pod in pods:
        with suppress(InvalidInput):
            names.update(name for name, amount in pod_requests(complete(pod), claims=False).items() if amount)
    return names


def _limit_needs(pods: Iterable[Pod]) -> str:
    """Return what Kueue asks of limits that name a class or a Network, or "" if the pods have none."""
    if not (limits := sorted(name for name in _resources(pods) if name.startswith(IMPLICIT))):
        return ""
    return (
        f"Kueue needs {', '.join(limits)} under coveredResources of the ClusterQueue, with a quota, because "
        "deviceClassMappings count only claims"
    )


def _needs(pod: Pod, claims: Sequence[ResourceClaim]) -> str:
    """Return what Kueue asks of a pod's claims, or "" if it has none."""
    entries = pod.spec.resource_claims or ()
    requests = [request for claim in claims for request in claim.spec.devices.requests or ()]
    if any(entry.resource_claim_name for entry in entries):
        return "Kueue always refuses resourceClaimName, so use a ResourceClaimTemplate"
    if any(request.first_available for request in requests):
        return "Kueue always refuses firstAvailable, which a Multus bond of VFs has too, so write a claim with exactly"
    if any(request.exactly and request.exactly.allocation_mode == "All" for request in requests):
        return "Kueue always refuses allocationMode: All, so ask for a count"
    if len(claims) < len(entries):
        return "Kueue needs the templates of its claims, so check that they exist"

    classes = sorted({part.device_class_name for request in requests for _, part in parts(request)})
    needs = (
        f"Kueue needs {', '.join(classes)} under resources.deviceClassMappings in its configuration, a quota for the "
        "mapped name in the ClusterQueue, and then a restart"
    )
    if any(claim.spec.devices.config or claim.spec.devices.constraints for claim in claims):
        needs += "; before 0.18.2 it refuses a claim with parameters or constraints"
    return needs if classes else ""
