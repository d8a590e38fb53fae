"""Whether a node is down, according to its Node object.

Kubernetes cannot tell a machine that is off from one that is cut off and still runs its pods. Only an administrator
can, and declares it with the taint ``node.kubernetes.io/out-of-service``.
"""

import re
import shlex
from dataclasses import dataclass

from dragoman_hookspecs import JsonObject
from dragoman_kit.json_access import objects_at, text_at

__all__ = ["NODE_DOWN", "NodeState", "if_machine_is_off", "kubelet_without_limits", "shutdown_advice"]

NODE_DOWN = "NodeDown"
"""The reason of a problem whose cause is a node that is down.

``dragoman explain`` shows that cause before all others. ``dragoman status`` leaves out the failed prepares of the pods
in that problem's ``pod_uids``.
"""
_OUT_OF_SERVICE = "node.kubernetes.io/out-of-service"


@dataclass(frozen=True, slots=True, kw_only=True)
class NodeState:
    """The parts of a Node object that show whether the node is down."""

    name: str
    ready: str = ""
    """The status of the condition Ready, or empty."""
    is_out_of_service: bool = False
    """Whether the Node has the taint ``node.kubernetes.io/out-of-service``."""

    @classmethod
    def of(cls, node: JsonObject) -> NodeState:
        """Read a Node object, which need not be valid."""
        ready = ""
        for condition in objects_at(node, "status", "conditions"):
            if condition.get("type") == "Ready":
                ready = text_at(condition, "status")
        keys = [taint.get("key") for taint in objects_at(node, "spec", "taints")]
        return cls(name=text_at(node, "metadata", "name"), ready=ready, is_out_of_service=_OUT_OF_SERVICE in keys)

    @property
    def is_shut_down(self) -> bool:
        """Whether it has the taint and is not ready. By the same rule, Kubernetes deletes its terminating pods."""
        return self.is_out_of_service and self.ready != "True"

    @property
    def is_down(self) -> bool:
        """Whether it is shut down or unreachable. A kubelet that reports ``Ready=False`` is neither."""
        return self.is_shut_down or self.ready == "Unknown"

    @property
    def summary(self) -> str:
        """The state of a node that is down, as a clause that can follow "is"."""
        return "not ready and out of service" if self.is_out_of_service else "not ready and unreachable"

    @property
    def advice(self) -> str:
        """What to do about a node that is down."""
        if self.is_out_of_service:
            return (
                "its addresses are freed within a minute if the controller runs, except those of pods that tolerate "
                f"the taint {_OUT_OF_SERVICE}; once the replacements of its pods run, delete the Node, "
                "or start the machine and remove the taint"
            )
        return f"bring the node back; or, to release its pods and addresses, {shutdown_advice(self.name)}"


def shutdown_advice(node: str) -> str:
    """Return the clause that says how to release what an unreachable node holds."""
    return if_machine_is_off(f"kubectl taint node {shlex.quote(node)} {_OUT_OF_SERVICE}=nodeshutdown:NoExecute")


def if_machine_is_off(command: str) -> str:
    """Return the clause that advises a command which would give a running machine's addresses to a second pod."""
    return f"make sure that the machine is off, and only then run: {command}"


def kubelet_without_limits(node: JsonObject) -> str:
    """Return the version of a Node's kubelet if it is too old to get devices for a pod's limit, or else ""."""
    version = text_at(node, "status", "nodeInfo", "kubeletVersion")
    minor = re.match(r"v?1\.(\d{1,4})\b", version)
    return version if minor and int(minor[1]) < 36 else ""
