"""Pods and sandboxes as the container runtime reports them."""

from collections.abc import Mapping
from dataclasses import dataclass, field

from dragoman_hookspecs import Attached

GUARD_MOUNT = "/run/dragoman/netns"
"""Where a container finds what its guards mount, one file for each device."""


@dataclass(frozen=True, slots=True, kw_only=True)
class PodRef:
    """A pod, which need not have a sandbox yet."""

    uid: str
    namespace: str
    name: str


@dataclass(frozen=True, slots=True, kw_only=True)
class Sandbox:
    """A pod sandbox: the runtime's environment for one pod."""

    id: str
    pod_uid: str
    pod_namespace: str
    pod_name: str
    netns_path: str | None
    """The path of its network namespace. None for a pod in the host's network, or when the namespace is gone."""
    ips: tuple[str, ...] = ()
    runtime_handler: str = ""
    labels: Mapping[str, str] = field(default_factory=dict, compare=False)
    has_containers: bool = field(default=False, compare=False)
    """The runtime listed containers of it when the agent connected."""
    guard_mounts: Mapping[str, str] = field(default_factory=dict, compare=False)
    """The sources of those containers' mounts below ``GUARD_MOUNT``, by the path in the container."""
    pid: int = field(default=0, compare=False)
    """Its own process in the node's PID namespace. 0 if it has none, as is usual on CRI-O."""
    is_static: bool = field(default=False, compare=False)
    """Its pod comes from the kubelet's own manifests. Such a pod has no claims, and the API server has another UID."""

    def __str__(self) -> str:
        return f"pod {self.label}"

    @property
    def label(self) -> str:
        """The pod as ``namespace/name``."""
        return f"{self.pod_namespace}/{self.pod_name}"

    @property
    def pod(self) -> PodRef:
        """The pod that it belongs to."""
        return PodRef(uid=self.pod_uid, namespace=self.pod_namespace, name=self.pod_name)


@dataclass(frozen=True, slots=True)
class DeviceUse:
    """A device that a running sandbox has."""

    device: str
    sandbox: Sandbox


@dataclass(frozen=True, slots=True, kw_only=True)
class LinkInPod:
    """An attached link as its pod has it now."""

    seen: Attached | None = None
    """What the pod sees of the link, or None if it is gone."""
    taken_by_guest: bool = False
    """A virtual machine has its MAC and addresses, and would not take it again if it were restored."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Container:
    """A container that the runtime is about to create."""

    id: str
    sandbox_id: str
    name: str
    mounts: tuple[str, ...] = ()
    """The paths inside the container at which something is mounted."""
    mount_sources: Mapping[str, str] = field(default_factory=dict, compare=False)
    """What is mounted at those paths."""
