"""``InPodManager``: base of device managers whose links are created inside the pod.

A *port* is a link that is a member of such a link, which is then the port's *master*. A device's *siblings* are the
other devices of its claim. A *record* is what the ledger has stored about one prepared device.
"""

import contextlib
from collections.abc import Collection, Iterable, Sequence
from dataclasses import dataclass, replace

from dragoman_hookspecs import (
    Allocation,
    AttachDevice,
    Attached,
    AttachPending,
    CheckConfig,
    Context,
    DetachDevice,
    DeviceError,
    Fault,
    FreeDevice,
    InvalidConfig,
    Inventory,
    JsonObject,
    Link,
    LinkSource,
    Netns,
    Prepared,
    Problem,
    Record,
    RecoverDevices,
    Recovered,
    Recovery,
    SetupDevice,
    Verified,
    VerifyDevices,
    hookimpl,
)
from dragoman_kit import titles
from dragoman_kit.hardware.pci_drivers import is_vfio
from dragoman_kit.host import identity, tags
from dragoman_kit.netlink import LinkInfo, Netlink, step
from dragoman_kit.parameter_rules import check_parameters
from dragoman_kit.pod import Leases, _autoconfigured, _links, _mtu, delete_inside
from dragoman_kit.pod._created import OpenPod, open_pod
from dragoman_kit.pod._dhcp.problems import lease_problems
from dragoman_kit.pod._withheld_routes import route_problems


@dataclass(frozen=True, slots=True)
class Port:
    """A device whose link is to be a port. ``link`` is None while it is not in the pod."""

    allocation: Allocation
    link: LinkInfo | None = None


