"""Hooks of an address provider.

An ``AddressProvider`` is a source of IP addresses for the parameter ``addressFrom``. It needs ``recover_addresses``,
``assign_addresses`` and ``release_addresses``.

A *lease* (``AddressLease``) stands for the addresses of one allocated device. Core stores it in the ledger, and passes
it to the hooks from the assignment of the addresses until their release.
"""

from collections.abc import Callable, Collection, Mapping, Sequence
from dataclasses import dataclass, field

from dragoman_hookspecs._cluster import Cluster
from dragoman_hookspecs._markers import hook_of
from dragoman_hookspecs.allocations import AddressLease, AddressRole, Allocation, AssignedAddresses, JsonObject, Netns
from dragoman_hookspecs.descriptors import AddressProvider

# --- Hooks ------------------------------------------------------------------------------------------------------------


@hook_of(AddressProvider, required=True)
def recover_addresses(request: RecoverAddresses) -> None:
    """Treat the given leases as in use, and release every other address that this node holds.

    When: at start, once the ledger has been compared with the pods, and always before the first
    ``assign_addresses`` of a plugin object.
    How often: any number of times.
    May already be true: the previous run was killed at any point; the API server is unreachable.
    Never: change or release the addresses of a given lease.
    Raises: after any error, this provider's assignments fail until a later call succeeds.
    """


@hook_of(AddressProvider, required=True)
def assign_addresses(request: AssignAddresses) -> AssignedAddresses:
    """Choose the addresses and routes of one device.

    When: during prepare, after the ledger row is durable and before ``setup_device``.
    How often: once per lease; again after ``release_addresses`` if the attempt failed or was interrupted. With the
    descriptor's ``replaces_taken`` or ``follows_source``, also around an attach, with ``lease.assigned`` set.
    May already be true: the claim had other addresses in an earlier attempt.
    Never: return an address that another lease holds, on any node.
    Raises: any error fails the claim with its message. Core then calls ``release_addresses``, unless
    ``lease.assigned`` is set. That lease must keep its addresses. After ``AttachPending``, its pod does not start
    with them.
    """


@hook_of(AddressProvider, required=True)
def release_addresses(request: ReleaseAddresses) -> None:
    """Make the addresses of a lease available again.

    When: after ``free_device``, when no link has the addresses any more.
    How often: until it succeeds. An unknown lease is a success.
    May already be true: ``assign_addresses`` never ran or its answer was lost; ``recover_addresses`` has not run yet.
    Never: release an address that has since gone to another lease.
    Raises: after any error the ledger row stays, and the call is retried.
    """


@hook_of(AddressProvider)
def check_addresses(request: CheckAddresses) -> None:
    """Refuse a claim's static addresses if they belong to one of this provider's sources. Optional.

    When: during prepare, before anything is changed, whichever provider the claim uses. Not for a claim that was
    prepared before.
    How often: once per attempt, for each device with such addresses.
    May already be true: ``recover_addresses`` has not run yet.
    Never: change anything.
    Raises: any error fails the claim with its message.
    """


@hook_of(AddressProvider)
def attach_addresses(request: AttachAddresses) -> AssignedAddresses:
    """Obtain addresses over the link in the pod, configure them there and return them. Optional.

    When: after ``attach_device`` and before containers start, if ``assign_addresses`` set ``needs_link``.
    How often: once per sandbox; again after ``detach_addresses`` if an attempt failed.
    May already be true: an earlier sandbox had addresses under this lease.
    Never: change another interface of the pod.
    Raises: after ``AttachPending`` the call is repeated. Any other error undoes the attachment, which is retried.
    """


@hook_of(AddressProvider)
def detach_addresses(request: DetachAddresses) -> None:
    """Give up the addresses that ``attach_addresses`` obtained. Optional.

    When: before ``detach_device``, if ``assign_addresses`` set ``needs_link``.
    How often: at least once per attempt to attach.
    May already be true: ``attach_addresses`` never ran; the link or the namespace is gone.
    Never: move or delete the link.
    Raises: any error is logged, and the device is detached regardless.
    """


@hook_of(AddressProvider)
def check_standby(request: CheckStandby) -> bool:
    """Return whether another link still serves the same addresses. Optional.

    When: before ``attach_device``, if ``assign_addresses`` set ``shared``. Core mutes this link for as long as the
    answer is True.
    How often: again every few seconds until it returns False, and after a restart.
    May already be true: ``recover_addresses`` has not run yet. Return True while the answer is unknown.
    Never: wait for the network, or return True after this link has taken over.
    Raises: any error is logged, and counts as True.
    """


