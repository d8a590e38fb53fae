"""The monitoring port, with clients of every kind."""

import asyncio
import contextlib
import socket
import struct

import pytest

from dragoman.controller.metrics import ControllerMetrics
from dragoman.status import server


def has_ipv6():
    try:
        socket.create_server(("::1", 0), family=socket.AF_INET6).close()
    except OSError:
        return False
    return True


ipv6 = pytest.mark.skipif(not has_ipv6(), reason="this machine has no IPv6")


@contextlib.asynccontextmanager
async def serving(host="127.0.0.1", silence=60):
    endpoints = server.Endpoints(metrics=lambda: "up 1\n", unready=lambda: "still loading", timeout=silence)
    with server.listen(host, 0) as listener:
        async with asyncio.TaskGroup() as tasks:
            task = tasks.create_task(server.serve(listener, endpoints))
            yield listener.getsockname()[1]
            task.cancel()


async def ask(port, request, host="127.0.0.1"):
    reader, writer = await asyncio.open_connection(host, port)
    with contextlib.closing(writer):
        writer.write(f"{request} HTTP/1.0\r\n\r\n".encode() if request else b"")
        head, _, body = (await asyncio.wait_for(reader.read(), 50)).partition(b"\r\n\r\n")
    return (int(head.split()[1]), body) if head else None


@pytest.mark.parametrize(
    ("line", "answer"),
    [
        ("GET /metrics?name=up", (200, b"up 1\n")),
        ("HEAD /metrics", (200, b"")),
        ("GET /healthz?v", (200, b"ok\n")),
        ("GET /readyz", (503, b"still loading\n")),
    ],
)
async def test_endpoints(line, answer):
    async with serving() as port:
        assert await ask(port, line) == answer


@pytest.mark.parametrize(
    ("host", "client"), [("", "127.0.0.1"), pytest.param("", "::1", marks=ipv6), pytest.param("::1", "::1", marks=ipv6)]
)
async def test_both_address_families_are_served(host, client):
    async with serving(host) as port:
        assert await ask(port, "GET /healthz", client) == (200, b"ok\n")


async def test_a_silent_client_is_disconnected():
    async with serving(silence=0.05) as port:
        assert await ask(port, None) is None


async def test_slow_clients_do_not_lock_out_a_probe():
    async with serving() as port:
        with contextlib.ExitStack() as idle:
            oldest = idle.enter_context(socket.create_connection(("127.0.0.1", port), timeout=50))
            for _ in range(server.MAX_CONNECTIONS - 1):
                idle.enter_context(socket.create_connection(("127.0.0.1", port))).sendall(b"GET /hea")
            assert await ask(port, "GET /healthz") == (200, b"ok\n")
            assert oldest.recv(1) == b""


async def test_a_client_that_resets_leaves_no_traceback(capfd):
    async with serving() as port:
        for _ in range(20):
            with socket.create_connection(("127.0.0.1", port)) as hasty:
                hasty.setsockopt(socket.SOL_SOCKET, socket.SO_LINGER, struct.pack("ii", 1, 0))
                hasty.sendall(b"GET /metrics HTTP/1.0\r\n\r\n")
        assert await ask(port, "GET /healthz") == (200, b"ok\n")
    assert "Traceback" not in capfd.readouterr().err


@pytest.mark.parametrize("broken", [lambda: 7, lambda: None, lambda: "half \ud800\n", lambda: 1 / 0])
def test_a_controller_with_broken_metrics_loses_only_its_own(broken):
    metrics = ControllerMetrics(lambda: True, problems=list)
    metrics.plugins.update(a=lambda: "up 1", b=broken, c=lambda: "down 1\n", d=lambda: "")
    assert metrics.text().endswith("\nup 1\ndown 1\n")
