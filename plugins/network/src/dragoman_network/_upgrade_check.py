"""Finds, for ``config check --cluster``, the links that a Network uses now and may lose once its agents are upgraded.

Agents up to 0.1.8 take a NIC and raise a PF whether or not the node uses it, and ignore a bridge's uplink. They report
neither the node's addresses nor a PF's former MTU, so this check can only name the links to look at. It knows their
devices by the attributes that they lack. Later agents report what they refuse, and the command shows that.
"""

from collections import defaultdict
from collections.abc import Iterator, Sequence
from typing import Final, NamedTuple

from dragoman_hookspecs import ConfigWarning, Fault, InvalidConfig, JsonObject, RegisterChecks, values
from dragoman_kit import entries
from dragoman_kit.commands.kinds import NETWORKS
from dragoman_kit.generated import fragment_entries
from dragoman_kit.hardware.pci import PCI_BUS_ID
from dragoman_kit.json_access import list_at, object_at, objects_at, text_at
from dragoman_kit.networks import HOST_ADDRESS, NETWORK_ENTRY
from dragoman_kit.wording import some
from dragoman_network._entries import skips_addressed_nics
from dragoman_network.translate import Translation, translate

_ETHERNET_MTU: Final = 1500
_NODES_SHOWN: Final = 20


class _Device(NamedTuple):
    """A Network's device, as an agent up to 0.1.8 has published it."""

    node: str
    link: str
    """The NIC, PF or bridge."""
    mac: str = ""
    pci_address: str = ""
    bridge_mtu: int = 0


def register(request: RegisterChecks) -> None:
    """Register the check. The slices come first, because the check of Networks needs their devices."""
    check = _Check()
    request.add_matching("resourceSliceCount", check.read_slices)
    request.add(NETWORKS.api_version, NETWORKS.kind, lambda networks: [list(check.warnings(each)) for each in networks])
    request.add_notes(lambda: check.notes)


class _Check:
    def __init__(self) -> None:
        self.notes: list[str] = []
        self._devices: defaultdict[str, set[_Device]] = defaultdict(set)
        """By entry."""

    def read_slices(self, bodies: Sequence[JsonObject]) -> list[list[Fault]]:
        for body in bodies:
            for device in objects_at(body, "spec", "devices"):
                attributes = object_at(device, "attributes")
                entry = text_at(attributes, entries.ATTRIBUTE, "string")
                if NETWORK_ENTRY.fullmatch(entry) and attributes.keys().isdisjoint(("parentMtu", HOST_ADDRESS)):
                    self._devices[entry].update(_read(text_at(body, "spec", "nodeName"), attributes))
        return [[] for _ in bodies]

    def warnings(self, body: JsonObject) -> Iterator[Fault]:
        if not self._devices or text_at(body, "spec", "type") not in ("netdev", "sriov", "bridge"):
            return
        try:
            network = translate(body, driver="", may_share=False)
        except InvalidConfig:  # The check of its generated objects reports that.
            return

        # Agents up to 0.1.8 have only seen Networks without groups.
        spec, devices = network.spec, sorted(self._devices.get(network.links[0].entry, ()))
        if skips_addressed_nics(spec):
            yield from _nics([device for device in devices if not _is_named(network, device)])
        elif spec.type == "sriov" and spec.mtu and spec.mtu > _ETHERNET_MTU:
            yield from _pfs(spec.mtu, devices)
        elif spec.type == "bridge" and spec.mtu:
            yield from _bridges(spec.mtu, [device for device in devices if 0 < device.bridge_mtu < spec.mtu])
            if spec.mtu > _ETHERNET_MTU and any(not 0 < device.bridge_mtu < spec.mtu for device in devices):
                self.notes.append(
                    f"network {network.name}: its agents do not report the MTU of the uplinks of {spec.parent}; "
                    f"after the upgrade, new pods avoid the nodes where that is below {spec.mtu}"
                )


def _read(node: str, attributes: JsonObject) -> Iterator[_Device]:
    def text(name: str) -> str:
        return text_at(attributes, name, "string")

    if "hasUplink" in attributes:
        mtu = object_at(attributes, "defaultMtu").get("int")
        if object_at(attributes, "hasUplink").get("bool"):
            yield _Device(node, text("parentIfName"), bridge_mtu=mtu if isinstance(mtu, int) else 0)
    elif "pfName" in attributes:
        if text("pfName"):
            yield _Device(node, text("pfName"))
    elif text("ifName"):
        yield _Device(node, text("ifName"), text("mac"), text(PCI_BUS_ID))


def _is_named(network: Translation, nic: _Device) -> bool:
    selector = fragment_entries(network.links[0].fragment)["netdev"][0]
    return (
        nic.link in list_at(selector, "ifNames")
        or nic.mac in map(values.MAC.normalise, list_at(selector, "macs"))
        or nic.pci_address in map(values.PCI_ADDRESS.normalise, list_at(selector, "pciAddrs"))
    )


def _by_link(devices: Sequence[_Device]) -> Iterator[tuple[str, str]]:
    """Yield each link's name, and its nodes as text."""
    nodes = defaultdict(list)
    for device in devices:
        nodes[device.link].append(device.node)
    yield from ((link, some(names, _NODES_SHOWN)) for link, names in sorted(nodes.items()))


def _nics(devices: Sequence[_Device]) -> Iterator[Fault]:
    for link, nodes in _by_link(devices):
        yield ConfigWarning(
            "spec.selectors",
            f"after the upgrade, {link} of node {nodes} is skipped if the node has an address on it, which its agent "
            "does not report; look with `ip address`, and if pods should still take it, name it in the selectors",
        )


def _pfs(mtu: int, devices: Sequence[_Device]) -> Iterator[Fault]:
    for link, nodes in _by_link(devices):
        yield ConfigWarning(
            "spec.mtu",
            f"has raised PF {link} of node {nodes} to {mtu}, unless it had that already; after the upgrade, a PF that "
            f"the node itself uses is no longer raised, so a reboot would strand its pods; if the node uses {link}, "
            "set that MTU in the node's own network configuration first",
        )


def _bridges(mtu: int, devices: Sequence[_Device]) -> Iterator[Fault]:
    for link, nodes in _by_link(devices):
        yield ConfigWarning(
            "spec.mtu",
            f"{mtu} is above the MTU of bridge {link} on node {nodes}; after the upgrade, new pods avoid a node whose "
            "uplink has less; raise the uplink's MTU, or lower mtu",
        )
