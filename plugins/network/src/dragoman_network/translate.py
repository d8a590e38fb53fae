"""Translates a Network into its AddressPool, ConfigFragment and DeviceClass, without reading a cluster.

The Network ``lan`` yields the pool ``lan``, the class ``lan``, and a fragment such as ``network.lan.3f2a9c01d4``.
Each has the label ``DRIVER_LABEL`` and the annotations ``network.dragoman.dev/network: lan`` and
``dragoman.dev/origin: network lan``.
"""

import json
from collections.abc import Iterator
from dataclasses import dataclass
from typing import Final

from dragoman_hookspecs import Fault, InvalidConfig, JsonObject, Parameters, rules, values
from dragoman_kit import entries, generated, parameter_rules, schema
from dragoman_kit.json_access import text_at
from dragoman_kit.networks import NETWORK_ANNOTATION, network_fragment_name
from dragoman_network import _addresses, _entries
from dragoman_network.spec import NetworkSpec

DRIVER_LABEL: Final = "network.dragoman.dev/driver"
"""Marks generated objects. Its value keeps the objects of two releases apart."""
KEPT_ANNOTATION: Final = "network.dragoman.dev/kept-for-claims-until"
"""On an outdated object: the creation time of the newest claim that may use it."""

_ADDRESS_SOURCES: Final = ("addressFrom", "addresses", "dhcp", "inherit", "routes")
"""The parameters through which a link can get routes that compete with those of ``eth0``."""
_SHORT_FORMS: Final = ("vlan", "mtu", "dhcp", "routes", "podIfName", "namespaces", "allowed")
"""The parameters whose errors have the same path in the Network's ``spec``."""
_LAST_GENERATION: Final = 10**12 - 1


@dataclass(frozen=True, slots=True, kw_only=True)
class Translation:
    """A valid Network and what it yields."""

    name: str
    spec: NetworkSpec
    entry: str
    """The attribute ``entry`` of its devices."""
    is_shared: bool
    """Whether many claims share one of its devices."""
    objects: tuple[JsonObject, ...]
    """In the order of creation. The class is last, since it allocates only once its devices and addresses exist."""


def translate(body: JsonObject, driver: str) -> Translation:
    """Translate a Network. Raises ``InvalidConfig``, whose paths are those in the Network."""
    name = text_at(body, "metadata", "name")
    if message := rules.dns_label(name):
        raise InvalidConfig.at("metadata.name", message)
    spec = schema.decode(NetworkSpec, body.get("spec") or {}, "spec")
    parameters = _parameters(name, spec)
    if faults := [*_name_faults(name, spec)] or _parameter_faults(parameters, spec):
        raise InvalidConfig(faults)

    entry = _entries.build(name, spec)
    least_mtu = [("parentMtu", spec.mtu)] if spec.mtu else []
    class_spec = {
        "selectors": generated.selectors({entries.ATTRIBUTE: entry.name}, {}, driver, at_least=least_mtu),
        "config": [{"opaque": {"driver": driver, "parameters": parameters}}],
    }
    pools = [generated.address_pool(name, _addresses.pool_spec(spec))] if spec.ranges else []
    objects = (*pools, _fragment(body["metadata"], spec, entry), generated.device_class(name, class_spec))

    for manifest in objects:
        metadata = manifest["metadata"]
        metadata["labels"] = {DRIVER_LABEL: driver}
        origin = {NETWORK_ANNOTATION: name, generated.ORIGIN_ANNOTATION: f"network {name}"}
        metadata["annotations"] = metadata.get("annotations", {}) | origin
    return Translation(name=name, spec=spec, entry=entry.name, is_shared=entry.is_shared, objects=objects)


def _fragment(metadata: JsonObject, spec: NetworkSpec, entry: _entries.Entry) -> JsonObject:
    """Return the fragment. Running pods need their devices after a reboot, so a changed one has another name."""
    nodes = schema.encode(spec.node_selector) if spec.node_selector else None
    fragment = generated.config_fragment("", {"deviceManagerConfigs": entry.settings}, nodes)
    revision = generated.label(json.dumps(fragment["spec"], sort_keys=True), shown=0)
    fragment["metadata"]["name"] = network_fragment_name(metadata["name"], revision)
    if not (created := metadata.get("creationTimestamp")):
        return fragment

    # Of two Networks that exclude each other, nodes offer the older one, however recently it was edited.
    precedence = f"{created} {metadata['name']}"
    if spec.type in _entries.HARDWARE:
        # Among one Network's fragments the newest comes first, or the one kept for running pods would hold all VFs.
        precedence += f" {_LAST_GENERATION - metadata.get('generation', 0)}"
    return generated.annotated(fragment, generated.PRECEDENCE_ANNOTATION, precedence)


def _parameters(name: str, spec: NetworkSpec) -> JsonObject:
    """Return the parameters of the class."""
    short_forms = {
        "podIfName": spec.pod_if_name or name,
        "vlan": None if spec.type == "vlan" and "shared" not in spec.entry else spec.vlan,  # the device is the VLAN
        "addressFrom": {"pool": name} if spec.ranges else None,
        "dhcp": spec.dhcp,
        "routes": [route for _, route in _addresses.class_routes(spec)],
        "namespaces": list(spec.namespaces),
        "locked": ["*"],
        "allowed": dict(spec.allowed),
    }
    parameters: JsonObject = {key: value for key, value in short_forms.items() if value}
    if spec.mtu is not None:
        parameters["mtu"] = spec.mtu
    parameters |= spec.parameters
    if _needs_cluster_routes(parameters, spec):
        parameters.setdefault("keepClusterRoutes", True)
    return parameters


def _needs_cluster_routes(parameters: JsonObject, spec: NetworkSpec) -> bool:
    """Return whether the link could take traffic to Services and DNS, which a subnet alone does if nodes are in it."""
    is_vfio = "vfio-pci" in (parameters.get("driver"), spec.entry.get("driver"))
    if is_vfio or parameters.get("vrf"):
        return False
    # With sourceRouting, a default route is only in the link's own table. The parameter would make it the pod's.
    has_default = any(route.destination in ("default", "0.0.0.0/0", "::/0") for route in spec.routes)
    if has_default and values.BOOLEAN.normalise(parameters.get("sourceRouting")) is True:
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

    return [Fault(parameter_path(spec, fault.path), fault.message) for fault in faults]


def parameter_path(spec: NetworkSpec, path: str) -> str:
    """Return the path in the Network from which a parameter of its class comes."""
    # One route of the Network can become two in the class.
    routes = {
        f"routes[{made}]": f"routes[{written}]" for made, (written, _) in enumerate(_addresses.class_routes(spec))
    }
    key, dot, rest = path.partition(".")
    if key == "addressFrom" and spec.ranges:
        return "spec.ranges"
    if key == "locked":
        return "spec.allowed"
    where = routes.get(key) or (key if key.partition("[")[0] in _SHORT_FORMS else f"parameters.{key}")
    return f"spec.{where}{dot}{rest}" if key else "spec"
