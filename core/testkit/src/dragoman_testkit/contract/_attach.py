"""Contract tests for attach and detach."""

import contextlib
import ipaddress
import threading
import time
from dataclasses import replace

import pytest

from dragoman_hookspecs import DeviceError, LinkSource, Record, Recovered, Recovery
from dragoman_kit.netlink import Netlink
from dragoman_testkit.bench import Bench, allocate, host_links
from dragoman_testkit.contract._observed import link_names
from dragoman_testkit.contract.base import ContractBase, target_link, without_index
from dragoman_testkit.descriptors import held
from dragoman_testkit.netns import Pod

_AGAIN_SECONDS, _GONE_SECONDS = 0.1, 60.0
"""The pause between retries, and how long the kernel may take to destroy a namespace."""


class AttachTests(ContractBase):
    """Tests that a link moves into a pod and comes back unchanged.

    The fixture ``movable`` is a prepared device whose link is moved. Other managers skip these tests. ``bench`` calls
    the manager's hooks as the agent does, and returns the device's ledger row, a ``Record``. ``host_links()`` returns
    the state of all links in the current namespace, and ``held()`` the open file descriptors.

    A device whose link source is ``HOST`` borrows a link of the host, such as a NIC, which no manager can recreate.
    """

    def test_into_the_pod_and_back(self, bench: Bench, movable: Record, pod: Pod) -> None:
        before = host_links()
        descriptors = held()

        attached = bench.attach(movable, pod.netns)
        assert attached.attached is not None
        with pod.entered():
            inside = host_links()
        assert attached.attached.interface in inside
        assert attached.attached.mac in (None, inside[attached.attached.interface][2])  # item 2 is the MAC
        assert attached.attached.interface == (self.parameters().pod_if_name or target_link(movable).name)
        assert target_link(movable).name not in host_links()

        back = bench.detach(attached, pod.netns)
        assert attached.attached.interface not in link_names(pod)
        assert without_index(host_links()) == without_index(before)
        assert held() - descriptors == set()
        bench.free(back)

    def test_detaching_again_and_detaching_what_never_moved_is_nothing(
        self, bench: Bench, movable: Record, pod: Pod
    ) -> None:
        before = host_links()
        attached = bench.attach(movable, pod.netns)
        for _ in range(2):
            bench.detach(attached, pod.netns)
        assert without_index(host_links()) == without_index(before)
        bench.detach(replace(attached, attached=None), None)
        bench.detach(replace(attached, attached=None, snapshot=None), pod.netns)
        assert without_index(host_links()) == without_index(before)

    def test_the_common_parameters_reach_the_pod(self, bench: Bench, movable: Record, pod: Pod) -> None:
        bench.free(movable)
        mtu = 1400 if "mtu" in self.descriptor.applies else None
        addresses = {"192.0.2.200/24"} if "addresses" in self.descriptor.applies else set()
        parameters = replace(self.parameters(), mtu=mtu, addresses=tuple(addresses))
        record = bench.prepare(allocate(movable.allocation.device, parameters))

        attached = bench.attach(record, pod.netns).attached
        assert attached is not None
        assert addresses <= set(attached.ips)
        assert list(attached.ips) == [str(ipaddress.ip_interface(address)) for address in attached.ips]

        with pod.entered(), Netlink() as netlink:
            link = netlink.link(attached.interface)
            assert link is not None
            link_addresses = {f"{entry['address']}/{entry['prefixlen']}" for entry in netlink.addresses(link.index)}
        assert mtu in (None, link.mtu)
        assert addresses <= link_addresses

    def test_attaching_to_one_pod_after_another(self, bench: Bench, movable: Record, pod: Pod) -> None:
        first = bench.detach(bench.attach(movable, pod.netns), pod.netns)
        with self.new_pod() as second:
            bench.detach(bench.attach(first, second.netns), second.netns)

    def test_detaching_after_the_namespace_is_gone_succeeds_and_recovery_tells_what_became_of_the_device(
        self, bench: Bench, movable: Record, pod: Pod
    ) -> None:
        attached = bench.attach(movable, pod.netns)
        pod.end()
        detached = _detach_when_back(bench, attached)

        answer = self.recovered(bench, detached)
        if answer.outcome is Recovery.LOST:
            assert movable.allocation.device.effective_link_source is LinkSource.HOST, (
                "a created link must be recreated"
            )
            assert answer.message
            return

        with self.new_pod() as second:
            bench.attach(replace(detached, prepared=answer.prepared or detached.prepared), second.netns)

    def recovered(self, bench: Bench, record: Record) -> Recovered:
        """Recover, with retries as in the agent, because the kernel destroys namespaces asynchronously."""
        for _ in range(round(_GONE_SECONDS / _AGAIN_SECONDS)):
            (answer,) = bench.recover(record)
            is_borrowed = record.allocation.device.effective_link_source is LinkSource.HOST
            if answer.outcome is not Recovery.LOST or is_borrowed:
                break
            threading.Event().wait(_AGAIN_SECONDS)
        return answer

    def test_nothing_is_attached_to_a_namespace_that_is_gone(self, bench: Bench, movable: Record, pod: Pod) -> None:
        before = host_links()
        pod.end()
        with pytest.raises(DeviceError):
            bench.attach(movable, pod.netns)
        assert host_links() == before

    def test_a_path_that_leads_to_another_namespace_is_not_followed(
        self, bench: Bench, movable: Record, pod: Pod
    ) -> None:
        before = host_links()
        with self.new_pod() as other:
            stale = replace(pod.netns, path=other.netns.path)  # the identity of one namespace, and the path of another
            with pytest.raises(DeviceError):
                bench.attach(movable, stale)
            assert host_links() == before

            attached = bench.attach(movable, other.netns)
            # For hardware that is still in some namespace, the right answer is to try again later.
            with contextlib.suppress(*_not_back_yet(movable)):
                bench.detach(attached, stale)
            with other.entered():
                assert attached.attached is not None
                assert attached.attached.interface in host_links()


def _not_back_yet(record: Record) -> tuple[type[Exception], ...]:
    """Return the errors that a detach may raise while hardware has not yet returned to the host."""
    return (DeviceError,) if record.allocation.device.effective_link_source is LinkSource.HOST else ()


def _detach_when_back(bench: Bench, record: Record) -> Record:
    """Retry as the agent does: the kernel returns hardware some time after its namespace has ended."""
    deadline = time.monotonic() + _GONE_SECONDS
    while time.monotonic() < deadline:
        with contextlib.suppress(*_not_back_yet(record)):
            return bench.detach(record, None)
        time.sleep(_AGAIN_SECONDS)
    return bench.detach(record, None)
