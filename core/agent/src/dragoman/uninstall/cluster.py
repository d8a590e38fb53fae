"""Stops the agents of a DaemonSet, has each node cleaned, and deletes the driver's slices."""

from __future__ import annotations

import copy
import json
from collections.abc import AsyncIterator
from dataclasses import dataclass

from dragoman.aio.clock import Clock
from dragoman.kube.client import KubeClient
from dragoman_hookspecs import DragomanError, JsonObject

_DRA = "/apis/resource.k8s.io/v1"
_CLEANER = "uninstall"
_POLL = 2.0
_SHOWN = 10


@dataclass(frozen=True, slots=True, kw_only=True)
class Uninstaller:
    """Prepares for the deletion of the DaemonSet ``namespace``/``name``."""

    client: KubeClient
    clock: Clock
    driver: str
    namespace: str
    name: str

    async def run(self, seconds: float) -> list[str]:
        """Return the nodes that were not cleaned within ``seconds``.

        Raises ``DragomanError``, with the agents running, if a claim is in use or a node refuses.
        """
        await self._require_no_claims()
        original = json.loads(await self.client.get(self._path))["spec"]
        await self._replace_spec(cleanup_spec(original))
        try:
            left = await self._wait(seconds)
            await self.client.request(
                "DELETE", f"{_DRA}/resourceslices", query={"fieldSelector": f"spec.driver={self.driver}"}
            )
            # The scheduler could allocate devices for as long as there were slices.
            await self._require_no_claims()
        except BaseException:
            await self._replace_spec(original)
            raise
        return left

    @property
    def _path(self) -> str:
        return f"/apis/apps/v1/namespaces/{self.namespace}/daemonsets/{self.name}"

    async def _replace_spec(self, spec: JsonObject) -> None:
        body = json.dumps([{"op": "replace", "path": "/spec", "value": spec}]).encode()
        await self.client.request("PATCH", self._path, body=body, content_type="application/json-patch+json")

    async def _require_no_claims(self) -> None:
        names = [
            "{namespace}/{name}".format_map(claim["metadata"])
            async for claim in self._list(f"{_DRA}/resourceclaims")
            if any(result["driver"] == self.driver for result in _results(claim))
        ]
        if names:
            more = f" and {len(names) - _SHOWN} more" if len(names) > _SHOWN else ""
            raise DragomanError(
                f"not uninstalled: these claims hold devices of {self.driver}: {', '.join(names[:_SHOWN])}{more}. "
                "Delete their pods and uninstall again"
            )

    async def _wait(self, seconds: float) -> list[str]:
        deadline = self.clock.monotonic() + seconds
        while True:
            await self.clock.sleep(_POLL)
            daemon_set = json.loads(await self.client.get(self._path))
            labels = ",".join(f"{key}={value}" for key, value in daemon_set["spec"]["selector"]["matchLabels"].items())
            pods = self._list(f"/api/v1/namespaces/{self.namespace}/pods", labelSelector=labels)
            states = [(_node(pod), _has_cleaned(pod)) async for pod in pods]
            left = sorted({node for node, cleaned in states if not cleaned})
            complete = not left and len(states) >= daemon_set["status"]["desiredNumberScheduled"]
            if complete or self.clock.monotonic() >= deadline:
                return left

    async def _list(self, path: str, **query: str) -> AsyncIterator[JsonObject]:
        while True:
            page = json.loads(await self.client.get(path, {"limit": "500", **query}))
            for item in page["items"]:
                yield item
            query["continue"] = page["metadata"].get("continue", "")
            if not query["continue"]:
                return


def cleanup_spec(original: JsonObject) -> JsonObject:
    """Return a DaemonSet spec that replaces all agents at once with pods that clean their nodes and then idle."""
    spec = copy.deepcopy(original)
    spec["updateStrategy"] = {"type": "RollingUpdate", "rollingUpdate": {"maxSurge": 0, "maxUnavailable": "100%"}}
    pod = spec["template"]["spec"]
    agent = {key: value for key, value in pod["containers"][0].items() if not key.endswith("Probe")}
    pod["initContainers"] = [agent | {"name": _CLEANER, "command": ["dragoman"], "args": ["uninstall", "node"]}]
    pod["containers"] = [agent | {"command": ["sleep"], "args": ["infinity"]}]
    pod["terminationGracePeriodSeconds"] = 1
    return spec


def _results(claim: JsonObject) -> list[JsonObject]:
    return list(claim.get("status", {}).get("allocation", {}).get("devices", {}).get("results", ()))


def _node(pod: JsonObject) -> str:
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
