"""Computes the EndpointSlices that a Service should have, from its pods' addresses on an extra network. No I/O.

Kubernetes lists only the pods' cluster addresses for a Service. A Service names the extra network in an annotation. A
``Link`` here is one device of a pod with its addresses, as the pod's claim reports it.
"""

import hashlib
import itertools
import json
from collections import defaultdict
from collections.abc import Callable, Container, Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass

from dragoman_endpoints._claims import Link
from dragoman_endpoints._objects import NETWORK, Pod, Service
from dragoman_hookspecs import JsonObject

SERVICE_LABEL = "kubernetes.io/service-name"
MANAGED = {"endpointslice.kubernetes.io/managed-by": "endpoints.dragoman.dev"}
MAX_ENDPOINTS = 100
"""The most endpoints per slice, as in Kubernetes' own controller. Each change sends the whole slice to all watchers."""


@dataclass(frozen=True, slots=True)
class ServiceNotice:
    """A warning for the Service's owner."""

    reason: str
    message: str


@dataclass(frozen=True, slots=True)
class Plan:
    """What a Service should have."""

    slices: Mapping[str, JsonObject]
    """The slices by name, in the form of ``read_slice``."""
    notices: tuple[ServiceNotice, ...] = ()
    """What is wrong."""


def read_slice(body: JsonObject) -> JsonObject:
    """Return the fields that this controller sets."""
    metadata = {key: body["metadata"].get(key) for key in ("name", "labels", "ownerReferences")}
    return {
        "apiVersion": "discovery.k8s.io/v1",
        "kind": "EndpointSlice",
        "metadata": metadata,
        "addressType": body["addressType"],
        "ports": body.get("ports") or [],
        "endpoints": body.get("endpoints") or [],
    }


def plan(
    service: Service,
    pods: Iterable[Pod],
    links: Iterable[Link],
    existing: Mapping[str, JsonObject],
    dead_devices: Callable[[str], Container[str]] = lambda _node: (),
) -> Plan:
    """Plan from the pods and links of the Service's namespace. An endpoint stays in its ``existing`` slice."""
    if service.selector is None:
        # Only a Service with an error has no selector here.
        return Plan({}, (ServiceNotice("InvalidService", f"no endpoints are published: {service.error}"),))

    selected = {pod.uid: pod for pod in pods if service.selector.matches(pod.labels)}
    # All links of the selected pods, and then those of them that are on the Service's network.
    present = [(selected[link.pod_uid], link) for link in links if link.pod_uid in selected]
    members = [(pod, link) for pod, link in present if link.is_on(service.network, service.namespace)]

    # A slice has one IP family and one set of ports, and a named port can differ between pods.
    # So group the endpoints by family and by ports (as JSON text, to be a key), and within a group by address.
    groups: defaultdict[tuple[str, str], dict[str, JsonObject]] = defaultdict(dict)
    # Terminating and unready pods come first, so that a pod which has taken over an address overwrites their endpoint.
    # A pod on a dead node goes on reporting the address.
    for pod, link in sorted(members, key=lambda member: (not member[0].terminating, member[0].ready, member[0].name)):
        ports = json.dumps(list(_ports(service, pod)))
        is_serving = pod.ready and not link.is_lost and link.device not in dead_devices(pod.node)
        for address in link.addresses:
            family = f"IPv{address.version}"
            if family in service.families:
                groups[family, ports][str(address)] = _endpoint(service, pod, str(address), is_serving=is_serving)

    slices: dict[str, JsonObject] = {}
    for (family, ports), endpoints in groups.items():
        # The slices of one group share the start of their names, by which a later plan finds them again.
        digest = hashlib.sha256(f"{service.uid} {family} {ports}".encode()).hexdigest()
        prefix = f"{service.name}-{digest[:8]}-"
        for name, addresses in _distribute(prefix, endpoints, existing).items():
            content = {"addressType": family, "ports": json.loads(ports)}
            content["endpoints"] = [endpoints[address] for address in sorted(addresses)]
            slices[name] = read_slice({"metadata": _metadata(service, name), **content})
    return Plan(slices, tuple(_notices(service, present, members)))


def _distribute(
    prefix: str, endpoints: Mapping[str, JsonObject], existing: Mapping[str, JsonObject]
) -> dict[str, list[str]]:
    """Return the addresses of each slice, by the slice's name.

    An address stays in its existing slice, because moving it would hide it from DNS for a moment.
    """
    slice_by_address = {
        endpoint["addresses"][0]: name
        for name, body in sorted(existing.items())
        if name.startswith(prefix)
        for endpoint in body["endpoints"][:MAX_ENDPOINTS]
    }
    slices: defaultdict[str, list[str]] = defaultdict(list)
    for address in endpoints.keys() & slice_by_address.keys():
        slices[slice_by_address[address]].append(address)

    # New addresses go into the first slice that has room.
    names = (f"{prefix}{index}" for index in itertools.count())
    name = next(names)
    for address in sorted(endpoints.keys() - slice_by_address.keys()):
        while len(slices[name]) >= MAX_ENDPOINTS:
            name = next(names)
        slices[name].append(address)
    return slices


def _metadata(service: Service, name: str) -> JsonObject:
    labels = {**service.labels, **MANAGED, SERVICE_LABEL: service.name, "service.kubernetes.io/headless": ""}
    owner = {"apiVersion": "v1", "kind": "Service", "name": service.name, "uid": service.uid, "controller": True}
    return {"name": name, "labels": labels, "ownerReferences": [owner]}


def _ports(service: Service, pod: Pod) -> Iterator[JsonObject]:
    for port in service.ports:
        number = pod.ports.get((port.target, port.protocol)) if isinstance(port.target, str) else port.target
        if number:
            optional = {"appProtocol": port.app_protocol} if port.app_protocol else {}
            yield {"name": port.name, "port": number, "protocol": port.protocol, **optional}


def _endpoint(service: Service, pod: Pod, address: str, *, is_serving: bool) -> JsonObject:
    ready = service.publish_not_ready or (is_serving and not pod.terminating)
    return {
        "addresses": [address],
        "conditions": {"ready": ready, "serving": is_serving, "terminating": pod.terminating},
        **({"hostname": pod.hostname} if pod.hostname else {}),
        "nodeName": pod.node,
        "targetRef": {"kind": "Pod", "namespace": service.namespace, "name": pod.name, "uid": pod.uid},
    }


def _notices(
    service: Service, present: Sequence[tuple[Pod, Link]], members: Sequence[tuple[Pod, Link]]
) -> Iterator[ServiceNotice]:
    """Yield the warnings. ``present`` has all links of the selected pods, ``members`` those on the right network."""
    if not members:
        other_networks = sorted({link.definition or link.device_class for pod, link in present if pod.ready})
        if other_networks:
            # The annotation's value and the list are cut short, to keep the event's message small.
            problem = (
                f"no selected pod has a device of {service.network[:253]!r}; they have {', '.join(other_networks[:5])}"
            )
            yield ServiceNotice("NetworkNotFound", f"{problem}; correct the annotation {NETWORK}")

    # Only one notice for all pods, because a Deployment's pods would otherwise flood the namespace with events.
    if refused := [(pod.name, link.class_title, str(ip)) for pod, link in members for ip in link.refused]:
        name, class_title, address = min(refused)
        yield ServiceNotice(
            "AddressNotPublished",
            f"the static address {address} of pod {name} is not published, because {class_title} neither "
            "sets it nor limits addresses under allowed; use addressFrom, or have that rule added and recreate the pod",
        )
