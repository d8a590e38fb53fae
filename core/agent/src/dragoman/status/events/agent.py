"""Sends the Kubernetes events that the agent emits (the hook ``emit_event``) to the API server."""

from __future__ import annotations

from dragoman.app.components import Components
from dragoman.builtin_registry import hookimpl
from dragoman.kube.events import EventWriter
from dragoman.model.claims.status import Event


@hookimpl
def extend_agent(agent: Components) -> object:
    return _Events(agent)


class _Events:
    def __init__(self, agent: Components) -> None:
        settings = agent.live.now
        self._writer = EventWriter(
            agent.clients.kube.client, agent.clock, driver=settings.driver_name, node=settings.node
        )

    @hookimpl
    def emit_event(self, event: Event) -> None:
        self._writer.enqueue(event)

    @hookimpl
    async def closing(self) -> None:
        await self._writer.aclose()
