"""A node whose link plugins note each call, and where the link was at that moment."""

import asyncio
from dataclasses import dataclass

from dragoman.plugins import Sections, load_descriptors
from dragoman.plugins.hooks import Hooks
from dragoman_hookspecs import Context, DeviceDescription, InvalidConfig, LinkPlugin, hookimpl
from tests.fakes.node import opaque

from .sandboxworld import run


@dataclass(frozen=True)
class Parameters:
    policy: str = "drop"


class FakeLinkPlugin:
    """``errors`` are raised by hook name. ``applied`` has the policy in force on each link, by its id."""

    def __init__(self, name, world):
        self.name, self.world = name, world
        self.errors, self.applied, self.seen, self.sweeps = {}, {}, {}, []
        self.describe = lambda _: DeviceDescription()
        self.context = None

    def create(self, context, _settings):
        self.context = context
        return self

    def _note(self, hook, request):
        inside = request.link.record.prepared.target.identity in self.world.node.links.inside
        self.world.calls.append((hook, self.name, "pod" if inside else "host"))
        self.seen[hook] = request
        if error := self.errors.get(hook):
            raise error

    @hookimpl
    def check_link(self, request):
        return InvalidConfig.at("policy", "is unknown") if policy(request) == "misspelt" else None

    @hookimpl
    def plan_link(self, request):
        self._note("plan_link", request)
        return {"previous": "none"}

    @hookimpl
    def before_attach(self, request):
        self._note("before_attach", request)

    @hookimpl
    def after_attach(self, request):
        self._note("after_attach", request)
        self.applied[request.link.id] = policy(request.link)

    @hookimpl
    def describe_claim(self, request):
        return [self.describe(each) for each in request.devices]

    @hookimpl
    def before_detach(self, request):
        self._note("before_detach", request)
        self.applied.pop(request.link.id, None)

    @hookimpl
    def after_detach(self, request):
        self._note("after_detach", request)

    @hookimpl
    def verify_links(self, request):
        return ["" if each.id in self.applied else "the rules are gone" for each in request.links]

    @hookimpl
    def sweep_links(self, request):
        self.sweeps.append([each.pod.name for each in request.links])


def policy(subject):
    return subject.parameters.policy if subject.parameters else "default"


class World:
    def __init__(self, node):
        self.node, self.calls, self.plugins, self._tasks = node, [], {}, []

    async def start(self, settings=None, lost=False, listed=True, **plugins):
        """Start an agent that has a plugin for each keyword, whose value holds arguments of its descriptor."""
        self.stop()
        descriptors = []
        for name, options in plugins.items():
            create = self.plugins.setdefault(name, FakeLinkPlugin(name, self)).create
            descriptors.append(
                (name, LinkPlugin(type=name, settings_key=name, create=create, parameters=Parameters, **options))
            )
        folder = self.node.folder
        context = Context(node_name="n", driver_name="d", state_dir=folder, cdi_dir=folder)
        loaded = load_descriptors(descriptors, Sections(others=settings or {}), context=lambda _: context)
        hooks = Hooks(loaded, inline=True)
        await hooks.start()
        running = self.node.sandboxes.running()
        self.node.hooks.link_plugins = hooks.link_plugins
        node = self.node = self.node.restart(lost=lost)
        await node.recover()
        if listed:
            await node.sandboxes.synchronize(running)
        self._tasks = [asyncio.create_task(work()) for work in (*node.engine.background(), node.status_queue.run)]
        await node.clock.settle()

    def stop(self):
        for task in self._tasks:
            task.cancel()

    async def pod(self, plugins=None, name="a", device="dummy0", **parameters):
        """Prepare a claim and run its sandbox."""
        config = opaque({"podIfName": "net1", **parameters, **({"linkPlugins": plugins} if plugins else {})})
        claim = self.node.claim(name, device, config=(config,))
        assert (await self.node.prepare(claim)).error == ""
        sandbox = self.node.sandbox(claim)
        await run(self.node, sandbox)
        return claim, sandbox

    def events(self, reason):
        return [each.message for each in self.node.events.events if each.reason == reason]
