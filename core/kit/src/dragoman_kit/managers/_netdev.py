"""``NetdevManager``: base of device managers whose devices are links that go into pods.

A *record* is what the ledger has stored about one prepared device. Its *snapshot* is the link's state on the host, from
which the link is restored when it returns. The agent stores the snapshot just before an attach, and drops it after the
detach. So a record with a snapshot means that the link may be in a pod.

A link's *identity*, such as its PCI address, finds it under any name. A *tag* is a text in the alias of a created link
that names its manager and allocation. A *companion* is a device that goes into the pod together with a link, such as
its RDMA device.

In a *recovery*, for example after a restart or a reboot, the agent passes records to ``recover_devices``, and the
manager makes the host match them again. A *complete* recovery has all prepared records of this manager, so it also
deletes the created links that are left over.
"""

from collections.abc import Mapping, Sequence
from dataclasses import replace
from functools import partial

from dragoman_hookspecs import (
    Allocation,
    AttachDevice,
    Attached,
    CheckConfig,
    Context,
    DescribeDevice,
    DetachDevice,
    Device,
    DeviceError,
    FreeDevice,
    InvalidConfig,
    Inventory,
    JsonObject,
    Link,
    LinkSource,
    Metadata,
    PlanDevice,
    Prepared,
    Record,
    RecoverDevices,
    Recovered,
    Recovery,
    SetupDevice,
    Verified,
    VerifyDevices,
    WatchDevices,
    hookimpl,
)
from dragoman_kit.host import created_links, host_links, identity, tags
from dragoman_kit.host._snapshot import take_snapshot
from dragoman_kit.managers import _host_link
from dragoman_kit.managers._companions import Companions, Mover
from dragoman_kit.netlink import LinkInfo, Netlink, step, watch_links
from dragoman_kit.netlink._link_snapshot import as_snapshot
from dragoman_kit.parameter_rules import check_parameters
from dragoman_kit.pod import Leases, _autoconfigured, _links, _mtu, move_back, move_in
from dragoman_kit.pod._dhcp.problems import lease_problems
from dragoman_kit.pod._withheld_routes import route_problems


