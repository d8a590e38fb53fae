"""Follows the labels and addresses of this agent's Node object, and saves them in the ledger for the next start.

Publishing needs the labels. The addresses show which host links the node itself uses, so that those are withheld.
"""

import asyncio
from collections.abc import Callable, Mapping

import msgspec
from loguru import logger

from dragoman.aio.clock import Clock
from dragoman.aio.tasks import cancel_and_wait
from dragoman.aio.wakeup import Wakeup
from dragoman.devices.scanner import NodeInventory
from dragoman.kube.node import NodeFacts, NodeReader
from dragoman.ledger.ledger import Ledger
from dragoman_hookspecs import DragomanError
from dragoman_kit.host import NodeEndpoints, set_node_endpoints

_KEY = "node facts"


class NodeFactsTracker:
    """Keeps the node's labels and addresses up to date while the agent is active."""

    def __init__(self, reader: NodeReader, inventory: NodeInventory, clock: Clock) -> None:
        self._reader = reader
        self._inventory = inventory
        self._clock = clock
        self._listeners: list[Callable[[], None]] = []
        self._ledger: Ledger | None = None
        self._applied = NodeFacts()
        self._read = asyncio.Event()

    @property
    def labels(self) -> Mapping[str, str]:
        """The node's labels, as last read or saved."""
        return self._applied.labels

    @property
    def current(self) -> NodeFacts:
        """All facts, as last read or saved."""
        return self._applied

    def on_change(self, callback: Callable[[], None]) -> None:
        """Call back on the event loop when the labels change."""
        self._listeners.append(callback)

    def load(self, ledger: Ledger) -> None:
        """Start from the saved facts, so that recovery protects the node's links while the API server is down."""
        self._ledger = ledger
        self._read.clear()
        try:
            self._reader.facts = msgspec.json.decode(ledger.meta(_KEY) or "{}", type=NodeFacts)
        except msgspec.MsgspecError as error:
            logger.warning("the saved labels and addresses of the node cannot be read: {}", error)
        self._apply(self._reader.facts)

    async def wait_first(self) -> None:
        """Wait until the Node was read and the first scans are done. Slices from before that would have to change."""
        await self._read.wait()
        await self._inventory.wait_first()

    async def run(self) -> None:
        """Follow the Node until cancelled."""
        node_seen = Wakeup()
        watch = asyncio.create_task(self._reader.watch(node_seen.set), name="watch the Node")
        try:
            while True:
                await node_seen.wait(self._clock)
                await self._update(self._reader.facts)
                self._read.set()
        finally:
            await cancel_and_wait(watch)

    async def _update(self, facts: NodeFacts) -> None:
        previous = self._applied
        if facts == previous:
            return

        self._apply(facts)
        self._save(facts)

        if facts.labels != previous.labels:
            for callback in self._listeners:
                callback()
        if _endpoints(facts) != _endpoints(previous):
            await self._inventory.host_changed()

    def _apply(self, facts: NodeFacts) -> None:
        self._applied = facts
        set_node_endpoints(_endpoints(facts))  # process-wide, for the kit's checks of which links the node uses

    def _save(self, facts: NodeFacts) -> None:
        assert self._ledger is not None, "load() comes first"
        try:
            self._ledger.set_meta(_KEY, msgspec.json.encode(facts).decode())
        except DragomanError as error:
            logger.warning("cannot save the labels and addresses of the node: {}", error)


def _endpoints(facts: NodeFacts) -> NodeEndpoints:
    return NodeEndpoints(addresses=facts.addresses, api_servers=(*facts.server, *facts.backends))
