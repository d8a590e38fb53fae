"""Renders objects for ``dragoman sandbox get``, as a table, as JSON or as YAML."""

import json
from collections.abc import Callable, Mapping, Sequence
from typing import Any

from dragoman_hookspecs import JsonObject
from dragoman_kit.commands.terminal import table
from dragoman_kit.documents import to_yaml
from dragoman_kit.json_access import text_at
from dragoman_testkit.sandbox.cdi import NODE_NOT_GIVEN

type Row = Sequence[Any]
type View = tuple[Sequence[str], Callable[[JsonObject], Row]]
"""The table of one kind: its column names, and a function that returns an object's row."""


def render(
    plural: str, objects: Sequence[JsonObject], output: str, events: Sequence[JsonObject] = (), *, named: bool = False
) -> str:
    """Return objects of one kind as a table, as YAML documents, or in JSON as a List or the one ``named`` object."""
    if output == "yaml":
        return "\n---\n".join(map(to_yaml, objects))
    if output == "json":
        listed = {"apiVersion": "v1", "kind": "List", "items": objects}
        return json.dumps(objects[0] if named and len(objects) == 1 else listed, indent=2)
    if not objects:
        return f"there are no {plural}"

    pod_view: View = (("name", "phase", "restarts", "note"), lambda pod: _pod(pod, events))
    columns, row = pod_view if plural == "pods" else _VIEWS.get(plural, _fields())  # By default only the name.
    if all(obj["metadata"].get("namespace", "") in ("", "default") for obj in objects):
        return "\n".join(table(columns, map(row, objects)))
    return "\n".join(table(("namespace", *columns), [(obj["metadata"]["namespace"], *row(obj)) for obj in objects]))


def phase(pod: JsonObject) -> str:
    """Return a pod's phase, or ``Terminating``."""
    if "deletionTimestamp" in pod["metadata"]:
        return "Terminating"
    return (pod.get("status") or {}).get("phase") or "Pending"


def why_waiting(pod: JsonObject, events: Sequence[JsonObject]) -> list[str]:
    """Return what keeps a pod's containers from running."""
    status = pod.get("status") or {}
    waiting = [
        container["state"]["waiting"]
        for container in status.get("containerStatuses") or ()
        if "waiting" in container["state"]
    ]
    notes = [f"{entry['reason']}: {entry['message']}" for entry in waiting]
    if not notes:
        conditions = status.get("conditions") or ()
        notes = [each["message"] for each in conditions if (each["type"], each["status"]) == ("PodScheduled", "False")]
    if status.get("message"):  # The kubelet has rejected the pod.
        return [status["message"]]
    if status.get("phase") != "Pending" and "deletionTimestamp" not in pod["metadata"]:
        return notes

    # As on a real node, only events have the cause of a failed prepare or attach. Those with the reason "Failed" are
    # left out, because they repeat a container's state.
    causes = [
        event
        for event in events
        if (event.get("involvedObject") or {}).get("uid") == pod["metadata"]["uid"] and event.get("reason") != "Failed"
    ]
    if causes:
        latest = max(causes, key=lambda event: int(event["metadata"]["resourceVersion"]))
        return [latest.get("message", ""), *notes]
    return notes or ["waiting for the kubelet"]


def _missing_nodes(pod: JsonObject, events: Sequence[JsonObject]) -> list[str]:
    return [
        event["message"]
        for event in events
        if event.get("reason") == NODE_NOT_GIVEN and event["involvedObject"]["uid"] == pod["metadata"]["uid"]
    ]


def _unhealthy(containers: Sequence[JsonObject]) -> list[str]:
    notes = (
        f"{claim['name']} is unhealthy: {device.get('message', 'no reason given')}"
        for container in containers
        for claim in container.get("allocatedResourcesStatus") or ()
        for device in claim["resources"]
        if device["health"] == "Unhealthy"
    )
    return list(dict.fromkeys(notes))


