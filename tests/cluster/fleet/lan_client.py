"""A machine on the LAN that keeps asking for one address."""

import asyncio
import contextlib
import itertools
import socket
import struct
import threading
import time
from collections import defaultdict
from collections.abc import Iterator
from typing import NamedTuple

from tests.cluster.fleet.lan_service import LINK
from tests.cluster.harness.machines.machine import Machine

PORT = 8080
_TIMEOUT = 0.9
"""Seconds for a request. It ends before the kernel would repeat its SYN."""
_OWN_ADDRESS, _UNUSED_ADDRESS = "192.168.1.2", "192.168.1.3"
_ARP_REQUEST, _ARP_REPLY = (struct.pack("!HHBBH", 1, socket.ETHERTYPE_IP, 6, 4, operation) for operation in (1, 2))
_NUMBERED_MAC = b"\x02\xee"
"""The start of the sender's MAC in an ARP request. The rest is the request's number, which a reply repeats."""


class Answer(NamedTuple):
    time: float
    pod: str


class Client:
    """Fetches the page, which has its pod's name, and counts the replies to a broadcast ARP request.

    The page comes from whichever MAC the kernel has cached, as for any client. Only a broadcast shows a second pod.
    The replies to it go to a MAC that nobody has, so they do not refresh that cache. ``interval`` is in seconds.
    """

    def __init__(self, address: str, interval: float = 0.05) -> None:
        self.address = address
        self._interval = interval
        self.answers: list[Answer] = []
        self._macs_by_request: defaultdict[bytes, set[bytes]] = defaultdict(set)

    @property
    def pod(self) -> str:
        """The pod that is answering, or "" during a pause."""
        is_answered = self.answers and time.monotonic() - self.answers[-1].time < 1
        return self.answers[-1].pod if is_answered else ""

    def longest_pause(self, since: float) -> float:
        """Return the longest time between two answers, in seconds."""
        pairs = itertools.pairwise(self.answers[:])
        return max(later.time - earlier.time for earlier, later in pairs if later.time > since)

    def arp_requests(self, *, answered_by: int) -> int:
        """Count the ARP requests that at least so many pods have answered."""
        return sum(len(macs) >= answered_by for macs in list(self._macs_by_request.values()))

    @contextlib.contextmanager
    def asking(self, switch: Machine) -> Iterator[None]:
        """Ask from the switch's own address during the block."""
        switch.ip(f"address replace {_OWN_ADDRESS}/24 dev {LINK}", f"link set {LINK} promisc on")
        stop = threading.Event()

        def run() -> None:
            with switch.spaces.network():
                asyncio.run(self._ask(stop))

        thread = threading.Thread(target=run)
        thread.start()
        try:
            yield
        finally:
            stop.set()
            thread.join()

    async def _ask(self, stop: threading.Event) -> None:
        with socket.socket(socket.AF_PACKET, socket.SOCK_DGRAM | socket.SOCK_NONBLOCK) as arp:
            arp.bind((LINK, socket.ETHERTYPE_ARP))
            async with asyncio.TaskGroup() as requests:
                for number in itertools.takewhile(lambda _: not stop.is_set(), itertools.count()):
                    requests.create_task(self._fetch())
                    self._send_arp_request(arp, number)
                    await asyncio.sleep(self._interval)
                    self._read_arp_replies(arp)

    async def _fetch(self) -> None:
        with contextlib.suppress(OSError):
            async with asyncio.timeout(_TIMEOUT):
                reader, writer = await asyncio.open_connection(self.address, PORT)
                with contextlib.closing(writer):
                    writer.write(b"GET / HTTP/1.0\r\n\r\n")
                    head, _, page = (await reader.read()).decode().partition("\r\n\r\n")
            if " 200 " in head and page:
                self.answers.append(Answer(time.monotonic(), page.strip()))

    def _send_arp_request(self, arp: socket.socket, number: int) -> None:
        sender = _NUMBERED_MAC + number.to_bytes(4) + socket.inet_aton(_UNUSED_ADDRESS)
        target = bytes(6) + socket.inet_aton(self.address)
        arp.sendto(_ARP_REQUEST + sender + target, (LINK, socket.ETHERTYPE_ARP, 0, 0, b"\xff" * 6))

    def _read_arp_replies(self, arp: socket.socket) -> None:
        with contextlib.suppress(BlockingIOError):
            while True:
                head, mac, address, request = struct.unpack_from("8s6s4s6s", arp.recv(100))
                is_reply = head == _ARP_REPLY and request.startswith(_NUMBERED_MAC)
                if is_reply and socket.inet_ntoa(address) == self.address:
                    self._macs_by_request[request].add(mac)
