"""Starts the probe pods of ``dragoman connectivity``, tells them what to measure, and collects their replies.

Everything goes through the API server: an order is an annotation of the pod, and a reply is the last line of its log.

A *probe* is the test pod on one node. A *round* is one set of orders with their replies. Both carry the round's number,
so that an old line in the log is not taken for the reply. A Job owns all objects, so deleting it removes them.
"""

import contextlib
import time
from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from concurrent.futures import ThreadPoolExecutor
from dataclasses import dataclass, replace
from typing import Final

import msgspec

from dragoman_connectivity import _pod_status
from dragoman_connectivity._api import JOBS, MissingRight, Resource
from dragoman_connectivity._labels import CILIUM, HOLDERS
from dragoman_connectivity._messages import Order, Reply
from dragoman_connectivity._model import Node, grouped
from dragoman_connectivity._objects import CONTAINER, ORDER, Objects
from dragoman_connectivity._words import listed
from dragoman_hookspecs import ApiRefused, Cluster, DragomanError, JsonObject, ObjectKind
from dragoman_kit.commands.kinds import CLAIM_TEMPLATES, EVENTS, PODS, RESOURCE_CLAIMS
from dragoman_kit.commands.terminal import status_line

_REQUESTS_AT_ONCE: Final = 8
_UNSCHEDULABLE_SECONDS: Final = 30
"""How long an unschedulable probe is awaited: long enough for the pods of an earlier test to release their devices."""
_EVENT_SECONDS: Final = 4
"""The time between reads of the events of probes that do not start."""
_REPLY_SECONDS: Final = 120
"""How long a reply is awaited. The kubelet usually updates a downward API volume at once, but at worst after 90 s."""


@dataclass(frozen=True, slots=True)
class Attachment:
    """The device that a probe got, and its name in the pod."""

    device: str
    interface: str


@dataclass(frozen=True, slots=True)
class AgentReport:
    """What a node's agent has found for its probe: the annotations ``HOLDERS`` and ``CILIUM`` of its event."""

    holders: Mapping[str, tuple[str, ...]]
    """The MACs that answered when the agent asked who has an address, by that address."""
    cilium_links: Mapping[str, int]
    """The host links that have Cilium's programs, each with the VLAN on it, or 0."""

    @classmethod
    def of(cls, event: JsonObject) -> AgentReport:
        """Read the report from its event. Raises ``KeyError`` or ``msgspec.DecodeError``."""
        annotations = event["metadata"]["annotations"]
        holders = msgspec.json.decode(annotations[HOLDERS], type=dict[str, tuple[str, ...]])
        return cls(holders, msgspec.json.decode(annotations.get(CILIUM, "{}"), type=dict[str, int]))

    def add_to(self, node: Node) -> Node:
        """Return the node with this report's facts.

        Cilium drops only tagged traffic, so a link counts only if it has a VLAN on it or the network has one. The
        second case is a bridge, which tags packets without a VLAN link.
        """
        tagged = tuple(link for link, vlan in self.cilium_links.items() if vlan or node.vlan)
        return replace(node, holders=self.holders, cilium_links=tagged)


