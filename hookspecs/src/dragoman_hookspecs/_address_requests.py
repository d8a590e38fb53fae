"""The arguments of the hooks of address providers."""

from __future__ import annotations

from collections.abc import Callable, Collection, Sequence
from dataclasses import dataclass

from dragoman_hookspecs._cluster import Cluster
from dragoman_hookspecs.allocations import AddressLease, Allocation, Netns


@dataclass(frozen=True, slots=True, kw_only=True)
class RecoverAddresses:
    """All leases of this provider on this node. ``cluster`` has the agent's rights; None without an API server.

    ``unrecorded()`` returns the IP addresses that pods on this node have although the ledger does not know them, as
    after a loss of state. They are in use, and leave the result when their pod ends. Any thread may call it.
    """

    leases: Sequence[AddressLease]
    cluster: Cluster | None = None
    unrecorded: Callable[[], Collection[str]] = tuple


@dataclass(frozen=True, slots=True, kw_only=True)
class AssignAddresses:
    """The lease to fill, and who it is for.

    The last three fields name addresses that are not free, with or without a prefix length.

    ``lease``: names the source of the addresses, and identifies them in later hooks.
    ``allocation``: the device, with its claim and parameters.
    ``pod_name``: the first pod that the claim is reserved for; empty if there is none.
    ``pod_uid``: that pod's UID, or empty.
    ``in_use``: the addresses that the node's devices have from any source but this provider.
    ``gateways``: the gateways in these devices' ``routes``.
    ``host_addresses``: reads the node's own addresses and default gateways in canonical form, or raises
    ``DeviceError``.
    """

    lease: AddressLease
    allocation: Allocation
    pod_name: str = ""
    pod_uid: str = ""
    in_use: Sequence[str] = ()
    gateways: Sequence[str] = ()
    host_addresses: Callable[[], Sequence[str]] = tuple


@dataclass(frozen=True, slots=True, kw_only=True)
class ReleaseAddresses:
    """The lease that ends."""

    lease: AddressLease


@dataclass(frozen=True, slots=True, kw_only=True)
class AttachAddresses:
    """The lease, the pod's network namespace, and the name of the interface there."""

    lease: AddressLease
    netns: Netns
    interface: str


@dataclass(frozen=True, slots=True, kw_only=True)
class DetachAddresses:
    """The lease, and the pod's network namespace, or None once it is gone."""

    lease: AddressLease
    netns: Netns | None


@dataclass(frozen=True, slots=True, kw_only=True)
class CheckStandby:
    """A lease whose addresses were assigned as ``shared``."""

    lease: AddressLease
