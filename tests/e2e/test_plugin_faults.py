"""A failure stays local, for every hook of every kind of plugin. ``plugin_faults/rows.py`` has the table.

``DRAGOMAN_PLUGIN_FAULTS`` is a regular expression that selects rows, such as ``.`` for all or ``Writer.*:hang``.
Without it a sample runs, and a further one in ``soak``. ``DRAGOMAN_PLUGIN_SEED`` chooses the samples, and which faults
happen together.
"""

import asyncio
import contextlib
import json
import os
import re
import sys
import time
import uuid
from dataclasses import dataclass
from pathlib import Path

import pytest

import dragoman_hookspecs as api
from dragoman_hookspecs.hooks import HOOKS
from dragoman_testkit import objects
from tests.e2e import thirdparty
from tests.e2e.plugin_faults import rows
from tests.e2e.plugin_faults.rows import Pods, Row
from tests.support import forks

TIMEOUT = 120
"""Seconds for each step. The longest timeout of a hook is half of that."""
MAX_OUTPUT = 1_000_000
"""Characters that a command may print. One huge message has five times as many."""


@dataclass(frozen=True)
class Plugin:
    """The distribution that causes the fault of one row. Its pods' names do not contain its own."""

    row: Row
    number: int
    site: Path

    @property
    def name(self):
        return f"bad{self.number:02}"

    @property
    def old_pod(self):
        return f"old{self.number}"

    @property
    def new_pod(self):
        return f"new{self.number}"

    @property
    def brief_pod(self):
        """The pod that starts and ends while the fault lasts."""
        return f"brief{self.number}"

    @property
    def has_pods(self):
        return self.row.kind != "NodeService" or self.row.point in {"observe_pod", "container_variables"}

    def install(self, link_kind):
        arguments = f"__file__, {self.row.kind!r}, {self.row.point!r}, {link_kind!r}"
        source = f"from tests.e2e.plugin_faults.plugin import describe\n\nplugin = describe({arguments})\n"
        thirdparty.install(self.site, self.name, source)

    def file(self, suffix):
        return self.site / f"{self.name}.{suffix}"

    def misbehave(self):
        self.file("next").write_text(self.row.fault)
        self.file("next").replace(self.file("fault"))

    def has_fired(self):
        return self.file("fired").exists()


