"""Extends the simulated crashes of ``dragoman_testkit.crashes`` to changes of ordinary files."""

import contextlib
import functools
import os
import sys
from collections.abc import Callable
from dataclasses import dataclass
from pathlib import Path
from typing import Any

from dragoman_testkit import crashes

_CHANGES = frozenset(
    f"os.{call}" for call in ("chmod", "chown", "link", "mkdir", "remove", "rename", "rmdir", "symlink", "truncate")
)


@dataclass(slots=True)
class _FileWatcher:
    """The audit hook that makes each change of a file a crash point."""

    folder: Path | None = None
    """None while no crash is planned."""

    def audit(self, event: str, arguments: tuple[Any, ...]) -> None:
        if self.folder is None or crashes.is_exempt():
            return
        # Their paths may be relative to a descriptor, so these count wherever they are, except for those of an import.
        if event in _CHANGES and "__pycache__" not in str(arguments[0]):
            crashes.crash_point()
        elif event == "open" and not isinstance(arguments[0], int):
            path, flags = Path(os.fsdecode(arguments[0])), arguments[2]
            if flags & os.O_ACCMODE and path.is_relative_to(self.folder):
                crashes.crash_point()
                _crash_before_first_write(path, flags)


def _crash_before_first_write(path: Path, flags: int) -> None:
    """Mark a crash point at which the file is created or truncated, and nothing is written yet."""
    try:
        crashes.crash_point()
    except crashes.SimulatedCrash:
        with crashes.exempt(), contextlib.suppress(OSError):
            os.close(os.open(path, flags, 0o644))
        raise


def crash_after(changes: int, folder: Path, function: Callable[..., object], *arguments: object) -> bool:
    """Run a function that works in a folder, and crash it after a number of changes. Return False if it finished."""
    watcher = _watcher()
    watcher.folder = folder
    try:
        return crashes.crash_after(changes, function, *arguments)
    finally:
        watcher.folder = None


@functools.cache
def _watcher() -> _FileWatcher:
    watcher = _FileWatcher()
    sys.addaudithook(watcher.audit)  # it stays as long as the process
    return watcher
