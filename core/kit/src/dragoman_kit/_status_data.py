"""Decodes what the agent writes to ``status.devices[].data`` of a claim, for all who read it from outside."""

import re
from typing import Any, ClassVar

import msgspec

from dragoman_hookspecs import AddressRole, JsonObject, values

_VLAN_LINK = re.compile(r"(.+)\.([1-9][0-9]{0,3})")
"""The usual name of a VLAN link, such as ``bond0.100``."""


class _Part(msgspec.Struct, frozen=True, rename="camel"):
    """The base of all parts of the data. Unknown keys are ignored.

    Parts have defaults, because the agent cuts parts of an entry that is too large.
    """


class _Attribute(_Part, frozen=True):
    string: str = ""
    number: int = msgspec.field(default=0, name="int")
    flag: bool | None = msgspec.field(default=None, name="bool")


class _Advertised(_Part, frozen=True):
    attributes: dict[str, _Attribute] = msgspec.field(default_factory=dict)


class _Companion(_Part, frozen=True):
    kind: str


class _Target(_Part, frozen=True):
    link: str | None = None
    companions: tuple[_Companion, ...] = ()
    redundant_ports: tuple[str, ...] = ()


class _Addresses(_Part, frozen=True):
    addresses: tuple[str, ...] = ()
    gateways: tuple[str, ...] = ()
    routes: Any = None
    remote_subnets: tuple[str, ...] | None = msgspec.field(default=None, name="remote_subnets")
    mac: str | None = None
    needs_link: bool = msgspec.field(default=False, name="needs_link")
    state: JsonObject = msgspec.field(default_factory=dict)
    role: str | None = None


class _Attached(_Part, frozen=True):
    ips: tuple[str, ...] = ()
    autoconfigured: tuple[str, ...] | None = None
    mtu: int | None = None


class _LinkPlugin(_Part, frozen=True):
    type: str


class HolderReport(_Part, frozen=True):
    """What a standby has learnt by asking the holder of its addresses on the wire."""

    nonce: str
    """That of the reservation. The report is void once that has another."""
    answers: bool
    """False if the holder has been silent for ``failoverSeconds``, while the witness answered."""


class _Attachment(_Part, frozen=True):
    pod_name: str = ""
    pod_uid: str = msgspec.field(default="", name="podUID")
    attached: _Attached | None = None
    link_plugins: tuple[_LinkPlugin, ...] = ()
    lacks_carrier: bool = False
    holder: HolderReport | None = None


class _Warning(_Part, frozen=True):
    reason: str
    message: str
    advice: str = ""


class _PodNetwork(_Part, frozen=True):
    name: str = ""


