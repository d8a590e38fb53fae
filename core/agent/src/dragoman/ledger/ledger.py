"""The ledger: the node's record of prepared devices (allocations) and of the pods that have them (attachments).

It is a SQLite file in the state folder, with a copy in memory that serves all reads.

Each write is one transaction that is visible at once and survives a crash of the process. Allocations must also survive
a power loss, so their writer awaits ``flush`` before it acts; concurrent claims share that fsync (group commit).
Attachments need none, because they end with the boot.

If the file or some of its rows are lost, the agent *rebuilds* them from the claims on the API server. This module only
records that a rebuild is needed, and stores the restored rows.
"""

from collections.abc import Callable, Iterable, Sequence
from contextlib import suppress
from pathlib import Path

import msgspec
from loguru import logger

from dragoman.aio.threads import DaemonThreads
from dragoman.ledger import files, schema
from dragoman.ledger.database import CommitHook, Database
from dragoman.ledger.errors import LedgerDamaged, LedgerError, LedgerTooNew
from dragoman.ledger.group_commit import GroupCommit
from dragoman.ledger.rows import ALLOCATIONS, ATTACHMENTS, Damaged, as_bytes, drop, read_meta
from dragoman.ledger.tables import Table
from dragoman.model.allocations.records import AllocationKey, AllocationRow, AttachmentKey, AttachmentRow
from dragoman.model.allocations.states import (
    AllocationState,
    AttachmentState,
    IllegalTransition,
    check_allocation,
    check_attachment,
)

__all__ = ["Ledger", "LedgerDamaged", "LedgerError", "LedgerTooNew"]

_FILE = "ledger.db"
_BOOT_ID = "ledger.boot-id"
_BOOT_ID_COPY = "ledger.boot-id.again"
"""The boot id is stored twice, because one damaged copy would look like a reboot, and drop all attachments."""
_TEST_WRITE = "ledger.test-write"
_REBUILDING = "ledger.rebuilding"
"""Key in the table ``meta`` that is set while rows may be missing. Its value is a JSON list with the UIDs of the claims
that lost rows. Any other text means that the whole file was lost."""


