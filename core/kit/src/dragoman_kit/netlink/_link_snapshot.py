"""The stored format of a link's *snapshot*: its state on the host, which is restored when it returns from a pod."""

from typing import Any, NotRequired, TypedDict, cast

from dragoman_hookspecs import JsonObject
from dragoman_kit.netlink.wire import Entry


class BootTime(TypedDict):
    """A time on the clock that starts with a boot."""

    boot_id: str
    seconds: float


class RouteOrder(TypedDict):
    """A route that came ``before`` those of the named links with the same destination and metric."""

    route: Entry
    before: list[str]


class LinkSnapshot(TypedDict):
    """A link's state on the host: the JSON object that ``dragoman_kit.pod.snapshot`` returns and the ledger stores.

    Addresses, routes, rules, nexthops and neighbours are entries of ``netlink.wire``, without those that the kernel
    creates by itself. The link's attributes are as in ``LinkInfo``. A key is optional if a partial snapshot or one of
    an earlier release can lack it. Managers and later releases may add keys, so copy a snapshot whole.
    """

    version: int
    name: str
    ifindex: int
    identity: str
    """The text by which the link is recognized in any namespace, such as ``pci:0000:03:00.1``."""
    kind: str | None
    """None for hardware."""
    device: NotRequired[str | None]
    """The folder of the hardware, relative to sysfs."""

    alias: str
    up: bool
    mtu: int
    mac: str | None
    """With None, the returning link keeps the MAC that it has."""
    master: str | None
    """The name of the bridge, bond or VRF that the link is a port of."""
    altnames: NotRequired[list[str]]
    flags: NotRequired[int]
    group: NotRequired[int]
    queue_length: NotRequired[int]
    broadcast: NotRequired[str | None]
    linkmode: NotRequired[int]
    proto_down: NotRequired[int]
    gso_max_segs: NotRequired[int | None]
    offload_sizes: NotRequired[dict[str, int]]

    sysctls: dict[str, dict[str, str]]
    """By family, the values that differ from the default."""
    programs: NotRequired[list[list[Any]]]
    """The hook, the id and the BPF link of each eBPF program."""
    ethtool: NotRequired[dict[str, list[int]]]
    """Private flags, channels, rings and features."""
    driver: NotRequired[JsonObject]
    """The driver's other settings."""

    addresses: list[Entry]
    routes: list[Entry]
    rules: list[Entry]
    neighbours: list[Entry]
    proxies: NotRequired[list[Entry]]
    """Proxy ARP and NDP entries."""
    nexthops: NotRequired[list[Entry]]
    dead_hops: NotRequired[list[Entry]]
    """The multipath routes of a link that is down."""
    order: NotRequired[list[RouteOrder]]
    taken: NotRequired[BootTime]
    """When the snapshot was taken, if anything in it expires."""


def as_snapshot(stored: LinkSnapshot | JsonObject) -> LinkSnapshot:
    """Return the same object with its type. The agent and the hooks pass snapshots on as plain JSON."""
    return cast("LinkSnapshot", stored)
