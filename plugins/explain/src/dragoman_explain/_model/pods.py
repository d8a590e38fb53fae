"""Typed records for the parts of pods, events and priority classes that ``explain`` needs beyond the allocator's."""

from msgspec import field

from dragoman_allocator.objects import Metadata, NodeSelector, Struct
from dragoman_allocator.objects.meta import Condition


class Reference(Struct):
    """A reference to an object, or a scheduling gate."""

    kind: str = ""
    name: str = ""
    uid: str = ""
    field_path: str = ""

    def is_about(self, container: str) -> bool:
        """Return whether it refers to this container of a pod, or to the whole pod."""
        return not self.field_path or self.field_path.endswith(f"{{{container}}}")


class _NodeAffinity(Struct):
    required: NodeSelector | None = field(name="requiredDuringSchedulingIgnoredDuringExecution", default=None)


class _Affinity(Struct):
    node_affinity: _NodeAffinity = _NodeAffinity()


class _Group(Struct):
    pod_group_name: str = ""


class _Spec(Struct):
    priority: int | None = None
    priority_class_name: str = ""
    node_selector: dict[str, str] = field(default_factory=dict)
    affinity: _Affinity = _Affinity()
    scheduling_gates: list[Reference] = field(default_factory=list)
    scheduling_group: _Group = _Group()


class Detail(Struct):
    """Why a container waits or has terminated."""

    reason: str = ""
    message: str = ""


class _Termination(Detail):
    started_at: str | None = None
    finished_at: str | None = None


class _State(Struct):
    waiting: Detail | None = None
    running: Detail | None = None
    terminated: _Termination | None = None


class DeviceHealth(Struct):
    """What the kubelet has heard of one device: ``Healthy``, ``Unhealthy`` or ``Unknown``."""

    resource_id: str = field(name="resourceID", default="")
    health: str = ""
    message: str = ""


class _ClaimHealth(Struct):
    resources: list[DeviceHealth] = field(default_factory=list)


class _Address(Struct):
    ip: str = ""


class ContainerStatus(Struct):
    """``status.containerStatuses[]``."""

    name: str = ""
    state: _State = _State()
    last_state: _State = _State()
    restart_count: int = 0
    allocated_resources_status: list[_ClaimHealth] = field(default_factory=list)


class _Status(Detail):
    phase: str = ""
    pod_ips: list[_Address] = field(name="podIPs", default_factory=list)
    host_ips: list[_Address] = field(name="hostIPs", default_factory=list)
    conditions: list[Condition] = field(default_factory=list)
    init_container_statuses: list[ContainerStatus] = field(default_factory=list)
    container_statuses: list[ContainerStatus] = field(default_factory=list)


class PodDetails(Struct):
    """Placement rules and container states. ``metadata.uid`` is empty if the manifest has none."""

    metadata: Metadata = Metadata()
    spec: _Spec = _Spec()
    status: _Status = _Status()

    @property
    def containers(self) -> list[ContainerStatus]:
        """Statuses of init containers, then of the others."""
        return [*self.status.init_container_statuses, *self.status.container_statuses]

    @property
    def ips(self) -> list[str]:
        """Its addresses on the cluster's network."""
        return [address.ip for address in self.status.pod_ips]

    @property
    def has_no_running_container(self) -> bool:
        """Whether each container is known to wait or to have terminated."""
        states = [container.state for container in self.containers]
        return bool(states) and all(state.waiting or state.terminated for state in states)

    @property
    def device_health(self) -> list[DeviceHealth]:
        """The health of the devices of all containers."""
        return [
            device
            for container in self.containers
            for claim in container.allocated_resources_status
            for device in claim.resources
        ]

    @property
    def is_virtual_machine(self) -> bool:
        """Whether KubeVirt runs a guest in it, which configures the links itself."""
        return (self.metadata.labels or {}).get("kubevirt.io") == "virt-launcher"


class PriorityClass(Struct):
    """A PriorityClass."""

    value: int = 0
    global_default: bool = False


class _Series(Struct):
    last_observed_time: str = ""


class Event(Struct):
    """An event of either core/v1 or events.k8s.io/v1, which name the same fields differently."""

    metadata: Metadata = Metadata()
    type: str = ""
    reason: str = ""
    involved_object: Reference | None = None
    regarding: Reference = Reference()
    message: str = ""
    note: str = ""
    last_timestamp: str = ""
    deprecated_last_timestamp: str = ""
    event_time: str = ""
    series: _Series = _Series()

    @property
    def subject(self) -> Reference:
        """The object that the event is about."""
        return self.involved_object or self.regarding

    @property
    def text(self) -> str:
        """The message."""
        return self.message or self.note

    @property
    def last_seen(self) -> str:
        """A time that sorts as text, because the API server writes UTC."""
        times = self.last_timestamp, self.deprecated_last_timestamp, self.event_time, self.series.last_observed_time
        return max(times) or self.metadata.creation_timestamp or ""
