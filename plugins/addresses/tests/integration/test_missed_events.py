"""The controller's event for a running pod that lacks its fixed address."""

import pytest

from tests.objects.addresses import claim

from .fixed import LAN, create, item
from .world import CLAIMS, PODS, Filtered, until

EVENTS = "/api/v1/namespaces/shop/events"


def run_pod(world, name, host, labels=None):
    """Store a pod that has an address, and by default the hub's label."""
    spec = {"resourceClaims": [{"name": "nic", "resourceClaimName": name}]}
    pod = world.api.create(PODS, {"metadata": {"name": name, "labels": labels or {"app": "hub"}}, "spec": spec})
    status = claim(name, f"203.0.113.{host}/24", pool="lan")["status"]
    status["devices"][0]["data"]["attachment"]["podUID"] = status["reservedFor"][0]["uid"] = pod["metadata"]["uid"]
    requests = [{"name": "net", "exactly": {"deviceClassName": "lan"}}]
    body = world.api.create(CLAIMS, {"metadata": {"name": name}, "spec": {"devices": {"requests": requests}}})
    world.api.update(f"{CLAIMS}/{name}/status", body | {"status": status})


def start_controller(world):
    cluster = Filtered(world.api)
    world.controller(cluster=cluster)
    return cluster


def events(world):
    own = (event for event in world.api.list(EVENTS) if event["reason"] == "FixedAddressMissing")
    return {event["involvedObject"]["name"]: event for event in own}


@pytest.mark.variation
def test_a_pod_that_is_older_than_its_item_gets_one_event(world):
    create(world)
    run_pod(world, "hub", 200)
    cluster = start_controller(world)
    until(lambda: world.api.get(LAN).get("status", {}).get("used") == 1, "the controller has seen the claim")
    assert cluster.count("get", PODS) == 0

    world.edit(LAN, fixed=[item(50)])
    event = until(lambda: events(world).get("hub"), "the hub has its event")
    assert "fixes 203.0.113.50 for this pod, but it has 203.0.113.200" in event["message"]

    # The event expires, and another edit makes the controller compare all pods again.
    world.api.delete(f"{EVENTS}/{event['metadata']['name']}")
    run_pod(world, "web", 201, {"app": "web"})
    reads = cluster.count("get", f"{PODS}/hub")
    world.edit(LAN, fixed=[item(50), item(51, podLabels={"app": "dns"})])
    until(lambda: cluster.count("get", f"{PODS}/hub") > reads, "the hub is read again")
    run_pod(world, "dns", 202, {"app": "dns"})
    until(lambda: "dns" in events(world), "a later pod has its event")
    assert events(world).keys() == {"dns"}


@pytest.mark.variation
def test_a_controller_that_starts_reads_many_pods_with_one_list(world):
    create(world, item(50))
    for number in range(30):
        run_pod(world, f"web-{number}", 100 + number, {"app": "web"})
    run_pod(world, "hub", 200)

    cluster = start_controller(world)

    assert until(lambda: events(world), "the hub has its event").keys() == {"hub"}
    assert cluster.count("get", f"{PODS}/") == 0