class InPodManager[S]:
    """Implements the hooks for a link that exists only in the pod, such as a bond over other links of its claim.

    A subclass lists its devices, creates the link, and names the requests whose links become its ports. The link is
    created once all of those are in the pod, and gets the common parameters as a moved link does. A port that is lost
    rejoins when it returns, and so does one that the pod has removed. New containers wait meanwhile. If the link takes
    another port's MAC, the claim's status follows. The link is deleted before its ports return to the host.

    The link carries a *tag* in its alias, which names its manager and allocation. No link without that tag is ever
    deleted.

    ``type`` must be the type in the manager's descriptor. It is part of the tag. With ``redundant``, the link
    works with any one of its ports, so containers can start while others are lost.
    """

    # Plugins subclass this, and may already use any name that is not defined here. To avoid a clash, a new member must
    # have a name-mangled name (``__name``), or be a function of the module.
    type = ""
    redundant = False

    def __init__(self, context: Context, settings: S) -> None:
        if not self.type:
            raise DeviceError(f"manager {type(self).__name__} has no type; give it that of its descriptor")
        self.context = context
        self.settings = settings
        self.__leases = Leases(context.state_dir / "dhcp-leases", context.logger, wait=1.0)
        self.__configured: dict[str, Netns] = {}
        """For each link that this run of the agent has finished configuring, by identity: the namespace of its pod."""

    def inventory(self) -> Inventory:
        """Return all devices. Override this."""
        raise NotImplementedError(f"manager {self.type} has no inventory")

    def make_link(self, netlink: Netlink, name: str, allocation: Allocation, ports: Sequence[Port]) -> None:
        """Create the link under exactly that name, and leave it down. ``netlink`` is the pod's. Override this.

        It is tagged and renamed afterwards, and the ports join. Kernel errors (``OSError``) need not be caught.
        """
        raise NotImplementedError(f"manager {self.type} has no make_link")

    def port_requests(self, allocation: Allocation) -> Collection[str]:
        """Return the claim's requests whose links become ports, in the order in which they join. By default none."""
        del allocation
        return ()

    def check_ports(self, allocation: Allocation, ports: Sequence[Port]) -> Iterable[Fault]:
        """Return why the link cannot work with these ports. The claim is then not prepared."""
        del allocation, ports
        return ()

    def waits_for(self, link: LinkInfo) -> str:
        """Return why the configured link is not ready for containers yet, or "". It is asked again every second."""
        del link
        return ""

    def problems(self, record: Record, link: LinkInfo, ports: Sequence[Port]) -> Iterable[Problem]:
        """Return what to warn of while the link is in its pod. It is called at each verification."""
        del record, link, ports
        return ()

    def add_port(self, netlink: Netlink, link: LinkInfo, port: LinkInfo) -> None:
        """Make ``port`` a port of ``link``. The port is up, so a bond overrides this to take the port down first."""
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

        ports: list[Port] = []
        for name in self.port_requests(request.allocation):
            members = [sibling for sibling in request.siblings if _is_of(name, sibling)]
            if not members:
                return InvalidConfig.at("", f"port {name} must be another request of this claim and driver; add it")
            if not all(map(_has_link, members)):
                return InvalidConfig.at("", _no_link(name))
            ports += map(Port, members)
        faults = list(self.check_ports(request.allocation, ports))
        return InvalidConfig(faults) if faults else None

    @hookimpl
    def setup_device(self, request: SetupDevice) -> Prepared:
        """Choose the link's tag, and the name that it has without ``podIfName``."""
        allocation = request.allocation
        # A shared device has one link for each share, and each needs a name of its own.
        suffix = f"-{tags.digest(allocation.share_id, 6)}" if allocation.share_id else ""
        tag = tags.tag(tags.owner(self.context.driver_name, self.type), allocation)
        name = tags.fitting_name(allocation.device.name, suffix)
        return Prepared(target=self.__complete(Link(name=name, identity=identity.of_tag(tag)), allocation))

    @hookimpl
    def attach_device(self, request: AttachDevice) -> Attached:
        """Wait for the ports, then create and configure the link. A repeated call keeps it."""
        record, target = request.record, request.netns
        prepared, link = _prepared(record)
        allocation, parameters = record.allocation, record.allocation.parameters
        with step(f"create link {parameters.pod_if_name or link.name} in the pod"), open_pod(target) as pod:
            if pod is None:
                raise DeviceError(f"link {link.name} cannot be created: the pod's network namespace has ended")
            ports = self.__ports(pod.netlink.links(), record, target)
            if absent := next((port.allocation for port in ports if port.link is None), None):
                raise AttachPending(
                    f"it waits for its port, {titles.of_allocation(absent)} of request {absent.request}"
                )

            # A repeated call must not create the link again if it is finished, or only waits for its DHCP lease.
            configured = self.__configured.get(link.identity) == target
            if not (configured or self.__leases.pending(link.identity, target)):
                pod.create(link, parameters, lambda netlink, name: self.make_link(netlink, name, allocation, ports))
            self.__join(pod, pod.require(link), [port.link for port in ports if port.link])
            if configured:
                attached = _links.describe(pod.netlink, pod.require(link), given=())
            else:
                attached = pod.configure(link, record, self.context.host, self.__leases, request.pod_name)
            self.__configured[link.identity] = target

            ready = pod.require(link)
            if reason := self.waits_for(ready):
                raise AttachPending(reason)
        return replace(attached, mac=ready.mac, state=prepared.state)

    @hookimpl
    def detach_device(self, request: DetachDevice) -> JsonObject:
        """Release the DHCP lease, delete the link, and undo what its parameters changed in the pod."""
        prepared, link = _prepared(request.record)
        parameters = request.record.allocation.parameters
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
        """Report new addresses or a new MAC, the ports that have to rejoin, and the subclass's ``problems``."""
        return [self.__verify(record) for record in request.records]

    def __complete(self, link: Link, allocation: Allocation) -> Link:
        """Return the link marked as created in the pod, and with the names of its port requests if ``redundant``."""
        redundant = tuple(self.port_requests(allocation)) if self.redundant else ()
        return replace(link, created_in_pod=True, redundant_ports=redundant)

    def __ports(self, links: Sequence[LinkInfo], record: Record, target: Netns) -> list[Port]:
        """Return the ports of a record's link in the order in which they join. ``links`` are those of the pod."""
        names = self.port_requests(record.allocation)
        members = (sibling for name in names for sibling in record.siblings if _is_of(name, sibling.allocation))
        return [Port(member.allocation, _find_port(links, member, target)) for member in members]

    def __join(self, pod: OpenPod, link: LinkInfo, ports: Sequence[LinkInfo]) -> None:
        for port in ports:
            with step(f"make link {port.name} a port of {link.name}"):
                # Read again: deleting a leftover link has freed its ports.
                master = (pod.netlink.link_at(port.index) or port).master
                if master is None:
                    self.add_port(pod.netlink, link, port)
                elif master != link.index:
                    raise DeviceError(f"link {port.name} cannot join {link.name}: it is in another bond, bridge or VRF")

    def __verify(self, record: Record) -> Verified:
        """Compare one record with its link in the pod."""
        # The record's ``attached`` with the present MTU and addresses, if they differ.
        readdressed = _mtu.updated(record, _autoconfigured.updated(record, _links.current(record, self.__leases)))
        link_problems = (
            *lease_problems(record, self.__leases),
            *route_problems(record),
            *_mtu.problems(record, readdressed),
        )
        if record.attached and record.netns:
            # What one pod does to its links must not stop the verification of all others.
            with contextlib.suppress(DeviceError, OSError), open_pod(record.netns) as pod:
                links = pod.netlink.links() if pod else []
                _, target = _prepared(record)
                if link := identity.find(links, target.identity):
                    ports = self.__ports(links, record, record.netns)
                    current = readdressed or record.attached
                    # Report a MAC that the link has taken from a port. Any other MAC was set by the pod itself.
                    if any(port.link and port.link.mac == link.mac for port in ports):
                        current = replace(current, mac=link.mac)
                    return Verified(
                        attached=None if current == record.attached else current,
                        drift=tuple(f"{port.name} is not a port of {link.name}" for port in _without_master(ports)),
                        problems=(*link_problems, *self.problems(record, link, ports)),
                    )
        return Verified(attached=readdressed, problems=link_problems)

    def __recover(self, record: Record) -> Recovered:
        prepared, link = _prepared(record)
        if record.attached and record.netns:
            try:
                with step(f"repair link {link.name}"), open_pod(record.netns) as pod:
                    if pod is not None:
                        self.__rejoin(pod, record)
            except DeviceError as error:  # The link still works, and the next verification reports the port.
                self.context.logger.warning("%s", error)

        # A record that release 0.1.1 has rewritten lacks the fields of ``__complete``, so add them again.
        complete = self.__complete(link, record.allocation)
        if complete == link:
            return Recovered(outcome=Recovery.INTACT)
        return Recovered(outcome=Recovery.RESTORED, prepared=replace(prepared, target=complete))

    def __rejoin(self, pod: OpenPod, record: Record) -> None:
        """Make the ports that have no master join the record's link again."""
        links = pod.netlink.links()
        _, target = _prepared(record)
        link = identity.find(links, target.identity)
        if link is None:
            return
        loose_ports = _without_master(self.__ports(links, record, pod.target))
        if not loose_ports:
            return

        self.__join(pod, link, loose_ports)
        mac = record.allocation.parameters.mac
        if mac and link.mac != mac.lower():  # A bond forgets its MAC with its last port.
            pod.netlink.set_link(link.index, address=mac)


