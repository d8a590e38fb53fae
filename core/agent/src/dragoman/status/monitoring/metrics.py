"""The agent's Prometheus metrics. Gauges are computed from a snapshot at each scrape, so they cost nothing at rest.

Label values come from the settings and from fixed sets. Only the optional traffic counters name pods and claims.
"""

import collections
from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass
from importlib.metadata import version
from typing import Final

from prometheus_client import CollectorRegistry, Counter, Histogram, Metric, ProcessCollector, generate_latest
from prometheus_client.core import CounterMetricFamily, GaugeMetricFamily

from dragoman.model.allocations.records import AllocationRow
from dragoman.model.allocations.states import AllocationState
from dragoman.model.problems import BlockingProblem
from dragoman.plugins import PluginState, PluginStatus
from dragoman.status.monitoring import traffic
from dragoman.status.monitoring.plugin_metrics import TIMEOUT, PluginMetrics, Source, metric_names
from dragoman.status.usage import fraction_used
from dragoman.status.views import DeviceView
from dragoman_hookspecs import Health
from dragoman_kit.reports import ReportedProblem

OPERATIONS: Final = ("prepare", "unprepare", "attach", "detach")
_DURATIONS, _ERRORS = "dragoman_operation_duration_seconds", "dragoman_operation_errors_total"
_BUCKETS: Final = (0.005, 0.01, 0.025, 0.05, 0.1, 0.25, 0.5, 1, 2, 5, 10, 30)
_TURNED_OFF: Final = frozenset({PluginState.DISABLED, PluginState.BLOCKED, PluginState.NOT_AVAILABLE})

