"""Reports a displaced claim that its agent does not correct, although the node is ready. Its pod may still answer."""

import time

from dragoman_addresses.controller._watches import BATCH_SECONDS, ClaimRecord, Watches
from dragoman_addresses.model.claims import Usage, with_standings
from dragoman_hookspecs import Context, Problem
from dragoman_kit.controllers import Index, WorkQueue
from dragoman_kit.pools import ipset
from dragoman_kit.wording import some

REASON = "DisplacedClaim"
_SILENT_SECONDS = 120.0
"""For how long the agent of a ready node may leave a claim displaced. After a boot, the kubelet is ready first."""
_KEY = "displaced claims"
"""The only key of the queue."""


class DisplacedClaims:
    """The part of the controller that reports them, with one problem for each node."""

    def __init__(self, context: Context, watches: Watches) -> None:
        self._context = context
        self._watches = watches
        self.queue: WorkQueue[str] = WorkQueue(self._search, context.logger)
        self._since: dict[tuple[str, str], float] = {}
        """Since when each pod has been displaced on a ready node, by its UID and the reservation's name."""

        self._claims = Index[str, ClaimRecord](lambda _, claim: filter(None, (use.reservation for use in claim.usages)))
        self._claims.listeners.append(lambda _: self._search_soon())
        watches.subscribe(watches.claims, self._claims.update)
        watches.on_any_change(self._search_soon, watches.reservations, watches.nodes)

    def _search_soon(self) -> None:
        self.queue.add(_KEY, after=BATCH_SECONDS)

    def _search(self, _key: str) -> None:
        claims = (claim for reservation in self._claims.snapshot() for claim in self._claims.get(reservation))
        usages = with_standings((usage for claim in claims for usage in claim.usages), self._watches.reservation_body)
        displaced: dict[tuple[str, str], Usage] = {}
        for usage in usages:
            node = self._watches.nodes.get(usage.node)
            if usage.is_displaced and node and node.state.ready == "True":
                displaced.setdefault((usage.pod_uid, usage.reservation), usage)

        now = time.monotonic()
        self._since = {key: self._since.get(key, now) for key in displaced}
        overdue: dict[str, list[Usage]] = {}
        for key, usage in displaced.items():
            if (remaining := self._since[key] + _SILENT_SECONDS - now) > 0:
                self.queue.add(_KEY, after=remaining)
            else:
                overdue.setdefault(usage.node, []).append(usage)
        self._context.report_problems([_problem(node, overdue[node]) for node in sorted(overdue)])


def _problem(node: str, usages: list[Usage]) -> Problem:
    pods = some(sorted(f"{usage.namespace}/{usage.pod} ({ipset.ip(usage.address)})" for usage in usages))
    return Problem(
        reason=REASON,
        message=f"the agent of node {node} has not muted pod {pods}, whose fixed address has failed over",
        advice="check that this agent runs and reaches the API server; if it does, delete that pod, which may answer",
    )
