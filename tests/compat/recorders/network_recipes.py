"""Write what fixed addresses, groups, versions, shared devices and shared links of Networks store to ``recorded/``."""

import sys
from contextlib import ExitStack

import pytest

from dragoman.kubelet.environment import prepare_environment
from dragoman_testkit.sandbox import kernel
from dragoman_testkit.sandbox.apiserver import ApiServer
from dragoman_testkit.waiting import eventually
from tests.compat.recorders import KINDS, OUTPUT, PLURALS, save_node
from tests.compat.recorders.node import start
from tests.e2e.harness import UPLINK
from tests.e2e.setups import networks
from tests.e2e.workplace import workplace
from tests.policy import packets

UPLINKS = ("uplink1", "uplink2", "nic0")
NODE_LABELS = {"example.com/rack": "b"}
MACVLAN = {"type": "macvlan", "parent": UPLINK}
HUB = {"podLabels": {"app": "hub"}, "addresses": ["198.18.1.50"], "mac": "02:00:00:00:00:50", "forwarding": True}
REPLICAS = {"statefulSet": "db", "addresses": ["198.18.1.10-198.18.1.12"]}
NETWORKS = {
    "office": MACVLAN
    | {
        "ranges": ["198.18.1.200-198.18.1.250/24"],
        "fixed": [{"namespace": "default"} | item for item in (HUB, REPLICAS)],
    },
    "metrics": MACVLAN | {"ranges": ["198.18.2.0/24", "2001:db8:2::/64"], "stable": True},
    "backup": MACVLAN | {"ranges": ["198.18.3.0/24"], "namespaceSelector": {"matchLabels": {"backup": "yes"}}},
    "fabric": MACVLAN
    | {
        "groupBy": "example.com/rack",
        "groups": [
            {"values": ["a"], "ranges": ["198.18.4.0/24"], "gateways": ["198.18.4.1"]},
            {"values": ["b"], "ranges": ["198.18.5.0/24"], "gateways": ["198.18.5.1"], "parent": "uplink1"},
        ],
    },
    "moved": MACVLAN | {"ranges": ["198.18.6.0/24"]},
    "nic": {"type": "netdev", "parent": "nic0", "ranges": ["198.18.8.0/24"]},
    # These have no pods, because the recording kernel may lack VLAN links. The last two exclude each other.
    "red": MACVLAN | {"vlan": 7, "ranges": ["198.18.9.0/24"], "nodeSelector": {"matchLabels": NODE_LABELS}},
    "green": MACVLAN | {"vlan": 8, "ranges": ["198.18.10.0/24"], "addressPool": {"network": "green"}},
    "rival": MACVLAN | {"vlan": 8, "ranges": ["198.18.10.0/24"], "addressPool": {"network": "rival"}},
}
PODS = {
    "hub": "office",
    "db-1": "office",
    "agent": "metrics",
    "chart": "backup",
    "racked": "fabric",
    "moved": "moved",
    "nic": "nic",
}

prepare_environment()


def workload(kind, name, **spec):
    template = {"metadata": {"labels": {"app": name}}, "spec": {"containers": [{"name": "app", "image": "any"}]}}
    metadata = {"name": name, "namespace": "default"}
    return {"apiVersion": "apps/v1", "kind": kind, "metadata": metadata, "spec": spec | {"template": template}}


def pod(name):
    """Return one of ``PODS``. Both containers of ``chart`` have the limit."""
    body = networks.pod(name, PODS[name])
    metadata, spec = body["metadata"], body["spec"]
    owner = {"apiVersion": "apps/v1", "uid": name, "controller": True}
    match name:
        case "hub":
            metadata["labels"] = {"app": "hub"}
        case "db-1":
            metadata["labels"] = {"statefulset.kubernetes.io/pod-name": name}
            metadata["ownerReferences"] = [owner | {"kind": "StatefulSet", "name": "db"}]
        case "agent":
            metadata["ownerReferences"] = [owner | {"kind": "DaemonSet", "name": "agent"}]
        case "chart":
            spec["containers"].append(spec["containers"][0] | {"name": "reloader"})
    return body


def furnish(harness):
    """Give the node its links and its label, and the namespace its label."""
    kernel.create_uplinks(UPLINKS)
    node = harness.api.get("nodes", harness.node.name)
    node["metadata"]["labels"] = node["metadata"].get("labels", {}) | NODE_LABELS
    harness.api.update(node)
    harness.apply(
        {"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": "default", "labels": {"backup": "yes"}}}
    )


@pytest.mark.asyncio(loop_scope="session")
async def test_record():
    def annotated(plural, key):
        return [each for each in harness.api.list(plural) if each["metadata"].get("annotations", {}).get(key)]

    async with workplace() as make:
        harness = await make(api=ApiServer(extra=KINDS))
        furnish(harness)
        with ExitStack() as stack:
            await harness.start()
            start(stack, sys.executable, "-m", "dragoman", "--config", harness.node.settings_file, "controller")
            harness.apply(*(networks.network(name, **spec) for name, spec in NETWORKS.items()))
            harness.apply(workload("StatefulSet", "db", replicas=3), workload("DaemonSet", "agent"))
            harness.apply(*map(pod, PODS))
            await harness.running(*PODS)

            # The ledger remembers the sandbox that a link was lost from.
            packets.run(harness.node.pods.netns("hub"), "ip", "link", "delete", "office")
            await eventually(lambda: "office" in harness.pod_links("hub"), "the link returns")

            moved = harness.api.get("networks", "moved")
            harness.api.update(moved | {"spec": moved["spec"] | {"parent": "uplink2", "ranges": ["198.18.7.0/24"]}})
            for plural, key in (
                ("addresspools", "dragoman.dev/superseded-classes"),
                ("configfragments", "network.dragoman.dev/kept-for-claims-until"),
                ("configfragments", "network.dragoman.dev/rivals"),
            ):
                await harness.until(lambda: annotated(plural, key), f"{key} is written", 300)  # noqa: B023 - awaited at once
            await harness.until(lambda: "network.rival." in str(harness.api.list("nodereports")), "the node reports")
            await harness.attached(*(PODS.keys() - {"chart"}))
            await harness.settled()
            await harness.agent.kill()
            plurals = ("namespaces", "networks", "statefulsets", "daemonsets", *PLURALS, "resourceslices")
            save_node(harness, OUTPUT / "network-recipes", plurals)
