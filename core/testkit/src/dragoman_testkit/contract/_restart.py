"""Contract tests for recovery after a restart."""

from pathlib import Path

import pytest

from dragoman_hookspecs import ApplySettings, Link, LinkMissing, Record, Recovery, Start
from dragoman_kit.netlink import Netlink
from dragoman_testkit.bench import Bench, host_links
from dragoman_testkit.contract._life_cycle import use_and_free
from dragoman_testkit.contract._observed import describe, recovered
from dragoman_testkit.contract.base import FOREIGN_MAC, ContractBase, target, without_index
from dragoman_testkit.netns import Pod


class RestartTests(ContractBase):
    """Tests that devices survive a restart of the agent.

    A *life* is one run of the agent. ``bench`` calls the manager's hooks in the first, and ``start_manager`` returns a
    bench for the next. The fixture ``prepared`` is the ledger row of a prepared device, and ``movable`` the same if the
    device is a link. ``complete=True`` tells a recovery that it gets all records, so that it may remove leftovers.
    """

    def test_a_prepared_device_is_intact_for_the_next_life_of_the_agent(
        self, bench: Bench, prepared: Record, tmp_path: Path
    ) -> None:
        before = host_links()
        restarted = self.start_manager(tmp_path)
        (answer,) = restarted.recover(prepared, complete=True)
        assert answer.outcome is Recovery.INTACT
        assert host_links() == before
        restarted.free(prepared)

    def test_an_attached_device_is_intact_for_the_next_life_and_comes_back(
        self, bench: Bench, movable: Record, pod: Pod, tmp_path: Path
    ) -> None:
        before = host_links()
        attached = bench.attach(movable, pod.netns)
        restarted = self.start_manager(tmp_path)
        assert restarted.recover(attached, complete=True)[0].outcome is Recovery.INTACT
        restarted.detach(attached, pod.netns)
        assert without_index(host_links()) == without_index(before)

    def test_what_one_life_prepared_the_next_one_attaches(
        self, bench: Bench, movable: Record, pod: Pod, tmp_path: Path
    ) -> None:
        before = host_links()
        restarted = self.start_manager(tmp_path)
        restarted.detach(restarted.attach(movable, pod.netns), pod.netns)
        assert without_index(host_links()) == without_index(before)

    def test_a_device_whose_link_was_lost_is_restored_or_called_lost_with_a_reason(
        self, bench: Bench, movable: Record, pod: Pod, tmp_path: Path
    ) -> None:
        before, _ = describe(bench, movable)  # the container edits
        self.lose_link(movable)
        with pytest.raises(LinkMissing):
            bench.attach(movable, pod.netns)

        restarted = self.start_manager(tmp_path)
        (answer,) = restarted.recover(movable)
        if answer.outcome is Recovery.LOST:
            assert answer.message
            return
        assert answer.outcome is Recovery.RESTORED
        assert answer.prepared, "a restored device needs its new state"

        with recovered(restarted, movable, answer) as restored:
            assert self.start_manager(tmp_path).recover(restored)[0].outcome is Recovery.INTACT
            after, _ = describe(restarted, restored)
            # Only the counts, because names and numbers may change with the link.
            assert len(after.device_nodes) >= len(before.device_nodes), "the restored device lacks a device node"
            assert len(after.mounts) >= len(before.mounts), "the restored device lacks a mount"
            assert len(after.env) >= len(before.env), "the restored device lacks a variable"
            use_and_free(self, restarted, restored, pod)

    def test_recovering_without_records_leaves_foreign_links_and_those_of_other_records(
        self, bench: Bench, prepared: Record, tmp_path: Path
    ) -> None:
        before = host_links()
        assert self.start_manager(tmp_path).recover() == []
        assert host_links() == before, "only a complete list of records may prune"
        assert self.start_manager(tmp_path).recover(prepared, complete=True)[0].outcome is Recovery.INTACT

        with Netlink() as netlink:
            netlink.add_link("foreign0", "ifb", address=FOREIGN_MAC)
        foreign = host_links()["foreign0"]
        self.start_manager(tmp_path).recover(complete=True)
        assert host_links()["foreign0"] == foreign

    def test_each_record_has_its_answer_in_order(self, bench: Bench, tmp_path: Path) -> None:
        first, second = self.two(bench)
        if not isinstance(target(second), Link):
            pytest.skip("no link of this manager is moved into a pod")
        self.lose_link(second)
        lost, intact = (answer.outcome for answer in self.start_manager(tmp_path).recover(second, first))
        assert lost is not Recovery.INTACT
        assert intact is Recovery.INTACT

    def test_stopping_and_starting_leave_alone_what_is_prepared(self, bench: Bench, prepared: Record) -> None:
        before = host_links()
        for hook in ("stop", "start", "stop", "start"):
            if bench.has(hook):
                bench.call(hook, Start(records=[prepared]))
            assert before.items() <= host_links().items()
        assert bench.recover(prepared)[0].outcome is Recovery.INTACT

    def test_the_same_settings_again_change_nothing(self, bench: Bench, prepared: Record) -> None:
        if not bench.has("apply_settings"):
            pytest.skip("the manager has no apply_settings")
        before, devices = host_links(), bench.scan()
        bench.call("apply_settings", ApplySettings(old=self.settings(), new=self.settings(), records=[prepared]))
        assert host_links() == before
        assert bench.scan() == devices
        assert bench.recover(prepared)[0].outcome is Recovery.INTACT
