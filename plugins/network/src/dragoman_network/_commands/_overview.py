"""Adds each Network to ``dragoman status``: a row, a problem if it is not ready, and a note if it lacks nodes."""

import contextlib
import functools
from collections import defaultdict
from collections.abc import Iterable, Iterator, Mapping

from dragoman_hookspecs import Cause, ExplainStatus, InvalidConfig, JsonObject, NetworkSummary, Problem
from dragoman_kit import entries
from dragoman_kit.annotations import FragmentAnnotations, GeneratedAnnotations
from dragoman_kit.causes import NodeCauses
from dragoman_kit.commands import kinds, offers
from dragoman_kit.commands.kinds import NETWORKS
from dragoman_kit.json_access import object_at, objects_at, text_at
from dragoman_kit.offers import Nodes
from dragoman_kit.wording import some
from dragoman_network._commands._in_force import translate_as_stored, versions_in_force
from dragoman_network._state import _needs
from dragoman_network._state._status import PROGRESSING, READY, in_own_words, not_ready_advice
from dragoman_network._state._stored import Stored, has_lost_label, label_command


def explain_status(request: ExplainStatus) -> Iterator[NetworkSummary | Problem | Cause]:
    """Yield the Networks of the cluster, or those that one node offers. An agent's account may not read Networks."""
    if request.is_local:
        return
    if not request.node:
        yield from _lost_labels(request)
    if not (networks := request.objects.list(NETWORKS)):
        return
    devices = _devices_by_entry(request)
    versions = versions_in_force(request.objects, request.driver)
    refusing = {} if request.node else _refusing_nodes(request)

    @functools.cache  # for the Networks that share their devices
    def usable_devices(selected: tuple[str, ...], mtu: int) -> tuple[tuple[str, str], ...]:
        offered = (device for entry in selected for device in devices[entry])
        return tuple((node, device) for node, device, parent_mtu in offered if not parent_mtu or parent_mtu >= mtu)

    for network in networks:
        name = network["metadata"]["name"]
        in_force = versions.get(name) or Stored(name, {})
        usable = usable_devices(tuple(in_force.entries), in_force.parameters.get("mtu") or 0)
        if nodes := refusing.get(name):
            usable = tuple((node, device) for node, device in usable if node not in nodes)
        if usable or not request.node:
            pool = object_at(in_force.pool, "status")
            counted = {} if request.node else object_at(network, "status")
            yield NetworkSummary(
                name=name,
                devices=usable,
                addresses=pool.get("size"),
                free_addresses=pool.get("free"),
                nodes=counted.get("nodes"),
                selected_nodes=counted.get("selectedNodes"),
                device_class=name,
            )
        if not request.node:
            yield from _not_ready(network)

    yield from offers.notes(_of_node(request, networks, versions) if request.node else _of_ready(networks))
    if not request.node and (unseen := sorted(body["metadata"]["name"] for body in networks if not _is_observed(body))):
        advice = "if this lasts, check that dragoman controller runs, with the plugin dragoman-network"
        yield Cause(text=f"network {some(unseen)} has not been processed", advice=advice)


def _of_ready(networks: Iterable[JsonObject]) -> list[Cause]:
    """Return what the status of ready Networks says about their nodes. A node may lack a wire on purpose."""
    by_message = defaultdict(list)
    for network in filter(_is_observed, networks):
        for condition in objects_at(network, "status", "conditions"):
            if condition["reason"] == READY and condition.get("message"):
                count = text_at(network, "status", "nodesShown")
                by_message[count, condition["message"]].append(network["metadata"]["name"])
    return [
        Cause(text=f"network {some(names)}{count and f' is offered on {count} nodes'}: {message}")
        for (count, message), names in by_message.items()
    ]


def _of_node(request: ExplainStatus, networks: Iterable[JsonObject], versions: Mapping[str, Stored]) -> list[Cause]:
    """Return why the one node does not offer Networks that select it."""
    survey = offers.Survey(request.nearby, request.driver, node=request.node)
    by_cause = defaultdict(list)
    for network in networks:
        status = object_at(network, "status")
        if status.get("nodes", 0) < status.get("selectedNodes", 0):
            in_force = versions.get(network["metadata"]["name"])
            with contextlib.suppress(InvalidConfig):
                selected = in_force.entries if in_force else ()
                for link in translate_as_stored(network, request.objects, request.driver, selected).links:
                    for absence in survey.diagnose(_needs.of_link(link).need).absences:
                        if request.node in absence.nodes:
                            by_cause[in_own_words(link, absence).why].append(link.name)
    return [Cause(text=f"network {some(names)} is not offered here: {why}") for why, names in by_cause.items()]


def _lost_labels(request: ExplainStatus) -> Iterator[Problem]:
    """Yield the generated objects that the controller may no longer write, also if their Network is gone."""
    existing = {body["metadata"]["name"] for body in request.objects.list(NETWORKS) or ()}
    for kind in (kinds.DEVICE_CLASSES, kinds.ADDRESS_POOLS, kinds.CONFIG_FRAGMENTS):
        for body in request.objects.list(kind) or ():
            if has_lost_label(body, request.driver):
                name, network = body["metadata"]["name"], GeneratedAnnotations(body).network
                effect = "change or remove it" if network in existing else "remove it, although the Network is gone"
                yield Problem(
                    reason="NetworkLabelLost",
                    message=f"{kind.kind} {name} of network {network} has lost its label, so Dragoman cannot {effect}",
                    advice=f"put the label back: {label_command(kind.kind, name, request.driver)}",
                )


def _refusing_nodes(request: ExplainStatus) -> dict[str, set[str]]:
    """Return the nodes that refuse each Network's new pods, even if they have its device."""
    reports = (NodeCauses.of(body, request.driver) for body in request.objects.list(kinds.NODE_REPORTS) or ())
    nodes = Nodes(filter(None, reports))
    refusing: defaultdict[str, set[str]] = defaultdict(set)
    for fragment in request.objects.list(kinds.CONFIG_FRAGMENTS) or ():
        annotations = FragmentAnnotations(fragment)
        if not annotations.is_kept:
            refusing[annotations.network].update(nodes.withholding(fragment["metadata"]["name"]))
    return refusing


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
            yield Problem(reason="NetworkNotReady", message=message, advice=not_ready_advice(condition["reason"]))
