"""Reads and watches this node's NodeConfig.

An agent that has never been able to read NodeConfigs, for lack of the CRD or the permission, runs without them. It
checks again every minute. The same holds for ConfigFragments.
"""

from collections.abc import Callable
from http import HTTPStatus
from typing import Any, Final

from loguru import logger

from dragoman.aio.backoff import Backoff
from dragoman.aio.clock import Clock
from dragoman.kube.client.decoding import read
from dragoman.kube.client.errors import ApiError
from dragoman.kube.client.pages import Page
from dragoman.kube.client.reflector import Position, Reflector
from dragoman.kube.client.rest import KubeClient, decode
from dragoman.kube.client.watch import WatchEvent, watch_query
from dragoman_hookspecs import JsonObject, field_selector

PATH: Final = "/apis/dragoman.dev/v1alpha1/nodeconfigs"
_FIRST_RETRY, _MAX_RETRY = 2.0, 60.0
"""Seconds between attempts while the CRD or the permission is missing."""


class NodeConfigClient:
    """Keeps a copy of this node's NodeConfig."""

    def __init__(self, client: KubeClient, clock: Clock, node: str) -> None:
        self._client = client
        self._clock = clock
        self._selector = {"fieldSelector": field_selector({"metadata.name": node})}
        self.current: JsonObject | None = None
        """The object as last seen, or None if there is none."""
        self.forbidden = False
        """Whether the last read was denied."""

    async def fetch(self) -> str | None:
        """Update ``current``; return the list's version, or None without the CRD. Raises as ``KubeClient.get``."""
        try:
            page = decode("NodeConfig", await self._client.get(PATH, self._selector), Page[JsonObject])
        except ApiError as error:
            self.forbidden = error.status == HTTPStatus.FORBIDDEN
            if error.status != HTTPStatus.NOT_FOUND:
                raise
            self.current = None
            return None
        self.current = page.items[0] if page.items else None
        self.forbidden = False
        return str(page.metadata.get("resourceVersion", ""))

    async def watch(self, changed: Callable[[], None]) -> None:
        """Keep ``current`` up to date until cancelled, and call ``changed`` whenever it was read.

        A denied read keeps ``current``, because an API server that is starting denies everything for a moment.
        """
        backoff = Backoff(_FIRST_RETRY, _MAX_RETRY)

        async def position() -> Position:
            """Read the NodeConfig, and return the path and query of a watch that continues from there."""
            version = await self.fetch()
            changed()
            if version is None:
                raise ApiError(HTTPStatus.NOT_FOUND, "NotFound", "the CRD is not installed")
            return PATH, watch_query(version) | self._selector

        def on_event(event: WatchEvent) -> None:
            backoff.reset()
            self.current = None if event.type == "DELETED" else read(event.object, dict[str, Any])
            changed()

        # The reflector lists and watches, and retries by itself except after the ``final`` statuses.
        reflector = Reflector(
            self._client,
            self._clock,
            "the NodeConfig",
            position=position,
            on_event=on_event,
            final={HTTPStatus.FORBIDDEN, HTTPStatus.NOT_FOUND},
        )
        while True:
            try:
                await reflector.run()
            except ApiError as error:
                delay = backoff.next()
                logger.log("INFO" if delay == _FIRST_RETRY else "TRACE", "cannot read the NodeConfig: {}", error)
                await self._clock.sleep(delay)
