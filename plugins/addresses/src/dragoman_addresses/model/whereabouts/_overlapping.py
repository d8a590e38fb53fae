"""Writes an OverlappingRangeIPReservation of the IPAM plugin whereabouts for each address of a range shared with it.

whereabouts lists the addresses in use in IPPool objects, one for each range. Because ranges can overlap, it also has a
*reservation* (OverlappingRangeIPReservation) for each address, whichever IPPool that comes from. It skips an address
that has a reservation, and must create one before a pod gets the address (pkg/storage/kubernetes/ipam.go). So our
reservations protect our addresses even from an IPPool that does not exist yet.

whereabouts' clean-up deletes our reservations, because they name no pod that it serves (pkg/reconciler/iploop.go), and
the node creates them again. A finalizer would prevent that, but would also block the removal of whereabouts once a
node is lost or Dragoman is uninstalled.

A running agent adds its addresses to a new IPPool within about a second. Until then whereabouts can assign one of them
twice if the reservation does not count: whereabouts has ``enable_overlapping_ranges: false``, the reservation is
deleted or may not be created, or it is in another namespace than whereabouts uses.
"""

import contextlib
import math
import time
from collections.abc import Collection, Iterator
from dataclasses import dataclass
from http import HTTPStatus

from dragoman_addresses.model.blocks import HOLDER_LABEL
from dragoman_hookspecs import ApiRefused, Cluster, JsonObject, api_path
from dragoman_kit.pools import ipset

API_VERSION = "whereabouts.cni.cncf.io/v1alpha1"
OWN = "dragoman/"
"""The start of the container ID in all that nodes write."""
_PLURAL = "overlappingrangeipreservations"
_ADDRESS = "dragoman.dev/address"
"""Annotation with the IP address of a reservation that a node has written."""
_LIST_SECONDS = 5.0
"""Least time between two lists of all reservations. A waiting claim tries more often."""


@dataclass(frozen=True, slots=True, kw_only=True)
class OverlappingReservation:
    """What identifies an OverlappingRangeIPReservation."""

    namespace: str
    network: str
    """whereabouts' ``network_name``."""
    address: int
    """The IP address as an integer of ``ipset``, without the name of an AddressPool's network."""

    @property
    def name(self) -> str:
        text = str(ipset.ip(self.address))
        # The colons of an IPv6 address become dashes. A name cannot end with a dash, so "::" at the end gets a 0.
        return self.prefix + (f"{text}0" if text.endswith(":") else text).replace(":", "-")

    @property
    def key(self) -> str:
        return f"{self.namespace}/{self.name}"

    @property
    def prefix(self) -> str:
        return f"{self.network}-" if self.network else ""


class OverlappingReservations:
    """The reservations of one node. Without their CRD, the methods do nothing. They raise ``DragomanError``."""

    def __init__(self, cluster: Cluster, container_id: str, label: str) -> None:
        self._cluster = cluster
        self._id = container_id
        self._label = label
        self._theirs: dict[str, tuple[float, list[str]]] = {}
        """By namespace: when whereabouts' own reservations were last listed, and their names."""
        self.path = api_path(f"/apis/{API_VERSION}/{_PLURAL}", labels={HOLDER_LABEL: label})

    def take(self, wanted: OverlappingReservation) -> set[int]:
        """Reserve an address that this node is about to assign.

        Returns an empty set if that succeeds. Otherwise it returns the addresses to avoid in the next attempt: this
        one, and all that whereabouts has reserved if it holds this one.
        """
        if self.create(wanted):
            return set()

        # The reservation exists. It may be whereabouts' own, this node's, or a leftover of another node.
        by_name = api_path(_collection(wanted.namespace), fields={"metadata.name": wanted.name})
        for existing in self._cluster.list(by_name):
            if not _container_id(existing).startswith(OWN):
                return {wanted.address, *_addresses(self._their_names(wanted.namespace), wanted.prefix)}
            if _container_id(existing) == self._id:
                return set()
            self._delete(existing)  # The address is this node's now. Its earlier node has not cleaned up yet.
        return set() if self.create(wanted) else {wanted.address}

    def create(self, wanted: OverlappingReservation) -> bool:
        """Create a reservation. Returns False if it already exists, and True otherwise, also if there is no CRD."""
        metadata = {
            "name": wanted.name,
            "labels": {HOLDER_LABEL: self._label},
            "annotations": {_ADDRESS: str(ipset.ip(wanted.address))},
        }
        head = {"apiVersion": API_VERSION, "kind": "OverlappingRangeIPReservation", "metadata": metadata}

        try:
            self._cluster.create(
                _collection(wanted.namespace), head | {"spec": {"containerid": self._id, "podref": ""}}
            )
        except ApiRefused as error:
            if error.status not in (HTTPStatus.CONFLICT, HTTPStatus.NOT_FOUND):
                raise
            return error.status == HTTPStatus.NOT_FOUND
        return True

    def prune(self, used: Collection[int]) -> set[str]:
        """Delete the node's reservations of unused addresses, if it may. Returns ``namespace/name`` of the others."""
        kept = set()
        texts = {str(ipset.ip(address)) for address in used}
        with _unless_refused():
            for body in self._cluster.list(self.path):
                metadata = body["metadata"]
                if (metadata.get("annotations") or {}).get(_ADDRESS) in texts:
                    kept.add(f"{metadata['namespace']}/{metadata['name']}")
                else:
                    with _unless_refused():
                        self._delete(body)
        return kept

    def _their_names(self, namespace: str) -> list[str]:
        """Return the names of whereabouts' own reservations, from a recent list.

        A reservation without an IPPool entry is a leftover, and where there is one there are usually many. Listing them
        once spares a failed write for each.
        """
        listed_at, names = self._theirs.get(namespace, (-math.inf, []))
        if time.monotonic() - listed_at > _LIST_SECONDS:
            listed = self._cluster.list(_collection(namespace))
            names = [body["metadata"]["name"] for body in listed if not _container_id(body).startswith(OWN)]
            self._theirs[namespace] = time.monotonic(), names
        return names

    def _delete(self, body: JsonObject) -> None:
        metadata = body["metadata"]
        try:
            self._cluster.delete(api_path(_collection(metadata["namespace"]), metadata["name"]), uid=metadata["uid"])
        except ApiRefused as error:
            if error.status != HTTPStatus.CONFLICT:  # another UID: the address has a new holder
                raise


def reserved_address(body: JsonObject) -> int | None:
    """Return the address of a reservation that a node has written."""
    try:
        return ipset.number((body["metadata"].get("annotations") or {}).get(_ADDRESS, ""))
    except ValueError:
        return None


@contextlib.contextmanager
def _unless_refused() -> Iterator[None]:
    try:
        yield
    except ApiRefused as error:
        if error.status not in (HTTPStatus.FORBIDDEN, HTTPStatus.NOT_FOUND):
            raise


def _collection(namespace: str) -> str:
    return api_path(f"/apis/{API_VERSION}/namespaces", namespace, _PLURAL)


def _container_id(body: JsonObject) -> str:
    return str((body.get("spec") or {}).get("containerid", ""))


def _addresses(names: Collection[str], prefix: str) -> Iterator[int]:
    """Yield the addresses that the names of reservations spell, for the network with this prefix."""
    for name in names:
        if name.startswith(prefix):
            with contextlib.suppress(ValueError):  # that of another network
                yield ipset.number(name.removeprefix(prefix).replace("-", ":"))
