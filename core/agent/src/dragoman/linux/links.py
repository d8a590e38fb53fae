"""The agent's own access to the kernel's links and network namespaces, for the checks around the managers' work.

The reconcile loop uses it to read a link's settings before a move, to find a link in its pod, and to return a link
whose manager is missing. Netlink requests block, so they run on threads.

A namespace's *cookie* identifies it even if its path is reused. A *snapshot* is a link's configuration on the host.
"""

import fcntl
import os
from collections.abc import Callable, Collection, Mapping, Sequence
from functools import cached_property, partial
from pathlib import Path

from dragoman.aio.shared_reader import SharedReader
from dragoman.aio.threads import DaemonThreads
from dragoman.linux import forwarding
from dragoman.linux.asking import HostAsker
from dragoman.linux.carriers import Carriers, has_carrier
from dragoman.linux.held_namespaces import HeldNamespaces
from dragoman.linux.link_events import Removed, watch_removed_links
from dragoman.linux.topology import read_topology
from dragoman.model.claims.sandboxes import LinkInPod
from dragoman.model.devices.host_links import Topology
from dragoman_hookspecs import (
    Attached,
    DeviceError,
    EarlyProbe,
    HostPaths,
    JsonObject,
    Link,
    Netns,
    Parameters,
    ProbeAttempt,
    Record,
)
from dragoman_kit import netns, pod
from dragoman_kit.host import HostView, host_addresses
from dragoman_kit.netlink import Netlink, step, wire
from dragoman_kit.pod._links import describe

_THREADS = 4
_TAKEOVER_THREADS = 32
"""Probes wait for answers, and the death of another node starts many at once."""
_PROBE_THREADS = 32
"""For the probes during prepares. These may wait seconds for carrier, which must not delay a takeover."""
_NS_GET_USERNS = 0xB701
"""The ioctl that returns a descriptor of the user namespace which owns a namespace (ioctl_ns(2))."""


