"""Links and namespaces in memory, for tests of the engine's order of things.

The kernel itself is tested elsewhere; here a link is a name and an identity, and a namespace a set of interface names.
"""

import asyncio
from collections.abc import Callable, Collection, Mapping, Sequence

from dragoman.model.claims.sandboxes import LinkInPod
from dragoman.model.devices.host_links import Topology
from dragoman_hookspecs import (
    Attached,
    DeviceError,
    EarlyProbe,
    ForeignLink,
    JsonObject,
    Link,
    LinkMissing,
    Netns,
    Parameters,
    ProbeAttempt,
    Record,
)
from dragoman_kit.pod._asking import Announcement, AttachedLink, Exchange
from dragoman_kit.pod._neighbours import Answer


class _HeldNamespaces:
    """Implements the engine's ``Namespaces``. It holds none, as if the agent had been down when one was removed."""

    def hold(self, holder: object, namespace: Netns) -> None:
        pass

    def find(self, holder: object) -> None:
        pass

    def release(self, holder: object) -> None:
        pass

    def release_all(self) -> None:
        pass


class MemoryAsker:
    """Implements the engine's ``Asker``. The ``machines`` answer, and those in ``own_macs`` are on this node."""

    def __init__(self) -> None:
        self.machines: set[Answer] = set()
        self.own_macs: set[str] = set()
        self.asked: list[tuple[str, str | None]] = []
        self.announced: list[Announcement] = []
        self.has_sockets = False

    def room(self, parent: str) -> int:
        """Return that there is room."""
        return 14

    async def parent_of(self, link: AttachedLink) -> str:
        """Return the only parent."""
        return "parent"

    async def ask(self, questions: Mapping[AttachedLink, tuple[str, str | None]], seconds: float) -> Exchange:
        """Answer at once."""
        self.asked += questions.values()
        self.has_sockets |= bool(questions)
        answers = {
            link: {each for each in self.machines if each.address == address and mac in (None, each.mac)}
            for link, (address, mac) in questions.items()
        }
        return Exchange(set(questions), set(), answers)

    async def announce(self, announcements: Mapping[AttachedLink, Announcement]) -> None:
        """Record the announcements."""
        self.announced += announcements.values()

    async def on_this_node(self, macs: Collection[str]) -> set[str]:
        """Return those in ``own_macs``."""
        return self.own_macs.intersection(macs)

    async def close_sockets(self) -> None:
        """Record that."""
        self.has_sockets = False


