"""Reports the progress of the sandbox's pods to the fake API server, in their status and in events."""

import time
from collections.abc import Sequence
from dataclasses import dataclass, field

from dragoman.model.claims.claim import ClaimRef
from dragoman_hookspecs import JsonObject
from dragoman_kit.json_access import object_at, objects_at, text_at
from dragoman_kit.timestamps import format_time
from dragoman_testkit.sandbox.apiserver import ApiServer, StatusError
from dragoman_testkit.sandbox.kubelet import ContainerSpec, PodSpec
from dragoman_testkit.sandbox.pods._limits import LimitClaim

_FOR_LIMITS = "<extended-resources>"
"""Stands for the name in the pod of the claim for its limits, which has none."""
IDLE = ("sleep", "infinity")
"""The command of a container that names none. The sandbox pulls no images."""


@dataclass(slots=True)
class PodStatusWriter:
    """Writes the status and the events of pods. Writes about pods that are gone do nothing."""

    api: ApiServer
    node_name: str
    _events: dict[tuple[str, str, str], str] = field(default_factory=dict)
    """The name of each event that was written, by pod UID, reason and message."""

    def exists(self, pod: JsonObject) -> bool:
        """Return whether the pod's object is still there. Another pod of the same name does not count."""
        return self._read(pod) is not None

    def wanted(self, pod: JsonObject) -> bool:
        """Return whether the pod still exists and is not being deleted."""
        current = self._read(pod)
        return current is not None and "deletionTimestamp" not in current["metadata"]

    def grace_seconds(self, pod: JsonObject) -> int:
        """Return how long a pod that is being deleted may take to end. It is 0 once its object is gone."""
        current = self._read(pod)
        return current["metadata"].get("deletionGracePeriodSeconds", 0) if current else 0

    def unschedulable(self, pod: JsonObject, why: str) -> None:
        """Report that the pod waits for devices; the same reason twice is written once."""
        condition = {"type": "PodScheduled", "status": "False", "reason": "Unschedulable", "message": why}
        self._change(pod, phase="Pending", conditions=[condition])

    def scheduled(self, pod: JsonObject) -> None:
        """Report that the pod's claims are allocated."""
        current = self._read(pod)
        if current and not current["spec"].get("nodeName"):
            self.api.update({**current, "spec": {**current["spec"], "nodeName": self.node_name}})
        self._change(pod, phase="Pending", conditions=[{"type": "PodScheduled", "status": "True"}])

    def rejected(self, pod: JsonObject, reason: str, message: str) -> None:
        """Report why the kubelet does not admit the pod."""
        self._change(pod, reason=reason, message=message)
        self.event(pod, reason, message)

    def waiting(self, pod: JsonObject, container: str, reason: str, message: str, restarts: int) -> None:
        """Report that a container could not be created or started; also as an event, as kubelets do."""
        state = {"waiting": {"reason": reason, "message": message}}
        self._state(pod, container, state, restarts)
        self.event(pod, "Failed", f"{reason}: {message}")

    def running(self, pod: JsonObject, container: str, restarts: int, ips: Sequence[str]) -> None:
        """Report that a container runs; the pod does once none of its containers waits."""
        self._state(pod, container, {"running": {}}, restarts)
        self._change(pod, podIP=ips[0], podIPs=[{"ip": ip} for ip in ips], conditions=self._with_readiness(pod))

    def health(self, pod: JsonObject, container: str, resources: Sequence[JsonObject]) -> None:
        """Report the health of a running container's devices."""
        self._container(pod, container, allocatedResourcesStatus=list(resources))

    def ended(self, pod: JsonObject, container: str, code: int, restarts: int) -> None:
        """Report that a container's process has exited."""
        self._state(pod, container, {"terminated": {"exitCode": code}}, restarts)
        self._change(pod, conditions=self._with_readiness(pod))

    def phase(self, pod: JsonObject, phase: str) -> None:
        """Report the phase."""
        self._change(pod, phase=phase)

    def interrupted(self, pod: JsonObject) -> None:
        """Report that the pod's containers have to be created again."""
        self._change(pod, phase="Pending", containerStatuses=[])

    def gone(self, pod: JsonObject) -> None:
        """Remove the pod's object, as the kubelet does when nothing of the pod is left."""
        if self._read(pod):
            self.api.delete("pods", pod["metadata"]["name"], pod["metadata"]["namespace"])

    def event(self, pod: JsonObject, reason: str, message: str) -> None:
        """Write a warning event about the pod. A repetition increases the first event's ``count``."""
        metadata = pod["metadata"]
        name = self._events.get((metadata["uid"], reason, message))
        if name is not None:
            event = self.api.get("events", name, metadata["namespace"])
            self.api.update({**event, "count": event["count"] + 1})
            return

        involved = {"kind": "Pod", "name": metadata["name"], "namespace": metadata["namespace"], "uid": metadata["uid"]}
        event = self.api.create(
            {
                "apiVersion": "v1",
                "kind": "Event",
                "metadata": {"generateName": f"{metadata['name']}.", "namespace": metadata["namespace"]},
                "involvedObject": involved,
                "reason": reason,
                "message": message,
                "type": "Warning",
                "count": 1,
            }
        )
        self._events[metadata["uid"], reason, message] = event["metadata"]["name"]

    def _with_readiness(self, pod: JsonObject) -> list[JsonObject]:
        """Return the pod's conditions, where ``Ready`` says whether all its containers run and its gates are open.

        Only a container's start and end write this, so a test can play a readiness probe in between.
        """
        current = self._read(pod)
        running = {each["name"] for each in objects_at(current, "status", "containerStatuses") if each.get("ready")}
        by_type = {each["type"]: each for each in objects_at(current, "status", "conditions")}
        gates = [text_at(gate, "conditionType") for gate in objects_at(pod, "spec", "readinessGates")]

        ready: JsonObject = {"type": "Ready", "status": "True", "lastTransitionTime": format_time(time.time())}
        if unready := [each["name"] for each in pod["spec"]["containers"] if each["name"] not in running]:
            message = f"containers with unready status: [{' '.join(unready)}]"
            ready |= {"status": "False", "reason": "ContainersNotReady", "message": message}
        elif any(by_type.get(gate, {}).get("status") != "True" for gate in gates):
            ready |= {"status": "False", "reason": "ReadinessGatesNotReady"}

        before = by_type.get("Ready", {})
        if before.get("status") == ready["status"] and "lastTransitionTime" in before:
            ready["lastTransitionTime"] = before["lastTransitionTime"]
        return list((by_type | {"Ready": ready}).values())

    def _state(self, pod: JsonObject, name: str, state: JsonObject, restarts: int) -> None:
        self._container(pod, name, restartCount=restarts, ready="running" in state, state=state)

    def _container(self, pod: JsonObject, name: str, **fields: object) -> None:
        """Merge fields into one container's status, and derive the pod's phase from all containers."""
        if not (current := self._read(pod)):
            return
        by_name = {entry["name"]: entry for entry in (current.get("status") or {}).get("containerStatuses") or ()}
        by_name[name] = {**by_name.get(name, {}), "name": name, **fields}
        statuses = list(by_name.values())

        complete = len(statuses) == len(pod["spec"]["containers"])
        running = complete and not any("waiting" in status["state"] for status in statuses)
        self._change(pod, phase="Running" if running else "Pending", containerStatuses=statuses)

    def _change(self, pod: JsonObject, **status: object) -> None:
        if current := self._read(pod):
            self.api.update_status({**current, "status": {**(current.get("status") or {}), **status}})

    def _read(self, pod: JsonObject) -> JsonObject | None:
        metadata = pod["metadata"]
        try:
            current = self.api.stored_object("pods", metadata["name"], metadata["namespace"])
        except StatusError:
            return None
        return current if current["metadata"]["uid"] == metadata["uid"] else None


