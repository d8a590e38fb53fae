"""A manager of the devices that have no link. The hardware's state is in files, so it outlives a crashed agent."""

import itertools
from pathlib import Path

from dragoman_hookspecs import (
    Attached,
    ContainerEdits,
    Device,
    DeviceManager,
    DeviceNode,
    InPlace,
    Inventory,
    LinkSource,
    NoSettings,
    Prepared,
    Recovered,
    Recovery,
    Verified,
    hookimpl,
)

TARGETS = {"vfio0": None, "queue0": InPlace(name="lo"), "rdma0": InPlace()}
"""Device nodes only, a queue on an interface of the pod, and an RDMA device that moves into the pod."""


class Hardware:
    """``<device>.group`` has the number of a bound device, ``.lease`` the namespace that has it, ``.vlan`` its VLAN."""

    def __init__(self, folder: Path) -> None:
        self.folder = folder

    def read(self, suffix: str) -> dict[str, str]:
        return {path.stem: path.read_text() for path in self.folder.glob(f"*.{suffix}")}

    def write(self, device: str, suffix: str, value: str | None) -> None:
        path = self.folder / f"{device}.{suffix}"
        if value is None:
            path.unlink(missing_ok=True)
        elif self.read(suffix).get(device) != value:
            path.write_text(value)

    def bind(self, device: str) -> str:
        groups = self.read("group")
        free = next(str(number) for number in itertools.count(18) if str(number) not in groups.values())
        self.write(device, "group", groups.get(device, free))
        return groups.get(device, free)

    def reset(self) -> None:
        """Lose everything. Somebody else's device gets the first number, so all others change."""
        for path in self.folder.iterdir():
            path.unlink()
        self.bind("foreign")


class Card:
    def __init__(self, context, _settings):
        self._hardware = Hardware(context.cdi_dir.parent / "card")

    @hookimpl
    def discover_devices(self):
        return Inventory(devices=tuple(Device(name=n, identity=n, link_source=LinkSource.NONE) for n in TARGETS))

    @hookimpl
    def setup_device(self, request):
        return self._set_up(request.allocation.device.name)

    @hookimpl
    def attach_device(self, request):
        self._hardware.write(_name(request.record), "lease", request.netns.path)
        return Attached(interface=request.record.prepared.target.name)

    @hookimpl
    def detach_device(self, request):
        self._hardware.write(_name(request.record), "lease", None)
        return request.record.prepared.state

    @hookimpl
    def free_device(self, request):
        for suffix in ("group", "vlan"):
            self._hardware.write(_name(request.record), suffix, None)

    @hookimpl
    def recover_devices(self, request):
        return [self._recover(record) for record in request.records]

    @hookimpl
    def verify_devices(self, request):
        return [self._verify(record, _name(record)) for record in request.records]

    @hookimpl
    def container_edits(self, request):
        path = f"/dev/vfio/{request.record.prepared.state['group']}"
        return ContainerEdits(device_nodes=(DeviceNode(path=path, host_path="/dev/null"),))

    def _set_up(self, name):
        self._hardware.write(name, "vlan", "100")
        return Prepared(state={"group": self._hardware.bind(name)}, target=TARGETS[name])

    def _recover(self, record):
        if _name(record) in self._hardware.read("unplugged"):
            return Recovered(outcome=Recovery.LOST, message="it is unplugged")
        if record.netns is None:
            return Recovered(outcome=Recovery.RESTORED, prepared=self._set_up(_name(record)))
        self._hardware.write(_name(record), "vlan", "100")
        return Recovered(outcome=Recovery.INTACT)

    def _verify(self, record, name):
        if self._hardware.read("group").get(name) != record.prepared.state["group"]:
            return Verified(lost="its driver was reloaded")
        if record.attached and self._hardware.read("lease").get(name) != record.netns.path:
            return Verified(lost="its lease has ended")
        return Verified(drift=() if self._hardware.read("vlan").get(name) else ("vlan is 0, not 100",))


def _name(record):
    return record.allocation.device.name


card = DeviceManager(type="card", settings_key="card", settings=NoSettings, create=Card)
