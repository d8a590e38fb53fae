"""The settings that a PF enforces on each of its VFs: what ``ip link set PF vf N …`` changes (ip-link(8)).

pyroute2's codec omits the padding of ``ifla_vf_vlan_info``, which 802.1ad needs, so the structures are packed here.
"""

from __future__ import annotations

import errno
import struct
import time
from collections.abc import Callable, Iterator, Mapping
from dataclasses import asdict, dataclass, replace
from functools import partial
from typing import Literal, TypeVar

from dragoman_kit import layouts, nlattr, wire
from dragoman_kit.configure import step
from dragoman_kit.rtnl import Rtnl

VlanProtocol = Literal["802.1Q", "802.1ad"]
LinkState = Literal["auto", "enable", "disable"]
_T = TypeVar("_T")

NO_MAC = "00:00:00:00:00:00"
NO_GUID = "00:00:00:00:00:00:00:00"

_RTM_GETLINK, _RTM_SETLINK = 18, 19
_WITH_VFS_WITHOUT_STATS = 0x1 | 0x8
_ATTRIBUTES_OFFSET = 32
# if_link.h. Every value starts with the number of its VF.
_VFINFO_LIST, _ITEM = 22, 1
_MAC, _VLAN, _SPOOF_CHECK, _LINK_STATE, _RATE, _TRUST, _VLAN_LIST = 1, 2, 4, 5, 6, 9, 12
_NODE_GUID, _PORT_GUID = 10, 11
_GUID = struct.Struct("@IQ")
_VLAN_INFO = struct.Struct("=3I2s2x")
_ETH_P_8021AD = b"\x88\xa8"
_LINK_STATES: dict[int, LinkState] = {0: "auto", 1: "enable", 2: "disable"}
_FLAGS = {0: False, 1: True}
"""A driver without the setting reports -1."""
_RESET_SECONDS = 5.0


@dataclass(frozen=True, slots=True, kw_only=True)
class VfSettings:
    """None means "not supported" when read and "leave as it is" when written.

    ``vlan`` 0 is untagged. A ``mac`` of zeros lets the VF choose. Rates are in Mbit/s, and 0 is no limit.
    An InfiniBand VF has only ``link_state`` and the GUIDs, such as ``02:00:00:00:00:00:00:01``.
    """

    mac: str | None = None
    vlan: int | None = None
    vlan_qos: int | None = None
    vlan_protocol: VlanProtocol | None = None
    spoof_check: bool | None = None
    trust: bool | None = None
    min_tx_rate: int | None = None
    max_tx_rate: int | None = None
    link_state: LinkState | None = None
    node_guid: str | None = None
    port_guid: str | None = None

    def updated(self, changes: VfSettings) -> VfSettings:
        """Return these settings with every value of ``changes`` that is not None."""
        return replace(self, **{name: value for name, value in asdict(changes).items() if value is not None})


def read(netlink: Rtnl, pf: str, index: int) -> VfSettings:
    """Read the settings of one VF of the link ``pf``; all None if the driver reports none.

    Waits for a VF that is resetting. Raises ``DeviceError``.
    """
    with step(f"read the settings of VF {index} of {pf}"):
        return when_ready(lambda: of_vf(list_vfs(netlink, pf), index))


def write(netlink: Rtnl, pf: str, index: int, wanted: VfSettings, current: VfSettings) -> None:
    """Change what differs from ``current``, the result of ``read``: many drivers reset the VF at every change.

    Most VF drivers read a new ``mac`` only when they are bound. Raises ``DeviceError`` with the first setting that the
    driver rejects and the kernel's message; earlier ones stay applied.
    """
    for what, change in changes(current, wanted):
        with step(f"set {what} on VF {index} of {pf}"):
            when_ready(partial(set_vf, netlink, pf, index, change))


