"""Shows the addresses of an IPAMClaim in its status, and frees them once it is deleted and no pod has them.

An IPAMClaim is the Multus object with which a virtual machine keeps its addresses. Dragoman stores those in an
AddressReservation. An IPAMClaim without one is left alone: it may belong to another provider, such as OVN-Kubernetes.

A reservation is named after its IPAMClaim's UID. After a restore from a backup the IPAMClaim has a new UID, so a node
copies the *restored* reservation to the new name. That copy is its *successor*.
"""

from dataclasses import replace
from http import HTTPStatus

from dragoman_addresses.controller._watches import Watches, pool_of
from dragoman_addresses.model._identity import (
    IPAM_CLAIM_API_VERSION,
    IPAM_CLAIMS,
    ipam_claim_path,
    ipam_reservation_name,
)
from dragoman_addresses.model._reservations import IPAM_CLAIM, OUTSIDE_POOL, Reservation, find
from dragoman_addresses.model.spec import ANY_REFUSAL
from dragoman_hookspecs import ApiRefused, Cluster, Context, JsonObject
from dragoman_kit.controllers import Informer, WorkQueue
from dragoman_kit.generated import annotation
from dragoman_kit.pools import ipset

_RECHECK_SECONDS = 30.0


class IpamClaims:
    """The part of the controller that keeps IPAMClaims and their reservations in step.

    It watches IPAMClaims only from the first such reservation on, because few clusters have any.
    """

    def __init__(self, cluster: Cluster, context: Context, watches: Watches) -> None:
        self._cluster = cluster
        self._watches = watches
        self._driver = context.driver_name
        self._names: dict[str, frozenset[str]] = {}
        """Names of reservations by the namespace and name of their IPAMClaim, which may have been recreated."""
        self._queue = WorkQueue(self._reconcile, context.logger, workers=2)
        self.queues = (self._queue,)
        self._claims = Informer(
            cluster,
            IPAM_CLAIMS,
            transform=lambda body: body,
            on_change=self._claim_changed,
            tolerate=ANY_REFUSAL,
            on_refusal=lambda error: context.logger.warning("cannot watch IPAMClaims, will retry: %s", error),
        )
        self._is_watching = False
        watches.subscribe(watches.reservations, self._reservation_changed)

    def close(self) -> None:
        """Stop watching."""
        self._claims.stop()

    def _reservation_changed(self, name: str, old: Reservation | None, new: Reservation | None) -> None:
        reservation = new or old
        if reservation is None or reservation.owner.kind != IPAM_CLAIM:
            return

        key = f"{reservation.namespace}/{reservation.owner.name}"
        known = self._names.pop(key, frozenset())
        names = (known | {name}) if new else (known - {name})
        if names:
            self._names[key] = names
        self._claim_changed(key)

        if not self._is_watching:
            self._is_watching = True
            self._claims.start()

    def _claim_changed(self, key: str, *_versions: JsonObject | None) -> None:
        for name in self._names.get(key, ()):
            self._queue.add(name)

    def _reconcile(self, name: str) -> None:
        """Update the status of a reservation's IPAMClaim, or delete the reservation if that claim is gone."""
        if (reservation := self._watches.reservations.get(name)) is None:
            return

        owner, namespace = reservation.owner, reservation.namespace
        claim = self._claims.get(f"{namespace}/{owner.name}")
        if claim is None or claim["metadata"]["uid"] != owner.uid:  # the cache may lag
            claim = find(self._cluster, ipam_claim_path(namespace, owner.name))
            # Check again later, because the watch has no event for a claim that is deleted before its first list.
            self._queue.add(name, after=_RECHECK_SECONDS)

        if claim and claim["metadata"]["uid"] == owner.uid:
            self._write_status(claim, reservation)
            return

        # The reservation's own claim is gone. If the reservation was restored, a restored claim is expected to follow.
        if reservation.is_restored:
            if claim is None:
                return  # It is kept for the retention time, like other reservations without an owner.
            if not self._has_successor(reservation, claim):
                self._write_status(claim, reservation)
                return

        if not reservation.holders:  # No pod has the addresses.
            reservation.delete_if_unused(self._cluster)

    def _has_successor(self, restored: Reservation, claim: JsonObject) -> bool:
        """Return whether a node has copied a restored reservation to the name that the claim's new UID demands."""
        owner = replace(restored.owner, uid=claim["metadata"]["uid"])
        return (
            self._watches.reservations.get(ipam_reservation_name(self._driver, restored.namespace, owner)) is not None
        )

    def _write_status(self, claim: JsonObject, reservation: Reservation) -> None:
        were_freed = bool(annotation(reservation.body, OUTSIDE_POOL))
        if not (reservation.addresses or were_freed):
            return

        stored = claim.get("status") or {}
        status = {key: value for key, value in stored.items() if key != "ownerPod"} | {"ips": self._ips(reservation)}
        if pod := next((holder.pod for holder in reservation.holders), ""):
            status["ownerPod"] = {"name": pod}
        if status == stored:
            return

        body = claim | {"apiVersion": IPAM_CLAIM_API_VERSION, "kind": IPAM_CLAIM, "status": status}
        try:
            self._cluster.update(ipam_claim_path(reservation.namespace, reservation.owner.name, "status"), body)
        except ApiRefused as error:
            if error.status not in (HTTPStatus.CONFLICT, HTTPStatus.NOT_FOUND):  # else the watch brings the change
                raise

    def _ips(self, reservation: Reservation) -> list[str]:
        """Return the addresses with the prefix length of their subnet, or as single hosts if the pool has lost it."""
        pool = pool_of(self._watches.pools.get(reservation.pool))
        subnets = pool.subnets if pool else ()
        ips = []
        for address in reservation.addresses:
            single_host = ipset.enclosing(address, size=1)
            network = next((subnet.network for subnet in subnets if address in subnet.network), single_host)
            ips.append(f"{ipset.ip(address)}/{ipset.prefix_length(network)}")
        return ips
