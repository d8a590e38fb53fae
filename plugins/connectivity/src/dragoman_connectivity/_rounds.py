"""Has the probes of ``dragoman connectivity`` measure paths in rounds, and keeps the results.

A *probe* is the test pod on a node, and a *path* is one direction from a probe to another probe or to a gateway. The
first round measures a sample. Each follow-up repeats the paths that failed, and adds those that locate a fault.
"""

import collections
from collections.abc import Callable, Collection, Mapping, Sequence
from dataclasses import replace
from typing import Final

from msgspec import structs

from dragoman_connectivity import _plan
from dragoman_connectivity._messages import UDP, Count, Reply, Result, Target
from dragoman_connectivity._model import Node, Path, grouped

type Ask = Callable[[Mapping[str, Sequence[Target]]], Mapping[str, Reply]]
"""Has nodes measure their targets. A node whose probe has failed is missing from the answer."""

FOLLOW_UPS: Final = 3
"""The most rounds after the first."""
_LONG_PAUSE: Final = 3
"""If a probe's process is paused for more seconds than this in a round, its missing UDP answers prove nothing."""


class Rounds:
    """The ``nodes`` whose probes still run, and the latest result of each path between them."""

    def __init__(self, nodes: Mapping[str, Node], ask: Ask) -> None:
        self.nodes = dict(nodes)
        self._ask = ask
        self._paths: dict[tuple[str, str], Path] = {}
        self._times_measured = collections.Counter[tuple[str, str]]()
        self._paused = dict.fromkeys(nodes, 0.0)
        """For how many seconds each node's probe has been paused so far."""

    @property
    def paths(self) -> list[Path]:
        """The paths between the remaining nodes, in the order in which they were planned."""
        alive = {None, *self.nodes}  # A path to a gateway has the destination None.
        return [path for path in self._paths.values() if path.source in alive and path.destination in alive]

    def follow_up(self) -> list[Path]:
        """Return the paths to measure in the next round.

        A path that fails is measured a second time, because a switch port or a network policy may only have been slow
        to learn of the new pod.
        """
        failing = [path for path in self.paths if not path.works or path.lacks_count or path.lacks_size]
        again = [path for path in failing if self._times_measured[path.key] < 2]
        return [*again, *_plan.next_round(self.nodes, self.paths)]

    def measure(self, planned: Sequence[Path]) -> None:
        """Run one round."""
        by_source = grouped(planned, lambda path: path.source)
        paused_before = dict(self._paused)
        replies = self._ask_all({name: [path.target for path in paths] for name, paths in by_source.items()})
        results: list[tuple[Path, Result]] = []
        for name, reply in replies.items():
            results += zip(by_source.get(name, ()), reply.results, strict=True)

        # The peer's kernel answers ICMP and TCP, but its process answers UDP, which fails while that is paused. The
        # pause may have come after the peer's own reply in this round, so ask all probes once more for their pauses.
        if any(UDP in result.failed for _, result in results):
            self._ask_all({})
        paused = {name for name in self.nodes if self._paused[name] - paused_before[name] > _LONG_PAUSE}

        self._paths |= {path.key: path for path in planned}
        for path, result in results:
            if not _is_void(path, result, paused):
                self._times_measured[path.key] += 1
                self._paths[path.key] = replace(path, result=_combined(path, result))

    def _ask_all(self, targets: Mapping[str, Sequence[Target]]) -> Mapping[str, Reply]:
        """Ask every probe, also those without targets, and forget the nodes that do not reply."""
        replies = self._ask({name: targets.get(name, ()) for name in self.nodes})
        self.nodes = {
            name: replace(node, carrier_losses=replies[name].carrier_losses)
            for name, node in self.nodes.items()
            if name in replies
        }
        self._paused |= {name: reply.paused_seconds for name, reply in replies.items()}
        return replies


def _is_void(path: Path, result: Result, paused: Collection[str]) -> bool:
    """Return whether a result proves nothing, because UDP failed while the peer's probe was paused."""
    return path.destination in paused and UDP in result.failed and result.neighbour is not False


def _combined(path: Path, new: Result) -> Result:
    """Merge a new result into a path's. Counts add up, so that a good round does not hide loss that comes and goes."""
    old = path.result
    # On a lossy path, a protocol that has passed once can fail by chance, so keep the better result there.
    best = old if path.is_lossy and len(old.passed) > len(new.passed) else new
    if old.resolves:
        best = structs.replace(best, resolves=True)
    return structs.replace(best, count=_sum(old.count, new.count), slow_count=_sum(old.slow_count, new.slow_count))


def _sum(old: Count | None, new: Count | None) -> Count | None:
    if old is None or new is None:
        return old or new
    received = None if old.received is None or new.received is None else old.received + new.received
    return Count(sent=old.sent + new.sent, received=received, answered=old.answered + new.answered)
