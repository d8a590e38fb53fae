"""Runs one check each time the agent becomes active, and holds the address providers back until it has finished."""

from __future__ import annotations

from dragoman.aio.tasks import Background
from dragoman.app.components import Components
from dragoman.builtin.ledger_check.check import LedgerCheck
from dragoman.builtin.ledger_check.copies import delete_copies
from dragoman.builtin.ledger_check.pods import read_addresses
from dragoman.builtin_registry import hookimpl
from dragoman.model.problems import Problem


@hookimpl
def extend_agent(agent: Components) -> object:
    return _Checks(agent)


class _Checks:
    _tasks: Background

    def __init__(self, agent: Components) -> None:
        self._agent = agent
        self._check: LedgerCheck | None = None
        agent.hooks.addresses.unrecorded = None

    @hookimpl
    def activating(self, tasks: Background) -> None:
        agent, engine = self._agent, self._agent.current.engine
        self._tasks = tasks
        self._check = LedgerCheck(engine, agent.clients.kube.node_claims.of_node, read_addresses)
        engine.claims.before_prepare = self._check.before_prepare

    @hookimpl
    def serving(self) -> None:
        self._tasks.start(self._run)

    async def _run(self) -> None:
        if self._check:
            await self._check.run()
            await delete_copies(self._agent.current.engine.context)

    @hookimpl
    def deactivating(self) -> None:
        self._check = self._agent.hooks.addresses.unrecorded = None

    @hookimpl
    def own_problem(self) -> Problem | None:
        return self._check.problem() if self._check else None
