"""Lets a KubeVirt guest keep its addresses when it migrates to a new pod.

The addresses are kept in an AddressReservation. Both pods have the same VirtualMachineInstance as their owner, so its
UID names the reservation. A restart creates another instance, with another UID. So the reservation is of no use once no
pod holds it, and ends then. No object of KubeVirt is read.

This module names that reservation, and warns on the pod if the guest's addresses would not survive a migration. The pod
that a guest leaves is the *source*, and the new one the *target*.
"""

import contextlib
import hashlib
import json
from dataclasses import dataclass

from dragoman_addresses.model._identity import Identity, device_in_pod, machine_instance, read_claim
from dragoman_addresses.model._pod import Pod, PodRef
from dragoman_addresses.model._pods import StartingPods, list_pods
from dragoman_addresses.model._reservations import STATE_KEY, Owner, find_claim, new_reservation, read_reservation
from dragoman_hookspecs import AssignAddresses, AssignedAddresses, Cluster, Context, DragomanError, api_path
from dragoman_kit.controllers import warn
from dragoman_kit.json_access import object_at, text_at

_REASON = "AddressNotPersistent"
_TARGET_LABEL = "kubevirt.io/migrationJobUID"
"""KubeVirt puts this label on the pod that a guest migrates into."""
_COMMON_LABELS = ("kubevirt.io", "kubevirt.io/created-by")
"""All pods of an instance have the same values for these."""


@dataclass(frozen=True, slots=True)
class GuestLink:
    """A device in the pod of a virtual machine. Methods raise ``DragomanError`` unless they say otherwise."""

    context: Context
    cluster: Cluster
    request: AssignAddresses
    pod: Pod
    instance: Owner
    """The VirtualMachineInstance that owns the pod."""

    @classmethod
    def find(cls, context: Context, cluster: Cluster, pods: StartingPods, request: AssignAddresses) -> GuestLink | None:
        """Return the link that a request is for, or None if its pod is not that of a virtual machine."""
        pod = pods.find(request)
        if pod is None or pod.uid != request.pod_uid:
            return None
        instance = machine_instance(pod)
        return cls(context, cluster, request, pod, instance) if instance else None

    def identity(self) -> Identity:
        """Return what identifies the reservation that the link has in all pods of its instance.

        The pool is part of the name, because KubeVirt migrates a guest to move it to another network.
        """
        allocation = self.request.allocation
        driver = self.context.driver_name
        pool = self.request.lease.source
        device = self._interface or device_in_pod(self.pod, read_claim(self.cluster, allocation), allocation, driver)

        key = (driver, pool, self._namespace, self.instance.kind, self.instance.uid, device)
        digest = hashlib.sha256(repr(key).encode()).hexdigest()
        # The instance's name is cut, so that the whole fits the 253 characters of an object's name.
        name = f"{self._namespace}.{self.instance.name[:150].rstrip('.-')}.{digest[:12]}"
        return Identity(new_reservation(name, pool, self._namespace, self.instance, device), self.instance.uid)

    @property
    def is_migration_target(self) -> bool:
        """Whether a guest migrates into the pod."""
        return _TARGET_LABEL in self.pod.labels

    def is_reserved(self) -> bool:
        """Return whether a pod holds the instance's own reservation for this interface."""
        reservation = read_reservation(self.cluster, self.identity().blank.name)
        return bool(reservation and reservation.holders)

    def warn_unless_kept(self, assigned: AssignedAddresses) -> None:
        """Warn if the addresses that the pool has assigned are not kept for the guest across a migration."""
        has_reservation = STATE_KEY in assigned.state
        if not has_reservation:
            cause = "the AddressReservation CRD is missing or refuses its reservation"
            self.warn(cause, "apply this release's CRDs, then restart the virtual machine")
        elif not assigned.shared and self._arrives_with_addresses():
            # The target of a migration should share its addresses with the source, but this one has got its own.
            cause = "the pod that it leaves has no reservation for it in this range"
            self.warn(cause, f"restart the virtual machine, since this pod has {' and '.join(assigned.addresses)}")

    def warn(self, cause: str, advice: str) -> None:
        """Write an event on the pod. Never raises, because the pod starts in any case."""
        link = self._interface or f"request {self.request.allocation.request}"
        message = f"after a migration, another pod may get the guest's address on {link}, because {cause}; {advice}"
        pod = PodRef(self._namespace, self.request.pod_name, self.request.pod_uid)
        self.context.logger.warning("pod %s/%s: %s", pod.namespace, pod.name, message)
        with contextlib.suppress(DragomanError):
            warn(self.cluster, pod.reference, _REASON, message, component=self.context.driver_name)

    @property
    def _namespace(self) -> str:
        return self.request.allocation.claim_namespace

    @property
    def _interface(self) -> str | None:
        return self.request.allocation.parameters.pod_if_name

    def _arrives_with_addresses(self) -> bool:
        """Return whether a guest migrates into the pod, and already has this interface in the pod that it leaves."""
        if not self.is_migration_target:
            return False

        labels = self.pod.labels
        common = {key: labels[key] for key in _COMMON_LABELS if key in labels}
        for pod in list_pods(self.cluster, api_path("/api/v1/namespaces", self._namespace, "pods", labels=common)):
            # The target may be running by now too.
            is_source = pod.uid != self.request.pod_uid and machine_instance(pod) == self.instance
            if is_source and pod.phase == "Running":
                # A link without a name of its own cannot be looked up, so assume that the source has it.
                return not self._interface or self._interface in self._interfaces_of(pod)
        return True  # No running source was found, so assume the same.

    def _interfaces_of(self, pod: Pod) -> set[str]:
        """Return a pod's interface names: from its claims, and from the annotation if Multus serves it."""
        names = set()
        with contextlib.suppress(ValueError, TypeError, RecursionError):
            for entry in json.loads(pod.network_status):
                names.add(text_at(entry, "interface"))
        for name in pod.claim_names:
            claim = find_claim(self.cluster, self._namespace, name)
            for device in object_at(claim, "status").get("devices") or ():
                names.add(text_at(device, "networkData", "interfaceName"))
        return names
