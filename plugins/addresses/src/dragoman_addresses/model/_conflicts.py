"""Finds addresses that are in use twice on one network, and those that a pool must therefore not assign.

It also words each such duplicate, as an event for the pod and as a problem for ``dragoman status``.

An address from an AddressPool is *pooled*. Its integer also encodes the pool's layer 2 network (see ``ipset``), so
equal integers mean a conflict.

Of a static or DHCP address only the link is known, and the links to one network can have other names on other nodes.
So such an address counts against every pool's network, unless the ``Wiring`` shows that its link leads to another one.

The same holds for an *orphan*, a pooled address whose pool was deleted or retired, or no longer contains it. A renamed
Multus definition leaves orphans: its old pool is retired, and its new one has that range under another network name.

Pools with different network names may still be on one *wire*, or physical network. That is assumed if their pods share
a link.
"""

import itertools
from collections import defaultdict
from collections.abc import Callable, Collection, Hashable, Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, replace

from dragoman_addresses.model._reservations import MACHINE_INSTANCE, SPEC_KEY, STATE_KEY
from dragoman_addresses.model._wiring import Wiring
from dragoman_addresses.model.claims import Usage
from dragoman_addresses.model.spec import Pool
from dragoman_hookspecs import JsonObject, Problem, values
from dragoman_kit.json_access import text_at
from dragoman_kit.nodes import NodeState
from dragoman_kit.pools import ipset
from dragoman_kit.pools.ipset import IpSet
from dragoman_kit.wording import some

REASON = "DuplicateAddress"
_PROBLEMS = 5
"""The most problems that are reported for duplicates."""
ONE_RANGE = "have the addresses assigned from one range for all nodes"
SEPARATE_RANGES = "give the two networks separate ranges, then recreate the pods of the one that you changed"
ONE_MAC = "give one of them another mac, or none, and recreate that pod"
_UNKNOWN_HOLDER = "keep the pod that the AddressReservation of this fixed address names, and delete the other"
type DownNode = Callable[[str], NodeState | None]
"""Returns the state of the node with this name, if that is down."""


@dataclass(frozen=True, slots=True)
class Duplicate:
    """An address of a pod that somebody else has too."""

    usage: Usage
    other: Usage | str
    """Another pod's use of the address, or the name of a node that has it."""
    is_of_mac: bool = False
    """Whether the two links have the same MAC address instead of the same IP address."""

    @property
    def key(self) -> tuple[str, int]:
        """The MAC, or else the bare IP address. The two uses of one can have different network names."""
        return (self.usage.mac, 0) if self.is_of_mac else ("", ipset.on_network(self.usage.address, ""))

    @property
    def spans_networks(self) -> bool:
        """Whether two pools assign the address independently, so that a new pod may get it again."""
        usage, other = self.usage, self.other
        if self.is_of_mac or isinstance(other, str) or not (usage.pool and other.pool):
            return False
        # The integers of one IP address differ only if they encode different networks.
        return usage.pool != other.pool and usage.address != other.address

    @property
    def advice_for_fixed(self) -> str:
        """The advice for a pod that may hold a fixed address, which must not be deleted. Empty for any other."""
        usage, other = self.usage, self.other
        if self.is_of_mac or not usage.reservation:
            return ""
        if usage.is_holder or isinstance(other, str) or other.reservation != usage.reservation:
            return "keep this pod, whose fixed address it is, and give the other one another address"
        return "" if other.is_holder else _UNKNOWN_HOLDER

    def for_pod(self, down: DownNode = lambda _: None) -> str:
        """Return the text of the pod's event. It is readable in the pod's namespace, so it names no other tenant."""
        usage, other = self.usage, self.other
        if isinstance(other, str):
            who = f"node {other}"
        elif other.namespace == usage.namespace:
            who = f"pod {other.pod}"
        else:
            who = "a pod in another namespace"
        where = usage.link or f"pool {usage.pool}"
        what = f"{self.address} of claim {usage.claim} on {where}"

        advice = "delete this pod to get another" if usage.pool else "use addressFrom to give each pod its own address"
        advice = ONE_MAC if self.is_of_mac else self.advice_for_fixed or advice
        if self.spans_networks:
            advice = SEPARATE_RANGES
        elif node := failed_over_from([usage, other], down):
            return f"{what} is also used by {who}, {unless_off(node)}; {node.advice}"
        return f"{what} is also used by {who}; {advice}"

    @property
    def address(self) -> str:
        """What is used twice, such as ``address 192.0.2.5``."""
        return f"MAC address {self.usage.mac}" if self.is_of_mac else f"address {ipset.ip(self.usage.address)}"

    @property
    def label(self) -> str:
        """Like ``address``, with its network if both have the same."""
        return self.address if self.is_of_mac or self.spans_networks else f"address {ipset.label(self.usage.address)}"

    def __str__(self) -> str:
        return f"{self.label} is used by {_holder(self.usage)} and {_holder(self.other)}"


