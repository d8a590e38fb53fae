"""The fake API server's watches, which stream the store's change log as events.

A *bookmark* is an event without a change, which tells the client the current resource version. A watch's *position* is
the version up to which it has sent all changes. It ends with the error 410 if the log no longer goes back that far.

A watch also obeys the ``Faults`` that a test injects: it ends when watches are *cut*, is silent while they are
*frozen*, and fails with 410 after ``expire_after`` events.
"""

import asyncio
import contextlib
import math
from collections.abc import AsyncIterator
from dataclasses import dataclass

from dragoman_hookspecs import JsonObject
from dragoman_testkit.sandbox.apiserver.errors import StatusError, expired
from dragoman_testkit.sandbox.apiserver.faults import Faults
from dragoman_testkit.sandbox.apiserver.resources import Resource
from dragoman_testkit.sandbox.apiserver.selectors import Matcher
from dragoman_testkit.sandbox.apiserver.store import Change, Store


@dataclass(frozen=True, slots=True, kw_only=True)
class Watch:
    """The parameters of one watch request."""

    resource: Resource
    matches: Matcher
    version: int | None
    """The resource version to start after. With None, the watch starts with the existing objects."""
    bookmarks: float | None
    """Seconds between bookmarks. None for no bookmarks."""
    timeout: float | None


async def events(store: Store, faults: Faults, watch: Watch) -> AsyncIterator[JsonObject]:
    """Yield events until the timeout, or until watches are cut. Objects have their stored shape."""
    loop = asyncio.get_running_loop()
    deadline = loop.time() + _or_never(watch.timeout)
    bookmark_due = _next_bookmark(watch, loop.time(), deadline)
    position = watch.version
    cuts_at_start = faults.cuts  # Each cut increases that counter.
    sent = 0
    if position is None:
        position = store.version
        for event in _present(store, watch):
            yield event

    while faults.cuts == cuts_at_start:
        if faults.expire_after is not None and sent >= faults.expire_after:
            faults.expire_after = None
            yield _error(expired(position, store.version))
            return

        # A frozen watch does not advance its position, so the changes that it holds back must not end the pause.
        seen = store.version if faults.frozen else position
        await _pause(store, seen, until=min(deadline, bookmark_due))
        if loop.time() >= deadline or faults.cuts != cuts_at_start:
            return
        # A watch from a future version is accepted, and is silent until the store has passed it.
        if faults.frozen or position > store.version:
            bookmark_due = _next_bookmark(watch, loop.time(), deadline)
            continue

        if loop.time() >= bookmark_due:
            bookmark_due = _next_bookmark(watch, loop.time(), deadline)
            yield _bookmark(watch.resource, position)
        new_events = _events_since(store, watch, position)
        position = store.version
        for event in new_events:
            yield event
            if event["type"] == "ERROR":
                return
        sent += len(new_events)


def _next_bookmark(watch: Watch, now: float, deadline: float) -> float:
    """Return when the next bookmark is due. As in kube-apiserver, the last one comes 2 s before the deadline."""
    if watch.bookmarks is None:
        return math.inf
    last = deadline - 2
    return min(now + watch.bookmarks, last if last > now else math.inf)


def _present(store: Store, watch: Watch) -> list[JsonObject]:
    return [{"type": "ADDED", "object": obj} for obj in store.all(watch.resource) if watch.matches(obj)]


def _events_since(store: Store, watch: Watch, position: int) -> list[JsonObject]:
    try:
        changes = store.since(position)
    except StatusError as error:
        return [_error(error)]
    return [event for change in changes if (event := _event(change, watch))]


def _error(error: StatusError) -> JsonObject:
    return {"type": "ERROR", "object": error.status()}


def _or_never(seconds: float | None) -> float:
    return math.inf if seconds is None else seconds


async def _pause(store: Store, position: int, until: float) -> None:
    """Wait for a change after that position, at most until that moment."""
    with contextlib.suppress(TimeoutError):
        async with asyncio.timeout_at(until):
            await store.wait(position)


def _event(change: Change, watch: Watch) -> JsonObject | None:
    """Return the event for a change. An object that starts or stops matching counts as added or deleted."""
    if change.resource != watch.resource:
        return None
    matched_before = change.old is not None and watch.matches(change.old)
    matches_now = not change.gone and watch.matches(change.new)
    if matches_now:
        return {"type": "MODIFIED" if matched_before else "ADDED", "object": change.new}
    if matched_before:
        return {"type": "DELETED", "object": change.new}
    return None


def _bookmark(resource: Resource, version: int) -> JsonObject:
    obj = {
        "kind": resource.kind,
        "apiVersion": resource.api_version(),
        "metadata": {"resourceVersion": str(version)},
    }
    return {"type": "BOOKMARK", "object": obj}
