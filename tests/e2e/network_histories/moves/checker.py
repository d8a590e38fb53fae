"""Asks from the machine on the LAN who answers for a service's address, and tests the package's rules."""

import asyncio
import contextlib
import socket

from dragoman_addresses.pool import _failover
from dragoman_hookspecs import AddressRole
from dragoman_testkit.waiting import eventually
from tests.e2e.network_histories.moves.service import PORT, TIMEOUT

_INTERVAL = 0.1


class Checker:
    def __init__(self, service):
        self.moves = 0
        self._service = service
        self._answering = set()
        """The pods that have replied to the latest question."""
        self._questions = 0
        self._server = None
        """The pod that answered at the end of the previous step."""
        self._may_be_displaced = set()

    async def watch(self):
        """Test the rules 1 and 2, until cancelled."""
        with self._service.site.machine.entered():
            client = socket.socket(socket.AF_INET, socket.SOCK_DGRAM | socket.SOCK_NONBLOCK)
        with client:
            earlier = set()
            while True:
                self._questions += 1
                holders = {self._note_holder()}
                self._answering = await self._ask(client)
                holders.add(self._note_holder())

                # On a busy machine, one question can reach a pod before a move, and the next pod after it.
                lasting = self._answering & earlier
                assert len(lasting) <= 1, f"rule 1: {_names(lasting)} answer"
                strangers = lasting - holders - self._may_be_displaced
                assert not strangers, f"rule 2: {_names(strangers)} answers, but is not in the reservation"
                earlier = self._answering

    async def after_step(self):
        """Wait for rule 3, and test the rules 4 and 5."""
        service, asked = self._service, self._questions
        await eventually(lambda: self._questions > asked + 1, "a new question", TIMEOUT, pause=_INTERVAL)
        await eventually(self._is_settled, "rule 3: one pod answers", TIMEOUT, pause=2 * _INTERVAL)

        server = service.holder()
        if self._server and server is not self._server:
            self.moves += 1
            assert self._server in service.failed, (
                f"rule 4: it has moved from {self._server.name} to {_names([server])}"
            )
        self._server = server
        service.failed = {pod for pod in service.pods if not pod.is_ready or pod.node in service.unplugged}

        macs = [service.mac_of(pod) for pod in service.pods]
        assert macs == [pod.mac for pod in service.pods], f"rule 5: the MACs have changed to {macs}"
        assert len(set(macs)) == len(macs), f"rule 5: the MACs are {macs}"

    def describe(self):
        """Yield the state of the service, its pods' events, and the last log lines about it."""
        service = self._service
        reservation = service.reservation()
        yield f"answering: {_names(self._answering)}; unplugged: {_names(service.unplugged)}"
        yield f"reservation: {reservation and (reservation.holders, _failover.read(reservation))}"
        for pod in service.pods:
            status = service.status(pod)
            yield f"{pod.name}: ready={pod.is_ready}, role={status.role}, lacks_carrier={status.lacks_carrier}"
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
        """Return the holder, and remember whether the controller may take the address without its agent."""
        service = self._service
        for pod in service.pods:
            if not pod.node.is_ready:
                service.failed.add(pod)

        if holder := service.holder():
            if not holder.node.is_ready or service.status(holder).is_muted:
                self._may_be_displaced.add(holder)
            elif not _failover.successor(service.reservation()):
                self._may_be_displaced.discard(holder)
        return holder

    def _is_settled(self):
        service = self._service
        holder = service.holder()
        if holder is None or _failover.successor(service.reservation()):
            return False
        if any(service.status(pod).role is not AddressRole.STANDBY for pod in service.pods if pod is not holder):
            return False

        fit = [pod for pod in service.pods if pod.is_ready and pod.node not in service.unplugged]
        if service.has_failover and fit and holder not in fit:
            return False
        if holder.node in service.unplugged:
            return True
        return self._answering == {holder} and not service.status(holder).is_muted


def _names(things):
    return " and ".join(sorted(thing.name for thing in things if thing)) or "none"
