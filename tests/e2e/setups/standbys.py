"""A node whose pods compete for one fixed address, and a machine on its LAN that asks who answers for it."""

import asyncio
import json
import socket
import struct
import time

from dragoman_addresses.model import _failover
from dragoman_addresses.model._reservations import Reservation
from dragoman_kit.annotations import PoolRecord, with_record
from dragoman_kit.claims import StatusData
from dragoman_network.translate import translate
from dragoman_testkit import objects
from dragoman_testkit.waiting import eventually
from tests.support.iproute import ip

IPV4, IPV6 = "192.0.2.53", "2001:db8::53"
ITEM = {"namespace": "default", "podLabels": {"app": "dns"}, "addresses": [IPV4, IPV6]}
_RANGES = ["192.0.2.200-192.0.2.250/24", "2001:db8::/64"]
LAN = {"type": "macvlan", "parent": "data0", "ranges": _RANGES, "fixed": [ITEM]}
_MACHINE_MAC = "02:00:00:00:00:aa"
_ARP = 0x0806


class Lan:
    """The Network ``lan`` on the link ``data0``. The tests play the controller."""

    answer_seconds = 0.1

    def __init__(self, harness, machine):
        self.harness = harness
        self.machine = machine
        self.connect_machine()
        self.on_machine("link set lo up", f"link set eth0 address {_MACHINE_MAC} up")
        self.on_machine("address add 192.0.2.1/24 dev eth0", "address add 2001:db8::1/64 dev eth0 nodad")

    def connect_machine(self):
        """Give the machine its link ``eth0``."""
        ip(f"link add data0 up type veth peer name eth0 netns {self.machine.netns.path}")

    def on_machine(self, *commands):
        with self.machine.entered():
            return ip(*commands)

    def network(self, name="lan", *, failover=True, **changes):
        spec = {key: value for key, value in (LAN | changes).items() if value is not None}
        for body in translate({"metadata": {"name": name}, "spec": spec}, objects.DRIVER).objects:
            has_record = failover and body["kind"] == "AddressPool"
            self.harness.apply(with_record(body, PoolRecord(failover_seconds=3)) if has_record else body)

    def create(self, name, *, revision="", networks=("lan",), **container):
        """Create a pod that matches the item. With a ``revision``, it belongs to that ReplicaSet of a Deployment."""
        pod = objects.pod(name)
        pod["metadata"]["labels"] = {"app": "dns"} | ({"pod-template-hash": revision} if revision else {})
        if revision:
            owner = {"apiVersion": "apps/v1", "kind": "ReplicaSet", "name": f"dns-{revision}", "uid": revision}
            pod["metadata"]["ownerReferences"] = [owner]
        limits = {f"deviceclass.resource.kubernetes.io/{network}": 1 for network in networks}
        pod["spec"]["containers"][0] |= {"resources": {"limits": limits}, **container}
        self.harness.apply(pod)

    async def start(self, *names, **details):
        for name in names:
            self.create(name, **details)
            await self.harness.running(name)

    async def waits(self, name, words):
        await self.harness.until(lambda: words in str(self.harness.events(name)), f"{name} is told '{words}'")
        assert self.harness.phase(name) == "Pending"

    async def remove(self, name):
        self.harness.delete_pod(name)
        await self.harness.ended(name)

    def set_ready(self, name, *, ready=True):
        pod = self.harness.api.get("pods", name, "default")
        pod["status"]["conditions"] = [{"type": "Ready", "status": str(ready)}]
        self.harness.api.update_status(pod)

    # --- the reservation and the claims ---------------------------------------------------------------------------

    def reservation(self):
        (body,) = self.harness.api.list("addressreservations")
        return Reservation(body)

    def write(self, reservation):
        self.harness.api.update(reservation.body)

    def uid(self, name):
        return self.harness.api.get("pods", name, "default")["metadata"]["uid"]

    def name_successor(self, name):
        self.write(_failover.with_successor(self.reservation(), self.uid(name)))

    def status(self, name):
        entries = self.harness.claim_of(name)["status"].get("devices") or [{}]
        return StatusData.decode(entries[0].get("data")) or StatusData()

    async def has_roles(self, **roles):
        await self.harness.until(lambda: {name: self.status(name).role for name in roles} == roles, f"roles {roles}")

    # --- the wire -------------------------------------------------------------------------------------------------

    def mac(self, name):
        return self.harness.pod_links(name)["lan"].mac

    def answers(self):
        """Broadcast an ARP request for the address, and return the MACs that answer."""
        own = bytes.fromhex(_MACHINE_MAC.replace(":", ""))
        request = struct.pack("!HHBBH", 1, 0x0800, 6, 4, 1) + own + socket.inet_aton("192.0.2.1")
        request += bytes(6) + socket.inet_aton(IPV4)
        with self.machine.entered():
            port = socket.socket(socket.AF_PACKET, socket.SOCK_DGRAM, socket.htons(_ARP))
        macs, deadline = set(), time.monotonic() + self.answer_seconds
        with port:
            port.sendto(request, ("eth0", _ARP, 0, 0, b"\xff" * 6))
            while (left := deadline - time.monotonic()) > 0:
                port.settimeout(left)
                try:
                    packet = port.recv(100)
                except TimeoutError:
                    break
                if packet[7] == 2 and packet[14:18] == socket.inet_aton(IPV4):
                    macs.add(packet[8:14].hex(":"))
        return macs

    def accepts(self, address):
        """Return whether a kernel refuses a connection to the address, which shows that packets pass both ways."""
        with self.machine.entered():
            client = socket.socket(socket.AF_INET6 if ":" in address else socket.AF_INET)
        with client:
            client.settimeout(0.3)
            try:
                client.connect((address, 9))
            except OSError as error:
                return isinstance(error, ConnectionRefusedError)
        return True

    def neighbours(self):
        """Return the MACs that the machine knows for both addresses."""
        with self.machine.entered():
            entries = json.loads(ip("neighbour show dev eth0", options=["-json"]))
        return {entry.get("lladdr") for entry in entries if entry["dst"] in (IPV4, IPV6)}

    async def is_served_by(self, name):
        """Wait until this pod answers in both families, and check that no two pods answer meanwhile."""

        async def serves():
            macs = await asyncio.to_thread(self.answers)
            assert len(macs) <= 1, macs
            return macs == {self.mac(name)} and self.accepts(IPV4) and self.accepts(IPV6)

        await eventually(serves, f"{name} answers")
