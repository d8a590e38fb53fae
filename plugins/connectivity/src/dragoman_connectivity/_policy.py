"""Finds out whether a network policy explains why one probe of ``dragoman connectivity`` cannot reach another.

It runs ``dragoman policy check`` as a process, because plugins do not import each other.
"""

import functools
import subprocess
import sys
import time
from collections.abc import Mapping, Sequence

import msgspec

from dragoman_connectivity._messages import ICMP, PORT
from dragoman_connectivity._model import Node, Path
from dragoman_hookspecs import DragomanError
from dragoman_kit.commands.terminal import status_line


class _End(msgspec.Struct):
    address: str | None


class _Side(msgspec.Struct, rename="camel"):
    """The verdict of the sender's egress policies, or of the receiver's ingress policies."""

    allowed: bool
    isolated_by: list[str]


class _Row(msgspec.Struct):
    """One verdict in the JSON output of ``dragoman policy check``."""

    to: _End
    enforced: bool
    egress: _Side
    ingress: _Side


class PolicyCheck:
    """A function that returns the policies which deny a protocol on a path.

    ``words`` are the arguments of ``dragoman`` that come before the two pods and the port. ``deadline`` is the time, by
    ``time.monotonic``, at which the probe pods are deleted.
    """

    def __init__(self, words: Sequence[str], nodes: Mapping[str, Node], deadline: float) -> None:
        self._words = words
        self._nodes = nodes
        self._deadline = deadline
        # Cached, because one run takes seconds and answers for both IP families.
        self._rows = functools.cache(self._ask)

    def __call__(self, path: Path, protocol: str) -> list[str]:
        """Return the policies that deny a protocol on a path. Raises ``DragomanError``."""
        rows = self._rows(path.ends, ICMP if protocol == ICMP else f"{PORT}/{protocol}")
        # There is a row for each address of the receiver, or one without an address.
        path_rows = [row for row in rows if row.to.address in (path.target.address, None)]
        denying = [(row, side) for row in path_rows for side in (row.egress, row.ingress) if not side.allowed]
        if not all(row.enforced for row, _ in denying):
            raise DragomanError("a policy denies it, but 'dragoman policy check' doubts that it is enforced")
        return sorted({name for _, side in denying for name in side.isolated_by})

    def _ask(self, ends: tuple[str, str], port: str) -> list[_Row]:
        pods = [f"pod/{self._nodes[name].pod}" for name in ends]
        command = [sys.executable, "-P", "-m", "dragoman", *self._words, "--output=json", *pods, port]
        with status_line(delay=0) as show:
            show(f"checking the policies for {port} from {' to '.join(ends)}")
            run = subprocess.run(command, capture_output=True, text=True, check=False)  # noqa: S603 - our own program

        try:
            return msgspec.json.decode(run.stdout, type=list[_Row])
        except msgspec.DecodeError:
            if time.monotonic() > self._deadline - 1:  # Kubernetes counts whole seconds
                raise DragomanError("the probes expired first; raise --timeout") from None
            raise DragomanError(run.stderr.strip().rpartition("\n")[2].removeprefix("Error: ")) from None
