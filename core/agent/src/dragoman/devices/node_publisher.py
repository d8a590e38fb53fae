"""Runs the ``Publisher`` for a node: waits until publishing may begin, and follows the API server's version."""

from collections.abc import Awaitable, Callable
from dataclasses import replace

from loguru import logger

from dragoman.aio.clock import Clock, wait_for
from dragoman.aio.retries import caller_retries
from dragoman.devices.advertised import Advertised
from dragoman.devices.publication import Publication
from dragoman.devices.publisher import Publisher
from dragoman.devices.slices.controller import SlicePublisher
from dragoman.kube.client.retry import OverloadBackoff
from dragoman.kube.client.versions import Api, Versions
from dragoman.model.errors import Unavailable
from dragoman.model.slices.limits import Server
from dragoman_hookspecs import Taint

_REGISTRATION_OVERDUE = 10.0
"""Seconds after which the node reports that its devices wait for the kubelet. After a boot they wait for about five."""


class NodePublisher:
    """Connects the advertised devices to the node's ResourceSlices.

    ``first`` waits for the inputs of the first publication. While ``is_ledger_unwritable()``, all devices get a taint.
    """

    def __init__(
        self,
        *,
        advertised: Advertised,
        slices: SlicePublisher,
        versions: Versions,
        clock: Clock,
        driver: Callable[[], str],
        first: Callable[[], Awaitable[None]],
        is_ledger_unwritable: Callable[[], bool],
    ) -> None:
        self._advertised = advertised
        self._slices = slices
        self._versions = versions
        self._clock = clock
        self._driver = driver
        self._is_ledger_unwritable = is_ledger_unwritable
        self.server = Server()
        """The API server's version, which decides the fields that slices may have."""
        self.publisher = Publisher(source=self._publication, sink=slices, first=first, clock=clock)

        slices.on_change(self.publisher.republish)
        versions.on_server_change(self._server_changed)

    async def run(self, wait_registered: Callable[[], Awaitable[None]]) -> None:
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
            await wait_for(self._clock, _REGISTRATION_OVERDUE, wait_registered())
        except TimeoutError:
            logger.warning("no device is published until the kubelet has registered the driver")
            self.publisher.note_wait_for_kubelet(is_waiting=True)
            try:
                await wait_registered()
            finally:
                self.publisher.note_wait_for_kubelet(is_waiting=False)

    async def _has_slices(self) -> bool:
        try:
            return await self._slices.has_slices()
        except Unavailable:
            return False  # The publisher reports the error, and retries.

    async def _discover_server(self) -> None:
        """Wait for the API server's version."""
        backoff = OverloadBackoff(1.0)
        while True:
            try:
                with caller_retries():  # this loop retries, so the API client need not
                    api = await self._versions.renew()
            except Unavailable as error:
                self.publisher.fail(str(error))
                await self._clock.sleep(backoff.next(error))
            else:
                self.server = _server_of(api)
                self.publisher.clear_error()
                return

    async def _publication(self) -> Publication:
        publication = await self._advertised.amended_publication()
        if not self._is_ledger_unwritable():
            return publication
        taint = Taint(key=f"{self._driver()}/ledger-unwritable", effect="NoSchedule")
        return replace(publication, pool=publication.pool.closed(taint))

    def _server_changed(self, api: Api) -> None:
        self.server = _server_of(api)
        self.publisher.republish()


def _server_of(api: Api) -> Server:
    minor_version = api.server[1]
    return Server(minor=minor_version)
