"""Runs one ledger check each time the agent becomes active, and holds the address providers back until it has ended."""

import asyncio

from loguru import logger

from dragoman.kube.claims.node_claims import NodeClaimReader
from dragoman.model.claims.claim import Claim
from dragoman.plugins.hooks.addresses import AddressHooks
from dragoman.reconcile.engine import CurrentEngine
from dragoman.reconcile.ledger_check.check import LedgerCheck
from dragoman.reconcile.ledger_check.pods import read_addresses
from dragoman.reconcile.shared.context import EngineContext
from dragoman_hookspecs import DeviceError, Link
from dragoman_kit.host import created_links, identity
from dragoman_kit.netlink import Netlink, step
from dragoman_kit.reports import ReportedProblem


class LedgerCheckRunner:
    """Connects the ledger check to the agent's life cycle.

    The agent calls ``begin`` when it has recovered, ``run`` once it serves, ``end`` when it turns passive, and ``drop``
    when it closes the ledger.
    """

    def __init__(self, engine: CurrentEngine, addresses: AddressHooks, claims: NodeClaimReader) -> None:
        self._engine = engine
        self._addresses = addresses
        self._claims = claims
        self._check: LedgerCheck | None = None
        self._is_active = False
        # While this is None, the providers' list of addresses in use counts as incomplete. The check sets it.
        addresses.unrecorded = None

    def begin(self) -> None:
        """Make prepares wait for a new check."""
        self._check = LedgerCheck(self._engine(), self._claims.of_node, read_addresses)
        self._is_active = True

    async def before_prepare(self, claim: Claim) -> None:
        """Wait for the engine's latest check, if the claim depends on it. Raises ``Unavailable``."""
        if self._check:
            await self._check.before_prepare(claim)

    def is_done(self) -> bool:
        """Return false while the engine's latest check has not finished."""
        return self._check is None or self._check.is_done()

    async def run(self) -> None:
        """Compare the ledger with claims and pods, delete stray copies of links, and read missing DeviceClasses."""
        if check := self._check:
            await check.run()
            await _delete_copies(self._engine().context)
            await check.retry_device_classes()

    def end(self) -> None:
        """Withdraw the result, because another agent may change the node."""
        self._is_active = False
        self._addresses.unrecorded = None

    def drop(self) -> None:
        """Forget the check with its engine."""
        self._check = None

    def problem(self) -> ReportedProblem | None:
        """Return the running pods whose devices could not be restored."""
        return self._check.problem() if self._check and self._is_active else None


async def _delete_copies(context: EngineContext) -> None:
    """Delete the host links that have the tag of a link in a pod. Never raises.

    An old ledger can lack the attachment of a created link, such as a macvlan, that is in a pod. Its manager then
    creates it again on the host, with the same tag in its alias.
    """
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
