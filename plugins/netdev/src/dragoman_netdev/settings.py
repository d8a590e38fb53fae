"""Settings of the netdev manager, which select the host's devices that it offers, and helpers that apply them.

Selectors with the same name form an *entry*. A device shows that name in its attribute ``entry``.
"""

from collections.abc import Sequence
from dataclasses import dataclass, replace
from pathlib import Path
from typing import Literal

from dragoman_hookspecs import Device, Fault, InvalidConfig
from dragoman_kit import entries
from dragoman_kit.hardware import pci, rdma
from dragoman_kit.hardware.rdma_only import Facts
from dragoman_kit.host import Selector

__all__ = ["NamedSelector", "NetdevSettings", "Selector"]


@dataclass(frozen=True, slots=True, kw_only=True)
class NamedSelector(Selector):
    """Selects the interfaces that match one value of every field given."""

    name: str = ""
    """The devices' attribute `entry`. If several selectors match, an unnamed one wins. Otherwise the first wins."""
    standalone: bool = False
    """Only PCI functions that have neither VFs nor a PF on the node."""
    rdma: bool | None = None
    """With `true`, only PCI functions with an RDMA device. With `false`, pods get links without their RDMA devices."""
    link_layer: Literal["Ethernet", "InfiniBand"] | None = None
    """Only PCI functions with this link layer."""


@dataclass(frozen=True, slots=True, kw_only=True)
class NetdevSettings:
    """Host interfaces and RDMA devices that pods may take."""

    selectors: tuple[NamedSelector, ...] = ()
    """A device is offered if any selector matches it. `defaultRoute` is refused, because the node needs that link."""

    def __post_init__(self) -> None:
        faults = [
            Fault(f"selectors[{index}].defaultRoute", "the node needs that link, so no pod can take it; use macvlan")
            for index, selector in enumerate(self.selectors)
            if selector.default_route
        ]
        faults += entries.name_faults("selectors", list(map(_name, self.selectors)))
        if faults:
            raise InvalidConfig(faults)


def by_entry(selectors: Sequence[Selector]) -> dict[str, list[Selector]]:
    """Group selectors by name, in the order of precedence. Those without a name come first, under ""."""
    groups: dict[str, list[Selector]] = {"": []}
    for selector in selectors:
        groups.setdefault(_name(selector), []).append(selector)
    return groups


def fitting(sys: Path, selectors: Sequence[Selector], function: pci.PciDevice | None) -> list[Selector]:
    """Return the selectors whose ``standalone``, ``rdma`` and ``linkLayer`` a device meets."""
    return [
        selector for selector in selectors if not isinstance(selector, NamedSelector) or _fits(sys, selector, function)
    ]


def _fits(sys: Path, selector: NamedSelector, function: pci.PciDevice | None) -> bool:
    if not (selector.standalone or selector.rdma or selector.link_layer):
        return True
    if function is None:
        return False
    if selector.standalone:
        if function.physical_function:  # It is a VF.
            return False
        if (pci.device_path(sys, function.address) / "virtfn0").exists():  # It has VFs.
            return False

    rdma_names = rdma.names_of(sys, function.address)
    is_infiniband = bool(rdma_names) and Facts.read(sys, rdma_names[0]).link_layer == "InfiniBand"
    link_layer = "InfiniBand" if is_infiniband else "Ethernet"
    if selector.rdma and not rdma_names:
        return False
    return selector.link_layer in (None, link_layer)


def giving_rdma(selectors: Sequence[Selector]) -> list[Selector]:
    """Return the selectors whose devices come with their RDMA devices."""
    return [selector for selector in selectors if not isinstance(selector, NamedSelector) or selector.rdma is not False]


def with_entry(device: Device, name: str) -> Device:
    """Add the attribute ``entry``, unless the name is empty."""
    return replace(device, attributes={**device.attributes, entries.ATTRIBUTE: name}) if name else device


def _name(selector: Selector) -> str:
    # Programs may pass plain selectors.
    return selector.name if isinstance(selector, NamedSelector) else ""
