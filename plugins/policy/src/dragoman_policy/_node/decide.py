"""Decides whether a link's nftables rules are kept, replaced at once, or replaced once their peers are known.

The caller describes the link as a ``State``, and ``decide`` looks up the ``Action`` in the table ``RULES``. No I/O.

Rules need the addresses of the pods that a policy allows, its *peers*, which arrive from the controller a moment after
the policy. After a restart, the agent may also have only the policies and pod labels that it has stored on disk.
"""

import enum
from collections.abc import Callable
from dataclasses import dataclass
from typing import NamedTuple


class LinkState(enum.Enum):
    """Whether the link is being attached, or its pod already uses it."""

    ENTERING = enum.auto()
    """It has carried no traffic in the pod yet."""
    IN_USE = enum.auto()


class ListState(enum.Enum):
    """What the node knows of the link's policies."""

    MISSING = enum.auto()
    """The node has never had a list of the policies."""
    CLASS_UNKNOWN = enum.auto()
    """A policy names a DeviceClass, and the device's class is not known yet."""
    STORED = enum.auto()
    """The list is from disk, and may be older than the link's rules."""
    LIVE = enum.auto()
    """The list is from the API server."""


class PodState(enum.Enum):
    """What the node knows of the pod's labels and ports."""

    STORED = enum.auto()
    """They are from disk or from the pod's start, and the watch has not answered yet."""
    UNAVAILABLE = enum.auto()
    """The watch lacks the pod, or is refused. Waiting may bring nothing newer."""
    LIVE = enum.auto()
    """They are from the API server, or no policy needs them."""


class TableState(enum.Enum):
    """How the rules that are loaded in the pod compare with those that the policies ask for."""

    WANTED = enum.auto()
    """The rules that the policies ask for, or none if they ask for none."""
    OWN = enum.auto()
    """Other rules than the wanted ones, or none. This agent has left the table so."""
    DAMAGED = enum.auto()
    """Rules of the previous agent that somebody has removed or changed."""
    INHERITED = enum.auto()
    """Other rules than the wanted ones, which the previous agent has loaded."""
    EMPTY = enum.auto()
    """No rules, because the previous agent has loaded none."""


class Action(enum.Enum):
    """What the enforcer can do."""

    KEEP = enum.auto()
    """Leave the table as it is."""
    APPLY = enum.auto()
    """Load the newest rules now, also without their peers."""
    ROLL_OUT = enum.auto()
    """Load the newest rules whose peers and pod are known, or the very newest once the grace period has ended."""


@dataclass(frozen=True, slots=True, kw_only=True)
class State:
    """One link, as the node sees it now."""

    link: LinkState
    policies: ListState
    pod: PodState
    table: TableState


class Rule(NamedTuple):
    """A row of the decision table."""

    applies: Callable[[State], bool]
    action: Action
    reason: str
    """Why the action is right."""


RULES = (
    Rule(lambda s: s.policies is ListState.MISSING, Action.KEEP, "no policies are known"),
    Rule(lambda s: s.link is LinkState.ENTERING, Action.APPLY, "the link has no traffic to disturb"),
    Rule(lambda s: s.policies is ListState.CLASS_UNKNOWN, Action.KEEP, "a policy may or may not mean the link"),
    Rule(lambda s: s.table is TableState.WANTED, Action.APPLY, "only addresses can differ"),
    Rule(lambda s: s.table is TableState.DAMAGED, Action.APPLY, "rules from stored facts are better than none"),
    Rule(
        lambda s: s.table is TableState.INHERITED and (s.policies is ListState.STORED or s.pod is PodState.STORED),
        Action.KEEP,
        "the previous agent may have known newer policies or labels than it has stored",
    ),
    Rule(lambda _: True, Action.ROLL_OUT, "rules without their peers would drop allowed packets"),
)
"""The first that applies decides."""


def decide(state: State) -> Action:
    """Return what to do with a link's rules."""
    return next(rule.action for rule in RULES if rule.applies(state))
