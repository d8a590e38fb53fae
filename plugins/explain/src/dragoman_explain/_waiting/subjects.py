"""Collects a subject's claims, and the obstacles that no free device would remove.

A *subject* is what the user asks about: a claim, the claim that a template would generate, or a pod with all its
claims. This module does the claim controller's work for it, and checks what the API server and the kubelet would.

A pod is *bound* once it has a node. To *try* a subject on a node is to run the allocator for its claims there. An
obstacle is added to ``Subject.blocked``. After most obstacles the nodes are still tried, but not after ``stop``.
"""

import dataclasses
from collections.abc import Iterator
from dataclasses import dataclass, field

from msgspec.structs import replace

from dragoman_allocator import names
from dragoman_allocator.accounting import Claims, UnusableClaim, pod_requests
from dragoman_allocator.accounting.extended import IMPLICIT, former_claim
from dragoman_allocator.allocation.target import claim_name
from dragoman_allocator.conversion import ALPHA
from dragoman_allocator.errors import Reason
from dragoman_allocator.objects import Metadata, Pod, ResourceClaim
from dragoman_allocator.objects.meta import OwnerReference
from dragoman_allocator.objects.pods import PodClaim
from dragoman_allocator.phrases import Mention, Phrase
from dragoman_allocator.pool_status.consumers import ConsumerState
from dragoman_allocator.reasons.survey import parts
from dragoman_allocator.validation.manifests import problems
from dragoman_allocator.validation.unknown_fields import closest
from dragoman_explain._model.cluster_state import ADMIN_LABEL, FINISHED, ClusterState
from dragoman_explain._model.phrases import of_reason
from dragoman_explain._model.store import CLUSTER, PLURALS, Key
from dragoman_explain._waiting import bound_pod, start_failures
from dragoman_hookspecs import JsonObject

_PROBLEMS_SHOWN = 3


@dataclass(slots=True)
class Subject:
    """A subject with its claims and obstacles. The functions of this module fill it in."""

    key: Key
    claims: list[ResourceClaim] = field(default_factory=list)
    pod: Pod | None = None
    blocked: list[Reason] = field(default_factory=list)
    """What stops the subject whichever devices are free."""
    made: list[ResourceClaim] = field(default_factory=list)
    """Those of ``claims`` that a template has yet to generate."""
    extended: bool = False
    """Whether it is a pod that requests extended resources backed by devices (KEP-5004)."""
    triable: bool = True
    """Whether it can be tried on nodes, because its claims and their classes exist."""
    notes: list[str] = field(default_factory=list)
    hidden: list[str] = field(default_factory=list)
    """The objects and kinds that the subject needs, but that the user may not read."""

    @property
    def ended(self) -> bool:
        """Whether it is a pod that has finished."""
        return self.pod is not None and self.pod.status.phase in FINISHED

    @property
    def node(self) -> str:
        """The node that the pod is bound to, if any."""
        return self.pod.spec.node_name if self.pod is not None else ""

    @property
    def uses_devices(self) -> bool:
        """Whether it has claims, or refers to some that are missing."""
        return bool(self.claims) or self.extended or not self.triable

    def stop(self, reason: Reason) -> None:
        """Record a reason that makes it pointless to try nodes."""
        self.blocked.append(reason)
        self.triable = False

    def cannot_read(self, what: object) -> None:
        """Record an object or kind without which no node can be tried."""
        self.hidden.append(str(what))
        self.triable = False


def collect_subject(cluster: ClusterState, key: Key, *, new: bool) -> Subject:
    """Collect a subject's claims and obstacles. A ``new`` pod is not expected to have generated claims yet.

    Raises ``Unusable``.
    """
    subject = Subject(key)
    if key.kind == "Pod":
        _pod(subject, cluster, new=new)
    elif key.kind == "ResourceClaimTemplate":
        subject.blocked += map(Reason, _refusal(subject, cluster, key))
        _generate(subject, cluster, key, Metadata(name=f"{key.name}-…", namespace=key.namespace))
    else:
        _claim(subject, cluster, cluster.claims[key])
    return subject


def _claim(subject: Subject, cluster: ClusterState, claim: ResourceClaim) -> None:
    """Fill in a subject that is a claim, with the failures of the pods that use it."""
    if claim.status.allocation is None and claim.metadata.deletion_timestamp is not None:
        subject.blocked.append(Reason("it is being deleted"))
    _add_claim(subject, cluster, claim)

    subject.blocked += start_failures.of_claim(claim)
    for consumer, state in cluster.consumers(claim):
        if state is ConsumerState.ACTIVE:
            pod = cluster.details(Key("Pod", subject.key.namespace, consumer.name))
            failures = start_failures.of_pod(pod, cluster.events_of(pod))
            subject.blocked += [dataclasses.replace(failure, part=f"pod {consumer.name}") for failure in failures]


