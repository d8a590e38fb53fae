"""Collects the Prometheus metrics of plugins for a scrape of the agent.

A plugin that fails, hangs or takes another's metric name loses only its own metrics.
"""

import threading
import time
from collections.abc import Callable, Collection, Iterable, Mapping, Sequence
from concurrent.futures import Future
from dataclasses import dataclass

from loguru import logger
from prometheus_client import Metric
from prometheus_client.parser import text_string_to_metric_families

from dragoman.aio.wakeup import LogOnce

TIMEOUT = 2.0
"""Seconds that a scrape waits for all plugins together. Prometheus gives up after 10 by default."""
MAX_BYTES = 16 << 20
"""The size of one plugin's metrics."""


@dataclass(frozen=True, slots=True, eq=False)
class Source:
    """A running plugin that has metrics."""

    plugin: str
    key: object
    """Identifies the source for as long as the plugin object stays the same."""
    render: Callable[[], str]
    """Returns the plugin's metrics in the Prometheus text format."""


@dataclass(frozen=True, slots=True)
class _Text:
    text: str
    names: frozenset[str]


class PluginMetrics:
    """Calls each plugin's function in a thread of its own, and never twice at once. Thread-safe."""

    def __init__(self, timeout: float) -> None:
        self._timeout = timeout
        self._calls: dict[object, Future[_Text]] = {}
        self._warnings = LogOnce(lambda message: logger.warning("{}", message))
        self._lock = threading.Lock()

    def text(self, sources: Sequence[Source], reserved: Collection[str]) -> str:
        """Return the plugins' metrics as one text. ``reserved`` has the names of the agent's own metrics."""
        # A call that still hangs from an earlier scrape is waited for again, instead of being repeated.
        with self._lock:
            running = {key: call for key, call in self._calls.items() if not call.done()}
            calls = {source.key: running.get(source.key) or _start(source) for source in sources}
            self._calls = calls

        deadline = time.monotonic() + self._timeout
        owners = dict.fromkeys(reserved, "the agent")
        texts, errors = [], []
        for source in sources:
            call = calls[source.key]
            error = self._wait(call, deadline) or _conflict(call.result().names, owners)
            if error:
                errors.append(f"the metrics of plugin {source.plugin} are left out: {error}")
            else:
                owners |= dict.fromkeys(call.result().names, f"plugin {source.plugin}")
                texts.append(call.result().text)

        with self._lock:
            self._warnings.update(errors)
        return "".join(texts)

    def _wait(self, call: Future[_Text], deadline: float) -> str | None:
        """Wait for a call, and return why it has no result, or None."""
        try:
            error = call.exception(max(0, deadline - time.monotonic()))
        except TimeoutError:
            return f"its function did not return within {self._timeout:g} s"
        return None if error is None else f"its function failed, or did not return Prometheus text: {error!r}"


def metric_names(families: Iterable[Metric]) -> frozenset[str]:
    """Return the names that the text format has for these families and their samples."""
    names: set[str] = set()
    for family in families:
        names.add(f"{family.name}_total" if family.type == "counter" else family.name)
        names.update(sample.name for sample in family.samples)
    return frozenset(names)


def _conflict(names: Iterable[str], owners: Mapping[str, str]) -> str | None:
    return next((f"{name} is a metric of {owners[name]}" for name in sorted(names) if name in owners), None)


def _start(source: Source) -> Future[_Text]:
    call: Future[_Text] = Future()

    def run() -> None:
        try:
            call.set_result(_read(source.render()))
        except BaseException as error:  # noqa: BLE001 - a plugin may raise anything
            call.set_exception(error)

    threading.Thread(target=run, name=f"{source.plugin}-metrics", daemon=True).start()
    return call


def _read(text: str) -> _Text:
    """Parse the text, because one malformed line makes Prometheus reject the whole scrape."""
    if len(text.encode()) > MAX_BYTES:  # raises if the text is not valid Unicode
        raise ValueError(f"the limit is {MAX_BYTES >> 20} MiB")
    names = metric_names(text_string_to_metric_families(text))
    return _Text(f"{text.rstrip()}\n" if names else "", names)
