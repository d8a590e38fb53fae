"""Provides ``RecoverAddresses.cluster``."""

from __future__ import annotations

import asyncio

from dragoman.app.components import Components
from dragoman.builtin._shared.kube_cluster import KubeCluster
from dragoman.builtin_registry import hookimpl
from dragoman_hookspecs import Cluster


@hookimpl
def extend_agent(agent: Components) -> object:
    return _ApiAccess(agent)


class _ApiAccess:
    def __init__(self, agent: Components) -> None:
        self._agent = agent

    @hookimpl
    def plugin_cluster(self) -> Cluster:
        agent = self._agent
        return KubeCluster(agent.clients.kube.client, agent.clock, asyncio.get_running_loop(), manager="dragoman-agent")