@hook_of(AddressProvider)
def choose_role(request: ChooseRole) -> AddressRole | None:
    """Return whether a link should be ``ACTIVE`` or a ``STANDBY`` now, or None while that is unknown. Optional.

    When: if ``assign_addresses`` set ``role``, or the provider has passed the lease to ``role_changed``. Core mutes a
    standby. Before a standby becomes active, core probes until nobody answers, shows the role ``ACTIVE`` in a further
    call, and waits until that confirms it. Then it unmutes the link and announces. ``PERMANENT`` counts as ``ACTIVE``,
    except that a link whose probe is turned off does not probe. Core then removes the role, and shows that too.
    ``HANDOVER`` counts as ``STANDBY``, except that core first resets the TCP connections of a link that answers.
    A link without a role first gets the role ``ACTIVE``.
    How often: after each change of the link or its role, and after ``role_changed``. Also every few seconds, while
    the answer is None or unless the descriptor has ``reports_role_changes``.
    May already be true: the agent has restarted, and the link has the role in ``lease.assigned``.
    Never: wait for the network, or give the addresses to another link before a call has shown the role ``STANDBY``.
    Return ``ACTIVE`` for an ``UNCONFIRMED`` link only after checking again that it holds the addresses.
    Raises: any error is logged, and counts as None.
    """


# --- Requests ---------------------------------------------------------------------------------------------------------


@dataclass(frozen=True, slots=True, kw_only=True)
class AddressHolder:
    """The link that is to answer for a lease's addresses now, if they fail over.

    A standby asks that link on the wire, and reports in its claim's status whether it answers.
    """

    node: str
    """The node of that link. A standby on the same node does not ask."""
    mac: str
    """Its MAC. A standby that cannot set its own MAC learns the holder's from the wire instead."""
    nonce: str
    """Changes whenever a link takes the addresses. The report repeats it."""
    failover_seconds: float
    """For how long the link must be silent before a standby reports that."""
    share: float = 1.0
    """These addresses' part of the questions that the holder's port can answer, above 0 and up to 1."""
    took_over: bool = False
    """Whether the lease itself is the holder, and has succeeded another. Its link then repeats its announcements."""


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
    role_changed: Callable[[str], None] = lambda _: None
    """Makes core call ``choose_role`` for the lease with this ID. It never blocks, and any thread may call it."""
    holder_changed: Callable[[str, AddressHolder | None], None] = lambda _lease, _holder: None
    """Reports the holder for the lease with this ID, or None if its link is neither to ask nor to announce. Core keeps
    that in memory only. It never blocks, and any thread may call it."""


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
    takes_mac: bool = True
    """False if the device cannot have a MAC of its own, so that a ``mac`` in the answer would have no effect."""
    class_parameters: Sequence[JsonObject] = ()
    """The parameters in each ``config`` item of the class, as they were written when the claim was allocated."""
    taken: Mapping[str, str] = field(default_factory=dict)
    """The addresses in ``lease.assigned`` that other machines use, without a prefix length, each with that machine's
    MAC. Return other addresses without waiting, or ``lease.assigned`` if the device must keep those."""
    muting_obstacle: str = ""
    """Why the device cannot be muted, as a clause that starts in lower case. Unless it is empty, set no ``role``."""
    may_replace: bool = True
    """Always True."""


@dataclass(frozen=True, slots=True, kw_only=True)
class ReleaseAddresses:
    """The lease that ends."""

    lease: AddressLease


@dataclass(frozen=True, slots=True, kw_only=True)
class NetworkLink:
    """Where a claim's device is connected on its node, and where its addresses come from."""

    parent: str = ""
    """The node's link that the device's traffic takes. Empty if ``dragoman config check`` cannot tell."""
    vlan: int = 0
    """0 if untagged."""
    is_local: bool = False
    """Whether the parent is known to lead to no other machine, as a bridge without an uplink."""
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


@dataclass(frozen=True, slots=True, kw_only=True)
class ChooseRole:
    """A link whose addresses can move between running pods."""

    lease: AddressLease
    """``assigned.role`` is the link's present role. If that is ``STANDBY``, the link is muted or in no pod."""
    pod_name: str = ""
    """The pod that has the link, or is to get it."""
    pod_uid: str = ""
    """That pod's UID."""
    link_works: bool = False
    """Whether the link is in its pod and has carrier."""
