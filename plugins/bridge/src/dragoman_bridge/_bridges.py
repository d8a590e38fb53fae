"""Connects ports to bridges, and creates and deletes what they share: a bridge, its gateways and their addresses.

A *port* is the host's end of a pod's veth pair. A *gateway* is the link that has the node's address in the pods'
network: the bridge itself, or for a VLAN a further veth pair. No use is counted or stored. The ports stay on the host,
so the kernel always shows what is in use.

An *exemption* is a set of nftables rules that keeps the node from masquerading the packets that cross one of our
bridges. A *tag* marks a link as ours, and says what it was created for.
*Our* bridges are those that this manager created. All others are *the node's*, and are never deleted.
"""

import enum
import functools
import threading
from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, field
from pathlib import Path
from typing import NamedTuple

from dragoman_bridge import _cluster_bridge, _gateways, _kernel, _ports, _uplinks
from dragoman_bridge._cluster_bridge import ClusterBridge
from dragoman_bridge._kernel import PROMISCUOUS, Filtering, Port
from dragoman_bridge._node_bridges import NodeBridges
from dragoman_bridge._ports import PortSpec
from dragoman_hookspecs import DeviceError, rules
from dragoman_kit.host import bring_up_facing_pods, created_links, host_links, identity, tags
from dragoman_kit.host.nat_exemptions import Exemption, NatExemptions, between_ports, through_gateway_port
from dragoman_kit.netlink import LinkInfo, Netlink, step

_VETH_MAX_MTU = 65535


class Stage(enum.Enum):
    """Where the pod's end of a veth pair is."""

    ON_HOST = enum.auto()
    ATTACHING = enum.auto()
    IN_POD = enum.auto()


@dataclass(frozen=True, slots=True, kw_only=True)
class Connection:
    """What one allocation needs on the host."""

    bridge: str
    create: bool
    """Whether the settings allow creating the bridge."""
    port: PortSpec
    promiscuous: bool = False
    gateways: tuple[str, ...] = ()
    """The addresses that the node gets in the pod's network."""
    taken_gateways: Mapping[str, str] = field(default_factory=dict)
    """Those of ``gateways`` that are left off, each with the MAC that has answered for it."""
    stage: Stage = Stage.ON_HOST

    @property
    def own_gateways(self) -> list[str]:
        """The gateway addresses that the node is to have."""
        return [address for address in self.gateways if address not in self.taken_gateways]

    @property
    def gateway_link(self) -> str:
        """The name of the link that has the gateway addresses."""
        return tags.fitting_name(self.bridge, f".{self.gateway_vlan}") if self.gateway_vlan else self.bridge

    @property
    def gateway_vlan(self) -> int:
        """The VLAN whose own link has the gateway addresses, or 0 if the bridge has them."""
        return self.port.vlan if self.gateways else 0


class _CreatedLink(NamedTuple):
    """A bridge or a gateway link that this manager created."""

    bridge: str
    vlan: int
    """The VLAN of a gateway link, or 0 for the bridge itself."""
    link: LinkInfo


class Reading:
    """A cache of the host's state, for comparing many connections at once. Each part is read when first needed."""

    def __init__(self, netlink: Netlink, exemptions: NatExemptions) -> None:
        self.netlink = netlink
        self.link = functools.cache(netlink.link)
        self.filtering = functools.cache(functools.partial(_kernel.filtering, netlink))
        self.uplink_mtu = functools.cache(lambda name: _uplink_mtu(netlink, self.link(name)))
        self.lacks_exemption = functools.cache(exemptions.needs_repair)

    @functools.cached_property
    def ports(self) -> dict[str, Port]:
        """The ports of all bridges."""
        return _kernel.ports(self.netlink)


