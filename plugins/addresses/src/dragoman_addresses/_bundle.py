"""Adds the AddressPools, AddressBlocks and AddressReservations to the support bundle of ``dragoman gather``."""

import functools

from dragoman_addresses.model.blocks import ADDRESS_BLOCKS
from dragoman_hookspecs import Cluster, JsonObject, ObjectKind, RegisterBundle
from dragoman_kit.commands.kinds import ADDRESS_POOLS
from dragoman_kit.commands.reader import ClusterReader
from dragoman_kit.pools.holders import ADDRESS_RESERVATIONS

_METADATA = ("name", "uid", "generation", "creationTimestamp", "deletionTimestamp", "finalizers", "ownerReferences")


def register(request: RegisterBundle) -> None:
    """Add a file each for pools, blocks and reservations."""
    for kind in (ADDRESS_POOLS, ADDRESS_BLOCKS, ADDRESS_RESERVATIONS):
        request.add(kind.plural, functools.partial(_collect, kind))


def _collect(kind: ObjectKind, cluster: Cluster, _driver: str) -> list[JsonObject]:
    return [body | {"metadata": _trimmed(body["metadata"])} for body in ClusterReader(cluster).require(kind)]


def _trimmed(metadata: JsonObject) -> JsonObject:
    """Leave out the labels and annotations of other programs, which may be confidential."""
    kept = {key: metadata[key] for key in _METADATA if key in metadata}
    for part in ("labels", "annotations"):
        if ours := {key: text for key, text in (metadata.get(part) or {}).items() if key.startswith("dragoman.dev/")}:
            kept[part] = ours
    return kept
