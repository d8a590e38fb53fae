"""The schedule, the planted bugs, and the reading of real files and namespaces."""

import contextlib
import itertools
import os
import sqlite3
import subprocess
import sys
from pathlib import Path

import pytest

from tests.chaos import kernel, planted, rules, schedule
from tests.chaos.loop import Loop
from tests.chaos.supervisor import fill


def first(seed, count):
    return list(itertools.islice(schedule.faults(seed, 3), count))


@pytest.mark.variation
def test_a_seed_gives_the_same_faults_in_every_process():
    command = [sys.executable, "-m", "tests.chaos", "--list", "--seed=7", "--faults=60"]
    listed = subprocess.check_output(command, cwd=Path(__file__).parents[2], text=True)
    assert listed.splitlines() == [str(fault) for fault in first(7, 500)[:60]]
    assert first(7, 60) != first(8, 60)


@pytest.mark.parametrize("seed", range(5))
def test_three_minutes_have_every_kind_of_fault_and_some_overlap(seed):
    faults = [fault for fault in first(seed, 200) if fault.at < 180]
    assert {fault.kind for fault in faults} == set(schedule.KINDS)
    assert all(one.at <= following.at for one, following in itertools.pairwise(faults))
    assert any(one.at + one.seconds > following.at for one, following in itertools.pairwise(faults))


@pytest.mark.parametrize("seed", range(5))
def test_a_hundred_faults_lose_a_node_and_fence_one(seed):
    assert {schedule.LOSS, schedule.FENCING} <= {fault.kind for fault in first(seed, 100)}


def test_each_restore_follows_a_backup_with_no_new_agent_pod_in_between():
    kinds = " ".join(fault.kind for fault in itertools.islice(schedule.faults(1, 3, restore_every=3), 297))
    spans = [span.partition(schedule.RESTORE) for span in kinds.split(schedule.BACKUP)[1:]]
    assert len(spans) == kinds.count(schedule.RESTORE) > 0
    for between, restore, _ in spans:
        assert restore
        assert {"upgrade", "rollback", "delete-node", schedule.FENCING}.isdisjoint(between.split())


@pytest.mark.variation
@pytest.mark.parametrize("bug", planted.BUGS.values(), ids=planted.BUGS)
def test_a_bug_still_fits_the_sources(bug, tmp_path):
    planted.plant(bug, tmp_path)
    text = (tmp_path / Path(bug.package).name / bug.file).read_text()
    compile(text, bug.file, "exec")
    assert bug.right not in text


def test_the_machines_disk_is_never_filled(tmp_path):
    with pytest.raises(ValueError, match="not on a small filesystem"):
        fill(tmp_path / "filler", 16 << 20)
    assert not list(tmp_path.iterdir())


def test_an_error_in_a_thread_fails_the_run():
    with pytest.raises(ZeroDivisionError), Loop(lambda: 1 / 0, 1):
        pass


def test_specs_metadata_and_rows_in_the_ledgers_log_are_found(tmp_path):
    state = tmp_path / kernel.STATE
    for folder in (tmp_path / kernel.CDI, state / "plugins/metadata/claims"):
        folder.mkdir(parents=True)
    with contextlib.closing(sqlite3.connect(state / "ledger.db", isolation_level=None)) as ledger:
        ledger.execute("PRAGMA journal_mode=WAL")
        for table in ("allocations", "attachments"):
            ledger.execute(f"CREATE TABLE {table} (claim_uid, device, state)")
        assert kernel.files(tmp_path) == []
        ledger.execute("INSERT INTO allocations VALUES ('uid', 'dummy0', 'FREEING')")
        (tmp_path / kernel.CDI / "guard.json").touch()
        (state / "plugins/metadata/claims/uid").mkdir()
        assert kernel.files(tmp_path) == [
            "CDI spec guard.json",
            "metadata uid",
            "ledger row in allocations: uid dummy0 FREEING",
        ]


def test_an_attach_looks_interrupted_only_without_its_guard(tmp_path):
    for folder in (kernel.CDI, kernel.STATE):
        (tmp_path / folder).mkdir(parents=True)
    assert kernel.interrupted_attaches(tmp_path) == set()
    with contextlib.closing(sqlite3.connect(tmp_path / kernel.STATE / "ledger.db", isolation_level=None)) as ledger:
        for table in ("allocations", "attachments"):
            ledger.execute(f"CREATE TABLE {table} (claim_uid, device, state)")
        rows = [("a", "ATTACHING"), ("b", "ATTACHING"), ("c", "ATTACHED")]
        ledger.executemany("INSERT INTO attachments VALUES (?, 'dummy0', ?)", rows)
    (tmp_path / kernel.CDI / "net.dragoman.dev-guard_b_0123.json").touch()
    assert kernel.interrupted_attaches(tmp_path) == {"a"}


_NODE = """
mount -t tmpfs run /run && mkdir /run/netns && ip netns add pod && touch /run/netns/unmounted
ip link add lender0 index 40 type veth peer name lender0-wire index 50
ip link add node0 index 41 type veth peer name port index 50 netns pod
ip link add net2 link lender0-wire type macvlan
ip link set net2 alias dragoman:macvlan-1/uid/net/uplink1-mv/share netns pod
ip link set lender0 netns pod name net1 up
ip -n pod address add 198.18.0.5/24 dev net1
CHAOS_POD=a CHAOS_LINKS='net1 net3' nsenter --net=/run/netns/pod sh -c 'echo; read _'
"""


@pytest.mark.kernel
def test_a_real_container_and_its_links_are_read():
    command = ["unshare", "--mount", "--net", "--pid", "--fork", "--mount-proc", "sh", "-ec", _NODE]
    with subprocess.Popen(
        command, stdin=subprocess.PIPE, stdout=subprocess.PIPE, env={"PATH": os.environ["PATH"]}
    ) as node:
        assert node.stdout.readline() == b"\n"
        reading = kernel.read("n1", node.pid)
    (namespace,) = reading.namespaces
    assert [link.name for link in reading.host if link.device] == []  # node0's peer only has the wire's index
    assert {
        (link.name, link.device, link.claim, link.share, link.addresses) for link in namespace.links if link.device
    } == {
        ("net1", "nic-lender0", "", "", ("198.18.0.5",)),
        ("net2", "uplink1-mv", "uid", "share", ()),
    }
    assert [each.message for each in rules.without_device(reading, {})] == ["a on n1 runs without net3"]
    assert "lender0 is not back on n1" in rules.left_in_kernel(reading)
