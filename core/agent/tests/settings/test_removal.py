"""A section that was applied can be removed, however its plugin refuses to run without one."""

import asyncio
from dataclasses import dataclass
from pathlib import Path

import pytest

from dragoman.aio.clock import SystemClock
from dragoman.plugins import PluginSet, PluginState, PluginStatus, Sections
from dragoman.plugins.catalog import Catalog
from dragoman.plugins.hooks import Hooks
from dragoman.reload.apply import apply_sections
from dragoman.reload.live_settings import LiveSettings
from dragoman.reload.reloader import Reloader
from dragoman.settings import Source
from dragoman_hookspecs import Context, DeviceError, DeviceManager, InvalidConfig, Inventory, Prepared, hookimpl


@dataclass(frozen=True)
class Optional:
    site: str = ""
    port: int = 0


@dataclass(frozen=True)
class Required:
    site: str
    port: int = 0


@dataclass(frozen=True)
class Checked(Optional):
    def __post_init__(self):
        if not self.site:
            raise InvalidConfig.at("site", "must be set")


def need_site(settings):
    if settings.site in {"", "refused"}:
        raise DeviceError("no such site")


class Manager:
    def __init__(self, context, settings):
        self.settings = settings

    @hookimpl
    def discover_devices(self):
        return Inventory(devices=())

    @hookimpl
    def setup_device(self, request):
        return Prepared()

    @hookimpl
    def free_device(self, request):
        return None

    @hookimpl
    def recover_devices(self, request):
        return []


class InConstructor(Manager):
    def __init__(self, context, settings):
        need_site(settings)


class InStart(Manager):
    @hookimpl
    def start(self):
        need_site(self.settings)


class InHook(Manager):
    @hookimpl
    def apply_settings(self, request):
        need_site(request.new)


REFUSALS = [
    (Required, Manager),
    (Checked, Manager),
    (Optional, InConstructor),
    (Optional, InStart),
    (Optional, InHook),
]


class Node:
    def __init__(self, folder, text="", **managers):
        (folder / "settings.yaml").write_text(text)
        source = Source(folder / "settings.yaml", environ={"DRAGOMAN_PATHS__STATE_DIR": str(folder)})
        self.live = LiveSettings(source, SystemClock())
        context = Context(node_name="n", driver_name="d", state_dir=folder, cdi_dir=folder)
        self.catalog = Catalog()
        self.plugins = PluginSet(self.catalog, lambda _: context)
        for key, (settings, create) in managers.items():
            self.install(key, DeviceManager(type=key, settings_key=key, settings=settings, create=create))
        self.plugins.retry_rejected(Sections.of(self.live.now))
        self.hooks = Hooks(self.plugins, inline=True)

    def install(self, name, descriptor):
        self.plugins.add([self.catalog.add(PluginStatus(name=name, state=PluginState.FOUND), descriptor)])

    async def __aenter__(self):
        await self.hooks.start()
        reloader = Reloader(self.live, SystemClock(), lambda: self.plugins.installed, self.apply)
        self.running = asyncio.create_task(reloader.run())
        return self

    async def __aexit__(self, *_):
        self.running.cancel()
        await self.hooks.stop()

    async def apply(self, new):
        await apply_sections(self.hooks, self.plugins, self.live, new, lambda _: None)

    async def configure(self, **sections):
        """Apply a NodeConfig, or without sections delete it; return why it is rejected."""
        done = asyncio.Event()
        self.live.on_change.append(done.set)
        self.live.offer({"metadata": {"name": "n"}, "spec": {"deviceManagerConfigs": sections}} if sections else None)
        self.live.request_reload()
        await done.wait()
        return self.live.node_config_error + self.live.file_error

    def first(self):
        return self.hooks.statuses()[0].state, self.plugins.loaded[0].settings.site


@pytest.mark.variation
@pytest.mark.parametrize("manager", REFUSALS)
@pytest.mark.parametrize(
    ("files", "rest"), [("", {}), ("", {"acme": {"enabled": False}}), ("deviceManagerConfigs: {acme: {port: 1}}", {})]
)
async def test_the_plugin_is_disabled_with_its_last_section_until_it_gets_another(tmp_path, manager, files, rest):
    async with Node(tmp_path, files, acme=manager) as node:
        assert await node.configure(acme={"site": "a"}) == ""
        assert await node.configure(**rest) == ""
        assert node.first() == (PluginState.DISABLED, "a")
        assert await node.configure(unrelated={}, **rest) == ""
        assert node.first() == (PluginState.DISABLED, "a")
        assert await node.configure(acme={"site": "b"}) == ""
        assert node.first() == (PluginState.LOADED, "b")
        assert len(node.hooks.statuses()) == 1


async def test_a_plugin_that_needs_no_section_returns_to_its_defaults(tmp_path):
    async with Node(tmp_path, acme=(Optional, Manager)) as node:
        await node.configure(acme={"site": "a"})
        assert await node.configure() == ""
        assert node.first() == (PluginState.LOADED, "")


async def test_an_incomplete_section_is_an_error_and_no_removal(tmp_path):
    async with Node(tmp_path, acme=(Required, Manager)) as node:
        assert node.hooks.statuses()[0].state is PluginState.DISABLED
        await node.configure(acme={"site": "a"})
        assert await node.configure(acme={"port": 1}) == "spec.deviceManagerConfigs.acme.site: is missing"
        assert node.first() == (PluginState.LOADED, "a")


async def test_a_plugin_that_only_a_refused_change_configured_offers_nothing(tmp_path):
    async with Node(tmp_path, acme=(Required, Manager), picky=(Optional, InHook)) as node:
        assert "no such site" in await node.configure(acme={"site": "a"}, picky={"site": "refused"})
        assert node.first()[0] is PluginState.DISABLED


@dataclass(frozen=True)
class WithProgram:
    program: Path = Path("/bin/true")


async def test_a_plugin_that_is_installed_later_never_gets_host_paths_from_the_node_config(tmp_path):
    created = []

    def create(context, settings):
        created.append(settings.program)
        return Manager(context, settings)

    async with Node(tmp_path, picky=(Optional, InHook)) as node:
        assert await node.configure(late={"program": "/bin/other"}) == ""
        late = DeviceManager(type="late", settings_key="late", settings=WithProgram, create=create)
        node.install("late", late)
        assert "can only be set in the node's settings" in await node.configure(late={"program": "/bin/other"})
        assert "no such site" in await node.configure(picky={"site": "refused"})
    assert created == [Path("/bin/true")]
