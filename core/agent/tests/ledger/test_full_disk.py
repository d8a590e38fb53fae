"""The ledger on a disk that is full, and the monitor that reports it."""

import asyncio
import resource
import shutil
from contextlib import closing, contextmanager
from dataclasses import replace

import pytest

from dragoman.aio.tasks import cancel_and_wait
from dragoman.ledger.ledger import Ledger, LedgerError
from dragoman.model.allocations.states import AllocationState, AttachmentState
from dragoman.model.problems import BlockingProblem
from dragoman.status.ledger_monitor import LedgerMonitor
from tests.e2e.workplace import private_host
from tests.fakes.clock import VirtualClock
from tests.support.disks import fill, small_disk, use_up_inodes


@pytest.fixture
async def disk(tmp_path):
    async with private_host():
        with small_disk(tmp_path):
            yield tmp_path


@pytest.mark.kernel
@pytest.mark.parametrize("restart", [False, True])
async def test_a_nodes_claims_end_while_a_writer_takes_all_free_space(disk, new_allocation, new_attachment, restart):
    rows = [new_allocation(f"c{number}", f"d{number}") for number in range(110)]
    ledger = Ledger.open(disk, "boot")
    await ledger.probe_disk()
    for row in rows:
        ledger.put_allocations([row])
        ledger.put_attachments([new_attachment(row)])
    if restart:
        ledger.close()
        fill(disk / "filler")
        ledger = Ledger.open(disk, "next boot")

    with closing(ledger):
        for row in rows:
            fill(disk / "filler")
            ledger.put_allocations([replace(row, state=AllocationState.FREEING)])
            for attachment in ledger.attachments_of(row.key):
                ledger.put_attachments([replace(attachment, state=AttachmentState.DETACHING)])
                ledger.delete_attachments([attachment.key])
            ledger.delete_allocations([row.key])
        fill(disk / "filler")
        with pytest.raises(LedgerError, match="full"):
            ledger.put_allocations(rows[:1])

        (disk / "filler").unlink()
        ledger.put_allocations(rows[:1])
    with closing(Ledger.open(disk, "boot")) as reopened:
        assert reopened.allocations() == rows[:1]


def write_pages(ledger, count):
    for number in range(count):
        ledger.set_meta("counter", str(number))


@pytest.mark.kernel
async def test_the_ledgers_own_log_does_not_keep_a_small_disk_full(disk):
    with closing(Ledger.open(disk, "boot")) as ledger:
        write_pages(ledger, 700)  # 2.9 MB of log, which leaves too little beside the reserve
        with pytest.raises(LedgerError, match="the disk is full"):
            await ledger.probe_disk()
        await ledger.probe_disk()


@pytest.mark.kernel
async def test_a_full_disk_is_found_although_the_log_has_wrapped(tmp_path, new_allocation):
    async with private_host():
        with small_disk(tmp_path, megabytes=16), closing(Ledger.open(tmp_path, "boot")) as ledger:
            await ledger.probe_disk()
            write_pages(ledger, 1010)
            fill(tmp_path / "filler")
            size = (tmp_path / "ledger.db-wal").stat().st_size
            write_pages(ledger, 10)
            assert (tmp_path / "ledger.db-wal").stat().st_size == size

            with pytest.raises(LedgerError, match="the disk is full"):
                await ledger.probe_disk()
            fill(tmp_path / "filler")
            with pytest.raises(LedgerError, match="the disk is full"):
                ledger.put_allocations([new_allocation()])


@pytest.mark.kernel
async def test_a_disk_without_inodes_takes_no_new_claim_and_is_named_at_a_start(disk, new_allocation):
    with closing(Ledger.open(disk, "boot")) as ledger:
        await ledger.probe_disk()
        use_up_inodes(disk)
        with pytest.raises(LedgerError, match="no free inodes"):
            await ledger.probe_disk()
        with pytest.raises(LedgerError, match="no free inodes"):
            ledger.put_allocations([new_allocation()])

        (disk / "empty-0").unlink()
        ledger.put_allocations([new_allocation()])

    use_up_inodes(disk)
    with pytest.raises(LedgerError, match="no free inodes"):
        Ledger.open(disk, "boot")


@contextmanager
def no_file_can_be_written():
    limits = resource.getrlimit(resource.RLIMIT_FSIZE)
    resource.setrlimit(resource.RLIMIT_FSIZE, (0, limits[1]))
    try:
        yield
    finally:
        resource.setrlimit(resource.RLIMIT_FSIZE, limits)


@pytest.fixture
async def monitored(tmp_path):
    """A running monitor, its clock and ledger, and the times at which its problem began or ended."""
    clock, changes = VirtualClock(), []
    monitor = LedgerMonitor(clock, lambda: changes.append(clock.monotonic()))
    with closing(Ledger.open(tmp_path, "boot")) as ledger:
        task = asyncio.create_task(monitor.run(ledger))
        await clock.settle()
        yield monitor, clock, ledger, changes
        await cancel_and_wait(task)


async def test_a_healthy_disk_is_probed_without_a_write_to_the_ledger(monitored, tmp_path):
    _, clock, _, changes = monitored
    before = {path.name: path.read_bytes() for path in tmp_path.iterdir()}
    await clock.advance(60)
    assert {path.name: path.read_bytes() for path in tmp_path.iterdir()} == before
    assert not changes


async def test_a_deleted_state_folder_is_not_reported_as_a_failing_disk(monitored, tmp_path):
    _, clock, _, changes = monitored
    shutil.rmtree(tmp_path)
    await clock.advance(60)
    assert not changes


async def test_a_failure_is_found_without_a_claim_and_ends_by_itself(monitored):
    monitor, clock, _, changes = monitored
    with no_file_can_be_written():
        await clock.advance(60)
    assert monitor.problem.reason == "LedgerUnwritable"
    assert monitor.problem
    assert not isinstance(monitor.problem, BlockingProblem)

    await clock.advance(10)
    assert (monitor.problem, len(changes)) == (None, 2)


async def test_a_disk_that_keeps_failing_changes_the_taint_only_a_few_times(monitored, new_allocation):
    monitor, clock, ledger, changes = monitored
    for _ in range(20):
        with no_file_can_be_written(), pytest.raises(LedgerError):
            ledger.put_allocations([new_allocation()])
        await clock.advance(30)
    assert len(changes) == 7  # Holds of 5, 10 and 20 s end between two failures, and one of 40 s does not.

    await clock.advance(40)
    assert monitor.problem is None
