"""Answer batch lines of kind ``allocate``: what the scheduler would allocate for claims on one node, or why not.

A *batch line* is one line of input to the command ``dragoman-allocator batch``: a JSON object with one question. The
``Explainer`` runs the allocation, and adds the reasons if it fails.
"""

from collections.abc import Iterable
from dataclasses import dataclass
from typing import Self

from dragoman_allocator import reasons
from dragoman_allocator.allocation import Allocator
from dragoman_allocator.batch import timeout
from dragoman_allocator.batch.line import Line
from dragoman_allocator.decode import to_json
from dragoman_allocator.features import Features
from dragoman_allocator.objects import DeviceClass, DeviceTaintRule, Node, ResourceClaim, ResourceSlice
from dragoman_allocator.objects.meta import JsonObject


def answer(line: Line) -> JsonObject:
    """Return ``results`` and ``steps``, or ``error`` and ``errorOnNode`` (whether it concerns only this node).

    Without results, ``reasons`` has the explanation. Raises ``InvalidInput``.
    """
    give_up = timeout.until(timeout.SECONDS)
    world = World.of(line)
    claims = line.objects("claims", ResourceClaim)
    node = line.object("node", Node)
    outcome = world.explainer().explain(claims, Node() if node is None else node, steps=None, give_up=give_up)

    if outcome.undecided:  # the search timed out; the message is the scheduler's
        problem = "filter operation aborted: context deadline exceeded"
        return {"results": None, "error": problem, "errorOnNode": False, "reasons": reasons.to_json(outcome)}
    if outcome.error is not None:
        failure = {"error": str(outcome.error), "errorOnNode": not outcome.everywhere}
        return {"results": None, **failure, "reasons": reasons.to_json(outcome)}
    if outcome.results is None:
        return {"results": None, "steps": outcome.steps, "reasons": reasons.to_json(outcome)}
    return {"results": [to_json(result) for result in outcome.results], "steps": outcome.steps}


@dataclass(frozen=True, slots=True)
class World:
    """The cluster that a line describes: all that an allocator needs, apart from the new claims and the node."""

    slices: list[ResourceSlice]
    classes: list[DeviceClass]
    rules: list[DeviceTaintRule]
    allocated: list[ResourceClaim]
    features: Features

    @classmethod
    def of(cls, line: Line) -> Self:
        """Read a line. Raises ``InvalidInput``."""
        return cls(
            slices=line.objects("slices", ResourceSlice),
            classes=line.objects("classes", DeviceClass),
            rules=line.objects("taintRules", DeviceTaintRule),
            allocated=cached(line.objects("allocatedClaims", ResourceClaim)),
            features=Features.of(line.get("features"), line.text("release")),
        )

    def allocator(self) -> Allocator:
        """Return an allocator for these objects. Raises ``InvalidInput``."""
        return Allocator(self.slices, self.classes, self.rules, self.allocated, self.features)

    def explainer(self) -> reasons.Explainer:
        """Return an explainer for these objects. Raises ``InvalidInput``."""
        return reasons.Explainer(self.allocator(), self.slices, self.rules, self.allocated, self.features)


def cached(claims: Iterable[ResourceClaim]) -> list[ResourceClaim]:
    """Return the claims that the scheduler's cache would hold. If several have the same name, only the first stays."""
    kept: dict[tuple[str, str], ResourceClaim] = {}
    for claim in claims:
        kept.setdefault((claim.metadata.namespace, claim.metadata.name), claim)
    return list(kept.values())
