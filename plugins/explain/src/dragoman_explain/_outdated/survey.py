"""Compares the links of running pods with what their claims would get today. A link that differs is *outdated*.

A link keeps the settings that it started with, even if its class, its address pool or the node's settings change later.
So each link is compared with today's parameters of its class, with its address pool, and with its *offers*: the devices
that a new claim would be offered on that node. If no address pool is known, the class's newest links show what a new
pod would get.
"""

from __future__ import annotations

import contextlib
from collections import defaultdict
from collections.abc import Callable, Collection, Iterable, Iterator, Mapping, Sequence
from functools import cached_property

from dragoman_explain._outdated import addressing, devices
from dragoman_explain._outdated.records import MALFORMED, Change, Offer, PodLink, pod_links, requests_of, selectors_of
from dragoman_hookspecs import JsonObject, ObjectKind, ObjectReader, merge_parameters, select_parameters
from dragoman_kit.commands.kinds import ADDRESS_POOLS, DEVICE_CLASSES, PODS, RESOURCE_CLAIMS, RESOURCE_SLICES
from dragoman_kit.json_access import object_at, objects_at

Outdated = Mapping[PodLink, Sequence[Change]]
"""The changes for each outdated link."""
ReadSlices = Callable[[Collection[str], Iterable[str]], Sequence[JsonObject] | None]
"""Reads ResourceSlices, or returns None if they cannot be listed.

Its arguments are the nodes of all links, and the nodes on which the parameters alone show that a link is outdated.
"""


class Survey:
    """Finds the outdated links of a node or a class. Methods raise ``DragomanError``.

    It reads a kind only once a link needs it, and compares each class once. If the user may not list all claims, it
    covers only ``namespaces``.
    """

    def __init__(self, objects: ObjectReader, driver: str, slices: ReadSlices, namespaces: Iterable[str] = ()) -> None:
        self.unread: list[ObjectKind] = []
        """The kinds other than claims that it needed and could not list."""
        self.malformed: set[str] = set()
        """The claims that it could not parse, as ``namespace/name``."""
        self._objects = objects
        self._slices = slices
        self._driver = driver
        self._namespaces = namespaces
        self._outdated: dict[str, Outdated] = {}
        self._members: dict[str, set[str]] = {}
        """The names of the StatefulSets' pods, by namespace."""

    def of_node(self, node: str) -> Outdated:
        """Return the outdated links of one node, or of all for ""."""
        return self._compare(self._links(self._claims), node)

    def of_class(self, name: str) -> Outdated:
        """Return the outdated links of one class."""
        if name not in self._outdated:
            links = self._links(claim for claim in self._claims if _requests_class(claim, name))
            self._outdated[name] = self._compare([link for link in links if link.device_class == name])
        return self._outdated[name]

    def _links(self, claims: Iterable[JsonObject]) -> list[PodLink]:
        links: list[PodLink] = []
        for claim in claims:
            try:
                links.extend(pod_links(claim, self._driver))
            except MALFORMED:
                self.malformed.add(f"{claim['metadata']['namespace']}/{claim['metadata']['name']}")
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
            if device_class := self._classes.get(link.device_class):
                selectors = (*selectors_of(object_at(device_class, "spec")), *link.selectors)
                selections[link] = devices.Selection(link.node, link.device, selectors)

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
            yield from addressing.of_parameters(old, new)
            pool = addressing.pool_name(new)
            if pool and pool in self._pools:
                edited_pool = pool if pool == addressing.pool_name(old) else ""
                yield from (change._replace(pool=edited_pool) for change in self._pool_changes(link, pool))
            else:
                yield from newest.changes(link)
            if device_class:
                yield from devices.changes(link, offers, new)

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
        return changes if changes and (link.has_named_claim or self._is_of_stateful_set(link.pod)) else []

    def _is_of_stateful_set(self, pod: str) -> bool:
        # The name rules out most other pods, which saves listing their namespace.
        if not pod.rpartition("-")[2].isdigit():
            return False
        namespace, _, name = pod.partition("/")
        if namespace not in self._members:
            pods = self._list(PODS, namespace)
            self._members[namespace] = {body["metadata"]["name"] for body in pods if _has_stateful_set(body)}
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
    def _classes(self) -> dict[str, JsonObject]:
        return {body["metadata"]["name"]: body for body in self._list(DEVICE_CLASSES)}

    @cached_property
    def _pools(self) -> dict[str, JsonObject]:
        return {body["metadata"]["name"]: body for body in self._list(ADDRESS_POOLS)}

    def _list(self, kind: ObjectKind, namespace: str = "") -> Iterable[JsonObject]:
        if (objects := self._objects.list(kind, namespace)) is None and kind not in self.unread:
            self.unread.append(kind)
        return objects or ()


def _has_stateful_set(pod: JsonObject) -> bool:
    return any(owner.get("kind") == "StatefulSet" for owner in objects_at(pod, "metadata", "ownerReferences"))


def _requests_class(claim: JsonObject, name: str) -> bool:
    return any(request.get("deviceClassName") == name for request in requests_of(claim).values())
