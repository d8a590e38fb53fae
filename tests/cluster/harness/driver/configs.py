"""NodeConfigs and ClusterConfigs for tests and the benchmark."""

from pathlib import Path

import yaml

from tests.cluster.harness.driver import controller
from tests.cluster.harness.waiting import until

_CRDS = Path(__file__).parents[4] / "deploy" / "crds"


def install(node):
    """Apply the two CRDs and the controller's account."""
    for plural in ("nodeconfigs", "clusterconfigs"):
        node.api.apply(yaml.safe_load((_CRDS / f"{plural}.yaml").read_text()))
    controller.install(node)
    names = ("crd/nodeconfigs.dragoman.dev", "crd/clusterconfigs.dragoman.dev")
    node.kubectl("wait", "--for=condition=Established", "--timeout=120s", *names)


def manifest(kind, name, spec):
    return {"apiVersion": "dragoman.dev/v1alpha1", "kind": kind, "metadata": {"name": name}, "spec": spec}


def cluster_config(name, spec, labels=None):
    selector = {"nodeSelector": {"matchLabels": labels}} if labels else {}
    return manifest("ClusterConfig", name, {**selector, "spec": spec})


def wait_for(api, kind, name, reason):
    """Wait until ``Applied`` has this reason for the current generation; return the conditions by type."""

    def conditions():
        found = api.get(kind, name)
        if found.get("status", {}).get("observedGeneration") != found["metadata"]["generation"]:
            return None
        by_type = {each["type"]: each for each in found["status"]["conditions"]}
        return by_type if by_type["Applied"]["reason"] == reason else None

    return until(conditions, f"{kind} {name} is {reason}")
