"""Keeps the managers' settings extended by the fragments that select this node."""

from __future__ import annotations

import asyncio
import functools
from collections.abc import Callable, Iterator, Mapping, Sequence
from dataclasses import replace

from packaging.utils import canonicalize_name

from dragoman.aio.tasks import Background
from dragoman.aio.wakeup import Wakeup
from dragoman.app.components import Components
from dragoman.app.reload.apply import apply_sections
from dragoman.builtin.fragments import saved
from dragoman.builtin.fragments.client import FragmentClient
from dragoman.builtin.fragments.composition import Composition, compose, is_usable
from dragoman.builtin.fragments.fragment import KIND, Fragment, parse
from dragoman.builtin.fragments.placement import Placement
from dragoman.builtin_registry import hookimpl
from dragoman.config import Loaded, Settings
from dragoman.model.installed import MANAGER_PART, Installed
from dragoman.model.problems import Problem
from dragoman_hookspecs import Fault, InvalidConfig, JsonObject

REASON = "FragmentNotApplied"
SETTLE = 0.2
"""Seconds to wait for further changes, since each round recreates the managers whose entries differ."""


@hookimpl
def settings_extension(settings: Settings, installed: Installed) -> Callable[[Settings], Settings]:
    return _Extension(saved.read(settings.paths.state_dir, installed))


@hookimpl
def extend_agent(agent: Components) -> object:
    return _Fragments(agent)


class _Extension:
    """Adds some fragments to any settings, and remembers its last result."""

    def __init__(self, fragments: Sequence[Fragment]) -> None:
        self.fragments = fragments
        self._last: tuple[Settings, Composition] | None = None

    def __call__(self, settings: Settings) -> Settings:
        return self.compose(settings).settings

    def compose(self, settings: Settings) -> Composition:
        last = self._last
        if last is None or last[0] != settings:
            last = self._last = settings, compose(settings, self.fragments)
        return last[1]


