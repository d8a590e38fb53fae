"""Signals for Dragoman's processes on the nodes."""

import contextlib
import os
import signal
from collections.abc import Sequence

from tests.chaos import kernel
from tests.cluster.harness.nodes.node import Node


def open_handles(stack: contextlib.ExitStack, nodes: Sequence[Node], role: str) -> list[int]:
    """Return descriptors of processes in the nodes' own PID namespaces. Unlike an id, one never means another."""
    handles = []
    for node in nodes:
        with contextlib.suppress(OSError, AssertionError):  # the node is off
            for process, command in kernel.processes(node.spaces.path("/")):
                if kernel.role(command) == role:
                    handles.append(os.open(process, os.O_RDONLY | os.O_DIRECTORY))
                    stack.callback(os.close, handles[-1])
    return handles


def send(handles: Sequence[int], number: signal.Signals) -> None:
    for handle in handles:
        with contextlib.suppress(ProcessLookupError):
            signal.pidfd_send_signal(handle, number)
