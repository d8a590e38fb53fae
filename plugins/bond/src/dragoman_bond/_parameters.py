"""The parameters of a bond, their checks, and their translation into the kernel's bonding options."""

from collections.abc import Iterator
from dataclasses import dataclass
from typing import Literal, get_args

from dragoman_hookspecs import ConfigWarning, Fault, InvalidConfig, Parameters, Problem, json_key

# The kernel numbers the values of each option in this order.
Mode = Literal["balance-rr", "active-backup", "balance-xor", "broadcast", "802.3ad", "balance-tlb", "balance-alb"]
FailOverMac = Literal["none", "active", "follow"]
HashPolicy = Literal["layer2", "layer3+4", "layer2+3", "encap2+3", "encap3+4", "vlan+srcmac"]
LacpRate = Literal["slow", "fast"]

NOT_IN_FORCE = "BondParameterNotInForce"
"""The reason of a warning about a parameter that the kernel does not follow."""

_MAX_MILLISECONDS = 2**31 - 1
_MODES_OF: dict[str, tuple[Mode, ...]] = {
    "fail_over_mac": ("active-backup",),
    "xmit_hash_policy": ("balance-xor", "802.3ad", "balance-tlb", "balance-alb"),
    "lacp_rate": ("802.3ad",),
    "tlb_dynamic_lb": ("balance-tlb", "balance-alb"),
}
"""The parameters that apply only in some bonding modes, with those modes."""


@dataclass(frozen=True, slots=True, kw_only=True)
class BondParameters:
    """The parameters beside the common ones."""

    members: tuple[str, ...] = ()
    """The other requests of the claim whose links join the bond."""
    bond_mode: Mode = "active-backup"
    """The kernel's bonding mode."""
    fail_over_mac: FailOverMac | None = None
    """`active` (the default): the bond takes the active member's MAC. `none`, `follow`: members take the bond's."""
    miimon: int = 100
    """Milliseconds between checks of the members' carrier; 0 turns failover off."""
    up_delay: int = 0
    """Milliseconds for which a member must have carrier again before it is used."""
    down_delay: int = 0
    """Milliseconds for which a member must lack carrier before it is given up."""
    xmit_hash_policy: HashPolicy | None = None
    """The headers that choose a packet's member."""
    lacp_rate: LacpRate | None = None
    """Whether the switch is asked for an LACP frame every 30 seconds or every second."""
    tlb_dynamic_lb: bool | None = None
    """Move flows between members by their load."""
    all_members_active: bool = False
    """Deliver the frames that arrive on inactive members, too."""

    def __post_init__(self) -> None:
        if faults := tuple(self._faults()):
            raise InvalidConfig(faults)

    @property
    def sets_macs(self) -> bool:
        """Whether the bond changes the MACs of its members."""
        return self.bond_mode != "active-backup" or self.fail_over_mac not in (None, "active")

    def kernel_options(self) -> dict[str, int]:
        """Return the options of ``Netlink.add_link``."""
        options = {
            "mode": kernel_number(Mode, self.bond_mode),
            "fail_over_mac": kernel_number(FailOverMac, self.fail_over_mac if self.sets_macs else "active"),
            "miimon": self.miimon,
            "updelay": self.up_delay or None,
            "downdelay": self.down_delay or None,
            "xmit_hash_policy": kernel_number(HashPolicy, self.xmit_hash_policy),
            "ad_lacp_rate": kernel_number(LacpRate, self.lacp_rate),
            "tlb_dynamic_lb": self.tlb_dynamic_lb,
            "all_slaves_active": self.all_members_active,
        }
        return {f"bond_{name}": int(value) for name, value in options.items() if value is not None}

    def _faults(self) -> Iterator[Fault]:
        for index, name in enumerate(self.members):
            if name in self.members[:index]:
                yield Fault(f"members[{index}]", f"{name} is listed twice")
        for name in ("miimon", "up_delay", "down_delay"):
            value = getattr(self, name)
            if not 0 <= value <= _MAX_MILLISECONDS:
                yield Fault(json_key(name), f"must be 0–{_MAX_MILLISECONDS} milliseconds, not {value}")
            elif value and not self.miimon:
                yield Fault(json_key(name), "needs a miimon other than 0")


def own(common: Parameters) -> BondParameters:
    """Return the bond's parameters among a device's."""
    return common.own or BondParameters()


def check(common: Parameters) -> Iterator[Fault]:
    """Yield the parameters that the kernel would ignore or refuse in this mode."""
    bond = own(common)
    for name, modes in _MODES_OF.items():
        if getattr(bond, name) is not None and bond.bond_mode not in modes:
            yield Fault(json_key(name), f"applies only to bondMode {' or '.join(modes)}, not {bond.bond_mode}")
    if common.mac and not bond.sets_macs:
        yield Fault("mac", "the bond takes the MAC of its active member; remove mac, or set failOverMac: none")


def ineffective(bond: BondParameters) -> dict[str, Problem]:
    """Return a problem for each parameter that the kernel accepts but does not follow, by the parameter's key."""
    problems = {}
    for key, delay in (("upDelay", bond.up_delay), ("downDelay", bond.down_delay)):
        if delay and delay % bond.miimon:
            lower = delay - delay % bond.miimon
            problems[key] = Problem(
                reason=NOT_IN_FORCE,
                message=f"the kernel rounds {key} {delay} down to {lower}, a multiple of miimon {bond.miimon}",
                advice=f"set it to {lower} or {lower + bond.miimon}",
            )

    if bond.bond_mode == "balance-alb" and bond.xmit_hash_policy and bond.tlb_dynamic_lb is not False:
        problems["xmitHashPolicy"] = Problem(
            reason=NOT_IN_FORCE,
            message="balance-alb ignores xmitHashPolicy while it moves flows by load",
            advice="remove it, or turn tlbDynamicLb off",
        )
    return problems


def check_with_warnings(common: Parameters) -> Iterator[Fault]:
    """Yield the errors, and what the pod would be warned of."""
    yield from check(common)
    for key, problem in ineffective(own(common)).items():
        yield ConfigWarning(key, f"{problem.message}; {problem.advice}")


def kernel_number(choices: object, value: str | None) -> int | None:
    """Return the kernel's number for ``value``, which is its position in the ``Literal`` type ``choices``."""
    return None if value is None else get_args(choices).index(value)
