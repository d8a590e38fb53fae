"""The AddressReservation object: the stable addresses of one device of one owner, and the node that uses them now.

The reservation's name follows from its owner, such as a StatefulSet's pod, so the API server keeps it unique. A node
becomes its *holder* by an update that names the version it read, so at most one node has the addresses. Each address is
also an AddressBlock that belongs to the reservation instead of a node, which keeps every other agent from assigning it.

A virtual machine's reservation has a second holder during a migration. The second holder becomes the first when the
first leaves.

A node creates a reservation without addresses, so one that has some in its first generation was restored from a
manifest. It gets a label at its next write, and keeps that until a pod has the addresses again. Meanwhile its owner may
be missing, and the addresses may be somebody else's.
"""

import contextlib
import secrets
from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from http import HTTPStatus

import msgspec

from dragoman_addresses.model.blocks import HOLDER_LABEL, NodeBlocks
from dragoman_addresses.model.spec import API_VERSION
from dragoman_hookspecs import ApiRefused, Cluster, JsonObject, api_path
from dragoman_kit.commands.kinds import RESOURCE_CLAIMS, collection_paths
from dragoman_kit.generated import annotated, annotation
from dragoman_kit.json_access import objects_at
from dragoman_kit.nodes import NodeState
from dragoman_kit.pools import ipset

KIND = "AddressReservation"
RESERVATIONS = f"/apis/{API_VERSION}/addressreservations"
STATE_KEY = "reservation"
"""Key of the reservation's name in the state of a lease."""
SPEC_KEY = "reservationSpec"
"""Key of what a node needs to recreate the reservation. Leases from before 0.1.4 lack it."""
IPAM_CLAIM = "IPAMClaim"
MACHINE_INSTANCE = "VirtualMachineInstance"
DAEMON_SET = "DaemonSet"
FIXED = "FixedAddress"
"""The kind of owner that stands for a slot of a pool's ``fixed``. Its name is the slot's MAC or first address."""
SECOND_LABEL = "dragoman.dev/second-holder"
"""Label by which the node of the second holder finds the reservation, as the first does by ``HOLDER_LABEL``."""
RESTORED_LABEL = "dragoman.dev/restored-for"
"""Label of a restored reservation whose addresses no pod has had yet. Its value is the namespace."""
OUTSIDE_POOL = "dragoman.dev/outside-pool"
"""Annotation in which the controller records since when the pool has not contained an address."""
_LABELS = (HOLDER_LABEL, SECOND_LABEL)
_HOLDER_KEYS = ("nodeName", "lease", "podName", "podUID", "instance", "nonce", "second")
"""The fields of the spec that describe the holders. The first holder's are at the top, the other's under ``second``."""
_FINALIZER = "dragoman.dev/address-in-use"


@dataclass(frozen=True, slots=True, kw_only=True)
class Holder:
    """The lease on a node that has a reservation's addresses now."""

    node: str
    lease: str
    pod: str
    """The name of the first pod of the lease's claim, or empty."""
    pod_uid: str
    label: str = ""
    """The label value by which the node finds its reservations."""
    instance: str = ""
    """The same for the source and the target of a migration. Empty for a pod that cannot migrate."""

    @classmethod
    def of(cls, fields: JsonObject, label: str) -> Holder:
        """Read a holder from its part of the reservation's spec. The inverse of ``fields``."""
        lease, pod, pod_uid, instance = (fields.get(key, "") for key in ("lease", "podName", "podUID", "instance"))
        return cls(node=fields["nodeName"], lease=lease, pod=pod, pod_uid=pod_uid, label=label, instance=instance)

    def fields(self) -> JsonObject:
        """Return its part of the reservation's spec."""
        fields = {"nodeName": self.node, "lease": self.lease, "podName": self.pod, "podUID": self.pod_uid}
        return fields | ({"instance": self.instance} if self.instance else {})


