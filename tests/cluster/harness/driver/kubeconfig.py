"""Access to a node's API server for the agent's own client."""

import json

from dragoman.kube.client.access import Access
from tests.cluster.harness.nodes import files, parts


def access(node, folder, user):
    cluster = {"server": files.SERVER, "certificate-authority": str(parts.authority(node.disk))}
    config = {
        "contexts": [{"name": "x", "context": {"cluster": "x", "user": "x"}}],
        "clusters": [{"name": "x", "cluster": cluster}],
        "users": [{"name": "x", "user": user}],
    }
    (folder / "kubeconfig").write_text(json.dumps(config))
    return Access(kubeconfig=folder / "kubeconfig", context="x")
