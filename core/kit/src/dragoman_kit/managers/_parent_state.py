"""Reads and stores what a prepared link has from its parent: attributes and RDMA device nodes.

``StackedManager`` creates links such as macvlan on a parent. Their devices take over attributes of that parent, such as
its NUMA node, and with the parameter ``parentRdma`` the containers get the parent's RDMA device. A reboot or a rebind
can change both, so the manager reads them again when it recovers or verifies a device.
"""

from collections.abc import Mapping
from dataclasses import dataclass, field, replace
from functools import cached_property
from pathlib import Path

from dragoman_hookspecs import Allocation, AttributeValue, DeviceError, JsonObject, Prepared, values
from dragoman_kit import titles
from dragoman_kit.hardware import rdma
from dragoman_kit.hardware.rdma import _SHARED_NODES_KEY
from dragoman_kit.host import host_links, parents
from dragoman_kit.netlink import LinkInfo, Netlink, step

STACKED_ATTRIBUTES = frozenset({"ifName", "kernelIfName", "parentIfName", "parentMtu", "entry", "rdma"})
"""The attributes that a ``StackedManager`` gives its devices, for ``DeviceManager.attributes``."""
_ATTRIBUTES = "parentAttributes"


@dataclass(frozen=True, slots=True, kw_only=True)
class StackedParameters:
    """The parameters beside the common ones."""

    # In shared mode these nodes open the whole RDMA device, past the link's VLAN and bandwidth limit.
    parent_rdma: bool = field(default=False, metadata={"class_only": (True,)})
    """Give the containers the character devices of the parent's RDMA device."""

    @staticmethod
    def device_nodes(_attributes: Mapping[str, object], parameters: JsonObject, /) -> list[str]:
        """Implement ``DeviceManager.device_nodes``. The attribute ``rdma`` is about the parent, and gives no node."""
        return ["/dev/infiniband"] if values.BOOLEAN.normalise(parameters.get("parentRdma")) is True else []


@dataclass(frozen=True, slots=True, kw_only=True)
class ParentState:
    """What a prepared link has from its parent."""

    attributes: Mapping[str, AttributeValue] = field(default_factory=dict)
    """Attributes that override the published ones in the metadata."""
    rdma_nodes: tuple[str, ...] = ()
    """The paths of the RDMA character devices."""

    @classmethod
    def of(cls, prepared: Prepared | None) -> ParentState:
        """Read the state that ``store`` has put into a prepared device."""
        state = prepared.state if prepared else {}
        return cls(attributes=state.get(_ATTRIBUTES, {}), rdma_nodes=tuple(state.get(_SHARED_NODES_KEY, ())))

    def store(self, prepared: Prepared) -> Prepared:
        """Return ``prepared`` with this state in place of an earlier one."""
        own = {_ATTRIBUTES: dict(self.attributes), _SHARED_NODES_KEY: list(self.rdma_nodes)}
        others = {key: value for key, value in prepared.state.items() if key not in own}
        return replace(prepared, state=others | {key: value for key, value in own.items() if value})


class ParentReader:
    """Reads the state of parents from the host, each only once for any number of allocations."""

    def __init__(self, sys: Path) -> None:
        self._sys = sys
        self._states: dict[str, ParentState] = {}

    def state(self, allocation: Allocation) -> ParentState:
        """Return the state that an allocation needs now. Raises ``DeviceError`` if it cannot have its RDMA device.

        It has only the attributes that differ from the published ones, and RDMA only if ``parentRdma`` is set.
        """
        name, published = parent_name(allocation), allocation.device.attributes
        if name not in self._states:
            with step(f"read the parent of {titles.of_allocation(allocation)}"):
                self._states[name] = self._read(name)

        current = self._states[name]
        changed = {key: now for key, now in current.attributes.items() if key in published and published[key] != now}
        if not wants_rdma(allocation):
            return ParentState(attributes=changed)
        if not current.rdma_nodes:
            raise DeviceError(f"{titles.of_allocation(allocation)} cannot have parentRdma: {self._why_no_rdma(name)}")
        return replace(current, attributes=changed | {"rdmaDevice": current.attributes["rdmaDevice"]})

    @cached_property
    def _links(self) -> list[LinkInfo]:
        with Netlink() as netlink:
            return host_links(netlink)

    def _read(self, name: str) -> ParentState:
        if (parent := parents.find(self._sys, self._links, name)) is None:
            return ParentState()
        attributes = parents.locality(self._sys, parent, self._links)
        attributes["parentIfName"] = name if name in parent.altnames else parent.name
        if devices := usable_rdma_devices(self._sys, parent):
            attributes["rdmaDevice"] = devices[0]
        nodes = tuple(node.path for node in rdma.device_nodes(self._sys, devices))
        return ParentState(attributes=attributes, rdma_nodes=nodes)

    def _why_no_rdma(self, name: str) -> str:
        if (parent := self._states[name].attributes.get("parentIfName")) is None:
            return f"its parent {name} is missing"
        if rdma.is_exclusive(self._sys):
            return (
                "RDMA is in exclusive mode, in which pods cannot share a device; "
                "run `rdma system set netns shared` on the node, or claim a VF"
            )
        return (
            f"its parent {parent} has no RDMA device with a uverbs node; "
            "load the card's RDMA driver and ib_uverbs, or select a device that has the attribute rdma"
        )


def parent_name(allocation: Allocation) -> str:
    """Return the name by which ``parents.find`` finds an allocation's parent.

    If selectors chose the parent, the device privately has a name that survives a rename of the link.
    """
    return str(allocation.device.private.get("parent") or allocation.device.attributes["parentIfName"])


def wants_rdma(allocation: Allocation) -> bool:
    """Return whether the parameter ``parentRdma`` is set."""
    own = allocation.parameters.own
    return isinstance(own, StackedParameters) and own.parent_rdma


def usable_rdma_devices(sys: Path, parent: LinkInfo) -> list[str]:
    """Return the RDMA devices of a parent that a pod can open. In exclusive mode, pods cannot see the host's."""
    names = [] if rdma.is_exclusive(sys) else rdma.of_parent(sys, parent.name)
    return [name for name in names if any("uverbs" in path for path in rdma.character_devices(sys, name))]
