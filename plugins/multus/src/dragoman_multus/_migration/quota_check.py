"""Finds the quotas that stop counting once pods have claims in place of limits, and builds their replacements.

Under Multus, a ResourceQuota counts the pods' limits for an extended resource such as ``intel.com/fast``. Its
*replacement* is a further quota that counts the devices of each network's DeviceClass.
"""

from collections import defaultdict
from collections.abc import Collection, Iterable, Mapping, Sequence
from dataclasses import dataclass

from dragoman_hookspecs import JsonObject
from dragoman_multus._definition.network import Network, NetworkName
from dragoman_multus._pod.quotas import Quota, replacement, unreplaced


@dataclass(frozen=True, slots=True, kw_only=True)
class LostLimit:
    """A quota's limit for an extended resource that claims replace."""

    resource: str
    replacement: JsonObject | None
    """The quota to add, or None if other quotas already count all networks of the resource."""
    caveats: Sequence[str]
    """How the replacement differs from the original limit."""


def by_resource(networks: Iterable[Network]) -> dict[str, set[NetworkName]]:
    """Return the networks that take the place of each extended resource."""
    names: defaultdict[str, set[NetworkName]] = defaultdict(set)
    for network in networks:
        for resource in network.replaced_limits:
            names[resource].add(network.name)
    return dict(names)


def lost_limits(
    quota: Quota, quotas: Iterable[Quota], networks: Mapping[str, Collection[NetworkName]]
) -> list[LostLimit]:
    """Return what a quota no longer limits. ``quotas`` are all that are known, and ``networks`` are by resource."""
    siblings = {other.name: other for other in quotas if other.namespace == quota.namespace}
    lost = []
    for resource, names in sorted(networks.items()):
        if quota.limit(resource) is None:
            continue

        body = replacement(quota, resource, names)
        # A replacement of the same name may exist already. Keep its amounts, which the administrator may have divided
        # among the networks.
        if earlier := siblings.get(body["metadata"]["name"]):
            body["spec"]["hard"] |= earlier.hard
        needed = body if unreplaced(siblings.values(), names) else None
        lost.append(LostLimit(resource=resource, replacement=needed, caveats=_caveats(quota, resource, len(names))))
    return lost


def _caveats(quota: Quota, resource: str, networks: int) -> list[str]:
    caveats = ["A replacement counts for each definition, not for the resource, so a new definition needs a new entry."]
    if networks > 1 and quota.limit(resource) != "0":
        caveats.append(
            f"It allows {quota.limit(resource)} on each of {networks} networks; divide that to keep the sum."
        )
    if quota.has_scopes:
        caveats.append("Scopes do not apply to claims, so it limits the whole namespace.")
    return caveats
