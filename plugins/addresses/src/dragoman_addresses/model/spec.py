"""Reads AddressPool objects, with their status and annotations, into ``Pool`` records for nodes and the controller.

``read_pool`` reads one object. ``compare_pools`` then refuses the pools that overlap an older one.

A pool may name its layer 2 *network*, so that separate networks can use the same IP addresses. An address is an
integer that encodes both the IP address and that name (see ``ipset``). A subnet is a ``range`` of such integers.
"""

import contextlib
import functools
import json
from collections.abc import Collection, Iterable, Mapping
from dataclasses import dataclass, field, replace
from http import HTTPStatus
from ipaddress import IPv4Network, IPv6Network

from dragoman_addresses.model import _shared_wires
from dragoman_addresses.model._item_index import ItemIndex
from dragoman_addresses.model._shared_wires import WiredRange
from dragoman_hookspecs import AssignedAddresses, DeviceError, Fault, InvalidConfig, JsonObject, Route
from dragoman_kit import schema
from dragoman_kit.annotations import PoolAnnotations
from dragoman_kit.json_access import objects_at
from dragoman_kit.labels import LabelRequirement
from dragoman_kit.namespace_access import NamespaceAccess
from dragoman_kit.pools import ipset
from dragoman_kit.pools.fixed import FixedItem, FixedSpec, Slot
from dragoman_kit.pools.ipset import IpSet
from dragoman_kit.pools.overlap import Footprint, overlaps
from dragoman_kit.pools.spec import PoolSpec, Subnet, WhereaboutsSpec, read_spec, routes_in, usable_ranges

