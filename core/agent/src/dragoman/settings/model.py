"""The settings as one frozen object. It is the ``spec`` of a NodeConfig: field names in camelCase are the keys.

The docstring under each field is its description in the CRDs, the JSON schema and the reference (``tools/docs.py``).
Checks of single values raise ``InvalidConfig`` with paths relative to the object that holds them.
"""

import socket
from collections.abc import Mapping
from dataclasses import dataclass, field, fields
from pathlib import Path
from typing import Annotated, Any

from dragoman.model.devices.pools import PoolConfig
from dragoman.settings import checks
from dragoman_hookspecs import HOST_ONLY, json_key
from dragoman_hookspecs.values import Format, Seconds, one_of

LIVE = frozenset(
    {
        "device_manager_configs",
        "plugin_configs",
        "pools",
        "interleave_devices",
        "single_cdi_spec",
        "logging",
        "monitoring",
    }
)
"""Fields that a running agent applies at once; the others keep their value until it restarts."""

type Section = Mapping[str, Any]
"""A plugin's raw section. The schema in its descriptor validates it."""

_NRI_INDEX = Format(expected='two digits, such as "05"', pattern="[0-9]{2}", convert=str, types=("integer",))


@dataclass(frozen=True, slots=True, kw_only=True)
class Paths:
    """Where this process finds the host and keeps its own files. All are absolute."""

    kubelet_root: Path = Path("/var/lib/kubelet")
    """The kubelet's root folder, with its registration, DRA and pod-resources sockets."""
    cdi_dir: Path = Path("/var/run/cdi")
    """Folder from which the container runtime reads CDI specs."""
    nri_socket: Path = Path("/var/run/nri/nri.sock")
    """The container runtime's NRI socket."""
    runtime_socket: Path | None = None
    """containerd's socket. If set, the agent asks there whether CDI is turned on."""
    state_dir: Path = Path("/var/lib/dragoman")
    """Holds the ledger, the last applied NodeConfig and a folder for each plugin. Must survive reboots."""
    run_dir: Path = Path("/run/dragoman")
    """Holds the control socket and the lock that allows one active agent per driver."""
    sys: Path = Path("/sys")
    """The host's sysfs."""
    proc: Path = Path("/proc")
    """The host's procfs."""

    def __post_init__(self) -> None:
        paths = {json_key(f.name): getattr(self, f.name) for f in fields(self)}
        checks.raise_if_invalid((key, checks.absolute_path(path)) for key, path in paths.items() if path is not None)


@dataclass(frozen=True, slots=True, kw_only=True)
class InventorySettings:
    """When the device managers scan for devices."""

    interval: Seconds = 60
    """Seconds between scans."""
    settle: Seconds = 2
    """Seconds to wait for further changes before a change triggers a scan."""

    def __post_init__(self) -> None:
        checks.raise_if_invalid(
            [
                ("interval", checks.between(self.interval, 1, 86_400, "seconds")),
                ("settle", checks.between(self.settle, 0, 60, "seconds")),
            ]
        )


@dataclass(frozen=True, slots=True, kw_only=True)
class Limits:
    """Timeout of each plugin hook, in seconds. Watches and controllers have none."""

    start: Seconds = 30
    stop: Seconds = 10
    apply_settings: Seconds = 10
    discover_devices: Seconds = 30
    check_config: Seconds = 2
    plan_device: Seconds = 5
    setup_device: Seconds = 20
    attach_device: Seconds = 10
    detach_device: Seconds = 10
    free_device: Seconds = 20
    recover_devices: Seconds = 60
    verify_devices: Seconds = 10
    device_metadata: Seconds = 2
    container_edits: Seconds = 2
    amend_devices: Seconds = 5
    check_link: Seconds = 2
    admit_device: Seconds = 5
    plan_link: Seconds = 5
    before_attach: Seconds = 10
    after_attach: Seconds = 10
    describe_claim: Seconds = 5
    before_detach: Seconds = 10
    after_detach: Seconds = 10
    verify_links: Seconds = 10
    sweep_links: Seconds = 10
    check_takeover: Seconds = 30
    recover_addresses: Seconds = 60
    assign_addresses: Seconds = 30
    release_addresses: Seconds = 30
    attach_addresses: Seconds = 30
    detach_addresses: Seconds = 30
    check_addresses: Seconds = 30
    check_standby: Seconds = 2
    choose_role: Seconds = 2
    write_metadata: Seconds = 10
    remove_metadata: Seconds = 10
    prune_metadata: Seconds = 60
    report_pod: Seconds = 30
    observe_pod: Seconds = 60
    container_variables: Seconds = 5
    register_commands: Seconds = 5
    """Has no effect: the command line registers commands before it reads any settings."""

    def __post_init__(self) -> None:
        checks.raise_if_invalid(
            (json_key(f.name), checks.between(getattr(self, f.name), 0.01, 3600, "seconds")) for f in fields(self)
        )


