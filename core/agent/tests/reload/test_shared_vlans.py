"""Which of the Networks that share the device of a parent get their VLAN on a node."""

from dataclasses import replace
from types import SimpleNamespace

import msgspec
import pytest

import dragoman_ipvlan
import dragoman_macvlan
import dragoman_vlan
from dragoman.model.causes import warnings_of
from dragoman.reload.fragments.composition import compose
from dragoman.reload.fragments.fragment import essentials, parse
from dragoman.reload.fragments.placement import Placement
from dragoman.settings import Settings
from dragoman.settings.installed import Installed
from dragoman.status.node_report.causes import _MAX_CAUSES, device_causes
from dragoman_hookspecs import Allocation, Device, Inventory, Parameters
from dragoman_kit import generated
from dragoman_kit.causes import NodeCauses
from dragoman_kit.networks import RIVALS_ANNOTATION
from dragoman_network.translate import translate

INSTALLED = Installed([dragoman_macvlan.plugin, dragoman_ipvlan.plugin, dragoman_vlan.plugin])


class Version:
    """One version of a Network on eth1, with the device that its manager lists."""

    def __init__(self, name, manager, vlan, rivals="", **options):
        spec = {"type": manager, "parent": "eth1", "vlan": vlan}
        (link,) = translate({"metadata": {"name": name}, "spec": spec}, "d", **options).links
        self.name, self.manager, self.vlan = name, manager, vlan
        self.fragment = generated.annotated(link.fragment, RIVALS_ANNOTATION, rivals)
        (entry,) = generated.fragment_entries(link.fragment)[manager]
        self.device = Device(
            name=link.entry,
            identity=link.entry,
            attributes={"entry": link.entry, "mode": "l2", "parentIfName": "eth1"},
            depends_on=("eth1",),
            private={"vlans": entry["vlans"]},
        )

    def row(self):
        return SimpleNamespace(
            key=SimpleNamespace(device=self.device.name),
            manager=self.manager,
            device=self.device,
            device_class=self.name,
            parameters={"vlan": self.vlan},
            admin_access=False,
        )


class Node:
    """A node that has these versions, the oldest first, and pods of those in ``running``."""

    def __init__(self, *versions, running=(), disabled=(), more_devices=()):
        sources = (essentials(each.fragment) | {"created": f"{age:05}"} for age, each in enumerate(versions))
        settings = Settings(device_manager_configs={manager: {"enabled": False} for manager in disabled})
        composition = compose(settings, [parse(source, INSTALLED) for source in sources])
        self._placement = Placement(settings, composition, INSTALLED)
        devices = {}
        for each in versions:
            devices.setdefault(each.manager, {})[each.device.name] = each.device
        devices.get("macvlan", {}).update({device.name: device for device in more_devices})
        listed = {manager: Inventory(devices=tuple(own.values())) for manager, own in devices.items()}
        lists = self._placement.adjust(listed, [each.row() for each in running], None).values()
        self.devices = [device for listing in lists for device in listing.devices]
        self.causes = [cause for listing in lists for cause in listing.causes]
        warnings = [warning for listing in lists for warning in warnings_of(listing)]
        reported = device_causes(None, [], [], warnings, self._placement.refused_fragments())
        status = {"withheld": msgspec.json.decode(msgspec.json.encode(reported.withheld))}
        self.report = NodeCauses.of({"spec": {"driver": "d", "nodeName": "node"}, "status": status}, "d")

    def refusal(self, version):
        allocation = Allocation(
            claim_uid="u",
            claim_namespace="default",
            claim_name="c",
            request="net",
            pool="node",
            device=version.device,
            parameters=Parameters(vlan=version.vlan),
            device_class=version.name,
        )
        return self._placement.class_refusal(version.manager, allocation)

    def reports(self, version):
        return version.fragment["metadata"]["name"] in self.report.withheld


RED, GREEN = Version("red", "macvlan", 7), Version("green", "macvlan", 8)


@pytest.mark.parametrize("manager", ["ipvlan", "vlan"])
def test_a_network_that_asks_last_for_a_vlan_is_refused_and_the_device_stays(manager):
    blue = Version("blue", manager, 8)
    node = Node(RED, blue, GREEN)
    assert node.devices == [RED.device, blue.device]
    assert (node.refusal(RED), node.refusal(blue), node.reports(RED)) == (None, None, False)
    assert node.refusal(GREEN).reason.startswith("VLAN 8 on eth1 is used by network blue for ")
    assert node.reports(GREEN)


