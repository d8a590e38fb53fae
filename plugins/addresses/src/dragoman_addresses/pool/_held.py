"""Words the error of a claim that has given up waiting for an address that somebody else has.

The kubelet puts that error into an event of the waiting pod, so it names only the pods of that pod's namespace. The
reads are made once for each of the kubelet's attempts, and not while the claim polls.
"""

import itertools
from collections.abc import Callable, Sequence
from dataclasses import dataclass

from dragoman_addresses._pod import Pod
from dragoman_addresses.claims import Usage, usages
from dragoman_addresses.pool import _fixed
from dragoman_addresses.pool._diagnosis import Diagnosis, Wait
from dragoman_addresses.pool._pods import find_pod, list_pods
from dragoman_addresses.pool._reservations import FIXED, Reservation, find_claim, find_node, read_reservation
from dragoman_addresses.pool._waiting import AddressHeld
from dragoman_addresses.pool.blocks import NodeBlocks
from dragoman_addresses.spec import Pool
from dragoman_hookspecs import AssignAddresses, Cluster, DragomanError, JsonObject, api_path
from dragoman_kit.nodes import NodeState
from dragoman_kit.pools import ipset
from dragoman_kit.pools.fixed import Slot

_CLAIMS_READ = 16
"""The most claims that are read to find the pod with an address. An agent may not list them."""


@dataclass(frozen=True, slots=True, kw_only=True)
class AgentView:
    """A ``View`` with the agent's rights, for a pod of one namespace."""

    cluster: Cluster
    driver: str
    own_node: str
    namespace: str

    def of_slots(self, pool: Pool, namespace: str, slots: Sequence[Slot]) -> dict[Slot, Reservation]:
        return _fixed.read_reservations(self.cluster, self.driver, pool, namespace, slots)

    def reservation(self, name: str) -> Reservation | None:
        return read_reservation(self.cluster, name)

    def blocks(self, address: int) -> Sequence[JsonObject]:
        return NodeBlocks(self.cluster, node="", driver="").all_with(ipset.IpSet.of([address]))

    def usage(self, address: int, node: str) -> Usage | None:
        if not node:
            return None
        on_node = api_path("/api/v1/namespaces", self.namespace, "pods", fields={"spec.nodeName": node})
        names = (name for pod in list_pods(self.cluster, on_node) for name in pod.claim_names)
        claims = (find_claim(self.cluster, self.namespace, name) for name in itertools.islice(names, _CLAIMS_READ))
        in_use = (usage for claim in claims if claim for usage in usages(claim) if usage.pool and not usage.standby)
        return next((usage for usage in in_use if usage.address == address), None)

    def node(self, name: str) -> NodeState | None:
        if name == self.own_node:  # Whatever its Node says, this machine is not off.
            return NodeState(name=name)
        return find_node(self.cluster, name)

    def pod(self, namespace: str, name: str) -> Pod | None:
        return find_pod(self.cluster, namespace, name)

    def may_name(self, namespace: str) -> bool:
        return namespace == self.namespace


def message(
    error: AddressHeld, request: AssignAddresses, view: AgentView, read_pool: Callable[[str, str], Pool]
) -> str:
    """Return who has the address and what to do, or the error's own words if that cannot be found out."""
    try:
        wait = _diagnose(error, request, view, read_pool(error.pool or request.lease.source, view.namespace))
    except DragomanError:
        wait = None
    if wait is None:
        return f"{error}; it cannot stand by, because {error.obstacle}" if error.obstacle else str(error)
    return f"this pod takes its fixed addresses together, and {wait}" if error.pool else str(wait)


def _diagnose(error: AddressHeld, request: AssignAddresses, view: AgentView, pool: Pool) -> Wait | None:
    if (pod := view.pod(view.namespace, request.pod_name)) is None:
        return None
    diagnosis, reservation, address = Diagnosis(view, pod), error.reservation, error.address
    if reservation and reservation.owner.kind != FIXED:
        return diagnosis.of_stable(reservation)
    if address is not None and address not in pool.fixed_addresses:
        requested = (ipset.number(text, pool.network) for text in request.allocation.parameters.requested_addresses)
        kind = "requested" if address in requested else "stable"
        return diagnosis.of_address(address, f"the {kind} address {ipset.ip(address)}")
    slots = _fixed.slots_of(pool, pod)
    return diagnosis.of_fixed(pool, slots, error.obstacle) if slots else None
