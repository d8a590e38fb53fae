"""Limit the bandwidth of a link in a pod with tc: a token bucket filter for each direction.

tc only queues outgoing packets. So incoming ones are redirected to an *ifb* link, a helper in the pod that sends them
straight back, and are limited as they leave it. The kernel drops a link's queueing disciplines when it changes
namespace, so they are added after the move and need no removal. ``inside`` is a netlink handle in the pod.
"""

import contextlib
import errno
import socket

from dragoman_hookspecs import RateLimit
from dragoman_kit.host import tags
from dragoman_kit.netlink import LinkInfo, Netlink, _rtnl, nested, step, wire

_BURST_SECONDS, _QUEUE_SECONDS = 0.01, 0.05
"""How many seconds of traffic at the full rate make the default burst, and how many the queue holds."""
_MIN_QUEUE_BYTES = 128 * 1024  # Two GSO packets.
_U32 = 0xFFFFFFFF

# rtnetlink.h, pkt_sched.h, pkt_cls.h and tc_mirred.h
_RTM_NEWQDISC, _RTM_NEWTFILTER = 36, 44
_ROOT, _INGRESS, _INGRESS_HANDLE = 0xFFFFFFFF, 0xFFFFFFF1, 0xFFFF0000
_LINKLAYER_ETHERNET, _ACT_STOLEN, _EGRESS_REDIRECT = 1, 4, 1
_ETH_P_ALL = 3


def apply(inside: Netlink, link: LinkInfo, key: str, rates: RateLimit) -> None:
    """Limit a link in the namespace of ``inside``. ``key`` names the limit for ``undo``. Raises ``DeviceError``."""
    with step(f"limit the bandwidth of link {link.name}"):
        mtu = _require(inside, link.name).mtu
        if rates.egress:
            _add_bucket(inside, link.index, rates.egress, rates.egress_burst, mtu)
        if not rates.ingress:
            return

        with contextlib.suppress(FileExistsError):
            inside.add_link(_ifb_name(key), "ifb", mtu=mtu)
        ifb = _require(inside, _ifb_name(key))
        _add_bucket(inside, ifb.index, rates.ingress, rates.ingress_burst, mtu)
        inside.set_link(ifb.index, up=True)
        _add(inside, _RTM_NEWQDISC, index=link.index, parent=_INGRESS, handle=_INGRESS_HANDLE, kind="ingress")
        # ``info`` has the filter's priority, 1, in its upper half and the protocol in its lower half.
        place = {"index": link.index, "parent": _INGRESS_HANDLE, "info": 1 << 16 | socket.htons(_ETH_P_ALL)}
        _add(inside, _RTM_NEWTFILTER, **place, kind="u32", options=_redirect_all(ifb.index))


def undo(inside: Netlink, key: str) -> None:
    """Delete the ifb link of a limit, if it exists. Raises ``OSError``."""
    ifb = inside.link(_ifb_name(key))
    if ifb and ifb.kind == "ifb":
        inside.delete_link(ifb.index)


def capped(rates: RateLimit | None, bits_per_second: int) -> RateLimit:
    """Return limits that stay within a reserved bandwidth. Bursts are limited too, because they pass at any rate."""
    rates = rates or RateLimit()
    max_burst = _default_burst(bits_per_second)
    return RateLimit(
        ingress=min(rates.ingress or bits_per_second, bits_per_second),
        egress=min(rates.egress or bits_per_second, bits_per_second),
        ingress_burst=None if rates.ingress_burst is None else min(rates.ingress_burst, max_burst),
        egress_burst=None if rates.egress_burst is None else min(rates.egress_burst, max_burst),
    )


def _ifb_name(key: str) -> str:
    # A created link's identity is ``tag:TAG``, and running pods have ifb links that are named after the bare tag.
    return f"ifb-{tags.digest(key.removeprefix('tag:'), 8)}"


def _require(netlink: Netlink, name: str) -> LinkInfo:
    if link := netlink.link(name):
        return link
    raise OSError(errno.ENODEV, f"link {name} vanished")


def _add(netlink: Netlink, type_: int, **entry: object) -> None:
    netlink.request(wire.TRAFFIC_CONTROL, type_, entry, _rtnl.NLM_F_CREATE | _rtnl.NLM_F_REPLACE)


def _default_burst(bits_per_second: int) -> int:
    return int(bits_per_second // 8 * _BURST_SECONDS)


def _add_bucket(netlink: Netlink, index: int, bits_per_second: int, burst: int | None, mtu: int) -> None:
    # tbf drops every frame that is larger than its burst.
    size = min(max(burst or _default_burst(bits_per_second), 2 * mtu), _U32)
    _add(
        netlink, _RTM_NEWQDISC, index=index, parent=_ROOT, kind="tbf", options=_token_bucket(bits_per_second // 8, size)
    )


def _token_bucket(rate: int, burst: int) -> wire.Entry:
    """Return the options of tbf for a rate in bytes per second."""
    queue = min(burst + max(int(rate * _QUEUE_SECONDS), _MIN_QUEUE_BYTES), _U32)
    # pyroute2's name for the field ``linklayer`` is ``rate___reserved``. If that is not set, the kernel expects a
    # table of transmission times.
    parameters = {"rate": min(rate, _U32), "rate___reserved": _LINKLAYER_ETHERNET, "limit": queue}
    return nested(TCA_TBF_PARMS=parameters, TCA_TBF_RATE64=rate, TCA_TBF_BURST=burst)


def _redirect_all(index: int) -> wire.Entry:
    """Return the options of a u32 filter that redirects to link ``index``. Its empty mask matches every packet."""
    redirect = nested(TCA_MIRRED_PARMS={"action": _ACT_STOLEN, "eaction": _EGRESS_REDIRECT, "ifindex": index})
    action = nested(TCA_ACT_KIND="mirred", TCA_ACT_OPTIONS=redirect)
    return nested(TCA_U32_SEL={"keys": ["0x0/0x0+0"]}, TCA_U32_ACT=nested(TCA_ACT_PRIO_1=action))
