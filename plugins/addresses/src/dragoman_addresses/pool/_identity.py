"""Finds the AddressReservation in which a device of a stable pool keeps its addresses.

A *stable* pool gives a recreated pod its earlier addresses. The reservation's name is a hash of what stays the same
when the pod and its claim are recreated: the pool, the owner (a StatefulSet's pod or a claim that the user has named),
and the device's place in the claim.

The reservation's *holder* is the node and pod that have the addresses now.
"""

import hashlib
import re
from typing import NamedTuple

from dragoman_addresses.pool._pods import StartingPods
from dragoman_addresses.pool._reservations import (
    MACHINE_INSTANCE,
    Owner,
    Reservation,
    find_claim,
    new_reservation,
)
from dragoman_hookspecs import Allocation, AssignAddresses, Cluster, DeviceError, JsonObject

_POD_CLAIM_NAME = "resource.kubernetes.io/pod-claim-name"
_MEMBER_LABEL = "statefulset.kubernetes.io/pod-name"


class Identity(NamedTuple):
    """Which reservation a device belongs to."""

    blank: Reservation
    """The reservation as it would be created, without addresses or a holder."""
    instance: str = ""
    """What the source and the target of a migration have in common. It becomes ``Holder.instance``."""
    is_of_kubevirt: bool = False
    """Whether KubeVirt has chosen the name of its IPAMClaim, so that the user cannot name another."""


def identify(cluster: Cluster, pods: StartingPods, request: AssignAddresses, driver: str) -> Identity | None:
    """Return the identity of a device in a stable pool, or None if it has no lasting one."""
    allocation = request.allocation
    namespace = allocation.claim_namespace
    claim = read_claim(cluster, allocation)
    metadata = claim["metadata"]
    device = _device(claim, allocation, driver)

    # A claim that the user has named is the owner itself. A generated claim gets a new name with each pod, so its
    # addresses last only if the pod belongs to a StatefulSet.
    is_generated = metadata.get("generateName") or any(reference["kind"] == "Pod" for reference in owners(claim))
    if not is_generated:
        owner = Owner(kind="ResourceClaim", name=allocation.claim_name)
    else:
        pod = pods.find(request)
        member = stateful_set_member(pod) if pod else None
        if not (pod and member):
            return None
        owner = member
        device = device_in_pod(pod, claim, allocation, driver)

    pool = request.lease.source
    digest = hashlib.sha256(repr((driver, pool, namespace, owner.kind, owner.instance, device)).encode()).hexdigest()
    # The owner's name is cut, so that the whole fits the 253 characters of an object's name.
    name = f"{namespace}.{owner.instance[:150].rstrip('.-')}.{digest[:12]}"
    return Identity(new_reservation(name, pool, namespace, owner, device))


def read_claim(cluster: Cluster, allocation: Allocation) -> JsonObject:
    """Return the claim that is being prepared. Raises ``DragomanError``."""
    namespace = allocation.claim_namespace
    claim = find_claim(cluster, namespace, allocation.claim_name)
    if claim is None or claim["metadata"]["uid"] != allocation.claim_uid:
        raise DeviceError(f"claim {namespace}/{allocation.claim_name} was deleted while it was prepared")
    return claim


def device_in_pod(pod: JsonObject, claim: JsonObject, allocation: Allocation, driver: str) -> str:
    """Return a name for the device that is the same in all pods from one template."""
    return f"{_pod_claim_name(pod, claim)}/{_device(claim, allocation, driver)}"


def owners(body: JsonObject) -> list[JsonObject]:
    """Return an object's owner references."""
    return body["metadata"].get("ownerReferences") or []


def is_kubevirt(owner: JsonObject, kind: str) -> bool:
    """Return whether an owner reference names that kind of KubeVirt, in any version."""
    return (owner.get("apiVersion", "").partition("/")[0], owner.get("kind")) == ("kubevirt.io", kind)


def machine_instance(pod: JsonObject) -> Owner | None:
    """Return the VirtualMachineInstance that owns a pod."""
    for owner in owners(pod):
        if is_kubevirt(owner, MACHINE_INSTANCE):
            return Owner(kind=MACHINE_INSTANCE, name=owner["name"], uid=owner["uid"])
    return None


def stateful_set_member(pod: JsonObject) -> Owner | None:
    """Return a pod's place in the StatefulSet that owns it, or that is going to adopt it.

    A pod from a backup starts before its StatefulSet exists, without an owner but with that controller's label.
    A tenant can forge that label, but also an owner reference. Either reaches only reservations of its own namespace.
    """
    name, labels = pod["metadata"]["name"], pod["metadata"].get("labels") or {}
    # A StatefulSet names its pods SET-ORDINAL.
    if not (parts := re.fullmatch(r"(?P<set>.+)-(?P<ordinal>0|[1-9][0-9]{0,9})", name)):
        return None

    references = {(owner["apiVersion"], owner["kind"], owner["name"]) for owner in owners(pod)}
    awaits_adoption = not references and labels.get(_MEMBER_LABEL) == name
    if awaits_adoption or ("apps/v1", "StatefulSet", parts["set"]) in references:
        return Owner(kind="StatefulSet", name=parts["set"], ordinal=int(parts["ordinal"]))
    return None


def _pod_claim_name(pod: JsonObject, claim: JsonObject) -> str:
    """Return the claim's name in the pod; empty for the one that the scheduler creates for extended resources."""
    metadata = claim["metadata"]
    for entry in pod["spec"].get("resourceClaims") or ():
        if entry.get("resourceClaimName") == metadata["name"]:
            return str(entry["name"])
    # The pod does not name a claim that was generated from a template, but Kubernetes annotates such a claim.
    return str((metadata.get("annotations") or {}).get(_POD_CLAIM_NAME, ""))


def _device(claim: JsonObject, allocation: Allocation, driver: str) -> str:
    """Return ``request/position`` for a device. Device names and the chosen subrequest differ between nodes."""
    request = allocation.request.partition("/")[0]
    allocated = (claim.get("status") or {}).get("allocation") or {}
    results = (allocated.get("devices") or {}).get("results") or ()
    devices = [
        (result["driver"], result["pool"], result["device"], result.get("shareID"))
        for result in results
        if result["request"].partition("/")[0] == request
    ]

    ours = (driver, allocation.pool, allocation.device.name, allocation.share_id)
    if ours not in devices:
        raise DeviceError(f"claim {allocation.claim_name} no longer has device {allocation.device.name}")
    return f"{request}/{devices.index(ours)}"
