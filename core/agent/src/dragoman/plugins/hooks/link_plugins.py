"""Calls the hooks of link plugins, which add behaviour to any manager's links.

A plugin acts on a link if the parameter ``linkPlugins`` names it, or if its descriptor has ``all_links``. A *step* is
one of its hooks around an attach or detach. A *sweep* lets it remove what it left behind for links that are gone.
``reconcile.links.link_steps`` decides when each is called.

In this module, ``plugin`` is a link plugin's descriptor, and ``calls`` is the ``PluginCalls`` that runs its hooks.
``calls.plugin`` is the loaded plugin, with its status. ``named`` are the plugin types in a link's ``linkPlugins``.
"""

import asyncio
from collections.abc import Awaitable, Callable, Collection, Hashable, Sequence
from functools import partial

from loguru import logger

from dragoman.aio.locks import SharedLocks
from dragoman.aio.threads import call_on_loop
from dragoman.model.packages import package_note
from dragoman.plugins import PluginState, PluginStatus
from dragoman.plugins.hooks.calls import About, PluginCalls, PluginMissing, PluginTimeout, about
from dragoman.plugins.idleness import Idleness
from dragoman.text import bounded
from dragoman_hookspecs import (
    AdmitDevice,
    AttachLink,
    Attachment,
    AttachPending,
    CheckLink,
    CheckTakeover,
    ClaimDevice,
    DescribeClaim,
    Descriptor,
    DetachLink,
    DeviceDescription,
    DeviceError,
    DragomanError,
    InvalidConfig,
    JsonObject,
    LinkPlugin,
    SweepLinks,
    VerifyLinks,
)
from dragoman_kit.redaction import described


