"""Checks the common parameters, such as ``mtu`` and ``routes``, as far as that is possible without a node.

The agent runs these checks when it prepares a claim, and ``dragoman config check`` runs them on files. Each value is
checked by itself first, and only valid values are checked against each other.

A check of one value, here and in ``dragoman_hookspecs.rules``, returns an error message, or None if the value is
valid. A ``Fault`` is such a message with the path of its parameter.
"""

import dataclasses
import json
import re
from collections.abc import Callable, Iterable, Iterator
from ipaddress import ip_address, ip_interface, ip_network

from dragoman_hookspecs import rules, values
from dragoman_hookspecs.allocations import INHERITED, SCOPES, Parameters, Route
from dragoman_hookspecs.errors import Fault, UnreachableGateway
from dragoman_hookspecs.interface import Ethtool, RateLimit
from dragoman_hookspecs.naming import json_key
from dragoman_kit.sysctl_rules import check_pod_sysctl, check_sysctl

__all__ = [
    "MAX_ADDRESSES",
    "MAX_ENTRIES",
    "MAX_RATE",
    "MIN_RATE",
    "check_parameters",
    "check_values",
    "ignores_advertised_default",
]

type _Findings = Iterator[tuple[str, str | None]]
"""Pairs of a parameter's path and its error message, which is None if the value passed."""

MAX_ADDRESSES = 16
"""Addresses of one link: the limit of ``networkData.ips`` in a claim's status."""

MAX_ENTRIES = 1024
"""Length of each list among the parameters."""

MIN_RATE, MAX_RATE = 8000, 10**15
"""Bits per second of ``rateLimit``. A smaller number was probably meant as Mbit/s."""

_U32 = 0xFFFFFFFF
_MAX_OFFLOAD_BYTES = 8 * 65535  # GSO_MAX_SIZE and GRO_MAX_SIZE in netdevice.h
_MAIN_TABLE = 254
_IPV6_SUBNET_METRIC = 256
"""The metric of the route that the kernel adds for the subnet of an IPv6 address."""
_ETHTOOL_NAME = re.compile(r"[ -~]{1,32}")


def check_parameters(parameters: Parameters, *, complete: bool = False) -> list[Fault]:
    """Return every error with its path. Combinations are checked once each value is valid by itself.

    With ``complete``, these are all the parameters that the device will get: no other config and no manager adds any.
    Then it is also an error if a parameter lacks another that it needs, or a gateway lacks an address in its subnet.
    """
    if faults := check_values(parameters):
        return faults
    return [
        *_faults(_combinations(parameters)),
        *_faults(_prerequisites(parameters, complete=complete)),
        *_route_conflicts(parameters, complete=complete),
    ]


def check_values(parameters: Parameters) -> list[Fault]:
    """Return the errors that each value has by itself."""
    return _faults(_lengths(parameters)) or _faults(_values(parameters))


def ignores_advertised_default(parameters: Parameters) -> bool:
    """Return whether a link with safeguards is to take no default route from IPv6 router advertisements.

    It takes one if it is meant for IPv6 or for outside traffic, if its sysctls decide, or if it is assigned no
    addresses. ``parameters`` include the addresses and routes of their provider.
    """
    of_pod = pod_sysctls_of_link(parameters, "ipv6")
    has_sysctl = not {"accept_ra", "accept_ra_defrtr"}.isdisjoint((*parameters.interface_sysctl_ipv6, *of_pod))
    has_default = parameters.dhcp_default_route or any(not route.network.prefixlen for route in parameters.routes)
    is_assigned = bool(parameters.address_from or parameters.dhcp)
    return is_assigned and not (has_sysctl or has_default or 6 in _versions(parameters.addresses))


def pod_sysctls_of_link(parameters: Parameters, family: str) -> dict[str, str]:
    """Return those ``podSysctls`` that belong to the link itself in ``ipv4`` or ``ipv6``, by their last part."""
    own = tuple(f"net.{family}.conf.{name}." for name in ("IFNAME", parameters.pod_if_name))
    return {name.rpartition(".")[2]: value for name, value in parameters.pod_sysctls.items() if name.startswith(own)}


def _faults(findings: _Findings) -> list[Fault]:
    return [Fault(path, message) for path, message in findings if message]


def _optional[T](value: T | None, rule: Callable[[T], str | None]) -> str | None:
    return None if value is None else rule(value)


def _between(value: int | None, low: int, high: int) -> str | None:
    return None if value is None or low <= value <= high else f"must be {low}–{high}, not {value}"