def _add_claim(subject: Subject, cluster: ClusterState, claim: ResourceClaim) -> None:
    """Add a claim once. If it is not allocated yet, check it and its classes."""
    if any(other.metadata.name == claim.metadata.name for other in subject.claims):
        return
    subject.claims.append(claim)
    if claim.status.allocation is not None:
        return

    key = Key("ResourceClaim", claim.metadata.namespace, claim.metadata.name)
    subject.blocked += [Reason(text, claim_name(claim)) for text in _refusal(subject, cluster, key)]

    # The parts of a request are the request itself, or each of its ``firstAvailable`` alternatives.
    class_names = {class_.metadata.name for class_ in cluster.classes}
    request_parts = [named_part for whole in claim.spec.devices.requests or () for named_part in parts(whole)]
    for request, part in request_parts:
        name = part.device_class_name
        if name in class_names:
            refusal = _refusal(subject, cluster, Key("DeviceClass", "", name))
            subject.blocked += [Reason(text, part=f"class {name}") for text in refusal]
        elif cluster.store.hides(Key("DeviceClass", "", name)):
            subject.cannot_read(f"DeviceClass {name}")
        elif name:
            hint = f" (did you mean {similar}?)" if (similar := closest(name, class_names)) else ""
            missing = Phrase(Mention("DeviceClass", name, f"device class {name}"), f" does not exist{hint}")
            subject.stop(Reason(missing, claim_name(claim), f"request {request}"))


def _generate(subject: Subject, cluster: ClusterState, template: Key, metadata: Metadata) -> None:
    """Add the claim that the template would generate, with this metadata."""
    subject.made.append(ResourceClaim(metadata=metadata, spec=cluster.templates[template].spec.spec))
    _add_claim(subject, cluster, subject.made[-1])


def _pod(subject: Subject, cluster: ClusterState, *, new: bool) -> None:
    """Fill in a subject that is a pod."""
    pod = subject.pod = cluster.pods[subject.key]
    details = cluster.details(subject.key)
    if subject.ended and details.status.message:
        subject.notes.append(f"{details.status.reason or pod.status.phase}: {details.status.message}")
    if refusal := _refusal(subject, cluster, subject.key):
        subject.stop(Reason(refusal[0]))
        return

    # From here on the pod names each claim directly, as if the claim controller had done its work.
    resolved = []
    for entry in pod.spec.resource_claims or ():
        if name := _resolve(subject, cluster, pod, entry, new=new):
            resolved.append(PodClaim(name=entry.name, resource_claim_name=name))
    subject.pod = replace(pod, spec=replace(pod.spec, resource_claims=resolved))
    subject.notes += _unknown_requests(subject.pod, subject.claims)
    if not subject.node:
        subject.blocked += _repeated_claims(resolved)
    _extended(subject, cluster, pod)

    if gates := details.spec.scheduling_gates:
        subject.blocked.append(Reason(f"it has scheduling gates: {', '.join(gate.name for gate in gates)}"))
    if subject.node:
        _on_node(subject, cluster)


def _on_node(subject: Subject, cluster: ClusterState) -> None:
    """Add what keeps a pod from starting on the node that it is bound to."""
    pod = cluster.details(subject.key)
    for claim in subject.claims:
        subject.blocked += bound_pod.obstacles(cluster, pod, subject.node, claim)
    if pod.status.phase == "Running":
        # The kubelet has prepared the claims, so what is missing now does not stop the pod.
        subject.notes += [of_reason(reason, None) for reason in subject.blocked]
        subject.blocked.clear()

    if subject.uses_devices:
        for claim in subject.claims:
            subject.blocked += start_failures.of_claim(claim)
        subject.blocked += start_failures.of_pod(pod, cluster.events_of(pod))

    if not subject.blocked:
        subject.notes += start_failures.other_waits(pod)
        if subject.claims and pod.status.phase == "Pending" and cluster.store.lacks_events:
            subject.notes.append(
                "the pod has not started, and its events, which would show a failure, are not available"
            )
    elif all(claim.status.allocation is not None for claim in subject.claims):
        # Nothing is left to allocate, so trying the node would add nothing.
        subject.triable = False


