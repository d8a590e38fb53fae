"""Loads the policies, pods, claims and other objects from which ``dragoman policy check`` decides a connection.

They come from a cluster or from files. ``for_bundle`` collects the same objects for the support bundle.

A policy names a *network* either as ``namespace/name`` of a Multus definition, or by a Network or DeviceClass. It
selects its peers with a *query*. The controller publishes their addresses in PeerSet objects, of which one query can
have several, its *shards*.
"""

from collections.abc import Collection, Iterable, Iterator, Sequence
from contextlib import suppress
from dataclasses import dataclass, field
from pathlib import Path
from typing import Final

from dragoman_hookspecs import ApiRefused, Cluster, JsonObject, ObjectKind
from dragoman_kit.claims import ReportedDevice, reported_devices
from dragoman_kit.commands import kinds, manifests
from dragoman_kit.commands.reader import CompactReader, Forbidden
from dragoman_policy import _pods, _policy
from dragoman_policy._classes import read_class
from dragoman_policy._devices import read_devices
from dragoman_policy._names import KIND, is_definition, is_network_object, network_object
from dragoman_policy._peers import DRIVER_LABEL, Answer, Shard, read_shard
from dragoman_policy._topology import Topology

_NAMESPACES: Final = ObjectKind("v1", "Namespace", "namespaces")
_PEER_SETS: Final = ObjectKind("dragoman.dev/v1alpha1", "PeerSet", "peersets")
_KINDS: Final = (
    KIND,
    "Pod",
    "ResourceClaim",
    "DeviceClass",
    kinds.NETWORK_DEFINITIONS.kind,
    "Namespace",
    "PeerSet",
    kinds.NETWORKS.kind,
)


@dataclass(slots=True, kw_only=True)
class Objects:
    """What is known of a cluster's policies and pods. A tenant or a dump may have only a part of it."""

    driver: str
    source: str
    """Where the objects are from, for messages: "the cluster" or "the dump"."""
    topology: Topology = field(default_factory=Topology)
    """The index of the pods' links and addresses."""
    policies: list[_policy.Policy] = field(default_factory=list)
    pods: dict[str, str] = field(default_factory=dict)
    """Every pod by ``namespace/name``, with the reason to show in case it has no extra link."""
    namespaces: set[str] = field(default_factory=set)
    """The namespaces whose labels are known."""
    shards: list[Shard] | None = None
    """The PeerSets, or None if they are not known."""
    scope: Collection[str] = ()
    """The only namespaces that could be read. Empty if all could."""
    links: dict[tuple[str, str], ReportedDevice] = field(default_factory=dict)
    """The reported devices, by pod UID and interface."""
    networks: set[str] = field(default_factory=set)
    """The networks that are known to exist."""
    networks_listed: set[str] = field(default_factory=set)
    """The namespaces for which ``networks`` is complete. The empty name stands for the DeviceClasses."""
    has_network_objects: bool = False
    """Whether the Networks are known. If not, the DeviceClasses still show the valid ones."""

    def add(self, body: JsonObject) -> None:
        """Add an object of one of the known kinds. It must have the metadata that the API server guarantees."""
        metadata = body["metadata"]
        key = f"{metadata.get('namespace')}/{metadata['name']}"
        match body["kind"]:
            case "Pod":
                pod = _pods.read_pod(body)
                self.topology.set_pod(key, pod)
                self.pods[key] = self._why_no_endpoint(body, pod)
            case "ResourceClaim":
                self.topology.set_claim(key, read_devices(body, self.driver))
                self.links |= {(link.pod_uid, link.interface): link for link in reported_devices(body, self.driver)}
            case "Namespace":
                self.topology.set_namespace(metadata["name"], metadata.get("labels") or {})
                self.namespaces.add(metadata["name"])
            case "DeviceClass":
                self.networks |= read_class(body, self.driver)
                self.networks_listed.add("")
            case kinds.NETWORK_DEFINITIONS.kind:
                self.networks.add(key)
                self.networks_listed.add(metadata["namespace"])
            case kinds.NETWORKS.kind:
                if body.get("apiVersion") == kinds.NETWORKS.api_version:  # other projects have such a kind too
                    self.networks.add(network_object(metadata["name"]))
            case "PeerSet":
                shard = read_shard(body)
                if shard and metadata["labels"][DRIVER_LABEL] == self.driver:
                    self.shards = self.shards or []
                    self.shards.append(shard)
            case _:
                self.policies.append(_policy.read_policy(body))

    def may_exist(self, network: str) -> bool:
        """Return False only for a network that is known to be missing."""
        if self.has_network_objects and is_network_object(network):
            return network in self.networks
        namespace = network.rpartition("/")[0]  # "" for a DeviceClass or a Network
        return network in self.networks or namespace not in self.networks_listed

    def published(self, query: str) -> Answer:
        """Return the peers' addresses for the query with this id, as the nodes see them in the PeerSets."""
        shards = [shard for shard in self.shards or () if shard.query == query]
        is_complete = any(shard.index == 0 for shard in shards)  # the controller writes shard 0 last
        return Answer.joined(shard.answer for shard in shards) if is_complete else Answer()

    def _why_no_endpoint(self, body: JsonObject, pod: _pods.PodInfo | None) -> str:
        """Return the end of the sentence "pod NAME ...", for the case that the pod turns out to have no extra link."""
        phase = (body.get("status") or {}).get("phase")
        if phase in ("Succeeded", "Failed"):
            return "has ended"
        if phase in (None, "Pending"):
            return "has no extra link yet; 'dragoman explain' shows what a pod waits for"
        if pod:
            return f"has no link of {self.driver} in {self.source}, according to the status of its ResourceClaims"
        return "has no extra network, and MultiNetworkPolicy does not apply to eth0"


