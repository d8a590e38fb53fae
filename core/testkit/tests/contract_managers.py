"""Managers that keep or break the contract. ``test_contract`` runs a copy of this file in its own pytest."""

import itertools
import threading
from dataclasses import dataclass, replace
from pathlib import Path

from dragoman_hookspecs import (
    Attached,
    ContainerEdits,
    Device,
    DeviceError,
    DeviceManager,
    ForeignLink,
    InPlace,
    Inventory,
    Link,
    LinkSource,
    NoSettings,
    Parameters,
    Prepared,
    Recovered,
    Recovery,
    hookimpl,
)
from dragoman_kit import netns
from dragoman_kit.host import created_links
from dragoman_kit.managers import NetdevManager
from dragoman_kit.netlink import Netlink
from dragoman_testkit.contract import ManagerContract


class Good(NetdevManager[NoSettings]):
    type = "broken"

    def inventory(self):
        return Inventory(devices=(Device(name="made0", identity="x"), Device(name="made1", identity="y")))

    def make_link(self, netlink, name, allocation):
        netlink.add_link(name, "ifb")


class Bare:
    # the required hooks alone, for devices that are no links
    def __init__(self, context, settings):
        pass

    @hookimpl
    def discover_devices(self):
        return Inventory(devices=(Device(name="node0", identity="x"), Device(name="node1", identity="y")))

    @hookimpl
    def setup_device(self, request):
        return Prepared(state={"node": "/dev/node"})

    @hookimpl
    def free_device(self, request):
        pass

    @hookimpl
    def recover_devices(self, request):
        return [Recovered(outcome=Recovery.INTACT) for _ in request.records]


class Restless(Good):
    numbers = itertools.count()

    def inventory(self):
        return Inventory(devices=(Device(name="made0", identity=str(next(self.numbers))),))


class Greedy(Good):
    @hookimpl
    def setup_device(self, request):
        with Netlink() as netlink:
            link = netlink.link(request.plan["name"])
            if link and not link.alias:
                netlink.delete_link(link.index)
        return super().setup_device(request)


class Leaky(Good):
    @hookimpl
    def free_device(self, request):
        pass


class Fragile(Good):
    @hookimpl
    def free_device(self, request):
        with Netlink() as netlink:
            netlink.delete_link(netlink.link(request.record.plan["name"]).index)


class Stubborn(Good):
    @hookimpl
    def watch_devices(self, request):
        threading.Event().wait(30)


class SlowToStop(Good):
    @hookimpl
    def watch_devices(self, request):
        request.stopped.wait()
        threading.Event().wait(1.5)


class Hopeless(Good):
    @hookimpl
    def recover_devices(self, request):
        return [Recovered(outcome=Recovery.LOST, message="lost") for _ in request.records]


class Unmarked(Good):
    def container_edits(self, request):
        return ContainerEdits()


class Tupled(Good):
    @hookimpl
    def setup_device(self, request):
        return replace(super().setup_device(request), state={"a": (1, 2)})


class NeverDetaches(Good):
    @hookimpl
    def detach_device(self, request):
        return {}


class ChangesPlan(Good):
    @hookimpl
    def setup_device(self, request):
        prepared = super().setup_device(replace(request, plan=dict(request.plan)))
        request.plan["seen"] = True
        return prepared


class Numbered(Good):
    lives = itertools.count()

    def __init__(self, context, settings):
        super().__init__(context, settings)
        self.life = next(self.lives)

    def inventory(self):
        return Inventory(devices=(Device(name=f"made{self.life}", identity="x"),))


class Forgetful(Good):
    def __init__(self, context, settings):
        super().__init__(context, settings)
        self.known = set()

    @hookimpl
    def setup_device(self, request):
        self.known.add(request.allocation.claim_uid)
        return super().setup_device(request)

    @hookimpl
    def attach_device(self, request):
        if request.record.allocation.claim_uid not in self.known:
            raise DeviceError("never heard of it")
        return super().attach_device(request)


class LeavesAddress(Good):
    @hookimpl
    def setup_device(self, request):
        address = {"family": 2, "prefixlen": 32, "local": "192.0.2.77", "address": "192.0.2.77", "index": 1}
        with Netlink() as netlink:
            netlink.add_address(address, replace=True)
        return super().setup_device(request)


class LeavesRule(Good):
    @hookimpl
    def setup_device(self, request):
        with Netlink() as netlink:
            if not any(rule["table"] == 77 for rule in netlink.rules()):
                netlink.add_rule({"family": 2, "action": 1, "table": 77, "flags": 0, "priority": 77})
        return super().setup_device(request)


class LeavesSysctl(Good):
    @hookimpl
    def setup_device(self, request):
        Path("/proc/sys/net/ipv4/conf/lo/arp_ignore").write_text("1")
        return super().setup_device(request)


