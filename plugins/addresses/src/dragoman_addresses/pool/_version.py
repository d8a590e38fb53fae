"""Gives a pod the addresses of its Network only if its link is of the same version. See ``pools.versions``."""

from dataclasses import replace
from typing import Final

from dragoman_addresses.spec import Pool
from dragoman_hookspecs import AssignAddresses, AssignedAddresses, DeviceError, JsonObject
from dragoman_kit import entries
from dragoman_kit.json_access import objects_at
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


def with_routes_of(assigned: AssignedAddresses, request: AssignAddresses, pool: Pool) -> AssignedAddresses:
    """Return the answer for a pod that may have been placed before its Network got a further range.

    That edit moves the routes from the class to the pool, where each range has its own gateway.
    """
    gateways = {route.get("gateway") for route in objects_at(_own_class(request, pool), "routes")}
    has_moved = bool(pool.routes and gateways - _ON_LINK)
    return replace(assigned, replaces_routes=True) if has_moved else assigned


def _own_class(request: AssignAddresses, pool: Pool) -> JsonObject:
    """Return the parameters of the class, if that is from the pool's Network. Other classes may use the pool too."""
    is_own = pool.of_network and request.allocation.device_class == pool.name
    return next(iter(request.class_parameters), {}) if is_own else {}
