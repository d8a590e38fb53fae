"""Turns the host links that the settings select into devices."""

from __future__ import annotations

import re
from collections.abc import Sequence
from dataclasses import dataclass
from pathlib import Path

from dragoman_hookspecs import AttributeValue, Device, DeviceError, FilterValue
from dragoman_kit import hardware, identity, pci, rdma, tags
from dragoman_kit.netlink import LinkInfo
from dragoman_netdev.settings import Selector

_IMMOVABLE = frozenset({"bond", "bridge", "openvswitch", "team", "vrf"})
_REPRESENTOR = re.compile(r"(c\d+)?pf\d+([vs]f\d+)?")
"""``phys_port_name`` of a switchdev representor (Documentation/networking/representors.rst)."""


@dataclass(frozen=True, slots=True, kw_only=True)
class _Nic:
    """``virtual``: no hardware is behind the link. ``multiport``: its hardware has further links."""

    link: LinkInfo
    driver: str | None
    function: pci.PciDevice | None = None
    virtual: bool = False
    multiport: bool = False


def discover(sys: Path, selectors: Sequence[Selector], links: Sequence[LinkInfo]) -> tuple[list[Device], list[str]]:
    """Return the devices, and the reason for each selected link that cannot be offered."""
    devices, problems = [], []
    rdma_devices = rdma.devices(sys)
    by_mac: dict[str | None, list[LinkInfo]] = {}
    for link in links:
        by_mac.setdefault(link.permanent_mac or link.mac, []).append(link)
    for link in links:
        try:
            if nic := _select(sys, selectors, link):
                _check_movable(nic, by_mac[link.permanent_mac or link.mac])
                devices.append(_device(sys, nic, rdma_devices))
        except (OSError, DeviceError) as error:
            problems.append(f"link {link.name} is not offered: {error}")
    return devices, problems


def _select(sys: Path, selectors: Sequence[Selector], link: LinkInfo) -> _Nic | None:
    candidates = [selector for selector in selectors if selector.matches_name(link)]
    if not candidates or identity.tag_of(link) is not None:
        return None
    nic = _inspect(sys, link)
    if nic.virtual:
        candidates = [selector for selector in candidates if selector.asks_for_virtual(link)]
    elif _is_representor(sys, link.name):
        return None
    return nic if any(selector.matches_hardware(nic.driver, nic.function) for selector in candidates) else None


def _inspect(sys: Path, link: LinkInfo) -> _Nic:
    device = hardware.device_of(sys, link)
    if device is None:
        return _Nic(link=link, driver=link.kind, virtual=True)
    driver = sys / device / "driver"
    address = pci.address_of_link(sys, link.name)
    return _Nic(
        link=link,
        driver=driver.readlink().name if driver.is_symlink() else None,
        function=pci.read(sys, address) if address else None,
        multiport=hardware.link_count(sys, device) > 1,
    )


def _identity(nic: _Nic) -> str:
    return f"mac:{nic.link.permanent_mac or nic.link.mac}" if nic.multiport else identity.identify(nic.link)


def _check_movable(nic: _Nic, same_mac: Sequence[LinkInfo]) -> None:
    link = nic.link
    if link.kind in _IMMOVABLE:
        raise DeviceError(f"the kernel does not move a {link.kind} link between network namespaces")
    if not _identity(nic).startswith("mac:"):
        return
    if not (link.mac or "").strip("0:"):
        raise DeviceError("it has neither a PCI address nor a MAC address to be recognised by")
    # Hardware keeps its identity when a VLAN on top of it inherits the MAC.
    if twins := [other.name for other in same_mac if other != link and (other.permanent_mac or not link.permanent_mac)]:
        raise DeviceError(f"it is recognised by its MAC address, which {twins[0]} also has; give it one of its own")


def _name(nic: _Nic) -> str:
    """Hardware is not named after its link: it may return from a pod under the pod's name for it."""
    if nic.virtual:
        return tags.device_name(f"nic-{nic.link.name}")
    if nic.function and not nic.multiport:
        return "nic-" + re.sub("[:.]", "-", nic.function.address)
    return "nic-" + (nic.link.permanent_mac or nic.link.mac or "").replace(":", "")


def _device(sys: Path, nic: _Nic, rdma_devices: Sequence[rdma.RdmaDevice]) -> Device:
    link, function = nic.link, nic.function
    rdma_names = rdma.of_link(rdma_devices, link.name, function.address if function else None)
    speed = "" if nic.virtual else _read(sys, link.name, "speed")
    attributes: dict[str, AttributeValue | None] = {
        "ifName": link.name,
        "mac": link.mac,
        "mtu": link.mtu,
        "speed": int(speed) if speed.isdigit() else None,
        "carrier": link.carrier,
        "driver": nic.driver,
        "rdma": bool(rdma_names),
        "rdmaDevice": min(rdma_names, default=None),
    }
    filters: dict[str, FilterValue] = {"ifNames": frozenset({link.name, *link.altnames}), "drivers": nic.driver or ""}
    parents: list[str] = []
    if function:
        attributes |= {"vendor": function.vendor, "product": function.device, **function.standard_attributes()}
        filters |= {
            "pciAddrs": function.address,
            "vendorIDs": _ids(function.vendor),
            "deviceIDs": _ids(function.device),
        }
    if function and function.physical_function:
        parents = [name for name in pci.link_names(sys, function.physical_function) if not _is_representor(sys, name)]
        filters["pfNames"] = frozenset(parents)
    return Device(
        name=_name(nic),
        identity=_identity(nic),
        link=link.name,
        depends_on=tuple(parents),
        attributes={name: value for name, value in attributes.items() if value is not None},
        filter_values=filters,
        unhealthy=f"link {link.name} has no carrier" if link.up and not (link.carrier or nic.virtual) else "",
    )


def _ids(pci_id: str) -> frozenset[str]:
    return frozenset({pci_id, pci_id.removeprefix("0x")})


def _is_representor(sys: Path, name: str) -> bool:
    return _REPRESENTOR.fullmatch(_read(sys, name, "phys_port_name")) is not None


def _read(sys: Path, link: str, attribute: str) -> str:
    """Return "" if the driver has no value, which sysfs reports as an error."""
    try:
        return (sys / "class/net" / link / attribute).read_text().strip()
    except OSError:
        return ""
