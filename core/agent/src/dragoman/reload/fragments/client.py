"""Watches the cluster's ConfigFragments."""

import asyncio
from collections.abc import Callable
from http import HTTPStatus
from typing import Final, NamedTuple

from loguru import logger

from dragoman.aio.backoff import Backoff
from dragoman.aio.clock import Clock
from dragoman.kube.client.collection import SYNCED, follow
from dragoman.kube.client.errors import ApiError
from dragoman.kube.client.rest import KubeClient
from dragoman.reload.fragments.fragment import essentials
from dragoman.settings.kinds import API_VERSION
from dragoman_hookspecs import JsonObject
from dragoman_kit.annotations import FragmentAnnotations
from dragoman_kit.namespace_access import NamespaceAccess

PATH: Final = f"/apis/{API_VERSION}/configfragments"
_FIRST_RETRY, _MAX_RETRY = 2.0, 60.0
"""Seconds between attempts while the CRD or the permission is missing."""


class RecordedAccess(NamedTuple):
    """What the record of one fragment says about the namespaces of its Network."""

    network: str
    is_kept: bool
    access: NamespaceAccess | None


class FragmentClient:
    """Follows all ConfigFragments of the cluster, and calls ``changed`` after each change."""

    def __init__(self, client: KubeClient, clock: Clock, changed: Callable[[], None]) -> None:
        self._client = client
        self._clock = clock
        self._changed = changed
        self._backoff = Backoff(_FIRST_RETRY, _MAX_RETRY)
        self._listed: dict[str, JsonObject] = {}
        """The fragments that the running watch has delivered. Once it has delivered all, ``current`` is this dict."""
        self.current: dict[str, JsonObject] | None = None
        """The parts that matter (``essentials``) of all fragments by name, or None until they are known."""
        self.access: dict[str, RecordedAccess] = {}
        """By the name of each fragment of a Network. It is not in ``current``, so a change of it reloads nothing."""
        self.is_listed = asyncio.Event()
        """Set while ``current`` and ``access`` are known."""
        self.denied = False
        """Whether the API server denies access to them."""

    async def watch(self) -> None:
        """Follow the fragments until cancelled.

        If the CRD is missing, there are no fragments. If access is denied, the last ones are kept, because an API
        server that is starting denies everything for a moment.
        """
        self.current = None
        self.is_listed.clear()
        while True:
            self._listed = {}
            try:
                await follow(self._client, self._clock, PATH, self._on_event)
            except ApiError as error:
                self.denied = error.status != HTTPStatus.NOT_FOUND
                if not self.denied:
                    self._set_current({})
                self._changed()
                logger.trace("cannot read ConfigFragments: {}", error)
                await self._clock.sleep(self._backoff.next())

    def _set_current(self, fragments: dict[str, JsonObject]) -> None:
        self.current = fragments
        self.access = {name: access for name, access in self.access.items() if name in fragments}
        self.is_listed.set()

    def _on_event(self, type_: str, body: JsonObject) -> None:
        if type_ == SYNCED:
            self._set_current(self._listed)
            self.denied = False
            self._backoff.reset()
        elif type_ == "DELETED":
            self._listed.pop(body["metadata"]["name"], None)
            self.access.pop(body["metadata"]["name"], None)
        else:
            name, source = body["metadata"]["name"], essentials(body)
            annotations = FragmentAnnotations(body)
            if network := annotations.network:
                self.access[name] = RecordedAccess(network, annotations.is_kept, annotations.record.access)
            if self._listed.get(name) == source:
                return
            self._listed[name] = source
        if self.current is self._listed:  # false until the first list is complete
            self._changed()
