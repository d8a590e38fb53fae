"""The macvlan manager. The kit's ``StackedManager`` creates the links; this adds their devices, mode and MAC.

The kernel chooses a link's MAC at prepare. A link that is restored gets that MAC again, and with it its IPv6 addresses.
"""

import contextlib
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import replace

from dragoman_hookspecs import (
    Allocation,
    DetachDevice,
    Device,
    JsonObject,
    Link,
    Prepared,
    RecoverDevices,
    Recovered,
    Recovery,
    SetupDevice,
    hookimpl,
)
from dragoman_kit.host import host_links, identity
from dragoman_kit.managers import StackedManager
from dragoman_kit.netlink import LinkInfo, Netlink, step
from dragoman_macvlan.settings import Iface

_MAC = "mac"
"""The key in the state of a prepared device."""


class Macvlan(StackedManager[Iface]):
    """Offers macvlan links, each of which has a MAC of its own on the parent's network."""

    type = "macvlan"

    def devices(self, iface: Iface, parent: LinkInfo, links: Sequence[LinkInfo]) -> Iterator[Device]:
        """Yield the devices of a parent, with names such as ``eth1-mv0``.

        A passthru link receives all of the parent's traffic and sets its MAC, so its device *takes over* the parent.
        """
        for device in self.numbered_devices(iface, "-mv", mode=iface.mode):
            yield replace(device, takes_over=(parent.name,)) if iface.mode == "passthru" else device

    def link_options(self, allocation: Allocation) -> Mapping[str, object]:
        """Return the mode that the device had when it was allocated."""
        return {"macvlan_mode": allocation.device.attributes["mode"]}

    @hookimpl
    def setup_device(self, request: SetupDevice) -> Prepared:
        """Create the link, and store its MAC."""
        return _with_mac(request.allocation, super().setup_device(request), None)

    @hookimpl
    def detach_device(self, request: DetachDevice) -> JsonObject:
        """Store the MAC that the link went into the pod with. udev may have replaced the first; 0.1.7 stored none."""
        state, record = super().detach_device(request), request.record
        return state | {_MAC: record.snapshot["mac"]} if record.snapshot and _has_own_mac(record.allocation) else state

    @hookimpl
    def recover_devices(self, request: RecoverDevices) -> Sequence[Recovered]:
        """Give each recreated link its stored MAC."""
        outcomes = []
        for record, outcome in zip(request.records, super().recover_devices(request), strict=True):
            is_on_host = record.snapshot is None and record.attached is None
            if outcome.outcome is Recovery.RESTORED and outcome.prepared and record.prepared and is_on_host:
                prepared = _with_mac(record.allocation, outcome.prepared, record.prepared.state.get(_MAC))
                outcomes.append(replace(outcome, prepared=prepared))
            else:
                outcomes.append(outcome)
        return outcomes


def _has_own_mac(allocation: Allocation) -> bool:
    """Return False for a passthru link, whose MAC is its parent's."""
    return allocation.device.attributes["mode"] != "passthru"


def _with_mac(allocation: Allocation, prepared: Prepared, wanted: str | None) -> Prepared:
    """Give the link on the host the ``wanted`` MAC if that is possible, and store the MAC that it has then."""
    if not (_has_own_mac(allocation) and isinstance(prepared.target, Link)):
        return prepared
    with step(f"read the MAC of link {prepared.target.name}"), Netlink() as netlink:
        if (link := identity.find(host_links(netlink), prepared.target.identity)) is None:
            return prepared
        mac = link.mac
        if wanted:
            # The kernel refuses while the former link lingers in an old namespace. The pod must start all the same.
            with contextlib.suppress(OSError):
                netlink.set_link(link.index, address=wanted)
                mac = wanted
    return replace(prepared, state=prepared.state | {_MAC: mac})