class StatusData(_Part, frozen=True, kw_only=True):
    """What an agent of any release reports about a prepared device."""

    VERSION: ClassVar[str] = "status.dragoman.dev/v1"

    manager: str = ""
    pool: str | None = None
    pod_network: _PodNetwork | None = None
    """Has the ``name`` of the device's Network. Agents up to 0.1.9 do not write it, so ask ``ReportedDevice``."""
    config: JsonObject | None = None
    """The parameters in effect."""
    consumed_capacity: JsonObject | None = None
    """Its share of a shared device, by the capacity's name."""
    device: JsonObject | None = None
    """The manager's state."""
    host_link: str | None = None
    depends_on: tuple[str, ...] = ()
    advertised: _Advertised = msgspec.field(default_factory=_Advertised)
    addresses: _Addresses | None = None
    """The address provider's answer. ``needs_link`` means that it answers only once the link exists."""
    target: _Target | None = _Target()
    """What goes into the pod. None for a device with nothing to attach."""
    attachment: _Attachment | None = None
    """Has ``pod_name`` and ``pod_uid`` while a pod has the device."""
    unrepaired_link_plugins: tuple[str, ...] | None = None
    """The link plugins whose work has changed in the pod (*drift*) and is not repaired, if there are any."""
    warnings: tuple[_Warning, ...] = ()
    """What the manager finds wrong now, each with ``reason``, ``message`` and ``advice``."""
    joined_requests: tuple[str, ...] = ()
    """The claim's other requests that share this link, and have no entry of their own."""
    truncated: tuple[str, ...] = ()
    """The keys that the agent cut because the entry was too large."""

    @classmethod
    def decode(cls, data: object) -> StatusData | None:
        """Decode an entry's data. Return None if it has another format or is malformed: nothing has validated it."""
        if not isinstance(data, dict) or data.get("apiVersion") != cls.VERSION:
            return None
        try:
            return msgspec.convert(data, cls)
        except msgspec.ValidationError:
            return None

    @property
    def is_link(self) -> bool:
        """Whether a link moves into the pod. Other devices, such as an RX queue, act on a link that is there."""
        return self.target is not None and self.target.link is not None

    @property
    def role(self) -> AddressRole | None:
        """The role of its link, if its addresses can move between running pods."""
        role = self.addresses.role if self.addresses else None
        return AddressRole(role) if role and role in AddressRole else None

    @property
    def is_standby(self) -> bool:
        """Whether its link is muted until it takes its addresses over from another pod."""
        return self.role is AddressRole.STANDBY

    @property
    def is_muted(self) -> bool:
        """Whether its role keeps its link from answering."""
        return self.role in (AddressRole.STANDBY, AddressRole.UNCONFIRMED)

    @property
    def lacks_carrier(self) -> bool:
        """Whether its link in the pod is dead. The agent reports that only for a link that has a role."""
        return self.attachment is not None and self.attachment.lacks_carrier

    @property
    def is_rate_limited(self) -> bool:
        """Whether its link has a ``rateLimit`` or reserved bandwidth."""
        capacities = {name.rpartition("/")[2] for name in self.consumed_capacity or ()}
        return "bandwidth" in capacities or bool(self.config and self.config.get("rateLimit"))

    @property
    def holder_report(self) -> HolderReport | None:
        """A standby's report on the holder. None if the standby does not know whether that answers."""
        return self.attachment.holder if self.attachment else None

    @property
    def link_plugins(self) -> list[str]:
        """The types of the link plugins that act on the device in its pod."""
        return [plugin.type for plugin in self.attachment.link_plugins] if self.attachment else []

    @property
    def autoconfigured(self) -> tuple[str, ...] | None:
        """Its addresses from router advertisements. None for an attachment that a release before 0.1.3 stored."""
        if self.attachment and self.attachment.attached:
            return self.attachment.attached.autoconfigured
        return ()

    @property
    def mtu(self) -> int | None:
        """The MTU of its link in the pod. None without such a link, and if an agent up to 0.1.7 has attached it."""
        return self.attachment.attached.mtu if self.attachment and self.attachment.attached else None

    @property
    def parent(self) -> str:
        """The parent link or PF that it is published with, or ""."""
        return self.attribute("parentIfName") or self.attribute("pfName")

    @property
    def uplink(self) -> str:
        """The node's link that its traffic takes, or ""."""
        return self.parent or next(iter(self.depends_on), "") or self.host_link or ""

    @property
    def is_local(self) -> bool:
        """Whether its traffic stays on the node, as on a bridge without an uplink."""
        return self.advertised.attributes.get("hasUplink", _Attribute()).flag is False

    def attribute(self, name: str) -> str:
        """Return a string attribute as it was published when the device was prepared, or ""."""
        return self.advertised.attributes.get(name, _Attribute()).string

    def vlan(self, parameters: JsonObject) -> int:
        """Return the VLAN that the parameters choose, or else the device's own, or 0."""
        chosen = values.INTEGER.normalise(parameters.get("vlan"))
        if chosen and isinstance(chosen, int):
            return chosen
        return self.advertised.attributes.get("vlan", _Attribute()).number

    def wire(self, parameters: JsonObject) -> tuple[str, int]:
        """Return its uplink and VLAN. The parent ``bond0.100`` counts as VLAN 100 of ``bond0``."""
        vlan = self.vlan(parameters)
        may_be_on_vlan_link = not vlan and self.manager in ("macvlan", "ipvlan")
        named = _VLAN_LINK.fullmatch(self.uplink) if may_be_on_vlan_link else None
        if named:
            return named[1], int(named[2])
        return self.uplink, vlan

    def has_member(self, request: str) -> bool:
        """Return whether it is a bond of the devices of this request or subrequest."""
        members = self.target.redundant_ports if self.target else ()
        return request in members or request.partition("/")[0] in members