def _without_master(ports: Sequence[Port]) -> list[LinkInfo]:
    """Return the ports that are in the pod without a master. One that the pod has put elsewhere stays there."""
    return [port.link for port in ports if port.link and port.link.master is None]


def _has_link(allocation: Allocation) -> bool:
    """Return whether the device brings a link into the pod.

    If the parameter ``driver`` is set, a PCI function will be rebound to that driver, so its present one is ignored.
    """
    if driver := getattr(allocation.parameters.own, "driver", None):
        return not is_vfio(str(driver))
    return allocation.device.effective_link_source is not LinkSource.NONE


def _is_of(request: str, allocation: Allocation) -> bool:
    """Return whether the allocation is for this request, or for one of its subrequests (``request/subrequest``)."""
    return request in (allocation.request, allocation.request.partition("/")[0])


def _no_link(request: str) -> str:
    return f"request {request} cannot be a port: its device has no link in the pod, as under vfio; use a kernel link"


def _find_port(links: Sequence[LinkInfo], member: Record, target: Netns) -> LinkInfo | None:
    """Return a sibling's link in the pod, or None if it is not there.

    The name is tried before the identity, because a bond can change the MAC that identifies its port.
    """
    link = member.prepared.target if member.prepared else None
    if not isinstance(link, Link):
        raise DeviceError(_no_link(member.allocation.request))
    if member.attached is None or member.netns != target:
        return None

    named = next((candidate for candidate in links if candidate.name == member.attached.interface), None)
    # Masters are left out of the search by identity: a master has the MAC of a port, possibly of one that has left.
    masters = {candidate.master for candidate in links}
    return named or identity.find((candidate for candidate in links if candidate.index not in masters), link.identity)


def _prepared(record: Record) -> tuple[Prepared, Link]:
    if record.prepared is None or not isinstance(record.prepared.target, Link):
        raise DeviceError(f"device {record.allocation.device.name} was never set up")
    return record.prepared, record.prepared.target
