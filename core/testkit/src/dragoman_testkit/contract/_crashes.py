"""Contract tests that crash a manager's hook after each change that it makes to the kernel.

Only changes made with ``dragoman_kit``, the library for plugins, or by writing to sysctls and sysfs are noticed.
"""

import itertools
from dataclasses import replace
from pathlib import Path

import pytest

from dragoman_hookspecs import AttachDevice, LinkSource, Record, Recovery
from dragoman_testkit.bench import Bench, allocate, host_links
from dragoman_testkit.contract._observed import is_created_in_pod, link_names
from dragoman_testkit.contract.base import ContractBase, without_index
from dragoman_testkit.crashes import crash_after


class CrashTests(ContractBase):
    """Tests that the agent's next run undoes or finishes interrupted work.

    Each test crashes a hook after 0, 1, 2 and more changes, until the hook completes. A new manager object then stands
    for the restarted agent. Its first recovery has ``complete=True``: it gets all records, so it may remove leftovers.

    The fixture ``movable`` is a prepared device whose link is moved into the pod. Other managers skip those tests.
    """

    @pytest.mark.parametrize("rest", ["undone", "finished"])
    def test_a_setup_that_died_leaves_nothing_behind_once_it_is(self, bench: Bench, tmp_path: Path, rest: str) -> None:
        """After the crash the device is freed: at once (``undone``), or after a second setup (``finished``)."""
        before = self.host_state()
        allocation = allocate(bench.scan().devices[0], self.parameters())
        plan = bench.plan(allocation)
        for changes in itertools.count():
            crashed = crash_after(changes, bench.setup, allocation, plan)
            restarted = self.start_manager(tmp_path)
            if rest == "finished":
                record = Record(allocation=allocation, plan=plan, prepared=restarted.setup(allocation, plan))
                assert restarted.recover(record, complete=True)[0].outcome is Recovery.INTACT
            restarted.free(Record(allocation=allocation, plan=plan))
            assert self.host_state() == before, f"crashed after {changes} changes"
            if not crashed:
                return

    def test_a_free_that_died_is_finished_by_the_next_one(self, bench: Bench, tmp_path: Path) -> None:
        before = self.host_state()
        allocation = allocate(bench.scan().devices[0], self.parameters())
        for changes in itertools.count():
            record = bench.prepare(allocation)
            crashed = crash_after(changes, bench.free, record)
            self.start_manager(tmp_path).free(record)
            assert self.host_state() == before, f"crashed after {changes} changes"
            if not crashed:
                return

    def test_a_recovery_that_died_is_finished_by_the_next_one(
        self, bench: Bench, movable: Record, tmp_path: Path
    ) -> None:
        record = movable
        for changes in itertools.count():
            self.lose_link(record)
            crashed = crash_after(changes, bench.recover, record)

            restarted = self.start_manager(tmp_path)
            (answer,) = restarted.recover(record, complete=True)
            # A link that the manager did not create, such as a NIC, cannot be recreated. Its recovery need not succeed.
            if record.allocation.device.effective_link_source is LinkSource.HOST:
                return
            assert answer.outcome is not Recovery.LOST, f"crashed after {changes} changes: {answer.message}"
            record = replace(record, prepared=answer.prepared or record.prepared)
            assert restarted.recover(record)[0].outcome is Recovery.INTACT
            if not crashed:
                return

    def test_an_attach_that_died_is_undone_by_detaching(self, bench: Bench, movable: Record, tmp_path: Path) -> None:
        before, record = without_index(host_links()), movable
        for changes in itertools.count():
            with self.new_pod() as pod:
                inside, siblings = link_names(pod), bench.sibling_records(record.allocation, pod.netns)
                partial = replace(bench.remember(record), netns=pod.netns, siblings=siblings)
                request = AttachDevice(record=partial, netns=pod.netns, pod_name="app")
                crashed = crash_after(changes, bench.call, "attach_device", request)

                restarted = self.start_manager(tmp_path)
                # The crash may have left the link in the pod, and the manager must not call it lost for that.
                assert restarted.recover(partial, complete=True)[0].outcome is Recovery.INTACT, (
                    "it may be inside the pod"
                )
                record = restarted.detach(partial, pod.netns)
                assert without_index(host_links()) == before, f"crashed after {changes} changes"
                assert not is_created_in_pod(record) or link_names(pod) == inside, f"crashed after {changes} changes"
            if not crashed:
                return

    def test_a_detach_that_died_is_finished_by_the_next_one(
        self, bench: Bench, movable: Record, tmp_path: Path
    ) -> None:
        before, record = without_index(host_links()), movable
        for changes in itertools.count():
            with self.new_pod() as pod:
                inside, attached = link_names(pod), bench.attach(record, pod.netns)
                crashed = crash_after(changes, bench.detach, attached, pod.netns)
                record = self.start_manager(tmp_path).detach(attached, pod.netns)
                assert without_index(host_links()) == before, f"crashed after {changes} changes"
                assert not is_created_in_pod(record) or link_names(pod) == inside, f"crashed after {changes} changes"
            if not crashed:
                return
