"""Remembers the claims that were allocated anew while the kubelet still uses the answer to their earlier prepare.

Only the kubelet's next prepare or unprepare call ends that state. It can outlast the claim's rows, which are freed when
another claim needs the device. So it is kept apart from them, in the ledger's table ``meta``.
"""

from collections.abc import Callable, Iterator
from contextlib import suppress

import msgspec
from loguru import logger

from dragoman.ledger.ledger import Ledger, LedgerError
from dragoman.model.claims.claim import ClaimRef

REASON = "AllocationChanged"
# A Deployment replaces a deleted pod at once, so deleting does not help there.
ADVICE = (
    "recreate the pod, and let it end before its successor is created: scale a Deployment to 0, and back once the pod "
    "is gone; delete a StatefulSet's or a single pod with --grace-period=30"
)
_KEY = "reallocated claims"


class Reallocation(msgspec.Struct, frozen=True):
    """A claim whose allocation is not the one that the kubelet has cached."""

    claim: ClaimRef
    difference: str
    kept_by: frozenset[str] = frozenset()
    """The UIDs of the pods that got the earlier devices before this was known. They keep them."""

    def message(self, pod_uid: str) -> str:
        """Return what this means for one of the claim's pods."""
        effect = "keeps the earlier allocation" if pod_uid in self.kept_by else "does not get its devices"
        return (
            f"{self.claim} was allocated anew before its previous pod had ended: {self.difference}. The kubelet does "
            f"not prepare it again, so the pod {effect}"
        )


class ReallocatedClaims:
    """The node's reallocated claims, by UID."""

    def __init__(self, ledger: Ledger) -> None:
        self._listeners: list[Callable[[str], None]] = []
        self._ledger = ledger
        self._claims: dict[str, Reallocation] = {}
        with suppress(msgspec.MsgspecError):  # A damaged list is found again by reading the claims.
            stored = msgspec.json.decode(ledger.meta(_KEY) or "[]", type=list[Reallocation])
            self._claims = {reallocation.claim.uid: reallocation for reallocation in stored}

    def __iter__(self) -> Iterator[Reallocation]:
        return iter(list(self._claims.values()))

    def on_change(self, listener: Callable[[str], None]) -> None:
        """Call ``listener`` with the UID of each claim that is added, changed or removed."""
        self._listeners.append(listener)

    def get(self, uid: str) -> Reallocation | None:
        """Return a claim's reallocation, if one is known."""
        return self._claims.get(uid)

    def record(self, claim: ClaimRef, difference: str) -> None:
        """Store how a claim differs from its rows. An empty ``difference`` forgets the claim."""
        known = self._claims.get(claim.uid)
        if difference == (known.difference if known else ""):
            return
        if difference:
            self._claims[claim.uid] = Reallocation(claim, difference, known.kept_by if known else frozenset())
        else:
            del self._claims[claim.uid]
        self._save()
        for listener in self._listeners:
            listener(claim.uid)

    def forget(self, claim: ClaimRef) -> None:
        """Forget a claim and any earlier one of its name, because the kubelet caches claims by name."""
        for reallocation in self:
            if reallocation.claim.path == claim.path:
                self.record(reallocation.claim, "")

    def keep(self, uid: str, pod_uid: str) -> None:
        """Store that a pod has the earlier devices of a claim."""
        known = self._claims[uid]
        if pod_uid not in known.kept_by:
            self._claims[uid] = msgspec.structs.replace(known, kept_by=known.kept_by | {pod_uid})
            self._save()

    def _save(self) -> None:
        try:
            self._ledger.set_meta(_KEY, msgspec.json.encode(list(self)).decode())
        except LedgerError as error:  # The list in memory still holds the pods back.
            logger.error("cannot store which claims were allocated anew: {}", error)
