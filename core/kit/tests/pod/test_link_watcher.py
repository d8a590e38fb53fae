"""Following a link in a pod from the host."""

import contextlib
import subprocess
import time

import pytest

from dragoman_hookspecs import Attached, Device, Link, Parameters, Prepared, Record
from dragoman_kit import netns
from dragoman_kit.pod import LinkWatcher
from dragoman_testkit import netns as namespaces
from dragoman_testkit.bench import allocate

pytestmark = pytest.mark.kernel

MAC = "02:00:00:00:00:01"


def ip(*commands):
    subprocess.run(["ip", "-batch", "-"], input="\n".join(commands), text=True, check=True)


def in_pod(pod, *commands):
    with netns.opened(pod) as handle, netns.entered(handle):
        ip(*commands)


def plug(pod, wire):
    ip(f"link add net1 index 70 address {MAC} type veth peer name {wire}", f"link set net1 netns {pod.path} up")


@pytest.fixture
def pod(host, tmp_path):
    made = netns.create(str(tmp_path / "pod"))
    plug(made, "wire")
    yield made
    netns.remove(made.path)


def record_in(pod):
    return Record(
        allocation=allocate(Device(name="nic", identity=f"mac:{MAC}"), Parameters()),
        plan={},
        prepared=Prepared(target=Link(name="eth1", identity=f"mac:{MAC}")),
        attached=Attached(interface="net1"),
        netns=pod,
    )


@pytest.fixture
def poll(pod):
    record = record_in(pod)
    with contextlib.closing(LinkWatcher()) as watcher:
        assert watcher.poll({"nic": record})["nic"].states[-1].up
        yield lambda **options: watcher.poll({"nic": record}, **options).get("nic")


def test_every_state_between_two_polls_is_reported(pod, poll):
    in_pod(pod, "link set net1 down", "link set net1 name data", "link set data up")
    changes = poll()
    assert changes.complete
    assert not all(each.up for each in changes.states)
    assert (changes.states[-1].name, changes.states[-1].up) == ("data", True)
    assert poll(reread=["nic"]).states[-1].name == "data"


def test_reading_a_link_again_keeps_its_states_since_the_last_poll(pod, poll):
    in_pod(pod, "link set net1 down", "link set net1 up")
    assert not all(each.up for each in poll(reread=["nic"]).states)


def test_a_new_link_has_no_states_from_before_it_was_followed(pod):
    with contextlib.closing(LinkWatcher()) as watcher, namespaces.pod() as other:
        watcher.poll({"first": record_in(pod)})
        plug(other.netns, "wire2")
        in_pod(other.netns, "link set net1 down", "link set net1 up")

        changes = watcher.poll({"first": record_in(pod), "second": record_in(other.netns)})
        assert [each.up for each in changes["second"].states] == [True]


def test_a_link_with_the_same_index_and_mac_in_another_pod_is_ignored(poll):
    with namespaces.pod() as other:
        plug(other.netns, "wire2")
        in_pod(other.netns, "link set net1 down")
        assert poll() is None


def test_after_lost_events_the_link_is_read_again(pod, poll):
    in_pod(pod, *(f"link set net1 alias a{n}" for n in range(1500)))
    changes = poll()
    assert (changes.complete, [each.alias for each in changes.states]) == (False, ["a1499"])


def test_the_namespace_of_a_watched_link_can_end(host, pod, poll):
    netns.remove(pod.path)
    deadline = time.monotonic() + 60
    while host.link("wire"):
        assert time.monotonic() < deadline, "the kernel deletes the pair with the namespace"
        time.sleep(0.01)
    assert poll(reread=["nic"]).states == ()
