"""Contract tests for the life cycle that all devices share, with or without a link: verification and repair.

A device's *target* is what an attach acts on: a link that is moved (``Link``), an interface that the pod already has
(``InPlace``), or nothing. *Drift* is a setting of a device that has changed behind the manager's back.

A *record* is what the ledger stores about a device, and ``bench`` calls the manager's hooks as the agent does. A
plugin's author overrides the ``simulate_*`` and ``observe_device`` methods, and a test that lacks one is skipped.
"""

from dataclasses import dataclass, replace
from pathlib import Path

import pytest

from dragoman_hookspecs import InPlace, Link, Record, Recovery, Verified
from dragoman_kit.netlink import Netlink
from dragoman_testkit.bench import Bench, allocate, host_links
from dragoman_testkit.contract._observed import assert_described, is_created_in_pod, recovered
from dragoman_testkit.contract.base import ContractBase, target
from dragoman_testkit.netns import Pod

# The function `host_links` returns a tuple of values for each link. These are the positions of some.
_INDEX = 0
_MAC = 2
_GROUP = 9
_KIT_GROUPS = 2_000_000
"""``dragoman_kit`` puts a link in a pod into the group with this number plus the link's index."""


# The helpers are functions, because a new method could collide with a method of a user's subclass.
class LifeCycle(ContractBase):
    """Tests that a manager reports the hardware's real state, and that each pod finds a device in the same state."""

    def test_verification_finds_nothing_and_changes_nothing_while_the_device_is_as_claimed(
        self, bench: Bench, prepared: Record, pod: Pod, tmp_path: Path
    ) -> None:
        if not bench.has("verify_devices"):
            pytest.skip("the manager has no verify_devices")
        assert bench.verify() == []
        _assert_clean(self, bench, prepared, pod)

        record = _attach_if_needed(bench, prepared, pod)
        _assert_clean(self, bench, record, pod)

        restarted = self.start_manager(tmp_path)
        record = _repair(restarted, record)
        _assert_clean(self, restarted, record, pod)
        restarted.free(_end_pod(restarted, record, pod))

    def test_container_edits_and_metadata_describe_the_hardware(self, bench: Bench, prepared: Record, pod: Pod) -> None:
        _require(self, "observe_device")
        record = _attach_if_needed(bench, prepared, pod)
        assert_described(bench, record, self.observe_device(record, pod))
        bench.free(_end_pod(bench, record, pod))

    def test_after_a_reboot_the_device_is_recovered_and_described_as_it_is_now(
        self, prepared: Record, pod: Pod, tmp_path: Path
    ) -> None:
        _require(self, "simulate_reboot")
        self.simulate_reboot(prepared)

        restarted = self.start_manager(tmp_path)
        stale = _verify(self, restarted, prepared, pod)
        record = _repair(restarted, prepared)
        # A device without a target has no attach that would fail, so only verification can notice its stale record.
        if target(record) is None and record.prepared != prepared.prepared:
            assert stale.lost or stale.drift, "verify_devices must report a record that recovery has to change"
        assert restarted.recover(record)[0].outcome is Recovery.INTACT
        use_and_free(self, restarted, record, pod)

    def test_a_device_that_is_lost_under_its_pod_is_reported_and_repaired(
        self, bench: Bench, prepared: Record, pod: Pod
    ) -> None:
        _require(self, "simulate_loss")
        record = _attach_if_needed(bench, prepared, pod)
        self.simulate_loss(record, pod)
        # The agent itself notices a link that has left its pod. The manager has to report any other loss.
        link_has_left = isinstance(target(record), Link) and not _link(record, pod)
        if not link_has_left:
            assert _verify(self, bench, record, pod).lost, "verify_devices must report the loss"

        record = _detach_if_needed(bench, record)
        use_and_free(self, bench, _repair(bench, record), pod)

    def test_a_host_side_setting_that_changed_is_reported_and_written_again_in_place(
        self, bench: Bench, prepared: Record, pod: Pod
    ) -> None:
        _require(self, "simulate_drift")
        record = _attach_if_needed(bench, prepared, pod)
        before = _state(self, pod)

        self.simulate_drift(record)
        verified = _verify(self, bench, record, pod)
        assert verified.drift, "verify_devices must report the setting"
        assert not verified.lost, "a device is not taken from its pod for a setting that can be written live"

        record = _repair(bench, record)
        assert _state(self, pod) == before
        _assert_working(self, bench, record, pod)
        bench.free(_end_pod(bench, record, pod))

    def test_verification_reports_each_record_in_order(self, bench: Bench) -> None:
        _require(self, "simulate_drift")
        first, second = self.two(bench)
        self.simulate_drift(first)
        assert [bool(verified.drift) for verified in bench.verify(second, first)] == [False, True]
        for record in (first, second):
            bench.free(record)

    def test_what_a_pod_does_to_its_device_is_neither_reported_nor_undone(
        self, bench: Bench, prepared: Record, pod: Pod
    ) -> None:
        _require(self, "simulate_workload")
        record = _attach_if_needed(bench, prepared, pod)
        self.simulate_workload(record, pod)
        # Only the link's new MTU is reported, and that is no loss or drift.
        verified = _verify(self, bench, record, pod)
        assert (verified.lost, verified.drift) == ("", ())
        assert {problem.reason for problem in verified.problems} <= {"MtuLowered"}
        if verified.attached and record.attached:
            assert replace(verified.attached, mtu=record.attached.mtu) == record.attached
        before = _state(self, pod)
        record = _repair(bench, record)
        assert _state(self, pod) == before
        bench.free(_end_pod(bench, record, pod))

    def test_the_next_pod_and_the_host_find_the_device_as_the_first_pod_did(self, bench: Bench) -> None:
        _require(self, "simulate_workload")
        before = self.host_state()
        allocation = allocate(bench.scan().devices[0], self.parameters())
        record, first = _run_pod(self, bench, bench.prepare(allocation))
        # No hook runs between the pods of a claim whose device has no target.
        if target(record) is not None:
            record, second = _run_pod(self, bench, record)
            assert second == first, "the claim's next pod"
        bench.free(record)
        assert self.host_state() == before

        record, other = _run_pod(self, bench, bench.prepare(allocation))
        assert replace(other, mac=first.mac) == first, "the next claim's pod"  # Each claim may get another MAC.
        bench.free(record)
        assert self.host_state() == before


