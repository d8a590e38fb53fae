"""Completes the parameter ``clusterNetworks`` when a claim is prepared."""

from __future__ import annotations

from collections.abc import Awaitable, Callable

from dragoman.app.components import Components
from dragoman.builtin.cluster_networks.finder import NetworkFinder
from dragoman.builtin_registry import hookimpl
from dragoman_hookspecs import JsonObject


@hookimpl
def extend_agent(agent: Components) -> object:
    return _ClusterNetworks(agent)


class _ClusterNetworks:
    def __init__(self, agent: Components) -> None:
        self._finder = NetworkFinder(agent.clients.kube.client, agent.clock, lambda: agent.devices.facts.current)

    @hookimpl
    def parameter_completer(self) -> Callable[[JsonObject], Awaitable[JsonObject]]:
        return self._finder.complete
