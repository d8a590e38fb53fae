"""Applies the written version of a Network whole, or not at all. Its creation counts as an edit.

An edit has three steps:

1. **Check.** Its ranges must be free, or about to be, and the API server must accept a dry run of each write.
2. **Stage.** New fragments are stored beside the old ones, and the nodes get time to offer its devices. New pods
   still get the version in force.
3. **Commit.** The pool is written, and then the class. If the API server refuses one after all, the other is restored.
   A pod that is placed between the two writes has a superseded class, and gets no address.
"""

import contextlib
import functools
import time
from collections.abc import Sequence
from dataclasses import dataclass
from http import HTTPStatus
from typing import Final

from dragoman_hookspecs import ApiRefused, Cluster, DragomanError, InvalidConfig, JsonObject, api_path
from dragoman_kit import controllers
from dragoman_kit.annotations import NODE_SELECTOR_ANNOTATION
from dragoman_kit.generated import COLLECTIONS, PRECEDENCE_ANNOTATION, annotated
from dragoman_kit.json_access import object_at
from dragoman_kit.link_names import ONE_LINK_ANNOTATION
from dragoman_kit.networks import NAMESPACES_ANNOTATION, RIVALS_ANNOTATION
from dragoman_kit.pools.overlap import Footprint
from dragoman_kit.pools.versions import ENTRY_NODES_ANNOTATION
from dragoman_kit.wording import some
from dragoman_network._controller import _precedence, _versions
from dragoman_network._controller._access import loses_namespace
from dragoman_network._controller._own_devices import OwnDevices
from dragoman_network._controller._translations import Translations
from dragoman_network._controller._watches import NETWORKS, Watches
from dragoman_network._state._ranges import Ranges, Wishes
from dragoman_network._state._stored import UID_ANNOTATION, Objects, Stored, by_key, driver_of
from dragoman_network.translate import Translation

_GROUP_POLL_SECONDS: Final = 0.5


class Waiting(Exception):
    """An edit cannot be committed yet. The message says what it waits for."""

    def __init__(self, message: str, seconds: float) -> None:
        super().__init__(message)
        self.seconds = seconds
        """When to try again."""


@dataclass(slots=True)
class _Edit:
    """A written version that is not in force yet."""

    body: JsonObject
    network: Translation
    is_checked: bool = False
    is_ready: bool = False
    """Whether it waits only for other Networks."""
    has_failed: bool = False
    """Whether its last attempt ended with an error, so that no other Network can count on it."""


