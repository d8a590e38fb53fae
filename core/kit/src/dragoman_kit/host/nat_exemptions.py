"""Keeps the node's NAT rules away from traffic on links that Dragoman created, without changing the node's chains.

Some cluster networks masquerade (rewrite the source of) everything that is not for the node or its pods. The kernel
gives a connection only one source translation, the first that matches. So a chain of ours runs earlier and translates
the source to itself, which leaves it unchanged.
"""

# ruff: noqa: SLF001  # an exemption's fields are private to this module

import contextlib
import errno
import logging
import os
import re
from collections.abc import Callable, Iterable
from dataclasses import dataclass, replace
from pathlib import Path

from dragoman_kit.host import tags
from dragoman_kit.netlink import _nft_rules, nfnetlink
from dragoman_kit.netlink.nftables import BaseChain, Table, table_names

__all__ = ["Exemption", "NatExemptions", "between_ports", "from_node", "through_gateway_port"]

_CONNECTIONS = "sys/net/netfilter/nf_conntrack_count"
_BEFORE_SOURCE_NAT = BaseChain(name="keep-source", type="nat", hook="postrouting", priority=-190)
"""The node's source NAT is usually at 100. The kernel accepts no NAT chain at -200 or below."""
_BEFORE_TRACKING = BaseChain(name="skip-tracking", hook="prerouting", priority=-300)
_FORWARD = BaseChain(name="forward-replies", hook="forward")
_KERNEL_NEEDS = "Linux 5.5 with CONFIG_NF_TABLES_INET, CONFIG_NFT_CT and CONFIG_NFT_NAT"


@dataclass(frozen=True, slots=True)
class Exemption:
    """The rules for some traffic. Get one from a function of this module."""

    _subject: str
    _chain: BaseChain
    _rules: tuple[bytes, ...]
    _forward_rules: tuple[bytes, ...] = ()


def between_ports(bridge: str) -> Exemption:
    """Keep the source of bridged packets, which br_netfilter passes to the node's NAT chains."""
    # Turning connection tracking off instead would break Services: the reply of a backend on the client's bridge is
    # bridged, and must be translated. The second match excludes the node's own packets, which have no link header yet.
    # The nftables expression fib would recognize those too, but several cloud kernels lack it.
    return _keep_source(f"bridge {bridge}", _nft_rules.leaves_by(bridge) + _nft_rules.has_link_header())


def from_node(link: str, *, forward_only_replies: bool = False) -> Exemption:
    """Keep the source of the node's own connections over a link.

    If the link has no address, a masquerade would give these connections the address of another link.

    With ``forward_only_replies``, the table also keeps the machines behind the link from using the node as a router. Of
    the packets that arrive on the link, the node then forwards only the replies of established connections.
    """
    exemption = _keep_source(f"link {link}", _nft_rules.leaves_by(link))
    if not forward_only_replies:
        return exemption
    # The direction counts too, so that a connection that slipped through during a firewall's reload does not last.
    arrives = _nft_rules.enters_by(link)
    rules = (arrives + _nft_rules.is_reply() + _nft_rules.accept(), arrives + _nft_rules.drop())
    return replace(exemption, _forward_rules=rules)


def through_gateway_port(bridge: str, mac: str) -> Exemption:
    """Do not track packets while they are bridged to or from the node's own link with this MAC.

    Such packets pass the node's chains a second time when they are routed. Only the first pass that is tracked gets
    NAT, and that must be the routed one.
    """
    ends = (_nft_rules.has_mac(mac, as_source=as_source) for as_source in (True, False))
    rules = tuple(_nft_rules.enters_by(bridge) + end + _nft_rules.skip_tracking() for end in ends)
    return Exemption(f"gateway {mac} on bridge {bridge}", _BEFORE_TRACKING, rules)


def _keep_source(subject: str, match: bytes) -> Exemption:
    # In this hook, a routed packet has an input link. A bridged one has none, and neither has one from the node.
    match += _nft_rules.has_no_input_link()
    # Leave out connections whose destination was translated. These go to a Service, and may need their masquerade, as
    # when a pod reaches itself through one.
    match += _nft_rules.has_original_destination()
    rules = tuple(match + _nft_rules.keep_source(version) for version in (4, 6))
    return Exemption(subject, _BEFORE_SOURCE_NAT, rules)


