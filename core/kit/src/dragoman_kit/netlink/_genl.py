"""Generic netlink: requests to one family, such as ``netdev`` or ``ethtool``, encoded by pyroute2's message classes."""

import errno
import functools
import socket
from typing import Any, Self

lazy from pyroute2.netlink import CTRL_CMD_GETFAMILY, GENL_ID_CTRL, NETLINK_GENERIC, ctrlmsg

from dragoman_kit.netlink import wire
from dragoman_kit.netlink._rtnl import Rtnl

_SOL_NETLINK, _NETLINK_EXT_ACK = 270, 11


class GenericNetlink:
    """A socket for one family in the calling thread's network namespace. A context manager, for one thread at a time.

    Raises ``FileNotFoundError`` if the kernel lacks the family. A refused request raises ``OSError`` with the
    kernel's errno and message.
    """

    def __init__(self, family: str) -> None:
        self._socket = Rtnl(connection=open_socket(NETLINK_GENERIC))
        # The first request goes to the kernel's controller family, which looks up the wanted family's number.
        self._id, self._version = GENL_ID_CTRL, 1
        try:
            (description,) = self.request(ctrlmsg, CTRL_CMD_GETFAMILY, {"CTRL_ATTR_FAMILY_NAME": family})
        except OSError as error:
            self.close()
            if error.errno == errno.ENOENT:
                raise OSError(errno.ENOENT, f"this kernel has no generic netlink family {family!r}") from None
            raise
        self._id, self._version = description.get_attr("CTRL_ATTR_FAMILY_ID"), description.get_attr("CTRL_ATTR_VERSION")
        self._family = description

    @property
    def commands(self) -> frozenset[int]:
        """The command numbers that this kernel implements."""
        return frozenset(op.get_attr("CTRL_ATTR_OP_ID") for op in self._family.get_attr("CTRL_ATTR_OPS") or ())

    def __enter__(self) -> Self:
        return self

    def __exit__(self, *exc_info: object) -> None:
        self.close()

    def close(self) -> None:
        """Close the socket."""
        self._socket.close()

    def request(self, kind: wire.MessageClass, command: int, attributes: wire.Entry) -> list[Any]:
        """Send one command and return its replies, decoded as ``kind``, a subclass of pyroute2's ``genlmsg``.

        ``attributes`` maps full attribute names to values; build a nested value with ``nested``.
        """
        replies = self._socket.request(_prefixed(kind), self._id, self._entry(command, attributes))
        return [wire.decode(kind, reply) for reply in replies]

    def dump(self, kind: wire.MessageClass, command: int, attributes: wire.Entry) -> list[Any]:
        """Like ``request``, for a command that returns a list. Also raises ``DumpInterrupted``."""
        replies = self._socket.dump(_prefixed(kind), self._id, self._entry(command, attributes))
        return [wire.decode(kind, reply) for reply in replies]

    def _entry(self, command: int, attributes: wire.Entry) -> wire.Entry:
        return {"cmd": command, "version": self._version, **attributes}


@functools.cache
def _prefixed(kind: wire.MessageClass) -> wire.MessageClass:
    """Return the class with an attribute prefix. ``wire.encode`` needs one, and pyroute2's generic classes lack it."""
    return kind if kind.prefix else type(kind.__name__, (kind,), {"prefix": "_"})


def nested(**attributes: Any) -> wire.Entry:
    """Return the value of a nested attribute, such as ``nested(ETHTOOL_A_HEADER_DEV_INDEX=2)``."""
    return {"attrs": [[name, value] for name, value in attributes.items()]}


def open_socket(protocol: int) -> socket.socket:
    """Open a netlink socket on which the kernel explains its errors, for ``Rtnl(connection=...)``."""
    opened = socket.socket(socket.AF_NETLINK, socket.SOCK_RAW, protocol)
    try:
        opened.setsockopt(_SOL_NETLINK, _NETLINK_EXT_ACK, 1)
    except OSError:
        opened.close()
        raise
    return opened
