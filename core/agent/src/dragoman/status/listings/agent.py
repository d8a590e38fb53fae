"""Answers ``dragoman devices``, ``allocations``, ``plugins`` and ``config show`` on the agent's control socket."""

from __future__ import annotations

import json
from collections.abc import Mapping

from loguru import logger

from dragoman.app.components import Components
from dragoman.builtin_registry import hookimpl
from dragoman.control.server import Call, Handler
from dragoman.plugins.blocked import blocked_builtins
from dragoman.settings.redaction import redact_settings
from dragoman.status import peers
from dragoman.status.inspector import Inspector, query
from dragoman_hookspecs import JsonObject


@hookimpl
def extend_agent(agent: Components) -> object:
    settings = redact_settings(agent.live.loaded.effective(), agent.plugins.descriptors)
    logger.info("effective settings: {}", json.dumps(settings))
    return _Listings(agent)


class _Listings:
    def __init__(self, agent: Components) -> None:
        self._agent = agent

    @hookimpl
    def control_methods(self) -> Mapping[str, Handler]:
        inspector = Inspector(self._agent)
        blocked = list(blocked_builtins(self._agent.live.now.blocked_plugins))
        return {
            "plugins": query(lambda: [*inspector.plugins(), *blocked]),
            "devices": query(inspector.devices),
            "allocations": query(inspector.allocations),
            "settings": self._settings,
        }

    async def _settings(self, call: Call) -> JsonObject:
        # The settings with what ConfigFragments add. This is None if that built-in is blocked.
        extended = self._agent.builtins.use(peers.FRAGMENTS, lambda fragments: fragments.extended_settings())
        loaded = extended or self._agent.live.loaded
        values = loaded.effective()
        if call.params.get("redact"):
            values = redact_settings(values, self._agent.plugins.descriptors)
        return {"values": values, "origins": loaded.origins}
