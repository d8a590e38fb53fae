"""Builds the output of ``dragoman addresses``: a row for each holder of each address, from a cluster or from files.

An address is *held* if a claim's status reports it, and *kept* if only an AddressReservation has it, for a pod that may
be recreated. A pool's fixed addresses are listed without a pod too, also if only standbys have them.
"""

import itertools
import json
from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, replace
from pathlib import Path
from typing import NamedTuple

from dragoman_addresses.model._conflicts import Conflicts, node_addresses
from dragoman_addresses.model._reservations import FIXED, Reservation
from dragoman_addresses.model.claims import Usage, usages, with_standings
from dragoman_addresses.model.spec import Pool, StoredPool, read_pools
from dragoman_hookspecs import AddressRole, Connect, JsonObject, json_key
from dragoman_kit.annotations import PoolAnnotations
from dragoman_kit.commands import kinds, manifests
from dragoman_kit.commands.reader import CompactReader
from dragoman_kit.commands.terminal import printable, table
from dragoman_kit.documents import to_yaml
from dragoman_kit.pools import ipset
from dragoman_kit.pools import kinds as address_kinds
from dragoman_kit.pools.holders import ADDRESS_RESERVATIONS
from dragoman_kit.pools.ipset import IpSet
from dragoman_kit.pools.spec import network_named


def _kept(body: JsonObject) -> list[Usage]:
    """Return the stable addresses of an AddressReservation object, which it keeps for a pod across restarts."""
    reservation = Reservation(body)
    owner = reservation.owner
    node = next((holder.node for holder in reservation.holders), "")
    node = node or owner.node
    # Only a StatefulSet's pod has an ordinal. Any other owner is shown in the claim's column.
    is_pod = owner.ordinal is not None
    pod = owner.instance if is_pod else ""
    claim = "" if is_pod or owner.kind == FIXED else owner.name
    pool, namespace = reservation.pool, reservation.namespace
    return [
        Usage(address=address, source="pool", pool=pool, namespace=namespace, node=node, pod=pod, claim=claim)
        for address in reservation.addresses
    ]


def _fixed(pool: Pool) -> Iterator[Usage]:
    """Yield a pool's fixed addresses, each with the pod's name or labels in the pod's column."""
    for item in () if pool.retired else pool.fixed:
        spec = item.spec
        labels = ",".join(f"{key}={value}" for key, value in (spec.pod_labels or {}).items())
        for ordinal, slot in enumerate(item.slots):
            pod = f"{spec.stateful_set}-{ordinal}" if spec.stateful_set else labels
            for address in slot.addresses:
                yield Usage(
                    address=address,
                    source="pool",
                    pool=pool.name,
                    namespace=spec.namespace,
                    pod=pod,
                    link_mac=slot.mac or "",
                )


def _of_services(pool: Pool, wanted: range) -> Iterator[Usage]:
    """Yield those of the wanted addresses that the pool skips because LoadBalancer Services have them."""
    found = pool.service_addresses & IpSet([wanted]).on_network(pool.network)
    for address in itertools.islice(itertools.chain(*found.intervals), _MOST_OF_SERVICES):
        yield Usage(address=address, source="service", pool=pool.name)


_READERS: dict[str, Callable[[JsonObject], object]] = {
    "ResourceClaim": usages,
    "AddressPool": StoredPool.of,
    "AddressReservation": _kept,
    "Node": node_addresses,
}
"""The function that parses each kind. ``_checked`` calls it only to find out whether an object is malformed."""
_KINDS = tuple(_READERS)
_WIDE_ONLY = ("claim", "link", "mac", "podNetwork", "kind")
_MOST_OF_SERVICES = 65536
"""Limits the rows for a record that was edited to name a whole IPv6 subnet."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Query:
    """The options of the command."""

    address: range | None = None
    pool: str | None = None
    network: str | None = None
    namespace: str | None = None
    node: str | None = None
    files: Sequence[Path] = ()
    kubeconfig: Path | None = None
    context: str | None = None
    request_timeout: float | None = None

    def selects(self, usage: Usage) -> bool:
        """Return whether the address is asked for. ``network`` counts as the field of pools here."""
        network = ipset.network_name(usage.address)
        if self.network is not None and not (usage.pool and network_named(self.network) == network):
            return False
        pairs = ((self.pool, usage.pool), (self.namespace, usage.namespace), (self.node, usage.node))
        if not all(wanted in (None, value) for wanted, value in pairs):
            return False
        if self.address is None:
            return True
        return usage.address in self.address or ipset.on_network(usage.address, "") in self.address


class Row(NamedTuple):
    """One holder of one address. The keys in JSON are the names in camelCase."""

    address: str
    network: str | None
    source: str
    pool: str | None
    namespace: str | None
    pod: str | None
    interface: str | None
    node: str | None
    state: str
    claim: str | None
    link: str | None
    mac: str | None
    pod_network: str | None
    """The name of the Network. ``network`` is the pool's field of that name."""
    kind: str | None


