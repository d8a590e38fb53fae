import asyncio
import gzip
import socket
import subprocess
import sys
import textwrap
import threading
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path

import pytest

from dragoman.devices.slices.cache import SliceList
from dragoman.kube.client.access import Access
from dragoman.kube.client.errors import ApiError, ServerUnavailable, failure
from dragoman.kube.client.rest import KubeClient, decode
from dragoman.model.errors import Unavailable
from dragoman_hookspecs import ApiRefused
from dragoman_testkit.sandbox.apiserver import ApiServer, Cause

NODE = {"apiVersion": "v1", "kind": "Node", "metadata": {"name": "n1"}}
SLICES = "/apis/resource.k8s.io/v1/resourceslices"


@contextmanager
def silent_server() -> Iterator[str]:
    """Accepts connections and never answers."""
    with socket.create_server(("127.0.0.1", 0)) as listener:
        yield f"http://127.0.0.1:{listener.getsockname()[1]}"


async def test_an_answer_is_raw_bytes_and_each_request_is_counted(server: ApiServer, client: KubeClient) -> None:
    server.create(NODE)
    assert b'"name": "n1"' in await client.get("/api/v1/nodes/n1")
    await client.get("/api/v1/nodes", {"fieldSelector": "metadata.name=n1"})
    assert client.requests == 2
    assert server.requests == [("get", "/api/v1/nodes/n1"), ("list", "/api/v1/nodes")]


@pytest.mark.parametrize("path", ["/apis/resource.k8s.io/v7/resourceslices", "/apis/unknown.example.com/v1/things"])
async def test_a_missing_object_and_a_path_that_is_not_served_are_distinguished(client: KubeClient, path: str) -> None:
    with pytest.raises(ApiError) as missing:
        await client.get("/api/v1/nodes/n1")
    with pytest.raises(ApiError) as unknown:
        await client.get(path)
    assert (missing.value.status, missing.value.reason, missing.value.not_served) == (404, "NotFound", False)
    assert (unknown.value.status, unknown.value.not_served) == (404, True)


@pytest.mark.parametrize("status", [500, 503, 429])
async def test_a_temporary_error_is_unavailable_and_keeps_retry_after(
    server: ApiServer, client: KubeClient, status: int
) -> None:
    server.faults.fail(status, message="overloaded", retry_after=70)
    with pytest.raises(ServerUnavailable, match="overloaded") as caught:
        await client.get("/version")
    assert (caught.value.status, caught.value.retry_after) == (status, 70.0)
    assert client.requests == 1


async def test_a_refusal_carries_its_causes(server: ApiServer, client: KubeClient) -> None:
    server.faults.fail(422, reason="Invalid", message="no", causes=[Cause("spec.x", "FieldValueInvalid", "bad")])
    with pytest.raises(ApiError) as caught:
        await client.request("POST", SLICES, body={"kind": "ResourceSlice"})
    assert [(c.field, c.reason, c.message) for c in caught.value.causes] == [("spec.x", "FieldValueInvalid", "bad")]


async def test_a_refused_connection_is_unavailable() -> None:
    with socket.socket() as deaf:  # as long as it holds the port nobody else listens there
        deaf.bind(("127.0.0.1", 0))
        async with KubeClient(Access(server=f"http://127.0.0.1:{deaf.getsockname()[1]}")) as client:
            with pytest.raises(Unavailable, match="cannot be reached"):
                await client.get("/version")


async def test_a_connection_that_times_out_is_reported_without_a_memory_address() -> None:
    # The first connection fills the queue, so the kernel ignores the next.
    with socket.create_server(("127.0.0.1", 0), backlog=0) as full, socket.create_connection(full.getsockname()):
        async with KubeClient(Access(server=f"http://127.0.0.1:{full.getsockname()[1]}"), timeout=0.1) as client:
            with pytest.raises(Unavailable, match=r"127\.0\.0\.1 timed out") as caught:
                await client.get("/version")
    assert "0x" not in str(caught.value)


async def test_a_server_that_fails_in_tls_is_unavailable_to_requests_and_watches(server: ApiServer) -> None:
    # It answers in plain text, which no TLS client understands.
    async with KubeClient(Access(server=server.url.replace("http:", "https:"))) as client:
        with pytest.raises(Unavailable, match=r"cannot be reached: .*SSL"):
            await client.get("/version")
        async with asyncio.timeout(60), client.watch(SLICES, {"watch": "true"}, idle_timeout=60) as events:
            with pytest.raises(Unavailable, match=r"cannot be reached: .*SSL"):
                await anext(aiter(events))


async def test_a_request_that_is_never_answered_is_unavailable() -> None:
    with silent_server() as url:
        async with KubeClient(Access(server=url), timeout=0.1) as client:
            with pytest.raises(Unavailable):
                await client.get("/version")


async def test_requests_that_wait_for_a_thread_are_bounded_too() -> None:
    with silent_server() as url:
        async with KubeClient(Access(server=url), timeout=0.1, threads=1) as client:
            results = await asyncio.gather(*(client.get("/version") for _ in range(3)), return_exceptions=True)
    assert all(isinstance(result, Unavailable) for result in results)


async def test_an_answer_that_is_not_the_expected_json_is_unavailable() -> None:
    with pytest.raises(Unavailable, match="cannot be read"):
        decode("list", b"<html>proxy</html>", SliceList)
    with pytest.raises(Unavailable, match="cannot be read"):
        decode("list", b'{"items": 4}', SliceList)