def pod_spec(
    pod: JsonObject, claims: Sequence[tuple[str, JsonObject]], for_limits: LimitClaim | None = None
) -> PodSpec:
    """Convert a pod and its resolved claims to the fake kubelet's input."""
    metadata = pod["metadata"]
    refs = [(name, _claim_ref(claim)) for name, claim in claims]
    if for_limits:
        refs.append((_FOR_LIMITS, _claim_ref(for_limits.body)))
    mappings = for_limits.mappings if for_limits else []
    containers = [_container_spec(container, mappings) for container in pod["spec"]["containers"]]
    return PodSpec(
        uid=metadata["uid"],
        namespace=metadata["namespace"],
        name=metadata["name"],
        claims=refs,
        containers=containers,
    )


def _claim_ref(claim: JsonObject) -> ClaimRef:
    metadata = claim["metadata"]
    return ClaimRef(uid=metadata["uid"], namespace=metadata["namespace"], name=metadata["name"])


def _container_spec(container: JsonObject, mappings: Sequence[JsonObject]) -> ContainerSpec:
    entries = (container.get("resources") or {}).get("claims") or ()
    claims = [(entry["name"], entry.get("request")) for entry in entries]
    claims += [(_FOR_LIMITS, each["requestName"]) for each in mappings if each["containerName"] == container["name"]]
    return ContainerSpec(name=container["name"], claims=claims)


def pre_stop_seconds(container: JsonObject) -> int:
    """Return for how long a container's ``preStop`` hook sleeps. Other kinds of hook are ignored."""
    seconds: int = object_at(container, "lifecycle", "preStop", "sleep").get("seconds") or 0
    return seconds


def command(container: JsonObject) -> list[str]:
    """Return what a container runs."""
    return [*(container.get("command") or ()), *(container.get("args") or ())] or list(IDLE)
