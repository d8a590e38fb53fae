"""Keeps the records of generated fragments and pools up to date. ``dragoman_kit.annotations`` has their format.

Most of a record follows the stored object, and is no part of an edit. So it has a queue of its own, and is also updated
while an edit is refused or waits, and in outdated objects. The writes of an edit pass through ``Records.current``, so
that a pool never has a range without the facts about it.
"""

import copy
import logging
from collections.abc import Callable
from http import HTTPStatus
from typing import Final

from dragoman_hookspecs import ApiRefused, Cluster, JsonObject, Problem, api_path
from dragoman_kit import controllers
from dragoman_kit.annotations import (
    RECORD_ANNOTATION,
    FragmentAnnotations,
    FragmentRecord,
    PoolAnnotations,
    with_record,
)
from dragoman_kit.generated import COLLECTIONS
from dragoman_kit.json_access import object_at
from dragoman_kit.namespace_access import NamespaceAccess
from dragoman_kit.pools import ipset
from dragoman_kit.pools.ipset import IpSet
from dragoman_network._controller._access import remaining_access
from dragoman_network._controller._load_balancers import LoadBalancers
from dragoman_network._controller._watches import Watches
from dragoman_network._state._ranges import usable_addresses
from dragoman_network._state._wires import wire_of

_BATCH_SECONDS: Final = 0.1
_POLL_SECONDS: Final = 10.0
_MAX_ANNOTATION_BYTES: Final = 255 * 1024
"""Kubernetes allows 256 KiB for all annotations of an object. The rest is for the record's other fields."""
_MAX_SERVICE_BYTES: Final = 64 * 1024
"""The most for the addresses of Services, because a node reads the pool for each pod."""


class Records:
    """Writes the records of each Network. ``on_problems`` is called when ``problems`` change."""

    def __init__(
        self, cluster: Cluster, logger: logging.Logger, watches: Watches, on_problems: Callable[[], object]
    ) -> None:
        # A limiter that also saw the writes of edits would miss a fight in which the two alternate.
        self._cluster = controllers.RepairLimiter(cluster)
        self._watches = watches
        self._on_problems = on_problems
        self._queue = controllers.WorkQueue[str](self._update, logger, max_backoff=5)
        self._services_queue = controllers.WorkQueue[str](self._compare_services, logger)
        self._load_balancers = LoadBalancers(cluster, logger, self._compare_services_soon)
        self._compared: IpSet | None = None
        """The addresses of Services when the pools were last compared with them."""
        self.informers = [self._load_balancers.informer]
        self.queues = [self._queue, self._services_queue]
        self.problems: dict[str, Problem] = {}
        """By Network."""

        watches.pools.listeners.append(self._add_soon)
        for index in (watches.networks, *watches.generated.values()):
            index.listeners.append(self._add_soon)
        self._compare_services_soon()

    def current(self, body: JsonObject) -> JsonObject:
        """Return a generated object with the record that it should have. A class has none.

        The fields that an edit has stored stay. A stale record goes, and so do the fields of a later release.
        """
        match body["kind"]:
            case "AddressPool":
                of_services = _fitting(self._service_addresses(body), body)
                return with_record(body, copy.replace(PoolAnnotations(body).record, service_addresses=of_services))
            case "ConfigFragment":
                return with_record(body, self._of_fragment(body))
        return body

    def _of_fragment(self, fragment: JsonObject) -> FragmentRecord:
        annotations = FragmentAnnotations(fragment)
        record = annotations.record
        stored = self._watches.stored(annotations.network)
        network = self._watches.networks.first(annotations.network)
        if network is None:
            return copy.replace(record, access=None)  # Its VLANs stay closed while its pods run.

        # While the class is missing or lacks its label, a namespace can only be removed.
        in_force = NamespaceAccess.of(stored.parameters) if stored.device_class else record.access
        access = remaining_access(in_force, network)
        return copy.replace(record, access=access, closed_wire=wire_of(fragment, stored) if access else None)

    def _service_addresses(self, pool: JsonObject) -> IpSet:
        of_services = self._load_balancers.addresses()
        if of_services is None:  # The right may be missing, or the API server slow.
            return PoolAnnotations(pool).record.service_addresses
        return of_services and of_services & usable_addresses(pool)

    def _add_soon(self, name: str) -> None:
        self._queue.add(name, after=_BATCH_SECONDS)

    def _compare_services_soon(self, after: float = _BATCH_SECONDS) -> None:
        self._services_queue.add("the addresses of Services", after=after)

    def _compare_services(self, _key: str) -> None:
        """Queue the Networks in whose ranges an address of a Service has come or gone."""
        before, now = self._compared, self._load_balancers.addresses()
        if now is None:
            self._compare_services_soon(_POLL_SECONDS)  # No event marks a first list that has no address.
            return

        self._compared = now
        changed = None if before is None else IpSet((*(now - before).intervals, *(before - now).intervals))
        for name in self._watches.generated["AddressPool"].snapshot():
            footprint = self._watches.footprint(name)
            ranges = footprint.ranges if footprint else ()
            if changed is None or any(changed & usable.on_network("") for usable in ranges):
                self._queue.add(name)

    def _update(self, name: str) -> None:
        stored = self._watches.stored(name)
        for body in filter(None, (stored.pool, *stored.fragments)):
            if (current := self.current(body)) != body:
                self._write(current)

        problem = stored.pool and _overflow_problem(stored.pool, self._service_addresses(stored.pool))
        if problem != self.problems.get(name):
            if problem:
                self.problems[name] = problem
            else:
                del self.problems[name]
            self._on_problems()

    def _write(self, body: JsonObject) -> None:
        try:
            self._cluster.update(api_path(COLLECTIONS[body["kind"]], body["metadata"]["name"]), body)
        except ApiRefused as error:
            # The object has changed or is gone, and its event causes the next pass.
            if error.status not in (HTTPStatus.CONFLICT, HTTPStatus.NOT_FOUND):
                raise


def _fitting(addresses: IpSet, pool: JsonObject) -> IpSet:
    """Return as many of the addresses as the pool's record can hold."""
    others = {**object_at(pool, "metadata", "annotations"), RECORD_ANNOTATION: ""}
    used = sum(len(f"{key}{text}".encode()) for key, text in others.items())
    free = min(_MAX_SERVICE_BYTES, _MAX_ANNOTATION_BYTES - used)
    for count, span in enumerate(addresses.intervals):
        free -= len(f'"{ipset.span_text(span)}",')
        if free < 0:
            return IpSet(addresses.intervals[:count])
    return addresses


def _overflow_problem(pool: JsonObject, addresses: IpSet) -> Problem | None:
    if not (rest := addresses - _fitting(addresses, pool)):
        return None
    name = pool["metadata"]["name"]
    first, last = ipset.ip(rest.span[0]), ipset.ip(rest.span[-1])
    return Problem(
        reason="TooManyReservedAddresses",
        message=f"LoadBalancer Services have {addresses.size:,} addresses of network {name}, too many to list, "
        f"so those from {first} to {last} could be assigned to pods",
        advice="exclude the load balancer's ranges in the Network",
    )
