"""Merge an address provider's answer into a device's parameters."""

from __future__ import annotations

from dataclasses import replace

from dragoman_hookspecs import AssignedAddresses, Parameters


def with_addresses(parameters: Parameters, assigned: AssignedAddresses | None) -> Parameters:
    """Return the parameters that a device manager sees: the written addresses and routes, plus the provider's.

    A written route replaces the provider's route to the same destination in the same table.
    """
    if assigned is None:
        return parameters
    written = {(route.destination, route.table) for route in parameters.routes}
    routes = [route for route in assigned.routes if (route.destination, route.table) not in written]
    return replace(
        parameters,
        addresses=tuple(dict.fromkeys((*assigned.addresses, *parameters.addresses))),
        routes=(*routes, *parameters.routes),
        mac=parameters.mac or assigned.mac,
        detect_conflicts=parameters.detect_conflicts or assigned.detect_conflicts,
    )
