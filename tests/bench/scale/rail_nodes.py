"""The nodes and pods of a training cluster: each node has eight cards, and a pod asks for one VF of each.

The real agent finds the cards in a fake sysfs, so pods are scheduled but never run.
"""

import sys
from pathlib import Path

import yaml

from dragoman_kit.files import write_atomic
from dragoman_kit.networks import VfCount
from dragoman_testkit.sysfs import FakeSysfs, write_files
from tests.bench.scale import copies, probes
from tests.bench.scale.site import Site
from tests.cluster.harness.api import Object
from tests.cluster.harness.projects import multus
from tests.cluster.harness.waiting import until

RESOURCES = {f"rail{number}": f"example.com/rail{number}" for number in range(8)}
BY_NAME, INTERLEAVED = "by name", "interleaved"
MEASURED_PODS = 6


def set_up_real_node(site: Site, *, vfs: int) -> None:
    """Start the agent and the controller, with ``vfs`` VFs on each card."""
    site.install({"multus.resources": list(RESOURCES.values())}, _add_cards(site, vfs))
    convert = [sys.executable, "-m", "dragoman", "multus", "convert", "-f", "-"]
    fragments = site.node.run(*convert, stdin=yaml.safe_dump_all(_node_policy(rail, vfs) for rail in RESOURCES))
    site.node.kubectl("apply", "--filename=-", stdin=fragments)
    for rail, resource in RESOURCES.items():
        definition = multus.definition(rail, {"type": "sriov"})
        definition["metadata"]["annotations"] = {"k8s.v1.cni.cncf.io/resourceName": resource}
        site.api.create(definition)

    site.start("controller", "agent")
    until(lambda: _healthy_vfs(site) == len(RESOURCES) * vfs, "all VFs are published")
    probes.create_gated(site, [pod("first")])  # nodes count their VFs once a pod asks for many
    until(lambda: VfCount.DEVICE in _first_requests(site), "new claims ask for the count of VFs first")
    probes.settle(site, "agent")
    probes.settle(site, "controller")


def copy_in_each_order(site: Site) -> dict[str, copies.NodeCopier]:
    """Have the agent publish in each order, and return what copies the node as it is then."""
    copiers = {BY_NAME: copies.NodeCopier(site.api)}
    _set_order(site, interleave=True)
    copiers[INTERLEAVED] = copies.NodeCopier(site.api)
    _set_order(site, interleave=False)
    return copiers


def pull_last_cable(site: Site) -> None:
    *others, last = RESOURCES
    remaining = _healthy_vfs(site) // len(RESOURCES) * len(others)
    site.node.ip(f"link set {last}-wire down")
    until(lambda: _healthy_vfs(site) == remaining, "the node lacks a rail")
    probes.settle(site, "agent")


def pod(name: str) -> Object:
    """Return an annotated pod with one VF of each rail."""
    body = multus.annotated(name, ",".join(RESOURCES))
    body["spec"]["containers"][0]["resources"]["limits"] = dict.fromkeys(RESOURCES.values(), 1)
    return body


def pods(prefix: str) -> list[Object]:
    """Return the pods for one measurement."""
    return [pod(f"{prefix}-{number}") for number in range(MEASURED_PODS)]


def _set_order(site: Site, *, interleave: bool) -> None:
    file = site.node.disk / "agent.yaml"
    settings = yaml.safe_load(file.read_text()) | {"interleaveDevices": interleave}
    write_atomic(file, yaml.safe_dump(settings).encode(), durable=False)

    def is_published() -> bool:
        slices = site.api.list("ResourceSlice")
        generations = {body["spec"]["pool"]["generation"] for body in slices}
        count_is_first = slices[0]["spec"]["devices"][0]["name"] == VfCount.DEVICE
        return len(generations) == 1 and count_is_first == interleave

    until(is_published, "all slices have the new order")


def _first_requests(site: Site) -> list[str]:
    templates = site.api.list("ResourceClaimTemplate")
    return [template["spec"]["spec"]["devices"]["requests"][0]["name"] for template in templates]


def _add_cards(site: Site, vfs: int) -> Path:
    """Return a sysfs with the cards. Each PF is also a real link, whose carrier the agent follows."""
    sysfs = FakeSysfs(site.node.disk / "sysfs")
    for number, rail in enumerate(RESOURCES, 1):
        index = 1000 + number
        site.node.ip(f"link add {rail} index {index} up type veth peer name {rail}-wire", f"link set {rail}-wire up")
        write_files(sysfs.add_pf(rail, bus=number, vfs=vfs) / "net" / rail, ifindex=index, flags="0x1003")
    return sysfs.root


def _healthy_vfs(site: Site) -> int:
    return sum(device["name"].startswith("0000-") and not device.get("taints") for device in site.devices())


def _node_policy(rail: str, vfs: int) -> Object:
    head = {"apiVersion": "sriovnetwork.openshift.io/v1", "kind": "SriovNetworkNodePolicy", "metadata": {"name": rail}}
    return head | {"spec": {"resourceName": rail, "numVfs": vfs, "nicSelector": {"pfNames": [rail]}}}
