"""Decides which pods may have the addresses of an IPAMClaim.

An IPAMClaim is the object of the Multus standard 1.3 with which a virtual machine keeps its addresses across restarts.

A tenant can write all of an IPAMClaim. So its status is never read: the addresses are those of the AddressReservation,
which also records the pool and the workload that used the claim first.

A reservation is named after its claim's UID, which a restore from manifests changes. So the claim's first pod copies
the restored reservation to the new name. The controller then deletes the restored one, which frees its blocks.
"""

import shlex
from collections.abc import Sequence
from http import HTTPStatus
from typing import NamedTuple

from dragoman_addresses.model._identity import Identity, ipam_claim_path, ipam_reservation_name, machine_instance
from dragoman_addresses.model._pod import OwnerReference, Pod, owner_references
from dragoman_addresses.model._pods import find_holder_pod, find_pod
from dragoman_addresses.model._reservations import (
    IPAM_CLAIM,
    RESERVATIONS,
    RESTORED_LABEL,
    Holder,
    Owner,
    Reservation,
    find,
    new_reservation,
)
from dragoman_addresses.pool._waiting import AddressUnavailable
from dragoman_hookspecs import ApiRefused, AssignAddresses, Cluster, DeviceError, JsonObject, api_path

_MAX_WORKLOAD_LENGTH = 253
_MAX_INSTANCE_LENGTH = 64
_REPLICATING = ("apps/v1", "batch/v1")
"""The API versions of controllers such as Deployments and Jobs. Their pods are replicas, and never migrate."""


class _Workload(NamedTuple):
    """The controller of a pod that uses an IPAMClaim."""

    name: str
    """Stays the same when the workload restarts. Empty for a pod without a controller."""
    instance: str
    """What the source and the target of a migration have in common. Empty if the workload's pods cannot migrate."""


def identify(cluster: Cluster, request: AssignAddresses, driver: str) -> Identity | None:
    """Return the identity of a device that names an IPAMClaim.

    Raises ``AddressUnavailable`` or another ``DragomanError``.
    """
    reference, namespace = request.allocation.parameters.ipam_claim, request.allocation.claim_namespace
    if not (reference and reference.name):
        return None

    name = reference.name
    claim = _read(cluster, namespace, name)
    pool = request.lease.source
    pod = find_pod(cluster, namespace, request.pod_name)
    if pod is None or pod.uid != request.pod_uid:
        raise DeviceError(f"pod {namespace}/{request.pod_name} was deleted while its claim was prepared")

    # An IPAMClaim that has owners serves only their pods, and one that names a network serves only that network.
    claim_owners = owner_references(claim)
    if claim_owners and not any(_belongs_to(pod, claim_owner) for claim_owner in claim_owners):
        names = " and ".join(f"{claim_owner.kind} {claim_owner.name}" for claim_owner in claim_owners)
        raise DeviceError(f"IPAMClaim {name} belongs to {names}, and this pod does not; name another IPAMClaim")

    is_of_kubevirt = any(claim_owner.is_kubevirt("VirtualMachine") for claim_owner in claim_owners)
    network = reference.network or pool
    claim_network = (claim.get("spec") or {}).get("network")
    if claim_network and claim_network != network:
        advice = _advice_for_kubevirt(namespace, name) if is_of_kubevirt else "name another IPAMClaim"
        raise DeviceError(f"IPAMClaim {name} is for the network {claim_network!r}, not {network!r}; {advice}")

    owner = Owner(kind=IPAM_CLAIM, name=name, uid=claim["metadata"]["uid"])
    workload = _workload(pod, owner)
    reservation = ipam_reservation_name(driver, namespace, owner)
    blank = new_reservation(reservation, pool, namespace, owner, device=workload.name)
    return Identity(blank, workload.instance, is_of_kubevirt)


def inherit_restored(cluster: Cluster, blank: Reservation, driver: str) -> Reservation | None:
    """Create an IPAMClaim's reservation from a restored one, if there is any. Raises ``DragomanError``."""
    claim, namespace = blank.owner, blank.namespace
    if claim.kind != IPAM_CLAIM:
        return None
    for restored in map(Reservation, cluster.list(api_path(RESERVATIONS, labels={RESTORED_LABEL: namespace}))):
        is_of_this_driver = restored.name == ipam_reservation_name(driver, namespace, restored.owner)
        if is_of_this_driver and restored.owner.name == claim.name:
            successor = new_reservation(blank.name, restored.pool, namespace, claim, restored.device)
            return successor.with_addresses(restored.addresses).write(cluster)
    return None


