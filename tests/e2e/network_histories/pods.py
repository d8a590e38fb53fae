"""Starts pods with a limit or a named claim, holds some before they are prepared, and reads their links."""

import asyncio
import socket
from dataclasses import dataclass, field
from ipaddress import IPv4Address, ip_interface
from typing import NamedTuple

from dragoman_kit import netns
from dragoman_kit.netlink import Netlink
from dragoman_testkit import objects
from dragoman_testkit.sandbox import kernel
from dragoman_testkit.sandbox.apiserver import Resource
from dragoman_testkit.waiting import eventually
from tests.e2e.network_histories.model import HUB_LABELS, Shape

STATEFUL_SETS = Resource(group="apps", plural="statefulsets", kind="StatefulSet")
WIRE = "-wire"
"""After the name of a parent: its veth peer."""
_TIMEOUT = 300
"""Seconds for one pod to start or end, while those of all other histories do too."""


class Link(NamedTuple):
    shape: Shape
    addresses: tuple[IPv4Address, ...]


@dataclass(eq=False)
class Pod:
    name: str
    namespace: str
    network: str
    uid: str
    is_hub: bool
    """Whether it has the labels for a fixed address."""
    link: Link | None = None
    """What it has started with."""
    released: asyncio.Event = field(default_factory=asyncio.Event)
    """The node does not prepare the pod before this is set."""


def replica_of(network):
    return f"{network}-db-0"


class Pods:
    """The pods of one node."""

    def __init__(self, harness):
        self._harness, self._api = harness, harness.api
        self._by_uid = {}
        harness.node.pods.components.before_prepare = lambda body: self._by_uid[body["metadata"]["uid"]].released.wait()

    def create(self, name, namespace, network, *, containers=1, is_hub=False):
        """Create a pod that is held once it is placed. Each container has the limit."""
        body = objects.pod(name, namespace=namespace)
        resources = {"limits": {f"deviceclass.resource.kubernetes.io/{network}": 1}}
        app = body["spec"]["containers"][0] | {"resources": resources}
        body["spec"]["containers"] = [app | {"name": f"app{number}"} for number in range(containers)]
        if is_hub:
            body["metadata"]["labels"] = HUB_LABELS
        if name == replica_of(network):
            body["metadata"]["ownerReferences"] = [self._stateful_set(name.removesuffix("-0"), namespace)]
        return self._add(body, network, is_hub=is_hub)

    def create_with_claim(self, name, namespace, network, claim):
        """Create a pod that is not held, and the named claim unless that exists."""
        if not self._api.stored("resourceclaims", namespace, f"metadata.name={claim}"):
            self._api.create(objects.claim(claim, objects.devices([objects.request("net", network)]), namespace))
        pod = self._add(objects.pod(name, claims={"nic": claim}, namespace=namespace), network, is_hub=False)
        pod.released.set()
        return pod

    def _add(self, body, network, *, is_hub):
        metadata = self._api.create(body)["metadata"]
        pod = Pod(metadata["name"], metadata["namespace"], network, metadata["uid"], is_hub)
        self._by_uid[pod.uid] = pod
        return pod

    def is_placed(self, pod):
        return bool(self._body(pod)["spec"].get("nodeName"))

    def is_running(self, pod):
        return self._body(pod).get("status", {}).get("phase") == "Running"

    def refusal(self, pod):
        """Return what the scheduler or the kubelet says about a pod that does not start."""
        if not self.is_placed(pod):
            return " ".join(each.get("message", "") for each in self._body(pod).get("status", {}).get("conditions", ()))
        return " ".join(event["message"] for event in self._events(pod) if event["reason"].startswith("Failed"))

    def why_not_attached(self, pod):
        """Return what the agent says about a pod whose claim the kubelet has prepared already."""
        return " ".join(event["message"] for event in self._events(pod) if event["reason"] == "DeviceNotAttached")

    async def tried(self, pod):
        """Wait until a pod runs or is refused, or is placed if it is held."""

        def is_tried():
            is_held = self.is_placed(pod) and not pod.released.is_set()
            return is_held or self.is_running(pod) or self.refusal(pod)

        await self._wait(pod, is_tried, "is tried")

    async def delete(self, pod):
        self._api.delete("pods", pod.name, pod.namespace, grace_seconds=None)

        def is_gone():
            return all(body["metadata"]["uid"] != pod.uid for body in self._api.stored("pods"))

        await self._wait(pod, is_gone, "ends")
        del self._by_uid[pod.uid]

    def link(self, pod):
        """Read a running pod's ``net1`` from the kernel."""
        path = self._harness.node.pods.netns(pod.name, pod.namespace)
        views = {each.name: each for each in kernel.links(path) if each.name not in ("lo", "eth0")}
        assert list(views) == ["net1"], f"rule 8: pod {pod.name} runs with the links {list(views)}"
        view = views["net1"]
        with netns.opened(str(path)) as handle, Netlink.inside(handle) as netlink:
            _, lower = netlink.link("net1").lower_elsewhere
        parent = socket.if_indextoname(lower).removesuffix(WIRE)

        addresses = list(map(ip_interface, view.addresses))
        subnets = tuple(address.network for address in addresses)
        routes = tuple(sorted(route for route in view.routes if " via " in route))
        shape = Shape(parent, view.kind == "veth", view.mtu, subnets, routes)
        return Link(shape, tuple(address.ip for address in addresses))

    async def _wait(self, pod, condition, what):
        try:
            await eventually(condition, f"pod {pod.name} {what}", _TIMEOUT, pause=0.2)
        except AssertionError as error:
            raise AssertionError("\n    ".join([str(error), *self._describe(pod)])) from None

    def _describe(self, pod):
        """Yield the state of a pod and its claim, its events, and the agent's last log lines about either."""
        claims = [body for body in self._api.stored("resourceclaims") if pod.uid in str(body["metadata"])]
        for body in (self._body(pod), *claims):
            deleted = body["metadata"].get("deletionTimestamp")
            yield f"{body['kind']} {body['metadata']['name']}: {deleted=}, status={body.get('status')}"
        for event in self._events(pod):
            yield f"event {event['reason']}: {event['message']}"
        # The claim's name begins with the pod's.
        yield from [line for line in self._harness.agent.log_tail(5000) if pod.name in line][-15:]

    def _events(self, pod):
        return [event for event in self._api.stored("events") if event["involvedObject"].get("uid") == pod.uid]

    def _body(self, pod):
        return self._api.stored_object("pods", pod.name, pod.namespace)

    def _stateful_set(self, name, namespace):
        """Return a reference to a StatefulSet, which stays when its pod ends, as in a scale-down."""
        head = {"apiVersion": "apps/v1", "kind": "StatefulSet"}
        found = self._api.stored("statefulsets", namespace, f"metadata.name={name}")
        body = found[0] if found else self._api.create(head | {"metadata": {"name": name, "namespace": namespace}})
        return head | {"name": name, "uid": body["metadata"]["uid"], "controller": True}
