"""Turns a pod's attachments into the spec of one ResourceClaim.

An *attachment* is one entry of the pod's networks annotation, and a *network* is a translated definition.
Each attachment becomes a request for its network's class. The class has what the definition sets, so the claim's
parameters are only what the annotation adds or changes, such as the interface's name, addresses and default route.

Problems are collected in ``Findings``. An *error* refuses the pod, and is ``Unsupported`` if Multus would have accepted
the annotation. A *note* only informs the user, and a *warning* is a note about a probable mistake.
"""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, replace
from ipaddress import IPv4Interface, IPv6Interface, ip_network

from dragoman_hookspecs import Fault, JsonObject
from dragoman_multus._definition import addressing, api_limits, cluster_routes
from dragoman_multus._definition.generated import PARAMETER_OF_KEY, class_parameters
from dragoman_multus._definition.ipam import why_not_assigned
from dragoman_multus._definition.names import class_name, tag_class_name
from dragoman_multus._definition.network import Address, Network, NetworkName
from dragoman_multus._definition.sysctls import Sysctl
from dragoman_multus._definition.validation import parameter_faults
from dragoman_multus._json.go_json import Fields, Findings, Unsupported
from dragoman_multus._pod import bond_members, ipam_claims, link_sysctls, routes, shared_subnets
from dragoman_multus._pod.annotation import MAX_ATTACHMENTS, Attachment


@dataclass(frozen=True, slots=True, kw_only=True)
class Claim:
    """A pod's translated annotation."""

    spec: JsonObject
    """The spec of a ResourceClaim.

    Its requests are ``net1``, ``net2`` and so on, whatever the links' names. After them come the requests for node
    tags: placeholder devices that keep the pod on the nodes which a definition's node selector names.
    """
    notes: tuple[Fault, ...] = ()


def claim_spec(
    attachments: Sequence[Attachment],
    networks: Mapping[NetworkName, Network],
    driver: str,
    sysctls: Sequence[Sysctl] = (),
) -> Claim:
    """Return the claim of a pod. Raises ``InvalidConfig``, also if an attachment's network is not in ``networks``.

    ``sysctls`` are those of the pod's sysctls that concern the attached links. The claim sets them instead of the pod.
    """
    link_sysctls.check_links(sysctls, [attachment.interface for attachment in attachments])
    findings = Findings()
    gateways = [gateway for attachment in attachments for gateway in attachment.default_route or ()]
    if len({gateway.version for gateway in gateways}) < len(gateways):
        message = "default-route takes one gateway of each IP family in the whole pod"
        findings.errors.append(Unsupported("networks", message))
    findings.errors += ipam_claims.repeated_references(attachments, networks)

    moves_default = any(attachment.default_route is not None for attachment in attachments)
    requests: list[JsonObject] = []
    configs: list[JsonObject] = []
    links: list[routes.PodLink] = []
    moved_default_notes: list[Fault] = []
    keeps_cluster_routes = False
    for index, attachment in enumerate(attachments):
        # ``entry`` holds no data. Here and in the helpers, it only records errors and notes under this entry's path.
        entry = Fields({}, findings, f"networks[{index}]")
        request = f"net{index + 1}"
        findings.notes += attachment.notes
        if (network := networks.get(attachment.network)) is None:
            entry.error("", f"there is no translated NetworkAttachmentDefinition {attachment.network}")
            continue

        parameters = _parameters(entry, attachment, network, moves_default=moves_default)
        of_link = [sysctl for sysctl in sysctls if sysctl.link == attachment.interface]
        parameters |= link_sysctls.parameters(of_link, network, findings)
        link = routes.PodLink(entry.path(""), attachment, network, parameters)
        links.append(link)
        class_and_claim = link.merged
        if not findings.errors:
            _check_parameters(entry, class_and_claim)

        # A link with the default route also takes traffic to Services and DNS, unless keepClusterRoutes is set.
        keeps_cluster_routes |= cluster_routes.PARAMETER in class_and_claim
        if versions := cluster_routes.default_versions(network, class_and_claim):
            path = entry.path("default-route" if attachment.default_route else "")
            moved_default_notes.append(cluster_routes.note(path, attachment.interface, str(network.name), versions))

        requests.append({"name": request, "exactly": {"deviceClassName": class_name(network.name)}})
        configs.append({"requests": [request], "opaque": {"driver": driver, "parameters": parameters}})

    # One link with keepClusterRoutes is enough: the routes that it keeps on eth0 beat the default routes of all links.
    if not keeps_cluster_routes:
        findings.notes += moved_default_notes
    # Add notes on traffic that will not go where ``default-route`` asks.
    findings.notes += routes.changed_flows(links)
    if not findings.errors:
        _combine_routes(links, findings)

    requests += _tag_requests([link.network for link in links], findings)
    devices = {"requests": requests, "config": configs}
    found_all_networks = len(links) == len(attachments)
    if found_all_networks:
        bond_members.connect(devices, attachments, networks, findings)
    return Claim(spec={"devices": devices}, notes=findings.check())


