"""The contract suite finds what it is there to find."""

import os
import threading
from collections.abc import Callable
from typing import TYPE_CHECKING

import pytest

from dragoman_hookspecs import Attached, AttachPending, Device, InPlace, Netns, Parameters, Prepared, Record
from dragoman_kit import netns
from dragoman_testkit.bench import Bench, Blocked, WrongNamespace, allocate, durable, within
from dragoman_testkit.sandbox.runtime import enter_network

if TYPE_CHECKING:
    from no_such_library import Handle


def test_a_hook_that_does_not_return_is_named() -> None:
    forever = threading.Event()
    with pytest.raises(Blocked, match="setup_device did not return within"):
        within(0.05, "setup_device", forever.wait)
    forever.set()


@pytest.mark.kernel
def test_a_hook_that_leaves_its_thread_elsewhere_is_named() -> None:
    handle = netns.fresh()
    with pytest.raises(WrongNamespace, match="attach_device"):
        # Not the kit's own way in: left behind, it would lead whoever collects it out of its namespace.
        within(60, "attach_device", enter_network, handle)
    os.close(handle)


def test_the_annotations_of_a_hook_are_not_evaluated() -> None:
    class Manager:
        def discover_devices(self) -> Handle:
            return "called"

    assert Bench(Manager(), 60).call("discover_devices") == "called"


def test_what_a_hook_raises_reaches_the_test() -> None:
    def fail() -> None:
        raise LookupError("its own")

    with pytest.raises(LookupError, match="its own"):
        within(60, "free_device", fail)


@pytest.mark.parametrize("state", [{"a": (1, 2)}, {1: "a"}])
def test_state_that_json_would_change_is_found(state: object) -> None:
    with pytest.raises(AssertionError, match="survive JSON"):
        durable(state)


def test_a_shareable_device_is_allocated_in_shares() -> None:
    device = Device(name="d", identity="x", allow_multiple_allocations=True)
    shares: Callable[[int], str | None] = lambda number: allocate(device, Parameters(), number).share_id  # noqa: E731 - short
    assert shares(0) != shares(1)
    assert None not in (shares(0), shares(1))


class Pending:
    def __init__(self, times):
        self.times = times
        self.detached = False

    def attach_device(self):
        self.times -= 1
        if self.times >= 0:
            raise AttachPending("no lease yet")
        return Attached(interface="eth0")

    def detach_device(self):
        self.detached = True
        return {}


def test_a_pending_attach_is_repeated_and_undone_only_at_the_timeout():
    allocation = allocate(Device(name="queue", identity="x"), Parameters())
    record, netns = (
        Record(allocation=allocation, prepared=Prepared(target=InPlace(name="eth0"))),
        Netns(path="", cookie=""),
    )
    soon, never = Pending(2), Pending(10**6)

    assert Bench(soon, 60).attach(record, netns).attached == Attached(interface="eth0")
    with pytest.raises(AttachPending):
        Bench(never, 1).attach(record, netns)
    assert (soon.detached, never.detached) == (False, True)
