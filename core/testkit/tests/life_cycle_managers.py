"""Managers of each kind of device that keep or break the life cycle. ``test_contract`` runs a copy of this file."""

from dataclasses import dataclass, replace

from dragoman_hookspecs import (
    Attached,
    ContainerEdits,
    Device,
    DeviceError,
    DeviceManager,
    DeviceNode,
    InPlace,
    Inventory,
    LinkSource,
    Metadata,
    NetworkData,
    NoSettings,
    Prepared,
    Recovered,
    Recovery,
    Verified,
    hookimpl,
)
from dragoman_kit import netns
from dragoman_kit.managers import NetdevManager
from dragoman_kit.netlink import Netlink
from dragoman_testkit.contract import ManagerContract, ObservedDevice, reconfigure_link

VLAN = 100


@dataclass
class Function:
    group: int
    vlan: int = 0
    promiscuous: bool = False
    leased: bool = False

    @property
    def node(self):
        return f"/dev/card/{self.group}"

    @property
    def mac(self):
        return f"02:00:00:00:00:{self.group:02x}"


CARD = {}


def function(record):
    return CARD[record.allocation.device.name]


class Linkless:
    """As a function under vfio: a node and a MAC that change with each boot, and a VLAN that the host sets."""

    target = None

    def __init__(self, context, settings):
        pass

    @hookimpl
    def discover_devices(self):
        devices = (
            Device(name=name, identity=name, link_source=LinkSource.NONE, attributes={"group": each.group})
            for name, each in CARD.items()
        )
        return Inventory(devices=tuple(devices))

    @hookimpl
    def setup_device(self, request):
        function(request).vlan = VLAN
        return Prepared(state={"group": function(request).group}, target=self.target)

    @hookimpl
    def free_device(self, request):
        function(request.record).vlan, function(request.record).promiscuous = 0, False

    @hookimpl
    def recover_devices(self, request):
        return [self.recover(record) for record in request.records]

    @hookimpl
    def verify_devices(self, request):
        return [self.verify(record) for record in request.records]

    @hookimpl
    def container_edits(self, request):
        node = self.stored(request.record).node
        return ContainerEdits(env={"NODE": node}, device_nodes=(DeviceNode(path=node),))

    @hookimpl
    def device_metadata(self, request):
        stored = self.stored(request.record)
        return Metadata(attributes={"group": stored.group}, network_data=NetworkData(hardware_address=stored.mac))

    def stored(self, record):
        return Function(record.prepared.state["group"])

    def published(self, record):
        return Function(record.allocation.device.attributes["group"])

    def recover(self, record):
        prepared = self.setup_device(record)
        return Recovered(
            outcome=Recovery.INTACT if prepared == record.prepared else Recovery.RESTORED, prepared=prepared
        )

    def verify(self, record):
        if function(record).group != self.stored(record).group:
            return Verified(lost="it has another group")
        return Verified(drift=() if function(record).vlan == VLAN else ("vlan differs",))


class Leased(Linkless):
    """As a queue, or an RDMA device that is moved into the pod's namespace."""

    target = InPlace(name="")

    @hookimpl
    def attach_device(self, request):
        if not netns.same(request.netns):
            raise DeviceError("the pod is gone")
        function(request.record).leased = True
        return Attached(interface="")

    @hookimpl
    def detach_device(self, request):
        function(request.record).leased = function(request.record).promiscuous = False
        return request.record.prepared.state

    def verify(self, record):
        return Verified(lost="no lease") if record.attached and not function(record).leased else super().verify(record)


class Linked(NetdevManager[NoSettings]):
    type = "broken"

    def inventory(self):
        return Inventory(devices=(Device(name="made0", identity="x"),))

    def make_link(self, netlink, name, allocation):
        netlink.add_link(name, "ifb")


class AlwaysLost(Linkless):
    def verify(self, record):
        return Verified(lost="lost")


class RepairsInVerify(Linkless):
    def verify(self, record):
        found = super().verify(record)
        function(record).vlan = VLAN
        return found


class IgnoresGroup(Linkless):
    def verify(self, record):
        return Verified()


