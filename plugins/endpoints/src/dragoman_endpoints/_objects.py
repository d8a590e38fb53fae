"""Reduces Services and pods to the fields that the endpoints controller needs, and checks a Service's annotations.

That controller writes EndpointSlices with the pods' addresses on an extra network, for Services that ask for them.
"""

from collections.abc import Mapping
from dataclasses import dataclass

from dragoman_endpoints import _selector
from dragoman_hookspecs import JsonObject
from dragoman_kit.labels import LabelSelector

NETWORK = "dragoman.dev/network"
"""Annotation of a Service: the DeviceClass or Multus definition on whose network the endpoints are."""
SELECTOR = "dragoman.dev/selector"
"""Annotation of a Service: the label selector of its pods."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Port:
    """A port of a Service."""

    name: str
    protocol: str
    app_protocol: str | None
    target: int | str
    """The pods' port: a number, or the name of a container port."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Service:
    """A Service with one of our annotations."""

    namespace: str
    name: str
    uid: str
    labels: Mapping[str, str]
    network: str
    selector: LabelSelector | None
    """None if the Service has an ``error``."""
    error: str
    """Why the Service gets no endpoints, or empty."""
    families: tuple[str, ...]
    """Its IP families: ``IPv4``, ``IPv6`` or both."""
    ports: tuple[Port, ...]
    publish_not_ready: bool


@dataclass(frozen=True, slots=True, kw_only=True)
class Pod:
    """A scheduled pod that has claims and has not ended."""

    namespace: str
    name: str
    uid: str
    labels: Mapping[str, str]
    node: str
    hostname: str
    ready: bool
    terminating: bool
    ports: Mapping[tuple[str, str], int]
    """The numbers of its container ports, by name and protocol."""


def read_service(body: JsonObject) -> Service | None:
    """Read a Service. Return None for one that does not ask for endpoints, or that is being deleted."""
    metadata, spec = body["metadata"], body.get("spec") or {}
    annotations = metadata.get("annotations") or {}
    is_annotated = NETWORK in annotations or SELECTOR in annotations
    if not is_annotated or "deletionTimestamp" in metadata:
        return None

    try:
        selector, error = checked_selector(spec, annotations), ""
    except ValueError as reason:
        selector, error = None, str(reason)
    return Service(
        namespace=metadata["namespace"],
        name=metadata["name"],
        uid=metadata["uid"],
        labels=metadata.get("labels") or {},
        network=annotations.get(NETWORK, "").strip(),
        selector=selector,
        error=error,
        families=tuple(spec.get("ipFamilies") or ("IPv4", "IPv6")),
        ports=tuple(map(_port, spec.get("ports") or ())),
        publish_not_ready=bool(spec.get("publishNotReadyAddresses")),
    )


def checked_selector(spec: JsonObject, annotations: Mapping[str, str]) -> LabelSelector:
    """Return the selector of an annotated Service. Raises ``ValueError`` if the Service cannot have endpoints."""
    if spec.get("clusterIP") != "None":
        raise ValueError("the Service must be headless, as nothing proxies to this network; set clusterIP: None")
    if spec.get("selector"):
        raise ValueError(f"spec.selector publishes the pods' default network; move it to the annotation {SELECTOR}")
    if not annotations.get(NETWORK, "").strip():
        raise ValueError(f"the annotation {NETWORK} must name a DeviceClass or a NetworkAttachmentDefinition")
    try:
        return _selector.parse(annotations.get(SELECTOR, ""))
    except ValueError as error:
        raise ValueError(f"the annotation {SELECTOR} {error}") from None


def _port(entry: JsonObject) -> Port:
    return Port(
        name=entry.get("name", ""),
        protocol=entry.get("protocol", "TCP"),
        app_protocol=entry.get("appProtocol"),
        target=entry.get("targetPort") or entry["port"],
    )


def read_pod(body: JsonObject) -> Pod | None:
    """Read a pod. Return None for one that cannot be an endpoint."""
    metadata, spec, status = body["metadata"], body.get("spec") or {}, body.get("status") or {}
    has_claims = spec.get("resourceClaims") or status.get("extendedResourceClaimStatus")
    has_ended = status.get("phase") in ("Succeeded", "Failed")
    if not has_claims or not spec.get("nodeName") or has_ended:
        return None

    conditions = status.get("conditions") or ()
    return Pod(
        namespace=metadata["namespace"],
        name=metadata["name"],
        uid=metadata["uid"],
        labels=metadata.get("labels") or {},
        node=spec["nodeName"],
        hostname=spec.get("hostname", ""),
        ready=any((condition["type"], condition["status"]) == ("Ready", "True") for condition in conditions),
        terminating="deletionTimestamp" in metadata,
        ports=_container_ports(spec),
    )


def _container_ports(spec: JsonObject) -> dict[tuple[str, str], int]:
    """Return the ports of a pod's containers and sidecars by name and protocol. Of equal ones, the first counts."""
    init_containers = spec.get("initContainers") or ()
    sidecars = [container for container in init_containers if container.get("restartPolicy") == "Always"]

    ports: dict[tuple[str, str], int] = {}
    for container in (*(spec.get("containers") or ()), *sidecars):
        for port in container.get("ports") or ():
            ports.setdefault((port.get("name", ""), port.get("protocol", "TCP")), port["containerPort"])
    return ports