@dataclass(frozen=True, slots=True, kw_only=True)
class NriSettings:
    """How the agent registers with the container runtime."""

    index: Annotated[str, _NRI_INDEX] = "50"
    """Two digits. The runtime calls its NRI plugins in this order."""
    name: str = "dragoman"
    """Name among the runtime's NRI plugins."""

    def __post_init__(self) -> None:
        checks.raise_if_invalid([("name", checks.dns_label(self.name))])


@dataclass(frozen=True, slots=True, kw_only=True)
class KubernetesSettings:
    """How to reach the API server."""

    kubeconfig: Path | None = None
    """Path of a kubeconfig. By default the pod's service account is used."""
    server: str | None = None
    """URL of an API server without authentication, for tests and the sandbox."""

    def __post_init__(self) -> None:
        both = self.kubeconfig is not None and self.server is not None
        checks.raise_if_invalid(
            [
                ("kubeconfig", None if self.kubeconfig is None else checks.absolute_path(self.kubeconfig)),
                ("server", None if self.server is None else checks.http_url(self.server)),
                ("server", "cannot be set together with kubeconfig" if both else None),
            ]
        )


@dataclass(frozen=True, slots=True, kw_only=True)
class LoggingSettings:
    """What is written to standard error."""

    level: Annotated[str, one_of("trace", "debug", "info", "warning", "error")] = "info"
    """``trace``, ``debug``, ``info``, ``warning`` or ``error``."""
    format: Annotated[str, one_of("text", "json")] = "text"
    """``text`` for people, ``json`` for log collectors."""


@dataclass(frozen=True, slots=True, kw_only=True)
class HealthSettings:
    """Device health reports to the kubelet."""

    interval: Seconds = 10
    """Seconds after which unchanged health is sent to the kubelet again."""

    def __post_init__(self) -> None:
        checks.raise_if_invalid([("interval", checks.between(self.interval, 1, 3600, "seconds"))])


@dataclass(frozen=True, slots=True, kw_only=True)
class MonitoringSettings:
    """Prometheus metrics and health endpoints."""

    listen: str = field(default="127.0.0.1:9473", metadata=HOST_ONLY)
    """Address of ``/metrics``, ``/healthz`` and ``/readyz``: ``HOST:PORT``, ``:PORT`` for all addresses, or ``off``."""
    traffic_counters: bool = False
    """Also export the traffic counters of each attached link, by pod and claim."""
    heartbeat: Seconds | None = None
    """Seconds between renewals of the NodeReport. By default 300 if the agent runs in a pod, and otherwise 10."""

    def __post_init__(self) -> None:
        if self.heartbeat is not None:
            checks.raise_if_invalid([("heartbeat", checks.between(self.heartbeat, 1, 3600, "seconds"))])
        try:
            checks.listen_address(self.listen)
        except ValueError as error:
            checks.raise_if_invalid([("listen", str(error))])


@dataclass(frozen=True, slots=True, kw_only=True)
class OrphanSettings:
    """Clean-up of devices that nothing refers to any more."""

    grace_time: Seconds = 300
    """Seconds before a device is freed whose claim, sandbox and kubelet entry are all gone."""

    def __post_init__(self) -> None:
        checks.raise_if_invalid([("graceTime", checks.between(self.grace_time, 0, 604_800, "seconds"))])


