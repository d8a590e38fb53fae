"""Refuses a pod that may not use a pool: by ``namespaceSelector``, or because its network has changed.

A network can be edited or replaced after the pod was placed. See ``dragoman_kit.pools.versions``.
"""

from collections.abc import Callable, Iterable

from dragoman_addresses.model.spec import Pool, StoredPool
from dragoman_addresses.pool._network_routes import own_class
from dragoman_hookspecs import AssignAddresses, Cluster, DeviceError, api_path
from dragoman_kit import entries
from dragoman_kit.json_access import object_at
from dragoman_kit.namespace_access import NamespaceAccess
from dragoman_kit.pools.ipset import IpSet
from dragoman_kit.pools.versions import class_digest


def check_version(request: AssignAddresses, pool: Pool) -> None:
    """Raise ``DeviceError`` if an edit has superseded the class with which the pod was placed."""
    entry = str(request.allocation.device.attributes.get(entries.ATTRIBUTE, ""))
    if pool.superseded and class_digest(entry, own_class(request, pool)) in pool.superseded:
        raise DeviceError(
            f"network {pool.name} was edited after this pod was placed, and its new addresses do not go with the "
            "pod's link and routes; recreate the pod"
        )


def check_retired(request: AssignAddresses, pool: Pool, all_pools: Callable[[], Iterable[StoredPool]]) -> None:
    """Raise ``DeviceError`` if the pool is retired, and another may assign the same addresses on the same wire.

    A renamed Multus definition has its range under another network name, where the old pool's blocks do not count.
    """
    if not pool.retired or request.was_prepared:
        return

    own = _bare_addresses(pool)
    for other in (stored.pool for stored in all_pools() if isinstance(stored.pool, Pool)):
        is_independent = not other.retired and other.network != pool.network
        if is_independent and _may_share_wire(pool, other) and own & _bare_addresses(other):
            # The other pool may be another tenant's, so the pod's event does not name it.
            raise DeviceError(
                f"{pool.title} was removed after this pod was placed, and another network has its addresses now; "
                "recreate the pod"
            )


def _bare_addresses(pool: Pool) -> IpSet:
    """Return the pool's usable and fixed addresses without the name of its network."""
    spans = (span for addresses in (*pool.usable.values(), pool.fixed_addresses) for span in addresses.intervals)
    return IpSet(spans).on_network("")


def _may_share_wire(pool: Pool, other: Pool) -> bool:
    if not (pool.declared_link and other.declared_link):
        return True
    (parent, vlan), (other_parent, other_vlan) = pool.declared_link, other.declared_link
    return vlan == other_vlan and (parent == other_parent or "" in (parent, other_parent))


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
