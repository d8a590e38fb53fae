"""Recognizes the pods that keep their name when they are recreated, for a pool's ``stable`` and ``statefulSet``.

A StatefulSet names its pods ``SET-ORDINAL``. So do operators such as Strimzi and OpenKruise, whose pods are owned by a
kind of their own.
"""

import re
from typing import Final, NamedTuple

from dragoman_hookspecs import JsonObject
from dragoman_kit.json_access import objects_at, text_at

__all__ = ["Replica", "replica_of"]

_MEMBER_LABEL: Final = "statefulset.kubernetes.io/pod-name"
_RANDOM_NAMES: Final = ("ReplicaSet", "ReplicationController", "DaemonSet", "Job")
"""The kinds whose pods' names end at random, which may be with digits only."""
_RANDOM_LENGTH: Final = 5
"""The length of the suffix that the API server adds to a ``generateName``."""


class Replica(NamedTuple):
    """A pod's place in its set."""

    set_name: str
    ordinal: int
    is_of_operator: bool = False
    """Whether its owner is of another kind than Kubernetes' StatefulSet."""


def replica_of(pod: JsonObject) -> Replica | None:
    """Return a pod's place in the set that owns it, or in the StatefulSet that is going to adopt it.

    A pod from a backup starts before its StatefulSet exists, without an owner but with that controller's label.
    A tenant can forge that label, but also an owner reference. Either reaches only addresses of its own namespace.
    """
    name = text_at(pod, "metadata", "name")
    if not (parts := re.fullmatch(r"(?P<set>.+)-(?P<ordinal>0|[1-9][0-9]{0,9})", name)):
        return None
    replica = Replica(parts["set"], int(parts["ordinal"]))
    has_label = text_at(pod, "metadata", "labels", _MEMBER_LABEL) == name
    if not (owners := objects_at(pod, "metadata", "ownerReferences")):
        return replica if has_label else None

    kinds = [(owner.get("apiVersion"), owner.get("kind")) for owner in owners if owner.get("name") == parts["set"]]
    if ("apps/v1", "StatefulSet") in kinds:
        return replica
    # Other kinds choose random names too, such as OpenKruise's CloneSet.
    may_be_random = len(parts["ordinal"]) >= _RANDOM_LENGTH and not has_label
    if may_be_random or all(kind in _RANDOM_NAMES for _, kind in kinds):
        return None
    return replica._replace(is_of_operator=True)
