"""Holds the settings in force in a running agent, and chooses those with which it starts.

Settings come from files, the environment and the node's NodeConfig. If the newest are refused at start, the agent falls
back to an earlier NodeConfig or to the *last good* settings, a copy that the previous run saved. Later changes are
applied by ``dragoman.reload``.

An *extension* adds entries to the settings before the plugins get them, as ConfigFragments do. The *local* settings are
the files and the environment. *Raw* settings are merged but not decoded, and a *section* is one plugin's part of them.
"""

import asyncio
from collections.abc import Callable, Collection, Sequence

from loguru import logger

from dragoman.aio.clock import Clock
from dragoman.aio.wakeup import LogOnce, Wakeup
from dragoman.reload.fragments.extension import FragmentExtension
from dragoman.reload.fragments.placement import Placement
from dragoman.reload.kept_sections import KeptSections
from dragoman.settings import Settings, SettingsError, last_good
from dragoman.settings.environment import PREFIX
from dragoman.settings.installed import Installed, is_unconfigured
from dragoman.settings.kinds import NODE_CONFIG, SOURCE_ANNOTATION
from dragoman.settings.last_good import LastGood, LocalLayers
from dragoman.settings.layers import KEPT_LAYER, Layer, Stack
from dragoman.settings.loading import Source, check, merged
from dragoman.settings.model import LIVE
from dragoman.settings.verdict import evaluate, many_devices, misspellings, sections_of
from dragoman.settings.watching import FileWatcher
from dragoman_hookspecs import DragomanError, InvalidConfig, JsonObject, json_key
from dragoman_kit.json_access import text_at
from dragoman_kit.schema import below


