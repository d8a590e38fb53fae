"""Descriptors, with which a plugin declares its kind, its settings and how to create it.

    plugin = DeviceManager(type="dummy", settings_key="dummy", settings=DummySettings, create=Dummy)

An entry point in the group ``dragoman.plugins`` names a descriptor, or a tuple of them. Importing one must have no side
effects. ``create(context, settings)`` returns the object whose methods, marked ``@hookimpl``, are the hooks.
"""

from __future__ import annotations

import logging
from collections.abc import Callable, Iterable, Mapping, Sequence
from dataclasses import dataclass, field, fields
from pathlib import Path
from types import MappingProxyType
from typing import Any, Literal

from dragoman_hookspecs._cluster import Cluster
from dragoman_hookspecs._no_cluster import NoCluster
from dragoman_hookspecs._previews import Consequence, PlannedNodeConfig, PreviewChange
from dragoman_hookspecs.allocations import Allocation, HeldDevice, JsonObject, Parameters
from dragoman_hookspecs.errors import Fault
from dragoman_hookspecs.naming import json_key
from dragoman_hookspecs.results import Problem

Schema = type[Any]
"""A frozen dataclass that describes a JSON object: settings or parameters."""

HOST_ONLY = MappingProxyType({"host_only": True})
"""Metadata of a settings field that names a host path, a program or a credential: ``field(metadata=HOST_ONLY)``.

Only the node's settings files and environment can set it, never a NodeConfig. Fields of type ``Path`` always are.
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
"""Every parameter that the kit applies to a moved link. It grows with the API; use it with ``NetdevManager``."""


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

    A node plugin's problems show on its node and in the cluster's status. A controller's show in the cluster's status
    while it holds the Lease. Both also become events and metrics, and neither affects readiness.

    ``cluster`` and ``metrics`` serve node plugins in the agent. Anywhere else ``cluster`` raises ``DragomanError`` and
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
    """Registers a function that returns Prometheus text, and replaces an earlier one. Another thread calls it for each
    scrape while the plugin runs."""
    kubelet_root: Path = Path("/var/lib/kubelet")
    """The kubelet's root folder. The chart mounts its ``plugins_registry`` and ``pod-resources``."""
    device_metrics: Callable[[Callable[[Sequence[HeldDevice]], str]], None] = lambda _: None
    """Like ``metrics``, and in its place. The function gets the node's ``HeldDevice`` of all managers."""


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
    """An invalid section stops the start of the agent instead of leaving this plugin out."""


@dataclass(frozen=True, slots=True, kw_only=True)
class DeviceManager(Descriptor):
    """Descriptor of a device manager.

    The fields from ``attributes`` on let ``explain`` and ``config check`` reason about devices that are not there.
    """

    type: str
    """What the attribute ``deviceManager`` shows and the pool filter ``deviceManagers`` matches."""
    applies: frozenset[str] = COMMON_PARAMETERS
    """The common parameters (JSON names, ``vlan`` among them) that this kind of device takes."""
    parameters: Schema | None = None
    """A frozen dataclass with the parameters that this manager adds, or None. Its keys cannot be ``vlan`` or in
    ``COMMON_PARAMETERS``; they win over any other common parameter of the same name."""
    concurrent: int = 1
    """How many calls on different devices may overlap; scans have a thread of their own in any case."""
    in_place: bool = False
    """Its devices use an interface that the pod already has, which ``podIfName`` selects."""
    check_parameters: Callable[[Parameters], Iterable[Fault]] | None = None
    """A pure function that returns the errors which hold for any device of this manager. ``dragoman config check`` uses
    it and ``in_place``, because it has no device for ``check_config``. A ``ConfigWarning`` among them is shown as a
    warning."""
    own_mac: Callable[[Allocation], bool] | None = None
    """Returns whether an allocation's link has a MAC that is neither a NIC's nor its parent's. An address provider may
    then choose it, and the manager gets it as the parameter ``mac``."""
    health_from_scans: bool = False
    """Scans and ``depends_on`` decide health although the manager has ``watch_health``. That hook then reports only the
    claimed devices that scans do not list, such as a NIC in a pod."""

    attributes: frozenset[str] | None = None
    """The names without a domain of all attributes that its devices can have. None means unknown."""
    reach: Literal["pod", "node", "network"] = "network"
    """How far a link's traffic is sure to get, and so where its addresses must be unique. It is ``pod`` for a link
    without a wire, and ``node`` for one whose network may end there."""
    device_nodes: Callable[[Mapping[str, object], JsonObject], Iterable[str]] | None = None
    """A pure function that returns the paths or folders of a device's nodes. It gets the values of those of the
    manager's attributes that are known, and the parameters as unchecked JSON."""
    device_names: Callable[[Any], Iterable[str] | None] | None = None
    """A pure function that gets the manager's settings, and returns the names of all devices that they can offer, or
    None if that depends on the node. ``dragoman config diff`` then knows which devices go. Since 0.1.4."""
    request_lists: tuple[str, ...] = ()
    """Its parameters that list other requests of the claim. ``dragoman config check`` then finds a name that no request
    has. Since 0.1.5."""


