"""Metrics and readiness of ``dragoman controller``, gathered from its plugins."""

from collections import Counter
from collections.abc import Callable, Iterable, Iterator

from loguru import logger
from prometheus_client import CollectorRegistry, Gauge, Metric, ProcessCollector, generate_latest
from prometheus_client.core import GaugeMetricFamily

from dragoman_kit.reports import ReportedProblem


class ControllerMetrics:
    """The process's own metrics, followed by each plugin's text. A plugin that fails loses only its own."""

    def __init__(self, leading: Callable[[], bool], problems: Callable[[], Iterable[ReportedProblem]]) -> None:
        self._problems = problems
        self.plugins: dict[str, Callable[[], str]] = {}
        """Each plugin's function that returns its metrics, by the plugin's name."""
        self._registry = CollectorRegistry()
        ProcessCollector(registry=self._registry)
        self._registry.register(self)
        leader = Gauge("dragoman_controller_leader", "1 if this replica runs the controllers.", registry=self._registry)
        leader.set_function(leading)

    def collect(self) -> Iterator[Metric]:
        """Count the problems by reason."""
        family = GaugeMetricFamily("dragoman_controller_problems", "Problems of this replica.", labels=["reason"])
        for reason, count in Counter(problem.reason for problem in self._problems()).items():
            family.add_metric([reason], count)
        yield family

    def text(self) -> str:
        """Return everything in the Prometheus text format."""
        texts = (_plugin_text(plugin, render) for plugin, render in sorted(self.plugins.items()))
        return generate_latest(self._registry).decode() + "".join(texts)


class Readiness:
    """Why each plugin is not ready: it has not started, or it reports a reason."""

    def __init__(self, plugins: Iterable[str]) -> None:
        self.plugins: dict[str, Callable[[], str]] = dict.fromkeys(plugins, lambda: "it has not started")

    def reasons(self) -> dict[str, str]:
        """Return the reasons of the plugins that are not ready."""
        reasons = {plugin: _reason(plugin, ask) for plugin, ask in self.plugins.copy().items()}
        return {plugin: reason for plugin, reason in reasons.items() if reason}


def _plugin_text(plugin: str, render: Callable[[], str]) -> str:
    try:
        text = render()
        text.encode()  # raises here, for this plugin alone, if the result is not valid text
        return f"{text}\n" if text and not text.endswith("\n") else text
    except Exception as error:  # noqa: BLE001 - a plugin may raise or return anything
        logger.bind(plugin=plugin).warning("the metrics of {} cannot be read: {!r}", plugin, error)
        return ""


def _reason(plugin: str, ask: Callable[[], str]) -> str:
    try:
        return ask()
    except Exception as error:  # noqa: BLE001 - a plugin may raise anything
        logger.bind(plugin=plugin).warning("the readiness check of {} failed: {!r}", plugin, error)
        return f"its readiness check failed: {error!r}"