class Bridges:
    """The bridges of one manager. Thread-safe.

    Methods raise ``DeviceError``, except ``find``, ``vlan_problem`` and ``differences``, which raise ``OSError``.
    """

    def __init__(
        self, owner: str, proc: Path, of_the_node: NodeBridges, cni0: ClusterBridge, exemptions: NatExemptions
    ) -> None:
        """``owner`` begins the tags of our links. ``of_the_node`` remembers the node's bridges, also missing ones."""
        self._owner = f"{owner}-bridges"
        self._proc = proc
        self._of_the_node = of_the_node
        self._cni0 = cni0
        self._exemptions = exemptions
        self._lock = threading.Lock()

    def is_ours(self, link: LinkInfo) -> bool:
        """Return whether this manager created a bridge or a gateway link."""
        return created_links.is_of(self._owner, link)

    def find(self, netlink: Netlink, wanted: Connection) -> LinkInfo | None:
        """Return the bridge, or None if it is still to be created. Raises an error if it cannot serve ``wanted``."""
        bridge = netlink.link(wanted.bridge)
        if bridge is None:
            if not wanted.create:
                raise DeviceError(f"bridge {wanted.bridge} does not exist; add it to the node")
            if self._of_the_node.get(wanted.bridge):  # The node had this bridge, so an empty one must not replace it.
                raise DeviceError(self._of_the_node.missing(wanted.bridge))
            return None

        if bridge.kind != "bridge":
            raise DeviceError(f"link {wanted.bridge} is not a bridge; name another link in the bridge settings")
        if wanted.port.has_vlans and (problem := self.vlan_problem(netlink, bridge)):
            raise DeviceError(problem)
        return bridge

    def vlan_problem(self, netlink: Netlink, bridge: LinkInfo) -> str:
        """Return why a bridge cannot have VLAN ports, or "".

        Dragoman turns VLAN filtering on only for its own bridges. On one of the node's, that could cut the node off.
        """
        if self.is_ours(bridge) or _kernel.filtering(netlink, bridge.index).enabled:
            return ""
        return f"bridge {bridge.name} does not filter VLANs; turn on its vlan_filtering, or use no VLANs on it"

    def differences(self, host: Reading, wanted: Connection) -> Iterator[str]:
        """Yield how the host differs from ``wanted``. Raises ``OSError``."""
        bridge = host.link(wanted.bridge)
        if bridge is None or bridge.kind != "bridge":
            yield f"bridge {wanted.bridge} does not exist"
            return

        filtering = host.filtering(bridge.index) if wanted.port.has_vlans else Filtering(enabled=False, default_vlan=0)
        if self.is_ours(bridge) and not bridge.up:
            yield f"bridge {bridge.name} is down"
        gateway = host.link(wanted.gateway_link)
        if any(map(host.lacks_exemption, self._needed_exemptions(bridge, gateway))):
            yield f"bridge {bridge.name} lacks the nftables rules that exempt it from the node's masquerade"
        if wanted.port.has_vlans and not filtering.enabled:
            yield f"bridge {bridge.name} does not filter VLANs"
        if wanted.promiscuous and not bridge.flags & PROMISCUOUS:
            yield f"bridge {bridge.name} is not promiscuous"

        # Compare the pod's port, and also the port of the VLAN's gateway link if we created that link.
        specs = [wanted.port]
        if wanted.gateway_vlan and gateway and self.is_ours(gateway):
            specs.append(self._gateway_port(wanted.bridge, wanted.gateway_vlan))
            if not gateway.up:
                yield f"gateway link {gateway.name} is down"
        least_mtu = 0 if self.is_ours(bridge) else host.uplink_mtu(wanted.bridge)
        for spec in specs:
            port = host.ports.get(spec.name)
            yield from _ports.differences(host.netlink, spec, port, bridge, filtering.default_vlan)
            if port and port.mtu < least_mtu:
                yield f"port {spec.name} has the MTU {port.mtu}, below the {least_mtu} of the uplinks of {bridge.name}"
        yield from self._missing_gateways(host.netlink, wanted, bridge, gateway)

    def connect(self, wanted: Connection) -> None:
        """Complete or repair a connection. Nothing happens if its veth pair does not exist."""
        with self._lock, step(f"connect port {wanted.port.name} to bridge {wanted.bridge}"), Netlink() as netlink:
            if (port := netlink.link(wanted.port.name)) is None:
                return

            # The bridge. Both checks come before it is created, so that a refusal leaves nothing behind.
            existing = self.find(netlink, wanted)
            _gateways.refuse_takeover(netlink, netlink.link(wanted.gateway_link), wanted.gateways)
            bridge = existing or self._create(netlink, wanted.bridge, mtu=max(port.mtu, rules.MTU_MIN_IPV6))
            if self.is_ours(bridge):
                if wanted.port.has_vlans:
                    _kernel.enable_filtering(netlink, bridge.index)
                bring_up_facing_pods(netlink, self._proc, bridge)
            elif self._exemptions.is_in_force(between_ports(bridge.name)):
                # The node has replaced our bridge with its own, which must not inherit our exemption.
                self._remove_unused_exemptions(netlink)
            if wanted.promiscuous and not bridge.flags & PROMISCUOUS:
                netlink.set_link(bridge.index, flags=PROMISCUOUS, change=PROMISCUOUS)

            # The gateway and the exemptions. They are ready before the pod's port joins the bridge.
            gateway = self._vlan_gateway(netlink, wanted, bridge) if wanted.gateway_vlan else bridge
            for exemption in self._needed_exemptions(bridge, gateway):
                self._exemptions.ensure(exemption)
            _gateways.add(netlink, self._proc, gateway, self._addable_gateways(netlink, wanted, bridge))

            _ports.connect(netlink, self._proc, wanted.port, port, bridge, least_mtu=self._least_mtu(netlink, bridge))

    def observe_cni0(self, connections: Iterable[Connection]) -> None:
        """Learn whether the cluster network uses ``cni0``, from the connections with a gateway on it."""
        for wanted in connections:
            if wanted.bridge != _cluster_bridge.NAME or not wanted.own_gateways or wanted.stage is Stage.ON_HOST:
                continue
            with self._lock, step(f"read the addresses of bridge {wanted.bridge}"), Netlink() as netlink:
                if bridge := netlink.link(wanted.bridge):
                    # Gateways are first added at an attach, so those on the bridge show that it was not flushed since.
                    is_intact = not _gateways.missing(netlink, bridge, wanted.own_gateways)
                    self._cni0.observe(netlink, bridge, has_network_run=is_intact or wanted.stage is Stage.ATTACHING)

    def release(self, wanted: Connection) -> None:
        """Delete what no port needs any more, after the veth pair of ``wanted`` was deleted."""
        with self._lock, step(f"clean up bridge {wanted.bridge}"), Netlink() as netlink:
            # A link is created under a temporary name and tagged afterwards. A crash between the two steps leaves a
            # link without a tag, which can be found only by that name.
            for tag in (self._tag(wanted.bridge), self._tag(wanted.bridge, wanted.gateway_vlan)):
                if link := netlink.link(tags.staging_name(tag)):
                    netlink.delete_link(link.index)
            self._remove_unused(netlink, wanted.bridge)
            self._remove_unused_exemptions(netlink)

    def remove_unused(self, names: Iterable[str]) -> None:
        """Delete what no port needs, on these bridges and on all that have something of ours."""
        with self._lock, step("clean up bridges"), Netlink() as netlink:
            with_our_links = (created.bridge for created in self._created(netlink))
            for name in {*names, *with_our_links}:
                self._remove_unused(netlink, name)
            self._remove_unused_exemptions(netlink)

    def _tag(self, bridge: str, vlan: int = 0) -> str:
        return f"{self._owner}/{bridge}/{vlan}"

    def _created(self, netlink: Netlink) -> Iterator[_CreatedLink]:
        for link in filter(self.is_ours, host_links(netlink)):
            _owner, bridge, vlan = (identity.tag_of(link) or "").split("/")
            yield _CreatedLink(bridge, int(vlan), link)

    def _gateway_port(self, bridge: str, vlan: int) -> PortSpec:
        return PortSpec(tag=self._tag(bridge, vlan), vlan=vlan)

    def _create(self, netlink: Netlink, name: str, mtu: int) -> LinkInfo:
        tag = self._tag(name)
        created_links.ensure(name, tag, lambda netlink, staging: netlink.add_link(staging, "bridge", mtu=mtu))
        return identity.require(netlink, identity.of_tag(tag), name)

    def _vlan_gateway(self, netlink: Netlink, wanted: Connection, bridge: LinkInfo) -> LinkInfo:
        """Return the node's link in a VLAN, and create it if needed.

        A link of that name that an administrator or the CNI bridge plugin has created is used as it is.
        """
        name, spec = wanted.gateway_link, self._gateway_port(wanted.bridge, wanted.gateway_vlan)
        if (link := netlink.link(name)) is None:
            mac = _ports.stable_mac(f"{spec.tag}/{bridge.mac}")
            created_links.ensure(name, spec.tag, functools.partial(_add_pair, spec.tag, mac, bridge.mtu))
            link = identity.require(netlink, identity.of_tag(spec.tag), name)
        if self.is_ours(link) and (port := netlink.link(spec.name)):
            bring_up_facing_pods(netlink, self._proc, link)
            _ports.connect(netlink, self._proc, spec, port, bridge, least_mtu=self._least_mtu(netlink, bridge))
        return link

    def _least_mtu(self, netlink: Netlink, bridge: LinkInfo) -> int:
        return 0 if self.is_ours(bridge) else _uplink_mtu(netlink, bridge)

    def _missing_gateways(
        self, netlink: Netlink, wanted: Connection, bridge: LinkInfo, gateway: LinkInfo | None
    ) -> Iterator[str]:
        """Yield a difference for each gateway address that is due and missing."""
        if wanted.bridge == _cluster_bridge.NAME and wanted.stage is Stage.ON_HOST:
            return
        for address in _gateways.missing(netlink, gateway, wanted.own_gateways):
            is_held_back = address not in self._addable_gateways(netlink, wanted, bridge)
            why = ", which must not be added before the cluster network's own address" if is_held_back else ""
            yield f"link {wanted.gateway_link} lacks the gateway address {address}{why}"

    def _addable_gateways(self, netlink: Netlink, wanted: Connection, bridge: LinkInfo) -> Sequence[str]:
        """Return the gateway addresses that cannot get ahead of the cluster network's own address."""
        if wanted.bridge != _cluster_bridge.NAME or wanted.stage is Stage.ATTACHING:
            return wanted.own_gateways
        return () if wanted.stage is Stage.ON_HOST else self._cni0.restorable(netlink, bridge, wanted.own_gateways)

    def _needed_exemptions(self, bridge: LinkInfo, gateway: LinkInfo | None) -> Iterator[Exemption]:
        """Yield a bridge's exemptions from the node's NAT. ``gateway`` is the bridge, or the node's link in a VLAN."""
        if self.is_ours(bridge):
            yield between_ports(bridge.name)
            if gateway is None or gateway.kind != "veth":  # Only the gateway of a VLAN is a veth.
                return
            if gateway.mac and self.is_ours(gateway):
                yield through_gateway_port(bridge.name, gateway.mac)

    def _remove_unused_exemptions(self, netlink: Netlink) -> None:
        needed: list[Exemption] = []
        for created in self._created(netlink):
            if bridge := netlink.link(created.bridge):
                needed += self._needed_exemptions(bridge, created.link)
        self._exemptions.keep_only(needed)

    def _remove_unused(self, netlink: Netlink, name: str) -> None:
        """Delete the gateways of VLANs without pods. Without any pod, also release the bridge."""
        bridge, gateways = netlink.link(name), self._vlan_gateways(netlink, name)
        # A gateway's own port must not count as a use of the bridge or of its VLAN.
        ports = _ports_of(netlink, bridge) if bridge else {}
        for vlan in gateways:
            ports.pop(self._gateway_port(name, vlan).name, None)
        pod_ports = [port for port_name, port in ports.items() if _ports.serves_a_veth(port_name)]

        for vlan in gateways.keys() - _access_vlans(pod_ports):
            netlink.delete_link(gateways[vlan].index)
        if bridge and bridge.kind == "bridge" and not pod_ports:
            self._release_bridge(netlink, name, bridge, has_other_ports=bool(ports))

    def _vlan_gateways(self, netlink: Netlink, name: str) -> dict[int, LinkInfo]:
        """Return our gateway links on a bridge, by VLAN."""
        return {
            created.vlan: created.link for created in self._created(netlink) if created.bridge == name and created.vlan
        }

    def _release_bridge(self, netlink: Netlink, name: str, bridge: LinkInfo, *, has_other_ports: bool) -> None:
        """Delete our bridge if nobody else uses it. From any other, remove only our gateway addresses."""
        if self.is_ours(bridge) and not has_other_ports and not _has_other_use(netlink, bridge):
            netlink.delete_link(bridge.index)
            return
        # Gateway addresses are on the bridge itself, or on a VLAN's link, which is named like "br0.100".
        for link in host_links(netlink):
            if link.index == bridge.index or link.name.startswith(f"{name}."):
                _gateways.remove(netlink, link)


