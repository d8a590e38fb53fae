"""Reads a driver's objects from the API server, for the cluster views of ``status``, ``devices`` and ``gather``.

To save memory, slices and claims stay compressed in the reader. Each view iterates over them, and keeps only small
records.
"""

import datetime as dt
from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, field, replace
from typing import Final

import msgspec

from dragoman.cli import cluster_devices
from dragoman.kube.claims.decoding import ClaimObject, to_model
from dragoman.model.claims.claim import Claim
from dragoman.settings.kinds import CLUSTER_CONFIGS, NODE_CONFIGS
from dragoman.status.api_objects import Slice
from dragoman.status.views import DeviceView
from dragoman_hookspecs import DragomanError, JsonObject, ObjectKind
from dragoman_kit.claims import allocated_devices
from dragoman_kit.commands import kinds
from dragoman_kit.commands.reader import ClusterReader, Forbidden
from dragoman_kit.nodes import NodeState

_LEASES: Final = ObjectKind("coordination.k8s.io/v1", "Lease", "leases", namespaced=True)
_COMPONENT: Final = "app.kubernetes.io/component"


@dataclass(frozen=True, slots=True)
class DeviceUsage:
    """The published devices, and the claims that hold them, without parameters and status data."""

    devices: Mapping[cluster_devices.DeviceId, DeviceView]
    claims: Sequence[Claim]


@dataclass(slots=True, kw_only=True)
class ClusterObjects:
    """The objects that concern one driver, whole, as a support bundle needs them."""

    slices: Sequence[JsonObject] = ()
    claims: Iterable[JsonObject] = ()
    node_configs: Sequence[JsonObject] = ()
    cluster_configs: Sequence[JsonObject] = ()
    reports: Sequence[JsonObject] = ()
    """The NodeReports, in which the agents report their problems."""
    pods: Sequence[JsonObject] = ()
    """The pods of the agents and the controller."""
    leases: Sequence[JsonObject] = ()
    """The Leases of the controller's leader election."""
    down_nodes: Mapping[str, NodeState] | None = field(default_factory=dict)
    """By name. None if the caller may not list Nodes, which only makes the view less exact."""
    unreadable: list[str] = field(default_factory=list)
    """The plural names of the kinds that the user may not list."""
    read_at: dt.datetime = field(default_factory=lambda: dt.datetime.now(dt.UTC))
    """When the reports and leases were requested.

    Their age is measured from this time, because listing the other objects may take longer than they are valid.
    """
    has_server_time: bool = False
    """Whether ``read_at`` is by the API server's clock."""
    _usage: DeviceUsage | None = field(default=None, init=False)

    def usage(self, driver: str) -> DeviceUsage:
        """Return the devices and their claims, computed once. Raises ``DragomanError`` for a malformed object."""
        if self._usage is None:
            claims = [_without_data(claim) for claim in decode_claims(self.claims)]
            slices = (_decode_one(body, Slice) for body in self.slices)
            self._usage = DeviceUsage(cluster_devices.devices(slices, claims, driver), claims)
        return self._usage


@dataclass(frozen=True, slots=True)
class _HoldingClaims:
    """A lazy view of the ``claims`` that hold a device of the driver, on ``node`` if that is set."""

    claims: Iterable[JsonObject]
    driver: str
    node: str | None

    def __iter__(self) -> Iterator[JsonObject]:
        for claim in self.claims:
            # A DRA pool is named after its node.
            if any(self.node in (None, device.pool) for device in allocated_devices(claim, self.driver)):
                yield claim


def read(reader: ClusterReader, driver: str, node: str | None = None) -> ClusterObjects:
    """List the driver's objects. With ``node``, list only that node's slices and claims. Raises ``DragomanError``.

    A kind that is not installed has no objects.
    """
    objects = read_devices(reader, driver, node)
    objects.node_configs = reader.list(NODE_CONFIGS) or ()
    objects.cluster_configs = reader.list(CLUSTER_CONFIGS) or ()

    objects.read_at = reader.server_time or dt.datetime.now(dt.UTC)
    objects.has_server_time = reader.server_time is not None
    objects.leases = reader.list(_LEASES, fields={"metadata.name": "dragoman-controller"}) or ()
    objects.reports = reader.list(kinds.NODE_REPORTS) or ()

    # Listed after the reports. Otherwise a report could be from a new pod that this list lacks.
    pods = reader.list(kinds.PODS, labels={"app.kubernetes.io/name": "dragoman"}) or ()
    objects.pods = [pod for pod in pods if pod["metadata"]["labels"].get(_COMPONENT) in ("agent", "controller")]
    objects.down_nodes = _down_nodes(reader, node)
    objects.unreadable = [kind.plural for kind in reader.denied]
    return objects


def _down_nodes(reader: ClusterReader, node: str | None) -> dict[str, NodeState] | None:
    try:
        states = reader.decoded(kinds.NODES, NodeState.of, fields={"metadata.name": node} if node else None)
    except Forbidden:
        return None
    return {state.name: state for state in states if state.is_down}


def read_devices(
    reader: ClusterReader, driver: str, node: str | None = None, namespace: str | None = None
) -> ClusterObjects:
    """List only slices and claims, of all nodes and namespaces or of one. Raises ``DragomanError``."""
    objects = ClusterObjects()
    if not reader.serves(kinds.RESOURCE_CLAIMS):
        raise DragomanError("the cluster does not serve resource.k8s.io; Dragoman needs Kubernetes 1.34 or later")
    objects.slices = list_slices(reader, driver, node) or ()
    objects.claims = _HoldingClaims(reader.list(kinds.RESOURCE_CLAIMS, namespace or "") or (), driver, node)
    objects.unreadable += (kind.plural for kind in reader.denied)
    return objects


def list_slices(reader: ClusterReader, driver: str, node: str | None) -> Sequence[JsonObject] | None:
    """Return the driver's slices, of all nodes or of one, or None if the user may not list them."""
    fields = {"spec.driver": driver} | ({"spec.nodeName": node} if node else {})
    return reader.list(kinds.RESOURCE_SLICES, fields=fields)


def decode_claims(objects: Iterable[JsonObject]) -> Iterator[Claim]:
    """Convert ResourceClaims to records, one at a time. Raises ``DragomanError`` for a malformed claim."""
    return (to_model(_decode_one(body, ClaimObject)) for body in objects)


def decode[T](objects: Iterable[JsonObject], kind: type[T]) -> list[T]:
    """Convert objects to records. Raises ``DragomanError`` for one that does not fit the schema of its kind."""
    return [_decode_one(body, kind) for body in objects]


def _decode_one[T](body: JsonObject, kind: type[T]) -> T:
    try:
        return msgspec.convert(body, kind)
    except msgspec.ValidationError as error:
        name = body.get("metadata", {}).get("name")
        raise DragomanError(f"cannot read {body.get('kind') or kind.__name__} {name}: {error}") from error


def _without_data(claim: Claim) -> Claim:
    return replace(claim, config=(), entries=tuple(replace(entry, data=None) for entry in claim.entries))
