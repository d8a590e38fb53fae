"""The processes that try nodes, and what becomes of them."""

import subprocess
import sys

import pytest

pytestmark = pytest.mark.variation

KILLED = """
import os, signal
from dragoman_allocator.objects import Node
from dragoman_explain._waiting.node_trials import at_all

PARENT = os.getpid()

class Killing:
    nodes = [Node() for _ in range(8)]

    def at(self, node):
        os.kill(PARENT, signal.SIGKILL)

at_all(Killing(), devices=10**9, known={})
"""


def test_workers_exit_when_the_command_is_killed() -> None:
    # The output ends only when the last process that may write to it has ended.
    done = subprocess.run([sys.executable, "-c", KILLED], capture_output=True, timeout=300, check=False)
    assert done.returncode == -9
