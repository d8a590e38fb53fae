"""Find a pod's ResourceClaims as the scheduler does: by name, or through the pod's status if they have a template."""

from collections.abc import Iterable, Iterator

from dragoman_allocator.errors import AllocatorError
from dragoman_allocator.objects import Pod, ResourceClaim
from dragoman_allocator.objects.pods import PodClaim


class UnusableClaim(AllocatorError):
    """A pod's claim is missing, being deleted or owned by another pod."""


class Claims:
    """An index of the cluster's claims by namespace and name."""

    def __init__(self, claims: Iterable[ResourceClaim]) -> None:
        self._claims = {(claim.metadata.namespace, claim.metadata.name): claim for claim in claims}

    def __iter__(self) -> Iterator[ResourceClaim]:
        return iter(self._claims.values())

    def of_pod(self, pod: Pod) -> list[tuple[str, ResourceClaim]]:
        """Return (name in the pod, claim) for each entry of ``spec.resourceClaims`` that needs a claim.

        Raises ``UnusableClaim`` for the first claim that the pod cannot use.
        """
        claims = []
        for entry in pod.spec.resource_claims or ():
            claim = self.claim(pod, entry)
            if claim is not None:
                claims.append((entry.name, claim))
        return claims

    def claim(self, pod: Pod, wanted: PodClaim) -> ResourceClaim | None:
        """Return one claim of ``spec.resourceClaims``; None if none was needed. Raises ``UnusableClaim``."""
        name = _claim_name(pod, wanted)
        if name is None:
            return None

        namespace = pod.metadata.namespace
        claim = self._claims.get((namespace, name))
        if claim is None:
            raise UnusableClaim(f'could not find ResourceClaim "{namespace}/{name}"')
        if claim.metadata.deletion_timestamp is not None:
            raise UnusableClaim(f'resourceclaim "{name}" is being deleted')
        if wanted.resource_claim_name is None:  # generated from a template
            _check_owner(pod, claim)
        return claim

    def reserved_for(self, pod: Pod) -> list[ResourceClaim]:
        """Return the claims that are reserved for a running pod, each once.

        A claim that is being deleted counts, because it stays until the pod ends. So does the claim that the scheduler
        generated for the pod's extended resources, as in Kubernetes' eviction controller since 1.37.
        """
        reserved: dict[str, ResourceClaim] = {}
        for name, generated in names_in_use(pod):
            claim = self._claims.get((pod.metadata.namespace, name))
            if claim is None or (generated and not _is_owner(pod, claim)):
                continue
            if any(user.uid == pod.metadata.uid for user in claim.status.reserved_for or ()):
                reserved[name] = claim
        return list(reserved.values())


def _claim_name(pod: Pod, wanted: PodClaim) -> str | None:
    """Return the name of an entry's ResourceClaim, or None if it needs none. Raises ``UnusableClaim``."""
    where = f'pod "{pod.metadata.namespace}/{pod.metadata.name}"'
    if wanted.resource_claim_name is not None:
        return wanted.resource_claim_name
    if wanted.resource_claim_template_name is None:
        raise UnusableClaim(f'{where}, spec.resourceClaim "{wanted.name}": none of the supported fields are set')
    for status in pod.status.resource_claim_statuses or ():
        if status.name == wanted.name:
            return status.resource_claim_name
    raise UnusableClaim(f"{where}: ResourceClaim not created yet")


def names_in_use(pod: Pod) -> Iterator[tuple[str, bool]]:
    """Yield the name of each of the pod's claims, and whether it was generated for the pod. Skip unresolved ones."""
    for wanted in pod.spec.resource_claims or ():
        try:
            name = _claim_name(pod, wanted)
        except UnusableClaim:
            continue
        if name is not None:
            yield name, wanted.resource_claim_name is None

    extended = pod.status.extended_resource_claim_status
    if extended is not None and extended.resource_claim_name:
        yield extended.resource_claim_name, True


def _is_owner(pod: Pod, claim: ResourceClaim) -> bool:
    owners = claim.metadata.owner_references or ()
    return next((owner.uid for owner in owners if owner.controller), None) == pod.metadata.uid


def _check_owner(pod: Pod, claim: ResourceClaim) -> None:
    if not _is_owner(pod, claim):
        raise UnusableClaim(
            f"ResourceClaim {claim.metadata.namespace}/{claim.metadata.name} was not created for Pod "
            f"{pod.metadata.namespace}/{pod.metadata.name} (Pod is not owner)"
        )
