"""The kernel's two settings for the traffic class of an RDMA device. One that comes with a link has one port."""

from __future__ import annotations

import contextlib
import errno
import os
import threading
from collections.abc import Iterator
from pathlib import Path

from dragoman_rdma._parameters import TRAFFIC_CLASS

_UNSET = -1
"""Written to NVIDIA's file, it leaves the class to the applications again."""


class TrafficClasses:
    """``key`` is the name of a parameter. Thread-safe. Methods raise ``OSError``."""

    def __init__(self, sys: Path) -> None:
        self._sys = sys
        self._configfs_lock = threading.Lock()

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
        """Change a setting that ``read`` finds."""
        if self.read(device, key) not in (None, value):
            with _unless_missing(), self._file(device, key) as path:
                path.write_text(str(value))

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
        # The folder is only a view: the value outlives it. One that stayed would keep rdma_cm from being unloaded.
        folder = self._configfs / device
        with self._configfs_lock, contextlib.ExitStack() as stack:
            with contextlib.suppress(FileExistsError):
                folder.mkdir()
                stack.callback(folder.rmdir)
            yield folder / "ports/1/default_roce_tos"


def _global_class(text: str) -> int:
    """The file's other lines are rules for single addresses."""
    values = dict(line.split("=", 1) for line in text.splitlines() if "=" in line)
    return int(values.get("Global tclass", _UNSET))


@contextlib.contextmanager
def _unless_missing() -> Iterator[None]:
    try:
        yield
    except OSError as error:
        if error.errno not in (errno.ENOENT, errno.ENODEV):
            raise
