"""Enforces a pool's ``namespaceSelector``."""

from dragoman_addresses.spec import Pool
from dragoman_hookspecs import AssignAddresses, Cluster, api_path
from dragoman_kit.json_access import object_at
from dragoman_kit.namespace_access import NamespaceAccess


def check_labels(cluster: Cluster, request: AssignAddresses, pool: Pool) -> None:
    """Raise ``DragomanError`` unless the claim's namespace has the labels. A claim that was prepared before passes."""
    namespace, access = request.allocation.claim_namespace, pool.access
    if request.was_prepared or access is None or not access.needs_labels(namespace):
        return
    # The agent has just enforced the class's rules, and a Network's class has the same selector as its pool.
    if any(access.covers(NamespaceAccess.of(entry)) for entry in request.class_parameters):
        return
    body = cluster.get(api_path("/api/v1/namespaces", namespace))
    pool.check_namespace(namespace, object_at(body, "metadata", "labels"))