@dataclass(frozen=True, slots=True)
class Reservation:
    """An AddressReservation object. Changes return a copy, which ``write`` stores.

    The CRD's schema guarantees the required fields.
    """

    body: JsonObject

    @property
    def name(self) -> str:
        return str(self.body["metadata"]["name"])

    @property
    def uid(self) -> str:
        return str(self.body["metadata"]["uid"])

    @property
    def deleted(self) -> bool:
        return "deletionTimestamp" in self.body["metadata"]

    @property
    def labels(self) -> dict[str, str]:
        return self.body["metadata"].get("labels") or {}

    @property
    def is_fresh_copy(self) -> bool:
        """Whether its spec, with the holders, is still that of the manifest from which it was restored."""
        return self.body["metadata"].get("generation") == 1 and bool(self.addresses)

    @property
    def is_restored(self) -> bool:
        """Whether it was restored from a manifest, and no pod has had its addresses since."""
        return self.is_fresh_copy or RESTORED_LABEL in self.labels

    @property
    def namespace(self) -> str:
        return str(self.body["spec"]["namespace"])

    @property
    def pool(self) -> str:
        return str(self.body["spec"]["pool"])

    @property
    def owner(self) -> Owner:
        owner = self.body["spec"]["owner"]
        uid, node = owner.get("uid", ""), owner.get("node", "")
        return Owner(kind=owner["kind"], name=owner["name"], ordinal=owner.get("ordinal"), uid=uid, node=node)

    @property
    def title(self) -> str:
        """What messages call its addresses."""
        addresses = ", ".join(str(ipset.ip(address)) for address in self.addresses)
        if self.owner.kind == FIXED:
            return f"the fixed address {addresses or self.owner.name}"
        return f"{f'the stable address {addresses}'.rstrip()} of {self.owner}"

    @property
    def device(self) -> str:
        return str(self.body["spec"]["device"])

    @property
    def mac(self) -> str:
        return str(self.body["spec"]["mac"])

    @property
    def addresses(self) -> tuple[int, ...]:
        numbers = []
        for text in self.body["spec"].get("addresses") or ():
            with contextlib.suppress(ValueError):
                numbers.append(ipset.parse(text).start)
        return tuple(numbers)

    @property
    def holders(self) -> tuple[Holder, ...]:
        spec = self.body["spec"]
        fields_by_label = {HOLDER_LABEL: spec, SECOND_LABEL: spec.get("second") or {}}
        return tuple(
            Holder.of(fields, label=self.labels.get(key, ""))
            for key, fields in fields_by_label.items()
            if fields.get("nodeName")
        )

    def record[T](self, key: str, record_type: type[T]) -> T | None:
        """Decode the JSON in an annotation. Returns None if it is missing or malformed."""
        try:
            return msgspec.json.decode(annotation(self.body, key), type=record_type)
        except msgspec.MsgspecError:
            return None

    def with_holders(self, holders: Sequence[Holder]) -> Reservation:
        """Return a copy with these holders, at most two. While it has one, a finalizer keeps it from being deleted."""
        metadata = self.body["metadata"]
        labels = {key: value for key, value in self.labels.items() if key not in _LABELS}
        if self.is_restored:
            labels[RESTORED_LABEL] = self.namespace
        for key, holder in zip(_LABELS, holders, strict=False):
            labels[key] = holder.label

        finalizers = [finalizer for finalizer in metadata.get("finalizers") or () if finalizer != _FINALIZER]
        spec = {key: value for key, value in self.body["spec"].items() if key not in _HOLDER_KEYS}
        if holders:
            finalizers.append(_FINALIZER)
            # The nonce makes every update a change. Otherwise an update could keep the object's resourceVersion, and a
            # delayed request that gives up the reservation, based on that version, could still succeed.
            spec |= holders[0].fields() | {"nonce": secrets.token_hex(8)}
        if len(holders) > 1:
            spec["second"] = holders[1].fields()

        metadata = metadata | {"labels": labels, "finalizers": finalizers}
        return Reservation(self.body | {"metadata": metadata, "spec": spec})

    def without(self, holder: Holder) -> Reservation:
        """Return a copy without one of its holders."""
        return self.with_holders([other for other in self.holders if other != holder])

    def with_addresses(self, addresses: tuple[int, ...]) -> Reservation:
        """Return a copy with other addresses."""
        return Reservation(self.body | {"spec": self.body["spec"] | {"addresses": list(map(ipset.label, addresses))}})

    def with_mac(self, mac: str) -> Reservation:
        """Return a copy with another MAC."""
        return Reservation(self.body | {"spec": self.body["spec"] | {"mac": mac}})

    def with_annotation(self, key: str, value: str) -> Reservation:
        """Return a copy with this annotation, or without it if the value is empty."""
        return Reservation(annotated(self.body, key, value))

    def taken_over(self) -> Reservation:
        """Return a copy without the label of a restored reservation."""
        labels = {key: value for key, value in self.labels.items() if key != RESTORED_LABEL}
        return Reservation(self.body | {"metadata": self.body["metadata"] | {"labels": labels}})

    def blocks(self, cluster: Cluster) -> NodeBlocks:
        """Return a ``NodeBlocks`` for this reservation's AddressBlocks. It is empty until blocks are read into it."""
        owner = {"apiVersion": API_VERSION, "kind": KIND, "name": self.name, "uid": self.uid}
        return NodeBlocks(cluster, node="", driver="", owner=owner)

    def read_blocks(self, cluster: Cluster) -> NodeBlocks:
        """Like ``blocks``, with the blocks that exist now. Raises ``DragomanError``."""
        blocks = self.blocks(cluster)
        for body in cluster.list(blocks.path):
            blocks.observe("ADDED", body)
        return blocks

    def write(self, cluster: Cluster) -> Reservation | None:
        """Create or update the object. Returns None if another writer came first. Raises ``DragomanError``."""
        body = self.body | {"apiVersion": API_VERSION, "kind": KIND}
        is_new = "uid" not in body["metadata"]
        try:
            if is_new:
                return Reservation(cluster.create(RESERVATIONS, body))
            return Reservation(cluster.update(api_path(RESERVATIONS, self.name), body))
        except ApiRefused as error:
            if error.status == HTTPStatus.CONFLICT or (error.status == HTTPStatus.NOT_FOUND and not is_new):
                return None
            raise

    def delete_if_unused(self, cluster: Cluster) -> None:
        """Delete the object unless it has a holder. Raises ``DragomanError``.

        If a node takes it just now, its finalizer keeps it until that pod ends.
        """
        current = read_reservation(cluster, self.name)
        if current and not current.holders:
            cluster.delete(api_path(RESERVATIONS, self.name), uid=self.uid)


