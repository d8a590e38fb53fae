"""Lists a collection of API objects page by page, and starts over if the server's continue token expires."""

from collections.abc import AsyncIterator
from functools import partial
from http import HTTPStatus
from typing import Any, Final
from urllib.parse import parse_qsl

import msgspec

from dragoman.kube.client.errors import ApiError
from dragoman.kube.client.rest import KubeClient, decode
from dragoman.kube.client.retry import persistently
from dragoman_hookspecs import JsonObject

PAGE: Final = 250
"""Objects per page of a list. A page of Nodes takes 3 MB."""


class Page[T](msgspec.Struct):
    """One page of a list."""

    metadata: dict[str, Any] = {}
    items: list[T] | None = None

    @property
    def version(self) -> str:
        """The list's resourceVersion."""
        return str(self.metadata.get("resourceVersion", ""))


async def read_all(client: KubeClient, path: str) -> tuple[list[JsonObject], str]:
    """Return all objects of a collection and the list's resourceVersion. Raises like ``KubeClient.get``."""
    items: list[JsonObject] = []
    async for is_first, page in read_pages(client, path, Page[JsonObject]):
        if is_first:
            items.clear()
        items += page.items or ()
    return items, page.version


async def read_pages[T](client: KubeClient, path: str, kind: type[Page[T]]) -> AsyncIterator[tuple[bool, Page[T]]]:
    """Yield each page, and whether it is a first one: a list starts over if it expires."""
    path, selectors = split_query(path)
    query = {"limit": str(PAGE)}
    while True:
        get = partial(client.get, path, selectors | query)
        try:
            # If a later page failed, the caller would read all earlier ones again, and might never finish.
            page = decode(f"list {path}", await (persistently(get) if "continue" in query else get()), kind)
        except ApiError as error:
            if error.status != HTTPStatus.GONE or "continue" not in query:
                raise
            query = {}  # An unpaginated list cannot expire.
            continue

        yield "continue" not in query, page

        if not (token := page.metadata.get("continue")):
            return
        page.items = None  # Frees this page before the next one is read.
        query = {"limit": str(PAGE), "continue": str(token)}


def split_query(path: str) -> tuple[str, dict[str, str]]:
    """Return a collection's bare path, and its selectors."""
    path, _, query = path.partition("?")
    return path.removesuffix("/"), dict(parse_qsl(query))
