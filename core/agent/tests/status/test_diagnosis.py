"""Settings sections of plugins that are installed but were not imported."""

import pytest

from dragoman.plugins import PluginState, PluginStatus
from dragoman.settings import Settings
from dragoman.status.diagnosis import device_problems, plugin_problems
from dragoman.status.views import DeviceView
from dragoman_hookspecs import Health
from dragoman_kit.reports import Facts


def problems(name, state, **sections):
    return list(plugin_problems([PluginStatus(name=name, state=PluginState(state))], Settings(**sections)))


@pytest.mark.parametrize(
    ("state", "reasons"), [("blocked", []), ("failed", ["PluginFailed"]), ("incompatible", ["PluginFailed"])]
)
def test_an_installed_plugin_is_not_reported_as_missing(state, reasons):
    assert [each.reason for each in problems("rxqueue", state, device_manager_configs={"rxQueue": {}})] == reasons


def test_the_advice_names_a_blocked_plugin_only_if_the_section_may_be_its_own():
    found = problems("addresses", "blocked", device_manager_configs={"vlan": {}}, plugin_configs={"cniIpam": {}})
    assert ["addresses" in each.advice for each in found] == [False, True]


@pytest.mark.parametrize(("health", "reasons"), [(Health.UNKNOWN, []), (Health.UNHEALTHY, ["DeviceUnhealthy"])])
def test_a_withdrawn_shared_device_is_a_problem_only_if_its_holders_suffer(health, reasons):
    device = DeviceView(
        device="eth2-mv",
        manager="macvlan",
        pool=None,
        published=False,
        shareable=True,
        capacity={},
        pool_attributes={},
        health=health,
        holders=("default/a",),
        note="link eth2 is gone" if reasons else "xyzzy",
        facts=Facts(reason="NoParent" if reasons else "Draining"),
    )
    assert [each.reason for each in device_problems([device])] == reasons


def test_a_missing_standard_plugin_is_named_with_its_package():
    settings = Settings(device_manager_configs={"rxQueue": {}}, plugin_configs={"cniIpam": {}, "vendor": {}})
    queues, ipam, vendor = (each.message for each in plugin_problems([], settings))
    assert ("dragoman-rxqueue" in queues, "dragoman-addresses" in ipam, "package" in vendor) == (True, True, False)
