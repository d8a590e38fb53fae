"""Asks, on the LAN and from behind its router, who answers for a service's address, and tests the package's rules."""

import asyncio
import contextlib
import socket

from dragoman_addresses.model import _failover
from dragoman_hookspecs import AddressRole
from dragoman_testkit.waiting import eventually
from tests.e2e.network_histories.moves.service import PORT, TIMEOUT

_INTERVAL = 0.1


class Checker:
    def __init__(self, service):
        self.moves = 0
        self._service = service
        self._answering = set()
        """The pods that have replied to the latest question on the LAN."""
        self._reached = set()
        """Those that have replied to the client."""
        self._questions = 0
        self._server = None
        """The pod that answered at the end of the previous step."""
        self._may_be_displaced = set()

    async def watch(self):
        """Test the rules 1, 2 and 4, until cancelled."""
        service = self._service
        with _socket_in(service.site.switch) as observer, _socket_in(service.site.client) as client:
            earlier = set()
            while True:
                self._questions += 1
                holders = {self._note_holder()}
                self._answering, self._reached = await asyncio.gather(self._ask(observer), self._ask(client))
                holders.add(self._note_holder())

                # On a busy machine, one question can reach a pod before a move, and the next pod after it.
                lasting = self._answering & earlier
                informed = lasting - (service.isolated - holders)
                assert len(informed) <= 1, f"rule 1: {_names(lasting)} answer"
                strangers = informed - holders - self._may_be_displaced
                assert not strangers, f"rule 2: {_names(strangers)} answers, but is not in the reservation"
                earlier = self._answering

    async def after_step(self):
        """Wait for the rules 3 and 6, and test rule 5."""
        service, asked = self._service, self._questions
        await eventually(lambda: self._questions > asked + 1, "a new question", TIMEOUT, pause=_INTERVAL)
        await eventually(self._is_settled, "rule 3: one pod answers", TIMEOUT, pause=2 * _INTERVAL)
        await eventually(
            lambda: self._is_settled() and self._reached == self._answering,
            "rule 6: the client reaches the holder",
            TIMEOUT,
            pause=2 * _INTERVAL,
        )

        server = self._note_holder()
        self.moves += self._server not in (None, server)
        self._server = server
        service.failed.clear()
        service.note_failures()
        service.isolated = {pod for pod in service.isolated if pod.node in service.lan.blocked}

        pods = [pod for pod in service.pods if pod.server]
        macs = [service.mac_of(pod) for pod in pods]
        assert macs == [pod.mac for pod in pods], f"rule 5: the MACs have changed to {macs}"
        assert len(set(macs)) == len(macs), f"rule 5: the MACs are {macs}"

    def describe(self):
        """Yield the state of the service, its pods' events, and the last log lines about it."""
        service = self._service
        reservation = service.reservation()
        yield f"answering: {_names(self._answering)}; reached by the client: {_names(self._reached)}"
        yield f"unplugged: {_names(service.lan.unplugged)}; blocked: {_names(service.lan.blocked)}"
        yield f"reservation: {reservation and (reservation.holders, _failover.read(reservation))}"
        for pod in service.pods:
            status = service.status(pod)
            yield f"{pod.name}: ready={pod.is_ready}, role={status.role}, lacks_carrier={status.lacks_carrier}"
            yield f"  {status.holder_report}"
            yield from (f"  event: {message}" for message in pod.node.harness.events(pod.name)[-6:])
        for node in service.site.nodes:
            lines = [line for line in node.harness.agent.log_tail(5000) if f"{service.name}-" in line]
            yield from (f"{node.name}: {line}" for line in lines[-8:])

    async def _ask(self, client):
        question = str(self._questions).encode()
        with contextlib.suppress(OSError):  # All cables are out.
            client.sendto(question, (self._service.address, PORT))
        await asyncio.sleep(_INTERVAL)

        names = set()
        with contextlib.suppress(BlockingIOError):
            while True:
                number, name = client.recv(100).split()
                if number == question:
                    names.add(name.decode())
        return {pod for pod in self._service.pods if pod.name in names}

    def _note_holder(self):
        """Return the holder, test rule 4, and note whether the controller may take the address without its agent."""
        service, server = self._service, self._server
        service.note_failures()
        holder = service.holder()
        assert server in (None, holder, *service.failed), (
            f"rule 4: it has moved from {server.name} to {_names([holder])}"
        )

        if holder:
            is_silent = not (holder.node.is_ready and service.lan.reaches(holder.node))
            if is_silent or service.status(holder).is_muted:
                self._may_be_displaced.add(holder)
            elif not _failover.successor(service.reservation()):
                self._may_be_displaced.discard(holder)
        return holder

    def _is_settled(self):
        service, lan = self._service, self._service.lan
        holder = service.holder()
        if holder is None or _failover.successor(service.reservation()):
            return False
        reporting = [pod for pod in service.pods if pod.node.reaches_api_server]
        if any(service.status(pod).role is not AddressRole.STANDBY for pod in reporting if pod is not holder):
            return False

        fit = [pod for pod in service.pods if pod.is_ready and lan.reaches(pod.node)]
        # Without ``failoverSeconds``, only a report that it is unready counts, and a dead node sends none.
        may_stay = not service.has_failover and (holder.is_ready or not holder.node.has_power)
        if fit and holder not in fit and not may_stay:
            return False
        if not lan.reaches(holder.node):
            return True
        return self._answering == {holder} and not service.status(holder).is_muted


def _socket_in(namespace):
    with namespace.entered():
        return socket.socket(socket.AF_INET, socket.SOCK_DGRAM | socket.SOCK_NONBLOCK)


def _names(things):
    return " and ".join(sorted(thing.name for thing in things if thing)) or "none"
