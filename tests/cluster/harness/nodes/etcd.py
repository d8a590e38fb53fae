"""Backups and restores of a control plane's etcd, with etcd's own tools."""

import shutil
from pathlib import Path
from typing import TYPE_CHECKING

from tests.cluster.harness.programs import cache, debian

if TYPE_CHECKING:
    from tests.cluster.harness.nodes.node import Node


def back_up(machine: Node) -> None:
    """Save a snapshot of the running etcd on the machine's disk, in place of the previous one."""
    machine.run(_tool("etcdctl"), "--dial-timeout=60s", "snapshot", "save", machine.disk / "backup.db")


def restore(machine: Node, *, bump_revision: bool) -> None:
    """Replace the data of the stopped etcd with the snapshot."""
    assert machine.parts["etcd"].pid is None, "etcd is running"
    data = machine.disk / "etcd"
    shutil.rmtree(data)
    options = ["--bump-revision=1000000000", "--mark-compacted"] if bump_revision else []
    machine.run(_tool("etcdutl"), "snapshot", "restore", machine.disk / "backup.db", f"--data-dir={data}", *options)


def _tool(name: str) -> Path:
    root = cache.kept(f"etcd-{debian.SUITE}", lambda folder, _: debian.unpack(folder, "etcd-client", "etcd-server"))
    return root / "usr" / "bin" / name
