"""Opens copies of what the releases stored."""

import json
import shutil
import sqlite3
import tempfile
from collections import Counter
from contextlib import closing, contextmanager
from dataclasses import dataclass
from functools import cache, cached_property
from importlib.metadata import entry_points
from pathlib import Path
from unittest.mock import patch

import pytest
import yaml

from dragoman.ledger.ledger import Ledger
from dragoman.model.allocations.hook_records import to_attachment, to_record
from dragoman.model.claims.parameters import Kind
from dragoman_hookspecs import DeviceManager


@dataclass(frozen=True)
class Release:
    """The recordings of a release. Its node had ``devices`` in use, and ``links`` in pods."""

    commit: str
    devices: int
    links: int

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


RELEASES = (
    Release("14ee1fc", devices=4, links=4),
    Release("cd141498", devices=7, links=7),
    Release("f5d1af59", devices=11, links=10),
    Release("0a05fd91", devices=11, links=10),
    Release("1fecc2ae", devices=11, links=10),
    Release("b2809ea5", devices=11, links=10),
    Release("53786968", devices=11, links=10),
    Release("50aeabf2", devices=11, links=10),
    Release("f3837b56", devices=11, links=10),
    Release("1614702f", devices=11, links=10),
    Release("390dc164", devices=11, links=10),
)
SINCE_0_1_1, SINCE_0_1_2, SINCE_0_1_3 = RELEASES[1:], RELEASES[2:], RELEASES[3:]
SINCE_0_1_4, SINCE_0_1_5, SINCE_0_1_7 = RELEASES[4:], RELEASES[5:], RELEASES[7:]
SINCE_0_1_8, SINCE_0_1_9, SINCE_0_1_10 = RELEASES[8:], RELEASES[9:], RELEASES[10:]
POLICIES = tuple(Release(f"{release}/policy", devices=7, links=7) for release in SINCE_0_1_2)
"""The nodes of ``recorders/policy.py``."""
WITH_OPTIONS = tuple(Release(f"{release}/options", devices=2, links=2) for release in SINCE_0_1_3)
TRAFFIC_CLASSES = tuple(Release(f"{release}/rdma", devices=1, links=1) for release in SINCE_0_1_3)
"""The nodes of ``recorders/options.py``."""
NETWORKS = tuple(Release(f"{release}/networks", devices=7, links=6) for release in SINCE_0_1_4)
"""The nodes of ``recorders/networks.py``."""
GUESTS = tuple(Release(f"{release}/guests", devices=2, links=2) for release in SINCE_0_1_5)
"""The nodes of ``recorders/guests.py``."""
NETWORK_OBJECTS = tuple(Release(f"{release}/network-objects", devices=5, links=5) for release in SINCE_0_1_8)
"""The nodes of ``recorders/network_objects.py``."""
NETWORK_RECIPES = tuple(Release(f"{release}/network-recipes", devices=7, links=7) for release in SINCE_0_1_9)
"""The nodes of ``recorders/network_recipes.py``."""
NETWORK_ROLES = tuple(Release(f"{release}/network-roles", devices=10, links=8) for release in SINCE_0_1_10)
"""The nodes of ``recorders/network_roles.py``."""
NODES_WITH_OBJECTS = RELEASES + POLICIES + NETWORKS + GUESTS + NETWORK_OBJECTS + NETWORK_RECIPES + NETWORK_ROLES


def oldest_and_last(recordings):
    """Parametrize a slow test by ``stored``. Plain tox runs the last recording, and CI also the oldest."""
    return pytest.mark.parametrize("stored", _cases(recordings), ids=str)


def with_either_agent(recordings):
    """Like ``oldest_and_last``, and by ``agent``. The last recording also runs with the agent that has written it."""
    cases = [*_cases(recordings, "today"), (recordings[-1], "released")]
    return pytest.mark.parametrize(("stored", "agent"), cases, ids=str)


def _cases(recordings, *arguments):
    marks = dict.fromkeys(recordings, (pytest.mark.variation, pytest.mark.extended))
    marks |= {recordings[0]: pytest.mark.variation, recordings[-1]: ()}
    return [pytest.param(each, *arguments, marks=marks[each]) for each in recordings]


def with_uid_of(body):
    """Have the API server assign a recorded object's UID, from which names, labels and notes were derived."""
    return patch("uuid.uuid4", return_value=body["metadata"]["uid"])


def restore(api, *bodies):
    """Create recorded objects, with their UIDs and statuses."""
    for body in bodies:
        metadata = {key: value for key, value in body["metadata"].items() if key != "resourceVersion"}
        with with_uid_of(body):
            created = api.create(body | {"metadata": metadata})
        if body["kind"] == "AddressReservation":  # In its first generation it would count as restored from a manifest.
            created = api.update(created | {"spec": created["spec"] | {"nonce": "second-generation"}})
        if created.get("status") != body.get("status", created.get("status")):
            api.update_status(created | {"status": body["status"]})


@contextmanager
def opened(file):
    """Yield a copy of a ledger, opened in the boot that wrote it."""
    with tempfile.TemporaryDirectory() as folder:
        with closing(sqlite3.connect(shutil.copy(file, Path(folder, "ledger.db")))) as database:
            [(boot_id,)] = database.execute("SELECT value FROM meta WHERE key = 'ledger.boot-id'")
        with closing(Ledger.open(Path(folder), boot_id)) as ledger:
            yield ledger


@cache
def _plugins():
    return entry_points(group="dragoman.plugins")


def descriptor(row):
    """Return today's descriptor of the manager that wrote a row."""
    [entry] = _plugins().select(name=row.distribution.removeprefix("dragoman-"))
    found = plugin if isinstance(plugin := entry.load(), tuple) else (plugin,)
    return next(each for each in found if isinstance(each, DeviceManager) and each.type == row.manager)


def records(file):
    """Return what today's agent passes to the managers, by ``POD``, or by ``POD/REQUEST`` if the pod has several."""
    with opened(file) as ledger:
        return {name: record for name, _, _, record in _devices(ledger)}


def attachments(file, plugin):
    """Return what today's agent passes to a link plugin, with the keys of ``records``."""
    with opened(file) as ledger:
        return {
            name: to_attachment(row, attachment, record, plugin)
            for name, row, attachment, record in _devices(ledger)
            if attachment and attachment.link_plan(plugin.type)
        }


def _devices(ledger):
    counts = Counter(row.reserved_for[0].name for row in ledger.allocations())
    for row in ledger.allocations():
        pod, attachment = row.reserved_for[0].name, next(iter(ledger.attachments_of(row.key)), None)
        name = pod if counts[pod] == 1 else f"{pod}/{row.key.request}"
        yield name, row, attachment, to_record(row, attachment, _kind(row))


def _kind(row):
    manager = descriptor(row)
    return Kind(type=manager.type, applies=manager.applies, own=manager.parameters)


def edited_copy(release, plugin, pattern, folder, edit):
    """Copy a plugin's folder, and let ``edit`` replace the paths and times of the recording machine in one file."""
    [file] = shutil.copytree(release.path(f"state/plugins/{plugin}"), folder, dirs_exist_ok=True).glob(pattern)
    stored = json.loads(file.read_text())
    edit(stored)
    file.write_text(json.dumps(stored))
    return file, stored
