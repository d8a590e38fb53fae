"""Pools with fixed addresses, and the pods that match them."""

from dataclasses import replace

from dragoman_addresses.model._reservations import RESERVATIONS
from dragoman_addresses.model.spec import POOLS
from tests.objects.addresses import address_pool

from .world import PODS, until

LAN = f"{POOLS}/lan"
DAEMON_SETS = "/apis/apps/v1/namespaces/shop/daemonsets"
DAEMON = {"apiVersion": "apps/v1", "kind": "DaemonSet", "name": "agent", "uid": "any"}
RANGE = {"cidr": "203.0.113.0/24", "start": "203.0.113.200", "end": "203.0.113.203", "gateway": "203.0.113.1"}
MAC = "02:00:00:00:00:50"


def item(*hosts, **fields):
    addresses = ["-".join(f"203.0.113.{end}" for end in str(host).split("-")) for host in hosts]
    return {"namespace": "shop", "addresses": addresses} | (fields or {"podLabels": {"app": "hub"}})


def create(world, *fixed, name="lan", **spec):
    world.api.create(POOLS, address_pool(name) | {"spec": {"ranges": [RANGE], "fixed": list(fixed)} | spec})


def schedule(world, name, node, labels=None, *, pool="lan", owner=None, **options):
    """Return the request for each link of a pod, which by default has the hub's label."""
    requests = world.schedule(name, node, pool=pool, owner=owner, **options)
    body = world.api.get(f"{PODS}/{name}")
    labelled = {"labels": {"app": "hub"} if labels is None else labels}
    if owner != DAEMON:
        world.api.update(f"{PODS}/{name}", body | {"metadata": body["metadata"] | labelled})
        return requests

    # Only a DaemonSet's pod needs its node, which no update can set.
    world.api.delete(f"{PODS}/{name}")
    bound = world.api.create(PODS, {"metadata": {"name": name, "ownerReferences": [owner]}, "spec": {"nodeName": node}})
    return [replace(request, pod_uid=bound["metadata"]["uid"]) for request in requests]


def start(world, agent, *arguments, **options):
    (request,) = schedule(world, *arguments, **options)
    return agent.assign(request)


def run(world, name):
    world.api.update(f"{PODS}/{name}/status", world.api.get(f"{PODS}/{name}") | {"status": {"phase": "Running"}})


def end(world, agent, lease):
    agent.release(lease)
    until(lambda: all(each["spec"].get("lease") != lease.id for each in world.api.list(RESERVATIONS)), "it is released")


def host(lease):
    return int(lease.assigned.addresses[0].removesuffix("/24").rpartition(".")[2])
