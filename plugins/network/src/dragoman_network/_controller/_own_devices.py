"""Gives a VLAN Network a device of its own, from the report of a conflict until its spec is next edited.

The move itself ends the report, and so does the loss of the node. Moving back then would make the Network flap. So
the record of its fragments names the version that has moved, which also outlasts a restart of the controller.
"""

from dataclasses import replace
from typing import NamedTuple

from dragoman_hookspecs import JsonObject
from dragoman_kit.annotations import FragmentAnnotations, FragmentRecord, with_record
from dragoman_network._controller._watches import Watches
from dragoman_network._state._sharing import has_conflict
from dragoman_network._translation._entries import has_shared_vlans
from dragoman_network._translation._links import Link
from dragoman_network.translate import Translation, translate


class _Move(NamedTuple):
    version: str
    shared: Translation
    own: Translation


class OwnDevices:
    """The Networks that could share a device, and have left it. Thread-safe."""

    def __init__(self, watches: Watches, driver: str) -> None:
        self._watches = watches
        self._driver = driver
        self._moves: dict[str, _Move] = {}

    def __contains__(self, name: str) -> bool:
        return name in self._moves

    def choose(self, body: JsonObject, shared: Translation) -> Translation:
        """Return a Network's translation ``shared``, or the one with its own device, which then stays the same."""
        name, metadata = shared.name, body["metadata"]
        version = f"{metadata['uid']}/{metadata.get('generation', 0)}"
        move = self._moves.get(name)
        if move and move.version == version:
            return move.own
        if not self._must_move(body, shared, version):
            self.forget(name)
            return shared

        own = translate(body, self._driver, may_share=False)
        record = FragmentRecord(own_device_version=version)
        links = tuple(replace(link, fragment=with_record(link.fragment, record)) for link in own.links)
        own = replace(own, links=links)
        self._moves[name] = _Move(version, shared, own)
        return own

    def expected_entries(self, network: Translation) -> list[str]:
        """Return a Network's entries, except for those that no node will offer because all refuse the shared one."""
        move = self._moves.get(network.name)
        if move is None or move.own is not network:
            return network.entries
        links = zip(move.own.links, move.shared.links, strict=True)
        return [own.entry for own, shared in links if not self._is_refused_everywhere(shared)]

    def forget(self, name: str) -> None:
        """Drop a deleted Network."""
        self._moves.pop(name, None)

    def _must_move(self, body: JsonObject, shared: Translation, version: str) -> bool:
        if not any(map(has_shared_vlans, shared.entries)):
            return False
        stored = self._watches.stored(shared.name)
        if any(FragmentAnnotations(fragment).record.own_device_version == version for fragment in stored.fragments):
            return True
        conflicts = self._watches.conflicts
        return has_conflict(body, shared, stored.entries, self._driver, lambda name: bool(conflicts.first(name)))

    def _is_refused_everywhere(self, shared: Link) -> bool:
        reports = self._watches.conflicts.get(shared.fragment_name)
        refusing = {report.name for report in reports if shared.fragment_name in report.withheld}
        if not refusing:
            return False
        return all(offer.node in refusing for offer in self._watches.offers.get(shared.entry))
