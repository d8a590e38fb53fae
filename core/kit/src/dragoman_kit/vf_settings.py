"""The settings that a PF enforces on each of its VFs: what ``ip link set PF vf N …`` changes (ip-link(8)).

pyroute2's codec omits the padding of ``ifla_vf_vlan_info``, which 802.1ad needs, so the structures are packed here.
"""

from __future__ import annotations

import errno
import struct
import time
from collections.abc import Iterator, Mapping
from dataclasses import asdict, dataclass, replace
from typing import Literal

from dragoman_kit import layouts, nlattr, wire
from dragoman_kit.configure import step
from dragoman_kit.rtnl import Rtnl

VlanProtocol = Literal["802.1Q", "802.1ad"]
LinkState = Literal["auto", "enable", "disable"]

_RTM_GETLINK, _RTM_SETLINK = 18, 19
_WITH_VFS_WITHOUT_STATS = 0x1 | 0x8
_ATTRIBUTES_OFFSET = 32
# if_link.h. Every value starts with the number of its VF.
_VFINFO_LIST, _ITEM = 22, 1
_MAC, _VLAN, _SPOOF_CHECK, _LINK_STATE, _RATE, _TRUST, _VLAN_LIST = 1, 2, 4, 5, 6, 9, 12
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

    def updated(self, changes: VfSettings) -> VfSettings:
        """Return these settings with every value of ``changes`` that is not None."""
        return replace(self, **{name: value for name, value in asdict(changes).items() if value is not None})


def read(netlink: Rtnl, pf: str, index: int) -> VfSettings:
    """Read the settings of one VF of the link ``pf``; all None if the driver reports none. Raises ``DeviceError``."""
    with step(f"read the settings of VF {index} of {pf}"):
        [reply] = netlink.request(layouts.LINK, _RTM_GETLINK, {"ifname": pf, "ext_mask": _WITH_VFS_WITHOUT_STATS})
    for _, item in nlattr.split(dict(nlattr.split(reply, _ATTRIBUTES_OFFSET)).get(_VFINFO_LIST, b"")):
        info = dict(nlattr.split(item))
        if _numbers(info[_VLAN])[0] == index:
            return _decode(info)
    return VfSettings()


def write(netlink: Rtnl, pf: str, index: int, wanted: VfSettings, current: VfSettings) -> None:
    """Change what differs from ``current``, the result of ``read``: many drivers reset the VF at every change.

    Most VF drivers read a new ``mac`` only when they are bound. Raises ``DeviceError`` with the first setting that the
    driver rejects and the kernel's message; earlier ones stay applied.
    """
    unchanged = {attribute for _, attribute in _encode(index, current)}
    for what, attribute in _encode(index, current.updated(wanted)):
        if attribute not in unchanged:
            with step(f"set {what} on VF {index} of {pf}"):
                _set_when_ready(netlink, {"ifname": pf, "vfinfo_list": nlattr.pack(_ITEM, attribute)})


def _set_when_ready(netlink: Rtnl, entry: wire.Entry) -> None:
    """i40e and ice refuse changes until the VF reset that the previous change caused is over."""
    deadline = time.monotonic() + _RESET_SECONDS
    while True:
        try:
            netlink.request(layouts.LINK, _RTM_SETLINK, entry)
        except OSError as error:
            if error.errno not in (errno.EAGAIN, errno.EBUSY) or time.monotonic() > deadline:
                raise
            time.sleep(0.1)
        else:
            return


def _decode(info: Mapping[int, bytes]) -> VfSettings:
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
        link_state=_LINK_STATES.get(_numbers(info[_LINK_STATE])[1]),
    )


def _encode(index: int, settings: VfSettings) -> Iterator[tuple[str, bytes]]:
    """Yield a description and the netlink attribute for each group of settings that is set together."""
    if settings.vlan is not None:
        vlan = (index, settings.vlan, settings.vlan_qos or 0)
        what = f"VLAN {settings.vlan} (QoS {settings.vlan_qos or 0}, {settings.vlan_protocol or '802.1Q'})"
        if settings.vlan_protocol == "802.1ad":
            yield what, nlattr.pack(_VLAN_LIST, nlattr.pack(_ITEM, _VLAN_INFO.pack(*vlan, _ETH_P_8021AD)))
        else:
            yield what, _attribute(_VLAN, *vlan)
    for name, type_, on in (("spoof checking", _SPOOF_CHECK, settings.spoof_check), ("trust", _TRUST, settings.trust)):
        if on is not None:
            yield f"{name} {'on' if on else 'off'}", _attribute(type_, index, on)
    if settings.min_tx_rate is not None or settings.max_tx_rate is not None:
        low, high = settings.min_tx_rate or 0, settings.max_tx_rate or 0
        yield f"the TX rates (minimum {low}, maximum {high} Mbit/s)", _attribute(_RATE, index, low, high)
    for number, state in _LINK_STATES.items():
        if state == settings.link_state:
            yield f"link state {state}", _attribute(_LINK_STATE, index, number)
    if settings.mac is not None:
        mac = bytes.fromhex(settings.mac.replace(":", ""))
        yield f"MAC {mac.hex(':')}", nlattr.pack(_MAC, struct.pack("=I32s", index, mac))


def _attribute(type_: int, *numbers: int) -> bytes:
    return nlattr.pack(type_, struct.pack(f"={len(numbers)}I", *numbers))


def _numbers(value: bytes) -> tuple[int, ...]:
    return struct.unpack(f"={len(value) // 4}I", value)
