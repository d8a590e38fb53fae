"""The sandbox's ResourceClaim controller: it creates a pod's claims from templates, and releases them at its end."""

from dataclasses import dataclass

from dragoman_hookspecs import DragomanError, JsonObject
from dragoman_testkit.sandbox.apiserver import ApiServer, StatusError

POD_CLAIM_NAME = "resource.kubernetes.io/pod-claim-name"
"""Annotation of a claim created from a template: the name under ``pod.spec.resourceClaims``."""


class ClaimMissing(DragomanError):
    """The pod names a claim or template that does not exist, or a claim that belongs to another pod."""


@dataclass(frozen=True, slots=True)
class PodClaims:
    """Resolves and releases the claims of pods in the fake API server."""

    api: ApiServer

    def resolve(self, pod: JsonObject) -> list[tuple[str, JsonObject]]:
        """Return the pod's claims, each with its name in the pod, and create those that come from templates.

        Raises ``ClaimMissing``.
        """
        return [(entry["name"], self._claim(pod, entry)) for entry in pod["spec"].get("resourceClaims") or ()]

    def release(self, pod: JsonObject) -> None:
        """Take the pod off its claims, deallocate those that nobody uses now, and delete those created for it."""
        uid, namespace = pod["metadata"]["uid"], pod["metadata"]["namespace"]
        for claim in self.api.stored("resourceclaims", namespace):
            status = dict(claim.get("status") or {})
            reserved = [consumer for consumer in status.get("reservedFor") or () if consumer["uid"] != uid]
            if len(reserved) < len(status.get("reservedFor") or ()):
                status["reservedFor"] = reserved
                if not reserved:
                    status.pop("allocation", None)
                    status.pop("reservedFor")
                self.api.update_status({**claim, "status": status})

            if any(owner["uid"] == uid for owner in claim["metadata"].get("ownerReferences") or ()):
                self.api.delete("resourceclaims", claim["metadata"]["name"], namespace)

    def _claim(self, pod: JsonObject, entry: JsonObject) -> JsonObject:
        """Return the claim for one entry of the pod's ``resourceClaims``, and create it if necessary."""
        metadata, template = pod["metadata"], entry.get("resourceClaimTemplateName", "")
        namespace = metadata["namespace"]
        try:
            if template:
                name = self._created(metadata).get(entry["name"])
                if name is None:  # No claim has been created from the template yet.
                    template_object = self.api.get("resourceclaimtemplates", template, namespace)
                    return self._from_template(pod, entry["name"], template_object)
            else:
                name = entry.get("resourceClaimName", "")
            claim = self.api.get("resourceclaims", name, namespace)
        except StatusError as error:
            raise ClaimMissing(f"pod {namespace}/{metadata['name']}: {error.message}") from error

        owners = [owner["uid"] for owner in claim["metadata"].get("ownerReferences") or () if owner["kind"] == "Pod"]
        if template and owners and metadata["uid"] not in owners:
            raise ClaimMissing(f"pod {namespace}/{metadata['name']}: claim {name} was created for another pod")
        return claim

    def _created(self, metadata: JsonObject) -> dict[str, str]:
        """Return the names of the existing claims that were created for the pod, by their names in the pod."""
        pod = self.api.get("pods", metadata["name"], metadata["namespace"])
        statuses = (pod.get("status") or {}).get("resourceClaimStatuses") or ()
        names = {status["name"]: status["resourceClaimName"] for status in statuses}
        return {key: name for key, name in names.items() if self._exists(name, metadata["namespace"])}

    def _exists(self, name: str, namespace: str) -> bool:
        try:
            self.api.get("resourceclaims", name, namespace)
        except StatusError:
            return False
        return True

    def _from_template(self, pod: JsonObject, pod_claim: str, template: JsonObject) -> JsonObject:
        """Create a claim from a template, and record it in the pod's ``resourceClaimStatuses``."""
        metadata, body = pod["metadata"], template.get("spec") or {}
        claim_metadata = body.get("metadata") or {}
        owner = {
            "apiVersion": "v1",
            "kind": "Pod",
            "name": metadata["name"],
            "uid": metadata["uid"],
            "controller": True,
        }
        claim = self.api.create(
            {
                "apiVersion": "resource.k8s.io/v1",
                "kind": "ResourceClaim",
                "metadata": {
                    "generateName": f"{metadata['name']}-{pod_claim}-",
                    "namespace": metadata["namespace"],
                    "labels": claim_metadata.get("labels") or {},
                    "annotations": {**(claim_metadata.get("annotations") or {}), POD_CLAIM_NAME: pod_claim},
                    "ownerReferences": [owner],
                },
                "spec": body.get("spec") or {},
            }
        )

        current = self.api.get("pods", metadata["name"], metadata["namespace"])
        status = dict(current.get("status") or {})
        entry = {"name": pod_claim, "resourceClaimName": claim["metadata"]["name"]}
        others = [other for other in status.get("resourceClaimStatuses") or () if other["name"] != pod_claim]
        status["resourceClaimStatuses"] = [*others, entry]
        self.api.update_status({**current, "status": status})
        return claim
