"""Finds the live agents of 0.1.8 or before, which must be gone before VLAN Networks begin to share devices.

Such an agent takes a shared device to occupy all VLANs of its parent, and withholds the Networks of other types there.
A Network that shares already goes on if one appears again. Only that node is affected, whereas moving thousands of
Networks back would rewrite the slices of all nodes.
"""

import logging
import re
import time
from collections.abc import Callable, Iterable
from typing import Final, NamedTuple

from dragoman_hookspecs import JsonObject
from dragoman_kit import controllers
from dragoman_kit.json_access import object_at, objects_at, text_at
from dragoman_kit.reports import NodeReport
from dragoman_kit.wording import some

_FIRST_THAT_SHARES: Final = (0, 1, 9)
_PACKAGES: Final = frozenset({"dragoman-macvlan", "dragoman-ipvlan", "dragoman-bridge"})
"""A report has only the versions of plugins. These are released together with the agent."""
_LONGEST_OUTAGE: Final = 3600
"""Seconds. A report that was older than this when the controller started is that of an agent which is gone."""
_KEY: Final = "the agents' releases"


class OldAgent(NamedTuple):
    """An agent of such a release, according to its NodeReport."""

    node: str
    renewed: float
    """When it last wrote the report, in seconds since the epoch."""
    valid_seconds: float

    @classmethod
    def of(cls, body: JsonObject, driver: str) -> OldAgent | None:
        """Read a report. Return None for a later release, and for another driver."""
        if not any(map(_is_old, objects_at(body, "status", "chain", "plugins"))):
            return None
        report = next(NodeReport.all_in([body], driver), None)
        return cls(report.node, report.heartbeat.time, report.valid_seconds) if report else None

    def expiry(self, watched_since: float) -> float:
        """Return when it counts as dead unless it renews the report.

        An outage of the API server lets all reports expire, and restarts the controller. So the time counts from then.
        """
        may_be_cut_off = self.renewed > watched_since - _LONGEST_OUTAGE
        return (max(self.renewed, watched_since) if may_be_cut_off else self.renewed) + self.valid_seconds


class OldAgents:
    """Follows the ``agents``, which have the key None, and calls ``on_gone`` when the last live one has gone."""

    def __init__(
        self, agents: controllers.Index[None, OldAgent], logger: logging.Logger, on_gone: Callable[[], object]
    ) -> None:
        self.queue = controllers.WorkQueue[str](self._check, logger)
        self._agents = agents
        self._logger = logger
        self._on_gone = on_gone
        self._is_awaited = False
        self._started = time.time()
        agents.listeners.append(lambda _: self.queue.add(_KEY, after=1))

    def are_live(self) -> bool:
        """Return whether there is one. If so, ``on_gone`` will be called."""
        live = self._live()
        if live and not self._is_awaited:
            self._is_awaited = True
            nodes = some(sorted(agent.node for agent in live))
            self._logger.info("VLAN Networks get devices of their own until the agent of node %s is upgraded", nodes)
            self.queue.add(_KEY)
        return bool(live)

    def _live(self) -> list[OldAgent]:
        now = time.time()
        return [agent for agent in self._agents.get(None) if agent.expiry(self._started) > now]

    def _check(self, _key: str) -> None:
        if live := self._live():
            # No event marks the expiry of a report.
            self.queue.add(_KEY, after=max(agent.expiry(self._started) for agent in live) - time.time())
        elif self._is_awaited:
            self._is_awaited = False
            self._on_gone()


def any_live(reports: Iterable[JsonObject], driver: str) -> bool:
    """Return whether a command is to expect that the controller waits for the agent of one of these NodeReports."""
    agents = filter(None, (OldAgent.of(body, driver) for body in reports))
    return any(agent.renewed + agent.valid_seconds > time.time() for agent in agents)


def _is_old(group: JsonObject) -> bool:
    """Return whether a group of plugins in a report shows an old release."""
    release = tuple(map(int, re.findall(r"\d{1,9}", text_at(group, "version"))[:3]))
    packages = map(str, object_at(group, "packages").values())
    return () < release < _FIRST_THAT_SHARES and not _PACKAGES.isdisjoint(packages)
