"""Sets up the link of a PF. A port that only carries VFs is often in no configuration of the host, and boots down."""

from dragoman_hookspecs import Context, DeviceError
from dragoman_kit.host import bring_up_facing_pods
from dragoman_kit.netlink import Netlink
from dragoman_sriov.sysfs import Pf


def bring_up(context: Context, pf: Pf) -> None:
    """Set a PF up, unless it is up, has a master, or has no single link.

    A failure is only logged: most cards create VFs all the same, and the VFs' health then reports that the PF is down.
    """
    if pf.name is None:
        return
    try:
        with Netlink() as netlink:
            link = netlink.link(pf.name)
            if link is None or link.up or link.master:
                return
            bring_up_facing_pods(netlink, context.host.proc, link)
    except (DeviceError, OSError) as error:
        context.logger.warning("PF %s stays down, because it cannot be set up: %s", pf.label, error)
    else:
        context.logger.info("PF %s was down, and is set up for its VFs", pf.label)
