"""Records the last use (see ``model._matching``) in the reservations that agents before 0.1.9 have given to replicas.

Only the running pod shows which Network such a reservation is for, and that it is the one in use among duplicates.
"""

from dragoman_addresses.controller._watches import Watches
from dragoman_addresses.model import _matching
from dragoman_addresses.model._identity import links_beside
from dragoman_addresses.model._pods import find_holder_pod
from dragoman_addresses.model._reservations import Reservation
from dragoman_hookspecs import Cluster, Context
from dragoman_kit.controllers import WorkQueue


class LastUses:
    """The part of the controller that annotates such reservations, once for each pod."""

    def __init__(self, cluster: Cluster, context: Context, watches: Watches) -> None:
        self._cluster = cluster
        self._reservations = watches.reservations
        self.queue = WorkQueue(self._record, context.logger)
        watches.subscribe(watches.reservations, lambda name, *_: self.queue.add(name))

    def _record(self, name: str) -> None:
        reservation = self._reservations.get(name)
        if reservation is None or not _lacks_last_use(reservation):
            return

        holder = reservation.holders[0]
        pod = find_holder_pod(self._cluster, reservation.namespace, holder)
        if pod is None:
            return
        for link in links_beside(self._cluster, pod, reservation.device):
            if link.name == reservation.device:
                # After a conflict, the watch brings the newer version.
                reservation.with_annotation(_matching.LAST_USE, _matching.last_use(pod, link)).write(self._cluster)


def _lacks_last_use(reservation: Reservation) -> bool:
    is_in_use = bool(reservation.holders and reservation.addresses) and not reservation.is_restored
    return reservation.owner.ordinal is not None and is_in_use and not _matching.has_last_use(reservation)
