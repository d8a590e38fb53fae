"""Builds the manifests that ``dragoman connectivity`` creates: a probe pod for each node, a claim template and a Job.

The Job runs no pods. It owns the other objects, because only a Job can expire by itself.
"""

import math
from collections.abc import Sequence
from dataclasses import dataclass
from typing import Final

from dragoman_connectivity._api import MissingRight, Resource
from dragoman_connectivity._labels import BY_BROADCAST, HOLDERS
from dragoman_connectivity._model import PROBE_LABEL
from dragoman_connectivity._network import Network
from dragoman_hookspecs import Cluster, DragomanError, JsonObject
from dragoman_kit.commands.kinds import DAEMON_SETS
from dragoman_kit.pools.fixed import EXEMPT_LABEL

ORDER: Final = "connectivity.dragoman.dev/order"
"""The pod's annotation through which the command tells a probe what to measure."""
CONTAINER: Final = "probe"
MODULE: Final = "dragoman_connectivity"
_NOBODY: Final = 65532
"""The unprivileged user and group ID of the probes."""
_NO_MESH_LABELS: Final = {"sidecar.istio.io/inject": "false", "istio.io/dataplane-mode": "none"}
_NO_MESH_ANNOTATIONS: Final = {"sidecar.istio.io/inject": "false", "linkerd.io/inject": "disabled"}


@dataclass(frozen=True, slots=True, kw_only=True)
class Image:
    """The probe's image, and what else it takes from the agent's pods."""

    name: str
    pull_policy: str = "IfNotPresent"
    pull_secrets: Sequence[JsonObject] = ()
    tolerations: Sequence[JsonObject] = ({"operator": "Exists"},)


def find_image(cluster: Cluster, driver: str, override: str | None) -> Image:
    """Read the DaemonSet of this driver's agent, which is optional with an ``override``. Raises ``DragomanError``."""
    try:
        daemon_sets = Resource(cluster, DAEMON_SETS).list(labels={"app.kubernetes.io/component": "agent"})
    except MissingRight as error:
        if not override:
            raise DragomanError(f"{error}, or name the agent's image with --image") from error
        daemon_sets = []

    for daemon_set in daemon_sets:
        spec = daemon_set["spec"]["template"]["spec"]
        for container in spec["containers"]:
            if {"name": "DRAGOMAN_DRIVER_NAME", "value": driver} in (container.get("env") or ()):
                is_local = not override and container.get("imagePullPolicy") == "Never"
                return Image(
                    name=override or container["image"],
                    pull_policy="Never" if is_local else "IfNotPresent",
                    pull_secrets=spec.get("imagePullSecrets") or (),
                    tolerations=spec.get("tolerations") or (),
                )

    if not override:
        raise DragomanError(f"no DaemonSet runs the agent of {driver}; name an image of Dragoman with --image")
    return Image(name=override)


