"""Turn the devices that a search chose for a claim into its ``status.allocation``.

That has three parts: one result per device, the configuration, and a selector for the nodes that can use all devices.

A *target* is the request or subrequest that a device was chosen for. Its ``name`` is ``request/subrequest`` or
``request``, ``of_request`` is the first part of that name, and ``label`` the last. A ``passive`` target has admin
access that takes no share of the device.

*Upstream* is Kubernetes' allocator. It has three implementations: stable, incubating and experimental. ``Rules`` says
which one to imitate, and which features are on.
"""

import uuid
from collections.abc import Callable, Sequence

from dragoman_allocator.allocation.config import allocation_config
from dragoman_allocator.allocation.devices import DeviceRecord
from dragoman_allocator.allocation.rules import Implementation, Rules
from dragoman_allocator.allocation.search import Choice, Solution
from dragoman_allocator.allocation.target import Target
from dragoman_allocator.errors import AllocationFailed, InvalidInput
from dragoman_allocator.objects import (
    AllocationDevices,
    AllocationResult,
    DeviceResult,
    DeviceToleration,
    Node,
    NodeSelector,
    NodeSelectorRequirement,
    NodeSelectorTerm,
    ResourceClaim,
)
from dragoman_allocator.phrases import Phrase, claim_name_mention

type ShareIds = Callable[[], str]
"""Returns a new share ID, a lower-case UUID."""


def new_share_id() -> str:
    """Return a random UUID."""
    return str(uuid.uuid4())


def build(claim: ResourceClaim, solution: Solution, node: Node, rules: Rules, ids: ShareIds) -> AllocationResult:
    """Return the allocation. Raises ``AllocationFailed`` if devices have node selectors that cannot be joined."""
    results = [_device_result(claim, choice, rules, ids) for choice in solution.choices]
    try:
        selector = _node_selector([choice.device for choice in solution.choices], node.metadata.name, rules)
    except InvalidInput as problem:
        text = Phrase("create NodeSelector for claim ", claim_name_mention(claim.metadata.name), f": {problem}")
        raise AllocationFailed(text) from problem
    config = allocation_config(claim, solution.targets, rules)
    return AllocationResult(
        devices=AllocationDevices(results=results or None, config=config or None), node_selector=selector
    )


def _device_result(claim: ResourceClaim, choice: Choice, rules: Rules, ids: ShareIds) -> DeviceResult:
    target, device = choice.target, choice.device
    driver, pool, device_name = device.id
    experimental = rules.implementation is Implementation.EXPERIMENTAL

    # The API leaves out empty lists and maps, so they are None here.
    binding_conditions = failure_conditions = consumed_capacity = None
    if rules.binding:
        binding_conditions = device.spec.binding_conditions or None
        failure_conditions = device.spec.binding_failure_conditions or None
    if device.shareable:
        consumed_capacity = dict(choice.amounts.recorded) or None

    return DeviceResult(
        # Upstream takes a subrequest of a nameless request, which only an invalid claim has, for a request.
        request=target.name if target.of_request else target.label,
        driver=driver,
        pool=pool,
        device=device_name,
        admin_access=True if target.admin else None,
        tolerations=_tolerations(claim, target) or None,
        binding_conditions=binding_conditions,
        binding_failure_conditions=failure_conditions,
        share_id=ids() if device.shareable and not target.passive else None,
        consumed_capacity=consumed_capacity,
        skip_node_operations=device.slice.spec.skip_node_operations if experimental else None,
    )


def _tolerations(claim: ResourceClaim, target: Target) -> list[DeviceToleration] | None:
    """Return the target's tolerations, looked up by its name as upstream does.

    So if two requests have the same name, the results of both record the first request's tolerations.
    """
    request_name = target.of_request or target.label
    is_subrequest = bool(target.of_request) and target.name != target.label
    for request in claim.spec.devices.requests or ():
        if request.name != request_name:
            continue
        if not is_subrequest:
            return request.exactly.tolerations if request.exactly is not None else None
        for subrequest in request.first_available or ():
            if subrequest.name == target.label:
                return subrequest.tolerations
    return None


def _node_selector(devices: Sequence[DeviceRecord], node_name: str, rules: Rules) -> NodeSelector | None:
    """Return a selector for the nodes on which all devices are available, or None if that is every node."""
    expressions: list[NodeSelectorRequirement] = []
    fields: list[NodeSelectorRequirement] = []
    for device in devices:
        # The nodes are selected either by the device itself or by its slice.
        scope = device.spec if device.per_device else device.slice.spec

        # A device that is tied to one node decides alone. The stable allocator does not know ``bindsToNode``, and
        # copies the slice's or device's node name. The others name the node for which they allocate.
        binds_to_node = device.spec.binds_to_node and not rules.stable
        if scope.node_name is not None or binds_to_node:
            name = scope.node_name if rules.stable and scope.node_name is not None else node_name
            only_this_node = NodeSelectorRequirement(key="metadata.name", operator="In", values=[name])
            return NodeSelector(node_selector_terms=[NodeSelectorTerm(match_fields=[only_this_node])])

        terms = scope.node_selector.node_selector_terms if scope.node_selector is not None else []
        if len(terms) > 1:
            raise InvalidInput(f"unsupported ResourceSlice.NodeSelector with {len(terms)} terms")
        for term in terms:
            _add_new(fields, term.match_fields)
            _add_new(expressions, term.match_expressions)

    if not (expressions or fields):
        return None
    term = NodeSelectorTerm(match_expressions=expressions or None, match_fields=fields or None)
    return NodeSelector(node_selector_terms=[term])


def _add_new(requirements: list[NodeSelectorRequirement], more: Sequence[NodeSelectorRequirement] | None) -> None:
    known = {_identity(requirement) for requirement in requirements}
    for requirement in more or ():
        if _identity(requirement) not in known:
            known.add(_identity(requirement))
            requirements.append(requirement)


def _identity(requirement: NodeSelectorRequirement) -> tuple[str, str, frozenset[str]]:
    return requirement.key, requirement.operator, frozenset(requirement.values or ())
