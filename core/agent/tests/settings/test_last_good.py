"""A start with an error in the files or the environment, by the agent, its commands and the controller."""

import asyncio
import stat
from dataclasses import dataclass

import pytest
from loguru import logger

from dragoman.aio.clock import SystemClock
from dragoman.cli.options import Options
from dragoman.reload.live_settings import LiveSettings
from dragoman.reload.reloader import Reloader
from dragoman.settings import SettingsError, Source, cluster_wide, last_good
from dragoman.settings.installed import Installed
from dragoman_hookspecs import DeviceManager


@dataclass(frozen=True)
class Size:
    count: int = 0


INSTALLED = Installed([DeviceManager(type="macvlan", settings_key="macvlan", settings=Size, create=object)])


@pytest.fixture
def main(tmp_path):
    (tmp_path / "state").mkdir()
    (tmp_path / "etc").mkdir()
    path = tmp_path / "etc" / "settings.yaml"
    write(path, "deviceManagerConfigs: {macvlan: {count: 4}}")
    return path


def write(main, text):
    root = main.parents[1]
    main.write_text(f"paths: {{stateDir: {root}/state, runDir: {root}/run}}\n{text}\n")


def start(main, node_config=None, applied=None, **environ):
    live = LiveSettings(Source(main, environ=environ, required=True), SystemClock())
    wrapped = [spec and {"metadata": {"name": "n"}, "spec": spec} for spec in (node_config, applied)]
    live.start_with(wrapped, INSTALLED, lambda _: None)
    live.save_as_good(())
    return live


async def reload(live):
    done = asyncio.Event()
    live.on_change.append(done.set)
    live.request_reload()
    async with asyncio.TaskGroup() as tasks:
        running = tasks.create_task(Reloader(live, SystemClock(), lambda: INSTALLED, lambda _: asyncio.sleep(0)).run())
        await done.wait()
        running.cancel()


@pytest.mark.parametrize(
    ("text", "words"),
    [
        ("pools: [", "line "),
        ("pools: [{name: x, fliter: {}}]", "did you mean filter"),
        ("deviceManagerConfigs: {macvlan: {count: many}}", "deviceManagerConfigs.macvlan.count"),
        ("deviceManagerConfigs: {macvaln: {count: 4}}", "did you mean macvlan"),
    ],
)
async def test_a_restart_runs_on_the_last_good_files_until_they_are_corrected(main, text, words):
    start(main)
    write(main, text)
    for _ in range(2):
        live = start(main)
        assert live.now.device_manager_configs == {"macvlan": {"count": 4}}
        assert "last good settings" in live.file_error
        assert words in live.file_error
    await reload(live)
    assert "last good settings" in live.file_error
    write(main, "deviceManagerConfigs: {macvlan: {count: 5}}")
    await reload(live)
    assert (live.now.device_manager_configs, live.file_error) == ({"macvlan": {"count": 5}}, "")


@pytest.mark.parametrize("content", [None, b"\xff\x00{{{", b"paths: {statDir: /x}"])
def test_the_agent_and_its_commands_find_the_copy_without_the_files(main, content):
    paths = start(main).now.paths
    main.unlink() if content is None else main.write_bytes(content)
    assert start(main).now.paths == paths
    assert Options(config=main).control_socket == main.parents[1] / "run" / "control.sock"


def test_the_state_folder_is_found_in_the_text_if_no_link_could_be_written(main):
    start(main)
    (link,) = main.parent.glob(".*")
    link.unlink()
    write(main, "pools: [")
    assert start(main).now.device_manager_configs == {"macvlan": {"count": 4}}


@pytest.mark.parametrize(
    "wrong", [{"DRAGOMAN_DRIVER_NAM": "a.example"}, {"DRAGOMAN_DEVICE_MANAGER_CONFIGS__MACVALN__COUNT": "1"}]
)
def test_a_wrong_variable_brings_back_the_last_good_environment_but_not_its_pod(main, wrong):
    start(main, DRAGOMAN_DRIVER_NAME="a.example", DRAGOMAN_POD_UID="old")
    write(main, "logging: {level: error}")
    live = start(main, DRAGOMAN_POD_UID="new", **wrong)
    assert (live.now.driver_name, live.now.pod_uid, live.now.logging.level) == ("a.example", "new", "error")
    assert next(iter(wrong)) in live.file_error


