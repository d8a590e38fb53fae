"""The settings that a PF enforces on each of its VFs: what ``ip link set PF vf N …`` changes (ip-link(8))."""

import errno
import time
from collections.abc import Callable, Iterator, Mapping
from dataclasses import asdict, dataclass, replace
from functools import lru_cache
from typing import Any, Literal

from dragoman_kit.netlink import Rtnl, nested, nlattr, wire

__all__ = ["NO_GUID", "NO_MAC", "LinkState", "VfSettings", "VlanProtocol", "changes", "of_vf", "when_ready"]

type VlanProtocol = Literal["802.1Q", "802.1ad"]
type LinkState = Literal["auto", "enable", "disable"]

NO_MAC = "00:00:00:00:00:00"
NO_GUID = "00:00:00:00:00:00:00:00"

_RTM_GETLINK, _RTM_SETLINK = 18, 19
_WITH_VFS_WITHOUT_STATS = 0x1 | 0x8
_ATTRIBUTES_OFFSET = 32
"""Where the attributes of a link message begin: after the netlink header and ``struct ifinfomsg``, of 16 bytes each."""
_VFINFO_LIST, _VF_INFO = 22, 1
_ETH_P_8021AD = 0x88A8
_CACHED_VFS = 2048
_LINK_STATES: dict[int, LinkState] = {0: "auto", 1: "enable", 2: "disable"}
_FLAGS = {0: False, 1: True}
"""A driver without the setting reports -1."""
_RESET_SECONDS = 5.0


@dataclass(frozen=True, slots=True, kw_only=True)
class VfSettings:
    """The settings of one VF. None means "not supported" when read and "leave as it is" when written.

    An InfiniBand VF has only ``link_state`` and the GUIDs, such as ``02:00:00:00:00:00:00:01``.
    """

    mac: str | None = None
    """All zeros lets the VF choose."""
    vlan: int | None = None
    """0 is untagged."""
    vlan_qos: int | None = None
    vlan_protocol: VlanProtocol | None = None
    spoof_check: bool | None = None
    trust: bool | None = None
    min_tx_rate: int | None = None
    """In Mbit/s; 0 is no limit."""
    max_tx_rate: int | None = None
    """In Mbit/s; 0 is no limit."""
    link_state: LinkState | None = None
    node_guid: str | None = None
    port_guid: str | None = None

    def updated(self, changes: VfSettings) -> VfSettings:
        """Return these settings with every value of ``changes`` that is not None."""
        return replace(self, **{name: value for name, value in asdict(changes).items() if value is not None})


def list_vfs(netlink: Rtnl, pf: str | int) -> dict[int, VfSettings] | None:
    """Return the settings by VF number, in one request; None if the driver reports none. Raises ``OSError``.

    ``pf`` is a link's name or index. The kernel leaves out a VF that is resetting, without an error.
    """
    [reply] = netlink.request(wire.LINK, _RTM_GETLINK, _link(pf) | {"ext_mask": _WITH_VFS_WITHOUT_STATS})
    if (listing := dict(nlattr.split(reply, _ATTRIBUTES_OFFSET)).get(_VFINFO_LIST)) is None:
        return None
    return dict(_decode(item) for _, item in nlattr.split(listing))


def of_vf(listed: Mapping[int, VfSettings] | None, index: int) -> VfSettings:
    """Return one entry of ``list_vfs``. Raises ``OSError`` with ``EBUSY`` for a VF that was left out."""
    if listed is not None and index not in listed:
        raise OSError(errno.EBUSY, "the PF does not list it, probably because it is resetting; see the kernel log")
    return VfSettings() if listed is None else listed[index]


def changes(current: VfSettings, wanted: VfSettings) -> list[tuple[str, VfSettings]]:
    """Return the requests for ``set_vf`` that lead from ``current`` to ``wanted``, each with a description."""
    unchanged = set(_groups(current))
    return [group for group in _groups(current.updated(wanted)) if group not in unchanged]


def set_vf(netlink: Rtnl, pf: str | int, index: int, change: VfSettings) -> None:
    """Write the settings that are not None in one request, even if the VF already has them. Raises ``OSError``."""
    attributes = dict(_encode(index, change))
    entry = _link(pf) | {"vfinfo_list": nested(IFLA_VF_INFO=nested(**attributes))}
    netlink.request(wire.LINK, _RTM_SETLINK, entry)


def when_ready[T](request: Callable[[], T]) -> T:
    """Repeat a request for some seconds while the VF is busy: i40e and ice reset it after every change."""
    deadline = time.monotonic() + _RESET_SECONDS
    while True:
        try:
            return request()
        except OSError as error:
            if error.errno not in (errno.EAGAIN, errno.EBUSY) or time.monotonic() > deadline:
                raise
            time.sleep(0.02)


def _link(pf: str | int) -> wire.Entry:
    return {"index" if isinstance(pf, int) else "ifname": pf}