def _resolve(subject: Subject, cluster: ClusterState, pod: Pod, wanted: PodClaim, *, new: bool) -> str | None:
    """Add the claim of one entry of ``spec.resourceClaims``, and return its name."""
    generated = {status.name: status.resource_claim_name for status in pod.status.resource_claim_statuses or ()}
    if wanted.resource_claim_template_name and wanted.name not in generated:
        return _from_template(subject, cluster, pod, wanted, new=new)

    name = wanted.resource_claim_name or generated.get(wanted.name) or ""
    key = Key("ResourceClaim", subject.key.namespace, name)
    if key.name and cluster.store.hides(key):
        subject.cannot_read(key)
        return None

    claim = cluster.claims.get(key)
    try:
        if claim is None or not _exempt(subject, cluster, claim):
            # This applies the scheduler's checks: the claim must exist, and be the pod's own if it was generated.
            claim = Claims([claim] if claim else []).claim(pod, wanted)
    except UnusableClaim as error:
        subject.stop(Reason(f"{error}{cluster.store.suggestion(key)}"))
        return None
    if claim is None:
        return None

    _add_claim(subject, cluster, claim)
    return claim.metadata.name


def _exempt(subject: Subject, cluster: ClusterState, claim: ResourceClaim) -> bool:
    """Return whether the pod may use the claim without the scheduler's usual checks.

    A bound pod keeps a claim that is being deleted, and a pod may use the claims generated for its PodGroup.
    """
    if claim.metadata.deletion_timestamp is not None:
        return bool(subject.node) and claim.status.allocation is not None
    group = "PodGroup", cluster.details(subject.key).spec.scheduling_group.pod_group_name
    return any((owner.kind, owner.name) == group for owner in claim.metadata.owner_references or ())


def _from_template(subject: Subject, cluster: ClusterState, pod: Pod, wanted: PodClaim, *, new: bool) -> str | None:
    """Add the claim that a template would generate for the pod, and return its name."""
    template = Key("ResourceClaimTemplate", subject.key.namespace, wanted.resource_claim_template_name or "")
    cannot = f"its claim {wanted.name} cannot be created"
    if cluster.store.hides(template):
        subject.cannot_read(template)
        return None
    if template not in cluster.templates:
        named = Mention(template.kind, template.name, str(template))
        subject.stop(Reason(Phrase(f"{cannot}: ", named, f" does not exist{_why_missing(subject, cluster, template)}")))
        return None
    if refusal := _refusal(subject, cluster, template):
        subject.stop(Reason(f"{cannot} from template {template.name}: {refusal[0]}"))
        return None

    details = cluster.details(subject.key)
    # A pod that exists in the cluster should have its claim by now, so the missing claim is an obstacle.
    if not new and (details.metadata.uid or details.status.phase):
        failures = [event.text for event in cluster.events_of(details) if event.reason == "FailedResourceClaimCreation"]
        named = Mention(template.kind, template.name, f"template {template.name}")
        waiting = Phrase(f"the claim controller has not generated claim {wanted.name} from ", named)
        subject.blocked.append(Reason(Phrase("ResourceClaim not created yet: ", failures[-1] if failures else waiting)))

    # The "…" stands for the random suffix that the claim's real name would have.
    name = f"{pod.metadata.name}-{wanted.name}-…"
    owner = OwnerReference(uid=pod.metadata.uid, controller=True)
    metadata = Metadata(name=name, namespace=template.namespace, uid=f"made {name}", owner_references=[owner])
    _generate(subject, cluster, template, metadata)
    return name


def _why_missing(subject: Subject, cluster: ClusterState, template: Key) -> str:
    """Return a hint about a missing template. A controller that creates templates reports its errors on the pod."""
    standard_reasons = ("FailedResourceClaimCreation", "FailedScheduling")
    events = cluster.events_of(cluster.details(subject.key))
    if warnings := [event for event in events if event.type == "Warning" and event.reason not in standard_reasons]:
        return f"; the pod's last warning is {warnings[-1].reason}: {' '.join(warnings[-1].text.split())}"
    return cluster.store.suggestion(template)


def _repeated_claims(entries: list[PodClaim]) -> Iterator[Reason]:
    """Yield an obstacle for each claim that a pod lists twice. The scheduler tries to reserve it twice, and fails."""
    first_names: dict[str | None, str] = {}
    for entry in entries:
        first = first_names.setdefault(entry.resource_claim_name, entry.name)
        if first != entry.name:
            yield Reason(
                f"it lists claim {entry.resource_claim_name} twice, as {first} and {entry.name}, and the scheduler "
                "fails to bind such a pod; list the claim once, and use that name in all containers"
            )


