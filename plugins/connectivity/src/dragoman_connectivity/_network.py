"""Finds the Network, DeviceClass or Multus definition that ``dragoman connectivity`` is to test, with its AddressPool.

It refuses a network that the *probes*, the test pods, cannot test, such as one that gives every pod the same address.
"""

import contextlib
import ipaddress
import shlex
from collections.abc import Sequence
from dataclasses import dataclass, field, replace
from typing import Final

import msgspec

from dragoman_connectivity import _definition
from dragoman_connectivity._api import MissingRight, Resource
from dragoman_connectivity._reference import Kind, parse
from dragoman_connectivity._words import listed
from dragoman_hookspecs import Cluster, DragomanError, JsonObject, merge_parameters
from dragoman_kit.commands.kinds import ADDRESS_POOLS, DEVICE_CLASSES, NAMESPACES, NETWORK_DEFINITIONS, NETWORKS
from dragoman_kit.generated import annotation
from dragoman_kit.json_access import object_at, objects_at, text_at
from dragoman_kit.namespace_access import NamespaceAccess
from dragoman_kit.networks import NETWORK_ANNOTATION
from dragoman_kit.wording import similar_names

_USE_A_RANGE: Final = "test a copy of it that takes addresses from a range"


class Range(msgspec.Struct, frozen=True):
    """A range of an AddressPool."""

    cidr: str
    start: str = ""
    end: str = ""
    gateway: str = ""
    exclude: tuple[str, ...] = ()


@dataclass(frozen=True, slots=True, kw_only=True)
class Pool:
    """The AddressPool of a network."""

    name: str
    families: int = 1
    """How many IP families it has."""
    free: int | None = None
    """How many addresses are free; None if that is not known."""
    ranges: tuple[Range, ...] = ()
    reserved: tuple[str, ...] = ()
    """The gateways of its routes, and the addresses that its status lists as reserved."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Network:
    """The network under test."""

    name: str
    """The name of a Network or class, or ``namespace/name`` of a definition."""
    device_class: str
    """For a definition, the class that was generated from it."""
    is_network: bool = False
    """Whether the class is generated from a Network."""
    selectors: Sequence[str] = ()
    parameters: JsonObject = field(default_factory=dict)
    pool: Pool | None = None
    node_label: tuple[str, str] | None = None
    """The label that a definition requires of its nodes."""
    status: str = ""
    """A definition's status, with its warnings, or why a Network is not ready."""
    gateways: tuple[str, ...] = ()
    """The gateways of its pool's ranges, which are tested even if no route uses them."""

    @property
    def mtu(self) -> int:
        """The MTU that it sets, or 0."""
        text = str(self.parameters.get("mtu"))
        return int(text) if text.isdecimal() else 0

    @property
    def is_definition(self) -> bool:
        """Whether pods ask for it with Multus's annotation."""
        return "/" in self.name


class NoStatus(DragomanError):
    """The controller has not answered for a definition or a Network, which may be new."""


def unambiguous(cluster: Cluster, text: str) -> str:
    """Return the user's argument, with a kind in front if ``network/NAME`` is a definition in namespace ``network``."""
    kind, _, name = parse(text)
    if kind is Kind.NETWORK:
        with contextlib.suppress(MissingRight):
            if Resource(cluster, NETWORK_DEFINITIONS, text.partition("/")[0]).get(name):
                return f"nad/{text}"
    return text


def find(cluster: Cluster, text: str, namespace: str, driver: str) -> Network:
    """Look for a definition, a Network and a class. Raises ``DragomanError``, also if the network cannot be tested."""
    kind, prefix, name = parse(text)
    classes = Resource(cluster, DEVICE_CLASSES)
    definitions = Resource(cluster, NETWORK_DEFINITIONS, prefix or namespace)
    networks = Resource(cluster, NETWORKS)

    searched = []
    if kind in (None, Kind.DEFINITION):
        if body := definitions.get(name):
            return _of_definition(cluster, _definition.read(body), driver)
        searched.append(definitions)
    if kind is Kind.DEFINITION:
        raise _unknown(name, searched)

    device_class = classes.get(name)
    is_written = device_class is not None and not annotation(device_class, NETWORK_ANNOTATION)
    if kind is Kind.NETWORK or not is_written:
        with contextlib.suppress(MissingRight):  # the class is enough for the test
            body = networks.get(name)
            if body:
                return _of_network(cluster, body, None if is_written else device_class, namespace, driver)
    if device_class and not (is_written and kind is Kind.NETWORK):
        return _of_class(cluster, name, device_class, driver)
    raise _unknown(name, [networks] if kind is Kind.NETWORK else [*searched, networks, classes])


def _of_network(
    cluster: Cluster, body: JsonObject, device_class: JsonObject | None, namespace: str, driver: str
) -> Network:
    name = body["metadata"]["name"]
    ready = next((each for each in objects_at(body, "status", "conditions") if each.get("type") == "Ready"), {})
    reason, message = text_at(ready, "reason"), text_at(ready, "message")
    if not device_class and not reason:
        raise NoStatus(f"no controller serves network {name}: check the chart value plugins.network.enabled")
    if not device_class and reason == "Progressing":
        raise NoStatus(f"network {name} is not ready: {message}")
    if not device_class or reason in ("NotOffered", "AddressesRefused"):
        raise DragomanError(f"network {name} is not ready: {message}")

    network = _of_class(cluster, name, device_class, driver)
    access = NamespaceAccess.of(network.parameters)
    if access and _is_refused(cluster, access, namespace):
        advice = f"its namespaces are: {access}"
        if access.names:
            advice = f"test it with {shlex.join(['-n', access.names[0]])}"
        elif access.selector:
            advice += "; name one with -n"
        raise DragomanError(f"network {name} is not for namespace {namespace}; {advice}")
    return replace(network, status=message)