class LiveSettings:
    """The settings in force, where they came from, and why newer ones were rejected.

    Creating it loads the files, or else the last good ones, and raises ``SettingsError`` if neither can be loaded.
    Plugins get the settings through ``extend``.
    """

    def __init__(self, source: Source, clock: Clock) -> None:
        self.watcher = FileWatcher(source.main, clock)
        self.requested = Wakeup()
        """Set when a reload is due. ``Reloader`` waits for it."""
        self._warnings = LogOnce(logger.warning)

        self.local = LocalLayers(source)
        """The files and the environment. ``local.retry(action)`` runs an action, and if that fails, switches to their
        last good versions and runs it again."""
        self.loaded = self.local.load()
        """The settings in force, with the origin of each value."""
        good = self.local.last_good
        self.kept = KeptSections(good.working, good.removed) if good else KeptSections()
        self.without_node_config = self._previous_run(node_config=None)
        """The raw settings from the files and the environment alone."""
        self._started_with = self.local.files
        """The files as they were at the start. Settings that need a restart still have their values from these."""

        self.wanted: JsonObject | None = None
        """The newest NodeConfig that was read from the API server."""
        self.node_config: JsonObject | None = None
        """The NodeConfig in force."""
        self.observed: JsonObject | None = None
        """The last NodeConfig that was tried."""
        self.file_error = ""
        """Why the newest files were refused."""
        self.node_config_error = ""
        """Why the newest NodeConfig was rejected."""
        self.need_restart: tuple[str, ...] = ()
        """The top-level keys whose new value is accepted but not in force."""
        self.waiting: JsonObject = {}
        """Each of those new values, by its full key, such as ``limits.attachDevice``."""
        self.after_restart: Settings | None = None
        """The settings with those new values, if a reload has found any."""

        self.extension: FragmentExtension | None = None
        self.changing = asyncio.Lock()
        """Held by whoever passes new settings to the plugins."""
        self.on_change: list[Callable[[], None]] = []

    @property
    def now(self) -> Settings:
        """The settings in force."""
        return self.loaded.settings

    def extend(self, settings: Settings) -> Settings:
        """Return the settings with the entries of the extension in force."""
        return self.extension.extend(settings) if self.extension else settings

    def placement(self) -> Placement | None:
        """Return the rules for the devices of the extension in force."""
        return self.extension.placement(self.now) if self.extension else None

    def notify(self) -> None:
        """Call the listeners in ``on_change``."""
        for callback in self.on_change:
            callback()

    def request_reload(self) -> None:
        """Read the files now, and retry a rejected NodeConfig. The caller has finished writing them."""
        self.watcher.mark_settled()
        self.requested.set()

    def offer(self, node_config: JsonObject | None) -> None:
        """Record the node's NodeConfig as read from the API server; None if there is none."""
        if (wanted := _essentials(node_config)) != self.wanted:
            self.wanted = wanted
            self.requested.set()

    def start_locally(self, accept: Callable[[Settings], None]) -> None:
        """Put the local settings in force, or the last good ones if ``accept`` refuses them by raising an error."""
        self.local.retry(lambda: accept(self.local.load().settings))
        self.loaded = self.local.load()

    def start_with(
        self, candidates: Sequence[JsonObject | None], installed: Installed, accept: Callable[[Settings], None]
    ) -> None:
        """Choose the NodeConfig to start with: the first candidate whose settings ``accept`` does not refuse.

        The first candidate is the newest, and the last is the one that the previous run applied. None stands for no
        NodeConfig. If all fail, the agent starts with the local settings alone. The agent is not built yet, so even the
        keys that otherwise need a restart take effect.
        """
        essentials = [_essentials(candidate) for candidate in candidates]
        self.wanted = essentials[0]
        self.observed = essentials[0]
        local = self.local
        # What the previous run had, with and without its NodeConfig. ``evaluate`` tolerates mistakes that were there.
        earlier = (self._previous_run(essentials[-1]), self.without_node_config)

        def apply(node_config: JsonObject | None) -> None:
            loaded = evaluate(local.source, local.files, node_config, installed, earlier).accepted()
            accept(loaded.settings)
            self.loaded, self.node_config = loaded, node_config

        def apply_files_alone() -> None:
            local.retry(lambda: apply(node_config=None))

        rejection = None
        if self.wanted is None:
            apply_files_alone()
        else:
            try:
                rejection = local.retry(lambda: _apply_first(essentials, apply))
            except DragomanError as error:
                rejection = error
                apply_files_alone()

        self._started_with = local.files
        self.without_node_config = local.load().raw
        self.report(installed, refusal=None, rejection=rejection)

    def is_removal(self, path: str, section: object) -> bool:
        """Return whether a plugin's new section only takes back settings, which must always be possible.

        That is so if the section is empty, or has only what the local settings have without a NodeConfig.
        """
        part, _, key = path.partition(".")
        return is_unconfigured(section) or section == sections_of(self.without_node_config, part).get(key)

    def keep_driver(self, name: str) -> None:
        """Continue under the driver name of the prepared claims; the configured one waits for a later restart."""
        only_the_name = check(Stack([Layer(KEPT_LAYER, {"driverName": name})]))
        self.waiting = {"driverName": self.now.driver_name}
        self.loaded = self.loaded.keeping(only_the_name, ["driver_name"])
        self.need_restart = ("driverName",)

    def save_as_good(self, in_use: Collection[str]) -> None:
        """Save the files and the environment, for a later start at which they have errors.

        ``in_use`` has the section paths of the plugins that prepared claims still need.
        """
        # ``LIVE`` are the keys that apply without a restart. For the others, save the values with which the agent has
        # started, because a newer value that waits for a restart has not been shown to work.
        live_keys = set(map(json_key, LIVE))
        at_start = merged(Stack(self._started_with.layers))
        newest = merged(Stack(self.local.files.layers))
        files = {key: value for key, value in at_start.items() if key not in live_keys}
        files |= {key: value for key, value in newest.items() if key in live_keys}

        source, kept = self.local.source, self.kept.without_unused(in_use)
        environ = {name: value for name, value in source.environ.items() if name.startswith(PREFIX)}
        main = str(source.main.absolute())
        good = LastGood(main=main, files=files, environ=environ, working=kept.working, removed=kept.removed)
        last_good.save(self.now.paths.state_dir, good)

    def report(self, installed: Installed, refusal: DragomanError | None, rejection: DragomanError | None) -> None:
        """Record and log why the files were refused (``refusal``), and why the NodeConfig was (``rejection``)."""
        local = self.local
        errors: list[str] = []
        if local.files_error:
            errors.append(f"running on the last good settings: {refusal or local.files_error}")
        elif refusal:
            errors.append(f"the new settings are refused, the old ones stay: {refusal}")
        else:
            # A first start has no older settings to prefer, so it runs despite misspelt keys. Report them here.
            misspelt = misspellings(self.without_node_config, installed)
            errors += (f"{self.loaded.origin(fault.path)}: {fault}" for fault in misspelt)
        if local.environment_error:
            errors.append(f"running on the last good environment until a restart: {local.environment_error}")

        self.file_error = "; ".join(errors)
        self.node_config_error = _in_spec(rejection) if rejection else ""
        too_many = (f"{self.loaded.origin(fault.path)}: {fault}" for fault in many_devices(self.loaded, installed))
        self._warnings.update([*self.loaded.warnings, *map(str, self.loaded.losses), *too_many])

        if self.file_error:
            logger.error("{}", self.file_error)
        if self.node_config_error:
            logger.error("the NodeConfig is rejected: {}", self.node_config_error)

    def _previous_run(self, node_config: JsonObject | None) -> JsonObject:
        """Return the raw settings of the previous run; those of the present files if it left no copy."""
        source, files = self.local.source, self.local.files
        if good := self.local.last_good:
            source, files = good.as_source(source), good.as_files()
        try:
            return merged(source.stack(files, node_config))
        except SettingsError:
            return self.loaded.raw


def _apply_first(
    node_configs: Sequence[JsonObject | None], apply: Callable[[JsonObject | None], None]
) -> DragomanError | None:
    """Try each NodeConfig until one applies. Return the first error, if any. If all fail, raise the last."""
    errors: list[DragomanError] = []
    for node_config in node_configs:
        try:
            apply(node_config)
        except DragomanError as error:
            errors.append(error)
        else:
            return errors[0] if errors else None
    raise errors[-1]


def _essentials(node_config: JsonObject | None) -> JsonObject | None:
    """Drop the status and other parts whose change is no reason to reload."""
    if node_config is None:
        return None
    metadata = {key: node_config["metadata"].get(key) for key in ("name", "uid", "generation")}
    if source := text_at(node_config, "metadata", "annotations", SOURCE_ANNOTATION):
        metadata["annotations"] = {SOURCE_ANNOTATION: source}
    return {"kind": NODE_CONFIG, "metadata": metadata, "spec": node_config.get("spec") or {}}


def _in_spec(error: DragomanError) -> str:
    """Return the text of a NodeConfig's error, with paths that begin at the object's ``spec``."""
    if isinstance(error, InvalidConfig):
        return "; ".join(f"{below('spec', fault.path)}: {fault.message}" for fault in error.faults)
    return str(error)
