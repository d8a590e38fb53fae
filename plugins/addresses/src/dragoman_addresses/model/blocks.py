"""Takes and returns a node's *blocks*, without a lock or a leader.

A block is a small subnet of a pool from which only one node assigns addresses. The node claims it by creating an
AddressBlock object.

A block is named after its subnet, so the API server picks the winner among nodes that want the same one. Blocks of
different sizes can still overlap. A node therefore lists the neighbouring blocks after creating its own, and uses it
only if no other node's block overlaps it. Lists are consistent reads: of two competitors, at least the later one sees
the other. The guarantee does not depend on pools, so it holds while they are edited, deleted and recreated.

The neighbours are the blocks of the same *segment*, an aligned run of 256 addresses that a label on each block names.

Addresses are integers (see ``ipset``), and a variable ``network`` is a subnet as a range of them. The integers also
encode the name of the pool's layer 2 network, if it has one. That is called a *named network*.

A node's block has no owner reference, because pods can outlive their Node object. The controller frees such blocks.
"""

import enum
import hashlib
import itertools
import math
import random
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass
from http import HTTPStatus
from urllib.parse import urlencode

from dragoman_addresses.model import _shared_wires
from dragoman_addresses.model.spec import API_VERSION, BLOCKS
from dragoman_hookspecs import ApiRefused, Cluster, DeviceError, JsonObject, ObjectKind, api_path
from dragoman_kit.pools import ipset
from dragoman_kit.pools.ipset import IpSet

ADDRESS_BLOCKS = ObjectKind(API_VERSION, "AddressBlock", "addressblocks")
HOLDER_LABEL = "dragoman.dev/holder"
"""Label that says whose block it is. ``holder_label`` computes the value."""
SEGMENT_LABEL = "dragoman.dev/segment"
SHUT_DOWN_LABEL = "dragoman.dev/node-shut-down"
"""Label by which the controller shows that it frees a block as soon as Kubernetes has deleted the pods of its node."""
WANTED = "dragoman.dev/wanted"
"""Annotation by which a node asks another to return the free addresses of a block at once."""
SHARED_POOL = "dragoman.dev/shared-pool"
"""Annotation by which the controller names a pool that shares the block's addresses with whereabouts."""
SEGMENT = 256
"""Addresses per segment. No block crosses a segment, so one short list shows all that could overlap a block."""
_SHARE = 16
"""A block takes at most one part in this many of its segment's free addresses, so blocks shrink as a pool fills."""
_ATTEMPTS = 25
_ASKED_AT_ONCE = 32
_SEGMENTS_PER_LIST = 64


class State(enum.Enum):
    """Whether a block's addresses may be assigned."""

    UNVERIFIED = enum.auto()
    """Not yet: another node's block may overlap it."""
    HELD = enum.auto()
    """Yes."""
    RETURNING = enum.auto()
    """Never again: a delete request was sent, and may still take effect even if it timed out."""


@dataclass(slots=True)
class Block:
    """An AddressBlock of this node."""

    uid: str
    name: str
    network: range
    """Its addresses."""
    state: State = State.UNVERIFIED
    wanted: bool = False
    """Whether it has the annotation ``WANTED``."""
    shared_pool: str = ""
    """The value of the annotation ``SHARED_POOL``."""
    confirmed_at: float = -math.inf
    """When the node last made sure, by a read from the API server, that it still has the block."""