def _unknown_requests(pod: Pod, claims: list[ResourceClaim]) -> Iterator[str]:
    """Yield a note for each request that a container names, and its claim lacks."""
    requests_by_claim = {
        claim.metadata.name: [request.name for request in claim.spec.devices.requests or ()] for claim in claims
    }
    requests_by_entry = {
        entry.name: requests_by_claim[entry.resource_claim_name or ""] for entry in pod.spec.resource_claims or ()
    }
    for container in (*(pod.spec.init_containers or ()), *(pod.spec.containers or ())):
        for use in container.resources.claims or ():
            requests = requests_by_entry.get(use.name)  # None if the claim could not be resolved
            if use.request and requests is not None and use.request not in requests:
                yield f"container {container.name} gets no device: claim {use.name} has no request {use.request}"


def _extended(subject: Subject, cluster: ClusterState, pod: Pod) -> None:
    """Add the claim that the scheduler generated for extended resources, or check that something provides them."""
    subject.extended = cluster.extended.wanted_by(pod)
    status = pod.status.extended_resource_claim_status
    if subject.node and status:
        _resolve(subject, cluster, pod, PodClaim(resource_claim_name=status.resource_claim_name), new=False)
        return

    # The pod's status does not name the claim, but the scheduler may have generated one for it all the same.
    claim = former_claim(pod, cluster.claims.values()) if subject.node and subject.extended else None
    if claim:
        _add_claim(subject, cluster, claim)
        return

    # A name with the prefix IMPLICIT asks for the devices of a class by that class's name.
    for name, amount in pod_requests(pod, claims=False).items():
        if amount and (name.startswith(IMPLICIT) or names.extended_resource(name)):
            _check_provider(subject, cluster, name)


def _check_provider(subject: Subject, cluster: ClusterState, resource: str) -> None:
    """Check that a device plugin or a DeviceClass provides an extended resource."""
    nodes = [cluster.node(subject.node)] if subject.node else cluster.nodes
    if any((node.status.allocatable or {}).get(resource) not in (None, 0, "0") for node in nodes):
        return  # a device plugin provides it
    if unread := [PLURALS[kind] for kind in ("DeviceClass", "Node") if cluster.store.refused(kind)]:
        if not subject.node:
            subject.cannot_read(f"{' and '.join(unread)}, which may provide {resource}")
        return
    if cluster.extended.provider(resource) is not None:
        if subject.node:
            subject.stop(Reason(f"no claim was generated for {resource}: {bound_pod.BYPASSED}"))
        return

    text = f"it requests {resource}, which no device class provides"
    if not cluster.features.on("DRAExtendedResource"):
        text += " (feature gate DRAExtendedResource is off)"
    # No device plugin provides an implicit resource. For any other, only the nodes' status can rule a plugin out.
    if resource.startswith(IMPLICIT) or any(node.status.allocatable for node in nodes):
        subject.stop(Reason(f"{text} and no node offers"))
    else:
        subject.notes.append(f"{text}; add the Node objects to check for a device plugin")


def _refusal(subject: Subject, cluster: ClusterState, key: Key) -> list[str]:
    """Return a list of one sentence if the API server would refuse an object from a file, or else an empty list.

    Anything that is only worth a warning is added to the subject's notes.
    """
    manifest = cluster.store.objects.get(key)
    if manifest is None or manifest.source == CLUSTER:
        return []

    # ``cluster.admin`` says whether each known namespace allows admin access. Assume that an unknown one does.
    errors = problems(manifest.body, cluster.features, admin=cluster.admin.get(key.namespace, True))
    if manifest.body["metadata"].get("resourceVersion"):
        # An API server has accepted this object. That server may be newer, so an unknown field is only a note.
        subject.notes += [f"{manifest.source}: {error}" for error in errors if error.unknown]
        errors = [error for error in errors if not error.unknown]

    if manifest.body["apiVersion"] == ALPHA:
        subject.notes.append(f"{key} was converted from {ALPHA}, which Kubernetes 1.34 and later do not accept")
    if not errors and key.namespace not in cluster.admin and _needs_admin_label(manifest.body, cluster):
        subject.notes.append(f"admin access needs the label {ADMIN_LABEL}=true on namespace {key.namespace}")

    more = f" (and {len(errors) - _PROBLEMS_SHOWN} more)" if len(errors) > _PROBLEMS_SHOWN else ""
    return [f"the API server refuses it: {'; '.join(map(str, errors[:_PROBLEMS_SHOWN]))}{more}"] if errors else []


def _needs_admin_label(valid: JsonObject, cluster: ClusterState) -> bool:
    """Return whether an otherwise valid object would be refused in a namespace that does not allow admin access."""
    if valid["kind"] not in ("ResourceClaim", "ResourceClaimTemplate"):
        return False
    return any(not problem.unknown for problem in problems(valid, cluster.features, admin=False))
