"""The controller's plugins share their watches."""

import asyncio
import json
import threading
import uuid

import pytest

from dragoman.controller.shared_watches import SharingCluster, _Packer
from dragoman_hookspecs import ApiRefused, api_path

CLASSES = "/apis/resource.k8s.io/v1/deviceclasses"
SLICES = "/apis/resource.k8s.io/v1/resourceslices"


def device_class(name, **labels):
    metadata = {"name": name, "labels": labels}
    return {"apiVersion": "resource.k8s.io/v1", "kind": "DeviceClass", "metadata": metadata, "spec": {}}


class Plugin:
    """Watches in a thread, and ruins each object that it gets."""

    def __init__(self, cluster, path):
        self._events, self.stopped, loop = asyncio.Queue(), threading.Event(), asyncio.get_running_loop()

        def changed(type_, body):
            name = body.pop("metadata", {}).get("name", "")
            loop.call_soon_threadsafe(self._events.put_nowait, f"{type_} {name}".strip())

        self.running = asyncio.create_task(asyncio.to_thread(cluster.watch, path, changed, self.stopped))

    async def sees(self, *expected):
        async with asyncio.timeout(60):
            assert tuple([await self._events.get() for _ in expected]) == expected

    async def stop(self):
        self.stopped.set()
        await asyncio.wait([self.running])


@pytest.fixture
async def watch(client, clock):
    cluster, plugins = SharingCluster(client, clock, asyncio.get_running_loop(), manager="tests"), []

    def start(path):
        plugins.append(Plugin(cluster, path))
        return plugins[-1]

    yield start
    await asyncio.gather(*(plugin.stop() for plugin in plugins))


async def test_a_later_plugin_gets_the_present_objects_without_a_request(server, client, watch):
    server.create(device_class("old"))
    first = watch(CLASSES)
    await first.sees("ADDED old", "SYNCED")
    server.create(device_class("new"))
    server.delete("deviceclasses", "old")
    await first.sees("ADDED new", "DELETED old")

    second = watch(CLASSES)
    await second.sees("ADDED new", "SYNCED")
    await first.stop()
    server.delete("deviceclasses", "new")
    await second.sees("DELETED new")
    assert client.requests == 2

    await second.stop()
    await watch(CLASSES).sees("SYNCED")
    assert client.requests > 2


@pytest.mark.parametrize(("selector", "watches"), [("team=red", 1), ("team in (red)", 2)])
async def test_a_selector_shows_the_same_here_as_on_the_server(server, client, watch, selector, watches):
    server.create(device_class("nic", team="blue"))
    some, everything = watch(f"{CLASSES}?labelSelector={selector}"), watch(CLASSES)
    await some.sees("SYNCED")
    await everything.sees("ADDED nic", "SYNCED")
    for labels in ({"team": "red"}, {"team": "red", "rack": "1"}, {}):
        body = server.get("deviceclasses", "nic")
        server.update(body | {"metadata": body["metadata"] | {"labels": labels}})
        await everything.sees("MODIFIED nic")
    await some.sees("ADDED nic", "MODIFIED nic", "DELETED nic")
    assert client.requests == 2 * watches


async def test_slices_are_selected_by_driver(server, watch):
    for name in ("gpu", "net"):
        pool = {"name": "a", "generation": 1, "resourceSliceCount": 1}
        spec = {"driver": f"{name}.example.com", "nodeName": "a", "pool": pool}
        server.create(device_class(name) | {"kind": "ResourceSlice", "spec": spec})
    await watch(api_path(SLICES, fields={"spec.driver": "net.example.com"})).sees("ADDED net", "SYNCED")


async def test_every_plugin_gets_a_refusal_and_can_try_again(server, watch):
    server.faults.fail(403, path="deviceclasses", count=100)
    for plugin in (watch(CLASSES), watch(CLASSES)):
        with pytest.raises(ApiRefused):
            await plugin.running
    server.faults.clear()
    await watch(CLASSES).sees("SYNCED")


async def test_a_failed_read_does_not_cost_a_controller_the_reads_before_it(server, client, clock):
    server.create(device_class("a"))
    cluster = SharingCluster(client, clock, asyncio.get_running_loop(), manager="tests")
    server.faults.fail(500, count=2)
    assert (await asyncio.to_thread(cluster.get, f"{CLASSES}/a"))["metadata"]["name"] == "a"
    server.faults.fail(500, count=2)
    assert len(await asyncio.to_thread(cluster.list, CLASSES)) == 1


def test_objects_stay_whole_and_small_although_the_first_is_unlike_the_others():
    managed = [{"manager": "kubelet", "fieldsV1": {f"f:{uuid.uuid4()}": {} for _ in range(50)}}]
    items = [{"metadata": {"name": f"claim-{number}", "managedFields": managed}} for number in range(200)]
    packer = _Packer()
    packer.pack(device_class("first"))
    packed = [packer.pack(item) for item in items]

    assert [each.unpack() for each in packed] == items
    stored = sum(len(each.data) for each in packed) + sum(map(len, {each.dictionary for each in packed}))
    assert stored < len(json.dumps(items)) / 10


def test_objects_that_are_all_different_do_not_each_keep_a_dictionary():
    packer = _Packer()
    packed = [packer.pack(device_class(str(uuid.uuid4()), id=str(uuid.uuid4()))) for _ in range(1000)]
    assert len({each.dictionary for each in packed}) <= 1 + (1000).bit_length()
