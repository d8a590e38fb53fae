"""A cluster with many VLAN Networks on one parent, which pods join by a limit or by a claim.

With groups, each Network has a range for each of eight racks, and one of four parents. With ``half_empty``, every
second node has no pod, which slows the scheduler of Kubernetes 1.37.
"""

import itertools
import time
from collections.abc import Callable, Sequence

from tests.bench.process import precise_cpu_seconds
from tests.bench.scale import network_copies, probes, store
from tests.bench.scale.network_copies import ORIGINAL, PARENT, RACK_LABEL, RACKS, Network, PodCopier
from tests.bench.scale.results import Record
from tests.bench.scale.site import SCHEDULER, TIMEOUT, Site
from tests.cluster.harness import objects
from tests.cluster.harness.nodes import files
from tests.cluster.harness.waiting import until

_MEASURED_PAIRS = 10
_NETWORKS_WITH_PODS = 300
_QUIET_SECONDS, _QUIET_CPU = 3, 0.3
"""Counts in the statuses are written a few a second, for minutes. That takes less CPU time than this."""


def measure(
    site: Site, record: Record, *, nodes: int, pods: int, count: int, with_groups: bool, half_empty: bool
) -> None:
    networks = Network.all(count, with_groups=with_groups)
    site.install({})
    _set_up_real_node(site, networks)
    record("size", {"nodes": nodes, "networks": count, "pods": pods, "devices on a node": len(site.devices())})

    with_pods = _spread(networks[1:], min(count - 1, _NETWORKS_WITH_PODS))
    busy_nodes = range(0, nodes - 1, 2 if half_empty else 1)
    other_pods = PodCopier(site, networks[0]).copy(pods - 1, with_pods, busy_nodes)
    other_nodes = network_copies.node_copier(site, networks[1]).copy(range(nodes - 1))
    # The scheduler stops at the first device that fits, so the Networks come from all over the list.
    warm_up, *pairs = (_create_pair(site, *each) for each in enumerate(_spread(networks[1:], 1 + _MEASURED_PAIRS)))
    site.grow(itertools.chain(other_nodes, other_pods))

    record("plain pod", probes.plain_scheduling(site))
    probes.scheduling(site, warm_up)
    with_limit, with_claim = probes.alternating_scheduling(site, pairs)
    record("pod with a limit", with_limit)
    record("pod with a claim", with_claim)
    site.stop(SCHEDULER)

    site.start("controller")
    controller = probes.watch(site, "controller")
    _until(lambda: _used(site, with_pods[-1]) and _is_quiet(site), "the controller has read the cluster")
    record("controller start", controller())
    site.stop("controller")
    record("status", probes.command(site, "status", "--cluster"))
    record("config check", probes.command(site, "config", "check", "--cluster"))


def _set_up_real_node(site: Site, networks: Sequence[Network]) -> None:
    """Run a pod on the first Network, and have the node offer all of them."""
    site.node.ip(f"link add {PARENT} up type {site.node.link_kind()}")
    site.api.patch("Node", files.NODE, {"metadata": {"labels": {RACK_LABEL: RACKS[0]}}})
    site.start("controller", "agent")
    first, second, *others = networks
    for manifest in (first.manifest(), second.manifest(), first.pod_with_limit(ORIGINAL)):
        site.api.create(manifest)

    def is_running() -> bool:
        devices = (device for claim in site.api.list("ResourceClaim") for device in claim["status"].get("devices", ()))
        is_attached = any(device.get("networkData", {}).get("ips") for device in devices)
        return is_attached and site.api.get("Pod", ORIGINAL)["status"]["phase"] == "Running"

    _until(is_running, "the real pod runs")
    _until(lambda: _is_ready(site, second), "the second Network is ready")

    # Stopped, because an agent that gets the fragments one by one rewrites its slices again and again.
    site.stop("controller", "agent")
    store.write(site.node.spaces, network_copies.stored(site, others, like=second))
    site.start("controller")
    _until(lambda: len(site.api.list("ConfigFragment")) >= len(networks), "all Networks have a fragment")
    site.start("agent")

    def is_offered() -> bool:
        wanted = network_copies.entries(site)
        offered = {device["attributes"].get("entry", {}).get("string") for device in site.devices()}
        return len(wanted) == len(networks) and {names[0] for names in wanted.values()} == offered - {None}

    _until(lambda: _is_quiet(site) and is_offered(), "the node offers all Networks")


def _create_pair(site: Site, number: int, network: Network) -> list[str]:
    """Create two gated pods of a Network: one with a limit, and one with a claim."""
    name = f"claim-{number}"
    site.api.create(network.template(name))
    pods = [network.pod_with_limit(f"limit-{number}"), objects.pod(name, objects.of_template(name))]
    return probes.create_gated(site, pods)


def _spread(networks: Sequence[Network], count: int) -> list[Network]:
    return [networks[number * len(networks) // count] for number in range(count)]


def _is_ready(site: Site, network: Network) -> bool:
    conditions = site.api.get("Network", network.name).get("status", {}).get("conditions", ())
    return any(condition["status"] == "True" for condition in conditions)


def _used(site: Site, network: Network) -> int:
    return site.api.get("AddressPool", network.name).get("status", {}).get("used", 0)


def _is_quiet(site: Site) -> bool:
    before = precise_cpu_seconds(site.pid("controller"))
    time.sleep(_QUIET_SECONDS)
    return precise_cpu_seconds(site.pid("controller")) - before < _QUIET_CPU


def _until(condition: Callable[[], object], what: str) -> None:
    """Wait with long pauses, because the lists are long."""

    def holds() -> bool:
        if condition():
            return True
        time.sleep(1)
        return False

    until(holds, what, TIMEOUT)
