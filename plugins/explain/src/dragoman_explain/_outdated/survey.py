"""Compares the links of running pods with what their claims would get today. A link that differs is *outdated*.

A link keeps the settings that it started with, even if its class, its address pool or the node's settings change later.
So each link is compared with today's parameters of its class, with its address pool, and with its *offers*: the devices
that a new claim would be offered on that node. If no address pool is known, the class's newest links show what a new
pod would get.
"""

import contextlib
import itertools
import zlib
from collections import Counter, defaultdict
from collections.abc import Callable, Collection, Iterable, Iterator, Mapping, Sequence
from functools import cache, cached_property, partial
from typing import Final

from dragoman_allocator.errors import AllocatorError
from dragoman_explain._outdated import addressing, devices, obstacles
from dragoman_explain._outdated.agents import Agents
from dragoman_explain._outdated.obstacles import Destinations, Obstacle, Supply
from dragoman_explain._outdated.placement import Placement
from dragoman_explain._outdated.records import (
    MALFORMED,
    Change,
    Offer,
    PodLink,
    claim_key,
    number,
    pod_links,
    requests_of,
    selectors_of,
)
from dragoman_hookspecs import (
    CheckParameters,
    DragomanError,
    Fault,
    InvalidConfig,
    JsonObject,
    ObjectKind,
    ObjectReader,
    merge_parameters,
    select_parameters,
)
from dragoman_kit import schema
from dragoman_kit.claims import allocated_devices
from dragoman_kit.commands.kinds import (
    ADDRESS_POOLS,
    DEVICE_CLASSES,
    NAMESPACES,
    NETWORKS,
    NODES,
    PODS,
    RESOURCE_CLAIMS,
    RESOURCE_SLICES,
)
from dragoman_kit.json_access import object_at, objects_at, text_at
from dragoman_kit.labels import LabelSelector
from dragoman_kit.namespace_access import NamespaceAccess
from dragoman_kit.pools.replicas import replica_of

type Outdated = Mapping[PodLink, Sequence[Change]]
"""The changes for each outdated link."""
type ReadSlices = Callable[[Collection[str], Iterable[str]], Sequence[JsonObject] | None]
"""Reads ResourceSlices, or returns None if they cannot be listed.

Its arguments are the nodes of all links, and the nodes on which the parameters alone show that a link is outdated.
"""

_NODES_TRIED: Final = 30
"""How many nodes are searched for the devices of a pod's replacement. Each may cost two requests."""
_NODES_COMPARED: Final = 100_000
"""How often in all a node is compared with a pod's rules. Thousands of pods may each be tied to one node."""


