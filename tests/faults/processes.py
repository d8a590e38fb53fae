"""Agents and controllers that can be started in other namespaces."""

import os
import subprocess
from collections.abc import Sequence
from pathlib import Path

from dragoman_testkit.sandbox.runtime import enter_network
from tests.support.forks import ForkedAgent

_NETNS, _MOUNTS = "FAULTS_NETNS", "FAULTS_MOUNTS"


class Daemon(ForkedAgent):
    """An agent or a controller of the node in ``folder``, with the settings file and log of its name."""

    def __init__(self, folder: Path, name: str, arguments: Sequence[str] = ("agent",)) -> None:
        self.settings_file = folder / name / "settings.yaml" if name != "agent" else folder / "settings.yaml"
        super().__init__(settings=self.settings_file, log=folder / f"{name}.log", control=folder / "run/control.sock")
        self.arguments = arguments

    def isolate(self, *, mounts: str = "", netns: str = "") -> None:
        """Start it from now on in a mount namespace that this shell script sets up, or in another network namespace."""
        self.environ |= {_MOUNTS: mounts, _NETNS: netns}
        self.prelude = f"{__name__}:enter_namespaces"


def enter_namespaces() -> None:
    """Run in the fork before the command."""
    if path := os.environ[_NETNS]:
        with Path(path).open() as namespace:
            enter_network(namespace.fileno())
    if script := os.environ[_MOUNTS]:
        os.unshare(os.CLONE_NEWNS)
        subprocess.run(["sh", "-ec", f"mount --make-rprivate /; {script}"], check=True)
