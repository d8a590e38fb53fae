"""Compares Networks with each other and with the ranges of Services, for ``dragoman config check``."""

import itertools
from collections import defaultdict
from collections.abc import Iterator, Sequence
from ipaddress import ip_network
from typing import NamedTuple

from dragoman_hookspecs import ConfigWarning, Fault, InvalidConfig, JsonObject, RegisterChecks
from dragoman_kit.commands import kinds
from dragoman_kit.json_access import text_at
from dragoman_network._translation import _default_routes, _services
from dragoman_network._translation._links import Link
from dragoman_network._translation._node_sets import NodeSet
from dragoman_network._translation._rivals import Assignment
from dragoman_network.translate import Translation, translate


class _Given(NamedTuple):
    position: int
    network: Translation
    assignment: Assignment


def register(request: RegisterChecks) -> None:
    """Register the check. It knows the ranges of Services from ``--cluster``, or from ServiceCIDRs in the files."""
    service_ranges: list[_services.Subnet] = []
    notes: list[str] = []

    def collect(bodies: Sequence[JsonObject]) -> list[list[Fault]]:
        service_ranges[:] = dict.fromkeys(subnet for body in bodies for subnet in _services.ranges_in(body))
        return [[] for _ in bodies]

    request.add(kinds.SERVICE_CIDRS.api_version, kinds.SERVICE_CIDRS.kind, collect)
    request.add(kinds.NETWORKS.api_version, kinds.NETWORKS.kind, lambda bodies: _check(bodies, service_ranges, notes))
    request.add_notes(lambda: dict.fromkeys(notes))


def _check(
    bodies: Sequence[JsonObject], service_ranges: Sequence[_services.Subnet], notes: list[str]
) -> list[list[Fault]]:
    faults: list[list[Fault]] = [[] for _ in bodies]
    by_vlan: defaultdict[int, dict[str, _Given]] = defaultdict(dict)
    # The oldest first. One that is not in the cluster yet is the newest.
    ages = [text_at(body, "metadata", "creationTimestamp") or "~" for body in bodies]
    for position in sorted(range(len(bodies)), key=ages.__getitem__):
        try:
            network = translate(bodies[position], driver="")
        except InvalidConfig:
            continue  # The generator reports that.
        faults[position] += _services.faults(network.spec, service_ranges)
        faults[position] += _default_routes.warnings(network.spec)
        notes += _unrouted_groups(network)
        if assignment := network.assignment:
            by_vlan[assignment.vlan][network.name] = _Given(position, network, assignment)

    for on_vlan in by_vlan.values():
        if len({given.assignment.network for given in on_vlan.values()}) > 1:
            for earlier, later in itertools.combinations(on_vlan.values(), 2):
                faults[later.position] += _rivalry(earlier, later)
    return faults


def _unrouted_groups(network: Translation) -> Iterator[str]:
    """Yield a note if no group has a gateway, since they may share a wire. If some have, the pool warns."""
    spec = network.spec
    for version in (4, 6) if spec.groups_have_ranges else ():
        ranges = [each for each in spec.placed_ranges() if each.part.subnet.version == version]
        subnets = {each.part.subnet for each in ranges}
        if len(subnets) < 2 or len({each.group for each in ranges}) < 2 or any(each.gateway for each in ranges):
            continue

        routes = [route for route in spec.routes if version in _default_routes.versions(spec, route)]
        if any(map(_default_routes.is_default, routes)):
            continue
        routed = [ip_network(route.destination, strict=False) for route in routes]
        if not all(any(subnet[0] in other and subnet[-1] in other for other in routed) for subnet in subnets):
            yield (
                f"network {network.name} has no IPv{version} gateways, so a pod seeks the other groups on its own "
                "wire; if a router lies between them, give each group its gateways"
            )


def _rivalry(earlier: _Given, later: _Given) -> Iterator[Fault]:
    """Yield an error if some node refuses the later Network, or a warning if only the nodes can tell."""
    if not (address := later.assignment.common_address(earlier.assignment)):
        return
    links = itertools.product(earlier.network.links, later.network.links)
    if not (meetings := [pair for pair in links if _may_meet(*pair)]):
        return

    clash = f"network {earlier.network.name} assigns {address} too"
    advice = "change a range, the parent or the VLAN, or set addressPool.allowOverlap in both"
    if any(itertools.starmap(_do_meet, meetings)):
        yield Fault("spec.ranges", f"{clash}, on the same parent and VLAN; {advice}")
    else:
        yield ConfigWarning("spec.ranges", f"{clash}, so a node that has both on one parent refuses one; {advice}")


def _may_meet(one: Link, other: Link) -> bool:
    is_elsewhere = one.spec.parent and other.spec.parent and one.wire != other.wire
    return not (is_elsewhere or NodeSet.of(one.spec.node_selector).excludes(NodeSet.of(other.spec.node_selector)))


def _do_meet(one: Link, other: Link) -> bool:
    """Return whether two links that may meet do so on every node of one of them."""
    first, second = one.spec, other.spec
    has_same_link = bool(first.parent and second.parent) or first.selectors == second.selectors != ()
    return has_same_link and (first.node_selector in (None, second.node_selector) or second.node_selector is None)
