"""The interfaces through which the reconcile loop reaches the API server, the kubelet, the kernel and CDI files.

The real implementations are in ``dragoman.kube``, ``dragoman.kubelet`` and ``dragoman.linux``. Tests use fakes.
"""

from collections.abc import Callable, Collection, Mapping, Sequence
from typing import Protocol

from dragoman.model.allocations.records import AllocationKey
from dragoman.model.claims.claim import Claim, ClaimRef, NodeClaimsRead, PodDevice
from dragoman.model.claims.closed_vlans import MayTag
from dragoman.model.claims.forwarding import MayRoute
from dragoman.model.claims.sandboxes import LinkInPod, PodRef
from dragoman.model.claims.status import ClaimStatus, Event, WrittenClaim
from dragoman.model.devices.host_links import Topology
from dragoman_hookspecs import (
    Attached,
    ContainerEdits,
    EarlyProbe,
    JsonObject,
    Link,
    Netns,
    Parameters,
    ProbeAttempt,
    Record,
)
from dragoman_kit.pod._asking import Announcement, AttachedLink, Exchange


class ClaimSource(Protocol):
    """Reads claims by name."""

    async def read(self, ref: ClaimRef) -> Claim:
        """Read the claim and compare its UID. Raises ``ClaimNotFound``, ``ClaimReplaced`` or ``Unavailable``."""

    async def has_driver(self, name: str) -> bool:
        """Return whether a driver of this name has a ResourceSlice in the cluster. Raises ``Unavailable``."""

    async def namespace_labels(self, name: str) -> Mapping[str, str]:
        """Read the labels of a claim's namespace. Raises ``Unavailable``."""

    async def class_parameters(self, name: str, driver: str) -> Sequence[JsonObject]:
        """Read a DeviceClass's entries for a driver; none if it is missing or forbidden. Raises ``Unavailable``."""


class NodeClaims(Protocol):
    """Reads which claims the pods of this node name. Raises ``Unavailable`` or ``Refused``."""

    async def of_node(self) -> NodeClaimsRead:
        """Read the claims of all pods. One that cannot be read does not hide the others."""

    async def of_pod(self, ref: PodRef) -> Collection[str] | None:
        """Return the names of one pod's claims; None if the API server does not have the pod."""

    async def may_route(self, ref: PodRef) -> MayRoute:
        """Return the IP versions that a pod's spec lets it route."""

    async def may_tag(self, ref: PodRef) -> MayTag:
        """Return whether a pod's spec and owner let it send any VLAN tag."""

    async def watch_pods(self) -> None:
        """Follow the node's pods until cancelled, so that ``of_pod`` rarely needs a request. Never raises."""


class ClaimStatusSink(Protocol):
    """Writes this driver's entries of ``status.devices``."""

    async def write(self, status: ClaimStatus) -> WrittenClaim | None:
        """Replace the entries. A claim that is gone, replaced or deallocated is not an error.

        Returns what the answer shows of the claim, if anything.
        Raises ``Unavailable``, ``Refused``, or ``NotKept`` if the server drops device status.
        """


class EventSink(Protocol):
    """Writes Kubernetes events, best effort."""

    def enqueue(self, event: Event) -> None:
        """Write the event in the background. Never raises."""


class PodResources(Protocol):
    """The kubelet's pod-resources socket."""

    async def devices_of(self, namespace: str, pod: str) -> Sequence[PodDevice]:
        """List the dynamic resources of a pod. Raises ``Unavailable``."""


class Namespaces(Protocol):
    """Keeps a pod's network namespace alive while a device is in it, even after the runtime has removed its path."""

    def hold(self, holder: AllocationKey, namespace: Netns) -> None:
        """Keep it alive for a device. Raises ``DeviceError``."""

    def find(self, holder: AllocationKey) -> Netns | None:
        """Return the namespace that is held for a device, by a path that is valid until it is released."""

    def release(self, holder: AllocationKey) -> None:
        """Stop holding it for a device."""

    def release_all(self) -> None:
        """Hold no namespace."""


