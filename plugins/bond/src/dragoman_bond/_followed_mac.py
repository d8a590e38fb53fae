"""Restores and checks the MAC address of a bond that has the parameters ``mac`` and ``failOverMac: follow``.

In that mode the kernel takes the MAC when the bond is created, ignores later changes, and forgets it when the last
member leaves. To set it again, the bond has to leave the mode for a moment.
"""

from collections.abc import Iterator

from dragoman_bond._parameters import NOT_IN_FORCE, FailOverMac, kernel_number, own
from dragoman_hookspecs import Link, Parameters, Problem, Record
from dragoman_kit import netns
from dragoman_kit.host import identity
from dragoman_kit.netlink import LinkInfo, Netlink, step


def restore(record: Record) -> None:
    """Give a bond without members its MAC again. Only such a bond can leave ``follow``. Raises ``DeviceError``."""
    mac = _wanted(record.allocation.parameters)
    target = record.prepared.target if record.prepared else None
    if not mac or not isinstance(target, Link):
        return
    if not record.attached or not record.netns:  # The bond is in no pod yet.
        return

    with (
        step(f"restore the MAC of bond {record.attached.interface}"),
        netns.opened(record.netns) as handle,
        Netlink.inside(handle) as netlink,
    ):
        links = netlink.links()
        bond = identity.find(links, target.identity)
        if bond is None or any(link.master == bond.index for link in links):
            return

        _set_policy(netlink, bond, "none")
        try:
            netlink.set_link(bond.index, address=mac)
        finally:
            _set_policy(netlink, bond, "follow")


def problems(parameters: Parameters, bond: LinkInfo) -> Iterator[Problem]:
    """Yield a warning if a working bond has another MAC. Earlier releases did not set the MAC at a bond's creation."""
    mac = _wanted(parameters)
    if mac and bond.carrier and bond.mac != mac:
        yield Problem(
            reason=NOT_IN_FORCE,
            message=f"{bond.name} has the MAC {bond.mac}, not {mac}, and failOverMac: follow allows no change",
            advice="recreate the pod",
        )


def _wanted(parameters: Parameters) -> str:
    """Return the MAC that the parameters ask for with ``failOverMac: follow``, else ""."""
    # ``own`` returns the parameters that the bond plugin adds to the common ones.
    return (parameters.mac or "").lower() if own(parameters).fail_over_mac == "follow" else ""


def _set_policy(netlink: Netlink, bond: LinkInfo, policy: FailOverMac) -> None:
    netlink.set_link_options(bond.name, "bond", bond_fail_over_mac=kernel_number(FailOverMac, policy))
