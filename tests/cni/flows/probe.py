"""Tries all flows of a pod at once, from one thread that holds sockets in all namespaces.

The kernel delivers most packets during the call that sends them, so a round ends after a few quiet milliseconds. A busy
machine can then miss a flow, but never invents one. The caller therefore repeats the flows that it expects and misses.
"""

import contextlib
import itertools
import selectors
import socket
import struct
from collections.abc import Iterable, Iterator
from dataclasses import dataclass, field
from functools import partial
from typing import NamedTuple

from dragoman_kit.netlink import Netlink
from dragoman_testkit import netns
from tests.cni.flows.scenarios import Scenario
from tests.cni.flows.topology import PEERS, Machines, Peer
from tests.cni.flows.workload import TUNNEL

_PORT, _BOUND_PORT = 5000, 5001
_KINDS = {"tcp": socket.SOCK_STREAM, "udp": socket.SOCK_DGRAM}
_TOKENS = itertools.count()
_TOKEN_BYTES = 12
_ALL_PROTOCOLS = 3


class Flow(NamedTuple):
    """``binding`` is that of the pod's socket: ``unbound``, or to the ``address`` or the ``device`` of ``link``.

    An incoming flow goes to the address of ``link``. An outgoing one to the internet may be answered by any machine.
    """

    direction: str
    protocol: str
    binding: str
    link: str
    address: str
    peer: Peer

    @property
    def version(self) -> int:
        return 6 if ":" in self.peer.address else 4

    @property
    def has_source(self) -> bool:
        """Whether the pod's packets have a source address or a link before they are routed."""
        return self.binding != "unbound" or (self.direction, self.protocol) == ("in", "tcp")

    def __str__(self) -> str:
        peer = f"{self.peer.role} {self.peer.address} at {self.peer.machine}"
        return f"{self.protocol} {'from' if self.direction == 'in' else 'to'} {peer}, {self.binding} {self.link}"


@dataclass(slots=True)
class Result:
    """``over_eth0`` has the flows of which the node has seen a packet from the pod, answered or not.

    ``tunnelled`` has the UDP flows of which a packet has entered the pod's tunnel.
    """

    working: set[Flow] = field(default_factory=set)
    over_eth0: set[Flow] = field(default_factory=set)
    tunnelled: set[Flow] = field(default_factory=set)


def flows_of(pod: netns.Pod, scenario: Scenario) -> list[Flow]:
    with pod.entered(), Netlink() as netlink:
        names = {link.index: link.name for link in netlink.links()}
        own = [(names[entry["index"]], entry["address"]) for entry in netlink.addresses(0) if not entry["scope"]]
    sides = {"eth0": "node"} | {link.name: link.lan for link in scenario.links}
    flows = []
    for peer, protocol in itertools.product(PEERS, _KINDS):
        side = peer.machine.partition("-")[0]
        is_server = peer.role != "client" and (peer.role != "internet" or side == "node")
        if is_server:
            flows.append(Flow("out", protocol, "unbound", "", "", peer))
        for link, address in own:
            if link == TUNNEL or (":" in address) != (":" in peer.address):
                continue
            # No other machine has a route back to the address. A packet to the node could still be a leak.
            can_answer = sides[link] == side or peer.role == "internet"
            if is_server and (can_answer or (side, protocol) == ("node", "udp")):
                flows.append(Flow("out", protocol, "address", link, address, peer))
            if is_server and can_answer:
                flows.append(Flow("out", protocol, "device", link, address, peer))
            if sides[link] == side:
                # An accepted TCP socket is bound in any case.
                bindings = ("unbound", "address") if protocol == "udp" else ("unbound",)
                flows += [Flow("in", protocol, binding, link, address, peer) for binding in bindings]
    return flows


def attempt(machines: Machines, pod: netns.Pod, flows: Iterable[Flow], quiet_seconds: float) -> Result:
    with contextlib.ExitStack() as stack:
        return _Round(stack, machines | {"pod": pod}).run(list(flows), quiet_seconds)


