"""Collects the problems that checks have found on this node, and logs each when it first appears."""

from collections.abc import Callable, Iterable, Sequence

from loguru import logger

from dragoman.model.problems import BlockingProblem
from dragoman_kit.reports import ReportedProblem


class ReportedProblems:
    """The current problems by source. New ones are logged and passed to ``on_new``."""

    def __init__(self, on_new: Callable[[Sequence[ReportedProblem]], object]) -> None:
        self._on_new = on_new
        self._by_source: dict[str, tuple[ReportedProblem, ...]] = {}

    def report(self, source: str, problems: Iterable[ReportedProblem]) -> None:
        """Replace the problems of one source; an empty list clears them."""
        known = frozenset(self._by_source.get(source, ()))
        self._by_source[source] = tuple(problems)
        if new := [problem for problem in self._by_source[source] if problem not in known]:
            for problem in new:
                logger.log("ERROR" if isinstance(problem, BlockingProblem) else "WARNING", "{}", problem)
            self._on_new(new)

    def current(self) -> list[ReportedProblem]:
        """Return the problems of all sources."""
        return [problem for problems in self._by_source.values() for problem in problems]
