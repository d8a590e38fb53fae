"""The bond manager against the kernel, and members that are not VFs."""

from dataclasses import replace

import pytest

from dragoman_bond import plugin
from dragoman_bond._parameters import BondParameters
from dragoman_bond._settings import BondEntry, BondSettings
from dragoman_hookspecs import DeviceError
from dragoman_kit.netlink import Netlink
from dragoman_kit.schema import decode
from dragoman_testkit import objects
from dragoman_testkit.bench import allocate
from dragoman_testkit.contract import ManagerContract, reconfigure_link
from tests.e2e import thirdparty
from tests.lab import hardware
from tests.lab.bond import bonded
from tests.lab.features import GRO_SIZE, needs
from tests.lab.node import eventually

pytestmark = pytest.mark.extended

MAC = "02:00:00:00:00:09"
MODES = ("balance-rr", "balance-xor", "broadcast", "802.3ad", "balance-tlb", "balance-alb")
WITH_OWN_MAC = [{"failOverMac": "none"}, {"failOverMac": "follow"}, *({"bondMode": each} for each in MODES)]


class TestBonds(ManagerContract):
    descriptor = plugin
    sibling_requests = ("left", "right")
    limit = 120

    def settings(self):
        return BondSettings(bonds=(BondEntry(name="bond"),))

    def parameters(self, **own):
        return replace(super().parameters(), own=decode(BondParameters, {"members": ["left", "right"], **own}))

    def simulate_workload(self, record, pod):
        reconfigure_link(record, pod)

    def simulate_loss(self, record, pod):
        with pod.entered(), Netlink() as netlink:
            netlink.delete_link(netlink.link("net1").index)

    def attach(self, bench, pod, parameters):
        record = bench.attach(bench.prepare(allocate(bench.scan().devices[0], parameters)), pod.netns)
        return record, hardware.ip("link show net1", pod.netns.path)[0]

    @pytest.mark.parametrize(
        ("own", "shown"),
        [
            ({}, {"mode": "active-backup", "fail_over_mac": "active", "miimon": 100, "all_slaves_active": 0}),
            ({"failOverMac": "follow", "miimon": 50}, {"fail_over_mac": "follow", "miimon": 50}),
            ({"failOverMac": "none", "allMembersActive": True}, {"fail_over_mac": "none", "all_slaves_active": 1}),
            ({"bondMode": "balance-rr", "upDelay": 200, "downDelay": 300}, {"updelay": 200, "downdelay": 300}),
            ({"bondMode": "balance-xor", "xmitHashPolicy": "layer3+4"}, {"xmit_hash_policy": "layer3+4"}),
            ({"bondMode": "broadcast"}, {"fail_over_mac": "none"}),
            ({"bondMode": "802.3ad", "lacpRate": "fast"}, {"ad_lacp_rate": "fast"}),
            ({"bondMode": "balance-tlb", "tlbDynamicLb": False}, {"tlb_dynamic_lb": 0}),
            ({"bondMode": "balance-alb", "xmitHashPolicy": "vlan+srcmac"}, {"xmit_hash_policy": "vlan+srcmac"}),
            ({"bondMode": "balance-alb", "tlbDynamicLb": False}, {"tlb_dynamic_lb": 0}),
            *(({"bondMode": each, "miimon": 0}, {"miimon": 0}) for each in ("active-backup", "802.3ad", "balance-tlb")),
            *(
                ({"bondMode": "802.3ad", "xmitHashPolicy": each}, {"xmit_hash_policy": each})
                for each in ("layer2", "layer2+3", "encap2+3", "encap3+4")
            ),
        ],
    )
    def test_iproute2_shows_the_options(self, bench, pod, own, shown):
        options = self.attach(bench, pod, self.parameters(**own))[1]["linkinfo"]["info_data"]
        assert options.items() >= (shown | {"mode": own.get("bondMode", "active-backup")}).items()

    def test_the_mtu_is_at_most_that_of_the_smallest_member(self, bench, pod):
        hardware.sh("ip link set left mtu 9000; ip link set right mtu 4000", pod.netns.path)
        with pytest.raises(DeviceError, match="mtu 9000 exceeds the 4000 of request right"):
            self.attach(bench, pod, replace(self.parameters(), mtu=9000))
        assert self.attach(bench, pod, self.parameters())[1]["mtu"] == 4000

    @pytest.mark.parametrize("own", WITH_OWN_MAC, ids=str)
    def test_the_mac_is_in_force_and_returns_with_the_first_member(self, bench, pod, own):
        record, created = self.attach(bench, pod, replace(self.parameters(**own), mac=MAC))
        assert (created["address"], record.attached.mac) == (MAC, MAC)
        assert MAC in member_macs(pod)
        hardware.sh("ip link set left nomaster; ip link set right nomaster", pod.netns.path)
        bench.recover(record)
        (repaired,) = hardware.ip("link show net1", pod.netns.path)
        assert repaired["address"] == MAC
        assert repaired["linkinfo"]["info_data"]["fail_over_mac"] == own.get("failOverMac", "none")
        assert MAC in member_macs(pod)

    def test_a_followed_mac_that_cannot_be_restored_is_a_warning(self, bench, pod):
        record, _ = self.attach(bench, pod, replace(self.parameters(failOverMac="follow"), mac=MAC))
        assert not_in_force(bench, record) == []
        hardware.sh(
            "ip link set left nomaster; ip link set right nomaster; ip link set left master net1", pod.netns.path
        )
        bench.recover(record)
        (message,) = not_in_force(bench, record)
        assert f"not {MAC}" in message

    def test_the_warnings_name_the_delays_that_the_kernel_has(self, bench, pod):
        record, link = self.attach(bench, pod, self.parameters(miimon=40, upDelay=100, downDelay=30))
        options, (up, down) = link["linkinfo"]["info_data"], not_in_force(bench, record)
        assert f"upDelay 100 down to {options['updelay']}," in up
        assert f"downDelay 30 down to {options['downdelay']}," in down

    @needs(GRO_SIZE)
    def test_iproute2_shows_the_common_link_settings(self, bench, pod):
        sizes = {"mtu": 1400, "gso_max_size": 32000, "gro_max_size": 31000}
        parameters = replace(self.parameters(), tx_queue_length=77, promiscuous=True, all_multicast=True, **sizes)
        link = self.attach(bench, pod, parameters)[1]
        assert link.items() >= (sizes | {"txqlen": 77}).items()
        assert {"PROMISC", "ALLMULTI"} <= set(link["flags"])