class Scene:
    """One sandbox node with the plugins of a batch. It collects the failures of all rows, to report them together."""

    def __init__(self, harness, batch):
        self.harness, self.site = harness, harness.node.folder / "site"
        self.site.mkdir()
        self.plugins = [Plugin(row, number, self.site) for number, row in enumerate(batch)]
        self.environ = thirdparty.path(self.site)
        self.failures = []
        self.problems = ""

    def install(self, plugins):
        for plugin in plugins:
            plugin.install(self.harness.link_kind)

    def configure(self, plugins, revision):
        settings = {"pluginConfigs": {}, **self.harness.settings()}
        for plugin in plugins:
            part = "deviceManagerConfigs" if plugin.row.kind == "DeviceManager" else "pluginConfigs"
            settings[part][plugin.name] = {"revision": revision}
        self.harness.configure(**settings)

    def misbehave(self):
        for plugin in self.plugins:
            plugin.misbehave()

    def behave(self):
        for plugin in self.plugins:
            plugin.file("fault").unlink(missing_ok=True)

    def start_pod(self, plugin, name):
        """Create a pod that needs the plugin."""
        selector, of_class, of_claim = objects.manager_is("dummy"), None, {"podIfName": "net1"}
        if plugin.row.kind == "DeviceManager":
            selector = objects.manager_is(plugin.name)
        elif plugin.row.kind == "LinkPlugin":
            of_claim["linkPlugins"] = {plugin.name: {}}
        elif plugin.row.point == "check_addresses":
            selector = objects.manager_is("macvlan")  # Only addresses on a wire are checked.
            of_claim["addresses"] = [f"192.0.2.{1 + (plugin.old_pod, plugin.new_pod, plugin.brief_pod).index(name)}/24"]
        elif plugin.row.kind == "AddressProvider":
            of_claim["addressFrom"] = {plugin.name: "lan"}
        elif plugin.row.point == "report_pod":
            of_class = {"reportAs": {"name": "default/lan"}}
        self.harness.apply(objects.device_class(name, selector, of_class))
        self.harness.start_pod(name, of_claim, objects.request("net", name))

    def phase(self, pod):
        exists = any(other["metadata"]["name"] == pod for other in self.harness.api.list("pods"))
        return self.harness.phase(pod) if exists else "gone"

    async def read_status(self):
        with contextlib.suppress(api.DragomanError):  # The agent has yet to open its socket.
            self.problems = json.dumps((await self.harness.agent.ask("overview"))["problems"])

    async def expect(self, what, plugins, condition, refresh=None):
        """Wait until the condition has been true for each plugin, and note those for which it never was."""
        waiting, deadline = list(plugins), time.monotonic() + TIMEOUT
        while waiting and time.monotonic() < deadline:
            await asyncio.sleep(0.5)
            if refresh:
                await refresh()
            waiting = [plugin for plugin in waiting if not condition(plugin)]
        self.check(what, waiting, lambda _: False)

    def check(self, what, plugins, condition):
        for plugin in plugins:
            if not condition(plugin):
                shown = re.findall(rf".{{0,200}}{plugin.name}.{{0,300}}", self.problems)
                self.failures.append(f"{plugin.row} ({plugin.name}): expected that {what}; last shown: {shown}")

    def is_named(self, plugin):
        # A problem of one plugin may suggest another, or list those that are loaded.
        return plugin.name in re.sub(r"did you mean [^?]*|\(loaded: [^)]*", "", self.problems)

    @property
    def to_be_named(self):
        return [plugin for plugin in self.plugins if plugin.row.expected.is_named]

    async def other_pod_starts_and_ends(self):
        self.harness.start_pod("other", {"podIfName": "net1"}, objects.request("net", "dummy"))
        await self.harness.until(lambda: self.phase("other") == "Running", "a pod without the plugins starts", TIMEOUT)
        self.harness.delete_pod("other")
        await self.harness.until(lambda: self.phase("other") == "gone", "a pod without the plugins ends", TIMEOUT)

    async def own_pods_start_and_end(self):
        """Call this once the faults have happened: a pod that started earlier may have got past a hook that hangs."""
        working = [plugin for plugin in self.plugins if plugin.has_pods and plugin.row.expected.pods is Pods.WORK]
        for plugin in working:
            self.start_pod(plugin, plugin.brief_pod)
        await self.expect("its pod starts during the fault", working, lambda p: self.phase(p.brief_pod) == "Running")
        for plugin in working:
            self.harness.delete_pod(plugin.brief_pod)
        await self.expect("its pod ends during the fault", working, lambda p: self.phase(p.brief_pod) == "gone")

    async def run(self, *arguments, **environ):
        output = await self.harness.run(*arguments, **environ)
        text = output.out + output.err
        assert output.code in {0, 3}, text[-2000:]  # 3: status has found problems
        assert "internal error" not in text
        assert "Traceback" not in text
        assert len(text) < MAX_OUTPUT
        return output


async def in_the_agent(scene, moment):
    harness, plugins = scene.harness, scene.plugins
    # An import fails later if its package is installed beside a running agent.
    newcomers = [plugin for plugin in plugins if (plugin.row.point, moment) == ("import", "later")]
    installed = [plugin for plugin in plugins if plugin not in newcomers]
    with_old_pod = [plugin for plugin in installed if plugin.has_pods]
    ending = [p for p in with_old_pod if re.search("detach|free|release|remove", p.row.point)]
    starting = [plugin for plugin in plugins if plugin.has_pods and plugin not in ending]
    if any(plugin.row.point == "check_addresses" for plugin in plugins):
        harness.offer_uplink()
    scene.install(installed)
    scene.configure(installed, revision=1)
    harness.agent.environ.update(scene.environ)
    await harness.agent.start(TIMEOUT)
    for plugin in with_old_pod:
        scene.start_pod(plugin, plugin.old_pod)
    await scene.expect("its pod starts before the fault", with_old_pod, lambda p: scene.phase(p.old_pod) == "Running")

    reloaded = [plugin for plugin in plugins if plugin.row.expected.needs_reload]
    if moment == "start":
        await harness.agent.kill()
        scene.misbehave()
        await harness.agent.launch()
    else:
        scene.misbehave()
        scene.install(newcomers)
        scene.configure(reloaded, revision=2)
        harness.reload()
        by_reload = [plugin for plugin in reloaded if plugin.row.point != "recover_addresses"]
        await scene.expect("the reload reaches the fault", by_reload, Plugin.has_fired)

    for plugin in starting:
        scene.start_pod(plugin, plugin.new_pod)
    for plugin in ending:
        harness.delete_pod(plugin.old_pod)
    await asyncio.gather(
        scene.expect("the fault happens", plugins, Plugin.has_fired),
        scene.expect("status names it", scene.to_be_named, scene.is_named, scene.read_status),
    )
    if not any(plugin.row.stops_every_claim for plugin in plugins):
        await asyncio.gather(scene.other_pod_starts_and_ends(), scene.own_pods_start_and_end())
    for command in ("status", "plugins", "devices", "allocations"):
        assert (await scene.run(command)).out
    held_back = [plugin for plugin in starting if plugin.row.expected.pods is Pods.CANNOT_START]
    scene.check("its new pod waits", held_back, lambda plugin: scene.phase(plugin.new_pod) != "Running")
    kept = [plugin for plugin in with_old_pod if plugin not in ending or plugin.row.expected.pods is Pods.CANNOT_END]
    scene.check("its old pod stays", kept, lambda plugin: scene.phase(plugin.old_pod) != "gone")

    scene.behave()
    await recovery(scene, starting, [plugin for plugin in with_old_pod if plugin not in ending])


