"""The arguments of the hooks of address providers.

A *lease* (``AddressLease``) stands for the addresses of one allocated device. The agent stores it in the ledger, and
passes it to every hook, from the assignment of the addresses until their release.
"""

from __future__ import annotations

from collections.abc import Callable, Collection, Mapping, Sequence
from dataclasses import dataclass, field

from dragoman_hookspecs._cluster import Cluster
from dragoman_hookspecs.allocations import AddressLease, Allocation, Netns


@dataclass(frozen=True, slots=True, kw_only=True)
class RecoverAddresses:
    """The leases that an address provider must treat as in use after a start."""

    leases: Sequence[AddressLease]
    """All leases of this provider on this node."""
    cluster: Cluster | None = None
    """The API server, with the agent's rights; None if there is none."""
    unrecorded: Callable[[], Collection[str]] = tuple
    """Returns the IP addresses that pods on this node have although the ledger does not know them, as after a loss of
    state. Treat them as in use. An address is no longer returned once its pod has ended. Any thread may call it."""


@dataclass(frozen=True, slots=True, kw_only=True)
class AssignAddresses:
    """The lease that needs addresses, and the device and pod that it is for.

    ``in_use``, ``gateways`` and ``host_addresses`` name addresses that are not free, with or without a prefix length.
    """

    lease: AddressLease
    """Names the source of the addresses, and identifies them in later hooks."""
    allocation: Allocation
    """The device, with its claim and parameters."""
    pod_name: str = ""
    """The first pod that the claim is reserved for; empty if there is none."""
    pod_uid: str = ""
    """That pod's UID, or empty."""
    in_use: Sequence[str] = ()
    """The addresses that the node's devices have from elsewhere than this provider."""
    gateways: Sequence[str] = ()
    """The gateways in the parameter ``routes`` of those devices."""
    host_addresses: Callable[[], Sequence[str]] = tuple
    """Reads the node's own addresses and default gateways in canonical form, or raises ``DeviceError``."""
    was_prepared: bool = False
    """Whether the claim was prepared before, and the node has lost its record. A rule that is newer than the claim must
    not keep its pod from starting again."""


@dataclass(frozen=True, slots=True, kw_only=True)
class NetworkLink:
    """Where a claim's device is connected on its node, and where its addresses come from."""

    parent: str = ""
    """The node's link that the device's traffic takes. Empty if ``dragoman config check`` cannot tell."""
    vlan: int = 0
    """0 if untagged."""
    device_class: str = ""
    """The DeviceClass of its request."""
    address_from: Mapping[str, str] = field(default_factory=dict)
    """Its parameter ``addressFrom``."""


@dataclass(frozen=True, slots=True, kw_only=True)
class CheckAddresses:
    """The static addresses that a claim has chosen, and that its class neither sets nor lists under ``allowed``."""

    addresses: Sequence[str]
    """With their prefix lengths."""
    link: NetworkLink
    """Where they would be."""
    others: Sequence[NetworkLink] = ()
    """The devices with ``addressFrom`` on this node, or in the checked files. They show where a source's network is."""
    cluster: Cluster | None = None
    """The API server, with the agent's rights; None if there is none."""


@dataclass(frozen=True, slots=True, kw_only=True)
class ReleaseAddresses:
    """The lease that ends."""

    lease: AddressLease


@dataclass(frozen=True, slots=True, kw_only=True)
class AttachAddresses:
    """A link in a pod, over which the provider is to obtain addresses."""

    lease: AddressLease
    """The lease that the addresses are for."""
    netns: Netns
    """The pod's network namespace."""
    interface: str
    """The link's name in the pod."""


@dataclass(frozen=True, slots=True, kw_only=True)
class DetachAddresses:
    """A link that leaves its pod, and whose addresses the provider is to return."""

    lease: AddressLease
    """The lease that the addresses were obtained for."""
    netns: Netns | None
    """The pod's network namespace, or None once it is gone."""


@dataclass(frozen=True, slots=True, kw_only=True)
class CheckStandby:
    """A lease whose addresses another link still has on purpose: the provider has assigned them as ``shared``."""

    lease: AddressLease
