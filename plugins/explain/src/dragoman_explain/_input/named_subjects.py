"""Reads only the part of a cluster that some named pods and claims depend on, so that large clusters stay cheap.

First come the subjects, their claims, the other pods of those claims, and the pods' events. If all have their devices,
their nodes complete the answer. Only a subject that the scheduler has yet to place needs all nodes, slices and claims.

A *subject* is a pod, claim or workload that the user asks about. ``Live`` reads objects from the API server into a
*store*. An object is *hidden* if the user may not read it.
"""

from collections.abc import Collection, Iterator, Mapping, Sequence

from dragoman_allocator.accounting.extended import IMPLICIT
from dragoman_explain._input.live_cluster import Live
from dragoman_explain._input.workloads import pods_of
from dragoman_explain._model.cluster_state import FINISHED
from dragoman_explain._model.store import ALL_WORKLOADS, Key, Store
from dragoman_hookspecs import JsonObject
from dragoman_kit.claims import allocated_devices, claim_names
from dragoman_kit.json_access import object_at, objects_at, text_at

_CLAIM, _TEMPLATE = "ResourceClaim", "ResourceClaimTemplate"


def read(live: Live, subjects: Sequence[Key]) -> Store | None:
    """Return a store with what these subjects need.

    Return None if a subject or a claim is missing or hidden, because explaining that takes a wider search.
    """
    store = Store()
    if not _add_subjects(live, store, subjects):
        return None

    namespaces = sorted({key.namespace for key in subjects})
    live.add_named(store, (claim for key, pod in store.of_kind("Pod") for claim in _claims_of(key, pod.body)))
    live.add_rules(store, namespaces)
    pods = {key: pod.body for key, pod in store.of_kind("Pod") if text_at(pod.body, "status", "phase") not in FINISHED}
    if not all(_has_its_claims(store, key, pod) for key, pod in pods.items()):
        return None

    # List all templates of the namespace, because the answer suggests a similar name for a missing template.
    for namespace in sorted({key.namespace for key, pod in pods.items() if _awaited_templates(key, pod)}):
        live.add_all(store, _TEMPLATE, namespace)
    claims = [key for key, _ in store.of_kind(_CLAIM)]
    live.add_named(store, store.pods_holding(claims))
    live.add_events(store, [key for key, _ in store.of_kind("Pod")])

    if _is_placed(store, pods):
        _add_own_nodes(live, store)
        return store
    live.add_all(store, "Node")
    if claims or any(_can_be_tried(store, key, pod) for key, pod in pods.items()):
        live.add_all(store, "ResourceSlice")
        live.add_allocations(store, namespaces)
    return store


def _add_subjects(live: Live, store: Store, subjects: Sequence[Key]) -> bool:
    """Add the subjects, with pods in place of a workload. Return whether all are of such kinds, and were found."""
    named = {key for key in subjects if key.kind not in ALL_WORKLOADS}
    if any(key.kind not in ("Pod", _CLAIM) for key in named):
        return False
    live.add_named(store, named)
    workloads = [key for key in subjects if key.kind in ALL_WORKLOADS]
    for workload in workloads:
        live.add_pods_of(store, workload)
    return named <= store.objects.keys() and all(pods_of(store, workload) for workload in workloads)


def _claims_of(key: Key, pod: JsonObject) -> Iterator[Key]:
    for name in claim_names(pod):
        yield Key(_CLAIM, key.namespace, name)


def _awaited_templates(key: Key, pod: JsonObject) -> set[Key]:
    """Return the templates from which the pod has no claim yet."""
    generated = {status.get("name") for status in objects_at(pod, "status", "resourceClaimStatuses")}
    return {
        Key(_TEMPLATE, key.namespace, name)
        for entry in objects_at(pod, "spec", "resourceClaims")
        if (name := text_at(entry, "resourceClaimTemplateName")) and entry.get("name") not in generated
    }


def _has_its_claims(store: Store, key: Key, pod: JsonObject) -> bool:
    """Return whether the store is known to have all existing claims of the pod."""
    names_extended_claim = object_at(pod, "status", "extendedResourceClaimStatus")
    if text_at(pod, "spec", "nodeName") and not names_extended_claim and _asks_for_class(store, pod):
        # The pod's status does not name its claim for extended resources. Finding that claim by its owner takes a list.
        return False
    return all(claim in store.objects for claim in _claims_of(key, pod))


def _asks_for_class(store: Store, pod: JsonObject) -> bool:
    """Return whether a DeviceClass provides one of the pod's extended resources."""
    containers = [*objects_at(pod, "spec", "initContainers"), *objects_at(pod, "spec", "containers")]
    wanted = {
        name
        for container in containers
        for part in ("limits", "requests")
        for name in object_at(container, "resources", part)
    }
    provided = {text_at(class_.body, "spec", "extendedResourceName") for _, class_ in store.of_kind("DeviceClass")}
    return any(name in provided or name.startswith(IMPLICIT) for name in wanted)


def _can_be_tried(store: Store, key: Key, pod: JsonObject) -> bool:
    """Return whether a pod without claims will get some, so that the answer depends on free devices."""
    if templates := _awaited_templates(key, pod):
        return all(template in store.objects or store.hides(template) for template in templates)
    return _asks_for_class(store, pod)


def _is_placed(store: Store, pods: Mapping[Key, JsonObject]) -> bool:
    """Return whether the scheduler has nothing left to do for the pods and claims."""
    for key, pod in pods.items():
        if not text_at(pod, "spec", "nodeName") or _awaited_templates(key, pod):
            return False
    return all(object_at(claim.body, "status", "allocation") for _, claim in store.of_kind(_CLAIM))


def _add_own_nodes(live: Live, store: Store) -> None:
    """Add the pods' nodes with their slices, and the pools of the allocated devices that are elsewhere."""
    nodes = {text_at(pod.body, "spec", "nodeName") for _, pod in store.of_kind("Pod")} - {""}
    store.own_nodes = nodes
    live.add_named(store, {Key("Node", "", name) for name in nodes})
    for node in sorted(nodes):
        live.add_slices_of(store, node)
    if not nodes:
        live.add_all(store, "Node")  # the advice for an unused claim differs on a sandbox's node

    elsewhere = _pools_elsewhere(store, nodes)
    for driver in sorted({driver for driver, _ in elsewhere}):
        live.add_pools(store, driver, {pool for owner, pool in elsewhere if owner == driver})
    live.check_right(store, _CLAIM)


def _pools_elsewhere(store: Store, nodes: Collection[str]) -> set[tuple[str, str]]:
    """Return the driver and pool of the devices that are on the network or on other nodes."""
    pools = {(each.driver, each.pool) for _, claim in store.of_kind(_CLAIM) for each in allocated_devices(claim.body)}
    for _, slice_ in store.of_kind("ResourceSlice"):
        pools.discard((text_at(slice_.body, "spec", "driver"), text_at(slice_.body, "spec", "pool", "name")))
    # A missing pool that is named after one of these nodes is not elsewhere: it has been withdrawn.
    return {(driver, pool) for driver, pool in pools if pool not in nodes}
