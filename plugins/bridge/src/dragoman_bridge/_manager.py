"""The bridge manager, which gives a pod one end of a veth pair and connects the other end, the *port*, to a bridge.

Each entry of the settings is one shared device. This module has the devices and the hooks; ``_bridges`` does the work
on the bridges and ports.

A bridge is either *ours*, which means that Dragoman created it for a claim, or *the node's*. The node's bridges are
remembered in files (``_node_bridges``), so that a missing one is awaited and not replaced by an empty bridge of ours.
An *uplink* is a port that leads off the node, such as a NIC. A *tag* is the text that marks an allocation's link.
*Drift* is a difference between the kernel's state and a claim's parameters.
"""

import contextlib
import os
from collections.abc import Iterator, Sequence
from dataclasses import replace
from ipaddress import ip_interface

from dragoman_bridge import _kernel, _ports, _taken_gateways, _uplinks
from dragoman_bridge._br_netfilter import filtered_versions
from dragoman_bridge._bridges import Bridges, Connection, Reading, Stage
from dragoman_bridge._calico import CalicoCheck
from dragoman_bridge._cluster_bridge import ClusterBridge
from dragoman_bridge._node_bridges import NodeBridges
from dragoman_bridge._node_firewall import NodeFirewall, PodLink
from dragoman_bridge._parameters import check_parameters, own
from dragoman_bridge._settings import BridgeEntry, BridgeSettings
from dragoman_hookspecs import (
    Allocation,
    AttachDevice,
    Attached,
    Capacity,
    CheckConfig,
    Context,
    Device,
    DeviceError,
    Fault,
    FreeDevice,
    InvalidConfig,
    Inventory,
    JsonObject,
    Match,
    PlanDevice,
    Prepared,
    Problem,
    Record,
    RecoverDevices,
    Recovered,
    Recovery,
    RequestPolicy,
    SetupDevice,
    Verified,
    VerifyDevices,
    WatchDevices,
    hookimpl,
)
from dragoman_kit import entries, netns, titles
from dragoman_kit.causes import link_outage, not_offered
from dragoman_kit.host import created_links, host_links, tags
from dragoman_kit.host.nat_exemptions import NatExemptions
from dragoman_kit.managers import LINKS, NetdevManager, vlan_ids
from dragoman_kit.netlink import LinkInfo, Netlink, step, watch_links
from dragoman_kit.networks import NETWORK_ENTRY

_DEFAULT_MTU = 1500
_ONLY_TAGGED = "onlyTagged"
"""In a plan: the port is a trunk outside the default VLAN. Plans of releases up to 0.1.7 lack it, whatever their
parameters say, so their running pods stay in that VLAN."""