class NatExemptions:
    """Maintains one nftables table for each exemption of an owner, such as a manager.

    No method raises, because most nodes work without the exemptions.

    A NAT rule turns on connection tracking, so tables are added only while ``is_needed``. By default, that is while the
    node already tracks connections. ``proc`` is where procfs is mounted.
    """

    def __init__(
        self, owner: str, proc: Path, logger: logging.Logger, is_needed: Callable[[], bool] | None = None
    ) -> None:
        self._prefix = f"dragoman-{owner}-"
        self._connections = proc / _CONNECTIONS
        self._logger = logger
        self._is_needed = is_needed or self._tracks_connections
        self._refused: dict[Exemption, str] = {}

    def is_in_force(self, exemption: Exemption) -> bool:
        """Return whether an exemption is needed, and its table has its rules."""
        return self._is_needed() and self._has_rules(exemption)

    def is_installed(self, exemption: Exemption) -> bool:
        """Return whether an exemption's table has its rules, even if it is not needed at the moment."""
        # Without connection tracking there is no table, and asking would load nftables.
        return self._connections.exists() and self._has_rules(exemption)

    def needs_repair(self, exemption: Exemption) -> bool:
        """Return whether a table is missing that is needed and that the kernel has not refused."""
        return exemption not in self._refused and self._is_missing(exemption)

    def refusal(self, exemption: Exemption) -> str:
        """Return why a table that is needed could not be added by the last ``ensure``, or ""."""
        return self._refused[exemption] if exemption in self._refused and self._is_missing(exemption) else ""

    def ensure(self, exemption: Exemption) -> None:
        """Add an exemption's table if it is missing. The kernel's refusal is logged once."""
        if not self._is_missing(exemption):
            return
        try:
            _check_kernel()
            more = [(_FORWARD, exemption._forward_rules)] if exemption._forward_rules else []
            with nfnetlink.connect() as netlink:
                Table(netlink, "inet", self._table(exemption)).replace(exemption._chain, exemption._rules, *more)
        except OSError as error:
            if exemption not in self._refused:
                message = "cannot exempt %s from the node's masquerade, which needs %s: %s"
                self._logger.warning(message, exemption._subject, _KERNEL_NEEDS, error.strerror or error)
            self._refused[exemption] = f"{error.strerror or error}; it needs {_KERNEL_NEEDS}"
        else:
            self._refused.pop(exemption, None)

    def keep_only(self, exemptions: Iterable[Exemption]) -> None:
        """Delete the owner's other tables."""
        if not self._connections.exists():
            return  # Without connection tracking there are none, and asking would load nftables.
        kept = set(map(self._table, exemptions))
        with contextlib.suppress(OSError), nfnetlink.connect() as netlink:
            for table in table_names(netlink, "inet"):
                if table.startswith(self._prefix) and table not in kept:
                    Table(netlink, "inet", table).delete()

    def _tracks_connections(self) -> bool:
        with contextlib.suppress(OSError):
            return int(self._connections.read_text()) > 0
        return False

    def _has_rules(self, exemption: Exemption) -> bool:
        with contextlib.suppress(OSError), nfnetlink.connect() as netlink:
            table = Table(netlink, "inet", self._table(exemption))
            return table.is_active() and len(table.rules()) == len(exemption._rules + exemption._forward_rules)
        return False

    def _is_missing(self, exemption: Exemption) -> bool:
        return self._is_needed() and not self.is_in_force(exemption)

    def _table(self, exemption: Exemption) -> str:
        return f"{self._prefix}{tags.digest(exemption._subject, 12)}"


def _check_kernel() -> None:
    """Raise ``OSError`` before Linux 5.5, which accepts the rules but applies them to routed packets too."""
    major, minor = map(int, re.findall(r"\d+", os.uname().release)[:2])
    if (major, minor) < (5, 5):
        raise OSError(errno.EOPNOTSUPP, "this kernel is older")
