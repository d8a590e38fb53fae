"""The controller's caches of cluster objects, each reduced to what is read of it."""

import sys
from collections.abc import Callable, Mapping
from dataclasses import dataclass
from functools import partial
from http import HTTPStatus
from typing import Any, Final

from dragoman_hookspecs import ApiRefused, Cluster, Context, JsonObject, api_path
from dragoman_kit.annotations import FragmentAnnotations, GeneratedAnnotations
from dragoman_kit.causes import NodeCauses
from dragoman_kit.controllers import ClaimedDevice, Index, Informer, compact, entries_by_device
from dragoman_kit.generated import API_VERSION, COLLECTIONS, DRA_VERSION
from dragoman_kit.json_access import object_at, text_at
from dragoman_kit.nodes import NodeState
from dragoman_kit.offers import Offer
from dragoman_kit.pools.overlap import Footprint
from dragoman_network._state._ranges import PoolInUse
from dragoman_network._state._spans import SpanIndex
from dragoman_network._state._stored import Stored, by_key, entry_names
from dragoman_network._translation import _services
from dragoman_network._translation._rivals import Assignment
from dragoman_network.translate import DRIVER_LABEL

NETWORKS: Final = f"/apis/{API_VERSION}/networks"
_REPORTS: Final = f"/apis/{API_VERSION}/nodereports"
_SERVICE_CIDRS: Final = "/apis/networking.k8s.io/v1/servicecidrs"


@dataclass(frozen=True, slots=True, kw_only=True)
class Claim:
    """A ResourceClaim that has a device of the driver."""

    devices: tuple[ClaimedDevice, ...]
    created: str
    node: str


@dataclass(frozen=True, slots=True, kw_only=True)
class Slice:
    """A ResourceSlice of the driver."""

    node: str
    offers: tuple[Offer, ...]
    entries_by_device: Mapping[str, str]


@dataclass(frozen=True, slots=True, kw_only=True)
class Node:
    """A Node of the cluster."""

    name: str
    labels: Mapping[str, str]
    is_ready: bool
    is_down: bool


