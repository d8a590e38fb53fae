"""Finds what would keep a running pod from starting again, so that nobody is advised to recreate it.

Only what the cluster's objects show is found. The VLANs that a device offers, for example, are known only to its node.
"""

import math
from collections import Counter
from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from functools import cache
from typing import NamedTuple

from dragoman_explain._outdated import addressing
from dragoman_explain._outdated.devices import Candidate
from dragoman_explain._outdated.records import Offer, PodLink
from dragoman_hookspecs import JsonObject
from dragoman_kit.annotations import PoolAnnotations
from dragoman_kit.json_access import object_at, objects_at
from dragoman_kit.wording import some


class Obstacle(NamedTuple):
    """Why a new pod could not start, and what removes that."""

    cause: str
    fix: str
    is_of_node: bool = False
    """Whether it holds only on the pod's own node."""


class Destinations(NamedTuple):
    """Other nodes that have the devices for a pod's replacement."""

    nodes: Sequence[str] = ()
    doubt: str = ""
    """What was not checked and may keep the replacement from them."""


def of_missing_class(link: PodLink) -> Obstacle:
    """Return the obstacle of a link whose class is gone."""
    return Obstacle(f"{link.network} does not exist", "restore it, or move the workload to another one")


def of_stopped_agent(node: str) -> Obstacle:
    """Return the obstacle of a pod whose agent is down. The scheduler may choose that node again for a replacement."""
    return Obstacle(f"the agent on node {node} has stopped reporting", f"get the agent on node {node} running again")


class Supply:
    """The healthy devices that one set of selectors accepts, on all nodes whose slices were read.

    ``holders`` counts the allocations of each device, by node and name.
    """

    def __init__(
        self,
        candidates: Iterable[Candidate],
        holders: Counter[tuple[str, str]],
        near_misses: Callable[[], Iterable[tuple[str, Offer]]],
    ) -> None:
        self.free: dict[str, dict[str, float]] = {}
        """How many more claims each device can take, by node and name. Full devices are left out."""
        self._near_misses = cache(lambda: dict(near_misses()))
        self.managers: set[str] = set()
        self._devices: set[tuple[str, str]] = set()
        self._nodes: set[str] = set()
        parents: dict[tuple[str, int], set[str]] = {}
        for candidate in candidates:
            device, offer = (candidate.node, candidate.name), candidate.offer
            self.managers.add(candidate.manager)
            self._devices.add(device)
            self._nodes.add(candidate.node)
            if (room := math.inf if candidate.links is None else candidate.links - holders[device]) > 0:
                self.free.setdefault(candidate.node, {})[candidate.name] = room
            if offer.parent_mtu:
                parents.setdefault((offer.parent, offer.parent_mtu), set()).add(candidate.node)
        self._parents = {parent: some(sorted(nodes)) for parent, nodes in sorted(parents.items())}
        """The nodes in words, by the name and MTU of a parent."""

    def obstacles(self, link: PodLink, mtu: int, parent: str, *, is_node_known: bool) -> Iterator[Obstacle]:
        """Yield why a new link with this parameter ``mtu`` may get no device, or a device that refuses it.

        ``parent`` is the one that the link's Network names today, or "".
        """
        if link.node not in self._nodes and (is_node_known or not self._nodes):
            yield self._no_device(link, mtu, parent)
        elif is_node_known and (link.node, link.device) not in self._devices and not self.free:
            yield Obstacle(f"all devices of {link.network} are in use", "offer more devices")

        # The scheduler does not compare MTUs, so it may choose any of these.
        for (name, parent_mtu), nodes in self._parents.items():
            if parent_mtu < mtu:
                yield _small_mtu(mtu, name, parent_mtu, nodes)

    def refusals(self, link: PodLink, causes: Mapping[str, str]) -> Iterator[Obstacle]:
        """Yield a node that has a device and refuses the link's Network. The scheduler may still choose that node."""
        node = link.node if link.node in causes else next((each for each in causes if each in self._nodes), "")
        if node in self._nodes:
            yield Obstacle(f"node {node} refuses {link.network} ({causes[node]})", "remove that conflict")

    def _no_device(self, link: PodLink, mtu: int, parent: str) -> Obstacle:
        """Return why the link's node has no device. The link's own parent may no longer be that of its network."""
        offer = self._near_misses().get(link.node)
        if offer and 0 < offer.parent_mtu < mtu:
            obstacle = _small_mtu(mtu, offer.parent or parent or "link", offer.parent_mtu, link.node)
            return obstacle._replace(is_of_node=True)

        if offer:
            fix = f"repair its parent {offer.parent}" if offer.parent else "repair its device"
        elif link.is_of_network:
            fix = f"give the node a usable {parent or 'parent'}; dragoman explain {link.network} shows the cause"
        else:
            fix = "restore its device, or correct the selectors or the node's settings"
        return Obstacle(f"node {link.node} offers no usable device for {link.network}", fix, is_of_node=True)


def free_devices(supplies: Sequence[Supply], node: str, promised: Counter[tuple[str, str]]) -> list[tuple[str, str]]:
    """Return a device of the node from each supply, or none if one has no room beside the ``promised`` claims."""
    chosen: list[tuple[str, str]] = []
    for supply, count in Counter(supplies).items():
        rooms = (((node, name), room) for name, room in supply.free.get(node, {}).items())
        devices = [device for device, room in rooms if promised[device] + chosen.count(device) < room][:count]
        if len(devices) < count:
            return []
        chosen += devices
    return chosen


def _small_mtu(mtu: int, parent: str, parent_mtu: int, nodes: str) -> Obstacle:
    cause = f"mtu {mtu} is above the {parent_mtu} of parent {parent} on node {nodes}"
    return Obstacle(cause, f"raise the MTU of {parent} to {mtu}, or lower mtu")


def of_pool(name: str, pool: JsonObject | None, links: Sequence[PodLink]) -> Iterator[tuple[PodLink, Obstacle]]:
    """Yield the links that could get no address from a pool, if all of them were recreated."""
    is_of_network = pool is not None and bool(PoolAnnotations(pool).network)
    title = f"network {name}" if is_of_network else f"AddressPool {name}"
    if pool is None:
        yield from ((link, Obstacle(f"{title} does not exist", "create it, or correct addressFrom")) for link in links)
        return

    for condition in objects_at(pool, "status", "conditions"):
        if (condition.get("type"), condition.get("status")) == ("Ready", "False"):
            refusal = Obstacle(f"{title} is refused ({condition.get('message')})", "correct it")
            yield from ((link, refusal) for link in links)
            return

    # A pod whose address the pool can assign makes room for its successor.
    needy = [link for link in links if addressing.needs_other_address(link, pool["spec"])]
    if (free := object_at(pool, "status").get("free")) is not None and free < len(needy):
        shortage = Obstacle(f"{title} has too few free addresses ({free} for {len(needy)})", "extend its ranges")
        yield from ((link, shortage) for link in needy)
