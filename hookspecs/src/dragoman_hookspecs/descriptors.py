"""Descriptors, with which a plugin declares its kind, its settings and how to create it.

    plugin = DeviceManager(type="dummy", settings_key="dummy", settings=DummySettings, create=Dummy)

An entry point in the group ``dragoman.plugins`` names a descriptor, or a tuple of them. Importing one must have no side
effects. ``create(context, settings)`` returns the object whose methods, marked ``@hookimpl``, are the hooks.
"""

import logging
from collections.abc import Callable, Iterable, Mapping, Sequence
from dataclasses import dataclass, field, fields
from pathlib import Path
from typing import Any, Literal

from dragoman_hookspecs._cluster import Cluster, NoCluster
from dragoman_hookspecs._previews import Consequence, PlannedNodeConfig, PreviewChange
from dragoman_hookspecs._problems import Problem
from dragoman_hookspecs.allocations import Allocation, HeldDevice, JsonObject, Parameters, Record
from dragoman_hookspecs.errors import Fault
from dragoman_hookspecs.naming import json_key

type Schema = type[Any]
"""A frozen dataclass that describes a JSON object: settings or parameters."""

HOST_ONLY = frozendict(host_only=True)
"""Metadata of a settings field that names a host path, a program or a credential: ``field(metadata=HOST_ONLY)``.

Only the node's settings files and environment can set such a field, never a NodeConfig. A field of type ``Path`` is
host-only without this metadata.
"""

COMMON_PARAMETERS = frozenset(
    {
        "podIfName",
        "mtu",
        "mac",
        "addresses",
        "routes",
        "interfaceSysctlIPv4",
        "interfaceSysctlIPv6",
        "inherit",
    }
)
"""The basic link parameters, and the default of ``DeviceManager.applies``.

This set never grows: a manager that configures links itself would silently ignore the additions.
"""

LINK_PARAMETERS = frozenset(json_key(parameter.name) for parameter in fields(Parameters)) - {"vlan", "own"}
"""Every parameter that the kit applies to a link that is moved into a pod. This set grows with the API.

Use it as ``DeviceManager.applies`` if the manager leaves attaching to the kit's class ``NetdevManager``.
"""


@dataclass(frozen=True, slots=True, kw_only=True)
class NoSettings:
    """Settings of a plugin that has none."""


@dataclass(frozen=True, slots=True, kw_only=True)
class HostPaths:
    """Where the host's sysfs and procfs are mounted for this process."""

    sys: Path = Path("/sys")
    proc: Path = Path("/proc")


