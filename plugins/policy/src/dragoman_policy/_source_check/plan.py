"""Chooses where the source check filters a link's frames, and finds pods whose privileges would defeat it.

The *source check* drops the frames that a pod sends with another MAC or address than its own. Frames are checked inside
the pod, and also on the node if a link there sees all of them.
"""

import re
from collections.abc import Mapping
from dataclasses import dataclass
from typing import Final

import msgspec

from dragoman_hookspecs import Attachment, DeviceError, JsonObject
from dragoman_kit.hardware import set_features
from dragoman_kit.netlink import step
from dragoman_kit.pod import open_link
from dragoman_policy import _bypass

_CAPABILITIES = frozenset({"ALL", "SYS_ADMIN"})
"""The capabilities besides NET_ADMIN that defeat the check. With SYS_ADMIN, BPF can rewrite a frame after it."""
DROP_NET_RAW: Final = "recreate the pod with NET_RAW under securityContext.capabilities.drop"
_NEEDS_CHECKSUM_OFFLOAD = re.compile(r"tx|tx-checksum.*|tso|tcp-segmentation-offload|tx-(tcp.*|udp)-segmentation")
"""The names of ``ethtool -K`` that turn on checksum offload for sending, or that the kernel refuses without it."""


class Plan(msgspec.Struct, frozen=True, kw_only=True, omit_defaults=True, rename="camel"):
    """Where a link is checked. The agent stores this with the attached link."""

    mac: str | None = None
    """The link's MAC on the host."""
    outside: int | None = None
    """The index of the node's link that gets all of the pod's frames: the veth peer, or with ``vlan`` the parent."""
    vlan: int | None = None
    outside_only: bool = False
    """Whether the pod controls its own network namespace, so that nothing in there is believed."""
    no_offload: bool = False
    """Whether the link's checksum offload is turned off, because a raw socket can use it to change a checked frame."""
    routed: list[str] = msgspec.field(default_factory=list)
    """``AttachLink.routed``: the networks whose packets a router forwards to this link."""

    def can_bind_raw_sockets(self, features: Mapping[str, object]) -> bool:
        """Return whether the check holds against ``NET_RAW`` once the link's checksum offload is off.

        That needs a veth link, whose peer sees the frames of every kind of socket. Neither the pod nor the parameter
        ``ethtool.features`` may be able to turn the offload on again.
        """
        is_veth = bool(self.outside) and not self.vlan
        wants_offload = any(on and _NEEDS_CHECKSUM_OFFLOAD.fullmatch(name) for name, on in features.items())
        return is_veth and not self.outside_only and not wants_offload


@dataclass(frozen=True, slots=True, kw_only=True)
class PodPrivileges:
    """A pod's privileges that matter to the check. Each text is a clause for a message, or "" if the pod lacks it."""

    uid: str
    bypass: str
    """How it can defeat the check wherever that runs, for example as a privileged pod or a virtual machine."""
    net_admin: str
    """How it can remove the rules in its own network namespace."""
    net_raw: str
    """Which container may open raw sockets."""
    has_user_namespace: bool


def read_privileges(body: JsonObject) -> PodPrivileges:
    """Read the privileges from a Pod object."""
    return PodPrivileges(
        uid=body["metadata"].get("uid", ""),
        bypass=_bypass.of_pod(body, _CAPABILITIES),
        net_admin=_bypass.of_pod(body),
        net_raw=_bypass.raw_sockets(body),
        has_user_namespace=(body.get("spec") or {}).get("hostUsers") is False,
    )


def plan_of(link: Attachment, privileges: PodPrivileges) -> Plan:
    """Choose where to check a link that is about to be attached. Raises ``DeviceError``."""
    with step(f"read link {link.interface}"), open_link(link) as (_, info):
        if info is None:
            return Plan()  # its manager creates it in the pod
    is_ethernet = (info.mac or "").count(":") == 5  # a MAC of six bytes
    if not is_ethernet:
        raise DeviceError(f"link {link.interface} is not Ethernet, so its frames cannot be checked; use another class")

    outside = info.lower if info.kind == "veth" or info.vlan_id else None  # ``lower`` is the peer or the parent
    # A pod with NET_ADMIN can remove the rules inside it, so only a check on the node can bind it. That needs a user
    # namespace, or the capability also holds for the node's links. It also needs a veth link, because the pod can make
    # a VLAN link skip its tag.
    is_confined = bool(outside) and info.kind == "veth" and privileges.has_user_namespace
    # A check on the node alone reads nothing in the pod, so it could not learn an address from DHCP.
    outside_only = bool(privileges.net_admin) and is_confined and not link.record.allocation.parameters.dhcp
    plan = Plan(mac=info.mac, outside=outside, vlan=info.vlan_id, outside_only=outside_only)

    ethtool = link.record.allocation.parameters.ethtool
    features = ethtool.features if ethtool else {}
    if has_unbound_raw_sockets(link, plan, privileges) and plan.can_bind_raw_sockets(features):
        return msgspec.structs.replace(plan, no_offload=True)
    return plan


def has_unbound_raw_sockets(link: Attachment, plan: Plan, privileges: PodPrivileges) -> bool:
    """Return whether a pod can evade the check with ``NET_RAW``, and the parameters do not say what to do then."""
    return bool(privileges.net_raw) and link.parameters.net_raw is None and not plan.no_offload


def turn_offload_off(link: Attachment) -> None:
    """Turn a link's checksum offload off, wherever the link is. Raises ``DeviceError``."""
    with step(f"find link {link.interface}"), open_link(link) as (netlink, info):
        if info:
            set_features(netlink, info.name, {"tx": False})


def obstacle(link: Attachment, plan: Plan, privileges: PodPrivileges) -> str:
    """Return why the check cannot be enforced on the pod, or refuses it. Returns "" if the pod may run."""
    advice = "recreate the pod without that, or use another class"
    if privileges.bypass:
        return f"the source check cannot be enforced: {privileges.bypass}; {advice}"
    if privileges.net_admin and not plan.outside_only:
        on_bridge = "a bridge port without dhcp also accepts it with hostUsers: false"
        return f"the source check cannot be enforced: {privileges.net_admin}; {advice}; {on_bridge}"
    if link.parameters.net_raw == "refuse" and privileges.net_raw:
        return f"the source check refuses the pod: {privileges.net_raw}; {DROP_NET_RAW}"
    return ""
