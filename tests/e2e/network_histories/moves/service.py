"""A Network with one fixed address, and its pods, which reply with their names."""

import asyncio
import contextlib
import itertools
import signal
import socket
from dataclasses import dataclass

from dragoman_addresses.model import _failover
from dragoman_addresses.model._reservations import Reservation
from dragoman_addresses.model.spec import StoredPool
from dragoman_kit import netns
from dragoman_kit.claims import HolderReport, StatusData
from dragoman_kit.pools import ipset
from dragoman_testkit import objects
from dragoman_testkit.waiting import eventually
from tests.e2e.network_histories.moves.lan import Lan
from tests.e2e.network_histories.moves.site import CLIENT, Node
from tests.e2e.setups.networks import LIMIT, network
from tests.support.iproute import ip

PORT, _DISCARD_PORT = 53, 9
TIMEOUT = 300
"""Seconds for one change, while all other histories make theirs."""
_FOREVER = 36_000
"""The seconds of each pod's ``preStop`` sleep and grace period. It ends when its history says so."""


@dataclass(eq=False)
class Pod:
    name: str
    uid: str
    node: Node
    revision: int
    is_broken: bool
    """Whether it never becomes ready."""
    is_ready: bool = False
    is_terminating: bool = False
    mac: str = ""
    server: socket.socket | None = None


class Service:
    """All names and the subnet contain the seed, so several services can share a site."""

    def __init__(self, site, seed):
        self.name = f"m{seed}"
        self.site = site
        self.pods = []
        self.has_failover = False
        self.has_item = True
        self.failed = set()
        """The pods that may lose the address, because of what has happened since the checker last cleared this."""
        self.isolated = set()
        """The pods that the switch has cut off since the checker last cleared this."""
        self._api = site.api
        self._subnet = f"10.{seed % 96}.0"
        self._has_seconds_in_item = seed % 5 < 2
        self._numbers = itertools.count()
        self.lan = Lan(site, self.name, self._subnet)
        self.address = self.lan.address

    def write_network(self, *, has_failover, has_item=True):
        """Without ``has_item``, the Network fixes another address for the pods."""
        self.has_failover, self.has_item = has_failover, has_item
        address = self.address if has_item else f"{self._subnet}.54"
        item = {"namespace": "default", "podLabels": {"app": self.name}, "addresses": [address]}
        spec = {"type": "macvlan", "parent": self.name, "ranges": [f"{self._subnet}.0/24"], "fixed": [item]}
        spec |= {"gateways": [self.lan.gateway], "routes": [{"destination": f"{CLIENT}/32"}]}
        if has_failover:
            (item if self._has_seconds_in_item else spec)["failoverSeconds"] = 1
        body = network(self.name, **spec)
        if stored := self._api.list("networks", field_selector=f"metadata.name={self.name}"):
            self._api.update(stored[0] | {"spec": body["spec"]})
        else:
            self._api.create(body)

    async def edit_network(self, *, has_failover, has_item=True):
        """Write the Network, and wait until its pool has the edit."""
        self.write_network(has_failover=has_failover, has_item=has_item)

        def is_applied():
            pool = StoredPool.of(self._api.stored_object("addresspools", self.name)).pool
            is_fixed = ipset.number(self.address) in pool.fixed_addresses
            return (pool.fixed[0].fails_over, is_fixed) == (has_failover, has_item)

        await eventually(is_applied, "the edit applies", TIMEOUT, pause=0.2)

    def note_failures(self):
        """Add the pods that are failing now to ``failed``."""
        for pod in self.pods:
            is_lost = pod.is_terminating or not (self.lan.reaches(pod.node) and pod.node.is_ready)
            if not pod.is_ready or (self.has_failover and is_lost):
                self.failed.add(pod)

    def block(self, node):
        """Have the switch forward nothing for a node."""
        self.lan.set_forwarding(node, works=False)
        self.isolated.update(self._pods_on(node))
        self.note_failures()

    def unblock(self, node):
        """Let it forward again. The node's unmuted pods then ask for the router, and so enter its cache."""
        self.lan.set_forwarding(node, works=True)
        for pod in self._pods_on(node):
            with _entered(pod):
                ip("neighbour flush all")
            with contextlib.suppress(OSError):
                pod.server.sendto(b"", (self.lan.gateway, _DISCARD_PORT))

    def stop_pods_on(self, node):
        """Close their servers before a power cut. A socket would keep its pod's link alive."""
        for pod in self._pods_on(node):
            _stop_serving(pod)
            self.failed.add(pod)
            pod.is_ready = False

    def set_ready(self, pod, *, is_ready):
        pod.is_ready = is_ready and not pod.is_broken
        self.note_failures()
        body = self._api.get("pods", pod.name, "default")
        body["status"]["conditions"] = [{"type": "Ready", "status": str(pod.is_ready)}]
        self._api.update_status(body)

    async def create_pod(self, node, revision, *, is_broken):
        """Create a pod of a ReplicaSet, and return it once it is bound to the node."""
        template_hash = f"r{revision}"
        replica_set = f"{self.name}-{template_hash}"
        body = objects.pod(f"{replica_set}-{next(self._numbers)}{node.name}")
        owner = {"apiVersion": "apps/v1", "kind": "ReplicaSet", "name": replica_set, "uid": replica_set}
        body["metadata"]["labels"] = {"app": self.name, "pod-template-hash": template_hash}
        body["metadata"]["ownerReferences"] = [owner]
        # With the gate, only ``set_ready`` makes it ready.
        body["spec"] |= {"terminationGracePeriodSeconds": _FOREVER, "readinessGates": [{"conditionType": "Probed"}]}
        body["spec"]["containers"][0] |= {
            "resources": {"limits": {LIMIT + self.name: 1}},
            "lifecycle": {"preStop": {"sleep": {"seconds": _FOREVER}}},
        }
        metadata = await eventually(lambda: self._place(body, node), "a pod is placed", TIMEOUT, pause=0.5)
        self.pods.append(pod := Pod(metadata["name"], metadata["uid"], node, revision, is_broken))
        self.note_failures()
        return pod

    def is_running(self, pod):
        return pod.node.harness.phase(pod.name) == "Running"

    def serve(self, pod):
        """Start the server of a running pod."""
        pod.mac = self.mac_of(pod)
        _serve(pod, self.lan.broadcast)

    def terminate(self, pod):
        """Delete a pod, which runs on until ``end``."""
        pod.is_terminating = True
        self.note_failures()
        pod.node.harness.delete_pod(pod.name)

    async def end(self, pod):
        self.failed.add(pod)
        with contextlib.suppress(LookupError):  # It has never run.
            pod.node.harness.node.pods.container(pod.name).send(signal.SIGKILL)

        def is_gone():
            return not self._api.stored("pods", "default", f"metadata.name={pod.name}")

        await eventually(is_gone, f"{pod.name} ends", TIMEOUT, pause=0.2)
        _stop_serving(pod)
        self.pods.remove(pod)

    def close(self):
        for pod in self.pods:
            _stop_serving(pod)

    def mac_of(self, pod):
        (link,) = pod.node.harness.pod_links(pod.name).values()
        return link.mac

    def reservation(self):
        bodies = (body for body in self._api.stored("addressreservations") if body["spec"]["pool"] == self.name)
        return next(map(Reservation, bodies), None)

    def holder(self):
        """Return the pod that the reservation names, if any."""
        reservation = self.reservation()
        uids = [holder.pod_uid for holder in reservation.holders] if reservation else []
        return next((pod for pod in self.pods if pod.uid in uids), None)

    def is_holder_heard(self):
        """Return whether the holder is unmuted, and a standby reports its answers if any could fail over to that."""
        holder, reservation = self.holder(), self.reservation()
        if holder is None or self.status(holder).is_muted or _failover.successor(reservation):
            return False
        ready = [pod for pod in self.pods if pod.is_ready]
        if ready and holder not in ready:
            return False
        askers = [pod for pod in ready if self.has_failover and pod.node is not holder.node]
        heard = HolderReport(nonce=reservation.body["spec"]["nonce"], answers=True)
        return not askers or any(self.status(pod).holder_report == heard for pod in askers)

    def status(self, pod):
        """Return what the agent reports about a pod's link."""
        for claim in self._api.stored("resourceclaims"):
            if claim["metadata"]["name"].startswith(f"{pod.name}-"):
                for entry in claim.get("status", {}).get("devices") or ():
                    return StatusData.decode(entry.get("data")) or StatusData()
        return StatusData()

    def _place(self, body, node):
        """Create a pod and bind it at once, since both nodes would try to run an unbound one. Return its metadata."""
        if not self._api.stored("deviceclasses", field_selector=f"metadata.name={self.name}"):
            return None
        pod = self._api.create(body)
        if node.harness.node.pods.bind(pod):
            return pod["metadata"]
        self._api.delete("pods", pod["metadata"]["name"], "default")
        return None

    def _pods_on(self, node):
        return [pod for pod in self.pods if pod.node is node]


