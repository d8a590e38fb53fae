"""``config check`` judges parameters only by the managers that the selectors can match, however they are spelt."""

import pytest
import yaml

import dragoman_bond
import dragoman_macvlan
import dragoman_sriov
from dragoman.settings.installed import Installed
from dragoman_check._check import files
from dragoman_testkit import objects
from tests.objects import selectors

INSTALLED = Installed([dragoman_bond.plugin, dragoman_macvlan.plugin, dragoman_sriov.plugin])
NIC = f'device.attributes["{objects.DRIVER}"]'
spellings = pytest.mark.parametrize("spelling", range(len(selectors.spellings("", ""))))


@pytest.fixture
def check(tmp_path):
    def run(*manifests):
        (tmp_path / "app.yaml").write_text(yaml.safe_dump_all(manifests))
        return files.check_paths([tmp_path], INSTALLED, None)

    return run


def class_of(manager, spelling=0, parameters=None):
    return objects.device_class(manager, selectors.spellings("deviceManager", manager)[spelling], parameters)


def template(parameters, *classes):
    requests = [objects.request(name, name) for name in classes]
    return objects.template("a", objects.devices(requests, [objects.config(parameters)]))


@spellings
def test_the_parameter_of_another_manager_is_refused(check, spelling):
    (fault,) = check(class_of("macvlan", spelling), template({"maxTxRate": 100}, "macvlan")).faults
    assert "maxTxRate: does not apply to a macvlan device" in str(fault)


@spellings
def test_a_misspelt_manager_is_found(check, spelling):
    (fault,) = check(class_of("macvlna", spelling)).faults
    assert "did you mean macvlan?" in fault.message


@spellings
def test_the_parameters_of_a_missing_manager_are_not_checked(check, spelling):
    of_class = {"baudRate": 9600, "locked": ["baudRate"]}
    results = check(class_of("serial", spelling, of_class), template({"lacpRate": 7}, "serial"))
    assert (results.faults, results.warnings) == ([], [])
    assert "baudRate is not checked: the device manager serial is not installed here" in results.notes[0]


def test_common_parameters_are_checked_for_a_missing_manager(check):
    (fault,) = check(class_of("serial", parameters={"baudRate": 9600, "mtu": "large"})).faults
    assert fault.path.endswith(".mtu")


def test_an_entry_for_all_requests_may_be_meant_for_the_missing_manager(check):
    assert check(class_of("serial"), class_of("macvlan"), template({"baudRate": 1}, "serial", "macvlan")).faults == []


@pytest.mark.parametrize(("classes", "is_open"), [([class_of("macvlan")], False), ([], True)])
def test_no_parameter_of_an_unselected_manager_is_suggested(check, classes, is_open):
    (fault,) = check(*classes, template({"baudRate": 9600}, "macvlan")).faults
    assert ("lacpRate" in fault.message, "not installed here" in fault.message) == (False, is_open)


def test_a_class_alone_is_warned_of_a_key_that_its_manager_does_not_take(check):
    (warning,) = check(class_of("macvlan", parameters={"maxTxRate": 100})).warnings
    assert "maxTxRate: does not apply to a macvlan device" in warning


@pytest.mark.parametrize(("of_pool", "faults"), [({}, 1), ({"parentIfName": {"value": "eth1"}}, 0)])
def test_an_attribute_rules_out_the_managers_without_it_unless_a_pool_adds_it(check, tmp_path, of_pool, faults):
    pools = [{"name": "all", "filter": {}, "attributes": of_pool}]
    (tmp_path / "config.yaml").write_text(yaml.safe_dump({"pools": pools, "deviceManagerConfigs": {}}))
    lan = objects.device_class("lan", f'{NIC}.parentIfName == "eth1"')
    assert len(check(lan, template({"maxTxRate": 100}, "lan")).faults) == faults