def _normal(value: str | None, format_: values.Format[str]) -> str | None:
    """Return an error unless the value has its normal form. Decoded parameters do, but a program may build others."""
    if value is None:
        return None
    normal = format_.normalise(value)
    return format_.error(value) if normal == value else f"{value!r} must be written {normal}"


def _lengths(parameters: Parameters) -> _Findings:
    for key in ("addresses", "routes", "rules", "cluster_networks", "neighbours", "requested_addresses"):
        if (length := len(getattr(parameters, key))) > MAX_ENTRIES:
            yield json_key(key), f"has {length} entries; no list may have more than {MAX_ENTRIES}"


def _values(parameters: Parameters) -> _Findings:
    """Check each value by itself."""
    yield "podIfName", _optional(parameters.pod_if_name, rules.interface_name)
    yield "vlan", _optional(parameters.vlan, rules.vlan_id)
    yield "mtu", _optional(parameters.mtu, rules.mtu)
    yield "mac", _optional(parameters.mac, rules.mac_address)

    for index, address in enumerate(parameters.addresses):
        yield f"addresses[{index}]", rules.interface_address(address) or _unicast(address.partition("/")[0])
    if len(parameters.address_from) > 1 or not all(parameters.address_from.values()):
        yield "addressFrom", "must name exactly one source, such as {pool: storage}"
    for index, address in enumerate(parameters.requested_addresses):
        yield f"requestedAddresses[{index}]", _unicast(address)
    yield from _routing_values(parameters)

    for family, sysctls in (("IPv4", parameters.interface_sysctl_ipv4), ("IPv6", parameters.interface_sysctl_ipv6)):
        for name, value in sysctls.items():
            yield f"interfaceSysctl{family}.{name}", check_sysctl(family, name, value)
    for index, inherited in enumerate(parameters.inherit):
        yield f"inherit[{index}]", _normal(inherited, INHERITED)
    for name in ("gso_max_size", "gro_max_size", "gso_ipv4_max_size", "gro_ipv4_max_size"):
        yield json_key(name), _between(getattr(parameters, name), 1, _MAX_OFFLOAD_BYTES)
    yield "txQueueLength", _between(parameters.tx_queue_length, 0, 1_000_000)
    for name, value in parameters.pod_sysctls.items():
        yield f"podSysctls[{json.dumps(name)}]", check_pod_sysctl(name, value)
    yield from _rate_values(parameters.rate_limit or RateLimit())
    if parameters.ethtool:
        yield from _ethtool_values(parameters.ethtool)


def _routing_values(parameters: Parameters) -> _Findings:
    for index, route in enumerate(parameters.routes):
        yield f"routes[{index}].destination", rules.route_destination(route.destination)
        yield f"routes[{index}].gateway", _optional(route.gateway, rules.ip_address)
        yield f"routes[{index}].source", _optional(route.source, rules.ip_address)
        yield f"routes[{index}].metric", _between(route.metric, 0, _U32)
        yield f"routes[{index}].table", _between(route.table, 0, _U32)
        yield f"routes[{index}].scope", _normal(route.scope, SCOPES)
        yield f"routes[{index}].mtu", _optional(route.mtu or None, rules.mtu)
        yield f"routes[{index}].advmss", _between(route.advmss, 0, rules.MTU_MAX)

    for index, network in enumerate(parameters.cluster_networks):
        yield f"clusterNetworks[{index}]", _network(network)

    for index, rule in enumerate(parameters.rules):
        yield f"rules[{index}].source", _optional(rule.source, _network)
        yield f"rules[{index}].destination", _optional(rule.destination, _network)
        yield f"rules[{index}].table", _between(rule.table, 1, _U32)
        yield f"rules[{index}].priority", _between(rule.priority, 0, _U32)

    for index, neighbour in enumerate(parameters.neighbours):
        yield f"neighbours[{index}].address", _unicast(neighbour.address)
        # A neighbour may have a multicast MAC, as some load balancers do.
        yield f"neighbours[{index}].mac", _normal(neighbour.mac.lower(), values.LINK_ADDRESS)

    if vrf := parameters.vrf:
        yield "vrf.name", rules.interface_name(vrf.name)
        yield "vrf.table", _between(vrf.table, 1, _U32)
        if vrf.table in (253, 254, 255):
            yield "vrf.table", "tables 253–255 are the kernel's default, main and local tables"


def _rate_values(limit: RateLimit) -> _Findings:
    directions = (("ingress", limit.ingress, limit.ingress_burst), ("egress", limit.egress, limit.egress_burst))
    for key, rate, burst in directions:
        if rate is not None and not MIN_RATE <= rate <= MAX_RATE:
            yield f"rateLimit.{key}", f"must be bits per second from 8k to 1P, such as 100M, not {rate}"
        yield f"rateLimit.{key}Burst", _between(burst, 1, _U32)
        if burst and rate is None:
            yield f"rateLimit.{key}Burst", f"needs rateLimit.{key}"