class Untagged(Good):
    @hookimpl
    def setup_device(self, request):
        name, tag = request.plan["name"], request.plan["tag"]
        with Netlink() as netlink:
            link = netlink.link(name)
            if link and link.alias != "dragoman:" + tag:
                raise ForeignLink(f"link {name} is not ours")
            if not link:
                netlink.add_link(name, "ifb")
                netlink.set_link(netlink.link(name).index, ifalias="dragoman:" + tag)
        return Prepared(state=request.plan, target=Link(name=name, identity="tag:" + tag))


class Answered(Good):
    @hookimpl
    def detach_device(self, request):
        return super().detach_device(request) if request.record.attached else request.record.prepared.state


class IgnoresSnapshot(Good):
    @hookimpl
    def recover_devices(self, request):
        asked = [replace(r, snapshot=r.snapshot if r.attached else None) for r in request.records]
        return super().recover_devices(replace(request, records=asked))


class Deaf(Good):
    @hookimpl
    def attach_device(self, request):
        record = request.record
        allocation = replace(record.allocation, parameters=Parameters(pod_if_name="net1"))
        return super().attach_device(replace(request, record=replace(record, allocation=allocation)))


class Tidy(Good):
    @hookimpl
    def stop(self):
        created_links.prune(self._owner, ())


class Fickle(Good):
    @hookimpl
    def apply_settings(self, request):
        created_links.prune(self._owner, ())


class FollowsStalePath(Good):
    @hookimpl
    def attach_device(self, request):
        return super().attach_device(replace(request, netns=netns.identify(request.netns.path)))

    @hookimpl
    def detach_device(self, request):
        try:
            here = request.netns and netns.identify(request.netns.path)
        except FileNotFoundError:
            here = None
        return super().detach_device(replace(request, netns=here))


class Reversed(Good):
    @hookimpl
    def recover_devices(self, request):
        return super().recover_devices(request)[::-1]


class Vague(Good):
    @hookimpl
    def device_metadata(self, request):
        return {"attributes": {}}


class Mistaken(Good):
    @hookimpl
    def attach_device(self, request):
        return replace(super().attach_device(request), mac="02:00:00:00:00:99")


class Misnamed(Good):
    type = "another"


class Hasty(Good):
    @hookimpl
    def recover_devices(self, request):
        return [self.again(record) for record in request.records]

    def again(self, record):
        name, alias = record.plan["name"], "dragoman:" + record.plan["tag"]
        with Netlink() as netlink:
            if link := netlink.link(name) or record.snapshot:
                ours = record.snapshot or link.alias == alias
                return Recovered(outcome=Recovery.INTACT if ours else Recovery.LOST, message="foreign")
            netlink.add_link(name, "ifb")
            netlink.set_link(netlink.link(name).index, ifalias=alias)
        return Recovered(outcome=Recovery.RESTORED, prepared=record.prepared)


class Opening(Good):
    opened = False

    @hookimpl
    def start(self):
        self.opened = True

    @hookimpl
    def stop(self):
        self.opened = False

    def inventory(self):
        assert self.opened
        return super().inventory()


class ReadsSettings(Good):
    @hookimpl
    def container_edits(self, request):
        return ContainerEdits(env={"LENGTH": str(self.settings.length)})


class Loopback(Good):
    def inventory(self):
        return Inventory(devices=(Device(name="queue", identity="x", link_source=LinkSource.NONE),))

    def assign_addresses(self):
        "A helper with the name of a later hook."

    @hookimpl
    def start(self, request):
        self.held = len(request.records)

    @hookimpl
    def setup_device(self):
        return Prepared(target=InPlace(name="lo"))

    @hookimpl
    def attach_device(self, request):
        if not netns.same(request.netns):
            raise DeviceError("the pod is gone")
        return Attached(interface="lo")


class Unchecked(Loopback, Good):
    @hookimpl
    def attach_device(self):
        return Attached(interface="lo")


@dataclass(frozen=True)
class Queue:
    length: int = 7


@dataclass
class Changeable:
    length: int = 7


class Loose(Good):
    pass


class Tuned(Good):
    def make_link(self, netlink, name, allocation):
        netlink.add_link(name, "ifb", txqlen=allocation.parameters.own.length)


for manager in (Good, Bare, *Good.__subclasses__()):
    own = {Tuned: Queue, Loose: Changeable}.get(manager)
    descriptor = DeviceManager(type="broken", settings_key="broken", create=manager, settings=Queue, parameters=own)
    body = {"descriptor": descriptor, "limit": 3.0 if manager is Stubborn else 30.0}
    globals()[f"Test{manager.__name__}"] = type(f"Test{manager.__name__}", (ManagerContract,), body)
