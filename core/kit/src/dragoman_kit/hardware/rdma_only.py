"""RDMA devices that have no link, such as AWS's EFA and InfiniBand without IPoIB: their facts and their life cycle.

The node's RDMA namespace mode is *shared* if every network namespace sees every device, and *exclusive* if a device
must move into its pod. A device's ``parent`` is its PCI address, and its ``nodes`` are its character devices. A
*record* is what the ledger has stored about one prepared device.
"""

import re
from collections.abc import Sequence
from dataclasses import dataclass, replace
from pathlib import Path

from dragoman_hookspecs import (
    Attached,
    AttributeValue,
    DeviceError,
    InPlace,
    JsonObject,
    Netns,
    Prepared,
    Record,
    Verified,
)
from dragoman_kit.hardware import _sysfs, rdma
from dragoman_kit.hardware._sysfs import read_attribute
from dragoman_kit.hardware.rdma import Instance, RdmaMover

__all__ = ["Facts", "RdmaOnly"]

_ACTIVE = "ACTIVE"
_HINTS = {"INIT": "no subnet manager has configured it", "DOWN": "check the cable and the switch port"}


@dataclass(frozen=True, slots=True, kw_only=True)
class Facts:
    """What sysfs shows of an RDMA device on the host. Of several ports, the first active one counts."""

    name: str
    link_layer: str | None
    """``InfiniBand``, ``Ethernet`` or, for EFA, ``Unknown``."""
    state: str | None
    """A word such as ``ACTIVE``."""
    guid: str | None
    """The node GUID as ``ibv_devinfo`` prints it. None if it is zero."""
    speed: int | None
    """In Mbit/s."""

    @classmethod
    def read(cls, sys: Path, name: str) -> Facts:
        """Read them from sysfs. What it does not show is None."""
        folder = sys / "class/infiniband" / name
        # The file "state" reads, for example, "4: ACTIVE".
        states = {port: read_attribute(port / "state").rpartition(" ")[2] for port in sorted(folder.glob("ports/*"))}
        first_port = next(iter(states), folder / "ports/1")
        port = next((port for port, state in states.items() if state == _ACTIVE), first_port)
        guid = read_attribute(folder / "node_guid")
        rate = re.match(r"(\d+(\.\d+)?) Gb/sec", read_attribute(port / "rate"))
        return cls(
            name=name,
            link_layer=read_attribute(port / "link_layer") or None,
            state=states.get(port) or None,
            guid=guid if guid.strip("0:") else None,
            speed=round(float(rate[1]) * 1000) if rate and states.get(port) == _ACTIVE else None,
        )

    @property
    def unhealthy(self) -> str:
        """Why the device cannot carry traffic, or ""."""
        if self.state in (None, _ACTIVE):
            return ""
        hint = f"; {_HINTS[self.state]}" if self.state in _HINTS else ""
        return f"the port of RDMA device {self.name} is in state {self.state}{hint}"

    def attributes(self) -> dict[str, AttributeValue]:
        """Return the attributes to publish."""
        values = {"linkLayer": self.link_layer, "guid": self.guid, "speed": self.speed}
        known = {key: value for key, value in values.items() if value is not None}
        return {"rdma": True, "rdmaDevice": self.name, "carrier": not self.unhealthy, **known}


class RdmaOnly:
    """Implements a manager's hooks for RDMA devices without a link. All methods may raise ``DeviceError``.

    In shared mode nothing is attached, so a claim can serve several pods and ``hostNetwork``. In exclusive mode the
    device moves into one pod.
    """

    def __init__(self, sys: Path, mover: RdmaMover | None = None) -> None:
        self._sys = sys
        self._mover = mover or RdmaMover(sys)

    def prepare(self, address: str) -> Prepared:
        """Find the RDMA devices of a PCI function. Changes nothing, so it also serves recovery."""
        instances = [instance for instance in rdma.instances(self._sys) if instance.parent == address]
        if not instances:
            raise DeviceError(f"{address} has no RDMA device; check `rdma dev` and that its RDMA driver is loaded")
        for device in instances:
            if not any("uverbs" in node for node in device.nodes):
                raise DeviceError(f"RDMA device {device.name} has no uverbs node; run `modprobe ib_uverbs` on the node")
            if not self._mover.is_on_host(device.name):
                raise DeviceError(f"RDMA device {device.name} of {address} is in another network namespace")

        state = rdma.to_state(instances) | {"guid": Facts.read(self._sys, instances[0].name).guid}
        # Without a target, the agent does not attach the device. That is right in shared mode.
        return Prepared(state=state, target=InPlace() if rdma.is_exclusive(self._sys) else None)

    def current(self, record: Record, known: Sequence[Instance] | None = None) -> list[Instance]:
        """Return a prepared function's RDMA devices as they are now. ``known`` is the result of ``rdma.instances``."""
        stored = rdma.from_state(record.prepared.state) if record.prepared else []
        parents = {instance.parent for instance in stored}
        instances = rdma.instances(self._sys) if known is None else known
        return [instance for instance in instances if instance.parent in parents]

    def attach(self, record: Record, netns: Netns) -> Attached:
        """Move the devices into the pod."""
        assert record.prepared is not None
        instances = self.current(record)
        for instance in instances:
            if _sysfs.link_count(self._sys, f"bus/pci/devices/{instance.parent}"):
                raise DeviceError(
                    f"RDMA device {instance.name} now has a link, which a move would delete; recreate the pod"
                )
            self._mover.move_in(instance.name, netns)
        if not instances:
            raise DeviceError(self._mover.problem(rdma.from_state(record.prepared.state), instances, attached=False))
        return Attached(interface="", state=record.prepared.state | rdma.to_state(self.current(record)))

    def detach(self, record: Record, netns: Netns | None) -> JsonObject:
        """Return the devices to the host, and return the new prepared state."""
        assert record.prepared is not None
        for instance in self.current(record):
            self._mover.move_back(instance.name, netns)

        returned = self.current(record)
        for instance in returned:
            if not self._mover.is_on_host(instance.name):
                raise DeviceError(f"RDMA device {instance.name} is not back on the host yet; will retry")
        return record.prepared.state | rdma.to_state(returned)

    def verify(self, record: Record, known: Sequence[Instance]) -> Verified:
        """Compare a record with the result of ``rdma.instances``."""
        prepared, attached = record.prepared, record.attached
        is_between_states = record.netns and not attached  # It is being moved into or out of its pod.
        if prepared is None or is_between_states:
            return Verified()
        before = rdma.from_state((attached or prepared).state)
        now = self.current(record, known)
        if problem := self._mover.problem(before, now, attached=attached is not None):
            return Verified(lost=problem)

        was_exclusive = prepared.target is not None  # See ``prepare``.
        if rdma.is_exclusive(self._sys) != was_exclusive:
            return Verified(lost="the node's RDMA namespace mode has changed")
        if now == before:
            return Verified()
        if attached:
            return Verified(attached=replace(attached, state=attached.state | rdma.to_state(now)))
        return Verified(drift=(f"RDMA device {before[0].name} is now {now[0].name} with {', '.join(now[0].nodes)}",))

    def attributes(self, record: Record) -> dict[str, AttributeValue]:
        """Return the attributes that a reboot or a rebind can change, for ``device_metadata``.

        They come from the record, which ``verify`` and recovery keep up to date.
        """
        holder = record.attached or record.prepared
        state = holder.state if holder else {}
        name = min((instance.name for instance in rdma.from_state(state)), default=None)
        values = {"rdmaDevice": name, "guid": state.get("guid")}
        return {key: value for key, value in values.items() if value}