class Edits:
    """Applies edits. Calls for different Networks may run at the same time."""

    def __init__(
        self,
        cluster: Cluster,
        watches: Watches,
        objects: controllers.GeneratedObjects[str],
        translations: Translations,
        own_devices: OwnDevices,
        grace_seconds: float,
    ) -> None:
        self._cluster = cluster
        self._watches = watches
        self._objects = objects
        self._translations = translations
        self._own_devices = own_devices
        self._class_delay = controllers.ClassDelay[str](watches.offers, grace_seconds)
        self._ranges = Ranges(watches.pools, self._wish)
        self._edits: dict[str, _Edit] = {}
        self._uncached: dict[str, Objects] = {}
        """The fragments that were created and have not reached the cache yet, by Network."""

    def apply(self, body: JsonObject, network: Translation, stored: Stored) -> Objects:
        """Put a valid Network in force, and return its objects.

        Raises ``Waiting``, ``Overlap``, ``NameTaken`` and ``DragomanError``. The version in force then stays.
        """
        stored = self._with_uncached_pool(network, stored)
        self._note_fragments(network.name, {}, stored)
        name, wanted = network.name, self._wanted(body, network, stored)
        if not self._objects.changes(wanted, stored.objects):
            self._ranges.hold({name: network.footprint})
            self._finish(name)
            return wanted

        edit = self._edits.get(name)
        if edit is None or edit.network is not network:
            edit = self._edits[name] = _Edit(body, network)
        try:
            self._advance(edit, wanted, stored)
        except DragomanError as error:
            edit.is_checked = edit.is_ready = False
            edit.has_failed = not is_conflict(error)
            raise
        return wanted

    def abandon(self, name: str, *, keeps_pool: bool) -> None:
        """End the wait of an edit that cannot apply now, or of a deleted Network."""
        self._class_delay.forget(name)
        self._uncached.pop(name, None)
        if edit := self._edits.get(name):
            edit.is_checked = edit.is_ready = False
        if not keeps_pool:
            self._ranges.hold({name: None})

    def forget(self, name: str) -> None:
        """Drop a deleted Network."""
        self._ranges.hold({name: None})
        self._uncached.pop(name, None)
        self._finish(name)

    def _wanted(self, body: JsonObject, network: Translation, stored: Stored) -> Objects:
        rivals = self._watches.rivals(network.assignment)
        # A rival that an edit brings is listed once the edit is staged.
        asks_again = self._brings_rival(network, stored, rivals - stored.rivals)
        # Without its new fragments, the Network would seem to ask again, and lose to those that came meanwhile.
        known = Stored(stored.name, {**self._uncached.get(network.name, {}), **stored.objects})
        now = functools.cache(lambda: self._server_time(network.name))
        ranks = [_precedence.rank(body, link, known, now, has_new_rival=asks_again) for link in network.links]
        return _annotated(body, network, stored, ranks, rivals)

    def _server_time(self, name: str) -> float:
        """Return the API server's time, or the controller's if that is unknown. Raises ``DragomanError``."""
        # The latest answer may be hours old, so ask for something small.
        self._cluster.list(api_path(NETWORKS, fields={"metadata.name": name}))
        answered = self._cluster.server_time
        return answered.timestamp() if answered else time.time()

    def _brings_rival(self, network: Translation, stored: Stored, unlisted: set[str]) -> bool:
        """Return whether an edit of the addresses or the VLAN has made one of these Networks a rival.

        Others have come by themselves, or were unknown because a pool of 0.1.8 does not name its link.
        """
        if not (unlisted and stored.device_class):
            return False
        has_same_vlan = network.parameters.get("vlan") == stored.parameters.get("vlan")
        if has_same_vlan and network.footprint == self._watches.footprint(network.name):
            return False
        return bool(unlisted - self._watches.rivals(self._watches.assignment(network.name)))

    def _with_uncached_pool(self, network: Translation, stored: Stored) -> Stored:
        """Add a pool whose label has only just returned. It would be overwritten as a first one, ahead of its class."""
        if network.pool and stored.pool is None and stored.device_class:
            found = self._watches.find("AddressPool", network.name)
            if found and driver_of(found) == driver_of(network.pool):
                return Stored(stored.name, {**stored.objects, ("AddressPool", network.name): found})
        return stored

    def _note_fragments(self, name: str, written: Objects, cached: Stored) -> None:
        """Remember the written fragments of a Network, and drop those that the cache has by now."""
        known = {**self._uncached.get(name, {}), **written}
        uncached = {key: known[key] for key in known.keys() - cached.objects.keys() if key[0] == "ConfigFragment"}
        if uncached:
            self._uncached[name] = uncached
        else:
            self._uncached.pop(name, None)

    def _finish(self, name: str) -> None:
        self._class_delay.forget(name)
        self._edits.pop(name, None)

    def _wish(self, name: str) -> Footprint | None:
        """Return the addresses that a Network is about to have. Raises ``LookupError`` if it stays as it is."""
        body = self._watches.networks.first(name)
        if self._watches.stored(name).pool is None:
            raise LookupError(name)  # The pool is hand-written, or has lost its label.
        if body is None:
            return None
        network, edit = self._translations.of(body), self._edits.get(name)
        if isinstance(network, InvalidConfig) or (edit and edit.network is network and edit.has_failed):
            raise LookupError(name)
        return network.footprint

    def _advance(self, edit: _Edit, wanted: Objects, stored: Stored) -> None:
        network = edit.network
        name = network.name
        has_new_ranges = network.footprint != self._watches.footprint(name)
        group = self._ranges.group(name, network.footprint) if has_new_ranges else {name: network.footprint}

        if not edit.is_checked:
            for key, manifest in self._objects.changes(wanted, stored.objects).items():
                self._objects.write_one(manifest, stored.objects.get(key), dry_run=True)
            edit.is_checked, edit.has_failed = True, False

        # A first pool is staged too, so that the address controller has accepted it when the first pod comes.
        staged = {key: manifest for key, manifest in wanted.items() if key[0] == "ConfigFragment"}
        if network.pool and stored.pool is None and len(group) == 1 and self._ranges.take(name, group) is not None:
            staged = by_key(wanted["AddressPool", name]) | staged
        written = {key: self._objects.write_one(manifest, stored.objects.get(key)) for key, manifest in staged.items()}
        self._note_fragments(name, written, stored)
        stored = Stored(name, {**stored.objects, **written})

        selectors = network.device_class["spec"]["selectors"]
        is_same_link = selectors == object_at(stored.device_class, "spec").get("selectors")
        awaited = self._own_devices.expected_entries(network) if stored.device_class else network.entries
        if not is_same_link and (delay := self._class_delay.delay(name, selectors, awaited, is_edit=False)):
            raise Waiting("waiting for the nodes to offer it", delay)

        edit.is_ready = True
        others = {member: self._edits.get(member) for member in group if member != name}
        if not all(other and other.is_ready and self._is_current(other) for other in others.values()):
            raise Waiting(f"waiting for network {some(sorted(others))} to give up its ranges", _GROUP_POLL_SECONDS)
        changes = [(stored, wanted)]
        for member, other in others.items():
            assert other is not None
            of_member = self._watches.stored(member)
            changes.append((of_member, self._wanted(other.body, other.network, of_member)))
        self._commit(name, group if has_new_ranges else None, changes)

    def _is_current(self, edit: _Edit) -> bool:
        body = self._watches.networks.first(edit.network.name)
        return body is not None and self._translations.of(body) is edit.network

    def _commit(self, name: str, group: Wishes | None, changes: Sequence[tuple[Stored, Objects]]) -> None:
        """Write the pools and classes of a group, or none of them. ``group`` is None if no range changes."""
        writes = [
            (manifest, stored.objects.get(key))
            for kind in ("AddressPool", "DeviceClass")
            for stored, wanted in changes
            for key, manifest in self._objects.changes(wanted, stored.objects).items()
            if key[0] == kind
        ]
        # The first check is some seconds old. A refusal of the first write leaves nothing to restore.
        for manifest, old in writes[1:]:
            self._objects.write_one(manifest, old, dry_run=True)

        held = self._ranges.take(name, group) if group else {}
        if held is None:
            raise Waiting("waiting for other Networks to give up its ranges", _GROUP_POLL_SECONDS)
        with contextlib.ExitStack() as undo:
            undo.callback(self._ranges.hold, held)
            for index, (manifest, old) in enumerate(writes):
                try:
                    new = self._objects.write_one(manifest, old)
                except DragomanError as error:
                    # A new class beside a restored pool would give pods the new link with the old addresses.
                    if index and self._may_be_stored(manifest, error):
                        undo.pop_all()
                    raise
                if old:
                    undo.callback(self._restore, old, new)
            undo.pop_all()

    def _may_be_stored(self, manifest: JsonObject, error: DragomanError) -> bool:
        """Return whether a write that has failed may have lost only its answer."""
        if isinstance(error, ApiRefused):
            return False
        try:
            found = self._watches.find(manifest["kind"], manifest["metadata"]["name"])
        except DragomanError:
            return True
        return object_at(found, "spec") == object_at(manifest, "spec")

    def _restore(self, old: JsonObject, new: JsonObject) -> None:
        # Read again, since the address controller may have written a status meanwhile.
        path = api_path(COLLECTIONS[old["kind"]], old["metadata"]["name"])
        latest = self._cluster.get(path)
        if latest["spec"] == new["spec"]:
            metadata = latest["metadata"] | {"annotations": old["metadata"].get("annotations") or {}}
            self._cluster.update(path, latest | {"metadata": metadata, "spec": old["spec"]})