def test_the_copy_is_private_holds_only_our_variables_and_can_be_removed(main):
    state = start(main, AWS_SECRET="hunter2").now.paths.state_dir
    assert stat.S_IMODE((state / last_good.FILE).stat().st_mode) == 0o600
    assert "hunter2" not in (state / last_good.FILE).read_text()
    last_good.remove(state)
    assert (list(state.iterdir()), list(main.parent.iterdir())) == ([], [main])


@pytest.mark.parametrize("copy", [None, "", "[]", '{"main": 1}', "of another file"])
def test_without_a_usable_copy_the_error_stops_the_start(main, copy):
    if copy == "of another file":
        start(main)
        main = main.with_name("other.yaml")
    elif copy is not None:
        (main.parents[1] / "state" / last_good.FILE).write_text(copy)
    write(main, "loging: {}")
    with pytest.raises(SettingsError, match="did you mean logging"):
        start(main)


async def test_a_value_that_was_never_in_force_is_not_saved_as_good(main):
    live = start(main)
    write(main, "nri: {index: '10'}\nlogging: {level: error}")
    await reload(live)
    live.save_as_good(())
    write(main, "pools: [")
    now = start(main).now
    assert (now.nri.index, now.logging.level) == ("50", "error")


def test_a_wrong_node_config_is_not_blamed_on_the_files(main):
    applied = {"deviceManagerConfigs": {"macvlan": {"count": 2}}}
    start(main, applied)
    live = start(main, {"deviceManagerConfigs": {"macvaln": {"count": 2}}}, applied)
    assert (live.now.device_manager_configs, live.file_error) == ({"macvlan": {"count": 2}}, "")
    assert live.node_config_error.startswith("spec.deviceManagerConfigs.macvaln: ")


def test_a_near_miss_that_a_release_applied_does_not_cost_the_rest_of_the_node_config(main):
    applied = {"deviceManagerConfigs": {"macvlan": {"count": 2}, "ipvlna": {}}}
    assert start(main, applied, applied).now.device_manager_configs["macvlan"] == {"count": 2}


async def test_a_first_start_with_a_near_miss_serves_the_rest_and_reports_it(main):
    write(main, "deviceManagerConfigs: {macvaln: {}}")
    live = start(main)
    await reload(live)
    assert live.file_error.startswith(f"{main}: deviceManagerConfigs.macvaln: ")


async def test_a_node_config_cannot_hide_an_error_in_the_files(main):
    live = start(main, {"pools": [{"name": "a"}]})
    write(main, "pools: [{nme: b}]")
    await reload(live)
    assert "pools[0].nme" in live.file_error


async def test_a_drop_in_that_resets_the_managers_is_logged(main):
    live = start(main)
    (main.parent / "conf.d").mkdir()
    (main.parent / "conf.d" / "10.yaml").write_text("deviceManagerConfigs:\n#  dummy: {count: 1}\n")
    logged = []
    sink = logger.add(logged.append, level="WARNING")
    await reload(live)
    logger.remove(sink)
    assert any("10.yaml" in line and f"resets deviceManagerConfigs.macvlan of {main}" in line for line in logged)


@pytest.mark.parametrize(
    "text", ["pools: [{name: x, fliter: {}}]", "deviceManagerConfigs: 3", "inventroy: {}", "logging: {level: loud}"]
)
def test_the_controller_ignores_errors_in_what_it_does_not_need(main, text):
    write(main, f"driverName: a.example\npluginConfigs: {{poolStatus: {{enabled: false}}, metadata: 3}}\n{text}")
    settings = cluster_wide.load(Source(main, environ={"DRAGOMAN_NRI__INDX": "1", "DRAGOMAN_LOGGING__FORMAT": "json"}))
    assert (settings.driver_name, settings.logging.format) == ("a.example", "json")
    assert settings.plugin_configs == {"poolStatus": {"enabled": False}}


@pytest.mark.parametrize(
    ("text", "environ"),
    [("driverNam: a.example", {}), ("kubernetes: {sever: x}", {}), ("", {"DRAGOMAN_DRIVER_NAM": "a.example"})],
)
def test_the_controller_does_not_guess_its_driver_or_cluster(main, text, environ):
    write(main, text)
    with pytest.raises(SettingsError, match="did you mean"):
        cluster_wide.load(Source(main, environ=environ))
