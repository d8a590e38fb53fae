"""The source check's parameters, which a class sets under ``linkPlugins.sourceCheck``, and its settings."""

from collections.abc import Iterator
from dataclasses import dataclass, field
from typing import Final, Literal

from dragoman_hookspecs import HOST_ONLY, Fault, InvalidConfig, rules
from dragoman_hookspecs.values import MacAddress, Network

TYPE: Final = "sourceCheck"

_MAX_ENTRIES: Final = 64
"""The longest list in the parameters. A frame is compared with the entries one by one."""


@dataclass(frozen=True, slots=True, kw_only=True)
class SourceCheckParameters:
    """What the pod may send besides frames with its own MAC and addresses."""

    addresses: tuple[Network, ...] = ()
    """Addresses and prefixes that the pod may send from, and answer ARP and neighbour discovery for."""
    routed: tuple[Network, ...] = ()
    """Addresses and prefixes that the pod may send from, but not answer for."""
    macs: tuple[MacAddress, ...] = ()
    """Further MACs that the pod may use."""
    router: bool = False
    """The pod may send router advertisements and redirects."""
    dhcp_server: bool = False
    """The pod may send the messages of a DHCP server or relay."""
    net_raw: Literal["allow", "refuse"] | None = None
    """Whether a pod starts that has not dropped the capability `NET_RAW`. By default, only on a bridge port."""

    def __post_init__(self) -> None:
        if faults := tuple(self._faults()):
            raise InvalidConfig(faults)

    def _faults(self) -> Iterator[Fault]:
        for key, entries in (("addresses", self.addresses), ("routed", self.routed), ("macs", self.macs)):
            if len(entries) > _MAX_ENTRIES:
                yield Fault(key, f"may have at most {_MAX_ENTRIES} entries, not {len(entries)}")
        for index, mac in enumerate(self.macs):
            if message := rules.mac_address(mac):
                yield Fault(f"macs[{index}]", message)


@dataclass(frozen=True, slots=True, kw_only=True)
class SourceCheckSettings:
    """The source check on the node."""

    nft: str = field(default="nft", metadata=HOST_ONLY)
    """The name or path of nftables' program."""