def is_conflict(error: DragomanError) -> bool:
    """Return whether a write failed only because the cache was behind."""
    return isinstance(error, ApiRefused) and error.status == HTTPStatus.CONFLICT


def _annotated(
    body: JsonObject, network: Translation, stored: Stored, ranks: Sequence[str], rivals: set[str]
) -> Objects:
    """Return a Network's objects, with the annotations that depend on its earlier versions and on other Networks."""
    annotations = {RIVALS_ANNOTATION: ",".join(sorted(rivals))}
    # A fragment may stand in for a class that cannot be written. It does so until the class has lost the namespace.
    if stored.device_class and not loses_namespace(stored, body):
        annotations[NAMESPACES_ANNOTATION] = ""
    fragments = [_precedence.ranked(body, link, rank) for link, rank in zip(network.links, ranks, strict=True)]
    for fragment in fragments:
        fragment["metadata"]["annotations"] |= annotations
    device_class = annotated(network.device_class, PRECEDENCE_ANNOTATION, max(ranks))
    device_class = annotated(device_class, UID_ANNOTATION, body["metadata"]["uid"])
    pool = network.pool and _versions.marked_pool(network.pool, network, stored)

    # Only some versions have these. A write keeps the stored annotations, except for those that it sets to "".
    device_class["metadata"]["annotations"].setdefault(ONE_LINK_ANNOTATION, "")
    if pool:
        pool["metadata"]["annotations"].setdefault(ENTRY_NODES_ANNOTATION, "")
        pool["metadata"]["annotations"].setdefault(NODE_SELECTOR_ANNOTATION, "")
    return by_key(pool, *fragments, device_class)
