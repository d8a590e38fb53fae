"""A CRI client, with only the fields that tests need."""

import json
from collections.abc import Mapping, Sequence
from pathlib import Path
from typing import Any

lazy import grpc

from dragoman_hookspecs import JsonObject
from dragoman_testkit.sandbox.messages import make
from tests.cluster.harness.programs import image

_ID = {"pod_sandbox_id": (1, "string")}
_CONTAINER = {"container_id": (1, "string")}
_MESSAGES: dict[str, Any] = make(
    "runtime.v1",
    {
        "PodSandboxMetadata": {"name": (1, "string"), "uid": (2, "string"), "namespace": (3, "string")},
        "NamespaceOption": {"network": (1, "int32"), "pid": (2, "int32")},
        "LinuxSandboxSecurityContext": {"namespace_options": (1, "NamespaceOption")},
        "LinuxPodSandboxConfig": {
            "cgroup_parent": (1, "string"),
            "security_context": (2, "LinuxSandboxSecurityContext"),
            "sysctls": (3, "{}"),
        },
        "PodSandboxConfig": {
            "metadata": (1, "PodSandboxMetadata"),
            "annotations": (7, "{}"),
            "linux": (8, "LinuxPodSandboxConfig"),
        },
        "RunPodSandboxRequest": {"config": (1, "PodSandboxConfig")},
        "RunPodSandboxResponse": _ID,
        "StopPodSandboxRequest": _ID,
        "StopPodSandboxResponse": {},
        "RemovePodSandboxRequest": _ID,
        "RemovePodSandboxResponse": {},
        "ContainerMetadata": {"name": (1, "string")},
        "ImageSpec": {"image": (1, "string"), "user_specified_image": (18, "string")},
        "CDIDevice": {"name": (1, "string")},
        "LinuxContainerSecurityContext": {"namespace_options": (3, "NamespaceOption")},
        "LinuxContainerConfig": {"security_context": (2, "LinuxContainerSecurityContext")},
        "ContainerConfig": {
            "metadata": (1, "ContainerMetadata"),
            "image": (2, "ImageSpec"),
            "command": (3, "[string]"),
            "labels": (9, "{}"),
            "linux": (15, "LinuxContainerConfig"),
            "CDI_devices": (17, "[CDIDevice]"),
        },
        "CreateContainerRequest": {
            "pod_sandbox_id": (1, "string"),
            "config": (2, "ContainerConfig"),
            "sandbox_config": (3, "PodSandboxConfig"),
        },
        "CreateContainerResponse": _CONTAINER,
        "StartContainerRequest": _CONTAINER,
        "StartContainerResponse": {},
        "VersionRequest": {},
        "VersionResponse": {"runtime_name": (2, "string")},
        "PodSandboxFilter": {"label_selector": (3, "{}")},
        "PodSandbox": {"id": (1, "string"), "state": (3, "int32")},
        "ListPodSandboxRequest": {"filter": (1, "PodSandboxFilter")},
        "ListPodSandboxResponse": {"items": (1, "[PodSandbox]")},
        "ContainerFilter": {"label_selector": (4, "{}")},
        "Container": {"id": (1, "string"), "state": (6, "int32")},
        "ListContainersRequest": {"filter": (1, "ContainerFilter")},
        "ListContainersResponse": {"containers": (1, "[Container]")},
        "ContainerStatusRequest": _CONTAINER | {"verbose": (2, "bool")},
        "ContainerStatusResponse": {"info": (2, "{}")},
    },
)
_POD, _OWN, _HOST = 0, 1, 2
"""Namespace modes."""
_SANDBOX_READY, _CONTAINER_RUNNING = 0, 1


class Refused(Exception):
    """The runtime answered with an error; the text is its own."""


class Cri:
    """The runtime at ``socket``; ``cgroup`` is where the sandboxes' cgroups go. Errors raise ``Refused``."""

    def __init__(self, socket: Path, cgroup: str) -> None:
        self._socket = socket
        self._cgroup = cgroup

    def answers(self) -> bool:
        """Return whether CRI is served. containerd serves its other APIs and NRI earlier."""
        try:
            return bool(self._ask("Version").runtime_name)
        except Refused:
            return False

    def sandboxes(self, labels: Mapping[str, str]) -> list[str]:
        """Return the ids of the ready sandboxes with these labels."""
        found = self._ask("ListPodSandbox", filter={"label_selector": labels}).items
        return sorted(each.id for each in found if each.state == _SANDBOX_READY)

    def containers(self, labels: Mapping[str, str]) -> list[str]:
        """Return the ids of the running containers with these labels."""
        found = self._ask("ListContainers", filter={"label_selector": labels}).containers
        return sorted(each.id for each in found if each.state == _CONTAINER_RUNNING)

    def inspect(self, container: str) -> JsonObject:
        """Return the runtime's details of a container, among them ``pid`` and ``runtimeSpec``."""
        info: JsonObject = json.loads(self._ask("ContainerStatus", container_id=container, verbose=True).info["info"])
        return info

    def config(self, uid: str, namespace: str, name: str, annotations: Mapping[str, str], *, host: bool) -> JsonObject:
        """Describe a sandbox; ``host``: in the host's network."""
        return {
            "metadata": {"name": name, "uid": uid, "namespace": namespace},
            "annotations": dict(annotations),
            "linux": {
                "cgroup_parent": self._cgroup,
                "security_context": {"namespace_options": {"network": _HOST if host else _POD, "pid": _OWN}},
            },
        }

    def run_sandbox(self, config: JsonObject) -> str:
        """Create a sandbox and return its id."""
        return str(self._ask("RunPodSandbox", config=config).pod_sandbox_id)

    def stop_sandbox(self, sandbox: str) -> None:
        self._ask("StopPodSandbox", pod_sandbox_id=sandbox)

    def remove_sandbox(self, sandbox: str) -> None:
        self._ask("RemovePodSandbox", pod_sandbox_id=sandbox)

    def create_container(self, sandbox: str, name: str, config: JsonObject, cdi_devices: Sequence[str] = ()) -> str:
        """Create a container in it that runs for ever, and return its id."""
        inside = {
            "metadata": {"name": name},
            "labels": {"io.kubernetes.container.name": name},  # where CRI-O's NRI reads it
            "image": {"image": image.BUSYBOX, "user_specified_image": image.BUSYBOX},
            "command": ["/bin/sh", "-c", "trap 'exit 0' TERM; sleep 1000000 & wait"],
            "linux": {"security_context": config["linux"]["security_context"]},
            "CDI_devices": [{"name": each} for each in cdi_devices],
        }
        answer = self._ask("CreateContainer", pod_sandbox_id=sandbox, config=inside, sandbox_config=config)
        return str(answer.container_id)

    def start_container(self, container: str) -> None:
        self._ask("StartContainer", container_id=container)

    def _ask(self, method: str, **fields: Any) -> Any:
        # A channel for each call: a kept one would back off while the runtime restarts.
        options = [("grpc.default_authority", "localhost"), ("grpc.use_local_subchannel_pool", 1)]
        with grpc.insecure_channel(f"unix:{self._socket}", options=options) as channel:
            ask = channel.unary_unary(
                f"/runtime.v1.RuntimeService/{method}",
                request_serializer=lambda message: message.SerializeToString(),
                response_deserializer=_MESSAGES[f"{method}Response"].FromString,
            )
            try:
                return ask(_MESSAGES[f"{method}Request"](**fields), timeout=120)
            except grpc.RpcError as error:
                raise Refused(error.details()) from error
