"""Link plugins on real threads, while their settings change or a call hangs."""

import asyncio
import threading
from dataclasses import dataclass

import pytest

from dragoman.plugins import Sections, load_descriptors
from dragoman.plugins.hooks import Hooks, PluginMissing
from dragoman.settings import Limits
from dragoman_hookspecs import (
    Allocation,
    AttachLink,
    Attachment,
    Context,
    Device,
    DeviceError,
    LinkPlugin,
    Netns,
    Pod,
    Record,
    hookimpl,
)

ALLOCATION = Allocation(
    claim_uid="u", claim_namespace="ns", claim_name="c", request="r", pool="n", device=Device(name="d", identity="i")
)
LINK = Attachment(
    id="1",
    pod=Pod(namespace="ns", name="p", uid="u"),
    netns=Netns(path="/netns", cookie=1),
    interface="net1",
    manager="dummy",
    record=Record(allocation=ALLOCATION),
)
INVALID, VALID = (Sections(others={"wall": {"revision": each}}) for each in ("first", 1))


@dataclass(frozen=True)
class Settings:
    revision: int = 0


class Wall:
    """The hook named ``slow`` returns only after ``proceed`` is set."""

    def __init__(self):
        self.calls, self.slow, self.entered, self.proceed = [], "", threading.Event(), threading.Event()

    def _note(self, hook):
        if hook == self.slow:
            self.entered.set()
            self.proceed.wait()
        self.calls.append(hook)

    @hookimpl
    def start(self, request):
        self._note("start")

    @hookimpl
    def stop(self):
        self._note("stop")

    @hookimpl
    def before_attach(self, request):
        self._note("before_attach")

    @hookimpl
    def verify_links(self, request):
        self._note("verify_links")
        return [""]

    @hookimpl
    def sweep_links(self, request):
        self._note("sweep_links")


def load(folder, create, sections=None, concurrent=1):
    descriptor = LinkPlugin(
        type="wall", settings_key="wall", create=create, settings=Settings, all_links=True, concurrent=concurrent
    )
    context = Context(node_name="n", driver_name="d", state_dir=folder, cdi_dir=folder)
    return descriptor, load_descriptors([("wall", descriptor)], sections, context=lambda _: context)


async def test_a_broken_plugin_for_all_links_is_required_while_it_is_created_again(tmp_path):
    wall = Wall()
    _, plugins = load(tmp_path, lambda *_: wall._note("create") or wall, INVALID)
    hooks, wall.slow = Hooks(plugins), "create"
    change = asyncio.create_task(hooks.apply_settings(VALID))
    try:
        await asyncio.to_thread(wall.entered.wait)
        with pytest.raises(PluginMissing, match="link plugin wall is not available"):
            hooks.link_plugins.required(())
    finally:
        wall.proceed.set()
        await change
    assert [each.type for each in hooks.link_plugins.required(())] == ["wall"]


def test_a_plugin_for_all_links_is_required_between_its_creation_and_its_start(tmp_path):
    _, plugins = load(tmp_path, lambda *_: Wall(), INVALID)
    hooks = Hooks(plugins)
    plugins.retry_rejected(VALID)
    with pytest.raises(PluginMissing, match="it has not been started yet"):
        hooks.link_plugins.required(())


@pytest.mark.parametrize("hook", ["before_attach", "verify_links", "sweep_links"])
async def test_a_call_during_a_change_of_settings_reaches_the_new_object_after_its_start(tmp_path, hook):
    old, new = Wall(), Wall()
    plugin, plugins = load(tmp_path, lambda _, settings: new if settings.revision else old)
    hooks, old.slow = Hooks(plugins), "stop"
    await hooks.start()
    change = asyncio.create_task(hooks.apply_settings(VALID))
    await asyncio.to_thread(old.entered.wait)
    calls = {
        "before_attach": lambda: hooks.link_plugins.step(plugin, hook, AttachLink(link=LINK)),
        "verify_links": lambda: hooks.link_plugins.verify(plugin, [LINK]),
        "sweep_links": lambda: hooks.link_plugins.sweep(plugin, list),
    }
    call = asyncio.create_task(calls[hook]())
    await asyncio.sleep(0)  # lets the call begin
    old.proceed.set()
    await asyncio.gather(change, call)
    await hooks.stop()
    assert (old.calls, new.calls) == (["start", "stop"], ["start", hook, "stop"])


async def test_no_sweep_runs_beside_a_step_that_has_timed_out(tmp_path):
    wall = Wall()
    plugin, plugins = load(tmp_path, lambda *_: wall, concurrent=2)
    hooks, wall.slow = Hooks(plugins, Limits(before_attach=0.01)), "before_attach"
    await hooks.start()
    try:
        with pytest.raises(DeviceError, match="did not return"):
            await hooks.link_plugins.step(plugin, "before_attach", AttachLink(link=LINK))
        await hooks.link_plugins.sweep(plugin, list)
        assert wall.calls == ["start"]
    finally:
        wall.proceed.set()
        await hooks.stop()


def test_an_error_of_the_metrics_function_shows_no_secret_of_the_settings(tmp_path):
    @dataclass(frozen=True)
    class Login:
        password: str

    def create(context, settings):
        context.metrics(lambda: {}[settings.password])
        return Wall()

    context = Context(node_name="n", driver_name="d", state_dir=tmp_path, cdi_dir=tmp_path)
    descriptor = LinkPlugin(type="wall", settings_key="wall", create=create, settings=Login)
    sections = Sections(others={"wall": {"password": "correct-horse"}})
    (plugin,) = load_descriptors([("wall", descriptor)], sections, context=lambda _: context)
    with pytest.raises(Exception) as caught:  # noqa: PT011 - redaction changes the class
        plugin.metrics.render(list)
    assert caught.typename == "KeyError"
    assert "correct-horse" not in repr(caught.value)