class Ledger:
    """An open ledger. Get one from ``Ledger.open``, and use it from one thread.

    Reads come from memory, and a write is committed when its method returns. A row is kept in memory as it will be
    decoded from the database, so a plugin's JSON values (a tuple becomes a list) are the same before and after a
    restart. Once the ledger is closed, every method raises ``LedgerError``, because an empty answer would be wrong.
    """

    @classmethod
    def open(
        cls,
        folder: Path,
        boot_id: str,
        on_commit: CommitHook = lambda _: None,
        *,
        expected: bool = False,
        threads: DaemonThreads | None = None,
    ) -> Ledger:
        """Open or create ``ledger.db`` in the folder.

        A corrupt file is renamed to ``ledger.db.corrupt-<n>`` and replaced by an empty ledger. It counts as lost, and
        so does a missing file that is ``expected``. A damaged row loses only itself and its attachment or allocation.
        After any loss ``rebuilt`` is True, across restarts, until ``finish_rebuild``. A changed boot id drops the
        attachment rows.

        ``on_commit`` is called around every commit; see ``CommitHook``. ``flush`` and ``probe_disk`` use ``threads``.
        Raises ``LedgerTooNew`` or ``LedgerError``.
        """
        try:
            files.make_folder(folder)
            path = folder / _FILE
            if not path.exists():
                if expected:
                    logger.error("ledger {} is gone although an agent has run here; creating an empty one", path)
                _create(path, on_commit, lost=expected)

            try:
                return cls(path, boot_id, on_commit, threads)
            except LedgerDamaged as damage:
                logger.error("{}; it was set aside and an empty ledger takes its place", damage)
            _create(path, on_commit, lost=True)
            return cls(path, boot_id, on_commit, threads)
        except OSError as error:
            raise LedgerError(f"ledger in {folder} cannot be opened: {error}") from error

    rebuilt: bool
    """True while a rebuild is needed: rows may be missing, and must be restored from the API server."""

    def __init__(self, path: Path, boot_id: str, on_commit: CommitHook, threads: DaemonThreads | None = None) -> None:
        self._path = path
        self._closed = False
        self._sorted: Sequence[AllocationRow] | None = None
        """The cached result of ``allocations``, or None after a change."""
        self._freed_while_rebuilding: set[str] = set()
        """The UIDs of the claims that were freed during a rebuild, which must not bring their rows back."""
        self._threads = threads
        self._commits = GroupCommit(self._sync, threads)
        self.on_write_failure: Callable[[LedgerError], None] = lambda _: None
        """Called with the error of each write or sync that fails."""

        # Each keyword defines an index for ``Table.group``: it returns the values under which a row is found.
        self._allocations: Table[AllocationKey, AllocationRow, AllocationState] = Table(
            ALLOCATIONS,
            check_allocation,
            claim=lambda row: [row.key.claim_uid],
            device=lambda row: [row.key.device],
            pod=_pods,
        )
        self._attachments: Table[AttachmentKey, AttachmentRow, AttachmentState] = Table(
            ATTACHMENTS,
            check_attachment,
            allocation=lambda row: [row.key.allocation],
            sandbox=lambda row: [row.key.sandbox_id],
        )

        files.make_private(path)
        self._database = Database(path, on_commit, self._note_write_failure)
        try:
            self._load(boot_id)
        except BaseException as error:
            if isinstance(error, LedgerDamaged):
                # Do this before closing, which would checkpoint the WAL into the corrupt file and delete it.
                files.set_aside(path)
            with suppress(LedgerError):
                self._database.close()
            raise

    def _load(self, boot_id: str) -> None:
        self._database.prepare()
        version = schema.upgrade(self._database, self._path)
        schema.verify(self._database, self._path)
        is_known_schema = version in schema.STEPS

        try:
            self._meta = dict(read_meta(self._database))
            damaged = self._allocations.load(self._database)
            self._enter_boot(boot_id)
            damaged += self._attachments.load(self._database)
            damaged += [
                Damaged("attachments", as_bytes(row.key.allocation), "it has no allocation")
                for row in self._attachments.rows()
                if self._allocations.get(row.key.allocation) is None
            ]
            if damaged and not is_known_schema:
                raise LedgerDamaged(str(damaged[0]))  # becomes ``LedgerTooNew`` below
        except LedgerDamaged as damage:
            if is_known_schema:
                raise
            # A newer release's data can look damaged to this one. Refusing to start is better than losing it.
            raise LedgerTooNew(
                f"ledger {self._path} has schema {version} and cannot be read by this release ({damage}): start the "
                "release that wrote it or a newer one"
            ) from damage

        if damaged:
            self._drop_damaged(damaged)
        self.rebuilt = _REBUILDING in self._meta
        self._partial = _claims_in(self._meta.get(_REBUILDING, ""))
        """The UIDs of the claims that have lost some of their rows."""

    def _enter_boot(self, boot_id: str) -> None:
        """Record the boot id. After a reboot, drop the attachments, whose namespaces have ended."""
        known = {self._meta.get(_BOOT_ID), self._meta.get(_BOOT_ID_COPY)}
        if known == {boot_id}:
            return
        with self._database.transaction("enter boot"):
            if boot_id not in known:
                self._database.execute("DELETE FROM attachments")
            for key in (_BOOT_ID, _BOOT_ID_COPY):
                self._write_meta(key, boot_id)
        self._meta |= {_BOOT_ID: boot_id, _BOOT_ID_COPY: boot_id}

    def _drop_damaged(self, damaged: Sequence[Damaged]) -> None:
        """Drop damaged rows, each with the row that belongs to it; their claims are rebuilt from the API server."""
        for row in damaged:
            logger.error(
                "a row of ledger {} is damaged, and its claim will be restored from the API server: {}",
                self._path,
                row,
            )
        self._drop({row.allocation for row in damaged}, {row.claim_uid for row in damaged})

    def begin_rebuild(self, outdated: Sequence[AllocationKey] = ()) -> None:
        """Record that rows are missing, and drop those that are known to be out of date, with their attachments."""
        self._check_open()
        self._drop(set(map(as_bytes, outdated)), {key.claim_uid for key in outdated})
        self.rebuilt = True
        self._partial = _claims_in(self._meta[_REBUILDING])
        self._sorted = None
        self._freed_while_rebuilding = set()

    def _drop(self, lost: set[tuple[bytes, ...]], claims: set[str]) -> None:
        """Delete the ``lost`` allocations with their attachments, and record that these claims need a rebuild.

        The keys in ``lost`` are raw bytes (see ``as_bytes``), because the key of a damaged row may not be valid text.
        """
        claims |= _claims_in(self._meta.get(_REBUILDING, ""))
        rebuilding = msgspec.json.encode(sorted(claims)).decode()
        with self._database.transaction("part with damaged rows"):
            for key in lost:
                drop(self._database, key)
            self._write_meta(_REBUILDING, rebuilding)

        self._meta[_REBUILDING] = rebuilding
        self._allocations.forget([row.key for row in self._allocations.rows() if as_bytes(row.key) in lost])
        self._attachments.forget([row.key for row in self._attachments.rows() if as_bytes(row.key.allocation) in lost])

    def close(self) -> None:
        """Close the file; closing again does nothing."""
        self._closed = True
        self._database.close()

    @property
    def boot_id(self) -> str:
        """The host's boot id when the ledger was opened."""
        return str(self._meta[_BOOT_ID])

    def restore(self, allocations: Sequence[AllocationRow], attachments: Sequence[AttachmentRow]) -> None:
        """Insert recovered rows in one transaction.

        Raises ``IllegalTransition`` if the ledger is not being rebuilt or already has one of them, and the errors of
        ``put_allocations``. Nothing is written then.
        """
        self._check_open()
        if not self.rebuilt:
            raise IllegalTransition("rows can be restored only for a ledger that was set aside or lost some")
        for row in allocations:
            if self._allocations.get(row.key) is not None:
                raise IllegalTransition(f"{row.key}: the ledger has this allocation already")

        with self._database.transaction("restore"):
            written = self._allocations.write(self._database, allocations)
            attached = self._attachments.write(self._database, attachments)

        # Only now that the transaction has succeeded do the rows go into memory.
        self._allocations.take(written)
        self._sorted = None
        self._attachments.take(attached)
        self._partial -= {row.key.claim_uid for row in allocations}

    def knows(self, claim_uid: str) -> bool:
        """Return whether a rebuild has nothing to add: the claim has all its rows, or was freed in this run."""
        if claim_uid in self._freed_while_rebuilding:
            return True
        return bool(self.of_claim(claim_uid)) and claim_uid not in self._partial

    def finish_rebuild(self) -> None:
        """Record that the rebuild is complete, which clears ``rebuilt``."""
        self._check_open()
        with self._database.transaction("finish_rebuild"):
            self._database.execute("DELETE FROM meta WHERE key=?", (_REBUILDING,))
        self._meta.pop(_REBUILDING, None)
        self.rebuilt = False
        self._partial = set()

    @property
    def revision(self) -> int:
        """A number that grows with every change of a row. It is not stored."""
        self._check_open()
        return self._allocations.changes + self._attachments.changes

    def allocations(self) -> Sequence[AllocationRow]:
        """List all rows, ordered by claim UID and position."""
        self._check_open()
        if self._sorted is None:
            self._sorted = _ordered(self._allocations.rows())
        return list(self._sorted)

    def of_claim(self, claim_uid: str) -> Sequence[AllocationRow]:
        """List the rows of a claim by position."""
        self._check_open()
        return _ordered(self._allocations.group("claim", claim_uid))

    def of_device(self, device: str) -> Sequence[AllocationRow]:
        """List the rows of a device, shares included, by claim UID and position."""
        self._check_open()
        return _ordered(self._allocations.group("device", device))

    def of_pod(self, pod_uid: str) -> Sequence[AllocationRow]:
        """List the rows whose claim is reserved for a pod, by claim UID and position."""
        self._check_open()
        return _ordered(self._allocations.group("pod", pod_uid))

    def allocation(self, key: AllocationKey) -> AllocationRow | None:
        """Find one row."""
        self._check_open()
        return self._allocations.get(key)

    def latest(self, row: AllocationRow) -> AllocationRow:
        """Return a row as it is stored now, or the argument if it has been deleted."""
        return self.allocation(row.key) or row

    def put_allocations(self, rows: Sequence[AllocationRow]) -> None:
        """Insert or replace rows in one transaction. Raises ``IllegalTransition`` and then writes none.

        A row in an unchanged state may change its contents. Raises ``NotStorable`` where a value is not for JSON, and
        ``LedgerError``; then nothing is written either.
        """
        self._check_open()
        if any(row != self._allocations.get(row.key) for row in rows):
            # The reserve is for the claims that are here already, so that they can end.
            are_known = all(self._allocations.get(row.key) for row in rows)
            self._allocations.put(self._database, rows, may_use_reserve=are_known)
            self._sorted = None
            self._commits.written()

    def put_or_keep(self, row: AllocationRow | AttachmentRow) -> None:
        """Replace a row whose state does not change. If it cannot be written, keep it in memory for ``write_kept``.

        It is for a change that a running pod cannot wait for, and that the next run of the agent can do without.
        """
        self._check_open()
        if isinstance(row, AttachmentRow):
            self._attachments.put_or_keep(self._database, row)
        else:
            self._allocations.put_or_keep(self._database, row)
            self._sorted = None
            self._commits.written()

    def write_kept(self) -> None:
        """Write the rows that ``put_or_keep`` could not. Raises ``LedgerError``."""
        self._check_open()
        if self._allocations.write_kept(self._database):
            self._commits.written()
        self._attachments.write_kept(self._database)

    @property
    def unsynced(self) -> bool:
        """Whether a change of allocations is waiting for ``flush``."""
        return self._commits.pending

    async def flush(self) -> None:
        """Make all changes of allocations so far durable. Raises ``LedgerError``."""
        try:
            await self._commits.flush()
        except LedgerError as error:
            self._note_write_failure(error)
            raise

    async def probe_disk(self) -> None:
        """Check that the disk has room for a new claim, and fill the reserve. Raises ``LedgerError``."""
        self._check_open()
        probe = self._database.disk_error
        disk_error = await self._threads.run(probe) if self._threads else probe()
        self._check_open()
        self._database.record_probe(disk_error)

    async def test_write(self) -> None:
        """Check that the ledger itself can be written and synced. Raises ``LedgerError``."""
        value = "0" if self.meta(_TEST_WRITE) == "1" else "1"  # SQLite would not write an unchanged value.
        with self._database.transaction("test write", durable=False):
            self._write_meta(_TEST_WRITE, value)
        self._meta[_TEST_WRITE] = value
        self._commits.written()
        await self.flush()

    def _note_write_failure(self, error: LedgerError) -> None:
        self.on_write_failure(error)

    def _sync(self) -> None:
        self._check_open()
        self._database.sync()

    def delete_allocations(self, keys: Sequence[AllocationKey]) -> None:
        """Delete rows in one transaction; absent is success. Raises ``IllegalTransition``, also for attached rows."""
        self._check_open()
        for key in keys:
            if self._attachments.group("allocation", key):
                raise IllegalTransition(f"{key}: an allocation cannot be deleted while it has an attachment")
        self._allocations.delete(self._database, keys)
        self._sorted = None
        self._commits.written()
        if self.rebuilt:
            self._freed_while_rebuilding |= {key.claim_uid for key in keys}

    def attachments(self) -> Sequence[AttachmentRow]:
        """List all rows, in the order in which they were attached."""
        self._check_open()
        return self._attachments.rows()

    def attachments_of(self, key: AllocationKey) -> Sequence[AttachmentRow]:
        """List the attachments of an allocation. There is at most one, unless an earlier one is being detached."""
        self._check_open()
        return self._attachments.group("allocation", key)

    def attachment(self, key: AllocationKey) -> AttachmentRow | None:
        """Return the attachment of an allocation, in any state."""
        return next(iter(self.attachments_of(key)), None)

    def attached(self, key: AllocationKey) -> AttachmentRow | None:
        """Return the attachment of an allocation if it is ATTACHED."""
        return next((row for row in self.attachments_of(key) if row.state is AttachmentState.ATTACHED), None)

    def attachments_in(self, sandbox_id: str) -> Sequence[AttachmentRow]:
        """List the attachments of a sandbox, in the order in which they were attached."""
        self._check_open()
        return self._attachments.group("sandbox", sandbox_id)

    def put_attachments(self, rows: Sequence[AttachmentRow]) -> None:
        """Insert or replace rows like ``put_allocations``. Raises ``IllegalTransition`` if an allocation has no row."""
        self._check_open()
        for row in rows:
            if self._allocations.get(row.key.allocation) is None:
                raise IllegalTransition(f"{row.key.allocation}: there is no such allocation to attach")
        self._attachments.put(self._database, rows)

    def delete_attachments(self, keys: Sequence[AttachmentKey]) -> None:
        """Delete rows in one transaction; absent is success. Raises ``IllegalTransition``."""
        self._check_open()
        self._attachments.delete(self._database, keys)

    def meta(self, key: str) -> str | None:
        """Read a value of the ``meta`` table (driver name of the last start, and the like)."""
        self._check_open()
        return self._meta.get(key)

    def set_meta(self, key: str, value: str, *, durable: bool = True) -> None:
        """Write one metadata value. Unless it is ``durable``, a power loss can bring the previous value back."""
        self._check_open()
        with self._database.transaction("set_meta", durable=durable):
            self._write_meta(key, value)
        self._meta[key] = value

    def meta_under(self, prefix: str) -> dict[str, str]:
        """Return the metadata values whose keys have a prefix, by the rest of the key."""
        self._check_open()
        return {key.removeprefix(prefix): value for key, value in self._meta.items() if key.startswith(prefix)}

    def delete_meta(self, key: str) -> None:
        """Delete one metadata value; absent is success. A power loss can bring it back."""
        self._check_open()
        with self._database.transaction("delete_meta", durable=False):
            self._database.execute("DELETE FROM meta WHERE key=?", (key,))
        self._meta.pop(key, None)

    def _write_meta(self, key: str, value: str) -> None:
        self._database.execute(
            "INSERT INTO meta (key, value) VALUES (?, ?) ON CONFLICT (key) DO UPDATE SET value=excluded.value",
            (key, value),
        )

    def _check_open(self) -> None:
        if self._closed:
            raise LedgerError(f"ledger {self._path} is closed: another agent is active on this node")


