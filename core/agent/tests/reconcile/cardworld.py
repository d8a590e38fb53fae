"""A scripted manager with one device of each kind, whose numbers change with every boot and driver reload."""

import itertools
import json

from dragoman_hookspecs import (
    Attached,
    ContainerEdits,
    Device,
    DeviceNode,
    InPlace,
    Inventory,
    Link,
    Metadata,
    NetworkData,
    Prepared,
    Recovered,
    Recovery,
    Verified,
)
from tests.fakes.hooks import FakeManager

TARGETS = {
    "vf0": Link(name="vf0", identity="tag:vf0"),
    "vfio0": None,
    "vfio1": None,
    "queue0": InPlace(name="eth0"),
    "rdma0": InPlace(),
}
"""A link, two devices with nodes only, a queue on the pod's own interface, and an exclusive RDMA device."""


class Card:
    """``groups``: the number of each bound device. ``leases``: the namespace that has a queue or RDMA device.

    ``drift`` lists changed settings by device, of which ``stuck`` cannot be written live. ``absent`` devices cannot be
    restored.
    """

    def __init__(self):
        self.groups, self.leases, self.drift = {}, {}, {}
        self.stuck, self.absent = set(), set()
        devices = tuple(Device(name=name, identity=f"tag:{name}", attributes={"group": 18}) for name in TARGETS)
        hooks = ("setup_device", "attach_device", "detach_device", "free_device", "recover_devices", "verify_devices")
        answers = {hook: getattr(self, hook) for hook in (*hooks, "container_edits", "device_metadata")}
        self.manager = FakeManager(type="card", inventory=Inventory(devices=devices), answers=answers)

    def reset(self):
        """Lose everything, as in a reboot."""
        for each in (self.groups, self.leases, self.drift):
            each.clear()

    def setup_device(self, allocation, _plan=None):
        name = allocation.device.name
        # The kernel hands out the lowest free number.
        self.groups.setdefault(name, next(n for n in itertools.count(18) if n not in self.groups.values()))
        return Prepared(state={"group": self.groups[name]}, target=TARGETS[name])

    def attach_device(self, record, netns):
        self.leases[record.allocation.device.name] = netns.path
        return Attached(interface=record.prepared.target.name)

    def detach_device(self, record, _netns):
        self.leases.pop(record.allocation.device.name, None)
        return record.prepared.state

    def free_device(self, record):
        for each in (self.groups, self.drift):
            each.pop(record.allocation.device.name, None)

    def recover_devices(self, records):
        return [self._recover(record, record.allocation.device.name) for record in records]

    def _recover(self, record, name):
        if name in self.absent:
            return Recovered(outcome=Recovery.LOST, message="the PF has no name yet")
        self.drift[name] = tuple(each for each in self.drift.get(name, ()) if each in self.stuck)
        if record.netns is not None:
            return Recovered(outcome=Recovery.INTACT)
        return Recovered(outcome=Recovery.RESTORED, prepared=self.setup_device(record.allocation))

    def verify_devices(self, records):
        return [self._verify(record, record.allocation.device.name) for record in records]

    def _verify(self, record, name):
        if self.groups.get(name) != record.prepared.state["group"]:
            return Verified(lost="its driver was reloaded")
        if record.attached and self.leases.get(name) != record.netns.path:
            return Verified(lost="its lease has ended")
        return Verified(drift=self.drift.get(name, ()))

    def container_edits(self, record):
        return ContainerEdits(device_nodes=(DeviceNode(path=f"/dev/vfio/{record.prepared.state['group']}"),))

    def device_metadata(self, record):
        group = record.prepared.state["group"]
        network = None if record.prepared.target else NetworkData(hardware_address=f"02:00:00:00:00:{group}")
        return Metadata(attributes={"group": group}, network_data=network)


def specs(node):
    """Return the group that the runtime would give a container for each device whose own spec exists."""
    found = [json.loads(path.read_text())["devices"][0] for path in node.folder.glob("cdi/*-device_*")]
    return {
        each["name"].rpartition(".")[2]: int(nodes[0]["path"].rpartition("/")[2])
        for each in found
        if (nodes := each["containerEdits"].get("deviceNodes"))
    }
