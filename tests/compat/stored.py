"""Opens copies of what release 14ee1fc stored."""

import shutil
import sqlite3
import tempfile
from contextlib import closing, contextmanager
from importlib.metadata import entry_points
from pathlib import Path

from dragoman.ledger.ledger import Ledger
from dragoman.model.allocations.hook_records import to_record
from dragoman.model.claims.parameters import Kind

STORED = Path(__file__).parent / "released/14ee1fc"
NODE, CARDS = STORED / "state/ledger.db", STORED / "cards.db"


@contextmanager
def opened(file):
    """Yield a copy of a ledger, opened in the boot that wrote it."""
    with tempfile.TemporaryDirectory() as folder:
        with closing(sqlite3.connect(shutil.copy(file, Path(folder, "ledger.db")))) as database:
            [(boot_id,)] = database.execute("SELECT value FROM meta WHERE key = 'ledger.boot-id'")
        with closing(Ledger.open(Path(folder), boot_id)) as ledger:
            yield ledger


def descriptor(row):
    """Return today's descriptor of the manager that wrote a row."""
    [entry] = entry_points(group="dragoman.plugins", name=row.distribution.removeprefix("dragoman-"))
    return entry.load()


def records(file):
    """Return what today's agent passes to the managers, by the name of the pod."""
    with opened(file) as ledger:
        return {
            row.reserved_for[0].name: to_record(row, next(iter(ledger.attachments_of(row.key)), None), _kind(row))
            for row in ledger.allocations()
        }


def _kind(row):
    manager = descriptor(row)
    return Kind(type=manager.type, applies=manager.applies, own=manager.parameters)
