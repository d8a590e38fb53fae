"""The agent's problems are the kit's ``ReportedProblem``. This module marks those that make it unready."""

from dragoman_kit.reports import ReportedProblem

UPGRADE_BLOCKED = "UpgradeBlocked"
"""The reason under which both agents of an upgrade report that the new one does not take over."""


class BlockingProblem(ReportedProblem, frozen=True):
    """A problem that keeps the agent from being ready.

    It adds no field, so it is encoded like any other problem. But it never equals a problem that was read back, so use
    ``status.problems.summary`` before comparing with what is stored.
    """
