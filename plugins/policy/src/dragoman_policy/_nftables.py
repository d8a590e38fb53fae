"""Runs the program ``nft`` in a pod's network namespace, to load or list rules.

Every call raises ``FileNotFoundError`` once the namespace is gone.
"""

import json
import os
import re
import shutil
import subprocess
from collections.abc import Sequence
from typing import Final

import msgspec

from dragoman_hookspecs import DeviceError, JsonObject, Netns
from dragoman_kit import netns

_TIMEOUT_SECONDS: Final = 30
_UNSUPPORTED: Final = re.compile(r"Could not process rule: No such file|not supported|cache initialization failed")
"""What nft prints if the kernel lacks an expression, a family or a hook, or all of nftables."""


class Unsupported(DeviceError):
    """The kernel has refused rules with an error that suggests a missing feature.

    In a pod, the error can have other causes, such as a deleted table. It is a proof only in an empty namespace.
    """


class Nftables:
    """A runner for ``nft``, which exchanges rules with it as JSON.

    Whatever is polled, or contains a link's name, goes through ``_netlink`` instead. ``needed_because`` begins the
    error message if the program is not installed.
    """

    def __init__(self, program: str, *, needed_because: str = "a network policy selects the pod") -> None:
        self._program = program
        self._needed_because = needed_because

    def run(self, namespace: Netns, commands: Sequence[JsonObject]) -> None:
        """Run commands as one transaction. Raises ``DeviceError``."""
        self._call(namespace, ["--file", "-"], msgspec.json.encode({"nftables": commands}).decode())

    def list(self, namespace: Netns, family: str, table: str) -> Sequence[JsonObject]:
        """Return a table's objects. Raises ``DeviceError``."""
        listing: Sequence[JsonObject] = json.loads(self._call(namespace, ["list", "table", family, table]))["nftables"]
        return listing

    def _call(self, namespace: Netns, arguments: Sequence[str], text: str = "") -> str:
        """Run ``nft`` with ``text`` as its input, and return its output."""
        # An ordinary user's PATH lacks the folders in which distributions install it.
        path = shutil.which(self._program, path=os.pathsep.join([*os.get_exec_path(), "/usr/sbin", "/sbin"]))
        if path is None:
            raise DeviceError(f"{self._needed_because}, but the agent has no program {self._program}; install nftables")

        with netns.opened(namespace) as handle, netns.entered(handle):
            try:
                result = subprocess.run(  # noqa: S603 - only the table's name, a hash, is an argument
                    [path, "--json", *arguments],
                    input=text,
                    capture_output=True,
                    errors="replace",
                    timeout=_TIMEOUT_SECONDS,
                    check=False,
                )
            except (OSError, subprocess.TimeoutExpired) as error:
                raise DeviceError(f"{path} cannot be run: {error}") from error

        if result.returncode:
            reason = next((line for line in result.stderr.splitlines() if line.strip()), f"status {result.returncode}")
            error_type = Unsupported if _UNSUPPORTED.search(reason) else DeviceError
            raise error_type(f"{path} failed on the pod's filter rules: {reason.removeprefix('internal:0:0-0: ')}")
        return result.stdout
