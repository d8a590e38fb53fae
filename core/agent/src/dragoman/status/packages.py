"""Notices a package that is removed or replaced under the running agent, which keeps the code that it has imported.

Installers add and remove entries in a folder of ``sys.path``, so metadata is read only after such a folder has changed.
"""

import asyncio
import contextlib
import importlib.metadata
import sys
from collections.abc import Mapping
from pathlib import Path
from typing import Final

from dragoman.aio.clock import Clock
from dragoman.plugins import PluginSet
from dragoman.status.node_problems import ReportedProblems
from dragoman_kit.reports import ReportedProblem
from dragoman_kit.wording import some

_INTERVAL: Final = 3.0
_CORE: Final = ("dragoman", "dragoman-allocator", "dragoman-hookspecs", "dragoman-kit")


async def watch_packages(plugins: PluginSet, problems: ReportedProblems, clock: Clock) -> None:
    """Report packages that are removed or replaced while the agent runs, until cancelled."""
    # The folders' modification times at the last comparison of versions, and at the last poll.
    checked = previous = _folder_times()
    core = await asyncio.to_thread(lambda: {name: _version(name) for name in _CORE})
    while True:
        await clock.sleep(_INTERVAL)
        current = _folder_times()
        # Wait until the folders have been unchanged for one interval: during an upgrade, a package seems to be removed.
        if current != checked and current == previous:
            running = core | {plugin.distribution: plugin.version for plugin in plugins.statuses if plugin.distribution}
            problems.report("packages", await asyncio.to_thread(changed_packages, running))
            checked = current
        previous = current


def changed_packages(running: Mapping[str, str]) -> list[ReportedProblem]:
    """Compare the versions that run, by package, with those on disk."""
    removed, replaced, problems = [], [], []
    for name, version in sorted(running.items()):
        installed = _version(name)
        if version and not installed:
            removed.append(f"{name} {version}")
        elif installed != version:
            replaced.append(f"{name} {version} (now {installed})")

    if removed:
        message = f"the agent still runs what was uninstalled: {some(removed)}"
        advice = "install it again, or end the pods that use it and then restart the agent"
        problems.append(ReportedProblem(reason="PackageChanged", message=message, advice=advice))
    if replaced:
        message = f"the agent still runs another version than is installed: {some(replaced)}"
        problems.append(ReportedProblem(reason="PackageChanged", message=message, advice="restart the agent"))
    return problems


def _version(name: str) -> str:
    try:
        return importlib.metadata.version(name) or ""
    except importlib.metadata.PackageNotFoundError, OSError, ValueError:
        return ""


def _folder_times() -> dict[str, int]:
    times = {}
    for folder in sys.path:
        with contextlib.suppress(OSError):
            times[folder] = Path(folder).stat().st_mtime_ns
    return times
