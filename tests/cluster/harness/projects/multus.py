"""Multus's objects, and the release with its support for them."""

import contextlib
import json
from collections.abc import Collection, Iterator, Mapping
from typing import Any

import pytest

from tests.cluster.harness import objects
from tests.cluster.harness.api import Api, ApiError, Object
from tests.cluster.harness.nodes.cluster import Cluster
from tests.cluster.harness.programs import build
from tests.cluster.harness.scenarios.flows import POLICY_CRD
from tests.cluster.harness.waiting import until

NETWORKS, STATUS = "k8s.v1.cni.cncf.io/networks", "k8s.v1.cni.cncf.io/network-status"
CRD = "network-attachment-definitions.k8s.cni.cncf.io"
NEEDS_MUTATING_POLICIES = pytest.mark.skipif(build.minor() < 36, reason="MutatingAdmissionPolicy needs 1.36")
_QUICK = {"agent.minReadySeconds": 0, "uninstall.enabled": False}


def definition(name: str, config: Mapping[str, Any], *, probes: bool = True) -> Object:
    """Return a NetworkAttachmentDefinition. Unless it ``probes``, its pods take the address of another machine."""
    metadata: Object = {"name": name}
    if not probes:
        metadata["annotations"] = {"multus.dragoman.dev/detect-conflicts": "false"}
    head = {"apiVersion": "k8s.cni.cncf.io/v1", "kind": "NetworkAttachmentDefinition", "metadata": metadata}
    return head | {"spec": {"config": json.dumps({"cniVersion": "1.0.0", "name": name, **config})}}


def annotated(name: str, networks: str, *claims: Object, **options: Any) -> Object:
    """Return a pod that asks for networks. The options are those of ``objects.pod``."""
    pod = objects.pod(name, *claims, **options)
    pod["metadata"]["annotations"] = {NETWORKS: networks}
    return pod


@contextlib.contextmanager
def installed(cluster: Cluster, values: Mapping[str, Any]) -> Iterator[None]:
    """Install the release with values that set ``multus.namespaces``. Afterwards remove all that it left."""
    had = {name for name in (CRD, POLICY_CRD) if cluster.api.get("CustomResourceDefinition", name)}
    cluster.install(_QUICK | dict(values), "--wait")
    yield
    uninstall(cluster, had)


def uninstall(cluster: Cluster, had: Collection[str] = ()) -> None:
    """Remove the release and all that it left, except for the CRDs that the cluster ``had`` before."""
    cluster.uninstall(keep=had)
    cluster.kubectl("delete", "deviceclasses", "--selector=multus.dragoman.dev/driver")


def upgrade(cluster: Cluster, values: Mapping[str, Any]) -> None:
    """Replace the values of the installed release, and wait for its pods."""
    cluster.install(_QUICK | dict(values), "--wait")


def wait_for_policies(api: Api, *, convert: bool = True) -> None:
    """Wait until the API server converts pods of this namespace, or no longer does. It loads policies once a second."""

    def outcome(networks: str) -> str:
        try:
            pod = api.request("POST", api.path("Pod"), annotated("probe", networks), query={"dryRun": "All"})
        except ApiError as error:
            if "ValidatingAdmissionPolicy" not in str(error):
                raise
            return str(error)
        return "converted" if "resourceClaims" in pod["spec"] else "unchanged"

    until(lambda: outcome("a") == ("converted" if convert else "unchanged"), "the mutating policy is loaded")
    until(lambda: ("longer than" in outcome("a" * 10_000)) is convert, "the validating policy is loaded")


def is_allowed(api: Api, verb: str, resource: str, subresource: str, group: str = "") -> bool:
    """Return whether the holder of this token has a right in the namespace."""
    asked = {"namespace": api.namespace, "verb": verb, "resource": resource, "subresource": subresource}
    review = {"spec": {"resourceAttributes": asked | {"group": group}}}
    return bool(
        api.request("POST", "/apis/authorization.k8s.io/v1/selfsubjectaccessreviews", review)["status"]["allowed"]
    )
