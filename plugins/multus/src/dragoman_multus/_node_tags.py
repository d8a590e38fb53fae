"""The manager of node tags: devices without hardware, which tie a claim to the nodes that offer them.

A tag carries a definition's node selector: only the selected nodes offer the tag, and the pod's claim asks for it.
The link's own device cannot carry the selector, because a NIC or VF may serve any number of definitions with different
selectors, and has room for only 32 attributes. A tag takes nothing from any other network.
"""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass

from dragoman_hookspecs import (
    AmendDevices,
    Amendment,
    Capacity,
    Context,
    Device,
    DeviceManager,
    FreeDevice,
    InvalidConfig,
    Inventory,
    LinkSource,
    Prepared,
    RecoverDevices,
    Recovered,
    Recovery,
    RequestPolicy,
    SetupDevice,
    hookimpl,
)
from dragoman_hookspecs.rules import dns_label
from dragoman_kit import entries
from dragoman_kit.networks import VfCount
from dragoman_multus import _vf_counter

TYPE = "nodeTag"

_CLAIMS = Capacity(value="1M", policy=RequestPolicy(default="1", valid_values=("1",)))
"""A tag's capacity: more claims than a node can have. No claim can take more than one unit."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Tag:
    """One device, which any number of claims share."""

    name: str
    """The name of the device, and its attribute `entry`."""

    def __post_init__(self) -> None:
        if message := dns_label(self.name):
            raise InvalidConfig.at("name", message)


@dataclass(frozen=True, slots=True, kw_only=True)
class NodeTagSettings:
    """Devices that give a pod nothing, and only choose its node."""

    tags: tuple[Tag, ...] = ()
    """Devices that only choose a pod's node. The controller adds them for Multus definitions with a node selector."""

    def __post_init__(self) -> None:
        if faults := tuple(entries.name_faults("tags", [tag.name for tag in self.tags])):
            raise InvalidConfig(faults)


class _NodeTags:
    def __init__(self, context: Context, settings: NodeTagSettings) -> None:
        self._tags = settings.tags

    @hookimpl
    def discover_devices(self) -> Inventory:
        """Return a device for each tag."""
        return Inventory(devices=tuple(_device(tag.name) for tag in self._tags))

    @hookimpl
    def setup_device(self, request: SetupDevice) -> Prepared:
        """There is nothing to set up or attach."""
        return Prepared()

    @hookimpl
    def free_device(self, request: FreeDevice) -> None:
        """There is nothing to undo."""

    @hookimpl
    def recover_devices(self, request: RecoverDevices) -> Sequence[Recovered]:
        """A pod keeps its tag, even if the node has lost the label."""
        return [Recovered(outcome=Recovery.INTACT) for _ in request.records]


class _CountingNodeTags(_NodeTags):
    @hookimpl
    def amend_devices(self, request: AmendDevices) -> Mapping[str, Amendment]:
        """Give the tag ``vf-count`` the node's numbers of VFs."""
        return _vf_counter.amendments(request)


def _create(context: Context, settings: NodeTagSettings) -> _NodeTags:
    # Only a node that counts its VFs gets the hook, because each publication waits for it.
    counts_vfs = any(tag.name == VfCount.DEVICE for tag in settings.tags)
    return (_CountingNodeTags if counts_vfs else _NodeTags)(context, settings)


def _device(name: str) -> Device:
    return Device(
        name=name,
        identity=f"tag:{TYPE}/{name}",
        attributes={entries.ATTRIBUTE: name},
        capacity={"claims": _CLAIMS},
        allow_multiple_allocations=True,
        link_source=LinkSource.NONE,
    )


manager = DeviceManager(
    type=TYPE,
    settings_key=TYPE,
    settings=NodeTagSettings,
    create=_create,
    applies=frozenset(),
    attributes=frozenset({entries.ATTRIBUTE}),
)
