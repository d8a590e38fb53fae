"""The node lock: one active agent per state folder, and one per driver.

It is a ``flock`` on a file that is never removed. The kernel releases it when the process exits, so it cannot go stale.
The file's content is only informational.

There are two lock files. The first, in the state folder, protects the ledger. The second is named after the driver and
lies beside the control socket. Because of it, an agent with a wiped or different state folder still has to ask the
active agent.
"""

import fcntl
import os
from contextlib import ExitStack, suppress
from pathlib import Path

import msgspec

from dragoman.aio.clock import Clock
from dragoman.ledger import files
from dragoman.ledger.errors import LedgerError
from dragoman_kit.timestamps import format_time

_POLL = 0.05
"""Seconds between attempts. They are cheap, and a short interval keeps handovers fast."""


class Holder(msgspec.Struct, frozen=True):
    """The lock's holder: its process id, in its own PID namespace, and when it took the lock (RFC 3339)."""

    pid: int
    since: str

    def __str__(self) -> str:
        return f"process {self.pid} since {self.since}"


class NodeLock:
    """The lock on the file ``lock`` of the state folder, and on the second file ``also``.

    A forked child process would keep the lock held.
    """

    def __init__(self, folder: Path, clock: Clock, *, also: Path | None = None) -> None:
        self._folder = folder
        self._paths = (folder / "lock", *([] if also is None else [also]))
        self._clock = clock
        self._descriptors: list[int] = []

    @property
    def held(self) -> bool:
        """Whether this object holds the lock."""
        return bool(self._descriptors)

    def try_acquire(self) -> bool:
        """Take the lock if nobody has it. Raises ``LedgerError`` where a file of it cannot be used."""
        if self.held:
            return True

        # Take all lock files or none: ``undo`` releases the earlier ones unless ``pop_all`` is reached.
        taken: list[int] = []
        with ExitStack() as undo:
            for path in self._paths:
                descriptor = self._take(path)
                if descriptor is None:
                    return False
                undo.callback(os.close, descriptor)
                taken.append(descriptor)
            undo.pop_all()

        for descriptor in taken:
            self._sign(descriptor)
        self._descriptors = taken
        return True

    async def acquire(self, seconds: float | None = None) -> bool:
        """Wait for the lock, at most so many seconds (None: for ever), and return whether it is held now."""
        end = None if seconds is None else self._clock.monotonic() + seconds
        while not self.try_acquire():
            if end is not None and self._clock.monotonic() >= end:
                return False
            await self._clock.sleep(_POLL)
        return True

    def release(self) -> None:
        """Release the lock, if this object holds it."""
        descriptors, self._descriptors = self._descriptors, []
        for descriptor in descriptors:
            with suppress(OSError):
                os.ftruncate(descriptor, 0)
            os.close(descriptor)

    def holder(self) -> Holder | None:
        """Return the last recorded holder, or None. Only for messages, because it may be stale."""
        for path in self._paths:
            with suppress(OSError, msgspec.MsgspecError, ValueError):
                return msgspec.json.decode(path.read_bytes(), type=Holder)
        return None

    def _take(self, path: Path) -> int | None:
        try:
            if path.parent == self._folder:
                files.make_folder(path.parent)
            else:
                # Other programs may share this host folder, so leave its mode alone.
                path.parent.mkdir(mode=0o700, parents=True, exist_ok=True)
            files.make_private(path)
            return _locked(path)
        except OSError as error:
            hint = "; the agent has to run as root" if isinstance(error, PermissionError) else ""
            raise LedgerError(f"the lock of the node {path} cannot be used: {error}{hint}") from error

    def _sign(self, descriptor: int) -> None:
        """Write this process into a lock file as its holder."""
        since = format_time(self._clock.now())
        # The content is only informational, so a full disk must not prevent locking.
        with suppress(OSError):
            os.ftruncate(descriptor, 0)
            os.pwrite(descriptor, msgspec.json.encode(Holder(os.getpid(), since)) + b"\n", 0)


def _locked(path: Path) -> int | None:
    """Open and lock the file; None where another has it, or where the file was replaced meanwhile."""
    descriptor = os.open(path, os.O_RDWR | os.O_CLOEXEC)
    try:
        fcntl.flock(descriptor, fcntl.LOCK_EX | fcntl.LOCK_NB)
        if os.path.samestat(os.fstat(descriptor), path.stat()):
            return descriptor
    except BlockingIOError:
        pass
    except BaseException:
        os.close(descriptor)
        raise
    os.close(descriptor)
    return None
