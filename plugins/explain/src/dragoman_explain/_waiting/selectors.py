"""Finds which parts of a request's CEL selectors reject a node's devices, and what those devices have instead.

A selector is split into parts at ``&&``, ``||``, ``?:`` and ``cel.bind``. A *rejection* is one such part, with the
devices for which it is false or fails. A device must pass the selectors of the class and then those of the request.
Only the devices that came furthest in that order are explained.
"""

from collections import defaultdict
from collections.abc import Iterator, Sequence
from typing import Final, NamedTuple

from dragoman_allocator.allocation import Check
from dragoman_allocator.allocation.devices import DeviceRecord
from dragoman_allocator.allocation.target import claim_name
from dragoman_allocator.cel import CompileError, Environment
from dragoman_allocator.cel.parts import Part, failing_parts
from dragoman_allocator.cel.reads import reads
from dragoman_allocator.errors import AllocatorError
from dragoman_allocator.objects import Device, DeviceResult, DeviceSelector, Node, ResourceClaim
from dragoman_allocator.reasons import NodeReasons, RequestReasons
from dragoman_allocator.reasons.survey import parts
from dragoman_explain._model.cluster_state import ClusterState
from dragoman_explain._model.report import Rejection

SELECTOR_CHECKS: Final = frozenset({Check.CLASS_SELECTOR, Check.REQUEST_SELECTOR})


class _Selector(NamedTuple):
    """A CEL selector of a class or of a request."""

    name: str
    """How messages call it, such as ``selector #0 of class nic``."""
    expression: str
    device_class: str
    """Empty for a request's own selector."""


class _Failure(NamedTuple):
    """The first selector that a device fails."""

    step: int
    """The selector's index."""
    parts: Sequence[Part]
    """The parts of the selector that the device fails."""
    driver: str
    """The device's driver."""

    @property
    def progress(self) -> tuple[int, bool]:
        """How far the device got. A greater value means that it came nearer to being selected.

        Within one selector, a device that fails only for an attribute is nearer than one of the wrong driver.
        """
        return self.step, not _tests_driver(self.parts[0])


def rejections(
    cluster: ClusterState, claims: Sequence[ResourceClaim], node: Node, reasons: NodeReasons
) -> list[Rejection]:
    """Explain the selectors of the requests that lack devices, or that fail."""
    requests = [request for request in reasons.requests if request.error or _lacks_selected_devices(request)]
    if not requests:
        return []

    try:
        # A plan for no claims yields the devices that the node can use.
        view, _ = cluster.allocator.plan([], node)
        devices = [device for device, _ in view.candidates]
        return [
            rejection
            for request in requests
            for rejection in _of(cluster.cel, request, selectors_of(cluster, claims, request), devices)
        ]
    except AllocatorError:
        return []  # an invalid selector or slice, which the reasons name


def _lacks_selected_devices(request: RequestReasons) -> bool:
    """Return whether the request lacks devices, and a selector is among the checks that the node's devices fail."""
    return bool(request.missing) and not SELECTOR_CHECKS.isdisjoint({*request.tally, *request.causes})


def selectors_of(
    cluster: ClusterState, claims: Sequence[ResourceClaim], request: RequestReasons
) -> Sequence[_Selector]:
    """Return the selectors of a request's class, then its own."""
    class_selectors = next(
        (class_.spec.selectors for class_ in cluster.classes if class_.metadata.name == request.device_class), None
    )
    return [
        *_named(class_selectors, f"class {request.device_class}", request.device_class),
        *_named(_own_selectors(claims, request), f"request {request.request}"),
    ]


def _own_selectors(claims: Sequence[ResourceClaim], request: RequestReasons) -> Sequence[DeviceSelector] | None:
    for claim in claims:
        if claim_name(claim) == request.claim:
            requests = dict(part for whole in claim.spec.devices.requests or () for part in parts(whole))
            return requests[request.request].selectors
    return None  # the claim for extended resources is generated for each node, and has no selectors


def _named(selectors: Sequence[DeviceSelector] | None, owner: str, device_class: str = "") -> Iterator[_Selector]:
    for index, selector in enumerate(selectors or ()):
        if selector.cel is not None:
            yield _Selector(f"selector #{index} of {owner}", selector.cel.expression, device_class)


def _of(
    cel: Environment, request: RequestReasons, selectors: Sequence[_Selector], devices: Sequence[DeviceRecord]
) -> Iterator[Rejection]:
    """Yield one rejection for each selector part that stops the devices which came furthest."""
    failed = [first for device in devices if (first := _first_failure(cel, selectors, device))]
    if request.error:
        failed = [failure for failure in failed if failure.parts[0].error]

    # Devices that an earlier selector or the driver rules out are of less interest than those that came further.
    furthest = max((failure.progress for failure in failed), default=None)
    failed = [failure for failure in failed if failure.progress == furthest]

    # Collect the failures of all devices by selector, part and error. A part that occurs twice counts once per device.
    groups: defaultdict[tuple[int, str, str], list[Part]] = defaultdict(list)
    for step, failed_parts, _ in failed:
        distinct_parts = {part.text: part for part in failed_parts}
        for part in distinct_parts.values():
            groups[step, part.text, part.error].append(part)

    for (step, text, error), same in groups.items():
        yield Rejection(
            claim=request.claim,
            request=request.request,
            selector=selectors[step].name,
            part=text,
            error=error,
            devices=len(same),
            values={
                name: list(dict.fromkeys(member.values.get(name, "") for member in same)) for name in same[0].values
            },
            program=same[0].program,
            drivers=frozenset(failure.driver for failure in failed),
            device_class=selectors[step].device_class,
        )


def _first_failure(cel: Environment, selectors: Sequence[_Selector], device: DeviceRecord) -> _Failure | None:
    driver, _pool, _name = device.id
    for step, selector in enumerate(selectors):
        if failed := failing_parts(cel, selector.expression, driver, device.spec):
            # If the device is of the wrong driver, its other failures do not matter.
            return _Failure(step, list(filter(_tests_driver, failed)) or failed, driver)
    return None


def _tests_driver(part: Part) -> bool:
    try:
        return any(read.path == ("driver",) for read in reads(part.program))
    except CompileError:
        return False


def attribute_values(device: Device, driver: str) -> dict[str, object]:
    """Return a device's attributes, those of the driver without their domain. A list or version has the value None."""
    values: dict[str, object] = {}
    for name, attribute in (device.attributes or {}).items():
        scalars = (value for value in (attribute.string, attribute.int_, attribute.bool_) if value is not None)
        values[name.removeprefix(f"{driver}/")] = next(scalars, None)
    return values


def allocated_attributes(cluster: ClusterState, result: DeviceResult) -> dict[str, object]:
    """Return the attributes of an allocated device, or none if it is no longer published."""
    devices = (device for slice_ in cluster.slices_of(result) for device in slice_.spec.devices or ())
    return next((attribute_values(device, result.driver) for device in devices if device.name == result.device), {})