class Probes:
    """The probes of one test, by node. A node whose probe fails moves from ``pods`` to ``problems``.

    Deadlines are of ``time.monotonic``. Methods raise ``DragomanError``.
    """

    def __init__(self, cluster: Cluster, namespace: str, objects: Objects) -> None:
        self.pods: dict[str, JsonObject] = {}
        self.problems: dict[str, str] = {}
        self.attachments: dict[str, Attachment] = {}
        self._resource: Callable[[ObjectKind], Resource] = lambda kind: Resource(cluster, kind, namespace)
        self._pods = self._resource(PODS)
        self._objects = objects
        self._round = 0
        self._delays: set[str] = set()
        """The causes of delay that were shown already."""

    def check(self, node: str) -> None:
        """Have the API server admit the objects without storing them. This also decides the pods' user ID."""
        # OpenShift assigns a user ID from the namespace's range, and refuses any other. So try a pod without one first,
        # and if the server fills one in, leave ours out from now on.
        without_user = replace(self._objects, user=None)
        with contextlib.suppress(ApiRefused):
            if _pod_status.has_user(self._pods.create(without_user.pod(0, node, job=None), dry_run=True)):
                self._objects = without_user

        self._resource(JOBS).create(self._objects.job(), dry_run=True)
        pod = self._pods.create(self._objects.pod(0, node, job=None), dry_run=True)
        # For a Multus definition, Dragoman's webhook adds the claim. If it has not, it does not serve this namespace.
        if not pod["spec"].get("resourceClaims"):
            raise DragomanError(
                f"Dragoman does not attach {self._objects.network.name} to pods in namespace {self._pods.namespace}; "
                "choose one of the chart's multus.namespaces with -n"
            )

    def start(self, nodes: Sequence[str], driver: str, deadline: float, say: Callable[[str], None]) -> None:
        """Create the objects, and wait until each probe runs with its link or has a problem."""
        job = self._resource(JOBS).create(self._objects.job())
        if not self._objects.network.is_definition:
            self._resource(CLAIM_TEMPLATES).create(self._objects.template(job))
        numbers = {node: number for number, node in enumerate(nodes, start=1)}
        self.pods = self._on_each(nodes, lambda node: self._pods.create(self._objects.pod(numbers[node], node, job)))

        began = time.monotonic()
        events_read = began
        with status_line() as show:
            while True:
                self._refresh()
                self._read_claims(driver)
                waiting = [node for node in self.pods if node not in self.attachments]

                if waiting and time.monotonic() > events_read + _EVENT_SECONDS:
                    events_read = time.monotonic()
                    show("")
                    for line in self._new_delays(waiting):
                        say(line)
                show(f"{len(self.pods) - len(waiting)} of {len(nodes)} probes run")

                if not waiting or time.monotonic() > deadline:
                    break
                # Give up early if the scheduler refuses all remaining probes. Allow it a tenth of a second per node.
                is_late = time.monotonic() > began + _UNSCHEDULABLE_SECONDS + len(nodes) / 10
                if is_late and all(_pod_status.is_unschedulable(self.pods[node]) for node in waiting):
                    break
                self._pause()
        self._give_up(waiting)

    def ask(self, orders: Mapping[str, Order], deadline: float) -> dict[str, Reply]:
        """Have these nodes carry out their orders, and return the replies of those that did."""
        self._round += 1
        alive = [node for node in orders if node in self.pods]
        # ``_on_each`` returns only the nodes for which the request has succeeded.
        waiting = list(self._on_each(alive, lambda node: self._order(node, orders[node])))

        deadline = min(deadline, time.monotonic() + _REPLY_SECONDS)
        replies: dict[str, Reply] = {}
        errors: dict[str, str] = {}
        with status_line() as show:
            while waiting and time.monotonic() < deadline:
                self._pause()
                for node, reply in self._on_each(waiting, self._reply).items():
                    if isinstance(reply, str):
                        errors[node] = f": {reply}"
                    elif reply.round == self._round:
                        replies[node] = reply
                # Read the pods after the replies. A probe that ended meanwhile is then dropped, and its silence is not
                # taken for a fault of the network.
                self._refresh()
                waiting = [node for node in waiting if node in self.pods and node not in replies]
                show(f"round {self._round}: {len(replies)} of {len(orders)} probes have reported")

        for node in waiting:
            self._drop(node, f"the probe did not report in time{errors.get(node, '')}")
        return {node: reply for node, reply in replies.items() if node in self.pods}

    def agent_reports(self) -> dict[str, AgentReport]:
        """Return the report of each node whose agent has written one."""
        events = self._events(reason="AddressesProbed")
        reports = {}
        for node, pod in self.pods.items():
            for event in _pod_status.events_of(pod, events):
                with contextlib.suppress(KeyError, msgspec.DecodeError):
                    reports[node] = AgentReport.of(event)
        return reports

    def delete(self) -> None:
        """Delete the Job, and with it everything else."""
        self._resource(JOBS).delete(self._objects.run)

    def _order(self, node: str, order: Order) -> None:
        order = msgspec.structs.replace(order, round=self._round, interface=self.attachments[node].interface)
        self._pods.annotate(self.pods[node], {ORDER: msgspec.json.encode(order).decode()})

    def _reply(self, node: str) -> Reply | str:
        """Return the last reply, or why there is none. The log may still be empty."""
        try:
            return msgspec.convert(self._pods.last_line(self.pods[node]["metadata"]["name"], CONTAINER), Reply)
        except MissingRight:
            raise
        except (DragomanError, msgspec.ValidationError) as error:
            return str(error)

    def _refresh(self) -> None:
        """Read the pods again, and drop the nodes whose probes have failed."""
        current = {pod["metadata"]["uid"]: pod for pod in self._pods.list(labels=self._objects.labels)}
        for node, known in list(self.pods.items()):
            pod = current.get(known["metadata"]["uid"])
            if problem := _pod_status.failure(pod):
                self._drop(node, problem)
            elif pod:
                self.pods[node] = pod

    def _read_claims(self, driver: str) -> None:
        """Add the attachment of each running probe whose claim reports its link."""

        def read(node: str) -> Attachment | None:
            for status in self.pods[node]["status"].get("resourceClaimStatuses") or ():
                claim = self._resource(RESOURCE_CLAIMS).get(status["resourceClaimName"]) or {}
                for device in (claim.get("status") or {}).get("devices") or ():
                    interface = (device.get("networkData") or {}).get("interfaceName")
                    if device["driver"] == driver and interface:
                        return Attachment(device["device"], interface)
            return None

        running = [node for node, pod in self.pods.items() if _pod_status.is_running(pod)]
        attachments = self._on_each([node for node in running if node not in self.attachments], read)
        self.attachments |= {node: attachment for node, attachment in attachments.items() if attachment}

    def _events(self, **fields: str) -> Sequence[JsonObject]:
        try:
            return self._resource(EVENTS).list(fields=fields)
        except MissingRight:
            return ()

    def _new_delays(self, nodes: Sequence[str]) -> Iterator[str]:
        """Yield a line for each cause that delays these nodes' probes, unless it was shown before."""
        events = self._events(type="Warning")
        warned = [node for node in nodes if _pod_status.events_of(self.pods[node], events)]
        for cause, delayed in grouped(warned, lambda node: _pod_status.delay(self.pods[node], events)).items():
            if cause not in self._delays:
                self._delays.add(cause)
                yield f"Still waiting for the probe on {listed(delayed)}: {cause}."

    def _give_up(self, nodes: Sequence[str]) -> None:
        """Drop the nodes whose probes are still not ready, each with the reason."""
        events = self._events(type="Warning") if nodes else ()
        for node in nodes:
            pod = self.pods[node]
            if _pod_status.is_running(pod):
                self._drop(node, "the probe's claim reports no link in the pod")
            else:
                self._drop(node, f"the probe pod did not start: {_pod_status.delay(pod, events)}")

    def _drop(self, node: str, problem: str) -> None:
        self.pods.pop(node, None)
        self.problems[node] = problem

    def _on_each[T](self, nodes: Iterable[str], request: Callable[[str], T]) -> dict[str, T]:
        """Make a request for each node in parallel, and return the results by node.

        A refusal that concerns one node, such as an exhausted quota, becomes its problem.
        """
        results = {}
        pool = ThreadPoolExecutor(_REQUESTS_AT_ONCE)
        try:
            for node, future in [(node, pool.submit(request, node)) for node in nodes]:
                try:
                    results[node] = future.result()
                except MissingRight:
                    raise
                except DragomanError as error:
                    self._drop(node, f"a request for the probe pod failed: {error}")
        finally:
            pool.shutdown(cancel_futures=True)
        return results

    def _pause(self) -> None:
        """Wait before the next poll, and longer with many probes, because each poll reads every probe's log or pod."""
        time.sleep(0.5 + len(self.pods) / 100)
