"""The node's labels and addresses, and those of the API server."""

import asyncio
from contextlib import asynccontextmanager

import msgspec
import pytest

from dragoman.aio.tasks import cancel_and_wait
from dragoman.kube.node import NodeFacts, NodeReader
from dragoman_testkit.sandbox.apiserver import ApiServer
from dragoman_testkit.sandbox.apiserver.resources import Resource


@pytest.fixture
async def server():
    slices = Resource(group="discovery.k8s.io", plural="endpointslices", kind="EndpointSlice")
    async with ApiServer(extra=[slices]) as running:
        yield running


def create(server, name="n1", addresses=(), **labels):
    node = server.create({"apiVersion": "v1", "kind": "Node", "metadata": {"name": name, "labels": labels}})
    listed = [dict(zip(("type", "address"), each.split(), strict=True)) for each in addresses]
    return server.update_status(node | {"status": {"addresses": listed}})


@pytest.fixture
def reader(client, clock):
    return NodeReader(client, clock, "n1")


@asynccontextmanager
async def watching(reader):
    """Yield a function that waits for an answer after which a condition holds."""
    seen = asyncio.Event()
    task = asyncio.create_task(reader.watch(seen.set))

    async def until(condition=lambda: True):
        async with asyncio.timeout(60):
            while await seen.wait() and not condition():
                seen.clear()

    try:
        yield until
    finally:
        await cancel_and_wait(task)


@pytest.mark.parametrize(
    ("listed", "primary"),
    [
        (["Hostname 10.9.9.9", "ExternalIP 192.0.2.1", "InternalIP 10.0.0.1", "InternalIP 10.0.1.1"], {"10.0.0.1"}),
        (["InternalIP fd00::1", "InternalIP fd00::2", "ExternalIP 192.0.2.1"], {"fd00::1", "192.0.2.1"}),
        (["InternalIP nonsense", "InternalIP ::ffff:10.0.0.1"], {"10.0.0.1"}),
        ([], set()),
    ],
)
async def test_the_first_address_of_each_family_is_primary(server, reader, listed, primary):
    create(server, addresses=listed)
    async with watching(reader) as until:
        await until()
    assert set(reader.facts.addresses) == primary
    assert [f"http://{address}:{port}" for address, port in reader.facts.server] == [server.url]


async def test_labels_are_followed_and_a_node_that_registers_again_keeps_its_addresses(server, reader):
    create(server, addresses=["InternalIP 10.0.0.1"], rack="r1")
    async with watching(reader) as until:
        await until(lambda: reader.facts.labels == {"rack": "r1"})
        server.delete("nodes", "n1")
        create(server, rack="r2")
        create(server, "n2", ["InternalIP 10.0.0.2"], rack="other")
        await until(lambda: reader.facts.labels == {"rack": "r2"})
    assert reader.facts.addresses == ("10.0.0.1",)


async def test_a_refusal_keeps_what_was_known(server, reader):
    known = NodeFacts(labels={"rack": "r1"}, addresses=("10.0.0.1",), backends=(("10.0.0.9", 443),))
    reader.facts = known
    server.faults.fail(403, count=100)
    async with watching(reader) as until:
        await until()
    assert msgspec.structs.replace(reader.facts, server=()) == known


async def test_without_the_right_to_watch_the_node_is_polled(server, reader, finish):
    node = create(server, rack="r1")
    server.faults.fail(403, verb="watch", count=1000)
    async with watching(reader) as until:
        await until()
        server.update(node | {"metadata": node["metadata"] | {"labels": {"rack": "r2"}}})
        await finish(until(lambda: reader.facts.labels == {"rack": "r2"}))


async def test_the_servers_behind_the_service_are_read(server, reader):
    endpoints = [{"addresses": ["10.5.0.2"]}, {"addresses": ["10.5.0.1"], "conditions": {"ready": True}}]
    head = {"apiVersion": "discovery.k8s.io/v1", "kind": "EndpointSlice", "ports": [{"name": "https", "port": 6443}]}
    server.create(head | {"metadata": {"name": "kubernetes", "namespace": "default"}, "endpoints": endpoints})
    async with watching(reader) as until:
        await until()
    assert reader.facts.backends == (("10.5.0.1", 6443), ("10.5.0.2", 6443))
