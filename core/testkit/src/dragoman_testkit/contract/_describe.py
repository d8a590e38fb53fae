"""Contract tests for metadata, container edits and watches."""

import threading
from collections.abc import Callable
from pathlib import Path
from typing import Any

import pytest

from dragoman_hookspecs import ContainerEdits, Metadata, Record, WatchDevices, WatchHealth
from dragoman_testkit.bench import Bench, context, host_links
from dragoman_testkit.contract.base import ContractBase
from dragoman_testkit.contract.variations import variations

_TRIES, _HEAD_START = 5, 0.1
"""How often a watch is tested, and the seconds that it runs before it is stopped."""


class DescribeTests(ContractBase):
    """Tests that metadata and container edits are repeatable, and that watches stop in time.

    To *describe* a device is to call ``device_metadata`` or ``container_edits``. ``bench`` calls the manager's hooks as
    the agent does, and ``prepared`` is the ledger row of a prepared device.
    """

    @pytest.mark.parametrize("hook", ["device_metadata", "container_edits"])
    def test_describing_repeats_and_changes_nothing(self, bench: Bench, prepared: Record, hook: str) -> None:
        if not bench.has(hook):
            pytest.skip(f"the manager has no {hook}")
        before = host_links()
        first = bench.describe(hook, prepared)
        assert isinstance(first, Metadata if hook == "device_metadata" else ContainerEdits)
        assert bench.describe(hook, prepared) == first
        assert host_links() == before

    @pytest.mark.parametrize("hook", ["device_metadata", "container_edits"])
    def test_describing_reads_the_record_and_not_the_settings(
        self, bench: Bench, prepared: Record, tmp_path: Path, hook: str
    ) -> None:
        if not bench.has(hook):
            pytest.skip(f"the manager has no {hook}")
        expected = bench.describe(hook, prepared)

        # These managers are not started, because with invented settings ``start`` could reconfigure the hardware.
        def create(settings: object) -> Bench:
            return Bench(self.descriptor.create(context(tmp_path, self.host_paths()), settings), self.limit)

        def described(other: Bench) -> object:
            try:
                return other.describe(hook, prepared)
            except Exception as error:  # noqa: BLE001 - shown by the assertion
                return error

        if described(create(self.settings())) != expected:
            pytest.skip(f"{hook} works only after start")

        for settings in variations(self.settings()):
            try:
                other = create(settings)
            except Exception:  # noqa: BLE001, S112 - a manager may reject invented settings in any way
                continue
            assert described(other) == expected, f"{hook} of a prepared device changes with the settings {settings}"

    @pytest.mark.parametrize("hook", ["watch_devices", "watch_health"])
    def test_a_watch_ends_within_a_second_of_being_told(self, bench: Bench, hook: str) -> None:
        if not bench.has(hook):
            pytest.skip(f"the manager has no {hook}")
        # The best of several tries, because a busy machine may delay a thread for more than a second.
        assert any(self.ends_within_a_second(getattr(bench.manager, hook), hook) for _ in range(_TRIES))

    def ends_within_a_second(self, watch: Callable[[Any], None], hook: str) -> bool:
        """Start a watch, stop it, and return whether it ended within a second. Fails if it never returns."""
        stopped = threading.Event()
        request: WatchDevices | WatchHealth
        if hook == "watch_devices":
            request = WatchDevices(changed=stopped.set, stopped=stopped)
        else:
            request = WatchHealth(report=lambda _: None, stopped=stopped)

        thread = threading.Thread(target=watch, args=(request,), daemon=True)
        thread.start()
        thread.join(_HEAD_START)
        stopped.set()
        thread.join(1)
        in_time = not thread.is_alive()

        thread.join(self.limit)
        assert not thread.is_alive(), f"{hook} does not return"
        return in_time
