"""A cluster with many VLAN networks and 20 pods on each node, while whereabouts is still installed."""

import ipaddress
import itertools
import time
from collections.abc import Sequence

from tests.bench.scale import copies, probes, store
from tests.bench.scale.results import Record
from tests.bench.scale.site import CONTROLLER_MANAGER, SCHEDULER, TIMEOUT, Site
from tests.bench.scale.vlan_pods import IP_POOLS, ORIGINAL, TRUNK, WHEREABOUTS, Network, PodCopier, generated
from tests.cluster.harness.projects import multus
from tests.cluster.harness.projects.real_multus import define_kind
from tests.cluster.harness.scenarios import flows
from tests.cluster.harness.waiting import until

_PODS_PER_NODE = 20
_MEASURED_PODS = 9
_IDLE_SECONDS = 60
"""In this time, every tenth node starts a pod."""


def measure(
    site: Site, record: Record, *, nodes: int, vlans: int, use_trunk: bool = True, only_scheduler: bool = False
) -> None:
    pods = nodes * _PODS_PER_NODE
    subnets = ipaddress.ip_network("100.64.0.0/10").subnets(new_prefix=24 if pods / vlans < 50 else 19)
    networks = [Network(100 + number, next(subnets)) for number in range(vlans)]
    # The first network stays outside the trunk, so that its pod runs on a kernel without VLANs.
    trunks = {"multus.trunks": {TRUNK: [f"{networks[1].vlan}-{networks[-1].vlan}"]}}
    site.install(trunks if use_trunk else {})
    _set_up_real_node(site, networks)
    record("size", {"nodes": nodes, "networks": vlans, "pods": pods, "devices on a node": len(site.devices())})

    copier = PodCopier(site, networks, nodes - 1)
    # The scheduler stops at the first device that fits, so the networks come from all over the list.
    measured = [networks[n * vlans // _MEASURED_PODS].pod(f"annotated-{n}") for n in range(_MEASURED_PODS)]
    annotated = probes.create_gated(site, measured)
    other_pods = (body for number in range(1, pods) for body in copier.copy(networks[number % vlans]))
    other_nodes = copies.NodeCopier(site.api).copy(range(nodes - 1))
    site.grow(itertools.chain(other_nodes, other_pods, map(copier.ip_pool, networks)))

    record("plain pod", probes.plain_scheduling(site))
    record("annotated pod", probes.scheduling(site, annotated))
    if only_scheduler:
        return
    site.stop(SCHEDULER)
    site.start(CONTROLLER_MANAGER)
    record("controller start", probes.start(site, "controller", lambda: _counted_addresses(site) >= pods))
    record("agent start", probes.start(site, "agent"))
    _measure_pod_starts(site, record, copier, networks[: max(1, nodes // 10)])
    record("explain", probes.command(site, "explain", "pod", ORIGINAL))
    record("status", probes.command(site, "status", "--cluster"))
    record("addresses", probes.command(site, "addresses"))
    _measure_policies_and_services(site, record, networks)


def _set_up_real_node(site: Site, networks: Sequence[Network]) -> None:
    parents, link_kind = [TRUNK, *(network.parent for network in networks)], site.node.link_kind()
    site.node.ip(*(f"link add {parent} up type {link_kind}" for parent in parents))  # not every kernel has VLAN links
    for kind in ("IPPool", "OverlappingRangeIPReservation"):
        define_kind(site.node, f"{kind.lower()}s.{WHEREABOUTS}", "v1alpha1", kind)
    for network in networks:
        site.api.request("POST", IP_POOLS, network.ip_pool())
        site.api.create(network.definition())
    site.start("controller")
    probes.settle(site, "controller")
    site.start("agent")
    site.api.create(networks[0].pod(ORIGINAL))

    def is_running() -> bool:
        pod = site.api.get("Pod", ORIGINAL)
        return pod["status"]["phase"] == "Running" and multus.STATUS in pod["metadata"]["annotations"]

    until(is_running, "the real pod runs", TIMEOUT)
    until(lambda: len(generated(site, "DeviceClass")) == len(networks), "all networks are served", TIMEOUT)
    probes.settle(site, "agent")


def _counted_addresses(site: Site) -> int:
    time.sleep(1)  # the list is long
    return sum(pool.get("status", {}).get("used", 0) for pool in site.api.list("AddressPool"))


def _measure_pod_starts(site: Site, record: Record, copier: PodCopier, networks: Sequence[Network]) -> None:
    """Start a pod on each of these networks, on other nodes. The real node has a pod on the first."""
    agent, controller = probes.watch(site, "agent"), probes.watch(site, "controller")
    began = time.monotonic()
    for number, network in enumerate(networks, 1):
        store.write(site.node.spaces, [*copier.copy(network), copier.ip_pool(network)])
        time.sleep(max(0, began + _IDLE_SECONDS * number / len(networks) - time.monotonic()))
    record("idle agent", agent())
    record("controller while pods start", controller())


def _measure_policies_and_services(site: Site, record: Record, networks: Sequence[Network]) -> None:
    """Give the pods of each network a Service, and a policy that lets them reach each other."""
    site.stop("controller", "agent")
    for network in networks:
        name, labels = network.name, {"app": network.name}
        peers = [{"podSelector": {"matchLabels": labels}}]
        site.api.create(flows.policy(name, {flows.FOR_DEFINITION: name}, labels, peers))
        metadata = {"name": name, "annotations": {"dragoman.dev/network": name, "dragoman.dev/selector": f"app={name}"}}
        site.api.create({"apiVersion": "v1", "kind": "Service", "metadata": metadata, "spec": {"clusterIP": "None"}})

    def is_published() -> bool:
        time.sleep(1)  # the lists are long
        return len(site.api.list("EndpointSlice")) > len(networks) and bool(site.api.list("PeerSet"))

    record("controller start with policies and Services", probes.start(site, "controller", is_published))
    record("agent start with policies and Services", probes.start(site, "agent"))
