"""What a manager's ``discover_devices`` returns from a scan: devices, counter sets, and values for pool filters.

Field names and limits follow the ResourceSlice of resource.k8s.io/v1. When it publishes, the agent truncates or drops a
value that the API would reject, with a warning, so that other devices are not affected.
"""

import enum
from collections.abc import Iterable, Mapping
from dataclasses import dataclass, field, replace
from typing import Any

from dragoman_hookspecs._problems import Problem
from dragoman_hookspecs.values import Quantity


@dataclass(frozen=True, slots=True)
class Version:
    """An attribute value that is a semantic version (semver 2.0.0), e.g. ``Version("1.2.3")``."""

    text: str


type AttributeValue = (
    bool | int | str | Version | tuple[bool, ...] | tuple[int, ...] | tuple[str, ...] | tuple[Version, ...]
)
"""One value of a device attribute. Tuples need the list attributes of Kubernetes 1.36 and must not be empty."""


class Match(enum.Enum):
    """The result of a pool filter field for which a device has no value."""

    ALWAYS = "always"
    """The field does not concern this kind of device; any value in the filter matches."""
    NEVER = "never"
    """The field cannot describe this device; a filter that uses it never matches."""


type FilterValue = str | frozenset[str] | Match
"""One value, several of which any may match, or a fixed result."""


