"""Builds the claim that the scheduler makes of a pod's resource limits, so that it can be checked like a written one.

A limit such as ``example.com/nic: 2`` asks for devices of the class that has this ``extendedResourceName``.
"""

from collections import Counter
from collections.abc import Iterable
from typing import Final

from msgspec.structs import replace

from dragoman.cli.parameter_check.requests import without_joined
from dragoman_allocator.accounting import complete, extended, footprint
from dragoman_allocator.decode import decode
from dragoman_allocator.objects import ClaimDevices, DeviceClass, Node, Pod
from dragoman_kit.commands.workloads import PodTemplate

CLAIM_NAME: Final = "<resource limits>"
"""What messages call that claim."""


def claim_of(
    template: PodTemplate, providers: extended.ExtendedClasses, classes: Iterable[DeviceClass]
) -> ClaimDevices | None:
    """Return the claim's requests, each named after its container, or None if no class provides a limit."""
    pod = complete(decode(Pod, {"spec": template.body["spec"]}))
    if not providers.wanted_by(pod):
        return None

    # On a node that has none of the resources, the classes serve all that they can, and the others are left out.
    allocatable = dict.fromkeys(footprint.pod_requests(pod, claims=False), "0")
    node = decode(Node, {"status": {"allocatable": allocatable}})
    claim, _ = extended.claim_on_node(extended.new_claim(pod), pod, node, providers)

    users = extended.request_users(pod, claim)
    names = {request: "+".join(sorted(containers)) for request, containers in users.items()}
    uses = Counter(names.values())
    requests = []
    for request in without_joined(claim.spec.devices, classes).requests or ():
        name = names[request.name]
        if uses[name] > 1 and request.exactly:
            name += f":{request.exactly.device_class_name}"
        requests.append(replace(request, name=name))
    return ClaimDevices(requests=requests)
