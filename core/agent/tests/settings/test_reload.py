"""Reloading files and NodeConfigs: what is applied, and which source an error names."""

import asyncio

import pytest

from dragoman.aio.clock import SystemClock
from dragoman.reload.live_settings import LiveSettings
from dragoman.reload.node_config import last_applied
from dragoman.reload.reloader import Reloader
from dragoman.settings import Source
from dragoman.settings.installed import Installed
from dragoman.settings.watching import FileWatcher


@pytest.fixture
def main(tmp_path):
    (tmp_path / "settings.yaml").write_text("logging: {level: info}")
    return tmp_path / "settings.yaml"


@pytest.fixture
def live(main):
    environ = {"DRAGOMAN_PATHS__STATE_DIR": str(main.parent), "DRAGOMAN_LOGGING__FORMAT": "json"}
    return LiveSettings(Source(main, environ=environ), SystemClock())


def node_config(spec):
    return spec and {"metadata": {"name": "n", "uid": "u", "generation": 1}, "spec": spec}


async def reload(live, spec):
    live.offer(node_config(spec))
    live.request_reload()
    await serve_request(live)


async def serve_request(live):
    done = asyncio.Event()
    live.on_change.append(done.set)
    async with asyncio.TaskGroup() as tasks:
        running = tasks.create_task(Reloader(live, SystemClock(), Installed, lambda _: asyncio.sleep(0)).run())
        await done.wait()
        running.cancel()


async def test_a_node_config_lies_between_files_and_environment_until_it_is_deleted(live):
    await reload(live, {"logging": {"level": "error", "format": "text"}})
    assert (live.now.logging.level, live.now.logging.format) == ("error", "json")
    await reload(live, None)
    assert (live.now.logging.level, live.node_config) == ("info", None)


@pytest.mark.parametrize("file", ["logging: {level: debug}", "loging: {}", "logging: {"])
@pytest.mark.parametrize("key", ["name", "nme"])
async def test_files_and_node_config_are_validated_separately(live, main, file, key):
    await reload(live, {"pools": [{"name": "old"}]})
    main.write_text(file)
    await reload(live, {"pools": [{key: "new"}]})
    assert (live.now.logging.level, bool(live.file_error)) == (("debug", False) if "debug" in file else ("info", True))
    pool = "new" if key == "name" else "old"
    assert live.now.pools[0].name == live.node_config["spec"]["pools"][0]["name"] == pool
    assert ("spec.pools[0].nme" in live.node_config_error) == (key == "nme")


async def test_a_key_that_needs_a_restart_keeps_its_value_and_origin(live):
    await reload(live, {"inventory": {"interval": 5}})
    assert (live.now.inventory.interval, live.need_restart) == (60, ("inventory",))
    assert list(live.waiting) == ["inventory.interval"]
    assert live.loaded.origin("inventory.interval") == "defaults"


def test_a_start_with_a_rejected_node_config_uses_the_last_applied_one(live):
    accepted = []
    live.start_with([node_config({"paths": {}}), node_config({"driverName": "a.b"})], Installed(), accepted.append)
    assert [settings.driver_name for settings in accepted] == [live.now.driver_name] == ["a.b"]
    assert live.node_config_error.startswith("spec.paths: ")


@pytest.mark.parametrize("content", [b"", b"[]", b"{}", b"\xff"])
def test_a_damaged_copy_is_ignored(tmp_path, content):
    (tmp_path / last_applied.FILE).write_bytes(content)
    assert last_applied.read(tmp_path) is None


class Editor(SystemClock):
    """Writes a file in place: it is empty from ``truncate`` until some time has passed."""

    def __init__(self, path):
        self.path, self.text = path, None

    def truncate(self, then_write):
        self.path.write_text("")
        self.text = then_write

    async def sleep(self, seconds):
        if self.text:
            self.path.write_text(self.text)
            self.text = None


@pytest.mark.parametrize(("text", "level"), [("logging: {level: debug}", "debug"), ("loging: {}", "error")])
@pytest.mark.parametrize("cause", ["an earlier SIGHUP", "a NodeConfig"])
async def test_a_reload_waits_for_a_file_that_is_being_written(main, cause, text, level):
    main.write_text("logging: {level: error}")
    editor = Editor(main)
    live = LiveSettings(Source(main, environ={"DRAGOMAN_PATHS__STATE_DIR": str(main.parent)}), editor)
    if cause == "an earlier SIGHUP":
        live.request_reload()
    editor.truncate(then_write=text)
    if cause == "a NodeConfig":
        live.offer(node_config({"pools": []}))
    await serve_request(live)
    assert live.now.logging.level == level


async def test_a_file_that_changes_while_it_is_read_is_read_again(main):
    editor, edits = Editor(main), ["new"]

    def read():
        if edits:
            editor.truncate(then_write=edits.pop())
        return main.read_text()

    assert await FileWatcher(main, editor).read_settled(read) == "new"


async def test_a_config_map_swap_and_a_new_drop_in_are_noticed(tmp_path):
    for level in ("debug", "error"):
        (tmp_path / level).mkdir()
        (tmp_path / level / "s.yaml").write_text(f"logging: {{level: {level}}}")
        (tmp_path / f"..{level}").symlink_to(level)
    (tmp_path / "..debug").rename(tmp_path / "..data")
    (main := tmp_path / "s.yaml").symlink_to("..data/s.yaml")
    watcher = FileWatcher(main, SystemClock())
    (tmp_path / "..error").rename(tmp_path / "..data")
    await asyncio.wait_for(watcher.changed(), 60)
    (tmp_path / "conf.d").mkdir()
    (tmp_path / "conf.d" / "a.toml").write_text('logging.format = "json"')
    await asyncio.wait_for(watcher.changed(), 60)
    assert Source(main, environ={}).load().raw == {"logging": {"level": "error", "format": "json"}}
    with pytest.raises(TimeoutError):
        await asyncio.wait_for(watcher.changed(), 0.4)


@pytest.mark.parametrize(
    "text", ["paths:\n  runDir: /a/b # x\n  # runDir: /old\ntypo: 1", "paths: {runDir: /a/b}\n[", '{"runDir": "/a/b",']
)
def test_the_run_folder_is_found_in_a_broken_file(main, text):
    main.write_text(text)
    assert str(Source(main, environ={}).run_dir()) == "/a/b"
