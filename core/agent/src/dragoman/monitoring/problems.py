"""Collects the problems that checks report, and announces each new one in the log and as a Node event."""

from __future__ import annotations

import asyncio
from collections.abc import Awaitable, Callable, Iterable

from loguru import logger

from dragoman.model.problems import Problem
from dragoman.model.status import Event, Subject


class ReportedProblems:
    """The current problems by source. Use it on the event loop, once the API client is connected."""

    def __init__(self, node: str, emit: Callable[[Event], Awaitable[None]]) -> None:
        # The kubelet also uses the name as the UID of node events, and `kubectl describe node` looks for that.
        self._node = Subject(kind="Node", namespace="", name=node, uid=node)
        self._emit = emit
        self._by_source: dict[str, tuple[Problem, ...]] = {}
        self._emitting: set[asyncio.Future[None]] = set()

    def report(self, source: str, problems: Iterable[Problem]) -> None:
        """Replace the problems of one source; an empty list clears them."""
        known = self._by_source.get(source, ())
        self._by_source[source] = tuple(problems)
        for problem in self._by_source[source]:
            if problem not in known:
                self._announce(problem)

    def current(self) -> list[Problem]:
        """Return the problems of all sources."""
        return [problem for problems in self._by_source.values() for problem in problems]

    def _announce(self, problem: Problem) -> None:
        logger.log("ERROR" if problem.blocks_readiness else "WARNING", "{}", problem)
        task = asyncio.ensure_future(self._emit(Event(subject=self._node, reason=problem.reason, message=str(problem))))
        self._emitting.add(task)
        task.add_done_callback(self._emitting.discard)
