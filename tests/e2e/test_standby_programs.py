"""What the programs in a standby and their clients see, with a real agent."""

import asyncio
import contextlib
import socket
from dataclasses import replace

import pytest

from dragoman_kit import netns
from dragoman_testkit import netns as namespaces
from tests.e2e.setups.standbys import IPV4, IPV6, Lan

pytestmark = [pytest.mark.kernel, pytest.mark.variation]

MACHINE = ("192.0.2.1", "2001:db8::1")
OWN = {"ranges": ["192.0.2.100-192.0.2.110/24", "2001:db8::100-2001:db8::110/64"], "fixed": None}
FIXED_RANGES = ["192.0.2.200-192.0.2.250/24", "2001:db8::200-2001:db8::250/64"]


@pytest.fixture
def machine():
    with namespaces.pod() as namespace:
        yield namespace


@contextlib.contextmanager
def in_pod(lan, name):
    with lan.harness.node.pods.netns(name).open() as handle, netns.entered(handle.fileno()):
        yield


async def connect(stack, server_side, address, client_side):
    """Return the accepted socket and that of the client. The sides are context managers that enter a namespace."""
    with server_side:
        listener = stack.enter_context(socket.create_server(("::", 0), family=socket.AF_INET6, dualstack_ipv6=True))
    with client_side:
        client = stack.enter_context(socket.socket(socket.AF_INET6 if ":" in address else socket.AF_INET))
    client.settimeout(30)
    await asyncio.to_thread(client.connect, (address, listener.getsockname()[1]))
    accepted = stack.enter_context(listener.accept()[0])
    accepted.settimeout(30)
    return accepted, client


async def start(make_harness, machine, second):
    lan = Lan(await make_harness(), machine)
    lan.network(ranges=FIXED_RANGES)
    lan.network(second, failover=False, **OWN)
    await lan.harness.start()
    await lan.start("one", "two", networks=("lan", second))
    await lan.is_served_by("one")
    return lan


@pytest.mark.parametrize("second", ["own", pytest.param("first", marks=pytest.mark.extended)])
async def test_a_handover_resets_the_holders_clients_and_spares_the_standbys_connections(make_harness, machine, second):
    lan = await start(make_harness, machine, second)
    with contextlib.ExitStack() as stack:
        clients = [await connect(stack, in_pod(lan, "one"), each, machine.entered()) for each in (IPV4, IPV6)]
        outgoing = [await connect(stack, machine.entered(), each, in_pod(lan, "two")) for each in MACHINE]

        await lan.harness.agent.kill()
        await lan.harness.start()
        outgoing += [await connect(stack, machine.entered(), each, in_pod(lan, "two")) for each in MACHINE]
        verified = await lan.harness.run("allocations", "--verify")
        assert verified.code == 0, verified

        lan.name_successor("two")
        await lan.is_served_by("two")
        for _, client in clients:
            with pytest.raises(ConnectionResetError):
                client.recv(1)
        outgoing += [await connect(stack, machine.entered(), each, in_pod(lan, "one")) for each in MACHINE]
        for accepted, client in outgoing:
            client.sendall(b"x")
            assert accepted.recv(1) == b"x"


@pytest.mark.extended
async def test_a_displaced_holder_resets_nothing(make_harness, machine):
    lan = await start(make_harness, machine, "own")
    with contextlib.ExitStack() as stack:
        accepted, _ = await connect(stack, in_pod(lan, "one"), IPV4, machine.entered())
        (holder,) = lan.reservation().holders
        lan.write(lan.reservation().with_holders([replace(holder, node="far", lease="0" * 32, label="far", pod="far")]))
        await lan.harness.until(lambda: lan.harness.events("one", "StandingBy"), "the holder stands by")
        assert accepted.send(b"x") == 1
