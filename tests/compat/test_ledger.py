"""The ledger that release 0.1.0 wrote for ``released/pods.yaml`` opens without loss."""

import json
import shutil
import sqlite3
from contextlib import closing
from pathlib import Path

from dragoman.ledger.last_inventory import LastInventory
from dragoman.ledger.ledger import Ledger


def test_the_released_ledger_opens_whole(tmp_path):
    shutil.copy(Path(__file__).parent / "released" / "ledger-1.0.db", tmp_path / "ledger.db")
    with closing(sqlite3.connect(tmp_path / "ledger.db")) as database:
        meta = dict(database.execute("SELECT key, value FROM meta"))
        allocations, attachments = (
            {device: json.loads(text) for device, text in database.execute(f"SELECT device, document FROM {table}")}
            for table in ("allocations", "attachments")
        )

    with closing(Ledger.open(tmp_path, meta["ledger.boot-id"])) as ledger:
        assert not ledger.rebuilt
        assert {row.key.device for row in ledger.allocations()} == {"dummy0", "uplink0-mv0", "uplink1-mv"}
        for row in ledger.allocations():
            stored = allocations[row.key.device]
            assert (row.state, row.parameters, row.plan) == ("PREPARED", stored["parameters"], stored["plan"])
            assert row.device.attributes == stored["device"]["attributes"]
            assert row.prepared.target.identity == stored["prepared"]["target"]["link"]["identity"]
            (attachment,) = ledger.attachments_of(row.key)
            assert attachment.snapshot == attachments[row.key.device]["snapshot"]
        assert {(row.pod_name, row.attached.interface, *row.attached.ips) for row in ledger.attachments()} == {
            ("two", "net1", "192.0.2.10/24"),
            ("two", "net2", "198.51.100.10/24"),
            ("share", "net1", "192.0.2.77/24"),
        }
        for manager in ("dummy", "macvlan"):
            stored = json.loads(meta[f"devices of {manager}"])["devices"]
            loaded = LastInventory(ledger.meta, ledger.set_meta).load(manager).devices
            assert [device.name for device in loaded] == [device["name"] for device in stored]
