"""What happens to both services at once. Each event includes the recovery, until there is a standby again."""

import contextlib
import time
from collections import defaultdict
from collections.abc import Iterator

from tests.bench.failover.client import LINK
from tests.bench.failover.services import FixedAddress, Keepalived, Service
from tests.cluster.harness.case import Case
from tests.cluster.harness.machines.switch import port
from tests.cluster.harness.nodes.cluster import Cluster
from tests.cluster.harness.nodes.node import Node

_PRE_STOP = {"preStop": {"sleep": {"seconds": 5}}}


class Events:
    """``pauses`` has the seconds of each round, by event and then by the service's title."""

    def __init__(self, cluster: Cluster) -> None:
        self._cluster = cluster
        self._case = Case(cluster.control_plane, None, "default")
        self.fixed, self.keepalived = FixedAddress(self._case), Keepalived(self._case)
        self.services = (self.fixed, self.keepalived)
        self.pauses: defaultdict[str, defaultdict[str, list[float]]] = defaultdict(lambda: defaultdict(list))

    def updates(self) -> None:
        """Add a preStop hook and remove it again. The pause depends on what the old pods have."""
        for event, lifecycle in (("update", _PRE_STOP), ("update with preStop", None)):
            with self._measured(event):
                for service in self.services:
                    service.update(lifecycle)

    def crash_loop(self) -> None:
        with self._measured("crash loop"):
            self._crash_and_replace(*self.services)

    def pulled_cable(self) -> None:
        cable = port(LINK, self._common_node().number)
        with self._measured("pulled cable"):
            with self._moving(*self.services):
                self._cluster.switch.ip(f"link set {cable} down")
            self._cluster.switch.ip(f"link set {cable} up")

    def power_cut(self) -> None:
        node = self._common_node()
        with self._measured("power cut"):
            with self._moving(*self.services):
                node.power_off()
            node.boot()

    @contextlib.contextmanager
    def _measured(self, event: str) -> Iterator[None]:
        self._settle()
        start = time.monotonic()
        yield
        self._settle()
        for service in self.services:
            self.pauses[event][service.title].append(service.client.longest_pause(start))

    @contextlib.contextmanager
    def _moving(self, *services: Service) -> Iterator[list[str]]:
        """Yield the holders' names. After the block, wait until other pods answer."""
        holders = [service.settle()["metadata"]["name"] for service in services]
        yield holders
        for service, holder in zip(services, holders, strict=True):
            service.wait_moved(holder)

    def _settle(self) -> None:
        for service in self.services:
            service.settle()

    def _crash_and_replace(self, *services: Service) -> None:
        with self._moving(*services) as holders:
            for service, holder in zip(services, holders, strict=True):
                service.break_server(holder)
        self._case.delete(*holders)

    def _common_node(self) -> Node:
        """Return the node of the fixed address's holder, once keepalived's master is there too."""
        name = self.fixed.settle()["spec"]["nodeName"]
        while self.keepalived.settle()["spec"]["nodeName"] != name:
            self._crash_and_replace(self.keepalived)
        return self._cluster.node(name)
