"""Reads the ResourceQuotas on extended resources, and builds their replacements.

Under Multus, a pod has a limit for an extended resource such as ``intel.com/fast``, and a quota counts that limit.
When the pod is *converted*, a claim replaces its networks annotation and that limit, so the old quota may no longer
count the pod. A replacement quota counts the devices of each network's DeviceClass instead.
"""

from collections.abc import Collection, Iterable, Mapping
from dataclasses import dataclass
from typing import Final

from dragoman_hookspecs import JsonObject
from dragoman_kit.generated import label
from dragoman_multus._definition.names import class_name
from dragoman_multus._definition.network import NetworkName

_REQUESTS: Final = "requests."


@dataclass(frozen=True, slots=True, kw_only=True)
class Quota:
    """What matters of a ResourceQuota."""

    namespace: str
    name: str
    hard: Mapping[str, str]
    has_scopes: bool = False
    """A quota with scopes counts only pods, never claims."""

    @classmethod
    def of(cls, body: JsonObject) -> Quota:
        """Read a stored object."""
        metadata, spec = body["metadata"], body.get("spec") or {}
        return cls(
            namespace=metadata["namespace"],
            name=metadata["name"],
            hard={key: str(amount) for key, amount in (spec.get("hard") or {}).items()},
            has_scopes=bool(spec.get("scopes") or (spec.get("scopeSelector") or {}).get("matchExpressions")),
        )

    def limit(self, resource: str) -> str | None:
        """Return the amount of an extended resource that the quota allows, if it names the resource."""
        return self.hard.get(_REQUESTS + resource)


def replacement_key(network: NetworkName) -> str:
    """Return the key by which a quota counts the devices of one network."""
    return f"{class_name(network)}.deviceclass.resource.k8s.io/devices"


def unreplaced(quotas: Iterable[Quota], networks: Iterable[NetworkName]) -> list[NetworkName]:
    """Return the networks whose devices none of a namespace's quotas counts."""
    counted = {key for quota in quotas if not quota.has_scopes for key in quota.hard}
    return sorted({network for network in networks if replacement_key(network) not in counted})


def replacement(quota: Quota, resource: str, networks: Collection[NetworkName]) -> JsonObject:
    """Return a ResourceQuota that allows each of the networks as many devices as ``quota`` allows of their resource."""
    # The name shows the old quota's name and the resource without its prefix. The full resource only enters the hash.
    return {
        "apiVersion": "v1",
        "kind": "ResourceQuota",
        "metadata": {"name": label(quota.name, resource.rpartition("/")[2], resource), "namespace": quota.namespace},
        "spec": {"hard": {replacement_key(network): quota.limit(resource) for network in sorted(networks)}},
    }
