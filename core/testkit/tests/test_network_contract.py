"""The contract tests for Networks pass with ``EntryManager``, and find what a manager of its own can forget."""

from dataclasses import replace

import pytest

from dragoman_hookspecs import COMMON_PARAMETERS, LINK_PARAMETERS, DeviceManager, Inventory
from dragoman_kit.managers import Entry, EntryManager, EntrySettings
from dragoman_testkit.contract._networks import NetworkTests

pytestmark = pytest.mark.kernel


class Pairs(EntryManager[Entry]):
    type = "pair"

    def make_link(self, netlink, name, allocation):
        netlink.add_link(name, "veth")


class WithoutAttribute(Pairs):
    def inventory(self):
        return Inventory(devices=tuple(map(self.device, self.settings.entries)))


class WithOneName(Pairs):
    def devices(self, entry):
        return [replace(self.device(entry), name="pair")]


PLUGIN = DeviceManager(
    type="pair",
    settings_key="pair",
    settings=EntrySettings,
    entry_list="entries",
    create=Pairs,
    applies=LINK_PARAMETERS,
)


class TestWithoutParent(NetworkTests):
    descriptor = PLUGIN

    def settings(self):
        return EntrySettings(entries=(Entry(name="own"),))

    @pytest.mark.usefixtures("bench")
    def test_mistakes_are_found(self, network_entry, tmp_path):
        self.descriptor = replace(PLUGIN, create=WithoutAttribute)
        with pytest.raises(AssertionError, match="attribute entry"):
            self.test_a_network_gets_a_link_from_a_device_that_names_its_entry(network_entry, tmp_path)

        self.descriptor = replace(PLUGIN, create=WithOneName)
        with pytest.raises(AssertionError, match="name it after its entry"):
            self.test_two_versions_of_a_network_have_different_devices(network_entry, tmp_path)

        self.descriptor = replace(PLUGIN, applies=COMMON_PARAMETERS)
        with pytest.raises(AssertionError, match="applies=LINK_PARAMETERS"):
            self.test_the_parameters_of_a_network_apply()
