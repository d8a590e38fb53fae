"""The chart's release on the test node, behind the interface of the agent that runs as a plain process."""

import contextlib
import copy
import os
import signal
from collections.abc import Mapping
from typing import Any

from tests.cluster.harness.api import Object
from tests.cluster.harness.case import Case
from tests.cluster.harness.driver.agent import DRIVER, POOLS, Agent
from tests.cluster.harness.nodes import files
from tests.cluster.harness.nodes.cluster import CHART_VALUES, pod_logs, run_helm
from tests.cluster.harness.nodes.files import NODE
from tests.cluster.harness.nodes.node import Node
from tests.cluster.harness.programs import helm
from tests.cluster.harness.waiting import PATIENCE, until

_LABEL = "dragoman.invalid/agent"
"""The DaemonSet selects nodes with this label. Removing it keeps a killed agent from being restarted."""
_COMMAND = b"/opt/dragoman/bin/dragoman\0agent\0"


class PodAgent(Agent):
    """``installed``: the values of the release, or None if the next start must apply them again."""

    def __init__(self, node: Node) -> None:
        super().__init__(node)
        self.part = node.parts["agent"] = AgentPod(self, self.part.env)
        self.installed: Object | None = None

    def launch(self) -> None:
        self._running = copy.deepcopy(self.settings)
        if self.values() != self.installed:
            self.upgrade({})
        self.part.select(True)

    def repair(self) -> None:
        if self.installed != self.values():
            self.kill()
        super().repair()

    def cli(self, *words: str, check: bool = True) -> str:
        inside = ["--namespace", helm.NAME, "exec", "daemonset/dragoman-agent", "--", "dragoman"]
        return self.node.run(*self.node.kubectl_command(), *inside, *words, check=check)

    def helm(self, *words: str) -> str:
        """Run Helm as the administrator. Raises ``Failed``."""
        return run_helm(self.node, *words)

    def upgrade(self, changes: Mapping[str, Any]) -> None:
        """Install or upgrade the release, without waiting for its pods."""
        values = self.values() | dict(changes)
        self.helm("upgrade", "--install", "--create-namespace", helm.NAME, str(helm.CHART), *helm.options(values))
        self.installed = values

    def values(self) -> Object:
        """Return the chart values for the current settings."""
        settings = {key: value for key, value in self.settings.items() if key not in {"nodeName", "driverName"}}
        paths = {f"host.{key}": path for key, path in settings.pop("paths", {}).items()}
        # The tests' own managers are not in the image.
        mounts = [{"path": path} for path in self.part.env["PYTHONPATH"].split(os.pathsep)]
        return (
            CHART_VALUES
            | paths
            | {
                "settings": copy.deepcopy(settings),
                "deviceClasses": {pool: {"pool": pool} for pool in POOLS},
                "agent.nodeSelector": {_LABEL: "true"},
                "agent.minReadySeconds": 5,
                "agent.extraEnv": [{"name": "PYTHONPATH", "value": self.part.env["PYTHONPATH"]}],
                "plugins.tests.hostPaths": mounts,
            }
        )

    def pods(self, component: str = "agent") -> list[Object]:
        """List the release's pods of one component."""
        return self.node.api.within(helm.NAME).list("Pod", labelSelector=f"app.kubernetes.io/component={component}")


class AgentPod:
    """The agent's process in its pod, with the methods of a ``Part``."""

    def __init__(self, agent: PodAgent, env: Mapping[str, str]) -> None:
        self.env = dict(env)
        self._agent = agent
        self._node = agent.node

    @property
    def pid(self) -> int | None:
        """Return its id in the node's PID namespace."""
        for process in self._node.spaces.path("/proc").glob("[0-9]*"):
            with contextlib.suppress(OSError):
                if (process / "cmdline").read_bytes().endswith(_COMMAND):
                    return int(process.name)
        return None

    def select(self, selected: bool) -> None:
        self._node.api.patch("Node", files.NODE, {"metadata": {"labels": {_LABEL: "true" if selected else None}}})

    def send(self, number: signal.Signals) -> None:
        if pid := self.pid:
            self._node.run("sh", "-c", f"kill -{int(number)} {pid}", check=False)

    def end(self, number: signal.Signals = signal.SIGKILL, limit: float = PATIENCE) -> None:
        """Remove the pod. For SIGKILL the agent is frozen first, so that it never sees the kubelet's SIGTERM."""
        if number == signal.SIGKILL:
            self.send(signal.SIGSTOP)
        self.select(False)
        until(lambda: all("deletionTimestamp" in pod["metadata"] for pod in self._agent.pods()), "the pod is deleted")
        if number == signal.SIGKILL:
            self.send(number)
        until(lambda: not self._agent.pods(), "the agent's pod is gone", max(limit, PATIENCE))

    def wait_ready(self, limit: float = PATIENCE) -> None:
        until(self._agent._is_ready, "the agent is ready", limit)

    def wait_gone(self) -> None:
        """Return at once: the process is no child of this one."""

    def tail(self, lines: int) -> list[str]:
        return pod_logs(self._node, lines)


def is_ready(pod: Object) -> bool:
    return any((each["type"], each["status"]) == ("Ready", "True") for each in pod["status"].get("conditions", ()))


def slices(case: Case) -> dict[str, str]:
    """Return the UIDs of the agent's slices with their resource versions."""
    found = case.api.list("ResourceSlice", fieldSelector=f"spec.driver={DRIVER},spec.nodeName={NODE}")
    return {each["metadata"]["uid"]: each["metadata"]["resourceVersion"] for each in found}
