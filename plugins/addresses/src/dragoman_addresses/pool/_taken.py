"""Remembers the addresses for which another machine has answered a pod's probe. Addresses are integers."""

import threading
import time
from collections.abc import Callable, Iterator, Mapping
from typing import Final, NamedTuple

from dragoman_addresses.model.spec import Pool
from dragoman_hookspecs import Problem
from dragoman_kit.pools import ipset
from dragoman_kit.pools.ipset import IpSet
from dragoman_kit.wording import some

AVOID_SECONDS: Final = 600.0
_DISTANCES: Final = (8, 32)
"""How far a replacement keeps from the taken addresses, each as one part in this many of the pool."""


class _Answer(NamedTuple):
    mac: str
    pool: str
    source: str
    """What the user has to edit, such as ``network lan``."""
    until: float


class TakenAddresses:
    """The addresses that this node avoids for ``AVOID_SECONDS``. Thread-safe. ``clock`` returns seconds."""

    def __init__(self, clock: Callable[[], float] = time.monotonic) -> None:
        self._clock = clock
        self._lock = threading.Lock()
        self._answers: dict[int, _Answer] = {}

    def add(self, pool: Pool, macs: Mapping[str, str]) -> None:
        """Note the MAC that has answered for each of these addresses of the pool."""
        source, until = pool.object_title, self._clock() + AVOID_SECONDS
        with self._lock:
            for address, mac in macs.items():
                self._answers[ipset.number(address, pool.network)] = _Answer(mac, pool.name, source, until)

    def addresses(self) -> IpSet:
        """Return the addresses to avoid."""
        return IpSet.of(self._current())

    def pools(self) -> set[str]:
        """Return the names of their pools."""
        return {answer.pool for answer in self._current().values()}

    def note(self, pool: Pool) -> str:
        """Return a clause for the error of a full pool, or ""."""
        answers = {address: answer for address, answer in self._current().items() if answer.pool == pool.name}
        return f"; other machines have {_listed(answers)}" if answers else ""

    def problems(self, find_pool: Callable[[str], Pool | None]) -> list[Problem]:
        """Return a problem for each pool that could still assign such an address."""
        by_pool: dict[tuple[str, str], dict[int, _Answer]] = {}
        for address, answer in sorted(self._current().items()):
            if (pool := find_pool(answer.pool)) and pool.assigns(address):
                by_pool.setdefault((answer.pool, answer.source), {})[address] = answer
        return [
            Problem(
                reason="AddressTaken",
                message=f"{source} has addresses that other machines use: {_listed(answers)}; this node avoids each "
                f"for {AVOID_SECONDS / 60:g} minutes",
                advice=f"exclude them from {source}, because a pod can get one while its machine is switched off",
            )
            for (_, source), answers in by_pool.items()
        ]

    def _current(self) -> dict[int, _Answer]:
        with self._lock:
            now = self._clock()
            self._answers = {address: answer for address, answer in self._answers.items() if now < answer.until}
            return dict(self._answers)


def farthest_first(candidates: IpSet, taken: IpSet) -> Iterator[IpSet]:
    """Yield ever larger parts of ``candidates`` to draw from, and at last all of them.

    Machines' addresses come in runs, such as a DHCP range. With .100 taken in a /24, the first part lacks .69 to .131,
    and the second .93 to .107.
    """
    last = IpSet()
    for distance in (*(candidates.size // parts for parts in _DISTANCES), 0):
        far = candidates - IpSet(range(run.start - distance, run.stop + distance) for run in taken.intervals)
        if far != last:
            yield far
        last = far


def _listed(answers: Mapping[int, _Answer]) -> str:
    return some([f"{ipset.ip(address)} ({answer.mac})" for address, answer in answers.items()])
