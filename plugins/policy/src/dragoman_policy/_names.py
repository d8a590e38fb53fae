"""The API paths and annotations of network policy, and the names of networks.

A policy's annotations say which networks it applies to. In this package, a *network* is a string: ``namespace/name``
for a NetworkAttachmentDefinition, ``class:name`` for a DeviceClass, and ``network:name`` for a Network. A Network's
class has its name, so its links have both of the last two.

A *bare* name in Multus's annotation has no namespace. In the namespace ``shop``, ``policy-for: lan`` means both
``shop/lan`` and ``network:lan``.
"""

from collections.abc import Set
from typing import Final

PLUGIN_TYPE: Final = "policy"

API_VERSION: Final = "k8s.cni.cncf.io/v1beta1"
KIND: Final = "MultiNetworkPolicy"
POLICIES: Final = f"/apis/{API_VERSION}/multi-networkpolicies"
PEER_SETS: Final = "/apis/dragoman.dev/v1alpha1/peersets"

FOR_DEFINITIONS: Final = "k8s.v1.cni.cncf.io/policy-for"
"""The annotation that lists a policy's NetworkAttachmentDefinitions."""
FOR_CLASSES: Final = "dragoman.dev/policy-for-class"
"""The annotation that lists a policy's Networks and DeviceClasses. Other enforcers do not read it."""

EVERY_LINK: Final = "*"
"""In ``FOR_CLASSES``, and among a policy's networks: all networks."""

_CLASS: Final = "class:"
_NETWORK: Final = "network:"


def class_network(device_class: str) -> str:
    """Return the network name of a DeviceClass."""
    return f"{_CLASS}{device_class}"


def network_object(name: str) -> str:
    """Return the network name of a Network, which no hand-written class has."""
    return f"{_NETWORK}{name}"


def is_class(network: str) -> bool:
    """Return whether a network is a DeviceClass's."""
    return network.startswith(_CLASS) and not is_definition(network)


def is_network_object(network: str) -> bool:
    """Return whether a network is a Network's."""
    return network.startswith(_NETWORK) and not is_definition(network)


def is_definition(network: str) -> bool:
    """Return whether a network is a NetworkAttachmentDefinition's."""
    return "/" in network


def short_name(network: str) -> str:
    """Return the name of the object, without its kind or namespace."""
    return network.rpartition("/" if is_definition(network) else ":")[2]


def networks_of(device_class: str, report_as: str, *, is_of_network: bool = False) -> frozenset[str]:
    """Return the network names of a device: those of its class, its Network, and the definition that it reports."""
    networks = {class_network(device_class)}
    if is_of_network:
        networks.add(network_object(device_class))
    if is_definition(report_as):
        networks.add(report_as)
    return frozenset(networks)


def covers(named: Set[str], own: Set[str]) -> bool:
    """Return whether the networks that a policy has ``named`` include a link that has these ``own`` ones."""
    return EVERY_LINK in named or not named.isdisjoint(own)


def display_name(networks: frozenset[str]) -> str:
    """Return the name of a link's network to show: the definition's, or else the class's."""
    return next(filter(is_definition, networks), "") or short_name(min(networks))


def describe(network: str) -> str:
    """Return a network's name for a message."""
    # A class may be a Network's, so the name stands alone.
    return f"NetworkAttachmentDefinition {network}" if is_definition(network) else short_name(network)


def missing(network: str, *, is_bare: bool) -> str:
    """Return the clause that nothing has this name. A Network that is invalid or very new has no class yet."""
    if is_bare:
        return f"there is no ready Network {short_name(network)}, and {describe(network)} does not exist"
    if is_class(network):
        return f"there is no ready Network and no DeviceClass {describe(network)}"
    return f"{describe(network)} does not exist"
