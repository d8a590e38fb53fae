"""Restores an RDMA device's traffic class after a pod has ended without the hook ``after_detach``.

The traffic class is the QoS marking of a device's RoCE packets. The plugin sets it for a pod, and that hook normally
puts the node's own values back, from the plan that the agent stores for the link. If the hook is not called, as while
the plugin is not loaded, the plan is deleted all the same. So each device in a pod also has a file with those values in
the plugin's state folder, which a later sweep writes back.
"""

from collections.abc import Iterable
from pathlib import Path

import msgspec

from dragoman_hookspecs import Attachment, Context
from dragoman_kit import files
from dragoman_kit.hardware import TrafficClasses, rdma, read_attribute
from dragoman_kit.host import tags
from dragoman_rdma._parameters import TOS
from dragoman_rdma._plan import Plan


class _Change(msgspec.Struct, frozen=True, kw_only=True):
    """The content of a device's file: what the plugin changed for a pod."""

    boot_id: str
    parent: str
    """The hardware of the RDMA device, by which it is found after a rename."""
    name: str
    """The RDMA device's name at the time."""
    before: dict[str, int]
    """The node's values, by the key of their parameter."""
    written: dict[str, int]
    """The values that the plugin set for the pod."""


class Leftovers:
    """Keeps the files with the node's traffic classes, and restores devices from them.

    ``device`` is the current name of a link's own RDMA device. Methods raise ``OSError``.
    """

    def __init__(self, context: Context, classes: TrafficClasses) -> None:
        self._sys = context.host.sys
        self._folder = context.state_dir / "traffic-classes"
        self._boot_id = read_attribute(context.host.proc / "sys/kernel/random/boot_id")
        self._classes = classes

    def record(self, link: Attachment, device: str) -> None:
        """Note what a link is about to change. The kernel's values end with the boot, so this needs no fsync."""
        plan = Plan.of(link)
        parent = next((instance.parent for instance in rdma.instances(self._sys) if instance.name == device), None)
        if parent and plan.before:
            written = plan.wanted(link.parameters)
            change = _Change(boot_id=self._boot_id, parent=parent, name=device, before=plan.before, written=written)
            files.write_atomic(self._path(link), msgspec.json.encode(change), durable=False)

    def forget(self, link: Attachment) -> None:
        """Note that the link's device has the node's values again."""
        files.remove(self._path(link), durable=False)

    def unrestored(self, link: Attachment, device: str) -> dict[str, int]:
        """Return the node's values that an earlier link on the same device has not restored."""
        change = self._read(self._path(link))
        return self._to_restore(change, device) if change else {}

    def sweep(self, links: Iterable[Attachment]) -> None:
        """Restore each device that has a file but belongs to none of these links, which are those still in pods."""
        for path in set(self._folder.glob("*.json")) - set(map(self._path, links)):
            change = self._read(path)
            device = self._current_name(change) if change else None
            if change and device:
                if not (self._sys / "class/infiniband" / device).exists():
                    continue  # it is still in a pod's namespace, so keep the file for a later sweep
                for key, value in self._to_restore(change, device).items():
                    self._classes.write(device, key, value)
            files.remove(path, durable=False)

    def _to_restore(self, change: _Change, device: str) -> dict[str, int]:
        """Return the node's values, except those that someone has changed since or the agent may no longer write."""
        to_restore = {}
        for key, value in change.before.items():
            current = None if self._classes.is_read_only(device, key) else self._classes.read(device, key)
            # In exclusive mode, the device moves between network namespaces with its link, and each move zeroes tos.
            is_reset_by_move = key == TOS and current == 0 and rdma.is_exclusive(self._sys)
            if current == change.written[key] or is_reset_by_move:
                to_restore[key] = value
        return to_restore

    def _current_name(self, change: _Change) -> str | None:
        names = rdma.names_of(self._sys, change.parent)
        if len(names) == 1:
            return names[0]
        return change.name if change.name in names else None

    def _read(self, path: Path) -> _Change | None:
        """Return a change of this boot. A power loss may have damaged the file of an earlier one."""
        try:
            change = msgspec.json.decode(path.read_bytes(), type=_Change)
        except FileNotFoundError, msgspec.DecodeError:
            return None
        return change if change.boot_id == self._boot_id else None

    def _path(self, link: Attachment) -> Path:
        return self._folder / f"{tags.digest(link.record.allocation.device.identity, 16)}.json"
