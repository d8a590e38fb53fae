"""Finds the AddressReservation in which a device of a stable pool keeps its addresses.

The owner of stable addresses is a claim that the user has named, or else a *replica*: the pod with one ordinal of a
StatefulSet or an operator, or that of a DaemonSet on one node. A reservation's name is a hash of the pool, the owner,
and the name of the device for which it was created. That of an IPAMClaim follows from its UID.

A named claim finds its reservations by that name. A replica's devices get other names when its pod is edited, so it
lists its reservations and pairs them with its links (``_matching``). Agents before 0.1.9 go by the name alone, so they
find the same reservation until the pod is edited.
"""

import hashlib
import itertools
import re
from collections.abc import Iterable, Iterator
from typing import NamedTuple

from dragoman_addresses.model import _matching
from dragoman_addresses.model._matching import Link
from dragoman_addresses.model._pod import Pod
from dragoman_addresses.model._pods import StartingPods, is_running
from dragoman_addresses.model._reservations import (
    DAEMON_SET,
    IPAM_CLAIM,
    MACHINE_INSTANCE,
    Owner,
    Reservation,
    find,
    find_claim,
    list_reservations,
    new_reservation,
)
from dragoman_hookspecs import (
    Allocation,
    AssignAddresses,
    Cluster,
    DeviceError,
    JsonObject,
    api_path,
)
from dragoman_kit import shared_links
from dragoman_kit.claims import AllocatedDevice, allocated_devices, is_generated
from dragoman_kit.json_access import text_at
from dragoman_kit.pools.fixed import Slot
lazy from dragoman_kit.commands.workloads import pod_templates

IPAM_CLAIM_API_VERSION = "k8s.cni.cncf.io/v1alpha1"
IPAM_CLAIMS = f"/apis/{IPAM_CLAIM_API_VERSION}/ipamclaims"
_POD_CLAIM_NAME = "resource.kubernetes.io/pod-claim-name"


class Identity(NamedTuple):
    """Which reservation a device belongs to."""

    blank: Reservation
    """The reservation as it would be created, without addresses or a holder."""
    instance: str = ""
    """What the source and the target of a migration have in common. It becomes ``Holder.instance``."""
    is_of_kubevirt: bool = False
    """Whether KubeVirt has chosen the name of its IPAMClaim, so that the user cannot name another."""
    last_use: str = ""
    """For a replica or a fixed address, the value of the annotation ``LAST_USE``."""
    fixed: Slot | None = None
    """The fixed addresses that the reservation is for."""
    is_only_fixed_link: bool = True
    """False if another pool has fixed addresses for the same pod."""
    is_of_operator: bool = False
    """Whether the owner is the replica of an operator, whose ordinals may never return."""


class _Device(NamedTuple):
    """An allocated device of a pod."""

    name: str
    driver: str
    device_class: str
    source: tuple[str, str]
    """The pool and the IPAMClaim that its parameters name."""


def identify(cluster: Cluster, pods: StartingPods, request: AssignAddresses, driver: str) -> Identity | None:
    """Return the identity of a device in a stable pool, or None if it has no lasting one."""
    allocation = request.allocation
    pool, namespace = request.lease.source, allocation.claim_namespace
    claim = read_claim(cluster, allocation)
    device = _device(claim, allocation, driver)

    # A claim that the user has named is the owner itself. A generated claim gets a new name with each pod, so its
    # addresses last only if the pod is a replica.
    if not is_generated(claim):
        owner = Owner(kind="ResourceClaim", name=allocation.claim_name)
        return Identity(blank_reservation(driver, pool, namespace, owner, device))
    pod = pods.find(request)
    replica = (stateful_set_member(pod) or daemon_set_member(pod)) if pod else None
    if not (pod and replica):
        return None
    if replica.node and daemon_set_surges(read_daemon_set(cluster, namespace, replica.name)):
        return None

    device = device_in_pod(pod, claim, allocation, driver)
    links = links_beside(cluster, pod, device, claim)
    own = next(link for link in links if link.name == device)
    stored = _reservations_of(cluster, driver, pool, namespace, replica)
    if replica.node and _runs_beside(cluster, stored, request.pod_uid):
        return None
    if reservation := _matching.match(links, stored, request.pod_uid).get(own):
        device = reservation.device
    else:
        # Another link may have the reservation that was created for this name.
        names = itertools.chain([own.name], (f"{own.name}+{number}" for number in itertools.count(1)))
        device = next(name for name in names if all(other.device != name for other in stored))
    return Identity(
        blank_reservation(driver, pool, namespace, replica, device),
        last_use=_matching.last_use(pod, own),
        is_of_operator=pod.replica is not None and pod.replica.is_of_operator,
    )