class Conflicts:
    """A comparison of the addresses that claims and nodes have.

    ``nodes`` has the addresses of each node, by name. ``pools`` are the valid pools as they are now, by name; None if
    they are unknown.

    ``wiring`` is inferred from ``usages`` by default. A caller that passes only some of the cluster's usages must also
    pass the wiring that was inferred from all of them.
    """

    def __init__(
        self,
        usages: Iterable[Usage],
        nodes: Mapping[str, Iterable[int]],
        pools: Mapping[str, Pool] | None = None,
        wiring: Wiring | None = None,
    ) -> None:
        usages = list(usages)
        self._wiring = wiring or Wiring(usages)
        self._nodes = {address: name for name, addresses in nodes.items() for address in addresses}

        self._pooled: defaultdict[int, list[Usage]] = defaultdict(list)
        self._unpooled: defaultdict[int, list[Usage]] = defaultdict(list)
        self.orphans: defaultdict[int, list[Usage]] = defaultdict(list)
        """The uses of addresses that their pool no longer contains, or whose pool is gone, by bare IP address."""
        renamed = []
        for usage in usages:
            if usage.pool:
                self._pooled[usage.address].append(usage)
                # Editing a pool's network moves no pod to another wire, so the address counts under both names.
                network = ipset.network_name(usage.address)
                pool = (pools or {}).get(usage.pool)
                alias = ipset.on_network(usage.address, pool.network if pool else network)
                if alias != usage.address:
                    renamed.append(alias)
                    self._pooled[alias].append(usage)
                if pools is not None and not (pool and pool.accounts_for(alias)):
                    self.orphans[ipset.on_network(usage.address, "")].append(usage)
            elif usage.link:
                self._unpooled[usage.address].append(usage)

        self._foreign = IpSet.of((*self._nodes, *self._unpooled))
        """The bare IP addresses that come from no pool."""
        self._renamed = IpSet.of(renamed)
        """The addresses that were assigned before their pool's network was edited, encoded with the new name."""

    def reserved(self, pool: Pool, stable: IpSet | None = None) -> list[int]:
        """Return the pool's addresses that a node has, or a claim from another source or an earlier network.

        ``stable`` are the addresses that reservations keep.
        """
        reserved = set[int]()
        for bare_address, usages in self.orphans.items():
            address = ipset.on_network(bare_address, pool.network)
            # On its own network, an orphan's block protects it. A stable address stays with its owner, who had it
            # beside the orphan, and so is on another wire.
            others = (usage for usage in usages if usage.address != address)
            is_stable = stable is not None and address in stable
            if not is_stable and any(self._wiring.may_be_on(usage, pool.network) for usage in others):
                reserved.add(address)

        for bounds in (*(subnet.bounds for subnet in pool.subnets), *pool.fixed_addresses.intervals):
            reserved.update(*self._renamed.within(bounds).intervals)

            # Look up the subnet's bare IP addresses among the foreign ones, and keep those that may be on this network.
            bare_bounds = range(ipset.on_network(bounds.start, ""), ipset.on_network(bounds.stop, ""))
            for address in itertools.chain.from_iterable(self._foreign.within(bare_bounds).intervals):
                unpooled = self._unpooled.get(address, ())
                if address in self._nodes or any(self._wiring.may_be_on(usage, pool.network) for usage in unpooled):
                    reserved.add(ipset.on_network(address, pool.network))
        return sorted(filter(pool.contains, reserved))

    def duplicates(self) -> Iterator[Duplicate]:
        """Yield each use of an address that someone else has on the same network; one use can come several times."""
        yield from self._with_pooled()
        yield from self._among_unpooled()
        yield from self._across_networks()

    def _with_pooled(self) -> Iterator[Duplicate]:
        """Yield the collisions of a pooled address with another pooled one, with a node's, or with one from no pool."""
        for address, pooled in self._pooled.items():
            yield from _among(pooled)
            if address in self._nodes:
                yield from (Duplicate(use, self._nodes[address]) for use in pooled if use.live and use.link)
            for other in self._unpooled.get(ipset.on_network(address, ""), ()):
                for usage in pooled:
                    if self._may_meet(usage, other):
                        yield from _among([usage, other])

    def _among_unpooled(self) -> Iterator[Duplicate]:
        """Yield the collisions of two addresses from no pool. Those count only on the same link."""
        for unpooled in self._unpooled.values():
            by_link: defaultdict[Hashable, list[Usage]] = defaultdict(list)
            for usage in unpooled:
                by_link[_link_key(usage)].append(usage)
            for group in by_link.values():
                yield from _among(group)

    def _across_networks(self) -> Iterator[Duplicate]:
        """Yield the addresses that pools of different networks have assigned on one wire."""
        # Group by bare IP address and link.
        alike: defaultdict[Hashable, list[Usage]] = defaultdict(list)
        for usage in itertools.chain.from_iterable(self._pooled.values()):
            if usage.link:
                alike[ipset.on_network(usage.address, ""), _link_key(usage)].append(usage)

        for group in alike.values():
            for first, second in itertools.combinations(group, 2):
                if first.address != second.address and _on_one_wire(first, second, self._wiring):
                    yield from _among([first, second])

    def _may_meet(self, pooled: Usage, other: Usage) -> bool:
        """Return whether an address from no pool may be on the network of a pooled one."""
        if not (pooled.link and other.link):
            return False
        if pooled.link.vlan and other.link.vlan and pooled.link.vlan != other.link.vlan:
            return False
        return self._wiring.may_be_on(other, ipset.network_name(pooled.address))


