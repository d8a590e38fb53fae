"""Deletes host links that duplicate a created link, such as a macvlan, which is already in a pod.

An old ledger can lack the attachment of a link that is in a pod, so its manager creates it again on the host.
Both links have the same *tag*, the mark that Dragoman puts into the alias of each link that it creates.
"""

from __future__ import annotations

import asyncio

from loguru import logger

from dragoman.reconcile.context import EngineContext
from dragoman_hookspecs import DeviceError, Link
from dragoman_kit.host import created_links, identity
from dragoman_kit.netlink import Netlink, step


async def delete_copies(context: EngineContext) -> None:
    """Delete the host links that have the tag of a link in a pod. Never raises."""
    ledger = context.ledger
    links = {
        row.key: row.target
        for row in context.owning_rows()
        if isinstance(row.target, Link) and ledger.attached(row.key)
    }

    try:
        on_host = await asyncio.to_thread(_host_tags) if links else {}
        for key, link in links.items():
            tag, attachment = on_host.get(link.identity), ledger.attached(key)
            if not tag or not attachment:
                continue
            in_pod = await context.links.find_inside(link, attachment.netns)
            if in_pod and ledger.attached(key):  # it may have been detached while the kernel was asked
                logger.bind(device=key.device).warning("deleting a second copy of link {}", link.name)
                await asyncio.to_thread(created_links.remove, tag)
    except DeviceError as error:
        logger.error("cannot delete the second copies of links: {}", error)


def _host_tags() -> dict[str, str]:
    """Return the tags of the host's links by identity."""
    with step("list the created links"), Netlink() as netlink:
        tags = map(identity.tag_of, netlink.links(mentioning=(identity.ALIAS_PREFIX,)))
        return {identity.of_tag(tag): tag for tag in tags if tag}
