"""Makes a claim for many VFs fail at once on a node that has too few.

The scheduler allocates requests in order. When one fails, it tries every other choice for those before it. With eight
requests for cards of 8 VFs each, that is 8^7 choices if the last card is down. After 10 s it gives up the whole pod,
also on the nodes that fit. So a *counted* claim begins with a request for the node's one counting device, and consumes
its number of VFs from a capacity for each resource. That request has no other choice, and if it succeeds, so do those
for the VFs.

The counting device is a node tag: a placeholder device without hardware. In the agent, ``_vf_counter`` gives
it its capacities.

An extended resource of the node would not do: admission does not know a definition's resource, a pod's limits cannot be
taken back, and the kubelet fails pods whose resource is missing when it starts.
"""

from collections import Counter
from collections.abc import Sequence
from dataclasses import dataclass, replace
from typing import ClassVar, Final

from dragoman_hookspecs import Fault, JsonObject
from dragoman_kit.generated import config_fragment
from dragoman_kit.networks import VfCount
from dragoman_multus import _node_tags
from dragoman_multus._definition.generated import class_of_tag
from dragoman_multus._definition.names import resource_attributes
from dragoman_multus._definition.network import Network
from dragoman_multus._pod.annotation import MAX_ATTACHMENTS
from dragoman_multus._pod.claims import Claim

NAME: Final = "multus.vf-count"
"""The name of the DeviceClass and the ConfigFragment. No network's class can have it, because those have two dots."""
MANY: Final = 3
"""With fewer VFs in a claim, even the search through a large card is quick."""


@dataclass(frozen=True, slots=True)
class ShortNodeRisk(Fault):
    """A note that one node can keep the pod from all others. ``reason`` is that of its event."""

    reason: ClassVar[str] = "ShortNodeRisk"


def objects(driver: str) -> list[JsonObject]:
    """Return the fragment that makes nodes count, and the class of their counting devices."""
    settings = {"deviceManagerConfigs": {_node_tags.TYPE: {"tags": [{"name": VfCount.DEVICE}]}}}
    return [config_fragment(NAME, settings), class_of_tag(NAME, VfCount.DEVICE, driver)]


def needed(attached: Sequence[Network]) -> Counter[str]:
    """Return how many VFs a pod with these networks takes from each capacity of the counting device."""
    counts = Counter[str]()
    for network in attached:
        if resource := network.link.resource_name:
            attributes, _optional = resource_attributes(resource)
            counts[VfCount.capacity(attributes["resourceName"])] += 1
    return counts


def with_count(claim: Claim, attached: Sequence[Network], obstacle: str) -> Claim:
    """Return the claim with the request for the count in front.

    If ``obstacle`` has a reason why the claim cannot be counted, return it uncounted, with a note if it has many VFs.
    """
    vfs, devices = needed(attached), claim.spec["devices"]
    if len(devices["requests"]) >= MAX_ATTACHMENTS:
        obstacle = f"its {MAX_ATTACHMENTS} devices leave no room in the claim for a count of VFs"
    if obstacle or not vfs:
        return _with_risk(claim, "too few free VFs", obstacle) if vfs.total() >= MANY else claim

    amounts = {name: str(number) for name, number in vfs.items()}
    count = {"name": VfCount.DEVICE, "exactly": {"deviceClassName": NAME, "capacity": {"requests": amounts}}}
    # The claim has a request for each attached network, and then those for the node tags of node selectors. The tags
    # move ahead of the links, so that a node without a tag fails at once too.
    links, tags = devices["requests"][: len(attached)], devices["requests"][len(attached) :]
    claim = replace(claim, spec={"devices": devices | {"requests": [count, *tags, *links]}})

    if late := _first_late_link(attached):
        return _with_risk(claim, f"no device of {late.name}", "the annotation lists that network after the VFs")
    return claim


def is_counted(spec: JsonObject) -> bool:
    """Return whether a generated claim begins with the count."""
    return bool(spec["devices"]["requests"][0]["name"] == VfCount.DEVICE)


def _first_late_link(attached: Sequence[Network]) -> Network | None:
    """Return a network that the scheduler looks for only after many VFs, except a bond, which must follow them."""
    # Such a request cannot be moved ahead of the VFs: the order of requests is that of routes and of network-status.
    for position, network in enumerate(attached):
        is_vf_or_bond = bool(network.link.resource_name or network.link.members)
        if not is_vf_or_bond and needed(attached[:position]).total() >= MANY:
            return network
    return None


def _with_risk(claim: Claim, lack: str, why: str) -> Claim:
    risk = f"one node with {lack} can keep the pod from being scheduled anywhere, because {why}"
    note = ShortNodeRisk("", f"{risk}; if the scheduler times out, keep the pod off that node with a nodeSelector")
    return replace(claim, notes=(*claim.notes, note))
