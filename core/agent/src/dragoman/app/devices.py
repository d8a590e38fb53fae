"""Builds the path from the managers' device scans to the node's ResourceSlices.

What is published also depends on the settings, the Node's labels and the version of the API server.
"""

from __future__ import annotations

from collections.abc import Awaitable, Callable, Mapping, Sequence
from dataclasses import replace

from loguru import logger

from dragoman.aio.clock import wait_for
from dragoman.aio.retries import caller_retries
from dragoman.app import wiring
from dragoman.devices.advertised import Advertised
from dragoman.devices.node_facts import NodeFactsTracker
from dragoman.devices.publication import Publication, Publishing
from dragoman.devices.publisher import Publisher
from dragoman.devices.scanner import NodeInventory
from dragoman.kube.client.retry import OverloadBackoff
from dragoman.kube.client.versions import Api
from dragoman.kube.node import NodeReader
from dragoman.ledger.last_inventory import LastInventory
from dragoman.model.allocations.records import AllocationRow
from dragoman.model.devices.host_links import Topology
from dragoman.model.errors import Unavailable
from dragoman.model.slices.limits import Server
from dragoman.plugins.hooks import Hooks
from dragoman.reconcile.current_ledger import CurrentLedger
from dragoman.reload.late_managers import LateManagers
from dragoman.reload.live_settings import LiveSettings
from dragoman_hookspecs import Allocation, Inventory, Taint

_REGISTRATION_OVERDUE = 10.0
"""Seconds after which the node reports that its devices wait for the kubelet. After a boot they wait for about five."""


class NodeDevices:
    """The components that find and publish the node's devices.

    ``inventory`` holds what the managers have found, ``advertised`` decides what is offered, and ``publisher`` writes
    that to the ResourceSlices. ``facts`` follows the Node's labels and addresses.

    ``live.now`` are the settings in force. ``taints`` returns the taints of unhealthy devices. While
    ``is_ledger_unwritable()``, all devices get a taint.
    """

    def __init__(
        self,
        live: LiveSettings,
        clients: wiring.Clients,
        hooks: Hooks,
        ledger: CurrentLedger,
        late: LateManagers,
        taints: Callable[[], Mapping[str, Taint]],
        is_ledger_unwritable: Callable[[], bool],
    ) -> None:
        clock, kube = clients.clock, clients.kube
        self._live = live
        self._clients = clients
        self._is_ledger_unwritable = is_ledger_unwritable
        self._server = Server()

        self.inventory = NodeInventory(
            hooks=hooks,
            topology=clients.links.topology,
            rows=ledger.rows,
            clock=clock,
            times=wiring.scan_times(live.now),
            last=LastInventory(ledger.meta, ledger.set_meta),
            adjust=self._adjust,
            late=late,
        )
        self.advertised = Advertised(
            hooks=hooks,
            inventory=self.inventory,
            taints=taints,
            rows=ledger.rows,
            rules=self._rules,
            class_refusal=self._class_refusal,
        )
        self.facts = NodeFactsTracker(NodeReader(kube.client, clock, live.now.node), self.inventory, clock)
        self.publisher = Publisher(
            source=self._publication, sink=clients.slices, first=self.facts.wait_first, clock=clock
        )

        clients.slices.on_change(self.publisher.republish)
        kube.versions.on_server_change(self._server_changed)
        self.facts.on_change(self.publisher.schedule)

    async def publish(self, wait_registered: Callable[[], Awaitable[None]]) -> None:
        """Keep the slices up to date until cancelled. A node without slices first waits for ``wait_registered``.

        Without that wait, a pod could be scheduled before the kubelet knows the driver, and a failed prepare is retried
        only after 60 to 90 s. If slices exist, the scheduler uses them anyway, so they are updated without waiting.
        """
        await self._discover_server()
        if not await self._has_slices():
            await self._wait_for_kubelet(wait_registered)
        await self.publisher.run()

    async def _wait_for_kubelet(self, wait_registered: Callable[[], Awaitable[None]]) -> None:
        try:
            await wait_for(self._clients.clock, _REGISTRATION_OVERDUE, wait_registered())
        except TimeoutError:
            logger.warning("no device is published until the kubelet has registered the driver")
            self.publisher.note_wait_for_kubelet(is_waiting=True)
            try:
                await wait_registered()
            finally:
                self.publisher.note_wait_for_kubelet(is_waiting=False)

    async def _has_slices(self) -> bool:
        try:
            return await self._clients.slices.has_slices()
        except Unavailable:
            return False  # The publisher reports the error, and retries.

    async def _discover_server(self) -> None:
        """Wait for the API server's version, which decides the fields that slices may have."""
        backoff = OverloadBackoff(1.0)
        while True:
            try:
                with caller_retries():  # this loop retries, so the API client need not
                    api = await self._clients.kube.versions.renew()
            except Unavailable as error:
                self.publisher.fail(str(error))
                await self._clients.clock.sleep(backoff.next(error))
            else:
                self._server = _server_of(api)
                self.publisher.clear_error()
                return

    async def _publication(self) -> Publication:
        publication = await self.advertised.amended_publication()
        if not self._is_ledger_unwritable():
            return publication
        taint = Taint(key=f"{self._live.now.driver_name}/ledger-unwritable", effect="NoSchedule")
        return replace(publication, pool=publication.pool.closed(taint))

    def _server_changed(self, api: Api) -> None:
        self._server = _server_of(api)
        self.publisher.republish()

    def _adjust(
        self, lists: Mapping[str, Inventory], rows: Sequence[AllocationRow], topology: Topology | None
    ) -> Mapping[str, Inventory]:
        """Remove from the managers' lists those devices of ConfigFragments that must not be offered.

        ``placement`` has the rules for the devices that fragments add. It is None if there are no fragments.
        """
        placement = self._live.placement()
        return placement.adjust(lists, rows, topology) if placement else lists

    def _class_refusal(self, manager: str, allocation: Allocation) -> str:
        placement = self._live.placement()
        return placement.class_refusal(manager, allocation) if placement else ""

    def _rules(self) -> Publishing:
        """Return the present inputs of publishing. The devices of ConfigFragments have pools of their own."""
        settings, labels, placement = self._live.now, self.facts.labels, self._live.placement()
        own_pools = placement.pools if placement else None
        return Publishing(
            node=settings.node,
            driver=settings.driver_name,
            pools=settings.pools,
            interleave=settings.interleave_devices,
            server=self._server,
            labels=labels,
            own_pools=own_pools,
        )


def _server_of(api: Api) -> Server:
    minor_version = api.server[1]
    return Server(minor=minor_version)
