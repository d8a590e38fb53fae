"""Brings the node's ResourceSlices to the desired state: lists, plans and writes until they match.

If a write shows that the cache was stale, or the server rejects a slice, the plan is made again.

The *cache* has the slices as they are stored on the server. A slice's *header* is its ``spec.pool``, with the pool's
generation and number of slices. An *epoch* (``Api.epoch``) lasts until the API server's next outage or upgrade.
"""

from collections.abc import Awaitable
from http import HTTPStatus

from dragoman.devices.slices.cache import SliceCache
from dragoman.devices.slices.content import DesiredSlices
from dragoman.devices.slices.encoding import slice_name
from dragoman.devices.slices.plan import StoredSlice, make_plan, match
from dragoman.devices.slices.writer import SliceWriter
from dragoman.kube.client.errors import ApiError, ServerUnavailable
from dragoman.kube.client.versions import Api, Versions
from dragoman.model.errors import Unavailable
from dragoman_hookspecs import JsonObject

_ROUNDS = 8
"""Attempts, plus two per slice, before giving up on a server whose slices keep changing."""


class _Replan(Exception):
    """The plan is out of date."""


class SliceSync:
    """Syncs the slices of one node and driver. It is not safe for concurrent use: the publisher holds a lock."""

    def __init__(self, writer: SliceWriter, versions: Versions, cache: SliceCache, *, driver: str, node: str) -> None:
        self.cache = cache
        self._writer = writer
        self._versions = versions
        self._driver = driver
        self._node = node
        self._listed: tuple[Api, str] | None = None
        """The server that last listed the slices, and that list's resource version."""
        self._attempts: dict[int, int] = {}
        """By slice index, how many names were found to be taken."""
        self._probed: int | None = None
        """The ``Api.epoch`` for which ``_probe`` has run."""
        self.writes = 0
        """How many writes the server has accepted."""

    @property
    def position(self) -> str | None:
        """The resource version from which to watch, or None when a list is due."""
        return self._listed[1] if self._listed else None

    def invalidate(self) -> None:
        """Force a new list before the next write or watch."""
        self._listed = None

    async def reconcile(self, wanted: DesiredSlices) -> None:
        """Write what differs. Refused slices are noted in ``wanted``. Raises ``Unavailable``."""
        try:
            await self._reconcile(await self._versions.api(), wanted)
        except ApiError as error:
            raise _failed(error) from error

    async def has_slices(self) -> bool:
        """List the slices, and return whether there is any. Raises ``Unavailable``."""
        try:
            await self._list(await self._versions.api())
        except ApiError as error:
            raise _failed(error) from error
        if not self.cache.all():
            self.invalidate()  # The first write may come much later, when this list is out of date.
            return False
        return True

    async def delete_all(self) -> None:
        """Delete every slice of this node and driver. Raises ``Unavailable``."""
        try:
            await self._delete_all(await self._versions.api())
        except ApiError as error:
            raise _failed(error) from error

    async def _reconcile(self, api: Api, wanted: DesiredSlices) -> None:
        wanted.render_for(api)
        wanted.withdraw_if_untaintable()
        for _ in range(_ROUNDS + 2 * len(wanted.indices())):
            is_listed = self._listed is not None and self._listed[0] == api  # and by this same server
            if not is_listed:
                await self._list(api)
            try:
                await self._round(api, wanted)
            except _Replan:
                continue
            except Unavailable as error:
                # Unless the server turned it away, the write may have succeeded with its response lost.
                if not (isinstance(error, ServerUnavailable) and error.status == HTTPStatus.TOO_MANY_REQUESTS):
                    self._listed = None
                raise
            return
        raise Unavailable(f"the slices of pool {wanted.pool.name} keep being changed by another client")

    async def _list(self, api: Api) -> None:
        listed = await self._writer.fetch()
        self.cache.replace(listed)
        self._listed = api, listed.resource_version

    async def _delete_all(self, api: Api) -> None:
        await self._list(api)
        for stored in self.cache.all():
            await self._delete_and_cache(stored)
        self._listed = None

    async def _round(self, api: Api, wanted: DesiredSlices) -> None:
        """Plan the writes from the cache, and send them. Raises ``_Replan``."""
        if self._probed != api.epoch:
            await self._probe(api, wanted)
            self._probed = api.epoch

        plan = make_plan(wanted.pool.name, wanted.indices(), self.cache.all(), wanted.same)
        header = wanted.header(plan.generation)
        for stored in plan.deletes:
            await self._delete(api, stored)
        for index, stored in plan.updates:
            await self._update(api, wanted, index, stored, header)
        for index in plan.creates:
            await self._create(api, wanted, index, header)

    async def _probe(self, api: Api, wanted: DesiredSlices) -> None:
        """Find out, once per server, whether it drops the fields that stored slices lack.

        Each such slice is written again under its present generation, and the answer shows what the server keeps.
        Otherwise every restart with a feature gate off would rewrite all slices under a new generation.
        """
        for index, stored in match(wanted.pool.name, wanted.indices(), self.cache.all()).items():
            if wanted.lacks_fields(index, stored):
                await self._update(api, wanted, index, stored, stored.spec["pool"])

    async def _delete(self, api: Api, stored: StoredSlice) -> None:
        try:
            await self._delete_and_cache(stored)
        except ApiError as error:
            await self._replan_if_stale(api, error)

    async def _update(
        self, api: Api, wanted: DesiredSlices, index: int, stored: StoredSlice, header: JsonObject
    ) -> None:
        try:
            answer = await self._written(stored.name, self._writer.update(stored, header, wanted.content(index)))
        except ApiError as error:
            self._replan_if_refused(wanted, index, stored.name, error, stored)
            await self._replan_if_stale(api, error)
        else:
            _learn(wanted, index, answer)

    async def _create(self, api: Api, wanted: DesiredSlices, index: int, header: JsonObject) -> None:
        name = slice_name(self._driver, self._node, index, self._attempts.get(index, 0))
        try:
            answer = await self._written(name, self._writer.create(name, header, wanted.content(index)))
        except ApiError as error:
            self._replan_if_refused(wanted, index, name, error, stored=None)
            if error.reason == "AlreadyExists":
                await self._list(api)
                if self.cache.find(name) is None:
                    # The name belongs to someone else's slice, or to one of ours that is terminating.
                    self._attempts[index] = self._attempts.get(index, 0) + 1
                raise _Replan from error
            await self._replan_if_stale(api, error)
        else:
            _learn(wanted, index, answer)

    async def _written(self, name: str, request: Awaitable[StoredSlice]) -> StoredSlice:
        """Await a write, and put its response into the cache."""
        with self.cache.writing(name):
            answer = await request
            self.cache.wrote(answer)
        self.writes += 1
        return answer

    async def _delete_and_cache(self, stored: StoredSlice) -> None:
        with self.cache.writing(stored.name):
            await self._writer.delete(stored)
            self.cache.deleted(stored)
        self.writes += 1

    def _replan_if_refused(
        self, wanted: DesiredSlices, index: int, name: str, error: ApiError, stored: StoredSlice | None
    ) -> None:
        """If the server rejected the content, fall back to other content and raise ``_Replan``."""
        if error.status == 422:
            wanted.refuse(index, name, error, stored)
            raise _Replan from error

    async def _replan_if_stale(self, api: Api, error: ApiError) -> None:
        """If the error shows that the cache was stale, list again and raise ``_Replan``. Otherwise raise the error."""
        if error.status == 409 or (error.status == 404 and not error.not_served):
            await self._list(api)
            raise _Replan from error
        raise error


def _learn(wanted: DesiredSlices, index: int, answer: StoredSlice) -> None:
    """Record what the server stored for a write. Raises ``_Replan`` if that changes what is wanted."""
    wanted.learn(index, answer)
    if wanted.withdraw_if_untaintable():
        raise _Replan


def _failed(error: ApiError) -> ServerUnavailable:
    """Convert a rejection into a temporary error.

    Even a 403 is temporary: RBAC can be fixed, and a server that just started has not loaded it.
    """
    if error.status == 403:
        need = (
            "the agent's account needs get, list, watch, create, update and delete on resourceslices (resource.k8s.io)"
        )
        return ServerUnavailable(f"the slices of this node may not be written: {error.message}; {need}", status=403)
    return ServerUnavailable(f"the slices of this node cannot be written: {error}", status=error.status)
