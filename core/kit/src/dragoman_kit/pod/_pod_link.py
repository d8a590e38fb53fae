"""Apply the parameters that every manager accepts, such as ``mtu``, to a link that has just been moved into a pod.

Addresses and routes have two sources besides DHCP. *Written* ones are in the claim's parameters. *Inherited* ones are
those that the link had on the host, and come from its snapshot. ``_link_routing`` has the steps for routes.
"""

import contextlib
import errno
import os
import re
import socket
from collections.abc import Iterator, Sequence
from dataclasses import dataclass, field
from pathlib import Path

from dragoman_hookspecs import (
    DeviceError,
    EarlyProbe,
    JsonObject,
    Netns,
    Parameters,
    ProbeAttempt,
    ProbeUnfinished,
    Safeguards,
    json_key,
)
from dragoman_kit import netns
from dragoman_kit.hardware import _ethtool
from dragoman_kit.host import _lifetimes, tags
from dragoman_kit.netlink import Entry, LinkInfo, Netlink, _configure, _ebpf, step, sysctl
from dragoman_kit.netlink._link_snapshot import LinkSnapshot
from dragoman_kit.netlink._linkinfo import OFFLOAD_SIZES
from dragoman_kit.pod import _carrier, _conflicts, _inherited, _muting, _neighbours, _shaping, _source_selection
from dragoman_kit.pod._dhcp.lease_file import LeasedLink
from dragoman_kit.pod._dhcp.leases import Leases
from dragoman_kit.pod._link_routing import LinkRouting, of_ipv6
from dragoman_kit.pod._notifications import announced_addresses, announces_as_router
from dragoman_kit.pod._routing import numbers, owners, subnets
from dragoman_kit.pod._routing.written import join_vrf

_IFF_PROMISC, _IFF_ALLMULTI = 0x100, 0x200
_MAX_HOST_NAME = 63