@dataclass(frozen=True, slots=True, kw_only=True)
class RequestPolicy:
    """How much of a capacity one request may consume (``capacity[].requestPolicy``). Quantities are strings."""

    default: str | None = None
    """What a request consumes if it names no amount."""
    valid_values: tuple[str, ...] = ()
    """The amounts that a request may consume, as a list."""
    minimum: str | None = None
    """The smallest amount of a range, in place of that list."""
    maximum: str | None = None
    """The largest amount of the range."""
    step: str | None = None
    """The distance between the amounts of the range."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Capacity:
    """A named capacity of a device; ``value`` is a Kubernetes quantity such as ``"4"`` or ``"10G"``."""

    value: str
    policy: RequestPolicy | None = None


@dataclass(frozen=True, slots=True, kw_only=True)
class CounterSet:
    """A set of shared counters (``spec.sharedCounters[]``); counter name to quantity."""

    name: str
    counters: Mapping[str, str]


@dataclass(frozen=True, slots=True, kw_only=True)
class CounterConsumption:
    """What a device takes from one counter set while it is allocated (``consumesCounters[]``)."""

    counter_set: str
    counters: Mapping[str, str]


@dataclass(frozen=True, slots=True, kw_only=True)
class Taint:
    """A device taint; ``effect`` is ``None``, ``NoSchedule`` or ``NoExecute`` as a string."""

    key: str
    value: str = ""
    effect: str = "NoSchedule"


@dataclass(frozen=True, slots=True, kw_only=True)
class NodeAllocatableMapping:
    """The device itself models a node resource: by consumed capacity (key and multiplier) or by device count.

    Exactly one of ``capacity_multiplier`` (together with ``capacity_key``) and ``device_multiplier`` is set.
    """

    capacity_key: str | None = None
    """Name of the device capacity that is counted, such as ``rxQueues``."""
    capacity_multiplier: Quantity | None = None
    """Quantity for each consumed unit of that capacity."""
    device_multiplier: Quantity | None = None
    """Quantity for each allocated device."""


@dataclass(frozen=True, slots=True, kw_only=True)
class NodeAllocatableOverhead:
    """The node resources that using the device consumes. At least one field is set; quantities are strings."""

    per_pod: Quantity | None = None
    """Quantity for each pod that uses the claim."""
    per_container: Quantity | None = None
    """Quantity for each container that references the claim."""


@dataclass(frozen=True, slots=True, kw_only=True)
class NodeAllocatable:
    """One entry of ``nodeAllocatableResources``; at least one of mapping and overhead is set."""

    mapping: NodeAllocatableMapping | None = None
    """The amount that the claim itself consumes: by device or by consumed capacity."""
    overhead: NodeAllocatableOverhead | None = None
    """The amount that each user of the claim consumes."""


class LinkSource(enum.Enum):
    """Where the network link of a device comes from."""

    HOST = "host"
    """It exists on the host, is moved into the pod and returns afterwards: a NIC or a VF."""
    CREATED = "created"
    """It is created for the claim and deleted with it: a macvlan."""
    NONE = "none"
    """There is no link to move: a VF bound to vfio-pci, or a receive queue."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Device:
    """A device as its manager advertises it.

    Core withholds a device if using it would take away a link that the host uses, or a link on which another device in
    use depends.

    Core adds the attributes ``pool`` and ``deviceManager``, so a manager cannot use these two names. It also adds the
    attributes that the settings give to the device's pool.
    """

    name: str
    """A DNS label, unique on the node; it need not be a kernel name."""
    identity: str
    """Identifies the link even after its name or index has changed: a PCI address, a permanent MAC, or the tag of a
    link that Dragoman creates. It is verified before every move and restore."""
    attributes: Mapping[str, AttributeValue] = field(default_factory=dict)
    """What CEL selectors see."""
    capacity: Mapping[str, Capacity] = field(default_factory=dict)
    """Named amounts, from which each allocation of a shared device consumes."""
    allow_multiple_allocations: bool = False
    """Whether the device is shared, so that several claims can have it at once."""
    counters: tuple[CounterConsumption, ...] = ()
    """What it takes from the inventory's counter sets while it is allocated."""
    taints: tuple[Taint, ...] = ()
    """Published with the device, to keep away claims that do not tolerate them."""
    node_allocatable: Mapping[str, NodeAllocatable] = field(default_factory=dict)
    """What the device consumes of the node's resources, by their names (``cpu``, ``memory``, ...)."""
    binding_conditions: tuple[str, ...] = ()
    """Conditions in the claim's device status that must all be true before a pod is bound. Dragoman sets none of them,
    and calls no hook before that. The plugin needs a controller of its own, with rights on ``resourceclaims/status``
    and ``resourceclaims/driver``. Otherwise the pod stays pending."""
    binding_failure_conditions: tuple[str, ...] = ()
    """Conditions there, any of which makes the scheduler give up that binding."""
    filter_values: Mapping[str, FilterValue] = field(default_factory=dict)
    """The device's values for the fields of a pool's filter: ``ifNames``, ``pfNames``, ``parentIfNames``, ``pciAddrs``,
    ``vendorIDs``, ``deviceIDs`` and ``drivers``. A field that is absent here never matches."""
    link: str | None = None
    """The existing host interface that is moved into the pod, if any."""
    link_source: LinkSource | None = None
    """Defaults to ``HOST`` if ``link`` is set, otherwise to ``CREATED``."""
    takes_over: tuple[str, ...] = ()
    """Host links besides ``link`` that nobody else can use while the device is in use, such as the parent of a passthru
    macvlan."""
    depends_on: tuple[str, ...] = ()
    """Host links that must stay on the host, such as a PF or a parent."""
    unhealthy: str = ""
    """Why the device cannot work now; empty if it can. An unhealthy device is published with a taint."""
    private: Mapping[str, Any] = field(default_factory=dict)
    """A JSON object for the manager's own hooks, which get it back in ``allocation.device``. It is in no ResourceSlice
    or metadata file, but is part of the recovery data in the claim's status, so keep secrets out of it."""
    selected_by_name: bool = False
    """Whether the settings select the device's link by its exact name or PCI address. Only then is the device offered
    although that link has a default route, provided that the node does not depend on the route."""
    pool_attributes: tuple[str, ...] = ()
    """The names of the attributes that come from the pool's settings. Managers leave it empty."""
    cause: Problem | None = None
    """The reason, facts and advice behind ``unhealthy``. Set both fields through ``with_cause``, because a cause is
    ignored unless its message equals ``unhealthy``."""

    def with_cause(self, cause: Problem | None) -> Device:
        """Return the device as unhealthy for this cause, or unchanged for None."""
        return replace(self, unhealthy=cause.message, cause=cause) if cause else self

    @property
    def effective_link_source(self) -> LinkSource:
        """``link_source`` with its default applied."""
        return self.link_source or (LinkSource.CREATED if self.link is None else LinkSource.HOST)


@dataclass(frozen=True, slots=True, kw_only=True)
class Inventory:
    """The complete list of what a manager sees now."""

    devices: tuple[Device, ...]
    """All devices, also the unhealthy ones. Core keeps publishing those that are in pods and cannot be seen."""
    counter_sets: tuple[CounterSet, ...] = ()
    """Published in slices of their own."""
    partition_type_attribute: str | None = None
    """The string attribute that has the partition type of this manager's devices (``spec.partitionTypeAttribute``,
    Kubernetes 1.37)."""
    warnings: tuple[str, ...] = ()
    """What is configured and cannot be offered, such as a missing link; ``dragoman status`` shows them."""
    causes: tuple[Problem, ...] = ()
    """Such warnings with their reason, facts and advice. ``with_causes`` adds to both fields."""

    def with_causes(self, causes: Iterable[Problem]) -> Inventory:
        """Return the inventory with these further causes, and with their messages among its warnings."""
        added = tuple(causes)
        messages = (cause.message for cause in added)
        return replace(self, warnings=(*self.warnings, *messages), causes=(*self.causes, *added))
