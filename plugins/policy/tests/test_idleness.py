"""The link plugin is idle only while the cluster is known to have no policy."""

import queue
from contextlib import contextmanager
from dataclasses import replace

from dragoman_hookspecs import ApiRefused
from dragoman_policy._node.plugin import PolicyPlugin
from dragoman_policy._settings import PolicySettings
from dragoman_testkit.bench import context
from plugins.policy.tests.cluster import class_policy


class Watched:
    """A cluster whose watch of policies gets the events and errors that a test sends."""

    def __init__(self):
        self._events = queue.Queue()

    def watch(self, path, on_event, stopped):
        while event := self._events.get():
            if isinstance(event, ApiRefused):
                raise event
            on_event(*event)

    def get(self, path):
        return {}

    def send(self, event):
        self._events.put(event)


@contextmanager
def idle_plugin(folder, first_event):
    """Yield the cluster, and a function that waits for a report."""
    cluster, reports = Watched(), queue.Queue()

    def wait_for(*, is_idle):
        while reports.get(timeout=30) is not is_idle:
            pass

    plugin = PolicyPlugin(replace(context(folder), cluster=cluster, report_idle=reports.put), PolicySettings())
    plugin.start()
    try:
        assert reports.get(timeout=30) is False, "it has no list yet"
        cluster.send(first_event)
        wait_for(is_idle=True)
        yield cluster, wait_for
    finally:
        plugin.stop()
        cluster.send(None)


def test_it_has_work_from_the_first_policy_until_the_last_is_deleted(tmp_path):
    with idle_plugin(tmp_path, ("SYNCED", {})) as (cluster, wait_for):
        cluster.send(("ADDED", class_policy("lan")))
        wait_for(is_idle=False)
        cluster.send(("DELETED", class_policy("lan")))
        wait_for(is_idle=True)


def test_it_has_work_once_it_may_not_read_policies(tmp_path):
    with idle_plugin(tmp_path, ("SYNCED", {})) as (cluster, wait_for):
        cluster.send(ApiRefused("forbidden", status=403))
        wait_for(is_idle=False)


def test_it_is_idle_without_the_crd_until_it_stops(tmp_path):
    with idle_plugin(tmp_path, ApiRefused("not found", status=404)) as (_, wait_for):
        pass
    wait_for(is_idle=False)
