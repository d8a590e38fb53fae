"""The rules that need memory: stable addresses and destroyed borrowed links."""

import math
from collections.abc import Iterator

from tests.chaos.kernel import WIRE, Reading
from tests.chaos.rules import AGENT_AWAY, STABLE_LINK, STATE_LOST, Finding

UNRECORDED = 150.0
"""Seconds until the pods that a lost state folder has left without a record are gone, even on a busy machine."""
RECONNECTED = 10.0
"""Seconds between the runtime's stop of a sandbox, which an agent may have missed, and the end of its links."""


class StableLinks:
    """Notices that a pod of the StatefulSet has another address or MAC than an earlier pod of its name."""

    def __init__(self) -> None:
        self._first: dict[tuple[str, str], str] = {}

    def see(self, reading: Reading) -> Iterator[Finding]:
        """Compare a reading with all earlier ones."""
        links = [(each.pod, link) for each in reading.namespaces for link in each.links]
        for pod, link in links:
            if pod and link.name == STABLE_LINK and link.addresses:
                for what, now in (("address", " ".join(link.addresses)), ("MAC", link.mac)):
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