def _is_refused(cluster: Cluster, access: NamespaceAccess, namespace: str) -> bool:
    body = None
    if access.needs_labels(namespace):
        try:
            body = Resource(cluster, NAMESPACES).get(namespace)
        except MissingRight:
            return False  # The nodes decide, and the probes show their verdict.
    return not access.admits(namespace, object_at(body, "metadata", "labels"))


def _of_definition(cluster: Cluster, definition: _definition.Definition, driver: str) -> Network:
    device_class = Resource(cluster, DEVICE_CLASSES).get(_definition.class_name(definition.name))
    unserved = f"Dragoman does not serve the definition {definition.name}"
    has_status = bool(str(definition.status))
    if not device_class and not has_status:
        raise NoStatus(f"{unserved}: add its namespace to the chart's multus.namespaces, and run the controller")
    if not device_class or definition.is_refused:
        raise DragomanError(f"{unserved}: {definition.status}")

    network = _of_class(cluster, definition.name, device_class, driver)
    if definition.is_static:
        raise DragomanError(f"{definition.name} has static addresses, so none is free for the probes; {_USE_A_RANGE}")

    # The IPAM type host-local assumes a gateway even if the definition names none. Such a gateway may not exist, so it
    # is tested only if one of the pod's routes uses it.
    gateways = network.gateways if definition.names_gateway else ()
    return replace(network, gateways=gateways, node_label=definition.node_label, status=str(definition.status))


def _of_class(cluster: Cluster, name: str, device_class: JsonObject, driver: str) -> Network:
    spec = device_class.get("spec") or {}
    configs = [config.get("opaque") or {} for config in spec.get("config") or ()]
    parameters = merge_parameters(
        config.get("parameters") or {} for config in configs if config.get("driver") == driver
    )
    _refuse_untestable(name, parameters)

    pool = _pool(cluster, (parameters.get("addressFrom") or {}).get("pool"))
    return Network(
        name=name,
        device_class=device_class["metadata"]["name"],
        is_network=bool(annotation(device_class, NETWORK_ANNOTATION)),
        selectors=[selector["cel"]["expression"] for selector in spec.get("selectors") or () if selector.get("cel")],
        parameters=parameters,
        pool=pool,
        gateways=tuple(span.gateway for span in pool.ranges if span.gateway) if pool else (),
    )


def _unknown(name: str, resources: Sequence[Resource]) -> DragomanError:
    """Return the error for a network that does not exist. It suggests a similar name, or another namespace."""
    names: list[str] = []
    for resource in resources:
        with contextlib.suppress(MissingRight):
            names += (body["metadata"]["name"] for body in resource.list())
    kinds = (f"{resource.kind.kind} {'/'.join(filter(None, (resource.namespace, name)))}" for resource in resources)

    # Classes named "multus." are generated from definitions, so they are not suggested.
    similar = similar_names(name, [other for other in names if not other.startswith("multus.")], cutoff=0.6)
    has_searched_definitions = bool(resources[0].namespace)  # They come first, and classes have no namespace.
    if has_searched_definitions:
        with contextlib.suppress(MissingRight):
            namesakes = Resource(resources[0].cluster, NETWORK_DEFINITIONS).list(fields={"metadata.name": name})
            similar = [f"{body['metadata']['namespace']}/{name}" for body in namesakes] or similar
    return DragomanError(f"there is no {' and no '.join(kinds)}" + (f"; did you mean {similar[0]}?" if similar else ""))


def _refuse_untestable(name: str, parameters: JsonObject) -> None:
    fixed = list(parameters.get("addresses") or ())
    if mac := parameters.get("mac"):
        fixed.append(mac)
    if fixed:
        raise DragomanError(
            f"{name} gives every pod {listed(fixed)}, so probes would disturb each other and your pods; {_USE_A_RANGE}"
        )
    if str(parameters.get("driver", "")).startswith("vfio"):
        raise DragomanError(f"{name} binds its devices to vfio, so a pod has no link to test; test a copy without that")


def _pool(cluster: Cluster, name: str | None) -> Pool | None:
    if not name:
        return None
    if (body := Resource(cluster, ADDRESS_POOLS).get(name)) is None:
        raise DragomanError(f"the network takes its addresses from the AddressPool {name}, which does not exist")
    return read_pool(body)


def read_pool(body: JsonObject) -> Pool:
    """Read an AddressPool."""
    spec, status = body.get("spec") or {}, body.get("status") or {}
    routers = [_canonical(route["gateway"]) for route in spec.get("routes") or () if route.get("gateway")]
    ranges = msgspec.convert(spec.get("ranges") or (), tuple[Range, ...])
    fixed = tuple(text for item in spec.get("fixed") or () for text in item["addresses"])  # No probe gets those.
    return Pool(
        name=body["metadata"]["name"],
        families=len({":" in span.cidr for span in ranges}),  # only an IPv6 subnet has colons
        free=status.get("free"),
        ranges=tuple(
            msgspec.structs.replace(span, gateway=_canonical(span.gateway), exclude=span.exclude + fixed)
            for span in ranges
        ),
        reserved=(*routers, *(status.get("reserved") or ())),
    )


def _canonical(address: str) -> str:
    try:
        return str(ipaddress.ip_address(address.strip()))
    except ValueError:
        return ""
