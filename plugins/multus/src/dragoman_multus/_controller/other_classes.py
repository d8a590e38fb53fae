"""Finds a user's DeviceClass whose pods would break if nodes published the *counting device*.

That is a placeholder device whose capacity is the node's number of VFs. Claims for many VFs ask for it first, so that
the scheduler rejects a node with too few at once.

On nodes that have only VFs, a user's selector may read VF attributes without ``has()``, or take any device of the
driver. With the counting device, the first selector would fail and abort scheduling, and the second would give a pod
that device in place of a VF.
"""

from collections.abc import Iterable

from dragoman_allocator.cel import CompileError, Environment, EvaluationError
from dragoman_allocator.decode import decode
from dragoman_allocator.objects import Device
from dragoman_hookspecs import JsonObject
from dragoman_kit.networks import VfCount
from dragoman_multus import _node_tags
from dragoman_multus._definition.names import network_of
from dragoman_multus._pod import vf_count


def first_disturbed(classes: Iterable[JsonObject], driver: str) -> str:
    """Return the name of a class that does not clearly reject the counting device, or ""."""
    values = {"deviceManager": _node_tags.TYPE, "entry": VfCount.DEVICE, "pool": "dragoman.dev/fragments"}
    attributes = {key: {"string": value} for key, value in values.items()}
    counter = decode(Device, {"name": VfCount.DEVICE, "attributes": attributes, "allowMultipleAllocations": True})

    environment = Environment()
    for body in classes:
        name: str = body["metadata"]["name"]
        if name == vf_count.NAME or network_of(name):
            continue  # a class that the controller has generated
        expressions = (selector["cel"]["expression"] for selector in body["spec"].get("selectors") or ())
        try:
            if all(environment.compile(expression).evaluate(driver, counter) for expression in expressions):
                return name
        except CompileError, EvaluationError:
            return name
    return ""
