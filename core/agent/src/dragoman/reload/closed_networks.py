"""Answers the reconcile loop's questions about closed Networks, from the records of their fragments."""

from collections import defaultdict
from collections.abc import Iterator

from dragoman.devices.scanner import NodeInventory
from dragoman.model.claims import closed_vlans
from dragoman.model.claims.closed_vlans import ClosedVlans
from dragoman.reload.fragments.client import FragmentClient
from dragoman.reload.fragments.extension import FragmentExtension
from dragoman.reload.live_settings import LiveSettings
from dragoman_hookspecs import Device
from dragoman_kit import entries
from dragoman_kit.annotations import ClosedWire
from dragoman_kit.namespace_access import NamespaceAccess


class ClosedNetworks:
    """Implements the loop's ``Networks``."""

    def __init__(self, live: LiveSettings, client: FragmentClient, inventory: NodeInventory) -> None:
        self._live = live
        self._client = client
        self._inventory = inventory
        self._closed: ClosedVlans | None = None
        """A cache, because every attach asks."""
        self._cached_for: FragmentExtension | None = None
        inventory.on_change(self._forget)

    async def access(self, network: str) -> NamespaceAccess | None:
        """Return the namespaces that a Network admits now, or None for all. Waits until the fragments are listed."""
        await self._client.is_listed.wait()
        records = [record for record in self._client.access.values() if record.network == network]
        # The records of a Network's fragments differ only for a moment. The one in force decides.
        in_force = [record for record in records if not record.is_kept] or records
        return next((record.access for record in in_force if record.access), None)

    def closed_vlans(self) -> ClosedVlans:
        """Return the VLANs of the closed Networks that select this node."""
        extension = self._live.extension
        if self._closed is None or self._cached_for is not extension:
            self._closed = closed_vlans.by_link(self._wires(extension) if extension else ())
            self._cached_for = extension
        return self._closed

    def _forget(self) -> None:
        self._closed = None

    def _wires(self, extension: FragmentExtension) -> Iterator[tuple[ClosedWire, list[Device]]]:
        closed = [(wire, fragment) for fragment in extension.fragments if (wire := fragment.closed_wire)]
        by_entry = defaultdict(list)
        for item in self._inventory.merged().devices if closed else ():
            by_entry[item.device.attributes.get(entries.ATTRIBUTE)].append(item.device)
        for wire, fragment in closed:
            yield wire, [device for name in fragment.entry_names for device in by_entry[name]]
