"""Warns about device nodes, such as ``/dev/vfio/N``, that a pod's claims provide but none of its containers gets.

A container gets a claim's device nodes only if it lists that claim under ``resources.claims``. Each manager can say
which device nodes a device would have, so ``dragoman explain`` can warn before the pod runs.
"""

from collections.abc import Iterator, Sequence

from dragoman_allocator.allocation.target import claim_name
from dragoman_allocator.objects import AllocationResult
from dragoman_explain._model.cluster_state import ClusterState
from dragoman_explain._model.report import NodeOutcome
from dragoman_explain._waiting.selectors import allocated_attributes
from dragoman_explain._waiting.subjects import Subject
from dragoman_hookspecs import Cause, DeviceManager, JsonObject, merge_parameters, select_parameters
from dragoman_kit import device_nodes


def unused_nodes(
    cluster: ClusterState,
    subject: Subject,
    nodes: Sequence[NodeOutcome],
    driver: str,
    managers: Sequence[DeviceManager],
) -> Cause | None:
    """Return the cause for device nodes that no container gets, if there are any.

    ``nodes`` are the cluster nodes that were tried, the best first. For a manager that is not installed with this
    command, the agent's event is the only source.
    """
    if subject.pod is None or subject.ended:
        return None

    entries = subject.pod.spec.resource_claims or ()
    expected: list[device_nodes.RequestNodes] = []
    for claim in subject.claims:
        allocation = claim.status.allocation
        if allocation is None and nodes:
            allocation = nodes[0].allocations.get(claim_name(claim))  # what it would get on the best node
        if allocation:
            names = [entry.name for entry in entries if entry.resource_claim_name == claim.metadata.name]
            expected += _expected(cluster, allocation, names, driver, managers)
    if problem := device_nodes.unused(cluster.store.objects[subject.key].body.get("spec") or {}, expected):
        return Cause(text=problem.message, advice=problem.advice)

    events = cluster.events_of(cluster.details(subject.key)) if subject.node else ()
    return next((Cause(text=event.text) for event in events if event.reason == device_nodes.UNUSED), None)


def _expected(
    cluster: ClusterState,
    allocation: AllocationResult,
    names: Sequence[str],
    driver: str,
    managers: Sequence[DeviceManager],
) -> Iterator[device_nodes.RequestNodes]:
    """Yield the device nodes of each allocated request. ``names`` are the claim's names in the pod."""
    # Give the driver's configuration the JSON form that select_parameters reads.
    configs = [
        {
            "source": config.source,
            "requests": config.requests,
            "opaque": {"driver": driver, "parameters": opaque.parameters},
        }
        for config in allocation.devices.config or ()
        if (opaque := config.opaque) and opaque.driver == driver and isinstance(opaque.parameters, dict)
    ]

    for result in allocation.devices.results or ():
        if result.driver == driver and not result.admin_access:
            of_class, of_claim = select_parameters(configs, driver, result.request)
            paths = _paths(managers, allocated_attributes(cluster, result), merge_parameters([*of_class, *of_claim]))
            yield device_nodes.RequestNodes(names=names, request=result.request, paths=paths)


def _paths(managers: Sequence[DeviceManager], attributes: dict[str, object], parameters: JsonObject) -> list[str]:
    type_ = attributes.pop("deviceManager", None)
    for manager in managers:
        if manager.type == type_ and manager.device_nodes:
            return list(manager.device_nodes(attributes, parameters))
    return []