@dataclass(frozen=True, slots=True)
class Report:
    """The result of the command."""

    rows: Sequence[Row]
    note: str = ""
    """Explains an empty or incomplete result."""

    def text(self, output: str) -> str:
        """Return the rows as ``table``, ``wide``, ``json`` or ``yaml``."""
        keys = list(map(json_key, Row._fields))
        rows = [dict(zip(keys, row, strict=True)) for row in self.rows]
        if output in ("json", "yaml"):
            return json.dumps(rows, indent=2) if output == "json" else to_yaml(rows).rstrip()
        columns = [key for key in keys if output == "wide" or key not in _WIDE_ONLY]
        cells = ([row[column] for column in columns] for row in rows)
        return "\n".join(table(columns, cells, omit_empty=True))


def report(query: Query, connect: Connect) -> Report:
    """Read the objects and list the addresses in ascending order. Raises ``DragomanError``."""
    if query.files:
        objects, incomplete = _read_files(query.files), ""
    else:
        objects, incomplete = _read_cluster(query, connect)
    pools = {name: pool for name, pool in read_pools(objects["AddressPool"]).items() if isinstance(pool, Pool)}
    reservations = {body["metadata"]["name"]: body for body in objects["AddressReservation"]}
    held = with_standings(_held(objects["ResourceClaim"], pools), reservations.get)
    in_use = {usage.address for usage in held if usage.pool and not (usage.standby or usage.is_displaced)}
    fixed = [usage for pool in pools.values() for usage in _fixed(pool) if usage.address not in in_use]
    listed = in_use.union(usage.address for usage in fixed)
    kept = [usage for body in objects["AddressReservation"] for usage in _kept(body) if usage.address not in listed]
    nodes = {node["metadata"]["name"]: node_addresses(node) for node in objects["Node"]}

    states = dict.fromkeys(kept, "Kept") | dict.fromkeys(fixed, "Fixed")
    for duplicate in Conflicts(held, nodes).duplicates():
        states[duplicate.usage] = "Duplicate"

    candidates = held + kept + fixed
    # The addresses of nodes and Services are listed only if the user asks for an address or a subnet.
    if query.address:
        for name, addresses in nodes.items():
            candidates += (Usage(address=address, source="node", node=name) for address in addresses)
        candidates += (usage for pool in pools.values() for usage in _of_services(pool, query.address))

    # A Network's pods may also have addresses from DHCP, from their claims, or from a pool that it shares with others.
    of_pools = {body["metadata"]["name"]: PoolAnnotations(body).network for body in objects["AddressPool"]}

    def network_of(usage: Usage) -> str:
        return usage.pod_network or of_pools.get(usage.pool, "")

    if query.network and query.network in {*of_pools.values(), *(usage.pod_network for usage in held)}:
        candidates = [usage for usage in candidates if query.network in (usage.pod_network, of_pools.get(usage.pool))]
        query = replace(query, network=None)

    rows = []
    for usage in sorted(filter(query.selects, candidates), key=_order):
        rows.append(_row(usage, states.get(usage) or _state_of_held(usage), network_of(usage)))
    why_empty = "" if rows else printable(_note(query, pools.values()))
    return Report(rows, "; ".join(filter(None, (why_empty, incomplete))))


def _held(claims: Iterable[JsonObject], pools: Mapping[str, Pool]) -> list[Usage]:
    held: list[Usage] = []
    for claim in claims:
        held += usages(claim, lambda pool: pools[pool].network if pool in pools else "")
    return held


def _order(usage: Usage) -> tuple[object, ...]:
    return ipset.family(usage.address), ipset.on_network(usage.address, ""), usage.address, usage.namespace, usage.pod


def _row(usage: Usage, state: str, pod_network: str) -> Row:
    return Row(
        address=str(ipset.ip(usage.address)),
        network=ipset.network_name(usage.address) or None,
        source=usage.source,
        pool=usage.pool or None,
        namespace=usage.namespace or None,
        pod=usage.pod or None,
        interface=usage.interface or None,
        node=usage.node or None,
        state=state,
        claim=usage.claim or None,
        link=str(usage.link) if usage.link else None,
        mac=usage.link_mac or None,
        pod_network=pod_network or None,
        kind=_kind(usage, state) or None,
    )