@lru_cache(maxsize=_CACHED_VFS)
def _decode(item: bytes) -> tuple[int, VfSettings]:
    """Return the number and settings of a VF.

    The result is cached, because each reply lists all VFs of the PF, and hardly any has changed since the last reply.
    """
    info = wire.decode_attribute(wire.LINK, _VFINFO_LIST, nlattr.pack(_VF_INFO, item)).get_attr("IFLA_VF_INFO")
    index = info.get(("link_state", "vf"))  # Each attribute repeats the VF's number.
    link_state = _LINK_STATES.get(info.get(("link_state", "link_state")))
    if info.get("ib_node_guid") is not None:  # an InfiniBand VF
        # The other attributes hold zeros, and the MAC is the start of the PF's own address.
        node, port = (info.get(key)["guid"].to_bytes(8).hex(":") for key in ("ib_node_guid", "ib_port_guid"))
        return index, VfSettings(link_state=link_state, node_guid=node, port_guid=port)

    vlan, rate = info.get("vlan_list").get_attr("IFLA_VF_VLAN_INFO"), info.get("rate")
    return index, VfSettings(
        mac=info.get("mac")["mac"],
        vlan=vlan["vlan"],
        vlan_qos=vlan["qos"],
        vlan_protocol="802.1ad" if vlan["proto"] == _ETH_P_8021AD else "802.1Q",
        spoof_check=_FLAGS.get(info.get("spoofchk")["spoofchk"]),
        trust=_FLAGS.get(info.get("trust")["trust"]),
        min_tx_rate=rate["min_tx_rate"],
        max_tx_rate=rate["max_tx_rate"],
        link_state=link_state,
    )


def _groups(settings: VfSettings) -> Iterator[tuple[str, VfSettings]]:
    """Yield each group of settings that the kernel sets together, with a description."""
    if (vlan := settings.vlan) is not None:
        qos, protocol = settings.vlan_qos or 0, settings.vlan_protocol or "802.1Q"
        yield f"VLAN {vlan} (QoS {qos}, {protocol})", VfSettings(vlan=vlan, vlan_qos=qos, vlan_protocol=protocol)
    if (on := settings.spoof_check) is not None:
        yield f"spoof checking {'on' if on else 'off'}", VfSettings(spoof_check=on)
    if (on := settings.trust) is not None:
        yield f"trust {'on' if on else 'off'}", VfSettings(trust=on)
    if settings.min_tx_rate is not None or settings.max_tx_rate is not None:
        low, high = settings.min_tx_rate or 0, settings.max_tx_rate or 0
        yield f"the TX rates (minimum {low}, maximum {high} Mbit/s)", VfSettings(min_tx_rate=low, max_tx_rate=high)
    if settings.link_state is not None:
        yield f"link state {settings.link_state}", VfSettings(link_state=settings.link_state)
    if settings.mac is not None:
        yield f"MAC {settings.mac.lower()}", VfSettings(mac=settings.mac.lower())
    if settings.node_guid is not None:
        yield f"node GUID {settings.node_guid}", VfSettings(node_guid=settings.node_guid)
    if settings.port_guid is not None:
        yield f"port GUID {settings.port_guid}", VfSettings(port_guid=settings.port_guid)


def _encode(index: int, settings: VfSettings) -> Iterator[tuple[str, Any]]:
    """Yield the name and value of the netlink attribute for each setting that is not None."""
    vf = {"vf": index}
    if settings.vlan is not None:
        vlan = vf | {"vlan": settings.vlan, "qos": settings.vlan_qos or 0}
        if settings.vlan_protocol == "802.1ad":
            yield "IFLA_VF_VLAN_LIST", nested(IFLA_VF_VLAN_INFO=vlan | {"proto": _ETH_P_8021AD})
        else:
            yield "IFLA_VF_VLAN", vlan
    if settings.spoof_check is not None:
        yield "IFLA_VF_SPOOFCHK", vf | {"spoofchk": settings.spoof_check}
    if settings.trust is not None:
        yield "IFLA_VF_TRUST", vf | {"trust": settings.trust}
    if settings.min_tx_rate is not None or settings.max_tx_rate is not None:
        yield "IFLA_VF_RATE", vf | {"min_tx_rate": settings.min_tx_rate or 0, "max_tx_rate": settings.max_tx_rate or 0}
    if settings.link_state is not None:
        yield "IFLA_VF_LINK_STATE", vf | {"link_state": list(_LINK_STATES.values()).index(settings.link_state)}
    if settings.mac is not None:
        yield "IFLA_VF_MAC", vf | {"mac": settings.mac}
    for name, guid in (("IFLA_VF_IB_NODE_GUID", settings.node_guid), ("IFLA_VF_IB_PORT_GUID", settings.port_guid)):
        if guid is not None:
            yield name, vf | {"guid": int(guid.replace(":", ""), 16)}
