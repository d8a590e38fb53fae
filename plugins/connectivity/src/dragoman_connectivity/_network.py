"""Finds the network that the user named, and the nodes that offer it."""

from __future__ import annotations

import contextlib
import difflib
import ipaddress
import re
from collections.abc import Collection, Iterator, Mapping, Sequence
from dataclasses import dataclass, field
from typing import Final

from dragoman_allocator.cel import Environment
from dragoman_allocator.decode import decode_list
from dragoman_allocator.errors import AllocatorError
from dragoman_allocator.objects import Device, ResourceSlice
from dragoman_connectivity._api import MissingRight, Resource
from dragoman_connectivity._model import natural
from dragoman_connectivity._reference import Kind, parse
from dragoman_connectivity._words import listed
from dragoman_hookspecs import Cluster, DragomanError, JsonObject

_DEFINITIONS: Final = "network-attachment-definitions"
_STATUS: Final = "multus.dragoman.dev/status"
_NODE_SELECTOR: Final = "k8s.v1.cni.cncf.io/nodeSelector"


@dataclass(frozen=True, slots=True, kw_only=True)
class Pool:
    """The AddressPool of a network. ``free`` is None if it is not known."""

    name: str
    families: int = 1
    free: int | None = None
    gateways: tuple[str, ...] = ()


@dataclass(frozen=True, slots=True, kw_only=True)
class Network:
    """``name`` is ``namespace/name`` for a definition, whose ``device_class`` is the generated one.

    ``node_label`` is the label that a definition requires of its nodes, and ``warnings`` the rest of its status.
    """

    name: str
    device_class: str
    selectors: Sequence[str] = ()
    parameters: JsonObject = field(default_factory=dict)
    pool: Pool | None = None
    node_label: tuple[str, str] | None = None
    warnings: str = ""

    @property
    def is_definition(self) -> bool:
        """Whether pods ask for it with Multus's annotation."""
        return "/" in self.name


@dataclass(frozen=True, slots=True, kw_only=True)
class Offer:
    """A node's devices of the network by name, and why it cannot run a probe, if that is known beforehand."""

    devices: Mapping[str, Device]
    problem: str = ""


class NoStatus(DragomanError):
    """The controller has not answered for a definition, which may be new."""


def find(cluster: Cluster, text: str, namespace: str, driver: str) -> Network:
    """Look for a definition, then for a class. Raises ``DragomanError``, also if the network cannot be tested."""
    kind, prefix, name = parse(text)
    classes, definitions = Resource(cluster, "deviceclasses"), Resource(cluster, _DEFINITIONS, prefix or namespace)
    definition = None
    if kind is not Kind.CLASS and definitions.is_served():
        definition = definitions.get(name)
    title = f"{definitions.namespace}/{name}" if definition else name
    annotations = (definition or {}).get("metadata", {}).get("annotations") or {}
    class_name = f"multus.{definitions.namespace}.{name}" if definition else name
    found = classes.get(class_name) if definition or kind is not Kind.DEFINITION else None
    if definition and not (found and annotations.get(_STATUS, "Ready").startswith("Ready")):
        why = annotations.get(_STATUS) or "add its namespace to the chart's multus.namespaces, and run the controller"
        error = DragomanError if _STATUS in annotations else NoStatus
        raise error(f"Dragoman does not serve the definition {title}: {why}")
    if not found:
        raise _unknown(name, [classes] if kind is Kind.CLASS else [definitions] if kind else [definitions, classes])
    spec = found.get("spec") or {}
    parameters: JsonObject = {}
    for opaque in (each.get("opaque") or {} for each in spec.get("config") or ()):
        parameters |= opaque.get("parameters") or {} if opaque.get("driver") == driver else {}
    config = str(((definition or {}).get("spec") or {}).get("config", "")).lower()
    _refuse_untestable(title, parameters, config)
    # host-local has a gateway even if the definition names none. Then it matters only if a route uses it.
    has_gateway = not definition or '"gateway"' in config
    key, _, value = annotations.get(_NODE_SELECTOR, "").partition("=")
    return Network(
        name=title,
        device_class=class_name,
        selectors=[each["cel"]["expression"] for each in spec.get("selectors") or () if each.get("cel")],
        parameters=parameters,
        pool=_pool(cluster, (parameters.get("addressFrom") or {}).get("pool"), with_gateways=has_gateway),
        node_label=(key.strip(), value.strip()) if key else None,
        warnings=annotations.get(_STATUS, "").partition("; ")[2],
    )


def _unknown(name: str, resources: Sequence[Resource]) -> DragomanError:
    names: list[str] = []
    for resource in resources:
        with contextlib.suppress(MissingRight):
            names += (each["metadata"]["name"] for each in resource.list())
    kinds = (
        f"NetworkAttachmentDefinition {each.namespace}/{name}" if each.namespace else f"DeviceClass {name}"
        for each in resources
    )
    close = difflib.get_close_matches(name, [each for each in names if not each.startswith("multus.")], n=1)
    if resources[0].namespace:
        with contextlib.suppress(MissingRight):
            namesakes = Resource(resources[0].cluster, _DEFINITIONS).list(fields={"metadata.name": name})
            close = [f"{each['metadata']['namespace']}/{name}" for each in namesakes] or close
    return DragomanError(f"there is no {' and no '.join(kinds)}" + (f"; did you mean {close[0]}?" if close else ""))


