"""Builds the path from the managers' device scans to the node's ResourceSlices.

What is published also depends on the settings, the Node's labels and the version of the API server.
"""

from collections.abc import Callable, Mapping, Sequence
from functools import partial

from dragoman.app import wiring
from dragoman.devices.advertised import Advertised
from dragoman.devices.node_facts import NodeFactsTracker
from dragoman.devices.node_publisher import NodePublisher
from dragoman.devices.publication import Publishing
from dragoman.devices.scanner import NodeInventory
from dragoman.kube.node import NodeReader
from dragoman.ledger.last_inventory import LastInventory
from dragoman.model.allocations.plan import ClassRefusal
from dragoman.model.allocations.records import AllocationRow
from dragoman.model.devices.host_links import Topology
from dragoman.plugins.hooks import Hooks
from dragoman.reconcile.shared.current_ledger import CurrentLedger
from dragoman.reload.late_managers import LateManagers
from dragoman.reload.live_settings import LiveSettings
from dragoman_hookspecs import Allocation, Inventory, Taint


class NodeDevices:
    """The components that find and publish the node's devices.

    ``inventory`` holds what the managers have found, ``advertised`` decides what is offered, and ``publisher`` writes
    that to the ResourceSlices while ``node_publisher`` runs. ``facts`` follows the Node's labels and addresses.

    ``live.now`` are the settings in force. ``taints`` returns the taints of unhealthy devices. While
    ``is_ledger_unwritable()``, all devices get a taint.
    """

    def __init__(
        self,
        live: LiveSettings,
        clients: wiring.Clients,
        hooks: Hooks,
        ledger: CurrentLedger,
        late: LateManagers,
        taints: Callable[[], Mapping[str, Taint]],
        is_ledger_unwritable: Callable[[], bool],
    ) -> None:
        clock, kube = clients.clock, clients.kube
        self._live = live

        self.inventory = NodeInventory(
            hooks=hooks,
            topology=clients.links.topology,
            rows=ledger.rows,
            clock=clock,
            times=wiring.scan_times(live.now),
            # Every pod that takes a link changes a list, and an fsync would block the event loop each time.
            last=LastInventory(ledger.meta, partial(ledger.set_meta, durable=False)),
            adjust=self._adjust,
            late=late,
        )
        self.advertised = Advertised(
            hooks=hooks,
            inventory=self.inventory,
            taints=taints,
            rows=ledger.rows,
            rules=self._rules,
            class_refusal=self._class_refusal,
        )
        self.facts = NodeFactsTracker(NodeReader(kube.client, clock, live.now.node), self.inventory, clock)
        self.node_publisher = NodePublisher(
            advertised=self.advertised,
            slices=clients.slices,
            versions=kube.versions,
            clock=clock,
            driver=lambda: live.now.driver_name,
            first=self.facts.wait_first,
            is_ledger_unwritable=is_ledger_unwritable,
        )
        self.publisher = self.node_publisher.publisher
        self.facts.on_change(self.publisher.schedule)

    def _adjust(
        self, lists: Mapping[str, Inventory], rows: Sequence[AllocationRow], topology: Topology | None
    ) -> Mapping[str, Inventory]:
        """Remove from the managers' lists those devices of ConfigFragments that must not be offered.

        ``placement`` has the rules for the devices that fragments add. It is None if there are no fragments.
        """
        placement = self._live.placement()
        return placement.adjust(lists, rows, topology) if placement else lists

    def _class_refusal(self, manager: str, allocation: Allocation) -> ClassRefusal | None:
        placement = self._live.placement()
        return placement.class_refusal(manager, allocation) if placement else None

    def _rules(self) -> Publishing:
        """Return the present inputs of publishing. The devices of ConfigFragments have pools of their own."""
        settings, labels, placement = self._live.now, self.facts.labels, self._live.placement()
        own_pools = placement.pools if placement else None
        return Publishing(
            node=settings.node,
            driver=settings.driver_name,
            pools=settings.pools,
            interleave=settings.interleave_devices,
            server=self.node_publisher.server,
            labels=labels,
            own_pools=own_pools,
        )
