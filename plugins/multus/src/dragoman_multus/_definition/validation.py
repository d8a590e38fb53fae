"""Checks the parameters that are generated from a Multus definition by the agent's rules.

A mistake then shows on the definition, and not later on a pod.
"""

from collections.abc import Iterator, Sequence
from ipaddress import ip_interface

from dragoman_hookspecs import Fault, InvalidConfig, JsonObject, Parameters
from dragoman_kit import schema
from dragoman_kit.hardware import vfio
from dragoman_kit.parameter_rules import check_parameters


def parameter_faults(parameters: JsonObject, *, complete: bool = False) -> Sequence[Fault]:
    """Return the errors in the parameters that all device managers share, and in those of vfio and a bridge gateway.

    ``complete`` means that a pod's annotation is applied already, so nothing adds addresses later.
    """
    common = set(schema.keys(Parameters))
    try:
        decoded = schema.decode(Parameters, {key: parameters[key] for key in parameters if key in common})
    except InvalidConfig as error:
        return error.faults

    faults = check_parameters(decoded, complete=complete)
    if parameters.get("driver") == "vfio-pci":
        faults += vfio.parameter_faults(
            decoded, vfio.VF_PARAMETERS, "needs a network interface, which vfioPciMode removes"
        )
    return [*faults, *_of_the_bridge(parameters)]


def _of_the_bridge(parameters: JsonObject) -> Iterator[Fault]:
    """Yield the errors in ``gatewayAddresses``, which a node's bridge gets to act as the pods' gateway."""
    gateways = [ip_interface(address).ip for address in parameters.get("gatewayAddresses", ())]
    for gateway in gateways:
        if gateway.is_unspecified or gateway.is_multicast or gateway.is_loopback:
            yield Fault("gatewayAddresses", f"the bridge cannot have the gateway's address {gateway}")
    for address in parameters.get("addresses", ()):
        if ip_interface(address).ip in gateways:
            yield Fault("addresses", f"{address} is the gateway's address, which the bridge has")
