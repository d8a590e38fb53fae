"""Finds what would keep a running pod from starting again, so that nobody is advised to recreate it.

Only what the cluster's objects show is found. The VLANs that a device offers, for example, are known only to its node.
"""

from collections import Counter
from collections.abc import Iterable, Iterator, Sequence
from typing import NamedTuple

from dragoman_explain._outdated import addressing
from dragoman_explain._outdated.devices import Candidate
from dragoman_explain._outdated.records import PodLink
from dragoman_hookspecs import JsonObject
from dragoman_kit.generated import annotation
from dragoman_kit.json_access import object_at, objects_at
from dragoman_kit.networks import NETWORK_ANNOTATION
from dragoman_kit.wording import some


class Obstacle(NamedTuple):
    """Why a new pod could not start, and what removes that."""

    cause: str
    fix: str


def of_missing_class(link: PodLink) -> Obstacle:
    """Return the obstacle of a link whose class is gone."""
    return Obstacle(f"{link.network} does not exist", "restore it, or move the workload to another one")


class Supply:
    """The healthy devices that one set of selectors accepts, on all nodes whose slices were read.

    ``holders`` counts the allocations of each device, by node and name.
    """

    def __init__(self, candidates: Iterable[Candidate], holders: Counter[tuple[str, str]]) -> None:
        self.managers: set[str] = set()
        self._devices: set[tuple[str, str]] = set()
        self._nodes: set[str] = set()
        self._has_free = False
        parents: dict[tuple[str, int], set[str]] = {}
        for candidate in candidates:
            device, offer = (candidate.node, candidate.name), candidate.offer
            self.managers.add(candidate.manager)
            self._devices.add(device)
            self._nodes.add(candidate.node)
            self._has_free |= candidate.links is None or holders[device] < candidate.links
            if offer.parent_mtu:
                parents.setdefault((offer.parent, offer.parent_mtu), set()).add(candidate.node)
        self._parents = {parent: some(sorted(nodes)) for parent, nodes in sorted(parents.items())}
        """The nodes in words, by the name and MTU of a parent."""

    def obstacles(self, link: PodLink, mtu: int, *, is_node_known: bool) -> Iterator[Obstacle]:
        """Yield why a new link with this parameter ``mtu`` may get no device, or a device that refuses it."""
        # A pod may be bound to its node, so devices elsewhere are not enough.
        if link.node not in self._nodes and (is_node_known or not self._nodes):
            parent = f"parent {link.offer.parent}" if link.offer and link.offer.parent else f"device {link.device}"
            yield Obstacle(
                f"node {link.node} offers no usable device for {link.network}",
                f"restore or repair its {parent}, or correct the selectors or the node's settings",
            )
        elif is_node_known and (link.node, link.device) not in self._devices and not self._has_free:
            yield Obstacle(f"all devices of {link.network} are in use", "offer more devices")

        # The scheduler does not compare MTUs, so it may choose any of these.
        for (parent, parent_mtu), nodes in self._parents.items():
            if parent_mtu < mtu:
                yield Obstacle(
                    f"mtu {mtu} is above the {parent_mtu} of parent {parent} on node {nodes}",
                    f"raise the MTU of {parent} to {mtu}, or lower mtu",
                )


def of_pool(name: str, pool: JsonObject | None, links: Sequence[PodLink]) -> Iterator[tuple[PodLink, Obstacle]]:
    """Yield the links that could get no address from a pool, if all of them were recreated."""
    is_of_network = pool is not None and bool(annotation(pool, NETWORK_ANNOTATION))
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
