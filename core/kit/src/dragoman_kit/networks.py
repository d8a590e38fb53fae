"""Names and formats that several plugins must agree on.

They are the status that the controller writes on a NetworkAttachmentDefinition, the classes that may use its devices
or those of a Network, the extended resources that align a container with the NUMA node of its devices
(*NUMA tokens*), and the shared device that counts a node's VFs.
"""

import hashlib
import re
from collections.abc import Iterable
from dataclasses import dataclass
from enum import StrEnum
from ipaddress import IPv4Network, IPv6Network
from typing import ClassVar, Final

from dragoman_hookspecs import Device, JsonObject
from dragoman_kit import entries
from dragoman_kit.wording import as_utf8

__all__ = [
    "HOST_ADDRESS",
    "KEPT_ANNOTATION",
    "NAMESPACES_ANNOTATION",
    "NETWORK_ANNOTATION",
    "NETWORK_ENTRY",
    "NUMA_TOKEN_PREFIX",
    "RIVALS_ANNOTATION",
    "STATUS_ANNOTATION",
    "VLAN_ANNOTATION",
    "DefinitionEntry",
    "NetworkState",
    "NetworkStatus",
    "VfCount",
    "addressed_nics_entry",
    "is_hardware_entry",
    "may_serve_several",
    "network_fragment_name",
    "network_of_fragment",
    "numa_token",
    "shares_vlans",
    "stays_on_link",
]

STATUS_ANNOTATION: Final = "multus.dragoman.dev/status"
NUMA_TOKEN_PREFIX: Final = "numa.dragoman.dev/"  # noqa: S105 - not a secret
"""The start of every name that ``numa_token`` returns."""
_GENERATED: Final = "multus."
"""Begins the name of each DeviceClass and ConfigFragment that is generated from a definition."""
NETWORK_ANNOTATION: Final = "network.dragoman.dev/network"
"""On a class, pool or fragment that is generated from a Network: that Network's name."""
KEPT_ANNOTATION: Final = "network.dragoman.dev/kept-for-claims-until"
"""On a Network's outdated fragment or pool: the creation time of the newest claim that may use it."""
NAMESPACES_ANNOTATION: Final = "network.dragoman.dev/namespaces"
"""On a Network's fragment: the only namespaces that may still use it, separated by commas. A lone comma means none.

The controller sets it if it can remove a namespace neither from the class nor from the pool."""
RIVALS_ANNOTATION: Final = "network.dragoman.dev/rivals"
"""On a Network's fragment: the Networks that assign the same addresses in its VLAN, separated by commas."""
VLAN_ANNOTATION: Final = "network.dragoman.dev/vlan"
"""On a Network's fragment whose entry has shared VLANs: the only one of them that the Network uses."""
NETWORK_ENTRY: Final = re.compile("network-.+-[0-9a-f]{10}")
"""Matches the whole attribute ``entry`` of Networks' devices. The chart's classes avoid them by the same pattern."""
HOST_ADDRESS: Final = "hostAddress"
"""An attribute of a Network's NIC: the node's address on it, or "" if there is none or the Network names the NIC."""
_NETWORK_FRAGMENT: Final = re.compile(r"network\.([-a-z0-9]+)\.[0-9a-f]{10}")


def is_hardware_entry(entry: str, network_type: str) -> bool:
    """Return whether a Network of the type ``sriov`` or ``netdev`` has generated the entry.

    ``NETWORK_ENTRY`` alone would also match the VFs of an extended resource with a name such as ``network_a``.
    """
    return entry.startswith(f"network-{network_type}-") and NETWORK_ENTRY.fullmatch(entry) is not None


def shares_vlans(device: Device) -> bool:
    """Return whether the device is the one that the VLAN Networks of its parent share."""
    return entries.has_shared_vlans(device) and bool(NETWORK_ENTRY.fullmatch(str(device.attributes[entries.ATTRIBUTE])))


def may_serve_several(device: Device) -> bool:
    """Return whether further Networks can join the device, which the scheduler then allocates at once."""
    entry = str(device.attributes.get(entries.ATTRIBUTE, ""))
    return shares_vlans(device) or is_hardware_entry(entry, "sriov") or is_hardware_entry(entry, "netdev")


def addressed_nics_entry(entry: str) -> str:
    """Return the name of the companion that lets a Network's netdev entry take NICs with an address of the node.

    It is a second entry and not a setting, because agents up to 0.1.8 refuse a fragment with an unknown key.
    """
    return f"{entry}-addressed"


def network_fragment_name(network: str, revision: str) -> str:
    """Return the name of a Network's ConfigFragment. ``revision`` has ten hexadecimal digits."""
    return f"network.{network}.{revision}"


def network_of_fragment(name: str) -> str:
    """Return the Network in a name that ``network_fragment_name`` has returned, or ""."""
    named = _NETWORK_FRAGMENT.fullmatch(name)
    return named[1] if named else ""


