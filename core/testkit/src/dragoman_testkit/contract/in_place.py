"""Contract tests for ``InPlace`` devices, which use an interface that the pod already has instead of moving one in."""

# ruff: noqa: D102 - a test's name says what it shows

from dataclasses import replace
from pathlib import Path

import pytest

from dragoman_hookspecs import DeviceError, InPlace, Record, Recovery
from dragoman_testkit.bench import Bench, host_links
from dragoman_testkit.contract.base import ContractBase, target
from dragoman_testkit.netns import Pod


class InPlaceDevices(ContractBase):
    """Tests attach and detach of ``InPlace`` targets. ``prepare_pod`` must create the interface.

    ``bench`` calls the manager's hooks as the agent does, and ``start_manager`` returns a new one, as after a restart.
    ``host_links()`` returns the links of the current namespace, which may be a pod's.
    """

    @pytest.fixture
    def in_place(self, prepared: Record, pod: Pod) -> Record:
        """The first device, prepared, if it is used in place."""
        wanted = target(prepared)
        if not isinstance(wanted, InPlace):
            pytest.skip("no device of this manager is used in place")
        with pod.entered():
            if wanted.name and wanted.name not in host_links():
                pytest.skip(f"the pod has no {wanted.name}: override prepare_pod")
        return prepared

    def test_the_interface_stays_in_the_pod(self, bench: Bench, in_place: Record, pod: Pod) -> None:
        with pod.entered():
            before = set(host_links())
        record = bench.attach(in_place, pod.netns)
        assert record.attached is not None
        assert InPlace(name=record.attached.interface) == target(in_place)
        for _ in range(2):
            bench.detach(record, pod.netns)
        with pod.entered():
            assert set(host_links()) == before

    def test_an_in_place_device_is_intact_after_a_restart(
        self, bench: Bench, in_place: Record, pod: Pod, tmp_path: Path
    ) -> None:
        record = bench.attach(in_place, pod.netns)
        before = self.host_state()
        assert self.start_manager(tmp_path).recover(record, complete=True)[0].outcome is Recovery.INTACT
        assert self.host_state() == before

    def test_an_unrecorded_in_place_attach_can_be_repeated(
        self, bench: Bench, in_place: Record, pod: Pod, tmp_path: Path
    ) -> None:
        bench.attach(in_place, pod.netns)  # The result is dropped, as if the agent had crashed before storing it.
        before = self.host_state()
        restarted = self.start_manager(tmp_path)
        detached = restarted.detach(in_place, pod.netns)
        restarted.attach(detached, pod.netns)
        assert self.host_state() == before

    def test_an_in_place_device_is_not_attached_through_a_stale_path(
        self, bench: Bench, in_place: Record, pod: Pod
    ) -> None:
        with self.new_pod() as other, pytest.raises(DeviceError):
            bench.attach(in_place, replace(pod.netns, path=other.netns.path))