@dataclass(frozen=True, slots=True, kw_only=True)
class Owner:
    """Whom a reservation keeps its addresses for.

    That is a ``ResourceClaim``, one ordinal of a ``StatefulSet``, a ``DaemonSet`` on one node, a ``FixedAddress``, an
    ``IPAMClaim``, or a ``VirtualMachineInstance``.

    Only the last two have a ``uid``. The others keep their addresses when they are recreated.
    """

    kind: str
    name: str
    ordinal: int | None = None
    """The pod's number in its StatefulSet. None for the other kinds."""
    uid: str = ""
    node: str = ""
    """The node of a DaemonSet's pod. Empty for the other kinds."""

    @property
    def instance(self) -> str:
        """The name of the pod or the claim. A DaemonSet's pods have random names, so it is ``NAME@NODE`` for them."""
        if self.node:
            return f"{self.name}@{self.node}"
        return self.name if self.ordinal is None else f"{self.name}-{self.ordinal}"

    @property
    def can_migrate(self) -> bool:
        """Whether it stands for a virtual machine."""
        return self.kind in (IPAM_CLAIM, MACHINE_INSTANCE)

    def __str__(self) -> str:
        if self.node:
            return f"{self.kind} {self.name} on node {self.node}"
        if self.can_migrate or self.kind == FIXED:
            return f"{self.kind} {self.instance}"
        noun = "claim" if self.ordinal is None else "pod"
        return f"{noun} {self.instance}"


def random_mac() -> str:
    """Return a random, locally administered MAC."""
    # The two lowest bits of the first byte mean "locally administered" and "unicast".
    return (bytes([secrets.randbits(6) << 2 | 0b10]) + secrets.token_bytes(5)).hex(":")


def new_reservation(name: str, pool: str, namespace: str, owner: Owner, device: str) -> Reservation:
    """Return a reservation that is not stored yet, with a random MAC."""
    owner_fields: JsonObject = {"kind": owner.kind, "name": owner.name}
    if owner.ordinal is not None:
        owner_fields["ordinal"] = owner.ordinal
    if owner.uid:
        owner_fields["uid"] = owner.uid
    if owner.node:
        owner_fields["node"] = owner.node

    spec = {"pool": pool, "namespace": namespace, "owner": owner_fields, "device": device, "mac": random_mac()}
    return Reservation({"metadata": {"name": name}, "spec": spec})


def owner_of_block(block: JsonObject) -> str:
    """Return the name of the reservation that owns an AddressBlock, or "" for a node's block."""
    owners = objects_at(block, "metadata", "ownerReferences")
    return next((str(owner["name"]) for owner in owners if owner["kind"] == KIND), "")


def read_reservation(cluster: Cluster, name: str) -> Reservation | None:
    """Read a reservation from the API server, or return None if it does not exist. Raises ``DragomanError``."""
    body = find(cluster, api_path(RESERVATIONS, name))
    return None if body is None else Reservation(body)


def list_reservations(cluster: Cluster, fields: Mapping[str, str]) -> list[Reservation]:
    """Return the reservations with these field values. Raises ``DragomanError``."""
    return [Reservation(body) for body in cluster.list(api_path(RESERVATIONS, fields=fields))]


def find(cluster: Cluster, path: str) -> JsonObject | None:
    """Return an object, or None if it does not exist. Raises ``DragomanError``."""
    try:
        return cluster.get(path)
    except ApiRefused as error:
        if error.status != HTTPStatus.NOT_FOUND:
            raise
    return None


def find_claim(cluster: Cluster, namespace: str, name: str) -> JsonObject | None:
    """Return a ResourceClaim in whichever version is served. Raises ``DragomanError``."""
    bodies = (find(cluster, api_path(path, name)) for path in collection_paths(RESOURCE_CLAIMS, namespace).values())
    return next(filter(None, bodies), None)


def find_node(cluster: Cluster, name: str) -> NodeState | None:
    """Return a node's state, or None if the Node is deleted. Raises ``DragomanError``."""
    body = find(cluster, api_path("/api/v1/nodes", name))
    return None if body is None else NodeState.of(body)


def may_hold(cluster: Cluster, node: str) -> bool:
    """Return whether a node may take a reservation back: it exists, and is in service. Raises ``DragomanError``."""
    state = find_node(cluster, node)
    return state is not None and not state.is_out_of_service
