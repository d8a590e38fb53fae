"""A Network with one fixed address, its cables, and a Deployment whose pods reply with their names."""

import asyncio
import contextlib
import itertools
import socket
from dataclasses import dataclass
from pathlib import Path

from dragoman_addresses.pool._reservations import Reservation
from dragoman_addresses.spec import StoredPool
from dragoman_kit import netns
from dragoman_kit.annotations import PoolAnnotations
from dragoman_kit.claims import StatusData
from dragoman_kit.pools import ipset
from dragoman_testkit import objects
from dragoman_testkit.waiting import eventually
from tests.e2e.network_histories.moves.site import Node
from tests.e2e.setups.networks import LIMIT, network
from tests.support.iproute import ip

PORT = 53
TIMEOUT = 300
"""Seconds for one change, while all other histories make theirs."""


@dataclass(eq=False)
class Pod:
    name: str
    uid: str
    node: Node
    is_ready: bool = False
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
        self.unplugged = set()
        """The nodes whose cable is out."""
        self.failed = set()
        """The pods that have been unready, deleted or without a cable since the checker last cleared this."""
        self._api = site.api
        self._subnet = f"10.{seed % 96}.0"
        self.address = f"{self._subnet}.53"
        self._numbers = itertools.count()
        self._revision = 0

        with site.machine.entered():
            ip(
                f"link add {self.name} up type bridge",
                f"address add {self._subnet}.1/24 dev {self.name}",
                # So each question reaches every pod.
                f"neighbour add {self.address} lladdr ff:ff:ff:ff:ff:ff dev {self.name}",
                *(
                    f"link add {self._port(node)} up master {self.name} type veth "
                    f"peer name {self.name} netns {node.namespace.netns.path}"
                    for node in site.nodes
                ),
            )
        for node in site.nodes:
            with node.namespace.entered():
                ip(f"link set {self.name} up")

    def write_network(self, *, has_failover, has_item=True):
        """Without ``has_item``, the Network fixes another address for the pods."""
        self.has_failover, self.has_item = has_failover, has_item
        address = self.address if has_item else f"{self._subnet}.54"
        item = {"namespace": "default", "podLabels": {"app": self.name}, "addresses": [address]}
        spec = {"type": "macvlan", "parent": self.name, "ranges": [f"{self._subnet}.0/24"], "fixed": [item]}
        body = network(self.name, **spec, **({"failoverSeconds": 1} if has_failover else {}))
        if stored := self._api.list("networks", field_selector=f"metadata.name={self.name}"):
            self._api.update(stored[0] | {"spec": body["spec"]})
        else:
            self._api.create(body)

    async def edit_network(self, *, has_failover, has_item=True):
        """Write the Network, and wait until its pool has the edit."""
        self.write_network(has_failover=has_failover, has_item=has_item)

        def is_applied():
            body = self._api.stored_object("addresspools", self.name)
            is_fixed = ipset.number(self.address) in StoredPool.of(body).pool.fixed_addresses
            return (bool(PoolAnnotations(body).record.failover_seconds), is_fixed) == (has_failover, has_item)

        await eventually(is_applied, "the edit applies", TIMEOUT, pause=0.2)

    def set_cable(self, node, *, is_in):
        if is_in:
            self.unplugged.discard(node)
        else:
            self.unplugged.add(node)
            self.failed.update(pod for pod in self.pods if pod.node is node)
        with self.site.machine.entered():
            ip(f"link set {self._port(node)} {'up' if is_in else 'down'}")

    def set_ready(self, pod, *, is_ready):
        pod.is_ready = is_ready
        if not is_ready:
            self.failed.add(pod)
        body = self._api.get("pods", pod.name, "default")
        body["status"]["conditions"] = [{"type": "Ready", "status": str(is_ready)}]
        self._api.update_status(body)

    def change_template(self):
        self._revision += 1

    async def start_pod(self, node):
        """Start a pod of the present ReplicaSet, and wait until it is ready."""
        template_hash = f"r{self._revision}"
        replica_set = f"{self.name}-{template_hash}"
        body = objects.pod(f"{replica_set}-{next(self._numbers)}{node.name}")
        owner = {"apiVersion": "apps/v1", "kind": "ReplicaSet", "name": replica_set, "uid": replica_set}
        body["metadata"]["labels"] = {"app": self.name, "pod-template-hash": template_hash}
        body["metadata"]["ownerReferences"] = [owner]
        body["spec"]["containers"][0]["resources"] = {"limits": {LIMIT + self.name: 1}}
        metadata = await eventually(lambda: self._place(body, node), "a pod is placed", TIMEOUT, pause=0.5)
        pod = Pod(metadata["name"], metadata["uid"], node)
        self.pods.append(pod)

        await eventually(lambda: node.harness.phase(pod.name) == "Running", f"{pod.name} runs", TIMEOUT, pause=0.2)
        pod.mac = self.mac_of(pod)
        _serve(pod)
        # A pod that took a free address was an unready holder until now.
        self.failed.add(pod)
        self.set_ready(pod, is_ready=True)

    async def delete_pod(self, pod):
        self.failed.add(pod)
        pod.node.harness.delete_pod(pod.name)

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

    def _port(self, node):
        return f"{self.name}-{node.name}"


def _serve(pod):
    """Run the pod's server in this process, which is cheaper than a program in its container."""
    namespace = Path(pod.node.harness.node.pods.netns(pod.name))
    with netns.opened(str(namespace)) as handle, netns.entered(handle):
        server = pod.server = socket.socket(socket.AF_INET, socket.SOCK_DGRAM | socket.SOCK_NONBLOCK)
    server.bind(("", PORT))

    def reply():
        if not namespace.exists():  # The sandbox has ended. The socket would keep its namespace and its link alive.
            _stop_serving(pod)
            return
        with contextlib.suppress(OSError):  # The link has been muted or removed since the question came.
            question, client = server.recvfrom(100)
            server.sendto(question + b" " + pod.name.encode(), client)

    asyncio.get_running_loop().add_reader(server, reply)


def _stop_serving(pod):
    if pod.server:
        asyncio.get_running_loop().remove_reader(pod.server)
        pod.server.close()
        pod.server = None
