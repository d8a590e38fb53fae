"""The states through which an agent becomes its node's active one and hands over again, and the legal transitions."""

import enum
from collections.abc import Mapping

from loguru import logger

from dragoman.model.allocations.states import IllegalTransition


class State(enum.StrEnum):
    """The role of an agent on its node."""

    LOADING = "loading"
    """Plugins and settings are loading; the lock has not been requested yet."""
    ASKING = "asking"
    """Another agent holds the lock and is asked for it."""
    LOCKING = "locking"
    """The holder has released the lock."""
    RECOVERING = "recovering"
    """It holds the lock and is recovering the ledger and the devices."""
    ACTIVE = "active"
    """This is the agent that serves the node."""
    DRAINING = "draining"
    """A new agent has asked for the lock, and running operations are finishing."""
    PASSIVE = "passive"
    """Another agent is active. This one keeps its sockets and forwards calls."""


TRANSITIONS: Mapping[State, frozenset[State]] = {
    State.LOADING: frozenset({State.ASKING, State.RECOVERING}),
    State.ASKING: frozenset({State.ASKING, State.LOCKING, State.RECOVERING}),
    State.LOCKING: frozenset({State.ASKING, State.RECOVERING}),
    State.RECOVERING: frozenset({State.ACTIVE, State.LOADING, State.PASSIVE}),
    State.ACTIVE: frozenset({State.DRAINING}),
    State.DRAINING: frozenset({State.ACTIVE, State.PASSIVE}),
    State.PASSIVE: frozenset({State.PASSIVE, State.RECOVERING}),
}
"""Allowed transitions. If recovery fails, RECOVERING returns to the previous state."""


class AgentState:
    """The current state, and why the agent is not active."""

    def __init__(self) -> None:
        self.state = State.LOADING
        self.reason = "the agent is loading"

    def transition(self, state: State, reason: str = "") -> None:
        """Enter a state. Raises ``IllegalTransition``."""
        if state not in TRANSITIONS[self.state]:
            raise IllegalTransition(f"an agent cannot go from {self.state} to {state}")
        if (self.state, self.reason) != (state, reason):
            logger.info("agent is {}{}", state, f": {reason}" if reason else "")
        self.state, self.reason = state, reason
