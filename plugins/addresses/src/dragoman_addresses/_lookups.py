"""Reads nodes, pods and claims once for all parts of ``dragoman explain`` and ``status``."""

from collections import defaultdict
from collections.abc import Iterable, Mapping, Sequence

from dragoman_addresses.model._conflicts import DownNode
from dragoman_addresses.model.claims import Usage, usages, with_standings
from dragoman_hookspecs import ExplainSubject, JsonObject, ObjectReader
from dragoman_kit.commands.kinds import NODES, PODS, RESOURCE_CLAIMS
from dragoman_kit.commands.reader import once_per_reader
from dragoman_kit.json_access import text_at
from dragoman_kit.nodes import NodeState
from dragoman_kit.pools.holders import ADDRESS_RESERVATIONS


@once_per_reader
def node_states(objects: ObjectReader) -> dict[str, NodeState]:
    """Return the nodes by name, or none if they cannot be listed."""
    return {node.name: node for node in map(NodeState.of, objects.list(NODES) or ())}


def down_nodes(objects: ObjectReader) -> DownNode:
    """Return a function that looks up a node if it is down. The Nodes are listed when it is first called."""

    def down(name: str) -> NodeState | None:
        node = node_states(objects).get(name)
        return node if node and node.is_down else None

    return down


@once_per_reader
def pods_by_name(objects: ObjectReader, namespace: str) -> dict[str, JsonObject]:
    """Return the pods of a namespace, or none if they cannot be listed."""
    return {pod["metadata"]["name"]: pod for pod in objects.list(PODS, namespace) or ()}


def pod_of(objects: ObjectReader, usage: Usage) -> JsonObject:
    """Return the pod that has an address, or {} if it is gone or cannot be read."""
    pod = pods_by_name(objects, usage.namespace).get(usage.pod, {})
    return pod if text_at(pod, "metadata", "uid") == usage.pod_uid else {}


@once_per_reader
def usages_in(objects: ObjectReader, namespace: str) -> list[Usage]:
    """Return the addresses of the claims in a namespace, or in all namespaces for ""."""
    return usages_of(objects, objects.list(RESOURCE_CLAIMS, namespace) or ())


@once_per_reader
def pooled_by_address(objects: ObjectReader, namespace: str) -> Mapping[int, Sequence[Usage]]:
    """Return those of ``usages_in`` that are from a pool, by address."""
    by_address = defaultdict(list)
    for usage in usages_in(objects, namespace):
        if usage.pool:
            by_address[usage.address].append(usage)
    return dict(by_address)


def usages_of(objects: ObjectReader, claims: Iterable[JsonObject]) -> list[Usage]:
    """Return the addresses of these claims. The reservations are listed only if one of them is fixed."""
    reported = (usage for claim in claims for usage in usages(claim))
    return with_standings(reported, lambda name: _reservations(objects).get(name))


@once_per_reader
def _reservations(objects: ObjectReader) -> dict[str, JsonObject]:
    return {body["metadata"]["name"]: body for body in objects.list(ADDRESS_RESERVATIONS) or ()}


def readable_scope(request: ExplainSubject, objects: ObjectReader) -> str:
    """Return "" if the claims of all namespaces can be listed, and otherwise the subject's namespace."""
    return "" if objects.list(RESOURCE_CLAIMS) else request.subject["metadata"]["namespace"]