def _runs_beside(cluster: Cluster, reservations: Iterable[Reservation], pod_uid: str) -> bool:
    """Return whether another pod has the reservations and is not ending, as one that its DaemonSet has orphaned."""
    holders = ((reservation.namespace, holder) for reservation in reservations for holder in reservation.holders)
    others = {(namespace, holder.pod) for namespace, holder in holders if holder.pod_uid != pod_uid}
    return any(is_running(cluster, namespace, name) for namespace, name in others)


def links_beside(cluster: Cluster, pod: Pod, device: str, known: JsonObject | None = None) -> list[Link]:
    """Return a replica's links in the pool of ``device``, in order; none if the pod has no such device.

    ``known`` is a claim of the pod that need not be read again. Raises ``DragomanError``.
    """
    claims = {known["metadata"]["name"]: known} if known else {}
    for name in pod.claim_names:
        if name not in claims and (claim := find_claim(cluster, pod.namespace, name)):
            claims[name] = claim

    # The claims count in the order in which the pod lists them, and that for its limits last.
    by_name_in_pod = {_pod_claim_name(pod, claim): claim for claim in claims.values() if is_generated(claim)}
    order = dict.fromkeys([*(entry.name for entry in pod.claims), *by_name_in_pod])
    devices = [each for name in order if name in by_name_in_pod for each in _devices(by_name_in_pod[name], name)]

    own = next((each for each in devices if each.name == device), None)
    of_pool = [each for each in devices if own and (each.driver, each.source) == (own.driver, own.source)]
    return [Link(each.name, each.device_class, position) for position, each in enumerate(of_pool)]


def _devices(claim: JsonObject, name_in_pod: str) -> Iterator[_Device]:
    """Yield the devices of a claim, with the names that ``device_in_pod`` gives them."""
    devices = allocated_devices(claim)
    links = list(map(_requested_link, devices))
    joined = {request for requests in shared_links.joined_requests(links).values() for request in requests}
    if not name_in_pod:  # The scheduler sorts its requests as text, and not in the order of the containers.
        devices.sort(key=lambda device: _matching.natural(device.request))

    for request, of_request in itertools.groupby(devices, lambda device: device.request.partition("/")[0]):
        for position, device in enumerate(of_request):
            if not (device.is_admin or device.request in joined):
                parameters = device.parameters
                source = text_at(parameters, "addressFrom", "pool"), text_at(parameters, "ipamClaim", "name")
                yield _Device(f"{name_in_pod}/{request}/{position}", device.driver, device.device_class, source)


def _requested_link(device: AllocatedDevice) -> shared_links.RequestedLink:
    return shared_links.RequestedLink(
        request=device.request,
        device_class=device.device_class,
        # Without a record, the claim does not show whether a share of VFs is a Network's. For any other class, the
        # agent refuses two links of one name before they get addresses.
        is_of_network=True,
        is_share=bool(device.share_id),
        pod_if_name=text_at(device.parameters, "podIfName"),
    )


def blank_reservation(driver: str, pool: str, namespace: str, owner: Owner, device: str) -> Reservation:
    """Return an owner's reservation for a device, as it would be created."""
    digest = hashlib.sha256(repr((driver, pool, namespace, owner.kind, owner.instance, device)).encode()).hexdigest()
    # The owner's name is cut, so that the whole fits the 253 characters of an object's name.
    readable = re.sub("[@:]", "-", owner.instance[:150]).strip(".-")
    name = f"{namespace}.{readable}.{digest[:12]}"
    return new_reservation(name, pool, namespace, owner, device)


def _reservations_of(cluster: Cluster, driver: str, pool: str, namespace: str, replica: Owner) -> list[Reservation]:
    """Return a replica's reservations in a pool, except those that never got an address, as in a full pool."""
    fields = {"spec.namespace": namespace, "spec.owner.name": replica.name}
    fields |= {"spec.owner.node": replica.node} if replica.node else {"spec.owner.ordinal": str(replica.ordinal)}
    # Only the name shows which driver a reservation is of.
    return [
        reservation
        for reservation in list_reservations(cluster, fields)
        if reservation.addresses
        and reservation.name == blank_reservation(driver, pool, namespace, replica, reservation.device).name
    ]


