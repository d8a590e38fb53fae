"""The controller's shared watch of a namespace's pods."""

import contextlib
import logging
import threading

import pytest

from dragoman_addresses.controller._namespace_pods import NamespacePods, PodRecord
from dragoman_addresses.model._pod import Pod

from .world import PODS, Filtered, until


@pytest.fixture
def stops():
    """The event of each watch that is set when it is to end."""
    return []


@pytest.fixture
def cluster(world, stops):
    def watch(path, handle, stopped):
        stops.append(stopped)
        world.api.watch(path, handle, stopped)

    made = Filtered(world.api)
    made.watch = watch
    return made


@pytest.fixture
def pods(cluster):
    with contextlib.closing(NamespacePods(cluster, logging.getLogger(__name__))) as made:
        yield made


@pytest.fixture
def uid(world):
    return world.api.create(PODS, {"metadata": {"name": "a"}, "spec": {}})["metadata"]["uid"]


def test_pods_are_unknown_and_not_missing_until_they_are_listed(pods, cluster, uid):
    is_reachable = threading.Event()
    cluster.before = lambda *_: is_reachable.wait(60)
    assert pods.follow("one", "shop", [uid], lambda: None) is None

    is_reachable.set()
    assert until(lambda: pods.follow("one", "shop", [uid], lambda: None), "they are listed")[0].uid == uid


def test_a_pod_that_ends_is_gone_and_wakes_only_its_followers(world, pods, uid):
    woken = []
    pods.follow("other", "shop", ["another-uid"], lambda: woken.append("other"))
    until(lambda: pods.follow("one", "shop", [uid], lambda: woken.append("one")), "they are listed")

    world.api.update(f"{PODS}/a/status", world.api.get(f"{PODS}/a") | {"status": {"phase": "Failed"}})
    until(lambda: pods.follow("one", "shop", [uid], lambda: woken.append("one")) == [], "it is gone")
    assert set(until(lambda: woken, "its follower is woken")) == {"one"}


def test_the_watch_ends_with_its_last_follower_and_none_starts_after_the_end(pods, stops, uid):
    for follower in ("one", "two"):
        pods.follow(follower, "shop", [uid], lambda: None)
    (stopped,) = until(lambda: stops, "the pods are watched")
    pods.unfollow("one")
    assert not stopped.is_set()
    pods.unfollow("two")
    assert stopped.is_set()

    until(lambda: pods.follow("one", "shop", [uid], lambda: None), "they are listed again")
    pods.close()
    assert pods.follow("one", "shop", [uid], lambda: None) is None


def test_the_record_of_a_pod_has_what_ranks_it_as_a_successor():
    metadata = {"uid": "a", "creationTimestamp": "2027-01-01T00:00:00Z", "deletionTimestamp": "2027-01-02T00:00:00Z"}
    container = {"name": "app", "restartCount": 2, "state": {"waiting": {"reason": "CrashLoopBackOff"}}}
    status = {"conditions": [{"type": "Ready", "status": "Unknown"}], "containerStatuses": [container]}
    assert PodRecord.of(Pod.of({"metadata": metadata, "status": status})) == PodRecord(
        uid="a", is_ready=False, is_terminating=True, is_crashing=True, created="2027-01-01T00:00:00Z"
    )