API_VERSION = "dragoman.dev/v1alpha1"
POOLS = f"/apis/{API_VERSION}/addresspools"
BLOCKS = f"/apis/{API_VERSION}/addressblocks"
ANY_REFUSAL = range(HTTPStatus.BAD_REQUEST, HTTPStatus.INTERNAL_SERVER_ERROR)
"""All 4xx statuses. An informer that nothing restarts must tolerate them, or one refusal would end it for good."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Pool:
    """A valid AddressPool, with the facts from its status that nodes need."""

    name: str
    network: str
    """The name of the layer 2 network that its addresses are on. Empty for the default network."""
    subnets: tuple[Subnet, ...]
    usable: Mapping[int, IpSet]
    """The addresses that it may assign, by IP family."""
    routes: tuple[Route, ...]
    access: NamespaceAccess | None
    """The namespaces that may use it. None means all."""
    gateways: frozenset[int]
    """The gateways of its ranges and routes."""
    detect_conflicts: bool
    """Whether an address is first probed on the link, to find out if another host has it."""
    allow_overlap: bool
    """Whether it may overlap other pools that also allow that. Each address is still assigned only once."""
    stable: bool
    """Whether a recreated pod or claim gets its earlier addresses again."""
    whereabouts: WhereaboutsSpec | None
    """Set if the pool shares its ranges with the IPAM plugin whereabouts."""
    fixed: tuple[FixedItem, ...] = ()
    fixed_index: ItemIndex = field(default_factory=ItemIndex, compare=False, repr=False)
    fixed_slots: Mapping[str, tuple[FixedItem, Slot]] = field(default_factory=dict, compare=False, repr=False)
    """The slots of ``fixed`` by their names, each with its item."""
    written_fixed: tuple[FixedSpec, ...] = ()
    """The items before any are merged."""
    fixed_addresses: IpSet = field(default_factory=IpSet)
    """The addresses of ``fixed``. They are not ``usable``."""
    group_by: str = ""
    """The key of the node label that decides from which subnets a node assigns."""
    remote_subnets: tuple[IPv4Network | IPv6Network, ...] = ()
    """Once the pool is narrowed to a node's group: the other groups' subnets."""
    entry_nodes: Mapping[str, LabelRequirement | None] | None = None
    """If the groups of its Network have ranges: the condition on the nodes of each entry."""
    empty_values: tuple[Fault, ...] = ()
    """The errors of keys that restrict something and have no value. The pool then serves only prepared claims."""
    skips_probe: bool = False
    """Whether it has ``detectConflicts: false``, which turns off the probe that its links have by default."""
    low: bool = False
    """Whether the controller reports that few addresses are outside the nodes' blocks."""
    reserved: tuple[int, ...] = ()
    """The addresses that the controller has found in use although they do not come from a pool on this network."""
    service_addresses: IpSet = field(default_factory=IpSet)
    """Those of LoadBalancer Services. They are never drawn, but a pod may ask for one, or keep its stable one."""
    links: frozenset[tuple[str, int]] = frozenset()
    """The parents and VLANs on which the controller has last seen its pods."""
    declared_link: tuple[str, int] | None = None
    """For a generated pool, the parent and VLAN that its ``origin`` names. The parent is empty if it names none."""
    renamed: bool = False
    """Whether ``network`` was edited, and the controller has not yet reserved what was assigned before."""
    origin: str = ""
    """For a generated pool, the object that the user wrote, such as a Multus definition."""
    of_network: bool = False
    """Whether that object is a Network, which then has the pool's name."""
    retired: bool = False
    """Whether its ``origin`` no longer has it, so that it is only kept for the claims that use it."""
    hand_edited: bool = False
    """Whether it is generated, and somebody else has changed its addresses. Its controller is going to undo that."""
    superseded: frozenset[str] = frozenset()
    """The digests of its Network's earlier classes, whose pods may not have its addresses."""
    other_gateways: tuple[int, ...] | None = None
    """Other pools' gateways and fixed addresses among its own. None until the controller accepts the present spec."""
    other_networks: tuple[str, ...] = ()
    """The networks of the pools that have its addresses on its wire. It draws none from their blocks."""

    @property
    def title(self) -> str:
        """What messages call it. A generated pool is named by its ``origin``, which is what the user wrote."""
        return f"the address range of {self.origin}" if self.origin else f"AddressPool {self.name}"

    @property
    def object_title(self) -> str:
        """What messages call the object that the user edits: the ``origin``, or else the AddressPool."""
        return self.origin or self.title

    @property
    def refusal(self) -> RefusedPool | None:
        """Why it serves no new claim, if it has empty values."""
        return RefusedPool("InvalidSpec", str(InvalidConfig(self.empty_values))) if self.empty_values else None

    def accounts_for(self, address: int) -> bool:
        """Return whether an address in use still belongs to the pool. Any other is an orphan, which pools avoid."""
        return not self.retired and self.contains(address)

    def check_namespace(self, namespace: str, labels: Mapping[str, str] | None = None) -> None:
        """Raise ``DeviceError`` unless the namespace may use the pool. Without ``labels``, a selector admits it."""
        if self.access is None or (labels is None and self.access.needs_labels(namespace)):
            return
        if not self.access.admits(namespace, labels or {}):
            advice = "" if self.origin else "; add it to spec.namespaces"
            raise DeviceError(f"{self.title} does not allow namespace {namespace}{advice}")

    def without(self, addresses: IpSet) -> Pool:
        """Return the pool with further addresses excluded."""
        if not any(usable & addresses for usable in self.usable.values()):
            return self
        return replace(self, usable={family: usable - addresses for family, usable in self.usable.items()})

    def including(self, addresses: Collection[int]) -> Pool:
        """Return the pool as a pod sees it that may have these addresses of its subnets."""
        usable = dict(self.usable)
        for address in addresses:
            family = ipset.family(address)
            usable[family] = IpSet((*usable[family].intervals, range(address, address + 1)))
        return replace(self, usable=usable) if addresses else self

    def contains(self, address: int) -> bool:
        """Return whether the address is usable or fixed."""
        return self.assigns(address) or address in self.fixed_addresses

    def assigns(self, address: int) -> bool:
        """Return whether the address is usable."""
        return address in self.usable.get(ipset.family(address), ())

    def configuration(self, addresses: Iterable[int]) -> AssignedAddresses:
        """Return the addresses with their prefix lengths, and the routes that apply to their subnets."""
        texts, routes, gateways = [], [], []
        for address in addresses:
            # A fixed or requested address may lie beside the ranges.
            around = [candidate for candidate in self.subnets if address in candidate.network]
            subnet = next((candidate for candidate in around if address in candidate.bounds), around[0])
            texts.append(f"{ipset.ip(address)}/{ipset.prefix_length(subnet.network)}")
            if subnet.gateway:
                gateways.append(subnet.gateway)
            routes += routes_in(subnet, self.routes, self.subnets)
            routes += self._remote_routes(subnet, written=routes)

        # The ledger and the claim's status keep this, whatever becomes of the pool.
        state = {"pool": self.name} | ({"network": self.network} if self.network else {})
        return AssignedAddresses(
            addresses=tuple(texts),
            routes=tuple(routes),
            gateways=tuple(gateways),
            detect_conflicts=self.detect_conflicts,
            skips_probe=self.skips_probe,
            state=state,
        )

    def _remote_routes(self, subnet: Subnet, written: Iterable[Route]) -> list[Route]:
        """Return a route to each remote subnet of this one's IP family, unless the pool has its own."""
        remote = [str(each) for each in self.remote_subnets if each.version == subnet.family]
        if not (remote and subnet.gateway):
            return []
        covered = {str(route.network) for route in written if not route.normalised().table}
        return [Route(destination=cidr, gateway=subnet.gateway) for cidr in remote if cidr not in covered]


