"""The informers that all parts of the address controller share, so that each kind is watched once.

They cache AddressPools, AddressBlocks, ResourceClaims, Nodes and AddressReservations as small records.
"""

import logging
import sys
from collections import defaultdict
from collections.abc import Callable
from dataclasses import dataclass
from http import HTTPStatus
from typing import Any

import msgspec

from dragoman_addresses.controller._link_roles import FixedLink, fixed_links
from dragoman_addresses.model import claims
from dragoman_addresses.model._conflicts import node_addresses
from dragoman_addresses.model._reservations import FIXED, RESERVATIONS, Reservation
from dragoman_addresses.model.blocks import network_of
from dragoman_addresses.model.spec import BLOCKS, POOLS, Pool, StoredPool
from dragoman_hookspecs import Cluster, JsonObject
from dragoman_kit.controllers import Informer, compact, shared
from dragoman_kit.json_access import objects_at, text_at
from dragoman_kit.nodes import NodeState

NODES = "/api/v1/nodes"
BATCH_SECONDS = 1.0
"""How long to collect changes before counting and comparing addresses."""


@dataclass(frozen=True, slots=True)
class PoolRecord:
    """An AddressPool object, and its parsed form."""

    body: JsonObject
    stored: StoredPool


def pool_of(record: PoolRecord | None) -> Pool | None:
    """Return a record's pool, or None if it is missing or invalid."""
    return record.stored.pool if record and isinstance(record.stored.pool, Pool) else None


@dataclass(frozen=True, slots=True, kw_only=True)
class BlockRecord:
    """An AddressBlock."""

    name: str
    uid: str
    network: range
    """The addresses of the block's subnet."""
    node: str
    """The node that has claimed the block. Empty for the block of a stable address."""
    metadata_json: bytes
    """The rest of the metadata. Few blocks' is ever read, and as text it takes a third of the memory."""

    @property
    def metadata(self) -> JsonObject:
        """The object's metadata, without ``managedFields``."""
        return {"name": self.name, "uid": self.uid} | msgspec.json.decode(self.metadata_json, type=dict[str, Any])


@dataclass(frozen=True, slots=True, kw_only=True)
class NodeRecord:
    """A Node."""

    name: str
    uid: str
    addresses: tuple[int, ...]
    """The node's own IP addresses, as integers that encode no network name."""
    state: NodeState
    heartbeat: str
    """When the kubelet last reported. Empty while the node is ready, so that a routine report changes no record."""


@dataclass(frozen=True, slots=True)
class ClaimRecord:
    """A ResourceClaim's addresses."""

    usages: tuple[claims.Usage, ...]
    """One entry for each address of each device that the claim's status shows."""
    unreported: frozenset[str]
    """The claim's node, if the claim uses a pool but its status does not show the addresses of every device.

    Such a device may already have addresses that the controller cannot see. Empty otherwise.
    """
    pools: tuple[str, ...]
    """The AddressPools that the unreported addresses may be from. Empty if ``unreported`` is."""
    fixed_links: tuple[FixedLink, ...] = ()


