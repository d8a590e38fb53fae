"""Connects each bond in a pod's claim to its members, which are earlier entries of the pod's Multus annotation.

Each entry, or *attachment*, names a network and has one request in the claim. A network is a bond if its definition
lists interface names in ``link.members``. The bond's parameter ``members`` gets the requests of those interfaces.
This module also checks that the members can be bonded, and asks the scheduler for VFs of different PFs.
"""

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass
from typing import ClassVar, Final, NamedTuple

from dragoman_hookspecs import ConfigWarning, Fault, JsonObject
from dragoman_multus._definition.bonds import sets_macs
from dragoman_multus._definition.network import Network, NetworkName
from dragoman_multus._json.go_json import Fields, Findings, shown
from dragoman_multus._pod.annotation import Attachment

_APART, _ANYWHERE = "other-pf", "any-pf"
"""The names of a request's two choices: a VF on another PF than the other members', or any VF."""
_KEEP_MACS: Final = 'the mode "active-backup" with "failOverMac": 1'
"""The bond settings under which members keep their own MACs, for messages."""


@dataclass(frozen=True, slots=True)
class _NotRedundant(Fault):
    """A note that a bond's members share a parent. ``reason`` is that of its event."""

    reason: ClassVar[str] = "BondNotRedundant"


class _Member(NamedTuple):
    request: str
    interface: str
    network: Network


def connect(
    devices: JsonObject, attachments: Sequence[Attachment], networks: Mapping[NetworkName, Network], findings: Findings
) -> None:
    """Give each bond its members, by changing ``devices`` in place.

    ``devices`` is the claim's ``spec.devices``. Its requests and configs begin with those of the attachments, in order.
    """
    # The earlier entries that no bond has taken yet, by interface name.
    free: dict[str, _Member] = {}
    requests = {body["name"]: body for body in devices["requests"]}
    for index, (attachment, request_name) in enumerate(zip(attachments, requests, strict=False)):
        network = networks[attachment.network]
        if not network.link.members:
            free[attachment.interface] = _Member(request_name, attachment.interface, network)
            continue

        entry = Fields({}, findings, f"networks[{index}]")  # only records errors under this entry's path
        if missing := [name for name in network.link.members if name not in free]:
            message = f"{network.name} bonds the interface {shown(missing[0])}, which must be an earlier entry"
            entry.error("", f"{message} and in no other bond; entries without interface are net1, net2 and so on")
            continue

        members = [free.pop(name) for name in network.link.members]
        config = devices["config"][index]["opaque"]
        config["parameters"]["members"] = [member.request for member in members]

        for member in members:
            if reason := _why_unfit(network, member):
                entry.error("", reason)
        findings.notes += (_NotRedundant(entry.path(""), note) for note in _shared_parents(members))
        findings.notes += (ConfigWarning(entry.path(""), note) for note in _lowered_mtus(network, members))

        vfs = [requests[member.request] for member in members if _is_any_vf(member.network)]
        if len(vfs) > 1:
            devices.setdefault("constraints", []).append(_prefer_other_pfs(vfs, config["driver"]))


def _prefer_other_pfs(requests: Sequence[JsonObject], driver: str) -> JsonObject:
    """Give each request two choices of its class, and return the constraint on the first ones.

    The first choice puts the VFs on different PFs, and the second takes any VF. The second is needed because a node may
    have only one PF with free VFs of the resource, and under Multus the pod would run there.
    """
    for request in requests:
        exactly = request.pop("exactly")
        request["firstAvailable"] = [{"name": name, **exactly} for name in (_APART, _ANYWHERE)]
    return {"requests": [f"{vf['name']}/{_APART}" for vf in requests], "distinctAttribute": f"{driver}/pfPciBusID"}


def _is_any_vf(network: Network) -> bool:
    """Return whether the scheduler chooses the network's VF. Every other network names its parent or device."""
    return network.link.plugin in ("sriov", "ib-sriov") and bool(network.link.resource_name)


def _why_unfit(bond: Network, member: _Member) -> str:
    """Return why a member cannot be in the bond, or "".

    The node checks this too, but a pod should learn of it before it is scheduled, and in the words of CNI.
    """
    plugin, parameters = member.network.link.plugin, member.network.parameters
    subject = f"{member.interface} ({member.network.name}) cannot be in the bond {bond.name}"
    if plugin == "ipvlan":
        return f"{subject}: ipvlan receives only for addresses of its own; use macvlan"
    if parameters.get("driver") == "vfio-pci":
        return f"{subject}: under vfio it has no link; remove vfioPciMode"
    if sets_macs(bond) and plugin == "ib-sriov":
        return f"{subject}, which would change its InfiniBand address; use {_KEEP_MACS}"
    is_trusted = parameters.get("trust") or parameters.get("spoofCheck") is False
    if sets_macs(bond) and plugin == "sriov" and not is_trusted:
        return f'{subject}, which changes the MAC of a VF without trust; set "trust": "on", or use {_KEEP_MACS}'
    return ""


def _lowered_mtus(bond: Network, members: Sequence[_Member]) -> Iterator[str]:
    limit = bond.parameters["mtu"]
    for member in members:
        if (mtu := member.network.parameters.get("mtu", 0)) > limit:
            yield f"{bond.name} lowers the mtu {mtu} of {member.interface} to {limit}; give both definitions one mtu"


def _shared_parents(members: Sequence[_Member]) -> Iterator[str]:
    users: dict[str, list[str]] = {}
    for member in members:
        if member.network.link.plugin in ("macvlan", "vlan", "bridge"):
            users.setdefault(member.network.link.parent or "the default route's link", []).append(member.interface)
    for parent, names in users.items():
        if len(names) > 1:
            yield f"{' and '.join(names)} share {parent}, so they fail together; give them different parents"
