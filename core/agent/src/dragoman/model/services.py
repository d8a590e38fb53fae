"""The interfaces through which the agent serves the kubelet's and the container runtime's calls.

During an upgrade, two agents run on a node. The *active* one holds the node lock and serves these calls itself. The
*passive* one implements the same interfaces by forwarding the calls to it, all but ``synchronize``.
"""

from collections.abc import Mapping, Sequence
from typing import Protocol

from dragoman.model.claims.claim import ClaimRef, PrepareAnswer
from dragoman.model.claims.sandboxes import Container, Sandbox


class Claims(Protocol):
    """The kubelet's calls. Every claim gets its own result, keyed by its UID."""

    async def prepare(self, claims: Sequence[ClaimRef]) -> Mapping[str, PrepareAnswer]:
        """Prepare a batch."""

    async def unprepare(self, claims: Sequence[ClaimRef]) -> Mapping[str, str]:
        """Unprepare a batch, and return each claim's error or ""."""


class SandboxEvents(Protocol):
    """The runtime's events. Each returns within ``budget`` seconds; longer work continues in the background."""

    async def run_sandbox(self, sandbox: Sandbox, budget: float) -> None:
        """Attach the pod's devices."""

    async def stop_sandbox(self, sandbox: Sandbox, budget: float) -> None:
        """Detach the pod's devices."""

    async def remove_sandbox(self, sandbox: Sandbox, budget: float) -> None:
        """Forget the sandbox, which may never have been stopped."""


class Sandboxes(SandboxEvents, Protocol):
    """Everything that the NRI plugin calls."""

    async def synchronize(self, sandboxes: Sequence[Sandbox]) -> None:
        """Record all running sandboxes, after each connect."""

    async def create_container(self, sandbox: Sandbox, container: Container) -> str | None:
        """Return why the container must not be created yet, or None."""


class ForwardedCalls(Claims, SandboxEvents, Protocol):
    """What the active agent does for a passive one. Every method may raise ``Unavailable``."""

    async def container_gate(self, sandbox: Sandbox, container: Container) -> str | None:
        """Return why the container must not be created yet, or None."""


class NewAgent(Protocol):
    """The agent that asked for the node lock."""

    @property
    def lost(self) -> bool:
        """Whether it has disconnected."""

    async def wait_lost(self) -> None:
        """Wait until it disconnects."""