def _refuse_untestable(name: str, parameters: JsonObject, cni_config: str) -> None:
    fixed = [*(parameters.get("addresses") or ()), *filter(None, [parameters.get("mac")])]
    if fixed:
        raise DragomanError(
            f"{name} gives every pod {listed(fixed)}, so probes would disturb each other and your pods; "
            "test a copy of it that takes addresses from a range"
        )
    if re.search(r'"type"\s*:\s*"static"', cni_config):
        raise DragomanError(
            f"{name} has static addresses, so none is free for the probes; "
            "test a copy of it that takes addresses from a range"
        )
    if str(parameters.get("driver", "")).startswith("vfio"):
        raise DragomanError(f"{name} binds its devices to vfio, so a pod has no link to test; test a copy without that")


def _pool(cluster: Cluster, name: str | None, *, with_gateways: bool) -> Pool | None:
    if not name:
        return None
    if (found := Resource(cluster, "addresspools").get(name)) is None:
        raise DragomanError(f"the network takes its addresses from the AddressPool {name}, which does not exist")
    ranges, gateways = (found.get("spec") or {}).get("ranges") or (), []
    for each in ranges if with_gateways else ():
        with contextlib.suppress(ValueError):
            gateways.append(str(ipaddress.ip_address(str(each.get("gateway")).strip())))
    return Pool(
        name=name,
        families=len({":" in str(each.get("cidr")) for each in ranges}),
        free=(found.get("status") or {}).get("free"),
        gateways=tuple(gateways),
    )


def offers(cluster: Cluster, network: Network, driver: str, only: Collection[str]) -> dict[str, Offer]:
    """Return the nodes that offer the network, or those in ``only``. Raises ``DragomanError`` if there is none."""
    devices: dict[str, dict[str, Device]] = {}
    for node, device in _matching(cluster, network, driver):
        devices.setdefault(node, {})[device.name] = device
    found = {}
    for body in Resource(cluster, "nodes").list():
        name, labels = body["metadata"]["name"], body["metadata"].get("labels") or {}
        if name in devices and (network.node_label is None or network.node_label in labels.items()):
            found[name] = Offer(devices=devices[name], problem=_problem(body, devices[name].values(), driver))
    if not found:
        why = network.warnings or "'dragoman status --cluster' shows why devices are missing"
        if devices and network.node_label:
            why = f"no node with its devices has the label {'='.join(network.node_label)}"
        raise DragomanError(f"no node offers {network.name}: {why}")
    names = sorted(found, key=natural)
    if others := [each for each in only if each not in found]:
        raise DragomanError(f"{network.name} is not offered by {listed(others)}, but by {listed(names)}")
    return {name: found[name] for name in names if not only or name in only}


def _matching(cluster: Cluster, network: Network, driver: str) -> Iterator[tuple[str, Device]]:
    slices = Resource(cluster, "resourceslices").list(fields={"spec.driver": driver})
    try:
        programs = list(map(Environment().compile, network.selectors))
        for spec in (each.spec for each in decode_list(ResourceSlice, list(slices))):
            for device in spec.devices or ():
                if spec.node_name and all(each.evaluate(driver, device) for each in programs):
                    yield spec.node_name, device
    except AllocatorError as error:
        raise DragomanError(f"a selector of {network.name} fails, so no pod can use it: {error}") from error


def _problem(node: JsonObject, devices: Collection[Device], driver: str) -> str:
    conditions = (node.get("status") or {}).get("conditions") or ()
    if any(each["type"] == "Ready" and each["status"] != "True" for each in conditions):
        return "the node is not ready"
    if all(any(taint.key == f"{driver}/unhealthy" for taint in each.taints or ()) for each in devices):
        parents = listed(filter(None, map(parent, devices)))
        return f"its devices{parents and ' on '}{parents} are unhealthy; 'dragoman status --cluster' shows why"
    return ""


def parent(device: Device) -> str:
    """Return the node's link that carries a device's traffic, or ""."""
    attributes = device.attributes or {}
    return next((attributes[key].string or "" for key in ("parentIfName", "pfName", "ifName") if key in attributes), "")


def manager(device: Device) -> str:
    """Return the type of the manager that offers a device."""
    attribute = (device.attributes or {}).get("deviceManager")
    return attribute.string or "" if attribute else ""


def lacks_uplink(device: Device) -> bool:
    """Whether the device is of a bridge that has no port out of its node."""
    attribute = (device.attributes or {}).get("hasUplink")
    return attribute is not None and attribute.bool_ is False


def vlan(network: Network, device: Device | None) -> int:
    """Return the VLAN of a device of the network, or 0."""
    attribute = (device.attributes or {}).get("vlan") if device else None
    text = str(network.parameters.get("vlan") or (attribute and attribute.int_))
    return int(text) if text.isdecimal() else 0
