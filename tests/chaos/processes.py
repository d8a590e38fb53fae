"""Signals for Dragoman's processes on the nodes."""

import contextlib
import ctypes
import errno
import os
import signal
from collections.abc import Sequence

from tests.chaos import kernel
from tests.cluster.harness.nodes.node import Node

_PIDFD_SEND_SIGNAL = 424
"""The system call, on every architecture. conda-forge's Python is built without the function in ``signal``."""
_libc = ctypes.CDLL(None, use_errno=True)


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
    """Send a signal to each of these processes that still runs."""
    for handle in handles:
        failed = _libc.syscall(_PIDFD_SEND_SIGNAL, handle, number, None, 0)
        if failed and (code := ctypes.get_errno()) != errno.ESRCH:
            raise OSError(code, os.strerror(code))
