"""What a link plugin learns about a link, and the arguments of its hooks.

Most hooks get an ``Attachment``, which describes one link in one pod. Its ``Record`` is what the ledger holds about the
device: the allocation with its parameters, and the results of the manager's hooks. A plugin's *steps* are its hooks
before and after an attach or detach.
"""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field
from typing import Any

from dragoman_hookspecs.allocations import Allocation, JsonObject, Netns, Record
from dragoman_hookspecs.devices import AttributeValue


@dataclass(frozen=True, slots=True, kw_only=True)
class Pod:
    """A pod. ``labels`` are those that it had when its sandbox was created; watch the pod to follow changes."""

    namespace: str
    name: str
    uid: str
    labels: Mapping[str, str] = field(default_factory=dict)


@dataclass(frozen=True, slots=True, kw_only=True)
class Attachment:
    """One link in one pod, as one link plugin sees it. The link may still be entering the pod, or be leaving it."""

    id: str
    """32 hexadecimal digits. It is the same in all hooks and after a restart, and differs for each sandbox."""
    pod: Pod
    """The pod that the link is for."""
    netns: Netns
    """The pod's network namespace."""
    interface: str
    """The link's name in the pod."""
    manager: str
    """The type of the link's device manager."""
    record: Record
    """The device, as the ledger has it."""
    parameters: Any = None
    """The link plugin's own parameters, as an instance of its descriptor's ``parameters`` class. None if the claim does
    not name the plugin."""
    plan: JsonObject = field(default_factory=dict)
    """The result of ``plan_link``."""

    @property
    def network(self) -> str:
        """The network's name: that of the parameter ``reportAs`` if there is one, otherwise that of the device class.

        For a Multus definition, ``reportAs`` has its ``namespace/name``.
        """
        allocation = self.record.allocation
        return allocation.parameters.report_as.name if allocation.parameters.report_as else allocation.device_class

    @property
    def addresses(self) -> tuple[str, ...]:
        """The link's addresses with their prefix lengths. Until it is configured, those from DHCP are missing."""
        return self.record.attached.ips if self.record.attached else self.record.allocation.parameters.addresses

    @property
    def mac(self) -> str | None:
        """The link's MAC address. Until it is configured, None unless the parameters set one."""
        return self.record.attached.mac if self.record.attached else self.record.allocation.parameters.mac

    @property
    def host_name(self) -> str | None:
        """The link's name on the host, before it enters the pod and after it returns. None if it is never there."""
        return self.record.snapshot["name"] if self.record.snapshot else None


@dataclass(frozen=True, slots=True, kw_only=True)
class CheckLink:
    """The device for which a link plugin is to check its parameters."""

    allocation: Allocation
    """The device, with its claim and common parameters."""
    manager: str
    """The type of the device's manager."""
    parameters: Any = None
    """The plugin's own parameters, as in ``Attachment``."""


@dataclass(frozen=True, slots=True, kw_only=True)
class AdmitDevice:
    """A device that has been set up, which a link plugin may refuse."""

    record: Record
    """The device. ``record.prepared.target`` shows if it has a link."""
    manager: str
    """The type of the device's manager."""
    parameters: Any = None
    """The plugin's own parameters, as in ``Attachment``."""


@dataclass(frozen=True, slots=True, kw_only=True)
class AttachLink:
    """The link to act on."""

    link: Attachment
    """The link. ``link.record.attached`` is set once it is configured in the pod."""
    is_new: bool = True
    """Whether the link enters this sandbox for the first time. If not, it is being repaired, or returns after a loss:
    the pod may be running, so a plugin should do what it can instead of refusing the link."""


@dataclass(frozen=True, slots=True, kw_only=True)
class DetachLink:
    """A link and the pod that it leaves."""

    link: Attachment
    """The link that leaves."""
    netns: Netns | None
    """The pod's network namespace, or None once that is gone."""


@dataclass(frozen=True, slots=True, kw_only=True)
class VerifyLinks:
    """Links that are in their pods, and for which the plugin's steps have run."""

    links: Sequence[Attachment]


@dataclass(frozen=True, slots=True, kw_only=True)
class SweepLinks:
    """All of the plugin's links on this node, also those on their way in or out."""

    links: Sequence[Attachment]


@dataclass(frozen=True, slots=True, kw_only=True)
class CheckTakeover:
    """The network namespaces of the pods in which the old agent has devices."""

    namespaces: Sequence[Netns]


@dataclass(frozen=True, slots=True, kw_only=True)
class ClaimDevice:
    """One device of a claim, with or without a link."""

    record: Record
    """The device, as the ledger has it."""
    manager: str
    """The type of the device's manager."""
    parameters: Any = None
    """The link plugin's own parameters, as in ``Attachment``."""


@dataclass(frozen=True, slots=True, kw_only=True)
class DescribeClaim:
    """The devices of one claim, in the order of the allocation, except lost ones and those with admin access."""

    devices: Sequence[ClaimDevice]


@dataclass(frozen=True, slots=True, kw_only=True)
class DeviceDescription:
    """Result of ``describe_claim`` for one device.

    If the device's manager has an attribute or variable of the same name, the manager's value stays.
    """

    attributes: Mapping[str, AttributeValue] = field(default_factory=dict)
    """Added to the device's metadata, up to a total of 32 attributes."""
    env: Mapping[str, str] = field(default_factory=dict)
    """Variables for the containers that have the device. They replace a container's own of the same name."""