@dataclass(frozen=True, slots=True, kw_only=True)
class _PodView:
    """How a pod found its device, and whether it could change the MAC. A manager may choose a MAC for each claim."""

    link: tuple[object, ...]
    """The link's values in ``host_links`` that follow its index, kind and MAC. Empty for a device without a link."""
    mac: object
    """None if the device has no link, or if the link is created anew in each pod."""
    settings: object
    """What the suite's ``observe_device`` has reported."""
    changed_mac: bool


def _run_pod(suite: ContractBase, bench: Bench, record: Record) -> tuple[Record, _PodView]:
    """Let a new pod use and change the device. Return the record afterwards, and how the pod found the device."""
    with suite.new_pod() as pod:
        record = _attach_if_needed(bench, record, pod)
        link_before = _link(record, pod)
        settings = suite.observe_device(record, pod).settings
        suite.simulate_workload(record, pod)

        # Find the link by its index, because the workload may have renamed it.
        links_by_index = {link[_INDEX]: link for link in _pod_links(pod).values()}
        link_after = links_by_index.get(link_before[_INDEX], link_before) if link_before else link_before

        view = _PodView(
            link=_without_kit_group(link_before)[_MAC + 1 :],
            mac=link_before[_MAC] if link_before and not is_created_in_pod(record) else None,
            settings=settings,
            changed_mac=bool(link_before) and link_after[_MAC] != link_before[_MAC],
        )
        return _end_pod(bench, record, pod), view