def _state_of_held(usage: Usage) -> str:
    if usage.is_displaced:
        return "Displaced"
    if usage.standby:
        return "Standby"
    if usage.role is AddressRole.UNCONFIRMED:
        return "Unconfirmed"
    return "InUse" if usage.live else "Assigned"


def _kind(usage: Usage, state: str) -> str:
    """Return whether an address is fixed, stable or ordinary, or "" if it is from no pool."""
    if usage.source != "pool":
        return ""
    if usage.claim and state != "Kept":
        # The state is empty if the agent has cut it from an entry that was too large.
        return address_kinds.address_kind(usage.state, str(ipset.ip(usage.address))) if usage.state else ""
    return address_kinds.FIXED if state == "Fixed" else address_kinds.STABLE


def _note(query: Query, pools: Iterable[Pool]) -> str:
    """Return why nothing was found."""
    by_name = {pool.name: pool for pool in pools}
    if query.pool is not None and by_name and query.pool not in by_name:
        return f"there is no valid AddressPool {query.pool}"
    networks = sorted({pool.network or "default" for pool in by_name.values()})
    if query.network and networks and query.network not in networks:
        of_pools = f"no valid AddressPool is on the network {query.network}; there are {', '.join(networks)}"
        return f"no Network {query.network} has addresses, and {of_pools}"
    if query.address is None or query.address.stop - query.address.start > 1:
        return "no claim has such an address"

    # The user has asked for a single address, so say what it is to each pool.
    address = query.address.start
    where = f" in namespace {query.namespace}" if query.namespace else ""
    what = f"no claim{where} has {ipset.label(address)}"
    relations = (_relation(pool, ipset.on_network(address, pool.network)) for _, pool in sorted(by_name.items()))
    return "; ".join([what, *(f"it {relation}" for relation in relations if relation)])


def _relation(pool: Pool, address: int) -> str:
    """Return what an address is to a pool, as the end of a sentence, or "" if it is in none of its subnets."""
    owner = pool.object_title
    if pool.assigns(address):
        return f"belongs to {owner}"
    if address in pool.fixed_addresses:
        return f"is a fixed address of {owner}"
    if address in pool.gateways:
        return f"is a gateway of {owner}"

    subnets = [subnet for subnet in pool.subnets if address in subnet.network]
    if any(address in subnet.bounds for subnet in subnets):
        return f"is excluded from {owner}"
    return f"is in the subnet of {owner}, but outside its ranges" if subnets else ""


def _read_cluster(query: Query, connect: Connect) -> tuple[dict[str, Sequence[JsonObject]], str]:
    """Return the objects by kind, and a note that names the kinds which the user may not list, if there are any."""
    with manifests.or_files(lambda: connect(query.kubeconfig, query.context, query.request_timeout)) as cluster:
        reader = CompactReader(cluster)
        objects = {"ResourceClaim": reader.require(kinds.RESOURCE_CLAIMS, query.namespace or "")}
        for kind in (kinds.ADDRESS_POOLS, ADDRESS_RESERVATIONS, kinds.NODES):
            objects[kind.kind] = reader.list(kind) or ()
    denied = ", ".join(kind.plural for kind in reader.denied)
    if not denied:
        return objects, ""
    return objects, f"you may not list {denied}, so addresses and duplicates may be missing"


def _read_files(files: Sequence[Path]) -> dict[str, Sequence[JsonObject]]:
    objects: dict[str, list[JsonObject]] = {kind: [] for kind in _KINDS}
    seen = set()
    documents = manifests.unique(manifests.read(files, _KINDS))
    for document in documents:
        kind = str(document.body.get("kind", "documents without a kind"))
        seen.add(kind)
        if kind in objects:
            objects[kind].append(_checked(document))

    if not any(objects.values()):
        raise manifests.none_of(files, _KINDS, seen)
    manifests.note_unused(document for document in documents if str(document.body.get("kind")) not in objects)
    return dict(objects)


def _checked(manifest: manifests.Manifest) -> JsonObject:
    """Return the object with the metadata that the API server guarantees. Raises ``Unreadable``."""
    body = manifest.body
    try:
        metadata = {"namespace": "default", **body["metadata"]}
        metadata |= {key: str(metadata[key]) for key in ("name", "namespace")}
        body = body | {"metadata": metadata | {"creationTimestamp": str(metadata.get("creationTimestamp", ""))}}
        _READERS[body["kind"]](body)
    except (KeyError, TypeError, AttributeError) as error:
        where = f"{manifest.source}: {manifests.title(body)}"
        raise manifests.Unreadable(f"{where} is malformed; give it as kubectl get -o yaml writes it") from error
    return body
