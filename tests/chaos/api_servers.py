"""Faults of one API server among two, which the other should hide. Each yields whether the cluster has two."""

import contextlib
import signal
from collections.abc import Iterator
from functools import partial

from tests.cluster.harness.nodes import balancer
from tests.cluster.harness.nodes.node import Node
from tests.cluster.harness.waiting import until


@contextlib.contextmanager
def one_frozen(machine: Node) -> Iterator[bool]:
    """Freeze the server that Helm and the checker do not use. Its connections stay open."""
    server = machine.parts.get(balancer.SECOND)
    if server is None:
        yield False
        return
    server.send(signal.SIGSTOP)
    try:
        yield True
    finally:
        server.send(signal.SIGCONT)


@contextlib.contextmanager
def restarted_in_turn(machine: Node, helm_lock: contextlib.AbstractContextManager[object]) -> Iterator[bool]:
    """Shut each server down as an upgrade does, and wait until the supervisor has brought it back."""
    has_two = balancer.SECOND in machine.parts
    yield has_two  # first, so that the log has the fault's beginning
    if has_two:
        with helm_lock:
            for name in balancer.SERVERS:
                _wait_for_both(machine)
                machine.parts[name].end(signal.SIGTERM, limit=300)
            _wait_for_both(machine)


def _wait_for_both(machine: Node) -> None:
    for name, address in balancer.SERVERS.items():
        until(partial(balancer.is_ready, machine, address), f"{name} is ready", 900)
