"""Connects both sides of an upgrade to the agent. During an upgrade, an old and a new agent run on the node.

As the new agent, it proves that it can serve before it takes the node (``takeover``). As the old agent, it answers the
new one's questions and shows why that one is held up (``succession``, ``namespace_check``).

After the handover, the old agent stands by in case the new one fails. ``Standby`` ends that once the new pod is
available. It runs in both agents, and looks again whenever its agent begins or ceases to serve.
"""

from __future__ import annotations

from collections.abc import Mapping, Sequence

from dragoman.aio.tasks import Background
from dragoman.app.components import Components
from dragoman.builtin_registry import hookimpl
from dragoman.control.server import Handler
from dragoman.model.allocations.records import AttachmentRow
from dragoman.model.errors import Unavailable
from dragoman.upgrade import namespace_check, succession
from dragoman.upgrade.standby import Standby
from dragoman.upgrade.takeover import Takeover


@hookimpl
def extend_agent(agent: Components) -> object:
    return _Upgrade(agent)


class _Upgrade:
    def __init__(self, agent: Components) -> None:
        self._agent = agent
        self._standby = Standby(
            agent.side_client,
            agent.clock,
            node=agent.live.now.node,
            pod_uid=agent.live.now.pod_uid,
            state=lambda: agent.handover.state,
            end=lambda: agent.handover.end_standby(),  # noqa: PLW0108 - the handover is built later
        )

    @hookimpl
    def starting(self, tasks: Background) -> None:
        if self._agent.live.now.pod_uid:  # outside a pod there is no rollout to follow
            tasks.start(self._standby.run)

    @hookimpl
    def serving(self) -> None:
        self._standby.role_changed.set()

    @hookimpl
    def deactivating(self) -> None:
        self._standby.role_changed.set()

    @hookimpl
    def takeover(self) -> Takeover:
        return Takeover(self._agent)

    @hookimpl
    def control_methods(self) -> Mapping[str, Handler]:
        return {
            **succession.handlers(lambda problems: self._agent.problems.report("successor", problems)),
            **namespace_check.handlers(self._agent.clients.links, self._attachments),
        }

    def _attachments(self) -> Sequence[AttachmentRow]:
        ledger, handover = self._agent.ledger.opened, self._agent.handover
        if ledger is None:
            raise Unavailable(f"this agent is {handover.state} ({handover.reason}); ask again")
        return ledger.attachments()
