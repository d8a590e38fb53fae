"""Networks and their pods, for the sandbox in a terminal."""

import json

LIMIT = "deviceclass.resource.kubernetes.io/"
LAN = {"type": "macvlan", "parent": "eth2", "ranges": ["203.0.113.0/24"]}


def network(name, **spec):
    return {"apiVersion": "dragoman.dev/v1alpha1", "kind": "Network", "metadata": {"name": name}, "spec": spec}


def pod_spec(*networks):
    limits = {LIMIT + name: 1 for name in networks}
    return {"containers": [{"name": "app", "image": "busybox", "resources": {"limits": limits}}]}


def pod(name, *networks, namespace="default"):
    metadata = {"name": name, "namespace": namespace}
    return {"apiVersion": "v1", "kind": "Pod", "metadata": metadata, "spec": pod_spec(*networks)}


def ip(node, name, *words):
    """Return what ``ip -json`` prints in a pod."""
    return json.loads(node.exec(name, "ip", "-json", *words))


def addresses(node, name, link):
    (shown,) = ip(node, name, "address", "show", link)
    return [each["local"] for each in shown["addr_info"] if each["scope"] == "global"]


def row(node):
    return node.run("get", "networks").splitlines()[1].split()
