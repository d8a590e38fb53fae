"""pyroute2 is imported at its first use, from any thread."""

import subprocess
import sys

import pytest

pytestmark = pytest.mark.variation

THREADS = """
import sys, threading
from concurrent.futures import ThreadPoolExecutor

import dragoman_kit.managers
from dragoman_kit.netlink import wire

assert "pyroute2" not in sys.modules, "commands and controllers would pay for it"
together = threading.Barrier(8)

def touch(number):
    together.wait()
    if number % 4 == 0:
        return wire.LINK.prefix
    import pyroute2
    return pyroute2.IPRoute.__name__

with ThreadPoolExecutor(8) as pool:
    print(*sorted(set(pool.map(touch, range(8)))))
"""


def test_threads_that_first_use_pyroute2_together_all_get_it():
    assert subprocess.check_output([sys.executable, "-c", THREADS], text=True) == "IFLA_ IPRoute\n"
