"""The benchmark ``allocate`` of ``dragoman-allocator batch``: how long it takes to place many claims, one by one.

The input ``line`` is a JSON object with the nodes, the claims, and the cluster's other objects (the ``World``).
"""

import time
from collections.abc import Sequence

from dragoman_allocator.allocation import Allocator
from dragoman_allocator.batch.allocate import World
from dragoman_allocator.batch.line import Line
from dragoman_allocator.errors import AllocationFailed, FailedOnNode, InvalidInput
from dragoman_allocator.objects import Node, ResourceClaim
from dragoman_allocator.objects.meta import JsonObject


def answer(line: Line) -> JsonObject:
    """Answer with ``elapsedMs`` and counts. Raises ``InvalidInput``."""
    nodes = line.objects("nodes", Node)
    claims = line.objects("claims", ResourceClaim)
    world = World.of(line)

    begin = time.perf_counter()
    allocator = world.allocator()
    steps = placed = 0
    try:
        for index, claim in enumerate(claims):
            claim_steps, was_placed = _place(allocator, claim, nodes, first=index)
            steps += claim_steps
            if was_placed:
                placed += 1
    except AllocationFailed as failure:
        raise InvalidInput(f"nothing can be measured: {failure}") from None
    elapsed = (time.perf_counter() - begin) * 1000
    return {"elapsedMs": elapsed, "claims": len(claims), "nodes": len(nodes), "placed": placed, "steps": steps}


def _place(allocator: Allocator, claim: ResourceClaim, nodes: Sequence[Node], first: int) -> tuple[int, bool]:
    """Place the claim on the first node that fits, trying them in a circle from the index ``first``.

    Return how many steps the searches took, and whether a node was found.
    """
    steps = 0
    for offset in range(len(nodes)):
        try:
            outcome = allocator.allocate([claim], nodes[(first + offset) % len(nodes)])
        except FailedOnNode:
            continue
        steps += outcome.steps
        if outcome.results is not None:
            allocator.assume(claim, outcome.results[0])
            return steps, True
    return steps, False
