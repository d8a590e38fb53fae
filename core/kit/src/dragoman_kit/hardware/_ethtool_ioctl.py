"""The ioctls of one link's driver, whose structures (ethtool.h) are handled as words of 32 bits."""

import array
import fcntl
import struct
from collections.abc import Iterable

from dragoman_kit.netlink import Rtnl

_SIOCETHTOOL = 0x8946


class Ioctl:
    """Calls the driver of the link ``name`` in the network namespace of ``netlink``. Methods raise ``OSError``."""

    def __init__(self, netlink: Rtnl, name: str) -> None:
        self._socket = netlink.fileno()
        self._name = name.encode(errors="surrogateescape")

    def ethtool(self, command: int, *words: int) -> list[int]:
        """Return the words after the command as the kernel left them. The caller provides room for the reply."""
        return self.call(_SIOCETHTOOL, (command, *words))[1:]

    def call(self, request: int, words: Iterable[int]) -> list[int]:
        """Make a request whose ``ifreq`` points to these words."""
        buffer = array.array("I", words)
        # ``struct ifreq``: the link's name, and a pointer to the buffer, which the kernel reads and overwrites.
        fcntl.ioctl(self._socket, request, struct.pack("16sP16x", self._name, buffer.buffer_info()[0]))
        return buffer.tolist()


def to_bytes(words: Iterable[int]) -> bytes:
    """Return the memory of some words."""
    return array.array("I", words).tobytes()


def to_words(data: bytes) -> list[int]:
    """Return bytes as words, the last one padded with zeros."""
    return array.array("I", data + bytes(-len(data) % 4)).tolist()
