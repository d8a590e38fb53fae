"""Keeps an error in a part that only observes or reports from failing a claim, or the agent's start."""

from collections.abc import Callable, Iterator
from contextlib import contextmanager

from loguru import logger

from dragoman_kit.reports import ReportedProblem


class Isolation:
    """Swallows errors, and shows each as a problem of the node until the same step succeeds."""

    def __init__(self) -> None:
        self._errors: dict[str, str] = {}
        """The message of the last error, by step."""

    def call[**P, T](self, function: Callable[P, T], *args: P.args, **kwargs: P.kwargs) -> T | None:
        """Call the function, and return None if it raises."""
        with self.step(function.__qualname__):
            return function(*args, **kwargs)
        return None

    def wrap[**P](self, callback: Callable[P, None]) -> Callable[P, None]:
        """Return a callback that never raises."""

        def isolated(*args: P.args, **kwargs: P.kwargs) -> None:
            self.call(callback, *args, **kwargs)

        return isolated

    @contextmanager
    def step(self, name: str) -> Iterator[None]:
        """Swallow an error of the block. An error that repeats is logged only once."""
        try:
            yield
        except Exception as error:  # noqa: BLE001 - devices are served whatever an observer does
            message = f"the agent's {name} raised {type(error).__name__}: {error}"
            if self._errors.get(name) != message:
                logger.opt(exception=error).error("{}", message)
            self._errors[name] = message
        else:
            self._errors.pop(name, None)

    def problems(self) -> list[ReportedProblem]:
        """Return a problem for each step whose last run failed."""
        advice = "the agent's log has the traceback; devices are served without it"
        return [
            ReportedProblem(reason="PluginFailed", message=message, advice=advice) for message in self._errors.values()
        ]