def read_claim(cluster: Cluster, allocation: Allocation) -> JsonObject:
    """Return the claim that is being prepared. Raises ``DragomanError``."""
    namespace = allocation.claim_namespace
    claim = find_claim(cluster, namespace, allocation.claim_name)
    if claim is None or claim["metadata"]["uid"] != allocation.claim_uid:
        raise DeviceError(f"claim {namespace}/{allocation.claim_name} was deleted while it was prepared")
    return claim


def device_in_pod(pod: Pod, claim: JsonObject, allocation: Allocation, driver: str) -> str:
    """Return a name for the device that is the same in all pods from one template."""
    return f"{_pod_claim_name(pod, claim)}/{_device(claim, allocation, driver)}"


def machine_instance(pod: Pod) -> Owner | None:
    """Return the VirtualMachineInstance that owns a pod."""
    for owner in pod.owners:
        if owner.is_kubevirt(MACHINE_INSTANCE):
            return Owner(kind=MACHINE_INSTANCE, name=owner.name, uid=owner.uid)
    return None


def stateful_set_member(pod: Pod) -> Owner | None:
    """Return the owner of a replica's reservations. The CRD has one kind for StatefulSets and the sets of operators."""
    replica = pod.replica
    return Owner(kind="StatefulSet", name=replica.set_name, ordinal=replica.ordinal) if replica else None


def _pod_claim_name(pod: Pod, claim: JsonObject) -> str:
    """Return the claim's name in the pod; empty for the one that the scheduler creates for extended resources."""
    metadata = claim["metadata"]
    for entry in pod.claims:
        if entry.claim_name == metadata["name"]:
            return entry.name
    # The pod does not name a claim that was generated from a template, but Kubernetes annotates such a claim.
    return str((metadata.get("annotations") or {}).get(_POD_CLAIM_NAME, ""))


def _device(claim: JsonObject, allocation: Allocation, driver: str) -> str:
    """Return ``request/position`` for a device. Device names and the chosen subrequest differ between nodes."""
    request = allocation.request.partition("/")[0]
    of_request = (each for each in allocated_devices(claim) if each.request.partition("/")[0] == request)
    devices = [(each.driver, each.pool, each.name, each.share_id) for each in of_request]

    ours = (driver, allocation.pool, allocation.device.name, allocation.share_id)
    if ours not in devices:
        raise DeviceError(f"claim {allocation.claim_name} no longer has device {allocation.device.name}")
    return f"{request}/{devices.index(ours)}"


def daemon_set_member(pod: Pod) -> Owner | None:
    """Return a scheduled pod's DaemonSet and node."""
    for owner in pod.owners:
        if pod.node and (owner.api_version, owner.kind) == ("apps/v1", DAEMON_SET):
            return Owner(kind=DAEMON_SET, name=owner.name, node=pod.node)
    return None


def read_daemon_set(cluster: Cluster, namespace: str, name: str) -> JsonObject | None:
    """Return a DaemonSet, unless it is missing or being deleted. Raises ``DragomanError``."""
    body = find(cluster, api_path("/apis/apps/v1/namespaces", namespace, "daemonsets", name))
    return None if body is None or "deletionTimestamp" in body["metadata"] else body


def daemon_set_surges(daemon_set: JsonObject | None) -> bool:
    """Return whether an update starts a node's new pod before it stops the old one.

    The new pod could then never get the old one's addresses, so the pods of such a DaemonSet get ordinary ones.
    """
    return any(template.surges for template in pod_templates(daemon_set or {}, include_missing=True))


def ipam_claim_path(namespace: str, name: str, *subresource: str) -> str:
    """Return the path of an IPAMClaim."""
    return api_path(f"/apis/{IPAM_CLAIM_API_VERSION}/namespaces", namespace, "ipamclaims", name, *subresource)


def ipam_reservation_name(driver: str, namespace: str, claim: Owner) -> str:
    """Return the name of an IPAMClaim's reservation."""
    digest = hashlib.sha256(repr((driver, namespace, IPAM_CLAIM, claim.uid)).encode()).hexdigest()
    # The claim's name is cut, to stay within the 253 characters of an object's name. The digest keeps it unique.
    return f"{namespace}.{claim.name[:150].rstrip('.-')}.{digest[:12]}"
