"""Opens copies of what the releases stored."""

import shutil
import sqlite3
import tempfile
from contextlib import closing, contextmanager
from dataclasses import dataclass
from functools import cached_property
from importlib.metadata import entry_points
from pathlib import Path

import yaml

from dragoman.ledger.ledger import Ledger
from dragoman.model.allocations.hook_records import to_record
from dragoman.model.claims.parameters import Kind


@dataclass(frozen=True)
class Release:
    """The recordings of a release. ``pods`` is how many its node had."""

    commit: str
    pods: int

    def __str__(self):
        return self.commit

    def path(self, name):
        return Path(__file__).parent / "released" / self.commit / name

    @property
    def node(self):
        return self.path("state/ledger.db")

    @property
    def cards(self):
        return self.path("cards.db")

    @cached_property
    def objects(self):
        return list(yaml.load_all(self.path("objects.yaml").read_text(), yaml.CSafeLoader))

    def all(self, kind):
        return [each for each in self.objects if each["kind"] == kind]

    def one(self, kind, name=""):
        [found] = (each for each in self.all(kind) if each["metadata"]["name"].startswith(name))
        return found


RELEASES = (Release("14ee1fc", pods=4), Release("cd141498", pods=7))
SINCE_0_1_1 = RELEASES[1:]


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
