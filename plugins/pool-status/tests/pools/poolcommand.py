"""Runs the command on files or on a cluster in memory."""

import json
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path
from typing import Any

import yaml
from click.testing import CliRunner

from dragoman_hookspecs import Cluster, Connect
from dragoman_pool_status.command import command

from .memorycluster import MemoryCluster

SHARED = {"name": "d1", "allowMultipleAllocations": True, "capacity": {"bw": {"value": "10Gi"}}}


def connecting(cluster: MemoryCluster) -> Connect:
    @contextmanager
    def connect(
        kubeconfig: Path | None, context: str | None, request_timeout: float | None = None
    ) -> Iterator[Cluster]:
        cluster.timeout = request_timeout
        yield cluster

    return connect


def run(*words: str, cluster: MemoryCluster | None = None) -> str:
    result = CliRunner().invoke(command(connecting(cluster or MemoryCluster())), words)
    if result.exception is not None:
        raise result.exception
    return result.stdout if "json" in words else result.output


def pools(*words: str, **given: Any) -> list[dict[str, Any]]:
    found: list[dict[str, Any]] = json.loads(run("-o", "json", *words, **given))
    return found


def manifest(folder: Path, *documents: Any, name: str = "dump.yaml") -> str:
    path = folder / name
    path.parent.mkdir(exist_ok=True)
    path.write_text(json.dumps(documents[0]) if name.endswith(".json") else yaml.safe_dump_all(documents))
    return str(path)