def duplicate_macs(usages: Iterable[Usage]) -> Iterator[Duplicate]:
    """Yield each use of a MAC that another pod has on the same link, unless the two have the same IP address too."""
    alike: defaultdict[Hashable, list[Usage]] = defaultdict(list)
    for usage in usages:
        if usage.mac and (link := usage.link):
            # On one node, a bridge's ports also meet the macvlan links of that bridge.
            alike[usage.mac, link.parent, link.vlan, usage.node].append(usage)
            if not link.local:
                alike[usage.mac, link.parent, link.vlan].append(usage)

    for group in alike.values():
        addresses = {(usage.pod_uid, usage.address) for usage in group}
        for duplicate in _among(group):
            assert isinstance(duplicate.other, Usage)
            if (duplicate.other.pod_uid, duplicate.usage.address) not in addresses:
                yield replace(duplicate, is_of_mac=True)


def _link_key(usage: Usage) -> Hashable:
    """Return what is equal for devices on the same link. A local link, such as a bridge, may end at its node."""
    if usage.link and usage.link.local:
        return usage.link, usage.node
    return usage.link, None


def _on_one_wire(first: Usage, second: Usage, wiring: Wiring) -> bool:
    """Return whether two pooled addresses on links of the same name are on the same wire.

    Links of one name may lead to different wires on different nodes. They are taken for one wire if both addresses come
    from Multus definitions that apply to all nodes, or if some node reaches both networks over one link.
    """
    if all(usage.definition and not usage.has_node_tag for usage in (first, second)):
        return True
    return wiring.share_a_link(ipset.network_name(first.address), ipset.network_name(second.address))


def _among(usages: list[Usage]) -> Iterator[Duplicate]:
    """Yield a duplicate for each pod that has the address beside another, among uses of one address on one network."""
    if len(usages) < 2:
        return

    # Only a device that is in a pod now can collide, and a pod does not collide with itself.
    by_pod = {usage.pod_uid: usage for usage in usages if usage.live and usage.pod_uid}
    for usage in by_pod.values():
        for other in by_pod.values():
            if other is not usage and not _migrates(usage, other):
                yield Duplicate(usage, other)
                break


def _migrates(usage: Usage, other: Usage) -> bool:
    """Return whether two uses are the source and the target of a virtual machine's migration.

    Nodes give the address of a virtual machine to a second pod only as such a target.
    """
    # Both uses have the same AddressReservation of a VirtualMachineInstance, or else the same IPAMClaim.
    reservation_owner = text_at(usage.state, SPEC_KEY, "owner", "kind")
    if reservation_owner == MACHINE_INSTANCE:
        return usage.state.get(STATE_KEY) == other.state.get(STATE_KEY)
    same_pool = (usage.namespace, usage.pool) == (other.namespace, other.pool)
    return bool(usage.ipam_claim) and same_pool and usage.ipam_claim == other.ipam_claim


