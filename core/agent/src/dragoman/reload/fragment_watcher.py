"""Adds the devices of the ConfigFragments that select this node to the device managers' settings.

Fragments come from the cluster (``client``) or from *drop-in* files beside the node's settings. Whenever they change,
they are parsed (``fragment``) and become a new ``FragmentExtension``. A fragment that is invalid, or
that a manager refuses, is left out and reported as a problem.

A fragment can be *generated* from another object, such as a Multus definition. Messages then name that object, the
*origin*.

The extension that the managers have accepted is *in force*. It is saved on disk, so that a restart has it at once.
Its ``compose`` adds the entries to the node's settings. The result has what was ``added``, and the fragments that are
``left_out`` because they conflict with those settings or with an older fragment.
"""

import asyncio
from collections.abc import Awaitable, Callable, Iterable, Iterator, Mapping, Sequence

from packaging.utils import canonicalize_name

from dragoman.aio.clock import Clock
from dragoman.aio.tasks import Background
from dragoman.aio.wakeup import Wakeup
from dragoman.devices.node_facts import NodeFactsTracker
from dragoman.kube.client.rest import KubeClient
from dragoman.model.causes import devices_not_offered
from dragoman.model.devices.pools import PoolConfig
from dragoman.model.packages import INSTALL_OR_UNBLOCK, no_plugin_for, package_note
from dragoman.plugins import PluginSet
from dragoman.reload.fragments import saved
from dragoman.reload.fragments.client import FragmentClient
from dragoman.reload.fragments.composition import is_usable
from dragoman.reload.fragments.extension import FragmentExtension
from dragoman.reload.fragments.fragment import KIND, Fragment, networks_by_entry, of_drop_in, parse
from dragoman.reload.live_settings import LiveSettings
from dragoman.settings import Loaded, Settings
from dragoman.settings.installed import MANAGER_PART, Installed
from dragoman_hookspecs import Fault, InvalidConfig, JsonObject
from dragoman_kit.reports import Facts, ReportedProblem

REASON = "FragmentNotApplied"
SETTLE, LONGEST_SETTLE = 0.2, 3.0
"""Seconds without a change after which a round begins, and after which it begins regardless.

Each round reads all fragments, and recreates the managers whose entries differ, so a burst should cause few.
"""


def saved_extension(settings: Settings, installed: Installed) -> FragmentExtension | None:
    """Return the extension that was in force in the previous run, if there was one."""
    fragments = saved.read(settings.paths.state_dir, installed)
    return FragmentExtension(fragments, installed) if fragments else None


