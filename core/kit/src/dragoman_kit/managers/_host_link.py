"""Prepares a link that ``NetdevManager`` takes from the host, and follows what a reboot or a rebind changes."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import replace

from dragoman_hookspecs import AttributeValue, Device, Link, Prepared, Record
from dragoman_kit.hardware import rdma
from dragoman_kit.host import identity, tags
from dragoman_kit.managers._companions import Companions
from dragoman_kit.netlink import LinkInfo, Netlink, step
from dragoman_kit.netlink._link_snapshot import as_snapshot

_MAC = "hostMac"
"""In the prepared state, if the link no longer has the MAC that was published."""


def prepare(device: Device, companions: Companions) -> Prepared:
    """Find the link by its identity. Raises ``DeviceError``."""
    name = device.link or tags.fitting_name(device.name)
    with step(f"look for link {name}"), Netlink() as netlink:
        link = identity.require(netlink, device.identity, name)
    return _describe(device, Prepared(target=Link(name=link.name, identity=device.identity)), link, companions)


def refresh(device: Device, prepared: Prepared, present: Mapping[str, LinkInfo], companions: Companions) -> Prepared:
    """Update a link that is ``present`` under its prepared name, and keep what a subclass added to its state."""
    assert isinstance(prepared.target, Link)
    return _describe(device, prepared, present[prepared.target.name], companions)


def changed_attributes(record: Record) -> dict[str, AttributeValue]:
    """Return the current value of each published attribute that is out of date."""
    device, prepared = record.allocation.device, record.prepared
    if prepared is None or not isinstance(prepared.target, Link):
        return {}

    # The snapshot and the attached state are from the last attach or verification, so they are the newer ones.
    in_pod = rdma.from_state(record.attached.state) if record.attached else []
    rdma_devices = [instance.name for instance in in_pod] or rdma.prepared_names(record)
    name, mac = prepared.target.name, prepared.state.get(_MAC)
    if record.snapshot:
        snapshot = as_snapshot(record.snapshot)
        name, mac = snapshot["name"], snapshot["mac"]

    current = {"mac": mac, "rdmaDevice": min(rdma_devices, default=None)}
    current |= {key: name for key in ("ifName", "kernelIfName") if device.attributes.get(key) == device.link}
    return {key: value for key, value in current.items() if value and device.attributes.get(key, value) != value}


def _describe(device: Device, prepared: Prepared, link: LinkInfo, companions: Companions) -> Prepared:
    assert isinstance(prepared.target, Link)
    target, rdma_state = companions.find(device, prepared.target, link)
    state = {key: value for key, value in prepared.state.items() if key not in (_MAC, rdma.STATE_KEY)} | rdma_state
    if device.attributes.get("mac", link.mac) != link.mac:
        state[_MAC] = link.mac
    return replace(prepared, state=state, target=target)
