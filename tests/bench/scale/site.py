"""A real cluster of one node with Kubernetes' default gates, and with the chart's accounts, policies and settings.

The agent and the controller are processes, so that no image is needed and each reaches the API server through a meter.
"""

import contextlib
import json
import shutil
import sys
from collections.abc import Iterable, Iterator, Mapping
from pathlib import Path
from typing import Any
from urllib.parse import urlsplit

import yaml

from tests.bench.scale import store
from tests.bench.scale.meter import Meter
from tests.cluster.harness.api import Object
from tests.cluster.harness.driver import agent, controller
from tests.cluster.harness.machines.machine import fresh_disk
from tests.cluster.harness.machines.part import Part
from tests.cluster.harness.nodes import files, parts
from tests.cluster.harness.nodes.node import Node
from tests.cluster.harness.programs import helm
from tests.cluster.harness.projects import multus
from tests.cluster.harness.waiting import until

TIMEOUT = 600
SCHEDULER, API_SERVER, CONTROLLER_MANAGER = "kube-scheduler", "kube-apiserver", "kube-controller-manager"
_USERS = {
    "agent": "system:serviceaccount:dragoman:dragoman-agent",
    "controller": "system:serviceaccount:dragoman:dragoman-controller",
    "command": "admin",
}


class Site:
    """The running cluster. Its clients are ``agent``, ``controller`` and ``command``.

    They and the chart come from this checkout, or from the checkout ``other``, which has a ``.venv``.
    """

    def __init__(self, node: Node, other: Path | None = None) -> None:
        self.is_other_release = other is not None
        self.python = str(other / ".venv/bin/python") if other else sys.executable
        self._chart = other / "deploy/chart" if other else helm.CHART
        self.node, self.api = node, node.api
        self.meters = {client: Meter(node.spaces) for client in _USERS}
        self.kubeconfig = self._write_kubeconfig("command", "admin")

    def install(self, values: Mapping[str, Any], sysfs: Path = Path("/sys")) -> None:
        """Apply the chart with Multus support, and define the agent and the controller without starting them."""
        values = {"multus.namespaces": ["*"], "multus.coexist": False, **values}
        manifests = helm.objects(helm.template(values, "--no-hooks", chart=self._chart))
        agents, controllers = manifests.pop("DaemonSet/dragoman-agent"), manifests.pop("Deployment/dragoman-controller")
        self.api.apply({"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": helm.NAME}})
        for manifest in manifests.values():
            self.api.within(helm.NAME).apply(manifest)
        self.node.kubectl("wait", "--for=condition=Established", "--timeout=100s", "crd", "--all")
        multus.wait_for_policies(self.api)

        settings = yaml.safe_load(manifests["ConfigMap/dragoman-settings"]["data"]["settings.yaml"])
        settings |= {"nodeName": self.node.name, "paths": {"sys": str(sysfs)}}
        settings["monitoring"]["heartbeat"] = 300  # as in a pod
        self._define("agent", agents, settings)
        agent.give_access(self.node)
        meter = urlsplit(self.meters["agent"].url)
        self.node.parts["agent"].env |= {
            "KUBERNETES_SERVICE_HOST": meter.hostname,
            "KUBERNETES_SERVICE_PORT": str(meter.port),
        }

        kubeconfig = self._write_kubeconfig("controller", controller.request_token(self.node))
        settings["kubernetes"] = {"kubeconfig": str(kubeconfig)}
        # On a busy machine it would lose its lease, and read everything again.
        self._define("controller", controllers, settings, "--no-leader-elect")

    def grow(self, objects: Iterable[Object]) -> None:
        """Add the objects while only etcd runs, and start the API server again. The real node takes no more pods."""
        self.api.patch("Node", self.node.name, {"spec": {"unschedulable": True}})
        self.stop("agent", "controller", SCHEDULER, CONTROLLER_MANAGER, API_SERVER)
        store.write(self.node.spaces, objects)
        self.start(API_SERVER)

    def replace(self, objects: Iterable[Object]) -> None:
        """Write objects of one kind beside the running API server, and wait until its cache has the last one."""
        *_, last = written = list(objects)
        store.write(self.node.spaces, written)

        query = {"resourceVersion": "0", "fieldSelector": f"metadata.name={last['metadata']['name']}"}

        def is_cached() -> bool:
            cached = self.api.request("GET", self.api.path(last["kind"]), query=query)["items"]
            return [body["metadata"]["uid"] for body in cached] == [last["metadata"]["uid"]]

        until(is_cached, "the API server has read the objects", TIMEOUT)

    def start(self, *programs: str) -> None:
        for program in programs:
            self.node.parts[program].start(self.node.spaces, TIMEOUT)

    def stop(self, *programs: str) -> None:
        for program in programs:
            self.node.parts[program].end()

    def pid(self, program: str) -> int:
        part = self.node.parts[program]
        assert part.pid, f"{program} has exited: {part.tail(10)}"
        return part.pid

    def requests(self, client: str) -> int:
        """Count a client's requests so far. Those of ``command`` include the benchmark's own."""
        return (self.node.disk / "logs/audit.log").read_text().count(f'"username":"{_USERS[client]}"')

    def devices(self) -> list[Object]:
        """List the devices that the real node publishes."""
        slices = self.api.list("ResourceSlice", fieldSelector=f"spec.nodeName={self.node.name}")
        return [device for body in slices for device in body["spec"].get("devices") or ()]

    def _define(self, program: str, workload: Object, settings: Object, *options: str) -> None:
        file = self.node.disk / f"{program}.yaml"
        file.write_text(yaml.safe_dump(settings))
        container = workload["spec"]["template"]["spec"]["containers"][0]
        env = {
            variable["name"]: variable["value"]
            for variable in container["env"]
            if "value" in variable and not variable["name"].startswith("DRAGOMAN_PATHS__")
        }
        command = [self.python, "-m", "dragoman", "--config", file, *container["args"], *options]
        self.node.parts[program] = Part(program, command, log=self.node.disk / f"logs/{program}.log", env=env)

    def _write_kubeconfig(self, client: str, token: str) -> Path:
        file = self.node.disk / f"metered-{client}.kubeconfig"
        text = files.kubeconfig(token, parts.authority(self.node.disk))
        file.write_text(text.replace(files.SERVER, self.meters[client].url))
        return file


