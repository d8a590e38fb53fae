"""Describes PCI functions as devices, and finds those that have no link on the host.

These are RDMA devices without a link, and NICs that *rest on vfio*: the host keeps them bound to vfio-pci.

A *selector* is an item of the settings that chooses devices. Selectors with the same name form an *entry*.
"""

import re
from collections.abc import Callable, Container, Sequence
from dataclasses import replace
from pathlib import Path

from dragoman_hookspecs import Device, DeviceError, FilterValue, LinkSource
from dragoman_kit import hardware
from dragoman_kit.hardware import pci, pci_drivers, rdma, vfio
from dragoman_kit.hardware.rdma_only import Facts
from dragoman_kit.host import Selector, is_representor
from dragoman_netdev.settings import by_entry, fitting, giving_rdma, with_entry

_NETWORK_CLASS = "0x02"
"""How the PCI class code of a network controller begins."""

type _Describe = Callable[[Path, Sequence[Selector], pci.PciDevice], Device | None]


def device_name(address: str) -> str:
    """Return the name of a function, which is the same under every driver, so that it is never offered twice."""
    return "nic-" + re.sub("[:.]", "-", address)


def address_of(device: Device) -> str | None:
    """Return the address of the function that a device is, or is a port of."""
    address = device.attributes.get(pci.PCI_BUS_ID)
    return address if isinstance(address, str) else None


def is_whole_function(device: Device) -> bool:
    """Return whether a device is a whole PCI function, unlike a virtual or netvsc link, or one of several ports."""
    return device.name == device_name(address_of(device) or "")


def is_rdma_only(device: Device) -> bool:
    """Return whether the device was published as an RDMA device without a link."""
    return device.link is None and "rdmaDevice" in device.attributes


def rests_on_vfio(device: Device) -> bool:
    """Return whether the device was published as a NIC that the host keeps bound to vfio."""
    return device.link is None and not is_rdma_only(device)


def with_function(sys: Path, device: Device, function: pci.PciDevice) -> Device:
    """Add the attributes and filter values of a function. A VF depends on its PF's link."""
    filters: dict[str, FilterValue] = {
        "pciAddrs": function.address,
        "vendorIDs": function.vendor,
        "deviceIDs": function.device,
    }
    parents: list[str] = []
    if function.physical_function:
        names = pci.link_names(sys, function.physical_function)
        parents = [name for name in names if not is_representor(sys, name)]
        filters["pfNames"] = frozenset(parents)

    attributes = {"vendor": function.vendor, "product": function.device, **function.standard_attributes()}
    return replace(
        device,
        attributes={**device.attributes, **attributes},
        filter_values={**device.filter_values, **filters},
        depends_on=tuple(parents),
    )


def discover(sys: Path, selecting: Sequence[Selector], held: Container[str]) -> tuple[list[Device], list[str]]:
    """Return the selected functions without a link, and the reason for each that cannot be offered.

    ``held`` has the PCI addresses that claims have under vfio. They are left out, because the agent keeps publishing a
    claimed device as it was.
    """
    hardware_selectors = [selector for selector in selecting if not selector.needs_link]
    devices, problems = [], []

    def add(address: str, selectors: Sequence[Selector], describe: _Describe) -> None:
        """Add the device that ``describe`` makes of the function, or the reason why it cannot be offered."""
        try:
            function = pci.read(sys, address)
            if device := describe(sys, selectors, function):
                # The device belongs to the first entry that matches.
                entry = next(name for name, group in by_entry(selectors).items() if _is_selected(sys, group, function))
                gives_rdma = _is_selected(sys, giving_rdma(by_entry(selectors)[entry]), function)
                devices.append(with_entry(device if gives_rdma else rdma.withheld(device), entry))
        except (OSError, DeviceError) as error:
            problems.append(f"{address} is not offered: {error}")

    if hardware_selectors:
        for address in _rdma_without_link(sys):
            add(address, giving_rdma(hardware_selectors), _rdma_device)

    # A NIC on vfio may belong to a virtual machine or to the host's own DPDK program. So only a selector that names its
    # PCI address or a vfio driver can select it, and vendor IDs are not enough.
    vfio_selectors = [
        selector
        for selector in hardware_selectors
        if selector.pci_addrs or any(map(pci_drivers.is_vfio, selector.drivers))
    ]
    if vfio_selectors:
        for path in sorted(sys.glob("bus/pci/devices/*")):
            if pci_drivers.is_vfio(pci.driver(sys, path.name)) and path.name not in held:
                add(path.name, vfio_selectors, _vfio_device)
    return devices, problems


def _rdma_without_link(sys: Path) -> list[str]:
    """Return the PCI addresses of the functions that have an RDMA device but no link."""
    addresses = {device.parent for device in rdma.devices(sys) if pci.is_address(device.parent) and not device.links}
    # The count includes a link that is in a pod.
    return sorted(address for address in addresses if not hardware.link_count(sys, f"bus/pci/devices/{address}"))


def _rdma_device(sys: Path, selecting: Sequence[Selector], function: pci.PciDevice) -> Device | None:
    """Return the device for an RDMA function without a link, or None if it is not to be offered."""
    if not _is_selected(sys, selecting, function):
        return None
    if not (names := rdma.names_of(sys, function.address)):
        return None
    facts = Facts.read(sys, names[0])
    if facts.link_layer == "Ethernet":  # RoCE needs a link, which its driver is about to create.
        return None
    device = _device(sys, function)
    return replace(device, attributes={**device.attributes, **facts.attributes()}, unhealthy=facts.unhealthy)


def _vfio_device(sys: Path, selecting: Sequence[Selector], function: pci.PciDevice) -> Device | None:
    """Return the device for a NIC on vfio, or None if it is not to be offered. Raises ``DeviceError`` if unusable."""
    # A VF whose PF is visible here is left out, because the sriov manager binds it to vfio and back at any time.
    if function.physical_function or not _is_selected(sys, selecting, function):
        return None
    if not (pci.device_path(sys, function.address) / "class").read_text().startswith(_NETWORK_CLASS):
        return None
    if pci_drivers.is_open(sys, function.address):
        raise DeviceError("a process has it open through vfio")
    vfio.require_usable(sys, function.address)
    return _device(sys, function)


def _is_selected(sys: Path, selecting: Sequence[Selector], function: pci.PciDevice) -> bool:
    matching = [selector for selector in selecting if selector.matches_hardware(function.driver, function)]
    # `fitting` checks the selectors' further fields: standalone, rdma and linkLayer.
    return bool(fitting(sys, matching, function))


def _device(sys: Path, function: pci.PciDevice) -> Device:
    device = Device(
        name=device_name(function.address),
        identity=f"pci:{function.address}",
        link_source=LinkSource.NONE,
        attributes={"driver": function.driver or "", "rdma": False},
        filter_values={"drivers": function.driver or ""},
    )
    return with_function(sys, device, function)
