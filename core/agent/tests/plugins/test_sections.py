"""The settings of plugins: what a section may hold, and what becomes of a plugin whose section is wrong."""

from typing import Any

import pytest

from dragoman.plugins import PluginState, Sections, StartupRefused, discover, load
from dragoman_hookspecs import Controller

SIZED = """
@dataclass(frozen=True, slots=True, kw_only=True)
class Size:
    count: int = 2
    vendor_ids: frozenset[str] = frozenset()
    def __post_init__(self):
        if self.count > 100:
            raise InvalidConfig.at("count", "must be at most 100")

plugin = DeviceManager(type="sized", settings_key="sizedKey", settings=Size, create=Manager{more})
"""


def loaded(site: Any, context: Any, section: object, more: str = "") -> Any:
    site.install("dragoman-sized", SIZED.format(more=more))
    return load(site.entry_points(), Sections(managers={"sizedKey": section}), context=context)


@pytest.mark.parametrize("section", [None, {}, {"enabled": True}])
def test_an_empty_section_is_the_defaults(section: object, site: Any, context: Any) -> None:
    (plugin,) = loaded(site, context, section)
    assert (plugin.settings.count, plugin.enabled, plugin.status.state) == (2, True, PluginState.LOADED)


def test_a_section_becomes_the_settings_object_that_create_gets(site: Any, context: Any) -> None:
    (plugin,) = loaded(site, context, {"count": 7, "vendorIDs": ["15b3"]})
    assert (plugin.settings.count, plugin.settings.vendor_ids) == (7, {"15b3"})


def test_a_disabled_plugin_is_still_created(site: Any, context: Any) -> None:
    (plugin,) = loaded(site, context, {"enabled": False, "count": 7})
    assert (plugin.settings.count, plugin.enabled, plugin.status.state) == (7, False, PluginState.DISABLED)
    assert plugin.status.reason == "deviceManagerConfigs.sizedKey.enabled is false: only what is prepared is served"


WRONG = {
    "unknown key": ({"counts": 1}, "deviceManagerConfigs.sizedKey.counts: is not a known key; did you mean count?"),
    "wrong type": ({"count": "x"}, 'deviceManagerConfigs.sizedKey.count: must be a whole number, not "x"'),
    "element": (
        {"vendorIDs": ["a", 1]},
        "deviceManagerConfigs.sizedKey.vendorIDs[1]: must be text, not 1; put it in quotes",
    ),
    "the plugin's own check": ({"count": 101}, "deviceManagerConfigs.sizedKey.count: must be at most 100"),
    "enabled": ({"enabled": "maybe"}, "deviceManagerConfigs.sizedKey.enabled: must be true or false"),
    "no object": ([], "deviceManagerConfigs.sizedKey: must be an object, not a list"),
}


@pytest.mark.parametrize("fault", WRONG)
def test_a_plugin_with_a_wrong_section_is_left_out_with_the_path_of_the_error(
    fault: str, site: Any, context: Any
) -> None:
    section, reason = WRONG[fault]
    site.install("dragoman-good", 'plugin = DeviceManager(type="good", settings_key="good", create=Manager)')
    plugins = loaded(site, context, section)
    good, sized = plugins.statuses
    assert good.state is PluginState.LOADED
    assert (sized.state, sized.reason) == (PluginState.INVALID_SETTINGS, reason)


def test_a_plugin_with_strict_settings_stops_the_start_in_one_line(site: Any, context: Any) -> None:
    with pytest.raises(StartupRefused) as caught:
        loaded(site, context, {"count": 101}, ", strict_settings=True")
    assert str(caught.value) == (
        "start refused: plugin sized of dragoman-sized 1.0: deviceManagerConfigs.sizedKey.count: must be at most 100"
    )


def test_two_plugins_that_share_a_wrong_section_are_both_loaded_when_it_is_good(site: Any, context: Any) -> None:
    source = """
        @dataclass(frozen=True)
        class Size:
            count: int = 2
        class Files:
            def __init__(self, context, settings):
                pass
            @hookimpl
            def write_metadata(self, request):
                return WrittenMetadata()
            @hookimpl
            def remove_metadata(self, request):
                return None
        plugin = tuple(Writer(settings_key="files", settings=Size, create=Files) for _ in range(2))
    """
    site.install("dragoman-files", source)
    plugins = load(site.entry_points(), Sections(others={"files": {"count": "one"}}), context=context)
    assert [status.state for status in plugins.statuses] == [PluginState.INVALID_SETTINGS] * 2
    assert plugins.retry_rejected(Sections(others={"files": {"count": "two"}})) == []
    assert len(plugins.retry_rejected(Sections(others={"files": {"count": 1}}))) == 2
    assert [status.state for status in plugins.statuses] == [PluginState.LOADED] * 2
    assert plugins.retry_rejected(Sections()) == []


def test_a_crashing_settings_check_is_a_plugin_error(site: Any, context: Any) -> None:
    source = """
        @dataclass(frozen=True)
        class Broken:
            def __post_init__(self):
                raise SystemExit(1)
        plugin = DeviceManager(type="broken", settings_key="broken", settings=Broken, create=Manager)
    """
    site.install("dragoman-broken", source)
    (status,) = load(site.entry_points(), context=context).statuses
    assert status.state is PluginState.INVALID_SETTINGS
    assert status.reason == "deviceManagerConfigs.broken: a check of Broken broke: SystemExit: 1"


def test_a_section_without_a_plugin_is_not_available_and_no_error(site: Any, context: Any) -> None:
    sections = Sections(managers={"sriov": {"anything": [1]}}, others={"explain": {}})
    first, second = load(site.entry_points(), sections, context=context).statuses
    assert (first.state, first.settings_key) == (PluginState.NOT_AVAILABLE, "sriov")
    assert "deviceManagerConfigs.sriov is set" in first.reason
    assert (second.state, second.settings_key) == (PluginState.NOT_AVAILABLE, "explain")


def test_the_same_key_of_a_manager_and_of_another_plugin_are_two_sections(site: Any, context: Any) -> None:
    source = """
        class Files:
            def __init__(self, context, settings): pass
            @hookimpl
            def write_metadata(self, request): return WrittenMetadata()
            @hookimpl
            def remove_metadata(self, request): return None
        plugin = (
            DeviceManager(type="both", settings_key="both", create=Manager),
            Writer(settings_key="both", create=Files),
        )
    """
    site.install("dragoman-both", source)
    sections = Sections(managers={"both": {"enabled": False}})
    statuses = load(site.entry_points(), sections, context=context).statuses
    assert [status.state for status in statuses] == [PluginState.DISABLED, PluginState.LOADED]


def test_a_plugin_that_is_installed_later_is_loaded_once_and_a_broken_one_needs_a_restart(
    site: Any, context: Any
) -> None:
    sections = Sections(managers={"sizedKey": {"count": 7}})
    plugins = load(None, sections, context=context, blocked=[each.name for each in discover()])
    site.install("dragoman-sized", SIZED.format(more=""))
    site.install("dragoman-broken", "import not_on_the_path")
    for expected in (1, 0):
        plugins.find_new()
        assert len(plugins.retry_rejected(sections)) == expected
    broken, sized = (status for status in plugins.statuses if status.state is not PluginState.BLOCKED)
    assert (sized.state, broken.state, "restart" in broken.reason) == (PluginState.LOADED, PluginState.FAILED, True)


def test_the_controller_does_not_need_a_required_device_manager(site: Any, context: Any) -> None:
    site.install("dragoman-sized", SIZED.format(more=""))
    assert load(site.entry_points(), context=context, required=["sized"], only=Controller).statuses == ()
