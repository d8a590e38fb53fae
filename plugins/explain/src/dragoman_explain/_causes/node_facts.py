"""Collects what is known of each node's managers and pools, so that ``explain`` can say why a device is missing.

The sources are the node's NodeReport, its slices, ClusterConfigs, and the plugins that are installed with this command.
A NodeReport has a *chain*: how far each manager and pool got from an installed plugin to published devices, and where
it *stops*. A ClusterConfig is *rejected* if it is invalid or conflicts with another, and *unapplied* if it is not in
force on all its nodes, for any reason.
"""

from collections import defaultdict
from collections.abc import Collection, Mapping, Sequence
from dataclasses import dataclass, field, replace
from functools import cached_property
from typing import Final

from dragoman_allocator.objects import Device
from dragoman_explain._causes.cluster_configs import (
    CLUSTER_CONFIGS,
    RejectedConfig,
    UnappliedConfig,
    rejected,
    unapplied,
)
from dragoman_explain._causes.fragment_entries import FragmentEntries
from dragoman_explain._model import node_reports
from dragoman_explain._model.cluster_state import ClusterState
from dragoman_explain._waiting.selectors import attribute_values
from dragoman_hookspecs import DeviceManager, DragomanError, JsonObject, ObjectReader, Problem
from dragoman_kit import entries
from dragoman_kit.causes import NodeChain
from dragoman_kit.labels import LabelSelector
from dragoman_kit.reports import NodeReport

MANAGER: Final = "deviceManager"
POOL: Final = "pool"
ENTRY: Final = entries.ATTRIBUTE
"""The attribute that names the entry of the settings, or of a ConfigFragment, from which a device comes."""


@dataclass(slots=True, kw_only=True)
class NodeFacts:
    """What one node reports and publishes."""

    chain: NodeChain | None = None
    """How far each manager and pool got towards publishing devices."""
    why_unchecked: str = ""
    """Why there is no chain."""
    absent: Mapping[tuple[str, str], Problem] = field(default_factory=dict)
    """Why the node has no device with a certain value, by attribute and value."""
    published: dict[str, dict[str, set[object]]] = field(default_factory=dict)
    """The values in the node's slices, by manager and attribute."""

    @property
    def lost_values(self) -> set[str]:
        """The attribute values of the devices that the node was to publish, and does not."""
        managers = self.chain.managers if self.chain else ()
        return {value for manager in managers for stop in manager.stops for value in stop.values}


class ClusterFacts:
    """The facts of all nodes. It reads the NodeReports once, and only when a subject needs them."""

    def __init__(
        self, cluster: ClusterState, objects: ObjectReader, driver: str, installed: Sequence[DeviceManager]
    ) -> None:
        self.driver = driver
        self.fragments = FragmentEntries(objects, driver)
        self._cluster = cluster
        self._objects = objects
        self._installed = installed

    def node(self, name: str) -> NodeFacts:
        """Return the facts of one node."""
        return self._nodes[name]

    def rejected_configs(self, node: str) -> list[RejectedConfig] | None:
        """Return the rejected ClusterConfigs that were meant for a node, or None if they cannot be listed."""
        if self._rejected is None:
            return None
        labels = self._cluster.node(node).metadata.labels or {}
        return [config for config in self._rejected if config.selector.matches(labels)]

    def unapplied_configs(self, node: str) -> list[UnappliedConfig]:
        """Return the unapplied ClusterConfigs that may be meant for a node."""
        labels = self._cluster.node(node).metadata.labels or {}
        return [config for config in self._unapplied if config.selector.matches(labels)]

    @cached_property
    def _unapplied(self) -> list[UnappliedConfig]:
        configs = []
        for config in unapplied(self._configs or ()):
            selects_some = any(config.selector.matches(node.metadata.labels or {}) for node in self._cluster.nodes)
            # One that selects no node may be meant for any.
            configs.append(config if selects_some else replace(config, selector=LabelSelector()))
        return configs

    @cached_property
    def _rejected(self) -> list[RejectedConfig] | None:
        return None if self._configs is None else list(rejected(self._configs))

    @cached_property
    def _configs(self) -> Sequence[JsonObject] | None:
        try:
            configs = self._objects.list(CLUSTER_CONFIGS)
        except DragomanError:
            return None
        if configs is None and not self._cluster.store.from_files:
            return None
        return configs or ()

    @cached_property
    def attributes(self) -> Mapping[str, Collection[str] | None]:
        """Every manager that is known anywhere, with the attributes that any of its versions declares.

        The value is None for a manager that does not declare which attributes its devices have.
        """
        declared: dict[str, Collection[str] | None] = {manager.type: manager.attributes for manager in self._installed}
        reported = {(manager.type, manager.attributes) for chain in self._chains for manager in chain.managers}
        reported |= {(type_, None) for node in self._nodes.values() for type_ in node.published if type_}

        for type_, attributes in reported:
            known = declared.setdefault(type_, None)
            if attributes is not None:
                declared[type_] = {*attributes, *(known or ())}
        return {type_: declared[type_] for type_ in sorted(declared)}

    @cached_property
    def names(self) -> Mapping[str, set[str]]:
        """The known values of the attributes ``deviceManager`` and ``pool``."""
        pools = {pool.name for chain in self._chains for pool in chain.pools or ()}
        names = {MANAGER: set(self.attributes), POOL: pools}
        for node in self._nodes.values():
            for attributes in node.published.values():
                names[POOL].update(str(name) for name in attributes.get(POOL, ()))
            for attribute, value in node.absent:
                names.setdefault(attribute, set()).add(value)
        return names

    @property
    def _chains(self) -> list[NodeChain]:
        return [node.chain for node in self._nodes.values() if node.chain]

    @cached_property
    def _nodes(self) -> Mapping[str, NodeFacts]:
        reports, why_none = self._reports()
        nodes: dict[str, NodeFacts] = defaultdict(lambda: NodeFacts(why_unchecked=why_none))
        for name, report in reports.items():
            nodes[name] = self._of_report(report)

        for slice_ in self._cluster.slices:
            if slice_.spec.driver == self.driver and slice_.spec.node_name:
                for device in slice_.spec.devices or ():
                    self._add(device, nodes[slice_.spec.node_name])
        return nodes

    def _reports(self) -> tuple[Mapping[str, NodeReport], str]:
        """Return the NodeReports by node, and the reason to show for a node that has none.

        The reason is "" for files without NodeReports, because their author has simply left them out.
        """
        try:
            reports = node_reports.by_node(self._objects, self.driver)
        except DragomanError as error:
            return {}, str(error)
        if reports is None:
            return {}, "" if self._cluster.store.from_files else "you may not list nodereports"
        return reports, "no agent has written a NodeReport"

    def _of_report(self, report: NodeReport) -> NodeFacts:
        store = self._cluster.store
        if not store.from_files and report.has_expired(self._cluster.now):
            caveat = report.clock_caveat(has_server_time=store.server_time is not None)
            return NodeFacts(why_unchecked=f"the agent does not report{caveat}; see dragoman status --cluster")

        chain, causes = report.chain, report.causes
        why = "" if chain else "the NodeReport lists no managers; see dragoman status --cluster"
        withheld = {(ENTRY, name): cause for name, cause in causes.withheld.items()}
        return NodeFacts(chain=chain, why_unchecked=why, absent={**causes.absent, **withheld})

    def _add(self, device: Device, node: NodeFacts) -> None:
        values = attribute_values(device, self.driver)
        manager_values = node.published.setdefault(str(values.get(MANAGER, "")), {})
        for name, value in values.items():
            manager_values.setdefault(name, set()).add(value)