def _combine_routes(links: Sequence[routes.PodLink], findings: Findings) -> None:
    """Adjust the routes that depend on several links, so that packets leave by the same link as under Multus.

    This changes each link's ``parameters`` in place. The claim's ``config`` already holds those same dictionaries.
    """
    # Add notes on traffic that takes another path than under Multus because links share a subnet.
    findings.notes += shared_subnets.changed_flows(links)
    # Let a later link's default route win over one that an earlier link gets from DHCP.
    routes.rank_leases(links)
    # Align the routes of links that are in the same subnet. This must come before the next step.
    shared_subnets.share_routers(links)
    # Give different metrics to the routes that several links have to the same destination.
    routes.rank_equal_routes(links)

    for link in links:
        if message := api_limits.too_large(link.parameters):
            findings.errors.append(Unsupported(link.path, message))


def _check_parameters(entry: Fields, merged: JsonObject) -> None:
    for fault in parameter_faults(merged, complete=True):
        entry.error("", f"gives an invalid parameter {fault}", Unsupported)


def _tag_requests(attached: Sequence[Network], findings: Findings) -> list[JsonObject]:
    """Return a request for each label that the pod's node must have."""
    by_key: dict[str, Network] = {}
    for network in attached:
        node_label = network.node_label
        if not node_label:
            continue
        first = by_key.setdefault(node_label.key, network)
        if first.node_label != node_label:
            needs = f"{first.name} needs a node with {first.node_label}, and {network.name} one with {node_label}"
            findings.errors.append(Fault("networks", f"{needs}; no node can have both"))
    if len(attached) + len(by_key) > MAX_ATTACHMENTS:
        message = f"its entries and their node selectors are more than {MAX_ATTACHMENTS}, which is the limit of a claim"
        findings.errors.append(Unsupported("networks", message))

    classes = (tag_class_name(network.name) for network in by_key.values())
    return [{"name": f"node{n}", "exactly": {"deviceClassName": name}} for n, name in enumerate(classes, 1)]


def _parameters(entry: Fields, attachment: Attachment, network: Network, *, moves_default: bool) -> JsonObject:
    """Return the claim's parameters for one attachment, without those that its class already has.

    ``moves_default`` is whether any entry of the pod's annotation has the key ``default-route``.
    """
    parameters = _link_parameters(entry, attachment, network)
    if attachment.ips and network.ipam.takes_requests:
        parameters["requestedAddresses"] = _requested(entry, attachment, network)
    _check_nv_ipam(entry, attachment, network, moves_default=moves_default)

    # Work out all addresses and routes that this link should have, whether or not the class has them too.
    of_class = class_parameters(network)
    wanted: JsonObject = {"routes": []} | addressing.parameters(_with_ips(entry, attachment, network))
    if moves_default:
        wanted |= routes.for_default_route(wanted, attachment, network)
    else:
        # Without ``default-route``, the router in a DHCP lease can become the pod's default route.
        wanted |= routes.for_lease(network)
    if network.keeps_cluster_routes and cluster_routes.takes_default(network, wanted):
        wanted[cluster_routes.PARAMETER] = True
    _check_gateways(entry, attachment, network, wanted)

    # Keep what differs from the class. A key that the class lacks counts as an empty list, so that empty ``routes``
    # go into the claim only if they must replace routes of the class.
    changed = {key: value for key, value in wanted.items() if value != of_class.get(key, [])}

    # ``gatewayAddresses`` go onto the node's bridge, so only the class may set them. Take them out of the claim, and
    # refuse a pod whose ``ips`` would need one that the class lacks.
    bridge_addresses = set(changed.pop("gatewayAddresses", ()))
    if not bridge_addresses.issubset(of_class.get("gatewayAddresses", ())):
        message = f"would add a gateway address to the node's bridge; list the subnet in {network.name}"
        entry.error("ips", message, Unsupported)
    return parameters | changed


def _check_nv_ipam(entry: Fields, attachment: Attachment, network: Network, *, moves_default: bool) -> None:
    """Report what the annotation cannot do with nv-ipam, NVIDIA's IPAM plugin. Only its networks have ``pools``."""
    for key in attachment.nv_ipam:
        if network.ipam.pools:
            message = "a pod can pass only ips to nv-ipam; for other pools, use a definition that names them"
            entry.error(f"cni-args.{key}", message, Unsupported)
        else:
            entry.warn(f"cni-args.{key}", f"ignored, as under Multus, because {network.name} does not use nv-ipam")

    # Another entry's ``default-route`` should remove this link's default route. But a route from an nv-ipam pool is
    # unknown here, so it stays.
    should_lose_default = moves_default and attachment.default_route is None and not network.source_routing
    if network.ipam.pools and should_lose_default:
        entry.note("", "if its nv-ipam pool has a default route, default-route of another entry does not remove that")


