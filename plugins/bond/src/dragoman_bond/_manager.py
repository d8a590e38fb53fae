"""The bond manager, which creates a bond inside a pod and adds the links of the claim's other requests as members.

The kit's ``InPodManager`` implements the hooks, and calls the members "ports". The kernel fails over by itself, so a
failover needs nothing from this module.
"""

import time
from collections.abc import Iterator, Sequence

from dragoman_bond import _followed_mac, _members
from dragoman_bond._parameters import check, ineffective, own
from dragoman_bond._settings import BondEntry, BondSettings
from dragoman_hookspecs import (
    Allocation,
    Capacity,
    Context,
    Device,
    DeviceError,
    Fault,
    Inventory,
    Match,
    Problem,
    Record,
    RecoverDevices,
    Recovered,
    RequestPolicy,
    hookimpl,
)
from dragoman_kit import entries
from dragoman_kit.host import created_links, tags
from dragoman_kit.managers import InPodManager, Port
from dragoman_kit.netlink import LinkInfo, Netlink

_SETTLE_SECONDS = 10.0
"""How long the members of a new bond may take to get carrier before that is worth a warning."""


class Bonds(InPodManager[BondSettings]):
    """Offers bonds. The devices are fixed by the settings, and each claim of one gets a new bond in its pod."""

    type = "bond"
    redundant = True  # The bond keeps working if some of its members are lost.

    def __init__(self, context: Context, settings: BondSettings) -> None:
        super().__init__(context, settings)
        self._kernel_has_bonds = False
        self._settling: dict[str, float] = {}
        """When the recent bonds were created, in monotonic seconds by claim UID."""

    def inventory(self) -> Inventory:
        """Return the devices, which are unhealthy if the kernel cannot create bonds."""
        offered = [entry for entry in self.settings.bonds if entry.count]
        needs_probe = bool(offered) and not self._kernel_has_bonds
        problem = self._probe() if needs_probe else ""
        devices: list[Device] = []
        for entry in offered:
            devices += _devices(entry, problem)
        return Inventory(devices=tuple(devices))

    def port_requests(self, allocation: Allocation) -> Sequence[str]:
        """Return the requests that the parameter ``members`` names."""
        return own(allocation.parameters).members

    def check_ports(self, allocation: Allocation, ports: Sequence[Port]) -> Iterator[Fault]:
        """Yield the errors in the bond's parameters and in its choice of members."""
        yield from check(allocation.parameters)
        yield from _members.faults(allocation, [port.allocation for port in ports])

    def make_link(self, netlink: Netlink, name: str, allocation: Allocation, ports: Sequence[Port]) -> None:
        """Create the bond."""
        # A bond forces its MTU on the members, past the checks of their managers, so it must not be larger than theirs.
        limit, request = min((port.link.mtu, port.allocation.request) for port in ports if port.link)
        mtu = allocation.parameters.mtu or limit
        if mtu > limit:
            raise DeviceError(f"the bond's mtu {mtu} exceeds the {limit} of request {request}; set mtu for that, too")

        # Set the MAC at creation. Later, some modes ignore a new MAC, and balance-tlb would give it to every member.
        mac = allocation.parameters.mac
        address = {"address": mac} if mac else {}
        netlink.add_link(name, "bond", mtu=mtu, **address, **own(allocation.parameters).kernel_options())
        self._settling[allocation.claim_uid] = time.monotonic()

    def add_port(self, netlink: Netlink, link: LinkInfo, port: LinkInfo) -> None:
        """Add a member to the bond. The kernel takes only a member that is down, and brings it up itself."""
        netlink.set_link(port.index, up=False)
        netlink.set_link(port.index, master=link.index)

    def waits_for(self, link: LinkInfo) -> str:
        """Return what the pod's containers have to wait for, or "" once the bond can carry traffic."""
        return "" if link.carrier else f"no member of {link.name} has carrier yet"

    def problems(self, record: Record, link: LinkInfo, ports: Sequence[Port]) -> Iterator[Problem]:
        """Warn of members that fail together or have failed, and of parameters that are not in force."""
        yield from _members.shared_uplinks([port.allocation for port in ports])

        for claim_uid, created_at in list(self._settling.items()):
            if time.monotonic() > created_at + _SETTLE_SECONDS:
                self._settling.pop(claim_uid, None)
        if record.allocation.claim_uid not in self._settling:
            yield from _members.unusable(link, ports)

        yield from ineffective(own(record.allocation.parameters)).values()
        yield from _members.overridden(link, ports)
        yield from _followed_mac.problems(record.allocation.parameters, link)

    @hookimpl
    def recover_devices(self, request: RecoverDevices) -> Sequence[Recovered]:
        """First restore the MACs of bonds with ``failOverMac: follow``, which is impossible once a member rejoins."""
        for record in request.records:
            try:
                _followed_mac.restore(record)
            except DeviceError as error:  # The next verification reports the MAC.
                self.context.logger.warning("%s", error)
        return super().recover_devices(request)

    def _probe(self) -> str:
        """Return why the kernel cannot create bonds, or "". Each scan tries again: the module may get installed."""
        try:
            created_links.probe_kind("bond")
        except OSError as error:
            return f"the kernel cannot create bonds ({error.strerror}); load the module bonding on the node"
        self._kernel_has_bonds = True
        return ""


def _devices(entry: BondEntry, problem: str) -> Iterator[Device]:
    one_each = RequestPolicy(default="1", valid_values=("1",))
    if entry.shared:
        names = [entry.name]
    else:
        names = [tags.device_name(entry.name, f"-{index}") for index in range(entry.count)]

    for name in names:
        yield Device(
            name=name,
            identity=f"tag:{Bonds.type}/{name}",
            attributes={"ifName": name, entries.ATTRIBUTE: entry.name},
            capacity={"links": Capacity(value=str(entry.count), policy=one_each)} if entry.shared else {},
            allow_multiple_allocations=entry.shared,
            filter_values={"ifNames": name, "pfNames": Match.ALWAYS, "parentIfNames": Match.ALWAYS},
            unhealthy=problem,
        )
