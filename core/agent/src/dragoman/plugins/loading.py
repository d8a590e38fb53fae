"""Loads the installed plugins one by one, recording why any of them fails.

To load a plugin is to decode its settings, create its object from its descriptor, and check its hooks.
Each plugin has its own pluggy manager, so no plugin can answer or abort a call that is meant for another.

A *descriptor* is the object that a plugin's entry point names. It declares the plugin's kind and its settings class,
and creates the plugin's object. A plugin's *section* is its part of the settings. The *catalog* imports descriptors.
"""

import logging
from collections.abc import Callable, Collection, Iterable, Iterator, Sequence
from dataclasses import dataclass, field, replace
from functools import partial
from importlib.metadata import EntryPoint
from typing import Any

import pluggy
from loguru import logger

from dragoman.model.packages import package_note
from dragoman.plugins.catalog import LONG_TIMEOUT, Catalog, Entry, Timeout, is_named
from dragoman.plugins.entrypoints import NeededBy, PluginState, PluginStatus
from dragoman.plugins.hookcheck import hook_errors, implemented
from dragoman.plugins.idleness import Idleness
from dragoman.plugins.importing import Crashed, Rejected, StillLoading, run_with_timeout
from dragoman.plugins.redacting import redacted_errors
from dragoman.plugins.sections import Sections, section_path
from dragoman.plugins.services import MetricsSource, PluginCluster
from dragoman.settings.embedded_parameters import check_embedded
from dragoman.settings.installed import PLUGIN_PART, Installed, is_unconfigured
from dragoman.settings.sections import BrokenSettingsClass, CheckOverdue
from dragoman_hookspecs import (
    PROJECT,
    Commands,
    Context,
    Controller,
    Descriptor,
    DragomanError,
    InvalidConfig,
    LinkPlugin,
    Problem,
    Writer,
)
from dragoman_hookspecs import hooks as specs

type ContextFactory = Callable[[str], Context]
"""Returns the context for the plugin of that name, and creates its state directory."""


MAX_PROBLEMS = 1000
"""How many problems of one plugin are kept."""


class StartupRefused(DragomanError):
    """A required plugin is missing or broken, or one with ``strict_settings`` has invalid settings."""

    def __init__(self, message: str, statuses: Sequence[PluginStatus]) -> None:
        super().__init__(message)
        self.statuses = tuple(statuses)


class ProblemReport:
    """The problems that one plugin object reported last."""

    problems: tuple[Problem, ...] = ()

    def set(self, problems: Iterable[Problem]) -> None:
        """Replace them, from any thread. Raises ``TypeError``."""
        reported = tuple(problems)
        if wrong := [problem for problem in reported if not isinstance(problem, Problem)]:
            raise TypeError(f"report_problems takes Problem objects, not {type(wrong[0]).__name__}")
        self.problems = reported[:MAX_PROBLEMS]


@dataclass(frozen=True, slots=True, kw_only=True)
class LoadedPlugin:
    """A plugin whose hooks can be called. Its name is that of its entry point."""

    status: PluginStatus
    descriptor: Descriptor
    settings: Any
    enabled: bool
    relay: pluggy.HookRelay = field(repr=False)
    """Calls the hooks of the plugin's object. A recreated plugin has a new one."""
    reported: ProblemReport = field(default_factory=ProblemReport, compare=False)
    """The problems that the plugin has reported through its context."""
    cluster: PluginCluster = field(default_factory=PluginCluster, compare=False)
    """The plugin's access to the Kubernetes API, which works only while the plugin is started."""
    metrics: MetricsSource = field(default_factory=MetricsSource, compare=False)
    """Where the plugin registers the functions that return its metrics."""
    idleness: Idleness = field(default_factory=Idleness, compare=False)
    """Whether a link plugin has reported that it has nothing to do."""

    def has(self, hook: str) -> bool:
        """Return whether the plugin implements a hook."""
        return hook in self.status.hooks

    def call(self, hook: str, request: object = None) -> Any:
        """Call a hook on this thread. Return None if the plugin lacks it. Exceptions propagate."""
        arguments = {} if request is None else {"request": request}
        with redacted_errors(self.settings):
            results = getattr(self.relay, hook)(**arguments)
        return results[0] if results else None


