"""Kills a process tree, such as a kubeconfig's credential plugin that hangs.

Such a tree has no process group of its own to kill, because it may need the terminal. So it is walked through procfs.
Each generation is stopped first, so that it cannot start further processes.
"""

import contextlib
import os
import signal
import time
from collections.abc import Iterable
from pathlib import Path

_STOP_TIMEOUT = 5.0
"""Seconds to wait for the whole tree to stop. A process in uninterruptible sleep may never do so."""


def kill_descendants(thread_id: int) -> None:
    """Kill all processes that a thread of this process has started, directly or not.

    SIGSTOP is asynchronous and a fork in progress still completes, so a process's list of children is final only
    once procfs shows all its threads as stopped.
    """
    deadline = time.monotonic() + _STOP_TIMEOUT
    stopped: list[int] = []
    tasks = [Path(f"/proc/self/task/{thread_id}")]
    while True:
        children = [pid for task in tasks for pid in _children(task) if _signal(pid, signal.SIGSTOP)]
        if not children:
            break
        stopped += children

        tasks = _tasks(children)
        while not all(map(_is_stopped, tasks)) and time.monotonic() < deadline:
            time.sleep(0.001)
            tasks = _tasks(children)

    for pid in stopped:
        _signal(pid, signal.SIGKILL)


def _signal(pid: int, number: int) -> bool:
    try:
        os.kill(pid, number)
    except ProcessLookupError, PermissionError:  # it has exited, or changed its user
        return False
    return True


def _tasks(pids: Iterable[int]) -> list[Path]:
    """Return the procfs folders of all threads of these processes."""
    tasks: list[Path] = []
    for pid in pids:
        with contextlib.suppress(OSError):
            tasks += Path(f"/proc/{pid}/task").iterdir()
    return tasks


def _children(task: Path) -> list[int]:
    with contextlib.suppress(OSError):
        return [int(pid) for pid in (task / "children").read_text().split()]
    return []


def _is_stopped(task: Path) -> bool:
    """Return whether a thread is stopped, traced, a zombie, dead, or gone."""
    with contextlib.suppress(OSError):
        # In ``stat``, the letter of the state follows the command's name, which is in parentheses and may contain ")".
        after_name = (task / "stat").read_bytes().rpartition(b") ")[2]
        return after_name[:1] in b"TtZX"
    return True
