"""Runs a CNI IPAM plugin's ADD and DEL, and keeps a journal so that every ADD is undone wherever the agent dies.

A *lease* is the assignment of addresses to one device of a claim. Its ID is the CNI container ID. The journal has one
file for each lease, with the ``Invocation``: all that the plugin is called with. The file is written before ADD, and
removed after DEL.
"""

import contextlib
import fcntl
import json
import threading
import time
from collections.abc import Iterator
from dataclasses import asdict
from pathlib import Path

from dragoman_addresses.cni.protocol import Invocation, parse_result
from dragoman_hookspecs import AssignedAddresses, DeviceError
from dragoman_kit import files


class Journal:
    """The invocations that still need a DEL, by lease ID. Methods raise ``DeviceError`` or ``OSError``."""

    def __init__(self, folder: Path) -> None:
        self._folder = folder

    def ids(self) -> set[str]:
        """Return the IDs of all recorded leases."""
        return {path.stem for path in self._folder.glob("*.json")}

    def record(self, invocation: Invocation) -> None:
        """Record an invocation durably. Only root can read it: a configuration may hold credentials."""
        files.write_atomic(self._path(invocation.container_id), json.dumps(asdict(invocation)).encode(), mode=0o600)

    def run_add(
        self, invocation: Invocation, netns: str, cancelled: threading.Event | None = None
    ) -> AssignedAddresses:
        """Run ADD and return its result. An earlier ADD of the same lease is undone first."""
        with contextlib.suppress(DeviceError):  # if the plugin is still broken, ADD reports it
            self.run_del(invocation.container_id)

        self.record(invocation)
        with self._locked(invocation) as lock:
            output = invocation.run("ADD", netns, lock, cancelled)

        try:
            assigned = parse_result(output)
        except ValueError as error:
            raise DeviceError(f"{invocation} returned an unusable result: {error}") from None
        self.record(invocation.with_prev_result(json.loads(output)))
        return assigned

    def run_del(self, lease: str, netns: str = "") -> None:
        """Run DEL if the lease is recorded, then forget it."""
        try:
            invocation = Invocation(**json.loads(self._path(lease).read_bytes()))
        except FileNotFoundError:
            return
        except (ValueError, TypeError) as error:
            raise DeviceError(f"{self._path(lease)} is damaged ({error}); delete it and restart the agent") from None

        with self._locked(invocation) as lock:
            invocation.run("DEL", netns, lock)
        files.remove(self._path(lease), durable=False)

    @contextlib.contextmanager
    def _locked(self, invocation: Invocation) -> Iterator[int]:
        """Lock the lease's file, and yield the descriptor for the plugin's process to inherit.

        That process outlives a killed agent, and keeps the lock. So the next agent's DEL cannot overtake its ADD.
        """
        deadline = time.monotonic() + invocation.timeout
        with self._path(invocation.container_id).open("rb") as file:
            while not _try_lock(file.fileno()):
                if time.monotonic() > deadline:
                    raise DeviceError(f"{invocation} is still running for the previous agent")
                time.sleep(0.05)
            try:
                yield file.fileno()
            finally:
                fcntl.flock(file, fcntl.LOCK_UN)

    def _path(self, lease: str) -> Path:
        return self._folder / f"{lease}.json"


def _try_lock(descriptor: int) -> bool:
    try:
        fcntl.flock(descriptor, fcntl.LOCK_EX | fcntl.LOCK_NB)
    except BlockingIOError:
        return False
    return True
