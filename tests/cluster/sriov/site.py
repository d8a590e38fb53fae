"""The chart's release on the SR-IOV node, used as its administrator would: through the API server and Helm."""

import json
from collections.abc import Callable, Mapping
from typing import Any

import yaml

from dragoman_network.translate import DRIVER_LABEL
from tests.cluster.daemonset.release import is_ready
from tests.cluster.harness import objects
from tests.cluster.harness.api import Object
from tests.cluster.harness.case import Case
from tests.cluster.harness.programs import build, helm
from tests.cluster.sriov.cluster import SriovCluster
from tests.cluster.sriov.guest import TIMEOUT
from tests.cluster.sriov.images import TOOLS

RESOURCE = "example.com/vf"
SRIOV_POOL = {
    "deviceManagerConfigs": {"sriov": {"enabled": True, "ifaces": [{"ifName": "pf0", "vfCount": 4}]}},
    "pools": [{"name": "sriov-pool", "filter": {"deviceManagers": ["sr-iov"], "pfNames": ["pf0"]}}],
}
"""The settings that deploy/examples/sriov.yaml needs."""
_HOST = "host"
"""A pod in the guest's network namespace."""


class Site:
    """Pods are in the namespace ``default``, as those of the examples are."""

    def __init__(self, cluster: SriovCluster) -> None:
        self.cluster = cluster
        self.guest = cluster.guest
        self.api = cluster.api
        self.case = Case(cluster.control_plane, None, "default")

    def install(self, changes: Mapping[str, Any] | None = None) -> None:
        """Install or upgrade the release, and wait until the guest has only the new agent."""
        values = self.cluster.chart_values() | {"agent.nodeSelector": {"kubernetes.io/hostname": self.guest.name}}
        if build.minor() >= 36:
            values |= {"multus.namespaces": ["default"], "multus.resources": [RESOURCE]}
            rule = {"parents": ["*"], "resources": [RESOURCE], "vlans": [7], "privileged": ["bond"]}
            values["multus.rules"] = {"default": rule}
        old = {pod["metadata"]["uid"] for pod in self.agents()}
        self.cluster.install(values | dict(changes or {}))
        self.until(
            lambda: [is_ready(pod) and pod["metadata"]["uid"] not in old for pod in self.agents()] == [True],
            "the new agent is ready",
        )

    def agents(self) -> list[Object]:
        return self.api.within(helm.NAME).list("Pod", labelSelector="app.kubernetes.io/component=agent")

    def configure(self, **spec: Any) -> None:
        """Write the guest's NodeConfig, and wait until the agent has applied it."""
        head = {"apiVersion": "dragoman.dev/v1alpha1", "kind": "NodeConfig", "metadata": {"name": self.guest.name}}
        self.apply(head | {"spec": spec})

        def processed() -> Object | None:
            config = self.api.get("NodeConfig", self.guest.name)
            status = config.get("status", {})
            return status if status.get("observedGeneration") == config["metadata"]["generation"] else None

        conditions = {each["type"]: each for each in self.until(processed, "the NodeConfig is read")["conditions"]}
        assert conditions["Applied"]["status"] == "True", conditions

    def apply(self, *manifests: Object) -> None:
        self.cluster.kubectl("apply", "--filename=-", stdin=yaml.safe_dump_all(manifests))

    def published(self) -> dict[str, Object]:
        devices = (device for each in self.api.list("ResourceSlice") for device in each["spec"].get("devices", ()))
        return {device["name"]: device for device in devices}

    def running(self, *pods: str) -> None:
        self.case.running(*pods, limit=TIMEOUT)

    def sh(self, pod: str, script: str) -> str:
        """Run shell commands in a pod. Raises ``Failed``."""
        return self.case.exec(pod, "sh", "-ec", script, limit=TIMEOUT)

    def on_host(self, script: str) -> str:
        """Run shell commands in the guest's own network namespace. Raises ``Failed``."""
        if not self.api.get("Pod", _HOST):
            context = {"capabilities": {"add": ["NET_ADMIN"]}}
            self.apply(tools_pod(_HOST, context=context, hostNetwork=True, nodeName=self.guest.name))
        self.running(_HOST)
        return self.sh(_HOST, script)

    def restart_kubelet(self) -> None:
        """Kill the guest's kubelet from a pod, and wait until the next one has reported that pod's end."""
        script = 'until [ -e /tmp/go ]; do sleep 1; done; sleep 5; kill -KILL "$(cat /kubelet.pid)"'
        volume = {"name": "pid", "hostPath": {"path": "/run/kubelet.pid", "type": "File"}}
        pod = tools_pod("restart", script=script, volumes=[volume], restartPolicy="Never")
        pod["spec"] |= {"nodeName": self.guest.name, "hostPID": True, "hostNetwork": True}
        pod["spec"]["containers"][0]["volumeMounts"] = [{"name": "pid", "mountPath": "/kubelet.pid"}]
        self.apply(pod)
        self.running("restart")  # a kubelet that dies while it starts the container would cancel that start
        self.sh("restart", "touch /tmp/go")
        status = self.case.phase("restart", "Succeeded", "Failed", limit=TIMEOUT)["status"]
        assert status["phase"] == "Succeeded", status

    def link(self, name: str, pod: str | None = None) -> Object:
        """Return iproute2's view of a link in a pod, or on the host."""
        command = f"/bin/ip -json -details address show {name}"
        return json.loads(self.sh(pod, command) if pod else self.on_host(command))[0]

    def vlans_of_vfs(self, pf: str) -> list[int]:
        """Return the VLAN that the card enforces for each of its VFs, in ascending order; 0 is none."""
        return sorted(vf.get("vlan_list", [{}])[0].get("vlan", 0) for vf in self.link(pf)["vfinfo_list"])

    def ping(self, pod: str, address: str) -> None:
        """Wait for an answer: a VF takes some seconds to get its carrier."""
        self.sh(pod, f"for try in $(seq 30); do ping -c 1 -W 2 {address} && exit; sleep 1; done; false")

    def metadata(self, pod: str) -> Object:
        """Return the pod's only device, as its container reads it."""
        text = self.sh(pod, "cat /var/run/kubernetes.io/dra-device-attributes/*/*/*/*.json")
        [device] = json.JSONDecoder().raw_decode(text)[0]["requests"][0]["devices"]
        return device

    def until[T](self, look: Callable[[], T | None], what: str) -> T:
        return self.case.until(look, what, TIMEOUT)

    def delete_pods(self) -> None:
        names = {pod["metadata"]["name"] for pod in self.api.list("Pod")} - {_HOST}
        self.case.delete(*names, grace=1, limit=TIMEOUT)

    def apply_networks(self, *networks: Object) -> None:
        """Apply Networks, and wait until each is ready."""
        self.apply(*networks)
        for name in (each["metadata"]["name"] for each in networks):
            self.until(lambda name=name: is_ready({"status": {}} | self.api.get("Network", name)), f"{name} is ready")

    def clean(self) -> None:
        self.delete_pods()
        self.cluster.kubectl("delete", "networks", "--all")
        kinds = ("DeviceClass", "ConfigFragment", "AddressPool")
        self.until(
            lambda: not any(self.api.list(kind, labelSelector=DRIVER_LABEL) for kind in kinds),
            "the Networks' generated objects are gone",
        )
        self.cluster.kubectl("delete", "resourceclaimtemplates,configfragments", "--all")


def tools_pod(
    name: str, *templates: str, script: str = objects.FOREVER, context: Object | None = None, **spec: Any
) -> Object:
    """Return a pod of the tools' image with a claim of each template. ``context`` is its container's."""
    pod = objects.pod(name, *map(objects.of_template, templates), script=script, **spec)
    pod["spec"]["containers"][0] |= {"image": TOOLS, "securityContext": context or {}}
    return pod


def example(name: str) -> list[Object]:
    """Return the objects of a file in deploy/examples."""
    return list(yaml.safe_load_all((helm.DEPLOY / "examples" / f"{name}.yaml").read_text()))
