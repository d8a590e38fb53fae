"""Assigns a pool's addresses on one node, and decides when the node takes, splits and returns a block.

Addresses from the node's blocks are assigned to leases without a write to the API server.

Addresses are integers, see ``ipset``. ``block.network`` is a block's range of them, whereas ``pool.network`` is the
name of the pool's layer 2 network. A block is *wanted* if another node has asked for its free addresses.
"""

import contextlib
import functools
import math
from collections.abc import Callable, Iterable, Iterator, Mapping

from dragoman_addresses.model.blocks import Block, NodeBlocks, State
from dragoman_addresses.model.spec import Pool
from dragoman_addresses.pool._taken import farthest_first
from dragoman_addresses.pool._waiting import AddressHeld, Exhausted
from dragoman_addresses.pool.blocks._requested import obtain
from dragoman_kit.pools import ipset
from dragoman_kit.pools.ipset import IpSet

FIRST_BLOCK, LARGEST_BLOCK = 2, 16
"""The bounds of a new block's size. Within them, it is as large as the number of addresses that the node uses. A /24
thus serves over 100 nodes with a pod or two each, and a node with 100 pods takes a block for one claim in ten."""
_TRUST_SECONDS = 2.0
"""How long a block is assigned from without reading it again. A restore of etcd takes longer, and can remove the block
well before the watch shows that."""


