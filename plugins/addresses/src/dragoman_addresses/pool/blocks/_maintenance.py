"""The background thread of a node's pool provider, which returns idle blocks and recreates lost ones.

If a pool shares its ranges with the IPAM plugin whereabouts, the thread also keeps the node's entries in whereabouts'
list of used addresses up to date.

An address is *contested* if a pod here has it, but its block was lost and another node or a reservation has claimed it.
"""

import threading
import time
from collections.abc import Callable, Iterable
from dataclasses import dataclass, field
from http import HTTPStatus

from dragoman_addresses.model.blocks import NodeBlocks
from dragoman_addresses.model.whereabouts._records import Whereabouts
from dragoman_addresses.pool._taken import TakenAddresses
from dragoman_addresses.pool.blocks.allocator import NodeAllocator
from dragoman_addresses.pool.blocks.cache import PoolCache
from dragoman_hookspecs import (
    ApiRefused,
    Cluster,
    Context,
    DragomanError,
    Problem,
)
from dragoman_kit.pools import ipset
from dragoman_kit.wording import some

_PAUSE = 1.0
"""Least seconds between two maintenance passes of the background thread."""
_RECHECK = 10.0
"""Most seconds between two maintenance passes while there is a problem or a contested address."""
_CONTEST_SECONDS = 15.0
"""How long another node may take to return an address that is in use here, before that is reported."""


@dataclass(slots=True, kw_only=True)
class Maintenance:
    """Maintains the blocks of one ``Session``, whose lock and events it shares."""

    context: Context
    cluster: Cluster
    blocks: NodeBlocks
    allocator: NodeAllocator
    cache: PoolCache
    whereabouts: Whereabouts
    taken: TakenAddresses
    pools_in_use: Callable[[], Iterable[str]]
    unrecorded: Callable[[], Iterable[str]]
    """Returns the addresses that pods on this node have although the ledger does not know them."""
    lock: threading.Lock
    closed: threading.Event
    wakeup: threading.Event
    idle_seconds: float
    """How long the node keeps an unused block."""
    _problems: list[Problem] = field(default_factory=list, init=False)

    def run(self) -> None:
        """Run maintenance passes until the session is closed."""
        self._wait_for_work()
        backoff = _PAUSE
        while not self.closed.is_set():
            self.wakeup.clear()
            try:
                self._maintain()
            except Exception as error:  # Nothing would restart this thread
                is_bug = not isinstance(error, DragomanError)
                self.context.logger.warning(
                    "cannot update this node's address blocks, will retry: %s", error, exc_info=is_bug
                )
                self.closed.wait(backoff)
                backoff = min(backoff * 2, self.idle_seconds / 2)
            else:
                backoff = _PAUSE
                self.closed.wait(_PAUSE)
                self.wakeup.wait(self._next_pass())

    def _next_pass(self) -> float:
        """Return the seconds until the next maintenance pass, unless something wakes the thread."""
        # Poll, because nothing announces that another node has returned a block, or that a missing right was granted.
        contested = self.allocator.contested
        if len(contested) > len(self._not_returned()):
            # An address is contested but not yet overdue, so only the minimum pause separates the passes.
            return 0.0
        if self._problems or contested:
            return min(self.idle_seconds / 2, _RECHECK)
        return self.idle_seconds / 2

    def _not_returned(self) -> list[int]:
        """Return the addresses in use here that have been in another's block for too long."""
        overdue = time.monotonic() - _CONTEST_SECONDS
        return [address for address, since in self.allocator.contested.items() if since < overdue]

    def _wait_for_work(self) -> None:
        """Block until the node has something to maintain.

        Blocks and entries of whereabouts can outlive the ledger, so even a node without leases looks once.
        """
        while not self.wakeup.wait(self.idle_seconds):
            try:
                with self.lock:
                    if self.closed.is_set():
                        return
                    has_entries = self.whereabouts.find_entries()
                if has_entries or self.cluster.list(self.blocks.path):
                    return
            except DragomanError as error:
                # A 403 is not final: an API server that is starting denies everything.
                crd_is_missing = isinstance(error, ApiRefused) and error.status == HTTPStatus.NOT_FOUND
                if not crd_is_missing:
                    continue
            # The node has nothing, or the CRD is not installed. Only an assignment can change that.
            self.wakeup.wait()

    def _maintain(self) -> None:
        """Make one pass: cover the leased addresses with blocks, return unneeded blocks, and report problems."""
        with self.lock:
            if self.closed.is_set():
                return
            self.cache.refresh()
            self.cache.reread_unwatched()
            # ``protect`` recreates the lost blocks of leased addresses, and returns the addresses that are contested.
            already_contested = set(self.allocator.contested)
            for address in set(self.allocator.protect()) - already_contested:
                self.context.logger.warning("address %s is in use here, but in another's block", ipset.label(address))
            blocks = list(self.blocks.blocks.values())

        # Reread the pools in use, to learn which are running low. Their free addresses are returned at once.
        for name in (with_taken := self.taken.pools()):
            self.cache.outdate(name)  # The problem ends as soon as the pool excludes the addresses.
        self.cache.keep(in_use=[*self.pools_in_use(), *with_taken], unrecorded=tuple(self.unrecorded()))
        scarce = self.cache.scarce
        for block in blocks:
            with self.lock:  # per block, so that a claim waits for one at most
                if not self.closed.is_set() and self.blocks.blocks.get(block.uid) is block:
                    self.allocator.trim(block, self.idle_seconds, scarce)

        with self.lock:
            if not self.closed.is_set():
                self._update_problems()

    def _update_problems(self) -> None:
        """Repair the node's entries in whereabouts, report all problems, and log the new ones."""
        problems = self.whereabouts.update(self.cache.shared, self.allocator.used)
        if addresses := self._not_returned():
            problems = [_contested(addresses), *problems]
        problems = [*problems, *self.taken.problems(self.cache.cached)]
        self.context.report_problems(problems)
        for problem in problems:
            if problem not in self._problems:
                self.context.logger.error("%s; %s", problem.message, problem.advice)
        self._problems = problems


def _contested(addresses: list[int]) -> Problem:
    return Problem(
        reason="DuplicateAddress",
        message=f"address {some([ipset.label(address) for address in addresses])} is in use here, but its AddressBlock "
        "was lost, and another node or a reservation holds it now and may have assigned it too",
        advice="delete the pod that has it on this node; if kubectl shows no such pod, restart this node's kubelet",
    )