class HostLinks:
    """Implements ``reconcile.shared.ports.Links``.

    It has its own daemon threads, so a hanging hook cannot block them and a hanging call cannot keep the process alive.
    They run in the process's initial network namespace.
    """

    host_addresses = staticmethod(host_addresses)

    def __init__(self, host: HostPaths | None = None, *, threads: int = _THREADS) -> None:
        self._host = host or HostPaths()
        self._threads = DaemonThreads("links", threads)
        self._takeovers = DaemonThreads("takeovers", _TAKEOVER_THREADS)
        # These may wait seconds for the ARP budget, which must not delay a takeover.
        self._waiting_probes = DaemonThreads("repeats", _TAKEOVER_THREADS)
        self._probes = DaemonThreads("probes", _PROBE_THREADS)
        self._view = HostView()
        self._carriers = Carriers()
        self._muting_check = pod.MutingCheck()
        self._muting_obstacle: str | None = None
        self.asker = HostAsker()
        self.held_namespaces = HeldNamespaces()
        # Callers that ask at the same time share one reading of the host's links. The pods of a job start together, and
        # that reading is the largest part of a claim's work with the kernel.
        self._topology = {
            everywhere: SharedReader(partial(self._run, read_topology, self._host.sys, other_namespaces=everywhere))
            for everywhere in (False, True)
        }
        wire.load()  # load the netlink code now, so that the first claim does not wait for it

    def close(self) -> None:
        """Let the threads exit after their current calls."""
        self._threads.close()
        self._takeovers.close()
        self._waiting_probes.close()
        self._probes.close()
        self.asker.close()
        self._carriers.close()
        self._view.close()
        self.held_namespaces.release_all()

    def find_netns(self, path: str) -> Netns | None:
        """Return the namespace behind a path, or None. Takes no kernel lock, so it needs no thread."""
        try:
            return netns.identify(path)
        except FileNotFoundError:
            return None
        except OSError as error:
            raise DeviceError(f"cannot look at the network namespace {path}: {error.strerror}") from error

    def is_host(self, namespace: Netns) -> bool:
        """Return whether it is the agent's own namespace. Raises ``DeviceError``."""
        return namespace.cookie == self._own_cookie

    @cached_property
    def _own_cookie(self) -> str:
        return _own().cookie

    def has_user_namespace(self, namespace: Netns) -> bool:
        """Return whether it belongs to a user namespace below the agent's. Raises ``DeviceError``."""
        with step(f"find the owner of the network namespace {namespace.path}"):
            try:
                with netns.opened(namespace) as handle:
                    owner = fcntl.ioctl(handle, _NS_GET_USERNS)
            except FileNotFoundError, PermissionError:  # it is gone, or its owner is above the agent's
                return False
            try:
                return not os.path.samestat(os.fstat(owner), Path("/proc/self/ns/user").stat())
            finally:
                os.close(owner)

    async def watch(self, removed: Removed) -> None:
        """Call ``removed`` whenever a link may have left a pod, until cancelled."""
        await watch_removed_links(removed)

    async def own_netns(self) -> Netns:
        """Return the agent's network namespace; only its cookie is meaningful. Raises ``DeviceError``."""
        return await self._run(_own)

    async def same_netns(self, namespace: Netns) -> bool:
        """Return whether the path still names the namespace with that cookie. Raises ``DeviceError``."""
        return self.find_netns(namespace.path) == namespace

    async def snapshot(self, link: Link) -> JsonObject:
        """Read the host side of a link. Raises ``LinkMissing``, ``ForeignLink`` or ``DeviceError``."""
        return await self._run(pod.snapshot, link, host=self._host)

    async def interfaces(self, namespace: Netns) -> Sequence[str]:
        """List the names in use in a namespace, including alternative names.

        Raises ``DeviceError``.
        """
        return await self._run(_interfaces, namespace)

    async def find_inside(self, link: Link, namespace: Netns) -> tuple[JsonObject, Attached] | None:
        """Find a link inside a namespace by its identity; None where it, or the namespace, is not there.

        Returns a snapshot of its host side as far as the kernel still knows it, and what the pod sees.
        Raises ``ForeignLink`` or ``DeviceError``.
        """
        return await self._run(pod.find_inside, link, namespace)

    async def find_attached(self, record: Record) -> LinkInPod:
        """Find an attached link in its pod. Raises ``ForeignLink`` or ``DeviceError``."""
        return await self._run(_find_attached, record)

    async def restore(self, snapshot: JsonObject, namespace: Netns | None) -> None:
        """Return a link to the host and restore its snapshot. Succeeds if the link no longer exists.

        Raises ``ForeignLink`` or ``DeviceError``.
        """
        await self._run(pod.move_back, snapshot, namespace, host=self._host)

    async def delete_inside(self, link: Link, namespace: Netns) -> None:
        """Delete a link that was created in a pod, if it is still there. Raises ``ForeignLink`` or ``DeviceError``."""
        await self._run(pod.delete_inside, link, namespace)

    async def probe_early(
        self,
        link: Link,
        parameters: Parameters,
        attempt: ProbeAttempt,
        gateways: Sequence[str],
        gives_up: Callable[[], bool],
    ) -> EarlyProbe | None:
        """Probe on a link that is on the host; None if it cannot. Raises ``AddressConflict`` or ``DeviceError``."""
        probe = partial(
            pod.probe_early, link, parameters, attempt, gateways=gateways, host=self._host, gives_up=gives_up
        )
        return await self._probes.run(probe)

    async def set_muted(self, namespace: Netns, interface: str, *, muted: bool) -> None:
        """Keep a pod's kernel from sending on the link of this name, or let it send again. Raises ``DeviceError``."""
        await self._run(pod.set_muted, namespace, interface, muted=muted)

    async def muting_obstacle(self) -> str:
        """Return why this node cannot ``mute`` a link, or "". Never raises, because every assignment asks."""
        if self._muting_obstacle is None:
            try:
                self._muting_obstacle = await self._run(pod.muting_obstacle)
            except DeviceError as error:
                return str(error)
        return self._muting_obstacle

    async def reset_connections(self, namespace: Netns, interface: str, addresses: Sequence[str]) -> None:
        """Reset the TCP connections of a link that is about to be muted. Raises ``DeviceError``."""
        await self._run(pod.reset_connections, namespace, interface, addresses)

    async def mute(self, namespace: Netns, interface: str, *, stands_by: bool) -> None:
        """Drop all frames of a pod's link, but for those of ``probe_muted``. Raises ``DeviceError``."""
        await self._run(pod.mute_link, namespace, interface, stands_by=stands_by)

    async def unmute(self, namespace: Netns, interface: str) -> None:
        """Undo ``mute``, if the link is muted. Raises ``DeviceError``."""
        await self._run(pod.unmute_link, namespace, interface)

    async def is_muted(self, namespace: Netns, interface: str) -> bool:
        """Return whether a pod's link has any rules of ``mute``, from any release. Raises ``DeviceError``."""
        return await self._run(pod.is_muted, namespace, interface)

    async def find_unmuted(self, links: Collection[tuple[Netns, str]]) -> Collection[tuple[Netns, str]]:
        """Return those of some muted links whose rules are gone or changed. Raises ``DeviceError``."""
        return await self._run(self._muting_check.find_damaged, links)

    async def probe_muted(
        self, namespace: Netns, interface: str, addresses: Sequence[str], identity: str, *, urgent: bool
    ) -> Mapping[str, str]:
        """Return the MAC of each other machine that has one of a muted link's addresses. Raises ``DeviceError``."""
        probe = partial(pod.probe_muted, namespace, interface, addresses, identity=identity, urgent=urgent)
        return await (self._takeovers if urgent else self._waiting_probes).run(probe)

    async def announce(
        self,
        namespace: Netns,
        interface: str,
        addresses: Sequence[str],
        identity: str,
        parameters: Parameters,
        *,
        urgent: bool,
    ) -> None:
        """Announce the addresses of a link that was muted, as its parameters say. Raises ``DeviceError``."""
        await self._run(pod.resume_notifications, namespace, interface, parameters, self._host.proc)
        addresses, router = pod.announced_addresses(parameters, addresses), pod.announces_as_router(parameters)
        announce = partial(
            pod.announce_link, namespace, interface, addresses, identity=identity, router=router, urgent=urgent
        )
        await self._takeovers.run(announce)

    async def carriers(self, records: Mapping[str, Record], reread: Collection[str]) -> Mapping[str, Sequence[bool]]:
        """Return whether attached links have had carrier since the last call. Raises ``DeviceError``."""
        return await self._run(self._carriers.poll, records, reread)

    async def wait_for_carriers(self) -> None:
        """Return once ``carriers`` may have news. Do not call that meanwhile."""
        await self._carriers.wait()

    async def forwards(self, namespace: Netns, interface: str) -> bool:
        """Return whether a pod's link forwards IPv4 packets; False if it is not there. Raises ``DeviceError``."""
        return await self._run(forwarding.is_on, namespace, interface)

    async def has_carrier(self, namespace: Netns | None, interface: str) -> bool:
        """Return whether a link of a pod, or else of the host, has carrier. Raises ``DeviceError``."""
        return await self._run(has_carrier, namespace or netns.own(), interface)

    async def stop_forwarding(self, namespace: Netns, interface: str) -> None:
        """Turn off IPv4 forwarding on a pod's link. Raises ``DeviceError``."""
        await self._run(forwarding.turn_off, namespace, interface)

    async def forwards_ipv6(self, namespace: Netns) -> bool:
        """Return whether a pod forwards IPv6 packets. Raises ``DeviceError``."""
        return await self._run(forwarding.is_ipv6_on, namespace, self._host.proc)

    async def stop_ipv6_forwarding(self, namespace: Netns) -> None:
        """Turn off IPv6 forwarding in a pod, on all its links. Raises ``DeviceError``."""
        await self._run(forwarding.turn_off_ipv6, namespace, self._host.proc)

    async def close_cluster(
        self, namespace: Netns, interface: str, networks: Sequence[str], links: Sequence[Parameters]
    ) -> None:
        """Keep a pod from forwarding from the link of this name into the cluster's networks. Raises ``DeviceError``."""
        await self._run(forwarding.close_cluster, namespace, interface, networks, links)

    async def topology(self, *, other_namespaces: bool = True) -> Topology:
        """Read the host's links and what uses them. Raises ``DeviceError``.

        With ``other_namespaces``, links in other network namespaces that are built on them are found too. That is
        slower, because those namespaces have to be entered.
        """
        return await self._topology[other_namespaces].read()

    async def _run[**P, T](self, function: Callable[P, T], *args: P.args, **kwargs: P.kwargs) -> T:
        return await self._threads.run(partial(function, *args, **kwargs))


def _own() -> Netns:
    with step("look at the network namespace of this agent"):
        return netns.own()


def _find_attached(record: Record) -> LinkInPod:
    assert record.netns is not None
    interface = record.attached.interface if record.attached else ""
    with (
        step(f"look for link {interface} in {record.netns.path}"),
        netns.opened(record.netns) as handle,
        Netlink.inside(handle) as inside,
    ):
        result = pod.find_attached(inside.links(), interface, record)
        seen = describe(inside, result.link) if result.link else None
    # A placeholder in the link's stead shows that a virtual machine in the pod (the guest) has taken the link.
    return LinkInPod(seen=seen, taken_by_guest=result.placeholder is not None)


def _interfaces(namespace: Netns) -> Sequence[str]:
    with (
        step(f"list the interfaces in {namespace.path}"),
        netns.opened(namespace) as handle,
        Netlink.inside(handle) as inside,
    ):
        return [name for link in inside.links() for name in (link.name, *link.altnames)]
