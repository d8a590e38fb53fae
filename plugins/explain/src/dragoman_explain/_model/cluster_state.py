"""The cluster as the scheduler sees it: the store's JSON objects, decoded into the allocator's types and indexed.

The *store* has the objects that ``dragoman explain`` has read from a cluster or from files. A *subject* is a pod, claim
or template that the user asks about. The state is not constant: a subject that fits takes its devices in it, so that
the next subject finds them in use.
"""

from collections import defaultdict
from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, field
from datetime import datetime
from functools import cached_property
from typing import Final

from dragoman_allocator.accounting import complete
from dragoman_allocator.accounting.extended import ExtendedClasses
from dragoman_allocator.allocation import Allocator
from dragoman_allocator.cel import Environment
from dragoman_allocator.conversion import check_device_shape
from dragoman_allocator.decode import decode
from dragoman_allocator.errors import InvalidInput
from dragoman_allocator.eviction import Taints
from dragoman_allocator.features import Features
from dragoman_allocator.objects import (
    AllocationResult,
    DeviceClass,
    DeviceResult,
    DeviceTaintRule,
    Metadata,
    Node,
    Pod,
    ResourceClaim,
    ResourceClaimTemplate,
    ResourceSlice,
    Struct,
)
from dragoman_allocator.objects.claims import ConsumerReference
from dragoman_allocator.pool_status.consumers import ConsumerState, consumer_state
from dragoman_allocator.reasons import Explainer
from dragoman_explain._model.pods import Event, PodDetails, PriorityClass
from dragoman_explain._model.report import Report
from dragoman_explain._model.store import Key, Store, Unusable
from dragoman_kit.nodes import NodeState

ADMIN_LABEL = "resource.kubernetes.io/admin-access"
FINISHED: Final = ("Succeeded", "Failed")
"""Phases of pods that no longer need their claims."""


class _Named(Struct):
    """An object of which only metadata matters."""

    metadata: Metadata = Metadata()


