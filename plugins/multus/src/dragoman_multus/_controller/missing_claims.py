"""Recreates the deleted claim of a waiting pod if Kubernetes does not.

This concerns pods whose Multus annotation became a claim from a generated template. The controller deletes such a claim
when its network changes, and Kubernetes should then create it again. But the controller manager of Kubernetes 1.36
remembers a claim for an hour after it has created it, even if it is deleted. The pod's status then keeps naming that
claim (``awaited_claim``), so the replacement takes the same name.
"""

import time
from collections.abc import Iterable
from http import HTTPStatus
from typing import Final

from dragoman_hookspecs import ApiRefused, Cluster, api_path
from dragoman_kit.generated import DRA_VERSION
from dragoman_multus._controller.requests import Request
from dragoman_multus._controller.watches import CLAIM_ANNOTATION, Pod, TemplateName, Watches
from dragoman_multus._pod.admission import POD_CLAIM, POD_CLAIM_NAME

_GRACE_SECONDS: Final = 5.0
"""How long Kubernetes gets to recreate the claim itself.

If both create a claim, one of the two stays unallocated, and is deleted with the pod.
"""


class MissingClaims:
    """Recreates the claims that waiting pods have lacked for a while. Calls for different templates may overlap."""

    def __init__(self, cluster: Cluster, watches: Watches) -> None:
        self._cluster = cluster
        self._claims = watches.claim_informer
        self._due: dict[TemplateName, dict[Pod, float]] = {}
        """When to create each pod's claim, by the monotonic clock."""

    def restore(self, name: TemplateName, pods: Iterable[Pod], request: Request | None) -> float | None:
        """Create the claims that are overdue, and return the seconds until the next one is. Raises ``DragomanError``.

        ``pods`` are the pods of the template ``name``. ``request`` has the claim's spec, and is None while the template
        is absent or outdated.
        """
        now = time.monotonic()
        previous = self._due.pop(name, {})
        due = {pod: previous.get(pod, now + _GRACE_SECONDS) for pod in pods if self._lacks_claim(pod)}
        if request is None or not due:
            return None

        self._due[name] = due
        for pod, deadline in due.items():
            if deadline <= now:
                self._create(pod, request)
        return min((deadline - now for deadline in due.values() if deadline > now), default=None)

    def _lacks_claim(self, pod: Pod) -> bool:
        return bool(pod.awaited_claim) and self._claims.get(f"{pod.template.namespace}/{pod.awaited_claim}") is None

    def _create(self, pod: Pod, request: Request) -> None:
        owner = {"apiVersion": "v1", "kind": "Pod", "name": pod.name, "uid": pod.uid, "controller": True}
        annotations = {CLAIM_ANNOTATION: request.claim_hash, POD_CLAIM_NAME: POD_CLAIM}
        metadata = {"name": pod.awaited_claim, "annotations": annotations, "ownerReferences": [owner]}
        body = {"apiVersion": DRA_VERSION, "kind": "ResourceClaim", "metadata": metadata, "spec": request.spec}
        path = api_path(f"/apis/{DRA_VERSION}/namespaces", pod.template.namespace, "resourceclaims")
        try:
            self._cluster.create(path, body)
        except ApiRefused as error:
            if error.status != HTTPStatus.CONFLICT:  # A conflict means that the claim exists, and the cache was behind.
                raise