@dataclass(frozen=True, slots=True, kw_only=True)
class Settings:
    """All settings of a node."""

    driver_name: str = "net.dragoman.dev"
    """Name of the DRA driver in slices, classes and parameters. Cannot change while claims are prepared."""
    node_name: str = field(default="", metadata=HOST_ONLY)
    """Name of the Node object. By default the host name."""
    pod_uid: str = field(default="", metadata=HOST_ONLY)
    """UID of the agent's own pod, if it runs in one."""
    dra_registration_retry_interval: Seconds = 1
    """Seconds between attempts to register with the kubelet."""
    dra_registration_timeout: Seconds = 5
    """Seconds allowed for each attempt to register."""
    dra_registration_max_attempts: int = 10
    """Attempts before the agent reports that it is not registered."""
    device_manager_configs: Mapping[str, Section] = field(default_factory=dict)
    """One section for each device manager. A misspelt name is an error. Any other unknown section is only reported."""
    plugin_configs: Mapping[str, Section] = field(default_factory=dict)
    """One section for each other plugin."""
    required_plugins: tuple[str, ...] = field(default=(), metadata=HOST_ONLY)
    """Distributions or entry points without which the agent does not start."""
    blocked_plugins: tuple[str, ...] = field(default=(), metadata=HOST_ONLY)
    """Distributions or entry points that are never imported. ``builtin.NAME`` is a feature of the agent."""
    pools: tuple[PoolConfig, ...] = ()
    """Which devices are published, under which ``pool`` attribute. Without pools, every device is published."""
    interleave_devices: bool = False
    """Publish the devices of different resources, entries and pools in turns, which speeds up scheduling pods with
    many VFs. First guard your selectors with ``has()``, and add ``matchAttribute`` to claims whose devices must be on
    one card."""
    single_cdi_spec: bool = True
    """Give new links one CDI spec instead of three, so that the runtime starts many pods faster."""
    paths: Paths = field(default_factory=Paths, metadata=HOST_ONLY)
    inventory: InventorySettings = field(default_factory=InventorySettings)
    limits: Limits = field(default_factory=Limits)
    nri: NriSettings = field(default_factory=NriSettings, metadata=HOST_ONLY)
    kubernetes: KubernetesSettings = field(default_factory=KubernetesSettings, metadata=HOST_ONLY)
    logging: LoggingSettings = field(default_factory=LoggingSettings)
    monitoring: MonitoringSettings = field(default_factory=MonitoringSettings)
    health: HealthSettings = field(default_factory=HealthSettings)
    orphans: OrphanSettings = field(default_factory=OrphanSettings)

    def __post_init__(self) -> None:
        checks.raise_if_invalid([*self._values(), *checks.pools(self.pools, self.driver_name), *self._plugins()])

    @property
    def node(self) -> str:
        """The name of the node, with the kubelet's default."""
        return self.node_name or socket.gethostname().lower()

    def need_restart(self, running: Settings) -> list[str]:
        """Return the names of the fields whose values an agent with the ``running`` settings cannot adopt."""
        names = (setting.name for setting in fields(self) if setting.name not in LIVE)
        return [name for name in names if getattr(self, name) != getattr(running, name)]

    def _values(self) -> list[checks.Finding]:
        retry, timeout = self.dra_registration_retry_interval, self.dra_registration_timeout
        return [
            ("driverName", checks.driver_name(self.driver_name)),
            ("nodeName", checks.dns_subdomain(self.node_name) if self.node_name else None),
            ("podUid", checks.uid(self.pod_uid) if self.pod_uid else None),
            (
                "draRegistrationRetryInterval",
                checks.between(retry, 0.01, 600, "seconds"),
            ),
            ("draRegistrationTimeout", checks.between(timeout, 0.01, 600, "seconds")),
            (
                "draRegistrationMaxAttempts",
                checks.between(self.dra_registration_max_attempts, 1, 10**6, "attempts"),
            ),
        ]

    def _plugins(self) -> list[checks.Finding]:
        return [
            (f"blockedPlugins[{index}]", f"{name} is also in requiredPlugins")
            for index, name in enumerate(self.blocked_plugins)
            if name in self.required_plugins
        ]
