"""Sends real packets between network namespaces. A namespace is a path."""

import contextlib
import itertools
import json
import selectors
import socket
import struct
import subprocess
import sys
import time
from pathlib import Path
from typing import NamedTuple

from dragoman_kit import netns

PROTOCOLS = {"TCP": 6, "UDP": 17, "SCTP": 132}
_INIT, _INIT_ACK, _SYN = 1, 2, 2
_BATCH = 100
"""Flows at once. Their packets must fit into a socket's default buffer."""
_QUIET_SECONDS = 0.02
_sctp_ports = itertools.cycle(range(20000, 60000))


class Outcome(NamedTuple):
    """Whether a connection's first packet has passed both filters, and whether the reply has."""

    arrived: bool
    answered: bool


class Vrf(NamedTuple):
    """Stands for a namespace in which sockets are bound to a VRF."""

    namespace: Path
    name: str


OPEN, CLOSED = Outcome(arrived=True, answered=True), Outcome(arrived=False, answered=False)


@contextlib.contextmanager
def inside(namespace):
    with netns.opened(str(namespace)) as handle, netns.entered(handle):
        yield


def run(namespace, *command, text=None):
    with inside(namespace):
        return subprocess.run(command, input=text, text=True, check=True, stdout=subprocess.PIPE).stdout


def accept_on_any_link(namespace):
    """Turn the reverse path filter off. A namespace inherits that setting from the machine."""
    with inside(namespace):
        for each in Path("/proc/sys/net/ipv4/conf").iterdir():
            (each / "rp_filter").write_text("0")


def family_of(address):
    return socket.AF_INET6 if ":" in address else socket.AF_INET


def open_socket(namespace, address, type_=socket.SOCK_DGRAM, port=0, protocol=0):
    namespace, device = namespace if isinstance(namespace, Vrf) else (namespace, "")
    with inside(namespace):
        made = socket.socket(family_of(address), type_ | socket.SOCK_NONBLOCK, protocol)
    try:
        made.setsockopt(socket.SOL_SOCKET, socket.SO_BINDTODEVICE, device.encode())
        made.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEADDR, bool(port))
        made.bind((address, port))
    except OSError:
        made.close()  # The garbage collector's warning would fail another test.
        raise
    return made


def unclaimed_datagrams(namespace):
    """Return how many UDP packets have ever passed the filter and found no socket. That needs no program in a pod."""
    with inside(namespace):
        folder = Path("/proc/thread-self/net")
        names, values = (line.split() for line in (folder / "snmp").read_text().splitlines() if line.startswith("Udp:"))
        of_ipv6 = dict(map(str.split, (folder / "snmp6").read_text().splitlines()))
    return int(values[names.index("NoPorts")]) + int(of_ipv6["Udp6NoPorts"])


def probe(namespaces, flows, expected, timeout=0.3):
    """Open each flow's connection, and return the outcomes by flow. ``namespaces`` has that of each address.

    Only the flows that are ``expected`` to be answered are waited for. A leak takes the same path, so it is no slower.
    """
    outcomes = {}
    for start in range(0, len(flows), _BATCH):
        with contextlib.ExitStack() as stack:
            batch = _Batch(stack, namespaces)
            for flow in flows[start : start + _BATCH]:
                batch.send(flow)
            outcomes |= batch.wait(expected, timeout)
    return outcomes


