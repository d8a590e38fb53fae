"""Descriptors, which entry points in ``dragoman.plugins`` name. Importing one must have no side effects.

    plugin = DeviceManager(type="dummy", settings_key="dummy", settings=DummySettings, create=Dummy)

An entry point may also name a tuple of descriptors. ``create(context, settings)`` makes the object whose methods,
marked ``@hookimpl``, are the hooks.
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

LINK_PARAMETERS = frozenset(json_key(each.name) for each in fields(Parameters)) - {"vlan", "own"}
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
    """The agent's information for a plugin.

    ``node_name``: the name of the agent's Node object.
    ``driver_name``: the CDI vendor and attribute domain.
    ``state_dir``: the plugin's own folder; it exists before ``create`` and survives reboots.
    ``cdi_dir``: the folder of CDI specs.
    ``host``: where the host's sysfs and procfs are mounted.
    ``kubelet_root``: the kubelet's root folder. The chart mounts its ``plugins_registry`` and ``pod-resources``.
    ``logger``: writes to the agent's log under the plugin's name.
    ``report_problems``: replaces the list of ``Problem`` that this plugin object adds to ``dragoman status``; an empty
    list clears it. It never blocks, and any thread may call it.
    ``cluster``: the API server, with the agent's rights. It works from the hook ``start`` until ``stop`` has returned;
    then its watches end with an error.
    ``metrics``: registers a function that returns Prometheus text, and replaces an earlier one. Another thread calls it
    for each scrape while the plugin runs.
    ``device_metrics``: like ``metrics``, and in its place. The function gets the node's ``HeldDevice`` of all managers.

    A node plugin's problems show on its node and in the cluster's status. A controller's show in the cluster's status
    while it holds the Lease. Both also become events and metrics, and neither affects readiness.

    ``cluster`` and ``metrics`` serve node plugins in the agent. Anywhere else ``cluster`` raises ``DragomanError`` and
    ``metrics`` does nothing.
    """

    node_name: str
    driver_name: str
    state_dir: Path
    cdi_dir: Path
    host: HostPaths = field(default_factory=HostPaths)
    logger: logging.Logger = field(default_factory=lambda: logging.getLogger("dragoman.plugin"))
    report_problems: Callable[[Iterable[Problem]], None] = lambda _: None
    cluster: Cluster = field(default_factory=NoCluster)
    metrics: Callable[[Callable[[], str]], None] = lambda _: None
    kubelet_root: Path = Path("/var/lib/kubelet")
    device_metrics: Callable[[Callable[[Sequence[HeldDevice]], str]], None] = lambda _: None


@dataclass(frozen=True, slots=True, kw_only=True)
class Descriptor:
    """Common part of the descriptors.

    ``settings_key``: the key of the plugin's section in the settings (``deviceManagerConfigs.<key>`` for managers,
    ``pluginConfigs.<key>`` for the others). ``settings``: a frozen dataclass; its field names in camelCase are the keys
    (see ``naming.json_key``), an unknown key is refused, and ``__post_init__`` may raise ``InvalidConfig``.
    ``create``: ``(context, settings) -> object``. ``strict_settings``: an invalid section stops the start of the agent
    instead of leaving this plugin out.

    A settings field with ``metadata={"link_plugin": TYPE}`` holds parameters of that link plugin, which validates them
    wherever it is installed.
    """

    settings_key: str
    create: Callable[[Context, Any], object]
    settings: Schema = NoSettings
    strict_settings: bool = False


@dataclass(frozen=True, slots=True, kw_only=True)
class DeviceManager(Descriptor):
    """Descriptor of a device manager.

    ``type``: what the attribute ``deviceManager`` shows and the pool filter ``deviceManagers`` matches.
    ``applies``: the common parameters (JSON names, ``vlan`` among them) that this kind of device takes.
    ``parameters``: a frozen dataclass with the parameters that this manager adds, or None. Its keys cannot be
    ``vlan`` or in ``COMMON_PARAMETERS``; they win over any other common parameter of the same name.
    ``concurrent``: how many calls on different devices may overlap; scans have a thread of their own in any case.
    ``in_place``: its devices use an interface that the pod already has, which ``podIfName`` selects.
    ``check_parameters``: a pure function that returns the errors which hold for any device of this manager.
    ``dragoman config check`` uses it and ``in_place``, because it has no device for ``check_config``.
    A ``ConfigWarning`` among them is shown as a warning.
    ``own_mac``: whether an allocation's link has a MAC that is neither a NIC's nor its parent's. An address provider
    may then choose it, and the manager gets it as the parameter ``mac``.
    ``health_from_scans``: scans and ``depends_on`` decide health although it has ``watch_health``. That hook then
    reports only the claimed devices that scans do not list, such as a NIC in a pod.

    The rest lets ``explain`` and ``config check`` reason about devices that are not there.

    ``attributes``: the names without a domain of all attributes that its devices can have. None means unknown.
    ``reach``: how far a link's traffic is sure to get, and so where its addresses must be unique. It is ``pod`` for a
    link without a wire, and ``node`` for one whose network may end there.
    ``device_nodes``: a pure function that returns the paths or folders of a device's nodes. It gets the values of those
    of the manager's attributes that are known, and the parameters as unchecked JSON.
    ``device_names``: since 0.1.4, a pure function that gets its settings, and returns the names of all devices
    that they can offer, or None if that depends on the node. ``dragoman config diff`` then knows which devices go.
    ``request_lists``: since 0.1.5, its parameters that list other requests of the claim. ``dragoman config check``
    then finds a name that no request has.
    """

    type: str
    applies: frozenset[str] = COMMON_PARAMETERS
    parameters: Schema | None = None
    concurrent: int = 1
    in_place: bool = False
    check_parameters: Callable[[Parameters], Iterable[Fault]] | None = None
    own_mac: Callable[[Allocation], bool] | None = None
    health_from_scans: bool = False
    attributes: frozenset[str] | None = None
    reach: Literal["pod", "node", "network"] = "network"
    device_nodes: Callable[[Mapping[str, object], JsonObject], Iterable[str]] | None = None
    device_names: Callable[[Any], Iterable[str] | None] | None = None
    request_lists: tuple[str, ...] = ()


@dataclass(frozen=True, slots=True, kw_only=True)
class LinkPlugin(Descriptor):
    """Descriptor of a plugin that acts on any manager's links. A claim names it with ``linkPlugins: {<type>: {}}``.

    ``type``: letters and digits in camelCase, like any parameter's name.
    ``parameters``: a frozen dataclass with the keys of that object.
    ``all_links``: it also acts on links whose parameters do not name it.
    ``protective``: no container starts in a pod while a repair of its work fails.
    ``order``: steps run from the lowest order to the highest, then by type, and are undone in reverse.
    ``concurrent``: how many calls for different links may overlap.
    ``locked``: a claim cannot drop the entry that its class has, and changes only what ``allowed`` names inside it.
    ``needs_link``: a claim is refused if a device without a link names the plugin. Otherwise that device gets no steps.
    """

    type: str
    parameters: Schema = NoSettings
    all_links: bool = False
    protective: bool = False
    order: int = 0
    concurrent: int = 1
    locked: bool = False
    needs_link: bool = True


@dataclass(frozen=True, slots=True, kw_only=True)
class AddressProvider(Descriptor):
    """Descriptor of a plugin that assigns IP addresses. A claim selects it with ``addressFrom: {<type>: <source>}``.

    ``type``: its key under ``addressFrom``, such as ``pool``.
    ``concurrent``: how many calls for different leases may overlap.
    ``check_source``: returns why no source can have a name, or None; ``dragoman config check`` shows that as a warning.
    """

    type: str
    concurrent: int = 1
    check_source: Callable[[str], str | None] | None = None


@dataclass(frozen=True, slots=True, kw_only=True)
class Writer(Descriptor):
    """Descriptor of a plugin that writes something for each prepared claim or pod, such as metadata files.

    ``concurrent``: how many calls for different claims or pods may overlap.
    """

    concurrent: int = 1


@dataclass(frozen=True, slots=True, kw_only=True)
class NodeService(Descriptor):
    """Descriptor of a plugin that runs in the agent from ``start`` to ``stop``, and has no part in any claim.

    It needs both hooks, and is stopped while its section has ``enabled: false``.
    """


@dataclass(frozen=True, slots=True, kw_only=True)
class Controller(Descriptor):
    """Descriptor of a cluster controller, run by ``dragoman controller``.

    ``preview``: since 0.1.4, a function that returns what the controller would do about a change, without writing.
    ``dragoman config diff`` calls it.
    """

    preview: Callable[[PreviewChange], Iterable[PlannedNodeConfig | Consequence]] | None = None


@dataclass(frozen=True, slots=True, kw_only=True)
class Commands(Descriptor):
    """Descriptor of a plugin that adds commands to the CLI, or checks to ``dragoman config check``."""


Plugin = DeviceManager | LinkPlugin | AddressProvider | Writer | NodeService | Controller | Commands
