"""Network policies, and probes that need no server in the pod."""

import socket
from collections.abc import Mapping, Sequence
from typing import TYPE_CHECKING

from tests.cluster.harness.programs import helm

if TYPE_CHECKING:  # The chaos checker must not load Dragoman's own code.
    from tests.cluster.harness.api import Object
    from tests.cluster.harness.machines.switch import Switch
    from tests.cluster.harness.nodes.node import Node

POLICY_CRD = "multi-networkpolicies.k8s.cni.cncf.io"
FOR_DEFINITION, FOR_CLASS = "k8s.v1.cni.cncf.io/policy-for", "dragoman.dev/policy-for-class"
OPEN, CLOSED = 80, 81
"""A port that ``policy`` allows, and one that it does not."""


def policy(name: str, networks: Mapping[str, str], labels: Mapping[str, str], peers: Sequence[Object]) -> Object:
    """Return a policy that lets only these peers reach the pods with these labels, on the port ``OPEN``."""
    spec = {"podSelector": {"matchLabels": labels}, "ingress": [{"from": peers, "ports": [{"port": OPEN}]}]}
    metadata = {"name": name, "annotations": networks}
    return {"apiVersion": "k8s.cni.cncf.io/v1beta1", "kind": "MultiNetworkPolicy", "metadata": metadata, "spec": spec}


def install_crd(node: Node) -> None:
    """Create the chart's CRD of policies without the release, unless the cluster has it."""
    if not node.api.get("CustomResourceDefinition", POLICY_CRD):
        node.kubectl("create", "--filename=-", stdin=helm.template({}, "--show-only=templates/policy-crd.yaml"))
    node.kubectl("wait", "--for=condition=Established", "--timeout=100s", f"crd/{POLICY_CRD}")


def passes(switch: Switch, address: str, port: int, timeout: float = 0.3) -> bool:
    """Return whether a pod answers a TCP connection from the switch. A refusal is an answer."""
    with switch.spaces.network():
        probe = socket.socket()
    with probe:
        probe.settimeout(timeout)
        try:
            probe.connect((address, port))
        except OSError as error:
            return isinstance(error, ConnectionRefusedError)
    return True