def addresses_of(assigned: AssignedAddresses) -> tuple[int, ...]:
    """Return the addresses that ``Pool.configuration`` was called with."""
    return tuple(ipset.number(address, assigned.state.get("network", "")) for address in assigned.addresses)


def drawn_of(assigned: AssignedAddresses, families: Collection[int]) -> tuple[str, ...]:
    """Return the value of ``AssignedAddresses.drawn`` if the pool has drawn the addresses of these IP families."""
    return tuple(address for address in assigned.addresses if ipset.family(ipset.number(address)) in families)


@dataclass(frozen=True, slots=True)
class RefusedPool:
    """A pool that serves no claim; reason and message are those of its ``Ready`` condition."""

    reason: str
    message: str


@dataclass(frozen=True, slots=True)
class StoredPool:
    """An AddressPool that is parsed, but not compared with the others yet."""

    name: str
    age: tuple[str, bool]
    """A sort key that puts older pools first."""
    pool: Pool | RefusedPool
    of_network: bool = False
    """Whether it is generated from the Network of its name."""

    @property
    def title(self) -> str:
        """What a refusal calls it."""
        return f"the address range of network {self.name}" if self.of_network else f"AddressPool {self.name}"

    @classmethod
    def of(cls, body: JsonObject) -> StoredPool:
        """Parse an AddressPool object."""
        try:
            pool: Pool | RefusedPool = read_pool(body)
        except InvalidConfig as error:
            pool = RefusedPool("InvalidSpec", str(error))

        # Timestamps count whole seconds. Within one second, a pool that was already accepted is the older one.
        accepted = bool((body.get("status") or {}).get("size"))
        age = (body["metadata"].get("creationTimestamp", ""), not accepted)
        return cls(body["metadata"]["name"], age, pool, of_network=bool(PoolAnnotations(body).network))


def valid_pool(body: JsonObject | None) -> Pool | None:
    """Parse one AddressPool object. Returns None if it is missing or invalid."""
    pool = StoredPool.of(body).pool if body else None
    return pool if isinstance(pool, Pool) else None


def read_pools(objects: Iterable[JsonObject]) -> dict[str, Pool | RefusedPool]:
    """Parse and compare AddressPool objects."""
    return compare_pools(map(StoredPool.of, objects))


def compare_pools(stored: Iterable[StoredPool]) -> dict[str, Pool | RefusedPool]:
    """Return all pools by name. Of two pools with a usable address in common, the newer one is refused.

    No pool assigns the gateway or a fixed address of another pool on its network.
    """
    pools = {entry.name: entry.pool for entry in sorted(stored, key=lambda entry: (entry.age, entry.name))}
    valid = {name: pool for name, pool in pools.items() if isinstance(pool, Pool)}

    overlap_messages = overlaps([_footprint(pool) for pool in valid.values()])
    refused = {name: RefusedPool("Overlap", message) for name, message in overlap_messages.items()}

    accepted = {name: pool for name, pool in valid.items() if name not in refused}
    gateways = IpSet.of(gateway for pool in accepted.values() for gateway in pool.gateways)
    fixed = (span for pool in accepted.values() for span in pool.fixed_addresses.intervals)
    taken = IpSet((*gateways.intervals, *fixed))
    on_same_wire = _shared_wires.other_networks(each for pool in accepted.values() for each in _wired_ranges(pool))
    for name, pool in accepted.items():
        if pool.other_networks != (networks := on_same_wire.get(name, ())):
            accepted[name] = replace(pool, other_networks=networks)
    return pools | refused | {name: pool.without(taken) for name, pool in accepted.items()}


