"""Prepares an existing host link, such as a NIC, that ``NetdevManager`` will move into a pod.

A reboot or a rebind of the driver can change the link's name, MAC or RDMA device after the device was published. So
this module also finds the present values, for the metadata that the pod gets.

A link's *identity*, such as its PCI address, finds it under any name. ``Companions`` finds the devices that must move
with the link, such as its RDMA device.
"""

from collections.abc import Mapping
from dataclasses import replace

from dragoman_hookspecs import AttributeValue, Device, Link, Prepared, Record
from dragoman_kit.hardware import rdma
from dragoman_kit.host import identity, tags
from dragoman_kit.managers._companions import Companions
from dragoman_kit.netlink import LinkInfo, Netlink, step
from dragoman_kit.netlink._link_snapshot import as_snapshot

_MAC = "hostMac"
"""The key under which the prepared state has the link's MAC, if that differs from the published MAC."""


def prepare(device: Device, companions: Companions) -> Prepared:
    """Find the link by its identity. Raises ``DeviceError``."""
    name = device.link or tags.fitting_name(device.name)
    with step(f"look for link {name}"), Netlink() as netlink:
        link = identity.require(netlink, device.identity, name)
    return _describe(device, Prepared(target=Link(name=link.name, identity=device.identity)), link, companions)


def refresh(device: Device, prepared: Prepared, present: Mapping[str, LinkInfo], companions: Companions) -> Prepared:
    """Return ``prepared`` with the link's present MAC and companions. What a subclass added to its state is kept.

    ``present`` are the host's links by name, and must include the link under its prepared name.
    """
    assert isinstance(prepared.target, Link)
    return _describe(device, prepared, present[prepared.target.name], companions)


def changed_attributes(record: Record) -> dict[str, AttributeValue]:
    """Return the current value of each published attribute that is out of date."""
    device, prepared = record.allocation.device, record.prepared
    if prepared is None or not isinstance(prepared.target, Link):
        return {}

    # The snapshot (the link's state just before it left the host) and the attached state were recorded after the
    # device was prepared. So their values win over the prepared ones.
    in_pod = rdma.from_state(record.attached.state) if record.attached else []
    rdma_devices = [instance.name for instance in in_pod] or rdma.prepared_names(record)
    name, mac = prepared.target.name, prepared.state.get(_MAC)
    if record.snapshot:
        snapshot = as_snapshot(record.snapshot)
        name, mac = snapshot["name"], snapshot["mac"]

    current = {"mac": mac, "rdmaDevice": min(rdma_devices, default=None)}
    # These attributes follow a rename only if they were published with the link's name.
    current |= {key: name for key in ("ifName", "kernelIfName") if device.attributes.get(key) == device.link}

    published = device.attributes
    return {key: value for key, value in current.items() if value and key in published and published[key] != value}


def _describe(device: Device, prepared: Prepared, link: LinkInfo, companions: Companions) -> Prepared:
    """Return ``prepared`` with the link's companions, and with its MAC if that differs from the published MAC."""
    assert isinstance(prepared.target, Link)
    target, rdma_state = companions.find(device, prepared.target, link)
    state = {key: value for key, value in prepared.state.items() if key not in (_MAC, rdma.STATE_KEY)} | rdma_state
    if device.attributes.get("mac", link.mac) != link.mac:
        state[_MAC] = link.mac
    return replace(prepared, state=state, target=target)
