"""``dragoman uninstall cluster``: stops all agents, cleans their nodes, and deletes the driver's slices and reports.

To reach every node, it changes the agents' DaemonSet so that its pods run ``dragoman uninstall node`` and then idle.
The original spec is kept in an annotation, and is restored if the uninstall fails or is undone.
"""

import asyncio
import copy
import json
from collections.abc import Sequence
from dataclasses import dataclass
from http import HTTPStatus

from dragoman.aio.clock import Clock
from dragoman.kube.client.errors import ApiError
from dragoman.kube.client.rest import KubeClient
from dragoman.kube.client.versions import DRA_ROOT
from dragoman.settings.kinds import API_VERSION, NODE_CONFIGS
from dragoman.status.api_objects import SPEC_BEFORE_UNINSTALL
from dragoman_hookspecs import DragomanError, JsonObject, api_path, field_selector
from dragoman_kit.claims import allocated_devices
from dragoman_kit.commands import kinds
from dragoman_kit.commands.reader import ClusterReader
from dragoman_kit.wording import some

_REPORTS = f"/apis/{API_VERSION}/nodereports"
_CLEANER = "uninstall"
"""The name of the init container that cleans a node."""
_POLL = 2.0
"""Seconds between two looks at the cleanup pods."""
_SHOWN = 10
"""How many claims an error names."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Uninstaller:
    """Prepares for the deletion of the DaemonSet ``namespace``/``name``.

    ``driver`` is the driver name to use if neither the DaemonSet nor a NodeConfig sets one.
    """

    client: KubeClient
    reader: ClusterReader
    clock: Clock
    driver: str
    namespace: str
    name: str

    async def run(self, seconds: float, stopped: asyncio.Event) -> list[str]:
        """Run the uninstall, and return descriptions of the nodes that were not cleaned within ``seconds``.

        If a claim is in use, a node refuses or ``stopped`` is set, the agents are restored and ``DragomanError`` is
        raised.
        """
        # If an earlier run has replaced the spec already, the original is the one that it has saved.
        spec = json.loads(await self.client.get(self._path))["spec"]
        saved = _saved_spec(spec)
        original = saved or spec
        replaced = bool(saved)

        try:
            drivers = await self._drivers(original)
            await self._require_no_claims(drivers)
            nodes = {_node(pod) for pod in await self._pods(original) if pod["spec"].get("nodeName")}
            _raise_if_stopped(stopped)

            # Set before the request, because a request that fails may still have been applied.
            replaced = True
            await self._replace_spec(cleanup_spec(original))
            left = await self._wait(nodes, seconds, stopped)

            for driver in drivers:
                query = {"fieldSelector": field_selector({"spec.driver": driver})}
                await self.client.request("DELETE", f"{DRA_ROOT}/resourceslices", query=query)
            await self._delete_reports(drivers)

            # Check again, because the scheduler could allocate devices until the slices were deleted.
            await self._require_no_claims(drivers)
        except BaseException:
            if replaced:
                await self._replace_spec(original)
            raise
        return left

    async def undo(self) -> bool:
        """Start the agents that an earlier run has stopped. Return False if they are not stopped."""
        saved = _saved_spec(json.loads(await self.client.get(self._path))["spec"])
        if saved:
            await self._replace_spec(saved)
        return bool(saved)

    async def _delete_reports(self, drivers: list[str]) -> None:
        """Delete the NodeReports, which would still say Healthy."""
        try:
            for report in await asyncio.to_thread(self.reader.list, kinds.NODE_REPORTS) or ():
                if report["spec"]["driver"] in drivers:
                    await self.client.request("DELETE", api_path(_REPORTS, report["metadata"]["name"]))
        except ApiError as error:
            if error.status != HTTPStatus.NOT_FOUND:
                raise

    async def _drivers(self, spec: JsonObject) -> list[str]:
        """Return the agents' driver names. The chart sets one in their environment, which overrides NodeConfigs."""
        env = {
            variable["name"]: variable.get("value")
            for variable in spec["template"]["spec"]["containers"][0].get("env", ())
        }
        if name := env.get("DRAGOMAN_DRIVER_NAME"):
            return [name]
        names = {self.driver}
        for config in await asyncio.to_thread(self.reader.require, NODE_CONFIGS):
            names.add(config.get("spec", {}).get("driverName") or self.driver)
        return sorted(names)

    @property
    def _path(self) -> str:
        return api_path("/apis/apps/v1/namespaces", self.namespace, "daemonsets", self.name)

    async def _replace_spec(self, spec: JsonObject) -> None:
        body = [{"op": "replace", "path": "/spec", "value": spec}]
        await self.client.request("PATCH", self._path, body=body, content_type="application/json-patch+json")

    async def _require_no_claims(self, drivers: list[str]) -> None:
        def name_if_ours(claim: JsonObject) -> str:
            is_ours = any(device.driver in drivers for device in allocated_devices(claim))
            return "{namespace}/{name}".format_map(claim["metadata"]) if is_ours else ""

        names = list(filter(None, await asyncio.to_thread(self.reader.decoded, kinds.RESOURCE_CLAIMS, name_if_ours)))
        if names:
            raise DragomanError(
                f"not uninstalled: these claims hold devices of {' or '.join(drivers)}: "
                f"{some(names, _SHOWN)}. Delete their pods and uninstall again"
            )

    async def _wait(self, nodes: set[str], seconds: float, stopped: asyncio.Event) -> list[str]:
        """Wait for the cleanup pods, and describe the nodes that were not cleaned.

        ``nodes`` are those that had an agent. They are named in the result even if they get no cleanup pod.
        """
        deadline = self.clock.monotonic() + seconds
        while True:
            await self.clock.sleep(_POLL)
            _raise_if_stopped(stopped)

            daemon_set = json.loads(await self.client.get(self._path))
            desired = daemon_set["status"]["desiredNumberScheduled"]
            states = [(_node(pod), _has_cleaned(pod)) for pod in await self._pods(daemon_set["spec"])]
            with_pod = {node for node, _ in states}
            pending = {node for node, cleaned in states if not cleaned}
            is_done = not pending and len(with_pod) >= desired
            if is_done or self.clock.monotonic() >= deadline:
                break

        left = [f"node {node}" for node in sorted(pending | (nodes - with_pod))]
        # The DaemonSet may want pods on further nodes, which have never had one and whose names are not known.
        unnamed = desired - len(nodes | with_pod)
        if unnamed > 0:
            left.append(f"{unnamed} {'node' if unnamed == 1 else 'nodes'} without an agent pod")
        return left

    async def _pods(self, spec: JsonObject) -> Sequence[JsonObject]:
        labels = spec["selector"]["matchLabels"]
        return await asyncio.to_thread(self.reader.decoded, kinds.PODS, _trimmed, self.namespace, labels=labels)


