"""Predicts for ``dragoman config diff`` what becomes of the pods of a Network that is created, edited or deleted.

The preview of the address provider adds what concerns its ranges.
"""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterator
from functools import cached_property

from dragoman_hookspecs import Consequence, JsonObject, ObjectKind, ObjectReader, PreviewChange
from dragoman_kit.causes import NodeCauses, link_hint
from dragoman_kit.commands import kinds
from dragoman_kit.commands.kinds import NETWORKS
from dragoman_kit.json_access import list_at, object_at, objects_at, text_at
from dragoman_kit.networks import NETWORK_ANNOTATION
from dragoman_kit.wording import some
from dragoman_network.spec import NetworkSpec
from dragoman_network.translate import translate


def preview(request: PreviewChange) -> Iterator[Consequence]:
    """Yield the consequences for each Network that differs."""
    before, after = _by_name(request.objects_before, NETWORKS), _by_name(request.objects_after, NETWORKS)
    changed = sorted(
        name for name in before | after if object_at(before, name, "spec") != object_at(after, name, "spec")
    )
    if request.settings_after is None:
        if names := sorted(after) if request.settings_before else changed:
            yield Consequence(text=f"the plugin network is off, so no change of network {some(names)} takes effect")
        return

    cluster = _Cluster(request)
    for name in changed:
        if name not in after:
            kept = "its devices and ranges" if object_at(before[name], "spec").get("ranges") else "its devices"
            text = f"new pods of network {name} could not start; running pods hold {kept} until they end"
            yield Consequence(text=text, device_class=name)
        elif kind := cluster.taken_by(after[name]):
            advice = f"give the Network another name, or delete the {kind}"
            yield Consequence(text=f"network {name} would not be served: the {kind} {name} is hand-written; {advice}")
        else:
            # The command has refused an invalid Network.
            spec = translate(after[name], request.driver).spec
            if name in before:
                yield from _edit(name, before[name], spec)
            yield from (Consequence(text=text) for text in cluster.obstacles(name, spec))


def _edit(name: str, old: JsonObject, spec: NetworkSpec) -> Iterator[Consequence]:
    yield Consequence(text=f"network {name} changes for new pods; running pods keep their links and addresses")
    served = list_at(old, "spec", "namespaces")
    if spec.namespaces and (not served or any(namespace not in spec.namespaces for namespace in served)):
        text = f"network {name} serves only these namespaces: {some(sorted(spec.namespaces), 6)}"
        yield Consequence(text=text, device_class=name, except_namespaces=spec.namespaces)


class _Cluster:
    """What the cluster shows about the chances of a Network. Each kind is read once, and only if it is needed."""

    def __init__(self, request: PreviewChange) -> None:
        self._objects = request.objects_after
        self._driver = request.driver

    def taken_by(self, network: JsonObject) -> str:
        """Return the kind of the hand-written object that has the Network's name, or ""."""
        name = network["metadata"]["name"]
        pools = [kinds.ADDRESS_POOLS] if object_at(network, "spec").get("ranges") else []
        for kind in (kinds.DEVICE_CLASSES, *pools):
            other = _by_name(self._objects, kind).get(name)
            if other and text_at(other, "metadata", "annotations", NETWORK_ANNOTATION) != name:
                return kind.kind
        return ""

    def obstacles(self, name: str, spec: NetworkSpec) -> Iterator[str]:
        """Yield why the nodes would not offer the Network."""
        stuck = f"new pods of network {name} could not start"
        selector = spec.node_selector
        nodes = {node for node, labels in self._labels.items() if not selector or selector.matches(labels)}
        if selector and not nodes:
            yield f"{stuck}: nodeSelector matches no node"
        reports = [report for report in self._reports if report.name in nodes]
        has_parent = any(report.links is None or spec.parent in report.links for report in reports)
        if spec.parent and reports and not has_parent and not spec.entry.get("create"):
            lacking = "no node that nodeSelector matches" if selector else "no node"
            yield "; ".join(filter(None, (f"{stuck}: {lacking} has {spec.parent}", link_hint(spec.parent, reports))))

        # The MTU of a PF is raised to the Network's.
        if spec.mtu and spec.type != "sriov":
            for mtu, owners in sorted(self._parent_mtus[spec.parent].items()):
                if mtu < spec.mtu and (short := sorted(owners & nodes)):
                    why = f"mtu {spec.mtu} is above the {mtu} of parent {spec.parent}"
                    yield f"{stuck} on node {some(short)}: {why}; raise the MTU of {spec.parent} first"

    @cached_property
    def _labels(self) -> dict[str, JsonObject]:
        nodes = self._objects.list(kinds.NODES) or ()
        return {node["metadata"]["name"]: object_at(node, "metadata", "labels") for node in nodes}

    @cached_property
    def _reports(self) -> list[NodeCauses]:
        bodies = self._objects.list(kinds.NODE_REPORTS) or ()
        return [report for body in bodies if (report := NodeCauses.of(body, self._driver))]

    @cached_property
    def _parent_mtus(self) -> defaultdict[str, defaultdict[int, set[str]]]:
        """The nodes by a parent's name and MTU, as far as some device publishes them."""
        nodes: defaultdict[str, defaultdict[int, set[str]]] = defaultdict(lambda: defaultdict(set))
        for body in self._objects.list(kinds.RESOURCE_SLICES) or ():
            for device in objects_at(body, "spec", "devices") if body["spec"]["driver"] == self._driver else ():
                parent = text_at(device, "attributes", "parentIfName", "string")
                if parent and (mtu := object_at(device, "attributes", "parentMtu").get("int")):
                    nodes[parent][mtu].add(body["spec"]["pool"]["name"])
        return nodes


def _by_name(objects: ObjectReader, kind: ObjectKind) -> dict[str, JsonObject]:
    return {body["metadata"]["name"]: body for body in objects.list(kind) or ()}