def _ethtool_values(ethtool: Ethtool) -> _Findings:
    for key, names in (("features", ethtool.features), ("privateFlags", ethtool.private_flags)):
        for name in names:
            if not _ETHTOOL_NAME.fullmatch(name):
                yield f"ethtool.{key}", f"{name!r} is not an ethtool name: 1–32 ASCII characters"

    for key, counts in (("rings", ethtool.rings), ("channels", ethtool.channels)):
        counts_by_name = dataclasses.asdict(counts) if counts else {}
        for name, count in counts_by_name.items():
            yield f"ethtool.{key}.{json_key(name)}", _between(count, 0, _U32)

    channels = ethtool.channels
    if channels and channels.combined == 0 and 0 in (channels.rx, channels.tx):
        yield "ethtool.channels", "a link needs at least one channel in each direction"


def _network(text: str) -> str | None:
    return values.NETWORK.error(text) or rules.route_destination(text)


def _unicast(text: str) -> str | None:
    if message := rules.ip_address(text):
        return message
    ip = ip_address(text)
    unusable = ip.is_multicast or ip.is_unspecified or (ip.version == 6 and ip.is_loopback)
    return f"{text} is not a unicast address that a link can have" if unusable else None


def _prerequisites(parameters: Parameters, *, complete: bool) -> _Findings:
    """Check the parameters that ask for something which only works together with another parameter."""
    if parameters.confine_routes and complete and not parameters.source_routing:
        yield "confineRoutes", "needs sourceRouting: true"
    if parameters.dhcp_default_route and complete and not parameters.dhcp:
        yield "dhcpDefaultRoute", "needs dhcp: true"
    if parameters.dhcp_send_hostname and complete and not parameters.dhcp:
        yield "dhcpSendHostname", "needs dhcp: true"

    requested = parameters.requested_addresses
    if len(requested) > len(_versions(requested)):
        yield "requestedAddresses", "takes at most one address of each IP family"
    if requested and complete and not parameters.address_from:
        yield "requestedAddresses", "needs addressFrom to name a pool; for static addresses, use addresses"

    if parameters.ipam_claim and parameters.ipam_claim.name is not None:
        yield "ipamClaim.name", rules.dns_subdomain(parameters.ipam_claim.name)
        if complete and not parameters.address_from:
            yield "ipamClaim", "needs addressFrom to name a pool"


def _combinations(parameters: Parameters) -> _Findings:
    """Check for values that contradict each other, except among the routes."""
    count = len(set(parameters.addresses))
    if parameters.dhcp:
        count += 1
    if count > MAX_ADDRESSES:
        yield "addresses", f"a link has at most {MAX_ADDRESSES} addresses (the limit of a claim's status), not {count}"
    if parameters.dhcp and 4 in _versions(parameters.addresses):
        yield "dhcp", "cannot be combined with IPv4 addresses; remove one of them"

    yield from _vrf_conflicts(parameters)
    for index, rule in enumerate(parameters.rules):
        if len(_versions((rule.source, rule.destination))) > 1:
            yield f"rules[{index}]", "mixes IPv4 and IPv6"

    macs: dict[object, str] = {}
    for index, neighbour in enumerate(parameters.neighbours):
        mac = neighbour.mac.lower()
        first_mac = macs.setdefault(ip_address(neighbour.address), mac)
        if mac != first_mac:
            yield f"neighbours[{index}]", f"{neighbour.address} is listed before with another MAC"

    yield from _sysctl_conflicts(parameters)


def _vrf_conflicts(parameters: Parameters) -> _Findings:
    if parameters.vrf is None:
        return
    if parameters.vrf.name == parameters.pod_if_name:
        yield "vrf.name", "must differ from podIfName"
    if parameters.source_routing or parameters.keep_cluster_routes:
        key = "sourceRouting" if parameters.source_routing else "keepClusterRoutes"
        yield key, "cannot be combined with vrf, which already keeps the link's routes apart; remove one of them"


def _versions(texts: Iterable[str | None]) -> set[int]:
    """Return the IP versions, 4 and 6, that occur among these addresses and networks."""
    return {6 if ":" in text else 4 for text in texts if text and text != "default"}