def cleanup_spec(original: JsonObject) -> JsonObject:
    """Return a DaemonSet spec that replaces all agents at once with pods that clean their nodes and then idle."""
    spec = copy.deepcopy(original)
    spec["updateStrategy"] = {"type": "RollingUpdate", "rollingUpdate": {"maxSurge": 0, "maxUnavailable": "100%"}}
    annotations = spec["template"].setdefault("metadata", {}).setdefault("annotations", {})
    annotations[SPEC_BEFORE_UNINSTALL] = json.dumps(original)

    # The cleanup runs in an init container, whose exit code shows in the pod's status. It is a copy of the agent's
    # container, with the same image and mounts. The main container then only idles.
    pod = spec["template"]["spec"]
    agent = {key: value for key, value in pod["containers"][0].items() if not key.endswith("Probe")}
    pod["initContainers"] = [agent | {"name": _CLEANER, "command": ["dragoman"], "args": ["uninstall", "node"]}]
    never_ready = {"exec": {"command": ["sh", "-c", "echo the agent was stopped for an uninstall; exit 1"]}}
    pod["containers"] = [agent | {"command": ["sleep"], "args": ["infinity"], "readinessProbe": never_ready}]
    pod["terminationGracePeriodSeconds"] = 1
    return spec


def _saved_spec(spec: JsonObject) -> JsonObject | None:
    saved = spec["template"].get("metadata", {}).get("annotations", {}).get(SPEC_BEFORE_UNINSTALL)
    return json.loads(saved) if saved else None


def _raise_if_stopped(stopped: asyncio.Event) -> None:
    # The flag is polled instead of cancelling the task. A patch that was cancelled could still reach the API server,
    # and even arrive after the patch that undoes it.
    if stopped.is_set():
        raise DragomanError("not uninstalled: the command was terminated")


def _trimmed(pod: JsonObject) -> JsonObject:
    """Keep only what is read here, since there is a pod for every node."""
    return {
        "metadata": {"name": pod["metadata"]["name"]},
        "spec": {"nodeName": pod["spec"].get("nodeName")},
        "status": {"initContainerStatuses": pod["status"].get("initContainerStatuses", ())},
    }


def _node(pod: JsonObject) -> str:
    """Return what follows the word "node" in messages: the node's name, or the pod's if it is not scheduled yet."""
    return str(pod["spec"].get("nodeName") or f"of pod {pod['metadata']['name']}")


def _has_cleaned(pod: JsonObject) -> bool:
    """Return whether the pod has cleaned its node. Raises ``DragomanError`` if it failed to."""
    for status in pod["status"].get("initContainerStatuses", ()):
        ended = status["state"].get("terminated") or status.get("lastState", {}).get("terminated")
        if status["name"] == _CLEANER and ended:
            if ended["exitCode"]:
                raise DragomanError(f"not uninstalled: node {_node(pod)}: {ended.get('message') or ended['reason']}")
            return True
    return False
