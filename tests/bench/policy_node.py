"""Usage: python -m tests.bench.policy_node, as root. What network policy costs a pod, and how soon a change applies."""

import asyncio
import socket
import statistics
import sys
import threading
import time

from dragoman.kubelet.environment import prepare_environment
from tests.policy import packets
from tests.policy.sites import app, flows, make_site, pod, policy

OUTSIDE, DB, WEB, OPEN = 1, 10, 20, 30
ROUNDS = 15


def from_web(number):
    """Ten rules, of which the last matches. Each ``number`` needs a new answer from the controller."""
    peer = app("web")
    peer["podSelector"]["matchExpressions"] = [{"key": f"edit-{number}", "operator": "DoesNotExist"}]
    rules = [{"from": [peer], "ports": [{"port": port}]} for port in (*range(1, 10), 5000 + number)]
    return policy("db", app("db") | {"ingress": rules})


async def milliseconds(awaitable):
    start = time.monotonic()
    await awaitable
    return 1000 * (time.monotonic() - start)


def gigabits(namespaces, flow, seconds=0.3):
    """Return the throughput of one TCP connection."""
    with (
        packets.open_socket(namespaces[flow.destination], flow.destination, socket.SOCK_STREAM, flow.port) as server,
        packets.open_socket(namespaces[flow.source], flow.source, socket.SOCK_STREAM) as client,
    ):
        server.listen()
        for each in (server, client):
            each.setblocking(True)
        client.connect((flow.destination, flow.port))
        start, total, buffer = time.monotonic(), 0, bytearray(1 << 20)

        def send(block=bytes(1 << 20)):
            while time.monotonic() < start + seconds:
                client.sendall(block)
            client.shutdown(socket.SHUT_WR)

        threading.Thread(target=send).start()
        with server.accept()[0] as accepted:
            while count := accepted.recv_into(buffer):
                total += count
        return 8e-9 * total / (time.monotonic() - start)


async def measure(site):
    """Yield names and samples. Cases that are compared take turns."""
    site.put(from_web(0))
    await site.start(pod("db", DB), web := pod("web", WEB), pod("open", OPEN))
    await site.expect(allowed=flows(WEB, DB, 5000))
    for number in range(ROUNDS):
        for label, host, name in (("other", OPEN, "without"), ("db", DB, "with")):
            yield f"pod start {name} rules, ms", await milliseconds(site.start(new := pod("new", 40, label)))
            await site.delete(new)
            flow = flows(WEB, host, 5000 + number)[0]
            yield f"throughput {name} rules, Gbit/s", await asyncio.to_thread(gigabits, site.namespaces, flow)
        site.put(from_web(number + 1))
        probe = flows(WEB, DB, 5001 + number)[:1]
        yield "policy with a new selector applies, ms", await milliseconds(site.expect(allowed=probe))
        site.put(first := policy("open", app("open")))
        closed = flows(OUTSIDE, OPEN, 80)[:1]
        yield "first policy isolates, ms", await milliseconds(site.expect(forbidden=closed))
        site.remove(first)
        await site.expect(allowed=closed)
        site.label(web, {"app": "retired"})
        yield "former peer loses its access, ms", await milliseconds(site.expect(forbidden=probe))
        site.label(web, {"app": "web"})
        await site.expect(allowed=probe)


async def main():
    samples = {}
    async with make_site() as site:
        site.harness.agent.forked = False
        await site.start_controller()
        await site.harness.start()
        async for name, value in measure(site):
            samples.setdefault(name, []).append(value)
    for name, each in samples.items():
        sys.stdout.write(f"{name}: median {statistics.median(each):.1f}, {min(each):.1f} to {max(each):.1f}\n")


if __name__ == "__main__":
    prepare_environment()
    asyncio.run(main())