class Watches:
    """All informers and their indexes. A Network's name is also that of its class."""

    def __init__(self, cluster: Cluster, context: Context) -> None:
        self._cluster = cluster
        self._context = context
        self.networks = Index[str, JsonObject](lambda name, _: [name])
        self.generated = {kind: Index[str, JsonObject](_network_of) for kind in COLLECTIONS}
        """For each kind, the generated objects by their Network."""
        self.claims = Index[str, Claim](lambda _, claim: {device.device_class for device in claim.devices})
        self.offers = Index[str, Slice](lambda _, published: {offer.entry for offer in published.offers})
        """The slices by the entries of their devices."""
        self._slices = Index[str, Slice](lambda _, published: [published.node])
        self.pools = Index[str, PoolInUse](lambda name, _: [name])
        """All valid AddressPools, also those that are hand-written."""
        self._spans_on_vlans = SpanIndex()
        self.pools.listeners.append(self._pool_changed)
        self.service_ranges = Index[None, tuple[_services.Subnet, ...]](lambda *_: [None])
        """The ranges of each ServiceCIDR, under the key None."""
        self.services = Informer(
            cluster,
            _SERVICE_CIDRS,
            transform=_services.ranges_in,
            indexes=[self.service_ranges],
            tolerate={HTTPStatus.NOT_FOUND, HTTPStatus.FORBIDDEN},
            optional=True,
        )
        """Networks do not wait for it, because a cluster may lack that API."""
        self.reports = Index[None, NodeCauses](lambda *_: [None])
        """All NodeReports, under the key None."""
        self.conflicts = Index[str, NodeCauses](lambda _, report: report.conflicts)
        """The NodeReports by the entries and fragments that have lost a conflict there."""
        self.nodes = Index[None, Node](lambda *_: [None])
        """All Nodes, under the key None. Networks are served without them too."""

        driver, dra = context.driver_name, f"/apis/{DRA_VERSION}"
        self.own: list[Informer[Any]] = [self._informer(NETWORKS, compact, self.networks)]
        """The informers of Networks and of generated objects."""
        for kind, path in COLLECTIONS.items():
            labelled = api_path(path, labels={DRIVER_LABEL: driver})
            # The items of a list lack their kind, which a write needs.
            head = {"apiVersion": DRA_VERSION if kind == "DeviceClass" else API_VERSION, "kind": kind}
            self.own.append(self._informer(labelled, partial(_with_head, head), self.generated[kind]))
        slices = api_path(f"{dra}/resourceslices", fields={"spec.driver": driver})
        self.costly: list[Informer[Any]] = [
            self._informer(f"{dra}/resourceclaims", self._claim, self.claims),
            self._informer(slices, _slice, self.offers, self._slices),
            self._informer(COLLECTIONS["AddressPool"], PoolInUse.of, self.pools),
            self.services,
            Informer(
                cluster,
                "/api/v1/nodes",
                transform=_node,
                indexes=[self.nodes],
                tolerate={HTTPStatus.FORBIDDEN},
                optional=True,
            ),
            self._informer(_REPORTS, partial(NodeCauses.of, driver=driver), self.reports, self.conflicts),
        ]
        """The informers whose collections grow with the cluster."""

    def has_work(self) -> bool:
        """Return whether there is a Network or a generated object."""
        return any(informer.snapshot() for informer in self.own)

    def stored(self, network: str) -> Stored:
        """Return a Network's generated objects."""
        bodies = (body for index in self.generated.values() for body in index.get(network))
        return Stored(network, by_key(*bodies))

    def footprint(self, name: str) -> Footprint | None:
        """Return the addresses of a stored pool, or None if there is no valid one."""
        pool = self.pools.first(name)
        return pool.footprint if pool else None

    def assignment(self, name: str) -> Assignment | None:
        """Return the addresses and the wire of a Network's stored pool."""
        pool = self.pools.first(name)
        return pool.assignment if pool else None

    def rivals(self, assignment: Assignment | None) -> set[str]:
        """Return the Networks whose stored pools may assign one of these addresses on the same wire."""
        if assignment is None:
            return set()
        return assignment.rivals(filter(None, map(self.assignment, self._spans_on_vlans.near(assignment.on_vlan()))))

    def find(self, kind: str, name: str) -> JsonObject | None:
        """Read an object that may lack the label, or return None if there is none. Raises ``DragomanError``."""
        try:
            return self._cluster.get(api_path(COLLECTIONS[kind], name))
        except ApiRefused as error:
            if error.status != HTTPStatus.NOT_FOUND:
                raise
        return None

    def users(self, network: str, fragment: JsonObject) -> list[Claim]:
        """Return the Network's claims that may have a device of one of its fragments, with its VLAN."""
        names, vlan = entry_names(fragment), FragmentAnnotations(fragment).vlan

        def published(node: str) -> list[Mapping[str, str]]:
            return [part.entries_by_device for part in self._slices.get(node)]

        def is_user(device: ClaimedDevice) -> bool:
            has_vlan = vlan in (0, device.vlan)
            return device.device_class == network and has_vlan and device.may_be_of(names, published)

        return [claim for claim in self.claims.get(network) if any(map(is_user, claim.devices))]

    def _pool_changed(self, name: str) -> None:
        assignment = self.assignment(name)
        self._spans_on_vlans.set(name, assignment.on_vlan() if assignment else None)

    def _informer[T](self, path: str, read: Callable[[JsonObject], T | None], *indexes: Index[Any, T]) -> Informer[T]:
        return Informer(
            self._cluster,
            path,
            transform=read,
            indexes=indexes,
            tolerate={HTTPStatus.NOT_FOUND, HTTPStatus.FORBIDDEN},
            on_refusal=lambda error: self._context.logger.info("Networks wait for a CRD or a right: %s", error),
        )

    def _claim(self, body: JsonObject) -> Claim | None:
        devices = ClaimedDevice.all_in(body, self._context.driver_name)
        if not devices:
            return None
        created = sys.intern(body["metadata"]["creationTimestamp"])
        return Claim(devices=devices, created=created, node=devices[0].node)


def _with_head(head: JsonObject, body: JsonObject) -> JsonObject:
    return compact(head | body)


def _node(body: JsonObject) -> Node:
    labels = {sys.intern(key): sys.intern(value) for key, value in object_at(body, "metadata", "labels").items()}
    state = NodeState.of(body)
    return Node(name=sys.intern(state.name), labels=labels, is_ready=state.ready in ("True", ""), is_down=state.is_down)


def _slice(body: JsonObject) -> Slice:
    node = sys.intern(text_at(body, "spec", "nodeName"))
    return Slice(node=node, offers=Offer.all_in(body), entries_by_device=entries_by_device(body))


def _network_of(_name: str, body: JsonObject) -> list[str]:
    network = GeneratedAnnotations(body).network
    return [network] if network else []
