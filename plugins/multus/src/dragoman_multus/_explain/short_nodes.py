"""Adds to ``dragoman status`` how a node with too few VFs can still keep a pod with many from being scheduled anywhere.

The scheduler can spend all its time for a pod on trying combinations of VFs on such a node. To prevent that, a claim
first asks for the node's *count* of VFs, which a *counting device* publishes (see ``_pod.vf_count``). The risk remains
if the claim does not ask for that count, or if a node passes the count and then lacks a device. Unlike a pod's event,
these notes do not expire.
"""

from collections import defaultdict
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass, field

from dragoman_hookspecs import Cause, ExplainStatus, JsonObject
from dragoman_kit.commands.kinds import CLAIM_TEMPLATES, TAINT_RULES
from dragoman_kit.commands.terminal import node_names
from dragoman_kit.json_access import object_at, objects_at, text_at
from dragoman_kit.wording import some
from dragoman_multus._definition.names import class_name
from dragoman_multus._definition.network import Network
from dragoman_multus._pod import vf_count

_RISK = "can keep a pod with many VFs from being scheduled anywhere"


@dataclass(slots=True)
class _Node:
    """What a node's slices publish."""

    vfs: set[str] = field(default_factory=set)
    """The device names of its VFs."""
    prefixes: dict[str, set[str]] = field(default_factory=dict)
    """The prefixes of its resources, by the resource's name."""
    can_bond: bool = False


def risks(request: ExplainStatus, networks: Sequence[Network], slices: Iterable[JsonObject]) -> Iterator[Cause]:
    """Yield a cause for each risk, and nothing in a cluster where no claim template has many VFs."""
    vf_classes = {class_name(network.name) for network in networks if network.link.resource_name}
    bond_classes = {class_name(network.name) for network in networks if network.link.members}
    if not vf_classes:
        return

    uncounted: list[str] = []
    counted_classes: set[str] = set()
    for template in request.objects.list(CLAIM_TEMPLATES) or ():
        classes = list(_classes(template))
        vf_requests = [name for name in classes if name in vf_classes]
        if len(vf_requests) < vf_count.MANY:
            continue
        if vf_count.NAME in classes:
            counted_classes.update(classes)
        else:
            uncounted.append(f"{template['metadata']['namespace']}/{template['metadata']['name']}")

    if uncounted:
        yield _uncounted(uncounted)
    if counted_classes:
        nodes = _nodes_with_vfs(slices, request.driver)
        yield from _tainted_vfs(request.objects.list(TAINT_RULES) or (), nodes, request.driver)
        yield from _shared_counts(nodes)
        if counted_classes & bond_classes:
            yield from _without_bonds(nodes)


def _classes(template: JsonObject) -> Iterator[str]:
    """Yield the class of each request. Of a request with several choices, that is the class of the first."""
    for request in objects_at(template, "spec", "spec", "devices", "requests"):
        choices = objects_at(request, "firstAvailable") or [object_at(request, "exactly")]
        yield text_at(choices[0], "deviceClassName")


def _nodes_with_vfs(slices: Iterable[JsonObject], driver: str) -> dict[str, _Node]:
    nodes: dict[str, _Node] = defaultdict(_Node)
    for spec in (body["spec"] for body in slices if body["spec"]["driver"] == driver):
        node = nodes[spec["pool"]["name"]]
        for device in objects_at(spec, "devices"):
            if resource := _attribute(device, "resourceName"):
                node.vfs.add(device["name"])
                node.prefixes.setdefault(resource, set()).add(_attribute(device, "resourcePrefix"))
            elif _attribute(device, "deviceManager") == "bond":
                is_usable = not any(map(_repels, objects_at(device, "taints")))
                node.can_bond = node.can_bond or is_usable
    return {name: node for name, node in sorted(nodes.items()) if node.vfs}


def _attribute(device: JsonObject, name: str) -> str:
    return text_at(device, "attributes", name, "string")


def _repels(taint: JsonObject) -> bool:
    return taint.get("effect") in ("NoSchedule", "NoExecute")


def _uncounted(templates: Sequence[str]) -> Cause:
    return Cause(
        text=f"ResourceClaimTemplate {some(sorted(templates))}: VFs are not counted first, so one node with too few "
        "can keep a pod from being scheduled anywhere",
        advice=f"a new annotated pod's event {vf_count.ShortNodeRisk.reason} has the reason; for converted "
        "manifests, see the option --count-vfs of dragoman multus convert",
    )


def _tainted_vfs(rules: Iterable[JsonObject], nodes: dict[str, _Node], driver: str) -> Iterator[Cause]:
    """Yield a cause if taint rules hit single VFs, which still count as free.

    A rule that names no device taints the counting device too, so its nodes are rejected at once.
    """
    names, tainted = [], set[str]()
    for rule in rules:
        selector = object_at(rule, "spec", "deviceSelector")
        if selector.get("driver", driver) != driver or not _repels(object_at(rule, "spec", "taint")):
            continue
        # A DRA pool is named after its node.
        selected = [selector["pool"]] if "pool" in selector else list(nodes)
        if matching := [name for name in selected if name in nodes and selector.get("device") in nodes[name].vfs]:
            names.append(rule["metadata"]["name"])
            tainted.update(matching)
    if names:
        yield Cause(
            text=f"the VFs under DeviceTaintRule {some(sorted(names))} still count as free, "
            f"so {node_names(sorted(tainted))} {_RISK}",
            advice="if such a pod waits, cordon the node that dragoman explain names",
        )


def _shared_counts(nodes: dict[str, _Node]) -> Iterator[Cause]:
    """Yield a cause for resources such as a.com/fast and b.com/fast on one node, whose VFs are counted together."""
    by_resource = defaultdict(list)
    for name, node in nodes.items():
        for resource, prefixes in node.prefixes.items():
            if len(prefixes - {""}) > 1:
                by_resource[resource].append(name)
    for resource, names in sorted(by_resource.items()):
        yield Cause(
            text=f"resources named {resource} differ only in their prefix and share a count, "
            f"so {node_names(names)} {_RISK}",
            advice="rename one of them",
        )


def _without_bonds(nodes: dict[str, _Node]) -> Iterator[Cause]:
    if names := [name for name, node in nodes.items() if not node.can_bond]:
        yield Cause(
            text=f"with VFs but no usable bond device, {node_names(names)} {_RISK} if it also asks for a bond",
            advice="dragoman status NODE has the cause; a bond needs the kernel module bonding",
        )
