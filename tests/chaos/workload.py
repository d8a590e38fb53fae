"""Pod churn on every node, over all kinds of device that need no hardware. It needs ``installation.values``."""

import contextlib
import http
import itertools
import logging
import math
import random
import threading
import time
from collections import Counter
from collections.abc import Iterator, Sequence
from dataclasses import dataclass, replace
from typing import TYPE_CHECKING

from tests.chaos import kernel, rules, traffic
from tests.chaos.checker import NAMESPACE, TIMEOUT
from tests.chaos.loop import Loop
from tests.cluster.harness import objects
from tests.cluster.harness.api import ApiError, Object
from tests.cluster.harness.projects import multus
from tests.cluster.harness.waiting import NotReached, until

if TYPE_CHECKING:
    from tests.cluster.harness.nodes.cluster import Cluster

log = logging.getLogger("chaos")

_POOL, _, _TWICE, STABLE, *_ = rules.NETWORK.subnets(new_prefix=24)
_LINGER = 20.0
"""Seconds that a pod stays after its node may have lost its record, in which its addresses must not be reused."""
_REBUILD = 150.0
"""Seconds in which a node that has lost its state may still lack a claim's record."""
_FAILURES = frozenset(
    {"Failed", "FailedCreatePodSandBox", "FailedPrepare", "FailedPrepareDynamicResources", "DeviceNotAttached"}
)
"""Reasons of the events which show that a pod did not get its device at the first attempt."""


@dataclass(frozen=True)
class Need:
    """One claim. Its address is ``static`` or from the pool of its ``network``; a ``named`` one serves many pods.

    Without a class, the pod asks for the network in Multus's annotation. ``definition`` names another one than the
    workload's own, which the caller creates.
    """

    device_class: str
    network: str = ""
    static: bool = False
    named: bool = False
    definition: str = rules.MULTUS


@dataclass(frozen=True)
class Shape:
    """A kind of pod. A ``resident`` is never deleted, and the container of one that ``restarts`` exits every 8 s.

    A network policy isolates a ``selected`` one.
    """

    name: str
    needs: tuple[Need, ...]
    resident: bool = False
    restarts: bool = False
    selected: bool = False

    @property
    def may_overlap(self) -> bool:
        """Whether a pod may start before its predecessor has ended, which must not have the same static address."""
        return not any(need.static for need in self.needs)


SHAPES = (
    Shape("exclusive", (Need("uplink"),)),
    Shape("named", (Need("shared", named=True),)),
    Shape("borrower", (Need("borrowed", static=True, named=True),)),
    Shape("restarter", (Need("lab", static=True),), restarts=True),
    Shape("double", (Need("borrowed"), Need("shared", static=True))),
    Shape("resident", (Need("uplink"), Need("shared")), resident=True, selected=True),
)
_RED, _BLUE = rules.NAMED_NETWORKS
ON_NETWORKS = (
    Shape("exclusive", (Need("uplink", _RED),)),
    Shape("named", (Need("shared", _BLUE, named=True),)),
    *SHAPES[2:],
    Shape("annotated", (Need("", rules.MULTUS),), selected=True),
)
"""The same with two named networks, and a pod on a Multus network. It needs ``installation.of_a_run``."""


@dataclass
class Slot:
    """One shape on one node. It has one pod at a time, as an ordinal of a StatefulSet has."""

    node: str
    shape: Shape
    serial: int = 1
    highest_serial: int = 1
    """No name is used twice, although a restore of etcd takes ``serial`` back."""
    created: bool = False
    started: bool = False
    condemned: bool = False
    recorded: bool = False
    """Its claims' status shows its links, so that a lost ledger can be rebuilt."""
    expires: float = math.inf
    forced: bool = False
    """Its pod is to be deleted without a grace period."""

    @property
    def name(self) -> str:
        return f"{self.node}-{self.shape.name}"

    @property
    def pod(self) -> str:
        return f"{self.name}-{self.serial}"


