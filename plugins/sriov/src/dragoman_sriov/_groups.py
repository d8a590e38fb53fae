"""The setting ``groups``: named groups of VFs, and the default parameters that their claims get."""

import re
from collections.abc import Iterator
from dataclasses import dataclass, field
from typing import Literal

from dragoman_hookspecs import Allocation, Fault, InvalidConfig, JsonObject
from dragoman_kit.hardware import pci
from dragoman_kit.host import Selector
from dragoman_kit.networks import is_hardware_entry
from dragoman_kit.schema import NOT_EMPTY

DEFAULTS = "defaults"
"""The key of a group's defaults in a device's private data."""

_RANGE = re.compile(r"([0-9]{1,5})(?: ?- ?([0-9]{1,5}))?")


@dataclass(frozen=True, slots=True, kw_only=True)
class Group:
    """The VFs that match every field given. A VF belongs to one group."""

    name: str
    """The attribute `entry` of its VFs."""
    pfs: tuple[Selector, ...] = field(default=(), metadata=NOT_EMPTY)
    """Only VFs of a PF that one of these matches."""
    indexes: tuple[int | str, ...] = field(default=(), metadata=NOT_EMPTY)
    """Only VFs with these numbers, or in ranges such as "0-3"."""
    selectors: tuple[Selector, ...] = field(default=(), metadata=NOT_EMPTY)
    """Only VFs that one of these matches. `ifNames`, `macs` and `defaultRoute` are refused here; use `pfs`."""
    link_layer: Literal["Ethernet", "InfiniBand"] | None = None
    """Only VFs whose PF has this link layer."""
    rdma: bool | None = None
    """With `true`, only VFs with an RDMA device. With `false`, pods get the VFs without their RDMA devices."""
    priority: int = 0
    """Of several groups that match a VF, the lowest number wins, and then the first."""
    vf_count: int | None = None
    """Number of VFs to create on each PF in `pfs`. If several groups or `ifaces` set one, the highest wins."""
    mtu: int | None = None
    """The default of the parameter `mtu`. The MTU of each PF in `pfs` is raised to this value."""
    driver: Literal["kernel", "vfio-pci"] | None = None
    """The default of the parameter `driver`."""
    need_vhost_net: bool = False
    """The default of the parameter `needVhostNet`."""
    optional: bool = False
    """Report no problem on a node where `pfs` matches no PF."""

    def __post_init__(self) -> None:
        if faults := tuple(self._faults()):
            raise InvalidConfig(faults)

    @classmethod
    def if_empty(cls, rest: JsonObject) -> JsonObject:
        """Return what a group with an empty list is read as: one that matches no PF."""
        return rest | {"pfs": [Selector.if_empty({})]}

    @property
    def is_of_network(self) -> bool:
        """Whether a Network has generated it."""
        return is_hardware_entry(self.name, "sriov")

    @property
    def defaults(self) -> JsonObject:
        """The parameters that a claim gets unless it sets them."""
        parameters = {"mtu": self.mtu, "driver": self.driver, "needVhostNet": self.need_vhost_net}
        return {key: value for key, value in parameters.items() if value}

    def has(self, index: int, function: pci.PciDevice, *, rdma: bool) -> bool:
        """Return whether a VF of one of the group's PFs matches. ``rdma`` says whether the VF has an RDMA device."""
        if self.indexes and not any(index in _range(item) for item in self.indexes):
            return False
        if self.selectors and not any(
            selector.matches_hardware(function.driver, function) for selector in self.selectors
        ):
            return False
        return rdma or not self.rdma

    def _faults(self) -> Iterator[Fault]:
        if not self.name:
            yield Fault("name", "must not be empty")
        for index, item in enumerate(self.indexes):
            if not _range(item):
                yield Fault(f"indexes[{index}]", f"must be the number of a VF or a range such as 0-3, not {item!r}")
        for index, selector in enumerate(self.selectors):
            if selector.needs_link or selector.default_route:
                yield Fault(f"selectors[{index}]", "a VF has no lasting interface; choose its PF with pfs")
        if self.vf_count is not None and not self.pfs:
            yield Fault("vfCount", "needs pfs")
        for key, value, lowest in (("vfCount", self.vf_count, 0), ("mtu", self.mtu, 68)):
            if value is not None and not lowest <= value <= 65535:
                yield Fault(key, f"must be between {lowest} and 65535, not {value}")


def defaults(allocation: Allocation) -> JsonObject:
    """Return the defaults of the group that the VF was in when its claim was prepared."""
    parameters: JsonObject = allocation.device.private.get(DEFAULTS, {})
    return parameters


def _range(item: int | str) -> range:
    """Return the numbers that 5 or "0-3" stands for. The range is empty if ``item`` is malformed."""
    match = _RANGE.fullmatch(str(item))
    return range(int(match[1]), int(match[2] or match[1]) + 1) if match else range(0)
