"""Mutes the link in the target pod of a guest's migration, until the guest has arrived.

That link may have the guest's MAC. After a single frame from the pod's kernel, the switches would send the guest's
traffic to the wrong node. The address provider marks its addresses as ``shared``, and its hook ``is_standby`` answers
whether the source pod still has them. The standby for a fixed address is another mechanism: see ``roles``.
"""

from loguru import logger

from dragoman.model.allocations.records import AllocationKey, AllocationRow, AttachmentRow
from dragoman.model.claims.status import Event
from dragoman.reconcile.addresses.address_log import AddressLog
from dragoman.reconcile.shared.context import EngineContext
from dragoman_hookspecs import DeviceError, Link


async def mute(context: EngineContext, row: AllocationRow, attachment: AttachmentRow) -> None:
    """Mute a migration's target link before it enters its pod. If the kernel cannot, the pod starts with a warning."""
    if not (_is_migration_target(row) and await context.hooks.addresses.is_standby(context.record(row))):
        return
    try:
        await context.links.set_muted(attachment.netns, row.interface, muted=True)
    except DeviceError as error:
        message = (
            f"{row.interface} may draw the traffic of the pod that still has its addresses: {error}; "
            "before the next migration, check that the node's kernel has NF_TABLES_INET and NF_TABLES_ARP"
        )
        logger.bind(pod=attachment.sandbox.label).warning("{}", message)
        context.events.enqueue(Event.on_pod(attachment.sandbox, "LinkNotMuted", message))


class MigrationTargets:
    """Unmutes the target links once they have taken over their addresses.

    Which links are muted is not stored. So after a restart, the agent unmutes every active link once more.
    """

    def __init__(self, context: EngineContext, address_log: AddressLog) -> None:
        self._context = context
        self._address_log = address_log
        self._unmuted: dict[AllocationKey, AttachmentRow] = {}
        """The attachment in which each link was unmuted. In a new attachment it may be muted again."""
        self._failing: set[AllocationKey] = set()
        """The links whose failure to unmute has been logged."""

    async def update(self) -> None:
        """Ask the address providers about the links that may still be muted, and unmute those that are active now."""
        context, ledger = self._context, self._context.ledger
        self._unmuted = {
            key: attachment for key, attachment in self._unmuted.items() if ledger.attached(key) is attachment
        }
        self._failing = set(filter(ledger.attached, self._failing))

        for row in list(filter(_is_migration_target, ledger.allocations())):
            attachment = ledger.attached(row.key)
            if attachment is None or row.key in self._unmuted:
                continue
            if not await context.hooks.addresses.is_standby(context.record(row)):
                await self._unmute(row, attachment)

    async def _unmute(self, row: AllocationRow, attachment: AttachmentRow) -> None:
        try:
            await self._context.links.set_muted(attachment.netns, row.interface, muted=False)
        except DeviceError as error:
            level = "DEBUG" if row.key in self._failing else "WARNING"
            logger.bind(pod=attachment.sandbox.label).log(level, "{}; will retry", error)
            self._failing.add(row.key)
        else:
            self._unmuted[row.key] = attachment
            self._address_log.took_over(row)


def _is_migration_target(row: AllocationRow) -> bool:
    """A link with a role may have ``shared`` addresses too, but the package ``roles`` mutes it."""
    return row.addresses is not None and row.addresses.shared and row.role is None and isinstance(row.target, Link)