async def test_a_read_survives_that_the_server_closed_the_kept_connection(
    server: ApiServer, client: KubeClient
) -> None:
    await client.get("/version")
    await server.stop(for_now=True)
    await server.start()
    assert b"1.37" in await client.get("/version")


async def test_a_closed_client_fails_at_once(server: ApiServer, client: KubeClient) -> None:
    await client.aclose()
    with pytest.raises(Unavailable, match="was closed"):
        await client.get("/version")
    assert server.requests == []


@pytest.mark.variation
async def test_a_hundred_clients_with_watches_leave_no_thread_behind(server: ApiServer) -> None:
    others = set(threading.enumerate())  # those of earlier tests may wait for an answer still
    for _ in range(100):
        async with KubeClient(Access(server=server.url)) as client:
            await client.get("/version")
            async with client.watch(SLICES, {"watch": "true"}, idle_timeout=60):
                pass
    left = [thread for thread in set(threading.enumerate()) - others if thread.name.startswith("kube")]
    for thread in left:
        await asyncio.to_thread(thread.join, 60)
    assert not any(thread.is_alive() for thread in left)


async def test_stopping_ends_an_idle_watch_at_once(server: ApiServer) -> None:
    client = KubeClient(Access(server=server.url))
    await client.connect()
    seen: list[str] = []

    async def follow() -> None:
        async with client.watch(SLICES, {"watch": "true"}, idle_timeout=600) as events:
            seen.extend([event.type async for event in events])

    task = asyncio.create_task(follow())
    await server.until(lambda: bool(server.requests))
    await client.aclose()
    await task
    assert seen == []


@pytest.mark.variation
@pytest.mark.parametrize("what", ["request", "watch"])
def test_a_process_with_a_pending_call_ends_without_waiting_for_it(what: str, tmp_path: Path) -> None:
    script = tmp_path / "pending.py"
    script.write_text(
        textwrap.dedent("""
        import asyncio, sys
        from dragoman.kube.client.access import Access
        from dragoman.kube.client.rest import KubeClient

        async def follow(client):
            async with client.watch("/version", {}, idle_timeout=3600) as events:
                async for event in events:
                    pass

        async def main():
            client = KubeClient(Access(server=sys.argv[1]), timeout=3600)
            await client.connect()
            call = follow(client) if sys.argv[2] == "watch" else client.get("/version")
            task = asyncio.ensure_future(call)
            while not client.requests:
                await asyncio.sleep(0)
            task.cancel()

        asyncio.run(main())
        """)
    )
    with silent_server() as url:
        done = subprocess.run([sys.executable, str(script), url, what], timeout=100, check=False)
    assert done.returncode == 0


async def test_a_kubeconfig_names_server_and_token(server: ApiServer, tmp_path: Path) -> None:
    config = tmp_path / "config"
    config.write_text(
        textwrap.dedent(f"""
        apiVersion: v1
        kind: Config
        current-context: c
        contexts: [{{name: c, context: {{cluster: k, user: u}}}}]
        clusters: [{{name: k, cluster: {{server: "{server.url}"}}}}]
        users: [{{name: u, user: {{token: secret}}}}]
        """)
    )
    async with KubeClient(Access(kubeconfig=config)) as client:
        assert b"1.37" in await client.get("/version")
    assert server.authorizations == ["Bearer secret"]


def test_a_refusal_that_names_nothing_names_the_request() -> None:
    plain = failure("GET /apis/a/v1/things", 404, {}, b"404 page not found")
    about = failure(
        "GET /x", 404, {}, b'{"reason": "NotFound", "message": "things \\"a\\" not found", "details": {"kind": "t"}}'
    )
    silent = failure("GET /x", 302, {}, b"")
    assert str(plain) == "GET /apis/a/v1/things: the API server answered 404: 404 page not found"
    assert str(about) == 'the API server answered 404 NotFound: things "a" not found'
    assert str(silent) == "GET /x: the API server answered 302"


@pytest.mark.parametrize("name", ["", ".", "..", "../pods", "%2E%2E", "a%2Fb", "a%252Fb", "a#b", "?x="])
async def test_a_path_whose_name_would_change_what_it_addresses_is_not_sent(client, name):
    with pytest.raises(ApiRefused, match="was not sent"):
        await client.request("DELETE", f"/api/v1/nodes/{name}")
    assert client.requests == 0


async def test_a_list_arrives_compressed_and_a_watch_does_not_ask_for_that() -> None:
    listed, encodings = b'{"items": [%s{}]}' % (b"{}," * 1000), {}

    async def serve(reader: asyncio.StreamReader, writer: asyncio.StreamWriter) -> None:
        head = (await reader.readuntil(b"\r\n\r\n")).lower()
        is_watch = b"watch=1" in head
        encodings["watch" if is_watch else "list"] = b"accept-encoding: gzip" in head
        body, encoding = (b"", b"identity") if is_watch else (gzip.compress(listed), b"gzip")
        headers = b"Connection: close\r\nContent-Encoding: %s\r\nContent-Length: %d" % (encoding, len(body))
        writer.write(b"HTTP/1.1 200 OK\r\n%s\r\n\r\n%s" % (headers, body))
        writer.close()

    async with await asyncio.start_server(serve, "127.0.0.1", 0) as server:
        url = f"http://127.0.0.1:{server.sockets[0].getsockname()[1]}"
        async with KubeClient(Access(server=url)) as client:
            assert await client.get(SLICES) == listed
            async with client.watch(SLICES, {"watch": "1"}, idle_timeout=60) as events:
                assert [event async for event in events] == []
    assert encodings == {"list": True, "watch": False}
