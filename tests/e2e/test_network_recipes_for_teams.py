"""The recipes for teams, charts and renumbering in docs/workloads/networks.md, in ``dragoman sandbox``."""

import re
import sys
from pathlib import Path

import pytest
import yaml

from tests.e2e.setups.terminal import terminal

pytestmark = [pytest.mark.kernel, pytest.mark.variation]

PAGE = Path(__file__).parents[2] / "docs" / "workloads" / "networks.md"
LIMIT = "deviceclass.resource.kubernetes.io/"
KNOCK = "import socket, sys; s = socket.socket(); s.settimeout(30); sys.exit(s.connect_ex((sys.argv[1], 9)) != 111)"
"""A closed port answers with a reset, which shows that packets pass in both directions."""


@pytest.fixture(scope="module")
def node():
    with terminal("Ctrl-C") as running:
        yield running


def recipe(section):
    """Return the objects in a section of the page. The sandbox's own pool has the page's first subnet."""
    text = PAGE.read_text("utf-8").split(f"\n## {section}\n")[1].partition("\n## ")[0]
    blocks = re.findall(r"```yaml\n(.*?)```", text.replace("192.0.2.", "198.19.0."), re.DOTALL)
    return [body for block in blocks for body in yaml.safe_load_all(block)]


def pod(name, network, namespace="default"):
    container = {"name": "app", "image": "busybox", "resources": {"limits": {LIMIT + network: 1}}}
    metadata = {"name": name, "namespace": namespace}
    return {"apiVersion": "v1", "kind": "Pod", "metadata": metadata, "spec": {"containers": [container]}}


def row(node, name):
    return next(line for line in node.run("get", "pods").splitlines() if line.split()[1] == name)


def address(node, name, container=""):
    return node.exec(name, "printenv", "NETWORK_LAN_IPV4", container=container).strip()


def test_a_pod_that_comes_with_its_labelled_namespace_starts_and_one_of_another_namespace_does_not(node):
    node.apply(*recipe("Namespaces by label"), pod("member", "backup", "shop"), pod("stranger", "backup"))

    node.until(lambda: "Running" in row(node, "member") and "may not use backup" in row(node, "stranger"))
    assert "backup is only for these namespaces" in node.explain("pod/default/stranger", "namespaces")


def test_a_chart_has_one_address_and_reaches_a_pod_that_is_renumbered(node):
    first, second = recipe("Renumber without downtime")
    node.apply(first, *recipe("A chart that repeats the limit"))
    node.until(lambda: "Running" in row(node, "chart"))
    old = address(node, "chart", "app")
    assert address(node, "chart", "reloader") == old

    node.apply(second)
    node.until(
        lambda: "198.19.0.0/24" in str([each for each in node.items("classes") if each["metadata"]["name"] == "lan"])
    )
    node.apply(pod("new", "lan"))
    node.until(lambda: "Running" in row(node, "new"))
    assert (old.startswith("198.19.0."), address(node, "new").startswith("198.18.0.")) == (True, True)
    node.exec("new", sys.executable, "-Sc", KNOCK, old)


def test_an_annotation_that_names_a_network_is_told_to_write_the_limit(node):
    network, _ = recipe("Namespaces by label")
    node.apply(network)
    node.until(lambda: any(each["metadata"]["name"] == "backup" for each in node.items("classes")))
    metadata = {"name": "annotated", "annotations": {"k8s.v1.cni.cncf.io/networks": "backup"}}
    node.apply(pod("annotated", "") | {"metadata": metadata, "spec": {"containers": [{"name": "app", "image": "any"}]}})

    node.until(lambda: f"give a container the limit {LIMIT}backup: 1" in row(node, "annotated"))