class Bridge(NetdevManager[BridgeSettings]):
    """The manager's hooks. The base class creates, moves and deletes the pod's end, and this class adds the port."""

    type = "bridge"

    def __init__(self, context: Context, settings: BridgeSettings) -> None:
        super().__init__(context, settings)
        self._of_the_node = NodeBridges(context)
        # Exemptions are nftables rules that keep the node from masquerading the packets that cross our bridges.
        self._exemptions = NatExemptions(
            self._owner, context.host.proc, context.logger, lambda: bool(filtered_versions(context.host.proc))
        )
        self._bridges = Bridges(
            self._owner, context.host.proc, self._of_the_node, ClusterBridge(context), self._exemptions
        )
        self._firewall = NodeFirewall(context.host.proc, self._exemptions)
        self._calico = CalicoCheck(context)
        self._gateway_probe = _taken_gateways.GatewayProbe(context.logger)
        self._in_use: dict[str, Connection] = {}
        """The connection of each allocation, by its tag."""
        # What `_kernel_problem` has found to work: creating bridges, and filtering VLANs on them.
        self._kernel_has_bridges = False
        self._kernel_can_filter = False

    def inventory(self) -> Inventory:
        """Return a device for each entry whose bridge exists, may be created, or is awaited by claims."""
        devices, causes = [], []
        with step("look for bridges"), Netlink() as netlink:
            links = host_links(netlink) if self.settings.bridges else []
            links_by_name = created_links.by_name(links)
            in_use = {wanted.bridge for wanted in self._in_use.copy().values()}

            for entry in (candidate for candidate in self.settings.bridges if candidate.count):
                link = links_by_name.get(entry.bridge)
                device = _device(entry, has_uplink=bool(link and _uplinks.of(link, links)))
                if link and link.kind != "bridge":
                    causes.append(_not_offered(entry, "NotABridge", f"link {entry.bridge} is not a bridge"))
                elif link and self._bridges.is_ours(link):
                    device = _with_uplink_mtu(device, entry, link, links).with_cause(_uplinks.outage(link, links))
                    devices.append(replace(device, unhealthy=self._kernel_problem(entry) or device.unhealthy))
                elif link:
                    device = _with_uplink_mtu(self._on_the_nodes_bridge(entry, link, links), entry, link, links)
                    problem = self._bridges.vlan_problem(netlink, link) if entry.vlans else ""
                    devices.append(replace(device, unhealthy=problem or device.unhealthy))
                elif (entry.create or entry.bridge in in_use) and self._of_the_node.get(entry.bridge):
                    # The node had this bridge and has lost it. Offer the device as unhealthy until the bridge is back.
                    devices.append(replace(device, unhealthy=self._of_the_node.missing(entry.bridge)))
                elif entry.create:
                    # The first claim will create the bridge.
                    devices.append(replace(device, unhealthy=self._kernel_problem(entry)))
                elif not entry.optional:
                    missing = f"bridge {entry.bridge} does not exist; add it to the node, or set create: true"
                    causes.append(_not_offered(entry, "NoParent", missing))
        return Inventory(devices=tuple(devices)).with_causes(causes)

    def _on_the_nodes_bridge(self, entry: BridgeEntry, bridge: LinkInfo, links: Sequence[LinkInfo]) -> Device:
        """Return the device for a bridge that Dragoman did not create, with the health of its uplinks."""
        name = entry.bridge
        uplinks = [link.name for link in _uplinks.of(bridge, links)]
        known = self._of_the_node.remember(name, uplinks)  # Without uplinks, this returns the last that it had.
        problem = _uplinks.outage(bridge, links) if bridge.up else link_outage(f"bridge {name} is down", down=[name])

        if uplinks:
            # The agent follows the links in `depends_on` itself, and so also counts the outages between two scans.
            # An uplink is listed only if it is the only one, because the bridge still works if one of several fails.
            needed = (name, *uplinks) if len(uplinks) == 1 else (name,)
            device = _device(entry, has_uplink=True)
            attributes = {**device.attributes, "defaultMtu": bridge.mtu}
            return replace(device, attributes=attributes, depends_on=needed).with_cause(problem)

        # The bridge has no uplink now. That is a failure if it had some, and none of those links exists any more.
        if known.uplinks and created_links.by_name(links).keys().isdisjoint(known.uplinks):
            advice = f"restore it, or delete {self._of_the_node.path(name)} if the bridge needs none"
            lost = f"bridge {name} has lost its uplink {', '.join(known.uplinks)}; {advice}"
            return replace(_device(entry, has_uplink=False), unhealthy=lost)
        # Leave out `depends_on`, because this bridge loses its carrier with its last pod, and that is no outage.
        return _device(entry, has_uplink=False).with_cause(problem)

    def _kernel_problem(self, entry: BridgeEntry) -> str:
        """Return why the kernel cannot create the bridge, or "". Only a success is cached: a module may get loaded."""
        try:
            if not self._kernel_has_bridges:
                created_links.probe_kind("bridge")
                self._kernel_has_bridges = True
        except OSError as error:
            return f"the kernel cannot create bridges ({error.strerror}); load its module bridge"

        if entry.vlans and not self._kernel_can_filter:
            self._kernel_can_filter = _kernel.can_filter()
            if not self._kernel_can_filter:
                return "this kernel's bridges cannot filter VLANs; it needs CONFIG_BRIDGE_VLAN_FILTERING"
        return ""

    def make_link(self, netlink: Netlink, name: str, allocation: Allocation) -> None:
        """Create the veth pair, by default with the MTU of the node's bridge."""
        wanted = self._connection(Record(allocation=allocation))
        bridge = self._bridges.find(netlink, wanted)
        # The MTU of a bridge that Dragoman created is no default, because some other claim chose it.
        default_mtu = bridge.mtu if bridge and not self._bridges.is_ours(bridge) else _DEFAULT_MTU
        mtu = allocation.parameters.mtu or default_mtu
        _ports.add_pair(netlink, name, wanted.port.tag, mac=_ports.stable_mac(wanted.port.tag), mtu=mtu)

    @hookimpl
    def stop(self) -> None:
        """Also stop watching the Node."""
        super().stop()
        self._calico.stop()

    @hookimpl
    def watch_devices(self, request: WatchDevices) -> None:
        """Ask for a scan when links change, or when an administrator deletes the file of a remembered bridge."""
        if paths := {self._of_the_node.path(entry.bridge) for entry in self.settings.bridges}:
            watch_links(request.changed, request.stopped, poll=lambda: set(filter(os.path.exists, paths)) or None)
        request.stopped.wait()

    @hookimpl
    def check_config(self, request: CheckConfig) -> InvalidConfig | None:
        """Refuse VLANs that the settings do not offer."""
        parameters, device = request.allocation.parameters, request.device
        if error := super().check_config(request):
            return error

        faults = list(check_parameters(parameters))
        offered = device.private.get("vlans", ())
        # A refusal names only the lowest of the VLANs that are not offered. VLAN 0 stands for none.
        for key, wanted in (("vlan", [parameters.vlan or 0]), ("vlanTrunk", own(parameters).vlan_trunk)):
            if refused := set(vlan_ids(wanted)).difference(vlan_ids(offered)):
                has = f"VLANs {', '.join(map(str, offered))}" if offered else "no VLANs"
                where = f"vlans of {device.attributes[entries.ATTRIBUTE]} in the bridge settings"
                if network := request.allocation.network:
                    where = f"entry.vlans of network {network.name}"
                title = titles.of_allocation(request.allocation)
                faults.append(Fault(key, f"{title} offers {has}; to use {min(refused)}, add it to {where}"))
        return InvalidConfig(faults) if faults else None

    @hookimpl
    def plan_device(self, request: PlanDevice) -> JsonObject:
        """Choose the link's name, and note whether its port carries only tagged frames."""
        parameters = request.allocation.parameters
        ours = own(parameters)
        is_only_tagged = ours.vlan_trunk and not parameters.vlan and ours.preserve_default_vlan is False
        return super().plan_device(request) | ({_ONLY_TAGGED: True} if is_only_tagged else {})

    @hookimpl
    def setup_device(self, request: SetupDevice) -> Prepared:
        """Create the veth pair and connect its port."""
        prepared = super().setup_device(request)
        wanted = self._connection(Record(allocation=request.allocation, plan=request.plan))
        # Elsewhere, as in a Multus definition, it is usual that all nodes of a wire have the same gateway address.
        if request.allocation.network and request.safeguards.probe and wanted.gateways:
            # The probe needs the link that is to get the addresses.
            self._bridges.connect(replace(wanted, taken_gateways=dict.fromkeys(wanted.gateways, "")))
            hops = filter(None, (route.normalised().gateway for route in request.allocation.parameters.routes))
            routers = request.gateways or list(hops)  # Beside a named router, a further hop is meant to be the node.
            taken = self._gateway_probe.taken(wanted, list(self._in_use.copy().values()), routers)
            wanted = replace(wanted, taken_gateways=taken)
        self._in_use[wanted.port.tag] = wanted
        self._bridges.connect(wanted)
        return _with_taken_gateways(prepared, wanted)

    @hookimpl
    def attach_device(self, request: AttachDevice) -> Attached:
        """Repair the port if it differs from the parameters, and then move the link into the pod."""
        wanted = replace(self._connection(request.record), stage=Stage.ATTACHING)
        if any(self._drift([wanted])):
            self._bridges.connect(wanted)
        self._bridges.observe_cni0([wanted])

        attempt = request.record.safeguards.attempt
        if not (wanted.port.only_macs and attempt and attempt.hides_mac):
            return self._move_in(request, wanted)
        # The link probes from the MAC that it was created with, which the spoof check must pass meanwhile.
        probing = replace(wanted.port, only_macs=(*wanted.port.only_macs, _ports.stable_mac(wanted.port.tag)))
        self._bridges.connect(replace(wanted, port=probing))
        try:
            return self._move_in(request, wanted)
        finally:
            self._bridges.connect(wanted)

    def _move_in(self, request: AttachDevice, wanted: Connection) -> Attached:
        if not own(request.record.allocation.parameters).leave_down:
            return super().attach_device(request)

        # The base class brings the link up to configure it, so for `leaveDown` it is set down again afterwards.
        with step(f"leave the link of port {wanted.port.name} down"), _without_carrier(wanted.port.name):
            attached = super().attach_device(request)
            with netns.opened(request.netns) as handle, Netlink.inside(handle) as inside:
                _set_up(inside, inside.link(attached.interface), up=False)
        return attached

    @hookimpl
    def free_device(self, request: FreeDevice) -> None:
        """Delete the veth pair, and what only it needed."""
        super().free_device(request)
        wanted = self._connection(request.record)
        self._in_use.pop(wanted.port.tag, None)
        self._bridges.release(wanted)
        self._calico.update(self._in_use.copy().values())  # No verification follows the last claim.

    @hookimpl
    def recover_devices(self, request: RecoverDevices) -> Sequence[Recovered]:
        """Recreate missing links, and repair the ports of all, also of those in pods."""
        outcomes = list(super().recover_devices(request))
        connections = [self._connection(record) for record in request.records]
        self._in_use |= {wanted.port.tag: wanted for wanted in connections}
        self._bridges.observe_cni0(connections)

        for index, (record, drift) in enumerate(zip(request.records, self._drift(connections), strict=True)):
            if prepared := outcomes[index].prepared:
                outcomes[index] = replace(outcomes[index], prepared=_with_taken_gateways(prepared, connections[index]))
            if drift and outcomes[index].outcome is not Recovery.LOST:
                try:
                    self._bridges.connect(connections[index])
                except DeviceError as error:
                    # A link that is in a pod stays there, and the difference is reported until it can be repaired.
                    # Only a link that has not begun to move into a pod (no snapshot, not attached) counts as lost.
                    self.context.logger.warning("device %s is not repaired: %s", record.allocation.device.name, error)
                    if record.snapshot is None and record.attached is None:
                        outcomes[index] = Recovered(outcome=Recovery.LOST, message=str(error))

        if request.complete:  # Only with all records is it known what no claim needs.
            self._bridges.remove_unused(entry.bridge for entry in self.settings.bridges)
        return outcomes

    @hookimpl
    def verify_devices(self, request: VerifyDevices) -> Sequence[Verified]:
        """Also compare each port, its bridge and its gateway with the parameters, and check the firewall and Calico."""
        self._calico.update(self._in_use.copy().values())
        results = super().verify_devices(request)
        connections = [self._connection(record) for record in request.records]
        drifts = self._drift(connections)
        with step("read the gateway addresses"), Netlink() as netlink:
            of_gateways = [tuple(_taken_gateways.problems(netlink, wanted)) for wanted in connections]
        of_firewall = self._firewall.problems([self._pod_link(record) for record in request.records])
        return [
            replace(result, drift=(*result.drift, *drift), problems=(*result.problems, *firewall, *gateways))
            for result, drift, firewall, gateways in zip(results, drifts, of_firewall, of_gateways, strict=True)
        ]

    def _pod_link(self, record: Record) -> PodLink:
        ips = record.attached.ips if record.attached else ()
        return PodLink(self._connection(record).bridge, tuple(map(ip_interface, ips)))

    def _drift(self, connections: Sequence[Connection]) -> list[tuple[str, ...]]:
        """Return, for each connection, how its port, bridge and gateway differ from its parameters."""
        with step("read the ports of bridges"), Netlink() as netlink:
            host = Reading(netlink, self._exemptions)
            return [tuple(self._bridges.differences(host, wanted)) for wanted in connections]

    def _connection(self, record: Record) -> Connection:
        """Return what an allocation needs on the host: its bridge, its gateway addresses and its port's settings."""
        allocation, tag = record.allocation, tags.tag(self._owner, record.allocation)
        device, ours = allocation.device, own(allocation.parameters)
        return Connection(
            bridge=str(device.attributes["parentIfName"]),
            create=bool(device.private.get("create")),
            promiscuous=ours.promiscuous_bridge,
            gateways=ours.gateway_addresses,
            taken_gateways=record.prepared.state.get(_taken_gateways.STATE_KEY, {}) if record.prepared else {},
            stage=Stage.IN_POD if record.attached else Stage.ON_HOST,
            port=_ports.PortSpec(
                tag=tag,
                vlan=allocation.parameters.vlan or 0,
                trunk=ours.vlan_trunk,
                keep_default_vlan=bool(ours.preserve_default_vlan),
                only_tagged=bool(record.plan.get(_ONLY_TAGGED)),
                hairpin=ours.hairpin,
                isolated=ours.port_isolation,
                only_macs=(allocation.parameters.mac or _ports.stable_mac(tag),) if ours.spoof_check else (),
            ),
        )