class PluginSet:
    """The loaded plugins, and the status of all plugins. Skipped ones are logged at ``log_level``.

    A plugin whose descriptor is usable is in one of two lists. It starts in ``refused``, and ``retry_rejected`` moves
    it to ``loaded`` once its object can be created. That method thus serves both the first load and later settings.
    """

    def __init__(self, catalog: Catalog, context: ContextFactory, log_level: str = "WARNING") -> None:
        self.loaded: tuple[LoadedPlugin, ...] = ()
        self.statuses: tuple[PluginStatus, ...] = ()
        self.refused: tuple[tuple[PluginStatus, Descriptor], ...] = ()
        """The plugins that have not been created yet, or could not be created with their settings."""
        self.unimported: dict[NeededBy, dict[str, PluginStatus]] = {group: {} for group in NeededBy}
        """The enabled plugins that links or claims need, and that could not be imported, by their section's path."""
        self.sections = Sections()
        """The sections with which plugins were last created."""
        self._crashes: dict[PluginStatus, Crashed] = {}
        """The errors behind the statuses of the plugins whose own code has raised an exception or timed out."""
        self._catalog = catalog
        self._context = context
        self._log_level = log_level

    def __iter__(self) -> Iterator[LoadedPlugin]:
        return iter(self.loaded)

    @property
    def installed(self) -> Installed:
        """Every plugin that was found, loaded or not."""
        return self._catalog.installed()

    @property
    def descriptors(self) -> Sequence[Descriptor]:
        """Every descriptor that could be read."""
        return self.installed.descriptors

    @property
    def loading(self) -> list[PluginStatus]:
        """The plugins whose import, settings check or constructor has timed out, unless they are turned off."""
        overdue = [status for status in self.statuses if isinstance(self._crashes.get(status), StillLoading)]
        return [status for status in overdue if status.state is not PluginState.DISABLED]

    def awaited_by_claims(self, not_served: Iterable[tuple[PluginStatus, Descriptor]]) -> dict[str, PluginStatus]:
        """Return the enabled plugins that every claim needs and that cannot be called yet, by their section's path."""
        awaited = dict(self.unimported[NeededBy.ALL_CLAIMS])
        for status, descriptor in not_served:
            is_coming = status.state is PluginState.LOADED or self.may_load_later(status)
            if is_coming and status.state is not PluginState.DISABLED and self._catalog.is_for_all_claims(descriptor):
                awaited[section_path(descriptor)] = status
        return awaited

    def require_creation(self, names: Collection[str]) -> None:
        """Raise ``StartupRefused`` if the code of an enabled node part of these plugins has failed to create it.

        ``names`` are entry points or distributions. A part that is only slow does not count.
        """
        refusals = [
            f"{status} is required, and its part {descriptor.settings_key} is broken: {status.reason}"
            for status, descriptor in self.refused
            if is_named(status, names)
            and not isinstance(descriptor, Controller | Commands)
            and not self.sections.turns_off(section_path(descriptor))
            and status.state is PluginState.FAILED
            and status not in self.loading
        ]
        if refusals:
            raise StartupRefused("start refused: " + "; ".join(refusals), self.statuses)

    def may_load_later(self, status: PluginStatus) -> bool:
        """Return whether a plugin in ``refused`` could be created without a change of its settings."""
        return status.state is PluginState.FOUND or status in self._crashes

    def add(self, entries: Iterable[Entry]) -> None:
        """Record newly found plugins. Usable ones wait in ``refused`` until ``retry_rejected`` creates them."""
        for entry in entries:
            self.statuses += (entry.status,)
            if isinstance(entry.result, Rejected):
                self._reject(entry.status, entry.result)
            else:
                self.refused += ((entry.status, entry.result),)

    def finish_imports(self, only: type[Descriptor] = Descriptor) -> None:
        """Add the plugins of a kind whose import had timed out, and has ended since."""
        for old, entries in self._catalog.finish_imports():
            self.add(entry for entry in entries if isinstance(entry.result, only | Rejected))
            self.statuses = tuple(status for status in self.statuses if status != old)

    def find_new(self) -> None:
        """Add the plugins that were installed since the last look. It blocks while they are imported."""
        self.finish_imports()
        for entry in self._catalog.scan():
            result = entry.result
            if isinstance(result, Rejected) and not isinstance(result, StillLoading):
                # A .pth file or an upgraded dependency takes effect only in a new process.
                advice = "it was installed after the agent started, and is tried again at a restart"
                result = Rejected(f"{result}; {advice}", result.state)
            self.add([Entry(entry.status, result)])

    def update_settings(self, plugin: LoadedPlugin, sections: Sections) -> LoadedPlugin:
        """Record new settings for a plugin that keeps its object."""
        enabled, settings = sections.open(plugin.descriptor)
        status = _serving(plugin.status, plugin.descriptor, sections, enabled=enabled)
        changed = replace(plugin, enabled=enabled, settings=settings, status=status)
        self.replace(plugin, changed)
        return changed

    def recreate(self, plugin: LoadedPlugin, sections: Sections) -> LoadedPlugin:
        """Create a plugin with new settings, to be installed by ``replace``. Raises ``DragomanError``."""
        try:
            return _create(plugin.status, plugin.descriptor, sections, self._context, self._catalog)
        except Rejected as error:
            raise DragomanError(f"{plugin.status} keeps its settings: {error}") from error

    def retry_rejected(self, sections: Sections) -> list[LoadedPlugin]:
        """Try to create the plugins that are not loaded, and return those that now are."""
        self.sections = sections
        created: list[LoadedPlugin] = []
        still_refused = []
        # Other threads must find each plugin in ``loaded`` or ``refused`` at all times, so both change only at the end.
        waiting = self.refused
        for status, descriptor in waiting:
            try:
                plugin = _create(status, descriptor, sections, self._context, self._catalog)
            except Rejected as error:
                # Claims wait for these kinds of plugin, so turning one off must help even if its code is broken.
                is_awaited = isinstance(descriptor, LinkPlugin | Writer) or self._catalog.is_for_all_claims(descriptor)
                if is_awaited and isinstance(error, Crashed) and sections.turns_off(section_path(descriptor)):
                    error.state = PluginState.DISABLED
                still_refused.append((self._reject(status, error), descriptor))
            else:
                created.append(plugin)
                self._record(status, plugin.status)

        self.loaded += tuple(created)
        added_meanwhile = self.refused[len(waiting) :]  # by another thread
        self.refused = (*still_refused, *added_meanwhile)
        self.unimported = {group: dict(self._unimported(group, sections)) for group in NeededBy}

        # The statuses NOT_AVAILABLE stand for sections without a plugin. Compute them anew for these settings.
        existing = (status for status in self.statuses if status.state is not PluginState.NOT_AVAILABLE)
        self.statuses = (*existing, *self._unclaimed(sections))
        return created

    def _unimported(self, group: NeededBy, sections: Sections) -> Iterator[tuple[str, PluginStatus]]:
        for key, status in self._catalog.unimported(group).items():
            if not sections.turns_off(path := f"{PLUGIN_PART}.{key}"):
                yield path, status

    def _reject(self, old: PluginStatus, error: Rejected) -> PluginStatus:
        """Record why a plugin is not loaded, and return its new status. A new, unintended reason is logged."""
        new = old.became(error.state, str(error))
        crashes = {status: crash for status, crash in self._crashes.items() if status != old}
        self._crashes = {**crashes, new: error} if isinstance(error, Crashed) else crashes
        self._record(old, new)
        if new != old and error.state not in {PluginState.BLOCKED, PluginState.DISABLED}:
            bound = logger.bind(plugin=old.name)
            bound.log(self._log_level, f"{old} is left out: {error}")
            bound.opt(exception=error).debug(f"where {old} failed")
        return new

    def _unclaimed(self, sections: Sections) -> Iterator[PluginStatus]:
        """Yield a status for each section without an installed plugin. That is no error, because nodes may differ."""
        known = set(map(section_path, self.descriptors))
        for path, key in sections.paths():
            if path not in known:
                reason = f"{path} is set, and no plugin with this settings key is loaded on this node"
                reason += package_note(path.partition(".")[0], key)
                yield PluginStatus(name=key, settings_key=key, state=PluginState.NOT_AVAILABLE, reason=reason)

    def _record(self, old: PluginStatus, new: PluginStatus) -> None:
        """Replace only the first status that equals ``old``, because two plugins can have equal statuses."""
        position = self.statuses.index(old)
        self.statuses = (*self.statuses[:position], new, *self.statuses[position + 1 :])

    def replace(self, old: LoadedPlugin, new: LoadedPlugin) -> None:
        """Replace a loaded plugin with its new instance."""
        self.loaded = tuple(new if plugin is old else plugin for plugin in self.loaded)
        self._record(old.status, new.status)


