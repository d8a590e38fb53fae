"""Translates a Network into its AddressPool, ConfigFragment and DeviceClass, without reading a cluster.

The Network ``lan`` yields the pool ``lan``, the class ``lan``, and for each parent a fragment such as
``network.lan.3f2a9c01d4``. Each has the label ``DRIVER_LABEL`` and the annotations
``network.dragoman.dev/network: lan`` and ``dragoman.dev/origin: network lan``. The class also names the Network in a
config entry, which reaches each allocation: see the kit's ``allocated_networks``.
"""

import json
from collections.abc import Collection, Iterator, Sequence
from dataclasses import dataclass
from typing import Final

from dragoman_hookspecs import AllocatedNetwork, Fault, InvalidConfig, JsonObject, Parameters, rules
from dragoman_kit import allocated_networks, entries, generated, parameter_rules, schema
from dragoman_kit.annotations import DRIVER_ANNOTATION, with_record
from dragoman_kit.json_access import text_at
from dragoman_kit.link_names import NUMBER, ONE_LINK_ANNOTATION
from dragoman_kit.networks import HOST_ADDRESS, NETWORK_ANNOTATION
from dragoman_kit.pools.overlap import Footprint
from dragoman_kit.pools.spec import PoolSpec, read_spec
from dragoman_kit.pools.versions import ENTRY_NODES_ANNOTATION
from dragoman_network._translation import (
    _addresses,
    _default_routes,
    _entries,
    _entry_conflicts,
    _links,
    _managers,
    _paths,
)
from dragoman_network._translation._rivals import Assignment, with_nodes
from dragoman_network.spec import MAX_POOL_ROUTES, NetworkSpec

DRIVER_LABEL: Final = "network.dragoman.dev/driver"
"""Marks generated objects. Its value keeps the objects of two releases apart. An annotation repeats it, and so
shows whose an object is that has lost the label."""