def _not_offered(entry: BridgeEntry, reason: str, evidence: str) -> Problem:
    headline = f"bridge device {entry.name} is not offered"
    return replace(not_offered(reason, headline, evidence, link=entry.bridge, entries=[entry.name]), device=entry.name)


def _device(entry: BridgeEntry, *, has_uplink: bool) -> Device:
    name = tags.device_name(entry.name, "-port")
    return Device(
        name=name,
        identity=f"tag:{Bridge.type}/{name}",
        attributes={
            "ifName": name,
            "parentIfName": entry.bridge,
            "hasUplink": has_uplink,
            entries.ATTRIBUTE: entry.name,
        },
        capacity={LINKS: Capacity(value=str(entry.count), policy=RequestPolicy(default="1", valid_values=("1",)))},
        allow_multiple_allocations=True,
        filter_values={"ifNames": name, "pfNames": Match.ALWAYS, "parentIfNames": entry.bridge},
        private={"create": entry.create, "vlans": list(entry.vlans)},
    )


def _with_uplink_mtu(device: Device, entry: BridgeEntry, bridge: LinkInfo, links: Sequence[LinkInfo]) -> Device:
    """Add ``parentMtu`` to a Network's device, so that its class avoids an uplink that would drop large frames.

    The bridge's own MTU does not limit what it forwards. Claims of other entries may exceed the uplink's.
    """
    mtu = _uplinks.mtu(bridge, links) if NETWORK_ENTRY.fullmatch(entry.name) else 0
    return replace(device, attributes={**device.attributes, "parentMtu": mtu}) if mtu else device


def _with_taken_gateways(prepared: Prepared, wanted: Connection) -> Prepared:
    if not wanted.taken_gateways:
        return prepared
    return replace(prepared, state=prepared.state | {_taken_gateways.STATE_KEY: dict(wanted.taken_gateways)})


@contextlib.contextmanager
def _without_carrier(port: str) -> Iterator[None]:
    """Keep a port down, so that no frame leaves its link while that is configured."""
    with Netlink() as netlink:
        link = netlink.link(port)
        _set_up(netlink, link, up=False)
        yield
        _set_up(netlink, link, up=True)


def _set_up(netlink: Netlink, link: LinkInfo | None, *, up: bool) -> None:
    if link:
        netlink.set_link(link.index, up=up)