def test_the_loss_of_a_vlan_on_one_of_two_parents_is_reported_as_a_conflict_and_not_as_a_refusal():
    attributes = {**GREEN.device.attributes, "parentIfName": "eth2"}
    on_eth2 = replace(GREEN.device, name="second", identity="second", attributes=attributes, depends_on=("eth2",))
    node = Node(Version("blue", "ipvlan", 8), GREEN, more_devices=[on_eth2])
    assert (node.report.conflicts, node.reports(GREEN)) == ({GREEN.fragment["metadata"]["name"]}, False)


def test_a_device_of_its_own_loses_only_to_the_network_that_has_its_vlan():
    whole, free = Version("whole", "vlan", 8), Version("free", "vlan", 9)
    node = Node(RED, GREEN, whole, free)
    assert node.devices == [RED.device, free.device]
    assert [cause.evidence for cause in node.causes] == ["VLAN 8 on eth1 is used by network green for macvlan links"]


@pytest.mark.parametrize("disabled", ["macvlan", "vlan"])
def test_the_last_list_of_a_manager_that_was_disabled_loses_every_conflict(disabled):
    versions = Version("old", "macvlan", 8, may_share=False), Version("new", "vlan", 8)
    node = Node(*versions, disabled=[disabled])
    assert (node.devices, node.causes) == ([each.device for each in versions if each.manager != disabled], [])


def test_a_running_pod_keeps_its_vlan_from_an_older_network():
    blue = Version("blue", "ipvlan", 8)
    node = Node(RED, blue, GREEN, running=[GREEN, RED])
    assert (node.refusal(GREEN), node.reports(blue)) == (None, True)


@pytest.mark.parametrize("has_rows", [True, False], ids=["prepared", "not prepared"])
def test_the_own_devices_of_networks_stay_beside_the_shared_ones(has_rows):
    own = [Version("red", "macvlan", 7, may_share=False), Version("blue", "ipvlan", 8, may_share=False)]
    versions = *own, RED, Version("blue", "ipvlan", 8)
    node = Node(*versions, running=own if has_rows else ())
    assert {device.name for device in node.devices} == {each.device.name for each in versions}
    assert [(node.refusal(each), node.reports(each)) for each in versions] == [(None, False)] * 4


def test_a_network_that_has_left_a_lost_vlan_works_while_its_old_fragment_is_kept():
    moved = Version("green", "macvlan", 9)
    node = Node(Version("blue", "ipvlan", 8), GREEN, moved)
    assert (node.refusal(moved), node.reports(moved)) == (None, False)
    assert "recreate the pod" in node.refusal(GREEN).reason


@pytest.mark.parametrize("may_share", [True, False])
def test_a_rival_is_refused_only_in_the_vlan_that_it_has_in_common(may_share):
    first = Version("red", "macvlan", 7, rivals="green", may_share=may_share)
    second, moved = Version("green", "macvlan", 7, rivals="red"), GREEN
    node = Node(first, second, moved)
    assert "network red assigns the same addresses" in node.refusal(second).reason
    assert [node.reports(each) for each in (first, second, moved)] == [False, True, False]
    assert (node.refusal(first), node.refusal(moved)) == (None, None)


@pytest.mark.parametrize("stranger", [GREEN, Version("red", "macvlan", 8)], ids=["class", "vlan"])
def test_the_device_serves_no_other_class_or_vlan_until_its_fragment_has_come(stranger):
    assert Node(RED).refusal(stranger).may_be_early
    assert Node(RED, stranger).refusal(stranger) is None


def test_another_class_is_not_sent_to_an_arbitrary_network_of_the_device():
    stranger = Version("mine", "macvlan", 7)
    assert "Network red; use the class red," in Node(RED).refusal(stranger).reason
    assert "the Networks green, red; use the class of the one" in Node(RED, GREEN).refusal(stranger).reason


@pytest.mark.parametrize("winner", ["ipvlan", "macvlan"], ids=["of another type", "rival"])
def test_more_losers_than_a_report_has_causes_are_all_reported(winner):
    vlans = range(1, 2 * _MAX_CAUSES)
    losers = [Version(f"late{vlan}", "macvlan", vlan, rivals=f"early{vlan}") for vlan in vlans]
    node = Node(*(Version(f"early{vlan}", winner, vlan, rivals=f"late{vlan}") for vlan in vlans), *losers)
    assert len(node.causes) < _MAX_CAUSES
    assert all(map(node.reports, losers))