@contextlib.contextmanager
def fresh_site(logs: Path, other: Path | None = None) -> Iterator[Site]:
    """Yield a cluster without Dragoman. Afterwards, the folder ``logs`` has those of its programs and the audit log."""
    with fresh_disk() as disk, contextlib.ExitStack() as stack:
        node = Node(disk)
        _set_options(node)
        stack.callback(shutil.copytree, disk / "logs", logs, dirs_exist_ok=True)
        stack.callback(node.stop)
        node.start(kubelet={"featureGates": {}})
        site = Site(node, other)
        for meter in site.meters.values():
            stack.callback(meter.close)
        yield site


def _set_options(node: Node) -> None:
    rule = {"level": "Metadata", "users": list(_USERS.values()), "omitStages": ["ResponseStarted", "ResponseComplete"]}
    policy = node.disk / "audit.json"
    policy.write_text(json.dumps({"apiVersion": "audit.k8s.io/v1", "kind": "Policy", "rules": [rule]}))
    options = {
        "etcd": store.ETCD_OPTIONS,
        API_SERVER: [
            f"--audit-policy-file={policy}",
            f"--audit-log-path={node.disk / 'logs/audit.log'}",
            "--disable-admission-plugins=TaintNodesByCondition",
        ],
        # The node lifecycle controller would evict the pods of nodes without a kubelet.
        CONTROLLER_MANAGER: ["--controllers=resourceclaim-controller,serviceaccount-controller"],
        SCHEDULER: [],
    }
    for program, added in options.items():
        part = node.parts[program]
        kept = [word for word in part.command if not str(word).startswith(("--feature-gates", "--runtime-config"))]
        part.command = [*kept, *added]