@dataclass(frozen=True)
class ClusterState:
    """The decoded objects, and the allocator that works on them."""

    store: Store
    features: Features
    """The Kubernetes release whose rules apply, and its feature gates."""
    now: datetime
    slices: list[ResourceSlice]
    classes: list[DeviceClass]
    rules: list[DeviceTaintRule]
    claims: dict[Key, ResourceClaim]
    templates: Mapping[Key, ResourceClaimTemplate]
    pods: Mapping[Key, Pod]
    nodes: list[Node]
    admin: Mapping[str, bool]
    """Whether each known namespace allows admin access."""
    extended: ExtendedClasses
    """The classes that provide extended resources to pods."""
    planned: dict[str, Report] = field(default_factory=dict)
    """For each claim that was allocated only in this run, the report of the subject that took it."""
    _explainers: dict[tuple[bool, int | None], Explainer] = field(default_factory=dict)

    @classmethod
    def of(cls, store: Store, features: Features, now: datetime) -> ClusterState:
        """Decode the store's objects. Raises ``Unusable``, naming the manifest."""
        slices = list(_read(store, ResourceSlice).values())
        rules = list(_read(store, DeviceTaintRule).values())
        claims = _read(store, ResourceClaim)
        classes = list(_read(store, DeviceClass).values())
        _check_times(slices, rules, claims)

        return cls(
            store=store,
            features=features,
            now=now,
            slices=slices,
            classes=classes,
            rules=rules,
            claims=claims,
            templates=_read(store, ResourceClaimTemplate),
            pods={key: complete(pod) for key, pod in _read(store, Pod).items()},
            nodes=list(_read(store, Node).values()) or _nodes_of(slices),
            admin={
                key.name: (namespace.metadata.labels or {}).get(ADMIN_LABEL) == "true"
                for key, namespace in _read(store, _Named, "Namespace").items()
            },
            extended=ExtendedClasses(classes if features.on("DRAExtendedResource") else ()),
        )

    @cached_property
    def is_sandbox(self) -> bool:
        """``Store.is_sandbox``, cached because that looks at every object."""
        return self.store.is_sandbox

    @cached_property
    def allocator(self) -> Allocator:
        """The allocator that all subjects share."""
        return Allocator(self.slices, self.classes, self.rules, self.claims.values(), self.features)

    @cached_property
    def idle_allocator(self) -> Allocator:
        """An allocator for which every device is free."""
        return Allocator(self.slices, self.classes, self.rules, (), self.features)

    @cached_property
    def device_count(self) -> int:
        """The number of devices, each counted once for every node that can use it."""
        return sum(
            len(slice_.spec.devices or ()) * (1 if slice_.spec.node_name else len(self.nodes)) for slice_ in self.slices
        )

    @cached_property
    def drivers(self) -> frozenset[str]:
        """The drivers that publish slices."""
        return frozenset(slice_.spec.driver for slice_ in self.slices)

    @cached_property
    def taints(self) -> Taints:
        """The taints that evict pods."""
        if not self.features.on("DRADeviceTaints"):
            return Taints((), ())
        return Taints(self.slices, self.rules if self.features.on("DRADeviceTaintRules") else (), self.features)

    @cached_property
    def cel(self) -> Environment:
        """Evaluates selectors as this release does."""
        return Environment(self.features)

    @cached_property
    def running(self) -> defaultdict[str, list[Pod]]:
        """Pods that have not finished, by node."""
        return _grouped((pod.spec.node_name, pod) for pod in self.pods.values() if pod.status.phase not in FINISHED)

    @cached_property
    def priorities(self) -> Mapping[str, int]:
        """Values of priority classes by name; the empty name has the global default."""
        classes = _read(self.store, PriorityClass)
        default = min((class_.value for class_ in classes.values() if class_.global_default), default=0)
        return {"": default} | {key.name: class_.value for key, class_ in classes.items()}

    def explainer(self, nearest: int | None, *, idle: bool = False) -> Explainer:
        """Return the shared explainer of ``allocator`` or ``idle_allocator``. Raises ``InvalidInput``."""
        if (idle, nearest) not in self._explainers:
            allocator, claims = (self.idle_allocator, []) if idle else (self.allocator, list(self.claims.values()))
            explainer = Explainer(allocator, self.slices, self.rules, claims, self.features, nearest=nearest)
            self._explainers[idle, nearest] = explainer
        return self._explainers[idle, nearest]

    def assume(self, claim: ResourceClaim, allocation: AllocationResult) -> None:
        """Count the devices of a claim that has just got this allocation as in use. Raises ``InvalidInput``."""
        self.claims[Key("ResourceClaim", claim.metadata.namespace, claim.metadata.name)] = claim
        self.allocator.assume(claim, allocation)
        for (idle, _), explainer in self._explainers.items():
            if not idle:
                explainer.assume(claim)

    def claim(self, name: str) -> ResourceClaim:
        """Return the claim ``namespace/name``."""
        return self.claims[Key("ResourceClaim", *name.split("/", 1))]

    def node(self, name: str) -> Node:
        """Return a node, with nothing but its name if it was not given."""
        return self._nodes.get(name) or Node(metadata=Metadata(name=name))

    def down_node(self, name: str) -> NodeState | None:
        """Return the state of a node that is known to be down."""
        manifest = self.store.objects.get(Key("Node", "", name))
        state = NodeState.of(manifest.body) if manifest else None
        return state if state and state.is_down else None

    def details(self, pod: Key) -> PodDetails:
        """Return the parts of a pod that the allocator does not read. Raises ``Unusable``."""
        return _decode(self.store, pod, PodDetails, uid="")

    def events_of(self, pod: PodDetails) -> list[Event]:
        """Return the events of a pod, oldest first, without those of an earlier pod of that name."""
        events = self._events.get(Key("Pod", pod.metadata.namespace, pod.metadata.name), ())
        uid = pod.metadata.uid  # empty for a pod from a hand-written file
        own_events = [event for event in events if not uid or event.subject.uid in ("", uid)]
        return sorted(own_events, key=lambda event: event.last_seen)

    def pool_of(self, result: DeviceResult) -> Sequence[ResourceSlice]:
        """Return the slices of a device's pool."""
        return self._pools.get((result.driver, result.pool), ())

    def slices_of(self, result: DeviceResult) -> list[ResourceSlice]:
        """Return the slices that publish a device."""
        pool = self.pool_of(result)
        return [slice_ for slice_ in pool if any(device.name == result.device for device in slice_.spec.devices or ())]

    def consumers(self, claim: ResourceClaim) -> list[tuple[ConsumerReference, ConsumerState | None]]:
        """Return a claim's reservations, each with the state of its pod if that is known."""
        return [
            (consumer, self._state(claim.metadata.namespace, consumer)) for consumer in claim.status.reserved_for or ()
        ]

    def _state(self, namespace: str, consumer: ConsumerReference) -> ConsumerState | None:
        key = Key("Pod", namespace, consumer.name)
        if consumer.resource != "pods" or not self.store.knows_pod(key):
            return None
        pod = _decode(self.store, key, Pod, uid="") if key in self.store.objects else None
        return consumer_state(consumer, pod)

    @cached_property
    def _nodes(self) -> Mapping[str, Node]:
        return {node.metadata.name: node for node in self.nodes}

    @cached_property
    def _pools(self) -> Mapping[tuple[str, str], list[ResourceSlice]]:
        return _grouped(((slice_.spec.driver, slice_.spec.pool.name), slice_) for slice_ in self.slices)

    @cached_property
    def _events(self) -> Mapping[Key, list[Event]]:
        events = _read(self.store, Event).items()
        return _grouped((Key(event.subject.kind, key.namespace, event.subject.name), event) for key, event in events)