def _without_kit_group(link: tuple[object, ...]) -> tuple[object, ...]:
    """Clear the group that the kit derives from a link's index, because a recreated link has another index."""
    index = link[_INDEX] if link else None
    if isinstance(index, int) and link[_GROUP] == _KIT_GROUPS + index:
        return (*link[:_GROUP], 0, *link[_GROUP + 1 :])
    return link


def use_and_free(suite: ContractBase, bench: Bench, record: Record, pod: Pod) -> None:
    """Take a prepared device through the rest of its life, with every hook that the agent calls on the way."""
    record = _attach_if_needed(bench, record, pod)
    _assert_working(suite, bench, record, pod)
    bench.free(_end_pod(bench, record, pod))


def _require(suite: ContractBase, method: str) -> None:
    """Skip the test unless the suite overrides the method."""
    if getattr(type(suite), method) is getattr(ContractBase, method):
        pytest.skip(f"override {method}")


def _attach_if_needed(bench: Bench, record: Record, pod: Pod) -> Record:
    """Attach the device if it has a target."""
    wanted = target(record)
    if isinstance(wanted, InPlace) and wanted.name and wanted.name not in _pod_links(pod):
        pytest.skip(f"the pod has no {wanted.name}: override prepare_pod")
    return record if wanted is None else bench.attach(record, pod.netns)


def _detach_if_needed(bench: Bench, record: Record) -> Record:
    return bench.detach(record, record.netns) if record.attached else record


def _end_pod(bench: Bench, record: Record, pod: Pod) -> Record:
    """Detach the device. For an ``InPlace`` device, also delete the pod's own interface, as CNI does at a pod's end.

    Some devices lend a NIC's queue to that interface, and get the queue back only when the interface is gone.
    """
    wanted = target(record)
    record = _detach_if_needed(bench, record)
    if isinstance(wanted, InPlace) and wanted.name:
        with pod.entered(), Netlink() as netlink:
            link = netlink.link(wanted.name)
            if link and link.kind:  # Only a virtual link has a kind, and can be deleted.
                netlink.delete_link(link.index)
    return record


def _repair(bench: Bench, record: Record) -> Record:
    """Recover the device, which must succeed, and return its record afterwards."""
    (answer,) = bench.recover(record)
    assert answer.outcome is not Recovery.LOST, f"recover_devices did not repair the device: {answer.message}"
    with recovered(bench, record, answer) as repaired:
        return repaired


def _verify(suite: ContractBase, bench: Bench, record: Record, pod: Pod) -> Verified:
    """Return the result of ``verify_devices``, and assert that the hook has changed nothing."""
    if not bench.has("verify_devices"):
        return Verified()
    before = _state(suite, pod)
    (verified,) = bench.verify(record)
    assert _state(suite, pod) == before, "verify_devices must change nothing"
    return verified


def _assert_clean(suite: ContractBase, bench: Bench, record: Record, pod: Pod) -> None:
    """Assert that verification finds nothing. The manager may return the record's own ``attached`` with that."""
    verified = _verify(suite, bench, record, pod)
    if verified.attached and record.attached and not record.attached.mtu:
        # The kit adds the link's MTU if the manager's own attach has not.
        verified = replace(verified, attached=replace(verified.attached, mtu=record.attached.mtu))
    assert verified in (Verified(), Verified(attached=record.attached))


def _assert_working(suite: ContractBase, bench: Bench, record: Record, pod: Pod) -> None:
    _assert_clean(suite, bench, record, pod)
    assert_described(bench, record, suite.observe_device(record, pod))


def _state(suite: ContractBase, pod: Pod) -> tuple[object, object]:
    return suite.host_state(), _pod_links(pod)


def _pod_links(pod: Pod) -> dict[str, tuple[object, ...]]:
    with pod.entered():
        return dict(host_links())


def _link(record: Record, pod: Pod) -> tuple[object, ...]:
    """Return the values of the link that was moved into the pod; nothing if there is none."""
    if record.attached is None or not isinstance(target(record), Link):
        return ()
    return _pod_links(pod).get(record.attached.interface, ())
