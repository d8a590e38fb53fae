"""A copy of the files and the environment that an agent last ran with, for a start when they have an error.

The active agent writes the copy to its state folder, with mode 0600. It has the values that were in force, not changes
that were waiting for a restart.

Unreadable settings cannot say where that folder is. So the agent tries ``DRAGOMAN_PATHS__STATE_DIR``, any ``stateDir``
in the text of the files, and the default. If only the files name the folder, it also leaves a symlink such as
``.settings.yaml.last-good`` beside them.
"""

import contextlib
import json
from collections.abc import Callable, Mapping
from dataclasses import asdict, dataclass, field, replace
from pathlib import Path
from typing import Any

from loguru import logger

from dragoman.settings import environment, files
from dragoman.settings.errors import SettingsError
from dragoman.settings.layers import Layer
from dragoman.settings.loading import Files, Loaded, Source
from dragoman.settings.model import Paths
from dragoman_hookspecs import DragomanError, JsonObject
from dragoman_kit.files import write_atomic

FILE = "last-good-settings.json"
LAYER = "last good settings"
_POD_UID = "DRAGOMAN_POD_UID"


@dataclass(frozen=True, slots=True, kw_only=True)
class LastGood:
    """The saved copy of the settings that an agent last ran with."""

    main: str
    """The absolute path of the main settings file."""
    files: JsonObject
    """The merged content of the files."""
    environ: Mapping[str, str]
    """Dragoman's environment variables."""
    working: Mapping[str, Any] = field(default_factory=dict)
    """By its path in the settings, the section (a plugin's part of the settings) that each plugin runs with."""
    removed: Mapping[str, Any] = field(default_factory=dict)
    """A plugin whose section was removed keeps it until its devices are freed. This has, by path, what the settings
    hold in the place of each such section."""

    def as_files(self) -> Files:
        """Return the files as one layer."""
        return Files((Layer(LAYER, self.files),))

    def as_source(self, current: Source) -> Source:
        """Return a source with the saved environment, but the UID of the current pod."""
        saved = {name: value for name, value in self.environ.items() if name != _POD_UID}
        pod_uid = {name: value for name, value in current.environ.items() if name == _POD_UID}
        return replace(current, environ={**saved, **pod_uid})


class LocalLayers:
    """A node's files and environment, each replaced by its last good version if it has an error.

    ``files_error`` and ``environment_error`` say why they were replaced. Raises ``SettingsError``.
    """

    def __init__(self, source: Source) -> None:
        self.source = source
        self.last_good = find(source)
        self.files_error = ""
        self.environment_error = ""
        try:
            self.files = source.read_files()
        except SettingsError as error:
            if not self._fall_back(error):
                raise source.with_environment_errors(error) from None

    def load(self, node_config: JsonObject | None = None) -> Loaded:
        """Merge and check the layers. Raises ``SettingsError``."""
        return self.retry(lambda: self.source.combine(self.files, node_config))

    def retry[T](self, attempt: Callable[[], T]) -> T:
        """Call ``attempt``. After each failure, replace the files or the environment by the saved copy, and try again.

        If it never succeeds, undo the replacements and raise its first error.
        """
        before = self.source, self.files, self.files_error, self.environment_error
        errors: list[DragomanError] = []
        while True:
            try:
                return attempt()
            except DragomanError as error:
                errors.append(error)
            if not self._fall_back(errors[-1]):
                break

        self.source, self.files, self.files_error, self.environment_error = before
        raise errors[0]

    def _fall_back(self, error: DragomanError) -> bool:
        """Replace the environment or the files by the saved copy. Return False if nothing is left to replace."""
        if self.last_good is None:
            return False

        # Replace the environment first if the error lies in it, and otherwise the files. Then replace the other too.
        layers = [fault.layer for fault in error.faults] if isinstance(error, SettingsError) else []
        blames_environment = any(layer.startswith(environment.LAYER_PREFIX) for layer in layers)
        is_environments_turn = blames_environment or bool(self.files_error)
        if is_environments_turn and not self.environment_error:
            self.source = self.last_good.as_source(self.source)
            self.environment_error = str(error)
        elif not self.files_error:
            self.files = self.last_good.as_files()
            self.files_error = str(error)
        else:
            return False
        return True


def find(source: Source) -> LastGood | None:
    """Return the copy that was saved for this main file, although the files may not name the state folder any more."""
    named = [source.environ.get("DRAGOMAN_PATHS__STATE_DIR"), *files.find_paths(source.main, "stateDir")]
    folders = [*map(Path, filter(None, named)), Paths().state_dir]
    for path in (_link(source.main), *(folder / FILE for folder in folders)):
        copy = _read(path)
        if copy and copy.main == str(source.main.absolute()):
            return copy
    return None


def save(state_dir: Path, good: LastGood) -> None:
    """Replace the copy. A failure is logged: the settings are in force either way."""
    try:
        # Sections may hold credentials.
        write_atomic(state_dir / FILE, json.dumps(asdict(good)).encode(), mode=0o600)
    except OSError as error:
        logger.warning("cannot save the settings; a restart with an error in them would fail: {}", error)
        return

    # If only the files name the state folder, leave a link to it beside them, and otherwise remove an old link. Errors
    # are ignored, because the files may be in a ConfigMap, which is read-only.
    only_in_files = state_dir != Paths().state_dir and "DRAGOMAN_PATHS__STATE_DIR" not in good.environ
    link = _link(Path(good.main))
    with contextlib.suppress(OSError):
        if link.is_symlink() and not (only_in_files and link.readlink() == state_dir / FILE):
            link.unlink()
        if only_in_files:
            link.symlink_to(state_dir / FILE)


def remove(state_dir: Path) -> None:
    """Delete the copy and the link to it."""
    if good := _read(state_dir / FILE):
        with contextlib.suppress(OSError):
            _link(Path(good.main)).unlink()
    (state_dir / FILE).unlink(missing_ok=True)


def _link(main: Path) -> Path:
    return main.parent / f".{main.name}.last-good"


def _read(path: Path) -> LastGood | None:
    try:
        saved = json.loads(path.read_bytes())
        return LastGood(
            main=str(saved["main"]),
            files=dict(saved["files"]),
            environ={name: str(value) for name, value in dict(saved["environ"]).items()},
            working=dict(saved["working"]),
            removed=dict(saved["removed"]),
        )
    except FileNotFoundError, NotADirectoryError, PermissionError:
        return None
    except (OSError, ValueError, KeyError, TypeError) as error:
        logger.warning("ignoring the last good settings {}: {}", path, type(error).__name__)
        return None