@dataclass(frozen=True, slots=True, kw_only=True)
class Context:
    """The agent's information and services for a plugin, which ``create`` gets.

    A *node plugin* is one that runs in the agent. The problems that it reports show on its node and in the cluster's
    status. A controller's problems show in the cluster's status while it holds the Lease. Both kinds also become events
    and metrics, and neither affects readiness.

    ``cluster`` and ``metrics`` work only for node plugins. Anywhere else ``cluster`` raises ``DragomanError``, and
    ``metrics`` does nothing.
    """

    node_name: str
    """The name of the agent's Node object."""
    driver_name: str
    """Dragoman's driver name, which is also the CDI vendor and attribute domain."""
    state_dir: Path
    """The plugin's own folder; it exists before ``create`` and survives reboots."""
    cdi_dir: Path
    """The folder of CDI specs."""
    host: HostPaths = field(default_factory=HostPaths)
    """Where the host's sysfs and procfs are mounted."""
    logger: logging.Logger = field(default_factory=lambda: logging.getLogger("dragoman.plugin"))
    """Writes to the agent's log under the plugin's name."""
    report_problems: Callable[[Iterable[Problem]], None] = lambda _: None
    """Replaces the list of ``Problem`` that this plugin object adds to ``dragoman status``; an empty list clears it. It
    never blocks, and any thread may call it."""
    cluster: Cluster = field(default_factory=NoCluster)
    """The API server, with the agent's rights. It works from the hook ``start`` until ``stop`` has returned; then its
    watches end with an error."""
    metrics: Callable[[Callable[[], str]], None] = lambda _: None
    """Registers a function that returns Prometheus text, in place of an earlier one. While the plugin runs, another
    thread calls the function for each scrape."""
    kubelet_root: Path = Path("/var/lib/kubelet")
    """The kubelet's root folder. The chart mounts its ``plugins_registry`` and ``pod-resources``."""
    device_metrics: Callable[[Callable[[Sequence[HeldDevice]], str]], None] = lambda _: None
    """An alternative to ``metrics``, whose function gets a ``HeldDevice`` for each prepared device of any manager. A
    plugin has one such function, so each of the two replaces what the other has registered."""
    report_idle: Callable[[bool], None] = lambda _: None
    """For a link plugin with ``all_links``: reports whether it has nothing to do. While it is idle, its checks and
    steps are skipped for new links that do not name it. Afterwards those links get their remaining hooks with an empty
    plan, and ``verify_links`` is called at once. It never blocks, and any thread may call it."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Descriptor:
    """Common part of the descriptors.

    A settings field with ``metadata={"link_plugin": TYPE}`` holds parameters of that link plugin, which validates them
    wherever it is installed.
    """

    settings_key: str
    """The key of the plugin's section in the settings: ``deviceManagerConfigs.<key>`` for managers, and
    ``pluginConfigs.<key>`` for the others."""
    create: Callable[[Context, Any], object]
    """``create(context, settings)`` returns the object that has the hooks."""
    settings: Schema = NoSettings
    """A frozen dataclass. Its field names in camelCase are the keys (see ``naming.json_key``), an unknown key is
    refused, and ``__post_init__`` may raise ``InvalidConfig``."""
    strict_settings: bool = False
    """Whether an invalid section stops the start of the agent. Otherwise the agent starts without this plugin."""


@dataclass(frozen=True, slots=True, kw_only=True)
class DeviceManager(Descriptor):
    """Descriptor of a device manager.

    The fields from ``attributes`` on describe the manager's devices in advance. They are for commands such as
    ``explain`` and ``config check``, which run where those devices do not exist.
    """

    type: str
    """What the attribute ``deviceManager`` shows and the pool filter ``deviceManagers`` matches."""
    applies: frozenset[str] = COMMON_PARAMETERS
    """The common parameters (JSON names, ``vlan`` among them) that this kind of device takes."""
    parameters: Schema | None = None
    """A frozen dataclass with the parameters that this manager adds, or None. Its keys cannot be ``vlan`` or in
    ``COMMON_PARAMETERS``. A key with the name of any other common parameter replaces that parameter."""
    concurrent: int = 1
    """How many calls on different devices may overlap; scans have a thread of their own in any case."""
    in_place: bool = False
    """Whether its devices use an interface that the pod already has. ``podIfName`` then selects that interface."""
    check_parameters: Callable[[Parameters], Iterable[Fault]] | None = None
    """A pure function that returns the errors that parameters have for any device of this manager. ``dragoman config
    check`` uses this function and ``in_place``, because it has no device for the hook ``check_config``. A
    ``ConfigWarning`` among the errors is shown as a warning."""
    own_mac: Callable[[Allocation], bool] | None = None
    """Returns whether an allocation's link has a MAC that is neither a NIC's nor its parent's. An address provider may
    then choose the MAC, and the manager gets it as the parameter ``mac``."""
    health_from_scans: bool = False
    """For a manager with the hook ``watch_health``: whether its scans and the links in ``depends_on`` still decide the
    devices' health. The hook then reports only the claimed devices that scans do not list, such as a NIC in a pod."""
    entry_list: str = ""
    """The key of the list in ``settings`` to which each Network adds an entry, so that a Network's ``type`` can be the
    ``settings_key``. Its items need the field ``name``, which their devices publish as the attribute ``entry``."""

    attributes: frozenset[str] | None = None
    """The names of all attributes that its devices can have, without a domain. None means unknown."""
    reach: Literal["pod", "node", "network"] = "network"
    """How far a link's traffic is sure to get, and so where its addresses must be unique. It is ``pod`` for a link
    without a wire, and ``node`` for one whose network may end there."""
    device_nodes: Callable[[Mapping[str, object], JsonObject], Iterable[str]] | None = None
    """A pure function that returns the paths or folders of a device's nodes in ``/dev``. Its arguments are the device's
    attributes from this manager, as far as they are known, and the parameters as unchecked JSON."""
    device_names: Callable[[Any], Iterable[str] | None] | None = None
    """A pure function that gets the manager's settings, and returns the names of all devices that they can offer, or
    None if that depends on the node. ``dragoman config diff`` then knows which devices a change removes."""
    request_lists: tuple[str, ...] = ()
    """The manager's parameters whose values are lists of other requests of the claim, such as a bond's members.
    ``dragoman config check`` then reports a listed name that no request has."""