@dataclass(frozen=True, slots=True, kw_only=True)
class LinkPlugin(Descriptor):
    """Descriptor of a plugin that acts on any manager's links. A claim names it with ``linkPlugins: {<type>: {}}``."""

    type: str
    """Its key under ``linkPlugins``: letters and digits in camelCase, like any parameter's name."""
    parameters: Schema = NoSettings
    """A frozen dataclass with the keys of the object under that key."""
    all_links: bool = False
    """The plugin also acts on links whose parameters do not name it."""
    protective: bool = False
    """No container starts in a pod while a repair of the plugin's work fails."""
    order: int = 0
    """Steps run from the lowest order to the highest, then by type, and are undone in reverse."""
    concurrent: int = 1
    """How many calls for different links may overlap."""
    locked: bool = False
    """A claim cannot drop the entry that its class has, and changes only what ``allowed`` names inside it."""
    needs_link: bool = True
    """A claim is refused if a device without a link names the plugin. Otherwise that device gets no steps."""


@dataclass(frozen=True, slots=True, kw_only=True)
class AddressProvider(Descriptor):
    """Descriptor of a plugin that assigns IP addresses. A claim selects it with ``addressFrom: {<type>: <source>}``."""

    type: str
    """Its key under ``addressFrom``, such as ``pool``."""
    concurrent: int = 1
    """How many calls for different leases may overlap."""
    check_source: Callable[[str], str | None] | None = None
    """Returns why no source can have a name, or None; ``dragoman config check`` shows that as a warning."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Writer(Descriptor):
    """Descriptor of a plugin that writes something for each prepared claim or pod, such as metadata files."""

    concurrent: int = 1
    """How many calls for different claims or pods may overlap."""


@dataclass(frozen=True, slots=True, kw_only=True)
class NodeService(Descriptor):
    """Descriptor of a plugin that runs in the agent from ``start`` to ``stop``, and has no part in any claim.

    It needs both hooks, and is stopped while its section has ``enabled: false``.
    """


@dataclass(frozen=True, slots=True, kw_only=True)
class Controller(Descriptor):
    """Descriptor of a cluster controller, run by ``dragoman controller``."""

    preview: Callable[[PreviewChange], Iterable[PlannedNodeConfig | Consequence]] | None = None
    """A function that returns what the controller would do about a change, without writing. ``dragoman config diff``
    calls it. Since 0.1.4."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Commands(Descriptor):
    """Descriptor of a plugin that adds commands to the CLI, or checks to ``dragoman config check``."""


Plugin = DeviceManager | LinkPlugin | AddressProvider | Writer | NodeService | Controller | Commands
