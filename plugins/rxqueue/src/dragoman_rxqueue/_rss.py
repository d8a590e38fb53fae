"""Finds out whether receive side scaling (RSS) spreads the node's traffic over a claimed queue.

Whatever the NIC puts into a queue that the pod has bound lands in the pod's memory.
"""

import shlex

from dragoman_hookspecs import Problem
from dragoman_kit.hardware import queues
from dragoman_rxqueue.nic import Nic


class RssCheck:
    """One attach's or one verification's check. It reads each NIC's RSS table once, and never changes it."""

    def __init__(self) -> None:
        self._queues_by_link: dict[int, frozenset[int]] = {}

    def problems(self, nic: Nic, queue: int, count: int) -> tuple[Problem, ...]:
        """Return a problem if RSS feeds a claimed queue. ``count`` is the number of queues that the NIC reserves."""
        if queue not in nic.rx_queues or queue not in self._fed_queues(nic):
            return ()

        # RSS should use only the queues below the reserved ones. If the NIC has gained queues since the claim was
        # prepared, the claim's queue lies lower than those, and is the limit instead.
        node_queues = max(1, min(queue, len(nic.rx_queues) - count))
        name = nic.printable_name
        problem = Problem(
            reason="RxQueueNotIsolated",
            message=f"RSS still sends traffic to RX queue {queue} of {name}, so once the pod binds the queue, "
            "the payloads of other flows land in its memory",
            advice=f"run `ethtool -X {shlex.quote(name)} equal {node_queues}` on the node, now and at every boot",
            links=(name,),
        )
        return (problem,)

    def _fed_queues(self, nic: Nic) -> frozenset[int]:
        index = nic.link.index
        if index not in self._queues_by_link:
            try:
                self._queues_by_link[index] = queues.rss_queues(nic.link.name)
            except OSError:  # Not every driver shows its table.
                self._queues_by_link[index] = frozenset()
        return self._queues_by_link[index]