class NodeAllocator:
    """The allocator of one node. It stores nothing: leases come from the ledger, and blocks from the API server.

    ``release`` may be called from any thread; the other methods need the caller's lock. ``clock`` returns seconds.
    ``unrecorded`` returns the addresses that pods of this node have without a lease.
    """

    def __init__(
        self,
        blocks: NodeBlocks,
        leases: Mapping[str, tuple[int, ...]],
        clock: Callable[[], float],
        unrecorded: Callable[[], Iterable[str]] = tuple,
    ) -> None:
        self.node = blocks
        """The node's blocks."""
        self.leases = dict(leases)
        """The addresses of each lease."""
        self._clock = clock
        self._unrecorded = unrecorded
        self._released: dict[int, float] = {}
        """When each address was last released."""
        self.contested: dict[int, float] = {}
        """Since when each leased address has been found in another's block."""

    def assign(
        self, lease: str, pool: Pool, requested: Mapping[int, int] | None = None, far_from: IpSet | None = None
    ) -> tuple[int, ...]:
        """Assign one address per IP family of the pool; ``requested`` is by family. Raises ``DragomanError``.

        The lease keeps those of its addresses that the pool still has. A new one keeps away from ``far_from``.
        """
        chosen = {ipset.family(address): address for address in self.leases.pop(lease, ()) if pool.assigns(address)}
        chosen |= {family: self._requested(pool, address) for family, address in (requested or {}).items()}
        far_from = far_from or IpSet()
        addresses = tuple(chosen.get(family) or self._address(pool, family, far_from) for family in pool.usable)
        self.leases[lease] = addresses
        return addresses

    @contextlib.contextmanager
    def undone_on_error(self, lease: str) -> Iterator[None]:
        """Give a lease its present addresses back if the block fails to replace them."""
        former = self.leases.get(lease)
        try:
            yield
        except BaseException:
            if former:
                self.leases[lease] = former
            raise

    def release(self, lease: str) -> None:
        """Make a lease's addresses available on this node. Needs no API server."""
        self._released.update(dict.fromkeys(self.leases.get(lease, ()), self._clock()))
        self.leases.pop(lease, None)

    def trim(self, block: Block, idle: float, scarce: IpSet) -> None:
        """Return a block that was unused for ``idle`` seconds.

        If the block is in ``scarce``, the addresses of the pools that are running low, or another node wants it, its
        free addresses are returned now. For that it is split: each address in use gets a block of its own first.
        """
        used = self.used(ipset.network_name(block.network.start)).intersection(block.network)
        # A block that is ``RETURNING`` was given up earlier, so only its deletion is repeated.
        if block.state is not State.RETURNING:
            if block.wanted or scarce.within(block.network):
                can_go = self._split(block, used)
            else:
                can_go = not used and self._idle_seconds(block) >= idle
            if not can_go:
                return

        self.node.give_back(block)
        for address in block.network:
            self._released.pop(address, None)

    def _split(self, block: Block, used: set[int]) -> bool:
        """Give each used address of a block a block of its own. Returns False if that fails, or would free nothing."""
        if len(used) == len(block.network):
            return False
        return all(map(self._hold_alone, used))

    def _idle_seconds(self, block: Block) -> float:
        return self._clock() - max(map(self._released_at, block.network), default=-math.inf)

    def protect(self) -> list[int]:
        """Create blocks for the leased addresses whose block is gone. Returns those that are in another's block by now.

        The other node is asked to return them, which it does unless it has assigned them too. The caller must therefore
        call this again until the result is empty.
        """
        leased = self._leased()
        kept = (block for block in self.node.blocks.values() if block.state is not State.RETURNING)
        uncovered = leased.difference(*(block.network for block in kept))

        # Mark the addresses as contested before any request. A request that fails can leave an unverified block, which
        # would hide from the next call that the address is uncovered.
        unconfirmed = sorted(uncovered | leased.intersection(self.contested))
        self.contested = {address: self.contested.get(address, self._clock()) for address in unconfirmed}
        for address in unconfirmed:
            if self._hold_alone(address) or self._ask_back(address):
                del self.contested[address]
        return list(self.contested)

    def used(self, network: str) -> set[int]:
        """Return the addresses in use on this node, for the layer 2 network with that name.

        The network of an address without a lease is unknown, so such an address counts on every network.
        """
        return self._leased().union(ipset.number(text, network) for text in self._unrecorded())

    def _hold_alone(self, address: int) -> bool:
        """Make sure that this node holds a block of just this address."""
        network = ipset.enclosing(address, size=1)
        existing = (block for block in self.node.blocks.values() if block.network == network)
        block = next(existing, None) or self.node.create(network)
        return block is not None and self._is_held(block)

    def _ask_back(self, address: int) -> bool:
        """Ask other nodes for their blocks with this address. Returns whether it is this node's alone after all."""
        ours, others = self.node.covering(address)
        for other in others:
            if other["spec"].get("nodeName"):  # A block without a node is a stable address, which is never returned.
                self.node.ask_for(other)
        return not others and any(map(self._is_held, ours))

    def _requested(self, pool: Pool, address: int) -> int:
        if address in self.used(pool.network) or address not in pool.usable[ipset.family(address)]:
            raise AddressHeld(
                f"the requested address {ipset.ip(address)} is in use; end the pod that has it, or ask for another",
                address=address,
            )
        obtain(self.node, address)
        return address

    def _address(self, pool: Pool, family: int, far_from: IpSet) -> int:
        """Return a free address of an IP family from the node's blocks, and take another block if they have none."""
        usable = pool.usable[family]
        used = self.used(pool.network)
        # An address in use is in no block between the deletion of its block and the next ``protect``.
        candidates = usable - IpSet.of(used)
        # A new block is as large as the number of the pool's addresses in use here.
        used_from_pool = len([number for number in used if number in usable])
        size = min(max(used_from_pool, FIRST_BLOCK), LARGEST_BLOCK)

        for part in farthest_first(candidates, far_from):
            if (address := self._in_own_block(part, pool)) is not None:
                return address
            if block := self.node.take(part, size, pool.other_networks):
                block.confirmed_at = self._clock()
                return block.network.start
        raise Exhausted(pool, family, candidates)

    def _in_own_block(self, candidates: IpSet, pool: Pool) -> int | None:
        kept = (block for block in self.node.blocks.values() if not block.wanted)
        free = {number: block for block in kept for number in block.network if number in candidates}

        # The address that was free the longest is least likely to be in a neighbour's cache or a connection table.
        is_assignable = functools.cache(lambda uid: self._is_assignable(self.node.blocks[uid], pool))
        by_age = sorted(free, key=self._released_at)
        return next((address for address in by_age if is_assignable(free[address].uid)), None)

    def _is_assignable(self, block: Block, pool: Pool) -> bool:
        """Return whether a block is still this node's, and not wanted. It is read again unless that was just done."""
        if block.state is State.RETURNING:
            return False
        if block.state is State.HELD and self._clock() - block.confirmed_at < _TRUST_SECONDS:
            return True

        # A block on another network may overlap even a held one, if an older agent or a requested address has taken it.
        needs_list = block.state is State.UNVERIFIED or pool.other_networks
        is_ours = self.node.verify(block, pool.other_networks) if needs_list else self.node.reread(block)
        if is_ours:
            block.confirmed_at = self._clock()
        return is_ours and not block.wanted

    def _is_held(self, block: Block) -> bool:
        return self.node.verify(block) if block.state is State.UNVERIFIED else block.state is State.HELD

    def _leased(self) -> set[int]:
        return set().union(*self.leases.copy().values())

    def _released_at(self, address: int) -> float:
        return self._released.get(address, -math.inf)
