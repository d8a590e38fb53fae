"""A training cluster with eight VFs on each card: the scheduler in each order of devices, and Dragoman's programs."""

import itertools
from collections.abc import Iterator
from dataclasses import dataclass

import yaml

from tests.bench.scale import copies, probes, rail_nodes
from tests.bench.scale.results import Record
from tests.bench.scale.site import CONTROLLER_MANAGER, SCHEDULER, Site
from tests.cluster.harness.api import Object

_FEW_NODES = 90
"""The scheduler stops looking once enough nodes fit, which is at least 100. With fewer, each pod meets all of them."""


@dataclass(frozen=True)
class _Pods:
    """The names of the waiting pods for each measurement in one order."""

    anywhere: list[str]
    on_whole_nodes: list[str]
    with_short_node: list[str]
    with_sample: list[str]


def measure(site: Site, record: Record, *, nodes: int) -> None:
    rail_nodes.set_up_real_node(site, vfs=8)
    record("size", {"nodes": nodes, "devices on a node": len(site.devices())})
    whole = rail_nodes.copy_in_each_order(site)
    pods = {order: _create_pods(site, order.replace(" ", "-")) for order in whole}
    # The real node cannot be the short one, because its kubelet deletes the slices of an agent that has stopped.
    rail_nodes.pull_last_cable(site)
    short = rail_nodes.copy_in_each_order(site)

    def cluster(order: str) -> Iterator[Object]:
        return itertools.chain(short[order].copy([0]), whole[order].copy(range(1, nodes - 1)))

    for order in whole:
        site.grow(cluster(order))
        _measure_scheduler(site, record, order, pods[order])

    site.start(CONTROLLER_MANAGER)
    record("controller start", probes.start(site, "controller"))
    record("agent start", probes.start(site, "agent"))
    record("status", probes.command(site, "status", "--cluster"))


def _measure_scheduler(site: Site, record: Record, order: str, pods: _Pods) -> None:
    prefix = order.replace(" ", "-")
    _configure_scheduler(site, percentage_of_nodes=0)  # the default, which depends on the cluster's size
    record(f"plain pod, {order}", probes.plain_scheduling(site, f"{prefix}-plain"))
    record(f"eight rails, {order}", probes.scheduling(site, pods.anywhere))
    record(f"eight rails, few nodes, {order}", probes.scheduling(site, pods.on_whole_nodes))
    record(f"eight rails, few nodes and a short one, {order}", probes.scheduling(site, pods.with_short_node))
    site.stop(SCHEDULER)

    _configure_scheduler(site, percentage_of_nodes=5)
    probes.start_scheduler(site, f"{prefix}-after-restart")
    record(f"eight rails, 5 % of the nodes scored, {order}", probes.scheduling(site, pods.with_sample))
    site.stop(SCHEDULER)


def _configure_scheduler(site: Site, *, percentage_of_nodes: int) -> None:
    config = {
        "apiVersion": "kubescheduler.config.k8s.io/v1",
        "kind": "KubeSchedulerConfiguration",
        "clientConnection": {"kubeconfig": str(site.node.disk / "scheduler.kubeconfig")},
        "percentageOfNodesToScore": percentage_of_nodes,
    }
    path, scheduler = site.node.disk / "scheduler.yaml", site.node.parts[SCHEDULER]
    path.write_text(yaml.safe_dump(config))
    if (option := f"--config={path}") not in scheduler.command:
        scheduler.command = [*scheduler.command, option]


def _create_pods(site: Site, prefix: str) -> _Pods:
    return _Pods(
        anywhere=probes.create_gated(site, rail_nodes.pods(f"{prefix}-worker")),
        on_whole_nodes=probes.create_gated(site, _on_copies(f"{prefix}-whole", range(1, _FEW_NODES + 1))),
        with_short_node=probes.create_gated(site, _on_copies(f"{prefix}-short", range(_FEW_NODES))),
        with_sample=probes.create_gated(site, rail_nodes.pods(f"{prefix}-sampled")),
    )


def _on_copies(prefix: str, numbers: range) -> list[Object]:
    """Return pods that fit only on these nodes."""
    nodes = {"key": "kubernetes.io/hostname", "operator": "In", "values": list(map(copies.node_name, numbers))}
    required = {"nodeSelectorTerms": [{"matchExpressions": [nodes]}]}
    pods = rail_nodes.pods(prefix)
    for pod in pods:
        pod["spec"]["affinity"] = {"nodeAffinity": {"requiredDuringSchedulingIgnoredDuringExecution": required}}
    return pods
