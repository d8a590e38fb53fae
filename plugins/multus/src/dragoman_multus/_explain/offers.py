"""Adds to ``dragoman explain`` why nodes have no device of a Multus network.

A ``Cause`` is a problem with advice. ``NodeCauses`` is what one node's NodeReport says about its links and devices.

``request.unmatched`` has, for each DeviceClass, the nodes on which it selects no device. A network with a node selector
has a second class, its *tag class*, which selects a placeholder device on the nodes that have the label.
"""

import shlex
from collections.abc import Iterator, Sequence

from dragoman_hookspecs import Cause, ExplainSubject
from dragoman_kit.causes import NodeCauses
from dragoman_kit.commands.kinds import NODE_REPORTS, RESOURCE_SLICES
from dragoman_kit.commands.offers import survey
from dragoman_kit.commands.terminal import node_names
from dragoman_kit.json_access import object_at
from dragoman_kit.offers import Absence, Lack, Words
from dragoman_kit.wording import similar_names, some
from dragoman_multus._controller.not_offered import definition, wanted
from dragoman_multus._definition.names import (
    NODE_SELECTOR_ANNOTATION,
    RESOURCE_ANNOTATION,
    resource_attributes,
    tag_class_name,
)
from dragoman_multus._definition.network import Network, NetworkName
from dragoman_multus._explain.objects import find_served_network
from dragoman_multus._explain.origins import classes
from dragoman_multus._json.walk import nested_objects


def explain_offers(request: ExplainSubject) -> Iterator[Cause]:
    """Yield the causes for the nodes on which a class of a definition selects no device."""
    if not request.unmatched:
        return
    for device_class, name in classes(request).items():
        if network := find_served_network(request.objects, name):
            unlabelled = request.unmatched.get(tag_class_name(name), ())
            explained = set(unlabelled)
            others = [node for node in request.unmatched.get(device_class, ()) if node not in explained]
            if others:
                yield from _without_device(request, network, others)
            if unlabelled:
                absences = _absences(request, network)
                no_node = (absence.cause(words) for absence, words in absences if absence.lack is Lack.NO_NODE)
                yield next(no_node, None) or _without_label(network, unlabelled)


def missing_everywhere(request: ExplainSubject, name: NetworkName) -> list[Cause]:
    """Return the cause for which no node can offer a network, if they report one."""
    network = find_served_network(request.objects, name)
    absences = _absences(request, network) if network else ()
    return [absence.cause(words) for absence, words in absences if absence.is_everywhere]


def _absences(request: ExplainSubject, network: Network) -> Iterator[tuple[Absence, Words]]:
    for need, words in wanted(network):
        absences = survey(request.objects, request.driver).diagnose(need).absences
        yield from ((absence, words) for absence in absences if absence.lack is not Lack.UNKNOWN)


def _nodes(request: ExplainSubject) -> list[NodeCauses]:
    reports = (NodeCauses.of(body, request.driver) for body in request.objects.list(NODE_REPORTS) or ())
    return [report for report in reports if report]  # Another driver's report gives None.


def _without_label(network: Network, names: Sequence[str]) -> Cause:
    return Cause(
        text=f"network {network.name} is only for nodes with the label {network.node_label}, which "
        f"{node_names(names)} {'lack' if len(names) > 1 else 'lacks'}",
        advice=f"label a node, or change the annotation {NODE_SELECTOR_ANNOTATION} of the definition",
        nodes=names,
    )


def _without_device(request: ExplainSubject, network: Network, names: Sequence[str]) -> Iterator[Cause]:
    if network.link.resource_name:
        yield _without_resource(request, network, names)
        return

    rest = set(names)
    for absence, words in _absences(request, network):
        if part := absence.among(rest):
            rest.difference_update(part.nodes)
            yield part.cause(words)
    if rest:
        yield _unexplained(network, sorted(rest), _nodes(request))


def _unexplained(network: Network, names: Sequence[str], reported: Sequence[NodeCauses]) -> Cause:
    """Return the cause for nodes whose reports do not say why they lack the network."""
    start = f"network {network.name} is not offered on {node_names(names)}"
    asked = set(names)
    nodes = [report for report in reported if report.name in asked]
    if reported and not nodes:
        return Cause(text=f"{start}, where no agent reports", advice="check the agent's pod there", nodes=names)

    parent = network.link.parent or "a default route"
    text = start if network.link.members else f"{start}, where it needs {parent}"  # A bond has no parent.
    if node := next((report for report in nodes if report.warnings), None):
        quoted = some([f'"{warning}"' for warning in node.warnings])
        text += f"; node {node.name} reports, about this network or another: {quoted}"
    return Cause(
        text=text,
        advice=f"check that the node has it; dragoman status {shlex.quote(names[0])} shows why a link is not offered",
        nodes=names,
    )


def _without_resource(request: ExplainSubject, network: Network, names: Sequence[str]) -> Cause:
    resource, offered = network.link.resource_name, set(_resources(request))
    start = f"network {network.name} needs a device of resource {resource}"
    # A device may publish its resource without the prefix.
    attributes, _optional = resource_attributes(resource)
    if resource in offered or attributes["resourceName"] in offered:
        text = f"{start}, which {node_names(names)} {'do' if len(names) > 1 else 'does'} not offer"
        return Cause(
            text=text, advice=f"dragoman status {shlex.quote(names[0])} shows devices that are held back", nodes=names
        )

    close = similar_names(resource, sorted(offered), cutoff=0.4)
    return Cause(
        text=f"{start}, which no node offers" + (f" (did you mean {close[0]}?)" if close else ""),
        advice=f"correct the annotation {RESOURCE_ANNOTATION} of {definition(network)}, or add the resource to the "
        "nodes' settings; dragoman multus convert prints them for a device plugin's ConfigMap",
    )


def _resources(request: ExplainSubject) -> Iterator[str]:
    """Yield the resources of the driver's devices, with their prefix if they have one."""
    for resource_slice in request.objects.list(RESOURCE_SLICES) or ():
        spec = object_at(resource_slice, "spec")
        if spec.get("driver") != request.driver:
            continue
        for _, attributes in nested_objects(spec):
            if name := object_at(attributes, "resourceName").get("string"):
                yield "/".join(filter(None, (object_at(attributes, "resourcePrefix").get("string"), name)))