def list_vfs(netlink: Rtnl, pf: str | int) -> dict[int, VfSettings] | None:
    """Return the settings by VF number, in one request; None if the driver reports none. Raises ``OSError``.

    ``pf`` is a link's name or index. The kernel leaves out a VF that is resetting, without an error.
    """
    [reply] = netlink.request(layouts.LINK, _RTM_GETLINK, _link(pf) | {"ext_mask": _WITH_VFS_WITHOUT_STATS})
    if (listing := dict(nlattr.split(reply, _ATTRIBUTES_OFFSET)).get(_VFINFO_LIST)) is None:
        return None
    infos = (dict(nlattr.split(item)) for _, item in nlattr.split(listing))
    return {_numbers(info[_VLAN])[0]: _decode(info) for info in infos}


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
    """Write the settings that are not None, in one request, whatever the VF has. Raises ``OSError``."""
    entry = _link(pf) | {"vfinfo_list": nlattr.pack(_ITEM, *_encode(index, change))}
    netlink.request(layouts.LINK, _RTM_SETLINK, entry)


def when_ready(request: Callable[[], _T]) -> _T:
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


def _decode(info: Mapping[int, bytes]) -> VfSettings:
    link_state = _LINK_STATES.get(_numbers(info[_LINK_STATE])[1])
    if _NODE_GUID in info:
        # The other attributes hold zeros, and the MAC is the start of the PF's own address.
        node, port = (_GUID.unpack(info[key])[1].to_bytes(8).hex(":") for key in (_NODE_GUID, _PORT_GUID))
        return VfSettings(link_state=link_state, node_guid=node, port_guid=port)
    _, vlan, qos, protocol = _VLAN_INFO.unpack(dict(nlattr.split(info[_VLAN_LIST]))[_ITEM])
    _, low, high = _numbers(info[_RATE])
    return VfSettings(
        mac=info[_MAC][4:10].hex(":"),
        vlan=vlan,
        vlan_qos=qos,
        vlan_protocol="802.1ad" if protocol == _ETH_P_8021AD else "802.1Q",
        spoof_check=_FLAGS.get(_numbers(info[_SPOOF_CHECK])[1]),
        trust=_FLAGS.get(_numbers(info[_TRUST])[1]),
        min_tx_rate=low,
        max_tx_rate=high,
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


def _encode(index: int, settings: VfSettings) -> Iterator[bytes]:
    if settings.vlan is not None:
        vlan = (index, settings.vlan, settings.vlan_qos or 0)
        if settings.vlan_protocol == "802.1ad":
            yield nlattr.pack(_VLAN_LIST, nlattr.pack(_ITEM, _VLAN_INFO.pack(*vlan, _ETH_P_8021AD)))
        else:
            yield _attribute(_VLAN, *vlan)
    for type_, on in ((_SPOOF_CHECK, settings.spoof_check), (_TRUST, settings.trust)):
        if on is not None:
            yield _attribute(type_, index, on)
    if settings.min_tx_rate is not None or settings.max_tx_rate is not None:
        yield _attribute(_RATE, index, settings.min_tx_rate or 0, settings.max_tx_rate or 0)
    yield from (
        _attribute(_LINK_STATE, index, key) for key, state in _LINK_STATES.items() if state == settings.link_state
    )
    if settings.mac is not None:
        yield nlattr.pack(_MAC, struct.pack("=I32s", index, bytes.fromhex(settings.mac.replace(":", ""))))
    for type_, guid in ((_NODE_GUID, settings.node_guid), (_PORT_GUID, settings.port_guid)):
        if guid is not None:
            yield nlattr.pack(type_, _GUID.pack(index, int(guid.replace(":", ""), 16)))


def _attribute(type_: int, *numbers: int) -> bytes:
    return nlattr.pack(type_, struct.pack(f"={len(numbers)}I", *numbers))


def _numbers(value: bytes) -> tuple[int, ...]:
    return struct.unpack(f"={len(value) // 4}I", value)
