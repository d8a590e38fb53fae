"""Adds each Network to ``dragoman status``: a row of the table of networks, and a problem if it is not ready."""

from collections import defaultdict
from collections.abc import Iterator

from dragoman_hookspecs import Cause, ExplainStatus, JsonObject, NetworkSummary, Problem
from dragoman_kit import entries
from dragoman_kit.commands import kinds
from dragoman_kit.commands.kinds import NETWORKS
from dragoman_kit.json_access import object_at, objects_at, text_at
from dragoman_kit.wording import some
from dragoman_network._in_force import entries_in_force, objects_in_force
from dragoman_network._status import ADVICE, PROGRESSING, READY


def explain_status(request: ExplainStatus) -> Iterator[NetworkSummary | Problem | Cause]:
    """Yield the Networks of the cluster, or those that one node offers. An agent's account may not read Networks."""
    if request.is_local or not (networks := request.objects.list(NETWORKS)):
        return
    devices = _devices_by_entry(request)
    in_force = objects_in_force(request.objects, kinds.ADDRESS_POOLS, request.driver)
    pools = {name: object_at(body, "status") for name, body in in_force}
    entries_by_network = entries_in_force(request.objects, request.driver)

    for network in networks:
        name, mtu = network["metadata"]["name"], object_at(network, "spec").get("mtu") or 0
        offered = (device for entry in entries_by_network[name] for device in devices[entry])
        usable = [(node, device) for node, device, parent_mtu in offered if not parent_mtu or parent_mtu >= mtu]
        if usable or not request.node:
            pool = pools.get(name, {})
            yield NetworkSummary(name=name, devices=usable, addresses=pool.get("size"), free_addresses=pool.get("free"))
        if not request.node:
            yield from _not_ready(network)

    if not request.node and (unseen := sorted(body["metadata"]["name"] for body in networks if not _is_observed(body))):
        advice = "if this lasts, check that dragoman controller runs, with the plugin dragoman-network"
        yield Cause(text=f"network {some(unseen)} has not been processed", advice=advice)


def _devices_by_entry(request: ExplainStatus) -> defaultdict[str, list[tuple[str, str, int]]]:
    """Return the node, the name and the parent's MTU of each device. An unknown MTU is 0."""
    devices = defaultdict(list)
    for body in request.nearby.list(kinds.RESOURCE_SLICES) or ():
        node = body["spec"]["pool"]["name"]
        if body["spec"]["driver"] == request.driver and request.node in ("", node):
            for device in objects_at(body, "spec", "devices"):
                mtu = object_at(device, "attributes", "parentMtu").get("int", 0)
                devices[text_at(device, "attributes", entries.ATTRIBUTE, "string")].append((node, device["name"], mtu))
    return devices


def _is_observed(network: JsonObject) -> bool:
    return bool(object_at(network, "status").get("observedGeneration") == network["metadata"].get("generation", 0))


def _not_ready(network: JsonObject) -> Iterator[Problem]:
    """Yield the problem that the controller reports too, but only through a Lease, which it need not have."""
    for condition in objects_at(network, "status", "conditions") if _is_observed(network) else ():
        if condition["type"] == READY and condition["reason"] not in (READY, PROGRESSING):
            message = f"network {network['metadata']['name']}: {condition['message']}"
            yield Problem(reason="NetworkNotReady", message=message, advice=ADVICE)