class NetdevManager[S]:
    """Implements the hooks of a manager. A subclass lists its devices and, if it creates links, says how.

    What happens depends on the device's ``LinkSource``. A host link is found by its ``identity``, moved and restored,
    together with the companions that the ``movers`` find. A created link comes from ``make_link`` at setup and is
    deleted at free; it carries a tag in its alias, and no link without that tag is ever deleted. For a device without
    a link the hooks do nothing.

    ``type`` must be the type in the plugin's ``DeviceManager``, its descriptor. It is part of the tag.
    """

    # Plugins subclass this, and may already use any name that is not defined here. To avoid a clash, a new member must
    # have a name-mangled name (``__name``), or be a function of the module.
    type = ""
    __movers: Sequence[Mover] = ()

    def __init__(self, context: Context, settings: S, *, movers: Sequence[Mover] = ()) -> None:
        if not self.type:
            raise DeviceError(f"manager {type(self).__name__} has no type; give it that of its descriptor")
        self.context = context
        self.settings = settings
        self._owner = tags.owner(context.driver_name, self.type)
        self._set_up: set[str] = set()
        """The tags in use. A complete recovery deletes every link that this manager has created with another tag.

        A tag is added when its link is set up, or when a complete recovery gets its record.
        """
        self.__recorded: set[str] = set()
        """The tags for which a recovery has seen a record. They show which tags in use have become stale.

        If a complete recovery gets no record for a tag in use, there are two cases. A tag in this set had a record and
        has lost it, so its link is deleted. Any other tag may belong to a setup that is too new to have a record, so
        its link is kept.
        """
        self.__movers = movers
        self.__leases = Leases(context.state_dir / "dhcp-leases", context.logger, wait=1.0)

    def inventory(self) -> Inventory:
        """Return all devices. Override this."""
        raise NotImplementedError(f"manager {self.type} has no inventory")

    def make_link(self, netlink: Netlink, name: str, allocation: Allocation) -> None:
        """Create a device's link on the host under exactly that name. Override this if the manager creates links.

        The link is tagged and renamed afterwards. Kernel errors (``OSError``) need not be caught.
        """
        raise DeviceError(f"manager {self.type} has no make_link and makes no link for device {allocation.device.name}")

    def host_name(self, device: Device) -> str:
        """Return the host-side name of a created link: the attribute ``kernelIfName``, or the device's name."""
        return str(device.attributes.get("kernelIfName") or tags.fitting_name(device.name))

    @hookimpl
    def stop(self) -> None:
        """Stop renewing DHCP leases. The next ``recover_devices``, here or in another agent, continues."""
        self.__leases.stop()

    @hookimpl
    def discover_devices(self) -> Inventory:
        """Return the devices, except those whose link name is taken by a foreign link."""
        inventory = self.inventory()
        if not any(map(_is_created, inventory.devices)):
            return inventory
        with step(f"look for links that are in the way of {self.type} devices"), Netlink() as netlink:
            taken = created_links.by_name(host_links(netlink))
        usable = tuple(device for device in inventory.devices if not self._is_blocked(taken, device))
        return replace(inventory, devices=usable)

    @hookimpl
    def watch_devices(self, request: WatchDevices) -> None:
        """Request a scan whenever links change."""
        watch_links(request.changed, request.stopped)

    @hookimpl
    def check_config(self, request: CheckConfig) -> InvalidConfig | None:
        """Check the common parameters, also for callers other than the agent."""
        faults = check_parameters(request.allocation.parameters)
        return InvalidConfig(faults) if faults else None

    @hookimpl
    def plan_device(self, request: PlanDevice) -> JsonObject:
        """Choose the name and tag of a link that will be created."""
        allocation = request.allocation
        if not _is_created(allocation.device):
            return {}
        name = self.host_name(allocation.device)
        if allocation.share_id:
            # A shared device has one link for each share, and each needs a name of its own.
            name = tags.fitting_name(name, f"-{tags.digest(allocation.share_id, 6)}")
        return {"name": name, "tag": tags.tag(self._owner, allocation)}

    @hookimpl
    def setup_device(self, request: SetupDevice) -> Prepared:
        """Create or find the link."""
        prepared, _ = self._prepare(request.allocation, request.plan)
        return prepared

    @hookimpl
    def attach_device(self, request: AttachDevice) -> Attached:
        """Move the link into the pod and configure it."""
        record = request.record
        prepared = _prepared(record)
        assert isinstance(prepared.target, Link)
        host, companions = self.context.host, Companions(self.context.host, self.__movers)
        # The agent passes the snapshot that it has stored. Take one now if the caller has none.
        snapshot = as_snapshot(record.snapshot or take_snapshot(prepared.target, host))
        snapshot = companions.before_move_in(record, snapshot, request.netns)

        parameters = record.allocation.parameters
        gateways = record.addresses.gateways if record.addresses else ()
        attached = move_in(
            snapshot,
            parameters,
            request.netns,
            host=host,
            leases=self.__leases,
            gateways=gateways,
            pod_name=request.pod_name,
            safeguards=record.safeguards,
        )
        return replace(attached, state=prepared.state | companions.move_in(record, request.netns))

    @hookimpl
    def detach_device(self, request: DetachDevice) -> JsonObject:
        """Return the link to the host. ``gone`` in the state means that it was destroyed with the pod."""
        record, host = request.record, self.context.host
        state = {key: value for key, value in _prepared(record).state.items() if key != "gone"}
        if record.snapshot is None:  # The link has not left the host.
            return state

        # The function ``move_back`` returns only the link, given its snapshot. The method of ``Companions`` returns the
        # companions first, and then calls that function.
        move_link = partial(
            move_back,
            target=request.netns,
            host=host,
            parameters=record.allocation.parameters,
            leases=self.__leases,
        )
        is_back = Companions(host, self.__movers).move_back(
            record, as_snapshot(record.snapshot), request.netns, move_link
        )
        return state if is_back else {**state, "gone": True}

    @hookimpl
    def free_device(self, request: FreeDevice) -> None:
        """Delete the link if it was created for this allocation."""
        tag = tags.tag(self._owner, request.record.allocation)
        if _is_created(request.record.allocation.device):
            created_links.remove(tag)
        self._set_up.discard(tag)
        self.__recorded.discard(tag)

    @hookimpl
    def recover_devices(self, request: RecoverDevices) -> Sequence[Recovered]:
        """Resume DHCP leases and recreate missing links.

        If the request has all of this manager's records (``complete``), also delete the links that none of them needs.
        """
        self.__leases.resume()

        record_tags = {tags.tag(self._owner, record.allocation) for record in request.records}
        self.__recorded |= record_tags
        if request.complete:
            # 1. Drop the stale tags: those that had a record in an earlier recovery, and have none now. The agent drops
            # a record without ``free_device`` when another claim's pod has got the same device.
            self._set_up -= self.__recorded - record_tags
            # 2. Every present record is in use, also one from before a restart. A host link's tag matches no link.
            self._set_up |= record_tags
            self.__recorded = record_tags
            # 3. Delete the created links whose tags are not in use. Pass the live set, not a copy: a concurrent setup
            # adds to it before it creates its link.
            for name in created_links.prune(self._owner, self._set_up):
                self.context.logger.warning("link %s of a claim that is no longer known was deleted", name)

        if not request.records:
            return []
        with step(f"look for the links of {self.type} devices"), Netlink() as netlink:
            present = created_links.by_name(host_links(netlink))
        return [self._recover(record, present) for record in request.records]

    @hookimpl
    def verify_devices(self, request: VerifyDevices) -> Sequence[Verified]:
        """Report a link's new addresses and MTU, an ended lease, an unusable route, and changed RDMA devices."""
        results = []
        for record in request.records:
            # ``attached`` is an update of ``record.attached``, or None if the link's addresses and MTU are the same.
            # ``current`` looks for a change of the DHCP lease, and ``updated`` adds those by IPv6 autoconfiguration.
            attached = _autoconfigured.updated(record, _links.current(record, self.__leases))
            attached = _mtu.updated(record, attached)
            problems = (
                *lease_problems(record, self.__leases),
                *route_problems(record),
                *_mtu.problems(record, attached),
            )
            results.append(Verified(attached=attached, problems=problems))
        return Companions(self.context.host, self.__movers).verify(request.records, results)

    @hookimpl
    def device_metadata(self, request: DescribeDevice) -> Metadata:
        """Replace the published link name, MAC and RDMA device, which a reboot or a rebind may have changed."""
        return Metadata(attributes=_host_link.changed_attributes(request.record))

    def _prepare(self, allocation: Allocation, plan: JsonObject) -> tuple[Prepared, bool]:
        """Prepare a device, and also return whether a link was created."""
        device = allocation.device
        if device.effective_link_source is LinkSource.NONE:
            return Prepared(), False
        if device.effective_link_source is LinkSource.HOST:
            return _host_link.prepare(device, Companions(self.context.host, self.__movers)), False

        # The agent always passes a plan, but another caller may have skipped ``plan_device``.
        plan = plan or self.plan_device(PlanDevice(allocation=allocation))
        name, tag = plan["name"], plan["tag"]
        self._set_up.add(tag)
        was_created = created_links.ensure(
            name, tag, lambda netlink, staging: self.make_link(netlink, staging, allocation)
        )
        return Prepared(state=plan, target=Link(name=name, identity=identity.of_tag(tag))), was_created

    def _recover(self, record: Record, present: Mapping[str, LinkInfo]) -> Recovered:
        """Prepare a record's device again if it needs that. ``present`` are the host's links by name.

        There are three cases:

        1. Nothing to do: the link may be in a pod, the device has no link, or its created link is on the host.
        2. A host link is on the host under its prepared name. Its MAC and its companions are read again.
        3. The link is not known to be there, as after a reboot or a rename. The setup is repeated, which recreates a
           created link, and searches for a host link by its identity.

        Cases 2 and 3 end as LOST if they fail, as RESTORED if they have changed something, and otherwise as INTACT.
        """
        # A link in a pod cannot be seen from the host's namespace. The agent verifies such links itself.
        may_be_in_pod = record.attached is not None or record.snapshot is not None
        device = record.allocation.device
        has_no_link = device.effective_link_source is LinkSource.NONE
        is_on_host = _is_on_host(record, present)
        created_link_exists = is_on_host and _is_created(device)
        if may_be_in_pod or has_no_link or created_link_exists:  # case 1
            return Recovered(outcome=Recovery.INTACT)

        try:
            if record.prepared and is_on_host:  # case 2: only a host link gets here
                companions = Companions(self.context.host, self.__movers)
                prepared = _host_link.refresh(device, record.prepared, present, companions)
                was_created = False
            else:  # case 3
                prepared, was_created = self._prepare(record.allocation, record.plan)
        except DeviceError as error:
            return Recovered(outcome=Recovery.LOST, message=str(error))

        if was_created or prepared != record.prepared:
            return Recovered(outcome=Recovery.RESTORED, prepared=prepared)
        return Recovered(outcome=Recovery.INTACT)

    def _is_blocked(self, taken: Mapping[str, LinkInfo], device: Device) -> bool:
        """Return whether a foreign link has the name that the device's link needs, and log that."""
        if not _is_created(device) or device.allow_multiple_allocations:
            return False
        link = taken.get(self.host_name(device))
        if link is None or created_links.is_of(self._owner, link):
            return False
        self.context.logger.warning(
            "device %s is not offered: link %s exists and is not ours; rename it", device.name, self.host_name(device)
        )
        return True


def _is_created(device: Device) -> bool:
    return device.effective_link_source is LinkSource.CREATED


def _is_on_host(record: Record, present: Mapping[str, LinkInfo]) -> bool:
    """Return whether the link is on the host under the name that was prepared."""
    prepared = record.prepared
    if prepared is None or not isinstance(prepared.target, Link) or "gone" in prepared.state:
        return False
    link = present.get(prepared.target.name)
    if link is None or link.name != prepared.target.name:  # ``present`` also has links under their alternative names.
        return False
    return identity.is_surely(prepared.target.identity, link)


def _prepared(record: Record) -> Prepared:
    if record.prepared is None:
        raise DeviceError(f"device {record.allocation.device.name} was never set up")
    return record.prepared
