"""The controller with the agent's client and the embedded API server."""

import asyncio
import threading

import pytest

from dragoman.aio.clock import SystemClock
from dragoman.kube.client.access import Access
from dragoman.kube.client.rest import KubeClient
from dragoman.kube.cluster import KubeCluster
from dragoman_endpoints import controller
from dragoman_hookspecs import Context, NoSettings, RunController
from dragoman_testkit.sandbox.apiserver import ApiServer
from dragoman_testkit.sandbox.apiserver.resources import Resource
from plugins.endpoints.tests.objects import DRIVER, claim, pod, service

KINDS = (
    Resource(group="", plural="services", kind="Service"),
    Resource(group="discovery.k8s.io", plural="endpointslices", kind="EndpointSlice"),
)


@pytest.fixture
async def server(tmp_path):
    context = Context(node_name="", driver_name=DRIVER, state_dir=tmp_path, cdi_dir=tmp_path)
    stopped = threading.Event()
    async with ApiServer(extra=KINDS) as server, KubeClient(Access(server=server.url), timeout=60) as client:
        cluster = KubeCluster(client, SystemClock(), asyncio.get_running_loop(), manager="tests")
        hook = controller.create(context, NoSettings()).run_controller
        running = asyncio.create_task(asyncio.to_thread(hook, RunController(cluster=cluster, stopped=stopped)))
        yield server
        stopped.set()
        await running


def start(server, body, address):
    created = server.update_status(server.create(body) | {"status": body["status"]})
    body = claim(created, address)
    server.update_status(server.create(body) | {"status": body["status"]})


def published(server):
    return [each["addresses"][0] for body in server.list("endpointslices") for each in body["endpoints"]]


def lists(server, plural):
    return sum(verb == "list" and plural in path for verb, path in server.requests)


async def test_slices_follow_pods_of_the_namespace_and_pods_are_watched_only_for_a_service(server):
    start(server, pod("db-0"), "192.0.2.1/24")
    start(server, pod("db-0", namespace="other"), "192.0.2.2/24")
    plain = service()
    server.create(plain | {"metadata": {"namespace": "shop", "name": "plain"}})
    await server.until(lambda: sum("endpointslices" in path for _, path in server.requests) >= 2)
    assert not [path for _, path in server.requests if "pods" in path or "resourceclaims" in path]

    server.create(service())
    await server.until(lambda: published(server) == ["192.0.2.1"])
    (body,) = server.list("endpointslices")
    server.update(body | {"endpoints": [{"addresses": ["10.0.0.1"]}]})
    await server.until(lambda: published(server) == ["192.0.2.1"])
    start(server, pod("db-1"), "192.0.2.3/24")
    await server.until(lambda: published(server) == ["192.0.2.1", "192.0.2.3"])
    server.delete("pods", "db-0", "shop")
    await server.until(lambda: published(server) == ["192.0.2.3"])
    assert (lists(server, "services"), lists(server, "pods")) == (2, 1)

    body = server.get("services", "db", "shop")
    server.update(body | {"metadata": body["metadata"] | {"annotations": {}}})
    await server.until(lambda: not server.list("endpointslices"))
    await server.until(lambda: lists(server, "services") == 3)  # The controller is idle again.
    assert (lists(server, "pods"), server.list("events")) == (1, [])


async def test_a_slice_without_a_service_is_deleted(server):
    labels = {"endpointslice.kubernetes.io/managed-by": "endpoints.dragoman.dev", "kubernetes.io/service-name": "db"}
    metadata = {"namespace": "shop", "name": "db-left", "labels": labels}
    server.create(
        {"apiVersion": "discovery.k8s.io/v1", "kind": "EndpointSlice", "metadata": metadata, "addressType": "IPv4"}
    )
    await server.until(lambda: not server.list("endpointslices"))


async def test_a_slice_that_lost_its_labels_is_overwritten(server):
    start(server, pod("db-0"), "192.0.2.1/24")
    server.create(service())
    await server.until(lambda: published(server))
    (body,) = server.list("endpointslices")
    server.update(body | {"metadata": body["metadata"] | {"labels": {}}, "endpoints": []})
    await server.until(lambda: published(server) == ["192.0.2.1"])


