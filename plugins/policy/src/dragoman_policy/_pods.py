"""Reads a Pod object into a ``PodInfo``, the few facts about it that network policy needs."""

import contextlib
import json
from collections.abc import Iterator, Mapping
from dataclasses import dataclass, field
from typing import Final, NamedTuple

from dragoman_hookspecs import JsonObject
from dragoman_policy import _bypass
from dragoman_policy._peers import PortName, canonical

_NETWORKS: Final = "k8s.v1.cni.cncf.io/networks"
_STATUS: Final = "k8s.v1.cni.cncf.io/network-status"
_CONVERTED: Final = "multus"
"""The name of the claim by which Dragoman serves a pod's Multus annotation. Such a pod is *converted*.

A converted pod is recognised by this claim, because a label could be removed from it.
"""


class ContainerPort(NamedTuple):
    """A container port that has a name, by which a policy can refer to it."""

    name: str
    protocol: str
    number: int


class MultusLink(NamedTuple):
    """A link that Multus has given the pod."""

    network: str
    interface: str
    addresses: tuple[str, ...]


@dataclass(frozen=True, slots=True, kw_only=True)
class PodInfo:
    """A pod that has extra networks. Agents store it on disk, in ``_node.notes``."""

    namespace: str
    name: str
    uid: str
    labels: Mapping[str, str] = field(default_factory=dict)
    node: str = ""
    ports: tuple[ContainerPort, ...] = ()
    """The named ports of its containers and sidecars."""
    claims: tuple[str, ...] = ()
    """The names of its ResourceClaims."""
    multus_links: tuple[MultusLink, ...] = ()
    bypass: str = ""
    """How the pod can bypass its rules, or ""."""
    obstacle: str = ""
    """The bypass for which a selected pod is refused, or ""."""

    @property
    def key(self) -> str:
        """``namespace/name``."""
        return f"{self.namespace}/{self.name}"

    def port_numbers(self, port: PortName) -> list[int]:
        """Return the numbers of a port name. Each container can have its own."""
        return [own.number for own in self.ports if (own.name, own.protocol) == port]


def read_pod(body: JsonObject) -> PodInfo | None:
    """Read a Pod object. Returns None for a pod that has ended, or has no extra network."""
    metadata = body["metadata"]
    spec = body.get("spec") or {}
    status = body.get("status") or {}
    if status.get("phase") in ("Succeeded", "Failed"):
        return None

    namespace = metadata.get("namespace") or "default"
    references = _claim_references(spec, status)
    claims = tuple(reference["resourceClaimName"] for reference in references if reference.get("resourceClaimName"))
    links = _links_from_multus(metadata, namespace, references)
    if not (claims or links):
        return None

    return PodInfo(
        namespace=namespace,
        name=metadata["name"],
        uid=metadata.get("uid", ""),
        labels=metadata.get("labels") or {},
        node=spec.get("nodeName", ""),
        ports=tuple(_named_ports(spec)),
        claims=claims,
        multus_links=links,
        bypass=_bypass.of_pod(body),
        obstacle=_bypass.of_new_pod(body),
    )


def _claim_references(spec: JsonObject, status: JsonObject) -> list[JsonObject]:
    declared = spec.get("resourceClaims") or ()
    from_templates = status.get("resourceClaimStatuses") or ()
    for_extended_resources = status.get("extendedResourceClaimStatus") or {}
    return [*declared, *from_templates, for_extended_resources]


def _links_from_multus(metadata: JsonObject, namespace: str, references: list[JsonObject]) -> tuple[MultusLink, ...]:
    """Return the links that Multus itself has given a pod. A converted pod's links come from its claim instead."""
    annotations = metadata.get("annotations") or {}
    is_converted = any(reference.get("name") == _CONVERTED for reference in references)
    if is_converted or _NETWORKS not in annotations:
        return ()
    return tuple(_parse_network_status(annotations.get(_STATUS, "[]"), namespace))


def _named_ports(spec: JsonObject) -> Iterator[ContainerPort]:
    containers, init_containers = spec.get("containers") or (), spec.get("initContainers") or ()
    sidecars = [container for container in init_containers if container.get("restartPolicy") == "Always"]
    for container in (*containers, *sidecars):
        for port in container.get("ports") or ():
            if port.get("name"):
                yield ContainerPort(port["name"], port.get("protocol") or "TCP", port["containerPort"])


def trimmed(body: JsonObject) -> JsonObject:
    """Return the parts of a pod that ``read_pod`` reads, without its commands, environment or other annotations."""
    metadata = _only(body["metadata"], "namespace", "name", "uid", "labels")
    annotations = body["metadata"].get("annotations") or {}
    if _NETWORKS in annotations:
        metadata["annotations"] = {_NETWORKS: "", **_only(annotations, _STATUS)}

    spec = body.get("spec") or {}
    containers = {}
    for key in ("initContainers", "containers", "ephemeralContainers"):
        if entries := spec.get(key):
            containers[key] = [_only(entry, "name", "ports", "restartPolicy", "securityContext") for entry in entries]

    return {
        "metadata": metadata,
        "spec": _only(spec, "nodeName", "runtimeClassName", "resourceClaims") | containers,
        "status": _only(body.get("status") or {}, "phase", "resourceClaimStatuses", "extendedResourceClaimStatus"),
    }


def _only(part: JsonObject, *keys: str) -> JsonObject:
    return {key: part[key] for key in keys if key in part}


def _parse_network_status(text: str, namespace: str) -> Iterator[MultusLink]:
    """Yield the extra links in a ``network-status`` annotation, in which the pod's owner can write anything."""
    try:
        entries = json.loads(text)
    except ValueError, RecursionError:
        return

    for entry in entries if isinstance(entries, list) else ():
        with contextlib.suppress(KeyError, TypeError, ValueError, AttributeError):
            # The entry marked "default" is the cluster network. A name without a namespace is in the pod's own.
            if not entry.get("default"):
                name = entry["name"] if entry["name"].count("/") > 0 else f"{namespace}/{entry['name']}"
                yield MultusLink(name, str(entry.get("interface", "")), tuple(map(canonical, entry.get("ips") or ())))