def _holder(holder: Usage | str) -> str:
    if isinstance(holder, str):
        return f"node {holder}"
    return f"pod {holder.namespace}/{holder.pod} on {holder.node} ({source_of(holder)})"


def source_of(usage: Usage) -> str:
    """Return where an address comes from. A definition's pool has a generated name, which its user has never seen."""
    if not usage.pool:
        return usage.source
    if usage.of_network:
        return f"network {usage.pool}"
    return f"network {usage.definition}" if usage.definition else f"pool {usage.pool}"


def failed_over_from(holders: Collection[Usage | str], down: DownNode) -> NodeState | None:
    """Return the node that is down, if a failover explains a duplicate address.

    That is so if at most one holder of the address remains, once the pods on nodes that are down are left out.
    """
    states = (down(holder.node) for holder in holders if isinstance(holder, Usage))
    nodes = [node for node in states if node]
    if len(holders) - len(nodes) > 1:
        return None
    return min(nodes, key=lambda node: node.name, default=None)


def unless_off(node: NodeState) -> str:
    """Return the clause that qualifies a duplicate with a pod on a node that is down.

    The node may only be cut off, and its pod still running. That is why the duplicate is reported all the same.
    """
    return f"unless node {node.name}, which is {node.summary}, is off"


def problems(duplicates: Iterable[Duplicate], down: DownNode = lambda _: None) -> list[Problem]:
    """Return one problem for each IP or MAC address, but few enough to leave room in ``status`` for other kinds."""
    by_address: defaultdict[tuple[str, int], list[Duplicate]] = defaultdict(list)
    for duplicate in sorted(duplicates, key=str):
        by_address[duplicate.key].append(duplicate)

    reported = [_problem(by_address[address], down) for address in sorted(by_address)]
    if len(reported) <= _PROBLEMS:
        return reported
    shown, rest = reported[: _PROBLEMS - 1], reported[_PROBLEMS - 1 :]
    return [*shown, replace(rest[0], message=f"{len(rest)} more addresses are used twice")]


def _keep_holder(fixed: Sequence[Usage]) -> str:
    """Return the advice for a duplicate in which these pods have the address as a fixed one."""
    if kept := min((usage for usage in fixed if usage.is_holder or len(fixed) == 1), key=_holder, default=None):
        return f"keep pod {kept.namespace}/{kept.pod}, whose fixed address it is, and give the other another address"
    return _UNKNOWN_HOLDER


def _problem(duplicates: Sequence[Duplicate], down: DownNode) -> Problem:
    """Describe the last of the duplicates of one address. Others may be on another wire."""
    last = duplicates[-1]
    # Name all who share the address with either party of the last duplicate.
    pair = {last.usage, last.other}
    holders = set(pair)
    for duplicate in duplicates:
        if pair & {duplicate.usage, duplicate.other}:
            holders |= {duplicate.usage, duplicate.other}

    message = str(last)
    if holders != pair:
        message = f"{last.label} is used by {some(sorted(map(_holder, holders)))}"

    sources = {holder.source for holder in holders if isinstance(holder, Usage)}
    if last.spans_networks:
        advice = SEPARATE_RANGES
    elif node := failed_over_from(holders, down):
        return Problem(reason=REASON, message=f"{message}, {unless_off(node)}", advice=node.advice)
    elif last.is_of_mac:
        return Problem(reason=REASON, message=message, advice=ONE_MAC)
    elif fixed := [holder for holder in holders if isinstance(holder, Usage) and holder.reservation]:
        advice = _keep_holder(fixed)
    elif "pool" in sources:
        advice = "delete the pod that has it from a pool, or change a static address"
    elif "static" in sources:
        advice = "write a different static address for each pod, or take them from a range, then recreate the pods"
    else:
        advice = ONE_RANGE
    return Problem(reason=REASON, message=message, advice=f"{advice}; `dragoman addresses` lists them")


def node_addresses(body: JsonObject) -> tuple[int, ...]:
    """Return the IP addresses in a Node's status."""
    texts = (entry.get("address") for entry in (body.get("status") or {}).get("addresses") or ())
    return tuple(sorted({ipset.number(text) for text in texts if not values.IP_ADDRESS.error(text)}))
