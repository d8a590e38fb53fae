"""Reads, writes and preserves the two settings for an RDMA device's traffic class.

The *traffic class*, or type of service, is the priority that RDMA over Ethernet (RoCE) puts into its IP packets.
Only port 1 is handled, because the RDMA device of a link has one port.

``tos`` is the default of rdma_cm, the kernel's RDMA connection manager, and is set in configfs. ``trafficClass`` is a
file of NVIDIA's own driver, which can also hold rules for single addresses. Nodes usually set them once, at boot. But
binding a driver creates a device that has neither, and a move to another namespace resets ``tos``. So the code that
binds or moves a device reads the values first (a *snapshot*), and restores them afterwards.
"""

import contextlib
import errno
import logging
import os
import threading
import time
from collections.abc import Callable, Iterator
from pathlib import Path

from dragoman_hookspecs import JsonObject
from dragoman_kit.hardware import rdma
from dragoman_kit.hardware._sysfs import list_folder, read_attribute

TOS, TRAFFIC_CLASS, _RULES = "tos", "trafficClass", "rules"
_UNSET = {TOS: 0, TRAFFIC_CLASS: -1}
"""The values of a new device. They leave the class to the applications."""
_GLOBAL = "Global tclass="
_APPEAR_SECONDS, _POLL_SECONDS = 5.0, 0.05

_configfs_lock = threading.Lock()
"""Managers and link plugins create and remove the same folders."""
_log = logging.getLogger(__name__)


class TrafficClasses:
    """The RoCE traffic classes of the RDMA devices in ``sys``. ``write`` writes a file there.

    ``key`` is ``tos`` or ``trafficClass``. Thread-safe. Methods raise ``OSError``.
    """

    def __init__(self, sys: Path, write: Callable[[Path, str], object] = Path.write_text) -> None:
        self._sys = sys
        self._write = write

    def snapshot(self, parent: str) -> JsonObject:
        """Return what the node has set on the device of some hardware, such as a PCI address. Usually that is empty."""
        while device := self._device_of(parent):
            settings: JsonObject = {}
            for key, unset in _UNSET.items():
                if self.is_read_only(device, key):  # It could not be restored.
                    continue
                value = self.read(device, key)
                if value is not None and value != unset:
                    settings[key] = value
            if rules := self._rules(device):
                settings[_RULES] = rules
            if device == self._device_of(parent):  # Otherwise udev has renamed it meanwhile.
                return settings
        return {}

    def restore(self, parent: str, snapshot: JsonObject) -> None:
        """Set what the hardware's device has lost since a ``snapshot``. A value that was set since then stays.

        This waits some seconds for the device to appear. A failure is only logged: the node may have another driver by
        now, and must still get its hardware back.
        """
        deadline = time.monotonic() + _APPEAR_SECONDS
        try:
            while snapshot and not self._try_to_restore(parent, snapshot):
                if time.monotonic() > deadline:
                    _log.warning("%s has lost its RDMA traffic class %s: the setting is gone", parent, snapshot)
                    return
                time.sleep(_POLL_SECONDS)
        except OSError as error:
            _log.warning("%s has lost its RDMA traffic class %s: %s", parent, snapshot, error)

    def is_read_only(self, device: str, key: str) -> bool:
        """Return whether the setting exists, but the agent may not write it."""
        path = self._driver_file(device) if key == TRAFFIC_CLASS else self._configfs
        return path.exists() and not os.access(path, os.W_OK)

    def read(self, device: str, key: str) -> int | None:
        """Return a setting; None if the kernel lacks it, or the device is gone or hidden in a pod."""
        with _unless_missing(), self._file(device, key) as path:
            text = path.read_text()
            return _global_class(text) if key == TRAFFIC_CLASS else int(text)
        return None

    def write(self, device: str, key: str, value: int) -> None:
        """Change a setting. Do nothing if it has that value already, or if ``read`` does not find it."""
        present = self.read(device, key)
        if present is not None and present != value:
            with _unless_missing(), self._file(device, key) as path:
                self._write(path, str(value))

    def _try_to_restore(self, parent: str, snapshot: JsonObject) -> bool:
        """Set the values and rules that the device lacks, and return whether that is complete.

        It is not if the device or one of its files is not there yet, or if udev has renamed the device meanwhile.
        """
        if (device := self._device_of(parent)) is None:
            return False

        current = {key: self.read(device, key) for key in _UNSET if key in snapshot}
        for key, value in current.items():
            if value == _UNSET[key]:
                self.write(device, key, snapshot[key])

        with _unless_missing():
            present = set(map(_addresses_of, self._rules(device)))
            for rule in snapshot.get(_RULES, ()):
                if _addresses_of(rule) not in present:
                    self._write(self._driver_file(device), rule)
            has_all_files = None not in current.values()
            return has_all_files and device == self._device_of(parent)
        return False

    def _device_of(self, parent: str) -> str | None:
        # The PCI function's own folder spares a look at all of the node's devices, which can be hundreds.
        listed = [folder.name for folder in list_folder(self._sys / "bus/pci/devices" / parent / "infiniband")]
        return min(listed or rdma.names_of(self._sys, parent), default=None)

    def _rules(self, device: str) -> list[str]:
        """Return lines such as ``dst_ip=192.0.2.0/24,tclass=16``. The driver accepts them as it prints them."""
        return [line for line in read_attribute(self._driver_file(device)).splitlines() if _addresses_of(line)]

    @property
    def _configfs(self) -> Path:
        return self._sys / "kernel/config/rdma_cm"

    def _driver_file(self, device: str) -> Path:
        return self._sys / "class/infiniband" / device / "tc/1/traffic_class"

    @contextlib.contextmanager
    def _file(self, device: str, key: str) -> Iterator[Path]:
        if key == TRAFFIC_CLASS:
            yield self._driver_file(device)
            return
        # The device's folder in configfs exists only for the access; the kernel keeps the value when it is removed. A
        # folder that stayed would keep the module rdma_cm from being unloaded.
        folder = self._configfs / device
        with _configfs_lock, contextlib.ExitStack() as stack:
            with contextlib.suppress(FileExistsError):
                folder.mkdir()
                stack.callback(folder.rmdir)
            yield folder / "ports/1/default_roce_tos"


@contextlib.contextmanager
def keeping_tos(sys: Path, device: str) -> Iterator[None]:
    """Carry a device's ``tos`` over a move between namespaces, if the agent may write it. Raises ``OSError``."""
    classes = TrafficClasses(sys)
    tos = None
    # Only in exclusive mode, in which each RDMA device is in one namespace, does the device really move.
    if rdma.is_exclusive(sys) and not classes.is_read_only(device, TOS):
        tos = classes.read(device, TOS)
    yield
    if tos:
        classes.write(device, TOS, tos)


def _global_class(text: str) -> int:
    for line in text.splitlines():
        if line.startswith(_GLOBAL):
            return int(line.removeprefix(_GLOBAL))
    return _UNSET[TRAFFIC_CLASS]


def _addresses_of(rule: str) -> str:
    """Return a rule without its last part, the class. The result is empty for a line that is no rule."""
    return rule.rpartition(",")[0]


@contextlib.contextmanager
def _unless_missing() -> Iterator[None]:
    try:
        yield
    except OSError as error:
        if error.errno not in (errno.ENOENT, errno.ENODEV):
            raise
