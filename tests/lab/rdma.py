"""RDMA devices for the lab, where no emulated card has one.

The kernel deletes an ``rdma_rxe`` device when its link changes namespace. So they sit on dummy links, and a tmpfs
over /sys/class/infiniband attributes them to PCI functions. Character devices and netlink remain the kernel's own.
"""

from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path

from tests.lab.hardware import sh

_CLASS = Path("/sys/class/infiniband")


@contextmanager
def rdma_devices(*functions: Path, exclusive: bool = False) -> Iterator[None]:
    """Give the PCI functions the devices rxe0, rxe1 and so on, with uverbs0, uverbs1 and so on."""
    mode = Path("/sys/module/ib_core/parameters/netns_mode")
    if mode.exists() and (mode.read_text() == "N\n") != exclusive:
        # `rdma system set` fails while any other network namespace exists.
        _unload("ib_core")
    sh(f"modprobe ib_core netns_mode={int(not exclusive)}; modprobe --all rdma_rxe rdma_ucm")
    for number in range(len(functions)):
        sh(f"ip link add soft{number} type dummy; rdma link add rxe{number} type rxe netdev soft{number}")
    sh(f"mount -t tmpfs none {_CLASS}")
    try:
        for number, function in enumerate(functions):
            (_CLASS / f"rxe{number}").mkdir()
            (_CLASS / f"rxe{number}/device").symlink_to(function)
        yield
    finally:
        sh(f"umount --lazy {_CLASS}")


def open_socket(pod: str) -> str:
    """Return the commands that let a pod receive from the wire. Its containers cannot open the device that they add.

    Unlike a card, rxe receives through a UDP socket, and opens that only in the namespace of a new device.
    """
    return f"ip link add idle type dummy; rdma link add idle_{pod} type rxe netdev idle"


def _unload(module: str) -> None:
    while holder := next(Path("/sys/module", module, "holders").iterdir(), None):
        _unload(holder.name)
    sh(f"rmmod {module} || {{ cat /proc/modules >&2; false; }}")
