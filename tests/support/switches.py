"""Scripted neighbours on a link, for what Linux does not do by itself: a switch's cache, losses and slow answers."""

import contextlib
import ipaddress
import socket
import struct
import threading
from collections.abc import Callable, Iterator
from typing import NamedTuple

from dragoman_kit.pod._packets import ARP, IPV6, checksum

_ALL_PROTOCOLS = 0x0003
_SO_TIMESTAMPNS = 35
_ALL_NODES = ipaddress.ip_address("ff02::1").packed


class Request(NamedTuple):
    """An ARP request or a neighbour solicitation."""

    at: float
    sender: str
    unicast_to: str | None
    address: str
    is_probe: bool
    frame: bytes


class Reply(NamedTuple):
    mac: str
    delay: float = 0.0


@contextlib.contextmanager
def neighbour(link: str, reply: Callable[[Request], Reply | None] = lambda _: None) -> Iterator[list[Request]]:
    """Answer the probes that arrive on a link as ``reply`` says. Yields the growing list of all requests."""
    requests: list[Request] = []
    timers: list[threading.Timer] = []
    stopped = threading.Event()

    def serve() -> None:
        while True:
            try:
                frame, ((_, _, stamp),), _, (_, _, type_, *_) = port.recvmsg(2048, 64)
            except OSError:
                if stopped.is_set():
                    return
                continue
            seconds, nanoseconds = struct.unpack("@ll", stamp)
            if type_ == socket.PACKET_OUTGOING or not (request := _request(frame, seconds + nanoseconds / 1e9)):
                continue
            requests.append(request)
            if request.is_probe and (answer := reply(request)):
                timers.append(threading.Timer(answer.delay, port.send, [_answer(request, answer.mac)]))
                timers[-1].start()

    with socket.socket(socket.AF_PACKET, socket.SOCK_RAW) as port:
        port.setsockopt(socket.SOL_SOCKET, _SO_TIMESTAMPNS, 1)
        port.settimeout(0.02)
        port.bind((link, _ALL_PROTOCOLS))
        thread = threading.Thread(target=serve)
        thread.start()
        try:
            yield requests
        finally:
            stopped.set()
            for each in (thread, *timers):
                each.join()


def arp_peak(requests: list[Request]) -> int:
    """Return the most ARP requests in any one second."""
    times = [request.at for request in requests if ":" not in request.address]
    return max((sum(start <= at < start + 1 for at in times) for start in times), default=0)


def _request(frame: bytes, at: float) -> Request | None:
    protocol, packet = int.from_bytes(frame[12:14]), frame[14:]
    if protocol == ARP and packet[7] == 1:
        source, wanted = packet[14:18], packet[24:28]
    elif protocol == IPV6 and packet[6] == socket.IPPROTO_ICMPV6 and packet[40] == 135:
        source, wanted = packet[8:24], packet[48:64]
    else:
        return None
    unicast_to = None if frame[0] & 1 else frame[:6].hex(":")
    return Request(at, frame[6:12].hex(":"), unicast_to, str(ipaddress.ip_address(wanted)), not any(source), frame)


def _answer(request: Request, mac: str) -> bytes:
    """Return an ARP reply (RFC 826), or an advertisement to all nodes (RFC 4861, section 7.2.4)."""
    own, asker = (bytes.fromhex(each.replace(":", "")) for each in (mac, request.sender))
    ip = ipaddress.ip_address(request.address).packed
    if len(ip) == 4:
        return asker + own + struct.pack("!HHHBBH", ARP, 1, 0x0800, 6, 4, 2) + own + ip + asker + bytes(4)

    body = b"\x20\0\0\0" + ip + b"\x02\x01" + own
    length = 4 + len(body)
    check = checksum(ip + _ALL_NODES + struct.pack("!II", length, socket.IPPROTO_ICMPV6) + b"\x88\0" + body)
    header = struct.pack("!HIHBB", IPV6, 6 << 28, length, socket.IPPROTO_ICMPV6, 255) + ip + _ALL_NODES
    return b"\x33\x33\0\0\0\1" + own + header + b"\x88\0" + check + body
