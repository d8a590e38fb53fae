"""Settings of the node's programs."""

import json
from collections.abc import Mapping
from pathlib import Path
from typing import Any

from tests.cluster.harness.nodes.container_runtime import SOCKET
from tests.cluster.harness.programs import build

NODE = "node-1"
"""The first worker, and the only one in a cluster of one."""
MAX_NODES = 9
ADDRESS = "10.77.0.1"
"""Of the machine with the API server."""
SERVER = f"https://{ADDRESS}:6443"
API_SERVICE = "10.96.0.1"
SERVICE_NETWORK, SERVICE_NETWORK_V6 = "10.96.0.0/16", "fd00:10:96::/112"
POD_NETWORK, POD_NETWORK_V6 = "10.244.0.0/16", "fd00:10:244::/56"

TOKENS = {
    "admin": ("admin", "system:masters"),
    "scheduler": ("system:kube-scheduler", ""),
    "controller-manager": ("system:kube-controller-manager", ""),
    "kube-proxy": ("system:kube-proxy", ""),
}
"""User and group by token. A kubelet's token is its node's name."""
ADMIN_AUTHORITY = Path("/run/only-inside-the-cluster/ca.crt")
"""The authority that ``admin.kubeconfig`` names. Outside the cluster, ``ADDRESS`` may be somebody's machine. This file
exists only in a machine's own ``/run``, so that a client outside fails before it connects."""


def name(number: int) -> str:
    return f"node-{number}" if number else "control-plane"


def address(number: int) -> str:
    """Return the address of a worker with a separate control plane."""
    return f"10.77.0.{10 + number}"


def pod_range(number: int) -> str:
    return f"10.244.{2 * (number - 1)}.0/23"


def address_v6(number: int) -> str:
    return f"fd00:10:77::{10 + number}"


def pod_range_v6(number: int) -> str:
    return f"fd00:10:244:{number}::/64"


def routes(number: int) -> list[str]:
    """Return the commands of ``ip`` that add a worker's default route. The kubelet needs one; no such router exists."""
    return ["route add default via 10.77.0.254"] if number else []


def gates() -> dict[str, bool]:
    """Return the feature gates that the tests need and the release has off."""
    minor = build.minor()
    wanted = {"ResourceHealthStatus": 31, "DRADeviceTaints": 33, "DRAConsumableCapacity": 34} if minor < 36 else {}
    # Alpha as of 1.37: the cluster's own answers to requests for the status of pools, with types of partitions.
    wanted |= {"DRAResourcePoolStatus": 36, "DRAPartitionableDevicesType": 37}
    wanted |= {"DRANodeAllocatableResources": 37}
    return {name: True for name, since in wanted.items() if since <= minor}


def gate_words() -> list[str]:
    """Return them as a program's option."""
    words = [f"{name}={str(value).lower()}" for name, value in gates().items()]
    return [f"--feature-gates={','.join(words)}"] if words else []


def tokens() -> str:
    """Write the API server's token file."""
    kubelets = {name(each): (f"system:node:{name(each)}", "system:nodes") for each in range(1, MAX_NODES + 1)}
    rows = [(token, user, f"uid-{token}", group) for token, (user, group) in (TOKENS | kubelets).items()]
    return "".join(",".join(row).rstrip(",") + "\n" for row in rows)


def kubeconfig(token: str, authority: Path) -> str:
    """Write a kubeconfig for who holds the token."""
    return json.dumps(
        {
            "apiVersion": "v1",
            "kind": "Config",
            "clusters": [{"name": "node", "cluster": {"server": SERVER, "certificate-authority": str(authority)}}],
            "users": [{"name": "user", "user": {"token": token}}],
            "contexts": [{"name": "node", "context": {"cluster": "node", "user": "user"}}],
            "current-context": "node",
        }
    )


GATES = "/run/gates"
"""Where a test puts a FIFO with the name of a pod, or of its owner, whose sandbox it holds."""


def gate(runtime: Path) -> str:
    """Write a CNI plugin: the bridge, as soon as a test that holds the pod's sandbox lets it go."""
    return f"""#!/bin/sh
pod=${{CNI_ARGS##*K8S_POD_NAME=}}
pod=${{pod%%;*}}
for gate in {GATES}/$pod {GATES}/${{pod%-*}}; do
  [ "$CNI_COMMAND" = ADD ] && [ -p "$gate" ] && read -r _ < "$gate"
done
exec {runtime}/cni/bridge
"""


def cni(number: int, *, dual_stack: bool) -> str:
    """Write the cluster's network: a bridge."""
    ipam: dict[str, Any] = {
        "type": "host-local",
        "dataDir": "/run/cni-ipam",
        "ranges": [[{"subnet": pod_range(number)}]],
        "routes": [{"dst": "0.0.0.0/0"}],
    }
    if dual_stack:
        ipam["ranges"].append([{"subnet": pod_range_v6(number)}])
        ipam["routes"].append({"dst": "::/0"})
    bridge = {"type": "gate", "bridge": "cni0", "isGateway": True, "hairpinMode": True, "ipam": ipam}
    return json.dumps({"cniVersion": "1.0.0", "name": "cluster", "plugins": [bridge]})


def kubelet(cgroup: str, more: Mapping[str, Any]) -> str:
    """Write the kubelet's settings; ``cgroup`` is the root of all pods' cgroups."""
    settings: dict[str, Any] = {
        "apiVersion": "kubelet.config.k8s.io/v1beta1",
        "kind": "KubeletConfiguration",
        "containerRuntimeEndpoint": f"unix://{SOCKET}",
        "cgroupDriver": "cgroupfs",
        # Several nodes on one machine would take each other's pods for left over ones.
        "cgroupRoot": cgroup,
        "oomScoreAdj": 0,  # lower takes CAP_SYS_RESOURCE
        "failSwapOn": False,
        "enforceNodeAllocatable": [],
        "localStorageCapacityIsolation": False,
        "evictionHard": {"memory.available": "100Mi"},
        # An image that is removed as this machine's disk is nearly full cannot be had again: there is no registry.
        "imageGCHighThresholdPercent": 100,
        "maxPods": 250,
        "authentication": {"anonymous": {"enabled": True}, "webhook": {"enabled": False}},
        "authorization": {"mode": "AlwaysAllow"},
        "nodeStatusUpdateFrequency": "4s",
        "resolvConf": "",
        "volumePluginDir": "/var/lib/kubelet/volume-plugins",
        "featureGates": gates(),
    }
    if build.minor() >= 35:
        settings["failCgroupV1"] = False  # machines with cgroup v1 are still about
    return json.dumps(settings | dict(more))
