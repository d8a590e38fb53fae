"""Runs inside the agent: kill it just before each change to a VF that no earlier run has reached."""

import os
import signal
import sys
import traceback
from pathlib import Path

STEPS = Path("/run/crash-steps")
_HOOKS = ("setup_device", "attach_device", "detach_device", "free_device")
_RTM_SETLINK = 19


def install():
    sys.addaudithook(_audit)


def _audit(event, arguments):
    if event == "dragoman_kit.request" and arguments[0] == _RTM_SETLINK:
        _reach(f"set link {arguments[1].get('vfinfo_list') or sorted(arguments[1])}")
    elif event == "open" and arguments[1] == "w" and str(arguments[0]).startswith("/sys/"):
        _reach(f"write {arguments[0]}")


def _reach(change):
    for frame, _ in traceback.walk_stack(None):
        step = f"{frame.f_code.co_name} {change}\n"
        if frame.f_code.co_name in _HOOKS and step not in (steps := STEPS.read_text()):
            STEPS.write_text(steps + step)
            os.kill(os.getpid(), signal.SIGKILL)