def contexts(base: Context) -> ContextFactory:
    """Derive the plugins' contexts: ``base.state_dir`` is the agent's state folder."""

    def context(name: str) -> Context:
        folder = base.state_dir / "plugins" / name
        folder.mkdir(mode=0o700, parents=True, exist_ok=True)
        return replace(base, state_dir=folder, logger=logging.getLogger(f"dragoman.plugin.{name}"))

    return context


def load(  # noqa: PLR0913 - independent options, most of which a caller leaves out
    entry_points: Iterable[EntryPoint] | None = None,
    sections: Sections | None = None,
    *,
    context: ContextFactory,
    required: Collection[str] = (),
    required_imports: Collection[str] = (),
    blocked: Collection[str] = (),
    only: type[Descriptor] = Descriptor,
    timeout: Timeout = lambda _: LONG_TIMEOUT,
    in_use: Collection[str] = (),
    log_level: str = "WARNING",
) -> PluginSet:
    """Load plugins in name order; by default all that are installed.

    ``required``, ``required_imports`` and ``blocked`` name entry points or distributions. The first must be loaded and
    enabled, whereas the second need only be importable. ``only`` restricts the kinds of descriptor. ``timeout`` and
    ``in_use`` are those of ``Catalog``. Skipped plugins are logged at ``log_level``; use DEBUG if the caller shows the
    statuses itself. Raises ``StartupRefused``. All other failures are reported in ``PluginSet.statuses``.
    """
    catalog = Catalog(blocked=blocked, timeout=timeout, in_use=in_use)
    plugins = PluginSet(catalog, context, log_level)
    entries = catalog.scan(entry_points)
    # The kind of a rejected plugin may be unknown, so it is listed in any case.
    wanted = [entry for entry in entries if isinstance(entry.result, only | Rejected)]
    plugins.add(wanted)
    if refusals := list(_missing(required_imports, plugins.statuses, PluginState.FOUND)):
        raise StartupRefused("start refused: " + "; ".join(refusals), plugins.statuses)

    # A process that loads only some kinds of plugin can start without the required plugins of other kinds.
    skipped = [name for name in required if _has(entries, name) and not _has(wanted, name)]
    return _start(plugins, sections or Sections(), [name for name in required if name not in skipped])


