"""Opens netfilter and sock_diag netlink sockets in a pod's network namespace.

They serve to read nftables tables without running ``nft``, and to read the pod's tracked connections and sockets.
"""

import contextlib
import errno
import socket
from collections.abc import Callable, Iterator
from typing import Final

from dragoman_hookspecs import DeviceError, Netns
from dragoman_kit import netns
from dragoman_kit.netlink import Rtnl, nftables

SOCK_DIAG, NETFILTER = 4, 12  # the protocols NETLINK_SOCK_DIAG and NETLINK_NETFILTER
MESSAGE_HEADER_BYTES: Final = 16
NO_SUBSYSTEM: Final = (errno.EPROTONOSUPPORT, errno.EINVAL)
"""The kernel lacks the protocol, or the part of netfilter that a request is for."""


@contextlib.contextmanager
def connected(namespace: Netns, protocol: int) -> Iterator[Rtnl]:
    """Yield a netlink socket of this protocol in the namespace.

    Raises ``OSError``, which is ``FileNotFoundError`` once the namespace is gone.
    """
    with netns.opened(namespace) as handle, netns.entered(handle):
        connection = socket.socket(socket.AF_NETLINK, socket.SOCK_RAW, protocol)
    with Rtnl(connection=connection) as netlink:
        yield netlink


@contextlib.contextmanager
def open_table(namespace: Netns, family: str, name: str) -> Iterator[nftables.Table]:
    """Yield a handle for an nftables table. Raises ``FileNotFoundError`` once the namespace is gone."""
    with connected(namespace, NETFILTER) as netlink:
        yield nftables.Table(netlink, family, name)


def ask[T](namespace: Netns, family: str, name: str, request: Callable[[nftables.Table], T], without_nftables: T) -> T:
    """Call ``request`` with an nftables table and return its result, or ``without_nftables`` if the kernel has none.

    Raises ``DeviceError``, or ``FileNotFoundError`` once the namespace is gone.
    """
    return _ask(namespace, lambda netlink: request(nftables.Table(netlink, family, name)), without_nftables)


def table_names(namespace: Netns, family: str) -> list[str]:
    """Return the names of the namespace's nftables tables of a family. Raises the same errors as ``ask``."""
    return _ask(namespace, lambda netlink: nftables.table_names(netlink, family), [])


def _ask[T](namespace: Netns, request: Callable[[Rtnl], T], without_nftables: T) -> T:
    try:
        with connected(namespace, NETFILTER) as netlink:
            return request(netlink)
    except FileNotFoundError:
        raise
    except OSError as error:
        if error.errno not in NO_SUBSYSTEM:
            raise DeviceError(f"cannot read or remove the filter rules: {error.strerror}") from error
        return without_nftables
