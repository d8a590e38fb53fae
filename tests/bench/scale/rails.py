"""A training cluster: each node has eight cards with eight VFs, and a pod asks for one VF of each.

The real agent finds the cards in a fake sysfs, so pods are scheduled but never run.
"""

from __future__ import annotations

import itertools
from pathlib import Path

import yaml

from dragoman_testkit.sysfs import FakeSysfs, write_files
from tests.bench.scale import copies, probes
from tests.bench.scale.results import Record
from tests.bench.scale.site import CONTROLLER_MANAGER, SCHEDULER, Site
from tests.cluster.harness.api import Object
from tests.cluster.harness.projects import multus
from tests.cluster.harness.waiting import until

_RESOURCES = {f"rail{number}": f"example.com/rail{number}" for number in range(8)}
_VFS = 8
_MEASURED_PODS = 6
_FEW_NODES = 90
"""The scheduler stops looking once enough nodes fit, which is at least 100. With fewer, each pod meets all of them."""


def measure(site: Site, record: Record, *, nodes: int) -> None:
    _set_up_real_node(site)
    record("size", {"nodes": nodes, "devices on a node": len(site.devices())})
    pods = probes.create_gated(site, [_pod(f"worker-{number}") for number in range(_MEASURED_PODS)])
    with_sample = probes.create_gated(site, [_pod(f"sampled-{number}") for number in range(_MEASURED_PODS)])
    on_whole = probes.create_gated(site, _on_copies("whole", range(1, _FEW_NODES + 1)))
    with_short = probes.create_gated(site, _on_copies("short", range(_FEW_NODES)))
    whole_nodes = copies.of_node(site.api, range(1, nodes - 1))
    _pull_last_cable(site)
    # The real node cannot be the short one, because its kubelet deletes the slices of an agent that has stopped.
    site.grow(itertools.chain(copies.of_node(site.api, [0]), whole_nodes))

    record("plain pod", probes.plain_scheduling(site))
    record("eight rails", probes.scheduling(site, pods))
    record("eight rails, few nodes", probes.scheduling(site, on_whole))
    record("eight rails, few nodes and a short one", probes.scheduling(site, with_short))
    _restart_scheduler(site, percentage_of_nodes=5)
    record("eight rails, 5 % of the nodes scored", probes.scheduling(site, with_sample))
    site.stop(SCHEDULER)
    site.start(CONTROLLER_MANAGER)
    record("controller start", probes.start(site, "controller"))
    record("agent start", probes.start(site, "agent"))
    record("status", probes.command(site, "status", "--cluster"))


def _restart_scheduler(site: Site, *, percentage_of_nodes: int) -> None:
    config = {
        "apiVersion": "kubescheduler.config.k8s.io/v1",
        "kind": "KubeSchedulerConfiguration",
        "clientConnection": {"kubeconfig": str(site.node.disk / "scheduler.kubeconfig")},
        "percentageOfNodesToScore": percentage_of_nodes,
    }
    path, scheduler = site.node.disk / "scheduler.yaml", site.node.parts[SCHEDULER]
    path.write_text(yaml.safe_dump(config))
    site.stop(SCHEDULER)
    scheduler.command = [*scheduler.command, f"--config={path}"]
    probes.start_scheduler(site, "after-restart")


def _set_up_real_node(site: Site) -> None:
    site.install({"multus.resources": list(_RESOURCES.values())}, _add_cards(site))
    convert = [site.product.python, "-m", "dragoman", "multus", "convert", "-f", "-"]
    fragments = site.node.run(*convert, stdin=yaml.safe_dump_all(map(_node_policy, _RESOURCES)))
    site.node.kubectl("apply", "--filename=-", stdin=fragments)
    for rail, resource in _RESOURCES.items():
        definition = multus.definition(rail, {"type": "sriov"})
        definition["metadata"]["annotations"] = {"k8s.v1.cni.cncf.io/resourceName": resource}
        site.api.create(definition)
    site.start("controller", "agent")
    until(lambda: _healthy_vfs(site) == len(_RESOURCES) * _VFS, "all VFs are published")
    probes.create_gated(site, [_pod("first")])  # nodes count their VFs once a pod asks for many
    if site.product.counts_vfs:
        until(lambda: "vf-count" in _first_requests(site), "new claims ask for the count of VFs first")
    probes.settle(site, "agent")
    probes.settle(site, "controller")


def _first_requests(site: Site) -> list[str]:
    templates = site.api.list("ResourceClaimTemplate")
    return [template["spec"]["spec"]["devices"]["requests"][0]["name"] for template in templates]


def _add_cards(site: Site) -> Path:
    """Return a sysfs with the cards. Each PF is also a real link, whose carrier the agent follows."""
    sysfs = FakeSysfs(site.node.disk / "sysfs")
    for number, rail in enumerate(_RESOURCES, 1):
        index = 1000 + number
        site.node.ip(f"link add {rail} index {index} up type veth peer name {rail}-wire", f"link set {rail}-wire up")
        write_files(sysfs.add_pf(rail, bus=number, vfs=_VFS) / "net" / rail, ifindex=index, flags="0x1003")
    return sysfs.root


def _pull_last_cable(site: Site) -> None:
    *others, last = _RESOURCES
    site.node.ip(f"link set {last}-wire down")
    until(lambda: _healthy_vfs(site) == len(others) * _VFS, "the node lacks a rail")
    probes.settle(site, "agent")


def _healthy_vfs(site: Site) -> int:
    return sum(device["name"].startswith("0000-") and not device.get("taints") for device in site.devices())


def _node_policy(rail: str) -> Object:
    head = {"apiVersion": "sriovnetwork.openshift.io/v1", "kind": "SriovNetworkNodePolicy", "metadata": {"name": rail}}
    return head | {"spec": {"resourceName": rail, "numVfs": _VFS, "nicSelector": {"pfNames": [rail]}}}


def _pod(name: str) -> Object:
    pod = multus.annotated(name, ",".join(_RESOURCES))
    pod["spec"]["containers"][0]["resources"]["limits"] = dict.fromkeys(_RESOURCES.values(), 1)
    return pod


def _on_copies(prefix: str, numbers: range) -> list[Object]:
    """Return pods that fit only on these nodes."""
    nodes = {"key": "kubernetes.io/hostname", "operator": "In", "values": list(map(copies.node_name, numbers))}
    required = {"nodeSelectorTerms": [{"matchExpressions": [nodes]}]}
    pods = [_pod(f"{prefix}-{number}") for number in range(_MEASURED_PODS)]
    for pod in pods:
        pod["spec"]["affinity"] = {"nodeAffinity": {"requiredDuringSchedulingIgnoredDuringExecution": required}}
    return pods
