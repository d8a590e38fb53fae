"""``InPodManager``: base of device managers whose links are created inside the pod."""

from __future__ import annotations

import contextlib
from collections.abc import Collection, Sequence
from dataclasses import replace
from typing import Generic, TypeVar

from dragoman_hookspecs import (
    Allocation,
    AttachDevice,
    Attached,
    AttachPending,
    CheckConfig,
    Context,
    DetachDevice,
    DeviceError,
    FreeDevice,
    InvalidConfig,
    Inventory,
    JsonObject,
    Link,
    LinkSource,
    Netns,
    Prepared,
    Record,
    RecoverDevices,
    Recovered,
    Recovery,
    SetupDevice,
    Verified,
    VerifyDevices,
    hookimpl,
)
from dragoman_hookspecs.parameter_rules import check_parameters
from dragoman_kit.host import identity, tags
from dragoman_kit.netlink import LinkInfo, Netlink, step
from dragoman_kit.pod import Leases, _links, delete_inside
from dragoman_kit.pod._created import OpenPod, open_pod

S = TypeVar("S")


class InPodManager(Generic[S]):
    """Implements the hooks for a link that exists only in the pod, such as a bond over other links of its claim.

    A subclass lists its devices, creates the link, and names the requests whose links become its ports. The link is
    created once all of those are in the pod, and gets the common parameters as a moved link does. A port that is lost
    rejoins when it returns. No link without the tag is ever deleted.

    ``type`` must be the type in the manager's descriptor. It is part of the tag.
    """

    # Subclasses own every name that is not defined here yet, so additions must be name-mangled or module functions.
    type = ""

    def __init__(self, context: Context, settings: S) -> None:
        if not self.type:
            raise DeviceError(f"manager {type(self).__name__} has no type; give it that of its descriptor")
        self.context = context
        self.settings = settings
        self.__leases = Leases(context.state_dir / "dhcp-leases", context.logger, wait=1.0)
        self.__configured: dict[str, Netns] = {}
        """Where this run has finished configuring a link, by identity."""

    def inventory(self) -> Inventory:
        """Return all devices. Override this."""
        raise NotImplementedError(f"manager {self.type} has no inventory")

    def make_link(self, netlink: Netlink, name: str, allocation: Allocation) -> None:
        """Create the link under exactly that name, and leave it down. ``netlink`` is the pod's. Override this.

        The link is tagged and renamed afterwards. Kernel errors (``OSError``) need not be caught.
        """
        raise NotImplementedError(f"manager {self.type} has no make_link")

    def port_requests(self, allocation: Allocation) -> Collection[str]:
        """Return the claim's requests whose links become ports, in the order in which they join. By default none."""
        del allocation
        return ()

    def add_port(self, netlink: Netlink, link: LinkInfo, port: LinkInfo) -> None:
        """Make ``port`` a port of ``link``. It is up, so a bond overrides this to take it down first."""
        netlink.set_link(port.index, master=link.index)

    @hookimpl
    def stop(self) -> None:
        """Stop renewing DHCP leases. The next ``recover_devices``, here or in another agent, continues."""
        self.__leases.stop()

    @hookimpl
    def discover_devices(self) -> Inventory:
        """Return the devices."""
        return self.inventory()

    @hookimpl
    def check_config(self, request: CheckConfig) -> InvalidConfig | None:
        """Check the common parameters, and that the claim has a link for each port."""
        if faults := check_parameters(request.allocation.parameters):
            return InvalidConfig(faults)
        for name in self.port_requests(request.allocation):
            devices = [each.device for each in request.siblings if _is_of(name, each)]
            if not devices:
                return InvalidConfig.at("", f"port {name} must be another request of this claim and driver; add it")
            if any(each.effective_link_source is LinkSource.NONE for each in devices):
                return InvalidConfig.at("", _no_link(name))
        return None

    @hookimpl
    def setup_device(self, request: SetupDevice) -> Prepared:
        """Choose the link's tag, and the name that it has without ``podIfName``."""
        allocation = request.allocation
        suffix = f"-{tags.digest(allocation.share_id, 6)}" if allocation.share_id else ""
        tag = tags.tag(tags.owner(self.context.driver_name, self.type), allocation)
        name = tags.fitting_name(allocation.device.name, suffix)
        return Prepared(target=Link(name=name, identity=identity.of_tag(tag), created_in_pod=True))

    @hookimpl
    def attach_device(self, request: AttachDevice) -> Attached:
        """Wait for the ports, then create and configure the link.

        A repeated call keeps the link, so an override can call this and raise ``AttachPending`` until it has carrier.
        """
        record, target = request.record, request.netns
        prepared, link = _prepared(record)
        allocation, parameters = record.allocation, record.allocation.parameters
        with step(f"create link {parameters.pod_if_name or link.name} in the pod"), open_pod(target) as pod:
            if pod is None:
                raise DeviceError(f"link {link.name} cannot be created: the pod's network namespace has ended")
            ports = self.__all_ports(pod, record)
            configured = self.__configured.get(link.identity) == target
            if not (configured or self.__leases.pending(link.identity, target)):
                pod.create(link, parameters, lambda netlink, name: self.make_link(netlink, name, allocation))
            self.__join(pod, pod.require(link), ports)
            if configured:
                attached = _links.describe(pod.netlink, pod.require(link))
            else:
                gateways = record.addresses.gateways if record.addresses else ()
                attached = pod.configure(link, parameters, self.context.host, self.__leases, gateways)
        self.__configured[link.identity] = target
        return replace(attached, state=prepared.state)

    @hookimpl
    def detach_device(self, request: DetachDevice) -> JsonObject:
        """Release the DHCP lease, delete the link, and undo what its parameters changed in the pod."""
        (prepared, link), parameters = _prepared(request.record), request.record.allocation.parameters
        self.__configured.pop(link.identity, None)
        if parameters.dhcp:
            with step(f"release the lease of link {link.name}"):
                self.__leases.release(link.identity, request.netns)
        if request.netns is not None:
            delete_inside(link, request.netns, parameters=parameters)
        return prepared.state

    @hookimpl
    def free_device(self, request: FreeDevice) -> None:
        """Do nothing: a detached device has left nothing behind."""

    @hookimpl
    def recover_devices(self, request: RecoverDevices) -> Sequence[Recovered]:
        """Resume DHCP leases, and let the ports rejoin that have returned to their pod."""
        self.__leases.resume()
        return [self.__recover(record) for record in request.records]

    @hookimpl
    def verify_devices(self, request: VerifyDevices) -> Sequence[Verified]:
        """Report a new DHCP lease, and the ports that have to rejoin. The agent itself reports a port that is lost."""
        return [
            Verified(attached=_links.current(record, self.__leases), drift=self.__drift(record))
            for record in request.records
        ]

    def __members(self, record: Record) -> list[Record]:
        names = self.port_requests(record.allocation)
        return [each for name in names for each in record.siblings if _is_of(name, each.allocation)]

    def __all_ports(self, pod: OpenPod, record: Record) -> list[LinkInfo]:
        links, ports = pod.netlink.links(), []
        for member in self.__members(record):
            request = member.allocation.request
            if not (member.prepared and isinstance(member.prepared.target, Link)):
                raise DeviceError(_no_link(request))
            if (port := _find_port(links, member, pod.target)) is None:
                raise AttachPending(
                    f"it waits for its port, device {member.allocation.device.name} of request {request}"
                )
            ports.append(port)
        return ports

    def __join(self, pod: OpenPod, link: LinkInfo, ports: Sequence[LinkInfo]) -> None:
        for port in ports:
            with step(f"make link {port.name} a port of {link.name}"):
                # Read again: deleting a leftover link has freed its ports.
                master = (pod.netlink.link_at(port.index) or port).master
                if master is None:
                    self.add_port(pod.netlink, link, port)
                elif master != link.index:
                    raise DeviceError(f"link {port.name} cannot join {link.name}: it is in another bond, bridge or VRF")

    def __loose_ports(self, pod: OpenPod, record: Record) -> list[LinkInfo]:
        """Return the ports that are in the pod without a master. One that the pod has put elsewhere stays there."""
        links = pod.netlink.links()
        ports = (_find_port(links, member, pod.target) for member in self.__members(record))
        return [port for port in ports if port and port.master is None]

    def __drift(self, record: Record) -> tuple[str, ...]:
        if record.attached and record.netns and self.__members(record):
            # What one pod does to its links must not stop the verification of all others.
            with contextlib.suppress(DeviceError, OSError), open_pod(record.netns) as pod:
                if pod and (ports := self.__loose_ports(pod, record)):
                    name = pod.require(_prepared(record)[1]).name
                    return tuple(f"{port.name} is not a port of {name}" for port in ports)
        return ()

    def __recover(self, record: Record) -> Recovered:
        prepared, link = _prepared(record)
        if record.netns and self.__drift(record):
            try:
                with step(f"repair link {link.name}"), open_pod(record.netns) as pod:
                    if pod is not None:
                        self.__join(pod, pod.require(link), self.__loose_ports(pod, record))
            except DeviceError as error:  # The link still works, and the next verification reports the port.
                self.context.logger.warning("%s", error)
        if link.created_in_pod:
            return Recovered(outcome=Recovery.INTACT)
        # An agent of release 0.1.1 has written the record again, without the field that it does not know.
        restored = replace(prepared, target=replace(link, created_in_pod=True))
        return Recovered(outcome=Recovery.RESTORED, prepared=restored)


def _is_of(request: str, allocation: Allocation) -> bool:
    return request in (allocation.request, allocation.request.partition("/")[0])


def _no_link(request: str) -> str:
    return f"request {request} cannot be a port: its device puts no link into the pod; select a device that does"


def _find_port(links: Sequence[LinkInfo], member: Record, target: Netns) -> LinkInfo | None:
    """Find a sibling's link by its name, because a bond can change the MAC that identifies it, or by its identity."""
    link = member.prepared.target if member.prepared else None
    if member.attached is None or member.netns != target or not isinstance(link, Link):
        return None
    named = next((each for each in links if each.name == member.attached.interface), None)
    masters = {each.master for each in links}  # They have the MAC of a port, possibly of one that has left.
    return named or identity.find((each for each in links if each.index not in masters), link.identity)


def _prepared(record: Record) -> tuple[Prepared, Link]:
    if record.prepared is None or not isinstance(record.prepared.target, Link):
        raise DeviceError(f"device {record.allocation.device.name} was never set up")
    return record.prepared, record.prepared.target