def _check_gateways(entry: Fields, attachment: Attachment, network: Network, parameters: JsonObject) -> None:
    """Check that the gateways of ``default-route`` are reachable.

    The general check of parameters cannot do this for a link with an AddressPool, whose subnets it does not know.
    """
    subnets = [span.subnet for span in network.ipam.ranges]
    direct = [route["destination"] for route in parameters["routes"] if "gateway" not in route]
    others = [ip_network(cidr, strict=False) for cidr in (*parameters.get("addresses", ()), *direct)]
    if not subnets:
        return

    for gateway in attachment.default_route or ():
        is_in_subnet = any(gateway in subnet for subnet in (*subnets, *others))
        if not (gateway.is_link_local or gateway.is_unspecified or is_in_subnet):
            listed = ", ".join(dict.fromkeys(map(str, subnets)))
            entry.error("default-route", f"the gateway {gateway} is in no subnet of {network.name}, which has {listed}")


def _link_parameters(entry: Fields, attachment: Attachment, network: Network) -> JsonObject:
    """Return the parameters that do not concern routes or ``ips``, and report the keys that have no translation."""
    parameters: JsonObject = {"podIfName": attachment.interface}
    requested = {"mac": attachment.mac, "bandwidth": attachment.rate_limit, "infiniband-guid": attachment.guid}
    for key, value in requested.items():
        if value and key in network.accepts:
            parameters[PARAMETER_OF_KEY[key]] = value
        elif value:
            entry.note(key, f"ignored, as under Multus, because no plugin of {network.name} takes it")

    if attachment.ipam_claim and "ipam-claim-reference" in network.accepts:
        parameters["ipamClaim"] = {"name": attachment.ipam_claim}
    elif attachment.ipam_claim:
        entry.note("ipam-claim-reference", f"ignored, because {network.name} has no range with allowPersistentIPs")

    if attachment.maps_ports and "portMappings" in network.accepts:
        advice = f"use a hostPort, which leads to eth0, or list {network.name.name} in multus.leftToMultus"
        entry.error("portMappings", f"Dragoman does not forward the node's ports to a link; {advice}", Unsupported)
    elif attachment.maps_ports:
        entry.note("portMappings", f"ignored, as under Multus, because no plugin of {network.name} takes it")

    for key in attachment.tuning:
        if "tuning" in network.chained:
            message = "a pod cannot set this; put it into the definition's tuning plugin"
            entry.error(f"cni-args.{key}", message, Unsupported)
        else:
            entry.note(f"cni-args.{key}", f"ignored, as under Multus, because {network.name} has no tuning plugin")
    return parameters


def _requested(entry: Fields, attachment: Attachment, network: Network) -> list[str]:
    """Return the attachment's ``ips`` for the parameter ``requestedAddresses``, and check that they are assignable."""
    addresses = [ip.ip if isinstance(ip, IPv4Interface | IPv6Interface) else ip for ip in attachment.ips]
    if not network.ipam.is_external:  # Only an external IPAM program knows its own ranges.
        for address in addresses:
            if not any(address in span.subnet for span in network.ipam.ranges):
                subnets = ", ".join(dict.fromkeys(str(span.subnet) for span in network.ipam.ranges))
                entry.error("ips", f"{address} is in no range of {network.name}, which has {subnets}")
            elif reason := why_not_assigned(address, network.ipam.ranges):
                entry.error("ips", f"{address} {reason} of {network.name}; ask for another address")
    if len({address.version for address in addresses}) < len(addresses):
        entry.error("ips", "takes one address of each IP family")
    return list(map(str, addresses))


def _with_ips(entry: Fields, attachment: Attachment, network: Network) -> Network:
    """Return the network as if its definition listed the pod's static addresses."""
    ipam = network.ipam
    if ipam.plugin not in ("static", "whereabouts"):
        if attachment.ips and not ipam.takes_requests:
            entry.note("ips", f"ignored, as under Multus, because {network.name} has no IPAM plugin that takes them")
        return network

    requested = [Address(address=cidr) for cidr in attachment.ips if isinstance(cidr, IPv4Interface | IPv6Interface)]
    if len(requested) < len(attachment.ips):
        entry.error("ips", "each address needs its prefix length, such as 192.0.2.5/24")
    elif not (requested or ipam.addresses or ipam.ranges):
        entry.error("ips", f"is required, because {network.name} has static addresses and lists none")
    elif requested and ipam.plugin == "whereabouts":
        for ip in (static.address.ip for static in requested):
            subnets = [span.subnet for span in ipam.ranges if span.subnet.version == ip.version]
            if subnets and ip not in subnets[0]:
                entry.warn("ips", f"{ip} is outside {subnets[0]}, the subnet of {network.name}")
        entry.note("ips", "as under whereabouts, the link gets these beside an address of the range")

    # With the static plugin, the pod's addresses replace the definition's if they come from ``cni-args``, or if the
    # plugin has the capability ``ips``. In all other cases they are added.
    may_replace = ipam.plugin == "static" and (attachment.replaces_addresses or "ips" in network.accepts)
    kept = () if requested and may_replace else ipam.addresses
    return replace(network, ipam=replace(ipam, addresses=(*kept, *requested)))
