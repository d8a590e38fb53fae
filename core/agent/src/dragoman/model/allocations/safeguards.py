"""Decides the ``Safeguards`` of a Network's link.

The agent derives them, because an agent of 0.1.8 would take them from a generated class as parameters. It would refuse
the links that cannot apply them, and keep a pod waiting with a taken address.
"""

from dragoman.model.allocations.records import AllocationRow
from dragoman_hookspecs import Parameters, Safeguards
from dragoman_kit import parameter_rules


def safeguards_of(row: AllocationRow, parameters: Parameters) -> Safeguards | None:
    """Return those of a device that is about to be set up. ``parameters`` include its provider's addresses and routes.

    A device of a hand-written class or a Multus definition has none.
    """
    if row.network is None:
        return None

    is_turned_off = row.parameters.get("detectConflicts") is False or bool(row.addresses and row.addresses.skips_probe)
    return Safeguards(
        probe=parameters.detect_conflicts or not is_turned_off,
        no_advertised_default=parameter_rules.ignores_advertised_default(parameters),
        prefers_assigned_ipv6=True,
        routes_ipv6_multicast=True,
        is_router_confined=True,
    )
