"""What is reported for the pods on a healthy node that wait for an address."""

import time
from dataclasses import replace

import pytest

from dragoman.cli import cluster_objects
from dragoman.cli.status.cluster_overview import node_overview, overview
from dragoman.cli.status.plugins import StatusPlugins
from dragoman_addresses.model.spec import POOLS
from dragoman_hookspecs import DeviceError
from dragoman_kit.commands.reader import CompactReader
from dragoman_kit.timestamps import format_time
from tests.objects.addresses import NODES, node_object

from .world import CLAIMS, DRIVER, until


def failed_prepare(world, pod, address):
    """Give node b a pod that requests the address, and return the problem that its agent would report."""
    (request,) = world.schedule(pod, "b", claim=pod, pool="plain")
    claim = world.api.get(f"{CLAIMS}/{pod}")
    results = claim["status"]["allocation"]["devices"]["results"]
    claim = world.api.update(f"{CLAIMS}/{pod}/status", claim | {"status": {}})  # an allocation is immutable
    parameters = {"addressFrom": {"pool": "plain"}, "requestedAddresses": [address]}
    config = [{"source": "FromClaim", "opaque": {"driver": DRIVER, "parameters": parameters}}]
    status = {
        "allocation": {"devices": {"results": results, "config": config}},
        "reservedFor": [{"resource": "pods", "name": pod, "uid": request.pod_uid}],
    }
    world.api.update(f"{CLAIMS}/{pod}/status", claim | {"status": status})
    return {"reason": "PrepareFailed", "message": pod, "facts": {"claimUID": claim["metadata"]["uid"]}}


def report(node, *problems):
    status = {"renewTime": format_time(time.time()), "validSeconds": 600, "problems": problems}
    return {"spec": {"nodeName": node, "driver": DRIVER}, "status": status}


@pytest.mark.variation
@pytest.mark.parametrize("node", ["", "b"])
def test_the_node_that_is_down_replaces_only_the_errors_that_it_causes(world, node):
    world.agent("a").assign(*world.schedule("old", "a", pool="plain", requested=("198.51.100.5",)))
    world.api.update(
        f"{NODES}/a/status", world.api.get(f"{NODES}/a") | {"status": node_object("a", "Unknown")["status"]}
    )
    failures = [failed_prepare(world, "replacement", "198.51.100.5"), failed_prepare(world, "other", "198.51.100.6")]
    reader = CompactReader(world.api)
    found = cluster_objects.read(reader, DRIVER, node or None)
    found.reports = [report("a"), report("b", *failures)]

    of_core = node_overview(found, DRIVER, node) if node else overview(found, DRIVER)
    view = StatusPlugins().of_cluster(of_core, found, reader, DRIVER, node)

    down, failed = sorted(view.problems, key=lambda problem: problem.reason)
    assert down.reason == "NodeDown"
    assert "kubectl taint node a " in down.advice
    assert failed.message == "node b: other"


@pytest.mark.variation
@pytest.mark.parametrize("empty", [None, []])
def test_a_pool_with_an_empty_restriction_is_reported_and_serves_only_claims_that_were_prepared(world, empty):
    def ready():
        conditions = world.api.get(f"{POOLS}/plain").get("status", {}).get("conditions", ())
        return [each["status"] for each in conditions if each["type"] == "Ready"]

    world.controller()
    until(lambda: ready() == ["True"], "the pool is accepted")
    world.edit(f"{POOLS}/plain", namespaces=empty)
    until(lambda: ready() == ["False"] and world.reasons("") == ["AddressPoolRefused"], "the pool is refused")

    agent, (request,) = world.agent("a"), world.schedule("web", "a", pool="plain")
    with pytest.raises(DeviceError, match=r"cannot be used: spec\.namespaces: "):
        agent.assign(request)
    assert agent.assign(replace(request, was_prepared=True)).assigned.addresses[0].startswith("198.51.100.")

    world.edit(f"{POOLS}/plain", namespaces=["shop"])
    until(lambda: ready() == ["True"] and not world.reasons(""), "the pool is accepted again")
