"""A plugin whose metrics are broken loses only its own."""

import sys
import threading

import pytest
from prometheus_client.parser import text_string_to_metric_families

from dragoman.status.monitoring.metrics import AgentMetrics, Snapshot
from dragoman.status.monitoring.plugin_metrics import PluginMetrics, Source

DROPS = '# TYPE drops_total counter\ndrops_total{pod="web"} 3'


def source(name, render):
    return Source(name, name, render)


@pytest.mark.parametrize(
    "render",
    [
        lambda: 1 / 0,
        sys.exit,
        lambda: b"bad 1\n",
        lambda: 'bad 1\nworse{pod="web} 1\n',
        lambda: 'bad{pod="\ud800"} 1\n',
        lambda: "bad 1\ndragoman_ready 7\n",
        lambda: "bad 1\ndragoman_pod_receive_bytes_total 7\n",
        lambda: 'bad 1\ndrops_total{pod="db"} 7\n',
    ],
    ids=["raises", "exits", "bytes", "syntax", "surrogate", "the agent's", "the agent's, unused", "a plugin's"],
)
def test_the_scrape_has_everything_else(render):
    sources = [source("a", lambda: DROPS), source("b", render), source("c", lambda: "last 5")]

    text = AgentMetrics(plugin_timeout=60).text(Snapshot(plugin_metrics=sources))

    samples = [(each.name, each.value) for family in text_string_to_metric_families(text) for each in family.samples]
    assert ("dragoman_ready", 1) in samples
    assert samples[-2:] == [("drops_total", 3), ("last", 5)]


def test_a_function_that_hangs_is_not_waited_for_or_called_again():
    entered, released = threading.Semaphore(0), threading.Event()

    def hang():
        entered.release()
        released.wait()
        return ""

    metrics = PluginMetrics(timeout=0)
    try:
        assert [metrics.text([source("stuck", hang)], ()) for _ in range(3)] == [""] * 3
        assert entered.acquire(timeout=60)
        assert [each.name for each in threading.enumerate()].count("stuck-metrics") == 1
    finally:
        released.set()
