"""Puts a definition into the form in which the kit diagnoses networks, and supplies its user's words."""

from dataclasses import dataclass, replace
from typing import ClassVar, Final

from dragoman_hookspecs import Fault
from dragoman_kit.offers import Need, Wanted, Words
from dragoman_multus._definition.generated import fragment
from dragoman_multus._definition.network import Network

_PARENT_KEYS: Final = {"bridge": "bridge", "host-device": "device"}
"""The key that names the link, for the CNI plugins in which it is not ``master``."""


@dataclass(frozen=True, slots=True)
class NotOffered(Fault):
    """A note that no node offers the network, so its pods wait."""

    reason: ClassVar[str] = "NetworkNotOffered"
    """The reason of the event that reports it."""
    advice: str


def wanted(network: Network) -> list[Wanted]:
    """Return what the network needs of a node. That is nothing if it has no entry, as with an extended resource."""
    entry, mtu = network.link.attributes.get("entry"), network.parameters.get("mtu") or 0
    words = Words(
        title=f"network {network.name}",
        link_key=f'"{_PARENT_KEYS.get(network.link.plugin, "master")}" in {definition(network)}',
        selector_key=f"its nodeSelector {network.node_label}",
    )
    needs = Need.all_in(fragment(network) or {})
    return [Wanted(replace(need, mtu=mtu), words) for need in needs if need.entry == entry]


def definition(network: Network) -> str:
    """Return the kind and name of the object that the user wrote, for a message."""
    return f"NetworkAttachmentDefinition {network.name}"
