"""Builds the entries of a pod's ``network-status`` annotation from its devices and the links in its namespace.

The Network Plumbing Working Group's specification defines the entries.
"""

import contextlib
from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, field, replace
from ipaddress import ip_interface
from typing import Final

from dragoman_hookspecs import Dns, ForeignLink, JsonObject, PodDevice, ReportAs, ReportPod
from dragoman_kit import netns, schema
from dragoman_kit.hardware import pci, vfio
from dragoman_kit.netlink import LinkInfo, Netlink, step
from dragoman_kit.pod import FoundLink, find_attached

DEFAULT_INTERFACE: Final = "eth0"
"""What containerd and CRI-O call the link of the cluster's network."""
DEFAULT_NAME: Final = "default"
"""The network name of the entry for eth0. It cannot be mistaken for a definition, whose name has a slash."""
_PCI_ATTRIBUTES: Final = {"pci-address": pci.PCI_BUS_ID, "pf-pci-address": "pfPciBusID", "rdma-device": "rdmaDevice"}
"""For each key of an entry's ``device-info``, the device attribute that has its value."""


@dataclass(frozen=True, slots=True, kw_only=True)
class _Link:
    """What an entry shows of a link."""

    mac: str | None = None
    mtu: int | None = None
    addresses: Iterable[str] = ()
    """With their prefix length."""
    gateways: Iterable[str] = ()
    """The gateways of its default routes, in any table."""
    taken_by_guest: bool = False
    """Whether a virtual machine in the pod has taken the link."""


@dataclass(frozen=True, slots=True, kw_only=True)
class PodEntries:
    """The entries of a pod, and the links about which only its stored annotations know more."""

    entries: Sequence[JsonObject] = ()
    others: set[str] = field(default_factory=set)
    """The names of the pod's links that have no entry."""
    of_guest: set[str] = field(default_factory=set)
    """The names of the links that a virtual machine has taken."""


def of_pod(request: ReportPod) -> PodEntries:
    """Return the entries of the default network and the devices.

    A device gets an entry if its parameter ``reportAs`` names a network, as the classes of Multus definitions do.
    Without such a device there are no entries at all. Raises ``DeviceError`` if the namespace cannot be read.
    """
    named: list[tuple[PodDevice, ReportAs]] = []
    for device in request.devices:
        if report_as := device.record.allocation.parameters.report_as:
            named.append((device, report_as))
    if not named:
        return PodEntries()

    links = _read_links(request)
    of_guest = {name for name, link in links.items() if link.taken_by_guest}
    entries = list(_default_entry(links))
    for device, report_as in named:
        data = device.metadata.network_data or {}
        interface = data.get("interfaceName")
        link = links.pop(interface, None) if interface and device.record.attached else None
        # Under vfio there is no link, and the application applies the addresses.
        link = link or _Link(mac=data.get("hardwareAddress"), addresses=data.get("ips", ()), gateways=_gateways(device))
        entries.append(_entry(report_as, interface, link) | _device_info(device))
    # The loop has taken the devices' links out of ``links``.
    return PodEntries(entries=entries, others=links.keys() - {DEFAULT_INTERFACE}, of_guest=of_guest)


def _default_entry(links: Mapping[str, _Link]) -> Iterator[JsonObject]:
    if DEFAULT_INTERFACE in links:
        yield _entry(ReportAs(name=DEFAULT_NAME), DEFAULT_INTERFACE, links[DEFAULT_INTERFACE]) | {"default": True}


def _entry(network: ReportAs, interface: str | None, link: _Link) -> JsonObject:
    values = {
        "name": network.name,
        "interface": interface,
        "ips": [str(ip_interface(address).ip) for address in link.addresses],
        "mac": link.mac,
        "mtu": link.mtu,
        "gateway": list(dict.fromkeys(link.gateways)),
    }
    return {key: value for key, value in values.items() if value} | {"dns": schema.encode(network.dns or Dns())}


def _gateways(device: PodDevice) -> list[str]:
    routes = device.record.allocation.parameters.routes
    return [route.gateway for route in routes if route.gateway and not route.network.prefixlen]


def _device_info(device: PodDevice) -> JsonObject:
    attributes = device.metadata.attributes
    info = {}
    for key, name in _PCI_ATTRIBUTES.items():
        if value := attributes.get(name, {}).get("string"):
            info[key] = value
    if "pci-address" not in info:
        return {}
    if device.record.allocation.parameters.enables("need_vhost_net"):
        info["vhost-net"] = vfio.VHOST_NET
    return {"device-info": {"type": "pci", "version": "1.1.0", "pci": info}}


def _read_links(request: ReportPod) -> dict[str, _Link]:
    if request.netns is None:
        return {}
    with (
        step(f"read the links of pod {request.namespace}/{request.name}"),
        netns.opened(request.netns) as handle,
        Netlink.inside(handle) as netlink,
    ):
        links = {}
        for name, located in _find_links(request, netlink.links()):
            if located.placeholder:
                # A virtual machine has taken the link, and a placeholder link in the pod keeps its name.
                links[name] = replace(_read_link(netlink, located.placeholder), taken_by_guest=True)
            elif located.link:
                links[name] = _read_link(netlink, located.link)
        return links


def _find_links(request: ReportPod, links: Sequence[LinkInfo]) -> Iterator[tuple[str, FoundLink]]:
    """Yield the devices' links under the names that they were attached as, and the other links that are in use.

    ``find_attached`` also finds the placeholder of a link that a virtual machine has taken. It raises ``ForeignLink``
    if the name now belongs to another link than the device's.
    """
    own = {device.record.attached.interface: device.record for device in request.devices if device.record.attached}
    for name, record in own.items():
        with contextlib.suppress(ForeignLink):
            yield name, find_attached(links, name, record)

    for link in links:
        if link.name in own:
            continue
        if _is_used(link):
            yield link.name, FoundLink(link=link)
            continue
        located = find_attached(links, link.name)
        if located.placeholder:
            yield link.name, located


def _is_used(link: LinkInfo) -> bool:
    """Return whether a link is a network of the pod.

    The kernel gives each namespace idle tunnel links, and rate limits and VRFs add links that are no networks.
    """
    return link.up and link.name != "lo" and link.kind not in ("ifb", "vrf")


def _read_link(netlink: Netlink, link: LinkInfo) -> _Link:
    addresses = [entry.get("local") or entry["address"] for entry in netlink.addresses(link.index)]
    # A route without a prefix length is a default route. Addresses in fe80: are link-local, and are left out.
    routes = (route for route in netlink.routes(link.index) if not route.get("dst_len"))
    return _Link(
        mac=link.mac,
        mtu=link.mtu,
        addresses=[address for address in addresses if not address.startswith("fe80:")],
        gateways=[route["gateway"] for route in routes if route.get("gateway")],
    )