@dataclass(slots=True)
class PodLink:
    """Configures a link that is in its pod and still down: settings first, then addresses, DHCP and routes."""

    netlink: Netlink
    """A netlink handle in the pod's namespace."""
    link: LinkInfo
    snapshot: LinkSnapshot
    """The snapshot of the link on the host."""
    parameters: Parameters
    target: Netns
    """The pod's namespace."""
    handle: int
    """A file descriptor of that namespace."""
    proc: Path
    """Where procfs is mounted, for the sysctls."""
    probe_on: int | None
    """The index of a host link that sends the conflict probes in this link's place."""
    gateways: Sequence[str] = ()
    """The gateways from the address provider."""
    pod_name: str = ""
    safeguards: Safeguards = field(default_factory=Safeguards)

    def configure(self, leases: Leases | None) -> LinkInfo:
        """Apply all parameters and return the link as it is then. Raises ``DeviceError`` with the failed step."""
        addresses = [_configure.address_entry(address) for address in self.parameters.addresses]
        inherited = self._inherited_addresses()

        if self.safeguards.muted:
            _muting.mute_link(self.target, self.link.name, addresses=self.parameters.addresses)
        with step(f"set the group of link {self.link.name}"):
            owners.mark_attached(self.netlink, self.link)
        self._set_link(with_mac=not self._hides_mac())
        if self.parameters.rate_limit:
            _shaping.apply(self.netlink, self.link, self.snapshot["identity"], self.parameters.rate_limit)

        # Only these steps run in the pod's namespace, because a thread started there would keep the namespace alive.
        with netns.entered(self.handle):
            self._set_driver()
            table = self._join_vrf()
            self._write_sysctls([*addresses, *inherited])

        # The kernel announces the addresses that a link has when it comes up. Addresses that must first be probed for
        # conflicts are therefore added after the link is up and the probe has passed.
        probing = self._needs_probe()
        if not probing:
            self._add_addresses(addresses)
        self._separate_arp()
        with self._taking_mac_afterwards() if self._hides_mac() else contextlib.nullcontext():
            self._bring_up()
            if probing:
                self._probe()
        if probing:
            self._add_addresses(addresses)
        self._add_addresses(inherited)
        self._prefer_assigned()
        return self.finish(leases, table)

    def finish(self, leases: Leases | None, table: int) -> LinkInfo:
        """Run the steps of ``configure`` from DHCP on. ``table`` is the link's VRF table, or else the main table.

        If DHCP has no lease yet, this raises ``AttachPending``, and the next attempt to attach calls it again.
        """
        routing = self._routing()
        routes = routing.routes(table)
        routing.prepare_cluster_link(routes)
        if self.parameters.dhcp:
            self._acquire_lease(leases, table, routes)
        routing.add(routes)
        routing.route_by_source()

        addresses = [_configure.address_entry(address) for address in self.parameters.addresses]
        self._announce([*addresses, *self._inherited_addresses()], was_probed=self._needs_probe())
        return self.link

    def has_ipv6(self) -> bool:
        """Return whether the kernel has IPv6 state for the link, even if that is disabled."""
        with netns.entered(self.handle):
            return self._ipv6_folder().exists()

    def ipv6_addresses(self) -> list[Entry]:
        """Return the link's written and inherited IPv6 addresses."""
        written = map(_configure.address_entry, self.parameters.addresses)
        return of_ipv6([*written, *self._inherited_addresses()])

    def ipv6_sysctls(self) -> dict[str, str]:
        """Return the link's own IPv6 sysctls, by their last part. Call it in the pod's namespace."""
        parameters, sysctls = self.parameters, {}
        # A colon marks an IPv6 address.
        if self.ipv6_addresses() or any(":" in f"{route.destination}{route.gateway}" for route in parameters.routes):
            # Runtimes turn IPv6 off in pods that have no IPv6 address of the cluster. ndisc_notify makes the kernel
            # announce the link's addresses when the link comes up.
            sysctls = {"disable_ipv6": "0", "ndisc_notify": "1", "keep_addr_on_down": "1"}
        folder = self._ipv6_folder()
        # The link may have no IPv6, and plain IPv4 also works with a read-only /proc/sys.
        if self.safeguards.no_advertised_default and os.access(folder / "accept_ra_defrtr", os.W_OK):
            sysctls["accept_ra_defrtr"] = "0"
        if parameters.forwarding is not None:
            leaves = (leaf for leaf in ("forwarding", "force_forwarding") if (folder / leaf).exists())
            sysctls |= dict.fromkeys(leaves, "1" if parameters.forwarding else "0")
        return sysctls | dict(parameters.interface_sysctl_ipv6)

    def ipv6_pod_sysctls(self) -> dict[str, str]:
        """Return the IPv6 sysctls in ``podSysctls`` that belong to this link, by their full names."""
        names = "|".join(map(re.escape, ("IFNAME", self.link.name)))
        pattern = re.compile(rf"net\.ipv6\.(conf|neigh)\.({names})\.[^.]+")
        return {name: value for name, value in self.parameters.pod_sysctls.items() if pattern.fullmatch(name)}

    def restore_ipv6(self, ips: Sequence[str]) -> None:
        """Apply the IPv6 part of the parameters again, in a running pod. Raises ``DeviceError``.

        ``ips`` are the link's given addresses of both families, in CIDR form.
        """
        if not self.has_ipv6():
            # An ipvlan link takes its parent's MTU without the notification that starts IPv6 again.
            with step(f"start IPv6 on link {self.link.name}"):
                for mtu in (self.link.mtu - 1, self.link.mtu):
                    self.netlink.set_link(self.link.index, mtu=mtu)
        with netns.entered(self.handle):
            sysctls = self.ipv6_sysctls()
            if "mtu" in sysctls:  # The link may not have all of its MTU back.
                sysctls["mtu"] = str(min(int(sysctls["mtu"]), self.link.mtu))
            sysctl.write(self.proc, "ipv6", self.link.name, sysctls)
            sysctl.write_named(self.proc, self.link.name, self.ipv6_pod_sysctls())
        self._add_addresses(self.ipv6_addresses())
        self._prefer_assigned()
        if self.link.up:  # A pod that takes the link down ends its routes and neighbours too.
            self._routing().restore_ipv6(ips)

    def _routing(self) -> LinkRouting:
        return LinkRouting(
            netlink=self.netlink,
            link=self.link,
            snapshot=self.snapshot,
            parameters=self.parameters,
            handle=self.handle,
            proc=self.proc,
            gateways=self.gateways,
            routes_ipv6_multicast=self.safeguards.routes_ipv6_multicast,
        )

    def _ipv6_folder(self) -> Path:
        return self.proc / "sys/net/ipv6/conf" / self.link.name

    def _set_link(self, *, with_mac: bool) -> None:
        """Set the link's own attributes: MTU, MAC, queue length, flags and offload sizes."""
        parameters, link = self.parameters, self.link
        keeps_mac = not with_mac or (parameters.mac or "").lower() == link.mac
        for what, key, value in (
            ("the MTU", "mtu", parameters.mtu),
            ("the MAC", "address", None if keeps_mac else parameters.mac),
            ("txQueueLength", "txqlen", parameters.tx_queue_length),
        ):
            if value is not None:
                change: JsonObject = {key: value}
                with step(f"set {what} of link {link.name} to {value}"), _naming_taken_mac():
                    self.netlink.set_link(link.index, **change)

        for key, flag in (("promiscuous", _IFF_PROMISC), ("all_multicast", _IFF_ALLMULTI)):
            if (wanted := getattr(parameters, key)) is not None:
                with step(f"set {json_key(key)} of link {link.name}"):
                    self.netlink.set_link(link.index, flags=flag if wanted else 0, change=flag)

        for key in OFFLOAD_SIZES:
            if (size := getattr(parameters, key)) is None:
                continue
            if getattr(link, key) is None:  # The kernel would ignore it silently.
                raise DeviceError(f"this kernel is too old for {json_key(key)}; remove it from the parameters")
            with step(f"set {json_key(key)} of link {link.name} to {size}"):
                self.netlink.set_link(link.index, **{key: size})

        # Read the link again, so that the later steps use its new MAC and MTU.
        if parameters.mac or parameters.mtu:
            self.link = self.netlink.link_at(link.index) or link

    def _set_driver(self) -> None:
        if self.parameters.detach_ebpf:
            with step(f"detach the eBPF programs of link {self.link.name}"):
                _ebpf.detach_programs(self.netlink, self.link.index)
        if self.parameters.ethtool:
            _ethtool.Driver(self.netlink, self.link.name).apply(self.parameters.ethtool)

    def _join_vrf(self) -> int:
        """Put the link into its VRF, if it has one. Return the table for the routes that name no table."""
        if (vrf := self.parameters.vrf) is None:
            return numbers.MAIN_TABLE
        with step(f"put link {self.link.name} into VRF {vrf.name}"):
            table = join_vrf(self.netlink, self.link.index, vrf)
            # Otherwise a server that is not bound to the VRF cannot be reached over the link.
            for name in ("tcp_l3mdev_accept", "udp_l3mdev_accept"):
                (self.proc / "sys/net/ipv4" / name).write_text("1")
        return table

    def _write_sysctls(self, addresses: Sequence[Entry]) -> None:
        """Write the sysctls that the addresses and routes need. The parameters' own sysctls override them."""
        parameters, name = self.parameters, self.link.name
        # arp_notify makes the kernel announce the link's addresses when the link comes up.
        if any(entry["family"] == socket.AF_INET for entry in addresses):
            with contextlib.suppress(DeviceError):  # Plain IPv4 also works with a read-only /proc/sys.
                sysctl.write(self.proc, "ipv4", name, {"arp_notify": "1"})

        ipv4 = {} if parameters.forwarding is None else {"forwarding": "1" if parameters.forwarding else "0"}
        sysctl.write(self.proc, "ipv4", name, {**ipv4, **parameters.interface_sysctl_ipv4})
        sysctl.write(self.proc, "ipv6", name, self.ipv6_sysctls())
        sysctl.write_named(self.proc, name, parameters.pod_sysctls)

    def _separate_arp(self) -> None:
        """Stop other links of the subnet from answering for the link's addresses, before it announces them."""
        with step(f"read the addresses of the pod of link {self.link.name}"):
            if self.parameters.vrf:
                return
            if peers := subnets.peers(self.netlink, self.link.index):
                subnets.separate_arp(self.netlink, [self.link.index, *peers])

    def _bring_up(self) -> None:
        with step(f"bring link {self.link.name} up"):
            self.netlink.set_link(self.link.index, up=True)
        self._restore_ipv6_mtu()

    def _restore_ipv6_mtu(self) -> None:
        if mtu := self.parameters.interface_sysctl_ipv6.get("mtu"):
            # The kernel resets the IPv6 MTU to the link's MTU when the link gets carrier. Reading the link makes the
            # kernel finish that first, and then the value is written again.
            self.netlink.link_at(self.link.index)
            with netns.entered(self.handle):
                sysctl.write(self.proc, "ipv6", self.link.name, {"mtu": mtu})

    def _needs_probe(self) -> bool:
        if self.safeguards.muted:
            return False
        by_default = self.safeguards.probe and _conflicts.can_probe(self.link)
        return bool(self.parameters.addresses) and (self.parameters.detect_conflicts or by_default)

    def _probe(self) -> None:
        attempt = self.safeguards.attempt or ProbeAttempt()
        if self._has_probed_early():
            return
        with step(f"detect address conflicts on link {self.link.name}"):
            required = _conflicts.is_required(self.parameters, attempt, self.probe_on)
            _conflicts.probe(
                _conflicts.account_in_hook(self.target, self.link, self.snapshot["identity"]),
                attempt.addresses or self.parameters.addresses,
                host_link=self.probe_on,
                required=required,
                likely_routers=_conflicts.drawn_routers(self.parameters, attempt, self.gateways),
                carrier_seconds=_conflicts.carrier_timeout(self.link, attempt, required=required),
            )
        if not attempt.is_last:
            raise ProbeUnfinished(f"nobody has answered the probe of link {self.link.name}")

    def _has_probed_early(self) -> bool:
        return self.safeguards.attempt is not None and self.safeguards.attempt.early is EarlyProbe.SILENT

    def _hides_mac(self) -> bool:
        """Return whether the link probes before it takes its MAC, so that a holder of that MAC can answer it."""
        attempt = self.safeguards.attempt
        can_hide = self.link.kind in ("macvlan", "veth") and self.parameters.mac is not None
        return bool(attempt and attempt.hides_mac) and can_hide and self._needs_probe() and not self._has_probed_early()

    @contextlib.contextmanager
    def _taking_mac_afterwards(self) -> Iterator[None]:
        """Give the link its MAC after the block. IPv6 starts only then, because it derives addresses from the MAC.

        The link stays up, since a bridge's port would drop the announcements just after a change of carrier.
        """
        switch = self._ipv6_folder() / "disable_ipv6"
        with netns.entered(self.handle):
            pauses_ipv6 = os.access(switch, os.W_OK) and switch.read_text().strip() == "0"
            if pauses_ipv6:
                sysctl.write(self.proc, "ipv6", self.link.name, {"disable_ipv6": "1"})

        yield

        with step(f"set the MAC of link {self.link.name} to {self.parameters.mac}"), _naming_taken_mac():
            self.netlink.set_link(self.link.index, address=self.parameters.mac)
        self.link = self.netlink.link_at(self.link.index) or self.link
        if pauses_ipv6:
            with netns.entered(self.handle):
                sysctl.write(self.proc, "ipv6", self.link.name, {"disable_ipv6": "0"})
            self._restore_ipv6_mtu()

    def _inherited_addresses(self) -> list[Entry]:
        on_host = _lifetimes.inherited(self.snapshot, self.parameters, "addresses")
        return [_inherited.address(entry, self.snapshot, self.parameters) for entry in on_host]

    def _add_addresses(self, entries: Sequence[Entry]) -> None:
        for entry in entries:
            with step(f"add address {entry['local']}/{entry['prefixlen']} to link {self.link.name}"):
                _configure.add_address(self.netlink, self.link.index, entry, detect_duplicates=False)

    def _prefer_assigned(self) -> None:
        if self.safeguards.prefers_assigned_ipv6:
            with step(f"prefer the assigned IPv6 addresses of link {self.link.name}"):
                addresses = self.parameters.addresses
                _source_selection.prefer_assigned(self.netlink, self.handle, self.proc, self.link, addresses)

    def _acquire_lease(self, leases: Leases | None, table: int, routes: Sequence[Entry]) -> None:
        if leases is None:
            raise DeviceError(f"the manager of link {self.link.name} does not support dhcp")

        identity = self.snapshot["identity"]
        # A link that Dragoman created gets a new random MAC each time, or shares its parent's. So the DHCP server
        # must recognize it by a client ID, which is derived from the tag that names its claim.
        by_claim = identity.startswith("tag:") and not self.parameters.mac
        leased = LeasedLink(
            identity=identity,
            target=self.target,
            index=self.link.index,
            client_id=f"dragoman-{tags.digest(identity, 24)}" if by_claim else "",
            table=table,
            routes=[entry for entry in routes if entry["family"] == socket.AF_INET],
            detect_conflicts=self.parameters.detect_conflicts,
            probes=self.safeguards.probe and (self.safeguards.attempt or ProbeAttempt()).addresses is None,
            # A bridge forwards for the link once that has a lease, and may be recreated before a later one.
            probe_on=self.probe_on if self.link.kind == "ipvlan" else None,
            host_ip=_lifetimes.leased_ip(self.snapshot),
            default_route=None if self.parameters.vrf else self.parameters.dhcp_default_route,
            host_name=self._host_name(),
        )
        with step(f"get an address for link {self.link.name}"):
            _carrier.wait_for_carrier(self.target, self.link.index, 0)  # A lost first request costs seconds.
            leases.acquire(leased)

    def _host_name(self) -> str:
        """Return the name for the DHCP server. A long one is cut to fit a DNS label, as the kubelet cuts a hostname."""
        if not self.parameters.dhcp_send_hostname:
            return ""
        if not self.pod_name:
            raise DeviceError(f"the manager of link {self.link.name} does not support dhcpSendHostname")
        return self.pod_name[:_MAX_HOST_NAME].rstrip("-.")

    def _announce(self, addresses: Sequence[Entry], *, was_probed: bool) -> None:
        """Announce the addresses to the neighbours where the kernel's own announcement is missing or lost.

        The kernel announces only at the moment when the link comes up. Probed addresses are added later than that.
        Hardware (a link without a ``kind``) has no carrier yet, and a bridge's port may not forward yet.
        """
        if self.safeguards.muted or not addresses or not _neighbours.is_ethernet(self.link):
            return
        if not (was_probed or self.link.kind is None or _carrier.leads_to_bridge(self.target, self.link)):
            return

        ips = announced_addresses(self.parameters, (entry["local"] for entry in addresses))
        router = announces_as_router(self.parameters)
        if was_probed and _carrier.wait_for_carrier(self.target, self.link.index, 0):
            with contextlib.suppress(PermissionError):  # An agent without CAP_NET_RAW has logged that it cannot probe.
                _neighbours.announce(self.target, self.link, ips, router=router)
        elif ips:
            _neighbours.announce_on_carrier(self.target, self.link.index, ips, router=router)


@contextlib.contextmanager
def _naming_taken_mac() -> Iterator[None]:
    """Reword the kernel's "Address already in use", which reads as if it were about an IP address."""
    try:
        yield
    except OSError as error:
        if error.errno != errno.EADDRINUSE:
            raise
        raise OSError(error.errno, "its parent, or another link on that, has this MAC; choose another") from error
