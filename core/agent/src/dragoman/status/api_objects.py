"""Typed records for the Kubernetes objects in which Dragoman reports its state, and which its commands read.

They cover Dragoman's own kinds, its pods and its Lease, and ResourceSlices. Each has only the fields that are used.
"""

from collections.abc import Iterable
from typing import Final

import msgspec

from dragoman.status.views import PoolUsage, Record
from dragoman_hookspecs import JsonObject
from dragoman_kit._problems import NO_FACTS, OptionalFacts
from dragoman_kit.reports import ReportedProblem


class Metadata(Record, frozen=True, kw_only=True):
    """``metadata`` of any object."""

    name: str = ""
    namespace: str = ""
    uid: str = ""
    generation: int = 0
    labels: dict[str, str] = msgspec.field(default_factory=dict)
    deletion_timestamp: str | None = None

    @property
    def path(self) -> str:
        """``namespace/name``."""
        return f"{self.namespace}/{self.name}"


class Condition(Record, frozen=True, kw_only=True):
    """A condition of any object."""

    type: str
    status: str
    reason: str = ""
    message: str = ""
    observed_generation: int = 0
    last_transition_time: str | None = None


def condition(conditions: Iterable[Condition] | None, type_: str) -> Condition:
    """Find a condition; a missing one is ``Unknown``."""
    return next((entry for entry in conditions or () if entry.type == type_), Condition(type=type_, status="Unknown"))


# --- Dragoman's own kinds ------------------------------------------------------------------------------------------


class DeviceCounts(Record, frozen=True, kw_only=True):
    """``status.devices`` of a NodeConfig."""

    discovered: int = 0
    published: int = 0
    in_use: int = 0
    unhealthy: int = 0


class ConfigStatus(Record, frozen=True, kw_only=True):
    """The status of a NodeConfig. That of a ClusterConfig shares the first two fields."""

    observed_generation: int | None = None
    conditions: tuple[Condition, ...] = ()
    devices: DeviceCounts = DeviceCounts()
    pools: tuple[PoolUsage, ...] = ()
    problems: tuple[ReportedProblem, ...] = ()


class Config(Record, frozen=True, kw_only=True):
    """A NodeConfig or a ClusterConfig."""

    metadata: Metadata
    status: ConfigStatus = ConfigStatus()

    @property
    def observed(self) -> bool:
        """Whether the status is about the current spec."""
        return self.status.observed_generation == self.metadata.generation


class CauseGroup(Record, frozen=True, kw_only=True, omit_defaults=True):
    """One cause, with the published ``devices`` that it makes unhealthy, or the ``entries`` that it withholds."""

    cause: str
    facts: OptionalFacts = NO_FACTS
    devices: tuple[str, ...] = ()
    entries: tuple[str, ...] = ()


class DeviceCauses(Record, frozen=True, kw_only=True):
    """The fields of a NodeReport's status that ``explain`` and controllers read to learn why devices are missing."""

    links: tuple[str, ...] | None = None
    """The names of the host's links, or None if they are unknown."""
    unhealthy: tuple[CauseGroup, ...] = ()
    withheld: tuple[CauseGroup, ...] = ()
    notes: tuple[str, ...] = ()
    """What was left out of these lists for lack of room. They are added to the report's own notes."""


# --- pods and leases -----------------------------------------------------------------------------------------------


class _Variable(Record, frozen=True, kw_only=True):
    name: str
    value: str = ""


class _Container(Record, frozen=True, kw_only=True):
    command: tuple[str, ...] = ()
    args: tuple[str, ...] = ()
    env: tuple[_Variable, ...] = ()


class _PodSpec(Record, frozen=True, kw_only=True):
    node_name: str = ""
    containers: tuple[_Container, ...] = ()


class _ContainerStatus(Record, frozen=True, kw_only=True):
    state: JsonObject = msgspec.field(default_factory=dict)


class _PodStatus(Record, frozen=True, kw_only=True):
    conditions: tuple[Condition, ...] = ()
    container_statuses: tuple[_ContainerStatus, ...] = ()