def load_descriptors(
    descriptors: Iterable[tuple[str, Descriptor]],
    sections: Sections | None = None,
    *,
    context: ContextFactory,
    log_level: str = "WARNING",
) -> PluginSet:
    """Load plugins that no distribution names, for tests and tools: pairs of name and descriptor."""
    catalog = Catalog()
    plugins = PluginSet(catalog, context, log_level)
    for name, descriptor in descriptors:
        status = PluginStatus(name=name, state=PluginState.FOUND, distribution=f"dragoman-{name}", version="0")
        plugins.add([catalog.add(status, descriptor)])
    return _start(plugins, sections or Sections(), required=())


def _has(entries: Iterable[Entry], name: str) -> bool:
    return any(is_named(entry.status, [name]) for entry in entries)


def _start(plugins: PluginSet, sections: Sections, required: Collection[str]) -> PluginSet:
    """Create the listed plugins. Raises ``StartupRefused`` if the agent must not run without one that failed."""
    plugins.retry_rejected(sections)
    refusals = [
        f"{status}: {status.reason}"
        for status, descriptor in plugins.refused
        if descriptor.strict_settings and status.state is PluginState.INVALID_SETTINGS
    ]
    refusals += _missing(required, plugins.statuses, PluginState.LOADED)
    if refusals:
        raise StartupRefused("start refused: " + "; ".join(refusals), plugins.statuses)
    return plugins


