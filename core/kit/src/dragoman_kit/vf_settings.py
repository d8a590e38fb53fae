"""The settings that a PF enforces on each of its VFs: what ``ip link set PF vf N …`` changes (ip-link(8))."""

from __future__ import annotations

import errno
import time
from collections.abc import Iterator
from dataclasses import asdict, dataclass, replace
from typing import Any, Literal

from dragoman_kit import wire
from dragoman_kit.configure import step
from dragoman_kit.rtnl import Rtnl

VlanProtocol = Literal["802.1Q", "802.1ad"]
LinkState = Literal["auto", "enable", "disable"]

_RTM_GETLINK, _RTM_SETLINK = 18, 19
_WITH_VFS_WITHOUT_STATS = 0x1 | 0x8
_ETH_P_8021AD = 0x88A8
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
        [reply] = netlink.request(_codec(), _RTM_GETLINK, {"ifname": pf, "ext_mask": _WITH_VFS_WITHOUT_STATS})
    listed = wire.decode(_codec(), reply).get_attr("IFLA_VFINFO_LIST")
    for info in listed.get_attrs("IFLA_VF_INFO") if listed else ():
        if info.get_attr("IFLA_VF_VLAN")["vf"] == index:
            return _decode(info)
    return VfSettings()


def write(netlink: Rtnl, pf: str, index: int, wanted: VfSettings, current: VfSettings) -> None:
    """Change what differs from ``current``, the result of ``read``: many drivers reset the VF at every change.

    Most VF drivers read a new ``mac`` only when they are bound. Raises ``DeviceError`` with the first setting that the
    driver rejects and the kernel's message; earlier ones stay applied.
    """
    unchanged = list(_attributes(index, current))
    for change in _attributes(index, current.updated(wanted)):
        if change not in unchanged:
            what, name, value = change
            entry = {"ifname": pf, "IFLA_VFINFO_LIST": {"attrs": [["IFLA_VF_INFO", {"attrs": [[name, value]]}]]}}
            with step(f"set {what} on VF {index} of {pf}"):
                _set_when_ready(netlink, entry)


def _set_when_ready(netlink: Rtnl, entry: wire.Entry) -> None:
    """i40e and ice refuse changes until the VF reset that the previous change caused is over."""
    deadline = time.monotonic() + _RESET_SECONDS
    while True:
        try:
            netlink.request(_codec(), _RTM_SETLINK, entry)
        except OSError as error:
            if error.errno not in (errno.EAGAIN, errno.EBUSY) or time.monotonic() > deadline:
                raise
            time.sleep(0.1)
        else:
            return


def _decode(info: Any) -> VfSettings:
    vlan, rate = info.get_nested("IFLA_VF_VLAN_LIST", "IFLA_VF_VLAN_INFO"), info.get_attr("IFLA_VF_RATE")
    return VfSettings(
        mac=info.get_attr("IFLA_VF_MAC")["mac"],
        vlan=vlan["vlan"],
        vlan_qos=vlan["qos"],
        vlan_protocol="802.1ad" if vlan["proto"] == _ETH_P_8021AD else "802.1Q",
        spoof_check=_FLAGS.get(info.get_attr("IFLA_VF_SPOOFCHK")["spoofchk"]),
        trust=_FLAGS.get(info.get_attr("IFLA_VF_TRUST")["trust"]),
        min_tx_rate=rate["min_tx_rate"],
        max_tx_rate=rate["max_tx_rate"],
        link_state=_LINK_STATES.get(info.get_attr("IFLA_VF_LINK_STATE")["link_state"]),
    )


def _attributes(index: int, settings: VfSettings) -> Iterator[tuple[str, str, wire.Entry]]:
    """Yield a description, the netlink attribute and its value for each group of settings that is set together."""
    vf = {"vf": index}
    if settings.vlan is not None:
        vlan = vf | {"vlan": settings.vlan, "qos": settings.vlan_qos or 0}
        what = f"VLAN {vlan['vlan']} (QoS {vlan['qos']}, {settings.vlan_protocol or '802.1Q'})"
        if settings.vlan_protocol == "802.1ad":
            yield what, "IFLA_VF_VLAN_LIST", {"attrs": [["IFLA_VF_VLAN_INFO", vlan | {"proto": _ETH_P_8021AD}]]}
        else:
            yield what, "IFLA_VF_VLAN", vlan
    if (on := settings.spoof_check) is not None:
        yield f"spoof checking {'on' if on else 'off'}", "IFLA_VF_SPOOFCHK", vf | {"spoofchk": int(on)}
    if (on := settings.trust) is not None:
        yield f"trust {'on' if on else 'off'}", "IFLA_VF_TRUST", vf | {"trust": int(on)}
    if settings.min_tx_rate is not None or settings.max_tx_rate is not None:
        low, high = settings.min_tx_rate or 0, settings.max_tx_rate or 0
        what = f"the TX rates (minimum {low}, maximum {high} Mbit/s)"
        yield what, "IFLA_VF_RATE", vf | {"min_tx_rate": low, "max_tx_rate": high}
    for number, state in _LINK_STATES.items():
        if state == settings.link_state:
            yield f"link state {state}", "IFLA_VF_LINK_STATE", vf | {"link_state": number}
    if settings.mac is not None:
        yield f"MAC {settings.mac.lower()}", "IFLA_VF_MAC", vf | {"mac": settings.mac.lower()}


def _codec() -> wire.MessageClass:
    from pyroute2.netlink.rtnl.ifinfmsg import ifinfmsg  # noqa: PLC0415 - a node without VFs does not pay for it

    return ifinfmsg