class IgnoresVlan(Linkless):
    def verify(self, record):
        return replace(super().verify(record), drift=())


class DriftIsLoss(Linkless):
    def verify(self, record):
        found = super().verify(record)
        return replace(found, lost=found.lost or "".join(found.drift))


class NeverRepairs(Linkless):
    def recover(self, record):
        return Recovered(outcome=Recovery.INTACT)


class VerifiesBackwards(Linkless):
    @hookimpl
    def verify_devices(self, request):
        return super().verify_devices(request)[::-1]


class StaleNode(Linkless):
    @hookimpl
    def container_edits(self, request):
        return ContainerEdits(device_nodes=(DeviceNode(path=self.published(request.record).node),))


class StaleVariable(Linkless):
    @hookimpl
    def container_edits(self, request):
        return replace(super().container_edits(request), env={"NODE": self.published(request.record).node})


class StaleMac(Linkless):
    @hookimpl
    def device_metadata(self, request):
        network = NetworkData(hardware_address=self.published(request.record).mac)
        return replace(super().device_metadata(request), network_data=network)


class StaleAttribute(Linkless):
    @hookimpl
    def device_metadata(self, request):
        return replace(super().device_metadata(request), attributes={})


class NoMac(Linkless):
    @hookimpl
    def device_metadata(self, request):
        return replace(super().device_metadata(request), network_data=None)


class ReportsPod(Linkless):
    def verify(self, record):
        return Verified(drift=("promiscuous",)) if function(record).promiscuous else super().verify(record)


class UndoesPod(Linkless):
    def recover(self, record):
        function(record).promiscuous = False
        return super().recover(record)


class DirtyAfterFree(Linkless):
    @hookimpl
    def free_device(self, request):
        function(request.record).vlan = 0


class IgnoresLease(Leased):
    verify = Linkless.verify


class DirtyAfterDetach(Leased):
    @hookimpl
    def detach_device(self, request):
        function(request.record).leased = False
        return request.record.prepared.state


class KeepsPodsMtu(Linked):
    @hookimpl
    def detach_device(self, request):
        record = replace(request.record, snapshot=request.record.snapshot | {"mtu": 1280})
        return super().detach_device(replace(request, record=record))


class OwnHelper(Linked):
    def verify_links(self, names):
        """A helper, although link plugins have a hook of this name."""
        raise AssertionError(names)


class LinklessContract(ManagerContract):
    __test__ = False

    def prepare_host(self, netlink):
        CARD.update(f0=Function(18), f1=Function(19))

    def device_state(self):
        return {name: replace(each) for name, each in CARD.items()}

    def observe_device(self, record, pod):
        now = function(record)
        return ObservedDevice(
            device_nodes={now.node}, mac=now.mac, attributes={"group": now.group}, settings=now.promiscuous
        )

    def simulate_reboot(self, record):
        CARD.update(f0=Function(19), f1=Function(18))

    def simulate_loss(self, record, pod):
        if record.attached:
            function(record).leased = False
        else:
            CARD.update(f0=Function(20))

    def simulate_drift(self, record):
        function(record).vlan = 0

    def simulate_workload(self, record, pod):
        function(record).promiscuous = True


class LinkContract(ManagerContract):
    __test__ = False

    def observe_device(self, record, pod):
        with pod.entered(), Netlink() as netlink:
            return ObservedDevice(device_nodes=(), mac=netlink.link("net1").mac)

    def simulate_reboot(self, record):
        self.lose_link(record)

    def simulate_loss(self, record, pod):
        with pod.entered(), Netlink() as netlink:
            netlink.delete_link(netlink.link("net1").index)

    def simulate_workload(self, record, pod):
        reconfigure_link(record, pod)


for manager in (Linkless, Linked, *(each for base in (Linkless, Leased, Linked) for each in base.__subclasses__())):
    descriptor = DeviceManager(type="broken", settings_key="broken", create=manager, settings=NoSettings)
    base = LinkContract if issubclass(manager, Linked) else LinklessContract
    name = f"Test{manager.__name__}"
    globals()[name] = type(name, (base,), {"descriptor": descriptor, "__test__": True})
