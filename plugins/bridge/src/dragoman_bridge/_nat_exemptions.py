"""Keeps the node from masquerading the packets between the ports of the bridges that we created.

With br_netfilter, those pass the node's NAT chains. A connection gets only one source translation, so an earlier chain
of ours translates the source to itself. ``notrack`` would break Services: the reply of a backend on the client's bridge
is bridged, and must be translated back.
"""

from __future__ import annotations

import contextlib
import errno
import logging
import os
import re
from collections.abc import Iterable
from pathlib import Path

from dragoman_bridge import _nftables
from dragoman_kit.host import tags
from dragoman_kit.netlink import nfnetlink

_SYSCTLS = {4: "bridge-nf-call-iptables", 6: "bridge-nf-call-ip6tables"}


def filtered_versions(proc: Path) -> set[int]:
    """Return the IP versions whose bridged packets pass the node's netfilter."""
    found = set()
    for version, name in _SYSCTLS.items():
        with contextlib.suppress(FileNotFoundError):  # br_netfilter is not loaded
            if (proc / "sys/net/bridge" / name).read_text().strip() != "0":
                found.add(version)
    return found


class NatExemptions:
    """One nftables table for each bridge. No method raises, because most nodes' bridges work without it."""

    def __init__(self, owner: str, proc: Path, logger: logging.Logger) -> None:
        self._prefix = f"dragoman-{owner}-"
        self._proc = proc
        self._logger = logger
        self._refused: set[str] = set()

    def is_exempt(self, bridge: str) -> bool:
        """Return whether br_netfilter is on, and a bridge has its table."""
        if filtered_versions(self._proc):
            with contextlib.suppress(OSError), nfnetlink.connect() as netlink:
                return _nftables.has_exemption(netlink, self._table(bridge))
        return False

    def needs_repair(self, bridge: str) -> bool:
        """Return whether a bridge lacks a table that it needs and that the kernel has not refused."""
        return self._table(bridge) not in self._refused and self._is_missing(bridge)

    def ensure(self, bridge: str) -> None:
        """Add the table of a bridge if it is missing."""
        if not self._is_missing(bridge):
            return
        table = self._table(bridge)
        try:
            _check_kernel()
            with nfnetlink.connect() as netlink:
                _nftables.add_exemption(netlink, table, bridge)
        except OSError as error:
            if table not in self._refused:
                self._logger.warning("cannot exempt bridge %s from the node's masquerade: %s", bridge, error)
            self._refused.add(table)
        else:
            self._refused.discard(table)

    def keep_only(self, bridges: Iterable[str]) -> None:
        """Delete the tables of all other bridges."""
        if not (self._proc / "sys/net/bridge").exists():
            return  # Without br_netfilter there are none, and asking would load nftables.
        kept = set(map(self._table, bridges))
        with contextlib.suppress(OSError), nfnetlink.connect() as netlink:
            for table in _nftables.table_names(netlink):
                if table.startswith(self._prefix) and table not in kept:
                    _nftables.delete_table(netlink, table)

    def _is_missing(self, bridge: str) -> bool:
        """A NAT rule turns on connection tracking, so a node without br_netfilter gets none."""
        return bool(filtered_versions(self._proc)) and not self.is_exempt(bridge)

    def _table(self, bridge: str) -> str:
        return f"{self._prefix}{tags.digest(bridge, 12)}"


def _check_kernel() -> None:
    """An older kernel accepts the rules, but applies them to routed packets too."""
    major, minor = map(int, re.findall(r"\d+", os.uname().release)[:2])
    if (major, minor) < (5, 5):
        raise OSError(errno.EOPNOTSUPP, "this needs Linux 5.5")