async def test_a_refused_slice_is_reported_once_and_retried(server):
    server.faults.fail(403, verb="create", path="endpointslices", count=2, message="exceeded quota")
    start(server, pod("db-0"), "192.0.2.1/24")
    server.create(service())
    await server.until(lambda: published(server))
    (event,) = server.list("events", "shop")
    assert (event["reason"], "exceeded quota" in event["message"]) == ("EndpointSliceRefused", True)
    assert sum("events" in path for _, path in server.requests) == 1


async def test_a_mistake_is_an_event_on_the_service(server):
    uid = server.create(service(selector="app: db"))["metadata"]["uid"]
    await server.until(lambda: server.list("events", "shop"))
    (event,) = server.list("events", "shop")
    assert (event["involvedObject"]["uid"], event["reason"]) == (uid, "InvalidService")


async def test_a_pod_that_ends_is_removed_also_beside_invalid_services(server):
    def create(name, **arguments):
        body = service(**arguments)
        server.create(body | {"metadata": body["metadata"] | {"name": name}})

    start(server, pod("db-0"), "192.0.2.1/24")
    create("before", selector="")
    create("db")
    await server.until(lambda: published(server))
    create("later", selector="")  # By its event, the pass that the new slice caused is over.
    await server.until(lambda: len(server.list("events", "shop")) == 2)
    server.delete("pods", "db-0", "shop")
    await server.until(lambda: not published(server))


@pytest.mark.parametrize(("before", "after", "expected"), [("db", "quarantined", []), ("new", "db", ["192.0.2.2"])])
async def test_a_pod_leaves_or_joins_a_service_when_its_label_changes(server, before, after, expected):
    start(server, pod("db-0"), "192.0.2.1/24")
    start(server, pod("db-1", app=before), "192.0.2.2/24")
    server.create(service())
    await server.until(lambda: published(server))
    invalid = service(selector="")  # By its event, the pass that the new slice caused is over.
    server.create(invalid | {"metadata": invalid["metadata"] | {"name": "later"}})
    await server.until(lambda: server.list("events", "shop"))

    body = server.get("pods", "db-1", "shop")
    server.update(body | {"metadata": body["metadata"] | {"labels": {"app": after}}})

    await server.until(lambda: published(server) == ["192.0.2.1", *expected])


def node_report(server, node, reason=None, driver=DRIVER):
    """Let a node report that its device is unhealthy for this reason, or that it works."""
    name = f"{node}.{driver}"
    head = {"apiVersion": "dragoman.dev/v1alpha1", "kind": "NodeReport", "metadata": {"name": name}}
    stored = next((body for body in server.list("nodereports") if body["metadata"]["name"] == name), None)
    stored = stored or server.create(head | {"spec": {"nodeName": node, "driver": driver}})
    unhealthy = [{"cause": "it is broken", "facts": {"reason": reason}, "devices": ["eth1-mv0"]}] if reason else []
    server.update_status(stored | {"status": {"unhealthy": unhealthy}})


def resolved(server):
    endpoints = (each for body in server.list("endpointslices") for each in body["endpoints"])
    return [each["addresses"][0] for each in endpoints if each["conditions"]["ready"]]


async def test_a_pod_is_not_ready_while_its_link_is_dead(server):
    for number in (1, 2, 3):
        body = pod(f"db-{number}")
        body["spec"]["nodeName"] = f"node-{number}"
        start(server, body, f"192.0.2.{number}/24")
    node_report(server, "node-2", "LinkLost")  # another pod's share of the device
    node_report(server, "node-3", "NoCarrier", driver="other.example.com")
    server.create(service())
    await server.until(lambda: resolved(server) == ["192.0.2.1", "192.0.2.2", "192.0.2.3"])

    node_report(server, "node-1", "NoCarrier")
    await server.until(lambda: resolved(server) == ["192.0.2.2", "192.0.2.3"])
    node_report(server, "node-1")
    await server.until(lambda: len(resolved(server)) == 3)

    # After a second outage, the device stays tainted for minutes although its link works.
    node_report(server, "node-1", "NoCarrier")
    await server.until(lambda: len(resolved(server)) == 2)
    node_report(server, "node-1", "NotYetStable")
    await server.until(lambda: len(resolved(server)) == 3)
