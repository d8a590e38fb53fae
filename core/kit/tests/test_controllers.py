"""Informers and work queues, on a scripted ``Cluster``. The agent's tests cover the backoff, in virtual time."""

import logging
import queue
import threading
from concurrent.futures import ThreadPoolExecutor
from contextlib import contextmanager

import pytest

from dragoman_hookspecs import ApiRefused, DragomanError
from dragoman_kit.controllers import Index, Informer, WorkQueue, run

LOGGER = logging.getLogger("test")
SYNCED = ("SYNCED", {})


class ScriptedCluster:
    """Each watch takes events from the script of its path. A number is a refusal; other paths are not served."""

    def __init__(self, **scripts):
        self.scripts = {path: queue.Queue() for path in scripts}
        for path, events in scripts.items():
            for event in events:
                self.scripts[path].put(event)

    def watch(self, path, changed, stopped):
        if path not in self.scripts:
            raise ApiRefused("not served", status=404)
        while not stopped.is_set():
            try:
                event = self.scripts[path].get(timeout=0.01)
            except queue.Empty:
                continue
            if isinstance(event, int):
                raise ApiRefused("refused", status=event)
            changed(*event)


def event(type_, name, size=None, **metadata):
    return type_, {"metadata": {"name": name, **metadata}, "size": size}


def sizes(cluster, *paths, **options):
    """Return an informer that keeps the field "size", and a function that takes so many of its changes."""
    changes = queue.Queue()
    informer = Informer(
        cluster, *paths, transform=lambda body: body["size"], on_change=lambda *change: changes.put(change), **options
    )
    return informer, lambda count: [changes.get(timeout=60) for _ in range(count)]


@contextmanager
def running(informers=(), queues=()):
    stopped = threading.Event()
    with ThreadPoolExecutor(1) as thread:
        result = thread.submit(run, stopped, informers, queues)
        try:
            yield
        finally:
            stopped.set()
        result.result()


def test_only_changes_of_the_kept_fields_are_reported():
    script = [
        event("ADDED", "a", 1, namespace="ns"),
        event("ADDED", "left-out"),
        SYNCED,
        event("MODIFIED", "a", 1, namespace="ns", resourceVersion="2"),
        event("MODIFIED", "a", 2, namespace="ns"),
        event("DELETED", "a", 2, namespace="ns"),
        event("ADDED", "b", 3),
    ]
    informer, changes = sizes(ScriptedCluster(v1beta1=script), "v1", "v1beta1")
    with running([informer]):
        assert changes(4) == [("ns/a", None, 1), ("ns/a", 1, 2), ("ns/a", 2, None), ("b", None, 3)]
    assert informer.snapshot() == {"b": 3}


def test_the_cache_survives_a_refusal_and_is_replaced_only_by_a_complete_list():
    script = [event("ADDED", "gone", 1), SYNCED, 403, 403, event("ADDED", "half", 2), 404, event("ADDED", "new", 3)]
    cluster, refusals = ScriptedCluster(v1=script), queue.Queue()
    informer, changes = sizes(cluster, "v1", tolerate={403, 404}, on_refusal=refusals.put, retry_seconds=0)
    with running([informer]):
        assert [refusals.get(timeout=60).status for _ in range(2)] == [403, 404]
        assert informer.snapshot() == {"gone": 1}
        cluster.scripts["v1"].put(SYNCED)
        assert changes(3) == [("gone", None, 1), ("gone", 1, None), ("new", None, 3)]
    assert informer.refusal is None


def test_an_index_follows_changes_and_a_new_list_and_reports_old_and_new_keys():
    script = [event("ADDED", "a", [1, 2]), event("ADDED", "b", [2]), SYNCED]
    cluster, index, keys = ScriptedCluster(v1=script), Index(lambda name, numbers: [name, *numbers]), []
    index.listeners.append(keys.append)
    informer, changes = sizes(cluster, "v1", indexes=[index], tolerate={403}, retry_seconds=0)
    with running([informer]):
        changes(2)
        assert (index.get(2), index.first("b"), index.get(3), index.first(3)) == ([[1, 2], [2]], [2], [], None)
        keys.clear()
        cluster.scripts["v1"].put(event("MODIFIED", "a", [3]))
        changes(1)
        assert (index.get(2), set(keys)) == ([[2]], {"a", 1, 2, 3})
        for each in (403, event("ADDED", "a", [3]), SYNCED):
            cluster.scripts["v1"].put(each)
        changes(2)
    assert index.snapshot() == {"a": [3], 3: [3]}


def test_queues_start_once_the_required_informers_have_their_lists():
    cluster, refusals, seen = ScriptedCluster(late=[404]), queue.Queue(), queue.Queue()
    absent, _ = sizes(cluster, "absent", tolerate={404}, optional=True)
    late, _ = sizes(cluster, "late", tolerate={404}, on_refusal=refusals.put, retry_seconds=0)
    work = WorkQueue(lambda key: seen.put(late.get(key)), LOGGER)
    work.add("a")
    with running([absent, late], [work]):
        refusals.get(timeout=60)
        for each in (event("ADDED", "a", 1), SYNCED):
            cluster.scripts["late"].put(each)
        assert seen.get(timeout=60) == 1


@pytest.mark.parametrize("script", [[403], [SYNCED, 403]])
def test_a_refusal_that_is_not_tolerated_ends_the_run(script):
    informer, _ = sizes(ScriptedCluster(v1=script), "v1", tolerate={404})
    with pytest.raises(ApiRefused, match="refused"):
        run(threading.Event(), [informer])


def test_a_bug_in_reconcile_ends_the_run():
    work = WorkQueue({}.__getitem__, LOGGER)
    work.add("a")
    with pytest.raises(KeyError, match="a"):
        run(threading.Event(), [], [work])


def test_a_failed_key_is_logged_and_retried_and_a_later_time_does_not_postpone_a_key(caplog):
    calls = queue.Queue()

    def reconcile(key):
        calls.put(key)
        if not caplog.messages:
            raise DragomanError("no answer")

    work = WorkQueue(reconcile, LOGGER, max_backoff=0)
    for key, after in (("a", 3600), ("a", 0), ("a", 3600), ("far", 1e30)):
        work.add(key, after)
    with running([], [work]):
        assert [calls.get(timeout=60) for _ in range(2)] == ["a", "a"]
    assert caplog.messages == ["cannot reconcile a, will retry: no answer"]