class Watches:
    """The informers, and the subscribers to their changes.

    ``nodes`` and ``reservations`` are optional, so the controller also runs if the API server refuses to list them.
    Such an informer is then empty, and not ``synced``.
    """

    def __init__(self, cluster: Cluster, logger: logging.Logger) -> None:
        self._cluster = cluster
        self._logger = logger
        self._subscribers: defaultdict[Informer[Any], list[Callable[[str, Any, Any], object]]] = defaultdict(list)
        self.informers: list[Informer[Any]] = []
        self.pools = self.add(POOLS, transform=lambda body: PoolRecord(compact(body), StoredPool.of(body)))
        self.blocks = self.add(BLOCKS, transform=block_record)
        self.claims = self.add(*claims.CLAIMS, transform=self.claim_record)
        self.nodes = self.add(NODES, transform=node_record, optional=True)
        self.reservations = self.add(RESERVATIONS, transform=lambda body: Reservation(compact(body)), optional=True)

    def add[T](self, *paths: str, transform: Callable[[JsonObject], T | None], optional: bool = False) -> Informer[T]:
        """Watch one more kind. ``transform`` turns an object into the record that is cached.

        Unless the kind is ``optional``, the whole controller waits until its CRD exists and RBAC allows reading it.
        """

        def changed(key: str, old: T | None, new: T | None) -> None:
            for subscriber in self._subscribers[informer]:
                subscriber(key, old, new)

        informer = Informer(
            self._cluster,
            *paths,
            transform=transform,
            on_change=changed,
            tolerate={HTTPStatus.NOT_FOUND, HTTPStatus.FORBIDDEN},
            on_refusal=lambda error: self._logger.info(
                "waiting for the AddressPool CRDs and the right to read them: %s", error
            ),
            optional=optional,
        )
        self.informers.append(informer)
        return informer

    def subscribe[T](self, informer: Informer[T], changed: Callable[[str, T | None, T | None], object]) -> None:
        """Call ``changed(key, old, new)`` in the informer's thread. Subscribe before the informers start."""
        self._subscribers[informer].append(changed)

    def on_any_change(self, changed: Callable[[], object], *informers: Informer[Any]) -> None:
        """Subscribe to several informers at once."""
        for informer in informers:
            self.subscribe(informer, lambda *_: changed())

    def reservation_body(self, name: str) -> JsonObject | None:
        """Return a cached AddressReservation object."""
        reservation = self.reservations.get(name)
        return reservation.body if reservation else None

    def concerned_by_items(self, pool: str, old: PoolRecord | None, new: PoolRecord | None) -> list[str]:
        """Return the names of the reservations of a pool's fixed addresses, if its items have changed."""
        old_items, new_items = (each.fixed if each else () for each in map(pool_of, (old, new)))
        reservations = self.reservations.snapshot().values() if old_items != new_items else ()
        return [each.name for each in reservations if each.pool == pool and each.owner.kind == FIXED]

    def claim_record(self, body: JsonObject) -> ClaimRecord | None:
        """Read a ResourceClaim. Returns None for a claim that has neither reported nor unreported addresses."""
        unreported = claims.unreported_nodes(body)
        pools = claims.named_pools(body) if unreported else ()
        record = ClaimRecord(claims.usages(body, self._network), shared(unreported), pools, fixed_links(body))
        return record if record.usages or record.unreported else None

    def _network(self, pool: str) -> str:
        """Return the name of a pool's layer 2 network, or "" if the pool names none, is unknown or is invalid."""
        valid = pool_of(self.pools.get(pool))
        return valid.network if valid else ""


def block_record(body: JsonObject) -> BlockRecord:
    """Read an AddressBlock object."""
    metadata = body["metadata"]
    rest = {key: value for key, value in metadata.items() if key not in ("name", "uid", "managedFields")}
    node = body.get("spec", {}).get("nodeName", "")
    return BlockRecord(
        name=sys.intern(metadata["name"]),
        uid=sys.intern(metadata["uid"]),
        network=network_of(body),
        node=sys.intern(node),
        metadata_json=bytes(memoryview(msgspec.json.encode(rest))),  # a copy, without the encoder's spare room
    )


def node_record(body: JsonObject) -> NodeRecord:
    """Read a Node object."""
    return NodeRecord(
        name=body["metadata"]["name"],
        uid=body["metadata"]["uid"],
        addresses=node_addresses(body),
        state=NodeState.of(body),
        heartbeat=_heartbeat_unless_ready(body),
    )


def _heartbeat_unless_ready(node: JsonObject) -> str:
    for condition in objects_at(node, "status", "conditions"):
        if condition.get("type") == "Ready" and condition.get("status") != "True":
            return text_at(condition, "lastHeartbeatTime")
    return ""