def _sysctl_conflicts(parameters: Parameters) -> _Findings:
    ipv6_sysctls = parameters.interface_sysctl_ipv6
    in_routes = (text for route in parameters.routes for text in (route.destination, route.gateway, route.source))
    in_neighbours = (neighbour.address for neighbour in parameters.neighbours)
    uses_ipv6 = 6 in _versions((*parameters.addresses, *in_routes, *in_neighbours))

    is_too_small_for_ipv6 = parameters.mtu is not None and parameters.mtu < rules.MTU_MIN_IPV6
    if is_too_small_for_ipv6 and (uses_ipv6 or ipv6_sysctls):
        yield "mtu", f"IPv6 needs {rules.MTU_MIN_IPV6} or more, not {parameters.mtu}"
    if uses_ipv6 and ipv6_sysctls.get("disable_ipv6", "0").strip() != "0":
        yield "interfaceSysctlIPv6.disable_ipv6", "turns IPv6 off, but addresses, routes or neighbours use it"
    if ipv6_sysctls.get("mtu", "").isdecimal():
        link_mtu = parameters.mtu or rules.MTU_MAX
        yield "interfaceSysctlIPv6.mtu", _between(int(ipv6_sysctls["mtu"]), rules.MTU_MIN_IPV6, link_mtu)

    for family, sysctls in (("IPv4", parameters.interface_sysctl_ipv4), ("IPv6", ipv6_sysctls)):
        if "forwarding" in sysctls and parameters.forwarding is not None:
            sysctl_forwards = sysctls["forwarding"].strip() != "0"
            if parameters.forwarding != sysctl_forwards:
                yield "forwarding", f"contradicts interfaceSysctl{family}.forwarding"


def _route_conflicts(parameters: Parameters, *, complete: bool) -> Iterator[Fault]:
    """Check the routes against each other and against the link's addresses."""
    if not parameters.routes:
        return

    subnets = [ip_interface(address).network for address in parameters.addresses]
    routes = [route.normalised() for route in parameters.routes]
    on_link = subnets + [route.network for route in routes if route.gateway is None]
    # With addresses from elsewhere, only the node knows which gateways are reachable.
    gets_more_addresses = parameters.dhcp or parameters.inherit or parameters.address_from
    subnets_known = (subnets or complete) and not gets_more_addresses

    # The gateway of each route so far, by destination, table and metric; None stands for a default. It starts with the
    # routes that the kernel adds for the link's subnets, which can collide too.
    gateways: dict[object, str | None] = {}
    for subnet in subnets:
        if subnet.num_addresses > 1:
            metric = _IPV6_SUBNET_METRIC if subnet.version == 6 else None
            gateways[subnet, None, metric] = None

    for index, (written, route) in enumerate(zip(parameters.routes, routes, strict=True)):
        path = f"routes[{index}]"
        if message := _route_error(written, route.gateway, parameters):
            yield Fault(path, message)
            continue

        first_gateway = gateways.setdefault((route.network, route.table, route.metric), route.gateway)
        is_subnet_route = not route.table and route.network in subnets
        if route.gateway != first_gateway:
            yield Fault(path, f"the link already has another route to {route.network}; set a different metric")
        elif is_subnet_route and (route.mtu or route.advmss):
            yield Fault(path, f"the kernel's route to {route.network} comes first; set the link's mtu instead")

        if not subnets_known or route.gateway is None:
            continue
        # A link-local IPv6 gateway (fe80::/10) is reachable on every link.
        gateway = ip_address(route.gateway)
        if not any(gateway in net for net in (*on_link, ip_network("fe80::/10"))):
            advice = f"add a route to {ip_network(gateway)} without a gateway"
            message = f"{gateway} is in no subnet of the link's addresses; fix it, or {advice}"
            yield UnreachableGateway(f"{path}.gateway", message)


def _route_error(route: Route, gateway: str | None, parameters: Parameters) -> str | None:
    """Return what is wrong with one route as it was written, or None. ``gateway`` is its normalised gateway."""
    if len(_versions((route.destination, route.gateway, route.source))) > 1:
        return "mixes IPv4 and IPv6"
    if gateway and route.scope in ("link", "host"):
        return f"a route of scope {route.scope} cannot have a gateway"
    if parameters.vrf and route.table not in (None, 0, _MAIN_TABLE, parameters.vrf.table):
        return "routes of a link in a VRF go into the VRF's table; remove table"
    if gateway and ":" in gateway:
        own_addresses = (ip_interface(address).ip for address in parameters.addresses)
        # The routes of a pool's class are for all its pods, and the agent leaves them out for their router.
        is_mistake = ip_address(gateway) in own_addresses and (parameters.report_as or not parameters.address_from)
        return "the gateway is the link's own address" if is_mistake else _unicast(gateway)
    return None
