"""Hooks of a node service.

A ``NodeService`` runs in the agent, and no claim depends on it. It runs a server or loop from ``start`` to ``stop``,
looks at running pods with ``observe_pod``, or adds variables to their containers.
"""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field

from dragoman_hookspecs._markers import hook_of
from dragoman_hookspecs.allocations import Record
from dragoman_hookspecs.descriptors import NodeService

# --- Hooks ------------------------------------------------------------------------------------------------------------


@hook_of(NodeService)
def observe_pod(request: ObservePod) -> Observation:
    """Look at a pod that has its devices, and return events for it. Optional; a service may have this hook alone.

    When: once all devices are in a pod that the descriptor's ``pod_label`` and ``device_attribute`` select, when the
    pod gets a further device, and after ``Observation.repeat_after``. Nothing waits for the call.
    How often: any number of times, one call at a time for a sandbox, on separate threads.
    May already be true: an earlier run of the agent observed the pod, the pod has ended, or ``stop`` was called.
    Never: do what a pod depends on, because its containers start without this hook.
    Raises: any error is shown by ``dragoman status``, and the call is repeated with backoff.
    """


@hook_of(NodeService)
def container_variables(request: ContainerVariables) -> Variables:
    """Return environment variables for the containers that use a device. Optional; a service may have this hook alone.

    When: for a device that the descriptor's ``device_attribute`` selects, once it is in the pod and before containers
    start, and when its addresses change. Not for admin access. Managers and link plugins win a conflict of names.
    How often: any number of times. A container keeps the values with which it has started.
    May already be true: containers run with the variables of an earlier call, or ``stop`` was called.
    Never: block, because the pod's start waits for the call.
    Raises: after an error or a timeout, containers start without these variables.
    """


# --- Requests and results ---------------------------------------------------------------------------------------------


@dataclass(frozen=True, slots=True, kw_only=True)
class ObservePod:
    """A running pod sandbox and its devices."""

    namespace: str
    """The pod's namespace."""
    name: str
    """The pod's name."""
    labels: Mapping[str, str] = field(default_factory=dict)
    """The pod's labels when its sandbox was created. Whoever creates the pod chooses them."""
    records: Sequence[Record] = ()
    """The pod's devices, of any manager. A link that is in the pod has ``attached`` and ``netns``."""
    is_new: bool = True
    """False if the sandbox already had containers when this run of the agent learned of it, as after an upgrade."""


@dataclass(frozen=True, slots=True, kw_only=True)
class PodEvent:
    """A Kubernetes event about the observed pod. A repeated one raises the count of the earlier one."""

    reason: str
    """A constant in CamelCase."""
    message: str
    """A sentence for people. It is cut at 1,024 bytes."""
    warning: bool = True
    """Whether its type is Warning, and not Normal."""
    annotations: Mapping[str, str] = field(default_factory=dict)
    """The event's annotations, for programs."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Observation:
    """Result of ``observe_pod``."""

    events: tuple[PodEvent, ...] = ()
    """Core writes them in the background."""
    repeat_after: float | None = None
    """Seconds until the next call for this pod, at least 0.1. With None, only a further device causes one."""


@dataclass(frozen=True, slots=True, kw_only=True)
class ContainerVariables:
    """A device that is ready for its pod's containers."""

    record: Record


@dataclass(frozen=True, slots=True, kw_only=True)
class Variables:
    """Result of ``container_variables``."""

    env: Mapping[str, str] = field(default_factory=dict)
    """The values by name."""
