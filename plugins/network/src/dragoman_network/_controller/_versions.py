"""Decides which pods that were placed before an edit may have the addresses of the edited pool.

``dragoman_kit.pools.versions`` has the examples, and the format that nodes read.
"""

import json
from collections.abc import Iterable
from typing import Final, NamedTuple

from dragoman_hookspecs import JsonObject
from dragoman_kit import namespace_access, schema
from dragoman_kit.generated import annotated, annotation
from dragoman_kit.json_access import object_at
from dragoman_kit.pools.versions import SUPERSEDED_ANNOTATION, class_digest, digest
from dragoman_network._state._stored import Stored
from dragoman_network._translation import _addresses
from dragoman_network.translate import Translation

_SERVED_ANNOTATION: Final = "network.dragoman.dev/served-classes"
"""On a pool: the ``_Served`` classes as JSON, the oldest first."""
_MOST_SERVED: Final = 20
_MOST_SUPERSEDED: Final = 200
"""A class is forgotten after that many edits, by when a pod that still waits with it has been told to be recreated."""


class _Served(NamedTuple):
    """A version of the class whose pods may have the pool's addresses."""

    digest: str
    """The ``class_digest`` of each of its entries, separated by spaces."""
    link: str = ""
    """A digest of all that the Network says about a pod's link and routes, except for its gateways."""
    routes: str = ""
    """A digest of the routes in the class, which have those gateways."""


def marked_pool(pool: JsonObject, network: Translation, stored: Stored) -> JsonObject:
    """Return the Network's ``pool``, with the classes that it serves and those that are superseded."""
    current = _of_network(network)
    earlier = [version for version in _served(stored) if version.digest != current.digest]

    has_same_addresses = _addressing(stored.pool) == _addressing(pool)
    served = [version for version in earlier if has_same_addresses or _has_link_of(version, current, network)]
    served = [*served, current][-_MOST_SERVED:]

    before = _superseded(stored.pool) if stored.pool else []
    superseded = dict.fromkeys([*before, *_digests(earlier)])
    for each in _digests(served):
        superseded.pop(each, None)
    most_superseded = _MOST_SUPERSEDED * max(len(version.digest.split()) for version in (current, *earlier))
    marked = annotated(pool, _SERVED_ANNOTATION, json.dumps(served))
    marked["metadata"]["annotations"][SUPERSEDED_ANNOTATION] = " ".join(list(superseded)[-most_superseded:])
    return marked


def is_superseded(stored: Stored) -> bool:
    """Return whether the pool refuses the pods of the stored class, as it does between the two writes of an edit."""
    return stored.pool is not None and not set(_superseded(stored.pool)).isdisjoint(
        _of_class(stored.entries, stored.parameters).split()
    )


def _of_network(network: Translation) -> _Served:
    spec = network.links[0].spec
    apart = (*namespace_access.KEYS, "routes")
    parameters = {key: value for key, value in network.parameters.items() if key not in apart}
    selectors, routes = [dict(selector) for selector in spec.selectors], list(map(schema.encode, spec.routes))
    # With several parents, it also matters which nodes have which. The entries' names cover that.
    parent = spec.parent if len(network.links) == 1 else network.entries
    link = digest([spec.type, parent, selectors, spec.vlan, dict(spec.entry), parameters, routes])
    return _Served(_of_class(network.entries, network.parameters), link, digest(network.parameters.get("routes")))


def _of_class(entries: Iterable[str], parameters: JsonObject) -> str:
    return " ".join(class_digest(entry, parameters) for entry in entries)


def _digests(versions: Iterable[_Served]) -> list[str]:
    return [each for version in versions for each in version.digest.split()]


def _served(stored: Stored) -> list[_Served]:
    """Return the classes that the stored pool serves. The class in force counts also if its pool is missing."""
    pool = stored.pool or {"metadata": {}}
    try:
        versions = [_Served(*fields) for fields in json.loads(annotation(pool, _SERVED_ANNOTATION))]
    except ValueError, TypeError:  # A pool of 0.1.8 has no such annotation.
        versions = []

    in_force = _of_class(stored.entries, stored.parameters)
    is_known = {*_digests(versions), *_superseded(pool)}.issuperset(in_force.split())
    return versions if is_known or not stored.device_class else [*versions, _Served(in_force)]


def _superseded(pool: JsonObject) -> list[str]:
    return annotation(pool, SUPERSEDED_ANNOTATION).split()


def _addressing(pool: JsonObject | None) -> JsonObject:
    return {key: value for key, value in object_at(pool, "spec").items() if key not in namespace_access.KEYS}


def _has_link_of(version: _Served, current: _Served, network: Translation) -> bool:
    """Return whether a pod of an earlier class gets the same link and routes as a pod of the current one."""
    if version.link != current.link:
        return False
    # Routes that have moved to the pool replace those of the class, which must not drop those of a claim.
    has_moved_all = _addresses.pool_has_routes(network.spec) and "routes" not in network.parameters
    if has_moved_all and not any(key.startswith("routes") for key in network.spec.allowed):
        return True
    return version.routes == current.routes
