"""Probes for a Network's gateway addresses before the node adds them, because the wire may have a router already.

An address for which something answers is left off. That is stored in the state of the allocation, so that no repair,
restart or reboot adds it. Each further pod probes again.
"""

import logging
import threading
import time
from collections.abc import Iterator, Sequence
from ipaddress import ip_interface
from typing import NamedTuple

from dragoman_bridge import _gateways, _uplinks
from dragoman_bridge._bridges import Connection
from dragoman_hookspecs import Problem
from dragoman_kit.host import host_links
from dragoman_kit.netlink import Netlink, step
from dragoman_kit.pod import conflicts_on_host

STATE_KEY = "takenGateways"
"""The key of ``Connection.taken_gateways`` in the state of a prepared device."""
_FRESH_SECONDS = 10.0
"""How long an answer serves further pods, since switches limit the rate of ARP."""
_SILENT_PROBES = 3
"""How many probes in a row must go unanswered before an address that was taken counts as free."""
_PAUSE_SECONDS = 1.0
"""Between those probes, since switches limit the rate of ARP."""


class _Result(NamedTuple):
    answered_at: float
    taken: dict[str, str]


class GatewayProbe:
    """Finds the gateway addresses that other machines have. Thread-safe."""

    def __init__(self, logger: logging.Logger) -> None:
        self._logger = logger
        self._lock = threading.Lock()
        self._last: dict[str, _Result] = {}
        """The last probe on each gateway link that was answered."""

    def taken(self, wanted: Connection, others: Sequence[Connection], routers: Sequence[str]) -> dict[str, str]:
        """Return the MAC that has each gateway address which the node lacks. Raises ``DeviceError``.

        ``routers`` are those that the Network names.
        """
        name = wanted.gateway_link
        with self._lock, step(f"probe for the gateway addresses of link {name}"), Netlink() as netlink:
            link, bridge = netlink.link(name), netlink.link(wanted.bridge)
            missing = _gateways.missing(netlink, link, wanted.gateways)
            if not (link and bridge and missing):
                return {}

            last = self._last.get(name)
            if last and last.taken.keys() == set(missing) and time.monotonic() - last.answered_at < _FRESH_SECONDS:
                return last.taken
            known = _known(name, missing, others)
            if not link.carrier or _uplinks.outage(bridge, host_links(netlink)):
                return known

            for number in range(_SILENT_PROBES if known else 1):
                if number:
                    time.sleep(_PAUSE_SECONDS)
                try:
                    holders = conflicts_on_host(link, missing, routers)
                except PermissionError as error:
                    self._logger.warning("%s is not probed: %s", " and ".join(missing), error.strerror)
                    return known
                if holders:
                    taken = known | {address: holders[_ip(address)] for address in missing if _ip(address) in holders}
                    self._last[name] = _Result(time.monotonic(), taken)
                    return taken
            return {}


def problems(netlink: Netlink, wanted: Connection) -> Iterator[Problem]:
    """Yield a problem for each gateway address that was left off, and that the node still lacks. Raises ``OSError``."""
    if not wanted.taken_gateways:
        return
    for address in _gateways.missing(netlink, netlink.link(wanted.gateway_link), list(wanted.taken_gateways)):
        yield Problem(
            reason="GatewayAddressTaken",
            message=f"the node has not added the gateway address {address} to {wanted.gateway_link}, because "
            f"{wanted.taken_gateways[address]} answers for it",
            advice="if that is the network's router, remove the address from gatewayAddresses; if every node is to "
            "have this address, set parameters.detectConflicts to false. Then recreate the pod",
        )


def _known(link: str, addresses: Sequence[str], connections: Sequence[Connection]) -> dict[str, str]:
    on_link = (connection for connection in connections if connection.gateway_link == link)
    taken = {address: mac for connection in on_link for address, mac in connection.taken_gateways.items()}
    return {address: taken[address] for address in addresses if address in taken}


def _ip(address: str) -> str:
    return str(ip_interface(address).ip)