SPEC_BEFORE_UNINSTALL: Final = "dragoman.dev/spec-before-uninstall"
"""On the pods that replace the agents in an uninstall, and on their template: the DaemonSet's spec to restore."""


class _Owner(Record, frozen=True, kw_only=True):
    kind: str
    name: str


class _PodMetadata(Metadata, frozen=True, kw_only=True):
    annotations: dict[str, str] = msgspec.field(default_factory=dict)
    creation_timestamp: str = ""
    owner_references: tuple[_Owner, ...] = ()


class Pod(Record, frozen=True, kw_only=True):
    """A pod of the agent or the controller."""

    metadata: _PodMetadata
    spec: _PodSpec = _PodSpec()
    status: _PodStatus = _PodStatus()

    @property
    def component(self) -> str:
        """``agent`` or ``controller``."""
        return self.metadata.labels.get("app.kubernetes.io/component", "")

    @property
    def ready(self) -> bool:
        """Whether its readiness probe succeeds."""
        return condition(self.status.conditions, "Ready").status == "True"

    @property
    def exited(self) -> bool:
        """Whether all of its containers have stopped, or wait to be restarted."""
        states = [container.state for container in self.status.container_statuses]
        return bool(states) and not any("running" in state for state in states)

    @property
    def daemon_set_name(self) -> str:
        """The name of its DaemonSet, or ""."""
        return next((owner.name for owner in self.metadata.owner_references if owner.kind == "DaemonSet"), "")

    @property
    def uninstalls(self) -> bool:
        """Whether it has replaced an agent for an uninstall."""
        return SPEC_BEFORE_UNINSTALL in self.metadata.annotations

    def serves(self, driver: str) -> bool:
        """Return False if its environment names another driver, as that of a second Helm release does."""
        variables = (variable for container in self.spec.containers for variable in container.env)
        return all(variable.value in {"", driver} for variable in variables if variable.name == "DRAGOMAN_DRIVER_NAME")

    def has_argument(self, argument: str) -> bool:
        """Return whether a container's command line has this argument."""
        return any(argument in (*container.command, *container.args) for container in self.spec.containers)


class _LeaseSpec(Record, frozen=True, kw_only=True):
    holder_identity: str | None = None


PROBLEMS_ANNOTATION: Final = "dragoman.dev/problems"
"""On the controller's Lease: the problems that its plugins report, as JSON."""


class _LeaseMetadata(Metadata, frozen=True, kw_only=True):
    annotations: dict[str, str] = msgspec.field(default_factory=dict)


class Lease(Record, frozen=True, kw_only=True):
    """The controller's Lease."""

    metadata: _LeaseMetadata
    spec: _LeaseSpec = _LeaseSpec()

    @property
    def problems(self) -> tuple[ReportedProblem, ...]:
        """What its holder reports; nothing if the annotation is missing or damaged."""
        try:
            return msgspec.json.decode(self.metadata.annotations[PROBLEMS_ANNOTATION], type=tuple[ReportedProblem, ...])
        except KeyError, msgspec.MsgspecError:
            return ()


# --- resource.k8s.io -----------------------------------------------------------------------------------------------


class _Capacity(Record, frozen=True, kw_only=True):
    value: str


class _Taint(Record, frozen=True, kw_only=True):
    key: str
    value: str = ""


class SliceDevice(Record, frozen=True, kw_only=True):
    """A published device."""

    name: str = ""
    attributes: dict[str, JsonObject] = msgspec.field(default_factory=dict)
    capacity: dict[str, _Capacity] = msgspec.field(default_factory=dict)
    taints: tuple[_Taint, ...] = ()
    allow_multiple_allocations: bool = False


class _Pool(Record, frozen=True, kw_only=True):
    name: str
    generation: int = 0


class _SliceSpec(Record, frozen=True, kw_only=True):
    pool: _Pool
    devices: tuple[SliceDevice, ...] | None = None


class Slice(Record, frozen=True, kw_only=True):
    """A ResourceSlice. Its pool is named after the node."""

    spec: _SliceSpec