class Asker(Protocol):
    """Sends the periodic packets of links with a role. Calls do not overlap."""

    def room(self, parent: str, /) -> int:
        """Return how many ARP packets a parent may send now. Never blocks."""

    async def parent_of(self, link: AttachedLink, /) -> str:
        """Return the key of a link's parent. Raises ``DeviceError``."""

    async def ask(self, questions: Mapping[AttachedLink, tuple[str, str | None]], seconds: float, /) -> Exchange:
        """Ask for an address on each link, at a MAC or by broadcast, and wait at most ``seconds`` for the answers."""

    async def announce(self, announcements: Mapping[AttachedLink, Announcement], /) -> None:
        """Announce each link's addresses once."""

    async def on_this_node(self, macs: Collection[str], /) -> set[str]:
        """Return those of the MACs that belong to the node, its pods or its guests. Raises ``DeviceError``."""

    async def close_sockets(self) -> None:
        """Close the sockets of ``ask``, which keep the pods' namespaces alive."""


class Links(Protocol):
    """The kernel's links and network namespaces. Every method may raise ``DeviceError``."""

    @property
    def held_namespaces(self) -> Namespaces:
        """The namespaces that devices are in."""

    @property
    def asker(self) -> Asker:
        """Sends the questions of standbys, and the repeated announcements of holders."""

    def is_host(self, namespace: Netns) -> bool:
        """Return whether it is the node's namespace. CRI-O reports a path to it for pods with ``hostNetwork``."""

    def has_user_namespace(self, namespace: Netns) -> bool:
        """Return whether its pod has ``hostUsers: false``."""

    def host_addresses(self) -> Sequence[str]:
        """Read the node's own addresses and default gateways. It blocks, so only a plugin's thread calls it."""

    def find_netns(self, path: str) -> Netns | None:
        """Return the namespace behind a path, or None."""

    async def snapshot(self, link: Link) -> JsonObject:
        """Read the host side of a link. Raises ``LinkMissing`` or ``ForeignLink``."""

    async def interfaces(self, netns: Netns) -> Sequence[str]:
        """List the interface names in a namespace."""

    async def find_inside(self, link: Link, netns: Netns) -> tuple[JsonObject, Attached] | None:
        """Find a link in a namespace by identity. Return what is left of its host side, and what the pod sees."""

    async def find_attached(self, record: Record) -> LinkInPod:
        """Find an attached link in its pod, which may have changed its name or its identity."""

    async def restore(self, snapshot: JsonObject, netns: Netns | None) -> None:
        """Return a link to the host as it was. A link that is gone for good is success."""

    async def delete_inside(self, link: Link, netns: Netns, /) -> None:
        """Delete a link that was created in a pod, if it is still there."""

    async def probe_early(
        self,
        link: Link,
        parameters: Parameters,
        attempt: ProbeAttempt,
        gateways: Sequence[str],
        gives_up: Callable[[], bool],
        /,
    ) -> EarlyProbe | None:
        """Probe on a link that is on the host; None if it cannot. Raises ``AddressConflict``.

        ``gives_up`` is called from another thread, while the probe waits for the ARP budget.
        """

    async def set_muted(self, netns: Netns, interface: str, /, *, muted: bool) -> None:
        """Keep a pod's kernel from sending on the link of this name, or let it send again."""

    async def muting_obstacle(self) -> str:
        """Return why this node cannot ``mute`` a link, or ""."""

    async def reset_connections(self, netns: Netns, interface: str, addresses: Sequence[str], /) -> None:
        """Drop the packets that arrive on a link, and reset the TCP connections of its addresses. Then ``mute`` it."""

    async def mute(self, netns: Netns, interface: str, /, *, stands_by: bool) -> None:
        """Drop all frames of a pod's link, but for those of ``probe_muted``.

        If it ``stands_by``, its unicast uses the pod's other link to that subnet.
        """

    async def unmute(self, netns: Netns, interface: str, /) -> None:
        """Undo ``mute``, if the link is muted."""

    async def is_muted(self, netns: Netns, interface: str, /) -> bool:
        """Return whether a pod's link has any rules of ``mute``, from any release."""

    async def find_unmuted(self, links: Collection[tuple[Netns, str]], /) -> Collection[tuple[Netns, str]]:
        """Return those of some muted links, each a namespace and a name, whose rules are gone or changed."""

    async def probe_muted(
        self, netns: Netns, interface: str, addresses: Sequence[str], identity: str, /, *, urgent: bool
    ) -> Mapping[str, str]:
        """Return the MAC of each other machine that answers for one of a muted link's addresses.

        ``urgent`` marks a takeover's first probe, whose broadcasts do not wait for the ARP budget.
        """

    async def announce(
        self,
        netns: Netns,
        interface: str,
        addresses: Sequence[str],
        identity: str,
        parameters: Parameters,
        /,
        *,
        urgent: bool,
    ) -> None:
        """Announce the addresses of a link that was muted, as its parameters say, and at once if ``urgent``."""

    async def carriers(self, records: Mapping[str, Record], reread: Collection[str], /) -> Mapping[str, Sequence[bool]]:
        """Return whether attached links have had carrier since the last call, oldest state first.

        A link without a change is left out, unless its key is new or in ``reread``. Calls must not overlap.
        """

    async def wait_for_carriers(self) -> None:
        """Return once ``carriers`` may have news. Do not call that meanwhile."""

    async def forwards(self, netns: Netns, interface: str, /) -> bool:
        """Return whether a pod's link forwards IPv4 packets."""

    async def has_carrier(self, netns: Netns | None, interface: str, /) -> bool:
        """Return whether a link of a pod, or else of the host, has carrier."""

    async def stop_forwarding(self, netns: Netns, interface: str, /) -> None:
        """Turn off IPv4 forwarding on a pod's link."""

    async def forwards_ipv6(self, netns: Netns, /) -> bool:
        """Return whether a pod forwards IPv6 packets."""

    async def stop_ipv6_forwarding(self, netns: Netns, /) -> None:
        """Turn off IPv6 forwarding in a pod."""

    async def close_cluster(
        self, netns: Netns, interface: str, networks: Sequence[str], links: Sequence[Parameters], /
    ) -> None:
        """Keep a pod with these ``links`` from forwarding from the link of this name into the cluster's networks."""

    async def topology(self, *, other_namespaces: bool = True) -> Topology:
        """Read the host's links and what uses them; ``other_namespaces`` includes upper links there."""

    async def watch(self, removed: Callable[[Callable[[str], bool]], None]) -> None:
        """Call ``removed`` whenever a link may have left a pod, until cancelled.

        Its argument is a function that takes a ``Link.identity`` and returns whether that link may be the one.
        """