type _Samples = Mapping[tuple[str, ...], float]
"""The values of one metric, by the values of its labels. A metric without labels has the key ``()``."""
FAMILIES: Final[Mapping[str, tuple[tuple[str, ...], str]]] = {
    _DURATIONS: (("operation",), "Duration of calls by the kubelet (prepare, unprepare) and runtime (attach, detach)."),
    _ERRORS: (("operation",), "Claims (prepare, unprepare) or pods (attach, detach) for which a call failed."),
    "dragoman_build_info": (("version",), "Always 1."),
    "dragoman_ready": ((), "1 if /readyz succeeds."),
    "dragoman_problems": (("reason",), "Problems that dragoman status shows."),
    "dragoman_config_valid": ((), "0 while the newest settings files or NodeConfig are rejected."),
    "dragoman_plugin_up": (("plugin",), "1 if the plugin is loaded and works. Disabled plugins are left out."),
    "dragoman_devices": (("pool", "manager", "health"), "Published devices."),
    "dragoman_devices_in_use": (("pool", "manager"), "Published devices that at least one claim holds."),
    "dragoman_devices_consumed": (
        ("pool", "manager"),
        "Sum of the used part, 0 to 1, of each published device. Divided by dragoman_devices, it is the usage.",
    ),
    "dragoman_allocations": (("state",), "Allocations in the ledger."),
    "dragoman_pods_waiting": ((), "Pods whose devices cannot be prepared or are not attached yet."),
    "dragoman_api_requests_total": (
        (),
        "Requests to the API server, except those for the NodeConfig and the NodeReport.",
    ),
    **{
        f"dragoman_pod_{counter}_total": (traffic.LABELS, f"{counter.replace('_', ' ').capitalize()} of a pod's link.")
        for counter in traffic.COUNTERS
    },
}
"""Labels and help text of each metric."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Snapshot:
    """The state of the agent at one moment."""

    problems: Sequence[ReportedProblem] = ()
    plugins: Sequence[PluginStatus] = ()
    devices: Sequence[DeviceView] = ()
    allocations: Sequence[AllocationRow] = ()
    config_valid: bool = True
    pods_waiting: int = 0
    api_requests: int = 0
    links: Sequence[traffic.PodLink] = ()
    """The links whose traffic counters are wanted."""
    plugin_metrics: Sequence[Source] = ()


class AgentMetrics:
    """Records operations and renders all metrics. Thread-safe."""

    def __init__(self, plugin_timeout: float = TIMEOUT) -> None:
        self._version = version("dragoman")
        self._plugins = PluginMetrics(plugin_timeout)
        self._registry = CollectorRegistry()
        ProcessCollector(registry=self._registry)

        labels, description = FAMILIES[_DURATIONS]
        self._durations = Histogram(_DURATIONS, description, labels, buckets=_BUCKETS, registry=self._registry)
        labels, description = FAMILIES[_ERRORS]
        self._errors = Counter(_ERRORS, description, labels, registry=self._registry)
        for operation in OPERATIONS:
            # A series must exist before its first error, or increase() misses that one.
            self._durations.labels(operation)
            self._errors.labels(operation)

    def observe(self, operation: str, seconds: float, errors: int) -> None:
        """Record one call."""
        self._durations.labels(operation).observe(seconds)
        self._errors.labels(operation).inc(errors)

    def families(self, snapshot: Snapshot) -> Iterator[Metric]:
        """Yield all metrics. Blocks while traffic counters are read."""
        for recorded in self._registry.collect():
            # The library adds a series with the creation time to each counter and histogram, which is not wanted.
            recorded.samples = [sample for sample in recorded.samples if not sample.name.endswith("_created")]
            yield recorded

        for name, samples in self._samples(snapshot).items():
            labels, description = FAMILIES[name]
            family_class = CounterMetricFamily if name.endswith("_total") else GaugeMetricFamily
            family = family_class(name, description, labels=labels)
            for values, value in samples.items():
                family.add_metric(values, value)
            yield family

    def text(self, snapshot: Snapshot) -> str:
        """Return ``families`` in the text format, followed by the metrics of plugins."""
        own = list(self.families(snapshot))
        of_plugins = self._plugins.text(snapshot.plugin_metrics, reserved={*FAMILIES, *metric_names(own)})
        return generate_latest(_Collected(own)).decode() + of_plugins

    def _samples(self, state: Snapshot) -> dict[str, _Samples]:
        """Return the samples of each metric that is computed from the snapshot, by their label values."""
        # The published devices, by pool and manager.
        groups: dict[tuple[str, ...], list[DeviceView]] = collections.defaultdict(list)
        for device in state.devices:
            if device.published:
                groups[device.pool or "", device.manager].append(device)
        enabled = [plugin for plugin in state.plugins if plugin.state not in _TURNED_OFF]
        down = {plugin.name for plugin in enabled if plugin.state is not PluginState.LOADED}

        return {
            "dragoman_build_info": {(self._version,): 1},
            "dragoman_ready": {(): not any(isinstance(problem, BlockingProblem) for problem in state.problems)},
            "dragoman_problems": collections.Counter((problem.reason,) for problem in state.problems),
            "dragoman_config_valid": {(): state.config_valid},
            "dragoman_plugin_up": {(plugin.name,): plugin.name not in down for plugin in enabled},
            "dragoman_devices": {
                (*group, health.value): sum(member.health is health for member in members)
                for group, members in groups.items()
                for health in Health
            },
            "dragoman_devices_in_use": {
                group: sum(bool(member.holders) for member in members) for group, members in groups.items()
            },
            "dragoman_devices_consumed": {group: sum(map(fraction_used, members)) for group, members in groups.items()},
            "dragoman_allocations": {
                (allocation_state.value,): sum(row.state is allocation_state for row in state.allocations)
                for allocation_state in AllocationState
            },
            "dragoman_pods_waiting": {(): state.pods_waiting},
            "dragoman_api_requests_total": {(): state.api_requests},
            **{f"dragoman_pod_{counter}_total": samples for counter, samples in traffic.samples(state.links).items()},
        }


@dataclass(frozen=True, slots=True)
class _Collected:
    """Metrics that are already collected, in the form that ``generate_latest`` takes."""

    families: Iterable[Metric]

    def collect(self) -> Iterable[Metric]:
        return self.families
