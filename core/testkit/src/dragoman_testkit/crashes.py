"""Simulates ``kill -9`` within this process, at a chosen change to the kernel's state.

An audit hook (``sys.addaudithook``) counts netlink requests and writes to sysctls and sysfs. Once the allowed number
is used up, each further change raises ``SimulatedCrash`` instead of taking effect.
"""

import contextlib
import functools
import os
import sys
from collections.abc import Callable, Iterator
from contextvars import ContextVar
from dataclasses import dataclass

_MESSAGE_KINDS, _GET = 4, 2
"""rtnetlink(7) numbers its messages in fours: new, delete, get and set. All but the third change something."""
_SIMULATED_CHANGE = "dragoman_testkit.change"
_exempt = ContextVar("exempt", default=False)


class SimulatedCrash(BaseException):
    """The simulated crash. Any change attempted during clean-up fails too."""


@dataclass(slots=True)
class _CrashInjector:
    """The audit hook that counts changes and raises the crash."""

    left: int | None = None
    """How many changes are still allowed. None while no crash is planned."""

    def audit(self, event: str, arguments: tuple[object, ...]) -> None:
        if self.left is None or is_exempt() or not _changes(event, arguments):
            return
        if self.left == 0:
            raise SimulatedCrash
        self.left -= 1


def crash_after(changes: int, function: Callable[..., object], *arguments: object) -> bool:
    """Run a function, and crash it after a number of changes. Return False if it finished first.

    Changes are the requests of ``dragoman_kit.netlink`` and the sysctls and sysfs files that are opened for writing.
    Raises what the function raises.
    """
    injector = _injector()
    injector.left = changes
    try:
        function(*arguments)
    except SimulatedCrash:
        return True
    finally:
        injector.left = None
    return False


def crash_point() -> None:
    """Mark a crash point. Simulated hardware calls this before it accepts a change."""
    sys.audit(_SIMULATED_CHANGE)


@contextlib.contextmanager
def exempt() -> Iterator[None]:
    """Run the body without crash points: simulated hardware does not crash with the agent."""
    token = _exempt.set(True)
    try:
        yield
    finally:
        _exempt.reset(token)


def is_exempt() -> bool:
    """Return whether the caller runs inside ``exempt``."""
    return _exempt.get()


@functools.cache
def _injector() -> _CrashInjector:
    injector = _CrashInjector()
    sys.addaudithook(injector.audit)  # it stays as long as the process
    return injector


def _changes(event: str, arguments: tuple[object, ...]) -> bool:
    if event == _SIMULATED_CHANGE:
        return True
    if event == "dragoman_kit.request":  # The kit raises this event with the type of each rtnetlink message.
        message_type = arguments[0]
        return isinstance(message_type, int) and message_type % _MESSAGE_KINDS != _GET
    if event != "open":
        return False

    path, _mode, flags = arguments
    is_for_writing = isinstance(flags, int) and bool(flags & os.O_ACCMODE)
    return is_for_writing and str(path).startswith(("/proc/sys/", "/sys/"))
