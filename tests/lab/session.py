"""Run pytest and the fork server, sharing one round of imports."""

import sys
from pathlib import Path

import pytest

from tests.lab import hardware
from tests.support import forks, forkserver


def run():
    forkserver.preload()
    if hardware.in_guest():
        sys.setswitchinterval(0.1)  # the default, scaled to the speed of emulation
        forks.SERVER.fork_this_process()
    sys.exit(pytest.main(["-c", str(Path(__file__).with_name("lab.ini")), "--rootdir", ".", *sys.argv[1:]]))