def _uplink_mtu(netlink: Netlink, bridge: LinkInfo | None) -> int:
    """Return the MTU that the ports need so that they do not hold a bridge below its uplinks, or 0.

    The kernel gives a bridge the smallest MTU of its ports, unless an administrator has set one.
    """
    mtu = min(_uplinks.mtu(bridge, host_links(netlink)), _VETH_MAX_MTU) if bridge else 0
    return mtu if bridge and bridge.mtu < mtu else 0


def _ports_of(netlink: Netlink, bridge: LinkInfo) -> dict[str, Port]:
    return {name: port for name, port in _kernel.ports(netlink).items() if port.bridge == bridge.index}


def _access_vlans(ports: Iterable[Port]) -> set[int]:
    """Return the VLANs of the ports' untagged frames."""
    return {vlan.id for port in ports for vlan in port.vlans if vlan.flags & _kernel.PVID}


def _add_pair(tag: str, mac: str, mtu: int, netlink: Netlink, name: str) -> None:
    _ports.add_pair(netlink, name, tag, mac=mac, mtu=mtu)


def _has_other_use(netlink: Netlink, bridge: LinkInfo) -> bool:
    """Return whether someone else has given the bridge an address, or has stacked a link on it."""
    if any(_gateways.of_the_node(netlink, bridge)):
        return True
    return any(link.lower == bridge.index for link in host_links(netlink))