def _fields(*paths: str) -> View:
    """Return a view of the name and of fields such as ``spec.cidr``."""
    steps = [path.split(".") for path in ("metadata.name", *paths)]

    def row(obj: JsonObject) -> Row:
        return [(obj.get(part) or {}).get(field) for part, field in steps]

    return [field for _, field in steps], row


def _with_conditions(*paths: str) -> View:
    columns, row = _fields(*paths)
    return [*columns, "conditions"], lambda obj: [*row(obj), _conditions(obj)]


def _conditions(obj: JsonObject) -> list[str]:
    return [
        f"{condition['type']}={condition['status']}" for condition in (obj.get("status") or {}).get("conditions") or ()
    ]


def _pod(pod: JsonObject, events: Sequence[JsonObject]) -> Row:
    status = pod.get("status") or {}
    containers = status.get("containerStatuses") or ()
    notes = [*why_waiting(pod, events), *_unhealthy(containers), *_missing_nodes(pod, events)]
    restarts = sum(container["restartCount"] for container in containers)
    return pod["metadata"]["name"], phase(pod), restarts, "; ".join(notes)


def _claim(claim: JsonObject) -> Row:
    status = claim.get("status") or {}
    results = ((status.get("allocation") or {}).get("devices") or {}).get("results") or ()
    ready = [
        f"{condition['type']}={condition['status']}"
        for device in status.get("devices") or ()
        for condition in device.get("conditions") or ()
    ]
    pods = [consumer["name"] for consumer in status.get("reservedFor") or ()]
    return claim["metadata"]["name"], [result["device"] for result in results], pods, ready


def _slice(slice_: JsonObject) -> Row:
    spec = slice_["spec"]
    names = [device["name"] for device in spec.get("devices") or ()]
    return slice_["metadata"]["name"], spec["pool"]["name"], spec["pool"]["generation"], names


def _class(class_: JsonObject) -> Row:
    selectors = [
        (entry.get("cel") or {}).get("expression", "") for entry in (class_.get("spec") or {}).get("selectors") or ()
    ]
    return class_["metadata"]["name"], selectors


def _network(network: JsonObject) -> Row:
    status = network.get("status") or {}
    ready = (status.get("conditions") or [{}])[0]
    type_ = text_at(network, "spec", "type")
    return (
        network["metadata"]["name"],
        type_,
        status.get("nodesShown"),
        status.get("freeAddresses"),
        ready.get("status"),
        ready.get("message"),
    )


def _config_map(config_map: JsonObject) -> Row:
    return config_map["metadata"]["name"], [*(config_map.get("data") or ()), *(config_map.get("binaryData") or ())]


def _event(event: JsonObject) -> Row:
    about = event.get("involvedObject") or event.get("regarding") or {}
    subject = f"{about.get('kind', '')}/{about.get('name', '')}"
    return subject, event.get("reason"), event.get("count"), event.get("message") or event.get("note")


_VIEWS: Mapping[str, View] = {
    "configmaps": (("name", "keys"), _config_map),
    "deployments": _fields("spec.replicas"),
    "addresspools": _with_conditions("status.size", "status.used", "status.free"),
    "addressblocks": _fields("spec.cidr", "spec.nodeName"),
    "addressreservations": _fields("spec.pool", "spec.addresses", "spec.nodeName"),
    "ipamclaims": _fields("spec.network", "status.ips"),
    "networks": (("name", "type", "nodes", "free", "ready", "message"), _network),
    "nodeconfigs": _with_conditions(),
    "nodereports": _with_conditions(),
    "clusterconfigs": _with_conditions(),
    "resourcepoolstatusrequests": _with_conditions("spec.driver", "status.poolCount"),
    "resourceclaims": (("name", "devices", "pods", "conditions"), _claim),
    "resourceslices": (("name", "pool", "generation", "devices"), _slice),
    "deviceclasses": (("name", "selectors"), _class),
    "events": (("object", "reason", "count", "message"), _event),
}