def member_macs(pod):
    return [each["address"] for each in hardware.ip("link show master net1", pod.netns.path)]


def not_in_force(bench, record):
    return [each.message for each in bench.verify(record)[0].problems if each.reason == "BondParameterNotInForce"]


async def test_a_followed_mac_moves_to_the_next_member_and_a_rounded_delay_is_an_event(lab):
    await bonded.add_peer(lab)
    section = {"netdev": {"selectors": [{"ifNames": ["pf0", "pf1"]}]}}
    await lab.offer("bond", deviceManagerConfigs=section | bonded.BONDS)
    bonded.start(lab, by="ifName", failOverMac="follow", mac=MAC, upDelay=150)
    await lab.running("app")
    await bonded.warned(lab, "BondParameterNotInForce", "upDelay 150 down to 100")
    async with bonded.pinged() as pings:
        await lab.sh("ip link set net1 down", "app")

        async def has_followed():
            return (await lab.ip("link show net2", "app"))[0]["address"] == MAC

        await eventually(has_followed, "the second member has the MAC")
        await pings.answered()
    assert bonded.reported_mac(lab) == MAC
    await lab.end("app")
    for pf in bonded.PFS.values():
        assert (await lab.ip(f"link show {pf}"))[0]["address"] == hardware.NICS[pf].mac


@pytest.mark.parametrize(
    ("by", "section"),
    [
        ("ifName", {"netdev": {"selectors": [{"ifNames": ["pf0", "pf1"]}]}}),
        ("parentIfName", {"macvlan": {"ifaces": [{"parentIfName": pf, "count": 1} for pf in ("pf0", "pf1")]}}),
        ("parentIfName", {"vlan": {"ifaces": [{"parentIfName": pf, "vlans": [7]} for pf in ("pf0", "pf1")]}}),
    ],
    ids=["netdev", "macvlan", "vlan"],
)
async def test_other_members_fail_over_and_leave_the_cards_as_they_were(lab, by, section, capsys):
    await bonded.add_peer(lab)
    if "vlan" in section:
        await lab.sh(
            "ip -n peer address flush virt0; ip -n peer link add v7 up link virt0 type vlan id 7;"
            f"ip -n peer address add {bonded.PEER}/24 dev v7"
        )
    await lab.offer("bond", deviceManagerConfigs=section | bonded.BONDS)
    bonded.start(lab, by=by, failOverMac="none")
    await lab.running("app")
    async with bonded.pinged() as pings:
        await (lab.sh("ip link set net1 down", "app") if by == "ifName" else lab.sh("ip link set pf0 down"))

        async def has_failed_over():
            return await bonded.members(lab) == {"net2": True}

        await eventually(has_failed_over, "the second member takes over")
        gap = await pings.answered()
    with capsys.disabled():
        print(f"longest pause between answers: {gap:.2f} s")  # noqa: T201 - the figure of docs/reference/performance.md
    await lab.end("app")
    for pf in bonded.PFS.values():
        assert (await lab.ip(f"link show {pf}"))[0]["address"] == hardware.NICS[pf].mac


async def test_the_vlan_of_a_class_for_bonds_and_members_is_in_force(lab):
    await bonded.add_peer(lab)
    await lab.sh(
        "ip -n peer address flush virt0; ip -n peer link add v7 up link virt0 type vlan id 7;"
        f"ip -n peer address add {bonded.PEER}/24 dev v7"
    )
    macvlan = {"ifaces": [{"parentIfName": pf, "count": 1, "vlans": [7]} for pf in ("pf0", "pf1")]}
    await lab.offer("bond", deviceManagerConfigs={"macvlan": macvlan} | bonded.BONDS)
    lab.apply(objects.device_class("tagged", parameters={"vlan": 7, "locked": ["vlan"]}))
    bonded.start(lab, by="parentIfName", device_class="tagged")
    await lab.running("app")
    async with bonded.pinged() as pings:
        await pings.answered()


async def test_members_of_one_parent_run_with_a_warning_and_a_link_plugin_acts_on_the_bond(lab, tmp_path):
    thirdparty.install_link_group(tmp_path)
    await lab.agent.kill()
    lab.agent.environ = thirdparty.path(tmp_path)
    await lab.agent.start()
    section = {"macvlan": {"ifaces": [{"parentIfName": "virt1", "shared": True, "count": 2}]}}
    await lab.offer("bond", "virt1-mv", deviceManagerConfigs=section | bonded.BONDS)
    bonded.start(lab, by="parentIfName", on={"net1": "virt1", "net2": "virt1"}, linkPlugins={"group": {"id": 7}})
    await lab.running("app")
    assert (await lab.ip("link show bond0", "app"))[0]["group"] == "7"
    await bonded.warned(lab, "BondNotRedundant", "share virt1")
