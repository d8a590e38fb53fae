"""The cluster from which docs/migrate/migrating-from-multus.md starts."""

import json

import yaml

from tests.cluster.harness import objects
from tests.cluster.harness.case import Case
from tests.cluster.harness.nodes import tutorial
from tests.cluster.harness.programs import image
from tests.docs.tutorial import WORKSPACE

DAEMONS = {"kube-multus-ds": ["multus-daemon"], "whereabouts": ["controlloop", "reconciler"]}
"""The DaemonSets of a usual installation, and the processes that run in their place."""


def start_example(cluster, real):
    node = cluster.control_plane
    tutorial.write(node.disk)
    node.run("sh", "-ec", "ip link set uplink0 down; ip link set uplink0 name eth1 up")
    for name in DAEMONS:
        cluster.api.within("kube-system").create(_without_pods(name))
    text = (WORKSPACE / "docs/examples/migration.yaml").read_text().replace("busybox:1.37", image.BUSYBOX)
    documents = list(yaml.safe_load_all(text))
    [spec] = [each["spec"] for each in documents if each["kind"] == "NetworkAttachmentDefinition"]
    config = json.loads(spec["config"])
    spec["config"] = json.dumps(config | {"ipam": real.ipam(**config["ipam"])})
    cluster.kubectl("apply", "-f", "-", stdin=yaml.safe_dump_all(documents))
    cluster.kubectl("wait", "--for=condition=Available", "deployments", "--all", "--all-namespaces", "--timeout=100s")


def shell(node, command):
    """Run a command of the page with this node's image and CNI folder, and return what it prints."""
    command = command.replace("--values values.yaml", "--values values.yaml --values local.yaml")
    command = command.replace("/etc/cni/net.d", str(node.disk / "cni"))
    return node.run(*tutorial.shell(node.disk), "-c", f"exec 2>&1; {command}; true", limit=600)


def _without_pods(name):
    labels = {"app": name}
    pod = {"containers": [objects.container(name)], "nodeSelector": {"example.com/no-node": "true"}}
    spec = {"selector": {"matchLabels": labels}, "template": {"metadata": {"labels": labels}, "spec": pod}}
    return {"apiVersion": "apps/v1", "kind": "DaemonSet", "metadata": {"name": name}, "spec": spec}


def namespace(cluster, name):
    case = Case(cluster.control_plane, None, name)
    case.open()
    return case