def _create(
    status: PluginStatus, descriptor: Descriptor, sections: Sections, context: ContextFactory, catalog: Catalog
) -> LoadedPlugin:
    """Decode the settings, create the object and check its hooks. Raises ``Rejected``."""
    try:
        enabled, settings = sections.open(descriptor)
        check_embedded(settings, section_path(descriptor), catalog.installed().descriptors)
    except CheckOverdue as error:
        raise StillLoading(str(error)) from error
    except BrokenSettingsClass as error:
        raise Crashed(str(error), PluginState.INVALID_SETTINGS) from error
    except InvalidConfig as error:
        # A plugin that needs settings and was given none is simply not in use, so it counts as disabled.
        section = sections.configured(section_path(descriptor))
        if is_unconfigured(section):
            raise Rejected(f"it is not configured: {error}", PluginState.DISABLED) from error
        raise Rejected(str(error), PluginState.INVALID_SETTINGS) from error

    timeout = catalog.timeout(status)
    base = run_with_timeout("creating its state folder", lambda: context(status.name), timeout)
    create = partial(_instantiate, descriptor, base, settings)
    path = section_path(descriptor)
    same_call = (id(descriptor), repr(sections.kept.get(path, sections.configured(path))), base.driver_name)
    plugin, reported, cluster, metrics, idleness = run_with_timeout("create", create, timeout, key=same_call)
    errors = run_with_timeout("reading its hooks", lambda: hook_errors(plugin, status.kind), timeout)
    if errors:
        raise Crashed("; ".join(errors))

    status = replace(status, hooks=implemented(plugin))
    return LoadedPlugin(
        status=_serving(status, descriptor, sections, enabled=enabled),
        descriptor=descriptor,
        settings=settings,
        enabled=enabled,
        relay=_register(plugin, status),
        reported=reported,
        cluster=cluster,
        metrics=metrics,
        idleness=idleness,
    )


def _instantiate(
    descriptor: Descriptor, base: Context, settings: object
) -> tuple[object, ProblemReport, PluginCluster, MetricsSource, Idleness]:
    """Call the plugin's constructor, and return its object with the services in its context."""
    reported, cluster, metrics, idleness = ProblemReport(), PluginCluster(), MetricsSource(settings), Idleness()
    context = replace(base, report_problems=reported.set, report_idle=idleness.report)
    if not isinstance(descriptor, Controller | Commands):  # These get the cluster through their hooks' requests.
        context = replace(context, cluster=cluster, metrics=metrics.set, device_metrics=metrics.set_for_devices)
    with redacted_errors(settings):
        return descriptor.create(context, settings), reported, cluster, metrics, idleness


def _serving(status: PluginStatus, descriptor: Descriptor, sections: Sections, *, enabled: bool) -> PluginStatus:
    """Return the status of a plugin that was created: LOADED, or DISABLED with the reason."""
    if enabled:
        return status.became(PluginState.LOADED, "")
    return status.became(PluginState.DISABLED, sections.why_disabled(descriptor))


def _register(plugin: object, status: PluginStatus) -> pluggy.HookRelay:
    """Register the plugin's object with a new pluggy manager, and return what calls its hooks. Raises ``Rejected``."""
    manager = pluggy.PluginManager(PROJECT)
    manager.add_hookspecs(specs)
    try:
        manager.register(plugin, status.name)
        manager.check_pending()
    except Exception as error:  # pluggy may reject what the earlier checks missed
        raise Rejected(f"pluggy refuses its hooks: {error}") from error
    seen = {caller.name for caller in manager.get_hookcallers(plugin) or ()}
    if unseen := set(status.hooks) - seen:
        raise Rejected(f"{', '.join(sorted(unseen))} is marked @hookimpl but is not a method")
    return manager.hook


def _missing(required: Iterable[str], statuses: Sequence[PluginStatus], state: PluginState) -> Iterator[str]:
    """Yield a message for each required plugin that has not reached this state."""
    for name in required:
        named = [
            status for status in statuses if status.state is not PluginState.NOT_AVAILABLE and is_named(status, [name])
        ]
        reasons = [f"{status}: {status.reason}" for status in named if status.state is not state]
        if not named:
            yield f"plugin {name} is required and not installed{package_note('requiredPlugins', name)}"
        elif reasons:
            yield f"plugin {name} is required and not loaded ({'; '.join(reasons)})"
