"""The controller of address pools on the embedded API server."""

import asyncio
import threading

import pytest

from dragoman.aio.clock import SystemClock
from dragoman.kube.client.access import Access
from dragoman.kube.client.rest import KubeClient
from dragoman.kube.cluster import KubeCluster
from dragoman_addresses.controller import _displaced
from dragoman_addresses.controller.loop import AddressController
from dragoman_addresses.model.spec import API_VERSION
from dragoman_addresses.settings import ControllerSettings
from dragoman_hookspecs import Context, RunController
from dragoman_testkit.sandbox.apiserver import ApiServer
from tests.objects.addresses import address_pool, claim, fixed_reservation, node_object, with_fixed


@pytest.mark.parametrize("status", [422, 500])
async def test_a_pool_whose_status_cannot_be_written_does_not_hold_up_the_others(status, tmp_path):
    async with ApiServer() as server, KubeClient(Access(server=server.url), timeout=60) as client:
        server.create(address_pool("first", "192.0.2.0/24"))
        server.create(address_pool("second", "198.51.100.0/24"))
        server.faults.fail(status, path="/first/status", count=10**6)
        cluster = KubeCluster(client, SystemClock(), asyncio.get_running_loop(), manager="tests")
        request = RunController(cluster=cluster, stopped=threading.Event())
        controller = AddressController(
            Context(node_name="", driver_name="net.dragoman.dev", state_dir=tmp_path, cdi_dir=tmp_path), None
        )
        running = asyncio.create_task(asyncio.to_thread(controller.run_controller, request))

        def reported():
            return [pool["metadata"]["name"] for pool in server.list("addresspools") if pool.get("status")]

        try:
            async with asyncio.timeout(60):
                await server.until(lambda: reported() == ["second"])
                server.faults.clear()
                await server.until(lambda: reported() == ["first", "second"])
        finally:
            request.stopped.set()
            await running


async def test_a_refused_pool_is_a_problem_until_it_is_deleted(tmp_path):
    problems, loop = asyncio.Queue(), asyncio.get_running_loop()
    context = Context(
        node_name="",
        driver_name="net.dragoman.dev",
        state_dir=tmp_path,
        cdi_dir=tmp_path,
        report_problems=lambda found: loop.call_soon_threadsafe(problems.put_nowait, list(found)),
    )
    async with ApiServer() as server, KubeClient(Access(server=server.url), timeout=60) as client:
        server.create(address_pool("narrow", "192.0.2.0/25"))
        server.create(address_pool("wide", "192.0.2.0/24"))
        cluster = KubeCluster(client, SystemClock(), loop, manager="tests")
        request = RunController(cluster=cluster, stopped=threading.Event())
        running = asyncio.create_task(asyncio.to_thread(AddressController(context, None).run_controller, request))
        try:
            async with asyncio.timeout(60):
                while not (found := await problems.get()):  # it may have seen only the first pool
                    pass
                (problem,) = found
                assert problem.reason == "AddressPoolRefused"
                assert "AddressPool wide is refused: it overlaps the older pool narrow" in problem.message
                server.delete("addresspools", "wide")
                while await problems.get():
                    pass
        finally:
            request.stopped.set()
            await running


async def test_a_block_of_an_earlier_release_loses_its_owner_and_is_freed_some_time_after_its_node(tmp_path):
    context = Context(node_name="", driver_name="net.dragoman.dev", state_dir=tmp_path, cdi_dir=tmp_path)
    async with ApiServer() as server, KubeClient(Access(server=server.url), timeout=60) as client:
        uid = server.create(node_object("one"))["metadata"]["uid"]
        owners = [{"apiVersion": "v1", "kind": "Node", "name": "one", "uid": uid}]
        block = {"apiVersion": API_VERSION, "kind": "AddressBlock", "spec": {"cidr": "192.0.2.2/31", "nodeName": "one"}}
        server.create(block | {"metadata": {"name": "192.0.2.2-31", "ownerReferences": owners}})
        cluster = KubeCluster(client, SystemClock(), asyncio.get_running_loop(), manager="tests")
        request = RunController(cluster=cluster, stopped=threading.Event())
        controller = AddressController(context, ControllerSettings(grace_seconds=1))
        running = asyncio.create_task(asyncio.to_thread(controller.run_controller, request))
        try:
            async with asyncio.timeout(60):
                await server.until(lambda: not server.list("addressblocks")[0]["metadata"].get("ownerReferences"))
                server.delete("nodes", "one")
                assert server.list("addressblocks")
                await server.until(lambda: not server.list("addressblocks"))
        finally:
            request.stopped.set()
            await running


