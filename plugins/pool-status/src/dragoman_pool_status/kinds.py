"""The API paths of what the pool status controller reads and writes: slices, claims, taint rules and requests."""

from dataclasses import dataclass
from typing import Final

from dragoman_hookspecs import api_path
from dragoman_kit.commands.kinds import TAINT_RULES, collection_paths

_GROUP: Final = "/apis/resource.k8s.io"

SLICES: Final = f"{_GROUP}/v1/resourceslices"
CLAIMS: Final = f"{_GROUP}/v1/resourceclaims"
RULES: Final = tuple(collection_paths(TAINT_RULES).values())


@dataclass(frozen=True, slots=True)
class RequestKind:
    """One of the two kinds of ResourcePoolStatusRequest: Kubernetes' own, or Dragoman's CRD."""

    path: str
    """The path of its collection."""
    own: bool
    """Whether only this controller answers it."""

    def of(self, name: str) -> str:
        """Return the path of one object."""
        return api_path(self.path, name)


BUILT_IN: Final = RequestKind(f"{_GROUP}/v1alpha3/resourcepoolstatusrequests", own=False)
"""Served wherever v1alpha3 is; answered by kube-controller-manager where DRAResourcePoolStatus is on (KEP-5677)."""
OWN: Final = RequestKind("/apis/resource.dragoman.dev/v1alpha1/resourcepoolstatusrequests", own=True)
"""The same kind as a CRD (``deploy/crds``), for clusters without it."""
