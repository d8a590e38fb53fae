"""nftables in a pod's network namespace. Everything here raises ``FileNotFoundError`` once the namespace is gone."""

from __future__ import annotations

import errno
import json
import os
import shutil
import socket
import subprocess
from collections.abc import Callable, Sequence
from typing import Final

from dragoman_hookspecs import DeviceError, JsonObject, Netns
from dragoman_kit import netns
from dragoman_kit.netlink import Rtnl, nlattr, wire

_TIMEOUT_SECONDS: Final = 30
_NETLINK_NETFILTER, _NFPROTO_INET = 12, 1
_GET_GENERATION, _GET_OBJECTS = (10 << 8 | each for each in (16, 19))
_ATTRIBUTES: Final = 20
"""Where they begin in a message."""
_GEN_ID = _OBJ_TABLE = 1
_OBJ_NAME = _COUNTER_PACKETS = 2
_OBJ_DATA: Final = 4


class Nftables:
    """Changes go through the program, as JSON. What is read every few seconds comes from netlink, without a process."""

    def __init__(self, program: str) -> None:
        self._program = program

    def run(self, namespace: Netns, commands: Sequence[JsonObject]) -> None:
        """Run commands as one transaction. Raises ``DeviceError``."""
        self._call(namespace, ["--file", "-"], json.dumps({"nftables": commands}))

    def list(self, namespace: Netns, family: str, table: str) -> Sequence[JsonObject]:
        """Return a table's objects. Raises ``DeviceError``."""
        listing: Sequence[JsonObject] = json.loads(self._call(namespace, ["list", "table", family, table]))["nftables"]
        return listing

    def generation(self, namespace: Netns) -> int:
        """Return a number that each transaction in the namespace increases by one; 0 if the kernel has no nftables."""
        replies = _ask(namespace, lambda netlink: netlink.request(wire.NETFILTER, _GET_GENERATION, {}))
        return int.from_bytes(replies[0][_GEN_ID]) if replies else 0

    def counters(self, namespace: Netns, table: str) -> dict[str, int]:
        """Return the packets of a table's counters by name. A table that does not exist has none."""
        replies = _ask(
            namespace, lambda netlink: netlink.dump(wire.NETFILTER, _GET_OBJECTS, {"nfgen_family": _NFPROTO_INET})
        )
        return {
            _text(each[_OBJ_NAME]): int.from_bytes(dict(nlattr.split(each[_OBJ_DATA])).get(_COUNTER_PACKETS, b""))
            for each in replies
            if _text(each[_OBJ_TABLE]) == table
        }

    def _call(self, namespace: Netns, arguments: Sequence[str], text: str = "") -> str:
        # An ordinary user's PATH lacks the folders in which distributions install it.
        path = shutil.which(self._program, path=os.pathsep.join([*os.get_exec_path(), "/usr/sbin", "/sbin"]))
        if path is None:
            raise DeviceError(
                f"a network policy selects the pod, but the agent has no program {self._program}; install nftables"
            )
        with netns.opened(namespace) as handle, netns.entered(handle):
            try:
                done = subprocess.run(  # noqa: S603 - only the table's name, a hash, is an argument
                    [path, "--json", *arguments],
                    input=text,
                    capture_output=True,
                    errors="replace",
                    timeout=_TIMEOUT_SECONDS,
                    check=False,
                )
            except (OSError, subprocess.TimeoutExpired) as error:
                raise DeviceError(f"{path} cannot be run: {error}") from error
        if done.returncode:
            reason = next((line for line in done.stderr.splitlines() if line.strip()), f"status {done.returncode}")
            raise DeviceError(f"{path} failed on the pod's filter rules: {reason.removeprefix('internal:0:0-0: ')}")
        return done.stdout


def _ask(namespace: Netns, request: Callable[[Rtnl], Sequence[bytes]]) -> Sequence[dict[int, bytes]]:
    """Return the attributes of each reply. Raises ``DeviceError``."""
    with netns.opened(namespace) as handle, netns.entered(handle):
        try:
            with Rtnl(connection=socket.socket(socket.AF_NETLINK, socket.SOCK_RAW, _NETLINK_NETFILTER)) as netlink:
                return [dict(nlattr.split(each, _ATTRIBUTES)) for each in request(netlink)]
        except OSError as error:
            if error.errno in (errno.EPROTONOSUPPORT, errno.EINVAL):  # no nfnetlink, no nf_tables
                return []
            raise DeviceError(f"cannot read the pod's filter rules: {error}") from error


def _text(value: bytes) -> str:
    return value.rstrip(b"\0").decode(errors="replace")
