"""Runs blocking plugin code with a timeout, and keeps the result of a call that is *overdue*: one that has timed out.

A thread cannot be stopped, so an overdue call keeps running. Asking for the same call again starts no second thread,
and does not wait again. Take an import that needs 15 s, with a timeout of 10 s:

    at  0 s: ``call`` waits, and raises ``Overdue`` at 10 s
    at 12 s: ``call`` raises ``Overdue`` at once
    at 16 s: ``take_returned`` is true, and ``call`` returns the module

The state belongs to the process, as imports and threads do.
"""

import contextvars
import threading
from collections.abc import Callable, Hashable
from typing import Any, Final

TIMEOUT: Final = 10.0
"""Seconds for which the other plugins wait for one that is loading, starting or recovering."""
SHORT_TIMEOUT: Final = 2.0
"""The same after one plugin has used up ``TIMEOUT``, so that the delays of several do not add up."""


class Overdue(Exception):
    """The call has not returned in time, and still runs."""


class _Call:
    def __init__(self, function: Callable[[], Any]) -> None:
        self._function = function
        self.result: Any = None
        self.error: BaseException | None = None
        self.returned = threading.Event()
        self.is_noticed = False
        """Whether ``take_returned`` has reported it."""
        self.timeout = 0.0

    def run(self) -> None:
        try:
            self.result = self._function()
        except BaseException as error:  # noqa: BLE001  # a plugin may even raise SystemExit
            self.error = error
        self.returned.set()


_overdue: dict[Hashable, _Call] = {}


def call[T](name: str, function: Callable[[], T], seconds: float, key: Hashable = None) -> T:
    """Run a function on a daemon thread, and return its result or raise its error. Raises ``Overdue``.

    Calls with the same ``key`` are the same call. Without a key, a late result is dropped.
    """
    running = _overdue.get(key)
    if running is None:
        running = _Call(function)
        running.timeout = seconds
        context = contextvars.copy_context()
        try:
            threading.Thread(target=context.run, args=(running.run,), name=f"dragoman {name}", daemon=True).start()
        except RuntimeError:  # The process is short of threads, which is not the plugin's failure.
            running.run()
        running.returned.wait(seconds)

    if not running.returned.is_set():
        if key is not None:
            _overdue[key] = running
        raise Overdue(f"{name} did not return within {running.timeout:g} s")

    _overdue.pop(key, None)
    if running.error is not None:
        raise running.error
    result: T = running.result
    return result


def next_timeout() -> float:
    """Return ``TIMEOUT``, or ``SHORT_TIMEOUT`` while a call is overdue."""
    return TIMEOUT if all(late.returned.is_set() for late in list(_overdue.values())) else SHORT_TIMEOUT


def take_returned() -> bool:
    """Return whether an overdue call has returned since the last look, and its result waits to be fetched."""
    returned = [late for late in list(_overdue.values()) if late.returned.is_set() and not late.is_noticed]
    for late in returned:
        late.is_noticed = True
    return bool(returned)