async def recovery(scene, with_new_pod, with_old_pod):
    harness = scene.harness

    async def recovers(plugins):
        starting = [plugin for plugin in plugins if plugin in with_new_pod]
        await scene.expect("its new pod starts afterwards", starting, lambda p: scene.phase(p.new_pod) == "Running")
        for plugin in starting:
            harness.delete_pod(plugin.new_pod)
        for plugin in set(plugins) & set(with_old_pod):
            harness.delete_pod(plugin.old_pod)
        await scene.expect(
            "its pods end afterwards", plugins, lambda p: scene.phase(p.old_pod) == scene.phase(p.new_pod) == "gone"
        )
        await scene.expect("its problems clear", plugins, lambda p: not scene.is_named(p), scene.read_status)

    # Settings that were refused stay refused until they are read again.
    refused = [p for p in scene.plugins if p.row.moment == "later" and p.row.point in rows.REFUSING_SETTINGS]
    if refused:
        scene.configure(refused, revision=3)
        harness.reload()
    await recovers([plugin for plugin in scene.plugins if not plugin.row.expected.needs_restart])
    if unimported := [plugin for plugin in scene.plugins if plugin.row.expected.needs_restart]:
        await harness.agent.kill()
        await harness.agent.start(TIMEOUT)
        await recovers(unimported)
    await harness.agent.ready(TIMEOUT)
    assert await harness.agent.ask("allocations") == []


async def in_a_takeover(scene):
    harness = scene.harness
    scene.install(scene.plugins)
    harness.configure(podUid=str(uuid.uuid4()))
    harness.agent.environ.update(scene.environ)
    await harness.agent.start(TIMEOUT)

    scene.misbehave()
    new = harness.another_agent("new", podUid=str(uuid.uuid4()))
    new.environ.update(scene.environ)
    await new.launch()

    async def read_log():
        scene.problems = "\n".join(line for line in new.log_tail(1000) if "check_takeover" in line)

    await scene.expect("the new agent names it", scene.to_be_named, scene.is_named, read_log)
    await scene.other_pod_starts_and_ends()
    if scene.to_be_named:
        assert (await harness.agent.ask("status"))["pid"] == harness.agent.pid
    scene.behave()
    await new.ready(TIMEOUT)


async def in_the_controller(scene, moment):
    node, log = scene.harness.node, scene.harness.node.folder / "controller.log"
    other = Plugin(Row("Controller", "run_controller", "", moment), 99, scene.site)
    scene.install([*scene.plugins, other])

    async def start():
        arguments = ["controller", "--listen", "off"]
        return await forks.spawn_daemon(sys.executable, node.settings_file, arguments, log, scene.environ)

    async def expect_work(what, plugins):
        for plugin in plugins:
            plugin.file("works").unlink(missing_ok=True)
        await scene.expect(what, plugins, lambda plugin: plugin.file("works").exists())

    async def read_log():
        scene.problems = "\n".join(re.findall(r".*(?:WARNING|ERROR).*", log.read_text(errors="replace")))

    if moment == "start":
        scene.misbehave()
    controller = await start()
    try:
        if moment == "later":
            await expect_work("it runs before the fault", scene.plugins)
            scene.misbehave()
        await scene.expect("the fault happens", [p for p in scene.plugins if p.row.point != "stop"], Plugin.has_fired)
        await scene.expect("a warning names it", scene.to_be_named, scene.is_named, read_log)
        await expect_work("this healthy controller runs", [other])

        for plugin in scene.plugins:
            if plugin.row.point != "stop":
                plugin.file("fault").unlink()
        await expect_work("it runs afterwards", [p for p in scene.plugins if not p.row.expected.needs_restart])
        controller.terminate()
        assert await asyncio.wait_for(controller.wait(), TIMEOUT) == 0
        scene.check("the fault happens", scene.plugins, Plugin.has_fired)
        assert log.stat().st_size < MAX_OUTPUT
    finally:
        with contextlib.suppress(ProcessLookupError):
            controller.kill()


