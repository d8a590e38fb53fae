"""Takes a removed namespace out of the version in force, without waiting for the rest of the edit.

That rest may be invalid, be refused, or wait for the nodes. So this has a queue of its own, and reads only the field
``namespaces``. It never adds a namespace; that happens when an edit applies.
"""

import copy
from collections.abc import Collection
from http import HTTPStatus

from dragoman_hookspecs import ApiRefused, Cluster, Context, DragomanError, JsonObject, api_path, rules
from dragoman_kit import controllers, schema
from dragoman_kit.generated import COLLECTIONS, RETIRED_ANNOTATION, annotated, annotation
from dragoman_kit.json_access import object_at, objects_at
from dragoman_kit.networks import NAMESPACES_ANNOTATION
from dragoman_network._stored import Stored, has_lost_label
from dragoman_network._watches import Watches
from dragoman_network.spec import NetworkSpec


def written_namespaces(network: JsonObject) -> list[str] | None:
    """Return the namespaces that a Network lists, however invalid it is. None if it lacks the key, and so has all."""
    spec = object_at(network, "spec")
    if "namespaces" not in spec:
        return None
    written = schema.normalise(NetworkSpec, spec["namespaces"], ["namespaces"])
    names = written if isinstance(written, list | tuple) else [written]
    return [name for name in names if isinstance(name, str) and not rules.dns_label(name)]


def loses_namespace(stored: Stored, network: JsonObject) -> bool:
    """Return whether the stored class serves a namespace that the Network does not list."""
    allowed = written_namespaces(network)
    return allowed is not None and _remaining(stored.parameters.get("namespaces"), allowed) is not None


class Access:
    """Narrows the namespaces of stored objects, with the Network's name as the queue's key."""

    def __init__(self, cluster: Cluster, context: Context, watches: Watches) -> None:
        self.queue = controllers.WorkQueue[str](self._narrow, context.logger, max_backoff=5)
        self._cluster = cluster
        self._driver = context.driver_name
        self._watches = watches
        for index in (watches.networks, *watches.generated.values()):
            index.listeners.append(self.queue.add)

    def _narrow(self, name: str) -> None:
        # The objects are read first, so that they cannot be of a newer version than the Network.
        stored = self._watches.stored(name)
        network = self._watches.networks.first(name)
        if network is None or (allowed := written_namespaces(network)) is None:
            return

        # An empty list closes a class or a pool. Either is enough, so the failure of one must not stop the other.
        errors = []
        is_enforced = False
        for narrow in (self._narrow_class, self._narrow_pool):
            try:
                is_enforced |= narrow(stored, allowed)
            except DragomanError as error:
                if isinstance(error, ApiRefused) and error.status == HTTPStatus.CONFLICT:
                    is_enforced = True  # The object has changed, and its event causes the next pass.
                else:
                    errors.append(error)
        if not is_enforced and stored.fragments and (errors or self._has_class_lost_label(name)):
            self._narrow_fragments(stored, allowed)
        if errors:
            raise errors[0]

    def _narrow_class(self, stored: Stored, allowed: list[str]) -> bool:
        """Return whether there is a class, which then serves no other namespace."""
        if stored.device_class is None or not stored.parameters:
            return False
        if (remaining := _remaining(stored.parameters.get("namespaces"), allowed)) is not None:
            narrowed = copy.deepcopy(stored.device_class)
            objects_at(narrowed, "spec", "config")[0]["opaque"]["parameters"]["namespaces"] = remaining
            self._update("DeviceClass", narrowed)
        return True

    def _narrow_pool(self, stored: Stored, allowed: list[str]) -> bool:
        """Return whether new pods need a pool, which then serves no other namespace."""
        if stored.pool is None:
            return False
        if (remaining := _remaining(stored.pool["spec"].get("namespaces"), allowed)) is not None:
            self._update("AddressPool", stored.pool | {"spec": stored.pool["spec"] | {"namespaces": remaining}})
        return not annotation(stored.pool, RETIRED_ANNOTATION)

    def _narrow_fragments(self, stored: Stored, allowed: list[str]) -> None:
        """Every agent receives a change of a fragment, so this is the last resort."""
        for fragment in stored.fragments:
            listed = annotation(fragment, NAMESPACES_ANNOTATION)
            if (
                remaining := _remaining(list(filter(None, listed.split(","))) if listed else None, allowed)
            ) is not None:
                self._update("ConfigFragment", annotated(fragment, NAMESPACES_ANNOTATION, ",".join(remaining) or ","))

    def _has_class_lost_label(self, name: str) -> bool:
        found = self._watches.find("DeviceClass", name)
        return found is not None and has_lost_label(found, self._driver)

    def _update(self, kind: str, body: JsonObject) -> None:
        self._cluster.update(api_path(COLLECTIONS[kind], body["metadata"]["name"]), body)


def _remaining(in_force: Collection[str] | None, allowed: list[str]) -> list[str] | None:
    """Return the namespaces that keep their access, or None if none loses it. ``in_force`` is None for all."""
    if in_force is None:
        return allowed
    return None if set(in_force) <= set(allowed) else [name for name in allowed if name in in_force]
