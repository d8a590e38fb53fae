"""Start the cluster, run the events and print the pauses."""

import argparse
import contextlib
import statistics
import sys

from tests.bench import failover
from tests.bench.failover import controllers
from tests.bench.failover.events import Events
from tests.cluster.fleet.lan_service import LINK, recipe
from tests.cluster.fleet.networks import VALUES, wait_ready
from tests.cluster.harness.nodes.cluster import Cluster, fresh_cluster
from tests.cluster.harness.programs import agent_image
from tests.cluster.harness.programs.debian_images import KEEPALIVED

EVENTS = {
    "update": Events.updates,
    "crash-loop": Events.crash_loop,
    "cable": Events.pulled_cable,
    "only-cable": Events.only_cable,
    "power-cut": Events.power_cut,
    "leader-power-cut": Events.leader_power_cut,
}


def install(cluster: Cluster) -> None:
    """Install the chart, and create the Network and its gateway."""
    page = recipe()
    cluster.switch.ip(f"address add {page.gateway} dev {LINK}")
    cluster.install(VALUES | controllers.VALUES, "--wait")
    cluster.api.apply(page.network)
    wait_ready(cluster, page.network["metadata"]["name"])


def measure(cluster: Cluster, options: argparse.Namespace) -> bool:
    """Print the pauses. Return whether the fixed address never had two pods, and moved only for a reason."""
    events = Events(cluster)
    with contextlib.ExitStack() as stack:
        stack.callback(report, events)
        for service in events.services:
            stack.enter_context(service.client.asking(cluster.switch))
            cluster.api.apply(service.deployment)

        for seconds in options.failover_seconds:
            events.fixed.set_failover_seconds(seconds)
            if options.watch:
                events.watch(options.watch)
            for name in options.events * options.rounds:
                EVENTS[name](events)

    client = events.fixed.client
    had_one_pod = client.arp_requests(answered_by=1) > 0 and client.arp_requests(answered_by=2) == 0
    return had_one_pod and not events.needless_moves


def report(events: Events) -> None:
    titles = sorted({title for by_title in events.pauses.values() for title in by_title})
    rows = [["longest pause", *titles]]
    rows += [[event, *(_summary(by_title[title]) for title in titles)] for event, by_title in events.pauses.items()]
    sys.stdout.writelines("".join(f"{cell:26}" for cell in row).rstrip() + "\n" for row in rows)

    for service in events.services:
        answered, twice = (service.client.arp_requests(answered_by=pods) for pods in (1, 2))
        sys.stdout.write(f"{service.mechanism}: {answered} ARP requests answered, {twice} by two pods\n")


def _summary(seconds: list[float]) -> str:
    if not seconds:
        return "not measured"
    spread = f" ({min(seconds):.1f} to {max(seconds):.1f})" if len(seconds) > 1 else ""
    return f"{statistics.median(seconds):.1f} s{spread}"


def parse_options() -> argparse.Namespace:
    parser = argparse.ArgumentParser(description=failover.__doc__, formatter_class=argparse.RawTextHelpFormatter)
    parser.add_argument("--events", nargs="+", choices=EVENTS, default=list(EVENTS), help="(default: all)")
    parser.add_argument("--rounds", type=int, default=3, help="of each event (default: %(default)s)")
    parser.add_argument(
        "--failover-seconds",
        type=int,
        nargs="+",
        default=[3, 1],
        metavar="N",
        help="repeat for each (default: 3 1)",
    )
    parser.add_argument("--watch", type=float, default=0, metavar="MINUTES", help="without a fault, before the events")
    return parser.parse_args()


def main() -> int:
    options = parse_options()
    images = [agent_image.archives() / f"{agent_image.STANDARD}.tar", KEEPALIVED.archive()]
    with fresh_cluster(nodes=2, images=images) as cluster:
        install(cluster)
        return 0 if measure(cluster, options) else 1


if __name__ == "__main__":
    sys.exit(main())