_ADDRESS_SOURCES: Final = ("addressFrom", "addresses", "dhcp", "inherit", "routes")
"""The parameters through which a link can get routes that compete with those of ``eth0``."""
_MAX_PARAMETER_BYTES: Final = 10 * 1024
"""Kubernetes' limit for the parameters of a class."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Translation:
    """A valid Network and what it yields."""

    name: str
    spec: NetworkSpec
    links: tuple[_links.Link, ...]
    """One for each parent. Without groups, there is just one."""
    parameters: JsonObject
    """Those of its class."""
    footprint: Footprint | None
    """The addresses of its pool."""
    pool: JsonObject | None
    device_class: JsonObject

    @property
    def entries(self) -> list[str]:
        """The attributes ``entry`` of its devices."""
        return [link.entry for link in self.links]

    @property
    def assignment(self) -> Assignment | None:
        """Its addresses and their wire."""
        return Assignment.of(self.footprint, self.pool) if self.pool else None

    @property
    def objects(self) -> list[JsonObject]:
        """In the order of creation. The class is last, since it allocates only once its devices and addresses exist."""
        return [body for body in (self.pool, *(link.fragment for link in self.links), self.device_class) if body]


def translate(body: JsonObject, driver: str, *, may_share: bool = True, entry_list: str = "") -> Translation:
    """Translate a Network. Raises ``InvalidConfig``, whose paths are those in the Network.

    Without ``may_share``, a VLAN Network gets a device of its own. ``entry_list`` is the one in the descriptor of a
    plugin's manager. Only the fragments depend on it.
    """
    name = text_at(body, "metadata", "name")
    if message := rules.dns_label(name):
        raise InvalidConfig.at("metadata.name", message)
    spec = NetworkSpec.of(body)
    parameters = _parameters(name, spec)
    if faults := [*_name_faults(name, spec), *_size_faults(parameters, spec)] or _parameter_faults(parameters, spec):
        raise InvalidConfig(faults)
    links = _links.build(name, spec, _managers.entry_list(spec, entry_list), may_share=may_share)
    conflicts = dict.fromkeys(fault for link in links for fault in _entry_conflicts.faults(link.spec))
    if faults := [*conflicts, *_default_routes.faults(spec)]:
        raise InvalidConfig(faults)

    offered = {entries.ATTRIBUTE: [link.entry for link in links]}
    least_mtu = [("parentMtu", spec.mtu)] if spec.mtu else []
    # A Network that shares the entry may ask for NICs that this one skips.
    unaddressed = {HOST_ADDRESS: ""} if _entries.skips_addressed_nics(links[0].spec) else {}
    record = allocated_networks.config_entry(AllocatedNetwork(name=name))
    class_spec = {
        "selectors": generated.selectors(offered, unaddressed, driver, at_least=least_mtu),
        "config": [{"opaque": {"driver": driver, "parameters": parameters}}, record],
    }
    pool = _pool(name, spec, links)
    device_class = generated.device_class(name, class_spec)
    if links[0].is_shared and NUMBER not in spec.pod_if_name:
        device_class = generated.annotated(device_class, ONE_LINK_ANNOTATION, "true")
    for manifest in (pool, *(link.fragment for link in links), device_class):
        metadata = manifest["metadata"]
        metadata["labels"] = {DRIVER_LABEL: driver}
        origin = {NETWORK_ANNOTATION: name, generated.ORIGIN_ANNOTATION: f"network {name}", DRIVER_ANNOTATION: driver}
        metadata["annotations"] = metadata.get("annotations", {}) | origin

    return Translation(
        name=name,
        spec=spec,
        links=links,
        parameters=parameters,
        footprint=_footprint(name, spec, pool["spec"]) if spec.has_ranges else None,
        pool=pool if spec.has_ranges else None,
        device_class=device_class,
    )


def translate_as_selected(
    body: JsonObject, driver: str, selected: Collection[str], entry_list: str = ""
) -> Translation:
    """Translate a Network whose class selects these entries, and so may have a device of its own."""
    network = translate(body, driver, entry_list=entry_list)
    if selected and any(map(_entries.has_shared_vlans, set(network.entries).difference(selected))):
        on_own_device = translate(body, driver, may_share=False)
        if set(on_own_device.entries) == set(selected):
            return on_own_device
    return network


def _pool(name: str, spec: NetworkSpec, links: Sequence[_links.Link]) -> JsonObject:
    parents, vlans = (set(column) for column in zip(*(link.wire for link in links), strict=True))
    wire = (min(parents) if len(parents) == 1 else "", min(vlans) if len(vlans) == 1 else 0)
    pool = generated.with_link(generated.address_pool(name, _addresses.pool_spec(spec)), *wire)
    pool = with_nodes(pool, spec.node_selector)
    pool = with_record(pool, _addresses.pool_record(spec))
    if not spec.groups_have_ranges:
        return pool
    nodes = {link.entry: link.nodes and schema.encode(link.nodes) for link in links}
    return generated.annotated(pool, ENTRY_NODES_ANNOTATION, json.dumps(nodes, separators=(",", ":")))


def _footprint(name: str, spec: NetworkSpec, pool_spec: JsonObject) -> Footprint:
    """Check the pool as the address provider will, and return its addresses. Raises ``InvalidConfig``."""
    try:
        footprint = read_spec(pool_spec).footprint(name, of_network=True)
    except InvalidConfig as error:
        raise InvalidConfig(_paths.in_network(spec, "AddressPool", error.faults)) from None
    if empty := list(schema.empty_errors(PoolSpec, dict(spec.address_pool), "spec")):
        raise InvalidConfig(_paths.in_network(spec, "AddressPool", empty))
    return footprint


def _size_faults(parameters: JsonObject, spec: NetworkSpec) -> Iterator[Fault]:
    if _addresses.pool_has_routes(spec) and len(spec.routes) > MAX_POOL_ROUTES:
        limit = f"at most {MAX_POOL_ROUTES} items if an IP family has several subnets, or groups have ranges"
        yield Fault("spec.routes", f"can have {limit}, not {len(spec.routes)}")
    if (size := _json_bytes(parameters)) > _MAX_PARAMETER_BYTES:
        largest = max(parameters, key=lambda key: _json_bytes(parameters[key]))
        limit = f"Kubernetes allows {_MAX_PARAMETER_BYTES} bytes for all parameters of a class, which would have {size}"
        yield Fault(_paths.parameter_path(spec, largest), f"is too long: {limit}")


def _json_bytes(value: object) -> int:
    return len(json.dumps(value, separators=(",", ":")))


def _parameters(name: str, spec: NetworkSpec) -> JsonObject:
    """Return the parameters of the class."""
    short_forms = {
        "podIfName": spec.pod_if_name or name,
        "vlan": None if spec.type == "vlan" and "shared" not in spec.entry else spec.vlan,  # the device is the VLAN
        "addressFrom": {"pool": name} if spec.has_ranges else None,
        "dhcp": spec.dhcp,
        "routes": [route for _, route in _addresses.class_routes(spec)],
        "namespaces": list(spec.namespaces),
        "namespaceSelector": spec.namespace_selector and schema.encode(spec.namespace_selector),
        "locked": ["*"],
        "allowed": dict(spec.allowed),
    }
    parameters: JsonObject = {key: value for key, value in short_forms.items() if value}
    if spec.mtu is not None:
        parameters["mtu"] = spec.mtu
    parameters |= _default_routes.dhcp_parameters(spec) | dict(spec.parameters)
    if _needs_cluster_routes(parameters, spec):
        parameters.setdefault("keepClusterRoutes", True)
    return parameters


def _needs_cluster_routes(parameters: JsonObject, spec: NetworkSpec) -> bool:
    """Return whether the link could take traffic to Services and DNS, which a subnet alone does if nodes are in it."""
    if _default_routes.is_vfio(spec) or parameters.get("vrf"):
        return False
    # With sourceRouting, a default route is only in the link's own table. The parameter would make it the pod's.
    if any(map(_default_routes.is_default, spec.routes)) and _default_routes.is_set(spec, "sourceRouting"):
        return False
    settable = {key.partition(".")[0] for key in spec.allowed}
    return any(parameters.get(key) or key in settable for key in _ADDRESS_SOURCES)


def _name_faults(name: str, spec: NetworkSpec) -> Iterator[Fault]:
    if spec.pod_if_name in ("eth0", "lo"):
        yield Fault("spec.podIfName", f"every pod has {spec.pod_if_name} already; choose another name")
    elif not spec.pod_if_name and (name in ("eth0", "lo") or rules.interface_name(name)):
        too_long = len(name) > rules.INTERFACE_NAME_BYTES
        why = f"has more than {rules.INTERFACE_NAME_BYTES} characters" if too_long else "cannot name a pod's interface"
        yield Fault("spec.podIfName", f"is required, because the Network's name {why}")


def _parameter_faults(parameters: JsonObject, spec: NetworkSpec) -> list[Fault]:
    """Check the parameters that all managers share. A node or ``config check`` knows those of its manager."""
    common = {key: value for key, value in parameters.items() if key in schema.keys(Parameters)}
    try:
        faults = parameter_rules.check_parameters(schema.decode(Parameters, common))
    except InvalidConfig as error:
        faults = list(error.faults)

    return [Fault(_paths.parameter_path(spec, fault.path), fault.message) for fault in faults]
