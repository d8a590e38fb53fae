"""Checks a claim's parameters by the agent's rules, for the devices that the claim has or would get.

Two findings are only notes, and do not make a subject stuck. One is a misspelt ``opaque.driver``, because the pod then
starts without those parameters. The other is a link plugin that is missing here, because the nodes may have it.
"""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field

from dragoman_allocator.accounting import extended
from dragoman_allocator.allocation.target import claim_name
from dragoman_allocator.decode import to_json
from dragoman_allocator.errors import Reason
from dragoman_allocator.objects import AllocationResult, DeviceClass, ResourceClaim
from dragoman_allocator.phrases import Phrase
from dragoman_allocator.reasons.survey import parts
from dragoman_explain._model.cluster_state import ClusterState
from dragoman_explain._model.phrases import claim_mention
from dragoman_explain._model.report import NodeOutcome, State
from dragoman_explain._waiting.selectors import allocated_attributes
from dragoman_explain._waiting.start_failures import NodeFailure
from dragoman_explain._waiting.subjects import Subject
from dragoman_hookspecs import CheckParameters, DeviceManager, Fault, ParameterFindings


@dataclass(frozen=True, slots=True)
class ParameterCheck:
    """Checks the parameters for one driver name. ``managers`` are those that are installed here."""

    check: CheckParameters
    driver: str
    managers: Sequence[DeviceManager] = ()
    _known: dict[str, ParameterFindings] = field(default_factory=dict)

    def of(self, world: ClusterState, subject: Subject, nodes: Sequence[NodeOutcome]) -> tuple[list[Reason], list[str]]:
        """Return what the node would refuse, and notes.

        ``subject`` is the pod, claim or template that the user asks about. ``nodes`` has the result on each node that
        was tried, the best first. A claim that is not allocated is checked with what it would get on the best node.
        """
        errors: list[Reason] = []
        notes: list[str] = []
        for claim in (*subject.claims, *_claim_of_limits(world, subject, nodes)):
            name = claim_name(claim)
            allocation = claim.status.allocation
            if allocation is None and nodes:
                allocation = nodes[0].allocations.get(name)
            if allocation is None and nodes and nodes[0].state is State.STUCK:
                continue  # an earlier step fails, so no node gets to see the parameters

            try:
                findings = self._findings(world, claim, allocation)
            except RecursionError:
                notes.append(Phrase(claim_mention(name), ": its parameters are nested too deeply to be checked"))
                continue
            notes += [Phrase(claim_mention(name), f": {warning}") for warning in findings.warnings]
            errors += self._refusals(findings.errors, claim, subject)
        return errors, notes

    def _findings(
        self, world: ClusterState, claim: ResourceClaim, allocation: AllocationResult | None
    ) -> ParameterFindings:
        classes = _classes_of(world, claim)
        has_config = claim.spec.devices.config or (allocation and allocation.devices.config)
        if not has_config and not any(device_class.spec.config for device_class in classes):
            return ParameterFindings()

        # Replicas differ only in their devices, of which the check sees no more than the driver and the manager.
        managers = managers_by_request(world, allocation) if allocation else {}
        given = allocation and (
            allocation.devices.config,
            [(result.request, result.driver) for result in allocation.devices.results or ()],
        )
        key = repr((claim.metadata.namespace, claim.spec, given, managers, classes, world.drivers))
        if key in self._known:
            return self._known[key]

        body = {
            "metadata": {"namespace": claim.metadata.namespace},
            "spec": to_json(claim.spec),
            "status": {"allocation": to_json(allocation) if allocation else None},
        }
        class_bodies = list(map(to_json, classes))
        self._known[key] = self.check(body, class_bodies, driver=self.driver, managers=managers, drivers=world.drivers)
        return self._known[key]

    def _refusals(self, faults: Sequence[Fault], claim: ResourceClaim, subject: Subject) -> list[Reason]:
        is_running = subject.pod is not None and subject.pod.status.phase == "Running"
        if is_running or any(device.driver == self.driver for device in claim.status.devices or ()):
            return []  # the node has given its own verdict, and its plugins may be newer than those installed here
        unreported = [fault for fault in faults if not _is_reported(fault, subject)]
        return [Reason(f"the node refuses its parameters: {fault}", claim_name(claim)) for fault in unreported]


def _claim_of_limits(world: ClusterState, subject: Subject, nodes: Sequence[NodeOutcome]) -> list[ResourceClaim]:
    """Return the claim that the scheduler would make of a pod's resource limits on the best node, if it fits there."""
    if subject.pod is None or not nodes:
        return []
    claim = extended.new_claim(subject.pod)
    if claim_name(claim) not in nodes[0].allocations:
        return []
    return [extended.claim_on_node(claim, subject.pod, world.node(nodes[0].node), world.extended)[0]]


def _classes_of(world: ClusterState, claim: ResourceClaim) -> list[DeviceClass]:
    names = {part.device_class_name for request in claim.spec.devices.requests or () for _, part in parts(request)}
    return [device_class for device_class in world.classes if device_class.metadata.name in names]


def managers_by_request(world: ClusterState, allocation: AllocationResult) -> Mapping[str, set[str]]:
    """Return the types of the managers whose devices each request has."""
    managers: dict[str, set[str]] = {}
    for result in allocation.devices.results or ():
        if type_ := allocated_attributes(world, result).get("deviceManager"):
            managers.setdefault(result.request, set()).add(str(type_))
    return managers


def _is_reported(fault: Fault, subject: Subject) -> bool:
    return any(isinstance(reason, NodeFailure) and reason.quotes_any([fault.message]) for reason in subject.blocked)
