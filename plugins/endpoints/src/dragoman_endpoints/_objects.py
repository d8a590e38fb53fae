"""What the controller keeps of Services and pods."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass

from dragoman_endpoints import _selector
from dragoman_hookspecs import JsonObject
from dragoman_kit.labels import LabelSelector

NETWORK = "dragoman.dev/network"
SELECTOR = "dragoman.dev/selector"


@dataclass(frozen=True, slots=True, kw_only=True)
class Port:
    """A port of a Service. ``target`` is the pods' port: a number, or the name of a container port."""

    name: str
    protocol: str
    app_protocol: str | None
    target: int | str


@dataclass(frozen=True, slots=True, kw_only=True)
class Service:
    """A Service with one of our annotations. With an ``error`` it has no selector, and gets no endpoints."""

    namespace: str
    name: str
    uid: str
    labels: Mapping[str, str]
    network: str
    selector: LabelSelector | None
    error: str
    families: tuple[str, ...]
    ports: tuple[Port, ...]
    publish_not_ready: bool


@dataclass(frozen=True, slots=True, kw_only=True)
class Pod:
    """A scheduled pod that has claims and has not ended. ``ports`` are by name and protocol."""

    name: str
    uid: str
    labels: Mapping[str, str]
    node: str
    hostname: str
    ready: bool
    terminating: bool
    ports: Mapping[tuple[str, str], int]


def read_service(body: JsonObject) -> Service | None:
    """Return None for a Service that does not ask for endpoints, or that is being deleted."""
    metadata, spec = body["metadata"], body.get("spec") or {}
    annotations = metadata.get("annotations") or {}
    if (NETWORK not in annotations and SELECTOR not in annotations) or "deletionTimestamp" in metadata:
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
    """Return None for a pod that cannot be an endpoint."""
    metadata, spec, status = body["metadata"], body.get("spec") or {}, body.get("status") or {}
    has_claims = spec.get("resourceClaims") or status.get("extendedResourceClaimStatus")
    if not (has_claims and spec.get("nodeName")) or status.get("phase") in ("Succeeded", "Failed"):
        return None
    sidecars = [each for each in spec.get("initContainers") or () if each.get("restartPolicy") == "Always"]
    ports = [port for each in (*(spec.get("containers") or ()), *sidecars) for port in each.get("ports") or ()]
    return Pod(
        name=metadata["name"],
        uid=metadata["uid"],
        labels=metadata.get("labels") or {},
        node=spec["nodeName"],
        hostname=spec.get("hostname", ""),
        ready=any((each["type"], each["status"]) == ("Ready", "True") for each in status.get("conditions") or ()),
        terminating="deletionTimestamp" in metadata,
        ports={(each.get("name", ""), each.get("protocol", "TCP")): each["containerPort"] for each in reversed(ports)},
    )
