"""The nested objects among the common parameters: policy rules, VRF, neighbours, rate limits and ethtool settings."""

from collections.abc import Mapping
from dataclasses import dataclass, field

from dragoman_hookspecs.values import BitRate, IpAddress, LinkAddress, Network


@dataclass(frozen=True, slots=True, kw_only=True)
class Rule:
    """A policy routing rule in the pod: packets from ``source`` to ``destination`` (CIDRs) use ``table``.

    A rule with neither matches every packet. Lower priorities come first; the default is just before the main table.
    """

    table: int
    source: Network | None = None
    destination: Network | None = None
    priority: int = 32765


@dataclass(frozen=True, slots=True, kw_only=True)
class Vrf:
    """A VRF in the pod, shared by all links that name it. Without ``table`` the number is derived from the name."""

    name: str
    table: int | None = None


@dataclass(frozen=True, slots=True, kw_only=True)
class Neighbour:
    """A permanent ARP or NDP entry on the link."""

    address: IpAddress
    mac: LinkAddress


@dataclass(frozen=True, slots=True, kw_only=True)
class RateLimit:
    """Bits per second that the pod may receive (``ingress``) and send (``egress``); None is no limit.

    A burst is the number of bytes that may pass at once, by default those of 10 ms.
    """

    ingress: BitRate | None = field(default=None, metadata={"binding": True})
    egress: BitRate | None = field(default=None, metadata={"binding": True})
    ingress_burst: int | None = None
    egress_burst: int | None = None


@dataclass(frozen=True, slots=True, kw_only=True)
class Rings:
    """Ring sizes in descriptors, as for ``ethtool -G``. None leaves a size unchanged."""

    rx: int | None = None
    rx_mini: int | None = None
    rx_jumbo: int | None = None
    tx: int | None = None


@dataclass(frozen=True, slots=True, kw_only=True)
class Channels:
    """Channel counts, as for ``ethtool -L``. None leaves a count unchanged."""

    rx: int | None = None
    tx: int | None = None
    other: int | None = None
    combined: int | None = None


@dataclass(frozen=True, slots=True, kw_only=True)
class Ethtool:
    """Driver settings. ``features`` takes the names of ``ethtool -K``, ``private_flags`` those of the driver."""

    features: Mapping[str, bool] = field(default_factory=dict)
    private_flags: Mapping[str, bool] = field(default_factory=dict)
    rings: Rings | None = None
    channels: Channels | None = None


@dataclass(frozen=True, slots=True, kw_only=True)
class Dns:
    """The resolver settings of a network. They are only reported; the pod's own stay as they are."""

    nameservers: tuple[str, ...] = ()
    domain: str | None = None
    search: tuple[str, ...] = ()
    options: tuple[str, ...] = ()


@dataclass(frozen=True, slots=True, kw_only=True)
class ReportAs:
    """The name and DNS settings under which writers report a device's network, as in a pod's ``network-status``.

    Only a class can set this parameter, so its values can be trusted.
    """

    name: str
    dns: Dns | None = None
