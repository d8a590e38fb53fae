"""Choose the VF of an allocation, and record its state before anything changes it."""

from __future__ import annotations

from collections.abc import Collection
from dataclasses import asdict, dataclass

from dragoman_hookspecs import Allocation, DeviceError, HostPaths, InvalidConfig, JsonObject, Link
from dragoman_kit import identity, links, pci_drivers, rdma, uplinks, vf_settings
from dragoman_kit.configure import step
from dragoman_kit.netlink import Netlink
from dragoman_kit.pci_drivers import VFIO_PCI, Binding
from dragoman_kit.vf_settings import VfSettings
from dragoman_sriov import parameters
from dragoman_sriov.sysfs import Pf, Vf


@dataclass(frozen=True, slots=True, kw_only=True)
class Plan:
    """The VF, whether the claim uses it through vfio, and its previous state. The ledger stores these field names.

    ``pf`` and ``address`` are PCI addresses; ``model`` tells whether another card is in the slot after a reboot.
    ``link`` is the kit's snapshot of the VF's interface, which is deleted whenever the driver is unbound.
    """

    pf: str
    index: int
    address: str
    model: str
    vfio: bool
    settings: VfSettings
    binding: Binding
    link: JsonObject | None
    rdma: bool

    def to_json(self) -> JsonObject:
        """Return it as ``plan_device`` must."""
        return asdict(self)

    @classmethod
    def from_json(cls, plan: JsonObject) -> Plan:
        """Read what ``to_json`` returned."""
        return cls(**plan | {"settings": VfSettings(**plan["settings"]), "binding": Binding(**plan["binding"])})

    def find(self, pf: Pf) -> Vf | None:
        """Return the VF as it is now; None if it no longer exists. Raises ``DeviceError``."""
        with step(f"read VF {self.address}"):
            try:
                vf = pf.vf(self.index)
            except FileNotFoundError:
                return None
        return vf if (vf.function.address, _model(vf)) == (self.address, self.model) else None


def create(host: HostPaths, allocation: Allocation, taken: Collection[str]) -> Plan:
    """Plan an allocation on a VF whose address is not ``taken``. Raises ``DeviceError`` or ``InvalidConfig``."""
    pf = Pf.at(host.sys, allocation.device.private["pf"])
    name, index = require_name(pf), allocation.device.private.get("vf")
    with step(f"read the VFs of {name}"), Netlink() as netlink:
        vf = _any_free(pf, taken) if index is None else _dedicated(pf, index, taken)
        address, driver = vf.function.address, parameters.own(allocation.parameters).driver
        # A share can be any VF, so what the pod gets must not depend on how that one happens to be bound.
        vfio = pci_drivers.is_vfio(driver or (None if index is None else vf.function.driver))
        _check(pf, vf, allocation, vfio=vfio)
        link = netlink.link(vf.link) if vf.link else None
        return Plan(
            pf=pf.address,
            index=vf.index,
            address=address,
            model=_model(vf),
            vfio=vfio,
            settings=vf_settings.read(netlink, name, vf.index),
            binding=pci_drivers.binding(host.sys, address),
            link=links.snapshot(Link(name=link.name, identity=identity.identify(link)), host=host) if link else None,
            rdma=bool(link and rdma.RdmaMover(host.sys).find(link)),
        )


def require_name(pf: Pf) -> str:
    """Return the PF's interface name, through which VFs are configured. Raises ``DeviceError``."""
    if pf.name is None:
        raise DeviceError(pf.problem)
    return pf.name


def _dedicated(pf: Pf, index: int, taken: Collection[str]) -> Vf:
    if index not in pf.vf_indexes():
        raise DeviceError(f"VF {index} of {pf.name} no longer exists; recreate the pod to get another one")
    vf = pf.vf(index)
    if reason := "another claim holds it" if vf.function.address in taken else vf.unavailable:
        raise DeviceError(f"VF {vf.function.address} of {pf.name} is not available: {reason}")
    return vf


def _any_free(pf: Pf, taken: Collection[str]) -> Vf:
    protected = uplinks.protected_links()
    for vf in pf.vfs(warn=lambda _: None):
        if vf.function.address not in taken and not vf.unavailable and vf.link not in protected:
            return vf
    raise DeviceError(f"{pf.name} has no free VF; the claim is prepared when one is released")


def _check(pf: Pf, vf: Vf, allocation: Allocation, *, vfio: bool) -> None:
    if vfio and (faults := tuple(parameters.vfio_faults(allocation.parameters))):
        raise InvalidConfig(faults)
    mtu, limit = allocation.parameters.mtu, pf.link_number("mtu")
    if mtu and limit and mtu > limit:
        raise DeviceError(f"mtu {mtu} exceeds the MTU of PF {pf.name}, {limit}; raise that first")
    if vfio:
        pci_drivers.vfio_group_node(pf.sys, vf.function.address)
        if not pci_drivers.is_vfio(vf.function.driver):
            pci_drivers.require_driver(pf.sys, VFIO_PCI)


def _model(vf: Vf) -> str:
    return f"{vf.function.vendor}:{vf.function.device}"