class Workload:
    """A context manager that replaces one pod every ``pace`` seconds. ``started`` counts the pods that ran, by node.

    ``abandon``: the probability that a pod is deleted whether or not it has started. ``force``: that it gets no
    grace period. ``forced`` counts those by node, and ``heirs`` has their successors that take a named claim over.
    """

    def __init__(
        self,
        cluster: Cluster,
        *,
        shapes: Sequence[Shape] = SHAPES,
        seed: int = 0,
        pace: float = 2.0,
        abandon: float = 0.0,
        force: float = 0.0,
    ) -> None:
        self.started: Counter[str] = Counter()
        self.forced: Counter[str] = Counter()
        self.heirs: set[str] = set()
        self._state_lost: dict[str, float] = {}
        self._cluster = cluster
        self._api = cluster.connect().within(NAMESPACE)
        self._random = random.Random(seed)
        self._pace, self._abandon, self._force = pace, abandon, force
        self._slots = [Slot(node.name, shape) for shape in shapes for node in cluster.nodes]
        self._churning = self._creating = True
        self._due = 0.0
        self._lock = threading.Lock()
        self._loop = Loop(self._step, 1.0)

    def __enter__(self) -> Workload:
        for manifest in self._manifests():
            self._api.apply(manifest)
        self._loop.__enter__()
        return self

    def __exit__(self, *_: object) -> None:
        with contextlib.closing(self._api):
            self._loop.__exit__()

    def wait_started(self, timeout: float = TIMEOUT) -> None:
        """Wait until every node has started a pod of each shape. Raises ``NotReached``."""
        until(lambda: all(slot.started or slot.serial > 1 for slot in self._slots), "the first pods run", timeout)

    def settle(self, timeout: float = TIMEOUT) -> list[str]:
        """End the churn with one more pod on each node, and return the pods that do not start in time."""
        with self._lock:
            self._churning = False
            for slot in self._slots[: len(self._cluster.nodes)]:
                slot.condemned = slot.started
            for slot in self._slots:
                slot.condemned |= slot.expires < math.inf
        with contextlib.suppress(NotReached):
            until(lambda: not self._waiting(), "all pods have started", timeout)
        return self._waiting()

    def state_lost(self, node: str) -> None:
        """Recreate, after a while, the pods that a node cannot restore. Its operator is told to."""
        with self._lock:
            self._state_lost[node] = time.monotonic()
            for slot in self._slots:
                if slot.node == node and slot.created and not slot.recorded:
                    log.info("pod %s may be left without a record", slot.pod)
                    slot.expires = min(slot.expires, time.monotonic() + _LINGER)

    @contextlib.contextmanager
    def going_back(self, scheduled: set[str]) -> Iterator[None]:
        """Pause for a restore of etcd, then go on with the pods of the backup. Those not ``scheduled`` are deleted."""
        with self._lock:
            yield
            pods = until(lambda: [self._api.list("Pod")], "the pods are listed")[0]
            serials = dict(pod["metadata"]["name"].rsplit("-", 1) for pod in pods)
            for slot in self._slots:
                if slot.name in serials:
                    slot.serial = int(serials[slot.name])
                    slot.condemned = slot.pod not in scheduled

    def start_last_pod(self, node: str) -> None:
        """After ``drain``, start one pod with a pooled address that stays. Raises ``NotReached``."""
        slot = replace(next(each for each in self._slots if each.node == node and each.shape.resident), serial=0)
        with self._lock:
            self._create(slot)
        until(lambda: _has_started(self._cluster.api.within(NAMESPACE).get("Pod", slot.pod)), "it runs", TIMEOUT)

    def drain(self) -> None:
        """Start to delete all pods. ``Checker.check_clean`` waits for the result."""
        with self._lock:
            self._churning = self._creating = False
            for slot in self._slots:
                slot.condemned = True

    def failures(self) -> list[str]:
        """Return every failed attempt to give a pod its devices, and the pods that wait. Call ``settle`` first."""
        with self._lock:
            events = self._api.list("Event", fieldSelector="involvedObject.kind=Pod,type=Warning")
            wanted = {slot.pod for slot in self._slots if not slot.condemned}

        def is_cancelled(event: Object) -> bool:
            """Since 1.38, the kubelet cancels the start of a pod that is deleted."""
            return event["involvedObject"]["name"] not in wanted and "context canceled" in event.get("message", "")

        failed = [each for each in events if each["reason"] in _FAILURES and not is_cancelled(each)]
        messages = [f"{each['involvedObject']['name']}: {each['reason']}: {each.get('message')}" for each in failed]
        return messages + [f"{pod}: has not started" for pod in self._waiting()]

    def _waiting(self) -> list[str]:
        return [slot.pod for slot in self._slots if self._creating and (slot.condemned or not slot.started)]

    def _step(self) -> None:
        with self._lock:
            try:
                pods = {pod["metadata"]["name"]: pod for pod in self._api.list("Pod")}
                recorded = _attachments(self._api.list("ResourceClaim"))
                self._choose()
                for slot in self._slots:
                    slot.recorded = recorded[slot.pod] == len(slot.shape.needs)
                    self._advance(slot, pods.get(slot.pod))
            except (OSError, ApiError) as error:  # an API server that starts refuses requests, too
                log.debug("workload: %s", error)

    def _choose(self) -> None:
        if not self._churning or time.monotonic() < self._due:
            return
        self._due = max(self._due + self._pace, time.monotonic())
        anyway = self._random.random() < self._abandon
        free = [slot for slot in self._slots if slot.created and not slot.condemned and not slot.shape.resident]
        if candidates := [slot for slot in free if slot.started or anyway]:
            slot = self._random.choice(candidates)
            slot.condemned = True
            slot.forced = slot.shape.may_overlap and self._random.random() < self._force

    def _advance(self, slot: Slot, pod: Object | None) -> None:
        if pod is None:
            if slot.created:
                slot.serial = slot.highest_serial = slot.highest_serial + 1
                slot.created = slot.started = slot.condemned = False
                slot.expires = math.inf
                if slot.forced:
                    self._follow_forced(slot)
            if self._creating:
                self._create(slot)
            return
        slot.created = True
        if not slot.started and _has_started(pod):
            slot.started = True
            self.started[slot.node] += 1
            log.debug("pod %s has started", slot.pod)
        slot.condemned |= pod["status"]["phase"] == "Failed" or not self._creating or time.monotonic() > slot.expires
        if slot.condemned and "deletionTimestamp" not in pod["metadata"]:
            log.debug("deleting pod %s%s", slot.pod, " without a grace period" * slot.forced)
            self._api.delete("Pod", slot.pod, grace=0 if slot.forced else None)

    def _follow_forced(self, slot: Slot) -> None:
        slot.forced = False
        self.forced[slot.node] += 1
        if any(need.named for need in slot.shape.needs):
            self.heirs.add(slot.pod)
            # The deletion has cleared the status from which the node would have restored the claim.
            if time.monotonic() < self._state_lost.get(slot.node, -math.inf) + _REBUILD:
                slot.expires = time.monotonic() + _LINGER

    def _create(self, slot: Slot) -> None:
        # A request whose answer was lost is repeated with the same name, so a slot never has two pods.
        try:
            self._api.create(_pod(slot))
        except ApiError as error:
            if error.code != http.HTTPStatus.CONFLICT:
                raise
        slot.created = True

    def _manifests(self) -> Iterator[Object]:
        yield {"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": NAMESPACE}}
        yield {"apiVersion": "v1", "kind": "ServiceAccount", "metadata": {"name": "default"}}
        # Small, so that an address which was wrongly freed is soon assigned again.
        yield address_pool(NAMESPACE, next(_POOL.subnets(new_prefix=26)), exclude=[traffic.SWITCH])
        for network in sorted({need.network for slot in self._slots for need in slot.shape.needs} - {""}):
            if network == rules.MULTUS:
                yield multus.definition(network, traffic.DEFINITION)
            else:
                # These networks have the same addresses, and only pretend to be on different wires.
                yield address_pool(network, next(_TWICE.subnets(new_prefix=28)), network=network, detectConflicts=False)
        hosts = rules.STATIC.hosts()
        for slot in self._slots:
            for link, need in _claimed(slot.shape).items():
                pooled = {"addressFrom": {"pool": need.network or NAMESPACE}}
                source = {"addresses": [f"{next(hosts)}/24"]} if need.static else pooled
                config = [objects.config({"podIfName": link, "mtu": 1400} | source)]
                make = objects.claim if need.named else objects.template
                yield make(f"{slot.name}-{link}", objects.request("net", need.device_class), config=config)


