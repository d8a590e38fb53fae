"""Start the cluster, run the events and print the pauses."""

import argparse
import contextlib
import os
import statistics
import sys

from tests.bench import failover
from tests.bench.failover.events import Events
from tests.bench.failover.services import recipe
from tests.cluster.fleet.networks import VALUES, wait_ready
from tests.cluster.harness.nodes.cluster import Cluster, fresh_cluster
from tests.cluster.harness.programs import agent_image, keepalived


def install(cluster: Cluster) -> None:
    """Install the chart with the controller on the last node, which takes no other pods, and create the Network."""
    last = cluster.nodes[-1].name
    cluster.install(VALUES | {"controller.nodeSelector": {"kubernetes.io/hostname": last}}, "--wait")
    cluster.kubectl("cordon", last)
    network, _ = recipe()
    cluster.api.apply(network)
    wait_ready(cluster, network["metadata"]["name"])


def measure(cluster: Cluster, rounds: int) -> bool:
    """Print the pauses, and return whether at most one pod answered for the fixed address at any time."""
    events = Events(cluster)
    with contextlib.ExitStack() as stack:
        stack.callback(report, events)
        for service in events.services:
            stack.enter_context(service.client.asking(cluster.switch))
            cluster.api.apply(service.deployment)
        for event in [events.updates, events.crash_loop, events.pulled_cable] * rounds + [events.power_cut]:
            event()
            sys.stderr.write(f"{event.__name__} is done; the load average is {os.getloadavg()[0]:.1f}\n")
    client = events.fixed.client
    return client.arp_requests(answered_by=1) > 0 and client.arp_requests(answered_by=2) == 0


def report(events: Events) -> None:
    rows = [["longest pause", *(service.title for service in events.services)]]
    rows += [[event, *map(_summary, by_service.values())] for event, by_service in events.pauses.items()]
    for title, pods in (("ARP requests answered", 1), ("by two pods", 2)):
        rows.append([title, *(str(service.client.arp_requests(answered_by=pods)) for service in events.services)])
    sys.stdout.writelines("".join(f"{cell:26}" for cell in row).rstrip() + "\n" for row in rows)


def _summary(seconds: list[float]) -> str:
    spread = f" ({min(seconds):.1f} to {max(seconds):.1f})" if len(seconds) > 1 else ""
    return f"{statistics.median(seconds):.1f} s{spread}"


def main() -> int:
    parser = argparse.ArgumentParser(description=failover.__doc__, formatter_class=argparse.RawTextHelpFormatter)
    parser.add_argument("--rounds", type=int, default=3, help="of each event but the power cut (default: %(default)s)")
    rounds = parser.parse_args().rounds

    images = [agent_image.archives() / f"{agent_image.STANDARD}.tar", keepalived.archive()]
    with fresh_cluster(nodes=3, images=images) as cluster:
        install(cluster)
        return 0 if measure(cluster, rounds) else 1


if __name__ == "__main__":
    sys.exit(main())
