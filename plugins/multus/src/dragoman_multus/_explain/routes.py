"""Adds to ``dragoman explain`` the mistakes in definitions that keep a pod from starting or from reaching its peers.

A ``Cause`` is a problem with advice, and a ``Fact`` is information only. A pod is *stuck* if it cannot get or use its
devices. A ``ReportedDevice`` is a device as the pod's claim shows it.
"""

from collections.abc import Iterator
from ipaddress import ip_address, ip_interface

from dragoman_hookspecs import Cause, ExplainSubject, Fact, InvalidConfig, merge_parameters
from dragoman_kit.claims import ReportedDevice, reported_devices
from dragoman_multus._definition import addressing, cluster_routes
from dragoman_multus._definition.names import KEEP_ROUTES_ANNOTATION, network_of
from dragoman_multus._definition.network import Network
from dragoman_multus._definition.translate import translate
from dragoman_multus._explain.objects import find_definition, find_network
from dragoman_multus._json.unknown_keys import HarmlessKey
from dragoman_multus._pod.ipam_claims import is_virtual_machine


def explain_routes(request: ExplainSubject) -> Iterator[Cause | Fact]:
    """Yield keys and gateways that have no effect, missing addresses, and a default route that takes too much."""
    if request.stuck:
        return
    uid = request.subject["metadata"].get("uid")
    devices = [device for claim in request.claims for device in reported_devices(claim, request.driver)]

    # No missing address is reported for a virtual machine, which configures its links itself. In a pod with a bond,
    # only the bond needs an address, because its members have none.
    is_exempt = is_virtual_machine(request.subject) or any(map(_is_bond, devices))
    for device in devices:
        if device.pod_uid != uid:
            continue
        if (name := network_of(device.device_class)) is None:
            continue
        if definition := find_definition(request.objects, name):
            needs_address = device.status.is_link and (_is_bond(device) or not is_exempt)
            try:
                network = find_network(request.objects, name) or translate(definition)  # The latter raises why not.
            except InvalidConfig as error:
                yield Cause(
                    text=f"network {device.report_as} has become invalid since the pod started: {error}",
                    advice="correct the definition before you recreate the pod",
                )
                continue
            versions = cluster_routes.versions_of(request.subject)
            yield from _route_warnings(network, device, versions, needs_address=needs_address)
            yield from _gateways(network, device, definition["spec"]["config"])


def _is_bond(device: ReportedDevice) -> bool:
    return "members" in device.parameters


def explain_refused_gateways(request: ExplainSubject) -> Iterator[Cause]:
    """Yield the gateways over which the kernel refuses a stuck pod's routes."""
    if not request.stuck:
        return
    for claim in request.claims:
        for device in reported_devices(claim, request.driver):
            name = network_of(device.device_class)
            if not name or device.interface:  # A device with an interface was attached, and so has its routes.
                continue
            if network := find_network(request.objects, name):
                yield from _refused_gateways(network, device)
                yield from _former_gateways(network, device)


def _refused_gateways(network: Network, device: ReportedDevice) -> Iterator[Cause]:
    used = {ip_address(route.gateway) for route in device.routes if route.gateway}
    for subnet, gateway in addressing.gateways_outside(network):
        if gateway in used:
            yield Cause(
                text=f"the gateway {gateway} of network {network.name} is outside its subnet {subnet}, so the routes "
                "over it cannot be added",
                advice="correct the gateway or the prefix length in the definition, and recreate the pod",
            )


def _former_gateways(network: Network, device: ReportedDevice) -> Iterator[Cause]:
    """Yield the unreachable gateways that the definition had when the claim was allocated, and no longer has.

    An allocation has a copy of the class's routes, but its addresses come from the AddressPool as it is at prepare.
    """
    if not (answer := device.status.addresses):
        return
    direct = [ip_interface(address).network for address in answer.addresses]
    direct += [route.network for route in device.routes if not route.gateway]
    of_class = merge_parameters(device.class_parameters).get("routes") or ()
    used = {ip_address(route["gateway"]) for route in of_class if route.get("gateway")}

    for gateway in sorted(used.difference(addressing.routers(network)), key=str):
        if not (gateway.is_link_local or any(gateway in subnet for subnet in direct)):
            yield Cause(
                text=f"network {network.name} was edited after the pod was scheduled, so the pod keeps the old gateway "
                f"{gateway}, which it cannot reach from {', '.join(answer.addresses)}",
                advice="recreate the pod",
            )


