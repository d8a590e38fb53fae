"""Deletes the host links that a killed agent has created but not tagged, and ends its probes on the host.

A plugin creates a link under a temporary *staging name*. It then renames the link and gives it a *tag*, the mark in its
alias that names its owner. The staging name is a hash of the tag, so after a crash between those steps the plugin finds
the link only through the claim's row in the ledger. If the ledger has lost that row, the link is *abandoned*. It would
stay until the node reboots, and could keep its VLAN or its parent from other claims.
"""

import errno
import time
from collections.abc import Callable

from loguru import logger

from dragoman_hookspecs import DeviceError, HostPaths
from dragoman_kit import pod
from dragoman_kit.host import host_links, tags
from dragoman_kit.netlink import LinkInfo, Netlink, step

_TAGGING_SECONDS = 1.0
"""How long the agent of another driver name gets to tag a link that it has just created. It needs milliseconds."""


def delete_abandoned_links(sleep: Callable[[float], None] = time.sleep) -> None:
    """Delete the links that have a staging name and get no tag. Blocks, and logs its errors.

    A staging name does not show whose link it is, so call this before the plugins of this agent start.
    """
    try:
        with step("delete the links that an earlier agent has not finished"), Netlink() as netlink:
            before = {link.index for link in _unfinished(netlink)}
            if not before:
                return

            sleep(_TAGGING_SECONDS)
            for link in _unfinished(netlink):
                if link.index in before:
                    _delete(netlink, link)
    except DeviceError as error:
        logger.error("{}", error)


def end_abandoned_probes(host: HostPaths) -> None:
    """Take down the links that were up only for a probe. Blocks, and logs its errors."""
    try:
        pod.end_early_probes(host)
    except DeviceError as error:
        logger.error("{}", error)


def _unfinished(netlink: Netlink) -> list[LinkInfo]:
    # A NIC has no kind. It can return from a destroyed namespace under any name that its pod gave it.
    return [link for link in host_links(netlink) if link.kind and tags.is_staging_name(link.name) and not link.alias]


def _delete(netlink: Netlink, link: LinkInfo) -> None:
    try:
        netlink.delete_link(link.index)
    except OSError as error:
        # ENODEV: the link was on top of one that was just deleted, or another driver's agent is starting too.
        if error.errno != errno.ENODEV:
            raise
    logger.warning("link {} was deleted: an earlier agent had not finished creating it", link.name)
