"""Settings, parameters and refusals. The lab runs the contract suite and real traffic, as many kernels lack bonding."""

from dataclasses import dataclass, replace

import pytest

from dragoman_bond import plugin
from dragoman_bond._members import overridden
from dragoman_bond._parameters import BondParameters
from dragoman_bond._settings import BondEntry, BondSettings
from dragoman_hookspecs import CheckConfig, Device, InvalidConfig, LinkSource, Parameters, Vrf
from dragoman_kit.managers import Port
from dragoman_kit.netlink import LinkInfo
from dragoman_kit.schema import decode
from dragoman_testkit.bench import Bench, allocate

ADDRESSED = {"addresses": ("192.0.2.9/24",)}
POOLED = {"address_from": {"pool": "storage"}}


@dataclass(frozen=True)
class VfParameters:
    trust: bool | None = None
    spoof_check: bool | None = None
    driver: str | None = None


def vf(pf, link="vf", attributes=None, **own):
    source = LinkSource.HOST if link else LinkSource.NONE
    attributes = {"pfPciBusID": pf} | (attributes or {})
    device = Device(name=f"{pf}-vf", identity=f"pci:{pf}", attributes=attributes, link_source=source, depends_on=(pf,))
    return allocate(device, Parameters(own=VfParameters(**own)))


def stacked(kind, parent, **parameters):
    device = Device(name=f"{parent}-{kind}", identity=f"tag:{kind}/{parent}", depends_on=(parent,))
    return allocate(device, Parameters(**parameters))


@pytest.fixture
def refusal(tmp_path):
    def check(members, own=None, **common):
        siblings = [replace(each, request=f"net{number}") for number, each in enumerate(members, 1)]
        own = decode(BondParameters, {"members": [each.request for each in siblings]} | (own or {}))
        allocation = allocate(Device(name="bond", identity="tag:bond/bond"), Parameters(own=own, **common))
        request = CheckConfig(device=allocation.device, allocation=allocation, siblings=siblings)
        return Bench.of(plugin, BondSettings(), tmp_path, 60).call("check_config", request)

    return check


@pytest.mark.parametrize(
    ("member", "own", "common", "words"),
    [
        (vf("pf0"), {}, {}, None),
        (vf("pf0", link=None), {}, {}, "request net1 cannot be a port: its device has no link"),
        (vf("pf0", driver="vfio-pci"), {}, {}, "as under vfio"),
        (vf("pf0", link=None, driver="kernel"), {}, {}, None),
        (vf("pf0"), {"failOverMac": "none"}, {}, "request net1 is a VF without trust"),
        (vf("pf0", trust=False), {"failOverMac": "follow"}, {}, "without trust"),
        (vf("pf0", spoof_check=True), {"bondMode": "balance-xor"}, {}, "without trust"),
        (vf("pf0", trust=True), {"bondMode": "802.3ad"}, {}, None),
        (vf("pf0", spoof_check=False), {"failOverMac": "none"}, {"mac": "02:00:00:00:00:01"}, None),
        (vf("pf0"), {}, {"mac": "02:00:00:00:00:01"}, "mac: the bond takes the MAC of its active member"),
        (vf("pf0", attributes={"linkLayer": "InfiniBand"}), {}, {}, None),
        (vf("pf0", attributes={"linkLayer": "InfiniBand"}), {"bondMode": "802.3ad"}, {}, "InfiniBand"),
        (stacked("ipvlan", "eth1"), {}, {}, "use macvlan"),
        (stacked("macvlan", "eth2"), {}, {}, None),
        (stacked("macvlan", "eth2"), {"failOverMac": "none"}, {}, "the same MAC, which eth2 allows only once"),
        (stacked("macvlan", "eth1", **ADDRESSED), {}, ADDRESSED, "only for the bond's request"),
        (stacked("macvlan", "eth1", **POOLED), {}, POOLED, "only for the bond's request"),
        (stacked("macvlan", "eth1", dhcp=True), {}, {}, "only for the bond's request"),
        (stacked("macvlan", "eth1", addresses=("198.51.100.9/24",)), {}, ADDRESSED, None),
        (stacked("macvlan", "eth1", vrf=Vrf(name="red")), {}, {}, "in a VRF and a bond"),
        (vf("pf0"), {"members": ["net1"]}, {}, "at least two devices, not 1"),
        (vf("pf0"), {"members": []}, {}, "at least two devices, not 0"),
        (vf("pf0"), {"members": ["net1", "net3"]}, {}, "net3 must be another request"),
        (vf("pf0"), {"lacpRate": "fast"}, {}, "lacpRate: applies only to bondMode 802.3ad"),
    ],
)
def test_what_cannot_work_is_refused_with_the_reason(refusal, member, own, common, words):
    found = refusal([member, stacked("macvlan", "eth2")], own, **common)
    assert words in str(found) if words else found is None


@pytest.mark.parametrize(
    ("own", "path"),
    [
        ({"members": ["a", "b", "a"]}, "members[2]"),
        ({"miimon": -1}, "miimon"),
        ({"miimon": 0, "upDelay": 200}, "upDelay"),
        ({"bondMode": "lacp"}, "bondMode"),
    ],
)
def test_invalid_parameters_are_refused(own, path):
    with pytest.raises(InvalidConfig) as raised:
        decode(BondParameters, own)
    assert [each.path for each in raised.value.faults] == [path]


@pytest.mark.parametrize("bonds", [[{"name": ""}], [{"name": "B"}], [{"name": "b"}] * 2, [{"name": "b", "count": -1}]])
def test_invalid_settings_are_refused(bonds):
    with pytest.raises(InvalidConfig, match=r"bonds\[\d\]"):
        decode(BondSettings, {"bonds": bonds})


@pytest.mark.kernel
def test_an_entry_is_one_shared_device_or_one_for_each_bond(tmp_path):
    bonds = (BondEntry(name="many"), BondEntry(name="few", count=2, shared=False), BondEntry(name="none", count=0))
    many, *few = Bench.of(plugin, BondSettings(bonds=bonds), tmp_path, 60).scan().devices
    assert (many.name, many.allow_multiple_allocations, many.capacity["links"].value) == ("many", True, "1000")
    assert [(each.name, each.allow_multiple_allocations) for each in few] == [("few-0", False), ("few-1", False)]


@pytest.mark.parametrize(
    ("wanted", "master", "words"),
    [
        ({"mtu": 9000}, 7, "the MTU 1500 in bond0, not its own mtu 9000"),
        ({"mac": "02:00:00:00:00:02"}, 7, "does not keep its mac 02:00:00:00:00:02"),
        ({"mtu": 1500, "mac": "02:00:00:00:00:0A"}, 7, None),
        ({"mtu": 9000}, None, None),
    ],
)
def test_a_parameter_that_a_member_has_lost_to_the_bond_is_a_warning(wanted, master, words):
    link = LinkInfo(index=3, name="net1", master=master, mtu=1500, mac="02:00:00:00:00:0a")
    ports = [Port(stacked("macvlan", "eth1", **wanted), link), Port(stacked("macvlan", "eth2", **wanted))]
    found = list(overridden(LinkInfo(index=7, name="bond0"), ports))
    assert words in found[0].message if words else found == []
