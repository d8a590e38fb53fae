"""The server side of ``dragoman sandbox``: it runs in the node's process, and handles the subcommands' requests."""

import asyncio
import json
import os
import shlex
from collections.abc import Callable, Mapping, Sequence
from pathlib import Path

from dragoman.control.server import Call, Handler
from dragoman_allocator.validation.manifests import header_problem
from dragoman_hookspecs import DragomanError, JsonObject
from dragoman_kit.commands.workloads import pod_templates
from dragoman_kit.json_access import objects_at
from dragoman_testkit.sandbox.apiserver import StatusError
from dragoman_testkit.sandbox.command import _admission, _view
from dragoman_testkit.sandbox.command._apply import Applier
from dragoman_testkit.sandbox.command._kinds import RequestFailed, by_name, full_names, of_object
from dragoman_testkit.sandbox.node import SandboxNode, WaitTimeout


class Requests:
    """One handler for each subcommand.

    An applied object passes two checks. The module ``_admission`` refuses what an API server would. ``admit`` stands
    for the plugins' webhooks: it returns a pod as it is to be stored, or raises ``DragomanError``.
    """

    def __init__(self, node: SandboxNode, admit: Callable[[JsonObject], JsonObject] = lambda pod: pod) -> None:
        self._node = node
        self._admit = admit
        self._applier = Applier(node.api)

    def handlers(self) -> Mapping[str, Handler]:
        """Return the methods by name."""
        return {
            "apply": self._apply,
            "delete": self._delete,
            "get": self._get,
            "container": self._container,
            "host": self._host,
            "agent": self._agent,
        }

    async def _apply(self, call: Call) -> list[str]:
        objects: list[JsonObject] = []
        skipped: list[JsonObject] = []
        for obj in json.loads(await asyncio.to_thread(Path(call.params["file"]).read_bytes)):
            (skipped if call.params.get("skip_unknown") and _is_unrelated(obj) else objects).append(obj)

        # Check all objects first, so that a refusal here leaves nothing half applied.
        for obj in objects:
            if errors := _admission.errors(obj) or self._pod_errors(obj):
                raise RequestFailed(f"{_admission.describe(obj)} is refused: {'; '.join(errors)}")

        # ``_put`` writes an object, and returns its line of the output.
        return [
            *map(self._put, objects),
            *(f"{_admission.describe(obj)} skipped: not in the sandbox" for obj in skipped),
        ]

    async def _delete(self, call: Call) -> str:
        kind, name = by_name(call.params["kind"]), call.params["name"]
        plural = kind.plural
        namespace = call.params["namespace"] if kind.namespaced else ""
        # Two API groups have ResourcePoolStatusRequests, which are cluster-wide. Take the first that has the object.
        full_name = next((candidate for candidate in full_names(plural) if self._objects(candidate, name)), plural)
        try:
            uid = self._node.api.get(full_name, name, namespace)["metadata"]["uid"]
            self._node.api.delete(full_name, name, namespace, grace_seconds=None)
        except StatusError as error:
            raise RequestFailed(error.message) from error

        return await self._until_gone(name, uid) if plural == "pods" else f"{plural}/{name} deleted"

    async def _until_gone(self, name: str, uid: str) -> str:
        """Wait for the end of a deleted pod, and return the line of output. A long grace period is not waited for."""

        def remaining() -> list[JsonObject]:
            return [pod for pod in self._objects("pods", name) if pod["metadata"]["uid"] == uid]

        try:
            await self._node.until(lambda: not remaining(), f"pod {name} is gone")
        except WaitTimeout:
            containers = (each for pod in remaining() for each in objects_at(pod, "status", "containerStatuses"))
            if not any("running" in container["state"] for container in containers):
                raise
            return f"pods/{name} is terminating, and is killed after its grace period"
        return f"pods/{name} deleted"

    async def _get(self, call: Call) -> JsonObject:
        kind, name = by_name(call.params["kind"]), call.params.get("name")
        plural = kind.plural
        namespace = call.params.get("namespace") if kind.namespaced else None
        objects = []
        for full_name in full_names(plural):
            objects += self._objects(full_name, name)
        objects = [obj for obj in objects if namespace in (None, obj["metadata"].get("namespace"))]
        if name and not objects:
            where = f" in namespace {namespace}" if namespace else ""
            raise RequestFailed(f"there is no {kind.kind.lower()}/{name}{where}")

        # The table of pods takes from their events why they wait.
        events = self._objects("events", name=None) if plural == "pods" else []
        return {"kind": plural, "objects": objects, "events": events}

    async def _container(self, call: Call) -> JsonObject:
        """Return the process ID and the environment of a running container."""
        pod, container, namespace = call.params["pod"], call.params["container"], call.params["namespace"]
        try:
            running = self._node.pods.container(pod, container, namespace)
        except LookupError as error:
            raise RequestFailed(self._why_not_running(pod, container, namespace)) from error
        return {"pid": running.pid, "env": running.env}

    async def _host(self, call: Call) -> JsonObject:
        """Return the ID of the sandbox's own process, whose namespaces are those of the node."""
        return {"pid": os.getpid()}

    async def _agent(self, call: Call) -> str:
        """Show the agent's log, or start, kill or terminate the agent."""
        agent, action = self._node.agent, call.params["what"]
        if action == "log":
            return "\n".join(agent.log_tail(40))

        if action == "start":
            if agent.pid is not None:  # It was running already.
                raise RequestFailed(f"the agent runs, as process {agent.pid}")
            await agent.start()
            return f"the agent runs, as process {agent.pid}"

        if agent.pid is None:
            raise RequestFailed("the agent does not run")
        if action == "kill":
            await agent.kill()
            return "the agent is gone"
        return f"the agent exited with code {await agent.terminate()}"

    def _why_not_running(self, name: str, container: str, namespace: str) -> str:
        subject = f"pod {namespace}/{name}"
        try:
            pod = self._node.api.get("pods", name, namespace)
        except StatusError:
            return f"{subject} does not exist; 'dragoman sandbox get pods' lists the pods"

        containers = [spec["name"] for spec in (*(pod["spec"].get("initContainers") or ()), *pod["spec"]["containers"])]
        if container and container not in containers:
            return f"{subject} has no container {container}, only {', '.join(containers)}"

        events = self._objects("events", name=None)
        reason = "; ".join(_view.why_waiting(pod, events)) or "its container does not run"
        command = shlex.join(["dragoman", "explain", f"pod/{namespace}/{name}"])
        return f"{subject} is {_view.phase(pod)}: {reason}; see '{command}'"

    def _pod_errors(self, obj: JsonObject) -> Sequence[str]:
        """Return why a plugin would refuse the object's pods.

        This is checked now, because no later step would report a refusal for a workload such as a Deployment. A
        ``partial`` template is skipped: it was recognized only by its shape, and its controller may add to it.
        """
        try:
            for pod in (template.body for template in pod_templates(obj) if not template.partial):
                metadata = (pod.get("metadata") or {}) | {"namespace": obj["metadata"].get("namespace")}
                self._admit({**pod, "metadata": metadata})
        except DragomanError as error:
            return [str(error)]
        return []

    def _put(self, obj: JsonObject) -> str:
        metadata, kind = obj["metadata"], of_object(obj)
        assert kind is not None, "admission refuses unknown kinds"
        namespace = (metadata.get("namespace") or "default") if kind.namespaced else ""
        subject = f"{obj['kind'].lower()}/{metadata.get('name') or metadata['generateName']}"
        admit = self._admit if obj["kind"] == "Pod" else lambda obj: obj
        try:
            return f"{subject} {self._applier.write(_admission.as_stored(obj), kind.full_name, namespace, admit)}"
        except StatusError as error:
            raise RequestFailed(error.message) from error

    def _objects(self, plural: str, name: str | None) -> list[JsonObject]:
        return [obj for obj in self._node.api.list(plural) if name in (None, obj["metadata"]["name"])]


def _is_unrelated(obj: JsonObject) -> bool:
    """Return whether this is a well-formed object of a kind that the sandbox does not have."""
    return of_object(obj) is None and header_problem(obj) is None