def _route_warnings(
    network: Network, device: ReportedDevice, cluster_versions: frozenset[int], *, needs_address: bool
) -> Iterator[Cause | Fact]:
    for warning in network.warnings:
        if isinstance(warning, HarmlessKey):
            yield Fact(interface=device.interface, text=f"note: in its definition, {warning}")
        else:
            advice = "correct the definition, and recreate the pod"
            yield Cause(text=f"network {network.name} probably has a mistake in {warning}", advice=advice)

    if needs_address and not network.ipam.plugin and not device.status.autoconfigured:
        yield Cause(
            text=f"{device.interface} has no IP address, because network {network.name} has no ipam type",
            advice='unless the application sets one, add a section such as "ipam": {"type": "whereabouts", "range": '
            '"192.0.2.0/24"}, and recreate the pod',
        )
    if cluster_routes.PARAMETER not in device.parameters and _default_versions(network, device) & cluster_versions:
        yield Cause(
            text=f"the default route over {device.interface} also takes its traffic to Services and cluster DNS",
            advice=f'to keep that on eth0, annotate network {network.name} with {KEEP_ROUTES_ANNOTATION}: "true", '
            "and recreate the pod",
        )


def _default_versions(network: Network, device: ReportedDevice) -> frozenset[int]:
    """Return the IP versions of the device's default routes. The definition may have gained one that the pod lacks."""
    # A prefix length of 1 is half of a default route, which counts too.
    routed = {route.network.version for route in device.routes if route.network.prefixlen <= 1}
    return cluster_routes.default_versions(network, device.parameters) & routed


def _gateways(network: Network, device: ReportedDevice, config: str) -> Iterator[Cause]:
    """Yield a cause for each gateway that the definition's ``config`` names and no route of the device uses."""
    # A bridge's own gateway needs no route: it is the address from which the node reaches the pod. And the CNI plugin
    # for source-based routing adds a default route by itself.
    if network.is_gateway or network.source_routing:
        return
    routed_versions = {route.network.version for route in device.routes if route.gateway}
    compact_config = "".join(config.lower().split())

    for subnet, gateway in dict.fromkeys(network.ipam.gateways):
        if gateway is None or gateway.version in routed_versions:
            continue
        # Only a gateway that is written in the configuration counts, because host-local assumes one otherwise.
        if f'"gateway":"{gateway}"' not in compact_config:
            continue

        # No route of the device uses this gateway. Either the definition has gained routes since the pod started, or
        # the gateway is unreachable, or the definition has no route of this IP family.
        if any(route.destination.version == gateway.version for route in network.ipam.routes):
            installed = {route.network for route in device.routes}
            if not any(route.destination in installed for route in network.ipam.routes):
                text = f"{device.interface} lacks the routes that network {network.name} has gained since"
                yield Cause(text=text, advice="recreate the pod: a running pod keeps its settings")
        elif (subnet, gateway) in addressing.gateways_outside(network):
            yield Cause(
                text=f"the gateway {gateway} of network {network.name} is outside its subnet {subnet}",
                advice="correct the gateway or the prefix length, add ipam.routes that use it, and recreate the pod",
            )
        else:
            example = "10.0.0.0/16" if gateway.version == 4 else "2001:db8::/48"
            yield Cause(
                text=f"{device.interface} reaches nothing outside {subnet}: no route uses the gateway {gateway} of "
                f"network {network.name}",
                advice=f'only if it needs other subnets, list them in ipam, as in "routes": [{{"dst": "{example}"}}], '
                "and recreate the pod",
            )