def _grouped[K, T: Struct](pairs: Iterable[tuple[K, T]]) -> defaultdict[K, list[T]]:
    groups = defaultdict(list)
    for key, value in pairs:
        groups[key].append(value)
    return groups


def _read[T: Struct](store: Store, kind: type[T], name: str = "") -> dict[Key, T]:
    """Decode all objects of a kind. ``name`` is the kind's name, if it is not that of the type."""
    # Pods and claims refer to each other by UID. A manifest has none, so its key stands in for it.
    return {key: _decode(store, key, kind, uid=str(key)) for key, _ in store.of_kind(name or kind.__name__)}


def _decode[T: Struct](store: Store, key: Key, kind: type[T], *, uid: str) -> T:
    """Decode one object of the store. ``uid`` is used if the object has none. Raises ``Unusable``."""
    manifest = store.objects[key]
    try:
        if key.kind == "ResourceSlice":
            check_device_shape(manifest.body)
        metadata = {"uid": uid, **manifest.body["metadata"]}
        # The key has settled the kind. It is blanked so that a type of another name, such as PodDetails, accepts it.
        return decode(kind, {**manifest.body, "kind": None, "metadata": metadata})
    except InvalidInput as error:
        raise Unusable(f"{manifest.source}: {key}: {error}") from error


def _nodes_of(slices: Iterable[ResourceSlice]) -> list[Node]:
    """Derive nodes from the slices when no Node is given, or a placeholder if the slices name none."""
    names = {slice_.spec.node_name for slice_ in slices}
    names |= {device.node_name for slice_ in slices for device in slice_.spec.devices or ()}
    return [Node(metadata=Metadata(name=name)) for name in sorted(filter(None, names)) or ["any-node"]]


def _check_times(
    slices: Iterable[ResourceSlice], rules: Iterable[DeviceTaintRule], claims: Mapping[Key, ResourceClaim]
) -> None:
    """Raise ``Unusable`` for a timestamp that is malformed or has no time zone."""
    for where, text in _times(slices, rules, claims):
        try:
            aware = datetime.fromisoformat(text).tzinfo is not None
        except ValueError:
            aware = False
        if not aware:
            raise Unusable(f"{where}: must be a time such as 2026-01-31T12:00:00Z, not {text!r}")


def _times(
    slices: Iterable[ResourceSlice], rules: Iterable[DeviceTaintRule], claims: Mapping[Key, ResourceClaim]
) -> Iterator[tuple[str, str]]:
    """Yield the place and the text of each timestamp of a taint or an allocation."""
    for slice_ in slices:
        for device in slice_.spec.devices or ():
            for taint in device.taints or ():
                if taint.time_added is not None:
                    yield f"ResourceSlice {slice_.metadata.name}, device {device.name}", taint.time_added
    for rule in rules:
        if rule.spec.taint.time_added is not None:
            yield f"DeviceTaintRule {rule.metadata.name}", rule.spec.taint.time_added
    for key, claim in claims.items():
        if claim.status.allocation is not None and claim.status.allocation.allocation_timestamp is not None:
            yield str(key), claim.status.allocation.allocation_timestamp
