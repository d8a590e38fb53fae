"""The commands' reader, over the real client and against the sandbox's API server."""

import asyncio
import contextlib
import os
import time

import pytest

from dragoman.aio.clock import SystemClock
from dragoman.kube.client.access import Access
from dragoman.kube.client.rest import KubeClient
from dragoman.kube.cluster import KubeCluster
from dragoman_hookspecs import ApiRefused, DragomanError
from dragoman_kit.commands.kinds import DEVICE_CLASSES, NETWORK_DEFINITIONS, NODE_REPORTS, NODES, PODS
from dragoman_kit.commands.reader import ClusterReader, CompactReader, Forbidden
from dragoman_testkit.sandbox.apiserver.resources import Resource
from dragoman_testkit.sandbox.apiserver.server import ApiServer

call = asyncio.to_thread


@pytest.fixture
async def server():
    reports = Resource(group="dragoman.dev", version="v1alpha1", kind="NodeReport", plural="nodereports")
    async with ApiServer(extra=[reports]) as server:
        yield server


@pytest.fixture
async def reader(server):
    async with KubeClient(Access(server=server.url), timeout=60) as client:
        yield ClusterReader(KubeCluster(client, SystemClock(), asyncio.get_running_loop(), manager="test"))


def create(server, kind, name, **labels):
    metadata = {"name": name, "labels": labels}
    server.create({"apiVersion": kind.api_version, "kind": kind.kind, "metadata": metadata, "spec": {}})


async def test_a_listed_object_is_found_by_its_name(server, reader):
    create(server, DEVICE_CLASSES, "nic")
    (listed,) = await call(reader.list, DEVICE_CLASSES)
    assert listed["apiVersion"] == "resource.k8s.io/v1"
    assert await call(reader.get, DEVICE_CLASSES, "nic") == listed
    assert [await call(reader.get, DEVICE_CLASSES, name) for name in ("other", "a/b")] == [None, None]


@pytest.mark.parametrize(
    ("kind", "path"),
    [
        (PODS, "/pods"),
        (DEVICE_CLASSES, "/deviceclasses"),
        (NODE_REPORTS, "/nodereports"),
        (NETWORK_DEFINITIONS, "/apis"),
    ],
)
async def test_a_missing_right_never_reads_as_no_objects(server, reader, kind, path):
    server.faults.forbid(path)
    assert (await call(reader.list, kind), reader.denied) == (None, [kind])
    for request in ((reader.require, kind), (reader.decoded, kind, dict), (reader.get, kind, "a", "default")):
        with pytest.raises(Forbidden):
            await call(*request)


async def test_a_crd_that_is_not_installed_has_no_objects_whatever_the_rights(server, reader):
    assert await call(reader.require, NETWORK_DEFINITIONS) == ()
    server.faults.forbid(NETWORK_DEFINITIONS.plural)
    assert (await call(reader.list, NETWORK_DEFINITIONS), reader.denied) == ((), [])


async def test_a_cluster_without_dra_fails_a_command_that_requires_it(server, reader):
    server.serve_versions([])
    assert (await call(reader.serves, DEVICE_CLASSES), await call(reader.list, DEVICE_CLASSES)) == (False, ())
    with pytest.raises(ApiRefused, match="deviceclasses"):
        await call(reader.require, DEVICE_CLASSES)


@pytest.mark.parametrize("status", [401, 500])
async def test_other_failures_are_raised(server, reader, status):
    server.faults.fail(status, path="/nodereports", count=100)
    with pytest.raises(DragomanError, match=str(status)):
        await call(reader.list, NODE_REPORTS)


async def test_only_list_reads_a_selection_once(server, reader):
    await call(reader.list, NODES)
    create(server, NODES, "late", zone="a")
    assert await call(reader.list, NODES) == ()
    assert len(await call(reader.list, NODES, labels={"zone": "a"})) == len(await call(reader.require, NODES)) == 1


async def test_every_page_is_decoded_with_the_selector(server, reader):
    names = [f"node-{number:03}" for number in range(501)]
    for name in names:
        create(server, NODES, name, zone="a")
    create(server, NODES, "other")
    assert await call(reader.decoded, NODES, lambda each: each["metadata"]["name"], labels={"zone": "a"}) == names
    assert server.requests.count(("list", "/api/v1/nodes")) > 1


async def test_a_slow_list_shows_its_progress_on_a_terminal(server, reader):
    for number in range(300):
        create(server, NODES, f"node-{number:03}")
    ours, theirs = os.openpty()
    with os.fdopen(ours) as screen, os.fdopen(theirs, "w") as terminal, contextlib.redirect_stderr(terminal):
        await call(reader.decoded, NODES, lambda _: time.sleep(0.002))
        terminal.write("done\n")
        assert b"reading nodes: 250 of 300" in screen.buffer.readline()


async def test_a_compressed_list_reads_like_a_plain_one(server, reader):
    for number in range(501):
        create(server, NODES, f"node-{number:03}")
    plain = await call(reader.list, NODES)
    async with KubeClient(Access(server=server.url), timeout=60) as client:
        compact = CompactReader(KubeCluster(client, SystemClock(), asyncio.get_running_loop(), manager="test"))
        compressed = await call(compact.list, NODES)
        assert await call(compact.first, NODES, 2) == (plain[:2], 501)
    assert (len(compressed), list(compressed), list(reversed(compressed))) == (501, plain, plain[::-1])
    for index in (0, 250, -1, slice(249, 252)):
        assert compressed[index] == plain[index]
    with pytest.raises(IndexError):
        compressed[501]
