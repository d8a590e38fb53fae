"""The objects read from a cluster or from manifests."""

from __future__ import annotations

from dataclasses import dataclass, field

from dragoman_allocator.features import Features
from dragoman_allocator.objects import DeviceTaintRule, Pod, ResourceClaim
from dragoman_allocator.pool_status import LeanClaim, LeanSlice
from dragoman_allocator.pool_status.consumers import ConsumerState, consumer_state


@dataclass(slots=True)
class Objects:
    """Claims are fully decoded only if holders are wanted."""

    slices: list[LeanSlice] = field(default_factory=list)
    whole_claims: list[ResourceClaim] = field(default_factory=list)
    lean_claims: list[LeanClaim] = field(default_factory=list)
    rules: list[DeviceTaintRule] = field(default_factory=list)
    pods: dict[tuple[str, str], Pod] = field(default_factory=dict)
    """By namespace and name; read only for holders."""
    pod_namespaces: set[str] = field(default_factory=set)
    """Namespaces whose pods were listed, so that a missing pod is gone."""
    features: Features = field(default_factory=Features)

    def stale_consumers(self, claim: ResourceClaim) -> dict[str, str]:
        """Return the state of each ``pods/NAME`` that the claim is reserved for and that is known not to be active."""
        namespace = claim.metadata.namespace or "default"
        states = {
            f"pods/{each.name}": consumer_state(each, self.pods.get((namespace, each.name)))
            for each in claim.status.reserved_for or ()
            if each.resource == "pods" and namespace in self.pod_namespaces
        }
        return {name: state.value for name, state in states.items() if state is not ConsumerState.ACTIVE}

    def add_pod(self, pod: Pod) -> None:
        """Add a pod."""
        self.pods[pod.metadata.namespace or "default", pod.metadata.name] = pod

    @property
    def claims(self) -> list[ResourceClaim | LeanClaim]:
        """All claims."""
        return [*self.whole_claims, *self.lean_claims]