class NodeBlocks:
    """The blocks of one node, by UID. Not thread-safe. Methods that call the API server raise ``DragomanError``.

    With a reference to an ``owner`` and an empty ``node``, they are the blocks of that object instead.
    """

    def __init__(self, cluster: Cluster, node: str, driver: str, owner: JsonObject | None = None) -> None:
        self._cluster = cluster
        self._node = node
        self._owner = owner
        self._holder = holder_label(driver, owner["uid"] if owner else node)
        # Blocks on a named network are stored with a label value of their own.
        self._named_holder = f"{self._holder}.named"
        self._holders = (self._holder, self._named_holder)
        self._random = random.SystemRandom()
        self.path = _blocks_with(HOLDER_LABEL, self._holders)
        self.blocks: dict[str, Block] = {}

    def observe(self, type_: str, body: JsonObject) -> None:
        """Apply a watch event of ``path``."""
        uid = body["metadata"]["uid"]
        if type_ == "DELETED":
            self.blocks.pop(uid, None)
            return

        block = self.blocks.setdefault(uid, Block(uid, body["metadata"]["name"], network_of(body)))
        block.wanted |= _is_wanted(body)
        block.shared_pool = (body["metadata"].get("annotations") or {}).get(SHARED_POOL, "")

    def take(self, usable: IpSet, size: int, other_networks: Sequence[str] = ()) -> Block | None:
        """Take a block of at most ``size`` addresses. Returns None if every usable address is in a block.

        The blocks of ``other_networks`` count like those of the addresses' own network.
        """
        candidates = usable
        for _ in range(_ATTEMPTS):
            if not candidates:
                return None

            # A random place keeps nodes that start together from competing for the same block.
            random_address = candidates.nth(self._random.randrange(candidates.size))
            segment = ipset.enclosing(random_address, SEGMENT)
            claimed = _claimed(self._segment(segment.start, other_networks), ipset.network_name(segment.start))
            free = usable.within(segment) - claimed
            if not free:
                # This segment is full. Look up where addresses are left, instead of trying more segments at random.
                candidates = self._unclaimed(usable - IpSet([segment]), other_networks)
                continue

            limit = min(size, free.size // _SHARE)
            if block := self.create(self._random.choice(_largest(free, limit))):
                if self.verify(block, other_networks):
                    return block
                self.give_back(block)
        raise DeviceError(f"other nodes were faster in {_ATTEMPTS} attempts to take a block; the kubelet will retry")

    def create(self, network: range) -> Block | None:
        """Create an unverified block. Returns None if that very block exists."""
        holder = self._named_holder if ipset.network_name(network.start) else self._holder
        metadata = {
            "name": _name(network),
            "labels": {HOLDER_LABEL: holder, SEGMENT_LABEL: segment_label(network.start)},
            **({"ownerReferences": [self._owner]} if self._owner else {}),
        }
        spec = {"cidr": ipset.cidr(network), "nodeName": self._node}
        body = {"apiVersion": API_VERSION, "kind": "AddressBlock", "metadata": metadata, "spec": spec}

        try:
            created = self._cluster.create(BLOCKS, body)
        except ApiRefused as error:
            if error.status == HTTPStatus.CONFLICT:
                return None
            raise
        self.observe("ADDED", created)
        return self.blocks[created["metadata"]["uid"]]

    def verify(self, block: Block, other_networks: Sequence[str] = ()) -> bool:
        """Mark a block as held if it still exists and no other node's block overlaps it.

        Returns whether it is held, and no block of ``other_networks`` has one of its IP addresses.
        """
        listed = self._segment(block.network.start, other_networks)
        overlapping = [body["metadata"] for body in listed if ipset.overlap(network_of(body), block.network)]
        if all(metadata["uid"] != block.uid for metadata in overlapping):
            self.blocks.pop(block.uid, None)
            return False
        if all(metadata["labels"].get(HOLDER_LABEL) in self._holders for metadata in overlapping):
            block.state = State.HELD

        network = ipset.network_name(block.network.start)
        foreign = (body for body in listed if ipset.network_name(network_of(body).start) != network)
        return block.state is State.HELD and not _claimed(foreign, network).within(block.network)

    def reread(self, block: Block) -> bool:
        """Update a block from the API server instead of the watch, and return whether it still exists."""
        try:
            body = self._cluster.get(api_path(BLOCKS, block.name))
        except ApiRefused as error:
            if error.status != HTTPStatus.NOT_FOUND:
                raise
        else:
            if body["metadata"]["uid"] == block.uid:
                self.observe("MODIFIED", body)
                return True
        self.blocks.pop(block.uid, None)
        return False

    def covering(self, address: int) -> tuple[list[Block], list[JsonObject]]:
        """Read the blocks that contain an address now: this node's, and the objects of all others."""
        ours, others = [], []
        for body in self._segment(address):
            if address not in network_of(body):
                continue
            if body["metadata"]["labels"].get(HOLDER_LABEL) in self._holders:
                self.observe("ADDED", body)
                ours.append(self.blocks[body["metadata"]["uid"]])
            else:
                others.append(body)
        return ours, others

    def ask_for(self, body: JsonObject) -> None:
        """Ask another node to return the free addresses of its block. The request is lost if the block has changed."""
        if _is_wanted(body):
            return
        metadata = body["metadata"] | {"annotations": (body["metadata"].get("annotations") or {}) | {WANTED: "true"}}
        changed = body | {"apiVersion": API_VERSION, "kind": "AddressBlock", "metadata": metadata}
        try:
            self._cluster.update(api_path(BLOCKS, metadata["name"]), changed)
        except ApiRefused as error:
            if error.status not in (HTTPStatus.CONFLICT, HTTPStatus.NOT_FOUND):
                raise

    def all_with(self, addresses: IpSet) -> list[JsonObject]:
        """List the blocks of all holders that have some of these addresses. Any thread may call this."""
        listed = (body for _, bodies in self._segments(addresses) for body in bodies)
        return [body for body in listed if addresses.within(network_of(body))]

    def ask_for_any(self, addresses: IpSet) -> None:
        """Ask for some of the nodes' blocks with these addresses, the largest first. Any thread may call this."""
        of_nodes = [body for body in self.all_with(addresses) if body["spec"].get("nodeName")]
        unasked = [body for body in of_nodes if not _is_wanted(body)]
        unasked.sort(key=lambda body: len(network_of(body)), reverse=True)
        for block in unasked[:_ASKED_AT_ONCE]:
            self.ask_for(block)

    def are_about_to_be_freed(self, addresses: IpSet) -> bool:
        """Return whether a node that is shut down has some of these addresses. Any thread may call this."""
        if not addresses:
            return False
        labelled = self._cluster.list(api_path(BLOCKS, labels={SHUT_DOWN_LABEL: "true"}))
        return any(addresses.within(network_of(body)) for body in labelled)

    def give_back(self, block: Block) -> None:
        """Delete a block."""
        block.state = State.RETURNING
        try:
            self._cluster.delete(api_path(BLOCKS, block.name), uid=block.uid)
        except ApiRefused as error:
            if error.status != HTTPStatus.CONFLICT:  # another UID: ours is gone, and the name was taken again
                raise
        self.blocks.pop(block.uid, None)

    def _unclaimed(self, addresses: IpSet, other_networks: Sequence[str]) -> IpSet:
        """Return some of the addresses that are in no block, or none if there are none."""
        for part, bodies in self._segments(addresses, other_networks):
            if free := part - _claimed(bodies, ipset.network_name(part.span.start)):
                return free
        return IpSet()

    def _segments(
        self, addresses: IpSet, other_networks: Sequence[str] = ()
    ) -> Iterator[tuple[IpSet, Sequence[JsonObject]]]:
        """Yield the addresses part by part, each with the blocks of its segments."""
        segments = IpSet(map(whole_segments, addresses.intervals)).networks(SEGMENT)
        per_list = max(1, _SEGMENTS_PER_LIST // (1 + len(other_networks)))
        for batch in itertools.batched(segments, per_list, strict=False):
            labels = [label for segment in batch for label in _segment_labels(segment.start, other_networks)]
            yield addresses & IpSet(batch), self._cluster.list(_blocks_with(SEGMENT_LABEL, labels))

    def _segment(self, address: int, other_networks: Sequence[str] = ()) -> Sequence[JsonObject]:
        """List the blocks of all holders in an address's segment."""
        return self._cluster.list(_blocks_with(SEGMENT_LABEL, _segment_labels(address, other_networks)))


def _segment_labels(address: int, other_networks: Sequence[str]) -> list[str]:
    return [segment_label(address), *(segment_label(ipset.on_network(address, other)) for other in other_networks)]


def _claimed(blocks: Iterable[JsonObject], network: str) -> IpSet:
    """Return the IP addresses of blocks on any network, as addresses of this one."""
    return IpSet(_shared_wires.on_network(network_of(body), network) for body in blocks)


def whole_segments(interval: range) -> range:
    """Widen an interval to the borders of segments."""
    return range(ipset.enclosing(interval.start, SEGMENT).start, ipset.enclosing(interval.stop - 1, SEGMENT).stop)


def _blocks_with(label: str, values: Sequence[str]) -> str:
    selector = f"{label} in ({','.join(values)})"
    return f"{BLOCKS}?{urlencode({'labelSelector': selector})}"


def holder_label(driver: str, node: str) -> str:
    """Return the label value that marks a node's blocks and reservations.

    It is a hash, because a node name can be longer than a label value. Two drivers on one node must not share blocks.
    """
    return hashlib.sha256(f"{driver}/{node}".encode()).hexdigest()[:32]


def _is_wanted(body: JsonObject) -> bool:
    return WANTED in (body["metadata"].get("annotations") or ())


def network_of(body: JsonObject) -> range:
    """Return the addresses of an AddressBlock object; none if it is malformed, so that it cannot stop every node."""
    try:
        network = ipset.parse(body["spec"]["cidr"])
    except KeyError, ValueError:
        return range(0)
    return network if network.stop - network.start <= SEGMENT else range(0)


def _largest(free: IpSet, limit: int) -> list[range]:
    """Return the largest networks in a non-empty set that have at most ``limit`` addresses, or single addresses."""
    # Start with the largest power of two that does not exceed the limit.
    size = 1 << max(limit.bit_length() - 1, 0)
    while not (networks := list(free.networks(size))):
        size //= 2
    return networks


def segment_label(address: int) -> str:
    """Return the label value of the blocks in the address's segment."""
    name = _name(ipset.enclosing(address, SEGMENT))
    # With a network's name it can be too long for a label.
    return hashlib.sha256(name.encode()).hexdigest()[:32] if ipset.network_name(address) else name


def _name(network: range) -> str:
    """Return a block's object name, such as ``10.0.0.16-28``, followed by its network's name if there is one."""
    name = f"{ipset.ip(network.start).exploded.replace(':', '.')}-{ipset.prefix_length(network)}"
    return f"{name}.{ipset.network_name(network.start)}".removesuffix(".")
