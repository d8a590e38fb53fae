"""Which parts of a request's selectors reject a node's devices, and what those devices have instead."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterator, Sequence
from typing import Final

from dragoman_allocator.allocation import Check
from dragoman_allocator.allocation.devices import DeviceRecord
from dragoman_allocator.allocation.target import claim_name
from dragoman_allocator.cel import Environment
from dragoman_allocator.cel.parts import Part, failing_parts
from dragoman_allocator.errors import AllocatorError
from dragoman_allocator.objects import DeviceSelector, Node, ResourceClaim
from dragoman_allocator.reasons import NodeReasons, RequestReasons
from dragoman_allocator.reasons.survey import parts
from dragoman_explain.report import Rejection
from dragoman_explain.world import World

_SELECTORS: Final = frozenset({Check.CLASS_SELECTOR, Check.REQUEST_SELECTOR})

_Selectors = Sequence[tuple[str, str]]
"""Names, such as ``selector #0 of class nic``, and expressions, in the scheduler's order."""


def rejections(world: World, claims: Sequence[ResourceClaim], node: Node, reasons: NodeReasons) -> list[Rejection]:
    """Explain the selectors of the requests that lack devices, or that fail."""
    requests = [
        each for each in reasons.requests if each.error or (each.missing and _SELECTORS & {*each.tally, *each.causes})
    ]
    try:
        devices = [device for device, _ in world.allocator.plan([], node)[0].candidates] if requests else []
        return [
            each
            for request in requests
            for each in _of(world.cel, request, _selectors(world, claims, request), devices)
        ]
    except AllocatorError:
        return []  # an invalid selector or slice, which the reasons name


def _selectors(world: World, claims: Sequence[ResourceClaim], request: RequestReasons) -> _Selectors:
    claim = next(each for each in claims if claim_name(each) == request.claim)
    own = dict(part for whole in claim.spec.devices.requests or () for part in parts(whole))[request.request]
    of_class = next((each.spec.selectors for each in world.classes if each.metadata.name == request.device_class), None)
    return [*_named(of_class, f"class {request.device_class}"), *_named(own.selectors, f"request {request.request}")]


def _named(selectors: Sequence[DeviceSelector] | None, owner: str) -> Iterator[tuple[str, str]]:
    for index, selector in enumerate(selectors or ()):
        if selector.cel is not None:
            yield f"selector #{index} of {owner}", selector.cel.expression


def _of(
    cel: Environment, request: RequestReasons, selectors: _Selectors, devices: Sequence[DeviceRecord]
) -> Iterator[Rejection]:
    failed = [first for device in devices if (first := _first_failure(cel, selectors, device))]
    if request.error:
        failed = [(step, found) for step, found in failed if found[0].error]
    # Devices that an earlier selector or the driver rules out are of less interest than those that came further.
    furthest = max(map(_progress, failed), default=None)
    groups: defaultdict[tuple[int, str, str], list[Part]] = defaultdict(list)
    for step, found in (each for each in failed if _progress(each) == furthest):
        for part in {each.text: each for each in found}.values():
            groups[step, part.text, part.error].append(part)
    for (step, text, error), same in groups.items():
        yield Rejection(
            claim=request.claim,
            request=request.request,
            selector=selectors[step][0],
            part=text,
            error=error,
            devices=len(same),
            values={name: list(dict.fromkeys(each.values.get(name, "") for each in same)) for name in same[0].values},
        )


def _first_failure(cel: Environment, selectors: _Selectors, device: DeviceRecord) -> tuple[int, list[Part]] | None:
    for step, (_, expression) in enumerate(selectors):
        if found := failing_parts(cel, expression, device.id[0], device.spec):
            return step, [each for each in found if "device.driver" in each.text] or found
    return None


def _progress(failure: tuple[int, Sequence[Part]]) -> tuple[int, bool]:
    step, found = failure
    return step, "device.driver" not in found[0].text