def from_files(files: Sequence[Path], driver: str, namespace: str) -> Objects:
    """Read manifests; ``namespace`` is that of objects that name none. Raises ``Unreadable``."""
    objects = Objects(driver=driver, source="the dump")
    seen = set()
    documents = manifests.unique(manifests.read(files, _KINDS), namespace)
    for document in documents:
        kind = str(document.body.get("kind", "documents without a kind"))
        seen.add(kind)
        if kind in _KINDS:
            try:
                objects.add(document.body | {"metadata": _metadata(document.body["metadata"], namespace)})
            except (KeyError, TypeError, AttributeError, ValueError) as error:
                where = f"{document.source}: {manifests.title(document.body)}"
                raise manifests.Unreadable(f"{where} is malformed; give it as kubectl get -o yaml writes it") from error

    # Without this, a dump that lacks the policies would look like an open network.
    for kind in (KIND, "Pod"):
        if kind not in seen:
            raise manifests.none_of(files, [kind], seen)
    manifests.note_unused(document for document in documents if document.body.get("kind") not in _KINDS)
    return objects


def _metadata(metadata: JsonObject, namespace: str) -> JsonObject:
    """Return a manifest's metadata as the API server would have it: with a namespace, and with text as values."""
    labels = {key: str(value) for key, value in (metadata.get("labels") or {}).items()}
    return metadata | {
        "name": str(metadata["name"]),
        "namespace": str(metadata.get("namespace") or namespace),
        "labels": labels,
    }


def from_cluster(cluster: Cluster, driver: str, namespaces: Collection[str]) -> Objects:
    """Read the objects of all namespaces, or only of these if the user may not. Raises ``DragomanError``."""
    reader = CompactReader(cluster)
    objects = Objects(driver=driver, source="the cluster")
    for kind in (kinds.NETWORK_POLICIES, kinds.PODS, kinds.RESOURCE_CLAIMS):
        if (bodies := reader.list(kind)) is None:
            bodies = list(_in_namespaces(reader, kind, namespaces))
            objects.scope = namespaces
        for body in bodies:
            objects.add(body)

    for body in reader.list(_NAMESPACES) or _own_namespaces(reader, namespaces):
        objects.add(body)
    if (peer_sets := reader.list(_PEER_SETS)) is not None:
        objects.shards = []
        for body in peer_sets:
            objects.add(body)
    _add_networks(reader, objects, namespaces)
    return objects


def _add_networks(reader: CompactReader, objects: Objects, namespaces: Collection[str]) -> None:
    """Add the classes, Networks and definitions. A user who may not list them still gets a verdict."""
    # The namespaces of the definitions that policies name.
    named = {name.partition("/")[0] for policy in objects.policies for name in filter(is_definition, policy.networks)}

    def add(kind: ObjectKind, covered: Iterable[str], namespace: str = "") -> bool:
        """List a kind, and note the namespaces ``covered`` as complete. Return whether the user may list it."""
        if (bodies := reader.list(kind, namespace)) is not None:
            objects.networks_listed.update(covered)
            for body in bodies:
                objects.add(body)
        return bodies is not None

    add(kinds.DEVICE_CLASSES, [""])
    objects.has_network_objects = add(kinds.NETWORKS, [])
    # A user who may not list the definitions of all namespaces may still list those of the pods in question.
    if named and not add(kinds.NETWORK_DEFINITIONS, named):
        for namespace in named.intersection(namespaces):
            add(kinds.NETWORK_DEFINITIONS, [namespace], namespace)


def for_bundle(cluster: Cluster, driver: str) -> list[JsonObject]:
    """Return the parts of the objects that ``from_files`` reads, or nothing without a policy."""
    reader = CompactReader(cluster)
    if not (policies := reader.require(kinds.NETWORK_POLICIES)):
        return []

    pods = [pod for pod in reader.require(kinds.PODS) if _pods.read_pod(pod)]
    claims = [claim for claim in reader.require(kinds.RESOURCE_CLAIMS) if read_devices(claim, driver)]
    return [
        *(_header(policy) | _policy.trimmed(policy) for policy in policies),
        *(_header(peer_set, "spec") for peer_set in reader.require(_PEER_SETS)),
        *(_header(namespace) for namespace in reader.require(_NAMESPACES)),
        *(_header(pod) | _pods.trimmed(pod) for pod in pods),
        *(_header(claim, "spec", "status") for claim in claims),
    ]


def _header(body: JsonObject, *keys: str) -> JsonObject:
    """Return what identifies an object, its labels, and these top-level keys."""
    metadata = {key: value for key, value in body["metadata"].items() if key in ("namespace", "name", "uid", "labels")}
    return {key: body.get(key) for key in ("apiVersion", "kind", *keys)} | {"metadata": metadata}


def _in_namespaces(reader: CompactReader, kind: ObjectKind, namespaces: Iterable[str]) -> Iterator[JsonObject]:
    for namespace in namespaces:
        try:
            yield from reader.require(kind, namespace)
        except Forbidden as error:
            advice = "ask for that right, or use -f with a dump from your administrator"
            message = f"you may not list {kind.plural} in namespace {namespace}; {advice}"
            raise ApiRefused(message, status=error.status) from error


def _own_namespaces(reader: CompactReader, names: Iterable[str]) -> Iterator[JsonObject]:
    for name in names:
        with suppress(Forbidden):  # its labels are then unknown
            if body := reader.get(_NAMESPACES, name):
                yield body
