"""Decides which pods that were placed before an edit may have the addresses of the edited pool.

``dragoman_kit.pools.versions`` has the examples, and the format that nodes read.
"""

import json
from collections.abc import Iterable
from typing import Final

from dragoman_hookspecs import JsonObject
from dragoman_kit import namespace_access, schema
from dragoman_kit.annotations import SERVED_ANNOTATION, PoolAnnotations, ServedClass
from dragoman_kit.generated import annotated
from dragoman_kit.json_access import object_at
from dragoman_kit.pools.versions import SUPERSEDED_ANNOTATION, class_digest, digest
from dragoman_network._state._stored import Stored
from dragoman_network._translation import _addresses
from dragoman_network.translate import Translation

_MOST_SERVED: Final = 20
_MOST_SUPERSEDED: Final = 200
"""A class is forgotten after that many edits, by when a pod that still waits with it has been told to be recreated."""


def marked_pool(pool: JsonObject, network: Translation, stored: Stored) -> JsonObject:
    """Return the Network's ``pool``, with the classes that it serves and those that are superseded."""
    current = _of_network(network)
    earlier = [version for version in _served(stored) if version.digest != current.digest]

    has_same_addresses = _addressing(stored.pool) == _addressing(pool)
    served = [version for version in earlier if has_same_addresses or _has_link_of(version, current, network)]
    served = [*served, current][-_MOST_SERVED:]

    before = PoolAnnotations(stored.pool or {}).superseded_classes
    superseded = dict.fromkeys([*before, *_digests(earlier)])
    for each in _digests(served):
        superseded.pop(each, None)
    most_superseded = _MOST_SUPERSEDED * max(len(version.digest.split()) for version in (current, *earlier))
    marked = annotated(pool, SERVED_ANNOTATION, json.dumps(served))
    marked["metadata"]["annotations"][SUPERSEDED_ANNOTATION] = " ".join(list(superseded)[-most_superseded:])
    return marked


def is_superseded(stored: Stored) -> bool:
    """Return whether the pool refuses the pods of the stored class, as it does between the two writes of an edit."""
    superseded = PoolAnnotations(stored.pool or {}).superseded_classes
    return not set(superseded).isdisjoint(_of_class(stored.entries, stored.parameters).split())


def _of_network(network: Translation) -> ServedClass:
    spec = network.links[0].spec
    apart = (*namespace_access.KEYS, "routes")
    parameters = {key: value for key, value in network.parameters.items() if key not in apart}
    selectors, routes = [dict(selector) for selector in spec.selectors], list(map(schema.encode, spec.routes))
    # With several parents, it also matters which nodes have which. The entries' names cover that.
    parent = spec.parent if len(network.links) == 1 else network.entries
    link = digest([spec.type, parent, selectors, spec.vlan, dict(spec.entry), parameters, routes])
    # Pools store this digest for their earlier classes, so it must not change with the release.
    with_gateways = [route for _, route in _addresses.routes_through_gateways(network.spec)]
    return ServedClass(_of_class(network.entries, network.parameters), link, digest(with_gateways or None))


def _of_class(entries: Iterable[str], parameters: JsonObject) -> str:
    return " ".join(class_digest(entry, parameters) for entry in entries)


def _digests(versions: Iterable[ServedClass]) -> list[str]:
    return [each for version in versions for each in version.digest.split()]


def _served(stored: Stored) -> list[ServedClass]:
    """Return the classes that the stored pool serves. The class in force counts also if its pool is missing."""
    pool = PoolAnnotations(stored.pool or {})
    versions = pool.served_classes
    in_force = _of_class(stored.entries, stored.parameters)
    is_known = {*_digests(versions), *pool.superseded_classes}.issuperset(in_force.split())
    return versions if is_known or not stored.device_class else [*versions, ServedClass(in_force)]


def _addressing(pool: JsonObject | None) -> JsonObject:
    return {key: value for key, value in object_at(pool, "spec").items() if key not in namespace_access.KEYS}


def _has_link_of(version: ServedClass, current: ServedClass, network: Translation) -> bool:
    """Return whether a pod of an earlier class gets the same link and routes as a pod of the current one."""
    if version.link != current.link:
        return False
    # Routes that have moved to the pool replace those of the class, which must not drop those of a claim.
    has_moved_all = _addresses.pool_has_routes(network.spec) and "routes" not in network.parameters
    if has_moved_all and not any(key.startswith("routes") for key in network.spec.allowed):
        return True
    return version.routes == current.routes
