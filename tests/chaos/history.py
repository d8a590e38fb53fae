"""The rules that need memory: duplicates after a Node's deletion, stable addresses, and destroyed borrowed links."""

from __future__ import annotations

import math
from collections.abc import Iterable, Iterator, Mapping

from tests.chaos.kernel import WIRE, Reading
from tests.chaos.rules import AGENT_AWAY, RELEASED_AGENT, STABLE_LINK, STATE_LOST, Finding, Holdings

AFTERMATH = 60.0
"""Seconds in which a node that is registered again may still attach addresses from the blocks that it lost."""
UNRECORDED = 150.0
"""Seconds until the pods that a lost state folder has left without a record are gone, even on a busy machine."""
RECONNECTED = 10.0
"""Seconds between the runtime's stop of a sandbox, which an agent may have missed, and the end of its links."""


class Deletions:
    """``exposed``: the nodes and addresses that no AddressBlock may cover, because it went with their Node."""

    def __init__(self) -> None:
        self.exposed: dict[tuple[str, str], float] = {}
        self._uids: dict[str, str] = {}
        self._deleted: dict[str, float] = {}
        self._owning: dict[str, float] = {}

    def see_owners(self, nodes: Iterable[str], now: float) -> None:
        """Note the Nodes that own a block, or whose agent would create such blocks."""
        self._owning |= dict.fromkeys(nodes, now)

    def see_nodes(self, uids: Mapping[str, str], now: float) -> None:
        """Note the Node objects that are missing or were recreated."""
        self._deleted |= {name: now for name, uid in self._uids.items() if uids.get(name) != uid}
        self._uids |= uids

    def see_holdings(self, holdings: Holdings, now: float) -> None:
        """Expose the addresses of recently deleted nodes for as long as they keep them, also across a reboot."""
        self.exposed = {key: seen for key, seen in self.exposed.items() if now - seen < AFTERMATH}
        for (kind, address), holders in holdings.items():
            for node in {holder.node for holder in holders if kind == "address"}:
                since = min(self._deleted.get(node, -math.inf), self._owning.get(node, -math.inf))
                if (node, address) in self.exposed or now - since < AFTERMATH:
                    self.exposed[node, address] = now


class StableLinks:
    """Notices that a pod of the StatefulSet has another address or MAC than an earlier pod of its name."""

    def __init__(self) -> None:
        self._first: dict[tuple[str, str], str] = {}
        self._rolled_back: set[str] = set()
        """Claims that the last release has served. It does not know their MAC, so it recreates links with another."""

    def see(self, reading: Reading) -> Iterator[Finding]:
        """Compare a reading with all earlier ones."""
        links = [(each.pod, link) for each in reading.namespaces for link in each.links]
        if reading.released:
            self._rolled_back |= {link.claim for link in (*reading.host, *(link for _, link in links))}
        for pod, link in links:
            if pod and link.name == STABLE_LINK and link.addresses:
                mac = {} if link.claim in self._rolled_back else {"MAC": link.mac}
                for what, now in ({"address": " ".join(link.addresses)} | mac).items():
                    if (first := self._first.setdefault((pod, what), now)) != now:
                        yield Finding(f"stable {what} changed", f"{pod} had {first}, and has {now}")


class Lenders:
    """Notices that a borrowed link was destroyed, by its peer on the host, which goes with it."""

    def __init__(self) -> None:
        self._last: dict[str, Reading] = {}
        self._away: dict[str, float] = {}
        self._unreachable: dict[tuple[str, str], str] = {}

    def see(self, reading: Reading, now: float, state_lost: float = -math.inf) -> Iterator[Finding]:
        """Compare a reading with the previous one of its node. ``state_lost``: when that last happened there."""
        last, self._last[reading.node] = self._last.get(reading.node, reading), reading
        # Beside a second agent, the one that is connected may not be active.
        if not reading.nri or reading.nri != last.nri or reading.agents != 1:
            self._away[reading.node] = now
        known = AGENT_AWAY if now - self._away.get(reading.node, -math.inf) < RECONNECTED else ""
        known = known or (RELEASED_AGENT if last.released else "")
        known = known or (STATE_LOST if now - state_lost < UNRECORDED else "")
        present = {link.index for link in reading.host}
        visible = {link.device for links in (reading.host, *(n.links for n in reading.namespaces)) for link in links}
        for link in last.host if last.boot == reading.boot else ():
            if link.name.startswith("lender") and link.name.endswith(WIRE):
                name = link.name.removesuffix(WIRE)
                # A namespace can outlive its path by a minute, out of any agent's reach. So ask when that began.
                cause = self._unreachable.pop((reading.node, name), known) or known
                if link.index not in present:
                    yield Finding("borrowed link destroyed", f"{name} of {reading.node} (peer {link.index})", cause)
                elif f"nic-{name}" not in visible:
                    self._unreachable[reading.node, name] = cause