class _Batch:
    """TCP and UDP use ordinary sockets. Few kernels have SCTP sockets, so its handshake is written by hand."""

    def __init__(self, stack, namespaces):
        self._stack, self._namespaces = stack, namespaces
        self._selector = stack.enter_context(selectors.DefaultSelector())
        self._servers, self._flows, self._arrived, self._answered = {}, {}, set(), set()

    def send(self, flow):
        self._raw(flow.destination, flow.protocol)
        with contextlib.suppress(PermissionError, BlockingIOError):  # dropped on its way out, or connecting
            if flow.protocol == "SCTP":
                port = next(_sctp_ports)
                self._flows["SCTP", flow.source, port, flow.destination, flow.port] = flow
                self._raw(flow.source, "SCTP").sendto(_sctp(port, flow.port, _INIT), (flow.destination, 0))
                return
            type_ = socket.SOCK_STREAM if flow.protocol == "TCP" else socket.SOCK_DGRAM
            self._serve(flow, type_)
            client = self._open(flow.source, type_)
            self._flows[flow.protocol, *client.getsockname()[:2], flow.destination, flow.port] = flow
            event = selectors.EVENT_WRITE if flow.protocol == "TCP" else selectors.EVENT_READ
            try:
                client.connect((flow.destination, flow.port))
                if flow.protocol == "UDP":
                    client.send(b"?")
            finally:
                self._selector.register(client, event, lambda: self._on_answer(client, flow))

    def wait(self, expected, timeout):
        flows, deadline = set(self._flows.values()), time.monotonic() + timeout
        awaited = flows & expected
        while self._progresses() or (not awaited <= self._answered and time.monotonic() < deadline):
            pass
        return {each: Outcome(each in self._arrived, each in self._answered) for each in flows}

    def _progresses(self):
        """Wait a moment for a flow to arrive or be answered. Other traffic on the raw sockets does not count."""
        before, deadline = len(self._arrived) + len(self._answered), time.monotonic() + _QUIET_SECONDS
        while True:
            for key, _ in self._selector.select(_QUIET_SECONDS):
                with contextlib.suppress(PermissionError, BlockingIOError):
                    key.data()
            if len(self._arrived) + len(self._answered) > before:
                return True
            if time.monotonic() >= deadline:
                return False

    def _open(self, address, type_, **options):
        made = self._stack.enter_context(open_socket(self._namespaces[address], address, type_, **options))
        made.setsockopt(socket.SOL_SOCKET, socket.SO_LINGER, struct.pack("ii", 1, 0))
        return made

    def _serve(self, flow, type_):
        if (key := (flow.destination, flow.protocol, flow.port)) not in self._servers:
            server = self._servers[key] = self._open(flow.destination, type_, port=flow.port)
            if flow.protocol == "TCP":
                server.listen(_BATCH)
            else:
                self._selector.register(server, selectors.EVENT_READ, lambda: server.sendto(*server.recvfrom(16)))

    def _raw(self, address, protocol):
        """A raw socket gets a copy of each packet that the filter has passed."""
        if (address, protocol) not in self._servers:
            raw = self._servers[address, protocol] = self._open(address, socket.SOCK_RAW, protocol=PROTOCOLS[protocol])
            self._selector.register(raw, selectors.EVENT_READ, lambda: self._drain(raw, address, protocol))
        return self._servers[address, protocol]

    def _drain(self, raw, local, protocol):
        while True:  # until BlockingIOError
            self._on_packet(raw, local, protocol)

    def _on_packet(self, raw, local, protocol):
        data, (remote, *_) = raw.recvfrom(256)
        data = data[20:] if raw.family == socket.AF_INET else data
        remote_port, local_port = struct.unpack_from("!HH", data)
        if protocol == "SCTP" and data[12] == _INIT_ACK:
            self._answered.add(self._flows.get((protocol, local, local_port, remote, remote_port)))
        elif (flow := self._flows.get((protocol, remote, remote_port, local, local_port))) and (
            protocol != "TCP" or data[13] & _SYN
        ):
            self._arrived.add(flow)
            if protocol == "SCTP":
                raw.sendto(_sctp(local_port, remote_port, _INIT_ACK), (remote, 0))

    def _on_answer(self, client, flow):
        self._selector.unregister(client)
        if not client.getsockopt(socket.SOL_SOCKET, socket.SO_ERROR):
            self._answered.add(flow)


def _sctp(source, destination, chunk):
    """RFC 9260: the common header and one chunk. Both ends choose the tag 1."""
    header = struct.pack("!HHI", source, destination, 0 if chunk == _INIT else 1)
    body = struct.pack("!BBHIIHHI", chunk, 0, 20, 1, 65535, 1, 1, 1)
    crc = 0xFFFFFFFF
    for byte in header + bytes(4) + body:
        crc ^= byte
        for _ in range(8):
            crc = crc >> 1 ^ 0x82F63B78 * (crc & 1)
    return header + struct.pack("<I", crc ^ 0xFFFFFFFF) + body


class Count(NamedTuple):
    sent: int
    received: int


@contextlib.contextmanager
def streams(namespaces, flows, echoed=()):
    """Send UDP flows without a break, from another process. Yields a dict that gets each flow's ``Count`` at the end.

    A destination that is not in ``namespaces`` gets no socket. A flow that is ``echoed`` counts the replies.
    """
    counts, pairs = {}, []
    with contextlib.ExitStack() as stack:
        for flow in flows:
            sender = stack.enter_context(open_socket(namespaces[flow.source], flow.source))
            sender.connect((flow.destination, flow.port))
            pairs.append([sender.fileno()])
            if namespace := namespaces.get(flow.destination):
                receiver = stack.enter_context(open_socket(namespace, flow.destination, port=flow.port))
                receiver.connect(sender.getsockname())
                pairs[-1].append(receiver.fileno())
        arguments = [[flow in echoed, *pair] for flow, pair in zip(flows, pairs, strict=True)]
        command = [sys.executable, "-I", "-S", Path(__file__).with_name("stream.py"), json.dumps(arguments)]
        descriptors = list(itertools.chain(*pairs))
        with subprocess.Popen(command, stdin=subprocess.PIPE, stdout=subprocess.PIPE, pass_fds=descriptors) as process:
            process.stdout.read(1)
            yield counts
            counts.update(zip(flows, itertools.starmap(Count, json.loads(process.communicate()[0])), strict=True))
