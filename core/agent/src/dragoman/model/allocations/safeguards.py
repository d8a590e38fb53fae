"""Decides what a new link does without a parameter: its ``Safeguards``, and how it probes.

    the link is                           it probes for                                routing safeguards
    a Network's                           all its addresses                            yes
    another with addresses of a pool      those, without waiting for hardware's link   unless it has ``reportAs``
    any other                             nothing                                      no

``detectConflicts: true`` makes any link probe for all its addresses, and ``false`` for none. A link with ``reportAs``
stands for a Multus definition, and is routed as under Multus.

The agent derives all this, so it needs no entry in a class, which an older agent would take for a parameter.
"""

from dragoman.model.allocations.records import AllocationRow
from dragoman_hookspecs import Parameters, ProbeAttempt, Safeguards
from dragoman_kit import parameter_rules
from dragoman_kit.pools import kinds


def safeguards_of(row: AllocationRow, parameters: Parameters) -> Safeguards | None:
    """Return those of a device that is about to be set up. ``parameters`` include its provider's answer."""
    has_pool = kinds.PROVIDER in parameters.address_from
    if not (row.network or has_pool):
        return Safeguards(probe=True) if parameters.detect_conflicts else None

    is_turned_off = row.parameters.get("detectConflicts") is False or bool(row.addresses and row.addresses.skips_probe)
    probe = parameters.detect_conflicts or not is_turned_off
    if parameters.report_as and not row.network:
        return Safeguards(probe=probe)
    return Safeguards(
        probe=probe,
        no_advertised_default=parameter_rules.ignores_advertised_default(parameters),
        prefers_assigned_ipv6=True,
        routes_ipv6_multicast=True,
        is_router_confined=True,
    )


def probe_attempt(row: AllocationRow) -> ProbeAttempt:
    """Return how a link probes that has met no conflict."""
    if (assigned := row.addresses) is None:
        return ProbeAttempt()
    is_complete = bool(row.network or row.parameters.get("detectConflicts") or assigned.detect_conflicts)
    return ProbeAttempt(
        hides_mac=assigned.is_mac_unproven,
        drawn=assigned.drawn,
        addresses=None if is_complete else assigned.addresses,
        waits_for_hardware=is_complete,
    )