def address_pool(name: str, cidr: object, *, exclude: Sequence[str] = (), **spec: object) -> Object:
    """Return an AddressPool with one range."""
    only_range = {"cidr": str(cidr), **({"exclude": list(exclude)} if exclude else {})}
    pool = {"metadata": {"name": name}, "spec": {"ranges": [only_range], **spec}}
    return {"apiVersion": "dragoman.dev/v1alpha1", "kind": "AddressPool"} | pool


def _attachments(claims: Sequence[Object]) -> Counter[str]:
    """Count, by pod, the devices that claims report as attached."""
    entries = (entry for claim in claims for entry in claim.get("status", {}).get("devices", ()))
    return Counter(entry.get("data", {}).get("attachment", {}).get("podName") for entry in entries)


def _links(shape: Shape) -> list[tuple[str, Need]]:
    return [(need.network or f"net{number}", need) for number, need in zip(itertools.count(1), shape.needs)]


def _claimed(shape: Shape) -> dict[str, Need]:
    return {link: need for link, need in _links(shape) if need.device_class}


def _pod(slot: Slot) -> Object:
    links, claimed = dict(_links(slot.shape)), _claimed(slot.shape)
    claims = [
        (objects.of_claim if need.named else objects.of_template)(f"{slot.name}-{link}", link)
        for link, need in claimed.items()
    ]
    record = 'echo "$CHAOS_POD|$CHAOS_LINKS|" /sys/class/net/* >> /record/starts'
    then = "trap 'exit 0' TERM; sleep 8 & wait" if slot.shape.restarts else objects.FOREVER
    container = objects.container("app", *claimed, script=f"{record}; {then}") | {
        "env": [{"name": "CHAOS_POD", "value": slot.pod}, {"name": "CHAOS_LINKS", "value": " ".join(links)}],
        "volumeMounts": [{"name": "record", "mountPath": "/record"}],
    }
    volume = {"name": "record", "hostPath": {"path": kernel.STARTS, "type": "DirectoryOrCreate"}}
    selector = {"kubernetes.io/hostname": slot.node}
    labels = traffic.SELECTED if slot.shape.selected else {}
    pod = objects.pod(slot.pod, *claims, containers=[container], labels=labels, volumes=[volume], nodeSelector=selector)
    if rules.MULTUS in links:
        pod["metadata"]["annotations"] = {multus.NETWORKS: f"{links[rules.MULTUS].definition}@{rules.MULTUS}"}
    return pod


def _has_started(pod: Object) -> bool:
    statuses = pod["status"].get("containerStatuses", ())
    ended = [state.get("terminated", {}) for each in statuses for state in (each["state"], each.get("lastState", {}))]
    return any("running" in each["state"] for each in statuses) or any(each.get("exitCode") == 0 for each in ended)
