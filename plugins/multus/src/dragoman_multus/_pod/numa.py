"""Keeps a pod's CPUs on the NUMA node of its VFs when a claim replaces its VF limits, or notes that this is lost.

The kubelet aligns a pod's CPUs with the VFs of a device plugin, but not with those of a claim. A *token* is an extended
resource of the numa plugin, which a container asks for in place of the VF's resource so that it stays aligned.
"""

import re
import shlex
from collections.abc import Collection, Iterable, Iterator, Sequence
from dataclasses import dataclass, field
from typing import ClassVar

from dragoman_hookspecs import Fault, JsonObject
from dragoman_kit.json_access import object_at, objects_at
from dragoman_kit.networks import NUMA_TOKEN_PREFIX, numa_token
from dragoman_multus._definition.extended_resources import Resource
from dragoman_multus._definition.main_plugins import BRIDGE_RESOURCE
from dragoman_multus._definition.network import Network

_WHOLE_CPUS = re.compile(r"[1-9][0-9]*(\.0*|000m)?")
"""A whole number of CPUs, such as 2, 2.0 or 2000m. The kubelet gives exclusive CPUs only for such a limit."""


@dataclass(frozen=True, slots=True)
class NumaNotAligned(Fault):
    """A note that pinned pods lose their alignment. ``reason`` is that of its event."""

    reason: ClassVar[str] = "NumaNotAligned"


@dataclass(frozen=True, slots=True)
class Alignment:
    """What is known about the NUMA alignment of extended resources."""

    with_tokens: Collection[str]
    """The resources that stay aligned."""
    known: list[Resource] = field(default_factory=list)
    """The resources from the SR-IOV node policies and device plugin settings that were converted so far."""

    def is_lost(self, resource: str) -> bool:
        """Return whether the device plugin may have aligned a resource that gets no tokens."""
        # A node policy names its resource without the prefix. With ``excludeTopology``, it was never aligned.
        unprefixed = resource.rpartition("/")[2]
        sources = [source for source in self.known if source.name in (resource, unprefixed)]
        was_excluded = bool(sources) and all(source.excludes_topology for source in sources)
        return not was_excluded and resource not in self.with_tokens


def definition_notes(network: Network, alignment: Alignment) -> Iterator[Fault]:
    """Yield a note if the network's resource loses its alignment."""
    resource = network.link.resource_name
    if resource and alignment.is_lost(resource):
        yield NumaNotAligned(
            "",
            f"the kubelet's Topology Manager keeps pinned pods on the NUMA node of {resource} "
            "only if the chart value plugins.numa.resources lists it",
        )


def keep_alignment(spec: JsonObject, resources: Iterable[str], alignment: Alignment) -> list[Fault]:
    """Add tokens to a pod's spec, before its limits for ``resources`` are removed. Return notes on those without."""
    containers = [*objects_at(spec, "containers"), *objects_at(spec, "initContainers")]
    replaced = sorted(set(filter(None, resources)))
    notes: list[Fault] = []
    for resource in replaced:
        if resource in alignment.with_tokens:
            _add_tokens(containers, resource)
            continue
        pinned = _pinned(containers, replaced) if alignment.is_lost(resource) else ""
        if pinned:
            message = (
                f"under a Topology Manager policy, the pod's {pinned} no longer come from the NUMA node of this "
                "device; to keep that, list the resource in the chart value plugins.numa.resources, "
                f"and convert files with --numa-aligned {shlex.quote(resource)}"
            )
            notes.append(NumaNotAligned(resource, message))
    return notes


def _add_tokens(containers: Sequence[JsonObject], resource: str) -> None:
    with_limit = [container for container in containers if resource in object_at(container, "resources", "limits")]
    # If no container has the limit, the webhook network-resources-injector would have put it into the first.
    for container in with_limit or containers[:1]:
        section = container.get("resources") or {}
        container["resources"] = section
        if isinstance(section, dict):  # anything else is refused when the claim is added
            section["limits"] = object_at(container, "resources", "limits") | {numa_token(resource): "1"}


def _pinned(containers: Sequence[JsonObject], replaced: Collection[str]) -> str:
    """Name the pod's resources that the kubelet may align, such as "exclusive CPUs and huge pages", or return "".

    The pod's QoS class is not checked, because a LimitRange can make any pod Guaranteed.
    """
    aligned = set()
    for container in containers:
        for name, amount in object_at(container, "resources", "limits").items():
            if name == "cpu" and _WHOLE_CPUS.fullmatch(str(amount)):
                aligned.add("exclusive CPUs")
            elif name.startswith("hugepages-"):
                aligned.add("huge pages")
            elif "/" in name and name not in replaced and not name.startswith((BRIDGE_RESOURCE, NUMA_TOKEN_PREFIX)):
                # Another device plugin's resource, such as a GPU. Bridge markers and tokens are no real devices.
                aligned.add(f"{name} devices")
    return " and ".join(sorted(aligned))
