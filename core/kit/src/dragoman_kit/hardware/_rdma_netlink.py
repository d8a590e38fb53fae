"""Requests to the kernel's RDMA subsystem, as ``rdma dev`` and ``rdma link`` make them. They raise ``OSError``."""

import errno
from typing import Any

from dragoman_hookspecs import DeviceError
from dragoman_kit.netlink import Rtnl, wire
from dragoman_kit.netlink._genl import open_socket
lazy from dragoman_kit.netlink._extra_messages import RdmaDevice

_NETLINK_RDMA = 20
# rdma_netlink.h: a message type is the client (RDMA_NL_NLDEV) in the upper bits and the command in the lower ten.
_NLDEV = 5 << 10
_GET, _SET, _PORT_GET = _NLDEV | 1, _NLDEV | 2, _NLDEV | 5
_PORT_STATES = {1: "DOWN", 2: "INIT", 3: "ARMED", 4: "ACTIVE", 5: "ACTIVE_DEFER"}


def connect() -> Rtnl:
    """Open a socket in the calling thread's namespace."""
    return Rtnl(connection=open_socket(_NETLINK_RDMA))


def index_of(socket: Rtnl, name: str) -> int | None:
    """Return the index of an RDMA device, or None if the socket's namespace has no such device."""
    kind = RdmaDevice
    listed = (wire.decode(kind, reply) for reply in socket.dump(kind, _GET, {}))
    return next((device.get_attr("RDMA_INDEX") for device in listed if device.get_attr("RDMA_NAME") == name), None)


def port_states(socket: Rtnl, name: str) -> list[str]:
    """Return a word such as ``ACTIVE`` for each port of a device."""
    numbers = _of_each_port(socket, name, "RDMA_PORT_STATE")
    return [_PORT_STATES[number] for number in numbers if number in _PORT_STATES]


def port_links(socket: Rtnl, name: str) -> set[str] | None:
    """Return those links of a device's ports that are in the socket's namespace; None if there is no such device."""
    links = _of_each_port(socket, name, "RDMA_NDEV_NAME")
    return set(filter(None, links)) if links else None


def move(socket: Rtnl, name: str, destination: int) -> bool:
    """Move a device to the namespace with the descriptor ``destination``.

    Return False if the device is not in the socket's namespace.
    """
    index = index_of(socket, name)
    if index is None:
        return False
    try:
        socket.request(RdmaDevice, _SET, {"RDMA_INDEX": index, "RDMA_NET_NS_FD": destination})
    except OSError as error:
        if error.errno != errno.EOPNOTSUPP:
            raise
        # The kernel moves only devices that it can take away from running programs, which excludes EFA.
        raise DeviceError(f"the driver of RDMA device {name} cannot change namespace; use shared RDMA mode") from error
    return True


def _of_each_port(socket: Rtnl, name: str, attribute: str) -> list[Any]:
    if (index := index_of(socket, name)) is None:
        return []
    kind = RdmaDevice
    replies = socket.dump(kind, _PORT_GET, {"RDMA_INDEX": index})
    return [wire.decode(kind, reply).get_attr(attribute) for reply in replies]