def stays_on_link(destination: IPv4Network | IPv6Network) -> bool:
    """Return whether a Network's route to it takes none of the ``gateways``: it is multicast or 255.255.255.255."""
    return destination.is_multicast or destination == IPv4Network("255.255.255.255")


class NetworkState(StrEnum):
    """Whether new pods can use a definition. The values are a stored format."""

    READY = "Ready"
    REFUSED = "Refused"
    LEFT_TO_MULTUS = "Left to Multus"


_SEPARATORS: Final = {NetworkState.READY: "; ", NetworkState.REFUSED: ": ", NetworkState.LEFT_TO_MULTUS: ": "}


@dataclass(frozen=True, slots=True)
class NetworkStatus:
    """The controller's status of a definition. ``str`` encodes it for the annotation."""

    state: NetworkState | None
    """For programs. None if it is unknown."""
    message: str = ""
    """For people."""

    @classmethod
    def of(cls, definition: JsonObject) -> NetworkStatus:
        """Return the status in a definition's annotation."""
        annotations = definition["metadata"].get("annotations")
        return cls.decode(str(annotations.get(STATUS_ANNOTATION) or "") if isinstance(annotations, dict) else "")

    @classmethod
    def decode(cls, encoded: str) -> NetworkStatus:
        """Decode what any release has written. Anything else becomes the message of an unknown state."""
        for state, separator in _SEPARATORS.items():
            head, _, message = encoded.partition(separator)
            if head == state:
                return cls(state, message)
        return cls(None, encoded)

    def __str__(self) -> str:
        if self.state is None:
            return self.message
        return f"{self.state}{_SEPARATORS[self.state]}{self.message}" if self.message else self.state.value


@dataclass(frozen=True, slots=True)
class DefinitionEntry:
    """An entry of a manager's settings that exists only for definitions or Networks. Its devices refuse other classes.

    The VFs of an extended resource are not such devices: their fragment comes from the resource, and any class may
    select them.
    """

    ANNOTATION: ClassVar[str] = "multus.dragoman.dev/definition"
    """On an object that the controller has generated: its definition, as ``namespace/name``."""

    definitions: frozenset[str]
    """The definitions that share the entry, as ``namespace/name``."""
    networks: frozenset[str] = frozenset()
    """The Networks that share the entry. The class of each has the same name."""

    @classmethod
    def of(cls, fragments: Iterable[tuple[str, str]]) -> DefinitionEntry | None:
        """Return the entry that these ConfigFragments have, or None unless all were generated.

        Each fragment is given as its name and its ``ANNOTATION``, or "".
        """
        definitions, networks = set(), set()
        for name, annotation in fragments:
            if of_network := network_of_fragment(name):
                networks.add(of_network)
            elif name.startswith(_GENERATED):
                # A converted fragment has no annotation, and is named multus.NAMESPACE.NAME.
                definitions.add(annotation or name.removeprefix(_GENERATED).replace(".", "/", 1))
            else:
                return None
        return cls(frozenset(definitions), frozenset(networks)) if definitions or networks else None

    def serves(self, device_class: str, report_as: str) -> bool:
        """Return whether a class may use the devices. ``report_as`` is its parameter ``reportAs.name``, or ""."""
        if not self.definitions:
            return device_class in self.networks
        # A generated class selects only its own entry. Its fragment may still be on the way, if it shares that entry.
        return device_class.startswith(_GENERATED) or report_as in self.definitions


def numa_token(resource: str) -> str:
    """Return the extended resource whose limit aligns a container with a resource's devices. Raises ``ValueError``."""
    if len(resource) > 63 or not re.fullmatch(r"[a-z0-9][-a-z0-9.]*/[-A-Za-z0-9_.]*[A-Za-z0-9]", resource):
        raise ValueError(f"must be a resource such as intel.com/fast, of at most 63 characters, not {resource!r}")
    return NUMA_TOKEN_PREFIX + resource.replace("/", "_")  # a prefix has no underscore, so no two names collide


class VfCount:
    """The names for the shared device through which a node publishes how many VFs it has.

    The device's name is ``DEVICE``. If the node's agent counts VFs, the device has the attribute ``ATTRIBUTE``, and one
    capacity for each resource name.
    """

    DEVICE: Final = "vf-count"
    ATTRIBUTE: Final = "countsVFs"

    @staticmethod
    def capacity(resource_name: str) -> str:
        """Return the name of the capacity that counts the devices with this attribute ``resourceName``."""
        # A capacity's name is a C identifier of at most 32 characters. A name that had to be changed gets a digest.
        identifier = re.sub("[^A-Za-z0-9]", "_", resource_name)[:28]
        if identifier == resource_name:
            return f"vfs_{identifier}"
        digest = hashlib.sha256(as_utf8(resource_name).encode()).hexdigest()
        return f"vfs_{identifier[:19]}_{digest[:8]}"
