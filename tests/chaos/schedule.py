"""The faults of a run, as a pure function of its seed."""

import itertools
import random
from collections.abc import Iterator
from dataclasses import dataclass, replace

INTERVAL = 3.4
"""Mean seconds from one fault to the next."""


@dataclass(frozen=True)
class Kind:
    """``cards``: how many faults of each round are of this kind. ``longest``: seconds that one lasts at most.

    ``early``: recovery is slow, so it comes in the first two thirds of a round, where more faults can disturb that.
    ``late``: it comes in the last third, because it has to wait for the end of a rollback.
    """

    cards: int
    longest: float = 0
    early: bool = False
    late: bool = False


KINDS = {
    "kill-agent": Kind(7),
    "freeze-agent": Kind(4, 8),
    "kill-controller": Kind(4),
    "kill-kubelet": Kind(5, 6),
    "kill-runtime": Kind(5, 6),
    "partition": Kind(4, 20),
    "overload": Kind(2, 20),
    "full-state-disk": Kind(4, 12),
    "full-cdi-disk": Kind(5, 12),
    "reboot": Kind(2, 5, early=True),
    "api-outage": Kind(1, 10, early=True),
    "freeze-api-server": Kind(1, 70, early=True),  # twice the balancer's timeout
    "restart-api-servers": Kind(1, early=True),
    # Kubernetes deletes the pods of a missing Node after 40 to 60 s.
    "delete-node": Kind(1, 70, early=True),
    "upgrade": Kind(1, early=True),
    "rollback": Kind(1, 30, early=True),
    "lost-state": Kind(2, late=True),
    "old-state": Kind(2, 20, late=True),
}
ROUND = sum(kind.cards for kind in KINDS.values())
"""Faults in one round, which has every kind and takes ``ROUND * INTERVAL`` seconds."""
BACKUP, RESTORE = "etcd-backup", "etcd-restore"
RESTORE_EVERY = ROUND + 4
"""Other faults from a restore to the next backup. A run of three minutes ends before the first."""
_UNDONE = 4
"""Faults between a backup and its restore."""
LOSS = "lost-node"
LOSE_EVERY = RESTORE_EVERY + 2 * _UNDONE
"""Other faults between two losses of a node. Each takes minutes, so a run of three minutes ends before the first."""
FENCING = "fenced-node"
FENCE_EVERY = 80
"""Other faults between two fencings of a node, which take as long as a loss."""
_REPLACE_AGENTS = ("upgrade", "rollback", "delete-node", LOSS, FENCING)


@dataclass(frozen=True)
class Fault:
    """``at``: seconds from the start. ``node``: an index, which faults of the whole cluster ignore."""

    number: int
    at: float
    kind: str
    node: int
    seconds: float

    def __str__(self) -> str:
        return f"#{self.number} at {self.at:.1f} s: {self.kind}, node {self.node + 1}, for {self.seconds:.1f} s"


def faults(
    seed: int,
    nodes: int,
    restore_every: int = RESTORE_EVERY,
    lose_every: int = LOSE_EVERY,
    fence_every: int = FENCE_EVERY,
) -> Iterator[Fault]:
    """Yield faults without end. A longer run begins like a shorter one."""
    others = _with_kind(_rounds(seed, nodes), LOSS, lose_every)
    others = _with_kind(others, FENCING, fence_every)
    for number, fault in enumerate(_with_restores(others, restore_every), start=1):
        yield replace(fault, number=number)


def _with_kind(others: Iterator[Fault], kind: str, every: int) -> Iterator[Fault]:
    for count, fault in enumerate(others, start=1):
        yield fault
        if count % every == 0:
            yield replace(fault, kind=kind, seconds=0)


def _with_restores(others: Iterator[Fault], every: int) -> Iterator[Fault]:
    while True:
        yield from itertools.islice(others, every)
        # An agent whose pod is not in the backup loses its access, and so is cut off during the restore.
        undone = list(itertools.islice((fault for fault in others if fault.kind not in _REPLACE_AGENTS), _UNDONE))
        yield replace(undone[0], kind=BACKUP, seconds=0)
        yield from undone
        yield replace(undone[-1], kind=RESTORE, seconds=0)


def _rounds(seed: int, nodes: int) -> Iterator[Fault]:
    dice = random.Random(seed)
    for start in itertools.count(0.0, ROUND * INTERVAL):
        deck = [name for name, kind in KINDS.items() for _ in range(kind.cards)]
        # Independent times give bursts, in which faults overlap, and pauses, in which pods start.
        parts = [(2 / 3 if KINDS[name].late else 0, 2 / 3 if KINDS[name].early else 1) for name in deck]
        times = [start + dice.uniform(*part) * ROUND * INTERVAL for part in parts]
        for at, name in sorted(zip(times, deck, strict=True)):
            yield Fault(0, at, name, dice.randrange(nodes), dice.uniform(0, KINDS[name].longest))
