"""The input of ``dragoman pools``: the Kubernetes objects that it has read from a cluster or from manifests."""

from dataclasses import dataclass, field

from dragoman_allocator.features import Features
from dragoman_allocator.objects import DeviceTaintRule, Pod, ResourceClaim
from dragoman_allocator.pool_status import LeanClaim, LeanSlice
from dragoman_allocator.pool_status.consumers import ConsumerState, consumer_state


@dataclass(slots=True)
class Objects:
    """The objects from which pools are counted. A lean object has only the fields that counting needs."""

    slices: list[LeanSlice] = field(default_factory=list)
    whole_claims: list[ResourceClaim] = field(default_factory=list)
    """Fully decoded claims. From a cluster, they are read only if the holders of devices are wanted."""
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
            f"pods/{consumer.name}": consumer_state(consumer, self.pods.get((namespace, consumer.name)))
            for consumer in claim.status.reserved_for or ()
            if consumer.resource == "pods" and namespace in self.pod_namespaces
        }
        return {name: state.value for name, state in states.items() if state is not ConsumerState.ACTIVE}

    def add_pod(self, pod: Pod) -> None:
        """Add a pod."""
        self.pods[pod.metadata.namespace or "default", pod.metadata.name] = pod

    @property
    def claims(self) -> list[ResourceClaim | LeanClaim]:
        """All claims."""
        return [*self.whole_claims, *self.lean_claims]
