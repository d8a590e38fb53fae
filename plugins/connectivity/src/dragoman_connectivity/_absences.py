"""Asks the kit's diagnosis why nodes do not offer a Network, so that this command names the causes that others do.

The devices alone do not show a refusal: a node keeps a shared device for other Networks, and for running pods.
"""

from collections.abc import Iterator, Sequence
from dataclasses import replace

from dragoman_connectivity._network import Network
from dragoman_hookspecs import Cluster, JsonObject
from dragoman_kit.annotations import FragmentAnnotations
from dragoman_kit.causes import NodeCauses
from dragoman_kit.commands.kinds import CONFIG_FRAGMENTS, NODE_REPORTS
from dragoman_kit.commands.reader import ClusterReader
from dragoman_kit.json_access import object_at
from dragoman_kit.offers import Absence, Lack, Need, Nodes, Offer, diagnose


def of_network(
    cluster: Cluster, network: Network, driver: str, slices: Sequence[JsonObject], nodes: Sequence[JsonObject]
) -> list[Absence]:
    """Return the known causes for a Network. There are none for another kind, or without the optional rights."""
    if not network.is_network:
        return []
    objects = ClusterReader(cluster)
    needs = list(_needs(network, objects.list(CONFIG_FRAGMENTS) or ()))
    if not needs:
        return []

    reports = filter(None, (NodeCauses.of(body, driver) for body in objects.list(NODE_REPORTS) or ()))
    agents = Nodes(reports, {body["metadata"]["name"]: object_at(body, "metadata", "labels") for body in nodes})
    offers = [offer for body in slices for offer in Offer.all_in(body)]
    absences = (absence for need in needs for absence in diagnose(need, offers, agents).absences)
    return [absence for absence in absences if absence.lack is not Lack.UNKNOWN]


def _needs(network: Network, fragments: Sequence[JsonObject]) -> Iterator[Need]:
    """Yield the needs of the version that new pods get. Other fragments are staged, or kept for running pods."""
    for body in fragments:
        fragment = FragmentAnnotations(body)
        has_vlan = str(fragment.vlan) in ("0", str(network.parameters.get("vlan")))
        if fragment.network == network.name and has_vlan and not fragment.is_kept:
            for need in Need.all_in(body):
                if any(f'"{need.entry}"' in selector for selector in network.selectors):
                    yield replace(need, mtu=network.mtu, refusal_key=body["metadata"]["name"])
