"""What happens to both services at once. Each event includes the recovery, until there is a standby again."""

import contextlib
import os
import sys
import time
from collections import defaultdict
from collections.abc import Iterator

from tests.bench.failover import controllers
from tests.bench.failover.services import FixedAddress, Keepalived, Service
from tests.cluster.fleet.lan_service import LINK
from tests.cluster.harness.case import Case
from tests.cluster.harness.machines.switch import MANAGEMENT, port
from tests.cluster.harness.nodes.cluster import Cluster
from tests.cluster.harness.nodes.node import Node

_PRE_STOP = {"preStop": {"sleep": {"seconds": 5}}}
_REST_SECONDS = 3
"""Before each event. A new leader loads its caches meanwhile, which no status shows."""


class Events:
    """``pauses`` has the seconds of each round, by event and then by the service's title."""

    def __init__(self, cluster: Cluster) -> None:
        self._cluster = cluster
        self._case = Case(cluster.control_plane, None, "default")
        self.fixed, self.keepalived = FixedAddress(self._case), Keepalived(self._case)
        self.services = (self.fixed, self.keepalived)
        self.pauses: defaultdict[str, defaultdict[str, list[float]]] = defaultdict(lambda: defaultdict(list))
        self.needless_moves = 0
        """How often the fixed address changed hands during ``watch``."""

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
        self._pull("pulled cable", LINK)

    def only_cable(self) -> None:
        """The node loses the API server together with the LAN."""
        self._pull("only cable", LINK, MANAGEMENT)

    def power_cut(self) -> None:
        node = self._common_node()
        controllers.lead_from(self._cluster, self._other(node))
        self._cut_power("power cut", node)

    def leader_power_cut(self) -> None:
        node = self._common_node()
        controllers.lead_from(self._cluster, node)
        self._cut_power("leader's power cut", node)

    def watch(self, minutes: float) -> None:
        """Cause no fault, and report each move of the fixed address."""
        with self._measured("no fault"):
            start, loads = time.monotonic(), []
            holder = self.fixed.holder()
            sys.stderr.write(f"watching for {minutes:g} minutes\n")
            while time.monotonic() - start < minutes * 60:
                time.sleep(1)
                loads.append(os.getloadavg()[0])
                previous, holder = holder, self.fixed.holder()
                if holder != previous:
                    self.needless_moves += 1
                    reasons = [event["message"] for event in self._case.events(previous.pod, "AddressFailover")]
                    sys.stderr.write(f"MOVED from {previous} to {holder} at a load of {loads[-1]:.1f}: {reasons}\n")
        load = f"{sum(loads) / len(loads):.1f}, at most {max(loads):.1f}"
        sys.stderr.write(f"{self.needless_moves} moves so far; the load average was {load}\n")

    def _pull(self, event: str, *links: str) -> None:
        node = self._common_node()
        controllers.lead_from(self._cluster, self._other(node))
        with self._measured(event):
            with self._moving(*self.services):
                self._set_ports(node, "down", *links)
            self._set_ports(node, "up", *links)

    def _cut_power(self, event: str, node: Node) -> None:
        with self._measured(event):
            containers = self._running_containers(node)
            with self._moving(*self.services):
                # A killed machine's kernel would close its connections, and answer ARP until its namespaces are gone.
                self._set_ports(node, "down", LINK, MANAGEMENT)
                node.power_off()
            node.boot()
            # The node is back before Kubernetes has missed it, so its pods have never ceased to look ready.
            self._case.until(lambda: not containers & self._running_containers(node), "the kubelet reports the reboot")

    @contextlib.contextmanager
    def _measured(self, event: str) -> Iterator[None]:
        self._settle()
        time.sleep(_REST_SECONDS)
        start, load = time.monotonic(), os.getloadavg()[0]
        yield
        self._settle()

        pauses = {service.title: service.client.longest_pause(start) for service in self.services}
        for title, seconds in pauses.items():
            self.pauses[event][title].append(seconds)
        figures = "; ".join(f"{title}: {seconds:.2f} s" for title, seconds in pauses.items())
        sys.stderr.write(f"{time.strftime('%X')} {event}, at a load of {load:.1f}: {figures}\n")

    @contextlib.contextmanager
    def _moving(self, *services: Service) -> Iterator[list[str]]:
        """Yield the holders' names. After the block, wait until other pods answer."""
        holders = [service.settle()["metadata"]["name"] for service in services]
        yield holders
        for service, holder in zip(services, holders, strict=True):
            service.wait_moved(holder)

    def _settle(self) -> None:
        controllers.settle(self._cluster)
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

    def _other(self, node: Node) -> Node:
        (other,) = set(self._cluster.nodes) - {node}
        return other

    def _set_ports(self, node: Node, state: str, *links: str) -> None:
        self._cluster.switch.ip(*(f"link set {port(link, node.number)} {state}" for link in links))

    def _running_containers(self, node: Node) -> set[str]:
        pods = self._case.api.list("Pod", everywhere=True, fieldSelector=f"spec.nodeName={node.name}")
        statuses = (status for pod in pods for status in pod["status"].get("containerStatuses", ()))
        return {status["containerID"] for status in statuses if "running" in status["state"]}