def check_user(stored: Reservation, identity: Identity) -> None:
    """Raise ``DeviceError`` if another pool or workload has used the IPAMClaim before."""
    blank = identity.blank
    advice = "name another IPAMClaim, or delete this one to give up its addresses"
    if stored.pool != blank.pool:
        if identity.is_of_kubevirt:
            advice = _advice_for_kubevirt(stored.namespace, stored.owner.name)
        raise DeviceError(f"{stored.owner} has addresses of AddressPool {stored.pool}, not {blank.pool}; {advice}")
    # The field ``device`` of an IPAMClaim's reservation holds the workload's name.
    if stored.device != blank.device:
        user = stored.device or "pods without a controller"
        raise DeviceError(f"{stored.owner} keeps its addresses for {user}; {advice}")


def check_one_interface(reservation: Reservation, new: Holder) -> None:
    """Raise ``DeviceError`` if another interface of the same pod holds the IPAMClaim's addresses."""
    if reservation.owner.kind == IPAM_CLAIM and any(holder.pod_uid == new.pod_uid for holder in reservation.holders):
        raise DeviceError(
            f"two interfaces of this pod name {reservation.owner}, which keeps the addresses of one; "
            "name another IPAMClaim for the second"
        )


def is_migration(cluster: Cluster, reservation: Reservation, others: Sequence[Holder], target: Holder) -> bool:
    """Return whether ``target`` is where the only other holder migrates to, so that both may have the addresses.

    Raises ``DragomanError``.
    """
    source, *more = others
    is_same_machine = bool(target.instance) and source.instance == target.instance
    is_same_pod = source.pod_uid == target.pod_uid
    if more or not is_same_machine or is_same_pod:
        return False

    # The source must be running. A pod that is starting still probes its addresses, and one that is ending or gone is
    # being replaced, not migrated.
    pod = find_holder_pod(cluster, reservation.namespace, source)
    return pod is not None and pod.is_running and bool(reservation.addresses)


def _read(cluster: Cluster, namespace: str, name: str) -> JsonObject:
    try:
        claim = find(cluster, ipam_claim_path(namespace, name))
    except ApiRefused as error:
        if error.status != HTTPStatus.FORBIDDEN:
            raise
        raise DeviceError(f"cannot read IPAMClaim {name} ({error}); apply this release's RBAC rules") from error
    if claim is None:  # KubeVirt's extension creates it at the same time as the pod.
        raise AddressUnavailable(
            f"IPAMClaim {namespace}/{name} does not exist; create it, and if the cluster lacks that kind, set the "
            "chart value crds.ipamClaims=true"
        )
    return claim


def _belongs_to(pod: Pod, owner: OwnerReference) -> bool:
    """Return whether an IPAMClaim's owner is the pod, one of the pod's owners, or the pod's VirtualMachine."""
    if owner.uid in (pod.uid, *(reference.uid for reference in pod.owners)):
        return True

    # A VirtualMachine owns the claim, and its VirtualMachineInstance, which has the same name, owns the pods.
    instance = machine_instance(pod)
    return instance is not None and owner.is_kubevirt("VirtualMachine") and owner.name == instance.name


def _advice_for_kubevirt(namespace: str, claim: str) -> str:
    """Return the advice for an IPAMClaim of KubeVirt that no longer fits its machine's network.

    KubeVirt's ipam-extensions never updates an IPAMClaim, and keeps its finalizer there as long as the machine exists.
    """
    target = shlex.join(["ipamclaim", claim, "-n", namespace])
    patch = """--type=merge -p '{"metadata":{"finalizers":null}}'"""
    return (
        "set the virtual machine's networkName back; or, to give up the old addresses, stop the machine, run "
        f"`kubectl patch {target} {patch}` and `kubectl delete {target}`, and start it"
    )


def _adopter(pod: Pod) -> str:
    """Return the workload that is going to adopt a pod from a backup, as far as its name and labels show that."""
    if pod.replica and not pod.replica.is_of_operator:
        return f"StatefulSet {pod.replica.set_name}"
    deployment = pod.name.rpartition(f"-{pod.template_hash}-")[0] if pod.template_hash else ""
    return f"Deployment {deployment}" if deployment else ""


def _workload(pod: Pod, claim: Owner) -> _Workload:
    """Return the workload that a pod belongs to. A ReplicaSet counts as its Deployment, which outlasts a rollout."""
    controller = next((reference for reference in pod.owners if reference.is_controller), None)
    if controller is None:
        if adopter := _adopter(pod):
            return _Workload(name=adopter[:_MAX_WORKLOAD_LENGTH], instance="")
        # Pods without any controller have only the IPAMClaim in common, and may migrate into each other.
        return _Workload(name="", instance=claim.uid)

    kind, name = controller.kind, controller.name
    if kind == "ReplicaSet" and pod.template_hash:
        kind, name = "Deployment", name.removesuffix(f"-{pod.template_hash}")
    replicates = controller.api_version in _REPLICATING or kind == "ReplicationController"
    # The API server does not limit the length of these fields, but the reservation's schema does.
    instance = "" if replicates else controller.uid[:_MAX_INSTANCE_LENGTH]
    return _Workload(name=f"{kind} {name}"[:_MAX_WORKLOAD_LENGTH], instance=instance)
