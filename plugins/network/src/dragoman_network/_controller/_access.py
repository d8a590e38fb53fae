"""Takes a removed namespace out of the version in force, without waiting for the rest of the edit.

That rest may be invalid, be refused, or wait for the nodes. So this has a queue of its own, and reads only the fields
``namespaces`` and ``namespaceSelector``. It never adds a namespace; that happens when an edit applies. A label that is
removed from a namespace needs nothing here, since the nodes read the labels for each new pod.
"""

import copy
from http import HTTPStatus

from dragoman_hookspecs import ApiRefused, Cluster, Context, DragomanError, JsonObject, api_path
from dragoman_kit import controllers
from dragoman_kit.annotations import FragmentAnnotations, PoolAnnotations
from dragoman_kit.generated import COLLECTIONS, annotated
from dragoman_kit.json_access import object_at, objects_at
from dragoman_kit.namespace_access import NamespaceAccess
from dragoman_kit.networks import NAMESPACES_ANNOTATION
from dragoman_network._controller._watches import Watches
from dragoman_network._state._stored import Stored, by_key, has_lost_label


def loses_namespace(stored: Stored, network: JsonObject) -> bool:
    """Return whether the stored class may serve a namespace that the Network does not admit."""
    allowed = _written(network)
    return allowed is not None and not allowed.covers(NamespaceAccess.of(stored.parameters))


def is_closed(stored: Stored, network: JsonObject) -> bool:
    """Return whether no namespace keeps its access to the stored class."""
    remaining = remaining_access(NamespaceAccess.of(stored.parameters), network)
    return remaining is not None and remaining.is_closed


def remaining_access(in_force: NamespaceAccess | None, network: JsonObject) -> NamespaceAccess | None:
    """Return those of the namespaces in force that the written Network still admits. None stands for all."""
    allowed = _written(network)
    return in_force if allowed is None or allowed.covers(in_force) else allowed.within(in_force)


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
        if network is None or (allowed := _written(network)) is None:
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
        if not is_enforced and stored.fragments and (errors or self._needs_stand_in(name, allowed)):
            self._narrow_fragments(stored, allowed)
        if errors:
            raise errors[0]

    def _narrow_class(self, stored: Stored, allowed: NamespaceAccess) -> bool:
        """Return whether there is a class, which then serves no other namespace."""
        if stored.device_class is None or not stored.parameters:
            return False
        if (remaining := _narrowed(stored.parameters, allowed)) is not None:
            narrowed = copy.deepcopy(stored.device_class)
            objects_at(narrowed, "spec", "config")[0]["opaque"]["parameters"] = remaining
            self._update("DeviceClass", narrowed)
        return True

    def _narrow_pool(self, stored: Stored, allowed: NamespaceAccess) -> bool:
        """Return whether new pods need a pool, which then serves no other namespace."""
        if stored.pool is None:
            return False
        if (remaining := _narrowed(stored.pool["spec"], allowed)) is not None:
            self._update("AddressPool", stored.pool | {"spec": remaining})
        return not PoolAnnotations(stored.pool).is_retired

    def _narrow_fragments(self, stored: Stored, allowed: NamespaceAccess) -> None:
        """Every agent receives a change of a fragment, so this is the last resort. It keeps only listed namespaces."""
        by_name = NamespaceAccess(allowed.names)
        for fragment in stored.fragments:
            in_force = FragmentAnnotations(fragment).namespaces
            if not by_name.covers(in_force):
                remaining = ",".join(by_name.within(in_force).names) or ","
                self._update("ConfigFragment", annotated(fragment, NAMESPACES_ANNOTATION, remaining))

    def _needs_stand_in(self, name: str, allowed: NamespaceAccess) -> bool:
        """Return whether the class has lost its label. One with the right selector must not be closed for that."""
        found = self._watches.find("DeviceClass", name)
        if found is None or not has_lost_label(found, self._driver):
            return False
        in_force = NamespaceAccess.of(Stored(name, by_key(found)).parameters)
        return not (allowed.selector and allowed.covers(in_force))

    def _update(self, kind: str, body: JsonObject) -> None:
        self._cluster.update(api_path(COLLECTIONS[kind], body["metadata"]["name"]), body)


def _written(network: JsonObject) -> NamespaceAccess | None:
    """Return the namespaces that a Network admits, however invalid it is. None for all."""
    return NamespaceAccess.of(object_at(network, "spec"))


def _narrowed(fields: JsonObject, allowed: NamespaceAccess) -> JsonObject | None:
    """Return parameters or a pool's spec with the namespaces that keep their access, or None if none loses it."""
    in_force = NamespaceAccess.of(fields)
    return None if allowed.covers(in_force) else allowed.within(in_force).written_into(fields)