@contextlib.contextmanager
def _entered(pod):
    with netns.opened(str(pod.node.harness.node.pods.netns(pod.name))) as handle, netns.entered(handle):
        yield


def _serve(pod, broadcast):
    """Run the pod's server in this process, which is cheaper than a program in its container."""
    namespace = pod.node.harness.node.pods.netns(pod.name)
    with _entered(pod):
        server = pod.server = socket.socket(socket.AF_INET, socket.SOCK_DGRAM | socket.SOCK_NONBLOCK)
    server.setsockopt(socket.SOL_SOCKET, socket.SO_BROADCAST, 1)
    server.bind(("", PORT))

    def reply():
        if not namespace.exists():  # The sandbox has ended. The socket would keep its namespace and its link alive.
            _stop_serving(pod)
            return
        with contextlib.suppress(OSError):  # The link has been muted or removed since the question came.
            question, (sender, port) = server.recvfrom(100)
            # An ARP request for the observer would correct the router's cache, and so hide a missing announcement.
            server.sendto(question + b" " + pod.name.encode(), (sender if sender == CLIENT else broadcast, port))

    asyncio.get_running_loop().add_reader(server, reply)


def _stop_serving(pod):
    if pod.server:
        asyncio.get_running_loop().remove_reader(pod.server)
        pod.server.close()
        pod.server = None
