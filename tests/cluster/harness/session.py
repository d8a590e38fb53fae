"""Nodes in a pytest session."""

import contextlib
import os
from collections.abc import Iterator, Sequence
from pathlib import Path

import pytest

from tests.cluster.harness.nodes.node import Node, fresh

NODES = pytest.StashKey[Sequence[Node]]()
"""The nodes whose logs a failure shows."""


def require_root() -> None:
    if os.geteuid() != 0:
        (pytest.fail if os.environ.get("CI") else pytest.skip)("a node needs root")


@contextlib.contextmanager
def showing_logs(session: pytest.Session, nodes: Sequence[Node]) -> Iterator[None]:
    """Show these nodes' logs when a test fails."""
    previous, session.stash[NODES] = session.stash.get(NODES, ()), nodes
    yield
    session.stash[NODES] = previous


@contextlib.contextmanager
def running_node(session: pytest.Session, images: Sequence[Path] = ()) -> Iterator[Node]:
    """Start a cluster of one whose logs are shown when a test fails."""
    require_root()
    with fresh(images=images) as node, showing_logs(session, [node]):
        yield node