@dataclass(frozen=True, slots=True, kw_only=True)
class LinkPlugin(Descriptor):
    """Descriptor of a plugin that acts on any manager's links. A claim names it with ``linkPlugins: {<type>: {}}``."""

    type: str
    """Its key under ``linkPlugins``: letters and digits in camelCase, like any parameter's name."""
    parameters: Schema = NoSettings
    """A frozen dataclass that describes the object ``linkPlugins.<type>``."""
    all_links: bool = False
    """Whether the plugin also acts on links whose parameters do not name it."""
    protective: bool = False
    """Whether the plugin's work protects the pod. If that work has to be repaired and the repair fails, no container
    starts in the pod."""
    order: int = 0
    """The link plugins act on a link from the lowest order to the highest, then by type. They undo that in reverse."""
    concurrent: int = 1
    """How many calls for different links may overlap."""
    locked: bool = False
    """Whether a class's entry for this plugin binds the claim. The claim then cannot drop the entry, and can change
    only those of its keys that the class lists under ``allowed``."""
    needs_link: bool = True
    """Whether a claim is refused if a device without a link names the plugin. Otherwise the plugin is not called to
    attach or detach that device."""
    describes: Callable[[Record], bool] | None = None
    """A quick, pure function that returns whether ``describe_claim`` may have something to add for a device. The hook
    is skipped for a claim that has no such device and does not name the plugin."""
    drops_closed_vlans: bool = False
    """Whether the plugin enforces ``AttachLink.closed_vlans``. Core then calls ``before_attach`` for each link that has
    such VLANs, and again when they change. The link may be in its pod. No pod waits if that call fails."""


@dataclass(frozen=True, slots=True, kw_only=True)
class AddressProvider(Descriptor):
    """Descriptor of a plugin that assigns IP addresses. A claim selects it with ``addressFrom: {<type>: <source>}``."""

    type: str
    """Its key under ``addressFrom``, such as ``pool``."""
    concurrent: int = 1
    """How many calls for different leases may overlap."""
    check_source: Callable[[str], str | None] | None = None
    """Gets the name of a source, and returns why no source can have that name, or None. ``dragoman config check`` shows
    the reason as a warning."""
    replaces_taken: bool = False
    """Whether ``assign_addresses`` handles ``AssignAddresses.taken``. Otherwise the pod waits for its address."""
    follows_source: bool = False
    """Whether ``assign_addresses`` may be called again without ``taken``, while a pod waits after a conflict. It then
    returns what the source has for the device now, such as a corrected address, and keeps the rest."""
    reports_role_changes: bool = False
    """Whether it calls ``role_changed`` whenever ``choose_role`` has another answer, so that core need not poll."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Writer(Descriptor):
    """Descriptor of a plugin that writes something for each prepared claim or pod, such as metadata files."""

    concurrent: int = 1
    """How many calls for different claims or pods may overlap."""


@dataclass(frozen=True, slots=True, kw_only=True)
class NodeService(Descriptor):
    """Descriptor of a plugin that runs in the agent from ``start`` to ``stop``, and on which no claim depends.

    It needs both hooks unless it has one of its own kind, and is stopped while its section has ``enabled: false``.
    """

    pod_label: str = ""
    """If set, ``observe_pod`` is called only for pods that have a label with this key."""
    device_attribute: str = ""
    """If set, ``container_variables`` is called only for devices with this attribute, and ``observe_pod`` only for
    pods that have one."""
    attribute_pattern: str = ""
    """If set, a regular expression that the whole value of ``device_attribute`` must match too."""
    concurrent: int = 1
    """How many calls of a hook for different pods may overlap."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Controller(Descriptor):
    """Descriptor of a cluster controller, run by ``dragoman controller``."""

    preview: Callable[[PreviewChange], Iterable[PlannedNodeConfig | Consequence]] | None = None
    """A function that returns what the controller would do about a change, without writing. ``dragoman config diff``
    calls it."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Commands(Descriptor):
    """Descriptor of a plugin that adds commands to the CLI, or checks to ``dragoman config check``."""


# Not a `type` alias, which `isinstance` does not accept.
Plugin = DeviceManager | LinkPlugin | AddressProvider | Writer | NodeService | Controller | Commands
