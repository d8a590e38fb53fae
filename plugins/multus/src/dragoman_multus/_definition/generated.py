"""Builds the manifests for a ``Network``, which is a translated Multus definition.

The DeviceClass selects the device and holds the parameters, the ConfigFragment makes nodes offer the device, and the
AddressPool has the addresses. A network with a node selector also gets a class for its *node tag*: a placeholder device
that only the selected nodes offer, so that a pod which claims it runs on one of them (``_node_tags``).
"""

from ipaddress import ip_network

from dragoman_hookspecs import JsonObject
from dragoman_kit import generated
from dragoman_kit.generated import config_fragment, label
from dragoman_kit.json_access import list_at, text_at
from dragoman_multus import _node_tags
from dragoman_multus._definition import addressing, nv_ipam, sysctls
from dragoman_multus._definition.names import class_name, pool_name, resource_attributes, tag_class_name, tag_name
from dragoman_multus._definition.network import Network, Range

PARAMETER_OF_KEY = {"mac": "mac", "bandwidth": "rateLimit", "infiniband-guid": "guid"}
"""The parameter that stands for a key of a pod's annotation."""


def objects(network: Network, driver: str) -> list[JsonObject]:
    """Return all objects of a network."""
    manifests = (fragment(network), pool(network), device_class(network, driver), tag_class(network, driver))
    return [manifest for manifest in manifests if manifest]


def fragment(network: Network) -> JsonObject | None:
    """Return the ConfigFragment that makes nodes offer the network's device and node tag, or None if it needs none.

    A device of an extended resource has no settings here, because the resource's own fragment offers it.
    """
    managers = network.link.settings
    nodes = {}
    if node_label := network.node_label:
        managers = managers | {_node_tags.TYPE: {"tags": [{"name": tag_name(node_label)}]}}
        nodes = {"matchLabels": {node_label.key: node_label.value}}
    return config_fragment(class_name(network.name), {"deviceManagerConfigs": managers}, nodes) if managers else None


def device_class(network: Network, driver: str) -> JsonObject:
    """Return the DeviceClass of the network's link."""
    link = network.link
    required, optional = resource_attributes(link.resource_name) if link.resource_name else (link.attributes, {})
    spec = {
        "selectors": generated.selectors(required, optional, driver),
        "config": [{"opaque": {"driver": driver, "parameters": class_config(network)}}],
    }
    return generated.device_class(class_name(network.name), spec)


def tag_class(network: Network, driver: str) -> JsonObject | None:
    """Return the DeviceClass of the node tag, for a network with a node selector."""
    if not network.node_label:
        return None
    return class_of_tag(tag_class_name(network.name), tag_name(network.node_label), driver)


def class_of_tag(name: str, tag: str, driver: str) -> JsonObject:
    """Return a DeviceClass that selects one node tag."""
    attributes = {"deviceManager": _node_tags.TYPE, "entry": tag}
    return generated.device_class(name, {"selectors": generated.selectors(attributes, {}, driver)})


def class_config(network: Network) -> JsonObject:
    """Return the parameters of the class, with ``locked`` and ``allowed``, which limit what a claim may set."""
    return class_parameters(network) | {"locked": ["*"], "allowed": _allowed(network)}


def class_parameters(network: Network) -> JsonObject:
    """Return the parameters of the class, without ``locked`` and ``allowed``."""
    source: JsonObject = {}
    if network.ipam.pools:
        source = {"addressFrom": {"cni": nv_ipam.source(network.ipam)}}
    elif network.ipam.ranges:
        source = {"addressFrom": {"pool": pool_name(network.name)}}
    return network.parameters | source | addressing.parameters(network)


def _allowed(network: Network) -> JsonObject:
    """Return the parameters that a claim may set although the class locks all: those that Multus lets a pod choose.

    Each key is a parameter. Its value restricts that parameter, and is ``{}`` if anything goes. ``routes`` is always
    allowed, because ``default-route`` in a pod's annotation changes the routes.
    """
    allowed: JsonObject = {"podIfName": {}, "routes": {}}
    if network.link.members:  # a bond
        allowed["members"] = {}

    # ``accepts`` has the optional keys of a pod's annotation that the definition's CNI plugins act on.
    allowed |= {parameter: {} for key, parameter in PARAMETER_OF_KEY.items() if key in network.accepts}
    if "ipam-claim-reference" in network.accepts:
        allowed["ipamClaim.name"] = {}
    # A pod may get its default route over such a link, and must then be able to keep Services on eth0.
    if network.keeps_cluster_routes or network.has_own_table or network.has_leased_default:
        allowed["keepClusterRoutes"] = {}

    # The annotation's ``ips`` either choose among the IPAM plugin's addresses, or are static addresses.
    ipam = network.ipam
    if ipam.takes_requests:
        allowed["requestedAddresses"] = {}
    elif ipam.plugin in ("static", "whereabouts"):
        allowed["addresses"] = {} if ipam.addresses or ipam.ranges else {"required": True}
        if network.source_routing and network.source_routing.table:
            allowed["rules"] = {}  # each address needs a rule that leads to that table

    # A pod with another link in the same subnet needs routing rules that lead to the main table.
    lists_subnets = bool(ipam.plugin) and not ipam.is_external
    if lists_subnets and network.uses_main_table and "rules" not in allowed:
        allowed |= {"rules.source": {}, "rules.destination": {}, "rules.table": {"values": [addressing.MAIN_TABLE]}}
    return allowed | {name: {} for name in sysctls.allowed(network)}


def selected_values(body: JsonObject) -> frozenset[str]:
    """Return the string literals in the selectors of a generated class.

    They identify the selected devices: every release of Dragoman writes the same strings for the same devices.
    """
    expressions = (text_at(selector, "cel", "expression") for selector in list_at(body, "spec", "selectors"))
    # Of the pieces between double quotes, every second one is a string literal.
    return frozenset(text for expression in expressions for text in expression.split('"')[1::2] if text)


def pool(network: Network) -> JsonObject | None:
    """Return the AddressPool of a network with host-local or whereabouts addresses."""
    ipam = network.ipam
    if not ipam.ranges:
        return None

    # Definitions may repeat or overlap a range, as copies of one network in several namespaces do.
    spec: JsonObject = {"ranges": [_range(span, network) for span in ipam.ranges], "allowOverlap": True}
    if ipam.space:
        spec["network"] = label(ipam.space, ipam.plugin, shown=1)
    if ipam.plugin == "whereabouts":
        spec["whereabouts"] = {"networkName": ipam.space} if ipam.space else {}
    if routes := addressing.pool_routes(network):
        spec["routes"] = routes
    return generated.address_pool(pool_name(network.name), spec)


def _range(span: Range, network: Network) -> JsonObject:
    """Return a range of the AddressPool, which excludes the network's routers and static addresses."""
    subnet = span.subnet
    gateway = span.gateway if span.gateway and span.gateway in subnet else None
    in_use = (*addressing.routers(network), *(static.address.ip for static in network.ipam.addresses))
    exclude = [block for block in span.exclude if block.version == subnet.version and block.overlaps(subnet)]
    exclude += [ip_network(address) for address in in_use if address in subnet and address != gateway]

    fields = {"cidr": subnet, "start": span.start, "end": span.end, "gateway": gateway}
    pool_range: JsonObject = {key: str(value) for key, value in fields.items() if value is not None}
    if exclude:
        pool_range["exclude"] = [str(block) for block in dict.fromkeys(exclude)]
    return pool_range
