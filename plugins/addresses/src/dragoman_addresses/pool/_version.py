"""Refuses a pod that was placed before its network was edited or replaced, if need be. See ``pools.versions``."""

from collections.abc import Callable, Iterable
from dataclasses import replace
from typing import Final

from dragoman_addresses.pool import _network_routes
from dragoman_addresses.spec import Pool, StoredPool
from dragoman_hookspecs import AssignAddresses, AssignedAddresses, DeviceError, JsonObject
from dragoman_kit import entries
from dragoman_kit.json_access import objects_at
from dragoman_kit.pools.ipset import IpSet
from dragoman_kit.pools.versions import class_digest

_ON_LINK: Final = {"0.0.0.0", "::"}  # noqa: S104 - a route's gateway, and no socket's address
"""The gateways of routes that stay in the class, because they need no router."""


def check(request: AssignAddresses, pool: Pool) -> None:
    """Raise ``DeviceError`` if an edit has superseded the class with which the pod was placed."""
    entry = str(request.allocation.device.attributes.get(entries.ATTRIBUTE, ""))
    if pool.superseded and class_digest(entry, _own_class(request, pool)) in pool.superseded:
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


def with_routes_of(assigned: AssignedAddresses, request: AssignAddresses, pool: Pool) -> AssignedAddresses:
    """Return the answer with the routes that this link gets.

    A Network's pod may have been placed before the Network got a further range. That edit moves the routes from the
    class to the pool, where each range has its own gateway.
    """
    if _is_own_class(request, pool) or not request.allocation.parameters.report_as:
        assigned = _network_routes.with_multicast_on_link(assigned, pool)
    if not _is_own_class(request, pool):
        return assigned
    assigned = _network_routes.with_remote_subnets(assigned, pool)
    gateways = {route.get("gateway") for route in objects_at(_own_class(request, pool), "routes")}
    has_moved = bool(pool.routes and gateways - _ON_LINK)
    return replace(assigned, replaces_routes=True) if has_moved else assigned


def _own_class(request: AssignAddresses, pool: Pool) -> JsonObject:
    """Return the parameters of the class, if that is from the pool's Network. Other classes may use the pool too."""
    return next(iter(request.class_parameters), {}) if _is_own_class(request, pool) else {}


def _is_own_class(request: AssignAddresses, pool: Pool) -> bool:
    return pool.of_network and request.allocation.device_class == pool.name
