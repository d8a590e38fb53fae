"""The periodic packets of links with a role, on one thread however many links there are."""

from collections.abc import Collection, Mapping
from functools import partial

from dragoman.aio.threads import DaemonThreads
from dragoman_kit.pod._asking import (
    Announcement,
    Asker,
    AttachedLink,
    Exchange,
    on_this_node,
    parent_of,
    periodic_room,
    repeat_announcements,
)


class HostAsker:
    """Implements ``reconcile.shared.ports.Asker``."""

    room = staticmethod(periodic_room)

    def __init__(self) -> None:
        self._thread = DaemonThreads("asking", 1)
        self._asker = Asker()

    async def parent_of(self, link: AttachedLink) -> str:
        """Return the key of a link's parent, for ``room``. Raises ``DeviceError``."""
        return await self._thread.run(partial(parent_of, link))

    async def ask(self, questions: Mapping[AttachedLink, tuple[str, str | None]], seconds: float) -> Exchange:
        """Ask for an address on each link, at a MAC or by broadcast, and wait at most ``seconds`` for the answers."""
        return await self._thread.run(partial(self._asker.ask, questions, seconds))

    async def announce(self, announcements: Mapping[AttachedLink, Announcement]) -> None:
        """Announce each link's addresses once."""
        await self._thread.run(partial(repeat_announcements, announcements))

    async def on_this_node(self, macs: Collection[str]) -> set[str]:
        """Return those of the MACs that belong to the node, its pods or its guests. Raises ``DeviceError``."""
        return await self._thread.run(partial(on_this_node, macs))

    async def close_sockets(self) -> None:
        """Close the sockets of ``ask``, which keep the pods' namespaces alive."""
        await self._thread.run(self._asker.close)

    def close(self) -> None:
        """Let the thread exit after its current call."""
        self._thread.close()