def _wired_ranges(pool: Pool) -> list[WiredRange]:
    """Return the ranges of a pool that is from a Multus definition with host-local, if that names its parent."""
    is_host_local = not (pool.of_network or pool.whereabouts or pool.retired)
    if not (is_host_local and pool.declared_link and pool.declared_link[0]):
        return []
    return [WiredRange.of(pool.name, pool.declared_link, subnet.bounds) for subnet in pool.subnets]


def read_pool(body: JsonObject) -> Pool:
    """Parse one pool. Raises ``InvalidConfig`` with the paths of invalid fields."""
    try:
        pool = _pool(body["metadata"]["name"], json.dumps(body.get("spec")))
    except RecursionError:
        raise InvalidConfig.at("spec", "is nested too deeply") from None

    status = body.get("status") or {}
    conditions = status.get("conditions") or ()
    low = any((condition.get("type"), condition.get("status")) == ("Low", "True") for condition in conditions)
    reserved = _numbers(status.get("reserved") or (), pool.network)
    # The controller's comparison with the other pools counts only if it was made for the present spec.
    if "otherGateways" in status and status.get("observedGeneration") == body["metadata"].get("generation", 0):
        other_gateways = _numbers(status["otherGateways"] or (), pool.network)
        pool = replace(pool, other_gateways=other_gateways, other_networks=tuple(status.get("otherNetworks") or ()))
    # The status has the network that the controller last saw. A size shows that it has accepted the pool at all.
    was_accepted = bool(status.get("size"))
    renamed = was_accepted and status.get("network", "") != (body["spec"].get("network") or "")

    annotations = PoolAnnotations(body)
    fixed = annotations.record.with_failover(pool.fixed)
    return replace(
        pool,
        fixed=fixed,
        fixed_slots={slot.name: (item, slot) for item in fixed for slot in item.slots},
        low=low,
        reserved=reserved,
        service_addresses=annotations.record.service_addresses.on_network(pool.network),
        links=frozenset((link["parent"], link.get("vlan", 0)) for link in objects_at(status, "links")),
        declared_link=annotations.link,
        renamed=renamed,
        origin=annotations.origin,
        of_network=bool(annotations.network),
        retired=annotations.is_retired,
        hand_edited=annotations.is_hand_edited,
        entry_nodes=annotations.entry_nodes,
        superseded=frozenset(annotations.superseded_classes),
    )


def _numbers(addresses: Iterable[str], network: str) -> tuple[int, ...]:
    """Return the numbers of addresses on a network, and skip those that are invalid."""
    numbers = []
    for address in addresses:
        with contextlib.suppress(ValueError):
            numbers.append(ipset.number(address, network))
    return tuple(numbers)


@functools.lru_cache(maxsize=1024)
def _pool(name: str, spec_json: str) -> Pool:
    """Parse a pool's spec. It is cached, because a pool's status changes far more often than its spec."""
    written = json.loads(spec_json)
    spec, routes, gateways, subnets, fixed, fixed_addresses = read_spec(written)

    intervals = [interval for subnet in subnets for interval in subnet.usable.intervals]
    usable = {}
    for family in sorted({subnet.family for subnet in subnets}):
        usable[family] = IpSet(interval for interval in intervals if ipset.family(interval.start) == family)

    access = NamespaceAccess(spec.namespaces, spec.namespace_selector)
    return Pool(
        name=name,
        network=spec.network,
        subnets=subnets,
        usable=usable,
        routes=routes,
        access=None if access.is_closed else access,  # ``empty_values`` close a pool, but not to prepared claims
        gateways=gateways,
        detect_conflicts=spec.detect_conflicts,
        skips_probe=written.get("detectConflicts") is not None and not spec.detect_conflicts,
        allow_overlap=spec.allow_overlap,
        stable=spec.stable,
        whereabouts=spec.whereabouts,
        group_by=spec.group_by,
        fixed=fixed,
        fixed_index=ItemIndex([item.spec for item in fixed]),
        written_fixed=spec.fixed,
        fixed_addresses=fixed_addresses,
        empty_values=tuple(schema.empty_errors(PoolSpec, written, "spec")),
    )


def _footprint(pool: Pool) -> Footprint:
    """Return what the search for overlaps needs to know of a pool."""
    ranges = usable_ranges(pool.subnets, pool.fixed_addresses)
    return Footprint(pool.name, ranges, pool.allow_overlap, pool.of_network, pool.retired, pool.fixed_addresses)