async def in_the_commands(scene):
    folder = scene.harness.node.folder
    (folder / "class.json").write_text(json.dumps(objects.device_class()))
    scene.install(scene.plugins)
    commands = [
        ("plugins", "-o", "json"),  # Without an agent, it loads the plugins itself.
        ("config", "check", str(folder / "class.json")),
        ("status", "--cluster"),
        ("gather", "--cluster", str(folder / "bundle.tar.gz")),
    ]

    async def run_all():
        listed, *others = [await scene.run(*command, **scene.environ) for command in commands]
        assert "0 faults" in others[0].out + others[0].err
        (folder / "bundle.tar.gz").unlink()
        broken = [row["name"] for row in json.loads(listed.out) if row["reason"]]
        scene.problems = "\n".join([*broken, listed.err, *(output.out + output.err for output in others)])

    scene.misbehave()
    await run_all()
    scene.check("the fault happens", scene.plugins, Plugin.has_fired)
    scene.check("a warning names it", scene.to_be_named, scene.is_named)
    scene.behave()
    await run_all()
    scene.check("the warning is gone afterwards", scene.plugins, lambda plugin: not scene.is_named(plugin))


def selected_batches():
    seed, pattern = int(os.environ.get("DRAGOMAN_PLUGIN_SEED", "1")), os.environ.get("DRAGOMAN_PLUGIN_FAULTS")
    batches = rows.batches([row for row in rows.ROWS if re.search(pattern or "", str(row))], seed)
    if pattern:
        return [(batch, pytest.mark.variation) for batch in batches]

    at_start = next(batch for batch in batches if batch[0].scene == "node-start")
    later, further, *_ = (batch for batch in batches if batch[0].scene == "node-later")
    later = [*rows.ALWAYS_SAMPLED, *(row for row in later[:10] if row not in rows.ALWAYS_SAMPLED)]
    return [(at_start[:10], pytest.mark.variation), (later, pytest.mark.variation), (further[:10], pytest.mark.soak)]


BATCHES = [
    pytest.param(batch, marks=mark, id=f"{number}-{batch[0].scene}-{len(batch)}rows")
    for number, (batch, mark) in enumerate(selected_batches())
]


@pytest.mark.parametrize("batch", BATCHES)
async def test_a_plugins_fault_stays_local_is_named_and_clears(make_harness, batch):
    harness = await make_harness(defaults=True)
    harness.configure(deviceManagerConfigs=harness.with_dummies(3 * len(batch) + 1))
    scene, first = Scene(harness, batch), batch[0]
    try:
        if first.kind == "Commands":
            await in_the_commands(scene)
        elif first.kind == "Controller":
            await in_the_controller(scene, first.moment)
        elif first.moment == "takeover":
            await in_a_takeover(scene)
        else:
            await in_the_agent(scene, first.moment)
    except Exception as error:
        error.add_note("\n".join([*(f"{plugin.name}: {plugin.row}" for plugin in scene.plugins), *scene.failures]))
        raise
    finally:
        scene.behave()
    assert not scene.failures, "\n".join(scene.failures)


def test_every_hook_of_every_kind_of_plugin_has_rows():
    assert {kind.__name__ for kind in api.Plugin.__args__} == set(rows.KINDS)
    allowed = {
        (kind, name) for kind in rows.KINDS for name, hook in HOOKS.items() if issubclass(getattr(api, kind), hook.kind)
    }
    loading = {(kind, point) for kind in rows.KINDS for point in ("import", "settings", "constructor")}
    assert {(row.kind, row.point) for row in rows.ROWS} == (allowed - rows.NEVER_CALLED) | loading