class MemoryLinks:
    """Implements the engine's ``Links``.

    ``host`` maps the name of a host link to its identity. ``namespaces`` maps a path to its interface names, ``inside``
    the identity of a link that ``put_inside`` has moved to its path and name there.
    ``faults`` are raised one by one by the next looks into a namespace.
    ``restored`` lists the snapshots that core itself brought back (those of managers that are gone).
    """

    def __init__(self) -> None:
        self.host: dict[str, str] = {}
        self.namespaces: dict[str, list[str]] = {}
        self.inside: dict[str, tuple[str, str]] = {}
        self.faults: list[DeviceError] = []
        self.cookies: dict[str, str] = {}
        self.uplinks: frozenset[str] = frozenset()
        self.restored: list[JsonObject] = []
        self.asker = MemoryAsker()
        self.held_namespaces = _HeldNamespaces()
        self.host_paths: set[str] = set()
        """The paths of ``namespaces`` that lead to the host's."""
        self.user_paths: set[str] = set()
        self.without_carrier: set[tuple[str | None, str]] = set()
        """Links by the path of their pod's namespace, or None for the host's, and their name."""
        self.taken_by_guests: set[str] = set()
        """The identities of such links."""
        self.auto = True
        self.blind = False
        self._watchers: list[Callable[[Callable[[str], bool]], None]] = []
        self._made = 0

    def add_namespace(self, path: str) -> Netns:
        """Create a namespace behind a path, another one than any before."""
        self._made += 1
        self.namespaces[path] = ["lo", "eth0"]
        self.cookies[path] = f"4:{self._made}"
        return Netns(path=path, cookie=self.cookies[path])

    def remove_namespace(self, path: str) -> None:
        """Destroy a namespace and the links in it."""
        del self.namespaces[path], self.cookies[path]
        self.inside = {identity: place for identity, place in self.inside.items() if place[0] != path}

    def put_inside(self, path: str, name: str, identity: str) -> None:
        """Move a link with that identity from the host into a namespace."""
        if before := self.inside.get(identity):
            self.namespaces[before[0]].remove(before[1])
        self.namespaces[path].append(name)
        self.inside[identity] = (path, name)

    def take_out(self, identity: str) -> None:
        """Remove a link from its namespace and notify the watchers, as the kernel does."""
        if identity in self.inside:
            path, name = self.inside.pop(identity)
            self.namespaces[path].remove(name)
            for removed in self._watchers:
                removed(identity.__eq__)

    async def watch(self, removed: Callable[[Callable[[str], bool]], None]) -> None:
        """Report what ``take_out`` removes, until cancelled."""
        self._watchers.append(removed)
        try:
            removed(lambda _: True)
            await asyncio.Event().wait()
        finally:
            self._watchers.remove(removed)

    def find_netns(self, path: str) -> Netns | None:
        """Return the namespace behind a path, unless the agent is ``blind``."""
        return Netns(path=path, cookie=self.cookies[path]) if path in self.cookies and not self.blind else None

    def is_host(self, namespace: Netns) -> bool:
        """Return whether its path is in ``host_paths``."""
        return namespace.path in self.host_paths

    def has_user_namespace(self, namespace: Netns) -> bool:
        """Return whether its path is in ``user_paths``."""
        return namespace.path in self.user_paths

    async def same_netns(self, netns: Netns) -> bool:
        """Return whether the path still names that namespace."""
        return self.find_netns(netns.path) == netns

    async def snapshot(self, link: Link) -> JsonObject:
        """Read the host side of a link; while ``auto`` is set, every link exists."""
        if link.identity in self.inside:
            raise LinkMissing(f"link {link.name} is in {self.inside[link.identity][0]}")
        identity = self.host.get(link.name, link.identity if self.auto else None)
        if identity is None:
            raise LinkMissing(f"link {link.name} does not exist")
        if identity != link.identity:
            raise ForeignLink(f"link {link.name} is another device: {identity}, expected {link.identity}")
        return {"name": link.name, "identity": identity}

    async def interfaces(self, netns: Netns) -> Sequence[str]:
        """List the interfaces inside a namespace."""
        if self.faults:
            raise self.faults.pop(0)
        return list(self.namespaces[netns.path])

    async def find_inside(self, link: Link, netns: Netns) -> tuple[JsonObject, Attached] | None:
        """Find a link that ``put_inside`` has put there."""
        if self.faults:
            raise self.faults.pop(0)
        path, name = self.inside.get(link.identity, ("", ""))
        if path != netns.path or not await self.same_netns(netns):
            return None
        return {"name": link.name, "identity": link.identity, "partial": True}, Attached(interface=name)

    async def find_attached(self, record: Record) -> LinkInPod:
        """Find a link by its identity or its name."""
        assert record.netns is not None
        target = record.prepared.target if record.prepared else None
        if isinstance(target, Link) and (found := await self.find_inside(target, record.netns)):
            return LinkInPod(seen=found[1], taken_by_guest=target.identity in self.taken_by_guests)
        has_name = record.attached and record.attached.interface in self.namespaces[record.netns.path]
        return LinkInPod(seen=record.attached if has_name else None)

    async def restore(self, snapshot: JsonObject, netns: Netns | None) -> None:
        """Remember that core brought the link back."""
        del netns
        self.take_out(snapshot["identity"])
        self.restored.append(snapshot)

    async def delete_inside(self, link: Link, netns: Netns) -> None:
        """Delete a link that ``put_inside`` has put there."""
        if await self.find_inside(link, netns):
            self.take_out(link.identity)

    async def probe_early(
        self,
        link: Link,
        parameters: Parameters,
        attempt: ProbeAttempt,
        gateways: Sequence[str],
        gives_up: Callable[[], bool],
    ) -> EarlyProbe | None:
        """Return None: these links carry no traffic."""

    async def set_muted(self, netns: Netns, interface: str, *, muted: bool) -> None:
        """Do nothing: these links carry no traffic."""

    async def muting_obstacle(self) -> str:
        """Return an obstacle, so that none of these links gets a role."""
        return "its link carries no traffic"

    async def reset_connections(self, netns: Netns, interface: str, addresses: Sequence[str]) -> None:
        """Do nothing: these links carry no traffic."""

    async def mute(self, netns: Netns, interface: str, *, stands_by: bool) -> None:
        """Do nothing, for the same reason."""

    async def unmute(self, netns: Netns, interface: str) -> None:
        """Do nothing, for the same reason."""

    async def is_muted(self, netns: Netns, interface: str) -> bool:
        """Return False, for the same reason."""
        return False

    async def find_unmuted(self, links: Collection[tuple[Netns, str]]) -> Collection[tuple[Netns, str]]:
        """Return none."""
        return ()

    async def probe_muted(
        self, netns: Netns, interface: str, addresses: Sequence[str], identity: str, *, urgent: bool
    ) -> dict[str, str]:
        """Return no answers."""
        return {}

    async def announce(
        self,
        netns: Netns,
        interface: str,
        addresses: Sequence[str],
        identity: str,
        parameters: Parameters,
        *,
        urgent: bool,
    ) -> None:
        """Do nothing."""

    async def carriers(self, records: Mapping[str, Record], reread: Collection[str]) -> dict[str, Sequence[bool]]:
        """Return that each link has carrier."""
        return dict.fromkeys(records, (True,))

    async def wait_for_carriers(self) -> None:
        """Wait until cancelled."""
        await asyncio.Event().wait()

    async def forwards(self, netns: Netns, interface: str) -> bool:
        """Return False: these links carry no traffic."""
        return False

    async def has_carrier(self, netns: Netns | None, interface: str) -> bool:
        """Return whether the link is missing from ``without_carrier``."""
        return (netns and netns.path, interface) not in self.without_carrier

    async def stop_forwarding(self, netns: Netns, interface: str) -> None:
        """Do nothing, for the same reason."""

    async def forwards_ipv6(self, netns: Netns) -> bool:
        """Return False, for the same reason."""
        return False

    async def stop_ipv6_forwarding(self, netns: Netns) -> None:
        """Do nothing, for the same reason."""

    async def close_cluster(
        self, netns: Netns, interface: str, networks: Sequence[str], links: Sequence[Parameters]
    ) -> None:
        """Do nothing, for the same reason."""

    def host_addresses(self) -> tuple[str, ...]:
        """Return no addresses."""
        return ()

    async def topology(self, *, other_namespaces: bool = True) -> Topology:
        """Return the uplinks."""
        del other_namespaces
        return Topology(uplinks=self.uplinks)