class CdiFiles(Protocol):
    """The CDI specs of this driver. All changes are atomic and idempotent, and may raise ``DragomanError``.

    A device's *guard* is a spec that exists only while its link is in the pod, so containers cannot start without it.
    """

    def device_id(self, key: AllocationKey) -> str:
        """Return the CDI id of a device."""

    def guard_id(self, key: AllocationKey) -> str:
        """Return the CDI id of a guard."""

    def guard_mount(self, key: AllocationKey) -> str:
        """Return the path that the guard mounts in the containers that reference the device."""

    def is_guard_of(self, key: AllocationKey, source: str, netns: Netns, pid: int) -> bool:
        """Return whether a guard that mounts ``source`` can be that of the sandbox with this namespace and process."""

    async def write_device(self, key: AllocationKey, edits: ContainerEdits) -> None:
        """Write the device's spec."""

    async def mark_prepared(self, key: AllocationKey) -> None:
        """Leave evidence of a prepared device that has no spec besides its guard's."""

    async def remove_device(self, key: AllocationKey) -> None:
        """Remove the device's spec."""

    async def open_guard(self, key: AllocationKey, netns: Netns, edits: ContainerEdits | None = None) -> None:
        """Write the guard's spec, with the edits of a device that has no other."""

    async def open_mappable_guard(
        self, key: AllocationKey, netns: Netns, pid: int | None, edits: ContainerEdits | None = None
    ) -> None:
        """Write the guard's spec for a pod with a user namespace. ``pid`` is its sandbox's, or None while unknown."""

    async def close_guard(self, key: AllocationKey) -> None:
        """Remove the guard's spec."""

    async def remove(self, key: AllocationKey) -> None:
        """Remove all files of an allocation."""

    async def prune(self, keep: Collection[AllocationKey]) -> None:
        """Remove the specs of all other allocations."""