class _Fragments:
    def __init__(self, agent: Components) -> None:
        self._agent = agent
        self._changed = Wakeup()
        self._client = FragmentClient(agent.side_client, agent.clock, self._changed.set)
        self._in_force = agent.live.extend if isinstance(agent.live.extend, _Extension) else _Extension(())
        self._parsed = {each.name: each for each in self._in_force.fragments}
        self._refused: dict[Fragment, Sequence[Fault]] = {}
        """Those that a manager's settings class accepts, but not the manager itself."""
        self._placing = False
        self._placement: Placement | None = None
        agent.devices.facts.on_change(self._changed.set)
        self._place()

    @hookimpl
    def activating(self, tasks: Background) -> None:
        tasks.start(self._client.watch, lambda: self._follow(tasks))

    @hookimpl
    def settings_changed(self) -> None:
        self._place()
        self._changed.set()  # a plugin may have been installed

    @hookimpl
    def extended_settings(self) -> Loaded:
        loaded = self._agent.live.loaded
        composition, origins = self._in_force.compose(loaded.settings), dict(loaded.origins)
        for added in composition.added.values():
            path = f"{MANAGER_PART}.{added.entry.manager.settings_key}.{added.entry.key}"
            source = f"{added.entry.name} of {KIND} {added.fragments[0].name}"
            origins[path] = f"{origins[path]}, {source}" if path in origins else source
        return replace(loaded, settings=composition.settings, origins=origins)

    @hookimpl
    def entry_origins(self) -> Mapping[str, str]:
        added = self._in_force.compose(self._agent.live.now).added
        return {name: origin for (_, name), each in added.items() if (origin := each.origin)}

    @hookimpl
    def withheld_entries(self) -> Mapping[str, str]:
        settings = self._agent.live.now
        composition = self._in_force.compose(settings)
        found = dict(self._placement.conflicts) if self._placement else {}
        for fragment in self._in_force.fragments:
            for key in fragment.unknown:
                found |= dict.fromkeys(fragment.entry_names, f"the node has no plugin for {key}, or blocks it")
            for entry in fragment.entries:
                if not is_usable(settings, entry.manager):
                    section = f"{MANAGER_PART}.{entry.manager.settings_key}"
                    found[entry.name] = f"{section} is disabled or invalid in the node's settings"
        for fragment, faults in {**composition.left_out, **self._refused}.items():
            found |= dict.fromkeys(fragment.entry_names, _why(fragment, faults))
        return found

    async def _follow(self, tasks: Background) -> None:
        agent = self._agent
        await agent.devices.facts.wait_first()  # without its labels, the node would match the wrong selectors
        while True:
            self._report()
            await self._changed.wait(agent.clock)
            await agent.clock.sleep(SETTLE)
            if self._client.current is None:
                continue
            self._parsed = await asyncio.to_thread(self._parse, dict(self._client.current))
            selected = [each for each in self._parsed.values() if each.selector.matches(agent.devices.facts.labels)]
            self._refused = {each: self._refused[each] for each in selected if each in self._refused}
            wanted = sorted((each for each in selected if each not in self._refused), key=lambda each: each.age)
            if wanted != list(self._in_force.fragments):
                async with agent.live.changing:
                    await self._change(wanted, tasks)
                for callback in agent.live.on_change:
                    callback()
                await asyncio.to_thread(saved.write, agent.live.now.paths.state_dir, self._in_force.fragments)

    def _parse(self, sources: Mapping[str, JsonObject]) -> dict[str, Fragment]:
        installed = self._agent.plugins.installed
        keys = {each.settings_key for each in installed.descriptors}
        known = {name: each for name, each in self._parsed.items() if keys.isdisjoint(each.unknown)}
        return {
            name: known[name] if name in known and known[name].source == source else parse(source, installed)
            for name, source in sources.items()
        }

    async def _change(self, wanted: Sequence[Fragment], tasks: Background) -> None:
        if not await self._apply(wanted, tasks):
            return
        # Only a manager itself can say which of the new fragments it refuses.
        good = set(self._in_force.fragments) & set(wanted)
        await self._apply([each for each in wanted if each in good], tasks)
        for new in [each for each in wanted if each not in good]:
            if faults := await self._apply([each for each in wanted if each in good or each is new], tasks):
                self._refused[new] = faults
            else:
                good.add(new)

    async def _apply(self, fragments: Sequence[Fragment], tasks: Background) -> Sequence[Fault]:
        """Put the fragments in force, or return why a manager refuses them."""
        agent, extension = self._agent, _Extension(fragments)

        def recover(manager: str) -> None:
            tasks.start(functools.partial(agent.recover_manager, manager))

        new = await asyncio.to_thread(extension, agent.live.now)
        self._placing = True
        self._place()  # from now on a scan may list their devices
        try:
            await apply_sections(agent.hooks, agent.plugins, agent.live, new, recover)
        except InvalidConfig as error:
            return error.faults
        agent.live.extend = self._in_force = extension
        self._place()
        return ()

    def _place(self) -> None:
        self._placing |= bool(self._in_force.fragments)
        if self._placing:
            agent = self._agent
            placement = self._placement = Placement(
                agent.live.now, self._in_force.compose(agent.live.now), agent.plugins.installed
            )
            agent.devices.inventory.adjust, agent.devices.own_pools = placement.adjust, placement.pools

    def _report(self) -> None:
        self._agent.problems.report("fragments", self._problems())

    def _problems(self) -> Iterator[Problem]:
        settings, fragments = self._agent.live.now, self._in_force.fragments
        for fragment, faults in {**self._in_force.compose(settings).left_out, **self._refused}.items():
            message = f"{fragment.title} is left out: {_why(fragment, faults)}"
            advice = (
                "correct it, or the node's settings"
                if fragment.origin
                else "correct it; dragoman config check tests it"
            )
            yield Problem(reason=REASON, message=message, advice=advice)
        blocked = {canonicalize_name(name).removeprefix("dragoman-") for name in settings.blocked_plugins}
        for fragment in fragments:
            for key in fragment.unknown:
                if key.lower() not in blocked and key not in settings.device_manager_configs:
                    message = f"{fragment.title} has entries for {key}, which no manager on this node reads"
                    yield Problem(reason=REASON, message=message, advice="install it, or narrow the nodeSelector")
        if fragments and self._client.denied:
            message = f"{KIND}s cannot be read, so the last ones stay in force"
            yield Problem(reason=REASON, message=message, advice="allow list and watch on configfragments")


def _why(fragment: Fragment, faults: Sequence[Fault]) -> str:
    """Join the faults. Leave out their paths if the fragment is generated, since its user has never seen it."""
    return "; ".join(each.message if fragment.origin else str(each) for each in faults)