class LinkHooks:
    """Selects link plugins and calls their hooks. A hook that a plugin lacks does nothing. Errors name the plugin.

    ``served`` returns the loaded plugins of all kinds, and ``refused`` those that could not be created. ``settled``
    waits while a change of settings stops or starts a plugin. ``unimported`` returns the enabled plugins for all links
    whose import has failed.
    """

    def __init__(
        self,
        served: Callable[[], Sequence[PluginCalls]],
        refused: Callable[[], Sequence[tuple[PluginStatus, Descriptor]]],
        settled: Callable[[PluginCalls], Awaitable[None]] = lambda _: asyncio.sleep(0),
        unimported: Callable[[], Sequence[PluginStatus]] = tuple,
    ) -> None:
        self._unimported = unimported
        self._settled = settled
        self._refused = refused
        self._served = served
        self._sorted: Sequence[tuple[LinkPlugin, PluginCalls]] = ()
        self._sorted_from: Sequence[PluginCalls] = ()
        self._sweeping = SharedLocks()
        """Steps share their plugin's lock, so a sweep never removes what one of them has just created."""
        self._swept: dict[str, object] = {}
        """By plugin type: the plugin object that has swept since ``request_sweeps``, represented by its ``relay``
        attribute. A plugin that is recreated for new settings has another relay, and so sweeps again."""
        self.on_work: Callable[[str], None] = lambda _: None
        """Called with the type of a plugin that is no longer idle, and has skipped links to catch up on."""

    def installed(self) -> list[LinkPlugin]:
        """Return the descriptors, also of plugins that could not be created."""
        return [*self.loaded().values(), *(plugin for _, plugin in self._refused() if isinstance(plugin, LinkPlugin))]

    def loaded(self) -> dict[str, LinkPlugin]:
        """Return the plugins that can be called, by type and in the order of their steps."""
        return {plugin.type: plugin for plugin, _ in self._in_order()}

    def wanted(self, named: Collection[str]) -> list[LinkPlugin]:
        """Return the enabled plugins that act on a link whose parameters name these, in order."""
        enabled = (plugin for plugin, calls in self._in_order() if calls.plugin.enabled)
        return [plugin for plugin in enabled if plugin.all_links or plugin.type in named]

    def required(self, named: Collection[str]) -> list[LinkPlugin]:
        """Like ``wanted``, but raise ``PluginMissing`` if a plugin that should act on the link is unavailable."""
        if unimported := self._unimported():
            raise PluginMissing(f"{unimported[0]} acts on all links, and is not loaded: {unimported[0].reason}")

        wanted = self.wanted(named)
        missing = set(named) - {plugin.type for plugin in wanted}

        # A named plugin must be available. One that acts on all links may be disabled, but must not be broken.
        disabled = [(calls.plugin.status, plugin) for plugin, calls in self._in_order() if not calls.plugin.enabled]
        for status, plugin in (*disabled, *self._refused()):
            if not isinstance(plugin, LinkPlugin):
                continue
            is_broken = status.state is not PluginState.DISABLED
            if plugin.type in missing or (plugin.all_links and is_broken):
                raise _unavailable(plugin, status)

        if missing:
            name = min(missing)
            package = package_note("linkPlugins", name)
            advice = "install its distribution, or see in dragoman plugins why it is not loaded"
            raise PluginMissing(f"link plugin {name} is not installed on this node{package}; {advice}")
        return wanted

    def idleness(self, plugin: LinkPlugin) -> Idleness:
        """Return whether a plugin is idle, and for which links its hooks are skipped."""
        return self._calls(plugin).plugin.idleness

    def try_skip(self, plugin: LinkPlugin, link: Hashable) -> bool:
        """Skip a plugin's hooks for a new link if the plugin is idle, and return whether it is."""
        on_work = partial(call_on_loop, asyncio.get_running_loop(), partial(self.on_work, plugin.type))
        return self.idleness(plugin).try_skip(link, on_work)

    def for_closed_vlans(self) -> LinkPlugin | None:
        """Return the plugin that drops their tags, or None if it was never enabled. Raises ``PluginMissing``."""
        if loaded := [plugin for plugin, _ in self._in_order() if plugin.drops_closed_vlans]:
            return loaded[0]
        for status, plugin in self._refused():
            if isinstance(plugin, LinkPlugin) and plugin.drops_closed_vlans:
                if status.state is PluginState.DISABLED:
                    return None
                raise _unavailable(plugin, status)
        raise PluginMissing("no link plugin that drops their tags is loaded; dragoman plugins shows why")

    def are_closed_vlans_off(self) -> bool:
        """Return whether the settings have disabled that plugin since it was loaded."""
        states = (calls.plugin.status.state for plugin, calls in self._in_order() if plugin.drops_closed_vlans)
        return PluginState.DISABLED in states

    def broken(self, type_: str) -> PluginMissing | None:
        """Return why a plugin could not be created. Return None if it is loaded, disabled or not installed."""
        for status, plugin in self._refused():
            if isinstance(plugin, LinkPlugin) and plugin.type == type_ and status.state is not PluginState.DISABLED:
                return _unavailable(plugin, status)
        return None

    async def check(self, plugin: LinkPlugin, request: CheckLink) -> InvalidConfig | None:
        """Return why the plugin refuses an allocation, or None."""
        calls = self._calls(plugin)
        if not calls.plugin.has("check_link"):
            return None
        await self._settled(calls)
        try:
            refusal: InvalidConfig | None = await calls.call("check_link", request, about=about(request.allocation))
        except InvalidConfig as error:
            return error
        except DragomanError as error:
            raise DeviceError(f"link plugin {plugin.type}: {error}") from error
        return refusal

    async def admit(self, named: Collection[str], request: Callable[[LinkPlugin], AdmitDevice]) -> None:
        """Let the plugins that act on a device refuse it once it is set up. Raises ``DeviceError``.

        ``request`` builds the hook's argument, and is called only for plugins that have the hook.
        """
        for plugin in self.wanted(named):
            calls = self._calls(plugin)
            is_skipped = calls.plugin.idleness.is_idle and plugin.type not in named
            if is_skipped or not calls.plugin.has("admit_device"):
                continue
            await self._settled(calls)
            try:
                admission = request(plugin)
                await calls.call("admit_device", admission, about=about(admission.record.allocation))
            except DragomanError as error:
                raise DeviceError(f"link plugin {plugin.type}: {error}") from error

    async def step(self, plugin: LinkPlugin, hook: str, request: AttachLink | DetachLink) -> JsonObject:
        """Call a hook for one link. Only ``plan_link`` has a result. Raises ``DeviceError``."""
        calls = self._calls(plugin)
        if not calls.plugin.has(hook):
            return {}

        subject = about(request.link.record.allocation)
        undoes = isinstance(request, DetachLink)
        try:
            async with self._sweeping.shared([plugin.type]):
                await self._settled(calls)
                # A sweep that has timed out still runs, without the lock.
                if any(call.startswith("sweep_links") for call in calls.unfinished()):
                    raise PluginTimeout("sweep_links has not returned yet")
                plan: JsonObject = await calls.call(hook, request, about=subject, wait_for_abandoned=undoes)
        except DragomanError as error:
            # A step cannot be resumed, so only ``plan_link``, which changes nothing, may ask to be repeated.
            message = f"link plugin {plugin.type}: {error}"
            if hook == "plan_link" and isinstance(error, AttachPending):
                raise AttachPending(message) from error
            raise DeviceError(message) from error
        return plan

    def describers(self, named: Collection[str]) -> list[LinkPlugin]:
        """Return the plugins whose ``describe_claim`` is to be called for a claim.

        These are all enabled plugins with that hook, and the disabled ones that the claim names.
        """
        with_hook = ((plugin, calls) for plugin, calls in self._in_order() if calls.plugin.has("describe_claim"))
        return [plugin for plugin, calls in with_hook if plugin.type in named or calls.plugin.enabled]

    async def describe(
        self, plugin: LinkPlugin, devices: Sequence[ClaimDevice], *, is_named: bool
    ) -> Sequence[DeviceDescription]:
        """Return what the plugin adds to each device of one claim. Raises ``DeviceError``."""
        calls = self._calls(plugin)
        if not (is_named or _may_describe(plugin, devices)):
            return [DeviceDescription()] * len(devices)
        await self._settled(calls)

        claim = about(devices[0].record.allocation).claim
        request = DescribeClaim(devices=tuple(devices))
        subject = About(claim=claim, key=claim, is_optional=not is_named)
        try:
            descriptions: Sequence[DeviceDescription] = await calls.call("describe_claim", request, about=subject)
        except DragomanError as error:
            raise DeviceError(f"link plugin {plugin.type}: {error}") from error
        return descriptions

    async def verify(self, plugin: LinkPlugin, links: Sequence[Attachment]) -> Sequence[str]:
        """Return for each link how it differs from what the plugin has set up, or ""."""
        if not (links and self._calls(plugin).plugin.has("verify_links")):
            return [""] * len(links)
        calls = self._calls(plugin)
        await self._settled(calls)
        differences: Sequence[str] = await calls.call("verify_links", VerifyLinks(links=tuple(links)))
        return differences

    async def check_takeover(self, request: CheckTakeover) -> list[str]:
        """Before this agent takes over from an older one, return why plugins could not continue that agent's work.

        Disabled plugins are asked too, because they still serve their links.
        """
        objections = []
        for plugin, calls in self._in_order():
            if calls.plugin.has("check_takeover"):
                try:
                    await calls.call("check_takeover", request)
                except DragomanError as error:
                    objections.append(f"link plugin {plugin.type}: {error}")
        return objections

    def request_sweeps(self) -> None:
        """Make every plugin's sweep due."""
        self._swept.clear()

    async def sweep(self, plugin: LinkPlugin, links: Callable[[], Sequence[Attachment]]) -> None:
        """Let a plugin sweep, unless it has done so since ``request_sweeps`` and since it was created.

        ``links`` is called only when none of the plugin's steps is running.
        """
        calls = self._calls(plugin)
        if not calls.plugin.has("sweep_links") or self._swept.get(plugin.type) is calls.plugin.relay:
            return
        async with self._sweeping.exclusive(plugin.type):
            await self._settled(calls)
            if not calls.unfinished():  # a step that has timed out still runs, without the lock
                instance = calls.plugin.relay
                await calls.call("sweep_links", SweepLinks(links=tuple(links())))
                self._swept[plugin.type] = instance

    def _in_order(self) -> Sequence[tuple[LinkPlugin, PluginCalls]]:
        """Return the loaded link plugins. Each step asks several times, so they are sorted once for each list."""
        served = self._served()
        if served is not self._sorted_from:
            pairs = ((calls.plugin.descriptor, calls) for calls in served)
            link_plugins = ((plugin, calls) for plugin, calls in pairs if isinstance(plugin, LinkPlugin))
            self._sorted = sorted(link_plugins, key=lambda pair: (pair[0].order, pair[0].type))
            self._sorted_from = served
        return self._sorted

    def _calls(self, plugin: LinkPlugin) -> PluginCalls:
        return next(calls for loaded, calls in self._in_order() if loaded.type == plugin.type)


def _may_describe(plugin: LinkPlugin, devices: Sequence[ClaimDevice]) -> bool:
    """Return whether ``describe_claim`` may add something to these devices. Raises ``DeviceError``, and logs that."""
    try:
        return plugin.describes is None or any(plugin.describes(device.record) for device in devices)
    except (Exception, SystemExit) as error:
        message = f"link plugin {plugin.type}: describes raised {bounded(described(error))}"
        logger.bind(plugin=plugin.type).warning("{}", message)
        raise DeviceError(message) from error


def _unavailable(plugin: LinkPlugin, status: PluginStatus) -> PluginMissing:
    reason = status.reason or "it has not been started yet"
    return PluginMissing(f"link plugin {plugin.type} is not available on this node: {reason}")
