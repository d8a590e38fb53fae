"""Confines a *router*: a pod to which an item of ``fixed`` gives ``forwarding``.

A router passes packets between its links, so link plugins learn which sources to expect on each. It forwards nothing
over ``eth0`` into the cluster's networks, unless something else lets it forward too (``model.claims.forwarding``).

The kubelet has prepared all the pod's claims before the first attach, so the links' order does not matter.
"""

from collections.abc import Mapping
from dataclasses import dataclass, replace
from ipaddress import ip_network

from dragoman.model.allocations.records import AllocationKey, AllocationRow, AttachmentRow
from dragoman.model.claims import forwarding
from dragoman.model.claims.sandboxes import Sandbox
from dragoman.reconcile.links import pod_forwarding, returning
from dragoman.reconcile.shared.context import EngineContext
from dragoman_hookspecs import Link, Parameters, Safeguards


@dataclass(frozen=True, slots=True, kw_only=True)
class Router:
    """A pod that is the router of one of its networks."""

    links: Mapping[AllocationKey, Parameters]
    """The parameters of all its links, with their addresses and routes."""
    cluster_networks: tuple[str, ...]
    has_other_permission: bool
    """Whether its spec or a link's parameters let it forward anyway."""

    def routed_to(self, key: AllocationKey) -> tuple[str, ...]:
        """Return the subnets and route destinations of the other forwarding links, if this link is one too."""
        if not self.links[key].forwarding:
            return ()
        networks = []
        for other_key, link in self.links.items():
            if other_key == key or not link.forwarding:
                continue
            networks += [str(ip_network(address, strict=False)) for address in link.addresses]
            networks += [str(route.network) for route in link.routes]
            if link.dhcp_default_route:
                networks.append("0.0.0.0/0")
        return tuple(dict.fromkeys(networks))


async def with_cluster_networks(
    context: EngineContext, row: AllocationRow, safeguards: Safeguards | None
) -> Safeguards | None:
    """Return a new row's safeguards, with the cluster's networks if a router lacks them. Raises ``DragomanError``."""
    if safeguards is None or not _makes_router(row, safeguards) or row.parameters.get("keepClusterRoutes"):
        return safeguards
    return replace(safeguards, cluster_networks=tuple(await context.agent.cluster_networks.discover()))


async def of_pod(context: EngineContext, row: AllocationRow, sandbox: Sandbox) -> Router | None:
    """Return the router that a link is about to enter, or None for any other pod or device."""
    if not isinstance(row.target, Link):
        return None
    # Only a pod that may be a router is read from the API server.
    shared = (
        other
        for other in context.owning_rows()
        if other.claim.namespace == sandbox.pod_namespace and other.expects_more_pods
    )
    known = (row, *context.ledger.of_pod(sandbox.pod_uid), *shared)
    if not any(_makes_router(other, other.safeguards) for other in known):
        return None

    spec, rows = await pod_forwarding.read_pod(context, row, sandbox)
    links = {other.key: other for other in rows if isinstance(other.target, Link)}
    networks: list[str] = []
    for link in links.values():
        networks += link.parameters.get("clusterNetworks") or ()
        networks += link.safeguards.cluster_networks if link.safeguards else ()
    if not any(_makes_router(link, link.safeguards) for link in links.values()):
        return None
    return Router(
        links={key: context.record(link).allocation.parameters for key, link in links.items()},
        cluster_networks=tuple(networks),
        has_other_permission=spec.ipv4 or any(forwarding.lets_forward(link.parameters) for link in links.values()),
    )


async def close_cluster(context: EngineContext, row: AllocationRow, attachment: AttachmentRow, router: Router) -> None:
    """Keep what arrives on a link that is about to be attached out of the cluster. Raises ``DeviceError``."""
    # The rules of a link that returns are still there, and the pod's spec may be unreadable now.
    if router.has_other_permission or returning.has_had(context, row, attachment.key.sandbox_id):
        return
    vrf = router.links[row.key].vrf
    interface = vrf.name if vrf else row.interface  # To a routing rule, the packets of a VRF arrive on that.
    await context.links.close_cluster(attachment.netns, interface, router.cluster_networks, [*router.links.values()])


def _makes_router(row: AllocationRow, safeguards: Safeguards | None) -> bool:
    is_fixed = row.addresses is not None and row.addresses.forwarding and "forwarding" not in row.parameters
    return is_fixed and safeguards is not None and safeguards.is_router_confined
