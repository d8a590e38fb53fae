"""Creates and configures veth pairs of which one end, the *port*, is in a bridge.

The other end goes into a pod, or stays on the node as the gateway of a VLAN. That end has a *tag*, which marks it as
Dragoman's and says what it was created for. A port is found by its name, which is a hash of that tag. The
kernel deletes the two ends together.
"""

import functools
import re
from collections.abc import Iterator
from dataclasses import dataclass
from pathlib import Path

from dragoman_bridge import _kernel, _spoof_check
from dragoman_bridge._kernel import PVID, UNTAGGED, Port, Vlan
from dragoman_kit.host import tags
from dragoman_kit.managers import vlan_ids
from dragoman_kit.netlink import LinkInfo, Netlink, sysctl


@dataclass(frozen=True, slots=True, kw_only=True)
class PortSpec:
    """The wanted configuration of a port."""

    tag: str
    """The tag that marks the link at the other end as Dragoman's. It is no VLAN tag."""
    vlan: int = 0
    """The VLAN of the port's untagged frames. 0 stands for the bridge's default VLAN."""
    trunk: tuple[int | str, ...] = ()
    """The VLANs whose frames keep their 802.1Q header: IDs, or ranges such as "10-20"."""
    keep_default_vlan: bool = False
    """Whether the port stays a member of the bridge's default VLAN although it has a ``vlan``."""
    only_tagged: bool = False
    """Whether a port with a ``trunk`` and no ``vlan`` leaves the default VLAN, and so drops untagged frames."""
    hairpin: bool = False
    isolated: bool = False
    only_macs: tuple[str, ...] = ()
    """The source MACs that the port accepts. Without any, it accepts all."""

    @property
    def name(self) -> str:
        """The port's name."""
        return port_name(self.tag)

    @property
    def has_vlans(self) -> bool:
        """Whether the port needs a bridge that filters VLANs."""
        return bool(self.vlan or self.trunk)

    def vlans(self, default: int) -> frozenset[Vlan]:
        """Return the port's VLANs on a bridge with this default VLAN."""
        native = self.vlan or (0 if self.only_tagged else default)
        also_untagged = default if self.keep_default_vlan else 0
        return _vlans(native, self.trunk, also_untagged)


@functools.lru_cache(maxsize=256)
def _vlans(native: int, trunk: tuple[int | str, ...], also_untagged: int) -> frozenset[Vlan]:
    # Where a VLAN has several roles, the later one wins. VLAN 0 stands for none.
    flags_by_id = {also_untagged: UNTAGGED}
    flags_by_id |= dict.fromkeys(vlan_ids(trunk), 0)  # tagged
    flags_by_id[native] = PVID | UNTAGGED
    return frozenset(Vlan(vlan, flags) for vlan, flags in flags_by_id.items() if vlan)


def port_name(tag: str) -> str:
    """Return the name of the port of the link with this tag."""
    return f"drp{tags.digest(tag, 12)}"


def serves_a_veth(name: str) -> bool:
    """Return whether a port's name shows that it is one end of a veth pair, as opposed to an uplink, for example.

    The patterns are ours and that of the CNI bridge plugin, which may share a bridge.
    """
    return re.fullmatch("drp[0-9a-f]{12}|veth[0-9a-f]{8}", name) is not None


def stable_mac(seed: str, prefix: str = "02") -> str:
    """Return a locally administered MAC that is the same each time a link is recreated."""
    digits = (prefix + tags.digest(f"mac/{seed}", 12))[:12]
    return bytes.fromhex(digits).hex(":")


def add_pair(netlink: Netlink, name: str, tag: str, *, mac: str, mtu: int) -> None:
    """Create the link ``name`` and its port, both down. Raises ``OSError``."""
    # The port gets a very high MAC. A bridge without a fixed MAC takes the lowest of its ports, so a low one could
    # change the node's MAC.
    port = {"ifname": port_name(tag), "address": stable_mac(tag, prefix="feff"), "mtu": mtu}
    netlink.add_link(name, "veth", address=mac, mtu=mtu, peer=port)


def differences(
    netlink: Netlink, spec: PortSpec, port: Port | None, bridge: LinkInfo, default_vlan: int
) -> Iterator[str]:
    """Yield how a port differs from ``spec``. Raises ``OSError``."""
    if port is None or port.bridge != bridge.index:
        yield f"port {spec.name} is not in bridge {bridge.name}"
        return

    if not port.up:
        yield f"port {spec.name} is down"
    for key, present, wanted in (("hairpin", port.hairpin, spec.hairpin), ("isolation", port.isolated, spec.isolated)):
        if present != wanted:
            yield f"{key} is {'on' if present else 'off'} for port {spec.name}"
    if spec.has_vlans and port.vlans != spec.vlans(default_vlan):
        yield f"port {spec.name} has other VLANs than the parameters name"
    if spec.only_macs and not _spoof_check.is_installed(netlink, port.index, spec.only_macs):
        yield f"port {spec.name} has no spoof check"


def connect(
    netlink: Netlink, proc: Path, spec: PortSpec, link: LinkInfo, bridge: LinkInfo, *, least_mtu: int = 0
) -> None:
    """Put a port into the bridge, and configure it before it comes up. Raises ``OSError``.

    Here ``link`` is the port itself, not the other end of its pair. Only the port is raised to ``least_mtu``.
    """
    if link.master != bridge.index:
        # A smaller MTU would lower the bridge's, and so the node's.
        netlink.set_link(link.index, up=False, mtu=max(link.mtu, bridge.mtu, least_mtu))
        sysctl.write_existing(proc, "ipv6", link.name, {"disable_ipv6": "1"})
        netlink.set_link(link.index, master=bridge.index)
    elif link.mtu < least_mtu:
        netlink.set_link(link.index, mtu=least_mtu)

    _kernel.set_port_options(netlink, link.index, hairpin=spec.hairpin, isolated=spec.isolated)
    if spec.has_vlans:
        wanted = spec.vlans(_kernel.filtering(netlink, bridge.index).default_vlan)
        if port := _kernel.ports(netlink).get(spec.name):
            _kernel.set_vlans(netlink, port, wanted)
    if spec.only_macs:
        _spoof_check.install(netlink, link.index, spec.only_macs)

    netlink.set_link(link.index, up=True)
