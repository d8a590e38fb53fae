"""What the subcommands of ``dragoman sandbox`` ask of the running node."""

from __future__ import annotations

import os
from collections.abc import Callable, Mapping, Sequence

from dragoman.control.server import Call, Handler
from dragoman_allocator.validation.manifests import header_problem
from dragoman_hookspecs import DragomanError, JsonObject
from dragoman_kit.commands.workloads import pod_templates
from dragoman_testkit.sandbox.apiserver import StatusError
from dragoman_testkit.sandbox.command import _admission, _view
from dragoman_testkit.sandbox.command._apply import Applier
from dragoman_testkit.sandbox.command._kinds import RequestFailed, by_name, full_names, of_object
from dragoman_testkit.sandbox.node import SandboxNode


class Requests:
    """Answers what the command asks. ``admit`` returns a pod as it is to be stored, or raises ``DragomanError``."""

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
        objects: Sequence[JsonObject] = call.params["objects"]
        skipped = [obj for obj in objects if call.params.get("skip_unknown") and _is_unrelated(obj)]
        objects = [obj for obj in objects if obj not in skipped]
        for obj in objects:
            if errors := _admission.errors(obj) or self._pod_errors(obj):
                raise RequestFailed(f"{_admission.describe(obj)} is refused: {'; '.join(errors)}")
        return [
            *map(self._put, objects),
            *(f"{_admission.describe(obj)} skipped: not in the sandbox" for obj in skipped),
        ]

    async def _delete(self, call: Call) -> str:
        kind, name = by_name(call.params["kind"]), call.params["name"]
        plural, namespace = kind.plural, call.params["namespace"] if kind.namespaced else ""
        full_name = next((each for each in full_names(plural) if self._objects(each, name)), plural)
        try:
            uid = self._node.api.get(full_name, name, namespace)["metadata"]["uid"]
            self._node.api.delete(full_name, name, namespace, grace_seconds=None)
        except StatusError as error:
            raise RequestFailed(error.message) from error
        if plural == "pods":
            await self._node.until(
                lambda: all(pod["metadata"]["uid"] != uid for pod in self._objects(plural, name)), f"pod {name} is gone"
            )
        return f"{plural}/{name} deleted"

    async def _get(self, call: Call) -> JsonObject:
        kind, name = by_name(call.params["kind"]), call.params.get("name")
        plural, namespace = kind.plural, call.params.get("namespace") if kind.namespaced else None
        found = [obj for each in full_names(plural) for obj in self._objects(each, name)]
        found = [obj for obj in found if namespace in (None, obj["metadata"].get("namespace"))]
        if name and not found:
            raise RequestFailed(
                f"there is no {kind.kind.lower()}/{name}{f' in namespace {namespace}' if namespace else ''}"
            )
        return {"kind": plural, "objects": found, "events": self._objects("events", None) if plural == "pods" else []}

    async def _container(self, call: Call) -> JsonObject:
        pod, container, namespace = call.params["pod"], call.params["container"], call.params["namespace"]
        try:
            found = self._node.pods.container(pod, container, namespace)
        except LookupError as error:
            raise RequestFailed(self._why_not_running(pod, container, namespace)) from error
        return {"pid": found.pid, "env": found.env}

    async def _host(self, call: Call) -> JsonObject:
        return {"pid": os.getpid()}

    async def _agent(self, call: Call) -> str:
        agent, what = self._node.agent, call.params["what"]
        if what == "log":
            return "\n".join(agent.log_tail(40))
        if (agent.pid is None) is not (what == "start"):
            raise RequestFailed(
                "the agent does not run" if agent.pid is None else f"the agent runs, as process {agent.pid}"
            )
        if what == "start":
            await agent.start()
            return f"the agent runs, as process {agent.pid}"
        if what == "kill":
            await agent.kill()
            return "the agent is gone"
        return f"the agent exited with code {await agent.terminate()}"

    def _why_not_running(self, name: str, container: str, namespace: str) -> str:
        what = f"pod {namespace}/{name}"
        try:
            pod = self._node.api.get("pods", name, namespace)
        except StatusError:
            return f"{what} does not exist; 'dragoman sandbox get pods' lists the pods"
        containers = [each["name"] for each in (*(pod["spec"].get("initContainers") or ()), *pod["spec"]["containers"])]
        if container and container not in containers:
            return f"{what} has no container {container}, only {', '.join(containers)}"
        why = "; ".join(_view.why_waiting(pod, self._objects("events", None))) or "its container does not run"
        return f"{what} is {_view.phase(pod)}: {why}; see 'dragoman explain pod/{namespace}/{name}'"

    def _pod_errors(self, obj: JsonObject) -> Sequence[str]:
        """Refuse a Deployment whose pods would be refused, because nothing would show that later."""
        try:
            for pod in (each.body for each in pod_templates(obj) if not each.partial):
                metadata = (pod.get("metadata") or {}) | {"namespace": obj["metadata"].get("namespace")}
                self._admit({**pod, "metadata": metadata})
        except DragomanError as error:
            return [str(error)]
        return []

    def _put(self, obj: JsonObject) -> str:
        metadata, kind = obj["metadata"], of_object(obj)
        assert kind is not None, "admission refuses unknown kinds"
        namespace = (metadata.get("namespace") or "default") if kind.namespaced else ""
        what = f"{obj['kind'].lower()}/{metadata.get('name') or metadata['generateName']}"
        admit = self._admit if obj["kind"] == "Pod" else lambda obj: obj
        try:
            return f"{what} {self._applier.write(_admission.as_stored(obj), kind.full_name, namespace, admit)}"
        except StatusError as error:
            raise RequestFailed(error.message) from error

    def _objects(self, plural: str, name: str | None) -> list[JsonObject]:
        return [obj for obj in self._node.api.list(plural) if name in (None, obj["metadata"]["name"])]


def _is_unrelated(obj: JsonObject) -> bool:
    return of_object(obj) is None and header_problem(obj) is None