@dataclass(frozen=True, slots=True, kw_only=True)
class Objects:
    """Builds the manifests of one test."""

    run: str
    """The name of the Job."""
    network: Network
    image: Image
    seconds: float
    """The Job's lifetime."""
    user: int | None = _NOBODY
    """The probes' user ID. With None, admission must assign one."""

    @property
    def labels(self) -> dict[str, str]:
        """The labels of all objects of this test."""
        return dict([PROBE_LABEL, ("app.kubernetes.io/instance", self.run)])

    def job(self) -> JsonObject:
        """Return the owner. At its deadline it fails, and Kubernetes deletes it with all that it owns."""
        return {
            "apiVersion": "batch/v1",
            "kind": "Job",
            # Without the finalizer, deleting a Job through the API orphans what it owns.
            "metadata": self._metadata(self.run, job=None) | {"finalizers": ["foregroundDeletion"]},
            "spec": {
                # With a parallelism of 0, the Job starts no pod and never completes.
                "parallelism": 0,
                "completions": 1,
                "activeDeadlineSeconds": math.ceil(self.seconds),
                "ttlSecondsAfterFinished": 0,
                "template": {"spec": self._pod_spec(claims={})},
            },
        }

    def template(self, job: JsonObject | None) -> JsonObject:
        """Return the claim template for a class."""
        request = {"name": "net", "exactly": {"deviceClassName": self.network.device_class}}
        return {
            "apiVersion": "resource.k8s.io/v1",
            "kind": "ResourceClaimTemplate",
            "metadata": self._metadata(self.run, job),
            "spec": {"spec": {"devices": {"requests": [request]}}},
        }

    def pod(self, number: int, node: str, job: JsonObject | None) -> JsonObject:
        """Return a node's probe. It asks for the network as a workload does, so the same rules and policies apply."""
        metadata = self._metadata(f"{self.run}-{number}", job)
        # A mesh would redirect the probe's TCP to its proxy.
        metadata |= {
            "labels": self.labels | _NO_MESH_LABELS | {HOLDERS: "true", BY_BROADCAST: "true", EXEMPT_LABEL: "true"},
            "annotations": dict(_NO_MESH_ANNOTATIONS),
        }

        if self.network.is_definition:
            metadata["annotations"] |= {"k8s.v1.cni.cncf.io/networks": self.network.name}
            spec = self._pod_spec(claims={})
        else:
            spec = self._pod_spec(claims={"claims": [{"name": "net"}]})
            spec["resourceClaims"] = [{"name": "net", "resourceClaimTemplateName": self.run}]

        # Not nodeName: only the scheduler allocates claims.
        term = {"matchFields": [{"key": "metadata.name", "operator": "In", "values": [node]}]}
        required = {"requiredDuringSchedulingIgnoredDuringExecution": {"nodeSelectorTerms": [term]}}
        spec |= {"affinity": {"nodeAffinity": required}, "activeDeadlineSeconds": math.ceil(self.seconds)}
        return {"apiVersion": "v1", "kind": "Pod", "metadata": metadata, "spec": spec}

    def _metadata(self, name: str, job: JsonObject | None) -> JsonObject:
        metadata: JsonObject = {"name": name, "labels": self.labels}
        if job:
            owner = {"apiVersion": "batch/v1", "kind": "Job", "name": self.run, "uid": job["metadata"]["uid"]}
            metadata["ownerReferences"] = [owner]
        return metadata

    def _pod_spec(self, claims: JsonObject) -> JsonObject:
        """Return the spec of a probe pod. It satisfies the Pod Security level ``restricted``."""
        amounts = {"requests": {"cpu": "10m", "memory": "64Mi"}, "limits": {"cpu": "1", "memory": "128Mi"}}
        container = {
            "name": CONTAINER,
            "image": self.image.name,
            "imagePullPolicy": self.image.pull_policy,
            "command": ["python", "-m", f"{MODULE}._probe", "/order/order"],
            "resources": amounts | claims,
            "volumeMounts": [{"name": "order", "mountPath": "/order", "readOnly": True}],
            "terminationMessagePolicy": "FallbackToLogsOnError",
            "securityContext": {
                "allowPrivilegeEscalation": False,
                "capabilities": {"drop": ["ALL"]},
                "readOnlyRootFilesystem": True,
            },
        }

        order = {"path": "order", "fieldRef": {"fieldPath": f"metadata.annotations['{ORDER}']"}}
        return {
            "containers": [container],
            "volumes": [{"name": "order", "downwardAPI": {"items": [order]}}],
            "restartPolicy": "Never",
            "terminationGracePeriodSeconds": 2,
            "automountServiceAccountToken": False,
            "enableServiceLinks": False,
            "dnsPolicy": "Default",  # A warning of missing cluster DNS would be shown as why the probe waits.
            "imagePullSecrets": list(self.image.pull_secrets),
            "tolerations": list(self.image.tolerations),
            "securityContext": {
                "runAsNonRoot": True,
                **({"runAsUser": self.user} if self.user else {}),
                "runAsGroup": _NOBODY,
                "seccompProfile": {"type": "RuntimeDefault"},
                # This lets the probe's group open ping sockets without any capability.
                "sysctls": [{"name": "net.ipv4.ping_group_range", "value": f"{_NOBODY} {_NOBODY}"}],
            },
        }