def _create(path: Path, on_commit: CommitHook, *, lost: bool) -> None:
    """Create an empty ledger under a temporary name and rename it, so that ``path`` is never a half-written ledger.

    ``lost`` marks the new ledger as needing a rebuild.
    """
    if files.has_stray_log(path):
        files.set_aside(path)

    new = path.with_name(path.name + ".new")
    files.remove(new)
    files.make_private(new)
    database = Database(new, on_commit)
    try:
        # A WAL would not be renamed together with its database.
        database.prepare(journal="DELETE")
        # After a crash, the file that was set aside is the only sign of the loss.
        schema.create(database, {_REBUILDING: "yes"} if lost or files.was_set_aside(path) else {})
    finally:
        database.close()

    new.rename(path)
    files.sync_folder(path.parent)


def _claims_in(rebuilding: str) -> set[str]:
    """Return the claim UIDs in the value of ``_REBUILDING``. There are none if the whole file was lost."""
    try:
        return msgspec.json.decode(rebuilding, type=set[str])
    except msgspec.MsgspecError:
        return set()


def _pods(row: AllocationRow) -> Iterable[str]:
    return {consumer.uid for consumer in row.reserved_for if consumer.resource == "pods"}


def _ordered(rows: Iterable[AllocationRow]) -> Sequence[AllocationRow]:
    return sorted(rows, key=lambda row: (row.key.claim_uid, row.position, row.key))