class Fragments:
    """Watches the fragments, and puts a new extension in force when those that select this node have changed.

    ``apply_settings`` passes settings to the plugins, and raises ``InvalidConfig`` if one refuses them. ``report``
    replaces the fragments' problems.
    """

    def __init__(
        self,
        live: LiveSettings,
        plugins: PluginSet,
        facts: NodeFactsTracker,
        client: KubeClient,
        clock: Clock,
        *,
        apply_settings: Callable[[Settings, Background], Awaitable[None]],
        report: Callable[[Iterable[ReportedProblem]], None],
    ) -> None:
        self._live = live
        self._plugins = plugins
        self._facts = facts
        self._clock = clock
        self._apply_settings = apply_settings
        self._report = report
        self._changed = Wakeup()
        self.client = FragmentClient(client, clock, self._changed.set)
        self._empty = self._extension(())
        """The extension without fragments, which stands in while none is in force."""
        self._parsed = {fragment.name: fragment for fragment in self._in_force.fragments}
        """All known fragments by name, whether or not they select this node."""
        self._refused: dict[Fragment, Sequence[Fault]] = {}
        """The fragments that a manager's settings class accepts, but the manager itself does not."""
        self._facts.on_change(self._changed.set)

    @property
    def _in_force(self) -> FragmentExtension:
        return self._live.extension or self._empty

    def start(self, tasks: Background) -> None:
        """Follow the fragments in ``tasks``."""
        tasks.start(self.client.watch, lambda: self._follow(tasks))

    def settings_changed(self) -> None:
        """Check the fragments again, since a plugin may have been installed or a drop-in changed."""
        self._changed.set()

    def extended_settings(self) -> Loaded:
        """Return the settings as the plugins get them, with the origins of what was added."""
        loaded = self._live.loaded
        return self._in_force.compose(loaded.settings).on_top_of(loaded)

    def entry_origins(self) -> Mapping[str, str]:
        """Return the origin of each entry that comes from a generated fragment, by the entry's name."""
        added = self._in_force.compose(self._live.now).added
        return {name: addition.origin for (_, name), addition in added.items() if addition.origin}

    def entry_networks(self) -> Mapping[str, str]:
        """Return ``networks_by_entry`` of the fragments in force."""
        return networks_by_entry(self._in_force.fragments)

    def pools(self) -> list[PoolConfig]:
        """Return the pools of the fragments in force."""
        return [pool for fragment in self._in_force.fragments for pool in fragment.pools]

    def withheld_entries(self) -> Mapping[str, ReportedProblem]:
        """Return why entries that were to be added to the settings reach no manager, by their name.

        A Network that the node refuses is among them, by the name of its fragment.
        """
        settings = self._live.now
        composition = self._in_force.compose(settings)
        managers = {
            each.manager.type: each.manager for fragment in self._in_force.fragments for each in fragment.entries
        }
        unusable = {type_ for type_, manager in managers.items() if not is_usable(settings, manager)}
        reasons = self._in_force.placement(settings).refused_fragments()
        for fragment in self._in_force.fragments:
            # ``unknown`` are the fragment's settings keys that no installed manager reads.
            for key in fragment.unknown:
                reasons |= dict.fromkeys(fragment.entry_names, _plugin_missing(key))
            for entry in fragment.entries:
                if entry.manager.type in unusable:
                    section = f"{MANAGER_PART}.{entry.manager.settings_key}"
                    reasons[entry.name] = devices_not_offered(
                        f"{section} is disabled or invalid in the node's settings"
                    )

        for fragment, faults in {**composition.left_out, **self._refused}.items():
            reasons |= dict.fromkeys(fragment.entry_names, devices_not_offered(_why(fragment, faults)))
        return reasons

    async def _follow(self, tasks: Background) -> None:
        """Put the fragments that select this node in force after each change, until cancelled."""
        await self._facts.wait_first()  # without its labels, the node would match the wrong selectors
        self._changed.set()  # drop-ins do not wait for the cluster's fragments
        while True:
            self._report(self._problems())
            await self._changed.wait_for_burst(self._clock, quiet=SETTLE, longest=LONGEST_SETTLE)
            sources = self._sources()
            if sources is None:
                continue

            self._parsed = await asyncio.to_thread(self._parse, sources)
            labels = self._facts.labels
            selected = [fragment for fragment in self._parsed.values() if fragment.selector.matches(labels)]
            # A refused fragment is not tried again until it changes, or selects this node anew.
            self._refused = {fragment: self._refused[fragment] for fragment in selected if fragment in self._refused}
            wanted = _oldest_first(fragment for fragment in selected if fragment not in self._refused)

            if wanted != list(self._in_force.fragments):
                async with self._live.changing:  # holds back reloads
                    await self._change(wanted, tasks)
                self._live.notify()
                await asyncio.to_thread(saved.write, self._live.now.paths.state_dir, self._in_force.fragments)

    def _sources(self) -> dict[str, JsonObject] | None:
        """Return the unparsed fragments by name, or None if the cluster's are not known and no drop-in has changed.

        While the drop-ins or the cluster's fragments cannot be read, their previous versions are returned.
        """
        local = self._live.local
        previous_drop_ins = {name: fragment.source for name, fragment in self._parsed.items() if fragment.is_drop_in}
        if local.files_error:
            drop_ins = previous_drop_ins
        else:
            drop_ins = {file.name: of_drop_in(file) for file in local.files.fragments}

        of_cluster = self.client.current
        if of_cluster is None:
            if drop_ins == previous_drop_ins:
                return None
            of_cluster = {name: fragment.source for name, fragment in self._parsed.items() if not fragment.is_drop_in}
        return drop_ins | of_cluster

    def _parse(self, sources: Mapping[str, JsonObject]) -> dict[str, Fragment]:
        """Parse the fragments. An unchanged one is reused, unless a manager for it has been installed since."""
        installed = self._plugins.installed
        installed_keys = {descriptor.settings_key for descriptor in installed.descriptors}
        parsed = {}
        for name, source in sources.items():
            previous = self._parsed.get(name)
            if previous and previous.source == source and installed_keys.isdisjoint(previous.unknown):
                parsed[name] = previous
            else:
                parsed[name] = parse(source, installed)
        return parsed

    async def _change(self, wanted: Sequence[Fragment], tasks: Background) -> None:
        """Put these fragments in force, except those that a manager refuses."""
        if self._in_force is self._empty or self._in_force.installed != self._plugins.installed:
            # The managers get their new entries before the new extension is in force, so a scan may list the new
            # devices too early. The old extension keeps such devices out of the node's own pools, but only if it knows
            # their manager. So first renew the old extension, with the plugins that are installed now.
            await self._apply(self._in_force.fragments, tasks)
        faults = await self._apply(wanted, tasks)
        if faults:
            await self._add_one_by_one(wanted, tasks)

    async def _add_one_by_one(self, wanted: Sequence[Fragment], tasks: Background) -> None:
        """Find out which of the new fragments a manager refuses, and put the others in force."""
        known = set(self._in_force.fragments)
        accepted = [fragment for fragment in wanted if fragment in known]
        await self._apply(accepted, tasks)

        for fragment in wanted:
            if fragment in known:
                continue
            if faults := await self._apply([*accepted, fragment], tasks):
                self._refused[fragment] = faults
            else:
                accepted.append(fragment)

    async def _apply(self, fragments: Sequence[Fragment], tasks: Background) -> Sequence[Fault]:
        """Put the fragments in force. If a manager refuses them, return why, and keep the previous ones."""
        extension = self._extension(fragments)
        extended = await asyncio.to_thread(extension.extend, self._live.now)
        try:
            await self._apply_settings(extended, tasks)
        except InvalidConfig as error:
            return error.faults
        self._live.extension = extension
        return ()

    def _extension(self, fragments: Sequence[Fragment]) -> FragmentExtension:
        return FragmentExtension(_oldest_first(fragments), self._plugins.installed)

    def _problems(self) -> Iterator[ReportedProblem]:
        """Yield a problem for each fragment that is not applied in full, and one if fragments cannot be read."""
        settings, fragments = self._live.now, self._in_force.fragments
        for fragment, faults in {**self._in_force.compose(settings).left_out, **self._refused}.items():
            message = f"{fragment.title} is left out: {_why(fragment, faults)}"
            advice = (
                "correct it, or the node's settings"
                if fragment.annotations.origin
                else "correct it; dragoman config check tests it"
            )
            yield ReportedProblem(reason=REASON, message=message, advice=advice)

        # A missing manager is not reported here if it is blocked on purpose, or the node's own settings name it too.
        blocked = {canonicalize_name(name).removeprefix("dragoman-") for name in settings.blocked_plugins}
        for fragment in fragments:
            for key in fragment.unknown:
                if key.lower() not in blocked and key not in settings.device_manager_configs:
                    message = f"{fragment.title} has entries for {key}, which no manager on this node reads"
                    message += package_note(MANAGER_PART, key)
                    yield ReportedProblem(
                        reason=REASON, message=message, advice="install it, or narrow the nodeSelector"
                    )

        if self.client.denied and not all(fragment.is_drop_in for fragment in fragments):
            message = f"{KIND}s cannot be read, so the last ones stay in force"
            yield ReportedProblem(reason=REASON, message=message, advice="allow list and watch on configfragments")


def _oldest_first(fragments: Iterable[Fragment]) -> list[Fragment]:
    """Sort fragments by precedence: where two conflict, the older one wins."""
    return sorted(fragments, key=lambda fragment: fragment.age)


def _plugin_missing(key: str) -> ReportedProblem:
    return devices_not_offered(
        no_plugin_for(MANAGER_PART, key), Facts(reason="PluginMissing", advice=INSTALL_OR_UNBLOCK)
    )


def _why(fragment: Fragment, faults: Sequence[Fault]) -> str:
    """Join the faults. Leave out their paths if the fragment is generated, since its user has never seen it."""
    return "; ".join(fault.message if fragment.annotations.origin else str(fault) for fault in faults)