class Survey:
    """Finds the outdated links of a node or a class. Methods raise ``DragomanError``.

    It reads a kind only once a link needs it, and compares each class once. If the user may not list all claims, it
    covers only ``namespaces``.
    """

    def __init__(
        self,
        objects: ObjectReader,
        driver: str,
        slices: ReadSlices,
        check: CheckParameters,
        agents: Agents,
        namespaces: Iterable[str] = (),
    ) -> None:
        self.unread: list[ObjectKind] = []
        """The kinds other than claims that it needed and could not list."""
        self.malformed: set[str] = set()
        """The claims that it could not parse, as ``namespace/name``."""
        self.promised = Counter[tuple[str, str]]()
        """The free devices that earlier pods with a dead link were sent to, by node and name."""
        self._objects = objects
        self._slices = slices
        self._check = check
        self._agents = agents
        self._driver = driver
        self._namespaces = namespaces
        self._outdated: dict[str, Outdated] = {}
        self._members: dict[str, set[str]] = {}
        """The names of the replicas, by namespace."""
        self._by_name = cache(self._optional_objects)
        self._links_in = cache(self._read_links)
        self._supply_on = cache(self._read_supply)
        self._nodes_for = cache(self._selected_nodes)
        self._allowed_nodes: dict[tuple[str, frozenset[str]], list[str]] = {}
        self._comparisons_left = iter(range(_NODES_COMPARED))

    def of_node(self, node: str) -> Outdated:
        """Return the outdated links of one node, or of all for ""."""
        return self._compare(self._links(self._claims), node)

    def of_class(self, name: str) -> Outdated:
        """Return the outdated links of one class."""
        if name not in self._outdated:
            links = self._links(claim for claim in self._claims if _requests_class(claim, name))
            self._outdated[name] = self._compare([link for link in links if link.device_class == name])
        return self._outdated[name]

    def obstacles(self, pods: Collection[str]) -> dict[str, list[Obstacle]]:
        """Return what would keep each of these pods, given as ``namespace/name``, from starting again."""
        if not pods:
            return {}
        links = self._links_of(pods)

        parameters, found = {}, []
        for link in links:
            if device_class := self._classes.get(link.device_class):
                with contextlib.suppress(*MALFORMED):
                    parameters[link] = self._parameters(link, device_class)
            elif DEVICE_CLASSES not in self.unread:
                found.append((link, obstacles.of_missing_class(link)))
        supplies, known_nodes = self._supplies(parameters)
        for link, supply in supplies.items():
            with contextlib.suppress(*MALFORMED):
                mtu = number(parameters[link], "mtu")
                of_link = supply.obstacles(link, mtu, self._parent(link), is_node_known=link.node in known_nodes)
                found += ((link, obstacle) for obstacle in of_link)
            if link.is_of_network:
                found += ((link, each) for each in supply.refusals(link, self._agents.refusals(link.device_class)))
        found += [*self._refusals(parameters, supplies), *self._pool_obstacles(parameters)]
        found += self._lost_access(parameters)
        stopped = self._agents.known_as_stopped({link.node for link in links})
        found += ((link, obstacles.of_stopped_agent(link.node)) for link in links if link.node in stopped)

        by_pod = defaultdict(list)
        for link, obstacle in found:
            by_pod[link.pod].append(obstacle)
        return dict(by_pod)

    def destinations(self, pods: Collection[str], promised: Counter[tuple[str, str]]) -> dict[str, Destinations]:
        """Return the other nodes that could take a replacement, for those pods that a controller would move.

        The pods share the free devices. If only two of three would get one, the last by name has no destination.
        ``promised`` counts the devices that other pods are to get, by node and name. Those of ``pods`` are added to it.
        """
        by_pod = defaultdict(list)
        for link in self._links_of(pods) if pods else ():
            by_pod[link.pod].append(link)
        allowed = {}
        for pod, links in sorted(by_pod.items()):
            with contextlib.suppress(*MALFORMED, AllocatorError):
                if (destinations := self._allowed_destinations(pod, links)).nodes:
                    allowed[pod] = destinations

        tried = tuple(sorted({node for destinations in allowed.values() for node in destinations.nodes}))
        if not (supply := self._supply_on(tried, tried)[0] if tried else None):
            return {}
        stopped = self._agents.stopped(set(tried))
        has_networks = any(link.is_of_network for pod in allowed for link in by_pod[pod])
        refusals = self._agents.refusals_among(set(tried)) if has_networks else {}
        found = {}
        for pod, destinations in allowed.items():
            links = by_pod[pod]
            with contextlib.suppress(*MALFORMED):
                supplies = [supply(self._selectors(link), link.has_tolerations) for link in links]
                nodes = sorted(set(destinations.nodes) - stopped - {links[0].node})
                fitting = {node: free for node in nodes if (free := obstacles.free_devices(supplies, node, promised))}
                # The scheduler may choose any node with a free device, also one that refuses the pod's Network.
                refusing = (refusals.get(link.device_class, {}) for link in links if link.is_of_network)
                if fitting and all(fitting.keys().isdisjoint(causes) for causes in refusing):
                    promised.update(next(iter(fitting.values())))
                    found[pod] = destinations._replace(nodes=list(fitting))
        return found

    def _allowed_destinations(self, pod: str, links: Sequence[PodLink]) -> Destinations:
        """Return the nodes that the pod's own rules allow, whatever their devices. Its own node may be among them."""
        body = self._find(PODS, *pod.split("/"))
        # A named claim keeps its allocation, and so its node, while any pod has it.
        if body is None or any(link.has_named_claim for link in links):
            return Destinations()
        placement = Placement(body, self._find)
        if not placement.can_move:
            return Destinations()

        networks = frozenset(link.device_class for link in links if link.is_of_network)
        if (key := (placement.rules, networks)) not in self._allowed_nodes:
            compared = (node for node, _ in zip(self._nodes_for(networks), self._comparisons_left, strict=False))
            self._allowed_nodes[key] = list(itertools.islice(placement.nodes(compared), _NODES_TRIED))
        if (nodes := self._allowed_nodes[key]) == [links[0].node]:
            return Destinations()

        claim_count = len(objects_at(body, "spec", "resourceClaims")) + placement.has_limit
        has_other_claims = claim_count > len({link.claim for link in links})
        return Destinations(nodes, placement.doubt() or ("its other claims" if has_other_claims else ""))

    def _selected_nodes(self, networks: Iterable[str]) -> list[JsonObject]:
        """Return the nodes that these Networks select, shuffled, since an outage often hits a rack of similar names."""
        nodes = list(self._by_name(NODES, "").values())
        for name in networks:
            if written := object_at(self._find(NETWORKS, "", name), "spec", "nodeSelector"):
                with contextlib.suppress(InvalidConfig):
                    selector = schema.decode(LabelSelector, written)
                    nodes = [node for node in nodes if selector.matches(object_at(node, "metadata", "labels"))]
        return sorted(nodes, key=lambda node: zlib.crc32(node["metadata"]["name"].encode()))

    def _links_of(self, pods: Collection[str]) -> list[PodLink]:
        namespaces = frozenset(pod.partition("/")[0] for pod in pods)
        return [link for link in self._links_in(namespaces) if link.pod in pods]

    def _read_links(self, namespaces: frozenset[str]) -> list[PodLink]:
        return self._links(claim for claim in self._claims if claim["metadata"]["namespace"] in namespaces)

    def _parent(self, link: PodLink) -> str:
        """Return the parent that the link's Network names today for all nodes, or ""."""
        spec = object_at(self._find(NETWORKS, "", link.device_class) if link.is_of_network else {}, "spec")
        return "" if any(group.get("parent") for group in objects_at(spec, "groups")) else text_at(spec, "parent")

    def _find(self, kind: ObjectKind, namespace: str, name: str) -> JsonObject | None:
        return self._by_name(kind, namespace).get(name)

    def _optional_objects(self, kind: ObjectKind, namespace: str) -> Mapping[str, JsonObject]:
        try:
            return {body["metadata"]["name"]: body for body in self._objects.list(kind, namespace) or ()}
        except DragomanError:
            return {}  # The advice is then the cautious one.

    def _supplies(self, links: Collection[PodLink]) -> tuple[dict[PodLink, Supply], set[str]]:
        """Return the devices that each link's request could get, and the nodes whose slices were read."""
        supply, nodes = self._supply_on(tuple({link.node for link in links}), ()) if links else (None, set())
        return {link: supply(self._selectors(link), link.has_tolerations) for link in links} if supply else {}, nodes

    def _read_supply(
        self, nodes: tuple[str, ...], suspects: tuple[str, ...]
    ) -> tuple[Callable[[tuple[str, ...], bool], Supply] | None, set[str]]:
        """Return the supply by selectors and tolerations, and the nodes whose slices were read."""
        if (slices := self._slices(nodes, suspects)) is None:
            return None, set()

        catalog = devices.Catalog(devices.published(slices, self._driver), self._driver)

        @cache
        def supply(selectors: tuple[str, ...], has_tolerations: bool) -> Supply:
            candidates = catalog.candidates(selectors, has_tolerations=has_tolerations)
            return Supply(candidates, self._holders, partial(catalog.near_misses, selectors))

        return supply, {text_at(body, "spec", "pool", "name") for body in slices}

    def _refusals(
        self, links: Collection[PodLink], supplies: Mapping[PodLink, Supply]
    ) -> Iterator[tuple[PodLink, Obstacle]]:
        """Yield the errors for which a node would refuse a new allocation of the links' claims."""
        by_claim = defaultdict(list)
        for link in links:
            by_claim[link.claim].append(link)

        errors: dict[str, Sequence[Fault]] = {}  # The claims of a template are alike, and are checked once.
        for claim in self._claims:
            if not (own := by_claim.get(claim_key(claim))):
                continue
            body = {"metadata": {"namespace": claim["metadata"]["namespace"]}, "spec": claim["spec"]}
            managers = {link.request: sorted(supplies[link].managers - {""}) for link in own if link in supplies}
            names = {text_at(request, "deviceClassName") for request in requests_of(claim).values()}
            classes = [self._classes[name] for name in sorted(names & self._classes.keys())]
            if (key := repr((body, managers))) not in errors:
                errors[key] = ()
                with contextlib.suppress(*MALFORMED, AllocatorError, RecursionError):
                    errors[key] = self._check(body, classes, driver=self._driver, managers=managers).errors
            for fault in errors[key]:
                yield own[0], Obstacle(f"the node would refuse its parameters ({fault})", "correct them")

    def _pool_obstacles(self, parameters: Mapping[PodLink, JsonObject]) -> Iterator[tuple[PodLink, Obstacle]]:
        by_pool = defaultdict(list)
        for link, new in parameters.items():
            with contextlib.suppress(*MALFORMED):
                by_pool[addressing.pool_name(new)].append(link)
        for name, links in by_pool.items():
            if name and (name in self._pools or ADDRESS_POOLS not in self.unread):
                with contextlib.suppress(*MALFORMED):
                    yield from obstacles.of_pool(name, self._pools.get(name), links)

    def _lost_access(self, parameters: Mapping[PodLink, JsonObject]) -> Iterator[tuple[PodLink, Obstacle]]:
        """Yield the links whose class or pool no longer admits their namespace."""
        for link, new in parameters.items():
            namespace = link.pod.partition("/")[0]
            with contextlib.suppress(*MALFORMED):
                # ``_refusals`` reports a class's plain list. A generated pool repeats the rules of its class.
                of_class = NamespaceAccess.of(new)
                rules = {link.network: of_class} if "namespaceSelector" in new else {}
                name = addressing.pool_name(new)
                of_pool = NamespaceAccess.of(object_at(self._pools.get(name), "spec")) if name else None
                if of_pool and not of_pool.covers(of_class):
                    rules[f"AddressPool {name}"] = of_pool

                for title, access in rules.items():
                    if access and self._shuts_out(access, namespace):
                        cause = f"{title} is only for these namespaces: {access}"
                        fix = f"have namespace {namespace} {'labelled' if access.selector else 'added'}"
                        yield link, Obstacle(cause, fix)

    def _shuts_out(self, access: NamespaceAccess, name: str) -> bool:
        """Return whether a namespace is known to lack access."""
        if not access.needs_labels(name):
            return name not in access.names
        namespace = self._find(NAMESPACES, "", name)
        return namespace is not None and not access.admits(name, object_at(namespace, "metadata", "labels"))

    def _selectors(self, link: PodLink) -> tuple[str, ...]:
        return (*selectors_of(object_at(self._classes[link.device_class], "spec")), *link.selectors)

    def _links(self, claims: Iterable[JsonObject]) -> list[PodLink]:
        links: list[PodLink] = []
        for claim in claims:
            try:
                links.extend(pod_links(claim, self._driver))
            except MALFORMED:
                self.malformed.add(claim_key(claim))
        return links

    def _compare(self, links: Sequence[PodLink], node: str = "") -> Outdated:
        """Return the outdated ones among the links of ``node``, or among all for "". All links serve for comparison."""
        by_class = defaultdict(list)
        for link in links:
            by_class[link.device_class].append(link)
        newest = {name: addressing.NewestLinks(members) for name, members in by_class.items()}

        wanted = [link for link in links if node in ("", link.node)]
        offers = self._offers(wanted)
        outdated = {}
        for link in wanted:
            changes = self._changes(link, newest[link.device_class], offers.get(link, ()))
            if distinct := tuple(dict.fromkeys(changes)):
                outdated[link] = distinct
        return outdated

    def _offers(self, links: Iterable[PodLink]) -> dict[PodLink, Sequence[Offer]]:
        """Return the devices that a new claim would be offered in place of each link."""
        selections = {}
        for link in links:
            if link.device_class in self._classes:
                selections[link] = devices.Selection(link.node, link.device, self._selectors(link))

        # In a large cluster, the reader fetches the slices of other nodes only for these suspects.
        suspects = (link.node for link in selections if self._has_other_parameters(link))
        slices = self._slices({link.node for link in selections}, suspects) if selections else ()
        if slices is None and RESOURCE_SLICES not in self.unread:
            self.unread.append(RESOURCE_SLICES)

        offers = devices.offers(set(selections.values()), slices or (), self._driver)
        return {link: offers.get(selection, ()) for link, selection in selections.items()}

    def _has_other_parameters(self, link: PodLink) -> bool:
        """Return whether today's parameters alone, without a look at any device, make the link outdated."""
        with contextlib.suppress(*MALFORMED):
            return bool(devices.changes(link, (), self._parameters(link, self._classes[link.device_class])))
        return False

    def _changes(self, link: PodLink, newest: addressing.NewestLinks, offers: Sequence[Offer]) -> Iterator[Change]:
        # New pods get nothing from a malformed class or pool, which is reported where they wait.
        with contextlib.suppress(*MALFORMED):
            device_class = self._classes.get(link.device_class)
            old = link.parameters
            new = self._parameters(link, device_class) if device_class else old
            yield from addressing.of_parameters(link, new)
            pool = addressing.pool_name(new)
            if pool and pool in self._pools:
                edited_pool = pool if pool == addressing.pool_name(old) else ""
                yield from (change._replace(pool=edited_pool) for change in self._pool_changes(link, pool))
            else:
                yield from newest.changes(link)
            if device_class:
                yield from devices.changes(link, offers, new)
            if device_class and link.is_of_network and (not pool or pool in self._pools):
                yield from addressing.of_routes(link, new, self._pools[pool]["spec"] if pool else None)

    def _pool_changes(self, link: PodLink, name: str) -> list[Change]:
        """Return how the link's addresses differ from those that a new link would get from the pool ``name``."""
        spec = self._pools[name]["spec"]
        if changes := list(addressing.of_pool(link, spec)):
            return changes

        # The class may have moved to another part of the subnet, while the link's own pool still has the address.
        specs = [self._pools[pool]["spec"] for pool in {name, link.assignment.pool} if pool in self._pools]
        if changes := list(addressing.withdrawn(link, specs)):
            return changes

        changes = addressing.not_stable_yet(link, name, spec)
        return changes if changes and (link.has_named_claim or self._is_replica(link.pod)) else []

    def _is_replica(self, pod: str) -> bool:
        # The name rules out most other pods, which saves listing their namespace.
        if not pod.rpartition("-")[2].isdigit():
            return False
        namespace, _, name = pod.partition("/")
        if namespace not in self._members:
            pods = self._list(PODS, namespace)
            self._members[namespace] = {body["metadata"]["name"] for body in pods if replica_of(body)}
        return name in self._members[namespace]

    def _parameters(self, link: PodLink, device_class: JsonObject) -> JsonObject:
        """Return the parameters that the link's claim would get with the class as it is today."""
        # Give the entries the form that they have in an allocation, which is what select_parameters reads.
        config = [{"source": "FromClass", **entry} for entry in device_class["spec"].get("config") or ()]
        class_parameters, _ = select_parameters(config, self._driver, link.request)
        merged = merge_parameters([*class_parameters, *link.claim_parameters])
        return {key: value for key, value in merged.items() if key not in link.skipped_keys}

    @cached_property
    def _claims(self) -> Sequence[JsonObject]:
        if (claims := self._objects.list(RESOURCE_CLAIMS)) is not None:
            return claims
        return [claim for name in self._namespaces for claim in self._objects.list(RESOURCE_CLAIMS, name) or ()]

    @cached_property
    def _holders(self) -> Counter[tuple[str, str]]:
        devices = (device for claim in self._claims for device in allocated_devices(claim, self._driver))
        return Counter((device.pool, device.name) for device in devices if not device.is_admin)

    @cached_property
    def _classes(self) -> dict[str, JsonObject]:
        return {body["metadata"]["name"]: body for body in self._list(DEVICE_CLASSES)}

    @cached_property
    def _pools(self) -> dict[str, JsonObject]:
        return {body["metadata"]["name"]: body for body in self._list(ADDRESS_POOLS)}

    def _list(self, kind: ObjectKind, namespace: str = "") -> Iterable[JsonObject]:
        if (objects := self._objects.list(kind, namespace)) is None and kind not in self.unread:
            self.unread.append(kind)
        return objects or ()


def _requests_class(claim: JsonObject, name: str) -> bool:
    return any(request.get("deviceClassName") == name for request in requests_of(claim).values())
