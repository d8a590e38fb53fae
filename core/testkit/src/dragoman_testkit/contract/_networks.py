"""Contract tests for a manager whose descriptor has ``entry_list``, and so serves Networks."""

from dataclasses import replace
from pathlib import Path
from typing import Any

import pytest

from dragoman_hookspecs import Device, InvalidConfig, JsonObject, LinkSource
from dragoman_kit import entries, entry_lists, generated, schema
from dragoman_testkit.bench import Bench, allocate
from dragoman_testkit.contract.base import ContractBase

_PARAMETERS = frozenset({"podIfName", "addresses", "addressFrom", "routes", "keepClusterRoutes"})
"""Those of a Network that has ranges."""
_OLD, _NEW = (generated.label(f"network-{'n' * 63}", version, shown=1) for version in ("old", "new"))
"""The names of the entries of two versions of one Network. They are as long as they can be, and differ at the end."""


class NetworkTests(ContractBase):
    """Tests that give the manager the first entry of ``settings`` as a Network would: renamed, and nothing else."""

    @pytest.fixture
    def network_entry(self) -> JsonObject:
        """That entry as JSON."""
        key = self.descriptor.entry_list
        if not key:
            pytest.skip("the descriptor has no entry_list, so the manager serves no Network by its type alone")
        error = entry_lists.error(self.descriptor, key)
        assert error is None, f"the manager cannot serve a Network: {error}"

        items = schema.encode(self.settings()).get(key)
        assert items, f"the settings of this test need an item in {key}"
        keys = schema.keys(entry_lists.entry_class(self.descriptor, key))
        return {**items[0], "name": _NEW} | ({"optional": True} if "optional" in keys else {})

    def __start_with(self, folder: Path, *items: JsonObject) -> Bench:
        settings: Any = schema.decode(self.descriptor.settings, {self.descriptor.entry_list: list(items)})
        bench = Bench.of(self.descriptor, settings, folder, self.limit, host=self.host_paths())
        return replace(bench, sibling_requests=self.sibling_requests)

    @pytest.mark.usefixtures("network_entry")
    def test_the_parameters_of_a_network_apply(self) -> None:
        missing = sorted(_PARAMETERS - self.descriptor.applies)
        assert not missing, f"a Network sets {missing}; give the descriptor applies=LINK_PARAMETERS"

    @pytest.mark.usefixtures("network_entry", "bench")
    def test_the_manager_starts_before_there_is_a_network(self, tmp_path: Path) -> None:
        assert not list(filter(_entry_of, self.__start_with(tmp_path).scan().devices))

    @pytest.mark.usefixtures("bench")
    def test_a_network_gets_a_link_from_a_device_that_names_its_entry(
        self, network_entry: JsonObject, tmp_path: Path
    ) -> None:
        bench = self.__start_with(tmp_path, network_entry)
        devices = [device for device in bench.scan().devices if _entry_of(device) == _NEW]

        assert devices, f"no device has the attribute {entries.ATTRIBUTE} with the name of its entry"
        assert all(device.effective_link_source is not LinkSource.NONE for device in devices), "a Network needs links"
        bench.free(bench.prepare(allocate(devices[0], self.parameters())))

    @pytest.mark.usefixtures("bench")
    def test_two_versions_of_a_network_have_different_devices(self, network_entry: JsonObject, tmp_path: Path) -> None:
        """After an edit, the old entry stays for as long as pods use it."""
        try:
            bench = self.__start_with(tmp_path, network_entry | {"name": _OLD}, network_entry)
        except InvalidConfig as error:
            pytest.skip(f"the settings refuse two entries that differ only in name: {error}")
        names = [device.name for device in bench.scan().devices]

        assert len(set(names)) == len(names), "two entries yield the same device; name it after its entry"

    @pytest.mark.usefixtures("bench")
    def test_a_node_without_the_parent_offers_the_other_networks(
        self, network_entry: JsonObject, tmp_path: Path
    ) -> None:
        if not network_entry.get("parentIfName"):
            pytest.skip("the entry has no parent")
        try:
            bench = self.__start_with(
                tmp_path, network_entry | {"name": _OLD, "parentIfName": "absent0"}, network_entry
            )
        except InvalidConfig as error:
            pytest.skip(f"the settings refuse two entries that differ only in name and parent: {error}")
        devices = bench.scan().devices

        assert _NEW in map(_entry_of, devices)
        for device in devices:
            is_withheld = device.unhealthy or "absent0" in device.depends_on
            assert is_withheld or _entry_of(device) != _OLD, "leave out a device without its parent, or set depends_on"


def _entry_of(device: Device) -> object:
    return device.attributes.get(entries.ATTRIBUTE)