class _Round:
    def __init__(self, stack: contextlib.ExitStack, machines: Machines) -> None:
        self._stack, self._machines = stack, machines
        self._selector = stack.enter_context(selectors.DefaultSelector())
        self._by_token: dict[bytes, Flow] = {}
        self._result = Result()

    def run(self, flows: list[Flow], quiet_seconds: float) -> Result:
        self._watch_tunnel()
        for name, machine in self._machines.items():
            with machine.entered():
                for address, port in _servers(name, flows):
                    self._listen(name, address, port)
        for name, machine in self._machines.items():
            with machine.entered():
                for flow in flows:
                    if name == ("pod" if flow.direction == "out" else flow.peer.machine):
                        with contextlib.suppress(OSError):  # no route
                            self._call(flow)
        while events := self._selector.select(quiet_seconds):
            for key, _ in events:
                with contextlib.suppress(OSError):  # no route, or refused
                    key.data(key.fileobj)
        return self._result

    def _watch_tunnel(self) -> None:
        with self._machines["pod"].entered():
            if TUNNEL not in dict(socket.if_nameindex()).values():
                return
            packets = self._stack.enter_context(socket.socket(socket.AF_PACKET, socket.SOCK_DGRAM))
        packets.setsockopt(socket.SOL_SOCKET, socket.SO_RCVBUF, 1 << 22)
        packets.bind((TUNNEL, _ALL_PROTOCOLS))
        self._selector.register(packets, selectors.EVENT_READ, self._note_tunnelled)

    def _note_tunnelled(self, packets: socket.socket) -> None:
        packet = packets.recv(2000)
        protocol = packet[9] if packet[0] >> 4 == 4 else packet[6]  # An ICMP error quotes the token too.
        if protocol == socket.IPPROTO_UDP and (flow := self._by_token.get(packet[-_TOKEN_BYTES:])):
            self._result.tunnelled.add(flow)

    def _socket(self, address: str, protocol: str) -> socket.socket:
        family = socket.AF_INET6 if ":" in address else socket.AF_INET
        created = self._stack.enter_context(socket.socket(family, _KINDS[protocol] | socket.SOCK_NONBLOCK))
        created.setsockopt(socket.SOL_SOCKET, socket.SO_LINGER, struct.pack("ii", 1, 0))
        return created

    def _listen(self, machine: str, address: str, port: int) -> None:
        tcp, udp = self._socket(address, "tcp"), self._socket(address, "udp")
        tcp.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEADDR, 1)
        tcp.bind((address, port))
        tcp.listen()
        udp.bind((address, port))
        self._selector.register(udp, selectors.EVENT_READ, partial(self._echo, machine))

    def _echo(self, machine: str, server: socket.socket) -> None:
        token, sender = server.recvfrom(100)
        if machine == "node" and token in self._by_token:
            self._result.over_eth0.add(self._by_token[token])
        server.sendto(token, sender)

    def _call(self, flow: Flow) -> None:
        client, server = self._socket(flow.peer.address, flow.protocol), (flow.peer.address, _PORT)
        if flow.direction == "in":
            client.bind((flow.peer.address, 0))
            server = flow.address, _PORT if flow.binding == "unbound" else _BOUND_PORT
        elif flow.binding == "address":
            client.bind((flow.address, 0))
        elif flow.binding == "device":
            client.setsockopt(socket.SOL_SOCKET, socket.SO_BINDTODEVICE, flow.link.encode())
        with contextlib.suppress(BlockingIOError):
            client.connect(server)
        token = str(next(_TOKENS)).zfill(_TOKEN_BYTES).encode()
        self._by_token[token] = flow
        if flow.protocol == "udp":
            client.send(token)
        event = selectors.EVENT_READ if flow.protocol == "udp" else selectors.EVENT_WRITE
        self._selector.register(client, event, partial(self._finish, token))

    def _finish(self, token: bytes, client: socket.socket) -> None:
        self._selector.unregister(client)
        flow = self._by_token[token]
        if client.getsockopt(socket.SOL_SOCKET, socket.SO_ERROR):
            return
        if flow.protocol == "tcp" or client.recv(100) == token:
            self._result.working.add(flow)
            if flow.peer.machine == "node" and (flow.direction == "in" or flow.peer.role != "internet"):
                self._result.over_eth0.add(flow)


def _servers(machine: str, flows: list[Flow]) -> Iterator[tuple[str, int]]:
    if machine == "pod":
        yield "::", _PORT
        yield from {(flow.address, _BOUND_PORT) for flow in flows if flow.direction == "in"}
    else:
        yield from ((peer.address, _PORT) for peer in PEERS if peer.machine == machine and peer.role != "client")
