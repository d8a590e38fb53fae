"""The API paths and annotations of network policy, and the names of networks.

A policy's annotations say which networks it applies to. In this package, a *network* is a string: ``namespace/name``
for a NetworkAttachmentDefinition, and ``class:name`` for a DeviceClass. A Network's class has its name.
"""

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

_CLASS: Final = "class:"


def class_network(device_class: str) -> str:
    """Return the network name of a DeviceClass."""
    return f"{_CLASS}{device_class}"


def is_class(network: str) -> bool:
    """Return whether a network is a class's, and not a definition's."""
    return "/" not in network


def networks_of(device_class: str, report_as: str) -> frozenset[str]:
    """Return the network names of a device: that of its class, and of the definition that the class reports."""
    if "/" in report_as:
        return frozenset({class_network(device_class), report_as})
    return frozenset({class_network(device_class)})


def display_name(networks: frozenset[str]) -> str:
    """Return the name of a link's network to show: the definition's, or else the class's."""
    # A definition comes first, because False sorts before True.
    return min(networks, key=is_class).removeprefix(_CLASS)


def describe(network: str) -> str:
    """Return a network's name for a message."""
    # A class may be a Network's, so the name stands alone.
    return network.removeprefix(_CLASS) if is_class(network) else f"NetworkAttachmentDefinition {network}"


def missing(network: str) -> str:
    """Return the clause that nothing has this name. A Network that is invalid or very new has no class yet."""
    if is_class(network):
        return f"there is no ready Network and no DeviceClass {describe(network)}"
    return f"{describe(network)} does not exist"
