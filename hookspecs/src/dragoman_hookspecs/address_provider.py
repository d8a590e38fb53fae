"""Hooks of an address provider.

An ``AddressProvider`` needs ``recover_addresses``, ``assign_addresses`` and ``release_addresses``. A *lease* stands for
the addresses of one allocated device, and is stored in the ledger. Under "May already be true", each hook lists the
situations that an implementation must expect.
"""

from __future__ import annotations

from dragoman_hookspecs import requests as req
from dragoman_hookspecs._markers import hook_of
from dragoman_hookspecs.allocations import AssignedAddresses
from dragoman_hookspecs.descriptors import AddressProvider


@hook_of(AddressProvider, required=True)
def recover_addresses(request: req.RecoverAddresses) -> None:
    """Treat the given leases as in use, and release every other address that this node holds.

    When: at start, once the ledger has been compared with the pods, and always before the first
    ``assign_addresses`` of a plugin object.
    How often: any number of times.
    May already be true: the previous run was killed at any point; the API server is unreachable.
    Never: change or release the addresses of a given lease.
    Raises: after any error, this provider's assignments fail until a later call succeeds.
    """


@hook_of(AddressProvider, required=True)
def assign_addresses(request: req.AssignAddresses) -> AssignedAddresses:  # type: ignore[empty-body]
    """Choose the addresses and routes of one device.

    When: during prepare, after the ledger row is durable and before ``setup_device``.
    How often: once per lease; again after ``release_addresses`` if the attempt failed or was interrupted.
    May already be true: the claim had other addresses in an earlier attempt.
    Never: return an address that another lease holds, on any node.
    Raises: any error fails the claim with its message. Core then calls ``release_addresses``.
    """


@hook_of(AddressProvider, required=True)
def release_addresses(request: req.ReleaseAddresses) -> None:
    """Make the addresses of a lease available again.

    When: after ``free_device``, when no link has the addresses any more.
    How often: until it succeeds. An unknown lease is a success.
    May already be true: ``assign_addresses`` never ran or its answer was lost; ``recover_addresses`` has not run yet.
    Never: release an address that has since gone to another lease.
    Raises: after any error the ledger row stays, and the call is retried.
    """


@hook_of(AddressProvider)
def check_addresses(request: req.CheckAddresses) -> None:
    """Refuse a claim's static addresses if they belong to one of this provider's sources. Optional.

    When: during prepare, before anything is changed, whichever provider the claim uses. Not for a claim that was
    prepared before.
    How often: once per attempt, for each device with such addresses.
    May already be true: ``recover_addresses`` has not run yet.
    Never: change anything.
    Raises: any error fails the claim with its message.
    """


@hook_of(AddressProvider)
def attach_addresses(request: req.AttachAddresses) -> AssignedAddresses:  # type: ignore[empty-body]
    """Obtain addresses over the link in the pod, configure them there and return them. Optional.

    When: after ``attach_device`` and before containers start, if ``assign_addresses`` set ``needs_link``.
    How often: once per sandbox; again after ``detach_addresses`` if an attempt failed.
    May already be true: an earlier sandbox had addresses under this lease.
    Never: change another interface of the pod.
    Raises: after ``AttachPending`` the call is repeated. Any other error undoes the attachment, which is retried.
    """


@hook_of(AddressProvider)
def detach_addresses(request: req.DetachAddresses) -> None:
    """Give up the addresses that ``attach_addresses`` obtained. Optional.

    When: before ``detach_device``, if ``assign_addresses`` set ``needs_link``.
    How often: at least once per attempt to attach.
    May already be true: ``attach_addresses`` never ran; the link or the namespace is gone.
    Never: move or delete the link.
    Raises: any error is logged, and the device is detached regardless.
    """


@hook_of(AddressProvider)
def check_standby(request: req.CheckStandby) -> bool:  # type: ignore[empty-body]
    """Return whether another link still serves the same addresses. Optional.

    When: before ``attach_device``, if ``assign_addresses`` set ``shared``. Core mutes this link for as long as the
    answer is True.
    How often: again every few seconds until it returns False, and after a restart.
    May already be true: ``recover_addresses`` has not run yet. Return True while the answer is unknown.
    Never: wait for the network, or return True after this link has taken over.
    Raises: any error is logged, and counts as True.
    """