async def test_a_nodes_address_is_reserved_and_a_pod_that_has_it_is_reported_until_it_is_gone(tmp_path):
    problems, metrics, loop = asyncio.Queue(), [], asyncio.get_running_loop()
    context = Context(
        node_name="",
        driver_name="net.dragoman.dev",
        state_dir=tmp_path,
        cdi_dir=tmp_path,
        report_problems=lambda found: loop.call_soon_threadsafe(problems.put_nowait, list(found)),
    )
    async with ApiServer() as server, KubeClient(Access(server=server.url), timeout=60) as client:
        server.create(address_pool("lan", "192.0.2.0/29"))
        node = server.create(node_object("b"))
        server.update_status(node | {"status": {"addresses": [{"type": "InternalIP", "address": "192.0.2.5"}]}})
        body = claim("db", "192.0.2.5/29", pool="lan")
        spec = {"devices": {"requests": [{"name": "net", "exactly": {"deviceClassName": "any"}}]}}
        server.update_status(server.create(body | {"spec": spec}) | {"status": body["status"]})
        cluster = KubeCluster(client, SystemClock(), loop, manager="tests")
        request = RunController(cluster=cluster, stopped=threading.Event(), metrics=metrics.append)
        controller = AddressController(context, ControllerSettings())
        running = asyncio.create_task(asyncio.to_thread(controller.run_controller, request))

        def status():
            return server.get("addresspools", "lan").get("status", {})

        try:
            async with asyncio.timeout(60):
                while not (found := await problems.get()):
                    pass
                await server.until(lambda: server.list("events") and status())
                assert [(each.reason, "default/db" in each.message) for each in found] == [("DuplicateAddress", True)]
                assert "also used by node b" in server.list("events")[0]["message"]
                assert (status()["reserved"], status()["used"]) == (["192.0.2.5"], 1)
                lines = {"dragoman_duplicate_addresses 1.0", 'dragoman_address_pool_free{family="IPv4",pool="lan"} 5.0'}
                assert lines <= set(metrics[0]().splitlines())

                server.delete("resourceclaims", "db-nic", "default")
                await server.until(lambda: status()["used"] == 0)
                while await problems.get():
                    pass
        finally:
            request.stopped.set()
            await running


async def test_standbys_and_displaced_pods_are_counted_but_no_duplicates(tmp_path, monkeypatch):
    monkeypatch.setattr(_displaced, "_SILENT_SECONDS", 0)
    problems, metrics, loop = asyncio.Queue(), [], asyncio.get_running_loop()
    context = Context(
        node_name="",
        driver_name="net.dragoman.dev",
        state_dir=tmp_path,
        cdi_dir=tmp_path,
        report_problems=lambda found: loop.call_soon_threadsafe(problems.put_nowait, list(found)),
    )
    links = [
        ("dns-a", 1, "a", "active"),
        ("dns-b", 1, "b", "standby"),
        ("moved", 2, "a", "active"),
        ("left", 2, "dead", "active"),
        ("rebooted", 2, "b", "active"),
        ("twin-a", 3, "a", None),
        ("twin-b", 3, "b", None),
    ]
    async with ApiServer() as server, KubeClient(Access(server=server.url), timeout=60) as client:
        server.create(address_pool("lan", "192.0.2.0/29"))
        for node in (node_object("a", "True"), node_object("b", "True"), node_object("dead", "Unknown")):
            server.update_status(server.create(node) | {"status": node["status"]})
        for host, pod in enumerate(("dns-a", "moved", "twin-a"), 1):
            # One that is created with its addresses counts as restored from a backup.
            held = fixed_reservation(f"192.0.2.{host}", "lan", pod=pod, node="a")
            server.update(server.create(held | {"spec": held["spec"] | {"addresses": []}}) | {"spec": held["spec"]})
        spec = {"devices": {"requests": [{"name": "net", "exactly": {"deviceClassName": "any"}}]}}
        for pod, host, node, role in links:
            body = with_fixed(claim(pod, f"192.0.2.{host}/29", pool="lan", node=node), role)
            server.update_status(server.create(body | {"spec": spec}) | {"status": body["status"]})
        cluster = KubeCluster(client, SystemClock(), loop, manager="tests")
        request = RunController(cluster=cluster, stopped=threading.Event(), metrics=metrics.append)
        controller = AddressController(context, ControllerSettings())
        running = asyncio.create_task(asyncio.to_thread(controller.run_controller, request))
        try:
            async with asyncio.timeout(60):
                while len(found := await problems.get()) < 2:
                    pass
            duplicate, displaced = found
            assert "192.0.2.3 is used by" in duplicate.message
            assert duplicate.advice.startswith("keep pod default/twin-a,")
            assert displaced.message.startswith("the agent of node b has not muted pod default/rebooted (192.0.2.2),")
            for host, role, count in ((1, "standby", 1), (1, "unconfirmed", 0), (2, "active", 1), (2, "displaced", 2)):
                sample = f'dragoman_fixed_address_pods{{address="192.0.2.{host}",pool="lan",role="{role}"}} {count}'
                assert sample in metrics[0]()
        finally:
            request.stopped.set()
            await running
