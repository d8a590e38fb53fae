"""The pods that keep a prepared device when their namespace loses its access to the Network or class.

They are the pods that the claim was prepared for, and later the one that the device has passed to.
"""

from collections.abc import Iterable, Mapping, Sequence
from contextlib import suppress
from dataclasses import dataclass, field
from typing import Final

import msgspec

from dragoman.model.claims.claim import Claim, Consumer
from dragoman_kit.claims import StatusData
from dragoman_kit.namespace_access import NamespaceAccess

STATUS_KEY: Final = "admittedPods"
"""The key of ``AdmittedPods`` in the data of a device's status."""


@dataclass(frozen=True, slots=True, kw_only=True)
class AdmittedPods:
    """The pods that get a device without a check of their namespace."""

    uids: tuple[str, ...] = ()
    guest: str | None = None
    """The ``guest_of`` the pod that has the device."""

    @classmethod
    def of(cls, consumers: Iterable[Consumer]) -> AdmittedPods:
        """Return the pods that a claim is reserved for."""
        return cls(uids=tuple(consumer.uid for consumer in consumers))

    def include(self, uid: str, labels: Mapping[str, str]) -> bool:
        """Return whether a pod is one of them, or their guest migrates into it.

        A tenant can give any pod the labels of a migration, so they count only if that guest has had the device.
        """
        is_same_guest = self.guest is not None and guest_of(labels) == self.guest
        return uid in self.uids or (is_same_guest and "kubevirt.io/migrationJobUID" in labels)


@dataclass(slots=True)
class AccessCache:
    """What the checks of one pod have last read, so that a refused pod does not start at the first slow answer."""

    rules: dict[str, Sequence[NamespaceAccess]] = field(default_factory=dict)
    """By the name of the Network or class."""
    labels: Mapping[str, str] | None = None
    """Those of the pod's namespace."""


def guest_of(labels: Mapping[str, str]) -> str | None:
    """Return the UID of the KubeVirt instance that a pod runs, as its labels show it, or None for any other pod."""
    return labels.get("kubevirt.io/created-by", "") if labels.get("kubevirt.io") == "virt-launcher" else None


def reported(claim: Claim, driver: str) -> AdmittedPods | None:
    """Return the admitted pods according to the claim's status, or None if that names no pod."""
    for entry in claim.entries_of(driver):
        if (status := StatusData.decode(entry.data)) is None:
            continue
        with suppress(KeyError, msgspec.ValidationError):
            return msgspec.convert(entry.data[STATUS_KEY], AdmittedPods)
        if status.attachment:
            return AdmittedPods(uids=(status.attachment.pod_uid,))
    return None
